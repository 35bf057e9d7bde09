package kafka

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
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

func knowsOnlyDead(cl blocker.Client, section models.Section) blocker.Cause {
	return ruleKnownBrokersDown.At(cl.Host, cl.Host).Set(cl.Set, section, "metadata.recovery.strategy")
}

// misrouted returns why a client's requests do not reach the leader.
func (c *Cluster) misrouted(cl blocker.Client, section models.Section, r client.Route, leader *server, p *replica.Partition) blocker.Cause {
	if b := blocker.Cut(cl.Host, leader.host, sim.PortClient); b.Found() {
		if c.awaitsFailover(leader, p) {
			return c.failoverWait(leader)
		}
		return b
	}
	if r.Leader == leader.host {
		return blocker.Cause{}
	}
	if elected, _ := c.elected(p.TP); elected > 0 && c.brokers[elected-1].host == r.Leader && !c.brokers[elected-1].down().Found() {
		return ruleTakingOver.At(r.Leader, r.Leader)
	}
	relevant := only(r.Silent, func(s client.Silence) bool { return s.BlocksLookup || (s.Host == r.Leader && !s.Coordinator) })
	if b := silence(cl, section, relevant, r.Leader); b.Found() {
		if b.Setting == "" && r.Leader != nil && !r.Metadata.Wanted { // no timeout ends the wait
			return ruleConnectingToFormerLeader.At(cl.Host, cl.Host, r.Leader).Set(cl.Set, section, "metadata.max.age.ms")
		}
		return b
	}
	if c.allDown(r.Known) {
		return knowsOnlyDead(cl, section)
	}
	if b := c.isolated(leader); r.Leader == nil && b.Found() && !c.registered(leader.program().ID()) {
		return b
	}
	return c.staleMetadata(cl, section, r, leader)
}

// misdirected says that outside clients have sent their last requests for a partition to other brokers than its leader.
// Their metadata is not known.
func misdirected(use Use, leader *server, clients ...blocker.Client) (b blocker.Cause) {
	for _, cl := range clients {
		svc := cl.Host.Service(models.ClientService)
		if svc == nil {
			continue
		}
		if program, ok := svc.Program().(outsider); ok {
			if asked := program.LastAsked(use); asked == leader.host {
				return blocker.Cause{}
			} else if asked != nil {
				b = ruleNotAtLeader.At(cl.Host, cl.Host, leader.host, asked)
			}
		}
	}
	return b
}

// staleMetadata says that a client does not know the leader, and what delays its next lookup.
func (c *Cluster) staleMetadata(cl blocker.Client, section models.Section, r client.Route, leader *server) blocker.Cause {
	if b := queued(cl, r.Metadata); b.Found() {
		return ruleLeaderLookupQueued.Because(b, cl.Host)
	}
	if r.Leader == nil {
		return backoff(ruleLeaderUnknown.At(cl.Host, cl.Host, leader.host), cl, section, "retry")
	}
	b := ruleStaleMetadata.At(cl.Host, cl.Host, r.Leader, leader.host)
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
func backoff(b blocker.Cause, cl blocker.Client, section models.Section, kind string) blocker.Cause {
	first, most := kind+".backoff.ms", kind+".backoff.max.ms"
	if cl.Set != nil && cl.Set.Has(section, most) && cl.Set.Time(section, most) > cl.Set.Time(section, first) {
		return b.Set(cl.Set, section, most)
	}
	return b.Set(cl.Set, section, first)
}

// queued says that a request waits behind another one, as a broker handles those of a connection one at a time.
// The text has to follow a clause that names the client.
func queued(cl blocker.Client, l client.Lookup) blocker.Cause {
	switch {
	case l.BehindFetch:
		return ruleBehindFetch.At(cl.Host, l.Request).Set(cl.Set, models.ConsumerSection, "fetch.max.wait.ms")
	case l.BehindProduce:
		return ruleBehindProduce.At(cl.Host, l.Request, l.Host)
	}
	return blocker.Cause{}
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
func silence(cl blocker.Client, section models.Section, silent []client.Silence, former *sim.Host) blocker.Cause {
	if i := slices.IndexFunc(silent, func(s client.Silence) bool { return s.Host == former }); i >= 0 {
		silent = silent[i : i+1]
	}
	for _, s := range silent {
		dead := cl.Host.Link(s.Host, sim.PortClient).HalfOpen
		failed := dead || !blocker.Runs(s.Host.Services()[0]) || !blocker.Reachable(cl.Host, s.Host, sim.PortClient)
		switch {
		case s.LongPoll && !failed:
		case s.Connecting && cl.Set != nil && !cl.Set.Has(section, "socket.connection.setup.timeout.ms"):
			return ruleConnectWithoutTimeout.At(cl.Host, cl.Host, s.Host)
		case s.Connecting:
			return ruleConnectPending.At(cl.Host, cl.Host, s.Host).Set(cl.Set, section, "socket.connection.setup.timeout.ms")
		case s.Host == former && !s.Joining:
			return ruleRequestToFormerLeader.At(cl.Host, cl.Host, s.Host).Set(cl.Set, section, silenceLimit(cl.Set, section))
		case s.Joining && failed:
			return ruleRequestPending.At(cl.Host, cl.Host, s.Host).Set(cl.Set, section, "max.poll.interval.ms")
		case failed:
			return ruleRequestPending.At(cl.Host, cl.Host, s.Host).Set(cl.Set, section, silenceLimit(cl.Set, section))
		}
	}
	return blocker.Cause{}
}

// slowRequest returns what delays the requests of a client that knows the leader.
func (c *Cluster) slowRequest(cl blocker.Client, section models.Section, r client.Route, leader *server) blocker.Cause {
	// Other brokers hold up requests to this one only if a consumer needs their metadata for the new leader epoch.
	needsEpoch := section == models.ConsumerSection && r.Retrying
	r.Silent = only(r.Silent, func(s client.Silence) bool { return s.Host == leader.host || (needsEpoch && s.BlocksLookup) })
	b := cmp.Or(blocker.Link(cl.Host, leader.host, sim.PortClient), silence(cl, section, r.Silent, nil), blocker.Strain(leader.host), blocker.Strain(cl.Host))
	if disk := blocker.Disk(leader.host); disk.Has(blocker.Stalled) && section == models.ProducerSection {
		b = disk
	}
	switch {
	case b.Found() && (b.Kind != blocker.SlowNetwork || !r.Disconnected):
		return b
	case !r.Connected:
		return backoff(ruleReconnecting.At(cl.Host, cl.Host, leader.host), cl, section, "reconnect")
	case section == models.ProducerSection && slices.ContainsFunc(r.Silent, func(s client.Silence) bool { return !s.Coordinator }):
		return ruleBehindEarlierRequest.At(leader.host, leader.host, cl.Host).Set(cl.Set, section, silenceLimit(cl.Set, section))
	case needsEpoch && r.Metadata.BehindFetch:
		return ruleEpochLookupQueued.Because(queued(cl, r.Metadata), cl.Host)
	case r.Retrying:
		return backoff(ruleRetryBackoff.At(cl.Host, cl.Host), cl, section, "retry")
	}
	return b
}

// silenceLimit names the setting that ends a client's wait for a broker that does not respond.
func silenceLimit(set *models.Resolved, section models.Section) string {
	const idle, request = "connections.max.idle.ms", "request.timeout.ms"
	if set != nil && set.IsSet(section, idle) && set.Time(section, idle) > 0 && set.Time(section, idle) < set.Time(section, request) {
		return idle
	}
	return request
}
