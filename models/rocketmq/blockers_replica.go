package rocketmq

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/sim"
)

// This file finds why a master waits for its slaves.

// awaitedSlave returns why a master that replicates synchronously gets no confirmation from its slaves.
func (c *Cluster) awaitedSlave(m *server, in broker.Intake) blocker.Blocker {
	if !in.AwaitsSlave && !in.AwaitsAll {
		return blocker.Blocker{}
	}
	b := c.slaveBlocker(m, in.AwaitsAll)
	if b.Kind == blocker.ServerDown || b.Kind == blocker.ServerStarting || b.Kind == blocker.ServerPaused || b.Kind == blocker.ServerStopping {
		b.Kind = blocker.FailedReplica
	}
	switch {
	case c.mode() == "dledger":
		return b.Within("%s, and the leader needs a majority to acknowledge each message")
	case in.AwaitsAll && b.OnlyDelays() && !m.program().ChangingSet():
		return b.Within("%s, and the master waits for every slave in the SyncStateSet").Set(m.set, models.Broker, "allAckInSyncStateSet")
	case in.AwaitsAll && c.frozenSet(m).Found():
		return c.staysInSet(m, b)
	case in.AwaitsAll && m.program().Master().SentAll(b.Host) && (b.Kind == blocker.FailedReplica || b.Kind == blocker.Partitioned):
		return b.Within("%s, and the master waits for every slave in the SyncStateSet; one to whose connection it has written everything stays in the set until that connection is closed").
			Set(m.set, models.Broker, "haHousekeepingInterval")
	case in.AwaitsAll:
		return b.Within("%s, and the master waits for every slave in the SyncStateSet until that slave catches up or is removed from the set").
			Set(m.set, models.Broker, "haMaxTimeSlaveNotCatchup")
	case b.Setting == "":
		b = b.Set(m.set, models.Broker, "brokerRole")
		if m.cfg.HA.InSync > 0 {
			b = b.Set(m.set, models.Broker, "inSyncReplicas")
		}
	}
	if in.Replicas > 2 {
		return b.Within("%s, and the master needs %s slaves to confirm each message", strconv.Itoa(in.Replicas-1))
	}
	return b.Within("%s, and the master needs a slave to confirm each message")
}

// frozenSet returns why a master cannot change its SyncStateSet. Controllers without a leader may have one in time, so
// they count only once the master has asked.
func (c *Cluster) frozenSet(m *server) blocker.Blocker {
	if c.mode() != "controller" {
		return blocker.Blocker{}
	}
	switch _, host, b := c.activeController(); {
	case host != nil:
		return blocker.Cut(m.host, host, sim.PortCoordination)
	case m.program().ChangingSet():
		return b
	}
	return blocker.Blocker{}
}

// staysInSet adds to the trouble of a slave that the master cannot drop it for lack of a controller.
func (c *Cluster) staysInSet(m *server, slave blocker.Blocker) blocker.Blocker {
	b := c.frozenSet(m)
	if !slave.Found() || !b.Found() {
		return slave
	}
	b.Text = i18n.Textf("%s, and the master cannot remove that slave from the SyncStateSet without a controller: %s", slave.Text, b.Text)
	b.Core = i18n.Text{}
	return b
}

// slaveBlocker returns the trouble of the first slave that a master lacks: with all any member of its SyncStateSet,
// and otherwise one without which too few replicas are left.
func (c *Cluster) slaveBlocker(m *server, all bool) blocker.Blocker {
	members := c.members(m.group)
	if len(members) == 1 {
		return blocker.New(blocker.TooFewInSync, m.host, "broker group %s has no slave", c.names[m.group])
	}
	state, _ := m.program().Replicas()
	healthy := 1
	var impaired []blocker.Blocker
	if all {
		members = inSet(members, state.Set)
	}
	for _, s := range members {
		if s == m {
			continue
		}
		b := c.notReplicating(m, s)
		if !b.Found() {
			healthy++
		}
		impaired = append(impaired, b)
	}
	needed := max(2, m.cfg.HA.InSync)
	switch {
	case all:
		needed = len(state.Set)
	case c.mode() == "dledger":
		needed = len(members)/2 + 1
	case c.mode() == "controller":
		needed = max(needed, int(m.set.Int(models.Broker, "minInSyncReplicas")))
	}
	if healthy >= needed {
		return blocker.Blocker{}
	}
	if all {
		return blocker.Worst(impaired...)
	}
	if needed > len(members) {
		return blocker.New(blocker.TooFewInSync, m.host, "broker group %s has only %d brokers", c.names[m.group], len(members))
	}
	return blocker.Together(impaired)
}

// inSet returns the brokers that are in a SyncStateSet. Those that are down have no known ID, and are included unless
// the others account for the whole set.
func inSet(members []*server, set []int64) []*server {
	known := func(s *server) bool { return s.serves() && slices.Contains(set, s.controllerID()) }
	if running := slices.DeleteFunc(slices.Clone(members), func(s *server) bool { return !known(s) }); len(running) == len(set) {
		return running
	}
	return slices.DeleteFunc(slices.Clone(members), func(s *server) bool { return s.serves() && !known(s) })
}

// notReplicating returns why a slave does not keep up with its master.
func (c *Cluster) notReplicating(m, s *server) blocker.Blocker {
	if b := s.down(); b.Found() {
		return b
	}
	return blocker.Severest(blocker.Link(m.host, s.host, sim.PortReplication), blocker.Strain(s.host), c.behindMaster(m, s))
}

// behindMaster returns what the replication state of a running slave lacks.
func (c *Cluster) behindMaster(m, s *server) blocker.Blocker {
	name, ha := s.host.Name, m.program().Master()
	if l := s.program().Ledger(); l != nil {
		if s.program().Intake().DiskFull {
			return blocker.New(blocker.DiskFull, s.host, "the disk of %s is too full to append entries", name)
		}
		if l.Last() < m.program().Ledger().Commit() {
			return blocker.New(blocker.SlowReplica, s.host, "%s is still catching up", name)
		}
		return blocker.Blocker{}
	}
	switch _, connected := ha.Reported(name); {
	case !connected && s.program().Astray(m.host.Name):
		return blocker.New(blocker.FailedReplica, s.host, "the log of %s has diverged from the master's", name)
	case !connected && s.program().Following() != m.host.Name:
		return c.withoutMaster(s)
	case !connected && s.host.Link(m.host, sim.PortReplication).HalfOpen:
		return blocker.New(blocker.FailedReplica, s.host, "%s is still waiting on a dead connection to %s", name, m.host.Name)
	case !connected:
		return blocker.New(blocker.FailedReplica, s.host,
			"%s has not reported its replication offset to the master yet (by default, a slave reconnects and reports at intervals of about 5 s)", name)
	case ha.Stuck(name):
		return blocker.New(blocker.FailedReplica, s.host, "%s needs data older than the master's oldest CommitLog file and cannot catch up", name)
	case !ha.CaughtUp(name):
		return blocker.New(blocker.SlowReplica, s.host, "%s is still catching up", name)
	}
	return blocker.Blocker{}
}

// withoutMaster returns why a running slave does not know the address of its master.
func (c *Cluster) withoutMaster(s *server) blocker.Blocker {
	name := s.host.Name
	if s.cfg.MasterHost != "" {
		return blocker.New(blocker.FailedReplica, s.host, "%s is configured to replicate from another broker", name).Set(s.set, models.Broker, "haMasterAddress")
	}
	if c.mode() == "controller" && s.program().Isolated() {
		_, _, b := c.activeController()
		return cmp.Or(b.Within("%s, and %s cannot finish its start without them", name), blocker.Starting(s.host))
	}
	if !slices.ContainsFunc(c.namesrv, func(h *sim.Host) bool { return nameServer(h, s.host, sim.PortCoordination) != nil }) {
		return blocker.New(blocker.FailedReplica, s.host, "%s cannot reach any NameServer to learn the master's address", name)
	}
	return blocker.New(blocker.FailedReplica, s.host, "%s has not received the master's address from a NameServer yet", name).
		Set(s.set, models.Broker, "registerNameServerPeriod").Cite("BrokerController.java, RouteInfoManager.registerBroker")
}
