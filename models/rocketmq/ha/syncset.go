package ha

import (
	"math"
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// SyncSet is what controller mode adds to replication (AutoSwitchHAService.java@5.3.3): the SyncStateSet, which are
// the replicas that had everything when somebody last looked, and the confirm offset, up to which all of them have
// the log and consumers may read it.
type SyncSet struct {
	Epochs *Epochs
	// Self is this broker's brokerControllerId.
	Self     int64
	AllAck   bool     `setting:"allAckInSyncStateSet"`
	CatchUp  sim.Time `setting:"haMaxTimeSlaveNotCatchup"`
	LastFile bool     `setting:"syncFromLastFile"` // of a slave, as is Learner
	Learner  bool     `setting:"asyncLearner"`
	// OldSetOnly: while a change is on its way to the controllers the old set alone decides (#5663).
	OldSetOnly bool `quirk:"sync-state-set-lags"`
	// Hasty: a replica whose connection ended is out of the set at once, whatever the controllers say.
	Hasty bool `since:"5.4"`
	// LoseSight: the confirm offset moves on without a replica of the set that is not connected (#6662).
	LoseSight bool `quirk:"confirm-without-replicas"`
	// OnHasty, if set, observes that such a hasty removal makes unconfirmed messages readable.
	OnHasty func()

	log    SwitchLog
	report func(set []int64)
	m      *Master

	leads     bool
	set       []int64 // as the controllers have confirmed it
	next      []int64 // as it was reported, while reporting
	reporting bool
	hurried   bool       // set has shrunk without the controllers
	caught    []caughtUp // connectionCaughtUpTimeTable
}

type caughtUp struct {
	id int64
	at sim.Time
}

// SwitchLog is the log as controller mode uses it.
type SwitchLog interface {
	Log
	// Confirmed is the confirm offset; SetConfirmed moves it. With ConfirmAll it is the end of the log.
	Confirmed() int64
	SetConfirmed(off int64)
	ConfirmAll(on bool)
	// TruncateHalf removes the beginning of a record at the end, -1: there was none. TruncateTo removes what lies
	// behind an offset; false if that is no border of records.
	TruncateHalf() int64
	TruncateTo(off int64) bool
}

// Bind connects the set with the log, with the master that it belongs to, and with who reports it to the controllers.
func (s *SyncSet) Bind(log SwitchLog, m *Master, report func(set []int64)) {
	s.log, s.m, s.report = log, m, report
	m.sync = s
}

// Lead begins or ends the time as master. Connections of the other role are gone by then.
func (s *SyncSet) Lead(on bool) {
	s.leads = on
	s.follow()
}

// follow says whether the log's end is confirmed as it is (CommitLog.getConfirmOffset).
func (s *SyncSet) follow() { s.log.ConfirmAll(s.leads && (len(s.set) == 1 || !s.AllAck)) }

// Set is the SyncStateSet as this broker believes it to be.
func (s *SyncSet) Set() []int64 { return s.set }

// Changing reports whether the master has asked the controllers for another set and has no answer yet.
func (s *SyncSet) Changing() bool { return s.reporting }

// Hurried reports whether the master has dropped a replica that the controllers may still elect.
func (s *SyncSet) Hurried() bool { return s.hurried }

// Adopt takes the set that the controllers have (setSyncStateSet).
func (s *SyncSet) Adopt(set []int64) {
	s.reporting, s.hurried = false, false
	s.set = slices.Clone(set)
	s.follow()
	s.log.SetConfirmed(s.compute())
	s.m.releaseCovered()
}

// union is who has to have a message: both sets while a change is on its way.
func (s *SyncSet) union() []int64 {
	if !s.reporting || s.OldSetOnly {
		return s.set
	}
	out := slices.Clone(s.set)
	for _, id := range s.next {
		if !slices.Contains(out, id) {
			out = append(out, id)
		}
	}
	return out
}

// Ignores says whether a replica that the controllers may have taken into the set lacks what lies below an offset, and is
// not asked for it (#5663).
func (s *SyncSet) Ignores(end int64) bool {
	return s.reporting && s.OldSetOnly && slices.ContainsFunc(s.next, func(id int64) bool { return id != s.Self && s.reportOf(id) < end })
}

// Size is how many replicas count for minInSyncReplicas (inSyncReplicasNums).
func (s *SyncSet) Size() int {
	if s.reporting && !s.OldSetOnly {
		return max(len(s.set), len(s.next))
	}
	return len(s.set)
}

// covered is the offset that every replica of the set has reported; everything if there is none but the master.
func (s *SyncSet) covered() int64 {
	least := int64(math.MaxInt64)
	for _, id := range s.union() {
		if id != s.Self {
			least = min(least, s.reportOf(id))
		}
	}
	return least
}

// reportOf is the last report of a connected replica, else -1.
func (s *SyncSet) reportOf(id int64) int64 {
	for _, h := range s.m.conns {
		if h != nil && h.id == id && h.reported {
			return h.report
		}
	}
	return -1
}

// compute is computeConfirmOffset: the least report of the set. If one of it is not connected the offset stays.
func (s *SyncSet) compute() int64 {
	least := s.log.MaxOffset()
	for _, id := range s.union() {
		if id == s.Self {
			continue
		}
		connected := slices.ContainsFunc(s.m.conns, func(h *conn) bool { return h != nil && h.id == id })
		if !connected && !s.LoseSight {
			return s.log.Confirmed()
		}
		if r := s.reportOf(id); r > 0 {
			least = min(least, r)
		}
	}
	return least
}

// reported: a replica has told how far its log reaches.
func (s *SyncSet) reported(h *conn, now sim.Time) {
	if !h.learner && h.report >= h.sentEnd {
		at := h.sentAt
		if h.report == s.log.MaxOffset() {
			at = now
		}
		s.caughtUp(h.id, at)
		s.expand(h)
	}
	if slices.Contains(s.set, h.id) {
		s.log.SetConfirmed(s.compute())
	}
}

func (s *SyncSet) caughtUp(id int64, at sim.Time) {
	i := slices.IndexFunc(s.caught, func(c caughtUp) bool { return c.id == id })
	if i < 0 {
		s.caught = append(s.caught, caughtUp{id, at})
		return
	}
	s.caught[i].at = max(s.caught[i].at, at)
}

// expand adds a replica that has everything, and something of the present epoch (maybeExpandInSyncStateSet).
func (s *SyncSet) expand(h *conn) {
	if !s.leads || slices.Contains(s.set, h.id) || h.report < s.log.Confirmed() || h.report < s.Epochs.Last().Start {
		return
	}
	s.change(append(slices.Clone(s.set), h.id))
}

// change reports a set. Until the controllers answer, both count.
func (s *SyncSet) change(set []int64) {
	slices.Sort(set)
	s.reporting, s.next = true, set
	s.report(set)
}

// removed: the connection of a replica ended (removeConnection).
func (s *SyncSet) removed(h *conn) {
	if !s.leads || !slices.Contains(s.set, h.id) {
		return
	}
	s.change(slices.DeleteFunc(slices.Clone(s.set), func(id int64) bool { return id == h.id }))
	if s.Hasty {
		if s.log.Confirmed() < s.log.MaxOffset() {
			s.m.env.Probe("rocketmq-unconfirmed-tail-served")
			if s.OnHasty != nil {
				s.OnHasty()
			}
		}
		s.set, s.hurried = slices.Clone(s.next), true
		s.follow()
		s.m.releaseCovered()
	}
}

func (s *SyncSet) caughtUpSince(id int64, since sim.Time) bool {
	return slices.ContainsFunc(s.caught, func(c caughtUp) bool { return c.id == id && c.at >= since })
}

// Shrink reports a set without the replicas that have not had everything for CatchUp, or never connected
// (maybeShrinkSyncStateSet).
func (s *SyncSet) Shrink(now sim.Time) {
	set := slices.DeleteFunc(slices.Clone(s.set), func(id int64) bool {
		i := slices.IndexFunc(s.caught, func(c caughtUp) bool { return c.id == id })
		return id != s.Self && (i < 0 || now-s.caught[i].at > s.CatchUp)
	})
	if !slices.Contains(set, s.Self) {
		set = append(set, s.Self)
	}
	if len(set) != len(s.set) {
		s.change(set)
	}
}

// Handshake answers a slave that says who it is.
func (m *Master) Handshake(c *sim.Conn, x *wire.HAHandshake) {
	h, ok := c.Data.(*conn)
	if !ok || m.conns[h.slot] != h || m.sync == nil {
		return
	}
	h.lastRead = m.env.Now()
	if h.id != 0 { // repeats that have piled up are read together, and get one response (isSlaveSendHandshake)
		return
	}

	h.lastWrite = h.lastRead
	h.id, h.lastFile, h.learner = x.ID, x.LastFile, x.Learner
	r := &wire.HAEpochs{Max: m.log.MaxOffset(), Epochs: slices.Clone(m.sync.Epochs.All())}
	c.Send(r, r.Size())
}

// batch is the most that the next frame may hold: nothing while the log's epochs do not know where the transfer
// begins, else up to the end of the present one (WriteSocketService.transferToSlave). The frame that reaches the end
// is labelled with the next epoch already.
func (s *SyncSet) batch(h *conn, most int32) int32 {
	if h.epoch == 0 {
		i := s.Epochs.at(h.next)
		if i < 0 {
			return 0
		}
		s.transfer(h, i)
	}
	end := h.epochEnd
	if h.next+int64(most) <= end {
		return most
	}
	i := s.Epochs.find(h.epoch)
	further := i >= 0 && i+1 < len(s.Epochs.list)
	if further {
		s.transfer(h, i+1)
	}
	if further && end == h.next {
		return s.batch(h, most)
	}
	return int32(end - h.next)
}

// transfer sets the epoch of what is sent next; the newest one has no end (changeTransferEpochToNext).
func (s *SyncSet) transfer(h *conn, i int) {
	h.epoch, h.epochEnd = s.Epochs.list[i].Epoch, s.Epochs.end(i, math.MaxInt64)
}

// label fills in a frame's header.
func (s *SyncSet) label(h *conn, f *wire.HAFrame) {
	f.Switch, f.Confirm = true, s.log.Confirmed()
	if i := s.Epochs.find(h.epoch); i >= 0 {
		f.Epoch = s.Epochs.list[i]
	} else if len(s.Epochs.list) > 0 {
		f.Epoch = s.Epochs.list[0]
	}
}

// Drop closes all connections (destroyConnections): the role changes.
func (m *Master) Drop() {
	for _, h := range m.conns {
		if h != nil {
			m.close(h)
		}
	}
}
