package kafka

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/models/kafka/txn"
	"github.com/mqsim/mqsim/sim"
)

// This file finds what holds back the high watermark of a partition that has a leader.

// unreplicated returns why the high watermark of a partition does not advance.
func (c *Cluster) unreplicated(leader *server, p *replica.Partition) blocker.Cause {
	if n := len(p.ISR()); n < p.MinISR() {
		return cmp.Or(c.outOfSpace(p.TP, p.Replicas()...), ruleISRCannotGrow.Because(c.stuckISRChange(leader, p)), c.belowMinISR(leader, p))
	}
	own := leader.program().ID()
	for _, id := range p.ISR() {
		s := c.brokers[id-1]
		if id != own && (c.replicaDown(p.TP, id).Found() || blocker.Cut(s.host, leader.host, sim.PortReplication).Found()) {
			b := cmp.Or(c.outOfSpace(p.TP, id), c.failedFollower(leader, p, s))
			if disk := blocker.Disk(leader.host); disk.Has(blocker.Stalled) {
				return disk.Besides(b)
			}
			return b
		}
	}
	if b := c.isolated(leader); b.Found() && !c.registered(own) {
		return b
	}
	if b := blocker.Disk(leader.host); b.Has(blocker.Stalled) {
		return b
	}
	for _, id := range p.Holding() {
		switch b := c.slowFollower(leader, p, id); {
		case b.Host == leader.host.Name:
			return b
		case b.Found():
			return c.awaitedFollower(b, leader, p, id)
		}
	}
	if slices.ContainsFunc(p.Holding(), p.Unheard) {
		return ruleFirstFetch.At(leader.host, leader.host).Set(leader.set, models.Broker, "replica.fetch.wait.max.ms")
	}
	return blocker.Cause{}
}

// slowFollower returns why a follower lags behind the leader.
func (c *Cluster) slowFollower(leader *server, p *replica.Partition, id int32) blocker.Cause {
	s := c.brokers[id-1]
	b := cmp.Or(c.replicaDown(p.TP, id), blocker.Path(leader.host, s.host, sim.PortReplication))
	if f := c.partition(p.TP, id); !b.Found() && f != nil {
		b = c.notFetching(s, f, leader, p)
	}
	if !b.Found() && p.Lag(id) > sim.Second && !p.Unheard(id) {
		b = ruleFollowerCatchingUp.At(s.host, s.host)
	}
	return b
}

// awaitedFollower adds to the trouble of a follower why the leader waits for it.
func (c *Cluster) awaitedFollower(b blocker.Cause, leader *server, p *replica.Partition, id int32) blocker.Cause {
	s := c.brokers[id-1]
	if !slices.Contains(p.ISR(), id) {
		if s.down().Found() { // the stage of its restart does not matter
			b = ruleFollowerUnavailable.At(s.host, s.host)
		}
		if c.kraft() && !c.registered(id) && c.cfg.Set.Quirk("hw-counts-fenced") {
			b = b.Defect("hw-counts-fenced")
		}
		return ruleFollowerOutsideISR.Because(b, s.host).Set(leader.set, models.Broker, "replica.lag.time.max.ms")
	}
	if stuck := c.stuckISRChange(leader, p); stuck.Found() && p.Overdue(id) {
		return ruleLaggardStaysInISR.Because(stuck, s.host)
	}
	if h := c.controllerHost(); h != nil && p.Overdue(id) && p.ChangingISR() {
		return ruleSlowFollowerLeaving.Because(b, h, s.host)
	}
	all := c.impairedFollowers(leader, p)
	if all.Has(blocker.Stalled) || (all.Kind == b.Kind && b.Setting == "") {
		b = all
	}
	if b == all && !b.Has(blocker.Stalled) {
		return ruleAllFollowers.Because(b)
	}
	if b.Has(blocker.Stalled) {
		return ruleStalledFollower.Because(b).Set(leader.set, models.Broker, "replica.lag.time.max.ms")
	}
	return ruleOneFollower.Because(b, s.host)
}

// impairedFollowers returns what slows down the in-sync followers of a partition or their links to the leader.
func (c *Cluster) impairedFollowers(leader *server, p *replica.Partition) blocker.Cause {
	var all []blocker.Cause
	for _, id := range slices.Sorted(slices.Values(p.ISR())) {
		if s := c.brokers[id-1]; s != leader {
			all = append(all, blocker.Severest(blocker.Link(leader.host, s.host, sim.PortReplication), blocker.Strain(s.host)))
		}
	}
	return blocker.Worst(all...)
}

// notFetching returns why a running follower does not copy from the leader.
func (c *Cluster) notFetching(s *server, f *replica.Partition, leader *server, p *replica.Partition) blocker.Cause {
	switch {
	case f.Stuck():
		return blocker.DamagedLog.At(s.host, s.host, leader.host)
	case f.LeaderEpoch() != p.LeaderEpoch():
		if f.LeaderEpoch() > p.LeaderEpoch() {
			s = leader
		}
		return cmp.Or(c.cutFromController(s), c.isolated(s),
			ruleEpochUnknown.At(s.host, s.host))
	case s.host.Link(leader.host, sim.PortReplication).HalfOpen:
		return ruleFollowerReconnecting.At(s.host, s.host, leader.host).Set(s.set, models.Broker, "replica.socket.timeout.ms")
	case f.BackingOff() && !f.Reconnecting():
		return ruleFetchBackoff.At(s.host, s.host).Set(s.set, models.Broker, "replica.fetch.backoff.ms")
	case f.Reconnecting():
		return ruleFollowerReconnecting.At(s.host, s.host, leader.host)
	}
	return blocker.Cause{}
}

// belowMinISR says that too few replicas are in sync, and why the first missing one is not.
func (c *Cluster) belowMinISR(leader *server, p *replica.Partition) blocker.Cause {
	if b := blocker.Disk(leader.host); b.Has(blocker.Stalled) {
		return b // the followers have dropped out because of it, and no minimum would let the leader write
	}
	var missing []string
	for _, id := range slices.Sorted(slices.Values(p.Replicas())) {
		if !slices.Contains(p.ISR(), id) {
			missing = append(missing, c.brokers[id-1].host.Name)
		}
	}
	b := ruleBelowMinISR.At(leader.host, blocker.Named(missing...))
	if len(missing) == 0 {
		b = ruleTooFewReplicas.At(leader.host)
	}
	b.Setting, b.Value = "topic.min.insync.replicas", strconv.Itoa(p.MinISR())
	switch p.TP.Topic {
	case group.Topic:
		b.Setting = "broker.min.insync.replicas"
	case txn.Topic:
		b.Setting = "broker.transaction.state.log.min.isr"
	}
	if len(missing) == 0 || p.ChangingISR() {
		return b
	}
	if c.throttled(p.TP, p.Replicas()) {
		if set := c.changed(leader.set, p.TP.Topic); set.IsSet(models.Broker, leaderRate) { // not so if a reassignment has set it
			b = b.Set(set, models.Broker, leaderRate)
		}
		return ruleReplicationThrottle.Because(b)
	}
	return b.InZone(c.w, missing)
}

// failedFollower returns why a follower that cannot replicate is still in the ISR.
func (c *Cluster) failedFollower(leader *server, p *replica.Partition, follower *server) blocker.Cause {
	name, id := follower.host.Name, int32(slices.Index(c.brokers, follower)+1)
	b := c.noController()
	asksController := c.cfg.Set.AtLeast("2.7") // before KIP-497, the leader writes the ISR to ZooKeeper itself
	switch {
	case b.Kind != blocker.Undetected:
	case b.Host == leader.host.Name, !asksController && c.registered(id):
		b = blocker.Cause{}
	case b.Host == name:
		return c.session(ruleFollowerIsController.At(follower.host, follower.host))
	}
	if !b.Found() && c.isolated(leader).Found() {
		if c.awaitsFailover(leader, p) {
			return c.failoverWait(leader)
		}
		b = c.isolated(leader)
	}
	if b.Found() {
		return ruleISRCannotShrink.Because(b, follower.host)
	}
	if b := c.cutFromController(leader); b.Found() && (asksController || c.outdated(p.TP)) {
		return ruleShrinkNeedsController.Because(b, follower.host)
	}
	if b := c.stuckISRChange(leader, p); b.Found() && c.registered(id) { // otherwise the controller removes the follower by itself
		return ruleShrinkNeedsController.Because(b, follower.host)
	}
	if !c.registered(id) || p.ChangingISR() {
		if b := c.metadataDisk(); b.Found() {
			return b
		}
		if !asksController {
			return ruleISRWritePending.At(follower.host, follower.host)
		}
		return ruleISRChangePending.At(follower.host, follower.host)
	}
	return c.undetectedFollower(leader, p, id)
}

// undetectedFollower returns what will take a failed follower out of the ISR.
func (c *Cluster) undetectedFollower(leader *server, p *replica.Partition, id int32) blocker.Cause {
	follower := c.brokers[id-1]
	if (c.kraft() || (follower.set.Bool(models.Broker, "controlled.shutdown.enable") && p.Lag(id) < 2*sim.Second)) &&
		follower.down().Kind == blocker.ServerStopping && !c.cutFromController(follower).Found() { // it asks to be removed, so no timeout is needed
		return ruleFollowerStopping.At(follower.host, follower.host)
	}
	b := ruleFailedFollower.At(follower.host, follower.host)
	lag := ruleFollowerLagTime.Because(b)
	if cut := c.cutOffFollowers(leader, p); len(cut) > 1 {
		lag = ruleFollowersCutOff.At(follower.host, blocker.Named(cut...))
	}
	lag = lag.Set(leader.set, models.Broker, "replica.lag.time.max.ms")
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
