package kafka

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/models/kafka/txn"
	"github.com/mqsim/mqsim/sim"
)

// This file finds what holds back the high watermark of a partition that has a leader.

// unreplicated returns why the high watermark of a partition does not advance.
func (c *Cluster) unreplicated(leader *server, p *replica.Partition) blocker.Blocker {
	if n := len(p.ISR()); n < p.MinISR() {
		return cmp.Or(c.outOfSpace(p.TP, p.Replicas()...), c.belowMinISR(leader, p))
	}
	own := leader.program().ID()
	for _, id := range p.ISR() {
		s := c.brokers[id-1]
		if id != own && (c.replicaDown(p.TP, id).Found() || blocker.Cut(s.host, leader.host, sim.PortReplication).Found()) {
			b := cmp.Or(c.outOfSpace(p.TP, id), c.failedFollower(leader, p, s))
			if disk := blocker.Disk(leader.host); disk.Stalled {
				return disk.Besides(b)
			}
			return b
		}
	}
	if b := c.isolated(leader); b.Found() && !c.registered(own) {
		return b
	}
	if b := blocker.Disk(leader.host); b.Stalled {
		return b
	}
	for _, id := range p.Holding() {
		s := c.brokers[id-1]
		b := cmp.Or(c.replicaDown(p.TP, id), blocker.Path(leader.host, s.host, sim.PortReplication))
		if f := c.partition(p.TP, id); !b.Found() && f != nil {
			b = c.notFetching(s, f, leader, p)
		}
		if !b.Found() && p.Lag(id) > sim.Second && !p.Unheard(id) {
			b = blocker.New(blocker.SlowReplica, s.host, "%s is still catching up", s.host.Name)
			if !slices.Contains(p.ISR(), id) && c.throttled(p.TP, p.Replicas()) {
				b = b.Within("%s, which a replication throttle slows down")
			}
		}
		if b.Host == leader.host.Name {
			return b
		}
		if b.Found() && !slices.Contains(p.ISR(), id) {
			if s.down().Found() { // the stage of its restart does not matter
				b = blocker.New(blocker.FailedReplica, s.host, "%s is unavailable", s.host.Name)
			}
			if c.kraft() && !c.registered(id) && c.cfg.Set.Quirk("hw-counts-fenced") {
				b = b.Defect("hw-counts-fenced")
			}
			return b.Within("%s; %s is out of the ISR, but the leader still waits for it until it has lagged for replica.lag.time.max.ms", s.host.Name).
				Set(leader.set, models.Broker, "replica.lag.time.max.ms").Cite("Partition.maybeIncrementLeaderHW")
		}
		if b.Found() {
			if h := c.controllerHost(); h != nil && p.Overdue(id) && p.ChangingISR() {
				return b.Within("%s, and the leader waits for the controller, %s, to confirm that %s has left the ISR", h.Name, s.host.Name)
			}
			all := c.impairedFollowers(leader, p)
			if all.Stalled || all.Kind == b.Kind && b.Setting == "" {
				b = all
			}
			if b == all && !b.Stalled {
				return b.Within("%s, and the leader waits for every in-sync follower")
			}
			if b.Stalled {
				return b.Within("%s, and the leader waits for this in-sync follower until it has lagged for 1 to 1.5 times replica.lag.time.max.ms").
					Set(leader.set, models.Broker, "replica.lag.time.max.ms").Cite("ReplicaManager.maybeShrinkIsr")
			}
			return b.Within("%s, and the leader waits for the in-sync follower %s", s.host.Name)
		}
	}
	if slices.ContainsFunc(p.Holding(), p.Unheard) {
		return blocker.New(blocker.Election, leader.host, "the new leader, %s, waits for the first fetch request of each in-sync follower", leader.host.Name).
			Set(leader.set, models.Broker, "replica.fetch.wait.max.ms")
	}
	return blocker.Blocker{}
}

// impairedFollowers returns what slows down the in-sync followers of a partition or their links to the leader.
func (c *Cluster) impairedFollowers(leader *server, p *replica.Partition) blocker.Blocker {
	var all []blocker.Blocker
	for _, id := range slices.Sorted(slices.Values(p.ISR())) {
		if s := c.brokers[id-1]; s != leader {
			all = append(all, blocker.Severest(blocker.Link(leader.host, s.host, sim.PortReplication), blocker.Strain(s.host)))
		}
	}
	return blocker.Worst(all...)
}

// notFetching returns why a running follower does not copy from the leader.
func (c *Cluster) notFetching(s *server, f *replica.Partition, leader *server, p *replica.Partition) blocker.Blocker {
	switch {
	case f.Stuck():
		return blocker.New(blocker.Corruption, s.host, "a corrupt batch blocks replication to %s", s.host.Name)
	case f.LeaderEpoch() != p.LeaderEpoch():
		if f.LeaderEpoch() > p.LeaderEpoch() {
			s = leader
		}
		return cmp.Or(c.cutFromController(s).Within("%s, and has not learnt of the new leader epoch"), c.isolated(s),
			blocker.New(blocker.SlowReplica, s.host, "%s has not learnt of the new leader epoch yet", s.host.Name))
	case s.host.Link(leader.host, sim.PortReplication).HalfOpen:
		return blocker.New(blocker.SlowReplica, s.host, "%s is still waiting on a dead connection to %s",
			s.host.Name, leader.host.Name).Set(s.set, models.Broker, "replica.socket.timeout.ms")
	case f.BackingOff() && !f.Reconnecting():
		return blocker.New(blocker.SlowReplica, s.host, "%s backs off after a failed fetch, as happens when the leader epoch changes",
			s.host.Name).Set(s.set, models.Broker, "replica.fetch.backoff.ms")
	case f.Reconnecting():
		return blocker.New(blocker.SlowReplica, s.host, "%s has not reconnected to %s yet", s.host.Name, leader.host.Name)
	}
	return blocker.Blocker{}
}

// belowMinISR says that too few replicas are in sync, and why the first missing one is not.
func (c *Cluster) belowMinISR(leader *server, p *replica.Partition) blocker.Blocker {
	if b := blocker.Disk(leader.host); b.Stalled {
		return b // the followers have dropped out because of it, and no minimum would let the leader write
	}
	n := len(p.ISR())
	b := blocker.Blocker{Kind: blocker.TooFewInSync, Host: leader.host.Name, Setting: "topic.min.insync.replicas", Value: strconv.Itoa(p.MinISR()),
		Source: "Partition.appendRecordsToLeader, Partition.maybeExpandIsr",
		Text: i18n.Pluralf(n, "only %d replica is in sync, fewer than min.insync.replicas",
			"only %d replicas are in sync, fewer than min.insync.replicas", n)}
	switch p.TP.Topic {
	case group.Topic:
		b.Setting = "broker.min.insync.replicas"
	case txn.Topic:
		b.Setting = "broker.transaction.state.log.min.isr"
		b.Text = i18n.Pluralf(n, "only %d replica of the transaction log is in sync, fewer than transaction.state.log.min.isr",
			"only %d replicas of the transaction log are in sync, fewer than transaction.state.log.min.isr", n)
	}
	var missing []string
	for _, id := range slices.Sorted(slices.Values(p.Replicas())) {
		if !slices.Contains(p.ISR(), id) {
			missing = append(missing, c.brokers[id-1].host.Name)
		}
	}
	if len(missing) == 0 {
		return b.Within("%s, and the partition has no further replicas")
	}
	b.Text = i18n.Textf("%s, with %s out of the ISR", b.Text, i18n.Names(missing))
	if p.ChangingISR() {
		b = b.Within("%s; the leader's request to change the ISR is still unanswered")
		if why := cmp.Or(c.noController(), c.cutFromController(leader)); why.Found() {
			b.Text = i18n.Textf("%s, because %s", b.Text, why.Text)
		}
		return b
	}
	if c.throttled(p.TP, p.Replicas()) {
		if set := c.changed(leader.set, p.TP.Topic); set.IsSet(models.Broker, leaderRate) { // not so if a reassignment has set it
			b = b.Set(set, models.Broker, leaderRate)
		}
		return b.Within("%s; a replication throttle slows the catch-up").Cite("KIP-73")
	}
	return b.InZone(c.w, missing)
}

// failedFollower returns why a follower that cannot replicate is still in the ISR.
func (c *Cluster) failedFollower(leader *server, p *replica.Partition, follower *server) blocker.Blocker {
	name, id := follower.host.Name, int32(slices.Index(c.brokers, follower)+1)
	b := c.noController()
	asksController := c.cfg.Set.AtLeast("2.7") // before KIP-497, the leader writes the ISR to ZooKeeper itself
	switch {
	case b.Kind != blocker.Undetected:
	case b.Host == leader.host.Name, !asksController && c.registered(id):
		b = blocker.Blocker{}
	case b.Host == name:
		return c.session(blocker.New(blocker.FailedReplica, follower.host,
			"the leader waits for the unresponsive follower %s, which is also the controller, so it stays in the ISR until it recovers or its session expires", name))
	}
	if !b.Found() && c.isolated(leader).Found() {
		if c.awaitsFailover(leader, p) {
			return c.failoverWait(leader)
		}
		b = c.isolated(leader)
	}
	if b.Found() {
		return b.Within("%s, so the failed follower %s cannot be removed from the ISR", name)
	}
	if b := c.cutFromController(leader); b.Found() && (asksController || c.outdated(p.TP)) {
		return b.As(blocker.FailedReplica).Within("the leader waits for the unreachable follower %[2]s and cannot remove it from the ISR, because %[1]s", name)
	}
	if !c.registered(id) || p.ChangingISR() {
		if b := c.metadataDisk(); b.Found() {
			return b.Within("%s and delays the removal of %s from the ISR", name)
		}
		if !asksController {
			return blocker.New(blocker.FailedReplica, follower.host, "the removal of %s from the ISR has not been written to ZooKeeper yet", name)
		}
		b := blocker.New(blocker.FailedReplica, follower.host, "the leader waits for the controller to confirm that %s has left the ISR", name)
		if h := c.controllerHost(); h != nil && h != leader.host {
			if link := blocker.Impaired(leader.host, h, sim.PortCoordination); link.Found() {
				b.Text = i18n.Textf("%s, while %s", b.Text, link.Text)
			}
		}
		return b
	}
	if (c.kraft() || follower.set.Bool(models.Broker, "controlled.shutdown.enable") && p.Lag(id) < 2*sim.Second) &&
		follower.down().Kind == blocker.ServerStopping && !c.cutFromController(follower).Found() { // it asks to be removed, so no timeout is needed
		return blocker.New(blocker.FailedReplica, follower.host, "the leader has not learnt yet that %s, which is shutting down, leaves the ISR", name)
	}
	b = blocker.New(blocker.FailedReplica, follower.host,
		"the leader waits for the unresponsive follower %s, which is still in the ISR", name)
	lag := b.Within("%s until it has lagged for 1 to 1.5 times replica.lag.time.max.ms")
	if cut := c.cutOffFollowers(leader, p); len(cut) > 1 {
		lag.Text = i18n.Textf("the leader cannot reach its followers %s, which stay in the ISR until they have lagged for 1 to 1.5 times replica.lag.time.max.ms",
			i18n.Names(cut))
	}
	lag = lag.
		Set(leader.set, models.Broker, "replica.lag.time.max.ms").Cite("ReplicaManager.maybeShrinkIsr, Partition.isFollowerOutOfSync")
	if !follower.down().Found() && !c.isolated(follower).Found() {
		return lag // it keeps its session
	}
	return c.session(b).Besides(lag)
}

// cutOffFollowers names the members of an ISR that cannot connect to the leader.
func (c *Cluster) cutOffFollowers(leader *server, p *replica.Partition) (names []string) {
	for _, id := range slices.Sorted(slices.Values(p.ISR())) {
		if h := c.brokers[id-1].host; h != leader.host && blocker.Cut(h, leader.host, sim.PortReplication).Found() {
			names = append(names, h.Name)
		}
	}
	return names
}
