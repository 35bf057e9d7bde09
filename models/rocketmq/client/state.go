package client

import (
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Target returns the master to which the producer's route leads for a broker group, or nil if the route has no
// writable queue there. Like the other functions of this file it changes nothing.
func (p *Producer) Target(group string) *sim.Host {
	if p.pub == nil {
		return nil
	}
	i := slices.IndexFunc(p.pub.queues, func(o outlet) bool { return o.name == group })
	if i < 0 || p.pub.queues[i].master() == nil {
		return nil
	}
	return p.pub.queues[i].master().host
}

// Polling is the state of a client's queries for its route.
type Polling struct {
	// Connected is the NameServer that the next query goes to; nil if the client has yet to connect to one.
	Connected *sim.Host
	// Timeout is how long a query waits for its response.
	Timeout sim.Time
	// Sticks says that a timeout does not make the client turn to another NameServer.
	Sticks bool
	// Lost is the last query for the client's topic if that got no response, and otherwise zero.
	Lost LostPoll
	// HeldBy is the broker to which an offset commit is connecting while a poll is overdue; nil if there is none.
	HeldBy *sim.Host
}

// LostPoll is a query for a route to which a NameServer did not respond.
type LostPoll struct {
	NameServer *sim.Host
	Sent       sim.Time
}

// Polling returns the state of the producer's queries for its route.
func (p *Producer) Polling() Polling { return p.net.polling() }

// Polling returns the state of the consumer's queries for its route.
func (c *Consumer) Polling() Polling { return c.net.polling() }

func (n *instance) polling() Polling {
	p := Polling{Timeout: apiTimeout, Sticks: !n.cfg.Closes, Lost: n.topics[ownTopic].lost}
	if r := n.namesrv[n.chosen%len(n.namesrv)]; r.state == remoteOpen {
		p.Connected = r.host
	}
	if slices.Contains(n.scheduler.queue, uint32(timerPoll)) {
		p.HeldBy = n.scheduler.dialing
	}
	return p
}

// CommitRefreshes reports whether the next offset commit asks for the route, as it finds no master for some queue.
func (c *Consumer) CommitRefreshes() bool {
	return c.cfg.CommitSeeksMaster && !c.cfg.broadcast && slices.ContainsFunc(c.queues, func(q *queue) bool {
		return q != nil && !q.dropped && q.has && q.topic == ownTopic && q.group.master() == nil
	})
}

// GreetsOnConnect reports whether the consumer has to connect to a broker anew, and then sends a heartbeat at once.
func (c *Consumer) GreetsOnConnect(h *sim.Host) bool {
	open := slices.ContainsFunc(c.net.remotes, func(r *remote) bool { return r.host == h && r.state == remoteOpen })
	return c.cfg.net.Greets && (!open || c.proc.Host.Link(h, sim.PortClient).HalfOpen)
}

// Async reports whether the producer sends with a callback.
func (p *Producer) Async() bool { return !p.cfg.sync && !p.cfg.oneWay }

// OneWay reports whether the producer sends without waiting for a response.
func (p *Producer) OneWay() bool { return p.cfg.oneWay }

// Awaits returns a broker of a group, other than except, for which a send is still waiting, or nil.
func (p *Producer) Awaits(group string, except *sim.Host) *sim.Host {
	for i := range p.sends {
		if s := &p.sends[i]; s.at != nil && s.to.name == group && s.at.host != except {
			return s.at.host
		}
	}
	return nil
}

// Orphans counts the sends that wait on a connection which the broker has closed.
func (p *Producer) Orphans() (n int) {
	for _, c := range p.net.orphans {
		if c.kind == callSend {
			n++
		}
	}
	return n
}

// Routed reports whether the producer has any queue to send to.
func (p *Producer) Routed() bool { return p.pub.ok() }

// Reading is the state of a consumer for one queue that is assigned to it.
type Reading struct {
	// Source is the broker that the next pull goes to; nil if the route names none.
	Source *sim.Host
	// Pending is the broker that has the outstanding pull; nil if there is none.
	Pending *sim.Host
	// Connecting is the broker to which the pull waits for a connection; nil if there is none.
	Connecting *sim.Host
	// HeldBy is the broker to which the pull thread is connecting for another queue; nil if there is none.
	HeldBy *sim.Host
	// Orphaned says that the outstanding pull was on a connection that the broker has closed.
	Orphaned bool
	// Behind is the broker that the rebalance is asking about another queue, before it lets this one be pulled; nil if it is not.
	Behind *sim.Host
	// Unmarked says that the consumer has the lock of a new queue, but waits until it has renewed it.
	Unmarked bool
	// Located says that the consumer knows where to read, and Next is that offset.
	Located bool
	Next    int64
	// Unlocked says that an orderly consumer lacks the queue's lock, Suspended that it pauses after a failed message.
	Unlocked, Suspended bool
	// Relocks says that a lock has merely grown old, and that the next message makes the consumer renew it.
	Relocks bool
	// Limit is the setting of flow control that holds the next pull back, or "".
	Limit string
	// Resting says that the last pull has returned messages, so that pullInterval follows.
	Resting bool
}

// Reading returns the consumer's state for a partition of its stream; ok is false if that is not assigned to it.
func (c *Consumer) Reading(partition int32) (r Reading, ok bool) {
	i := slices.IndexFunc(c.queues, func(q *queue) bool { return q != nil && !q.dropped && q.topic == ownTopic && q.part == partition })
	if i < 0 {
		return r, false
	}
	q, now := c.queues[i], c.proc.Now()
	pull := func(x call) bool { return x.kind == callPull && x.arg == q.slot }
	r = Reading{
		Located: q.located, Next: q.next, Orphaned: slices.ContainsFunc(c.net.orphans, pull), Suspended: now < q.paused,
		Unlocked: c.cfg.orderly && !c.cfg.broadcast && (!q.locked || now-q.lockedAt > c.cfg.LockLive),
		Relocks:  q.locked && !q.relocks, Unmarked: q.unmarked, Limit: q.limit, Resting: now <= q.rests,
	}
	if source, _ := q.group.reader(q.suggest, false); source != nil {
		r.Source = source.host
	}
	if b := &c.balance; len(b.todo) > 0 && (slices.Contains(b.todo[1:], q) || slices.Contains(b.taken, q)) {
		if asked, _ := b.todo[0].group.reader(0, false); asked != nil {
			r.Behind = asked.host
		}
	}
	for _, remote := range c.net.remotes {
		if slices.ContainsFunc(remote.calls[remote.head:], pull) {
			r.Pending = remote.host
		}
		if slices.ContainsFunc(remote.waiting, func(w waiter) bool { return pull(w.c) }) {
			r.Connecting = remote.host
		}
	}
	if r.Connecting == nil {
		r.HeldBy = c.puller.dialing
	}
	return r, true
}

// Subscription is how a consumer subscribes.
type Subscription struct {
	// Pops says that it pops messages, and owns no queue.
	Pops               bool
	Orderly, Broadcast bool
}

// Subscription returns how the consumer subscribes.
func (c *Consumer) Subscription() Subscription {
	return Subscription{Pops: c.pops.on, Orderly: c.cfg.orderly, Broadcast: c.cfg.broadcast}
}

// Source returns the broker of a group that the consumer's route names first, or nil.
func (c *Consumer) Source(group string) *sim.Host {
	for _, g := range c.net.groups {
		if g.name == group && len(g.members) > 0 {
			return g.members[0].r.host
		}
	}
	return nil
}

// HasMaster reports whether the consumer's route names a master of a broker group.
func (c *Consumer) HasMaster(group string) bool {
	return slices.ContainsFunc(c.net.groups, func(g *brokerGroup) bool { return g.name == group && g.master() != nil })
}

// RoutedQueues returns how many queues of its topic the consumer's route lists for a broker group; 0 if it lacks the group.
func (c *Consumer) RoutedQueues(group string) int32 {
	if route := c.net.topics[ownTopic].route; route != nil {
		for i := range route.Queues {
			if route.Queues[i].Broker == group {
				return route.Queues[i].ReadQueues
			}
		}
	}
	return 0
}

// groupQueue is a queue of one broker group.
type groupQueue struct {
	group string
	wire.Queue
}

// OffsetMoved returns when a broker last told the consumer that its offset in a queue was out of range.
func (c *Consumer) OffsetMoved(group string, q wire.Queue) (at sim.Time, ok bool) {
	at, ok = c.moved[groupQueue{group, q}]
	return at, ok
}

// LockRefused reports whether another consumer held the lock of a queue when this one last tried to take the queue over.
func (c *Consumer) LockRefused(group string, q wire.Queue) bool {
	return c.refused[groupQueue{group, q}]
}

// Rebalancing is the state of a consumer's rebalances.
type Rebalancing struct {
	// Running says that one is under way, and Done that one has succeeded since the consumer started.
	Running, Done bool
	// Unanswered is the broker that was last asked for the members of the group, unless it has listed them.
	Unanswered *sim.Host
	// Unlisted says that the last list of members lacked the consumer itself.
	Unlisted bool
	// Soon says that the next one does not wait for rebalanceWaitInterval.
	Soon bool
}

// Rebalancing returns the state of the consumer's rebalances.
func (c *Consumer) Rebalancing() Rebalancing {
	return Rebalancing{Running: c.balance.running, Done: c.balance.shared || c.pops.on, Unanswered: c.balance.unanswered, Unlisted: c.balance.unlisted,
		Soon: c.balance.soon > 0}
}

// Popping is the state of a consumer for one queue that it pops from.
type Popping struct {
	// Pending is the broker that has the outstanding request, or for whose connection it waits; nil if there is none.
	Pending *sim.Host
	// Failed says that the consumer backs off after a failed request.
	Failed bool
	// Orphaned says that the outstanding request was on a connection that the broker has closed.
	Orphaned bool
}

// Popping returns the consumer's state for a queue of a broker group, if it pops from that.
func (c *Consumer) Popping(group string, queue int32) (state Popping, assigned bool) {
	for _, s := range c.pops.sources {
		if s == nil || s.from.Broker != group || (s.from.ID != queue && s.from.ID >= 0) {
			continue
		}
		pop := func(x call) bool { return x.kind == callPop && x.arg == s.slot }
		for _, remote := range c.net.remotes {
			if slices.ContainsFunc(remote.calls[remote.head:], pop) || slices.ContainsFunc(remote.waiting, func(w waiter) bool { return pop(w.c) }) {
				return Popping{Pending: remote.host}, true
			}
		}
		return Popping{Failed: s.failed, Orphaned: slices.ContainsFunc(c.net.orphans, pop)}, true
	}
	return state, false
}

// Popped returns how many popped messages the library holds that the application has not been given yet.
func (c *Consumer) Popped() int { return len(c.pops.held) }

// ID returns the consumer's client ID.
func (c *Consumer) ID() string { return c.net.id }

// DelaysUnlock reports whether the consumer has given up a queue and waits before it releases the lock.
func (c *Consumer) DelaysUnlock(group string, id wire.Queue) bool {
	return slices.ContainsFunc(c.leaving, func(q *queue) bool { return q.group.name == group && q.wire() == id })
}

// ReadsRetries reports whether the consumer has been assigned the retry topic's queue on a broker group.
func (c *Consumer) ReadsRetries(group string) bool {
	return slices.ContainsFunc(c.queues, func(q *queue) bool { return q != nil && !q.dropped && q.topic == retryTopic && q.group.name == group })
}
