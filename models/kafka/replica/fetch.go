package replica

import (
	"errors"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Fetch is KafkaApis.handleFetchRequest with ReplicaManager.fetchMessages.
func (m *Manager) Fetch(c *sim.Conn, req *wire.FetchRequest) {
	s := m.sessionWith(req.SessionID)
	if s == nil || s.epoch != req.SessionEpoch {
		if s = m.newSession(c, req, s); s == nil {
			return
		}
	} else if s.epoch++; s.epoch < 0 {
		s.epoch = 1
	}
	for i := range req.Forgotten {
		if f := s.parts[req.Forgotten[i]]; f != nil {
			s.drop(f)
		}
	}
	f := s.dirty // what was told last is named again in the same order
	for i := range req.Parts {
		f = s.update(&req.Parts[i], f).next
	}
	now := m.env.Now()
	s.req, s.lastFetch, s.deadline = req, now, now+sim.Time(req.MaxWaitMs)*sim.Millisecond
	if s.visit(true); req.MaxWaitMs <= 0 || s.size == 0 || s.enough() {
		s.respond()
	} else {
		s.park()
	}
	m.flush()
}

// visit reads every dirty partition and keeps what there is to tell of them. first: the request has just
// arrived, so a follower's position counts; later visits complete a parked fetch and only read.
func (s *session) visit(first bool) {
	s.resp.Parts, s.answers, s.bytes, s.urgent = s.resp.Parts[:0], s.answers[:0], 0, false
	f := s.dirty
	s.dirty = nil
	for f != nil {
		next, n := f.next, len(s.answers)
		f.dirty = false
		f.read(first)
		if len(s.answers) == n && f.outsider() {
			f.touch()
		}
		f = next
	}
}

// enough says that what the last visit read need not wait for more.
func (s *session) enough() bool { return s.urgent || s.bytes >= s.req.MinBytes }

// park lets the fetch wait. What there was to tell stays dirty, for the visit that completes it.
func (s *session) park() {
	for _, f := range s.answers {
		f.touch()
	}
	if s.parked = true; !s.armed || s.deadline < s.armedAt {
		s.arm()
	}
}

// outsider: a follower outside the ISR is looked at on every fetch, because it may join.
func (f *fetched) outsider() bool {
	return f.remote != nil && f.p.role == roleLeader && !f.remote.inSync
}

// respond sends what the last visit read. A fetcher has taken an answer before it sends its next request, so
// a session uses the same memory for every answer. The list of extents belongs to the partition: a consumer
// may keep it longer, but it does not ask for a partition again, nor keep it in the session, while it holds
// records of it.
func (s *session) respond() {
	m := s.m
	resp := &s.resp
	resp.Corr, resp.SessionID, resp.Nodes = s.req.Corr, s.id, nil
	for i, f := range s.answers {
		r := &resp.Parts[i]
		if r.Err != wire.None || r.Bytes > 0 || f.outsider() {
			f.touch()
		}
		if r.Bytes > 0 && f.p.leaderRate > 0 && s.replica >= 0 {
			m.sent.record(m.env.Now(), r.Bytes)
		}
		f.sentHW, f.sentStart = r.HW, r.LogStart
		if r.Note != nil && r.Note.HintLeader >= 0 {
			resp.Nodes = m.hintNode(resp.Nodes, r.Note.HintLeader)
		}
	}
	s.full, s.parked = false, false
	if s.id == 0 {
		m.closeSession(s)
	}
	m.env.Reply(s.conn, resp)
}

// read is ReplicaManager.readFromLog for one partition with Partition.fetchRecords. In a session only records,
// errors, and marks that moved are told.
func (f *fetched) read(first bool) {
	s, p := f.session, f.p
	if p == nil || p.role != roleLeader || f.epoch != p.leaderEpoch || f.remote == nil && s.replica >= 0 || s.req.Rack != "" {
		if p = f.source(); p == nil {
			return
		}
	}
	start, end := p.Log.Start(), p.Log.End()
	if f.lastEpoch >= 0 && (f.lastEpoch != p.Log.LatestEpoch() || f.offset > end) && f.diverging(p) {
		return
	}
	if f.offset > end || f.offset < start {
		f.fail(wire.OffsetOutOfRange, start)
		return
	}
	limit := end
	switch {
	case s.replica >= 0 || p.m.cfg.Broken.ReadAll:
	case s.req.Committed:
		limit = p.Log.LastStable()
	default:
		limit = p.hw
	}
	filled := s.bytes
	if f.offset < limit && (s.bytes == 0 || s.bytes < s.req.MaxBytes) && (!f.outsider() || !p.leaderThrottles()) {
		f.readRecords(p, limit)
	} else if p.hw != f.sentHW || start != f.sentStart || s.full {
		f.readMarks(p)
	}
	if f.offset < limit && filled > 0 && s.bytes == filled {
		f.touch() // its records did not fit, so it is first in the next response
	}
	if first && s.replica >= 0 {
		p.fetchedBy(f, end)
	}
}

// source is the replica from which the fetcher may read. If there is none here, the answer says so.
func (f *fetched) source() *Partition {
	s, p := f.session, f.p
	if p == nil {
		if p = s.m.find(&f.tp); p == nil || p.Log == nil {
			f.fail(s.m.missing(f.tp), -1)
			return nil
		}
		s.link(f, p)
	}
	if e := f.check(p); e != wire.None {
		f.refuse(e)
		return nil
	}
	if s.req.Rack != "" && f.elsewhere(p) {
		return nil
	}
	return p
}

// result begins the partition's entry in the response.
func (f *fetched) result(hw, lso, start int64) *wire.FetchResult {
	s := f.session
	s.answers = append(s.answers, f)
	r := s.resp.NextPart()
	r.TopicPartition, r.Err, r.Bytes = f.tp, wire.None, 0
	r.HW, r.LSO, r.LogStart = hw, lso, start
	r.Refs, r.Note = nil, nil
	return r
}

// fail tells an error, and that at once.
func (f *fetched) fail(e wire.Error, start int64) *wire.FetchResult {
	f.session.urgent = true
	r := f.result(-1, -1, start)
	r.Err = e
	return r
}

// refuse answers an error about the replica's role, with the leader that it knows (KIP-951).
func (f *fetched) refuse(e wire.Error) {
	r := f.fail(e, -1)
	if e == wire.NotLeaderOrFollower || e == wire.FencedLeaderEpoch {
		if leader, epoch := f.p.hint(); leader >= 0 {
			r.Note = &wire.FetchNote{HintLeader: leader, HintEpoch: epoch, ReadReplica: -1}
		}
	}
}

// elsewhere sends a consumer to another replica if one is nearer.
func (f *fetched) elsewhere(p *Partition) bool {
	if f.session.replica >= 0 {
		return false
	}
	id := p.readReplica(f.offset, f.session.req.Rack)
	if id < 0 {
		return false
	}
	f.advise(p, wire.FetchNote{HintLeader: -1, ReadReplica: id})
	return true
}

// advise tells at once what the fetcher shall do instead.
func (f *fetched) advise(p *Partition, n wire.FetchNote) {
	f.session.urgent = true
	f.result(p.hw, p.Log.LastStable(), p.Log.Start()).Note = &n
}

// readMarks tells where the log begins and how far it is committed. Followers of 2.4 and 2.5 are told at once
// that it is committed further (ReplicaManager.fetchMessages, anyPartitionsNeedHwUpdate; taken back by KAFKA-9952).
func (f *fetched) readMarks(p *Partition) *wire.FetchResult {
	s := f.session
	s.urgent = s.urgent || s.wantsHW && p.hw > max(f.sentHW, 0)
	return f.result(p.hw, p.Log.LastStable(), p.Log.Start())
}

// check says whether this replica may serve the fetcher.
func (f *fetched) check(p *Partition) wire.Error {
	if p.offline {
		return wire.KafkaStorageError
	}
	if f.epoch >= 0 && f.epoch != p.leaderEpoch {
		return p.checkEpoch(f.epoch)
	}
	if p.role == roleLeader && (f.remote != nil || f.session.replica < 0) {
		return wire.None
	}
	return f.checkRole(p)
}

func (f *fetched) checkRole(p *Partition) wire.Error {
	switch replica := f.session.replica; {
	case p.role == roleNone:
		return wire.NotLeaderOrFollower
	case replica < 0:
		if f.session.m.cfg.Rules.LeaderReadsOnly {
			return wire.NotLeaderOrFollower
		}
		return wire.None // a consumer may read from a follower too (KIP-392)
	case p.role == roleLeader:
		if f.remote = p.remote(replica); f.remote != nil {
			return wire.None
		}
	}
	return wire.NotLeaderOrFollower
}

// diverging is the check of KIP-595 in Partition.readRecords: the leader's end of the epoch that the
// fetcher has last must not be below the fetcher's offset.
func (f *fetched) diverging(p *Partition) bool {
	epoch, end := p.endOfEpoch(f.lastEpoch)
	switch {
	case epoch >= f.lastEpoch && end >= f.offset || p.m.cfg.Broken.NoDivergence:
		return false
	case epoch < 0:
		f.fail(wire.OffsetOutOfRange, p.Log.Start())
		return true
	}
	p.m.env.Probe("kafka-diverging-epoch")
	f.advise(p, wire.FetchNote{Diverging: true, DivergingEpoch: epoch, DivergingEnd: end, HintLeader: -1, ReadReplica: -1})
	return true
}

func (f *fetched) readRecords(p *Partition, limit int64) {
	s := f.session
	r := f.readMarks(p)
	room := min(f.maxBytes, max(s.req.MaxBytes-s.bytes, 0))
	got, err := p.Log.Read(f.offset, int(room), limit, s.bytes == 0, f.refs[:0])
	f.refs = got.Refs
	if err != nil {
		f.unreadable(r, err)
		return
	}
	r.Refs, r.Bytes = got.Refs, int32(got.Bytes)
	s.bytes += r.Bytes
	if s.req.Committed && got.Batches > 0 {
		f.noteAborted(r, got.Next)
	}
	if s.replica < 0 && got.Batches > 0 {
		p.observer.Consumed(got.Next)
		// A read ends with its segment, and Kafka does not wait while more is there.
		s.urgent = s.urgent || (p.m.prompt() && got.Next < limit && f.maxBytes >= s.req.MinBytes)
	}
}

// noteAborted names the aborted transactions with records up to an offset.
func (f *fetched) noteAborted(r *wire.FetchResult, to int64) {
	for _, t := range f.p.Log.Aborted(f.offset, to, nil) {
		if r.Note == nil {
			r.Note = &wire.FetchNote{HintLeader: -1, ReadReplica: -1}
		}
		r.Note.Aborted = append(r.Note.Aborted, wire.AbortedTxn{ProducerID: t.ProducerID, First: t.First})
	}
}

func (f *fetched) unreadable(r *wire.FetchResult, err error) {
	f.session.urgent = true
	switch {
	case errors.Is(err, log.ErrOffsetOutOfRange):
		r.Err, r.HW, r.LSO = wire.OffsetOutOfRange, -1, -1
	case errors.Is(err, log.ErrCorruptMessage):
		r.Err, r.HW, r.LSO = wire.CorruptMessage, -1, -1
	default:
		f.p.m.failed(err)
		r.Err = wire.KafkaStorageError
	}
}

// fetchedBy is Partition.updateFollowerFetchState: note the follower's position, then let it into
// the ISR, then move the high watermark.
func (p *Partition) fetchedBy(f *fetched, end int64) {
	r := f.remote
	r.entry = f
	before := r.leo
	r.noteFetch(f.session.lastFetch, f.offset, end)
	if !r.inSync {
		p.maybeExpand(r)
	}
	if r.leo != before {
		p.advanceHW()
	}
}

// wake looks at a session's parked fetch when the present input has been dealt with.
func (m *Manager) wake(s *session) {
	if s.parked && !s.waking {
		s.waking = true
		m.woken = append(m.woken, s)
	}
}

// flush completes parked fetches that have enough now (ReplicaManager.tryCompleteActions).
func (m *Manager) flush() {
	if len(m.woken) > 0 && !m.inFlush {
		m.completeFetches()
	}
}

func (m *Manager) completeFetches() {
	m.inFlush = true
	for i := 0; i < len(m.woken); i++ {
		s := m.woken[i]
		s.waking = false
		if s.parked {
			s.tryComplete(false)
		}
	}
	m.woken, m.inFlush = m.woken[:0], false
}

// tryComplete answers a parked fetch if it has enough, an error, or waited long enough.
func (s *session) tryComplete(expired bool) {
	if s.visit(false); expired || s.enough() {
		s.respond()
	} else {
		s.park()
	}
}

// arm keeps one timer per session: it fires, finds a later deadline and sleeps again.
func (s *session) arm() {
	s.armed, s.armedAt = true, s.deadline
	s.m.env.After(s.deadline-s.m.env.Now(), timerFetch, s.index)
}

func (m *Manager) expireFetch(index uint32) {
	s := m.sessions[index]
	if !s.armed || m.env.Now() < s.armedAt {
		return // a timer that an earlier one has replaced
	}
	s.armed = false
	if !s.parked {
		return
	}
	if s.deadline > m.env.Now() {
		s.arm()
		return
	}
	s.tryComplete(true)
}
