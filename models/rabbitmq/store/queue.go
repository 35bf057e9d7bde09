package store

import "github.com/mqsim/mqsim/sim"

// Queue is the backing queue of one queue process (vq). Messages have sequence numbers in order of
// publishing; a message that is requeued goes back to its place.
type Queue struct {
	Owner Process // that has it open: nobody publishes to it, or syncs it, before

	v       *Vhost
	slot    uint32
	durable bool
	mirror  bool
	deleted bool
	syncing bool
	misread bool     // a body could not be read, so the process crashes at the next Settle
	v2      bool     // x-queue-version
	lazy    bool     // every body is on disk only
	segBits uint8    // a segment has 1<<segBits messages
	due     []uint64 // tags to confirm at the next Settle

	last  sim.Time // when the process last handled a message
	since sim.Time // since when a confirm waits for the journal; -1: none does
	armed sim.Time // when the timer fires; -1: not armed

	next  uint64 // sequence number of the next publish
	page0 uint64 // number of pages[0]
	pages []*page
	// delivered is behind the last message that was delivered (vq, next_deliver_seq_id).
	delivered uint64
	ready     int
	unacked   int
	bytes     int64  // of bodies, ready and unacked
	held      int64  // of them: of unacked ones
	lastRoute *Route // of a publish
	number    uint32 // its
	index     index

	levels   *levels // of a queue with priorities; else nil
	head     uint64  // no ready message is below
	expiring int     // messages that expire
	flow     flow    // toward the shared stores
	paged    int64   // of bytes: what is not in memory any more, as of the last PageOut
	inRAM    int     // messages without an index entry
	// The bodies of the messages in [diskFrom, diskTo) count as being on disk only.
	diskFrom, diskTo uint64
	loaded           uint64 // 1 + the index segment that pageIn has read last
	name             string
	dir              string
	left             []reference // of a process that crashed, to the shared stores
}

func newQueue(v *Vhost, name string, durable bool) *Queue {
	return &Queue{v: v, name: name, dir: QueueDir(name), slot: uint32(len(v.queues)), durable: durable, since: -1, armed: -1}
}

// Delivery is a message on its way out.
type Delivery struct {
	Seq, ID     uint64
	Body        sim.Ref
	*Route      // never to be changed
	Mode        uint8
	Redelivered bool  // it was delivered before
	Expiry      int64 // as of Message
}

// Name is the queue's name.
func (q *Queue) Name() string { return q.name }

// Len is the number of messages that wait for a consumer.
func (q *Queue) Len() int { return q.ready }

// Unacked is the number of messages that were handed out and not acknowledged.
func (q *Queue) Unacked() int { return q.unacked }

// Depth is both together (backing_queue:depth).
func (q *Queue) Depth() int { return q.ready + q.unacked }

// Bytes is the size of all bodies.
func (q *Queue) Bytes() int64 { return q.bytes }

// ReadyBytes is the size of the bodies that wait for a consumer.
func (q *Queue) ReadyBytes() int64 { return q.bytes - q.held }

// HeadExpiry is when the oldest message that waits expires, as of Message; 0: it does not, or there is none.
func (q *Queue) HeadExpiry() int64 {
	if q.expiring == 0 {
		return 0
	}
	if _, e := q.first(); e != nil {
		return q.expiry(e)
	}
	return 0
}

// Blocked says that the shared store is behind with what this queue has given it: the process grants its own
// senders no credit meanwhile (credit_flow:blocked).
func (q *Queue) Blocked() bool { return q.flow.sent >= storeCredit }

// SetLazy says whether every message goes to the disk at once (x-queue-mode: lazy).
func (q *Queue) SetLazy(on bool) { q.lazy = on }

// PageOut writes every message that is in memory only, and takes all bodies out of memory (vq, push_alphas_to_betas).
func (q *Queue) PageOut() {
	for seq := q.firstSeq(); q.inRAM > 0 && seq < q.next; seq++ {
		if e := q.at(seq); e != nil && e.state != gone && e.flags&fIndexed == 0 {
			q.inRAM--
			q.store(seq, e)
		}
	}
	q.paged, q.diskFrom, q.diskTo = q.bytes, 0, q.next
}

// Paged is how many of Bytes are on disk only.
func (q *Queue) Paged() int64 { return min(q.paged, q.bytes) }

// SetMirror says whether the process is a mirror: its sync interval is shorter.
func (q *Queue) SetMirror(is bool) { q.mirror = is }

// Syncing says that the process is inside an fsync of its journal and would handle nothing.
func (q *Queue) Syncing() bool { return q.syncing }

// WritesIfIdle reports whether a confirm waits, so that Settle(true) would write the buffers out.
func (q *Queue) WritesIfIdle() bool { return !q.deleted && !q.syncing && q.index.waiting() }

// Publish adds a message at the end. pending says that its confirm comes through Process.Confirmed;
// otherwise it is due on receipt (qp, send_or_record_confirm: only what is persistent in a durable queue
// waits for the disk).
func (q *Queue) Publish(m *Message) (seq uint64, pending bool) {
	seq, pending = q.publish(m, ready, m.Delivered)
	if q.lazy || (q.v.cfg.RAM > 0 && q.ready >= q.v.cfg.RAM) {
		if q.head >= q.diskTo {
			q.diskFrom = seq
		}
		q.diskTo = q.next
	}
	q.waits(seq)
	return seq, pending
}

// PublishDelivered adds a message that is handed to a consumer at once, for which the consumer's
// acknowledgement is needed (vq, publish_delivered).
func (q *Queue) PublishDelivered(m *Message) (seq uint64, pending bool) {
	seq, pending = q.publish(m, unacked, true)
	q.unacked++
	q.held += q.v.cfg.Bodies.Size(m.Body)
	return seq, pending
}

func (q *Queue) publish(m *Message, to state, delivered bool) (seq uint64, pending bool) {
	seq = q.next
	q.next++
	e := q.add(seq)
	*e = entry{body: m.Body, id: m.ID, tag: m.Tag, mode: m.Mode, route: q.route(m.Route), state: to}
	q.bytes += q.v.cfg.Bodies.Size(m.Body)
	if m.Expiry != 0 {
		q.expires(e, m.Expiry)
		q.expiring++
	}
	if delivered {
		e.flags |= fDelivered
		q.delivered = q.next
	}
	switch {
	case q.durable && m.Mode == 2:
		e.flags |= fPersistent
		if m.Confirm {
			e.flags |= fConfirm
			pending = true
		}
		q.store(seq, e)
	case q.lazy || q.v.cfg.RAM > 0 && q.inRAM >= q.v.cfg.RAM:
		q.store(seq, e)
	default:
		q.inRAM++
	}
	return seq, pending
}

// store writes the body and the index entry (vq, maybe_write_to_disk).
func (q *Queue) store(seq uint64, e *entry) {
	f := q.v.formOf(e)
	head := f.head
	if e.flags |= fIndexed; f.embedded {
		e.flags |= fEmbedded
	} else {
		q.storeShared(seq, e, head)
	}
	if q.v2 {
		q.publish2(seq, e, head)
		return
	}
	q.journalPublish(seq, e, head)
}

func (q *Queue) storeShared(seq uint64, e *entry, head sim.Ref) {
	e.flags |= fStored
	q.shared(e).write(q, seq, e, head)
}

// headOf is what a stored message has before its body.
func (q *Queue) headOf(e *entry) sim.Ref {
	return q.v.formOf(e).head
}

func (q *Queue) shared(e *entry) *msgStore {
	if e.flags&fPersistent != 0 {
		return q.v.persistent
	}
	return q.v.transient
}

// route is the number of a route, which must not change any more; that of the last message serves again as a rule.
func (q *Queue) route(r *Route) uint32 {
	if r != q.lastRoute {
		q.reroute(r)
	}
	return q.number
}

func (q *Queue) reroute(r *Route) { q.lastRoute, q.number = r, q.v.routes.of(r) }

// first finds the oldest ready message.
func (q *Queue) first() (uint64, *entry) {
	if q.ready == 0 {
		return 0, nil
	}
	if q.levels != nil {
		seq := q.levels.first()
		return seq, q.at(seq)
	}
	q.head = max(q.head, q.firstSeq())
	for {
		i := q.head>>pageBits - q.page0
		if q.pages[i] == nil {
			q.head = (q.head>>pageBits + 1) << pageBits
			continue
		}
		if e := &q.pages[i].entries[q.head&(pageSize-1)]; e.state == ready {
			return q.head, e
		}
		q.head++
	}
}

// waits notes a message that consumers may have.
func (q *Queue) waits(seq uint64) {
	q.ready++
	if q.ready == 1 || seq < q.head {
		q.head = seq
	}
	if q.levels != nil {
		q.prioritise(seq)
	}
}

// leaves notes that the first of them is taken.
func (q *Queue) leaves(seq uint64) {
	q.ready--
	q.head = seq + 1
	if q.levels != nil {
		q.levels.drop()
	}
}

// Fetch hands out the oldest message; without ack it is forgotten at once. false, too, if it cannot be read.
func (q *Queue) Fetch(ack bool) (Delivery, bool) {
	seq, e := q.first()
	if e == nil {
		return Delivery{}, false
	}
	var d Delivery
	ok := q.load(seq, e)
	if ok {
		d = q.delivery(seq, e)
	}
	q.take(seq, e, ack)
	return d, ok
}

// Drop is Fetch without reading the message: what a mirror does when its master hands one out, and what
// a length limit does.
func (q *Queue) Drop(ack bool) (seq, id uint64, ok bool) {
	seq, e := q.first()
	if e == nil {
		return 0, 0, false
	}
	if e.flags&fEmbedded != 0 {
		q.load(seq, e) // an entry of version 2 does not say the id
	}
	id = e.id
	q.take(seq, e, ack)
	return seq, id, true
}

func (q *Queue) delivery(seq uint64, e *entry) Delivery {
	return Delivery{Seq: seq, ID: e.id, Body: e.body, Route: &q.v.routes.list[e.route], Mode: e.mode,
		Redelivered: e.flags&fDelivered != 0, Expiry: q.expiry(e)}
}

// pageIn takes the time to read a body that is on disk only (vq, read_msg). The model still has the body, so it reads only
// if the page cache may lack it, and ignores the outcome.
func (q *Queue) pageIn(seq uint64, e *entry) {
	if seq < q.diskFrom || seq >= q.diskTo || e.flags&fIndexed == 0 || !q.v.env.FS().Disk().Evicting() {
		return
	}
	switch segment := seq / q.perSegment(); {
	case e.flags&fEmbedded == 0:
		q.shared(e).read(e.id)
	case q.v2:
		q.read2(seq, e)
	case q.loaded != segment+1: // version 1 loads a whole segment of the index
		q.loaded = segment + 1
		if f := q.v.env.FS().Open(q.dir + "/" + segmentName(segment)); f != nil {
			_, _ = read(q.v.arena, f, 0, f.Size())
			f.Close()
		}
	}
}

// load reads a body that the queue has not held since it was recovered. false: its store cannot read it, and the process is
// to die of that (read_from_disk, of qs2 and of rabbit_msg_store).
func (q *Queue) load(seq uint64, e *entry) bool {
	if e.flags&fCold == 0 {
		q.pageIn(seq, e)
		return true
	}
	if e.flags&fEmbedded != 0 {
		ok := q.warm2(seq, e)
		if !ok {
			q.misread = true
		}
		return ok
	}
	m, ok := q.shared(e).read(e.id)
	if !ok {
		q.misread = true
		return false
	}
	e.flags &^= fCold
	q.bytes += q.v.cfg.Bodies.Size(m.body) - q.v.cfg.Bodies.Size(e.body)
	e.body, e.mode, e.route = m.body, m.mode, q.v.routes.of(&m.Route)
	return true
}

// take removes a message from the ready ones (vq, remove).
func (q *Queue) take(seq uint64, e *entry, ack bool) {
	q.leaves(seq)
	q.delivered = max(q.delivered, q.head)
	if e.flags&fDelivered == 0 {
		e.flags |= fDelivered
		if e.flags&fIndexed != 0 {
			q.journalDeliver(seq, e)
		}
	}
	e.state = unacked
	q.unacked++
	q.held += q.v.cfg.Bodies.Size(e.body)
	if !ack {
		q.Ack(seq)
	}
}

// Ack forgets a message that was handed out; false if there is none of that number (a tag of an earlier
// life of the queue). A confirm that it still owes is due now: what is consumed needs no disk.
func (q *Queue) Ack(seq uint64) bool {
	e := q.at(seq)
	if e == nil || e.state != unacked {
		return false
	}
	q.unacked--
	q.held -= q.v.cfg.Bodies.Size(e.body)
	q.forget(seq, e)
	return true
}

func (q *Queue) forget(seq uint64, e *entry) {
	if e.flags&fConfirm != 0 {
		q.confirm(e)
	}
	q.bytes -= q.v.cfg.Bodies.Size(e.body)
	if e.flags&fExpires != 0 {
		q.expiring--
	}
	e.state = gone
	if e.flags&fIndexed == 0 {
		q.inRAM--
		q.release(seq)
		return
	}
	if e.flags&fStored != 0 {
		q.shared(e).remove(e.id)
	}
	if e.flags&fDelivered == 0 {
		e.flags |= fDelivered
		q.journalDeliver(seq, e)
	}
	q.journalAck(seq, e)
	if e.flags&fJournal == 0 {
		q.release(seq)
	}
}

// Requeue puts a message that was handed out back to its place.
func (q *Queue) Requeue(seq uint64) bool {
	e := q.at(seq)
	if e == nil || e.state != unacked {
		return false
	}
	e.state = ready
	q.held -= q.v.cfg.Bodies.Size(e.body)
	q.unacked--
	q.waits(seq)
	return true
}

// Held is a message that was handed out; ok is false if there is none of that number, or it cannot be read.
func (q *Queue) Held(seq uint64) (d Delivery, ok bool) {
	e := q.at(seq)
	if e == nil || e.state != unacked || !q.load(seq, e) {
		return d, false
	}
	return q.delivery(seq, e), true
}

// Purge removes every ready message and says how many there were.
func (q *Queue) Purge() int {
	n := q.ready
	for q.ready > 0 {
		seq, e := q.first()
		q.leaves(seq)
		q.forget(seq, e)
	}
	return n
}

// PurgeUnacked forgets what was handed out (vq, purge_acks).
func (q *Queue) PurgeUnacked() {
	for seq := q.firstSeq(); q.unacked > 0; seq++ {
		q.Ack(seq)
	}
}

// Each visits the messages in order, from a sequence number on, until visit says stop. It leaves out one that cannot be read.
func (q *Queue) Each(from uint64, visit func(d Delivery, unacked bool) bool) {
	for seq := max(from, q.firstSeq()); seq < q.next; seq++ {
		i := seq>>pageBits - q.page0
		if i >= uint64(len(q.pages)) {
			return
		}
		if q.pages[i] == nil {
			seq |= pageSize - 1
			continue
		}
		e := &q.pages[i].entries[seq&(pageSize-1)]
		if e.state != ready && e.state != unacked {
			continue
		}
		if q.load(seq, e) && !visit(q.delivery(seq, e), e.state == unacked) {
			return
		}
	}
}

// confirm notes that the confirm of a message is due.
func (q *Queue) confirm(e *entry) {
	e.flags &^= fConfirm
	q.due = append(q.due, e.tag)
}

// Emit hands the due confirms to the queue process (drain_confirmed).
func (q *Queue) Emit() {
	if len(q.due) == 0 {
		return
	}
	tags := q.due
	q.due = nil // more may become due meanwhile
	q.Owner.Confirmed(tags)
	if q.due == nil {
		q.due = tags[:0]
	}
}

// bodySafe says that the shared store has a message's body: synced, or never needed.
func (q *Queue) bodySafe(seq uint64) {
	e := q.at(seq)
	if e == nil || e.flags&fConfirm == 0 {
		return
	}
	e.flags |= fBodySafe
	if e.flags&fIndexSafe != 0 {
		q.confirm(e)
	}
}

// Settle ends the handling of one message by the queue process (qp, next_state). idle says that its
// mailbox is empty.
func (q *Queue) Settle(idle bool) {
	if q.deleted {
		return
	}
	q.last = q.v.env.Now()
	if q.v.mail {
		q.v.settle()
	}
	if len(q.due) > 0 {
		q.Emit()
	}
	if !q.syncing && !q.deleted {
		q.work(idle)
	}
}

// work decides about the journal (qp, next_state; vq, needs_timeout): with a waiting confirm it is
// synced at once if nothing else is to be done and at the latest after the sync interval; otherwise after
// an interval without messages; and a process that is about to hibernate writes the segments.
func (q *Queue) work(idle bool) {
	if q.misread {
		q.failed(errBody)
		return
	}

	x := &q.index
	if q.v2 {
		if err := x.two.err; err != nil {
			q.failed(err)
			return
		}
	} else if x.dirty > q.v.cfg.JournalMax && !q.flush() {
		return
	}
	switch {
	case x.waiting():
		if q.since < 0 {
			q.since = q.last
		}
		if idle {
			q.beginSync()
		} else {
			q.arm(q.since + q.tick())
		}
	case x.unsynced():
		q.arm(q.last + q.tick())
	case x.dirty > 0:
		q.arm(q.last + q.v.cfg.Hibernate)
	}
}

func (q *Queue) tick() sim.Time {
	if q.mirror {
		return q.v.cfg.MirrorTick
	}
	return q.v.cfg.QueueTick
}

// arm keeps at most one timer: one that fires too early looks again.
func (q *Queue) arm(at sim.Time) {
	if q.armed >= 0 && q.armed <= at {
		return
	}
	q.armed = at
	q.v.env.Arm(at, q.v.arg(argQueue, q.slot))
}

func (q *Queue) timer() {
	now := q.v.env.Now()
	if q.armed < 0 || now < q.armed {
		return // an earlier timer came in between
	}
	q.armed = -1
	if q.syncing {
		return
	}
	x := &q.index
	switch {
	case x.waiting():
		q.beginSync()
	case x.unsynced():
		if at := q.last + q.tick(); now < at {
			q.arm(at)
		} else {
			q.beginSync()
		}
	case x.dirty > 0:
		if at := q.last + q.v.cfg.Hibernate; now < at {
			q.arm(at)
		} else {
			q.flush()
		}
	}
}

// Abandon forgets the queue's process and all that it had in memory; the files stay.
func (q *Queue) Abandon() {
	if q.deleted {
		return
	}
	for seq := q.firstSeq(); seq < q.next; seq++ {
		if e := q.at(seq); e != nil && e.state != gone && e.flags&fStored != 0 {
			q.left = append(q.left, reference{q.shared(e), e.id})
		}
	}
	q.deleted = true
	q.pages, q.due, q.ready, q.unacked = nil, nil, 0, 0
	q.v.queues[q.slot] = nil
	q.index.close()
}

// reference is a message of a shared store that a queue refers to.
type reference struct {
	store *msgStore
	id    uint64
}

// Delete removes the queue with its files. why is what the biography of its messages says.
func (q *Queue) Delete(why string) {
	if q.deleted {
		return
	}
	for seq := q.firstSeq(); seq < q.next; seq++ {
		if e := q.at(seq); e != nil && e.state != gone && e.flags&fStored != 0 {
			q.shared(e).remove(e.id)
		}
	}
	q.deleted = true
	q.pages, q.due, q.ready, q.unacked = nil, nil, 0, 0
	q.v.queues[q.slot] = nil
	delete(q.v.byName, q.name)
	q.index.close()
	if fs := q.v.env.FS(); fs.Exists(q.dir) {
		if err := fs.Remove(q.dir, why); err != nil {
			q.v.env.Failed(q, err)
		}
	}
	q.v.settle()
}

func (q *Queue) failed(err error) { q.v.env.Failed(q, err) }
