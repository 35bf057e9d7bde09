package rabbitmq

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
	"github.com/mqsim/mqsim/sim"
)

// Do executes an operator's command with rabbitmqctl on a node that serves: the one that is named or
// selected, else the first. Starting and stopping hosts is not a command to the cluster; the injector
// does it.
func (c *Cluster) Do(op *models.Operation, done func(models.OpAnswer)) {
	if op.Do == "host-settings" {
		c.setHosts(op, done)
		return
	}
	khepri := c.cfg.Set.Bool(models.Broker, "khepri_db")
	switch {
	case khepri && (op.Do == "force-boot" || op.Do == "forget-node" && c.stopped(op.Hosts) >= 0):
		done(models.Refused(sim.Rewordf("refused: with khepri a node starts when a majority of nodes does, and only a running one forgets another", "refused: with Khepri, a node can start only if a majority is available, and only a running node can remove another node")))
		return
	case op.Do == "force-boot":
		c.forceBoot(op, done)
		return
	case op.Do == "close-connections":
		c.closeConnections(op, done)
		return
	case op.Do == "forget-node" && c.stopped(op.Hosts) >= 0:
		c.forgetOffline(op, done)
		return
	}
	n, why := c.ctl(op)
	if n == nil {
		done(models.Refused(why))
		return
	}
	switch op.Do {
	case "set-policy":
		c.setPolicy(n, op, done)
	case "clear-policy":
		c.clearPolicy(n, op, done)
	case "sync-queue", "cancel-sync":
		if c.cfg.Set.AtLeast("4.0") {
			done(models.Refused(sim.Detailf("refused: 4.0 and later have no mirrored queues")))
			return
		}
		c.queueCommand(n, op, done)
	case "delete-queue", "declare-queue", "grow", "shrink":
		c.queueCommand(n, op, done)
	case "forget-node":
		c.forgetNode(op, done)
	case "reset-node":
		c.removed = true
		n.Reset(answered(done, sim.Rewordf("the node begins anew", "the node was reset")))
	case "rebalance":
		c.rebalance(n, done)
	case "drain-node", "revive-node":
		c.maintenance(n, op, done)
	case "set-config":
		done(models.Refused(sim.Rewordf("refused: rabbitmq reads its configuration at start; restart hosts with settings: instead", "refused: RabbitMQ reads its configuration at startup; use a restart operation with settings: instead")))
	default:
		done(models.Refused(sim.Rewordf("refused: %s is not built for rabbitmq", "refused: %s is not implemented for RabbitMQ", op.Do)))
	}
}

// ctl is the node that a command is given to; a queue is declared through the node that shall be its home.
func (c *Cluster) ctl(op *models.Operation) (*node.Node, sim.Detail) {
	name := op.Args["node"]
	if op.Do == "forget-node" || op.Do == "grow" || op.Do == "shrink" {
		name = "" // that is the node that it is about
	}
	if len(op.Hosts) > 0 {
		name = op.Hosts[0].Name
	}
	for _, s := range c.nodes {
		if n := s.serving(); n != nil && (name == "" || s.host.Name == name) {
			return n, sim.Detail{}
		}
	}
	if name != "" {
		return nil, sim.Rewordf("%s does not serve", "%s is not available", name)
	}
	return nil, sim.Rewordf("no node serves", "no node is available")
}

func answered(done func(models.OpAnswer), text sim.Detail) func(error) {
	return func(err error) {
		if err != nil {
			done(models.Refused(sim.ErrorDetail(err)))
			return
		}
		done(models.Succeeded(text))
	}
}

func (c *Cluster) setPolicy(n *node.Node, op *models.Operation, done func(models.OpAnswer)) {
	var keys []string
	for k := range op.Args { //mqsim:unordered sorted below
		if key, ok := strings.CutPrefix(k, "definition."); ok {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	var def models.Settings
	for _, k := range keys {
		def = append(def, models.Entry{Name: k, Value: op.Args["definition."+k]})
	}
	if _, problems := c.cfg.Set.Check(models.Policy, def, "definition"); len(problems) > 0 {
		for _, p := range problems {
			if !p.Warn {
				done(models.Refused(p.Detail()))
				return
			}
		}
	}
	name, pattern := op.Args["name"], op.Args["pattern"]
	if name == "" {
		name = "policy"
	}
	if pattern == "" {
		pattern = ".*"
	}
	if _, version := def.Get("queue-version"); version {
		done(models.Refused(sim.Rewordf("refused: the conversion of queues to another queue-version while they run is not built", "refused: converting running queues to another queue-version is not implemented")))
		return
	}
	p, err := c.newPolicy(name, pattern, def)
	if err != nil {
		done(models.Refused(sim.Detailf("pattern: %v", err)))
		return
	}
	for i := range c.policies { // the same name replaces (rabbit_policy:set)
		c.policies[i].cleared = c.policies[i].cleared || c.policies[i].name == name
	}
	c.policies = append(c.policies, p)

	answer := sim.Detailf("policy %s is set", name)
	if queueType, key := c.findIgnoring(&p); key != "" {
		answer = sim.Detailf("policy %s is set, but %s queues ignore it because they do not support %s", name, queueType, key)
	}
	n.SetPolicy(c.nodePolicy(len(c.policies)-1), answered(done, answer))
}

func (c *Cluster) clearPolicy(n *node.Node, op *models.Operation, done func(models.OpAnswer)) {
	name, found := op.Args["name"], false
	for i := range c.policies {
		if p := &c.policies[i]; p.name == name && !p.cleared {
			p.cleared, found = true, true
		}
	}
	if !found {
		done(models.Refused(sim.Detailf("there is no policy %s", name)))
		return
	}
	n.ClearPolicy(name, answered(done, sim.Detailf("policy %s is cleared", name)))
}

// queueCommand is a command about one queue: that of the argument, else the first.
func (c *Cluster) queueCommand(n *node.Node, op *models.Operation, done func(models.OpAnswer)) {
	q := c.queueMeant(op.Args["queue"])
	if q == nil {
		why := sim.Detailf("there is no queue")
		if name := op.Args["queue"]; name != "" {
			why = sim.Detailf("there is no queue %s", name)
		}
		done(models.Refused(why))
		return
	}
	if as := c.declaredAs(q); as.Args.IsQuorum() && (op.Do == "sync-queue" || op.Do == "cancel-sync") {
		done(models.Refused(sim.Rewordf("refused: a quorum queue has members, which are never out of step for good", "refused: a quorum queue has no mirrors to synchronise; its members catch up automatically")))
		return
	}
	switch op.Do {
	case "grow", "shrink":
		c.members(n, q.name, op, done)
	case "sync-queue":
		n.SyncQueue(q.name, answered(done, sim.Detailf("%s is being synchronised", q.name)))
	case "cancel-sync":
		n.CancelSync(q.name, answered(done, sim.Detailf("%s: the synchronisation is cancelled", q.name)))
	case "delete-queue":
		c.deleted = true
		n.DeleteQueue(q.name, answered(done, sim.Rewordf("%s is deleted", "%s was deleted", q.name)))
	case "declare-queue":
		d := c.declaration(q)
		for i, s := range c.nodes {
			if s.serving() == n {
				d.Home = i // client-local
			}
		}
		n.Declare(d, answered(done, sim.Rewordf("%s is declared", "%s was declared", q.name)))
	}
}

// members gives a quorum queue one more member or one less (rabbitmq-queues add_member, delete_member).
func (c *Cluster) members(n *node.Node, queue string, op *models.Operation, done func(models.OpAnswer)) {
	h := c.w.HostNamed(op.Args["node"])
	if h == nil || c.nodeOf(h) < 0 {
		done(models.Refused(sim.Detailf("there is no node %s", op.Args["node"])))
		return
	}
	if op.Do == "grow" {
		n.Grow(queue, c.nodeOf(h), answered(done, sim.Rewordf("%s has a member on %s", "%s now has a member on %s", queue, h.Name)))
	} else {
		n.Shrink(queue, c.nodeOf(h), answered(done, sim.Rewordf("%s has no member on %s any more", "%s no longer has a member on %s", queue, h.Name)))
	}
}

// forgetNode takes a dead node's queues out of the cluster (forget_cluster_node).
func (c *Cluster) forgetNode(op *models.Operation, done func(models.OpAnswer)) {
	n, _ := c.ctl(op)
	h := c.w.HostNamed(op.Args["node"])
	if h == nil || c.nodeOf(h) < 0 {
		done(models.Refused(sim.Detailf("there is no node %s", op.Args["node"])))
		return
	}
	c.removed = true
	n.ForgetNode(c.nodeOf(h), answered(done, sim.Rewordf("%s is forgotten", "%s was removed from the cluster", h.Name)))
}

// forceBoot lets the next boot of a node start from its own tables.
func (c *Cluster) forceBoot(op *models.Operation, done func(models.OpAnswer)) {
	hosts := op.Hosts
	if h := c.w.HostNamed(op.Args["node"]); h != nil {
		hosts = append(hosts, h)
	}
	for _, h := range hosts {
		i := c.nodeOf(h)
		switch {
		case i < 0:
			done(models.Refused(sim.Rewordf("%s is no node", "%s is not a RabbitMQ node", h.Name)))
			return
		case c.nodes[i].svc.Running():
			done(models.Refused(sim.Rewordf("%s runs", "%s is running", h.Name)))
			return
		}
		c.nodes[i].view.ForceBoot(i)
	}
	done(models.Answered(len(hosts) > 0, sim.Rewordf("the next boot waits for nobody", "the node will not wait for its peers at the next start")))
}

// setHosts gives the next incarnations of nodes other settings.
func (c *Cluster) setHosts(op *models.Operation, done func(models.OpAnswer)) {
	over := op.Settings("settings.")
	for _, h := range op.Hosts {
		s := c.nodes[c.nodeOf(h)]
		set, problems := s.set.Check(models.Broker, over, "settings")
		for _, p := range problems {
			if !p.Warn {
				done(models.Refused(sim.Detailf("%s: %s", h.Name, p.Detail())))
				return
			}
		}
		s.set = set
		next := *s.view // it remembers the node's earlier incarnations
		next.Rules, s.view = c.rules(set), &next
	}
	done(models.Succeeded(sim.Rewordf("the next start uses other settings", "the new settings take effect at the next start")))
}
