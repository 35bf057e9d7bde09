package rocketmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// pull is a consumer group's attempt to read one queue.
type pull struct {
	*Cluster
	group   string
	brokers int // the broker group
	queue   wire.Queue
	// leader is the master of the broker group; if it is nil, headless says why.
	leader   *server
	headless blocker.Blocker
}

// ReadBlocker returns what keeps a consumer group from reading a queue.
func (c *Cluster) ReadBlocker(partition, group string, consumers []blocker.Client) blocker.Blocker {
	g, queue, ok := c.queueNamed(partition)
	if !ok {
		return blocker.Blocker{}
	}
	p := pull{Cluster: c, group: group, brokers: g, queue: queue}
	p.leader, p.headless = c.available(g)
	if !slices.ContainsFunc(c.members(g), (*server).up) {
		return p.headless
	}
	return cmp.Or(p.blocker(consumers), subscriptionsDiffer(group, consumers), p.twoMasters())
}

// blocker returns what keeps the group from receiving the queue's messages at all, or in time.
func (p *pull) blocker(consumers []blocker.Client) blocker.Blocker {
	c, g, queue := p.Cluster, p.brokers, p.queue
	stream := slices.IndexFunc(c.cfg.Streams, func(s models.Stream) bool { return s.Name == queue.Topic })
	for _, cl := range consumers {
		lib := blocker.Library[client.Consumer](cl)
		if lib == nil || !blocker.Runs(cl.Service) || stream < 0 {
			continue
		}
		if lib.Subscription().Pops {
			b := p.popBlocker(consumers)
			if !b.Found() && c.cfg.Set.Int(models.Broker, "defaultPopShareQueueNum") > 0 { // otherwise each member pops from all queues
				return sharedClientID(consumers)
			}
			return b
		}
		if r, owns := lib.Reading(c.clients.Partition(stream, c.names[g], queue.ID)); owns {
			b := p.ownerBlocker(cl, r)
			if b.Kind == blocker.Reconnecting { // its pulls fail
				return cmp.Or(p.topicsDiffer(consumers), b)
			}
			return b
		}
	}
	heir := p.heir(stream, consumers)
	return cmp.Or(sharedClientID(consumers), p.overlookedQueues(stream, heir), p.topicsDiffer(consumers), p.unassigned(consumers, heir))
}

// heir returns the running consumer to which the queue falls once all routes are up to date; none if there is no such
// consumer, as with real clients.
func (p *pull) heir(stream int, consumers []blocker.Client) []blocker.Client {
	running := slices.DeleteFunc(slices.Clone(consumers), func(cl blocker.Client) bool { return blocker.Library[client.Consumer](cl) == nil })
	slices.SortFunc(running, func(a, b blocker.Client) int { return cmp.Compare(a.Host.Name+"@", b.Host.Name+"@") })
	place, queues := 0, 0
	for g := range p.names {
		if g == p.brokers {
			place = queues + int(p.queue.ID)
		}
		if i := slices.IndexFunc(p.members(g), (*server).up); i >= 0 && stream >= 0 && p.members(g)[i].program().HasTopic(p.queue.Topic) {
			queues += int(p.queuesOn(p.members(g)[i], stream))
		}
	}
	for i := range running {
		if _, to := wire.Averagely(queues, len(running), i); place < to {
			return running[i : i+1]
		}
	}
	return running[:min(len(running), 1)]
}

// subscriptionsDiffer says that the members of one group filter by different tags.
func subscriptionsDiffer(group string, consumers []blocker.Client) blocker.Blocker {
	var first string
	for _, cl := range consumers {
		if cl.Set == nil || cl.Down().Found() {
			continue
		}
		expression := cmp.Or(cl.Set.Str(models.ConsumerSection, "subExpression"), "*")
		if first = cmp.Or(first, expression); expression != first {
			return blocker.New(blocker.Inconsistent, cl.Host,
				"the members of group %s subscribe to different tags (%s and %s), so a message is dropped unless it matches both the tags that the broker has registered and those of the member that reads its queue; each subscription needs a group of its own",
				group, first, expression)
		}
	}
	return blocker.Blocker{}
}

// ownerBlocker returns what keeps the consumer that owns a queue from reading it.
func (p *pull) ownerBlocker(cl blocker.Client, r client.Reading) blocker.Blocker {
	name := cl.Host.Name
	const section = models.ConsumerSection
	switch {
	case r.Suspended && cl.Poisoned:
		return blocker.New(blocker.Redelivery, cl.Host,
			"the orderly consumer %s keeps retrying a poison message, and all later messages of the queue wait behind it", name).
			Set(cl.Set, section, "maxReconsumeTimes")
	case r.Suspended:
		return blocker.New(blocker.Redelivery, cl.Host,
			"the orderly consumer %s suspends the queue while it retries a failed message", name).
			Set(cl.Set, section, "suspendCurrentQueueTimeMillis")
	case r.Unlocked:
		return p.lockBlocker(cl)
	}
	var orphaned blocker.Blocker
	if r.Orphaned {
		orphaned = blocker.New(blocker.DeadConnection, cl.Host,
			"%s does not detect that the broker closed the connection, and waits for its pull to time out", name).
			Set(cl.Set, section, "consumerTimeoutMillisWhenSuspend").Defect("fin-not-failed-fast").Cite("NettyRemotingClient.NettyConnectManageHandler")
	}
	switch b := p.sourceBlocker(cl, r.Source); {
	case (b.Kind == blocker.StaleRoute || b.Kind == blocker.Undetected || b.Setting == "broker.slaveReadEnable" && p.escapes()) && p.leader == nil && !p.switching() && r.Located &&
		!slices.ContainsFunc(p.members(p.brokers), func(s *server) bool { return s.up() && s.program().QueueEnd(p.queue) > r.Next }):
		return cmp.Or(p.stuckRetries(cl), p.masterDown().Within("%s, and its slaves have no further messages")).Besides(orphaned) // a fresh route would not help
	case b.Kind == blocker.StaleRoute || b.Kind == blocker.Subscription:
		return b.Besides(orphaned)
	case b.Found() || orphaned.Found():
		return cmp.Or(b, orphaned)
	}
	s := p.brokerNamed(r.Source.Name)
	if at := r.Connecting; at != nil && at != s.host {
		return blocker.New(blocker.DeadConnection, cl.Host, "%s has the new route, but its last pull waits for a connection to %s until that attempt times out",
			name, at.Name)
	}
	if at := r.Pending; at != nil && (at != s.host || cl.Host.Link(at, sim.PortClient).HalfOpen) {
		old := p.brokerNamed(at.Name)
		dead := at == s.host || !old.up() || !blocker.Reachable(cl.Host, at, sim.PortClient)
		if !dead && !old.isMaster() {
			return blocker.New(blocker.Polling, at, "the last pull of %s is still suspended on the slave %s", name, at.Name)
		}
		if !dead && old != p.leader {
			return blocker.New(blocker.Polling, at, "the last pull of %s is still suspended on the former master %s", name, at.Name)
		}
		if dead {
			return blocker.New(blocker.DeadConnection, cl.Host, "%s is waiting for a pull request sent to %s to time out", name, at.Name).
				Set(cl.Set, section, "consumerTimeoutMillisWhenSuspend")
		}
	}
	switch end := s.program().QueueEnd(p.queue); {
	case cl.Process*sim.Time(cl.Unprocessed) > sim.Second:
		return cl.Busy()
	case r.Located && r.Next >= end && p.twoMasters().Found():
		return p.twoMasters()
	case !r.Located:
		return cmp.Or(blocker.Path(cl.Host, s.host, sim.PortClient), p.headless, p.rebalancing(cl))
	case r.Next > end && s == p.leader:
		return blocker.New(blocker.OffsetAhead, s.host, "the offset of group %s is beyond the end of the queue on %s", p.group, s.host.Name)
	case r.Next >= end:
		if b := p.invisible(cl, s); b.Found() {
			return b
		}
	case r.Pending != nil && !s.isMaster() && !s.cfg.NotifyOnSlave:
		b := blocker.New(blocker.Polling, s.host,
			"%s pulls from the slave %s, which checks suspended pulls for new messages only every 5 s", name, s.host.Name)
		if p.leader != nil && p.switching() {
			return nextPoll(b.Within("%s; it turns to the master %s when it next polls a NameServer for the route", p.leader.host.Name), cl, section)
		}
		return b
	case r.Pending != nil && !s.cfg.LongPolling:
		return blocker.New(blocker.Polling, s.host, "%s does not wake suspended pulls when messages arrive", s.host.Name).
			Set(s.set, models.Broker, "longPollingEnable")
	}
	b := inMemory(cl, s)
	if r.Pending != nil || r.Next >= s.program().QueueEnd(p.queue) { // otherwise new messages wait, too
		if b.RoundTrip > 0 && r.Next >= s.program().QueueEnd(p.queue) { // it keeps up despite the latency
			b = cmp.Or(retrying(cl), p.halfMessages(), b)
		}
		b = cmp.Or(b, retrying(cl), p.halfMessages(), blocker.Disk(s.host)) // old messages are read from the disk
	}
	if b = cl.BusyOr(b); b.Found() || r.Pending != nil {
		return b
	}
	if cl.Set.Int(section, "pullInterval") > 0 {
		return blocker.New(blocker.Polling, cl.Host, "%s pauses between pulls", name).Set(cl.Set, section, "pullInterval")
	}
	return blocker.New(blocker.Reconnecting, cl.Host, "%s backs off after a failed pull", name).Set(cl.Set, section, "pullTimeDelayMillsWhenException")
}

// sourceBlocker returns why the broker that a consumer's route leads to, which may be nil, does not serve it.
func (p *pull) sourceBlocker(cl blocker.Client, source *sim.Host) blocker.Blocker {
	const section = models.ConsumerSection
	var s *server
	if source != nil {
		s = p.brokerNamed(source.Name)
	}
	usable := s != nil && s.up() && !s.program().RejectsPulls()
	switch {
	case usable:
	case p.leader != nil:
		return p.staleRoute(cl, section, p.leader, source)
	case s == nil || p.switching():
		return p.headless
	case !slices.ContainsFunc(p.members(p.brokers), func(s *server) bool { return s.up() && !s.program().RejectsPulls() }):
		return p.masterDown().Within("%s, and its slaves reject pulls").
			Set(p.cfg.Set, models.Broker, "slaveReadEnable").Cite("PullMessageProcessor.rejectRequest")
	default:
		return cmp.Or(p.failedRoute(cl, section, p.brokers, source), p.headless)
	}
	if b := cmp.Or(blocker.Cut(cl.Host, s.host, sim.PortClient), p.forgottenTopic(s, p.queue.Topic), missingQueue(s, p.queue)); b.Found() {
		return b
	}
	if s.program().Members(p.group) == 0 {
		if b := blocker.Link(cl.Host, s.host, sim.PortClient); b.Kind == blocker.TCPBackoff || b.Kind == blocker.IdleDropped {
			return b // no heartbeat would arrive
		}
		return blocker.New(blocker.Subscription, s.host,
			"%s does not serve group %s until the next heartbeat of a member registers its subscription", s.host.Name, p.group).
			Set(cl.Set, section, "heartbeatBrokerInterval").Cite("PullMessageProcessor.java")
	}
	return blocker.Blocker{}
}

// twoMasters says that an operator has given a broker group a second master.
func (p *pull) twoMasters() blocker.Blocker {
	if p.switching() || p.masters(p.names[p.brokers]) < 2 {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.SplitBrain, nil,
		"two brokers of group %s run with brokerId=0, each with its own messages, and a consumer reads only from the one that its route names",
		p.names[p.brokers]).Cite("RouteInfoManager.registerBroker")
}

// masterDown returns the state of the failed master of a group without automatic failover.
func (p *pull) masterDown() blocker.Blocker {
	members := p.members(p.brokers)
	return cmp.Or(members[max(0, slices.IndexFunc(members, (*server).isMaster))].down(), p.headless)
}

// stuckRetries says why a slave has nothing more for a consumer that fails messages, while its master is down.
func (p *pull) stuckRetries(cl blocker.Client) blocker.Blocker {
	const escape = "enableRemoteEscape"
	acting := p.mode() == "acting-master"
	if !retrying(cl).Found() || client.Broadcasts(cl.Set) {
		return blocker.Blocker{}
	}
	if p.escapes() {
		return cmp.Or(p.cannotEscape(), retrying(cl))
	}
	b := p.masterDown().Within("%s; retries of failed messages wait for that master, as does any message that it had not replicated")
	if acting {
		return b.Set(p.cfg.Set, models.Broker, escape)
	}
	return b
}

// escapes reports whether an acting master forwards retries to the master of another broker group.
func (p *pull) escapes() bool {
	return p.mode() == "acting-master" && p.cfg.Set.Bool(models.Broker, "enableRemoteEscape")
}

// cannotEscape returns why the acting master reaches no such master.
func (p *pull) cannotEscape() (b blocker.Blocker) {
	members := p.members(p.brokers)
	acting := members[slices.IndexFunc(members, (*server).up)]
	for g := range p.names {
		m, why := p.available(g)
		if m != nil {
			if why = blocker.Cut(acting.host, m.host, sim.PortClient); !why.Found() {
				return why
			}
		}
		if g != p.brokers || !b.Found() {
			b = why
		}
	}
	return b.Within("the acting master %[2]s cannot forward retries to another broker group: %[1]s", acting.host.Name)
}

// invisible returns why a broker has nothing more for a consumer, although acknowledged messages wait for it.
func (p *pull) invisible(cl blocker.Client, s *server) blocker.Blocker {
	store := s.program().Messages()
	switch {
	case p.leader == nil && !p.switching():
		return cmp.Or(p.stuckRetries(cl), p.masterDown().Within("%s, and the remaining messages were never replicated to %s", s.host.Name))
	case p.leader == nil:
		return p.headless
	case s != p.leader && p.leader.program().QueueEnd(p.queue) > s.program().QueueEnd(p.queue):
		behind := p.notReplicating(p.leader, s)
		if !behind.Found() || blocker.Library[client.Consumer](cl).Source(p.names[p.brokers]) != p.leader.host {
			return p.staleRoute(cl, models.ConsumerSection, p.leader, s.host)
		}
		return behind.Within("%s, and %s reads from the slave %s", cl.Host.Name, s.host.Name)
	case s == p.leader && store.Stuck() >= 0 && store.Behind() > 0:
		return blocker.New(blocker.Corruption, s.host, "a corrupt record stops %s from building its ConsumeQueues", s.host.Name)
	case s == p.leader && p.mode() == "controller" && store.Confirmed() < store.MaxOffset():
		b := p.staysInSet(s, p.slaveBlocker(s, true)).Within("%s, and consumers can read only messages replicated to the whole SyncStateSet")
		return cmp.Or(b, p.halfMessages())
	case store.Behind() > 0 || store.LogicsError():
		return cmp.Or(blocker.Strain(s.host), p.halfMessages())
	}
	return p.halfMessages()
}

// halfMessages says that a producer of the topic leaves transactions undecided until the broker checks back.
func (p *pull) halfMessages() blocker.Blocker {
	for i := range p.cfg.Streams {
		s := &p.cfg.Streams[i]
		for _, g := range s.Producers {
			if s.Name != p.queue.Topic {
				break
			}
			set := p.cfg.Set.With(models.ProducerSection, g.Settings)
			if set.Has(models.ProducerSection, "sendUnknownRate") && set.Int(models.ProducerSection, "sendUnknownRate") > 0 {
				b := blocker.New(blocker.OpenTransaction, nil,
					"half messages whose local transaction state is unknown wait for the broker's transaction check")
				b.Selective = true
				return b.Set(set, models.Broker, "transactionCheckInterval")
			}
		}
	}
	return blocker.Blocker{}
}

// retrying says that messages that the application fails come back only after a delay.
func retrying(cl blocker.Client) (b blocker.Blocker) {
	switch lib := blocker.Library[client.Consumer](cl); {
	case !cl.Poisoned && cl.FailPPM == 0:
		return b
	case lib != nil && lib.Subscription().Orderly:
		return b // it retries in place, and Reading says when it does
	case client.Broadcasts(cl.Set):
		b = blocker.New(blocker.Redelivery, cl.Host,
			"the broadcasting consumer %s does not retry a failed message, and gets it again only if it restarts from an earlier offset", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "messageModel")
	case lib != nil && lib.Subscription().Pops && cl.FailPPM > 0:
		b = blocker.New(blocker.Redelivery, cl.Host,
			"messages that a consumer fails to process stay invisible before they are popped again: for 10 s, 30 s, 1 min and longer with each failure")
	case cl.FailPPM == 0:
		b = blocker.New(blocker.Redelivery, cl.Host,
			"%s fails on a poison message, which is retried with growing delays until it moves to the dead-letter queue", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "maxReconsumeTimes")
	default:
		b = blocker.New(blocker.Redelivery, cl.Host,
			"messages that %s fails to process wait in the retry topic, by default for 10 s, 30 s, 1 min and longer with each failure (messageDelayLevel); the first ones also wait until the consumer has found that topic in its next route poll and rebalance", cl.Host.Name)
	}
	b.Selective = true
	return b
}

// lockBlocker returns why an orderly consumer lacks the lock of a queue.
func (p *pull) lockBlocker(cl blocker.Client) blocker.Blocker {
	if p.leader == nil {
		if p.switching() {
			return p.headless
		}
		return p.masterDown().Within("%s, and orderly consumers need the master to lock a queue")
	}
	if lib := blocker.Library[client.Consumer](cl); lib.Source(p.names[p.brokers]) != p.leader.host {
		return p.staleRoute(cl, models.ConsumerSection, p.leader, lib.Source(p.names[p.brokers]))
	}
	return cmp.Or(blocker.Link(cl.Host, p.leader.host, sim.PortClient), blocker.New(blocker.Rebalance, cl.Host,
		"the orderly consumer %s has not renewed its lock on the queue yet", cl.Host.Name).
		Set(cl.Set, models.ConsumerSection, "rebalanceLockInterval"))
}

// popBlocker returns what keeps the consumers from popping messages. One that pops is enough.
func (p *pull) popBlocker(consumers []blocker.Client) blocker.Blocker {
	if p.headless.Found() {
		return p.headless
	}
	var cl blocker.Client
	var blocked blocker.Blocker
	for _, member := range consumers {
		lib := blocker.Library[client.Consumer](member)
		if lib == nil || member.Down().Found() {
			continue
		}
		b, assigned := p.notPopping(member, lib)
		if cl = member; assigned && !b.Found() {
			blocked = b
			break
		}
		if b.Kind == blocker.Reconnecting || !blocked.Found() { // a back-off is the last wait before a pop
			blocked = b
		}
	}
	if blocked.Found() {
		return blocked
	}
	source := p.leader.host
	work := func(c blocker.Client) sim.Time {
		lib := blocker.Library[client.Consumer](c)
		if lib == nil || c.Down().Found() {
			return 0
		}
		return sim.Time(c.Unprocessed+lib.Popped()) * c.Process
	}
	busiest := slices.MaxFunc(consumers, func(a, b blocker.Client) int { return cmp.Compare(work(a), work(b)) })
	const revival = 6 * sim.Second // after its invisible time, until a message is popped again
	invisible := cl.Set.Time(models.ConsumerSection, "popInvisibleTime") + revival
	if work(busiest) <= sim.Second && slices.ContainsFunc(consumers, func(c blocker.Client) bool {
		return c.FailedWithin(invisible) || !blocker.Reachable(c.Host, source, sim.PortClient)
	}) {
		b := blocker.New(blocker.DeadMember, nil,
			"messages popped by a failed or unreachable consumer are not redelivered until their invisible time expires").
			Set(cl.Set, models.ConsumerSection, "popInvisibleTime").Cite("PopReviveService.java")
		b.Selective = true
		return cmp.Or(blocker.Cut(cl.Host, source, sim.PortClient), b)
	}
	if work(busiest) == 0 {
		busiest = cl
	}
	var failing, lapsed blocker.Blocker
	for _, member := range consumers {
		failing = cmp.Or(failing, retrying(member))
		if lib := blocker.Library[client.Consumer](member); lib != nil && lib.LapsedWithin(invisible+sim.Minute) {
			lapsed = blocker.New(blocker.Redelivery, nil,
				"popped messages that were not processed within their invisible time wait for the broker to deliver them again").
				Set(member.Set, models.ConsumerSection, "popInvisibleTime").Cite("PopReviveService.java")
			lapsed.Selective = true
		}
	}
	return cmp.Or(busiest.BusyOr(failing), blocker.Path(cl.Host, source, sim.PortClient), halfOpen(cl, source), p.halfMessages(), lapsed)
}

// notPopping returns why a running consumer does not ask the master for the queue's messages, and whether it should.
func (p *pull) notPopping(cl blocker.Client, lib *client.Consumer) (b blocker.Blocker, assigned bool) {
	pending, assigned := lib.Popping(p.names[p.brokers], p.queue.ID)
	// A pop request carries its own subscription, and asks for a new route at once if the old one has no master.
	if b = p.sourceBlocker(cl, lib.Source(p.names[p.brokers])); b.Kind == blocker.Subscription || b.Kind == blocker.StaleRoute && !p.switching() {
		b = blocker.Blocker{}
	}
	switch {
	case b.Found() || !assigned:
	case pending != nil && pending != p.leader.host:
		b = blocker.New(blocker.DeadConnection, cl.Host, "%s has the new route, but its last pop request waits for %s until it times out",
			cl.Host.Name, pending.Name)
	case pending == nil && cl.Unprocessed+lib.Popped() == 0:
		b = blocker.New(blocker.Reconnecting, cl.Host, "%s backs off after a failed pull", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "pullTimeDelayMillsWhenException")
	}
	return b, assigned
}

// unassigned returns why no running consumer owns a queue.
func (p *pull) unassigned(consumers, heir []blocker.Client) blocker.Blocker {
	for _, s := range p.members(p.brokers) {
		if !s.up() {
			continue
		}
		halfOpen := s.host.HalfOpenPeers(sim.PortClient)
		for _, cl := range consumers {
			if (cl.Down().Found() || cl.Service != nil && halfOpen.Has(cl.Host.ID)) &&
				slices.Contains(s.program().GroupClients(p.group), cl.Host.Name) {
				if !cl.Down().Found() && !cl.HasDied() {
					return blocker.New(blocker.DeadMember, cl.Host,
						"the brokers still count a broken connection of %s as a member of group %s (for 120 s after its last heartbeat), so its queues are not reassigned",
						cl.Host.Name, p.group)
				}
				return blocker.New(blocker.DeadMember, cl.Host,
					"the brokers still count the unresponsive instance of %s as a member of group %s (for 120 s after its last heartbeat), so its queues are not reassigned",
					cl.Host.Name, p.group)
			}
		}
	}
	if len(heir) == 0 { // real clients, whose assignment is not known
		if p.leader == nil {
			return p.headless
		}
		return blocker.Path(consumers[0].Host, p.leader.host, sim.PortClient)
	}
	cl, lib := heir[0], blocker.Library[client.Consumer](heir[0])
	if lib.Subscription().Orderly && p.leader == nil {
		return p.lockBlocker(cl)
	}
	if b := p.sourceBlocker(cl, lib.Source(p.names[p.brokers])); b.Found() {
		return b
	}
	if lib.Subscription().Orderly && p.leader.program().LockHolder(p.group, p.queue) != "" {
		b := blocker.New(blocker.DeadMember, p.leader.host, "the queue is still locked by its previous orderly consumer, until the lock expires or that consumer returns")
		if client.UniqueID(cl.Set) && slices.ContainsFunc(consumers, blocker.Client.HasDied) {
			b = blocker.New(blocker.DeadMember, p.leader.host,
				"the queue stays locked by the orderly consumer that has stopped, until the lock expires; a new process would have another client ID and could not take it over")
		}
		return b.Set(p.leader.set, models.Broker, "rebalanceLockMaxLiveTime")
	}
	b := p.rebalancing(cl)
	if b.Host == "" { // nothing is wrong with the rebalance itself
		return cmp.Or(p.differentRoutes(consumers), b)
	}
	return b
}

// differentRoutes says that the members of a group divide different sets of queues, as only some know a broker group.
func (p *pull) differentRoutes(consumers []blocker.Client) blocker.Blocker {
	for g, name := range p.names {
		var knows, lacks []blocker.Client
		for _, cl := range consumers {
			switch lib := blocker.Library[client.Consumer](cl); {
			case lib == nil || cl.Down().Found() || !lib.Rebalancing().Done:
			case lib.RoutedQueues(name) > 0:
				knows = append(knows, cl)
			default:
				lacks = append(lacks, cl)
			}
		}
		if m := p.master(g); len(knows) > 0 && len(lacks) > 0 && m != nil && m.up() {
			if b := p.disagreement(m); b.Found() {
				return b.Within("%s; so the consumers divide different sets of queues among themselves, and none takes this one")
			}
			return nextPoll(blocker.New(blocker.StaleRoute, lacks[0].Host,
				"the consumers divide different sets of queues among themselves, and none takes this one, until all of them have %s in their routes", m.host.Name),
				lacks[0], models.ConsumerSection)
		}
	}
	return blocker.Blocker{}
}

func (p *pull) rebalancing(cl blocker.Client) blocker.Blocker {
	const dropAfter = 10 * sim.Second // DefaultMQPushConsumerImpl waits so long before it removes the queue
	since := p.w.Now() - dropAfter - cl.Set.Time(models.ConsumerSection, "rebalanceWaitInterval")
	if at, moved := blocker.Library[client.Consumer](cl).OffsetMoved(p.names[p.brokers], p.queue); moved && at >= since {
		return blocker.New(blocker.Rebalance, cl.Host,
			"%s has dropped the queue because its offset was out of range, and takes it again at a later rebalance", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
	}
	switch r := blocker.Library[client.Consumer](cl).Rebalancing(); {
	case r.Unanswered != nil && (!p.brokerNamed(r.Unanswered.Name).up() || !blocker.Reachable(cl.Host, r.Unanswered, sim.PortClient)):
		return blocker.New(blocker.Rebalance, r.Unanswered,
			"%s cannot rebalance: it has asked the unavailable %s for the members of its group, and each attempt picks a broker of the route at random",
			cl.Host.Name, r.Unanswered.Name).Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
	case r.Unanswered != nil && !r.Running:
		return blocker.New(blocker.Rebalance, r.Unanswered,
			"the last rebalance of %s has failed, because %s did not list the members of its group", cl.Host.Name, r.Unanswered.Name).
			Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
	case blocker.Library[client.Consumer](cl).LockRefused(p.names[p.brokers], p.queue):
		return blocker.New(blocker.Rebalance, cl.Host,
			"the orderly consumer %s asked for the queue's lock while its previous owner still held it, and asks again only at its next rebalance", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval").Cite("RebalanceImpl.lock")
	case !r.Done:
		return blocker.New(blocker.Rebalance, cl.Host, "%s has started but has not finished its first rebalance", cl.Host.Name)
	case r.Unlisted:
		return blocker.New(blocker.Rebalance, cl.Host,
			"%s has given up its queues because the broker that it asked did not list it as a member yet, and takes them again at a later rebalance", cl.Host.Name)
	}
	return blocker.New(blocker.Rebalance, nil, "no member of group %s has taken over the queue yet; members rebalance when a broker notifies them, and periodically", p.group).
		Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
}
