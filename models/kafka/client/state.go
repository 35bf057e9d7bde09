package client

import (
	"slices"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Route is what a client believes about the way to a partition. Reading it changes nothing.
type Route struct {
	// Leader is the partition's leader according to the client's metadata; nil if it knows none.
	Leader *sim.Host
	// Connected says that the connection to Leader is ready.
	Connected bool
	// Disconnected says that the client is not even trying to connect to Leader.
	Disconnected bool
	// Known lists the brokers of the client's metadata, which are the only ones that it asks for new metadata.
	Known []*sim.Host
	// Silent lists the brokers that have left a request or a connection attempt unanswered for a while.
	Silent []Silence
	// Retrying says that the last attempt failed, and that the client backs off.
	Retrying bool
	// Metadata is the state of the client's request for new metadata.
	Metadata Lookup
}

// Lookup is the state of a request for metadata, a coordinator or an offset. The zero value says that none is delayed.
type Lookup struct {
	// Request is the name of the request in the protocol.
	Request string
	// Host is the broker that has not responded yet; nil if the request is not in flight.
	Host *sim.Host
	// BehindFetch says that the request follows a fetch on its connection for which fetch.max.wait.ms has not passed.
	BehindFetch bool
	// BehindProduce says that it follows a produce request.
	BehindProduce bool
	// BackingOff says that the client waits before it sends the request again.
	BackingOff bool
	// Wanted says that the client knows that its metadata is out of date.
	Wanted bool
}

// lookup returns the state of the request of a kind that is in flight on one of some links.
func (n *network) lookup(request string, kind callKind, links ...*link) Lookup {
	for _, l := range links {
		if l != nil && l.awaits(kind) {
			return Lookup{Request: request, Host: l.host, BehindFetch: n.longPolls(l), BehindProduce: l.calls.kind == callProduce}
		}
	}
	return Lookup{}
}

// longPolls reports whether the oldest request of a link is a fetch that a healthy broker may still hold.
func (n *network) longPolls(l *link) bool {
	return l.calls != nil && l.calls.kind == callFetch && l.fetch != nil &&
		n.p.Now()-l.calls.sent <= sim.Time(l.fetch.MaxWaitMs)*sim.Millisecond+patience/10
}

// Silence is a broker that does not respond.
type Silence struct {
	Host *sim.Host
	// Connecting says that the client waits for a connection, not for a response.
	Connecting bool
	// Joining says that the request is JoinGroup, which has a timeout of its own.
	Joining bool
	// LongPoll says that the request is a fetch for which fetch.max.wait.ms has not passed.
	LongPoll bool
	// Coordinator says that the connection is the one for a group coordinator, or waits for a transaction coordinator.
	Coordinator bool
	// BlocksLookup says that a request for metadata or for the coordinator waits for this connection.
	BlocksLookup bool
}

// patience is how long a broker may take before it counts as silent.
const patience = sim.Second

func (n *network) route(partition int32) (r Route) {
	if l := n.listed(n.meta.topics[0].part(partition).leader); l != nil {
		r.Leader, r.Connected, r.Disconnected = l.host, l.state == linkReady, l.state == linkDown
	}
	r.Metadata = n.lookup("Metadata", callMetadata, n.links...)
	r.Metadata.BackingOff = n.meta.need && !n.meta.inFlight && n.p.Now() < n.meta.allowAt
	r.Metadata.Wanted = n.meta.need || n.meta.inFlight
	since := n.p.Now() - patience
	noneUsable := !slices.ContainsFunc(n.links, func(l *link) bool { return l.listed && n.usable(l) })
	for _, l := range n.links {
		if l.listed {
			r.Known = append(r.Known, l.host)
		}
		if l.silentSince(since) {
			r.Silent = append(r.Silent, Silence{
				Host: l.host, Connecting: l.state == linkDialing, Joining: l.calls != nil && l.calls.kind == callJoin,
				LongPoll: n.longPolls(l), Coordinator: l.isCoordinator(),
				BlocksLookup: l.awaits(callMetadata) || l.awaits(callFindCoordinator) || (l.listed && noneUsable),
			})
		}
	}
	return r
}

// isCoordinator reports whether the broker is addressed as a coordinator. Transactions have no connection of their own.
func (l *link) isCoordinator() bool {
	return l.id > coordinatorIDs/2 || slices.ContainsFunc([]callKind{callInitProducer, callAddPartitions, callEndTxn}, l.awaits)
}

// silentSince reports whether a connection attempt, a request or a write to the socket has been pending since before t.
func (l *link) silentSince(t sim.Time) bool {
	if l.state == linkDialing {
		return l.tried < t
	}
	return l.state != linkDown && ((l.calls != nil && l.calls.sent < t) || (l.clogged > 0 && l.clogged < t))
}

// carries reports whether a batch of a partition is in flight on the link.
func (l *link) carries(partition int32) bool {
	for c := l.calls; c != nil; c = c.next {
		if c.kind != callProduce {
			continue
		}
		for b := c.produce.batches; b != nil; b = b.next {
			if !b.done && b.q.tp.Partition == partition {
				return true
			}
		}
	}
	return false
}

// Writing is the state of a producer for one partition.
type Writing struct {
	Route
	// Former is a broker other than Leader at which a batch of the partition is still in flight, or nil.
	Former  *sim.Host
	AcksAll bool
	// TransactionalID is empty for a producer without transactions.
	TransactionalID string
	// BufferFull says that send() is blocked for lack of buffer.memory.
	BufferFull bool
	// BatchesWait says that a batch of the partition is in flight to its leader, and a full one waits behind it.
	BatchesWait bool
	// NeedsID says that an idempotent producer has no producer id yet.
	NeedsID bool
	// Ending says that a record has recently had to wait for a transaction to commit or abort.
	Ending bool
}

// Writing returns the producer's state for a partition of its topic.
func (p *Producer) Writing(partition int32) Writing {
	w := Writing{
		Route: p.net.route(partition), AcksAll: p.cfg.acks < 0, TransactionalID: p.cfg.txnID,
		NeedsID: p.cfg.idempotent && p.pid < 0, Ending: p.turnedAway > 0 && p.proc.Now()-p.turnedAway < patience, BufferFull: p.refused > 1,
	}
	var first *batch
	if int(partition) < len(p.queues) {
		first = p.queues[partition].first
		w.Retrying = first != nil && first.attempts > 0 && p.proc.Now() < first.tried+first.pause
	}
	for _, l := range p.net.links {
		switch {
		case !l.carries(partition):
		case l.host == w.Leader:
			w.BatchesWait = first != nil && first.next != nil
		default:
			w.Former = l.host
		}
	}
	return w
}

// Transaction returns the producer id, the transactional.id and transaction.timeout.ms.
func (p *Producer) Transaction() (producerID int64, id string, timeoutMs int64) {
	return p.pid, p.cfg.txnID, int64(p.cfg.TxnTimeout / sim.Millisecond)
}

// Reading is the state of a consumer for one partition that is assigned to it.
type Reading struct {
	Route
	// Position is the offset of the next record that the application gets.
	Position int64
	// Follower is the replica that the consumer fetches from in place of the leader, or nil.
	Follower *sim.Host
	// Corrupt says that poll throws at a damaged record.
	Corrupt bool
	// NoOffset says that poll throws because there is no valid position, and auto.offset.reset is none.
	NoOffset bool
	// Offset is the state of the request that validates or resets the position.
	Offset Lookup
	// Fetching says that a fetch request for this partition is pending at the leader.
	Fetching bool
	// Failing says that the application retries a record that it has failed to process.
	Failing bool
	// LeftOut says that the fetch request which is pending at the leader does not ask for this partition.
	LeftOut bool
	// NeedsCoordinator says that the consumer cannot read on before its coordinator has responded.
	NeedsCoordinator bool
	// SeeksCoordinator says that each poll spends its timeout looking for the coordinator before it returns records.
	SeeksCoordinator bool
	// Committing says that the application waits for a commit, and does not poll.
	Committing    bool
	ReadCommitted bool
}

// Reading returns the consumer's state for a partition of its topic; ok is false if that is not assigned to it.
func (c *Consumer) Reading(partition int32) (r Reading, ok bool) {
	p := c.part(partition)
	if p == nil || p.gone {
		return r, false
	}
	r = Reading{
		Route: c.net.route(partition), Position: p.offset, Corrupt: p.corrupt, NoOffset: p.state == posStuck && !p.corrupt,
		ReadCommitted: c.cfg.committed, Committing: c.commits.blocking,
		NeedsCoordinator: p.state == posInitial || c.commits.before == beforeWaiting || c.commits.rebalance ||
			(!c.Membership().Stable && (!c.cfg.ReadsOn || p.state != posFetching)),
	}
	r.LeftOut = p.from != nil && p.from.fetching && !p.in(p.from)
	r.SeeksCoordinator = c.pollEnds > 0 && c.group.link == nil && c.cfg.ReadsOn && p.state == posFetching
	r.Failing = p.failure.attempts > 0
	r.Fetching = p.from != nil && p.from.fetching && p.in(p.from)
	r.Retrying = c.proc.Now() < p.heldUntil || (p.state != posFetching && c.proc.Now() < p.retryAt)
	switch {
	case p.asking && p.state == posValidating:
		r.Offset = c.net.lookup("OffsetsForLeaderEpoch", callEpochs, p.from)
	case p.asking && p.state == posResetting:
		r.Offset = c.net.lookup("ListOffsets", callListOffsets, c.net.link(c.net.meta.topic(c.topic).part(p.index).leader))
	}
	if l := c.net.link(p.replica); p.elsewhere && l != nil {
		r.Follower = l.host
	}
	return r, true
}

// Membership is the state of a consumer in its group.
type Membership struct {
	// ID is the member id; empty before the consumer has joined.
	ID string
	// Coordinator is the broker that the consumer takes for its coordinator; nil if it knows none.
	Coordinator *sim.Host
	Stable      bool
	// Polled is the number of records of the poll that the application is processing.
	Polled          int
	MaxPollInterval sim.Time
	Silent          []Silence
	// Search is the state of the request for the coordinator.
	Search Lookup
}

// Membership returns the consumer's state in its group.
func (c *Consumer) Membership() Membership {
	g := &c.group
	m := Membership{
		ID: g.member, Stable: g.link != nil && g.state == memberStable && !g.rejoin,
		MaxPollInterval: c.cfg.MaxPollInterval, Silent: c.net.route(-1).Silent,
	}
	m.Search = c.net.lookup("FindCoordinator", callFindCoordinator, c.net.links...)
	m.Search.BackingOff = g.link == nil && g.lookup == nil && c.proc.Now() < g.retryAt
	if g.link != nil {
		m.Coordinator = g.link.host
	}
	if c.outstanding > 0 {
		m.Polled = len(c.batch)
	}
	return m
}

// Overlooks reports whether the consumer assigns the group's partitions, but does not know this one yet.
func (c *Consumer) Overlooks(partition int32) bool {
	return c.group.leads && c.group.state == memberStable && int(partition) >= len(c.net.meta.topics[0].parts)
}

// SkippedAssignment reports whether the consumer leads its group with an assignment from before its restart.
func (c *Consumer) SkippedAssignment() bool { return c.group.skipped && c.group.state == memberStable }

// Assigns reports whether the encoded assignment of a member has a partition.
func Assigns(assignment []byte, tp wire.TopicPartition) bool {
	return slices.Contains(decodeAssignment(assignment, tp.Topic), tp.Partition)
}

// Inherits reports whether a partition has been assigned to the consumer, whose next poll will take it over.
func (c *Consumer) Inherits(partition int32) bool {
	return c.group.given && slices.Contains(c.group.share, partition)
}
