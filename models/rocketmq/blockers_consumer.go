package rocketmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// pull is a consumer group's attempt to read one queue.
type pull struct {
	*Cluster
	partition string // the name of the queue in reports
	group     string
	brokers   int // the broker group
	queue     wire.Queue
	consumers []blocker.Client
	// leader is the master of the broker group; if it is nil, headless says why.
	leader   *server
	headless blocker.Cause
}

// ReadBlocker returns what keeps a consumer group from reading a queue.
func (c *Cluster) ReadBlocker(partition, group string, consumers []blocker.Client) blocker.Cause {
	g, queue, ok := c.queueNamed(partition)
	if !ok {
		return blocker.Cause{}
	}
	p := pull{Cluster: c, partition: partition, group: group, brokers: g, queue: queue, consumers: consumers}
	p.leader, p.headless = c.available(g)
	if !slices.ContainsFunc(c.members(g), (*server).up) {
		return p.headless
	}
	return cmp.Or(p.blocker(consumers), subscriptionsDiffer(group, consumers), p.twoMasters())
}

// blocker returns what keeps the group from receiving the queue's messages at all, or in time.
func (p *pull) blocker(consumers []blocker.Client) blocker.Cause {
	c, g, queue := p.Cluster, p.brokers, p.queue
	stream := slices.IndexFunc(c.cfg.Streams, func(s models.Stream) bool { return s.Name == queue.Topic })
	var cutOff blocker.Cause // of an owner that may have been replaced without knowing it
	for _, cl := range consumers {
		lib := blocker.Library[client.Consumer](cl)
		if lib == nil || !blocker.Runs(cl.Service) || stream < 0 {
			continue
		}
		if lib.Subscription().Pops {
			b := p.popBlocker(consumers)
			if !b.Found() && c.cfg.Set.Int(models.Broker, "defaultPopShareQueueNum") > 0 { // otherwise each member pops from all queues
				b = sharedClientID(consumers)
			}
			return cmp.Or(b, subscriptionsDiffer(p.group, consumers), p.awaitsRevival(cl))
		}
		if r, owns := lib.Reading(c.clients.Partition(stream, c.names[g], queue.ID)); owns {
			b := p.ownerBlocker(cl, r)
			if b.Kind == blocker.Reconnecting { // its pulls fail
				return cmp.Or(p.topicsDiffer(consumers), b)
			}
			if r.Source == nil || blocker.Reachable(cl.Host, r.Source, sim.PortClient) {
				return b
			}
			cutOff = cmp.Or(cutOff, b)
		}
	}
	if cutOff.Found() {
		return cutOff
	}
	heir := p.heir(stream, consumers)
	return cmp.Or(sharedClientID(consumers), p.overlookedQueues(stream, heir), p.topicsDiffer(consumers), p.closedMember(), p.unassigned(consumers, heir))
}

// closedMember says that a master gives a share of the queues to a closed connection. Any master may be asked for the members.
func (p *pull) closedMember() blocker.Cause {
	for g := range p.names {
		if s := p.master(g); s != nil && s.up() {
			if host := s.program().ClosedMember(p.group); host != nil {
				return ruleBrokenMemberConnection.At(host, host, p.group)
			}
		}
	}
	return blocker.Cause{}
}

// heir returns the running consumer to which the queue falls once all routes are up to date; none if there is no such
// consumer, as with real clients.
func (p *pull) heir(stream int, consumers []blocker.Client) []blocker.Client {
	running := slices.DeleteFunc(slices.Clone(consumers), func(cl blocker.Client) bool { return blocker.Library[client.Consumer](cl) == nil || cl.Down().Found() })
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
func subscriptionsDiffer(group string, consumers []blocker.Client) blocker.Cause {
	var first string
	for _, cl := range consumers {
		if cl.Set == nil || cl.Down().Found() {
			continue
		}
		expression := cmp.Or(cl.Set.Str(models.ConsumerSection, "subExpression"), "*")
		first = cmp.Or(first, expression)
		if expression != first {
			return ruleTagsDiffer.At(cl.Host, group, first, expression)
		}
	}
	return blocker.Cause{}
}

// ownerBlocker returns what keeps the consumer that owns a queue from reading it.
func (p *pull) ownerBlocker(cl blocker.Client, r client.Reading) blocker.Cause {
	const section = models.ConsumerSection
	switch {
	case r.Behind != nil && r.Behind != r.Source && (!p.brokerNamed(r.Behind.Name).up() || !blocker.Reachable(cl.Host, r.Behind, sim.PortClient)):
		return ruleTakeOverWaits.At(r.Behind, cl.Host, r.Behind)
	case r.Suspended && cl.FailedOnPoison(p.partition):
		return ruleOrderlyPoisonMessage.At(cl.Host, cl.Host).Set(cl.Set, section, "maxReconsumeTimes")
	case r.Suspended:
		return ruleOrderlyRetry.At(cl.Host, cl.Host).Set(cl.Set, section, "suspendCurrentQueueTimeMillis")
	case r.Unlocked && p.lockBlocker(cl).Found():
		return p.lockBlocker(cl)
	case r.Unlocked && r.Unmarked:
		return ruleNewQueueNotLocked.At(cl.Host, cl.Host).Set(cl.Set, section, "rebalanceLockInterval").Defect("new-queue-not-locked")
	case r.Unlocked && !r.Relocks:
		return notRenewed(cl)
	}
	return p.pullBlocker(cl, r)
}

// pullBlocker returns what holds up the pulls of a consumer that may read its queue.
func (p *pull) pullBlocker(cl blocker.Client, r client.Reading) blocker.Cause {
	const section = models.ConsumerSection
	var orphaned blocker.Cause
	if r.Orphaned {
		orphaned = rulePullOnClosedConnection.At(cl.Host, cl.Host).
			Set(cl.Set, section, "consumerTimeoutMillisWhenSuspend").Defect("fin-not-failed-fast")
	}
	switch b := p.sourceBlocker(cl, r.Source); {
	case p.slavesExhausted(b, r):
		return cmp.Or(p.stuckDelays(), p.stuckRetries(cl), ruleSlavesExhausted.Because(p.masterDown())).Besides(orphaned) // a fresh route would not help
	case p.missesFailover(cl, r.Source):
		return p.staleRoute(cl, section, p.leader, r.Source)
	case b.Kind == blocker.Subscription && !orphaned.Found() && r.Pending != nil && r.Pending != r.Source && p.brokerNamed(r.Pending.Name).up():
		// It has not asked that broker yet.
	case b.Kind == blocker.StaleRoute || b.Kind == blocker.Subscription:
		return b.Besides(orphaned)
	case b.Found() || orphaned.Found():
		return cmp.Or(b, orphaned)
	}
	s := p.brokerNamed(r.Source.Name)
	if b := p.earlierPull(cl, r, s); b.Found() {
		return b
	}
	return p.emptyPull(cl, r, s)
}

// missesFailover reports whether the commits to a former master hold up the poll that would lead a consumer to the new one.
func (p *pull) missesFailover(cl blocker.Client, source *sim.Host) bool {
	return p.leader != nil && source != nil && source != p.leader.host && polling(cl).HeldBy == source
}

// slavesExhausted reports whether a consumer, which b keeps from the slaves of a failed master, would find nothing there.
func (p *pull) slavesExhausted(b blocker.Cause, r client.Reading) bool {
	if p.leader != nil || p.switching() || !r.Located {
		return false
	}
	refused := b.Setting == "broker.slaveReadEnable" && (p.escapes() || p.mode() == "classic")
	hasMore := func(s *server) bool { return s.up() && s.program().QueueEnd(p.queue) > r.Next }
	return (b.Kind == blocker.StaleRoute || b.Kind == blocker.Undetected || refused) && !slices.ContainsFunc(p.members(p.brokers), hasMore)
}

// earlierPull says that a consumer whose route leads to s still waits for a pull from before that.
func (p *pull) earlierPull(cl blocker.Client, r client.Reading, s *server) blocker.Cause {
	const section = models.ConsumerSection
	if at := r.HeldBy; at != nil && at != s.host && r.Pending == nil {
		return rulePullThreadWaits.At(at, cl.Host, at)
	}
	if at := r.Connecting; at != nil && at != s.host {
		return ruleConnecting.At(cl.Host, cl.Host, at).As(blocker.DeadConnection)
	}
	if at := r.Pending; at != nil && (at != s.host || cl.Host.Link(at, sim.PortClient).HalfOpen) {
		old := p.brokerNamed(at.Name)
		dead := at == s.host || !old.up() || !blocker.Reachable(cl.Host, at, sim.PortClient)
		if !dead && !old.isMaster() {
			return rulePullHeldBySlave.At(at, cl.Host, at)
		}
		if !dead && old != p.leader {
			return rulePullHeldByFormerMaster.At(at, cl.Host, at)
		}
		if dead {
			return rulePullTimeout.At(cl.Host, cl.Host, at).Set(cl.Set, section, "consumerTimeoutMillisWhenSuspend")
		}
	}
	return blocker.Cause{}
}

// emptyPull returns why the pulls that reach a broker bring the consumer no further.
func (p *pull) emptyPull(cl blocker.Client, r client.Reading, s *server) blocker.Cause {
	switch end := s.program().QueueEnd(p.queue); {
	case cl.TimeFor(cl.Unprocessed) > sim.Second:
		return cl.Busy()
	case r.Located && r.Next >= end && p.twoMasters().Found():
		return p.twoMasters()
	case !r.Located:
		return cmp.Or(blocker.Path(cl.Host, s.host, sim.PortClient), p.headless, p.rebalancing(cl))
	case r.Next > end && s == p.leader:
		return ruleOffsetBeyondEnd.At(s.host, p.group, s.host)
	case r.Next >= end:
		if b := p.invisible(cl, s); b.Found() {
			return b
		}
	case p.leader == nil && !s.cfg.CheckInSlave && r.Next < s.program().QueueStart(p.queue):
		return ruleSlaveCorrectsNoOffset.Because(p.masterDown(), cl.Host, s.host).Set(s.set, models.Broker, "offsetCheckInSlave")
	case r.Pending != nil:
		if b := p.blamePolling(cl, s); b.Found() {
			return b
		}
	}
	return p.slowPull(cl, r, s)
}

// blamePolling returns why a broker does not answer a suspended pull as soon as a message arrives.
func (p *pull) blamePolling(cl blocker.Client, s *server) blocker.Cause {
	switch {
	case !s.cfg.LongPolling:
		return ruleShortPolling.At(s.host, s.host).Set(s.set, models.Broker, "longPollingEnable")
	case s.isMaster() || s.cfg.NotifyOnSlave:
		return blocker.Cause{}
	}

	b := ruleSlavePolling.At(s.host, cl.Host, s.host)
	if p.leader != nil && p.switching() {
		return nextPoll(b, cl, models.ConsumerSection)
	}
	return b
}

// slowPull returns what delays messages although a broker serves the consumer.
func (p *pull) slowPull(cl blocker.Client, r client.Reading, s *server) blocker.Cause {
	b := inMemory(cl, s)
	if r.Pending != nil || r.Next >= s.program().QueueEnd(p.queue) { // otherwise new messages wait, too
		if b.RoundTrip > 0 && r.Next >= s.program().QueueEnd(p.queue) { // it keeps up despite the latency
			b = cmp.Or(p.retrying(cl), p.halfMessages(), b)
		}
		b = cmp.Or(b, p.retrying(cl), p.halfMessages(), blocker.Disk(s.host)) // old messages are read from the disk
	}
	b = cl.BusyOr(b)
	switch {
	case b.Found():
		return b
	case r.Pending == nil:
		return betweenPulls(cl, r)
	case r.Next >= s.program().QueueEnd(p.queue):
		return p.lostCommits()
	}
	return b
}

// betweenPulls returns why a consumer has no pull outstanding for a queue.
func betweenPulls(cl blocker.Client, r client.Reading) blocker.Cause {
	switch {
	case r.Connecting != nil || r.HeldBy != nil:
		return ruleConnecting.At(cl.Host, cl.Host, cmp.Or(r.Connecting, r.HeldBy))
	case r.Resting:
		return resting(cl)
	case r.Limit != "":
		return ruleFlowControl.At(cl.Host, cl.Host).Set(cl.Set, models.ConsumerSection, r.Limit)
	}
	return backingOff(cl)
}

func resting(cl blocker.Client) blocker.Cause {
	return rulePullInterval.At(cl.Host, cl.Host).Set(cl.Set, models.ConsumerSection, "pullInterval")
}

func backingOff(cl blocker.Client) blocker.Cause {
	return rulePullBackoff.At(cl.Host, cl.Host).Set(cl.Set, models.ConsumerSection, "pullTimeDelayMillsWhenException")
}

// sourceBlocker returns why the broker that a consumer's route leads to, which may be nil, does not serve it.
func (p *pull) sourceBlocker(cl blocker.Client, source *sim.Host) blocker.Cause {
	const section = models.ConsumerSection
	var s *server
	if source != nil {
		s = p.brokerNamed(source.Name)
	}
	usable := s != nil && s.up() && !s.program().RejectsPulls()
	switch {
	case usable:
	case p.leader != nil && s != nil && !s.up() && blocker.Library[client.Consumer](cl).Source(p.names[p.brokers]) == p.leader.host:
		return ruleSuggestedSlave.Because(s.down(), cl.Host).Set(p.leader.set, models.Broker, "slaveReadEnable")
	case p.leader != nil:
		return p.staleRoute(cl, section, p.leader, source)
	case p.switching():
		return p.headless
	case s == nil:
		return ruleNoSlaveInRoute.Because(p.masterDown(), cl.Host)
	case !slices.ContainsFunc(p.members(p.brokers), func(s *server) bool { return s.up() && !s.program().RejectsPulls() }):
		return ruleSlaveReadsDisabled.Because(p.masterDown()).Set(p.survivor().set, models.Broker, "slaveReadEnable")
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
		if blocker.Library[client.Consumer](cl).GreetsOnConnect(s.host) {
			return blocker.Cause{}
		}
		return ruleSubscriptionUnknown.At(s.host, s.host, p.group).Set(cl.Set, section, "heartbeatBrokerInterval")
	}
	return blocker.Cause{}
}

// twoMasters says that an operator has given a broker group a second master.
func (p *pull) twoMasters() blocker.Cause {
	if p.switching() || p.masters(p.names[p.brokers]) < 2 {
		return blocker.Cause{}
	}
	return ruleTwoMasters.At(nil, p.names[p.brokers])
}

// masterDown returns the state of the failed master of a group without automatic failover.
func (p *pull) masterDown() blocker.Cause {
	return cmp.Or(p.lastMaster(p.brokers).down(), p.headless)
}

// survivor returns the master, or else the first broker of the group that is up.
func (p *pull) survivor() *server {
	members := p.members(p.brokers)
	return cmp.Or(p.leader, members[slices.IndexFunc(members, (*server).up)])
}

// invisible returns why a broker has nothing more for a consumer, although acknowledged messages wait for it.
func (p *pull) invisible(cl blocker.Client, s *server) blocker.Cause {
	store := s.program().Messages()
	switch {
	case p.leader == nil && !p.switching() && p.halfMessages().Found():
		return p.masterDown()
	case p.leader == nil && !p.switching():
		return cmp.Or(p.stuckDelays(), p.stuckRetries(cl), ruleNotReplicated.Because(p.masterDown(), s.host))
	case p.leader == nil:
		return p.headless
	case s != p.leader && s.isMaster() && p.mode() == "controller" && store.Confirmed() < store.MaxOffset() &&
		p.leader.program().QueueEnd(p.queue) <= s.program().QueueEnd(p.queue):
		b := ruleFormerMasterWithholds.At(s.host, s.host)
		if p.cfg.Set.Quirk("confirm-without-replicas") {
			return b.Defect("confirm-without-replicas")
		}
		return b
	case s != p.leader && p.leader.program().QueueEnd(p.queue) > s.program().QueueEnd(p.queue):
		behind := p.notReplicating(p.leader, s)
		if !behind.Found() || blocker.Library[client.Consumer](cl).Source(p.names[p.brokers]) != p.leader.host {
			return p.staleRoute(cl, models.ConsumerSection, p.leader, s.host)
		}
		return behind
	}
	return p.undispatched(s)
}

// undispatched returns why a broker does not serve messages that are in its CommitLog.
func (p *pull) undispatched(s *server) blocker.Cause {
	switch store := s.program().Messages(); {
	case s == p.leader && store.Stuck() >= 0 && store.Behind() > 0:
		return blocker.DamagedLog.At(s.host, s.host, s.host)
	case s == p.leader && p.mode() == "controller" && store.Confirmed() < store.MaxOffset():
		b := ruleConfirmOffset.Because(p.staysInSet(s, p.slaveBlocker(s, true)))
		return cmp.Or(b, p.halfMessages())
	case store.Behind() > 0 || store.LogicsError():
		return cmp.Or(blocker.Strain(s.host), p.halfMessages())
	}
	return p.halfMessages()
}

// unassigned returns why no running consumer owns a queue.
func (p *pull) unassigned(consumers, heir []blocker.Client) blocker.Cause {
	for _, s := range p.members(p.brokers) {
		if !s.up() || (p.leader != nil && s != p.leader) { // a slave is asked for the members only if there is no master
			continue
		}
		halfOpen := s.host.HalfOpenPeers(sim.PortClient)
		for _, cl := range consumers {
			if (cl.Down().Found() || (cl.Service != nil && halfOpen.Has(cl.Host.ID))) &&
				slices.Contains(s.program().GroupClients(p.group), cl.Host.Name) {
				if !cl.Down().Found() && !cl.HasDied() {
					return ruleBrokenMemberConnection.At(cl.Host, cl.Host, p.group)
				}
				return ruleDeadMember.At(cl.Host, cl.Host, p.group)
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
	if lib.Subscription().Orderly && p.lockBlocker(cl).Found() {
		return p.lockBlocker(cl)
	}
	if b := p.sourceBlocker(cl, lib.Source(p.names[p.brokers])); b.Found() {
		return b
	}

	b := p.rebalancing(cl)
	switch {
	case b.Host != "": // something is wrong with the rebalance itself
		return b
	case lib.Subscription().Broadcast && p.leader == nil:
		return ruleStartNeedsMaster.Because(p.masterDown(), cl.Host)
	}
	return cmp.Or(p.differentRoutes(consumers), b)
}

// differentRoutes says that the members of a group divide different sets of queues, as only some know a broker group.
func (p *pull) differentRoutes(consumers []blocker.Client) blocker.Cause {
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
				return ruleRoutesDiffer.Because(b)
			}
			return nextPoll(ruleRoutesIncomplete.At(lacks[0].Host, m.host),
				lacks[0], models.ConsumerSection)
		}
		if len(knows) > 0 && len(lacks) > 0 {
			if source := blocker.Library[client.Consumer](knows[0]).Source(name); source != nil {
				return ruleRoutesDiffer.Because(p.failedRoute(knows[0], models.ConsumerSection, g, source))
			}
		}
	}
	return blocker.Cause{}
}

// rebalancing returns why the consumer to which the queue falls has not taken it yet.
func (p *pull) rebalancing(cl blocker.Client) blocker.Cause {
	lib := blocker.Library[client.Consumer](cl)
	r := lib.Rebalancing()
	const dropAfter = 10 * sim.Second // DefaultMQPushConsumerImpl waits so long before it removes the queue
	since := p.w.Now() - dropAfter - cl.Set.Time(models.ConsumerSection, "rebalanceWaitInterval")
	if at, moved := lib.OffsetMoved(p.names[p.brokers], p.queue); moved && at >= since {
		b := ruleQueueDropped.At(cl.Host, cl.Host)
		if r.Soon {
			return b
		}
		b.Traits |= blocker.Unowned
		return b.Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
	}
	switch {
	case r.Unanswered != nil && (!p.brokerNamed(r.Unanswered.Name).up() || !blocker.Reachable(cl.Host, r.Unanswered, sim.PortClient)):
		return ruleMemberListUnavailable.At(r.Unanswered, cl.Host, r.Unanswered).Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
	case r.Unanswered != nil && !r.Running:
		return ruleMemberListFailed.At(r.Unanswered, cl.Host, r.Unanswered).Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
	case !r.Soon && lib.LockRefused(p.names[p.brokers], p.queue):
		return ruleLockRefused.At(cl.Host, cl.Host).Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
	case !r.Done:
		return ruleFirstRebalance.At(cl.Host, cl.Host)
	case r.Unlisted:
		return ruleMemberUnlisted.At(cl.Host, cl.Host)
	case r.Soon:
		return ruleRebalanceDue.At(cl.Host, cl.Host)
	}
	return ruleQueueUnassigned.At(nil, p.group).Set(cl.Set, models.ConsumerSection, "rebalanceWaitInterval")
}
