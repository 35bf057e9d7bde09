package replica

import (
	"errors"

	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Fetcher is one of the threads that copy from one other broker (ReplicaFetcherThread): one request at a time
// with all partitions that it may fetch.
type Fetcher struct {
	Source int32 // the other broker
	N      int32 // the Nth thread that copies from there
	Conn   any   // of Env: what it sends requests with

	m        *Manager
	inflight bool
	broken   bool // the connection failed, and no response has arrived since
	armed    bool
	index    uint32
	req      *wire.FetchRequest // reused: the leader is done with it when it has answered

	sessionID    int32
	sessionEpoch int32
	changed      []*Partition // to be named in the next request
	parts        []*Partition // all that it serves
	failed       int          // how many of parts have failed
	delayed      []*Partition // in back-off
	forgotten    []wire.TopicPartition
	lost         []*Partition // out of range, to be repaired before the next fetch
	parting      []*Partition // that must learn where their logs and the leader's part, see truncate.go
	repair       *Partition   // that the request under way asks about
	armedAt      sim.Time
}

// fetchState is the follower side of a partition (PartitionFetchState).
type fetchState struct {
	f          *Fetcher
	slot       int // in f.parts
	offset     int64
	epoch      int32 // of the leader that it was told to follow
	sent       int64 // offset that the session has, -1: none
	until      sim.Time
	changed    bool
	delayed    bool
	failed     bool // fenced, or cannot append, at this epoch: waits for newer metadata
	inSession  bool
	lags       bool  // a throttled replica ends below the leader's high watermark
	corrupt    bool  // what the leader sent last had a wrong checksum
	overlaps   bool  // it has failed because its log ends within a batch of the leader's
	askedStart bool  // the leader's log start is being asked for
	parting    bool  // not fetched before it is known where to truncate
	askedAt    int32 // leader epoch at which that was asked, -1: not yet
}

// fetcherOf is the thread that copies a partition from a source (AbstractFetcherManager.getFetcherId).
func (m *Manager) fetcherOf(tp wire.TopicPartition, source int32) *Fetcher {
	n := int32(0)
	if m.cfg.Fetchers > 1 {
		n = wire.Abs(31*wire.JavaHash(tp.Topic)+tp.Partition) % m.cfg.Fetchers
	}
	for _, f := range m.fetchers {
		if f.Source == source && f.N == n {
			return f
		}
	}
	f := &Fetcher{Source: source, N: n, m: m, index: uint32(len(m.fetchers)), req: m.newFetch()}
	m.fetchers = append(m.fetchers, f)
	return f
}

// fetchFrom starts to follow. A log with epochs is fetched from its end, and the leader tells where the
// logs diverge (IBP 2.7 and later) or is asked first; without epochs it is cut to its high watermark.
func (m *Manager) fetchFrom(p *Partition, source int32) error {
	era := m.cfg.Rules.Truncation
	bare := p.Log.LatestEpoch() < 0
	if (bare || era == TruncateToHW) && p.LEO() > p.hw {
		why, defect := sim.Rewordf("to its high watermark, it has no epochs", "truncated to its high watermark because the log has no leader epochs"), ""
		if era == TruncateToHW {
			defect = "truncate-hw"
			why = sim.Rewordf("to its high watermark, on becoming a follower of broker-%d", "truncated to its high watermark on becoming a follower of broker-%d", source)
		}
		if err := p.truncate(p.hw, why, defect); err != nil {
			return err
		}
	}
	f := m.fetcherOf(p.TP, source)
	p.fetch = fetchState{f: f, slot: len(f.parts), offset: p.LEO(), epoch: p.leaderEpoch, sent: -1, askedAt: -1}
	f.parts = append(f.parts, p)
	if !bare && (era == TruncateKIP279 || era == TruncateKIP101) {
		p.fetch.parting = true
		f.parting = append(f.parting, p)
	}
	f.touch(p)
	return nil
}

// adoptEpoch goes on fetching at the same offset in a new leader epoch. Where requests carry the epoch (KIP-320), the session
// must be told, and what the leader has responded to the old one no longer counts.
func (f *Fetcher) adoptEpoch(p *Partition) {
	p.fetch.epoch = p.leaderEpoch
	if f.m.cfg.Rules.NoFetchEpochs {
		return
	}
	if p.fetch.failed {
		p.fetch.failed, p.fetch.overlaps = false, false
		f.failed--
	}
	f.forget(p)
	f.touch(p)
}

// unfetch stops following.
func (m *Manager) unfetch(p *Partition) {
	f := p.fetch.f
	if f == nil {
		return
	}
	f.forget(p)
	last := len(f.parts) - 1
	f.parts[p.fetch.slot] = f.parts[last]
	f.parts[p.fetch.slot].fetch.slot = p.fetch.slot
	f.parts[last] = nil
	f.parts = f.parts[:last]
	f.changed = drop(f.changed, p)
	f.delayed = drop(f.delayed, p)
	f.lost = drop(f.lost, p)
	f.parting = drop(f.parting, p)
	if p.fetch.failed {
		f.failed--
	}
	if f.repair == p {
		f.repair = nil
	}
	p.fetch = fetchState{}
}

func drop(list []*Partition, p *Partition) []*Partition {
	for i := range list {
		if list[i] == p {
			return append(list[:i], list[i+1:]...)
		}
	}
	return list
}

func (f *Fetcher) touch(p *Partition) {
	if !p.fetch.changed {
		p.fetch.changed = true
		f.changed = append(f.changed, p)
	}
}

func (f *Fetcher) forget(p *Partition) {
	if p.fetch.inSession {
		p.fetch.inSession = false
		f.forgotten = append(f.forgotten, p.TP)
	}
	p.fetch.sent = -1
}

// delay keeps a partition out of requests for replica.fetch.backoff.ms.
func (f *Fetcher) delay(p *Partition) {
	f.forget(p)
	p.fetch.until = f.m.env.Now() + f.m.cfg.FetchBackoff
	if !p.fetch.delayed {
		p.fetch.delayed = true
		f.delayed = append(f.delayed, p)
	}
}

// runFetchers begins the next request of every fetcher that has none under way.
func (m *Manager) runFetchers() {
	for _, f := range m.fetchers {
		f.run()
	}
}

// run sends the next request, or sleeps until a partition may be fetched again, or ends the thread
// if it has nothing to do (shutdownIdleFetcherThreads).
func (f *Fetcher) run() {
	switch {
	case f.inflight:
	case len(f.parts) > 0 && len(f.delayed)+len(f.lost)+len(f.parting)+f.failed == 0:
		f.send()
	default:
		f.runSome()
	}
}

// runSome is run where not every partition can simply be fetched.
func (f *Fetcher) runSome() {
	if len(f.parts) == 0 {
		if f.sessionID != 0 || len(f.forgotten) > 0 {
			f.sessionID, f.sessionEpoch, f.forgotten = 0, 0, f.forgotten[:0]
			f.m.env.Hush(f)
		}
		return
	}
	if len(f.delayed) > 0 {
		f.undelay()
	}
	if len(f.lost) > 0 {
		f.repair = f.lost[0]
		f.lost = f.lost[1:]
		f.ask(wire.LatestTimestamp)
		return
	}
	if len(f.parting) > 0 && f.askEpochs() {
		return
	}
	if len(f.delayed)+f.failed >= len(f.parts) {
		f.sleep()
		return
	}
	f.send()
}

func (f *Fetcher) undelay() {
	now := f.m.env.Now()
	kept := f.delayed[:0]
	for _, p := range f.delayed {
		if p.fetch.until <= now && p.followerThrottles() {
			p.fetch.until = now + max(f.m.cfg.FetchBackoff, sim.Millisecond) + 1
		}
		if p.fetch.until > now {
			kept = append(kept, p)
			continue
		}
		p.fetch.delayed = false
		f.touch(p)
	}
	f.delayed = kept
}

func (f *Fetcher) sleep() {
	if len(f.delayed) == 0 {
		return
	}
	at := f.delayed[0].fetch.until
	for _, p := range f.delayed {
		at = min(at, p.fetch.until)
	}
	if f.armed && f.armedAt <= at {
		return
	}
	f.armed, f.armedAt = true, at
	f.m.env.After(at-f.m.env.Now(), timerFetcher, f.index)
}

// send builds a fetch: in a session only what changed since the last (FetchSessionHandler).
func (f *Fetcher) send() {
	req := f.req
	req.ReplicaEpoch, req.SessionID, req.SessionEpoch = f.m.env.BrokerEpoch(), f.sessionID, f.sessionEpoch
	req.Parts = req.Parts[:0]
	if len(req.Forgotten)+len(f.forgotten) > 0 {
		req.Forgotten, f.forgotten = f.forgotten, req.Forgotten[:0]
	}
	for _, p := range f.changed {
		p.fetch.changed = false
		if p.fetch.delayed || p.fetch.failed || p.fetch.parting {
			continue
		}
		p.fetch.sent, p.fetch.inSession = p.fetch.offset, true
		q := req.NextPart()
		q.TopicPartition, q.Offset, q.CurrentLeaderEpoch = p.TP, p.fetch.offset, p.fetchEpoch()
		q.LastFetchedEpoch, q.LogStart, q.MaxBytes = p.lastFetched(), p.Log.Start(), f.m.cfg.FetchMaxBytes
	}
	f.changed = f.changed[:0]
	f.inflight = true
	f.m.env.Fetch(f, req)
}

// newFetch is a request for a fetcher to fill in.
func (m *Manager) newFetch() *wire.FetchRequest {
	cfg := &m.cfg
	return &wire.FetchRequest{
		Replica: cfg.Broker, MaxWaitMs: wire.Millis(cfg.FetchWaitMax),
		MinBytes: cfg.FetchMinBytes, MaxBytes: cfg.ResponseMaxBytes,
	}
}

// Failed says that the request under way got no answer: the connection was refused or lost, or
// replica.socket.timeout.ms passed. All partitions back off and the session starts over.
func (f *Fetcher) Failed() {
	f.broken = true
	if !f.inflight {
		return
	}
	f.inflight, f.repair = false, nil
	f.req = f.m.newFetch() // the old one may still be on its way
	f.restart()
	for _, p := range f.parts {
		if !p.fetch.failed {
			f.delay(p)
		}
	}
	f.forgotten = f.forgotten[:0]
	f.lost = f.lost[:0]
	f.run()
	f.m.flush()
}

// Answer takes the answer to the request under way.
func (f *Fetcher) Answer(m wire.Response) {
	f.broken = false
	if !f.inflight {
		return
	}
	f.inflight = false
	var err error
	switch m := m.(type) {
	case *wire.FetchResponse:
		err = f.fetched(m)
	case *wire.ListOffsetsResponse:
		err = f.offsets(m)
	case *wire.OffsetsForLeaderEpochResponse:
		err = f.epochs(m)
	}
	if err != nil {
		f.m.failed(err)
		return
	}
	f.run()
	f.m.flush()
}

// restart makes the next request a full one.
func (f *Fetcher) restart() {
	f.sessionID, f.sessionEpoch = 0, wire.SessionInitial
	f.forgotten = f.forgotten[:0]
	for _, p := range f.parts {
		p.fetch.inSession, p.fetch.sent = false, -1
		if !p.fetch.delayed {
			f.touch(p)
		}
	}
}

// fetched is AbstractFetcherThread.processFetchRequest.
func (f *Fetcher) fetched(resp *wire.FetchResponse) error {
	if resp.Err != wire.None {
		f.m.env.Probe("kafka-fetch-session-restart")
		f.restart()
		return nil
	}
	f.sessionID = resp.SessionID
	if f.sessionEpoch++; f.sessionEpoch < 0 {
		f.sessionEpoch = 1
	}
	for i := range resp.Parts {
		r := &resp.Parts[i]
		p := f.m.find(&r.TopicPartition)
		if p == nil || p.fetch.f != f || p.role != roleFollower || p.fetch.sent != p.fetch.offset || p.fetch.delayed {
			continue // the state changed while the request was under way
		}
		var err error
		if r.Err == wire.None && r.Note == nil {
			err = f.appendFetched(p, r)
		} else {
			err = f.refused(p, r)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// refused: the leader sent no records, because of an error or because the logs differ.
func (f *Fetcher) refused(p *Partition, r *wire.FetchResult) error {
	switch r.Err {
	case wire.None:
		if f.m.cfg.Rules.HWBeforeTruncate {
			p.takeHW(r.HW) // other threads may see it before the log is cut
			f.m.flush()
		}
		return f.divergedAt(p, r.Note.DivergingEpoch, r.Note.DivergingEnd)
	case wire.OffsetOutOfRange:
		f.m.env.Probe("kafka-follower-out-of-range")
		f.lost = append(f.lost, p)
		f.forget(p)
	case wire.FencedLeaderEpoch:
		f.fenced(p)
	default:
		f.delay(p)
		if p.fresh() {
			p.fetch.until = f.m.env.Now() + 2*sim.Millisecond // its leader is about to create it
		}
	}
	return nil
}

// corrupt is what AbstractFetcherThread.processFetchRequest does with a batch whose checksum is wrong: one bad
// partition must not stop the others, and the damage may pass. If it is on the leader's disk it does not, and the
// replica asks for the same bytes for ever.
func (f *Fetcher) corrupt(p *Partition, err error) error {
	if !errors.Is(err, log.ErrCorruptMessage) && !errors.Is(err, log.ErrInvalidRecord) {
		return err
	}
	f.m.env.Probe("kafka-follower-corrupt-fetch")
	if !p.fetch.corrupt {
		f.m.env.Emit("replica-stuck", p.name, sim.Rewordf("broker-%d sends a batch with a wrong checksum at offset %d", "broker-%d sent a batch with a bad checksum at offset %d", f.Source, p.fetch.offset))
	}
	f.delay(p)
	p.fetch.corrupt = true
	return nil
}

// appendFetched is ReplicaFetcherThread.processPartitionData: append, then take over the leader's
// high watermark as far as the log reaches. It is assigned and may fall.
func (f *Fetcher) appendFetched(p *Partition, r *wire.FetchResult) error {
	if r.Bytes > 0 {
		err := p.Log.AppendAsFollower(r.Refs, f.m.env.Wall())
		if errors.Is(err, log.ErrUnexpectedOffset) {
			return f.overlapped(p, r)
		}
		if err != nil {
			return f.corrupt(p, err)
		}
		p.fetch.offset = p.LEO()
		p.observer.LogEnd(p.LEO())
		f.touch(p)
	}
	p.fetch.corrupt = false
	p.takeHW(r.HW)
	if p.followerRate > 0 {
		f.m.received.record(f.m.env.Now(), r.Bytes)
		p.fetch.lags = p.LEO() < r.HW
		if p.followerThrottles() {
			f.delay(p)
		}
	}
	// ReplicaFetcherThread.processPartitionData: the leader's log start after its high watermark, and
	// not beyond the one that this log can have.
	if start := min(r.LogStart, p.hw); start > p.Log.Start() {
		if err := p.Log.AdvanceStart(start); err != nil {
			return err
		}
		f.touch(p)
	}
	return nil
}

// overlapped handles a log whose end lies within a batch of the leader's. An empty log starts over at that batch
// (Partition.appendRecordsToFollowerOrFutureReplica); with any other the partition fails.
//
// The logs of up to 0.10 are cut instead. There each record was an entry of its own, and a follower went on at its end;
// here it has to take the whole batch.
func (f *Fetcher) overlapped(p *Partition, r *wire.FetchResult) error {
	c := log.NewCursor(&f.m.w.Arena, r.Refs)
	c.Next()
	first := c.Header.BaseOffset()
	if p.LEO() == p.Log.Start() {
		if err := p.startOver(first); err != nil {
			return err
		}
		return f.appendFetched(p, r)
	}
	if f.m.cfg.Rules.Truncation != TruncateToHW {
		f.markFailed(p)
		p.fetch.overlaps = true
		return nil
	}
	to, err := p.Log.BatchStart(first)
	if err != nil {
		return err
	}
	return f.cut(p, to, sim.Rewordf("truncated to a batch of its leader, broker-%d", "truncated to a batch boundary of its leader, broker-%d", f.Source), "truncate-hw")
}

// takeHW takes over the leader's high watermark as far as the log reaches.
func (p *Partition) takeHW(leaders int64) {
	if hw := max(min(leaders, p.LEO()), p.Log.Start()); hw != p.hw {
		p.setHW(hw)
	}
}
