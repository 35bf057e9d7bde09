package kafka

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/client"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blockers in the metadata and connections of producers and consumers.

// allDown reports whether there are brokers on these hosts and none of them runs.
func (c *Cluster) allDown(hosts []*sim.Host) bool {
	return len(hosts) > 0 && !slices.ContainsFunc(hosts, func(h *sim.Host) bool {
		s := c.brokerOn(h)
		return s == nil || !s.down().Found() || s.down().Kind == blocker.ServerStopping // it serves during a controlled shutdown
	})
}

func knowsOnlyDead(cl blocker.Client, section models.Section) blocker.Blocker {
	return blocker.New(blocker.StaleRoute, cl.Host,
		"%s cannot refresh its metadata: every broker that its last metadata lists is down, and it has not returned to bootstrap.servers", cl.Host.Name).
		Set(cl.Set, section, "metadata.recovery.strategy").Cite("KIP-899")
}

// misrouted returns why a client's requests do not reach the leader.
func (c *Cluster) misrouted(cl blocker.Client, section models.Section, r client.Route, leader *server, p *replica.Partition) blocker.Blocker {
	name := cl.Host.Name
	if b := blocker.Cut(cl.Host, leader.host, sim.PortClient); b.Found() {
		if c.awaitsFailover(leader, p) {
			return c.failoverWait(leader)
		}
		return b
	}
	if r.Leader == leader.host {
		return blocker.Blocker{}
	}
	if elected, _ := c.elected(p.TP); elected > 0 && c.brokers[elected-1].host == r.Leader && !c.brokers[elected-1].down().Found() {
		return blocker.New(blocker.Election, r.Leader, "%s has been elected leader, but has not taken over yet", r.Leader.Name)
	}
	relevant := only(r.Silent, func(s client.Silence) bool { return s.BlocksLookup || s.Host == r.Leader && !s.Coordinator })
	if b := silence(cl, section, relevant, r.Leader); b.Found() {
		if b.Setting == "" && r.Leader != nil && !r.Metadata.Wanted { // no timeout ends the wait
			return blocker.New(blocker.StaleRoute, cl.Host,
				"%s keeps trying to connect to the former leader, %s; clients before 2.7 have no timeout for that, so it learns of the new leader only when the attempt ends or its metadata expires",
				name, r.Leader.Name).Set(cl.Set, section, "metadata.max.age.ms").Cite("KIP-601")
		}
		return b
	}
	if c.allDown(r.Known) {
		return knowsOnlyDead(cl, section)
	}
	if b := c.isolated(leader); r.Leader == nil && b.Found() && !c.registered(leader.program().ID()) {
		return b.Within("%s, so the cluster has taken the partition offline and clients find no leader")
	}
	if b := queued(cl, r.Metadata); b.Found() {
		return b.Within("%[2]s does not know the new leader yet: %[1]s", name)
	}
	if r.Leader == nil {
		return backoff(blocker.New(blocker.StaleRoute, cl.Host, "%s has not yet fetched the metadata showing that %s is the leader",
			name, leader.host.Name), cl, section, "retry")
	}
	b := blocker.New(blocker.StaleRoute, cl.Host, "%s has stale metadata: it still sends requests to %s, although %s is now the leader",
		name, r.Leader.Name, leader.host.Name)
	switch old := c.brokerOn(r.Leader); {
	case r.Metadata.Host != nil: // no timer runs
	case r.Metadata.BackingOff && cl.Set.Time(section, "retry.backoff.ms") >= sim.Second: // a shorter one passes between two reconnects
		return backoff(b, cl, section, "retry")
	case !r.Connected && len(r.Silent) == 0:
		return backoff(b, cl, section, "reconnect")
	case old != nil && c.isolated(old).Found() && !r.Retrying:
		return b.Set(cl.Set, section, "metadata.max.age.ms") // the old leader does not know better, so it returns no error
	}
	return b
}

// backoff names the setting that bounds the "retry" or "reconnect" backoff of a client: the maximum if it can grow.
func backoff(b blocker.Blocker, cl blocker.Client, section models.Section, kind string) blocker.Blocker {
	first, most := kind+".backoff.ms", kind+".backoff.max.ms"
	if cl.Set != nil && cl.Set.Has(section, most) && cl.Set.Time(section, most) > cl.Set.Time(section, first) {
		return b.Set(cl.Set, section, most)
	}
	return b.Set(cl.Set, section, first)
}

// queued says that a request waits behind another one, as a broker handles those of a connection one at a time.
// The text has to follow a clause that names the client.
func queued(cl blocker.Client, l client.Lookup) blocker.Blocker {
	switch {
	case l.BehindFetch:
		return blocker.New(blocker.Polling, cl.Host, "its %s request waits behind its pending fetch", l.Request).
			Set(cl.Set, models.ConsumerSection, "fetch.max.wait.ms")
	case l.BehindProduce:
		return blocker.New(blocker.StaleRoute, cl.Host, "its %s request waits behind an unanswered produce request to %s", l.Request, l.Host.Name)
	}
	return blocker.Blocker{}
}

// only returns the silent connections that satisfy a condition.
func only(silent []client.Silence, keep func(client.Silence) bool) []client.Silence {
	return slices.DeleteFunc(slices.Clone(silent), func(s client.Silence) bool { return !keep(s) })
}

func (c *Cluster) brokerOn(h *sim.Host) *server {
	if i := slices.IndexFunc(c.brokers, func(s *server) bool { return s.host == h }); i >= 0 {
		return c.brokers[i]
	}
	return nil
}

// silence says that a client waits for a timeout at a broker that has failed, or at former, which no longer leads.
func silence(cl blocker.Client, section models.Section, silent []client.Silence, former *sim.Host) blocker.Blocker {
	if i := slices.IndexFunc(silent, func(s client.Silence) bool { return s.Host == former }); i >= 0 {
		silent = silent[i : i+1]
	}
	for _, s := range silent {
		dead := cl.Host.Link(s.Host, sim.PortClient).HalfOpen
		failed := dead || !blocker.Runs(s.Host.Services()[0]) || !blocker.Reachable(cl.Host, s.Host, sim.PortClient)
		switch {
		case s.LongPoll && !failed:
		case s.Connecting && cl.Set != nil && !cl.Set.Has(section, "socket.connection.setup.timeout.ms"):
			return blocker.New(blocker.DeadConnection, cl.Host,
				"%s is stuck in a connection attempt to %s, for which clients before 2.7 have no timeout; the operating system repeats it at growing intervals",
				cl.Host.Name, s.Host.Name).Cite("KIP-601")
		case s.Connecting:
			return blocker.New(blocker.DeadConnection, cl.Host, "%s is stuck in a connection attempt to %s until that succeeds or times out, and the timeout doubles with each attempt",
				cl.Host.Name, s.Host.Name).Set(cl.Set, section, "socket.connection.setup.timeout.ms").Cite("KIP-601")
		case s.Joining && dead:
			return blocker.New(blocker.DeadConnection, cl.Host,
				"%s is stuck on a JoinGroup request that %s will never answer, and that request times out only after max.poll.interval.ms",
				cl.Host.Name, s.Host.Name).Set(cl.Set, section, "max.poll.interval.ms")
		case s.Host == former && !s.Joining:
			return blocker.New(blocker.DeadConnection, cl.Host, "%s is stuck on a request to the former leader, %s, until that returns or times out, however early the new leader is elected",
				cl.Host.Name, s.Host.Name).Set(cl.Set, section, "request.timeout.ms").Cite("NetworkClient.handleTimedOutRequests")
		case s.Joining && failed:
			return blocker.New(blocker.DeadConnection, cl.Host, "%s is stuck on a JoinGroup request to %s until that returns or times out",
				cl.Host.Name, s.Host.Name).Set(cl.Set, section, "max.poll.interval.ms")
		case failed:
			return blocker.New(blocker.DeadConnection, cl.Host, "%s is stuck on a request to %s until that returns or times out",
				cl.Host.Name, s.Host.Name).Set(cl.Set, section, "request.timeout.ms").Cite("NetworkClient.handleTimedOutRequests")
		}
	}
	return blocker.Blocker{}
}

// slowRequest returns what delays the requests of a client that knows the leader.
func (c *Cluster) slowRequest(cl blocker.Client, section models.Section, r client.Route, leader *server) blocker.Blocker {
	// Other brokers hold up requests to this one only if a consumer needs their metadata for the new leader epoch.
	needsEpoch := section == models.ConsumerSection && r.Retrying
	r.Silent = only(r.Silent, func(s client.Silence) bool { return s.Host == leader.host || needsEpoch && s.BlocksLookup })
	b := cmp.Or(blocker.Link(cl.Host, leader.host, sim.PortClient), silence(cl, section, r.Silent, nil), blocker.Strain(leader.host), blocker.Strain(cl.Host))
	if disk := blocker.Disk(leader.host); disk.Stalled && section == models.ProducerSection {
		b = disk
	}
	switch name := cl.Host.Name; {
	case b.Found() && (b.Kind != blocker.SlowNetwork || !r.Disconnected):
		return b
	case !r.Connected:
		return backoff(blocker.New(blocker.Reconnecting, cl.Host, "%s has not reconnected to %s yet", name, leader.host.Name), cl, section, "reconnect")
	case section == models.ProducerSection && slices.ContainsFunc(r.Silent, func(s client.Silence) bool { return !s.Coordinator }):
		return blocker.New(blocker.DeadConnection, leader.host, "%s has not responded to an earlier request of %s, and it handles a connection's requests one at a time",
			leader.host.Name, name).Set(cl.Set, section, "request.timeout.ms")
	case needsEpoch && r.Metadata.BehindFetch:
		return queued(cl, r.Metadata).Within("%[2]s needs new metadata after a failed fetch: %[1]s", name)
	case r.Retrying:
		return backoff(blocker.New(blocker.Reconnecting, cl.Host, "%s backs off before it retries", name), cl, section, "retry")
	}
	return b
}
