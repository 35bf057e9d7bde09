package reasons

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// This file follows the roles of RocketMQ's brokers through a run.

// becameMaster reports whether a change of role made a broker master. One that resumes from a pause only keeps its role.
func (f *facts) becameMaster(c sim.RoleChange) bool {
	return c.Role == "master" && f.first(c.Host.Name, c.At, c.At, "process-resumed") == nil
}

// newMaster returns the broker that became master of a queue within a period, by promotion or by a restart, or nil.
func (f *facts) newMaster(part uint32, from, to sim.Time) *sim.Host {
	for _, c := range f.World.Trace.Roles {
		if c.At >= from && c.At <= to && f.becameMaster(c) && strings.HasPrefix(c.Host.Name, f.brokersOf(part)) {
			return c.Host
		}
	}
	return nil
}

// masterDeath returns the first end, within a period, of a broker that was then master of a queue, or nil.
func (f *facts) masterDeath(part uint32, from, to sim.Time) *sim.DomainEvent {
	role := map[*sim.Host]string{}
	for _, c := range f.World.Trace.Roles {
		if c.Role == "down" && role[c.Host] == "master" && c.At >= from && c.At <= to && strings.HasPrefix(c.Host.Name, f.brokersOf(part)) {
			return f.died(c.Host, c.At, c.At)
		}
		role[c.Host] = c.Role
	}
	return nil
}

// brokersOf returns the prefix of the names of the brokers that can have a partition.
func (f *facts) brokersOf(part uint32) string {
	if f.model != "rocketmq" || part == workload.NoPart {
		return ""
	}
	group, _, _ := strings.Cut(f.h.Parts()[part].Name, "/")
	return "broker-" + group + "-"
}

// promotedSlave returns the next broker of a group to become its master after a time, if it had been a slave; or nil.
func (f *facts) promotedSlave(brokers string, from sim.Time) *sim.Host {
	slave := map[*sim.Host]bool{}
	for _, c := range f.World.Trace.Roles {
		switch {
		case f.model != "rocketmq" || !strings.HasPrefix(c.Host.Name, brokers):
		case c.Role == "master" && c.At >= from && slave[c.Host]:
			return c.Host
		case c.Role == "master" && c.At >= from:
			return nil
		case c.Role == "master" || c.Role == "slave":
			slave[c.Host] = c.Role == "slave"
		}
	}
	return nil
}

// lastMaster returns the broker of a group that had last become its master by a time, whether or not it still ran; or nil.
func (f *facts) lastMaster(brokers string, at sim.Time) *sim.Host {
	for _, c := range slices.Backward(f.World.Trace.Roles) {
		if c.At <= at && f.becameMaster(c) && strings.HasPrefix(c.Host.Name, brokers) {
			return c.Host
		}
	}
	return nil
}

// roleAt returns the role that a broker had at a time.
func (f *facts) roleAt(h *sim.Host, at sim.Time) string {
	for _, c := range slices.Backward(f.World.Trace.Roles) {
		if c.At <= at && c.Host == h {
			return c.Role
		}
	}
	return ""
}
