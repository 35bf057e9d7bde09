package quorum

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// addition is a change of the group that waits for the server of its new member.
type addition struct {
	members []uint16 // the nodes to be
	call    *wire.Call
}

// changeMembers adds a member to the group or removes one. The server of a new one is started before the group is told
// (rabbit_quorum_queue:do_add_member), as it counts from the moment at which the change is in the log; here the record starts it,
// and it says so. The record follows a removal when that is committed.
func (q *Queue) changeMembers(x *wire.Call) {
	members := q.ra.Members()
	switch {
	case x.What == wire.CallShrink:
		q.proposeMembers(slices.DeleteFunc(members, func(i uint16) bool { return i == x.Node }), x)
	case q.addition != nil: // one after the other: this call comes again
		q.fail(x, wire.InternalError)
	case slices.Contains(q.n.meta.Get(q.name).Members, x.Node): // started by a call that found no leader
		q.proposeMembers(append(members, x.Node), x)
	default:
		q.startMember(&addition{append(members, x.Node), x})
	}
}

// startMember adds the new member to the queue's record. The call fails if the metadata store times out.
func (q *Queue) startMember(a *addition) {
	q.addition = a
	t := &tables.Change{Op: tables.Members, Name: q.name, Nodes: a.members}
	q.n.meta.Transact(t, func(bool) {
		if t.TimedOut && q.addition == a {
			q.addition = nil
			q.fail(a.call, wire.MetadataTimeout)
		}
	})
}

// memberStarted goes on when the new server runs. If its node is gone, the call fails and the record names the old members again.
func (q *Queue) memberStarted(node uint16, runs bool) {
	a := q.addition
	if a == nil || a.call.Node != node {
		return
	}
	q.addition = nil
	if runs {
		q.proposeMembers(a.members, a.call)
		return
	}
	q.n.meta.Transact(&tables.Change{Op: tables.Members, Name: q.name, Nodes: q.ra.Members()}, nil)
	q.fail(a.call, wire.NodeNotRunning)
}

// proposeMembers answers when the change is committed. While an earlier one is not, and without a leader, it is refused: the
// caller tries again.
func (q *Queue) proposeMembers(members []uint16, x *wire.Call) {
	if !q.ra.ChangeMembers(&wire.Command{Kind: wire.RaMembers, Members: members, From: x.From, Seq: uint64(x.ID)}) {
		q.fail(x, wire.InternalError)
	}
}

func (q *Queue) fail(x *wire.Call, code uint16) {
	q.n.Cast(x.From, &wire.Reply{To: x.From, From: q.ra.Process().Pid, ID: x.ID, Code: code})
}

// membersChanged: a change of the group is committed. The leader has the record changed, also one that the change has removed and
// that leads no more; a member that left ends when it sees the record. A change that a later one has superseded is only being replayed,
// and leaves the record alone: RabbitMQ writes it once, in the operator's call (rabbit_quorum_queue:delete_member).
func (q *Queue) membersChanged(members []uint16) {
	if !slices.Equal(members, q.ra.Members()) {
		return
	}
	if q.ra.Leads() || (q.ra.Led() && !slices.Contains(members, uint16(q.n.Index))) {
		q.n.meta.Transact(&tables.Change{Op: tables.Members, Name: q.name, Nodes: members}, nil)
	}
}
