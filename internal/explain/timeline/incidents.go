package timeline

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	allWrites i18n.Msg = "writes"
	allReads  i18n.Msg = "reads"
)

// incidents adds one entry for each incident: at its end if service was down and resumed, otherwise at its start.
func (b *builder) incidents(r *result.Result) {
	told := foldSatellites(r.Incidents)
	for i := range r.Incidents {
		in := &r.Incidents[i]
		who := b.affected(in, r.Ledger)
		e := entry{at: timeOf(in.From), kind: result.MomentImpaired, weight: essential, because: b.incidentCause(in)}
		e.needs, e.onset, e.gravity = in.Needs, timeOf(in.From), int64(in.Length())
		if in.Kind == result.Down {
			e.gravity *= 10
		}
		if ledger.MainReason(in).Blocker == string(blocker.UndeclaredQueue) { // the ledger counts their messages under other queues
			who = i18n.T("reads from the added queues")
		}
		switch {
		case in.Kind == result.Down && in.Open:
			e.kind = result.MomentStands
			e.text = i18n.Textf("%s stop for at least %s and have not resumed by the end of the run", who, Length(in.Length()))
			if in.Side == result.WriteSide && (timeOf(in.To) < b.run.Ended-simultaneous || b.run.Ended < b.run.Duration+simultaneous) {
				e.text = i18n.Textf("%s stop for at least %s and have not resumed by the end of the last send", who, Length(in.Length()))
			}
			if in.Side == result.ReadSide && timeOf(in.To) < b.run.Ended-2*simultaneous {
				e.text = i18n.Textf("%s stop for at least %s, and the messages that wait are never delivered", who, Length(in.Length()))
			}
		case in.Kind == result.Down && in.Quiet > 0:
			e.kind = result.MomentStands
			e.text = i18n.Textf("%s stop for at least %s; after that, no message is due until %s", who, Length(in.Length()), clock(in.To+in.Quiet))
			if timeOf(in.To+in.Quiet) >= b.run.Duration-sim.Millisecond {
				e.text = i18n.Textf("%s stop for at least %s; after that, no further message is due", who, Length(in.Length()))
			}
		case in.Kind == result.Down && in.Side == result.WriteSide && b.allLeaderless(in) && !stallsAgain(r.Incidents, in):
			e.kind = result.MomentStands
			e.text = i18n.Textf("%s stall or fail for %s; after that, these still have no leader or master, but the producers send to the others instead", who, Length(in.Length()))
			if b.run.Model == "kafka" && !in.Diverted && in.Trickle > 0 { // a deposed leader may have ended it
				e.text = i18n.Textf("%s stall or fail for %s, and no working leader has been elected by then", who, Length(in.Length()))
			}
			e.text = annotate(e.text, b.returnOfLeader(in))
		case in.Diverted && in.Repeats > 0:
			e.kind = result.MomentStands
			e.text = i18n.Textf("%s stall or fail for %s, and the sends that succeed then are stored on other partitions or queues", who, Length(in.Length()))
		case in.Diverted:
			e.kind = result.MomentStands
			e.text = i18n.Textf("%s stall or fail for %s; after that, sends succeed only on the other partitions or queues", who, Length(in.Length()))
		case in.Kind == result.Down:
			if in.Side == result.WriteSide && len(in.Partitions) < in.PartitionsOf && !stallsAgain(r.Incidents, in) {
				who = b.affected(b.withLeaders(in), r.Ledger)
			}
			e.at, e.kind, e.text = timeOf(in.To), result.MomentResumed, resumed(who, in.Length())
			if in.Uneven || slices.ContainsFunc(in.ByPartition, func(p result.PartitionReasons) bool {
				return len(p.Reasons) > 0 && p.Reasons[len(p.Reasons)-1].To < in.To-result.Int(1)/2
			}) {
				e.text = i18n.Textf("%s resume after up to %s of downtime", who, Length(in.Length()))
			}
			again := stallsAgain(r.Incidents, in)
			if again {
				e.text = i18n.Textf("some %s get through after %s of downtime, and then they stall again", who, Length(in.Length()))
			}
			if b.faultWhileIdle(in) {
				e.text = i18n.Textf("%s, counted from %s, when the first message had to wait", e.text, clock(in.From))
			}
			e.text = annotate(e.text, exceptions(in))
			switch dead := b.leaderless(in); {
			case len(dead) == 0 || again:
			case in.Side == result.WriteSide && in.PartitionsOf > 1:
				e.text = i18n.Textf("%s, but not on %s, which is still unavailable", e.text, b.partitions(dead))
			case in.Side == result.ReadSide && b.run.Model == "kafka":
				e.text = i18n.Textf("%s, but there is still no working leader for %s, so only earlier records are delivered", e.text, b.partitions(dead))
			}
			if o := outlasting(r.Incidents, in); o != nil && !again && len(b.leaderless(in)) == 0 {
				e.text = i18n.Textf("%s, except for %s", e.text, b.affected(o, r.Ledger))
			}
			if status := weakAfter(in, r); status != "" {
				e.text = i18n.Textf("%s, but only with weak acknowledgements (%s)", e.text, status)
			} else if !again && len(b.leaderless(in)) == 0 && staysDegraded(in, r.Incidents) {
				e.text = i18n.Textf("%s, but they remain degraded", e.text)
			}
			if _, to := dropsAround(in.To+slack, r.Harms); in.Side == result.ReadSide && to >= in.To+2*slack && in.PartitionsOf == 1 && b.hasOneProducer() {
				e.text = i18n.Textf("%s, but only earlier messages are delivered, because new ones are lost", e.text)
			}
			e.text = withLossAfter(e.text, in, harmsOn(in.Partitions, r.Harms))
			b.endOfTimeouts(in)
		default:
			if e.text = b.impaired(in, who); containsDowntime(in, r.Incidents) {
				e.text = i18n.Textf("%s, in addition to the messages of the downtime within this period", e.text)
			}
		}
		if outlastsOthers(in, r.Incidents) {
			e.text = annotate(e.text, i18n.T("the backlog of the others is gone sooner, and is not counted here"))
		}
		if e.kind == result.MomentStands {
			e.text = annotate(e.text, exceptions(in))
		}
		if in.Kind == result.Down {
			e.text = withRepeats(withDropsBefore(e.text, in, harmsOn(in.Partitions, r.Harms)), in)
		}
		k := slices.IndexFunc(told, func(g incidentGroup) bool { return g.main == in })
		if k >= 0 && !told[k].addsNothing() {
			var format i18n.Msg = "%s; the same cause also delays %s at times %s"
			if told[k].rest.Kind == result.Down {
				format = "%s; the same cause also stalls or delays %s at times %s"
			}
			if len(sharesOf(slices.Concat(cohortsOf(in)...))) > 1 {
				format = "%s; one or more of these causes also stall or delay %s at times %s"
			}
			if rest := told[k].rest; 2*rest.Failed > rest.Messages {
				format = "%s; for the same reason, %s also fail at times %s"
			}
			e.text = i18n.Textf(format, e.text, b.affected(told[k].rest, r.Ledger), period(told[k].rest.From, told[k].rest.To))
		}
		if k < 0 || b.isLesser(told, k) {
			e.weight = detail
		} else if place, _ := placeOf(told, k); place == 0 && b.hasLesser(told, in.Side) {
			e.text = annotate(e.text, i18n.T("-v shows lesser incidents"))
		}
		if others := b.hiddenAlike(told, in); e.weight != detail && len(others) > 0 {
			e.text = i18n.Textf("%s; it is about the same for %s", e.text, i18n.List(others))
		}
		if e.kind != result.MomentResumed {
			e.at = max(b.afterItsFault(e), endOfDowntime(r.Incidents, in))
		}
		b.add(e)
	}
}

func (b *builder) hasOneProducer() bool {
	s := b.run.Streams
	return len(s) == 1 && len(s[0].Producers) == 1 && s[0].Producers[0].Count == 1
}

// containsDowntime reports whether degraded writes surround downtime of the same traffic, which counts its own messages.
func containsDowntime(in *result.Incident, all []result.Incident) bool {
	shares := func(a, b []string) bool { return len(without(a, b)) < len(a) }
	return in.Side == result.WriteSide && slices.ContainsFunc(all, func(o result.Incident) bool {
		return o.Side == in.Side && o.Kind == result.Down && o.From >= in.From && o.To <= in.To+slack &&
			shares(o.Partitions, in.Partitions) && shares(o.Clients, in.Clients)
	})
}

// staysDegraded reports whether write downtime ends within degraded service for nearly all traffic, which goes on for long.
func staysDegraded(in *result.Incident, all []result.Incident) bool {
	return in.Side == result.WriteSide && slices.ContainsFunc(all, func(o result.Incident) bool {
		return o.Side == in.Side && o.Kind == result.Degraded && o.From < in.To-slack && o.To > in.To+result.Int(10) && o.Share >= result.Int(90) &&
			len(without(in.Partitions, o.Partitions))+len(without(in.Clients, o.Clients)) == 0
	})
}

// stallsAgain reports whether the traffic of an incident is down again within a moment of its end.
func stallsAgain(all []result.Incident, in *result.Incident) bool {
	return slices.ContainsFunc(all, func(o result.Incident) bool {
		soon := func(p [2]result.Number) bool { return p[0] >= in.To && p[0]-in.To < slack }
		return o.Side == in.Side && o.Kind == result.Down && o.Subscriber == in.Subscriber && !beginsIdle(&o, in.Partitions) &&
			len(without(in.Partitions, o.Partitions)) == 0 && (in.Side == result.ReadSide || len(without(in.Clients, o.Clients)) == 0) &&
			(soon([2]result.Number{o.From, o.To}) || slices.ContainsFunc(o.Occurrences, soon))
	})
}

// beginsIdle reports whether no message of some partitions was waiting yet when an incident began.
func beginsIdle(in *result.Incident, partitions []string) bool {
	return slices.ContainsFunc(in.ByPartition, func(p result.PartitionReasons) bool {
		return len(without(partitions, p.Partitions)) == 0 && slices.ContainsFunc(p.Reasons, func(r result.Reason) bool {
			return r.Blocker == string(blocker.Idle) && r.From < in.From+slack
		})
	})
}

// outlasting returns the traffic of an incident whose own downtime goes on after its end. An incident of several
// producers on several partitions does not say which of them wrote where.
func outlasting(all []result.Incident, in *result.Incident) *result.Incident {
	if in.Side != result.WriteSide || len(in.Clients) < 2 || len(in.Partitions) < 2 {
		return nil
	}
	common := func(a, b []string) []string { return without(a, without(a, b)) }
	for _, o := range all {
		o.Partitions, o.Clients = common(in.Partitions, o.Partitions), common(in.Clients, o.Clients)
		if o.Side == in.Side && o.Kind == result.Down && o.Repeats == 0 && o.From < in.To-2*slack && o.To > in.To+4*slack &&
			len(o.Partitions) > 0 && len(o.Partitions) < len(in.Partitions) && len(o.Clients) > 0 && len(o.Clients) < len(in.Clients) {
			return &o
		}
	}
	return nil
}

// leaderless returns the partitions or broker groups of an incident that still have no working leader when it ends.
func (b *builder) leaderless(in *result.Incident) (dead []string) {
	if b.run.Model == "rabbitmq" {
		return nil
	}
	for _, name := range in.Partitions {
		unit, _, _ := strings.Cut(name, "/")
		leader, last := b.leaders.before(unit, timeOf(in.To))
		// A RocketMQ broker serves nothing before it is ready, however soon that is.
		starting := b.run.Model == "rocketmq" && b.isKilled(leader, timeOf(in.To)-2*simultaneous+simultaneous/10)
		if last != "" && (leader == "" || starting || b.isKilled(leader, timeOf(in.To))) {
			dead = appendNew(dead, unit)
		}
	}
	return dead
}

// allLeaderless reports whether none of the partitions of an incident has a working leader when it ends.
func (b *builder) allLeaderless(in *result.Incident) bool {
	return len(in.Partitions) > 0 && len(in.Partitions) < in.PartitionsOf && len(b.withLeaders(in).Partitions) == 0
}

// returnOfLeader tells when the last leader of an incident's only leaderless unit is up again, if that is during the load.
func (b *builder) returnOfLeader(in *result.Incident) i18n.Text {
	dead := b.leaderless(in)
	_, last := b.leaders.before(dead[0], timeOf(in.To))
	for _, e := range b.run.Events {
		if len(dead) == 1 && e.Kind == "process-ready" && e.Host == last && e.At > timeOf(in.To) && e.At < b.run.Duration {
			return i18n.Textf("%s is back at %s", last, clock(seconds(e.At)))
		}
	}
	return i18n.Text{}
}

// withLeaders returns a copy of an incident with only the partitions that have a working leader when it ends.
func (b *builder) withLeaders(in *result.Incident) *result.Incident {
	dead, rest := b.leaderless(in), *in
	rest.Partitions = slices.DeleteFunc(slices.Clone(in.Partitions), func(name string) bool {
		unit, _, _ := strings.Cut(name, "/")
		return slices.Contains(dead, unit)
	})
	return &rest
}

// endOfTimeouts adds the boot of a machine that ends an incident before its broker has started.
func (b *builder) endOfTimeouts(in *result.Incident) {
	to := timeOf(in.To)
	for i, e := range b.run.Events {
		if e.Kind == "host-up" && !b.merged[i] && b.run.Is(e.Host, runview.Broker) &&
			e.At <= to && to-e.At < 4*simultaneous && b.isKilled(e.Host, to) &&
			slices.ContainsFunc(in.Reasons, func(r result.Reason) bool { return r.Host == e.Host && r.To == in.To }) {
			b.merged[i] = true
			b.add(entry{at: e.At, host: e.Host, kind: result.MomentBack, weight: notable, text: i18n.Textf(
				"the OS of %s has booted and refuses connections, so clients no longer wait for timeouts", e.Host)})
		}
	}
}

// fewMessages is the size of an incident whose length alone would overstate it.
const fewMessages = 3

// outlastsOthers reports whether brief lag follows downtime on only some of its partitions. The ledger counts up to 10 s
// of catching up as part of downtime.
func outlastsOthers(lag *result.Incident, all []result.Incident) bool {
	near := slices.DeleteFunc(slices.Clone(all), func(o result.Incident) bool {
		return o.Side != lag.Side || o.Subscriber != lag.Subscriber || o.To < lag.From-slack || o.From > lag.To
	})
	return lag.Kind == result.Lagging && lag.Length() < result.Int(20) && len(near) == 2 &&
		near[0].Kind == result.Down && near[0].To < lag.From+slack && len(near[0].Partitions) > len(lag.Partitions)
}

// exceptions tells what did work during downtime.
func exceptions(in *result.Incident) (text i18n.Text) {
	switch {
	case in.Trickle > 0 && in.Uneven: // the count leaves out what got through before and after each partition's own stall
		text = i18n.T("with brief interruptions in which messages got through")
	case in.Trickle > 0 && in.Side == result.WriteSide && in.Failed > in.Trickle: // a send that timed out may have been stored too
		text = i18n.Pluralf(in.Trickle, "only %s send was acknowledged", "only %s sends were acknowledged", i18n.Number(in.Trickle))
	case in.Trickle > 0:
		text = i18n.Pluralf(in.Trickle, "only %s message got through", "only %s messages got through", i18n.Number(in.Trickle))
	}
	if in.Messages > 0 && in.Messages <= fewMessages && in.Repeats == 0 && (in.Side == result.WriteSide || in.Example != "") { // lost messages are not counted
		count := i18n.Pluralf(in.Messages, "%d message was affected", "%d messages were affected", in.Messages)
		if in.Side == result.ReadSide && !in.Open {
			count = i18n.Pluralf(in.Messages, "%d message was waiting by then", "%d messages were waiting by then", in.Messages)
		}
		text = chain(semicolon, text, count)
	}
	if in.FirstResumed > 0 {
		text = chain(semicolon, text, i18n.Textf("a part of this traffic had resumed at %s", clock(in.FirstResumed)))
	}
	return text
}

// weakAfter returns the status of the weak acknowledgements with which write downtime ended, or "".
func weakAfter(in *result.Incident, r *result.Result) string {
	// The period of a harm may have long gaps, but an incident has none.
	soon := func(p [2]result.Number) bool { return p[0] <= in.To+6*slack && p[1] >= in.To+2*slack }
	goesOn := slices.ContainsFunc(r.Incidents, func(o result.Incident) bool {
		return o.Side == result.WriteSide && (soon([2]result.Number{o.From, o.To}) || slices.ContainsFunc(o.Occurrences, soon))
	})
	for _, h := range r.Harms {
		if in.Side == result.WriteSide && h.Kind == result.HarmWeak && h.First <= in.To+slack/5 && h.Last >= in.To+2*slack && (goesOn || h.Last <= in.To+6*slack) {
			return h.Status
		}
	}
	return ""
}

// harmsOn leaves out the harms that are known to concern only other partitions.
func harmsOn(partitions []string, harms []result.Harm) []result.Harm {
	return slices.DeleteFunc(slices.Clone(harms), func(h result.Harm) bool {
		return len(h.Partitions) > 0 && len(without(h.Partitions, partitions)) == len(h.Partitions)
	})
}

// withLossAfter adds that write downtime ended with acknowledgements of messages that were not kept.
func withLossAfter(text i18n.Text, in *result.Incident, harms []result.Harm) i18n.Text {
	switch _, to := dropsAround(in.To+slack, harms); {
	case in.Side != result.WriteSide:
	case to >= in.To+2*slack:
		return i18n.Textf("%s, but the messages that are acknowledged next are lost", text)
	case slices.ContainsFunc(harms, func(h result.Harm) bool {
		return h.Kind == result.HarmDiscarded && h.First >= in.To-slack/5 && h.First <= in.To+slack/5
	}):
		return i18n.Textf("%s, but the messages that are acknowledged next are later removed from the log", text)
	}
	return text
}

// withDropsBefore adds that write downtime followed a period in which the sends only seemed to succeed.
func withDropsBefore(text i18n.Text, in *result.Incident, harms []result.Harm) i18n.Text {
	if from, to := dropsAround(in.From-slack, harms); in.Side == result.WriteSide && in.Repeats == 0 && to > 0 && from < in.From-2*slack {
		return i18n.Textf("%s; before that, from %s, sends seemed to succeed but were lost", text, clock(from))
	}
	return text
}

// dropsAround returns the period around an instant in which messages were dropped at once; zeros if none were.
func dropsAround(at result.Number, harms []result.Harm) (from, to result.Number) {
	for _, h := range harms {
		if !h.DroppedAtOnce() || at < h.First || at > h.Last {
			continue
		}
		reasons := slices.SortedFunc(slices.Values(h.Reasons), func(a, b result.Reason) int { return a.From.Cmp(b.From) })
		from, to = h.First, h.First
		for _, r := range reasons {
			if r.Combined {
				continue
			}
			if r.From > to+slack && r.From > at {
				break
			} else if r.From > to+4*slack { // a producer may send to other partitions in between
				from = r.From
			}
			to = max(to, r.To)
		}
		if to >= at {
			return from, to
		}
	}
	return 0, 0
}

// endOfDowntime returns the end of the downtime that an incident follows at once, or 0. Some partitions or clients may
// have resumed a moment earlier.
func endOfDowntime(all []result.Incident, in *result.Incident) (at sim.Time) {
	for i := range all {
		o := &all[i]
		if (o.Side == in.Side || o.Side == result.WriteSide) && o.Kind == result.Down && in.Kind != result.Down && o.From < in.From &&
			timeOf(o.To-in.From) <= simultaneous+simultaneous/10 {
			at = max(at, timeOf(o.To))
		}
	}
	return at
}

// faultWhileIdle reports whether an incident began well after a fault because no message was waiting in between.
func (b *builder) faultWhileIdle(in *result.Incident) bool {
	return slices.ContainsFunc(b.entries, func(e entry) bool {
		return isCause(&e) && e.at >= timeOf(in.From-in.Idle) && e.at < timeOf(in.From)-simultaneous
	})
}

// afterItsFault returns the time of an incident's start, moved to a fault that follows at once: the first message that
// a fault affects may have been sent just before it.
func (b *builder) afterItsFault(e entry) sim.Time {
	for _, o := range b.entries {
		if isCause(&o) && o.at >= e.at && o.at-e.at < simultaneous/10 {
			return o.at
		}
	}
	return max(e.at, 0)
}

func resumed(who i18n.Text, length result.Number) i18n.Text {
	return i18n.Textf("%s resume after %s of downtime", who, Length(length))
}

func (b *builder) impaired(in *result.Incident, who i18n.Text) i18n.Text {
	length := Length(in.Length())
	if in.Open {
		length = i18n.Textf("at least %s", length)
	}
	text := i18n.Textf("%s are degraded for %s", who, length)
	if in.Kind == result.Lagging {
		text = i18n.Textf("%s lag for %s", who, length)
	}
	var late, failed i18n.Text
	if n := in.Messages - in.Failed - in.Weak; n > 0 {
		late = i18n.Pluralf(n, "%s message waits up to %s", "%s messages wait up to %s", i18n.Number(n), Length(in.LongestWait))
		if _, to := extent(in); in.Side == result.ReadSide && in.Kind == result.Degraded && in.LongestWait > to && timeOf(to+in.LongestWait) >= b.run.Ended {
			late = i18n.Pluralf(n, "%s message waits, and is still unread when the run ends", "%s messages wait, some of them until the run ends", i18n.Number(n))
		}
	}
	if in.Weak > 0 {
		late = chain(comma, late, i18n.Pluralf(in.Weak, "%s message gets a weak acknowledgement without delay",
			"%s messages get a weak acknowledgement without delay", i18n.Number(in.Weak)))
	}
	if in.Failed > 0 {
		failed = i18n.Pluralf(in.Failed, "%s message is never acknowledged", "%s messages are never acknowledged", i18n.Number(in.Failed))
	}
	if len(in.Occurrences) > 1 {
		return i18n.Textf("%s; in all of them, %s", withRepeats(text, in), chain(comma, late, failed))
	}
	return i18n.Textf("%s: %s", text, chain(comma, late, failed))
}

// withRepeats adds how often an incident occurs, if more than once.
func withRepeats(text i18n.Text, in *result.Incident) i18n.Text {
	n := len(in.Occurrences)
	if n < 2 {
		return text
	}
	return i18n.Textf("%s (the longest of %d such incidents between %s and %s)", text, n, clock(in.Occurrences[0][0]), clock(in.Occurrences[n-1][1]))
}

// affected names the traffic that an incident hit: "writes", "reads of group g from t0-1 (1 of 3 partitions)".
func (b *builder) affected(in *result.Incident, outcomes *result.Ledger) i18n.Text {
	var client, where i18n.Text
	if len(in.Partitions) < in.PartitionsOf {
		some := i18n.Textf(b.terms.someOf, len(in.Partitions), in.PartitionsOf)
		if b.partitionCount(b.streamsOf(in.Partitions)) > in.PartitionsOf {
			some = i18n.Textf("%s with traffic", some)
		}
		where = annotate(b.partitions(in.Partitions), some)
	}
	write := in.Side == result.WriteSide
	switch {
	case write && len(in.Clients) < in.ClientsOf && len(in.Clients) > 0:
		client = names(slices.Sorted(slices.Values(in.Clients)))
	case !write && outcomes != nil && len(outcomes.Reads) > 1:
		client = b.subscriber(in.Subscriber)
	}
	switch {
	case write && client.IsZero() && where.IsZero():
		return i18n.T(allWrites)
	case write && client.IsZero():
		return i18n.Textf("writes to %s", where)
	case write && where.IsZero():
		return i18n.Textf("writes by %s", client)
	case write:
		return i18n.Textf("writes by %s to %s", client, where)
	case client.IsZero() && where.IsZero():
		return i18n.T(allReads)
	case client.IsZero():
		return i18n.Textf("reads from %s", where)
	case where.IsZero():
		return i18n.Textf("reads by %s", client)
	}
	return i18n.Textf("reads by %s from %s", client, where)
}

// partitionCount returns how many partitions or queues some streams have.
func (b *builder) partitionCount(streams []string) (n int) {
	for _, name := range streams {
		n += b.run.Partitions[name]
	}
	return n
}

// subscriber names a consumer group, or a single consumer.
func (b *builder) subscriber(name string) i18n.Text {
	if strings.Contains(name, "consumer-") {
		return i18n.Raw(name)
	}
	if b.run.Model == "rabbitmq" && slices.ContainsFunc(b.run.Streams, func(s models.Stream) bool { return s.Name == name }) {
		return i18n.Textf("the consumers of %s", name)
	}
	if len(name) > 1 && !strings.ContainsAny(name, "-_.0123456789") {
		name = strconv.Quote(name) // it could be read as a word of the sentence
	}
	return i18n.Textf("group %s", name)
}

// shortPause tells the longest gap in acknowledgements after a fault if it was too short to be an incident, as a fast
// failover is.
func (b *builder) shortPause(r *result.Result) {
	if r.Ledger == nil || slices.ContainsFunc(r.Incidents, func(in result.Incident) bool { return in.Side == result.WriteSide }) {
		return
	}
	var longest *result.Outage
	pauses := 0
	for i := range r.Outages {
		if o := &r.Outages[i]; o.Kind == "write" && o.Scope == "full" && o.Fault != "" && !o.Open {
			if pauses++; longest == nil || o.To-o.From > longest.To-longest.From {
				longest = o
			}
		}
	}
	if longest == nil || longest.To-longest.From >= r.Ledger.SLO {
		return
	}
	if slices.ContainsFunc(r.Outages, func(o result.Outage) bool {
		return o.Kind == "write" && o.Scope == "full" && o.Fault == "" && o.To < longest.From && o.To-o.From >= (longest.To-longest.From)/3*2
	}) {
		return // the producers have such gaps anyway, for example because they linger
	}
	e := entry{at: timeOf(longest.To), kind: result.MomentPause, weight: essential,
		text: i18n.Textf("writes resume after a pause of %s, within the SLO of %s", Length(longest.To-longest.From), exact(timeOf(r.Ledger.SLO)))}
	if pauses > 1 {
		e.text = i18n.Textf("%s (the longest of %d pauses)", e.text, pauses)
	}
	for i := range longest.Reasons {
		if i+1 < len(longest.Reasons) && strings.HasPrefix(longest.Reasons[i+1].Text.En, longest.Reasons[i].Text.En) {
			continue // the next one says it again
		}
		e.because = chain(then, e.because, annotate(longest.Reasons[i].Text, setting(&longest.Reasons[i])))
	}
	for _, o := range b.run.Events {
		if e.because.IsZero() && o.Kind == "client-reconnected" && strings.HasPrefix(o.Host, "producer-") && o.At > timeOf(longest.From) && o.At <= e.at {
			e.because = i18n.Textf("%s has lost its connection and has to reconnect", o.Host)
		}
	}
	if e.because.IsZero() {
		e.because = i18n.T("mqsim cannot tell")
		for _, o := range b.run.Events {
			if o.Kind == "leader-elected" && !strings.HasPrefix(o.Partition, "__") && b.run.Model == "kafka" && o.At > timeOf(longest.From)-simultaneous/10 && o.At <= e.at {
				e.because = i18n.Textf("the leadership of %s moves to %s at that moment", o.Partition, o.Host)
			}
		}
		if len(longest.Budget) > 0 { // it was over before the next sample
			part := slices.MaxFunc(longest.Budget, func(x, y result.Part) int { return (x.To - x.From).Cmp(y.To - y.From) })
			if part.Kind != result.PartService && part.Kind != result.PartUnexplained {
				e.because = i18n.Textf("the producers waited %s %s", Length(part.To-part.From), part.Text)
			}
		}
	}
	b.add(e)
}
