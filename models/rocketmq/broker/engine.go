package broker

import (
	"strconv"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// StoreConfig are the settings of the message store.
type StoreConfig = store.Options

// DefaultStore is 4.9.8's.
func DefaultStore() StoreConfig { return store.DefaultOptions() }

// engine is the message store as the rest of the broker uses it.
type engine struct {
	*store.Store
	b   *Broker
	opt *StoreConfig
	get store.Get // scratch

	entry consensus.Index // of the last put, with DLedger
}

// openEngine loads and recovers the store. scanned are the bytes that recovery read.
func openEngine(b *Broker) (e *engine, scanned int64, err error) {
	opt := b.cfg.Store
	switch b.cfg.Role {
	case AsyncMaster:
		opt.Role = store.AsyncMaster
	case SyncMaster:
		opt.Role = store.SyncMaster
	case Slave:
		opt.Role = store.Slave
	}
	opt.StoreHost = HostAddr(b.p.Host)
	opt.StoreHost.Port = int32(wire.ClientPort.Num)
	if l := b.cfg.Ledger; l != nil {
		opt.Ledger = "n" + strconv.FormatInt(int64(l.Self)-1, 10)
	}
	opt.SlaveOffsetCheck = b.cfg.CheckInSlave
	opt.ArriveOnSlave = b.cfg.NotifyOnSlave
	opt.DelayLevelsMs = make([]int64, len(b.cfg.DelayLevels))
	for i, d := range b.cfg.DelayLevels {
		opt.DelayLevelsMs[i] = int64(d / sim.Millisecond)
	}
	e = &engine{b: b, opt: &opt}
	s, rec, err := store.Open(b.p, b.p.FS(0), opt, (*hooks)(b))
	if err != nil {
		return nil, 0, err
	}
	e.Store = s
	if rec.Abnormal {
		b.p.EmitDetail("log-recovered", b.cfg.Name, sim.Detailf("%d records checked, the log ends at offset %d", rec.Records, rec.End))
	}
	return e, rec.Scanned, nil
}

// hooks is the broker as its store sees it.
type hooks Broker

func (h *hooks) Started() { (*Broker)(h).started() }

func (h *hooks) Arrived(q *store.Queue, next, tagsCode int64) {
	b := (*Broker)(h)
	if q.Topic == scheduleTopic {
		b.scheduled(int(q.ID))
		return
	}
	if !b.cfg.LongPolling { // DefaultMessageStore.notifyMessageArriveIfNecessary
		return
	}
	b.arrived(q.Topic, q.ID, next, tagsCode)
	if b.pops != nil {
		b.pops.arrived(q, tagsCode)
	}
}

func (h *hooks) Flushed(token uint32, ok bool) { (*Broker)(h).flushed(token, ok) }

// EmptyFirstEntry marks the first two messages of a queue whose first entry recovery kept although it was empty. The
// first message takes the place of the second.
const EmptyFirstEntry = "empty-first-entry"

func (h *hooks) OffsetTaken(q *store.Queue) {
	if first, ok := q.Entry(0); ok && first.Size == 0 && q.Max() == 2 {
		h.p.W.Befall(sim.Mishap{Host: h.p.Host, What: EmptyFirstEntry, Part: h.cfg.Name + "/" + q.Topic + "-" + strconv.Itoa(int(q.ID)), To: 2})
	} else if h.cfg.isMaster() {
		h.truth.OffsetTaken(q.Topic, q.ID)
	}
}

func (h *hooks) Misdispatched(what, topic string, id int32, from, to int64) {
	h.p.W.Befall(sim.Mishap{Host: h.p.Host, What: what, Part: h.cfg.Name + "/" + topic + "-" + strconv.Itoa(int(id)), From: from, To: to})
}

func (h *hooks) DiskFull(on bool) {
	if on {
		h.p.Notice("store-full", "", "")
	} else {
		h.p.Notice("store-writable", "", "")
	}
	h.p.Learnt("")
	h.p.Probe("rocketmq-disk-full")
}

// The kinds of the notices that a CommitLog file was deleted.
const (
	FileExpired = "file-expired"
	FileForced  = "file-forced-out"
)

func (h *hooks) Cleaned(early bool) {
	if early {
		h.p.Notice(FileForced, "", "")
	} else {
		h.p.Notice(FileExpired, "", "")
	}
}

// Read is ha.Log.
func (e *engine) Read(offset int64, n int32, refs []sim.Ref) ([]sim.Ref, int32, bool) {
	out, got := e.ReadRange(offset, int(n), refs)
	return out, int32(got), offset >= e.MinOffset() && (got > 0 || offset <= e.MaxOffset())
}

// AppendRaw is ha.Log.
func (e *engine) AppendRaw(offset int64, refs []sim.Ref) int64 {
	e.PutRaw(offset, refs)
	end := e.MaxOffset()
	e.b.truth.LogEnd(end)
	return end
}

// put appends a message. Somebody who has had the append lock for too long refuses those that do not come through the
// send queue: due delayed messages and messages sent back (DefaultMessageStore.checkStoreStatus).
func (e *engine) put(m *store.Message) store.Put {
	switch {
	case e.b.pageCacheBusy():
		e.b.p.Probe("rocketmq-pc-synchronized")
		return store.Put{Status: store.OSPageCacheBusy}
	case e.b.cfg.Ledger != nil:
		return e.putEntry(m)
	}
	return e.Put(m)
}

// entriesFull is a status that only DLedger has.
const entriesFull = store.UnknownError + 1

// refusal is how a put that failed is answered (SendMessageProcessor.handlePutMessageResult).
func refusal(why store.PutStatus) (code wire.Code, remark string) {
	switch why {
	case store.ServiceNotAvailable:
		return wire.ServiceNotAvailable, "service not available now. It may be caused by one of the following reasons: the broker's disk is full"
	case store.MessageIllegal, store.PropertiesSizeExceeded:
		return wire.MessageIllegal, "the message is illegal, maybe msg body or properties length not matched"
	case store.OSPageCacheBusy:
		return wire.SystemError, "[PC_SYNCHRONIZED]broker busy, start flow control for a while"
	case entriesFull:
		return wire.SystemBusy, "[PC_SYNCHRONIZED]broker busy, start flow control for a while"
	case store.CreateMappedFileFailed:
		return wire.SystemError, "create mapped file failed, server is busy or broken."
	}
	return wire.SystemError, "UNKNOWN_ERROR"
}

func (e *engine) syncFlush() bool                   { return e.opt.FlushDisk == store.SyncFlush }
func (e *engine) awaitFlush(end int64, wait uint32) { e.AwaitFlush(end, wait) }
func (e *engine) poolDeficient() bool               { return e.PoolDeficient() }
func (e *engine) shutdown(done func())              { e.Shutdown(done) }

// BlankEntries marks what a group passes over because a pull met an entry of a queue that was never written.
const BlankEntries = "blank-entries"

// DeletedRecords marks the entries of a pull that began in a CommitLog file which was deleted before its ConsumeQueue entries.
const DeletedRecords = "deleted-records"

// DamagedEntries marks the entries of a pull of which a damaged one points outside the CommitLog.
const DamagedEntries = "damaged-entries"

// pull reads records that match for m into r and gives the response code of the store's status
// (PullMessageProcessor).
func (e *engine) pull(m *wire.PullMessageRequest, match func(tagsCode int64) bool, r *wire.PullMessageResponse) (behind bool) {
	g := &e.get
	g.Refs, g.Accept = r.Refs, nil
	if m.Filter != nil {
		g.Accept = m.Filter.Properties
	}
	e.read(m.Topic, m.QueueID, m.Offset, int(m.MaxMsgs), match, g)
	r.NextOffset, r.MinOffset, r.MaxOffset = g.Next, g.Min, g.Max
	r.Refs, r.Count, r.Bytes = g.Refs, int32(g.Count), int32(g.Bytes)
	r.Code = wire.Success
	if g.Status != store.Found {
		r.Code = notFound(g.Status, m.Offset)
	}
	passed := func(what string) {
		e.b.p.W.Befall(sim.Mishap{Host: e.b.p.Host, What: what, Part: e.b.cfg.Name + "/" + m.Topic + "-" + strconv.Itoa(int(m.QueueID)), From: m.Offset, To: g.Next, Group: m.Group})
	}
	switch {
	case g.Status == store.OffsetFoundNull:
		passed(BlankEntries)
	case g.Next-m.Offset <= int64(g.Count) || m.Offset < g.Min:
	case e.b.p.Host.Disk(0).Stats.Damaged > 0 && e.anyEntry(m, g.Next, func(x store.Entry) bool {
		return x.Offset < 0 || x.Size <= 0 || x.Offset > e.MaxOffset()-int64(x.Size)
	}):
		passed(DamagedEntries)
	case e.MinOffset() > 0 && e.anyEntry(m, m.Offset+1, func(x store.Entry) bool { return x.Offset < e.MinOffset() }):
		passed(DeletedRecords)
	}
	g.Refs = nil
	return g.SuggestSlave
}

// read gets records for a consumer. Reading a mapping beyond the end of its file kills the process, as writing there does.
func (e *engine) read(topic string, queue int32, offset int64, maxCount int, match func(tagsCode int64) bool, g *store.Get) {
	e.Get(topic, queue, offset, maxCount, match, g)
	if g.BeyondFile {
		e.b.p.Crash("SIGBUS")
	}
}

// anyEntry reports whether a test holds for one of the ConsumeQueue entries from the offset of a pull up to end.
func (e *engine) anyEntry(m *wire.PullMessageRequest, end int64, test func(store.Entry) bool) bool {
	for q, at := e.Queue(m.Topic, m.QueueID), m.Offset; q != nil && at < end; at++ {
		if entry, ok := q.Entry(at); ok && test(entry) {
			return true
		}
	}
	return false
}

// notFound is the response code for a status other than FOUND.
func notFound(s store.GetStatus, offset int64) wire.Code {
	switch s {
	case store.NoMatchedMessage, store.MessageWasRemoving:
		return wire.PullRetryImmediately
	case store.OffsetOverflowBadly, store.OffsetTooSmall:
		return wire.PullOffsetMoved
	case store.NoMatchedLogicQueue, store.NoMessageInQueue:
		if offset != 0 {
			return wire.PullOffsetMoved
		}
	}
	return wire.PullNotFound
}

// ends says whether a pull asks for the message that the queue gets next.
func (e *engine) ends(m *wire.PullMessageRequest) bool {
	q := e.Queue(m.Topic, m.QueueID)
	return q != nil && q.Max() == m.Offset
}

func (e *engine) queueMax(topic string, id int32) int64 {
	if q := e.Queue(topic, id); q != nil {
		return q.Max()
	}
	return 0
}

func (e *engine) queueMin(topic string, id int32) int64 {
	if q := e.Queue(topic, id); q != nil {
		return q.Min()
	}
	return 0
}

// onDiskOnly is checkInDiskByConsumeOffset for offset 0: the record is further behind than memory holds.
func (e *engine) onDiskOnly(topic string, id int32) bool {
	q := e.Queue(topic, id)
	if q == nil {
		return false
	}
	entry, ok := q.Entry(0)
	return ok && e.MaxOffset()-entry.Offset > e.opt.Memory/100*e.opt.MemoryRatio
}

// HostAddr is a host's address in records, with the port of a client.
func HostAddr(h *sim.Host) store.Addr {
	return store.Addr{IP: [4]byte{10, 0, byte(h.ID >> 8), byte(h.ID)}, Port: 40000}
}
