package store

import "github.com/mqsim/mqsim/sim"

// Peek visits the messages of the queue in order, without reading from the disk as Each may. The body of a message that
// has not been loaded since the node started is the zero Ref.
func (q *Queue) Peek(visit func(seq uint64, body sim.Ref, delivered bool)) {
	for seq := q.firstSeq(); seq < q.next; seq++ {
		e := q.at(seq)
		if e == nil || (e.state != ready && e.state != unacked) {
			continue
		}
		body := e.body
		if e.flags&fCold != 0 {
			body = sim.Ref{}
		}
		visit(seq, body, e.state == unacked)
	}
}
