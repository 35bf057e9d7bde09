package rocketmq

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
)

const srcAllocate = "RebalanceImpl.rebalanceByTopic"

// sharesClientID reports whether two consumers of one group have the same client ID.
func (c *Cluster) sharesClientID() bool {
	members := map[[2]string]int{}
	for i := range c.cfg.Streams {
		for _, g := range c.cfg.Streams[i].Consumers {
			if id := client.SharedID(c.cfg.Set.With(models.ConsumerSection, g.Settings)); id != "" {
				members[[2]string{g.Group, id}] += g.Count
				if members[[2]string{g.Group, id}] > 1 {
					return true
				}
			}
		}
	}
	return false
}

// clientIDPromises adds what follows from consumers that the allocation cannot tell apart.
func (c *Cluster) clientIDPromises(out *models.Promised) {
	if !c.sharesClientID() {
		return
	}
	line := models.Allow("clientIP, instanceName", srcAllocate,
		"Consumers with the same client ID compute the same allocation. They all consume the same queues, and no consumer reads the others.")
	out.Add(line, "duplicate", "offset-backwards")
	out.Add(line.Given(models.NotReached), "skipped")
}

// sharedClientID says that two running consumers have the same client ID.
func sharedClientID(consumers []blocker.Client) blocker.Cause {
	first := map[string]string{}
	for _, cl := range consumers {
		if cl.Service == nil || !blocker.Runs(cl.Service) {
			continue
		}
		id := client.SharedID(cl.Set)
		if other := first[id]; id != "" && other != "" {
			return ruleSharedClientID.At(cl.Host, blocker.Named(other), cl.Host, id).Set(cl.Set, models.ConsumerSection, "instanceName")
		}
		first[id] = cl.Host.Name
	}
	return blocker.Cause{}
}

// clientIDCure returns the mitigation that gives each consumer its own client ID.
func (c *Cluster) clientIDCure() models.Cure {
	set := []string{"consumer.instanceName=DEFAULT"}
	if !c.cfg.Set.AtLeast("4.9.0") {
		set = append(set, "version=4.9")
	}
	m := models.Mitigation(append([]string{"skipped", "duplicates"}, models.AgainstReads...),
		"the client ID changes at every restart", set...).Named("instanceName").
		Noting("Setting a different instanceName in each consumer has the same effect in every version.")
	m.UpgradesClients = true
	return m.If(c.sharesClientID())
}
