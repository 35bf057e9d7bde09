package classic

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// autoSyncDelay is a moment for the depth to go round before an automatic sync looks who lacks what:
// rabbit_mirror_queue_coordinator asks for it after the mirror's depth message.
const autoSyncDelay = 5 * sim.Millisecond

const defaultSyncBatch = 4096

// synchronisation is a synchronisation as its master sees it (rabbit_mirror_queue_sync.erl). The queue does
// nothing else until it ends.
type synchronisation struct {
	ref     uint64
	targets []wire.Pid
	waits   []wire.Pid
	items   []wire.SyncItem
	last    bool // the last batch is out
	paused  bool // by a memory alarm
	again   bool // another one was asked for, which waits in the master's mailbox
	begun   sim.Time
	bytes   int64 // of bodies that were sent
}

// waitsFor says whether the synchronisation, if there is one, waits for a mirror.
func (s *synchronisation) waitsFor(pid wire.Pid) bool {
	return s != nil && slices.Contains(s.waits, pid)
}

func (q *Master) deferSync(m any) bool {
	switch m := m.(type) {
	case *wire.ToQueue, *wire.Settle, *wire.Credit, headExpired:
		q.deferred = append(q.deferred, m)
		return true
	case *wire.Call:
		if m.What != wire.CallCancelSync {
			q.deferred = append(q.deferred, m)
			return true
		}
	}
	return false
}

// startSync streams the queue to every mirror that lacks something.
func (q *Master) startSync() {
	if q.ended || q.sync != nil || !q.gm.mirrored() || !q.unsynced() {
		return
	}
	s := &synchronisation{begun: q.n.P.Now()}
	for _, m := range q.rec.Mirrors {
		if q.n.Alive(m) {
			s.waits = append(s.waits, m)
		}
	}
	if len(s.waits) == 0 {
		return
	}
	q.sync = s
	q.st.each(func(e entry, unacked bool) {
		s.items = append(s.items, wire.SyncItem{Unacked: unacked, Delivered: e.Redelivered, BasicMessage: e.BasicMessage})
	})
	q.n.P.Emit("sync-started", q.name, "")
	i := q.gm.broadcast(wire.GMSyncStart)
	s.ref = i.Serial
	i.From, i.Sync = q.pr.Pid, &wire.SyncStart{Ref: s.ref, Mirrors: slices.Clone(s.waits)}
	q.gm.flush()
}

// joinSync is the mirror's side: one that lacks something purges itself and asks for batches.
func (q *Mirror) joinSync(from wire.Pid, s *wire.SyncStart) {
	if !slices.Contains(s.Mirrors, q.pr.Pid) {
		return
	}
	full := q.listedSynced
	if !full {
		q.syncing, q.syncRef = true, s.Ref
		q.emptyOut()
	}
	q.n.Cast(from, &wire.SyncAck{To: from, From: q.pr.Pid, Ref: s.Ref, Refused: full})
}

// emptyOut purges a mirror. A message that leaves the store before its sync owes nothing to it any more, so
// its confirm is due; but a mirror in a sync handles nothing else, and what is due leaves when the
// sync has ended: with the copy if it succeeded (rabbit_mirror_queue_sync:slave_sync_loop notes the store's
// callbacks, rabbit_mirror_queue_slave drains them behind it).
func (q *Mirror) emptyOut() {
	q.st.purge()
	q.acks.clear()
	q.st.s.Emit()
}

func (q *Mirror) syncBatch(m *wire.SyncBatch) {
	if !q.syncing || m.Ref != q.syncRef {
		return
	}
	if m.Cancel {
		q.failSync()
		return
	}
	for i := range m.Items {
		it := &m.Items[i]
		if it.Unacked {
			pos, _ := q.st.publishDelivered(&it.BasicMessage, 0)
			q.acks.put(uint64(it.ID), pos, nil)
		} else {
			q.st.publish(&it.BasicMessage, 0, true)
		}
	}
	if m.Last {
		q.syncing, q.depthKnown = false, true
		q.setDelta(0)
		q.pr.Poke()
	}
	q.n.Cast(m.From, &wire.SyncAck{To: m.From, From: q.pr.Pid, Ref: m.Ref})
}

// syncAck counts who is ready for the next batch.
func (q *Master) syncAck(m *wire.SyncAck) {
	s := q.sync
	if !s.waitsFor(m.From) || m.Ref != s.ref {
		return
	}
	s.waits = slices.DeleteFunc(s.waits, func(p wire.Pid) bool { return p == m.From })
	if !m.Refused && !slices.Contains(s.targets, m.From) {
		s.targets = append(s.targets, m.From)
	}
	q.syncNext()
}

// syncNext sends the next batch when everybody has asked for it.
func (q *Master) syncNext() {
	s := q.sync
	if len(s.waits) > 0 {
		return
	}
	if s.last || len(s.targets) == 0 {
		q.endSync()
		return
	}
	if q.n.env.MemoryShort() {
		s.paused = true
		return
	}
	if most := q.n.rules.SyncThroughput; most > 0 { // get_time_diff: what was sent sets the time that it takes
		if due := s.begun + sim.Time(s.bytes*1000/most)*sim.Millisecond; q.n.P.Now() < due {
			q.pr.At(due, timerSync)
			return
		}
	}
	size := q.n.meta.Policy(q.rec).SyncBatch
	if size <= 0 {
		size = defaultSyncBatch
	}
	batch := s.take(size, q.n.rules.SyncThroughput)
	s.last = len(s.items) == 0
	q.n.P.Compute(erlang.CostSync * sim.Time(len(batch)))
	for _, t := range s.targets {
		q.n.Cast(t, &wire.SyncBatch{To: t, From: q.pr.Pid, Ref: s.ref, Items: batch, Last: s.last})
	}
	s.waits = append(s.waits, s.targets...)
}

// take removes the next batch. It ends early with the message that exceeds the throughput of a second (maybe_master_batch_send).
func (s *synchronisation) take(size int, throughput int64) []wire.SyncItem {
	n, limit := 0, s.bytes+throughput
	for n < min(size, len(s.items)) && (throughput == 0 || s.bytes <= limit) {
		s.bytes += int64(s.items[n].Body.Len)
		n++
	}
	batch := s.items[:n]
	s.items = s.items[n:]
	return batch
}

// syncMemberDown: a mirror that takes part is gone.
func (q *Master) syncMemberDown(pid wire.Pid) {
	if s := q.sync; s != nil {
		same := func(p wire.Pid) bool { return p == pid }
		s.targets = slices.DeleteFunc(s.targets, same)
		s.waits = slices.DeleteFunc(s.waits, same)
		q.syncNext()
	}
}

// syncMemberDown: the master is gone in the middle of a synchronisation, which leaves the mirror with nothing.
func (q *Mirror) syncMemberDown(pid wire.Pid) {
	if q.syncing && pid == q.rec.Master {
		q.failSync()
	}
}

// failSync: what a mirror got of a sync that broke off are the oldest messages, with a hole behind them;
// it keeps none. It does not know what it lacks until a new mirror or a promotion makes the master broadcast its depth.
func (q *Mirror) failSync() {
	q.syncing, q.depthKnown = false, false
	q.st.purge()
	q.acks.clear()
	q.pr.Poke()
}

func (q *Master) cancelSync() {
	s := q.sync
	if s == nil {
		return
	}
	for _, t := range s.targets {
		q.n.Cast(t, &wire.SyncBatch{To: t, From: q.pr.Pid, Ref: s.ref, Cancel: true})
	}
	q.endSync()
}

// endSync lets the queue go on.
func (q *Master) endSync() {
	again := q.sync.again
	q.n.P.Waited("sync", "", q.sync.begun)
	q.sync = nil
	q.n.P.Emit("sync-finished", q.name, "")
	todo := q.deferred
	q.deferred = nil
	for _, m := range todo {
		if q.ended {
			return
		}
		q.Handle(m)
	}
	if again {
		q.startSync()
	}
	q.pr.Poke()
}

// syncTimer is the automatic synchronisation's, and that of one that is held to a throughput.
func (q *Master) syncTimer() {
	if q.sync == nil {
		q.startSync()
		return
	}
	q.sync.again = true
	if q.n.rules.SyncThroughput > 0 {
		q.syncNext()
	}
}

// ResumeSync goes on with synchronisations that an alarm had paused (rabbit_mirror_queue_sync, conserve_resources).
func (n *Queues) ResumeSync() {
	for _, q := range n.masters() {
		if q.sync != nil && q.sync.paused {
			q.sync.paused = false
			q.syncNext()
		}
	}
}
