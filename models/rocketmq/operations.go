package rocketmq

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Do executes an operator's command. Starting and stopping hosts is not a command to the cluster; the
// injector does it.
func (c *Cluster) Do(op *models.Operation, done func(models.OpAnswer)) {
	switch op.Do {
	case "promote-slave":
		c.promote(op, done)
	case "wipe-write-perm":
		c.writePerm(op, false, done)
	case "add-write-perm":
		c.writePerm(op, true, done)
	case "add-partitions":
		c.addQueues(op, done)
	case "host-settings":
		c.setHosts(op, "settings.", done)
	case "set-config":
		c.setConfig(op, done)
	default:
		done(models.Refused(sim.Rewordf("refused: %s is not built for rocketmq", "refused: %s is not implemented for RocketMQ", op.Do)))
	}
}

// serverOn is the broker on a host, nil if there is none.
func (c *Cluster) serverOn(h *sim.Host) *server {
	for _, s := range c.brokers {
		if s.host == h {
			return s
		}
	}
	return nil
}

// promote makes a slave a master, as docs/en/operation.md says: stop it, change brokerRole and brokerId in
// its file, start it. took is what the operator needs before he acts.
func (c *Cluster) promote(op *models.Operation, done func(models.OpAnswer)) {
	var s *server
	if len(op.Hosts) == 1 {
		s = c.serverOn(op.Hosts[0])
	}
	switch {
	case s == nil:
		done(models.Refused(sim.Rewordf("refused: promote-slave needs one broker", "refused: promote-slave needs exactly one broker")))
		return
	case s.isMaster():
		done(models.Refused(sim.Rewordf("refused: %s is a master", "refused: %s is already a master", s.host.Name)))
		return
	}
	took, _ := strconv.ParseInt(op.Args["took"], 10, 64)
	s.promoting = true
	c.after(sim.Time(took), func() {
		s.svc.Stop()
		c.poll(func() bool { return !s.svc.Running() }, func() {
			s.cfg.Role = roleNamed(op.Args["role"])
			s.cfg.ID = 0
			s.svc.Start()
			c.poll(func() bool { return c.registered(s) }, func() {
				s.promoting = false
				done(models.Succeeded(sim.Rewordf("%s is %s of group %s", "%s is now %s of broker group %s", s.host.Name, s.cfg.Role.String(), c.names[s.group])))
			})
		})
	})
}

// operatorPoll is how often an operator who waits for something looks again.
const operatorPoll = 100 * sim.Millisecond

func (c *Cluster) after(d sim.Time, f func()) { c.operator.svc.Host.After(d, f) }

func (c *Cluster) poll(cond func() bool, then func()) {
	if cond() {
		then()
		return
	}
	c.after(operatorPoll, func() { c.poll(cond, then) })
}

// writePerm is mqadmin wipeWritePerm and addWritePerm, at every NameServer.
func (c *Cluster) writePerm(op *models.Operation, add bool, done func(models.OpAnswer)) {
	group := op.Args["group"]
	if group == "" && len(op.Hosts) > 0 {
		if s := c.serverOn(op.Hosts[0]); s != nil {
			group = c.names[s.group]
		}
	}
	if !slices.Contains(c.names, group) {
		done(models.Refused(sim.Detailf("there is no broker group %s", group)))
		return
	}
	left, ok := len(c.namesrv), true
	var texts []sim.Detail
	for _, h := range c.namesrv {
		c.operator.admin.Ask(h, &wire.WritePermRequest{Broker: group, Add: add}, func(resp wire.Response, err error) {
			left--
			switch m := resp.(type) {
			case *wire.WritePermResponse:
				texts = append(texts, sim.Detailf("%s: %d topics", h.Name, m.Topics))
			default:
				ok = false
				texts = append(texts, sim.Verbatim(fmt.Sprintf("%s: %v", h.Name, err)))
			}
			if left == 0 {
				done(models.Answered(ok, sim.JoinDetails(texts)))
			}
		})
	}
}

// setHosts gives the next incarnations of brokers other settings.
func (c *Cluster) setHosts(op *models.Operation, prefix string, done func(models.OpAnswer)) {
	over := op.Settings(prefix)
	for _, h := range op.Hosts {
		s := c.serverOn(h)
		if s == nil {
			continue
		}
		if text := c.configure(s, over); text.String() != "" {
			done(models.Refused(sim.Detailf("%s: %s", h.Name, text)))
			return
		}
	}
	done(models.Succeeded(sim.Rewordf("the next start uses other settings", "the new settings take effect at the next start")))
}

// setConfig is mqadmin updateBrokerConfig on running brokers: what the broker reads anew each time holds at
// once, what it read at its start (the store's settings) from the next start on.
func (c *Cluster) setConfig(op *models.Operation, done func(models.OpAnswer)) {
	hosts := op.Hosts
	if len(hosts) == 0 {
		for _, s := range c.brokers {
			hosts = append(hosts, s.host)
		}
	}
	c.setHosts(&models.Operation{Do: op.Do, Hosts: hosts, Args: op.Args}, "definition.", done)
}

// configure changes a broker's configuration file; text says why not.
func (c *Cluster) configure(s *server, over models.Settings) (text sim.Detail) {
	role, id := s.cfg.Role, s.cfg.ID
	if v, ok := over.Get("brokerRole"); ok {
		switch now := roleNamed(v); {
		case now == role:
		case (now == broker.Slave || role == broker.Slave) && s.svc.Running():
			return sim.Rewordf("brokerRole: %s runs; it takes another role when it is started with it", "brokerRole: %s is running; switching between master and slave requires a restart", s.host.Name)
		case now == broker.Slave:
			id, role = c.freeID(s), now
		default:
			id, role = 0, now
		}
	}
	set, problems := s.set.Check(models.Broker, over, "settings")
	for _, p := range problems {
		if !p.Warn {
			return p.Detail()
		}
	}
	s.set, s.before = set, s.before.or(s.weaknesses())
	s.cfg.Adopt(c.brokerConfig(s, role))
	s.cfg.ID = id
	if s.svc.Running() {
		s.cfg.Role = role // an elected master stays one, although its configuration file says SLAVE
	}
	return sim.Detail{}
}

// freeID is a brokerId for a master that is made a slave: the number of its host, or for the first host of
// a group one that no other has.
func (c *Cluster) freeID(s *server) int64 {
	if s.id > 0 {
		return int64(s.id)
	}
	id := 0
	for _, x := range c.brokers {
		if x.group == s.group {
			id = max(id, x.id)
		}
	}
	return int64(id) + 1
}
