package reasons

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/verdict/autopsy"
)

// ofReplicas are the causes of a loss whose events a message's trace shows.
var ofReplicas = []string{
	autopsy.UnreplicatedTail, autopsy.TruncatedByLeader, autopsy.UnsyncedMirror, autopsy.Stranded, autopsy.UnsyncedPageCache, autopsy.DiskLost,
}

// traceOf returns what the trace of a lost message shows, or nil if it was not traced.
func (f *facts) traceOf(id sim.MsgID) *autopsy.Finding {
	if f.traces == nil {
		f.traces = make(map[sim.MsgID]*autopsy.Finding, len(f.Findings))
		for i := range f.Findings {
			f.traces[f.Findings[i].ID] = &f.Findings[i]
		}
	}
	return f.traces[id]
}

// replicaLosses returns the function that puts the events which took the replicas of a message before the rule that
// allowed its loss. If the traces of some messages of the harm show none, the rule stands alone for all.
func (f *facts) replicaLosses(victims []ledger.Victim) func(ledger.Victim, blocker.Blocker) blocker.Blocker {
	var last *autopsy.Finding // consecutive messages mostly have the same events
	var events blocker.Blocker
	eventsOf := func(v ledger.Victim) blocker.Blocker {
		x := f.traceOf(v.ID)
		if x == nil {
			return blocker.Blocker{}
		}
		if last == nil || last.NewLeader != x.NewLeader || !slices.Equal(last.Replicas, x.Replicas) {
			last, events = x, f.replicaEvents(x, f.Origin+f.h.Send(v.ID).Due)
		}
		return events
	}
	known := !slices.ContainsFunc(victims, func(v ledger.Victim) bool { return !eventsOf(v).Found() })
	return func(v ledger.Victim, rule blocker.Blocker) blocker.Blocker {
		if !known || !rule.Found() {
			return rule
		}
		if b := f.diverged(f.traceOf(v.ID)); b.Found() {
			return b
		}
		events := eventsOf(v)
		if lag := f.notReplicated(v); lag.Found() && !strings.Contains(events.Text.En, lag.Text.En) {
			events = followedBy(lag.Within("%s when they were written"), events)
		}
		if x := f.traceOf(v.ID); x.Cause == autopsy.Stranded && slices.Contains(x.Seen, models.KeepersDown) && settingName(rule.Setting) == "unclean.leader.election.enable" &&
			!slices.ContainsFunc(x.Replicas, func(r autopsy.Replica) bool { return r.State != autopsy.Kept }) &&
			int64(len(x.Replicas)) >= f.topicSettings([]string{f.partitionName(v.Part)}).Int(models.Topic, "replication.factor") {
			return events.Within("%s; no other replica is left to serve them") // an unclean election would have no candidate
		}
		return followedBy(events, rule)
	}
}

// diverged says that a running Kafka follower still has a message that its leader never got.
func (f *facts) diverged(x *autopsy.Finding) blocker.Blocker {
	const quirk = "truncate-hw"
	i := slices.IndexFunc(x.Replicas, func(r autopsy.Replica) bool { return r.State == autopsy.Kept })
	if f.model != "kafka" || !f.Settings.Quirk(quirk) || x.NewLeader == nil || i < 0 || f.unreachable(nil, f.World.HostNamed(x.Replicas[i].Host), f.World.Now(), f.World.Now()).Found() {
		return blocker.Blocker{}
	}
	return blocker.New(blocker.KnownDefect, nil,
		"the logs diverged, because a follower truncates only to its own high watermark: %s still has these messages, but %s, which became leader at %s s, has others at their offsets",
		x.Replicas[i].Host, x.NewLeader.Host, seconds(x.NewLeader.At-f.Origin).Fixed(1)).Defect(quirk).Cite("KIP-101")
}

// notReplicated returns the fault that kept a traced message from the broker that later took over without it, or else
// from the first slave of its RocketMQ master.
func (f *facts) notReplicated(v ledger.Victim) blocker.Blocker {
	x := f.traceOf(v.ID)
	if f.model == "rabbitmq" || x.Cause == autopsy.UnsyncedPageCache || len(x.Replicas) != 1 {
		return blocker.Blocker{}
	}
	leader := f.World.HostNamed(x.Replicas[0].Host)
	for _, h := range f.World.Hosts {
		follows := f.model == "rocketmq" && isBroker(h) && strings.HasPrefix(h.Name, f.brokersOf(v.Part))
		if x.NewLeader != nil && x.NewLeader.Host != leader.Name {
			follows = h.Name == x.NewLeader.Host
		}
		if follows && h != leader {
			return f.hindered(leader, h, f.Origin+f.h.Send(v.ID).Done)
		}
	}
	return blocker.Blocker{}
}

// replicaEvents says what became of the replicas of a message that was due at a time.
func (f *facts) replicaEvents(x *autopsy.Finding, due sim.Time) (b blocker.Blocker) {
	add := func(t i18n.Text) {
		if b.Found() {
			t = i18n.Textf("%[1]s, and %[2]s", b.Text, t)
		}
		b = blocker.Blocker{Kind: blocker.NotGuaranteed, Text: t}
	}
	ended := func(how autopsy.State, one, several i18n.Msg) {
		var hosts []string
		for _, e := range x.Replicas {
			if e.State == how {
				hosts = append(hosts, e.Host)
			}
		}
		if slices.Sort(hosts); len(hosts) == 1 {
			add(i18n.Textf(one, hosts[0]))
		} else if len(hosts) > 1 {
			add(i18n.Textf(several, i18n.Names(hosts)))
		}
	}
	ended(autopsy.PowerLost, "%s lost power before it had flushed them", "%s lost power before they had flushed them")
	ended(autopsy.Destroyed, "%s lost the files that held them", "%s each lost the files that held them")
	if x.NewLeader != nil && x.Cause != autopsy.UnsyncedPageCache {
		var why blocker.Blocker
		if !b.Found() {
			why = f.whyReplaced(f.World.HostNamed(x.Replicas[0].Host), x.NewLeader, due)
		}
		if why.Kind == blocker.Partitioned { // the election may have been decided by a cut elsewhere
			add(why.Text)
			why = blocker.Blocker{}
		}
		add(because(why, f.leaderChange(x.NewLeader)).Text)
		ended(autopsy.Removed, "%s later discarded them", "%s each later discarded them")
	}
	if x.Cause == autopsy.Stranded && slices.Contains(x.Seen, models.KeepersDown) {
		ended(autopsy.Kept, "%s, which has them, is down when the run ends", "%s, which have them, are down when the run ends")
	}
	return b
}

// leaderChange says that a host took a partition over without some messages.
func (f *facts) leaderChange(heir *autopsy.Takeover) blocker.Blocker {
	if f.model == "rocketmq" {
		return blocker.New(blocker.NotGuaranteed, nil, "%s became master without these messages", heir.Host)
	}
	return blocker.New(blocker.NotGuaranteed, nil, "%s took over without these messages", heir.Host)
}

// whyReplaced returns why a host that had stored a message, which was due at a time, was replaced.
func (f *facts) whyReplaced(old *sim.Host, heir *autopsy.Takeover, due sim.Time) blocker.Blocker {
	next := f.World.HostNamed(heir.Host)
	if old == nil || next == nil {
		return blocker.Blocker{}
	}
	if e := f.latest(old.Name, heir.At, "process-ready", "process-died", "host-down"); e != nil && e.Kind != "process-ready" {
		return describeDeath(cmp.Or(f.died(old, min(due, e.At), e.At), e))
	}
	if b := cmp.Or(f.paused(old, heir.At-inFlight, heir.At), f.separated(old, next, heir.At-inFlight, heir.At)); b.Found() {
		return b
	}
	// A RocketMQ controller keeps the master if it has heard from it, and it begins its term knowing of no broker.
	for _, e := range f.World.Trace.Events {
		if f.model != "rocketmq" || e.Kind != "controller-elected" || e.At > heir.At || e.At < heir.At-sim.Second {
			continue
		}
		return cmp.Or(f.separated(e.Host, old, e.At, heir.At), blocker.New(blocker.NotGuaranteed, e.Host,
			"%s had just become the active controller and had no heartbeat from the running master %s yet", e.Host.Name, old.Name))
	}
	return blocker.Blocker{}
}
