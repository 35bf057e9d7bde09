package rabbitmq

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/client"
	"github.com/mqsim/mqsim/models/rabbitmq/node"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blockers of publishers, of nodes, and of queues that have a working leader.

var _ blocker.Finder = (*Cluster)(nil)

// links is the class of the connections between nodes.
const links = sim.PortReplication

// WriteBlocker returns what keeps a producer from publishing to a queue.
func (c *Cluster) WriteBlocker(name string, producer blocker.Client) blocker.Blocker {
	conn := c.outsideConnection(producer)
	if lib := blocker.Library[client.Producer](producer); lib != nil {
		conn = lib.Connection()
	}
	q, b := c.locate(name, conn)
	if b.Kind == blocker.Unroutable || b.Found() && q.via >= 0 && producer.Set != nil && !producer.Set.Bool(models.ProducerSection, "confirms") {
		// The publisher does not wait for the queue, only for its connection and its declarations.
		if conn.Declaring {
			return cmp.Or(c.deadConnection(producer, conn), b.Within("%s; %s publishes only after it has declared the queue", producer.Host.Name))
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
		return b.Within("%s, so the node closes the channel with PRECONDITION_FAILED")
	}
	if b := blocker.First(c.deadConnection(producer, conn), c.alarm(q.via), q.unreachable(producer), q.aheadOfLeader(producer), q.full()); b.Found() {
		return b
	}
	if b = q.unconfirmed(); !b.Found() || q.slow(producer, conn).Stalled {
		b = cmp.Or(q.slow(producer, conn), c.notConnected(producer, conn))
	}
	if setup := c.notConnected(producer, conn); b.OnlyDelays() && setup.Found() && !conn.Declaring { // it has no message under way yet
		b = setup
	}
	if b.OnlyDelays() && b.Setting == "" && producer.Set != nil && producer.Set.Bool(models.ProducerSection, "tx") {
		b = b.Within("%s, and each message waits for the commit of the previous one")
	}
	if !b.Found() && q.view.Mirrored {
		b = q.silentPeer()
	}
	b = b.Besides(severed(producer, conn))
	if split, _ := q.secondMaster(); !b.Found() && split.Found() && producer.InFlightLimit > 0 {
		split.Text = i18n.Textf("the queue has two masters since its nodes lost contact (split brain), and %s still waits for confirms from before that",
			producer.Host.Name)
		return split
	}
	return b
}

// up reports whether the node's application runs and responds.
func (s *server) up() bool { return s.serving() != nil && !s.svc.Paused() }

// down returns why the application on node i does not serve.
func (c *Cluster) down(i int) blocker.Blocker {
	s := c.nodes[i]
	if b := blocker.Down(s.svc); b.Found() {
		return b
	}
	name, n := s.host.Name, s.program()
	switch n.Halt() {
	case node.Booting:
		return blocker.Starting(s.host)
	case node.ShuttingDown:
		return blocker.Stopping(s.host)
	case node.StoppedByOperator:
		return blocker.New(blocker.ServerDown, s.host, "the RabbitMQ application on %s is stopped", name)
	case node.Autohealing:
		return blocker.New(blocker.MinorityPaused, s.host, "autoheal is restarting %s", name).Set(s.set, models.Broker, "cluster_partition_handling")
	case node.PausedByPartition, node.PausedByPartialPartition:
		b := blocker.New(blocker.MinorityPaused, s.host, "%s has paused itself because it can reach too few other nodes", name)
		if n.Halt() == node.PausedByPartialPartition {
			b.Text = i18n.Textf("%s has paused itself after a partial partition, until it can reach all nodes again", name)
		} else if s.view.Rules.Partition == node.PauseIfAllDown {
			b.Text = i18n.Textf("%s has paused itself because it cannot reach %s", name, i18n.Names(c.names(s.view.Rules.Preferred)))
		}
		return b.Set(s.set, models.Broker, "cluster_partition_handling").Cite("partitions.md")
	case node.AwaitsTables:
		if s.view.Rules.Khepri && n.ReachesMajority() {
			return cmp.Or(blocker.Disk(s.host).Within("%s and delays the start of that node"), blocker.Starting(s.host))
		}
		if s.view.Rules.Khepri {
			return blocker.New(blocker.AwaitingTables, s.host, "%s cannot start until a majority of the Khepri nodes is available", name).Cite("clustering.md")
		}
		if awaited := n.AwaitedNodes(); len(awaited) > 0 {
			return blocker.New(blocker.AwaitingTables, s.host,
				"%s cannot start from its own Mnesia tables, because it last saw %s running; it waits for a peer with current tables, normally the node that stopped last",
				name, i18n.Names(c.names(awaited))).Cite("clustering.md")
		}
		return blocker.Starting(s.host)
	}
	return blocker.Blocker{}
}

// drained says that a running node is in maintenance mode, in which it has no clients and no members of quorum queues.
func (c *Cluster) drained(i int) blocker.Blocker {
	if s := c.nodes[i]; s.up() && s.serving().Drained() {
		return blocker.New(blocker.ServerStopping, s.host, "%s is in maintenance mode", s.host.Name)
	}
	return blocker.Blocker{}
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
func (c *Cluster) locate(name string, conn client.Connection) (located, blocker.Blocker) {
	q := located{Cluster: c, via: slices.Index(c.servers, conn.Node)}
	if q.via < 0 || !c.nodes[q.via].up() || !conn.Open {
		if q.via = c.witness(); q.via < 0 {
			return q, c.allDown(name)
		}
	}
	var exists bool
	if q.view, exists = c.nodes[q.via].serving().View(name); !exists {
		if name == Unrouted {
			return q, blocker.New(blocker.Unroutable, nil, "no binding routes the messages to a queue")
		}
		return q, blocker.New(blocker.Unroutable, nil, "the queue no longer exists and has not been declared again")
	}
	q.leader = q.view.Home
	var b blocker.Blocker
	if q.view.Quorum || q.view.Stream {
		b = q.findLeader()
	} else {
		b = q.findMaster()
	}
	if s := c.nodes[q.leader]; !b.Found() && s.serving().QueueFrozen(name) {
		b = blocker.New(blocker.QueueDown, s.host, "the queue's process on %s is blocked, waiting for another node", s.host.Name)
		if s.serving().QueuePaused(name) {
			b = blocker.New(blocker.QueueDown, s.host, "the queue's process on %s is paused", s.host.Name)
		}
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
func (c *Cluster) allDown(name string) blocker.Blocker {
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
		return c.down(home).Within("%s, and it is the only node")
	}
	for i := range c.nodes { // a node that is on its way back matters more than those that are not
		if b := c.down((home + i) % len(c.nodes)); b.Kind != blocker.ServerDown {
			return b.Within("%s, and no other node is available")
		}
	}
	return blocker.New(blocker.ServerDown, c.nodes[home].host, "all %d nodes are down", len(c.nodes))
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
func (c *Cluster) alarm(via int) blocker.Blocker {
	i, memory := c.nodes[via].serving().Alarm()
	if i < 0 {
		return blocker.Blocker{}
	}
	s := c.nodes[i]
	if c.undetectedBy(via, i) && !s.alarmed() {
		return blocker.New(blocker.Undetected, s.host,
			"%s keeps blocking publishers for the earlier alarm of the unresponsive %s, until it hears from that node or marks it as down",
			c.nodes[via].host.Name, s.host.Name).Set(c.nodes[via].set, models.Broker, "net_ticktime")
	}
	if !memory {
		b := blocker.New(blocker.DiskAlarm, s.host, "a disk alarm on %s blocks all publishers", s.host.Name).
			Set(s.set, models.Broker, "disk_free_limit").Cite("alarms.md, rabbit_alarm.erl")
		return c.withDiskUse(b, s)
	}
	b := blocker.New(blocker.MemoryAlarm, s.host, "a memory alarm on %s blocks all publishers", s.host.Name).
		Set(s.set, models.Broker, "vm_memory_high_watermark").Cite("alarms.md, rabbit_alarm.erl")
	if s.serving() != nil && s.serving().AlarmedWhenIdle() {
		return b.Within("%s; the watermark is below what an idle node uses, so consuming cannot clear the alarm")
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

// fullTarget returns the queue that this one's dead-letter routing key names, if that rejects messages; otherwise "".
func (q *located) fullTarget() string {
	own := q.queueNamed(q.view.Name)
	if own == nil {
		return ""
	}
	set := q.cfg.Set.ForStream(&q.cfg.Streams[own.stream])
	if set.Str(models.Queue, "x-dead-letter-exchange")+set.Str(models.Policy, "dead-letter-exchange") != "" {
		return "" // only the default exchange routes by the name of a queue
	}
	name := set.Str(models.Queue, "x-dead-letter-routing-key")
	if target, b := q.locate(name, client.Connection{}); !b.Found() {
		if state, _ := q.nodes[target.leader].serving().Queue(name); state.Full {
			return name
		}
	}
	return ""
}

// full says that the queue rejects messages at its length limit.
func (q *located) full() blocker.Blocker {
	s := q.nodes[q.leader]
	state, _ := s.serving().Queue(q.view.Name)
	if !state.Full {
		return blocker.Blocker{}
	}
	b := blocker.New(blocker.QueueFull, s.host, "the queue is at its length limit and rejects new messages").Cite("maxlength.md")
	if q.view.Quorum {
		b.Text = i18n.T("the queue has reached its length limit and rejects new messages until it has shrunk to 80% of it")
	}
	if state.DeadLetters > state.Ready {
		b = b.Within("%s; it is full of dead letters that their target queue has not confirmed, which it forwards again only every 3 minutes")
		if target := q.fullTarget(); target != "" {
			b = b.Within("%s; that target, %s, is at its own length limit", target)
		}
	} else if state.Consumers == 0 && !q.polled(q.view.Name) {
		b = b.Within("%s, and it has no consumer")
	}
	length, limited := state.Limits.MaxLength.Get()
	if bytes, sized := state.Limits.MaxBytes.Get(); !limited || sized && int64(state.Ready+state.DeadLetters+1)*10 < length*8 {
		return q.byLimit(b, "max-length-bytes", bytes)
	}
	return q.byLimit(b, "max-length", length)
}

// byLimit names the argument or the policy key from which the queue has a limit.
func (q *located) byLimit(b blocker.Blocker, name string, limit int64) blocker.Blocker {
	b.Setting = "queue.x-" + name
	if own := q.queueNamed(q.view.Name); own != nil && own.as == nil &&
		q.cfg.Set.ForStream(&q.cfg.Streams[own.stream]).Int(models.Queue, "x-"+name) != limit {
		b.Setting = "policy." + name
	}
	b.Value = strconv.FormatInt(limit, 10)
	return b
}

// unconfirmed returns the replica that confirms wait for: any mirror, or one without which a majority is too slow.
func (q *located) unconfirmed() blocker.Blocker {
	var impaired []blocker.Blocker
	leader := q.nodes[q.leader]
	members := append([]int{q.view.Home}, q.view.Mirrors...)
	slices.Sort(members) // queues on the same nodes get the same cause
	healthy := 1
	silent := func(i int) bool {
		return i != q.leader && (q.undetected(i) || !blocker.Reachable(leader.host, q.nodes[i].host, links))
	}
	for _, i := range members {
		s := q.nodes[i]
		if i == q.leader {
			continue
		}
		b := cmp.Or(q.down(i), blocker.Severest(blocker.Link(leader.host, s.host, links), blocker.Strain(s.host)))
		if q.view.Quorum || q.view.Stream {
			if !b.Found() && q.view.Quorum {
				b = cmp.Or(q.drained(i), q.behind(s))
			} else if !b.Found() && !leader.serving().Feeds(q.view.Name, i) {
				b = blocker.New(blocker.SlowReplica, s.host, "the stream's replica on %s has not reconnected to the leader yet", s.host.Name)
			}
			if impaired = append(impaired, b); !b.Found() {
				healthy++
			}
			continue
		}
		switch {
		case silent(i):
			if all := slices.DeleteFunc(slices.Clone(members), func(j int) bool { return !silent(j) }); len(all) > 1 || !blocker.Reachable(leader.host, s.host, links) {
				return q.netTick(blocker.Blocker{Kind: blocker.FailedReplica, Host: s.host.Name, Text: i18n.Pluralf(len(all),
					"confirms wait for the unreachable mirror on %s until that node responds or is marked as down",
					"confirms wait for the unreachable mirrors on %s until those nodes respond or are marked as down", i18n.Names(q.names(all)))})
			}
			return q.netTick(blocker.New(blocker.FailedReplica, s.host,
				"confirms wait for the unresponsive mirror on %s until that node responds or is marked as down", s.host.Name))
		case !b.Found() && s.serving().QueuePaused(q.view.Name):
			b = blocker.New(blocker.QueueDown, s.host, "the queue's process on %s is paused", s.host.Name)
		case !b.Found() && (!s.serving().HasQueue(q.view.Name) || s.serving().QueueFrozen(q.view.Name)):
			b = blocker.New(blocker.SlowReplica, s.host, "the new mirror on %s is still starting", s.host.Name)
		}
		impaired = append(impaired, cmp.Or(b, blocker.Link(q.nodes[q.via].host, s.host, links)))
	}
	if !q.view.Quorum && !q.view.Stream {
		return blocker.Severest(blocker.Worst(impaired...).Within("%s, and confirms wait for every mirror").Cite("confirms.md"), q.ring())
	}
	if disk := blocker.Disk(leader.host); disk.Kind == blocker.DiskSlow && healthy < len(members) { // it matters once a follower is missing
		impaired, healthy = append(impaired, disk), healthy-1
	}
	if 2*healthy > len(members) {
		return blocker.Blocker{}
	}
	return blocker.Together(impaired).Within("%s, and the leader needs a majority to acknowledge each message")
}

// ring returns what impairs a link on which one mirror passes messages on to the next.
func (q *located) ring() (b blocker.Blocker) {
	for k, i := range q.view.Ring {
		if next := q.view.Ring[(k+1)%len(q.view.Ring)]; i != q.leader && next != q.leader {
			b = blocker.Severest(b, blocker.Link(q.nodes[min(i, next)].host, q.nodes[max(i, next)].host, links))
		}
	}
	return b.Within("%s, and each message has to pass from mirror to mirror before it is confirmed")
}

// behind says that a running member of a quorum queue lacks entries that are committed, so it cannot acknowledge new ones.
func (q *located) behind(s *server) blocker.Blocker {
	own, _ := s.serving().Ra(q.view.Name)
	if own.Diverged {
		return blocker.New(blocker.SlowReplica, s.host, "%s cannot follow the leader, whose log lacks entries that %[1]s has applied", s.host.Name)
	}
	if leader, _ := q.nodes[q.leader].serving().Ra(q.view.Name); own.Last >= leader.Commit {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.SlowReplica, s.host, "%s has not caught up with the leader's log yet", s.host.Name)
}

// impairedMember reports whether a follower of the queue is down, cut off or slow.
func (q *located) impairedMember() bool {
	return slices.ContainsFunc(append([]int{q.view.Home}, q.view.Mirrors...), func(i int) bool {
		return i != q.leader && cmp.Or(q.down(i), blocker.Link(q.nodes[q.leader].host, q.nodes[i].host, links), blocker.Strain(q.nodes[i].host)).Found()
	})
}

// path returns what impairs the hosts and links between a client and the queue's leader.
func (q *located) path(cl blocker.Client, conn client.Connection) blocker.Blocker {
	via, leader := q.nodes[q.via].host, q.nodes[q.leader].host
	consumes := blocker.Library[client.Consumer](cl) != nil
	way := blocker.Link(via, leader, links)
	if conn.Open {
		var relay blocker.Blocker
		if via != leader && (!blocker.Disk(via).Found() || !conn.Ready || consumes && q.view.Stream) { // relaying needs no disk
			relay = blocker.Strain(via)
		}
		way = blocker.Severest(way, blocker.Link(cl.Host, via, sim.PortClient), relay, blocker.Strain(cl.Host))
	}
	transient := !q.view.Quorum && !q.view.Stream && (!q.view.Durable || cl.Set != nil && cl.Set.Int(models.ProducerSection, "delivery_mode") == 1)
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
func (q *located) slow(cl blocker.Client, conn client.Connection) blocker.Blocker {
	via, b := q.nodes[q.via], q.path(cl, conn)
	p := via.serving().Clients().Pipeline(cl.Host, q.view.Name)
	if i := p.Leader; !b.Found() && i >= 0 && i != q.leader {
		return blocker.New(blocker.StaleRoute, via.host,
			"the channel of %s still sends to %s, which is not the leader, and looks for the leader only after 10 s without a response",
			cl.Host.Name, q.nodes[i].host.Name).Cite("rabbit_fifo_client.erl")
	}
	if !b.Found() && p.Oldest != nil && p.Quiet > sim.Second {
		return blocker.New(blocker.StaleRoute, via.host,
			"the channel of %s has no response from the leader to its pending commands, and resends them only after a timeout or a leader change",
			cl.Host.Name).Cite("rabbit_fifo_client.erl")
	}
	if !b.Found() && conn.Open && !conn.Ready { // declaring and subscribing are calls to other nodes
		return q.silentPeer().Within("%[2]s cannot finish declaring or subscribing: %[1]s", cl.Host.Name)
	}
	return b
}

// Lacks returns the blocker of a queue's publishers, or of its consumers.
//
// Deprecated: results name blockers in the Reasons of their incidents.
func (c *Cluster) Lacks(part, reader string) models.Lack {
	return blocker.Lack(c, c.servers[0], part, reader)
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
