package rabbitmq

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/client"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blockers of a client's connection.

// outsideConnection is what the network shows of the connection of a client whose library is not simulated.
func (c *Cluster) outsideConnection(cl blocker.Client) client.Connection {
	conn := client.Connection{Nodes: c.servers}
	if cl.Service == nil && !cl.Host.Spec.Server {
		cl.Host.Peers(func(peer *sim.Host) {
			if slices.Contains(c.servers, peer) {
				conn.Node, conn.Open, conn.Ready = peer, true, true
			}
		})
	}
	return conn
}

// deadConnection returns why a client has no working connection, although some node could serve it.
func (c *Cluster) deadConnection(cl blocker.Client, conn client.Connection) blocker.Blocker {
	if conn.Node == nil {
		return blocker.Blocker{}
	}
	s, name := c.nodes[slices.Index(c.servers, conn.Node)], cl.Host.Name
	if conn.Open {
		if !s.svc.Paused() && blocker.Reachable(cl.Host, s.host, sim.PortClient) && !cl.Host.Link(s.host, sim.PortClient).Silent {
			return c.down(slices.Index(c.nodes, s))
		}
		b := blocker.New(blocker.DeadConnection, s.host,
			"%s keeps using its dead connection to %s until that is reset, recovers or has been silent for 1.5 times the heartbeat timeout", name, s.host.Name).
			Set(s.set, models.Broker, "heartbeat").Cite("heartbeats.md")
		if !blocker.Reachable(cl.Host, s.host, sim.PortClient) {
			b.Text = i18n.Textf("a network partition separates %s from %s, and it stays on that connection until the partition heals or the node has been silent for 1.5 times the heartbeat timeout",
				name, s.host.Name)
		} else if s.svc.Paused() {
			b.Text = i18n.Textf("%s stays connected to %s, which is paused, until that node resumes or has been silent for 1.5 times the heartbeat timeout",
				name, s.host.Name)
		}
		if own := strconv.FormatInt(int64(conn.Heartbeat/sim.Second), 10); cl.Service != nil && own != b.Value {
			section := models.ConsumerSection
			if blocker.Library[client.Producer](cl) != nil {
				section = models.ProducerSection
			}
			b = b.Set(cl.Set, section, "heartbeat")
			b.Value = own // the client asked for another timeout than the node proposed
		}
		if b.Value == "0" {
			b.Text = i18n.Textf("%s keeps using its dead connection to %s until that is reset or recovers, because heartbeats are off", name, s.host.Name)
		}
		if len(conn.Nodes) == 1 && len(c.nodes) > 1 {
			b.Text = i18n.Textf("%s; with stay: true, it could not turn to another node anyway", b.Text)
		}
		return b
	}
	var first blocker.Blocker
	for _, h := range conn.Nodes {
		b := cmp.Or(c.refuses(slices.Index(c.servers, h)), blocker.Cut(cl.Host, h, sim.PortClient))
		if !b.Found() {
			return b
		}
		first = cmp.Or(first, b)
	}
	if len(conn.Nodes) == 1 && len(c.nodes) > 1 {
		return first.Within("%s, and %s does not connect to any other node", name)
	}
	if first.Kind == blocker.Partitioned {
		return first.Within("%[2]s cannot reconnect: %[1]s", name)
	}
	if len(conn.Nodes) > 1 && first.Kind == blocker.ServerStopping {
		return first.Within("%s, and no other node accepts a connection from %s", name)
	}
	return first
}

// severed says that a load balancer has dropped the connection that a client uses, whatever the state of the servers.
func severed(cl blocker.Client, conn client.Connection) blocker.Blocker {
	if conn.Open {
		if b := blocker.Link(cl.Host, conn.Node, sim.PortClient); b.Kind == blocker.IdleDropped {
			return b
		}
	}
	return blocker.Blocker{}
}

// outlastsFailover returns the client's dead connection in place of the failover that its queue waits for, unless the
// client's heartbeat will time out first. A faster failover would then make no difference to the client.
func (c *Cluster) outlastsFailover(cl blocker.Client, conn client.Connection, failover blocker.Blocker) blocker.Blocker {
	if failover.Kind != blocker.Undetected && failover.Kind != blocker.Election {
		return failover
	}
	detection := 10 * sim.Second // of Ra's failure detector
	if tick, err := strconv.Atoi(failover.Value); err == nil && failover.Setting == "broker.net_ticktime" {
		detection = sim.Time(tick) * sim.Second
	}
	if dead := c.deadConnection(cl, conn); dead.Kind == blocker.DeadConnection && (conn.Heartbeat == 0 || conn.Heartbeat*3/2 > detection) {
		return dead
	}
	return failover
}

// refuses returns why a node accepts no connections.
func (c *Cluster) refuses(i int) blocker.Blocker {
	s := c.nodes[i]
	switch b := cmp.Or(c.down(i), c.drained(i)); {
	case b.Found():
		return b
	case s.serving().VhostDown():
		return blocker.New(blocker.QueueDown, s.host,
			"the virtual host has stopped on %s because its message store could not write", s.host.Name)
	}
	return blocker.Blocker{}
}

// notConnected says that a client is still setting up a connection.
func (c *Cluster) notConnected(cl blocker.Client, conn client.Connection) blocker.Blocker {
	switch {
	case conn.Ready || cl.Service == nil:
		return blocker.Blocker{}
	case conn.Stopping:
		return blocker.New(blocker.ClientDown, cl.Host, "%s is shutting down and waits for its connection to close", cl.Host.Name)
	case conn.Pause >= sim.Second:
		return blocker.New(blocker.Reconnecting, cl.Host, "%s waits %s before each attempt to reconnect", cl.Host.Name, blocker.Duration(conn.Pause))
	case conn.Open && !blocker.Link(cl.Host, conn.Node, sim.PortClient).OnlyDelays():
		return blocker.New(blocker.Reconnecting, cl.Host, "%s is still opening its channels on %s", cl.Host.Name, conn.Node.Name)
	}
	if n := conn.Node; n != nil && (!n.Up || c.nodes[slices.Index(c.servers, n)].svc.Paused() || !blocker.Reachable(cl.Host, n, sim.PortClient)) {
		return blocker.New(blocker.DeadConnection, n, "%s is stuck in a connection attempt to the unresponsive %s, and tries the next node only when that times out",
			cl.Host.Name, n.Name)
	}
	if conn.Node != nil {
		if b := blocker.Link(cl.Host, conn.Node, sim.PortClient); b.Kind == blocker.SlowNetwork {
			return b.Within("%[2]s is reconnecting, while %[1]s", cl.Host.Name).As(blocker.Reconnecting)
		}
	}
	return blocker.New(blocker.Reconnecting, cl.Host, "%s is reconnecting", cl.Host.Name)
}
