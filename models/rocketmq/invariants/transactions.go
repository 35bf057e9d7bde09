package invariants

import "github.com/mqsim/mqsim/sim"

// CommittedTwice marks a message that was stored again because its transaction was committed again.
const CommittedTwice = "committed-twice"

// Committed is told when a transaction's message is stored for consumers, at an offset of a queue.
func (b *Broker) Committed(id sim.MsgID, queue string, offset int64) {
	g := b.group
	if g.committed[id] {
		g.w.Befall(sim.Mishap{Host: g.w.HostNamed(b.host), What: CommittedTwice, Part: queue, From: offset, To: offset + 1})
	}
	g.committed[id] = true
}
