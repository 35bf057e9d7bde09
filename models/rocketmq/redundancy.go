package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/controller"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// ToleratesCrashes implements models.Redundant. RocketMQ needs a NameServer, and in each broker group a master or the means
// to elect one. A slave alone is not enough: it corrects no offsets and grants no locks.
func (c *Cluster) ToleratesCrashes() bool {
	for g := range c.names {
		if !c.canHaveMaster(g) {
			return false
		}
	}
	return c.hasNameServer()
}

func (c *Cluster) canHaveMaster(g int) bool {
	members := c.members(g)
	running := slices.DeleteFunc(slices.Clone(members), func(s *server) bool { return !s.svc.Running() })

	switch c.mode() {
	case "dledger":
		return 2*len(running) > len(members)
	case "controller":
		var controllers []*sim.Service
		for _, h := range c.control {
			controllers = append(controllers, h.Service(controller.ServiceName))
		}
		active, _, _ := c.activeController()
		if active == nil { // with a majority, they should have had a leader by now
			return !blocker.Minority(controllers, wire.LedgerPort.Class).Found()
		}

		state, _ := active.Group(c.names[g])
		return slices.ContainsFunc(running, func(s *server) bool { return slices.Contains(state.Set, s.controllerID()) })
	}
	return slices.ContainsFunc(running, (*server).isMaster)
}
