package rabbitmq

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
	"github.com/mqsim/mqsim/sim"
)

// master is the node whose master of a queue counts: of the running nodes that believe in one which runs,
// the view of the first. Index -1 if nobody has one.
func (c *Cluster) master(q *queue) (int, node.View) {
	if i := c.raftLeader(q); i >= 0 {
		v := node.View{Name: q.name, Home: i, Durable: true, Routed: true, Quorum: true}
		s, _ := c.nodes[i].serving().Ra(q.name)
		for _, m := range s.Members {
			if int(m) != i {
				v.Mirrors = append(v.Mirrors, int(m))
			}
		}
		return i, v
	}
	for _, s := range c.nodes {
		n := s.serving()
		if n == nil {
			continue
		}
		if v, ok := n.View(q.name); ok && v.Routed && !v.Quorum && c.nodes[v.Home].serving() != nil {
			return v.Home, v
		}
	}
	return -1, node.View{}
}

// home is where a queue is, or will be when that node is back.
func (c *Cluster) home(q *queue) int {
	if i, _ := c.master(q); i >= 0 {
		return i
	}
	for _, s := range c.nodes {
		if n := s.serving(); n != nil {
			if v, ok := n.View(q.name); ok {
				return v.Home
			}
		}
	}
	return -1
}

// Select resolves a role of this moment.
func (c *Cluster) Select(role, arg string, all bool) []*sim.Host {
	var out []*sim.Host
	add := func(i int) {
		for _, h := range out {
			if h == c.nodes[i].host {
				return
			}
		}
		out = append(out, c.nodes[i].host)
	}
	switch role {
	case "primary", "leader", "master":
		c.eachQueue(arg, all, func(q *queue) {
			if i, _ := c.master(q); i >= 0 {
				add(i)
			}
		})
	case "home":
		c.eachQueue(arg, all, func(q *queue) {
			if i := c.home(q); i >= 0 {
				add(i)
			}
		})
	case "replica", "mirror", "follower":
		c.eachQueue(arg, false, func(q *queue) {
			_, v := c.master(q)
			for _, i := range v.Mirrors { // in order of age
				if c.nodes[i].svc.Running() {
					add(i)
				}
			}
		})
	}
	if len(out) > 1 && !all {
		return out[:1]
	}
	return out
}

// eachQueue visits the named queue, else the first one, or with all every one.
func (c *Cluster) eachQueue(arg string, all bool, visit func(q *queue)) {
	if arg != "" {
		if q := c.queueNamed(arg); q != nil {
			visit(q)
		}
		return
	}
	for _, q := range c.queues {
		visit(q)
		if !all {
			return
		}
	}
}

// raftLeader is the node whose member of a quorum queue leads in the highest term; -1 if there is none.
func (c *Cluster) raftLeader(q *queue) int {
	best, term := -1, uint64(0)
	for i, s := range c.nodes {
		n := s.serving()
		if n == nil {
			continue
		}
		if r, ok := n.Ra(q.name); ok && r.Leads && r.Term >= term {
			best, term = i, r.Term
		}
	}
	return best
}

// streamUnsettled says which running member of a stream lacks something that its writer has.
func (c *Cluster) streamUnsettled(q *queue, v node.View) i18n.Text {
	have := c.nodes[v.Home].serving().Depth(q.name)
	for _, m := range v.Mirrors {
		if n := c.nodes[m].serving(); n != nil && n.Depth(q.name)+256 < have {
			return i18n.Textf("%s has a lagging member on %s", q.name, c.nodes[m].host.Name)
		}
	}
	return i18n.Text{}
}

// raftUnsettled says what a quorum queue lacks: a leader, or members that have what it has; "" if nothing.
func (c *Cluster) raftUnsettled(q *queue) i18n.Text {
	lead := c.raftLeader(q)
	if lead < 0 {
		return i18n.Textf("%s has no leader", q.name)
	}
	at, _ := c.nodes[lead].serving().Ra(q.name)
	for _, m := range at.Members {
		n := c.nodes[m].serving()
		if n == nil || n.Drained() {
			continue
		}
		r, ok := n.Ra(q.name)
		switch {
		case !ok:
			return i18n.Textf("%s has no member on %s", q.name, c.nodes[m].host.Name)
		case r.Term != at.Term || r.Leader != lead:
			return i18n.Textf("%s has a member on %s that does not follow the leader", q.name, c.nodes[m].host.Name)
		case (r.Diverged || r.Rewound) && !c.diskFailed():
			return i18n.Textf("%s has lost entries that its member on %s had committed, although no disk has failed", q.name, c.nodes[m].host.Name)
		case r.Applied+128 < at.Commit && !r.Diverged: // that one never catches up
			return i18n.Textf("%s has a lagging member on %s", q.name, c.nodes[m].host.Name)
		}
	}
	return i18n.Text{}
}

// diskFailed reports whether a disk may have lost flushed data. Nothing else may cost a Raft group committed entries.
func (c *Cluster) diskFailed() bool {
	for _, n := range c.nodes {
		for _, d := range n.host.Disks {
			if d.Stats.Wiped+d.Stats.Damaged > 0 || d.LiedWithin(0, c.w.Now()) {
				return true
			}
		}
	}
	return false
}
