package client

import "github.com/mqsim/mqsim/sim"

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
}

// Silence is a broker that does not respond.
type Silence struct {
	Host *sim.Host
	// Connecting says that the client waits for a connection, not for a response.
	Connecting bool
	// Joining says that the request is JoinGroup, which has a timeout of its own.
	Joining bool
}

// patience is how long a broker may take before it counts as silent.
const patience = sim.Second

func (n *network) route(partition int32) (r Route) {
	if l := n.listed(n.meta.topics[0].part(partition).leader); l != nil {
		r.Leader, r.Connected, r.Disconnected = l.host, l.state == linkReady, l.state == linkDown
	}
	since := n.p.Now() - patience
	for _, l := range n.links {
		if l.listed {
			r.Known = append(r.Known, l.host)
		}
		switch {
		case l.state == linkDialing && l.tried < since:
			r.Silent = append(r.Silent, Silence{Host: l.host, Connecting: true})
		case l.state != linkDown && (l.calls != nil && l.calls.sent < since || l.clogged > 0 && l.clogged < since):
			r.Silent = append(r.Silent, Silence{Host: l.host, Joining: l.calls != nil && l.calls.kind == callJoin})
		}
	}
	return r
}

// Writing is the state of a producer for one partition.
type Writing struct {
	Route
	AcksAll bool
	// TransactionalID is empty for a producer without transactions.
	TransactionalID string
	// BufferFull says that send() is blocked for lack of buffer.memory.
	BufferFull bool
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
	if int(partition) < len(p.queues) {
		first := p.queues[partition].first
		w.Retrying = first != nil && first.attempts > 0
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
	// Failing says that the application retries a record that it has failed to process.
	Failing bool
	// LeftOut says that the fetch request which is pending at the leader does not ask for this partition.
	LeftOut bool
	// NeedsCoordinator says that the consumer cannot read on before its coordinator has responded.
	NeedsCoordinator bool
	// SeeksCoordinator says that each poll spends its timeout looking for the coordinator before it returns records.
	SeeksCoordinator bool
	ReadCommitted    bool
}

// Reading returns the consumer's state for a partition of its topic; ok is false if that is not assigned to it.
func (c *Consumer) Reading(partition int32) (r Reading, ok bool) {
	p := c.part(partition)
	if p == nil || p.gone {
		return r, false
	}
	r = Reading{
		Route: c.net.route(partition), Position: p.offset, Corrupt: p.state == posStuck, ReadCommitted: c.cfg.committed,
		NeedsCoordinator: p.state == posInitial || c.commits.before == beforeWaiting || c.commits.rebalance ||
			!c.Membership().Stable && (!c.cfg.ReadsOn || p.state != posFetching),
	}
	r.LeftOut = p.from != nil && p.from.fetching && !p.in(p.from)
	r.SeeksCoordinator = c.pollEnds > 0 && c.group.link == nil && c.cfg.ReadsOn && p.state == posFetching
	r.Failing = p.failure.attempts > 0
	r.Retrying = p.state != posFetching || c.proc.Now() < p.heldUntil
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
}

// Membership returns the consumer's state in its group.
func (c *Consumer) Membership() Membership {
	g := &c.group
	m := Membership{
		ID: g.member, Stable: g.link != nil && g.state == memberStable && !g.rejoin,
		MaxPollInterval: c.cfg.MaxPollInterval, Silent: c.net.route(-1).Silent,
	}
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
