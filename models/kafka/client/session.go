package client

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// fetchSession is FetchSessionHandler: what the broker remembers of a consumer's fetches (KIP-227), so
// that a request names only the partitions that changed. Each partition keeps what it was asked for last.
type fetchSession struct {
	id    int32
	epoch int32  // of the next request; 0: a full one
	era   uint32 // counts resets: what was asked for before is void
	left  []left
}

// asked is what a broker was last asked for about a partition.
type asked struct {
	from        *link // in whose session the partition is, nil: none
	era         uint32
	leaderEpoch int32
	offset      int64
}

// left is a partition that a session still has, but that is read from another broker now, or by somebody else.
type left struct {
	index int32
	asked
}

// in says that l's session has the partition.
func (p *assigned) in(l *link) bool { return p.asked.from == l && p.asked.era == l.session.era }

// leave lets the next request to the partition's broker forget it.
func (p *assigned) leave() {
	if l := p.asked.from; l != nil && p.in(l) {
		l.session.left = append(l.session.left, left{p.index, p.asked})
	}
	p.asked.from = nil
}

// enter prepares a partition for l's session, which may still have it.
func (p *assigned) enter(l *link) {
	p.leave()
	for i, x := range l.session.left {
		if x.index == p.index {
			p.asked = x.asked
			l.session.left = slices.Delete(l.session.left, i, i+1)
			return
		}
	}
}

// askedOf is the offset that the last request to l asked for, -1 if the partition was not in it.
func (p *assigned) askedOf(l *link) int64 {
	if p.in(l) {
		return p.asked.offset
	}
	for _, x := range l.session.left {
		if x.index == p.index {
			return x.offset
		}
	}
	return -1
}

// reset makes the next request a full one that also ends the old session
// (FetchMetadata.nextCloseExistingAttemptNew).
func (s *fetchSession) reset() {
	s.epoch = wire.SessionInitial
	s.era++
	s.left = nil
}

// forget is for a session that the broker does not know any more.
func (s *fetchSession) forget() {
	s.reset()
	s.id = 0
}

// took is FetchSessionHandler.handleResponse: it reports whether the answer's data counts.
func (s *fetchSession) took(r *wire.FetchResponse) bool {
	if r.Err == wire.None && s.epoch != wire.SessionInitial && s.epoch < 1<<31-1 {
		s.epoch++
		return true
	}
	return s.turned(r)
}

// turned is took where a session begins, ends or has its epochs used up.
func (s *fetchSession) turned(r *wire.FetchResponse) bool {
	switch {
	case r.Err == wire.FetchSessionIDNotFound:
		s.forget()
		return false
	case r.Err != wire.None:
		s.reset()
		return false
	case s.epoch == wire.SessionInitial:
		s.id = r.SessionID
		if s.id != 0 {
			s.epoch = 1
		}
	default:
		s.epoch = 1
	}
	return true
}

// fetchRequest is a request with its call. A connection has one, which serves one fetch after the other as long
// as each is answered.
type fetchRequest struct {
	wire.FetchRequest
	call call
}

// sendFetches is Fetcher.sendFetches: one request to each leader of a partition that can be fetched
// and has nothing buffered, unless one to that broker is in flight.
func (c *Consumer) sendFetches(now sim.Time) {
	for _, p := range c.parts {
		if !p.fetchable(now) {
			if p.failure.attempts > 0 && now < p.heldUntil {
				c.net.need(p.heldUntil, forHandler)
			}
			continue
		}
		l := c.readFrom(p, now)
		if l == nil {
			c.net.wantMetadata()
			continue
		}
		if !l.fetching && c.net.reach(l) {
			c.fetch(l, now)
		}
	}
}

// readFrom is the broker to read a partition from, nil if it is not known: the leader, or the replica that it
// named, until metadata.max.age.ms is over or that replica is gone (AbstractFetch.selectReadReplica, KIP-392).
func (c *Consumer) readFrom(p *assigned, now sim.Time) *link {
	if p.elsewhere {
		return c.readElsewhere(p, now)
	}
	return p.from
}

func (c *Consumer) readElsewhere(p *assigned, now sim.Time) *link {
	l := c.net.listed(p.replica)
	if l != nil && now < p.replicaUntil {
		return l
	}
	p.elsewhere = false
	if l == nil {
		c.net.wantMetadata()
	}
	return p.from
}

// fetch builds and sends one request (AbstractFetch.prepareFetchRequests): in a session only what changed
// since the last, and what is not asked for any more.
func (c *Consumer) fetch(l *link, now sim.Time) {
	r := l.fetch
	if r == nil {
		r = c.newFetch(l)
	}
	s := &l.session
	req := &r.FetchRequest
	req.Corr, req.SessionID, req.SessionEpoch = c.net.number(), s.id, s.epoch
	req.Parts, req.Forgotten = req.Parts[:0], req.Forgotten[:0]
	if !c.cfg.Sessions {
		s.reset()
		req.SessionEpoch = wire.SessionFinal
	}
	for _, p := range c.parts {
		if !p.fetchable(now) || c.readFrom(p, now) != l {
			if p.in(l) {
				p.leave()
			}
			continue
		}
		if !p.in(l) {
			p.enter(l)
		}
		ask := asked{from: l, era: s.era, leaderEpoch: p.leaderEpoch, offset: p.offset}
		if p.asked == ask {
			continue
		}
		p.asked = ask
		n := len(req.Parts)
		if n == cap(req.Parts) {
			c.lengthen(req)
		}
		req.Parts = req.Parts[:n+1]
		q := &req.Parts[n]
		q.Partition, q.Offset, q.CurrentLeaderEpoch = p.index, p.offset, p.leaderEpoch
	}
	if len(s.left) > 0 {
		c.forget(s, req)
	}
	l.fetching = true
	c.net.begin(l, &r.call, req, req.Size())
}

// forget lists what is not asked for any more.
func (c *Consumer) forget(s *fetchSession, req *wire.FetchRequest) {
	for _, x := range s.left {
		req.Forgotten = append(req.Forgotten, wire.TopicPartition{Topic: c.topic, Partition: x.index})
	}
	s.left = s.left[:0]
}

// newFetch makes l's request, with what all fetches of the consumer have alike.
func (c *Consumer) newFetch(l *link) *fetchRequest {
	r := &fetchRequest{call: call{kind: callFetch, timeout: c.cfg.net.RequestTimeout}}
	r.Client, r.Replica, r.ReplicaEpoch = c.cfg.net.client, -1, -1
	r.Rack, r.Committed = c.cfg.Rack, c.cfg.committed
	r.MaxWaitMs, r.MinBytes, r.MaxBytes = wire.Millis(c.cfg.MaxWait), c.cfg.MinBytes, c.cfg.MaxBytes
	c.lengthen(&r.FetchRequest)
	l.fetch = r
	return r
}

// lengthen makes room for more partitions, with what the consumer asks about every one.
func (c *Consumer) lengthen(r *wire.FetchRequest) {
	n := len(r.Parts)
	parts := make([]wire.FetchPart, 2*n+1)
	for i := copy(parts, r.Parts); i < len(parts); i++ {
		parts[i] = wire.FetchPart{TopicPartition: wire.TopicPartition{Topic: c.topic},
			LastFetchedEpoch: -1, LogStart: -1, MaxBytes: c.cfg.PartitionBytes}
	}
	r.Parts = parts[:n]
}

// fetched is Fetcher.handleFetchSuccess.
func (c *Consumer) fetched(l *link, r *wire.FetchResponse) {
	l.fetching = false
	if !l.session.took(r) {
		return
	}
	for i := range r.Parts {
		c.fetchedPart(l, &r.Parts[i], r.Nodes)
	}
}

func (c *Consumer) fetchedPart(l *link, r *wire.FetchResult, nodes []wire.Node) {
	p := c.part(r.Partition)
	if p == nil || p.state != posFetching || p.buffered || p.askedOf(l) != p.offset {
		return // revoked, or the position has moved meanwhile
	}
	if r.Err != wire.None {
		c.fetchFailed(p, r, nodes)
		return
	}
	p.fetched.filter = nil
	if r.Note != nil {
		c.noted(p, r.Note)
	}
	if r.Bytes > 0 { // they are kept until poll returns them
		if p.elsewhere && p.follower != l {
			p.follower = l
			c.proc.Notice("reads-from", c.topic+"-"+strconv.Itoa(int(p.index)), l.host.Name)
		}
		p.buffered, p.fetched.inBatch = true, false
		c.buffers = append(c.buffers, p)
		p.fetched.cur.Reset(&c.proc.W.Arena, r.Refs)
	}
}

// noted takes over what few answers say beside the records.
func (c *Consumer) noted(p *assigned, n *wire.FetchNote) {
	if n.ReadReplica >= 0 {
		p.elsewhere, p.replica = true, n.ReadReplica
		p.replicaUntil = c.proc.Now() + c.cfg.net.MetadataMaxAge
	}
	if len(n.Aborted) > 0 {
		p.fetched.filter = &filter{next: n.Aborted}
	}
}

// fetchFailed is Fetcher.handleFetchFailure for one partition.
func (c *Consumer) fetchFailed(p *assigned, r *wire.FetchResult, nodes []wire.Node) {
	c.upkeepAt = 0
	switch r.Err {
	case wire.OffsetOutOfRange:
		if p.elsewhere {
			// A follower may lag behind or be truncated: only the leader's word counts
			// (FetchCollector.handleInitializeErrors).
			p.elsewhere = false
			c.proc.Probe("kafka-consumer-out-of-range-at-follower")
			return
		}
		c.proc.Probe("kafka-consumer-out-of-range")
		if p.offset < r.LogStart {
			p.logStart = r.LogStart
		}
		c.resetPosition(p)
	case wire.NotLeaderOrFollower, wire.FencedLeaderEpoch, wire.ReplicaNotAvailable, wire.KafkaStorageError,
		wire.OffsetNotAvailable, wire.UnknownTopicOrPartition, wire.UnknownTopicID, wire.InconsistentTopicID:
		p.elsewhere = false
		if r.Note != nil && c.net.hint(r.TopicPartition, r.Note.HintLeader, r.Note.HintEpoch, nodes) {
			c.leaderChanged(p)
			return
		}
		// The Java fetcher asks the same broker again at once, until new metadata comes; here it
		// asks again when that has come or after a back-off, which changes no outcome.
		p.heldUntil = c.proc.Now() + c.cfg.net.retry.first
		c.net.need(p.heldUntil, forRetry)
		c.net.wantMetadata()
	default: // UNKNOWN_LEADER_EPOCH, CORRUPT_MESSAGE, UNKNOWN_SERVER_ERROR: asked again
		p.heldUntil = c.proc.Now() + c.cfg.net.retry.first
		c.net.need(p.heldUntil, forRetry)
	}
}
