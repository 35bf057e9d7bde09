package rocketmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/sim"
)

// This file finds why the route of a client is out of date.

// nameServer returns the NameServer on a host if it responds to another host, and otherwise nil.
func nameServer(h, from *sim.Host, class sim.PortClass) *namesrv.Server {
	svc := h.Service(namesrv.ServiceName)
	if n, ok := svc.Program().(*namesrv.Server); ok && blocker.Runs(svc) && !blocker.Cut(from, h, class).Found() {
		return n
	}
	return nil
}

// polling returns the state of a client's queries for its route; the zero value if that is unknown.
func polling(cl blocker.Client) client.Polling {
	if lib, ok := cl.Service.Program().(interface{ Polling() client.Polling }); ok {
		return lib.Polling()
	}
	return client.Polling{}
}

// listed returns the NameServers that can give a client its next route, and how many of them list a broker as the
// master of its group. A client stays with one NameServer for as long as that responds.
func (c *Cluster) listed(cl blocker.Client, s *server) (reached []*sim.Host, naming int) {
	hosts := c.namesrv
	if h := polling(cl).Connected; h != nil && nameServer(h, cl.Host, sim.PortMetadata) != nil {
		hosts = []*sim.Host{h}
	}
	for _, h := range hosts {
		if n := nameServer(h, cl.Host, sim.PortMetadata); n != nil {
			reached = append(reached, h)
			if n.Master(c.names[s.group]) == s.host.Name {
				naming++
			}
		}
	}
	return reached, naming
}

// disagreement says that only some NameServers list a master, because it cannot reach the others.
func (c *Cluster) disagreement(m *server) (b blocker.Blocker) {
	listed := false
	for _, h := range c.namesrv {
		svc := h.Service(namesrv.ServiceName)
		switch n, ok := svc.Program().(*namesrv.Server); {
		case !ok || !blocker.Runs(svc):
		case n.Master(c.names[m.group]) == m.host.Name:
			listed = true
		case !b.Found() && blocker.Cut(m.host, h, sim.PortCoordination).Found():
			b = blocker.New(blocker.Partitioned, m.host, "the NameServers disagree: %s is cut off from %s, which does not list it as master", m.host.Name, h.Name)
		}
	}
	if !listed {
		return blocker.Blocker{}
	}
	return b
}

// droppedLink says that a client polls a NameServer over a connection that a load balancer has dropped.
func droppedLink(cl blocker.Client, nameServers []*sim.Host) blocker.Blocker {
	for _, h := range nameServers {
		if cl.Host.IdleTimeout > 0 && cl.Host.Link(h, sim.PortMetadata).Dropped {
			return blocker.Link(cl.Host, h, sim.PortMetadata)
		}
	}
	return blocker.Blocker{}
}

func noNameServer(cl blocker.Client) blocker.Blocker {
	return blocker.New(blocker.StaleRoute, cl.Host, "%s cannot reach any NameServer, so it cannot update its route", cl.Host.Name)
}

// failedRoute says that a client keeps using a failed broker, although others could serve it.
func (c *Cluster) failedRoute(cl blocker.Client, section models.Section, g int, target *sim.Host) blocker.Blocker {
	s := c.brokerNamed(target.Name)
	if s == nil || s.group != g || s.up() {
		return blocker.Blocker{}
	}
	switch reached, naming := c.listed(cl, s); {
	case len(reached) == 0:
		return noNameServer(cl).Within("%s, and keeps using the failed broker %s", target.Name)
	case naming > 0 && s.down().Kind == blocker.ServerStopping:
		return s.down()
	case naming > 0:
		expiry := 120
		if c.mode() == "acting-master" {
			expiry = 10 // brokerNotActiveTimeoutMillis
		}
		return blocker.New(blocker.Undetected, target,
			"the NameServers still list the unresponsive broker %s (for %d s after its last heartbeat), so clients keep using it", target.Name, expiry)
	}
	return nextPoll(blocker.New(blocker.StaleRoute, cl.Host,
		"%s keeps using the failed broker %s until it next polls a NameServer for the route",
		cl.Host.Name, target.Name), cl, section)
}

// staleRoute returns why a client's route leads to target, which may be nil, and not to the master m.
func (c *Cluster) staleRoute(cl blocker.Client, section models.Section, m *server, target *sim.Host) blocker.Blocker {
	name := m.host.Name
	switch reached, naming := c.listed(cl, m); {
	case len(reached) == 0:
		return noNameServer(cl)
	case droppedLink(cl, reached).Found():
		return droppedLink(cl, reached)
	case m.program().Isolated():
		return blocker.New(blocker.ServerStarting, m.host, "%s synchronises with its group before it registers as master", name)
	case naming == 0 && c.disagreement(m).Found():
		return c.disagreement(m).Within("%s; %s gets its route from that NameServer", cl.Host.Name)
	case naming == 0:
		return unregistered(m, reached)
	case slowQueries(cl, reached).Found():
		return slowQueries(cl, reached)
	case target == nil && lacksRoute(cl):
		b := blocker.Path(cl.Host, reached[0], sim.PortMetadata).Within("%[2]s has no route yet and asks for one with each send, while %[1]s", cl.Host.Name)
		return cmp.Or(b, blocker.New(blocker.Reconnecting, cl.Host, "%s has no route yet and waits for a NameServer to respond", cl.Host.Name))
	case target == nil:
		return nextPoll(blocker.New(blocker.StaleRoute, cl.Host,
			"%s does not learn that %s is available until it next polls a NameServer for the route",
			cl.Host.Name, name), cl, section)
	case commitRefreshes(cl):
		return unansweredPoll(blocker.New(blocker.StaleRoute, cl.Host,
			"%s keeps using %s instead of the master %s until an offset commit or a poll refreshes its route", cl.Host.Name, target.Name, name).
			Set(cl.Set, section, "persistConsumerOffsetInterval").Cite("RemoteBrokerOffsetStore.java"), cl)
	}
	return nextPoll(blocker.New(blocker.StaleRoute, cl.Host,
		"%s keeps using %s instead of the master %s until it next polls a NameServer for the route",
		cl.Host.Name, target.Name, name), cl, section)
}

// lacksRoute reports whether a client is a producer without any queue to send to.
func lacksRoute(cl blocker.Client) bool {
	lib := blocker.Library[client.Producer](cl)
	return lib != nil && !lib.Routed()
}

// commitRefreshes reports whether a client is a consumer whose offset commits ask for the route more often than it polls.
func commitRefreshes(cl blocker.Client) bool {
	lib := blocker.Library[client.Consumer](cl)
	return lib != nil && lib.CommitRefreshes() &&
		cl.Set.Time(models.ConsumerSection, "persistConsumerOffsetInterval") < cl.Set.Time(models.ConsumerSection, "pollNameServerInterval")
}

// unregistered returns why some NameServers do not list a master.
func unregistered(m *server, nameServers []*sim.Host) blocker.Blocker {
	if !slices.ContainsFunc(nameServers, func(h *sim.Host) bool { return blocker.Reachable(m.host, h, sim.PortCoordination) }) {
		return blocker.New(blocker.Partitioned, m.host, "a network partition separates %s from the NameServers, so no route lists it", m.host.Name)
	}
	return cmp.Or(blocker.Cut(m.host, nameServers[0], sim.PortCoordination), blocker.New(blocker.StaleRoute, m.host,
		"the master %s has not registered with %s yet", m.host.Name, nameServers[0].Name).Set(m.set, models.Broker, "registerNameServerPeriod"))
}

// nextPoll completes a blocker that lasts until a client's next poll for its route.
func nextPoll(b blocker.Blocker, cl blocker.Client, section models.Section) blocker.Blocker {
	return unansweredPoll(b.Set(cl.Set, section, "pollNameServerInterval").Cite("MQClientInstance.startScheduledTask, updateTopicRouteInfoFromNameServer"), cl)
}

// unansweredPoll corrects the blocker of a stale route if the client's NameServer does not respond.
func unansweredPoll(b blocker.Blocker, cl blocker.Client) blocker.Blocker {
	state := polling(cl)
	silent := state.Unanswered
	if silent != nil && masterChangedSince(cl.Host.W, state.FailedAt-state.Timeout) { // a response would have been out of date by now
		silent = nil
	}
	if h := state.Connected; h != nil && nameServer(h, cl.Host, sim.PortMetadata) == nil {
		if state.Sticks {
			return blocker.New(blocker.DeadConnection, h,
				"%s cannot update its route: it keeps asking the unresponsive %s, because before 4.9.1 a timeout does not close the connection",
				cl.Host.Name, h.Name)
		}
		silent = h
	}
	if silent == nil {
		return b
	}
	return b.Within("%s; a poll that %s leaves unanswered costs a whole interval", silent.Name)
}

// masterChangedSince reports whether a new master has registered with a NameServer after an instant.
func masterChangedSince(w *sim.World, at sim.Time) bool {
	for _, e := range slices.Backward(w.Trace.Events) {
		if e.At <= at || e.Kind == "master-registered" {
			return e.At > at
		}
	}
	return false
}

// slowQueries says that a client's queries for its route time out with each of some NameServers.
func slowQueries(cl blocker.Client, nameServers []*sim.Host) (b blocker.Blocker) {
	timeout := polling(cl).Timeout
	for _, h := range nameServers {
		if timeout == 0 || blocker.Link(cl.Host, h, sim.PortMetadata).RoundTrip < timeout {
			return b
		}
	}
	return blocker.New(blocker.SlowNetwork, cl.Host, "%s gets no current route, because network latency makes its queries to the NameServer exceed their timeout of %s",
		cl.Host.Name, blocker.Duration(timeout))
}
