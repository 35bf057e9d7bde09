package rabbitmq

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/sim"
)

// This file finds why a queue has no working master or leader, or why a client's node does not reach it.

// undetected reports whether a node is silent while the client's node still counts it as connected.
func (q *located) undetected(i int) bool { return q.undetectedBy(q.via, i) }

// undetectedBy reports whether node i is silent while a running node still counts it as connected.
func (c *Cluster) undetectedBy(observer, i int) bool {
	s, o := c.nodes[i], c.nodes[observer]
	return i != observer && o.serving().NodeUp(i) &&
		(!s.host.Up || s.svc.Paused() || !blocker.Reachable(o.host, s.host, links) || o.host.Link(s.host, links).Silent)
}

// partlyCut reports whether a node is out of reach of the client's node, but not of all the peers that this node reaches.
func (q *located) partlyCut(i int) bool {
	for j := range q.nodes {
		if q.connected(q.via, j) && q.connected(j, i) {
			return !q.connected(q.via, i) && !q.nodes[i].svc.Paused()
		}
	}
	return false
}

func (q *located) netTick(b blocker.Blocker) blocker.Blocker {
	return b.Set(q.nodes[q.via].set, models.Broker, "net_ticktime").Cite("OTP dist_util.erl, nettick.md")
}

// findMaster returns why the master of a classic queue does not work.
func (q *located) findMaster() blocker.Blocker {
	home, name := q.nodes[q.leader], q.view.Name
	b := cmp.Or(q.down(q.leader), blocker.Cut(q.nodes[q.via].host, home.host, links))
	if !b.Found() {
		state, runs := home.serving().Queue(name)
		switch {
		case home.serving().VhostDown():
			return blocker.New(blocker.QueueDown, home.host,
				"the virtual host has stopped on %s because its message store could not write", home.host.Name)
		case home.serving().GivenUp(name):
			return blocker.New(blocker.QueueDown, home.host, "the queue's process on %s crashed too often and is not restarted", home.host.Name)
		case state.SyncPaused && q.alarm(q.leader).Found():
			return q.alarm(q.leader).Within("%s; the alarm also pauses the synchronisation of a new mirror, during which the queue is blocked")
		case state.Syncing:
			return q.syncing(home)
		case runs:
			return blocker.Blocker{}
		}
		b = blocker.New(blocker.QueueDown, home.host, "the queue's process on %s is not running", home.host.Name)
	}
	return q.noPromotion(b)
}

// noPromotion adds to the failure of a classic queue's master why no mirror has replaced it.
func (q *located) noPromotion(b blocker.Blocker) blocker.Blocker {
	home, via := q.nodes[q.leader].host, q.nodes[q.via].host
	runs := func(i int) bool { return q.nodes[i].serving() != nil && q.nodes[i].serving().HasQueue(q.view.Name) }
	mirror := slices.ContainsFunc(q.view.Mirrors, func(i int) bool { return runs(i) && q.connected(q.via, i) })
	cutOff := b.Kind == blocker.Partitioned && q.inMinority().Found()
	switch {
	case mirror && q.partlyCut(q.leader):
		b = b.Within("%s, so requests do not reach the queue's master")
		if q.undetected(q.leader) {
			return q.netTick(b)
		}
		return b
	case cutOff && q.willPause():
		return q.inMinority()
	case q.view.Refused, q.view.MirrorsStopped:
		b = b.As(blocker.NoEligible).Within("%s, and the queue has no synchronised mirror to promote").Cite("ha.md")
		if q.view.Refused {
			b.Setting, b.Value = "policy.ha-promote-on-failure", "when-synced"
		} else if !q.view.AutoSync {
			b.Setting, b.Value = "policy.ha-sync-mode", "manual"
		}
		return b
	case mirror && q.undetected(q.leader) && cutOff:
		return q.netTick(b.As(blocker.Undetected).Within("%s, and %s promotes no mirror until it marks the master's node as down", via.Name))
	case mirror && q.undetected(q.leader):
		return q.netTick(blocker.New(blocker.Undetected, home,
			"no mirror is promoted until the other nodes mark the unresponsive master's node, %s, as down", home.Name))
	case mirror:
		return cmp.Or(q.silentPeer(), blocker.New(blocker.Election, nil, "a mirror is being promoted to master"))
	case !q.view.Mirrored:
		return unreplicated(b)
	case b.Kind == blocker.Partitioned || slices.ContainsFunc(q.view.Mirrors, runs):
		return b.As(blocker.NoEligible).Within("%s, and %s reaches no mirror of the queue either", via.Name).Cite("ha.md")
	}
	return b.As(blocker.NoEligible).Within("%s, and the queue has no running mirror, nor can one start without the master").Cite("ha.md")
}

func unreplicated(b blocker.Blocker) blocker.Blocker {
	return b.Within("%s, and the classic queue has no replica on another node").Cite("clustering.md")
}

// syncing says that a master synchronises its mirrors, and what slows that down.
func (q *located) syncing(master *server) blocker.Blocker {
	b := blocker.New(blocker.MirrorSync, master.host, "the queue is blocked while %s copies its messages to a new mirror", master.host.Name).
		Cite("ha.md, rabbit_mirror_queue_sync.erl")
	for _, i := range q.view.Mirrors {
		if link := blocker.Link(master.host, q.nodes[i].host, links); link.Found() {
			b.Text = i18n.Textf("%s, and %s", b.Text, link.Text)
			break
		}
	}
	return b
}

// findLeader finds the leader of a quorum queue or the writer of a stream, or returns why there is none.
func (q *located) findLeader() blocker.Blocker {
	members := append([]int{q.view.Home}, q.view.Mirrors...)
	slices.Sort(members)
	drained := func(i int) bool { return q.view.Quorum && q.drained(i).Found() }
	hasMajority := func(i int) bool {
		n := 0
		for _, j := range members {
			if q.connected(i, j) && !drained(j) {
				n++
			}
		}
		return q.nodes[i].up() && 2*n > len(members)
	}
	if !slices.ContainsFunc(members, hasMajority) {
		if len(members) == 1 {
			return cmp.Or(q.down(members[0]), q.drained(members[0])).Within("%s, and the queue has no member on another node")
		}
		down := slices.DeleteFunc(slices.Clone(members), func(i int) bool { return q.nodes[i].up() && !drained(i) })
		b := blocker.Unavailable(q.names(down), len(members)).InZone(q.nodes[0].host.W, q.names(down))
		if all := slices.DeleteFunc(slices.Clone(down), func(i int) bool { return !drained(i) }); len(all) > 1 {
			b.Text = i18n.Textf("%s (%s are in maintenance mode)", b.Text, i18n.Names(q.names(all)))
		} else if len(all) == 1 {
			b.Text = i18n.Textf("%s (%s)", b.Text, q.drained(all[0]).Text)
		}
		return b.Within("%s, so the queue's %s members cannot form a majority", strconv.Itoa(len(members))).Cite("quorum-queues.md")
	}
	if q.view.Quorum {
		if i := q.raftLeader(&queue{name: q.view.Name}); i >= 0 {
			q.leader = i
		}
	}
	s := q.nodes[q.leader]
	if hasMajority(q.leader) {
		state, _ := s.serving().Ra(q.view.Name)
		if state.Leads || q.view.Stream && s.serving().Home(q.view.Name) {
			return blocker.Blocker{}
		}
	}
	if !slices.ContainsFunc(members, func(i int) bool { return hasMajority(i) && q.connected(q.via, i) }) {
		return cmp.Or(q.inMinority(), blocker.New(blocker.NoMajority, q.nodes[q.via].host,
			"a network partition separates the client's node, %s, from the majority of the queue's members", q.nodes[q.via].host.Name))
	}
	follows := func(i int) bool {
		if !hasMajority(i) {
			return false
		}
		state, ok := q.nodes[i].serving().Ra(q.view.Name)
		return ok && state.Leader == q.leader && q.undetectedBy(i, q.leader)
	}
	switch {
	case q.view.Stream && q.undetected(q.leader):
		return q.netTick(blocker.New(blocker.Undetected, s.host,
			"the stream cannot elect a new leader until the other nodes mark the unresponsive node %s as down", s.host.Name))
	case slices.ContainsFunc(members, follows):
		return blocker.New(blocker.Undetected, s.host,
			"the election waits for the failure detector, which checks every %s, to suspect the unresponsive leader, %s, and then for an election timeout",
			blocker.Duration(cmp.Or(q.nodes[q.via].view.Rules.AtenPoll, ra.DefaultPoll)), s.host.Name).Cite("ra_server_proc.erl, aten_detect.erl")
	}
	return q.election(members)
}

// election says that a majority of a queue's members has no leader yet, and names a disk that it cannot do without.
func (q *located) election(members []int) blocker.Blocker {
	var disk blocker.Blocker
	healthy := 0
	for _, i := range members {
		if q.connected(q.via, i) {
			b := blocker.Disk(q.nodes[i].host)
			if disk = blocker.Severest(disk, b); !b.Found() {
				healthy++
			}
		}
	}
	if disk.Found() && (!disk.OnlyDelays() || 2*healthy <= len(members)) {
		return disk.Within("%s and delays the election of a leader")
	}
	return blocker.New(blocker.Election, nil, "the queue's members are electing a new leader")
}

// unreachable returns why the channel of a client does not reach the queue's working leader.
func (q *located) unreachable(cl blocker.Client) blocker.Blocker {
	via, leader := q.nodes[q.via], q.nodes[q.leader]
	n := via.serving()
	if i := n.Clients().AwaitedNode(cl.Host); i >= 0 {
		return blocker.New(blocker.KnownDefect, via.host,
			"a channel opened while the former leader %s was down nacks every published message", q.nodes[i].host.Name).
			Defect("fresh-channel-nacked").Cite("rabbit_fifo_client.erl")
	}
	switch b := blocker.Cut(via.host, leader.host, links); {
	case via == leader:
	case b.Found():
		return cmp.Or(q.inMinority(), b.Within("%[2]s is connected to %[3]s and the queue is led by %[4]s, but %[1]s",
			cl.Host.Name, via.host.Name, leader.host.Name))
	case !n.NodeUp(q.leader):
		return blocker.New(blocker.Partitioned, via.host, "%s has not reconnected to %s yet", via.host.Name, leader.host.Name)
	case !n.Sees(q.leader) && q.view.Stream && q.deposed():
		return blocker.New(blocker.StaleRoute, via.host, "%s routes to %s, which still acts as the stream's leader from before the network partition",
			via.host.Name, leader.host.Name)
	case !n.Sees(q.leader) && !q.view.Quorum && !q.view.Routed:
		return blocker.New(blocker.SplitBrain, via.host, "%s and %s are still partitioned and run as separate clusters",
			via.host.Name, leader.host.Name).Set(via.set, models.Broker, "cluster_partition_handling").Cite("partitions.md")
	}
	return blocker.Blocker{}
}

// aheadOfLeader says that a client's channel has outlived committed entries of a quorum queue, so the two number their
// messages differently.
func (q *located) aheadOfLeader(cl blocker.Client) (b blocker.Blocker) {
	name, mishaps := q.view.Name, q.w.Trace.Mishaps
	i := slices.IndexFunc(mishaps, func(m sim.Mishap) bool { return m.What == stats.RolledBack && m.Part == name })
	if i < 0 {
		return b
	}
	heir, leader := mishaps[i].Host, q.nodes[q.leader].serving()
	state, _ := leader.Queue(name)
	switch p := q.nodes[q.via].serving().Clients().Pipeline(cl.Host, name); {
	case p.Quiet <= sim.Second:
	case p.Oldest != nil && leader.OutOfSequence(name, p.Oldest):
		b = blocker.New(blocker.OffsetAhead, heir,
			"%s became leader without messages that had been confirmed to %s, so the queue ignores that channel's later messages as out of sequence; only a new channel can publish",
			heir.Name, cl.Host.Name).Cite("rabbit_fifo_client.erl")
	case p.Oldest == nil && cl.Unprocessed == 0 && slices.Contains(state.Holders, p.Channel):
		b = blocker.New(blocker.OffsetAhead, heir,
			"%s became leader without the record of the last deliveries to %s and reuses their numbers, so the channel drops messages as repeated, and they stay unacknowledged until it closes",
			heir.Name, cl.Host.Name).Cite("rabbit_fifo_client.erl")
	}
	return b
}

// deposed reports whether most nodes know another leader of a stream than the client's node does.
func (q *located) deposed() bool {
	others := 0
	for _, s := range q.nodes {
		if s.up() {
			if v, ok := s.serving().View(q.view.Name); ok && v.Home != q.leader {
				others++
			}
		}
	}
	return 2*others > len(q.nodes)
}

// willPause reports whether partition handling stops the client's node, given that it is in a minority.
func (q *located) willPause() bool {
	rules := &q.nodes[q.via].view.Rules
	return rules.Partition == node.PauseMinority ||
		rules.Partition == node.PauseIfAllDown && !slices.ContainsFunc(rules.Preferred, func(i int) bool { return q.connected(q.via, i) })
}

// inMinority says that a network partition has cut the client's node off from most nodes, and what becomes of that node.
func (q *located) inMinority() blocker.Blocker {
	via, reached := q.nodes[q.via], 0
	for _, s := range q.nodes {
		if blocker.Reachable(via.host, s.host, links) {
			reached++
		}
	}
	if 2*reached > len(q.nodes) {
		return blocker.Blocker{}
	}
	b := blocker.New(blocker.NoMajority, via.host,
		"a network partition separates the client's node, %s, from the majority of the nodes", via.host.Name)
	if 2*reached == len(q.nodes) {
		b.Text = i18n.Textf("a network partition leaves the client's node, %s, without a majority of the nodes", via.host.Name)
	}
	if !q.willPause() {
		return b.Within("%s; %s keeps running, so its clients do not move to another node", via.host.Name)
	}
	return q.netTick(b.Within("%s; %s pauses and disconnects its clients only when it has marked the others as down", via.host.Name))
}

// silentPeer says that a node is unresponsive and not marked as down yet, which blocks changes of the metadata.
func (q *located) silentPeer() blocker.Blocker {
	for i, s := range q.nodes {
		if q.undetected(i) {
			return q.netTick(blocker.New(blocker.Undetected, s.host,
				"%s waits for the unresponsive node %s until it marks that node as down", q.nodes[q.via].host.Name, s.host.Name))
		}
	}
	return blocker.Blocker{}
}
