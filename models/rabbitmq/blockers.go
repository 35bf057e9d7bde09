package rabbitmq

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rabbitmq/client"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blockers of publishers, of nodes, and of queues that have a working leader.

var _ blocker.Finder = (*Cluster)(nil)

// links is the class of the connections between nodes.
const links = sim.PortReplication

// WriteBlocker returns what keeps a producer from publishing to a queue.
func (c *Cluster) WriteBlocker(name string, producer blocker.Client) blocker.Cause {
	conn := c.outsideConnection(producer)
	if lib := blocker.Library[client.Producer](producer); lib != nil {
		conn = lib.Connection()
	}
	q, b := c.locate(name, conn)
	if gone := q.lostExchange(producer); gone.Found() { // no client declares it again, so nothing else makes a difference
		return gone
	}
	if b.Kind == blocker.Unroutable || (b.Found() && q.via >= 0 && producer.Set != nil && !producer.Set.Bool(models.ProducerSection, "confirms")) {
		// The publisher does not wait for the queue, only for its connection and its declarations.
		if conn.Declaring {
			return cmp.Or(c.deadConnection(producer, conn), ruleDeclareFirst.Because(b, producer.Host))
		}
		return cmp.Or(c.deadConnection(producer, conn), c.notConnected(producer, conn), b)
	}
	if b.Found() {
		b = c.outlastsFailover(producer, conn, b).Besides(severed(producer, conn))
		if dead := c.deadConnection(producer, conn); dead.Kind == blocker.DeadConnection && b.Kind == blocker.NoMajority {
			b = b.Besides(dead)
		}
		if q.via >= 0 {
			b = b.Besides(c.alarm(q.via))
		}
		return b
	}
	if b := producer.TooLarge(0, c.nodes[q.via].set, models.Broker, "max_message_size"); b.Found() {
		return ruleTooLarge.Because(b)
	}
	if b := blocker.First(c.deadConnection(producer, conn), c.alarm(q.via), q.unreachable(producer), q.aheadOfLeader(producer), q.full()); b.Found() {
		return b
	}
	return q.slowPublish(producer, conn)
}

// lostExchange says that the non-durable exchange to which a producer publishes no longer exists.
func (q *located) lostExchange(producer blocker.Client) blocker.Cause {
	if q.via < 0 || producer.Set == nil {
		return blocker.Cause{}
	}
	name := producer.Set.Str(models.ProducerSection, "exchange")
	if name == "" || q.nodes[q.via].serving().HasExchange(name) {
		return blocker.Cause{}
	}
	if !slices.ContainsFunc(q.exchanges(), func(x tables.Exchange) bool { return x.Name == name && !x.Durable }) {
		return blocker.Cause{}
	}
	return ruleExchangeGone.At(nil, name)
}

// slowPublish returns what delays the messages or the confirms of a producer whose queue accepts them.
func (q *located) slowPublish(producer blocker.Client, conn client.Connection) (b blocker.Cause) {
	b = cmp.Or(q.heldConfirms(), q.unconfirmed())
	if !b.Found() || q.slow(producer, conn).Has(blocker.Stalled) {
		b = cmp.Or(q.slow(producer, conn), q.notConnected(producer, conn))
	}
	if setup := q.notConnected(producer, conn); b.OnlyDelays() && setup.Found() && !conn.Declaring { // it has no message under way yet
		b = setup
	}
	if b.OnlyDelays() && b.Setting == "" && producer.Set != nil && producer.Set.Bool(models.ProducerSection, "tx") {
		b = ruleTransactionCommit.Because(b)
	}
	if !b.Found() && q.view.Mirrored {
		b = q.silentPeer()
	}
	b = b.Besides(severed(producer, conn))
	if split, _ := q.secondMaster(); !b.Found() && split.Found() && producer.InFlightLimit > 0 {
		return ruleConfirmsBeforeSplit.At(q.w.HostNamed(split.Host), producer.Host).
			Set(q.nodes[q.via].set, models.Broker, "cluster_partition_handling")
	}
	return b
}

// up reports whether the node's application runs and responds.
func (s *server) up() bool { return s.serving() != nil && !s.svc.Paused() }

// down returns why the application on node i does not serve.
func (c *Cluster) down(i int) blocker.Cause {
	s := c.nodes[i]
	if b := blocker.Down(s.svc); b.Found() {
		return b
	}
	n := s.program()
	switch n.Halt() {
	case node.Booting:
		return blocker.Starting(s.host)
	case node.ShuttingDown:
		return blocker.Stopping(s.host)
	case node.StoppedByOperator:
		return ruleApplicationStopped.At(s.host, s.host)
	case node.Autohealing:
		return ruleAutoheal.At(s.host, s.host).Set(s.set, models.Broker, "cluster_partition_handling")
	case node.PausedByPartition, node.PausedByPartialPartition:
		b := rulePauseMinority.At(s.host, s.host)
		if n.Halt() == node.PausedByPartialPartition {
			b = rulePausePartialPartition.At(s.host, s.host)
		} else if s.view.Rules.Partition == node.PauseIfAllDown {
			b = rulePauseIfAllDown.At(s.host, s.host, blocker.Named(c.names(s.view.Rules.Preferred)...))
		}
		return b.Set(s.set, models.Broker, "cluster_partition_handling")
	case node.AwaitsTables:
		if s.view.Rules.Khepri && n.ReachesMajority() {
			return cmp.Or(blocker.Disk(s.host), blocker.Starting(s.host))
		}
		if s.view.Rules.Khepri {
			return ruleKhepriMajority.At(s.host, s.host)
		}
		if awaited := n.AwaitedNodes(); len(awaited) > 0 {
			return ruleMnesiaTables.At(s.host, s.host, blocker.Named(c.names(awaited)...))
		}
		return blocker.Starting(s.host)
	}
	return blocker.Cause{}
}

// drained says that a running node is in maintenance mode, in which it has no clients and no members of quorum queues.
func (c *Cluster) drained(i int) blocker.Cause {
	if s := c.nodes[i]; s.up() && s.serving().Drained() {
		return ruleMaintenanceMode.At(s.host, s.host)
	}
	return blocker.Cause{}
}

func (c *Cluster) names(nodes []int) (out []string) {
	for _, i := range nodes {
		out = append(out, c.nodes[i].host.Name)
	}
	return out
}

// located is a queue with a working leader, as one client reaches it.
type located struct {
	*Cluster
	view node.View
	// via is the node that the client is connected to, and leader the one with the queue's master, leader or writer.
	via, leader int
}

// locate returns the queue of that name, or why it does not work.
func (c *Cluster) locate(name string, conn client.Connection) (located, blocker.Cause) {
	q := located{Cluster: c, via: slices.Index(c.servers, conn.Node)}
	if q.via < 0 || !c.nodes[q.via].up() || !conn.Open {
		q.via = c.witness()
		if q.via < 0 {
			return q, c.allDown(name)
		}
	}
	var exists bool
	q.view, exists = c.nodes[q.via].serving().View(name)
	if !exists {
		if name == Unrouted {
			return q, blocker.NoBinding.At(nil)
		}
		return q, ruleQueueDeleted.At(nil)
	}
	q.leader = q.view.Home
	var b blocker.Cause
	if q.view.Quorum || q.view.Stream {
		b = q.findLeader()
	} else {
		b = q.findMaster()
	}
	if s := c.nodes[q.leader]; !b.Found() && s.serving().QueueFrozen(name) {
		b = ruleQueuePaused.At(s.host, s.host)
	}
	return q, b
}

// witness returns the running node that reaches the most others, or -1.
func (c *Cluster) witness() int {
	best, most := -1, 0
	for i, s := range c.nodes {
		n := 0
		for j := range c.nodes {
			if s.up() && c.connected(i, j) {
				n++
			}
		}
		if n > most {
			best, most = i, n
		}
	}
	return best
}

// connected reports whether node j serves and can exchange packets with node i.
func (c *Cluster) connected(i, j int) bool {
	return c.nodes[j].up() && blocker.Reachable(c.nodes[i].host, c.nodes[j].host, links)
}

// allDown returns why no node serves: the state of one that waits for others, or else that of the queue's home.
func (c *Cluster) allDown(name string) blocker.Cause {
	if i := c.onlyHost(name); i >= 0 && slices.ContainsFunc(c.nodes, func(s *server) bool { return s != c.nodes[i] && s.svc.Running() }) {
		if b := c.down(i); b.Kind == blocker.ServerDown { // the other nodes are of no use without it
			return unreplicated(b)
		}
	}
	for i := range c.nodes {
		if b := c.down(i); b.Kind == blocker.AwaitingTables || b.Kind == blocker.MinorityPaused {
			return b
		}
	}
	home := 0
	if q := c.queueNamed(name); q != nil {
		home = q.home
	}
	if len(c.nodes) == 1 {
		return ruleOnlyNode.Because(c.down(home))
	}
	for i := range c.nodes { // a node that is on its way back matters more than those that are not
		if b := c.down((home + i) % len(c.nodes)); b.Kind != blocker.ServerDown {
			return ruleNoNodeLeft.Because(b)
		}
	}
	return ruleAllNodesDown.At(c.nodes[home].host, len(c.nodes))
}

// onlyHost returns the node of a durable classic queue that never had mirrors, as of its last confirm, or -1.
func (c *Cluster) onlyHost(name string) int {
	q := c.queueNamed(name)
	if q == nil || len(q.acks) == 0 || c.mirrors(name) {
		return -1
	}
	if as := c.declaredAs(q); !as.Durable || as.Args.Replicated() {
		return -1
	}
	return q.acks[len(q.acks)-1].Server
}

// alarm returns the resource alarm for which a node blocks publishers.
func (c *Cluster) alarm(via int) blocker.Cause {
	i, memory := c.nodes[via].serving().Alarm()
	if i < 0 {
		return blocker.Cause{}
	}
	s := c.nodes[i]
	if c.undetectedBy(via, i) && !s.alarmed() {
		return ruleStaleAlarm.At(s.host, c.nodes[via].host, s.host).Set(c.nodes[via].set, models.Broker, "net_ticktime")
	}
	if !memory {
		b := ruleDiskAlarm.At(s.host, s.host).Set(s.set, models.Broker, "disk_free_limit")
		return c.withDiskUse(b, s)
	}
	b := ruleMemoryAlarm.At(s.host, s.host).Set(s.set, models.Broker, "vm_memory_high_watermark")
	if s.serving() != nil && s.serving().AlarmedWhenIdle() {
		return ruleWatermarkTooLow.Because(b)
	}
	if s.serving() != nil {
		return c.backlog(b, s.serving().LargestQueue())
	}
	return b
}

// alarmed reports whether the node runs and knows of a resource alarm.
func (s *server) alarmed() bool {
	if s.serving() == nil {
		return false
	}
	i, _ := s.serving().Alarm()
	return i >= 0
}

// full says that the queue rejects messages at its length limit.
func (q *located) full() blocker.Cause {
	s := q.nodes[q.leader]
	state, _ := s.serving().Queue(q.view.Name)
	if !state.Full {
		return blocker.Cause{}
	}
	b := ruleLengthLimit.At(s.host)
	if q.view.Quorum {
		b = ruleQuorumLengthLimit.At(s.host)
	}
	if state.DeadLetters > state.Ready {
		b = ruleFullOfDeadLetters.At(s.host)
	} else if state.Consumers == 0 && !q.polled(q.view.Name) {
		b = ruleFullWithoutConsumer.Because(b)
	}
	length, limited := state.Limits.MaxLength.Get()
	if bytes, sized := state.Limits.MaxBytes.Get(); !limited || (sized && int64(state.Ready+state.DeadLetters+1)*10 < length*8) {
		return q.byLimit(b, "max-length-bytes", bytes)
	}
	return q.byLimit(b, "max-length", length)
}

// byLimit names the argument or the policy key from which the queue has a limit.
func (q *located) byLimit(b blocker.Cause, name string, limit int64) blocker.Cause {
	b.Setting = "queue.x-" + name
	if own := q.queueNamed(q.view.Name); own != nil && own.as == nil &&
		q.cfg.Set.ForStream(&q.cfg.Streams[own.stream]).Int(models.Queue, "x-"+name) != limit {
		b.Setting = "policy." + name
	}
	b.Value = strconv.FormatInt(limit, 10)
	return b
}

// unconfirmed returns the replica that confirms wait for: any mirror, or one without which a majority is too slow.
func (q *located) unconfirmed() blocker.Cause {
	var impaired []blocker.Cause
	leader := q.nodes[q.leader]
	members := append([]int{q.view.Home}, q.view.Mirrors...)
	slices.Sort(members) // queues on the same nodes get the same cause
	if !q.view.Quorum && !q.view.Stream {
		return q.awaitedMirror(members)
	}
	healthy := 1
	for _, i := range members {
		s := q.nodes[i]
		if i == q.leader {
			continue
		}
		b := cmp.Or(q.down(i), blocker.Severest(blocker.Link(leader.host, s.host, links), blocker.Strain(s.host)))

		if !b.Found() && q.view.Quorum {
			b = cmp.Or(q.drained(i), q.behind(s))
		} else if !b.Found() && !leader.serving().Feeds(q.view.Name, i) {
			b = ruleStreamReplicaReconnecting.At(s.host, s.host)
		}
		impaired = append(impaired, b)
		if !b.Found() {
			healthy++
		}
	}
	if disk := blocker.Disk(leader.host); disk.Kind == blocker.DiskSlow && healthy < len(members) { // it matters once a follower is missing
		impaired, healthy = append(impaired, disk), healthy-1
	}
	if 2*healthy > len(members) {
		return blocker.Cause{}
	}
	return ruleMajorityConfirms.Because(blocker.Together(impaired))
}

// awaitedMirror returns the trouble of the mirrors that the confirms of a classic queue wait for.
func (q *located) awaitedMirror(members []int) blocker.Cause {
	var impaired []blocker.Cause
	leader := q.nodes[q.leader]
	silent := func(i int) bool {
		return i != q.leader && (q.undetected(i) || !blocker.Reachable(leader.host, q.nodes[i].host, links))
	}
	for _, i := range members {
		s := q.nodes[i]
		if i == q.leader {
			continue
		}
		b := cmp.Or(q.down(i), blocker.Severest(blocker.Link(leader.host, s.host, links), blocker.Strain(s.host)))
		switch {
		case silent(i):
			if all := slices.DeleteFunc(slices.Clone(members), func(j int) bool { return !silent(j) }); len(all) > 1 {
				return q.netTick(ruleSilentMirrors.At(s.host, blocker.Named(q.names(all)...)))
			}
			return q.netTick(ruleSilentMirror.At(s.host, s.host))
		case !b.Found() && s.serving().QueuePaused(q.view.Name):
			b = ruleQueuePaused.At(s.host, s.host)
		case !b.Found() && (!s.serving().HasQueue(q.view.Name) || s.serving().QueueFrozen(q.view.Name)):
			b = ruleMirrorStarting.At(s.host, s.host)
		}
		impaired = append(impaired, cmp.Or(b, blocker.Link(q.nodes[q.via].host, s.host, links)))
	}

	return blocker.Severest(ruleEveryMirror.Because(blocker.Worst(impaired...)), q.ring())
}

// ring returns what impairs a link on which one mirror passes messages on to the next.
func (q *located) ring() (b blocker.Cause) {
	for k, i := range q.view.Ring {
		if next := q.view.Ring[(k+1)%len(q.view.Ring)]; i != q.leader && next != q.leader {
			b = blocker.Severest(b, blocker.Link(q.nodes[min(i, next)].host, q.nodes[max(i, next)].host, links))
		}
	}
	return ruleMirrorRing.Because(b)
}

// behind says that a running member of a quorum queue lacks entries that are committed, so it cannot acknowledge new ones.
func (q *located) behind(s *server) blocker.Cause {
	own, _ := s.serving().Ra(q.view.Name)
	if leader, _ := q.nodes[q.leader].serving().Ra(q.view.Name); !own.Diverged && own.Last >= leader.Commit {
		return blocker.Cause{}
	}
	return ruleMemberBehind.At(s.host, s.host)
}

// impairedMember reports whether a follower of the queue is down, cut off or slow.
func (q *located) impairedMember() bool {
	return slices.ContainsFunc(append([]int{q.view.Home}, q.view.Mirrors...), func(i int) bool {
		return i != q.leader && cmp.Or(q.down(i), blocker.Link(q.nodes[q.leader].host, q.nodes[i].host, links), blocker.Strain(q.nodes[i].host)).Found()
	})
}

// path returns what impairs the hosts and links between a client and the queue's leader.
func (q *located) path(cl blocker.Client, conn client.Connection) blocker.Cause {
	via, leader := q.nodes[q.via].host, q.nodes[q.leader].host
	consumes := blocker.Library[client.Consumer](cl) != nil
	way := blocker.Link(via, leader, links)
	if conn.Open {
		var relay blocker.Cause
		if via != leader && (!blocker.Disk(via).Found() || !conn.Ready || (consumes && q.view.Stream)) { // relaying needs no disk
			relay = blocker.Strain(via)
		}
		way = blocker.Severest(way, blocker.Link(cl.Host, via, sim.PortClient), relay, blocker.Strain(cl.Host))
	}
	transient := !q.view.Quorum && !q.view.Stream && (!q.view.Durable || (cl.Set != nil && cl.Set.Int(models.ProducerSection, "delivery_mode") == 1))
	switch host := blocker.Strain(leader); {
	case host.Kind != blocker.DiskSlow:
		return blocker.Severest(host, way)
	case consumes && q.view.Quorum && len(q.view.Mirrors) > 1 && !q.impairedMember(): // the followers are a majority without that disk
		return way
	case transient:
		return blocker.Severest(way, host)
	default:
		return blocker.Both(host, way)
	}
}

// slow returns what delays messages between a client and the queue's leader.
func (q *located) slow(cl blocker.Client, conn client.Connection) blocker.Cause {
	via, b := q.nodes[q.via], cmp.Or(q.path(cl, conn), q.blockedChannel(cl))
	p := via.serving().Clients().Pipeline(cl.Host, q.view.Name)
	if i := p.Leader; !b.Found() && i >= 0 && i != q.leader {
		return ruleChannelStaleLeader.At(via.host, cl.Host, q.nodes[i].host)
	}
	if !b.Found() && p.Oldest != nil && p.Quiet > sim.Second {
		return ruleChannelResend.At(via.host, cl.Host)
	}
	if !b.Found() && conn.Open && !conn.Ready { // declaring and subscribing are calls to other nodes
		return q.silentPeer()
	}
	return b
}

// blockedChannel returns the call that a client's channel waits in. A producer has one channel for all its queues.
func (q *located) blockedChannel(cl blocker.Client) blocker.Cause {
	for _, call := range q.nodes[q.via].serving().Clients().Blocked(cl.Host) {
		switch peer := q.nodes[call.Node].host; {
		case call.Queue != q.view.Name && blocker.Library[client.Producer](cl) == nil:
		case call.Dialling:
			return ruleChannelAwaitsSetup.At(peer, cl.Host, peer)
		default:
			return q.netTick(ruleChannelAwaitsMember.At(peer, cl.Host, call.Queue, peer))
		}
	}
	return blocker.Cause{}
}

// vhostDown says whether classic queues have ended on a node that runs.
func (c *Cluster) vhostDown() bool {
	return slices.ContainsFunc(c.nodes, func(s *server) bool { return s.serving() != nil && s.serving().VhostDown() })
}

// givenUp says whether some node starts a queue's process no more.
func (c *Cluster) givenUp(q *queue) bool {
	return slices.ContainsFunc(c.nodes, func(s *server) bool {
		n := s.serving()
		return n != nil && n.GivenUp(q.name)
	})
}
