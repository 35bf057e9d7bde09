package classic

import "github.com/mqsim/mqsim/sim"

// Peek visits the messages of a master or mirror; see store.Queue.Peek.
func (n *Queues) Peek(name string, visit func(seq uint64, body sim.Ref, delivered bool)) {
	if q := n.byName[name]; q != nil && !q.st.gone {
		q.st.s.Peek(visit)
	}
}
