package classic

import (
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// death is a member whose end may be recorded 100 ms after its DOWN.
type death struct {
	queue string
	pid   wire.Pid
}

// gmDeath is gm's pause before a death is recorded (gm.erl, handle_info DOWN).
const gmDeath = 100 * sim.Millisecond

// memberDown is 'DOWN' of another replica: its death will be recorded, and then the oldest mirror takes a dead master's place.
func (q *Replica) memberDown(pid wire.Pid) {
	q.gm.down(pid)
	q.n.deaths = append(q.n.deaths, death{q.name, pid})
	q.n.P.After(gmDeath, TimerDeath, uint32(len(q.n.deaths)-1))
	q.is.syncMemberDown(pid)
}

// recordDeath does nothing on a node that is about to pause. In RabbitMQ, gm's pause races with rabbit:stop.
// If gm always won, a minority of two nodes would confirm and lose a few messages, which has not been measured.
func (n *Queues) recordDeath(i uint32) {
	d := n.deaths[i]
	r := n.meta.Get(d.queue)
	if !n.env.Running() || n.env.Pausing() || r == nil || n.byName[d.queue] == nil || !r.Has(d.pid) {
		return
	}
	dead := []wire.Pid{d.pid}
	for _, p := range append([]wire.Pid{r.Master}, r.Mirrors...) {
		if p != d.pid && !n.Alive(p) {
			dead = append(dead, p)
		}
	}
	n.meta.Transact(&tables.Change{Op: tables.Death, Name: d.queue, Dead: dead}, nil)
}

// connectStall is OTP's net_setuptime.
const connectStall = 7 * sim.Second

// Stall: the first process that turns to a node that went silent waits for the set-up of a connection that nobody answers
// (net_setuptime). The model lets it be the masters of queues that had a mirror there. Only with the quirk reconnect-stall.
func (n *Queues) Stall(node uint16) {
	if !n.rules.ReconnectStall {
		return
	}
	for _, q := range n.masters() {
		if !q.rec.OnNode(node).IsZero() && !q.pr.Frozen() {
			q.pr.Freeze(true)
			q.pr.After(connectStall, timerStall)
		}
	}
}
