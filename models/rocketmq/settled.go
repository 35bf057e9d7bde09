package rocketmq

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/sim"
)

// This file decides whether a cluster has settled: its brokers are registered, and its slaves have caught up.

// Settled says whether the cluster has converged: every broker that runs is registered, and every slave
// has what its master has. A group whose master is down stays as it is, and so does one with two masters:
// each registration takes id 0 from the other one (RouteInfoManager.registerBroker).
func (c *Cluster) Settled() (bool, i18n.Text) {
	for _, h := range c.servers {
		if h.Powered() && !h.Up {
			return false, i18n.Textf("%s is booting", h.Name)
		}
	}
	for _, h := range c.namesrv {
		if s := h.Service(namesrv.ServiceName); s.Running() && !s.Ready {
			return false, i18n.Textf("%s is not listening yet", h.Name)
		}
	}
	for _, s := range c.brokers {
		if s.svc.Running() && !c.registered(s) && !c.rivalled(s) && !c.orphaned(s.group) {
			return false, i18n.Textf("%s is not registered", s.host.Name)
		}
		if s.serves() && s.isMaster() && s.program().Messages().Behind() > 0 {
			return false, i18n.Textf("%s has not dispatched its whole CommitLog to the consume queues", s.host.Name)
		}
	}
	return c.replicated()
}

// rivalled says whether another master of its group has taken the place of a master that serves.
func (c *Cluster) rivalled(s *server) bool {
	for _, x := range c.brokers {
		if x != s && x.group == s.group && x.isMaster() && s.isMaster() && s.serves() && x.serves() {
			return true
		}
	}
	return false
}

// registered says whether every NameServer that runs knows the broker as what it is.
func (c *Cluster) registered(s *server) bool {
	if !s.serves() {
		return false
	}
	for _, h := range c.namesrv {
		if n, ok := h.Service(namesrv.ServiceName).Program().(*namesrv.Server); ok && !n.Registered(c.names[s.group], s.cfg.ID, s.host.Name) {
			return false
		}
	}
	return true
}

// Progress compares each slave that runs with its master, and each member of a DLedger group with its leader.
func (c *Cluster) Progress(visit func(h *sim.Host, has, leader int64)) {
	for _, s := range c.brokers {
		m := c.master(s.group)
		switch {
		case m == nil || m == s || !s.serves():
		case c.mode() == "dledger":
			visit(s.host, int64(s.program().Ledger().Last()), int64(m.program().Ledger().Last()))
		default:
			off, ok := m.program().Master().Reported(s.host.Name)
			if !ok {
				off = -1
			}
			if !m.program().Master().Stuck(s.host.Name) {
				visit(s.host, off, m.program().LogEnd())
			}
		}
	}
}

// replicated says whether every slave that runs has what its master has.
func (c *Cluster) replicated() (bool, i18n.Text) {
	switch c.mode() {
	case "dledger":
		return c.ledgersAgree()
	case "controller":
		return c.replicasAgree()
	}
	for _, s := range c.brokers {
		if s.isMaster() || !s.svc.Running() {
			continue
		}
		m := c.master(s.group)
		if m == nil {
			continue
		}
		b := m.program()
		if b.Master().Stuck(s.host.Name) {
			continue // for good
		}
		if off, ok := b.Master().Reported(s.host.Name); !ok || (off < b.LogEnd() && off < c.findReplicationGoal(b)) {
			return false, i18n.Textf("%s has not caught up with %s", s.host.Name, m.host.Name)
		}
	}
	return true, i18n.Text{}
}

// findReplicationGoal returns the offset of a master's log that a slave has to reach. Consumers that fail keep writing to
// their retry topics, so the goal is then the end of what producers have written.
func (c *Cluster) findReplicationGoal(master *broker.Broker) (goal int64) {
	if !c.terms().late {
		return master.LogEnd()
	}

	for stream, topic := range c.clients.Topics {
		for id := range c.mostQueues(stream) {
			if q := master.Messages().Queue(topic, id); q != nil {
				last, _ := q.Entry(q.Max() - 1)
				goal = max(goal, last.Offset+int64(last.Size))
			}
		}
	}
	return goal
}

// clingsToFormerMaster reports whether a running slave is connected to another broker than its group's master.
func (c *Cluster) clingsToFormerMaster(s *server) bool {
	m := c.master(s.group)
	if m == nil || s.isMaster() || !s.serves() {
		return false
	}
	peer := s.program().Slave().Peer()
	return peer != "" && peer != m.host.Name
}

// awaitsFormerMaster reports whether that broker has not even responded to the slave's handshake.
func (c *Cluster) awaitsFormerMaster(s *server) bool {
	return c.clingsToFormerMaster(s) && s.program().Slave().AwaitsHandshake()
}

// refusedAsAhead reports whether a running slave has a longer log than its master, which has accepted no report from it.
// With a controller or DLedger the slave would truncate its log.
func (c *Cluster) refusedAsAhead(s *server) bool {
	if c.switching() || s.isMaster() || !s.serves() {
		return false
	}
	m := c.master(s.group)
	if m == nil {
		return false
	}
	_, accepted := m.program().Master().Reported(s.host.Name)
	return !accepted && s.program().LogEnd() > m.program().LogEnd()
}
