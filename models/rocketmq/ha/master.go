package ha

import (
	"math"
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Timer kinds of a Master.
const (
	masterWrite uint16 = iota // connection arg may have data to send
	masterTick                // housekeeping of connection arg
	masterWaits               // the oldest wait may be over
	MasterKinds
)

// maxWindow is how far Linux lets a send buffer grow (net.ipv4.tcp_wmem).
const maxWindow = 4 << 20

// Master is the HA service of a broker whose role is a master's. A slave runs one, too, for nobody.
type Master struct {
	cfg  *Config
	env  MasterEnv
	log  Log
	pool *wire.Pool

	conns  []*conn // by slot; nil: free
	count  int     // connections
	pushed int64   // push2SlaveMaxOffset: the largest report ever, never lowered
	ahead  int64   // the largest one that was beyond the end of this master's log

	waits []wait // in order of the log and of time
	head  int
	armed bool
	late  bool // the last wait to end timed out
	woken int  // reports that the first wait has seen in vain, with EarlyTimeout

	sync *SyncSet // in controller mode
}

// wait is a send that waits for a report (CommitLog.GroupCommitRequest).
type wait struct {
	end      int64
	copies   int // that it wants, the master's included
	deadline sim.Time
	waiter   uint32
}

// conn is one connected slave (HAConnection).
type conn struct {
	slot      uint32
	c         *sim.Conn
	reported  bool  // the first report has come: slaveRequestOffset is set
	next      int64 // nextTransferFromWhere
	acked     int64 // last report, or where the transfer began
	report    int64 // last report
	grown     int64 // by how much the kernel has enlarged its socket buffers
	lastRead  sim.Time
	lastWrite sim.Time
	queued    bool     // masterWrite is under way as Work
	polling   sim.Time // when the idle wait ends that is armed; 0: none
	goal      int64    // where the log ended at the first report
	caughtUp  bool     // a report reached that
	lap       lap
	stuck     bool // below the log's first byte

	// In controller mode.
	id                int64 // brokerControllerId; 0 before the handshake
	lastFile, learner bool
	epoch             int32    // of what is sent next; 0: not known yet
	epochEnd          int64    // where that ends
	sentEnd           int64    // end of the log when the last frame was sent
	sentAt            sim.Time // and when that was
}

// NewMaster makes the service.
func NewMaster(cfg *Config, env MasterEnv, log Log, pool *wire.Pool) *Master {
	return &Master{cfg: cfg, env: env, log: log, pool: pool}
}

// Accept takes the connection of a slave. It counts at once; nothing is sent before its first report.
func (m *Master) Accept(c *sim.Conn) {
	h := &conn{c: c, lastRead: m.env.Now(), lastWrite: m.env.Now()}
	for int(h.slot) < len(m.conns) && m.conns[h.slot] != nil {
		h.slot++
	}
	if int(h.slot) == len(m.conns) {
		m.conns = append(m.conns, nil)
	}
	m.conns[h.slot] = h
	m.count++
	c.Data = h
	m.env.Emit("slave-connected", "", sim.Verbatim(c.Peer.Name))
	m.env.At(m.env.Now()+selectStep, masterTick, h.slot)
}

// Owns says whether c is the connection of a slave.
func (m *Master) Owns(c *sim.Conn) bool {
	_, ok := c.Data.(*conn)
	return ok
}

// Closed is the end of a slave's connection.
func (m *Master) Closed(c *sim.Conn) {
	if h, ok := c.Data.(*conn); ok && m.conns[h.slot] == h {
		m.conns[h.slot] = nil
		m.count--
		if m.sync != nil {
			m.sync.removed(h)
		}
	}
}

func (m *Master) close(h *conn) {
	m.env.Close(h.c)
	m.Closed(h.c)
}

// Report takes a slave's report (ReadSocketService.processReadEvent).
func (m *Master) Report(c *sim.Conn, r *wire.HAReport) {
	offset := r.Offset
	m.pool.Report.Put(r)
	h, ok := c.Data.(*conn)
	if !ok || m.conns[h.slot] != h {
		return
	}
	h.lastRead = m.env.Now()
	// A report goes to those who wait for it. The writer thread sleeps on, unless it was the first one or
	// makes room in a full socket.
	full := h.next-h.acked >= m.cfg.Window+h.grown
	wakes := !h.reported || full
	if full && m.cfg.Autotunes {
		h.grown = min(2*(m.cfg.Window+h.grown), maxWindow) - m.cfg.Window
	}
	h.acked, h.report = offset, offset
	if !h.reported && !m.cfg.TrustReports && offset > m.log.MaxOffset() {
		m.env.Probe("rocketmq-slave-ahead-refused")
		m.close(h)
		return
	}
	if !h.reported {
		h.reported = true
		h.next = m.begin(offset, m.cfg.NewestFile || h.lastFile)
		if offset == 0 && h.next > m.log.MinOffset() && m.cfg.NewestFile {
			m.env.LeftOut(m.log.MinOffset(), h.next)
		}
		h.acked = h.next
		h.goal = m.log.MaxOffset()
		h.lap = lap{end: h.goal, since: m.env.Now()}
		if offset > m.log.MaxOffset() {
			m.env.Probe("rocketmq-slave-ahead")
			m.env.Notice("slave-ahead", c)
			m.ahead = max(m.ahead, offset)
		}
	} else if m.cfg.CheckAhead && offset > m.log.MaxOffset() {
		m.env.Probe("rocketmq-slave-ahead-closed")
		m.close(h)
		return
	}
	if m.sync != nil {
		m.sync.reported(h, m.env.Now())
	}
	if m.cfg.InSync == 0 {
		m.notify(offset)
	} else {
		m.releaseCovered()
	}
	if !h.caughtUp && offset >= h.goal && offset <= m.log.MaxOffset() {
		h.caughtUp = true
		m.env.Emit("slave-caught-up", "", sim.Detailf("%s at offset %d", c.Peer.Name, offset))
	}
	if h.lap.finishes(offset, m.log.MaxOffset(), m.env.Now()) {
		m.env.Notice("slave-in-step", c)
	}
	if wakes {
		m.write(h)
	}
}

// begin is where a transfer starts: exactly where the slave's log ends, or for an empty slave the
// beginning of the newest file (WriteSocketService.run): it never gets the older ones (#3661).
func (m *Master) begin(reported int64, newest bool) int64 {
	if m.cfg.BeginsAtEnd {
		return m.log.MaxOffset()
	}
	if reported != 0 {
		return reported
	}
	if !newest {
		return max(m.log.MinOffset(), 0)
	}
	end := m.log.MaxOffset()
	return max(end-end%m.log.FileSize(), 0)
}

// notify raises push2SlaveMaxOffset and ends the waits that it covers (HAService.notifyTransferSome).
func (m *Master) notify(offset int64) {
	if offset <= m.pushed {
		return
	}
	m.pushed = offset
	if m.cfg.EndsAll {
		offset = math.MaxInt64
	}
	m.release(offset)
	if m.cfg.EarlyTimeout && m.head < len(m.waits) {
		m.wakeInVain()
	}
}

// wakeInVain: GroupTransferService.doWaitTransfer@4.3 looks five times, and each report that comes is a
// look, whether it was for this wait or for messages that nobody waits for.
func (m *Master) wakeInVain() {
	const looks = 5
	if m.woken++; m.woken < looks {
		return
	}
	m.env.Probe("rocketmq-slave-timeout-early")
	m.env.Replicated(m.pop().waiter, false)
}

// release ends the waits that an offset covers.
func (m *Master) release(offset int64) {
	for m.head < len(m.waits) && m.waits[m.head].end <= offset {
		m.late = false
		m.env.Replicated(m.pop().waiter, true)
	}
}

// releaseCovered does it with the rules of 5.x: one wait after the other, each with its own number of copies.
func (m *Master) releaseCovered() {
	copies, offset := -1, int64(0)
	for m.head < len(m.waits) {
		w := &m.waits[m.head]
		if w.copies != copies {
			copies, offset = w.copies, m.covered(w.copies)
		}
		if w.end > offset {
			return
		}
		m.late = false
		m.env.Replicated(m.pop().waiter, true)
	}
}

// covered is the offset that copies-1 connected slaves have reported (5.x GroupTransferService: the
// master counts as one, slaves are counted by their last report). 0: too few are connected.
func (m *Master) covered(copies int) int64 {
	if m.sync != nil && m.sync.AllAck {
		return m.sync.covered()
	}
	var reports [16]int64
	n := 0
	for _, h := range m.conns {
		if h != nil && h.reported && n < len(reports) {
			reports[n] = h.report
			n++
		}
	}
	slices.Sort(reports[:n])
	if need := copies - 1; need > 0 && need <= n {
		return reports[n-need]
	}
	return 0
}

func (m *Master) pop() wait {
	w := m.waits[m.head]
	m.woken = 0
	m.head++
	if m.head == len(m.waits) {
		m.waits, m.head = m.waits[:0], 0
	} else if m.head >= 4096 && 2*m.head >= len(m.waits) {
		n := copy(m.waits, m.waits[m.head:])
		m.waits, m.head = m.waits[:n], 0
	}
	return w
}

// SlaveOK is HAService.isSlaveOK: somebody is connected and not too far behind put, the end of the
// message that was just written.
func (m *Master) SlaveOK(put int64) bool {
	if m.cfg.InSync > 0 && m.cfg.NeverDegrades {
		return true // 5.x has no such check: without slaves every send waits (#8715)
	}
	return m.count > 0 && put-m.pushed < m.cfg.Fallbehind
}

// Wait begins the wait of a send whose message ends at end; Replicated(waiter) follows, at once if slaves have reported
// that much already (GroupTransferService). 4.x knows no number of copies. It wakes the writers, which nothing else does.
func (m *Master) Wait(end int64, copies int, waiter uint32) {
	reached := m.pushed
	if m.cfg.InSync > 0 {
		reached = m.covered(copies)
	}
	if reached >= end {
		m.env.Replicated(waiter, true)
		return
	}
	m.waits = append(m.waits, wait{end: end, copies: copies, deadline: m.env.Now() + m.cfg.SlaveTimeout, waiter: waiter})
	if !m.armed {
		m.armed = true
		m.env.At(m.waits[m.head].deadline, masterWaits, 0)
	}
	for _, h := range m.conns {
		if h != nil {
			m.wake(h)
		}
	}
}

// wake ends the idle wait of a writer thread.
func (m *Master) wake(h *conn) {
	if h.reported && !h.queued {
		h.queued = true
		m.env.Work(wire.CostFrame, masterWrite, h.slot)
	}
}

// Timer fires what the master armed.
func (m *Master) Timer(kind uint16, arg uint32) {
	switch kind {
	case masterWaits:
		m.expire()
	case masterWrite:
		h := m.conns[arg]
		if h == nil {
			return
		}
		h.queued = false
		if h.polling != 0 && h.polling <= m.env.Now() {
			h.polling = 0
		}
		m.write(h)
	case masterTick:
		if h := m.conns[arg]; h != nil {
			m.tick(h)
		}
	}
}

// expire gives up the waits whose time is over: FLUSH_SLAVE_TIMEOUT.
func (m *Master) expire() {
	m.armed = false
	for m.head < len(m.waits) {
		if d := m.waits[m.head].deadline; d > m.env.Now() {
			m.armed = true
			m.env.At(d, masterWaits, 0)
			return
		}
		w := m.pop()
		m.env.Waited("slave", "", w.deadline-m.cfg.SlaveTimeout)
		if !m.late { // once for a series
			m.late = true
			m.env.Emit("sync-timeout", "", sim.Rewordf("no slave reported offset %d", "no slave acknowledged offset %d in time", w.end))
		}
		m.env.Replicated(w.waiter, false)
	}
}

// tick closes a connection that was silent for the housekeeping interval.
func (m *Master) tick(h *conn) {
	now := m.env.Now()
	if now-h.lastRead > m.cfg.Housekeeping {
		m.env.Probe("rocketmq-ha-housekeeping")
		m.env.Notice("slave-silent", h.c)
		m.env.Waited("silent-slave", h.c.Peer.Name, h.lastRead)
		m.close(h)
		return
	}
	m.env.At(now+selectStep, masterTick, h.slot)
}

// write sends one frame if there is data and room in the socket (WriteSocketService.run). While there
// is more the thread goes on; caught up it waits for Idle or a wake-up.
func (m *Master) write(h *conn) {
	if !h.reported || h.queued || m.conns[h.slot] != h {
		return
	}
	if h.next-h.acked >= m.cfg.Window+h.grown {
		return // the next report makes room
	}
	f := m.pool.Frame.Get()
	batch := m.cfg.Batch
	if m.sync != nil {
		batch = m.sync.batch(h, batch)
	}
	refs, n, ok := m.log.Read(h.next, batch, f.Refs)
	if !ok || n == 0 {
		m.pool.PutFrame(f)
		m.noData(h, ok)
		m.poll(h)
		return
	}
	f.Offset, f.Refs, f.Bytes = h.next, refs, n
	h.next += int64(n)
	h.lastWrite = m.env.Now()
	if m.sync != nil {
		m.sync.label(h, f)
		h.sentEnd, h.sentAt = m.log.MaxOffset(), h.lastWrite
	}
	m.env.Send(h.c, f)
	if m.cfg.SentCounts {
		m.notify(h.next)
	}
	if h.next == m.log.MaxOffset() {
		m.poll(h) // the next look finds nothing, unless somebody wakes the thread
		return
	}
	h.queued = true
	m.env.Work(wire.CostFrame, masterWrite, h.slot)
}

// noData: nothing to send. An empty frame goes out when nothing else did for a while.
func (m *Master) noData(h *conn, ok bool) {
	now := m.env.Now()
	if m.sync != nil && h.epoch != 0 {
		m.sync.caughtUp(h.id, now)
	}
	if now-h.lastWrite > m.cfg.Heartbeat {
		f := m.pool.Frame.Get()
		f.Offset = h.next
		if m.sync != nil {
			m.sync.label(h, f)
		}
		h.lastWrite = now
		m.env.Send(h.c, f)
	}
	if !ok && !h.stuck && h.next < m.log.MinOffset() {
		h.stuck = true
		m.env.Probe("rocketmq-slave-below-min-offset") // only heartbeats from now on: #3388
	}
}

// poll arms the idle wait, once.
func (m *Master) poll(h *conn) {
	if h.polling == 0 {
		h.polling = m.env.Now() + m.cfg.Idle
		m.env.At(h.polling, masterWrite, h.slot)
	}
}

// Connections is the number of connected slaves.
func (m *Master) Connections() int { return m.count }

// InSync counts this master and the connected slaves that are less than gap behind an offset (DefaultHAService.isInSyncSlave).
// A slave that has not reported yet counts as empty.
func (m *Master) InSync(end, gap int64) int {
	n := 1
	for _, h := range m.conns {
		if h != nil && end-h.report < gap {
			n++
		}
	}
	return n
}

// Ahead is the offset up to which a slave counts as having what this master never sent it (#3015).
func (m *Master) Ahead() int64 { return m.ahead }

// SentAll reports whether the master has lately had nothing more to write to the connection of the slave on a host. That counts as
// caught up, whatever has arrived.
func (m *Master) SentAll(host string) bool {
	for _, h := range m.conns {
		if h != nil && h.c.Peer.Name == host && m.sync != nil {
			return m.sync.caughtUpSince(h.id, m.env.Now()-sim.Second)
		}
	}
	return false
}

// CaughtUp says whether the slave on a host has reported all that the log had when it connected.
func (m *Master) CaughtUp(host string) bool {
	for _, h := range m.conns {
		if h != nil && h.c.Peer.Name == host && h.caughtUp {
			return true
		}
	}
	return false
}

// Stuck says whether the slave on a host stands below the log's first byte: it gets nothing but heartbeats
// until somebody wipes it (#3388).
func (m *Master) Stuck(host string) bool {
	for _, h := range m.conns {
		if h != nil && h.c.Peer.Name == host && h.stuck {
			return true
		}
	}
	return false
}

// Reported is the last report of the slave on a host; ok is false when it is not connected or has not
// reported.
func (m *Master) Reported(host string) (offset int64, ok bool) {
	for _, h := range m.conns {
		if h != nil && h.c.Peer.Name == host && h.reported {
			return h.acked, true
		}
	}
	return 0, false
}
