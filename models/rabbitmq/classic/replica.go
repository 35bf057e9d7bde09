package classic

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Replica is what master and mirror of a queue have in common: a process with its store, its place in the ring and the channels
// that publish to it.
type Replica struct {
	pr        erlang.Process
	n         *Queues
	is        role
	rec       *tables.Record
	ended     bool
	isWriting bool // the next turn ends a write
	merged    bool // it was running when the tables of several sides were merged
	replaced  bool // and its record has since been replaced by that of the other side
	durable   bool
	place     stats.Place // as counted
	owing     int         // senders whose confirms are due

	sendList []*sender
	numbered []*sender            // by number; nil: it is gone
	early    map[wire.GUID]*early // what the ring brought before the channel; not nil on what has been a mirror
	st       backing
	gm       ring

	name    string
	limits  wire.Limits
	senders map[wire.Pid]*sender
	owed    []wire.Pid // senders whose credit is due
}

// role is a master or a mirror: what the replica's process does with its messages.
type role interface {
	erlang.Actor
	// recordChanged sees the queue's new record.
	recordChanged(old, r *tables.Record)
	// syncMemberDown is the end of another replica for a synchronisation that it takes part in.
	syncMemberDown(pid wire.Pid)
	// where is what the host's role lane calls it.
	where() stats.Place
}

// begin makes the process of a replica.
func (n *Queues) begin(q *Replica, r *tables.Record, is role) {
	*q = Replica{n: n, name: r.Name, durable: r.Durable, rec: r, senders: map[wire.Pid]*sender{}}
	n.Spawn(&q.pr, is, "classic queue")
	q.is = is
	q.gm.q = q
	q.st = n.stores.queue(q)
	n.byName[r.Name] = q
	n.order = append(n.order, q)
	q.counted()
}

func (q *Replica) persistent(m *wire.BasicMessage) bool { return q.durable && m.Persistent() }

// syncs says whether the confirm of a message waits for the disk.
func (q *Replica) syncs(m *wire.BasicMessage) bool {
	return q.persistent(m) && !q.n.rules.NoSync
}

// Syncing holds the process while it is inside an fsync.
func (q *Replica) Syncing(on bool) { q.pr.Block(on) }

// turn flushes broadcasts and makes the store sync; what is confirmed by then leaves.
func (q *Replica) turn(idle bool) {
	if len(q.gm.out) > 0 {
		q.gm.flush()
	}

	// A write opens, seeks, writes and closes files, whatever the number of its messages (rabbit_classic_queue_store_v2:flush_buffer).
	// The process spends that time first. An exact world has no such cost.
	hasWritten := q.isWriting
	q.isWriting = idle && !hasWritten && q.n.P.W.Varies() && q.st.s.WritesIfIdle() && q.pr.PokeAfter(wire.CostQueueWrite)
	q.st.s.Settle(hasWritten || (idle && !q.isWriting))
}

// sendersDown forgets the publishing channels of a node.
func (q *Replica) sendersDown(node uint16) {
	for _, s := range slices.Clone(q.sendList) {
		if s.pid.Node() == node {
			q.senderDown(s.pid)
		}
	}
	q.pr.Poke()
}

// end ends the process. why, if not empty, is why its contents are deleted; else they stay on disk.
func (q *Replica) end(abnormal, deleted bool, why string) {
	if q.ended {
		return
	}
	q.retire(why)
	q.pr.Exit(abnormal, deleted)
	q.n.roles.Show()
}

// retire takes the replica out of service, but leaves its process alive. why is as for end.
func (q *Replica) retire(why string) {
	q.ended = true
	q.counted()
	n := q.n
	if why != "" {
		q.st.remove(why)
	}
	if n.byName[q.name] == q {
		delete(n.byName, q.name)
	}
	n.order = slices.DeleteFunc(n.order, func(x *Replica) bool { return x == q })
}

// recordChanged sees the queue's new record. A record from the other side of a split goes unnoticed: a real replica learns of
// changes only from the members of its own ring (gm.erl).
func (q *Replica) recordChanged(r *tables.Record) {
	fromOtherSide := q.merged && !slices.Contains(r.Ring, q.pr.Pid) && !slices.Contains(q.rec.Ring, r.Master)
	if q.ended {
		return
	}
	if fromOtherSide && !r.Deleted {
		if !q.replaced && q.n.P.W.Watching() {
			q.contents(func(body sim.Ref) { stats.NoteReplaced(q.n.VM, body) })
		}
		q.replaced = true
		return
	}

	old := q.rec
	q.rec = r
	q.is.recordChanged(old, r)
}

// counted follows a change of the replica's place.
func (q *Replica) counted() {
	is := stats.Nowhere
	if !q.ended {
		is = q.is.where()
	}
	q.n.roles.Move(&q.place, is)
}

// contents visits the bodies of all messages, those that consumers have included.
func (q *Replica) contents(visit func(body sim.Ref)) {
	q.st.each(func(e entry, _ bool) { visit(e.Body) })
}

// sayReceived tells the publishing channel that this process has received a mandatory message (up to 3.7).
func (q *Replica) sayReceived(m *wire.ToQueue) {
	if m.Mandatory > 0 {
		q.n.Cast(m.From, &wire.Received{To: m.From, Number: m.Mandatory})
	}
}
