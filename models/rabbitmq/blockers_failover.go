package rabbitmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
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

func (q *located) netTick(b blocker.Cause) blocker.Cause {
	return b.Set(q.nodes[q.via].set, models.Broker, "net_ticktime")
}

// findMaster returns why the master of a classic queue does not work.
func (q *located) findMaster() blocker.Cause {
	home, name := q.nodes[q.leader], q.view.Name
	b := cmp.Or(q.down(q.leader), blocker.Cut(q.nodes[q.via].host, home.host, links))
	if !b.Found() {
		state, runs := home.serving().Queue(name)
		switch {
		case home.serving().VhostDown():
			return ruleVhostDown.At(home.host, home.host)
		case home.serving().GivenUp(name):
			return ruleQueueGivenUp.At(home.host, home.host)
		case home.serving().HalfDeleted(name):
			return ruleHalfDeleted.At(home.host, home.host)
		case state.SyncPaused && q.alarm(q.leader).Found():
			return ruleSyncPaused.Because(q.alarm(q.leader))
		case state.Syncing:
			return q.syncing(home)
		case runs:
			return blocker.Cause{}
		}
		b = ruleQueueNotRunning.At(home.host, home.host)
	}
	return q.noPromotion(b)
}

// noPromotion adds to the failure of a classic queue's master why no mirror has replaced it.
func (q *located) noPromotion(b blocker.Cause) blocker.Cause {
	home, via := q.nodes[q.leader].host, q.nodes[q.via].host
	runs := func(i int) bool { return q.nodes[i].serving() != nil && q.nodes[i].serving().HasQueue(q.view.Name) }
	mirror := slices.ContainsFunc(q.view.Mirrors, func(i int) bool { return runs(i) && q.connected(q.via, i) })
	cutOff := b.Kind == blocker.Partitioned && q.inMinority().Found()
	switch {
	case mirror && q.partlyCut(q.leader):
		b = ruleMasterUnreachable.Because(b)
		if q.undetected(q.leader) {
			return q.netTick(b)
		}
		return b
	case cutOff && q.willPause():
		return q.inMinority()
	case q.view.Refused, q.view.MirrorsStopped:
		return q.unsynchronised(b)
	case mirror && q.undetected(q.leader) && cutOff:
		return q.netTick(ruleMinorityPromotion.Because(b, via))
	case mirror && q.undetected(q.leader):
		return q.netTick(ruleMasterNetTick.At(home, home))
	case mirror:
		return cmp.Or(q.silentPeer(), rulePromoting.At(nil))
	case !q.view.Mirrored:
		return unreplicated(b)
	case b.Kind == blocker.Partitioned || slices.ContainsFunc(q.view.Mirrors, runs):
		return b.As(blocker.NoEligible)
	}
	return ruleNoMirror.Because(b)
}

// unsynchronised adds to the failure of a master that no mirror may replace it, and the policy that decides that.
func (q *located) unsynchronised(b blocker.Cause) blocker.Cause {
	b = ruleNoSynchronisedMirror.Because(b)
	if q.view.Refused {
		b.Setting, b.Value = "policy.ha-promote-on-failure", "when-synced"
	} else if !q.view.AutoSync {
		b.Setting, b.Value = "policy.ha-sync-mode", "manual"
	}
	return b
}

func unreplicated(b blocker.Cause) blocker.Cause {
	return ruleUnreplicatedQueue.Because(b)
}

// syncing says that a master synchronises its mirrors, and what slows that down.
func (q *located) syncing(master *server) blocker.Cause {
	b := ruleMirrorSync.At(master.host, master.host)
	for _, i := range q.view.Mirrors {
		if link := blocker.Link(master.host, q.nodes[i].host, links); link.Found() {
			return blocker.While.Because(b, link)
		}
	}
	return b
}

// findLeader finds the leader of a quorum queue or the writer of a stream, or returns why there is none.
func (q *located) findLeader() blocker.Cause {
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
		return q.noMajority(members, drained)
	}
	q.followRaft()
	s := q.nodes[q.leader]
	if hasMajority(q.leader) {
		state, _ := s.serving().Ra(q.view.Name)
		if state.Leads || (q.view.Stream && s.serving().Home(q.view.Name)) {
			return blocker.Cause{}
		}
	}
	if !slices.ContainsFunc(members, func(i int) bool { return hasMajority(i) && q.connected(q.via, i) }) {
		return cmp.Or(q.inMinority(), ruleCutFromMembers.At(q.nodes[q.via].host, q.nodes[q.via].host))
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
		return q.netTick(ruleStreamNetTick.At(s.host, s.host))
	case slices.ContainsFunc(members, follows):
		return ruleFailureDetector.At(s.host, s.host)
	}
	return q.election(members)
}

// followRaft takes the leader of a quorum queue from its members, who know it before the tables do.
func (q *located) followRaft() {
	if q.view.Quorum {
		if i := q.raftLeader(&queue{name: q.view.Name}); i >= 0 {
			q.leader = i
		}
	}
}

// noMajority names the members of a queue that are down or drained.
func (q *located) noMajority(members []int, drained func(int) bool) blocker.Cause {
	if len(members) == 1 {
		return ruleOnlyMember.Because(cmp.Or(q.down(members[0]), q.drained(members[0])))
	}
	down := slices.DeleteFunc(slices.Clone(members), func(i int) bool { return q.nodes[i].up() && !drained(i) })
	b := blocker.Unavailable(q.names(down), len(members)).InZone(q.nodes[0].host.W, q.names(down))
	if all := slices.DeleteFunc(down, func(i int) bool { return !drained(i) }); len(all) > 0 {
		b = ruleMembersDrained.Because(b, blocker.Named(q.names(all)...))
	}
	return ruleNoMajority.Because(b, len(members))
}

// election says that a majority of a queue's members has no leader yet, and names a disk that it cannot do without.
func (q *located) election(members []int) blocker.Cause {
	var disk blocker.Cause
	healthy := 0
	for _, i := range members {
		if q.connected(q.via, i) {
			b := blocker.Disk(q.nodes[i].host)
			disk = blocker.Severest(disk, b)
			if !b.Found() {
				healthy++
			}
		}
	}
	if !disk.Found() || (disk.OnlyDelays() && 2*healthy > len(members)) {
		return ruleElecting.At(nil)
	}
	if down := q.down(q.leader); down.Found() { // the disk alone causes no election
		return blocker.While.Because(ruleSlowElection.Because(disk), down)
	}
	return ruleSlowElection.Because(disk)
}

// unreachable returns why the channel of a client does not reach the queue's working leader.
func (q *located) unreachable(cl blocker.Client) blocker.Cause {
	via, leader := q.nodes[q.via], q.nodes[q.leader]
	n := via.serving()
	if i := n.Clients().AwaitedNode(cl.Host); i >= 0 {
		return ruleFreshChannelNacked.At(via.host, q.nodes[i].host).Defect("fresh-channel-nacked")
	}
	switch b := blocker.Cut(via.host, leader.host, links); {
	case via == leader:
	case b.Found():
		return cmp.Or(q.inMinority(), ruleLeaderUnreachable.Because(b, cl.Host, via.host, leader.host))
	case !n.NodeUp(q.leader):
		return ruleNodesReconnecting.At(via.host, via.host, leader.host)
	case !n.Sees(q.leader) && q.view.Stream && q.deposed():
		return ruleNodesReconnecting.At(via.host, via.host, leader.host).As(blocker.StaleRoute)
	case !n.Sees(q.leader) && !q.view.Quorum && !q.view.Routed:
		return ruleNodesReconnecting.At(via.host, via.host, leader.host).As(blocker.SplitBrain).Set(via.set, models.Broker, "cluster_partition_handling")
	}
	return blocker.Cause{}
}

// aheadOfLeader says that a client's channel has outlived committed entries of a quorum queue, so the two number their
// messages differently.
func (q *located) aheadOfLeader(cl blocker.Client) (b blocker.Cause) {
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
		b = rulePublisherOutOfSequence.At(heir, heir, cl.Host)
	case p.Oldest == nil && cl.Unprocessed == 0 && slices.Contains(state.Holders, p.Channel):
		b = ruleConsumerOutOfSequence.At(heir, heir, cl.Host)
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
	if rules.Khepri {
		return false
	}
	return rules.Partition == node.PauseMinority ||
		(rules.Partition == node.PauseIfAllDown && !slices.ContainsFunc(rules.Preferred, func(i int) bool { return q.connected(q.via, i) }))
}

// heldConfirms says that the client's node keeps running in a minority, but confirms nothing: with Khepri, or until its pings have failed.
func (q *located) heldConfirms() blocker.Cause {
	via := q.nodes[q.via]
	if via.serving().MayConfirm() {
		return blocker.Cause{}
	}
	return ruleHeldConfirms.At(via.host, via.host).Set(via.set, models.Broker, "cluster_partition_handling")
}

// inMinority says that a network partition has cut the client's node off from most nodes, and what becomes of that node.
func (q *located) inMinority() blocker.Cause {
	via, reached := q.nodes[q.via], 0
	for _, s := range q.nodes {
		if blocker.Reachable(via.host, s.host, links) {
			reached++
		}
	}
	if 2*reached > len(q.nodes) {
		return blocker.Cause{}
	}
	b := ruleNodeInMinority.At(via.host, via.host)
	if !q.willPause() {
		return ruleMinorityKeepsRunning.Because(b, via.host)
	}
	return q.netTick(ruleMinorityNotPausedYet.Because(b, via.host))
}

// silentPeer says that a node is unresponsive and not marked as down yet, which blocks changes of the metadata.
func (q *located) silentPeer() blocker.Cause {
	for i, s := range q.nodes {
		if q.undetected(i) {
			return q.netTick(ruleSilentPeer.At(s.host, q.nodes[q.via].host, s.host))
		}
	}
	return blocker.Cause{}
}
