package harm

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

// This file finds what befell hosts and partitions.

func bySubject(trace *sim.Trace) map[string][]*sim.DomainEvent {
	about := map[string][]*sim.DomainEvent{}
	for _, events := range [][]sim.DomainEvent{trace.Events, trace.Notices} {
		for i := range events {
			if name := subject(&events[i]); name != "" {
				about[name] = append(about[name], &events[i])
			}
		}
	}
	for _, list := range about { //mqsim:unordered each list is sorted by itself
		slices.SortStableFunc(list, func(a, b *sim.DomainEvent) int { return cmp.Compare(a.At, b.At) })
	}
	return about
}

// subject returns the name of the host or partition that an event befell; "" if the event explains no harm.
func subject(e *sim.DomainEvent) string {
	switch e.Kind {
	case "process-died":
		if service, _, _ := strings.Cut(e.Text, ":"); e.Part == "" && e.Host.Service(service) != nil {
			return e.Host.Name
		}
		return e.Part // a queue or a message store may die alone
	case "host-down", "process-ready", "process-paused", "process-resumed", "node-paused", "poll-timeout",
		"send-blocked", "disk-wiped", "queues-divided", "client-reconnected":
		return e.Host.Name
	case "heartbeat-timeout", "consumer-timeout":
		return e.About[0]
	case "group-member-expired", "node-down":
		name, _, _ := strings.Cut(e.Text, " ")
		return strings.TrimSuffix(name, ":")
	case "leader-elected", "promoted", "queue-deleted", "dead-letter-dropped":
		return e.Part
	}
	return ""
}

// events returns what befell a host or a partition within a period.
func (f *facts) events(name string, from, to sim.Time) []*sim.DomainEvent {
	list := f.about[name]
	list = list[sort.Search(len(list), func(i int) bool { return list[i].At >= from }):]
	return list[:sort.Search(len(list), func(i int) bool { return list[i].At > to })]
}

// first returns the first event of some kinds that befell a host or a partition within a period, or nil.
func (f *facts) first(name string, from, to sim.Time, kinds ...string) *sim.DomainEvent {
	for _, e := range f.events(name, from, to) {
		if slices.Contains(kinds, e.Kind) {
			return e
		}
	}
	return nil
}

// latest returns the last event of some kinds that had befallen a host or a partition by a time, or nil.
func (f *facts) latest(name string, at sim.Time, kinds ...string) *sim.DomainEvent {
	for _, e := range slices.Backward(f.events(name, 0, at)) {
		if slices.Contains(kinds, e.Kind) {
			return e
		}
	}
	return nil
}

// died returns the first end of a host's process within a period, or nil.
func (f *facts) died(h *sim.Host, from, to sim.Time) *sim.DomainEvent {
	return f.first(h.Name, from, to, "host-down", "process-died")
}

// firstDeath returns the first end of the process of one of some hosts within a period, or nil.
func (f *facts) firstDeath(hosts []*sim.Host, from, to sim.Time) (first *sim.DomainEvent) {
	for _, h := range hosts {
		if e := f.died(h, from, to); e != nil && (first == nil || e.At < first.At) {
			first = e
		}
	}
	return first
}

// downSince returns the event since which a server was not running at a time, or nil.
func (f *facts) downSince(server string, at sim.Time) *sim.DomainEvent {
	e := f.latest(server, at, "process-ready", "process-died", "host-down")
	if e == nil || e.Kind == "process-ready" {
		return nil
	}
	return cmp.Or(f.first(server, e.At, e.At, "host-down"), e)
}

// wasShutDown reports whether an event is the graceful end of a process.
func wasShutDown(e *sim.DomainEvent) bool {
	return e.Kind == "process-died" && strings.Contains(e.Text, ": stopped")
}

// death says how a process ended. The event may be nil.
func death(e *sim.DomainEvent) blocker.Cause {
	switch {
	case e == nil:
		return blocker.Cause{}
	case e.Kind == "host-down":
		return befell(ruleLostPower, e.Host)
	case wasShutDown(e):
		return befell(ruleShutDown, e.Host)
	case strings.Contains(e.Text, ": killed after"):
		return befell(ruleOutlastedGrace, e.Host)
	}
	return befell(ruleCrashed, e.Host)
}

// befell returns the failure of a server or a client.
func befell(failure *blocker.Rule, h *sim.Host) blocker.Cause {
	if h.Spec.Server {
		return failure.At(h, h)
	}
	return failure.At(h, h).As(blocker.ClientDown)
}

// paused says that a host's process was paused at some time of a period.
func (f *facts) paused(h *sim.Host, from, to sim.Time) blocker.Cause {
	before := f.latest(h.Name, from, "process-paused", "process-resumed", "process-died", "host-down")
	if (before == nil || before.Kind != "process-paused") && f.first(h.Name, from, to, "process-paused") == nil {
		return blocker.Cause{}
	}
	return befell(rulePaused, h)
}

// separated says that a network partition separated a host from a broker at some time of a period.
func (f *facts) separated(h, broker *sim.Host, from, to sim.Time) blocker.Cause {
	return ofKind(within(f.Faults.cuts[link{h, broker}], from, to), blocker.Partitioned)
}

// unreachable returns what kept a host from reaching a broker, which may be nil, at some time of a period.
func (f *facts) unreachable(h, broker *sim.Host, from, to sim.Time) blocker.Cause {
	switch {
	case broker == nil:
		return blocker.Cause{}
	case f.downSince(broker.Name, from) != nil || f.died(broker, from, to) != nil:
		return ruleWasDown.At(broker, broker)
	}
	return cmp.Or(f.separated(h, broker, from, to), f.paused(broker, from, to))
}

// impaired says that a fault slowed the link between a host and a broker at some time of a period. Latency counts only
// if it adds at least so much to a round trip.
func (f *facts) impaired(h, broker *sim.Host, from, to, least sim.Time) blocker.Cause {
	for _, x := range within(f.Faults.slow[link{h, broker}], from, to) {
		switch {
		case x.Has(blocker.Lossy):
			return ruleLossyLink.At(broker, h, broker)
		case x.RoundTrip == 0:
			return ruleNarrowLink.At(broker, h, broker)
		case x.RoundTrip >= least:
			return ruleSlowLink.At(broker, h, broker)
		}
	}
	return blocker.Cause{}
}

// hindered returns what stopped or slowed the traffic that a host sent to a broker, which may be nil, at an instant.
func (f *facts) hindered(h, server *sim.Host, at sim.Time) blocker.Cause {
	return cmp.Or(f.unreachable(h, server, at, at+inFlight), f.impaired(h, server, at, at+inFlight, 0))
}

// reconfigured reports whether an operator had changed settings or policies by a time. The values of the scenario
// need not be in force then.
func (f *facts) reconfigured(by sim.Time) bool {
	return slices.ContainsFunc(f.Trace.Events, func(e sim.DomainEvent) bool {
		return e.Kind == "operation-start" && e.At <= by && (e.Text == "set-config" || e.Text == "set-policy" || e.Text == "clear-policy")
	})
}

// brokersOf returns the brokers that can have a partition.
func (f *facts) brokersOf(part uint32) []*sim.Host {
	prefix := f.Rules.BrokerPrefix(f.partition(part))
	return slices.DeleteFunc(slices.Clone(f.Faults.brokers), func(h *sim.Host) bool { return !strings.HasPrefix(h.Name, prefix) })
}

// masters returns the master of a partition at a time, whether or not it still ran, and the next broker to take up that
// role by a later time. Either may be nil. A master that resumes from a pause only keeps its role.
func (f *facts) masters(part uint32, at, until sim.Time) (last, next *sim.Host) {
	brokers := f.brokersOf(part)
	for _, c := range f.Trace.Roles {
		switch {
		case c.Role != "master" || !slices.Contains(brokers, c.Host) || f.first(c.Host.Name, c.At, c.At, "process-resumed") != nil:
		case c.At <= at:
			last = c.Host
		case c.At <= until:
			return last, c.Host
		}
	}
	return last, nil
}
