package kafka

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

// ToleratesCrashes implements models.Redundant. Kafka needs a majority of its metadata servers, min.insync.replicas of each
// partition, and among those a member of the ISR (design.html, Replication).
func (c *Cluster) ToleratesCrashes() bool {
	if blocker.Minority(c.voters(), sim.PortCoordination).Found() {
		return false
	}

	var crashed int64
	for _, s := range c.brokers {
		if !s.svc.Running() {
			crashed++
		}
	}
	set := c.cfg.Set
	hasEnough := func(replicas, needed int64) bool { return min(replicas, int64(len(c.brokers)))-crashed >= needed }
	if !hasEnough(set.Int(models.Broker, "offsets.topic.replication.factor"), c.brokersMinISR(set)) {
		return false
	}
	if c.hasTransactions &&
		!hasEnough(set.Int(models.Broker, "transaction.state.log.replication.factor"), set.Int(models.Broker, "transaction.state.log.min.isr")) {
		return false
	}

	runs := func(id int32) bool { return c.brokers[id-1].svc.Running() }
	for _, t := range c.topics {
		for i, replicas := range t.replicas {
			isr := c.truth.Partition(t.tp(int32(i))).ISR()
			if !hasEnough(int64(len(replicas)), c.minISR(t.set)) || !slices.ContainsFunc(isr, runs) {
				return false
			}
		}
	}
	return true
}
