package kafka

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/placer"
	"github.com/mqsim/mqsim/models/kafka/profile"
)

// rackOf returns the broker.rack of a broker.
func (c *Cluster) rackOf(id int32) string {
	s := c.brokers[id-1]
	return profile.Rack(c.cfg.System, s.set, s.host.Name)
}

// racks returns the racks by which replicas are placed, or nil if placement is not rack-aware. With ZooKeeper, that
// needs a rack on every broker.
func (c *Cluster) racks() (racks placer.Racks) {
	for i := range c.brokers {
		racks = append(racks, c.rackOf(int32(i+1)))
	}
	if len(racks.Distinct()) < 2 || (!c.kraft() && slices.Contains(racks, "")) {
		return nil
	}
	return racks
}

// place assigns the replicas of a topic by the controller's algorithm. first leads the first partition, and shift is
// the initial distance of the followers with ZooKeeper.
func (c *Cluster) place(topic string, partitions, factor int, first int32, shift int) [][]int32 {
	racks := c.racks()
	if racks == nil {
		racks = make(placer.Racks, len(c.brokers))
	}
	if !c.kraft() {
		return racks.Alternating(partitions, factor, first, shift)
	}
	rnd := c.w.Rand("kafka/placement/" + topic)
	if c.cfg.Served { // recorded requests are addressed to the leaders that earlier releases chose
		return racks.StripedInOrder(partitions, factor, first, rnd)
	}
	return racks.Striped(partitions, factor, first, rnd)
}

// zoneCures returns the mitigations for the failure of a zone.
func (c *Cluster) zoneCures() []models.Cure {
	var racks []string
	for _, s := range c.brokers {
		if s.host.Zone != "" {
			racks = append(racks, "hosts."+s.host.Name+".broker.rack="+s.host.Zone)
		}
	}
	spread := models.Mitigation(models.AgainstFailure, "every partition then replicates between zones", racks...).Named("rack-awareness").Whole()
	spread.Action = i18n.T("setting broker.rack to each broker's zone")
	return []models.Cure{
		spread.For("common.same-zone").Noting("broker.rack affects only new topics; move existing ones with kafka-reassign-partitions.sh.").
			If(c.racks() == nil && len(racks) == len(c.brokers) && len(c.cfg.System.ZoneNames()) > 1),
		c.cfg.ThirdZone(),
	}
}
