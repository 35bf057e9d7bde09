package kafka

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/client"
	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// ReadBlocker returns what keeps a consumer group from reading a partition.
func (c *Cluster) ReadBlocker(partition, name string, consumers []blocker.Client) blocker.Blocker {
	tp, ok := c.partitionNamed(partition)
	if !ok {
		return blocker.Blocker{}
	}
	leader, p, b := c.available(tp)
	if b.Found() {
		if member := c.groupBlocker(name, partition, consumers); member.Kind == blocker.DeadMember {
			return b.Besides(member)
		}
		return b
	}
	consumers = c.withoutExiles(name, consumers)
	owner := c.lastOwner(partition, consumers) // an evicted member may not know that it has lost the partition
	for _, cl := range consumers {
		if lib := blocker.Library[client.Consumer](cl); lib != nil && blocker.Runs(cl.Service) && cmp.Or(owner, cl.Host.Name) == cl.Host.Name {
			if r, owns := lib.Reading(tp.Partition); owns {
				b := c.ownerBlocker(name, partition, consumers, cl, r, leader, p)
				if m := lib.Membership(); !m.Stable && m.Coordinator != nil {
					return duringRebalance(b, name)
				}
				return b
			}
		}
	}
	for _, cl := range consumers {
		switch lib := blocker.Library[client.Consumer](cl); {
		case lib == nil || !blocker.Runs(cl.Service):
		case lib.Inherits(tp.Partition) && cl.Unprocessed > 0:
			return finishing(name, cl)
		case lib.Overlooks(tp.Partition):
			return blocker.New(blocker.StaleRoute, cl.Host,
				"group %s does not read the added partitions until its leader, %s, refreshes its metadata", name, cl.Host.Name).
				Set(cl.Set, models.ConsumerSection, "metadata.max.age.ms").Cite("ConsumerCoordinator")
		}
	}
	if b := c.groupBlocker(name, partition, consumers); b.Found() || consumers[0].Service != nil {
		return duringRebalance(b, name)
	}
	// The assignment of real clients is not known.
	for _, cl := range consumers {
		b = cmp.Or(b, blocker.Path(cl.Host, leader.host, sim.PortClient))
	}
	return cmp.Or(c.heldBack(leader, p), c.openTransaction(p), b)
}

// withoutExiles leaves out the consumers that cannot reach their coordinator and are no members, while the others rebalance.
func (c *Cluster) withoutExiles(name string, consumers []blocker.Client) []blocker.Client {
	if len(consumers) < 2 {
		return consumers
	}
	coordinator, _, _ := c.available(c.offsetsOf(name))
	exiled := func(cl blocker.Client) bool {
		if coordinator == nil || cl.Service == nil || blocker.Reachable(cl.Host, coordinator.host, sim.PortClient) {
			return false
		}
		progress := coordinator.program().Groups().Progress(name)
		return progress.Rebalancing && !slices.ContainsFunc(progress.Members, func(m group.MemberProgress) bool { return m.Client == cl.Host.Name })
	}
	if rest := slices.DeleteFunc(slices.Clone(consumers), exiled); len(rest) > 0 {
		return rest
	}
	return consumers
}

// duringRebalance names the rebalance in place of mere latency, which stops no reads by itself.
func duringRebalance(b blocker.Blocker, group string) blocker.Blocker {
	if b.Kind != blocker.SlowNetwork || b.RoundTrip == 0 {
		return b
	}
	return blocker.New(blocker.Rebalance, nil, "group %s is rebalancing, and network latency delays each step of that", group)
}

// ownerBlocker returns what keeps the consumer that owns a partition from reading it.
func (c *Cluster) ownerBlocker(name, partition string, consumers []blocker.Client, cl blocker.Client, r client.Reading,
	leader *server, p *replica.Partition,
) (b blocker.Blocker) {
	couldRead := func(o blocker.Client) bool {
		return !o.Down().Found() && !blocker.Cut(o.Host, leader.host, sim.PortClient).Found()
	}
	if cut := blocker.Cut(cl.Host, leader.host, sim.PortClient); cut.Found() && cl.Unprocessed == 0 && slices.ContainsFunc(consumers, couldRead) {
		if b := c.groupBlocker(name, partition, consumers); b.Kind == blocker.DeadMember && b.Host == cl.Host.Name {
			return b.Within("%s (%s cannot reach its coordinator)", cl.Host.Name)
		} else if b.Kind == blocker.Rebalance { // another member is about to take over
			return b
		}
	}
	switch {
	case r.Corrupt:
		return blocker.New(blocker.Corruption, leader.host, "%s is stuck at a record with an invalid checksum", cl.Host.Name)
	case r.NoOffset:
		return blocker.New(blocker.ClientRule, cl.Host, "%s has no valid offset and may not reset it, so poll() throws an exception", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "auto.offset.reset")
	case r.Failing && cl.FailedOnPoison(partition):
		return blocker.New(blocker.Redelivery, cl.Host,
			"%s keeps retrying a poison message, and all later messages of the partition wait behind it", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "error.handler.max.retries")
	case r.Failing:
		return blocker.New(blocker.Redelivery, cl.Host, "%s pauses the partition before it retries a failed message", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "error.handler.backoff.ms")
	case r.Position > p.LEO() && r.Leader == leader.host:
		if _, missing := c.coordinatorBlocker(name); missing.Found() && (r.NeedsCoordinator || r.SeeksCoordinator) {
			return missing.Within("%[2]s has to reset its position after the log was truncated, but first waits for its coordinator: %[1]s", cl.Host.Name)
		}
		return cmp.Or(silence(cl, models.ConsumerSection, only(r.Silent, func(s client.Silence) bool { return s.Host == leader.host }), nil),
			blocker.New(blocker.OffsetAhead, cl.Host, "the position of %s is beyond the end of the leader's log", cl.Host.Name))
	case r.Position >= p.HW() && r.Leader == leader.host:
		b = c.heldBack(leader, p)
	case r.ReadCommitted && r.Position >= p.Log.LastStable():
		b = c.openTransaction(p)
	}
	if cl.Repeating { // while it processes new records, it is merely slow
		b = cmp.Or(b, evicted(cl))
	}
	if b.Found() {
		return b
	}
	if r.NeedsCoordinator && cl.Unprocessed == 0 {
		b = c.groupBlocker(name, partition, consumers)
	}
	if r.SeeksCoordinator && cl.Unprocessed == 0 && r.Leader == leader.host && r.Connected {
		coordinator, missing := c.coordinatorBlocker(name)
		if coordinator != nil {
			missing = c.outsideGroup(cl, coordinator)
		}
		b = missing.Within("each poll() of %[2]s spends its timeout of 1 s looking for the group coordinator before it returns records, one partition after another: %[1]s", cl.Host.Name)
		if link := blocker.Link(cl.Host, leader.host, sim.PortClient); link.RoundTrip == 0 {
			b = cmp.Or(link, b) // then there are no records to return
		}
	}
	if s := c.brokerOn(r.Follower); s != nil && !b.Found() {
		var behind blocker.Blocker
		if f := c.partition(p.TP, int32(slices.Index(c.brokers, s)+1)); f != nil && f.HW() <= r.Position && r.Position < p.HW() {
			behind = blocker.New(blocker.SlowReplica, s.host, "the high watermark of %s is behind the leader's", s.host.Name)
		}
		b = cmp.Or(s.down(), blocker.Path(cl.Host, s.host, sim.PortClient), blocker.Link(s.host, leader.host, sim.PortReplication), behind).
			Within("%s, and %s fetches from that follower", cl.Host.Name).Set(cl.Set, models.ConsumerSection, "client.rack")
	}
	if cl.Process*sim.Time(cl.Unprocessed) > sim.Second { // it does not call poll(), which would update its metadata
		b = cmp.Or(b, blocker.Cut(cl.Host, leader.host, sim.PortClient), cl.Busy())
	}
	b = cmp.Or(b, c.misrouted(cl, models.ConsumerSection, r.Route, leader, p), cl.BusyOr(c.slowRequest(cl, models.ConsumerSection, r.Route, leader)))
	if !b.Found() && !blocker.Library[client.Consumer](cl).Membership().Stable {
		b = c.groupBlocker(name, partition, consumers)
	}
	if !b.Found() {
		b = queued(cl, r.Offset).Within("%[2]s has to check its position with the leader first: %[1]s", cl.Host.Name)
	}
	if !b.Found() && r.LeftOut {
		b = blocker.New(blocker.Polling, cl.Host, "%s asks %s for this partition only when its pending fetch for other partitions has returned",
			cl.Host.Name, leader.host.Name).Set(cl.Set, models.ConsumerSection, "fetch.max.wait.ms")
	}
	if !b.Found() && (r.Fetching || r.Follower != nil) && cl.Set.Int(models.ConsumerSection, "fetch.min.bytes") > 1 {
		b = blocker.New(blocker.Polling, cl.Host, "the broker holds each fetch request from %s because less than fetch.min.bytes of data is available",
			cl.Host.Name).Set(cl.Set, models.ConsumerSection, "fetch.max.wait.ms")
	}
	if !b.Found() {
		b = c.notReading(name, cl, r, leader, p)
	}
	return b
}

// notReading returns why a consumer with a working leader and nothing to process receives nothing.
func (c *Cluster) notReading(name string, cl blocker.Client, r client.Reading, leader *server, p *replica.Partition) blocker.Blocker {
	partition := log.PartitionDir(p.TP.Topic, p.TP.Partition)
	if r.Position < p.HW() && leader.damagedIn(partition) {
		return blocker.New(blocker.Corruption, leader.host, "%s cannot read past the damaged part of the log on %s", cl.Host.Name, leader.host.Name)
	}
	jumped := func(m sim.Mishap) bool {
		return m.What == client.JumpedToEnd && m.Part == partition && m.Group == name && m.From < m.To
	}
	if r.Position == p.LEO() && (c.truth.Partition(p.TP).LostTail() || slices.ContainsFunc(c.w.Trace.Mishaps, jumped)) {
		return blocker.New(blocker.Idle, cl.Host, "%s is at the end of the log; the messages that it has missed were skipped or lost", cl.Host.Name)
	}
	if coordinator, _ := c.coordinatorBlocker(name); coordinator != nil && r.Position < p.HW() {
		if b := blocker.Link(cl.Host, coordinator.host, sim.PortClient); b.Kind == blocker.IdleDropped {
			return b
		}
	}
	return blocker.Blocker{}
}

// heldBack returns why consumers do not see the end of the leader's log.
func (c *Cluster) heldBack(leader *server, p *replica.Partition) blocker.Blocker {
	if p.HW() >= p.LEO() || len(p.ISR()) < p.MinISR() && !p.HoldsBack() && len(p.Holding()) == 0 {
		return blocker.Blocker{}
	}
	b := c.unreplicated(leader, p)
	if b.Kind == blocker.Undetected {
		return b
	}
	return b.Within("the high watermark cannot advance: %s")
}

// openTransaction names the oldest transaction that holds the last stable offset of a partition back.
func (c *Cluster) openTransaction(p *replica.Partition) blocker.Blocker {
	if p.Log.LastStable() >= p.HW() {
		return blocker.Blocker{}
	}
	for _, s := range c.brokers {
		if b := s.program(); b != nil && b.Transactions() != nil {
			if t, ok := b.Transactions().OpenOf(p.Log.FirstUnstableProducer()); ok {
				return c.transactionWait(t.ID, int64(t.TimeoutMs))
			}
		}
	}
	for _, h := range c.w.Hosts { // its coordinator is down
		if svc := h.Service(models.ClientService); svc != nil {
			if lib, ok := svc.Program().(*client.Producer); ok {
				if pid, id, timeoutMs := lib.Transaction(); pid == p.Log.FirstUnstableProducer() {
					return c.transactionWait(id, timeoutMs)
				}
			}
		}
	}
	return blocker.New(blocker.OpenTransaction, nil, "an open transaction blocks read_committed consumers").Cite("KIP-98")
}

func (c *Cluster) transactionWait(id string, timeoutMs int64) blocker.Blocker {
	if _, b := c.transactionCoordinator(id); b.Found() && !b.OnlyDelays() {
		return b.As(blocker.OpenTransaction).Within("an open transaction blocks read_committed consumers, and its coordinator cannot end it yet: %s").Cite("KIP-98")
	}
	b := blocker.New(blocker.OpenTransaction, nil,
		"the open transaction with transactional.id=%s blocks read_committed consumers until its producer ends it or restarts, or until the coordinator, which checks every %s, finds that it has timed out",
		id, blocker.Duration(c.cfg.Set.Time(models.Broker, "transaction.abort.timed.out.transaction.cleanup.interval.ms"))).Cite("KIP-98")
	b.Setting, b.Value = "producer.transaction.timeout.ms", strconv.FormatInt(timeoutMs, 10)
	return b
}

// evicted says that a consumer needs longer for its present poll than the group allows, once that has evicted any.
func evicted(cl blocker.Client) blocker.Blocker {
	lib := blocker.Library[client.Consumer](cl)
	if lib == nil {
		return blocker.Blocker{}
	}
	happened := func(e sim.DomainEvent) bool { return e.Kind == "poll-timeout" }
	if m := lib.Membership(); sim.Time(m.Polled)*cl.Process <= m.MaxPollInterval || !slices.ContainsFunc(cl.Host.W.Trace.Notices, happened) {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.Eviction, cl.Host,
		"%s cannot process the records of one poll() within max.poll.interval.ms, so it is evicted from the group before it commits",
		cl.Host.Name).Set(cl.Set, models.ConsumerSection, "max.poll.interval.ms").Cite("KIP-62")
}

// groupBlocker returns why a group has not assigned a partition to a running consumer.
func (c *Cluster) groupBlocker(name, partition string, consumers []blocker.Client) blocker.Blocker {
	coordinator, stored := c.coordinatorBlocker(name)
	if coordinator == nil {
		return stored
	}
	progress := coordinator.program().Groups().Progress(name)
	owner := c.lastOwner(partition, consumers)
	var other blocker.Blocker
	reconciling := false // the next heartbeat of a running member may give it the partition
	for _, m := range progress.Members {
		b := c.memberBlocker(name, &progress, m, consumers, coordinator)
		if !b.Found() {
			reconciling = reconciling || m.Outdated
			continue
		}
		switch {
		case progress.Rebalancing && b.Kind == blocker.DeadMember && !progress.Consumer: // it holds up every partition
			b.Text, b.Core = i18n.Textf("the rebalance of group %s waits for the session of its unresponsive member %s to expire", name, m.Client), b.Text
			return b
		case m.Client == owner:
			return b
		case owner == "" || progress.Rebalancing: // in a stable group, a failed member holds only its own partitions
			other = cmp.Or(other, b)
		}
	}
	if other.Found() && (!reconciling || other.Kind != blocker.DeadMember) {
		return other
	}
	if progress.Initial {
		return blocker.New(blocker.Rebalance, coordinator.host, "group %s was empty, so its first rebalance waits for more members to join", name).
			Set(coordinator.set, models.Broker, "group.initial.rebalance.delay.ms")
	}
	if delaysRebalance(stored) {
		return stored
	}
	for _, cl := range slices.Concat(slices.DeleteFunc(slices.Clone(consumers), func(cl blocker.Client) bool { return cl.Host.Name != owner }), consumers) {
		b := cmp.Or(evicted(cl), c.outsideGroup(cl, coordinator))
		if b.Kind == blocker.TCPBackoff && progress.Consumer && progress.Rebalancing && blocker.Library[client.Consumer](cl).Membership().Stable {
			continue // it has joined, so what stalls is another of its connections to that broker
		}
		if b.Kind == blocker.Partitioned && progress.Rebalancing && len(progress.Members) > 0 &&
			!slices.ContainsFunc(progress.Members, func(m group.MemberProgress) bool { return m.Client == cl.Host.Name }) {
			continue // the others go on without it
		}
		if delaysRebalance(b) && (!reconciling || cl.Host.Name != other.Host) {
			return b
		}
	}
	if consumers[0].Service == nil && !progress.Rebalancing {
		return blocker.Blocker{}
	}
	i := slices.IndexFunc(progress.Members, func(m group.MemberProgress) bool { return m.Awaited })
	for _, cl := range consumers {
		rejoined := i >= 0 && !slices.ContainsFunc(progress.Members, func(m group.MemberProgress) bool { return m.Awaited && m.Client == cl.Host.Name })
		if lib := blocker.Library[client.Consumer](cl); lib != nil && !lib.Membership().Stable && cl.Unprocessed > 0 && !rejoined {
			return finishing(name, cl)
		}
	}
	if i >= 0 && !progress.Consumer {
		awaited := slices.IndexFunc(consumers, func(cl blocker.Client) bool { return cl.Host.Name == progress.Members[i].Client })
		return blocker.New(blocker.Rebalance, coordinator.host,
			"the rebalance of group %s waits until each member is notified in a heartbeat response", name).
			Set(consumers[max(awaited, 0)].Set, models.ConsumerSection, "heartbeat.interval.ms")
	}
	if progress.Consumer && progress.Rebalancing {
		return blocker.New(blocker.Rebalance, coordinator.host,
			"the members of group %s learn of their new assignments only with their next heartbeats", name).
			Set(coordinator.set, models.Broker, "group.consumer.heartbeat.interval.ms").Cite("KIP-848")
	}
	if !progress.Rebalancing {
		return cmp.Or(stored, blocker.New(blocker.Rebalance, coordinator.host, "the consumers of group %s have not got their assignments and offsets from the coordinator yet", name))
	}
	return cmp.Or(stored, blocker.New(blocker.Rebalance, coordinator.host, "group %s is rebalancing", name))
}

// delaysRebalance reports whether a blocker is more than a short latency: a rebalance has only a few round trips.
func delaysRebalance(b blocker.Blocker) bool {
	return b.Found() && (b.RoundTrip == 0 || b.RoundTrip > sim.Second/4)
}

// lastOwner returns the one of some consumers to which a partition was assigned last, or "".
func (c *Cluster) lastOwner(partition string, consumers []blocker.Client) string {
	o, events := &c.owners, c.w.Trace.Events
	if o.of == nil {
		o.of = map[string][]*sim.Host{}
	}
	for ; o.seen < len(events); o.seen++ {
		if e := &events[o.seen]; e.Kind == "consumer-assigned" {
			for _, p := range e.About {
				o.of[p] = append(slices.DeleteFunc(o.of[p], func(h *sim.Host) bool { return h == e.Host }), e.Host)
			}
		}
	}
	for _, h := range slices.Backward(o.of[partition]) {
		if slices.ContainsFunc(consumers, func(cl blocker.Client) bool { return cl.Host == h }) {
			return h.Name
		}
	}
	return ""
}

// owners indexes the first events of the trace: the consumers to which each partition has been assigned, the latest last.
type owners struct {
	seen int
	of   map[string][]*sim.Host
}

// coordinatorBlocker returns the coordinator of a group, nil if it has none, and what keeps it from storing offsets.
func (c *Cluster) coordinatorBlocker(name string) (*server, blocker.Blocker) {
	coordinator, p, b := c.available(c.offsetsOf(name))
	if b.Found() {
		return nil, b.As(blocker.NoCoordinator).
			Within("group %[2]s has no coordinator (the leader of %[3]s): %[1]s", name, c.OffsetsOf(name))
	}
	if b = c.unreplicated(coordinator, p); b.OnlyDelays() {
		return coordinator, b.As(blocker.NoCoordinator).Within("the writes of group %[2]s to %[3]s are slow: %[1]s", name, c.OffsetsOf(name))
	}
	return coordinator, b.As(blocker.NoCoordinator).Within("group %[2]s cannot write to %[3]s: %[1]s", name, c.OffsetsOf(name))
}

// memberBlocker says that the coordinator waits for a member: one that has failed, or one that is slow to rejoin.
func (c *Cluster) memberBlocker(name string, progress *group.Progress, m group.MemberProgress, consumers []blocker.Client,
	coordinator *server,
) blocker.Blocker {
	var cl blocker.Client
	failed := m.Silent
	if i := slices.IndexFunc(consumers, func(cl blocker.Client) bool { return cl.Service != nil && cl.Host.Name == m.Client }); i >= 0 {
		cl = consumers[i]
		lib := blocker.Library[client.Consumer](cl)
		failed = lib == nil || cl.Service.Paused() || blocker.Cut(cl.Host, coordinator.host, sim.PortClient).Found() ||
			(progress.Consumer || !static(cl)) && lib.Membership().ID != m.ID && (m.Awaited || m.Silent || (progress.Consumer || !progress.Rebalancing) && lib.Membership().ID != "")
	}
	switch {
	case progress.Rebalancing && !progress.Consumer && !m.Awaited: // it has rejoined, so the rebalance can finish without it
	case failed:
		b := blocker.New(blocker.DeadMember, cl.Host,
			"group %s waits for the session of its unresponsive member %s to expire before it reassigns partitions", name, m.Client)
		if static(cl) && !progress.Rebalancing {
			b.Text = i18n.Textf("the static member %s keeps its partitions until it returns or its session expires", m.Client)
		}
		if progress.Consumer {
			return b.Set(coordinator.set, models.Broker, "group.consumer.session.timeout.ms").Cite("KIP-848")
		}
		b.Setting, b.Value = "consumer.session.timeout.ms", strconv.FormatInt(int64(m.Session/sim.Millisecond), 10)
		return b.Cite("GroupCoordinator.onExpireHeartbeat, GroupMetadataManager.expireClassicGroupMemberHeartbeat")
	case m.Awaited && cl.Process*sim.Time(cl.Unprocessed) > sim.Second:
		return finishing(name, cl)
	case m.Awaited && cl.Service == nil && consumers[0].Service != nil && !progress.Consumer:
		return blocker.New(blocker.Rebalance, nil,
			"the rebalance of group %s waits for %s, which reads another topic, to rejoin", name, m.Client)
	}
	return blocker.Blocker{}
}

// static reports whether a consumer takes over its own session when it restarts.
func static(cl blocker.Client) bool {
	return cl.Set != nil && cl.Set.Str(models.ConsumerSection, "group.instance.id") != ""
}

// finishing says that a rebalance waits for a consumer's next poll.
func finishing(name string, cl blocker.Client) blocker.Blocker {
	return blocker.New(blocker.Rebalance, cl.Host,
		"the rebalance of group %s waits for %s to finish processing the records of its last poll()", name, cl.Host.Name).
		Set(cl.Set, models.ConsumerSection, "max.poll.interval.ms").Cite("KIP-62")
}

// outsideGroup returns why a running consumer is not in touch with the coordinator.
func (c *Cluster) outsideGroup(cl blocker.Client, coordinator *server) blocker.Blocker {
	lib := blocker.Library[client.Consumer](cl)
	if lib == nil {
		return blocker.Blocker{}
	}
	m := lib.Membership()
	m.Silent = only(m.Silent, func(s client.Silence) bool { return s.Coordinator || s.BlocksLookup && !m.Stable })
	former := m.Coordinator
	if former == coordinator.host {
		former = nil
	}
	b := cmp.Or(blocker.Path(cl.Host, coordinator.host, sim.PortClient), silence(cl, models.ConsumerSection, m.Silent, nil))
	if !b.Found() && slices.ContainsFunc(m.Silent, func(s client.Silence) bool { return s.Host == former && s.Coordinator && !s.Connecting }) {
		return blocker.New(blocker.DeadConnection, cl.Host, "%s is stuck on a request to its former group coordinator, %s, until that returns or times out",
			cl.Host.Name, former.Name).Set(cl.Set, models.ConsumerSection, "request.timeout.ms")
	}
	if !b.Found() && m.Coordinator != coordinator.host {
		if _, _, known := lib.Subscription(); c.allDown(known) {
			return knowsOnlyDead(cl, models.ConsumerSection)
		}
		if b := queued(cl, m.Search); b.Found() {
			return b.Within("%[2]s has not found its group coordinator yet: %[1]s", cl.Host.Name)
		}
		b = blocker.New(blocker.StaleRoute, cl.Host, "%s has not found its group coordinator, %s, yet", cl.Host.Name, coordinator.host.Name)
		if m.Search.BackingOff {
			return backoff(b, cl, models.ConsumerSection, "retry")
		}
	}
	return b
}

func (c *Cluster) offsetsOf(name string) wire.TopicPartition {
	return wire.TopicPartition{Topic: group.Topic, Partition: group.PartitionOf(name, int32(len(c.offsets.Assignment)))}
}

// OffsetsOf names the partition of __consumer_offsets whose leader coordinates a group.
func (c *Cluster) OffsetsOf(name string) string {
	return group.Topic + "-" + strconv.Itoa(int(c.offsetsOf(name).Partition))
}
