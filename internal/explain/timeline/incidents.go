package timeline

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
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
	for i := range r.Incidents {
		in := &r.Incidents[i]
		e := entry{at: b.beginning(in), weight: essential, because: b.incidentCause(in), needs: in.Needs, reasons: in.Reasons}
		who := b.affected(in, r.Ledger)
		switch {
		case in.Kind != result.Down:
			e.kind, e.text = result.MomentImpaired, b.impaired(in, who)
		case b.resumes(in):
			e.at, e.kind, e.text = timeOf(in.To), result.MomentResumed, b.resumption(in, who)
		default:
			e.kind, e.text = result.MomentStands, b.stall(in, who)
		}
		if in.Kind == result.Down {
			e.text = annotate(e.text, exceptions(in))
		}
		if isLesser(in, r.Incidents) {
			e.weight = detail
		}
		b.add(e)
	}
}

// isLesser reports whether an incident is left to -v: its side has many worse ones, a worse one of the same subscriber
// dwarfs it, or it is slow service at the edge of a longer one with the same main reason.
func isLesser(in *result.Incident, all []result.Incident) bool {
	worse := slices.DeleteFunc(slices.Clone(all), func(o result.Incident) bool { return o.Side != in.Side || !o.Worse(in) })
	sameKind := func(o result.Incident) bool { return o.Kind == in.Kind }
	return (len(worse) >= maxIncidents && slices.ContainsFunc(worse, sameKind)) || slices.ContainsFunc(worse, func(o result.Incident) bool {
		dwarfs := sameKind(o) && !in.Open && in.Length() < min(o.Length()/sample.MinorShare, result.Seconds(2*transition))
		edge := in.Kind != result.Down && in.Length() < o.Length() && in.From < o.To && o.From < in.To
		return o.Subscriber == in.Subscriber && (dwarfs || (edge && o.MainReason().Text == in.MainReason().Text))
	})
}

// beginning returns when an incident is said to begin. Its first message may have been sent just before the fault, and
// slow service may begin on one partition just before downtime ends on the others.
func (b *builder) beginning(in *result.Incident) sim.Time {
	at := max(timeOf(in.From), 0)
	if i := slices.IndexFunc(b.entries, func(e entry) bool { return isCause(&e) && e.at >= at && e.at-at < instant }); i >= 0 {
		at = b.entries[i].at
	}
	for _, o := range b.result.Incidents {
		if o.Kind == result.Down && in.Kind != result.Down && o.From < in.From && timeOf(o.To-in.From) <= simultaneous+instant {
			at = max(at, timeOf(o.To))
		}
	}
	return at
}

// resumes reports whether downtime ends with working service. If anything in the run casts doubt on that, the timeline
// gives only its length.
func (b *builder) resumes(in *result.Incident) bool {
	if in.Open || in.Quiet > 0 {
		return false
	}
	return len(b.leaderless(in)) == 0 &&
		!slices.ContainsFunc(b.result.Incidents, func(o result.Incident) bool { return continues(&o, in) }) &&
		!slices.ContainsFunc(b.result.Harms, func(h result.Harm) bool { return spoils(&h, in) })
}

// continues reports whether another incident holds up some of the same traffic just after downtime has ended. Catching
// up on a backlog does not count.
func continues(other, in *result.Incident) bool {
	write, after := in.Side == result.WriteSide, in.To+result.Seconds(slack)
	sameClients := other.Side == in.Side && other.Subscriber == in.Subscriber && (!write || sliceutil.Overlap(other.Clients, in.Clients))
	holds := other.To > after && ((other.Kind == result.Down && other.From < after) || (write && other.From < in.From))
	return sameClients && sliceutil.Overlap(other.Partitions, in.Partitions) && holds
}

// spoils reports whether the messages with which downtime ends may be among those that are not kept, or not replicated.
func spoils(h *result.Harm, in *result.Incident) bool {
	unsafe := h.Kind == result.HarmLost || h.Kind == result.HarmDiscarded || h.Kind == result.HarmWeak
	atEnd := h.First <= in.To+result.Seconds(slack) && h.Last >= in.To+result.Seconds(slack)
	return atEnd && ((unsafe && in.Side == result.WriteSide) || h.DroppedAtOnce()) && (len(h.Partitions) == 0 || sliceutil.Overlap(h.Partitions, in.Partitions))
}

// leaderless returns the partitions or broker groups of an incident that still have no working leader when it ends.
func (b *builder) leaderless(in *result.Incident) (units []string) {
	if b.run.Model == "rabbitmq" || (b.run.Model == "rocketmq" && in.Side == result.ReadSide) { // a slave serves reads
		return nil
	}
	end := timeOf(in.To)
	for _, name := range in.Partitions {
		unit, _, _ := strings.Cut(name, "/")
		leader, last := b.leaders.before(unit, end)
		// A RocketMQ broker serves nothing before it is ready, however soon that is.
		starting := b.run.Model == "rocketmq" && b.isKilled(leader, end-transition+instant)
		if last != "" && (leader == "" || starting || b.isKilled(leader, end)) {
			units = sliceutil.AppendNew(units, unit)
		}
	}
	return units
}

// isUneven reports whether some of the traffic of downtime was down for less than its length.
func isUneven(in *result.Incident) bool {
	return in.Uneven || slices.ContainsFunc(in.ByPartition, func(p result.PartitionReasons) bool {
		return len(p.Reasons) > 0 && p.Reasons[len(p.Reasons)-1].To < in.To-result.Seconds(slack)
	})
}

func (b *builder) resumption(in *result.Incident, who i18n.Text) i18n.Text {
	text := resumed(who, in.Length())
	if isUneven(in) {
		text = i18n.Textf("%s resume after up to %s of downtime", who, Length(in.Length()))
	}
	faultWhileIdle := func(e entry) bool {
		return isCause(&e) && e.at >= timeOf(in.From-in.Idle) && e.at < timeOf(in.From)-simultaneous
	}
	if slices.ContainsFunc(b.entries, faultWhileIdle) {
		return i18n.Textf("%s, counted from %s, when the first message had to wait", text, clock(in.From))
	}
	return text
}

func resumed(who i18n.Text, length result.Number) i18n.Text {
	return i18n.Textf("%s resume after %s of downtime", who, Length(length))
}

// stall describes downtime without claiming that service resumes.
func (b *builder) stall(in *result.Incident, who i18n.Text) i18n.Text {
	duration := Length(in.Length())
	switch {
	case in.IsFinalSend():
		return i18n.Textf("%s did not recover: a test send after the load fails", who)
	case in.Open && in.Side == result.WriteSide && !b.run.External:
		return i18n.Textf("%s are down for at least %s and have not recovered by the end of the last send", who, duration)
	case in.Open && timeOf(in.To) < b.run.Ended-transition:
		return i18n.Textf("%s are down for at least %s, and the messages that wait are never delivered", who, duration)
	case in.Open:
		return i18n.Textf("%s are down for at least %s and have not recovered by the end of the run", who, duration)
	case in.Quiet > 0 && timeOf(in.To+in.Quiet) >= b.run.Duration-sim.Millisecond:
		return i18n.Textf("%s are down for at least %s; after that, no further message is due", who, duration)
	case in.Quiet > 0:
		return i18n.Textf("%s are down for at least %s; after that, no message is due until %s", who, duration, clock(in.To+in.Quiet))
	case len(b.leaderless(in)) > 0:
		return i18n.Textf("%s are down for %s, and even then there is no working leader or master for %s", who, duration, b.partitions(b.leaderless(in)))
	case isUneven(in):
		return i18n.Textf("%s are down for up to %s", who, duration)
	}
	return i18n.Textf("%s are down for %s", who, duration)
}

// exceptions tells what did work during downtime.
func exceptions(in *result.Incident) (text i18n.Text) {
	counted := in.Messages > 0 && !in.Uncounted
	if counted && in.Messages <= few && (in.Side == result.WriteSide || in.Example != "") { // lost messages are not counted
		text = i18n.Pluralf(in.Messages, "%d message was affected", "%d messages were affected", in.Messages)
		if in.Side == result.ReadSide && !in.Open {
			text = i18n.Pluralf(in.Messages, "%d message was waiting by then", "%d messages were waiting by then", in.Messages)
		}
	}
	if in.FirstResumed > 0 {
		text = i18n.Chain(semicolon, text, i18n.Textf("a part of this traffic had resumed at %s", clock(in.FirstResumed)))
	}
	return text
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
	if n := in.Messages - in.Failed; n > 0 {
		late = i18n.Pluralf(n, "%s message waits up to %s", "%s messages wait up to %s", i18n.Number(n), Length(in.LongestWait))
		if in.Side == result.ReadSide && in.Kind == result.Degraded && in.LongestWait > in.To && timeOf(in.To+in.LongestWait) >= b.run.Ended {
			late = i18n.Pluralf(n, "%s message waits, and is still unread when the run ends", "%s messages wait, some of them until the run ends", i18n.Number(n))
		}
	}
	if in.Failed > 0 && b.run.External { // a retry can look like a new message
		failed = i18n.Pluralf(in.Failed, "%s send attempt fails", "%s send attempts fail", i18n.Number(in.Failed))
	} else if in.Failed > 0 {
		failed = i18n.Pluralf(in.Failed, "%s message is never acknowledged", "%s messages are never acknowledged", i18n.Number(in.Failed))
	}
	return i18n.Textf("%s: %s", text, i18n.Chain(comma, late, failed))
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
	return traffic(write, client, where)
}

// traffic words writes or reads by some clients in some place. Either is empty if it stands for all.
func traffic(write bool, client, where i18n.Text) i18n.Text {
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
