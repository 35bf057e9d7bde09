package harm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file reads in the trace of a lost message what became of its replicas.

// replicaLoss puts the event that took the replicas of a message before the line that allowed its loss.
func (q *inquiry) replicaLoss(v ledger.Victim) blocker.Cause {
	x := q.traces[v.ID]
	if x == nil || len(x.Replicas) == 0 {
		return blocker.Cause{}
	}
	if c := cmp.Or(q.onLeaderAlone(v, x), q.diverged(x)); c.Found() {
		return c
	}
	if x.AwaitsRepair() {
		c := replicasIn(x, autopsy.Kept, ruleKeepersDown)
		if (len(x.Replicas) > 1 && len(c.Hosts()) == len(x.Replicas)) || len(c.Hosts()) == len(q.brokersOf(v.Part)) {
			return c // no setting has kept another replica from taking over with them
		}
		return after(c, q.line)
	}
	event := cmp.Or(replicasIn(x, autopsy.PowerLost, ruleUnflushed), replicasIn(x, autopsy.Destroyed, ruleFilesLost))
	if brokers := q.brokersOf(v.Part); len(x.Replicas) == 1 && len(brokers) > 1 && x.Cause != autopsy.UnsyncedPageCache {
		event = join(ruleAnd, event, q.notReplicated(q.hosts[x.Replicas[0].Host], brokers, q.acked(v.ID)))
	}
	if !event.Found() && x.NewLeader != nil {
		old, heir := q.hosts[x.Replicas[0].Host], q.hosts[x.NewLeader.Host]
		why := cmp.Or(q.hindered(old, heir, q.acked(v.ID)), q.whyReplaced(old, heir, x.NewLeader.At))
		event = join(ruleAnd, ruleTookOver.At(nil, heir), why)
		if heir != nil && slices.Equal(why.Hosts(), []string{heir.Name}) {
			event = ruleAbsentHeir.Because(why)
		}
	}
	return after(event, q.line)
}

// notReplicated returns a fault between a leader and another broker at an instant, if each of them had one.
func (f *facts) notReplicated(leader *sim.Host, brokers []*sim.Host, at sim.Time) (c blocker.Cause) {
	for _, h := range brokers {
		if h == leader {
			continue
		}
		c = f.hindered(leader, h, at)
		if !c.Found() {
			break
		}
	}
	return ruleNotReplicated.Because(c)
}

// replicasIn returns a rule's cause for the replicas in a state, if there are any.
func replicasIn(x *autopsy.Finding, state autopsy.State, r *blocker.Rule) blocker.Cause {
	var hosts []string
	for _, replica := range x.Replicas {
		if replica.State == state {
			hosts = append(hosts, replica.Host)
		}
	}
	slices.Sort(hosts)
	if len(hosts) == 0 {
		return blocker.Cause{}
	}
	return r.At(nil, blocker.Named(hosts...))
}

// whyReplaced returns the failure of a leader at the time at which another broker took over.
func (f *facts) whyReplaced(old, heir *sim.Host, at sim.Time) blocker.Cause {
	return cmp.Or(death(f.downSince(old.Name, at)), f.paused(old, at-inFlight, at), f.separated(old, heir, at-inFlight, at))
}

// onLeaderAlone says which leader had acknowledged a message by itself, and how it lost the leadership.
func (q *inquiry) onLeaderAlone(v ledger.Victim, x *autopsy.Finding) blocker.Cause {
	old, acked, partition := q.hosts[x.Replicas[0].Host], q.acked(v.ID), q.partition(v.Part)
	if e := q.latest(partition, acked-together, "leader-elected"); e != nil && e.Host != old && len(x.Replicas) == 1 {
		return q.inPlaceOfLine(q.rule(blocker.DeposedLeader).At(old, old, e.Host))
	}
	for _, e := range q.events(partition, acked-together, workload.Never) {
		if e.Kind == "leader-elected" && e.Host != old && x.Cause != autopsy.UnsyncedPageCache {
			why := cmp.Or(q.hindered(old, e.Host, acked-inFlight), q.whyReplaced(old, e.Host, e.At))
			return q.inPlaceOfLine(after(why, q.rule(blocker.LeaderAlone).At(old, old, e.Host)))
		}
	}
	return blocker.Cause{}
}

// wipedInSync says that every in-sync replica had lost its disk when another one was elected. Such an election decides nothing:
// the partition could only have waited for an empty replica.
func (q *inquiry) wipedInSync(v ledger.Victim) blocker.Cause {
	if !strings.HasPrefix(q.harm.By, "unclean") || (q.harm.Kind == result.HarmSkipped && !v.Erased) {
		return blocker.Cause{}
	}

	var inSync []string
	for _, c := range q.Trace.InSync {
		if c.Part != q.partition(v.Part) || len(c.Hosts) == 0 {
			continue
		}
		if c.At <= q.acked(v.ID) || sliceutil.Overlap(c.Hosts, inSync) {
			inSync = c.Hosts
			continue
		}

		if len(inSync) > 0 && !slices.ContainsFunc(inSync, func(host string) bool { return !q.wasWiped(host, q.acked(v.ID), c.At) }) {
			return ruleInSyncWiped.At(nil, blocker.Named(inSync...), blocker.Named(c.Hosts...))
		}
		break
	}
	return blocker.Cause{}
}

// wasWiped reports whether a host is certain to have lost its disk within a period. A fault that wipes it leaves the same event as a power loss.
func (f *facts) wasWiped(name string, from, to sim.Time) bool {
	var stops int64
	for _, e := range f.about[name] {
		if e.Kind == "host-down" || e.Kind == "disk-wiped" {
			stops++
		}
	}
	return f.first(name, from, to, "disk-wiped") != nil || (f.first(name, from, to, "host-down") != nil && f.hosts[name].Disk(0).Stats.Wiped >= stops)
}

// diverged says that a running follower still has a message that its leader never got.
func (q *inquiry) diverged(x *autopsy.Finding) blocker.Cause {
	r := q.rule(blocker.Diverged)
	if r == nil || !q.Settings.Quirk(r.Quirk) || x.NewLeader == nil {
		return blocker.Cause{}
	}
	for _, replica := range x.Replicas {
		if replica.State == autopsy.Kept && q.downSince(replica.Host, workload.Never) == nil {
			return r.At(nil, blocker.Named(replica.Host), blocker.Named(x.NewLeader.Host))
		}
	}
	return blocker.Cause{}
}
