package report

import (
	"cmp"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file words the heading of a paragraph: what happened, to which part of the traffic, and to how many messages.

// headline words the finding of a subject. It names the seed unless the head of the report does.
func (t *table) headline(sub *subject) string {
	r, f := sub.run, sub.finding
	text := t.describe(sub)
	if f.incident != nil {
		sum := sub.tally(f.incident, nil)
		if sum.Side == result.WriteSide && sum.Messages > 0 && r.Ledger != nil && r.Ledger.Writes.Due > 0 { // as in the table
			w := r.Ledger.Writes
			sum.Messages, sum.Failed, sum.Weak = w.Late+w.Failed+w.Unknown+w.Weak, w.Failed+w.Unknown, w.Weak
		}
		text = t.join(semicolon, text, t.messageCounts(&sum.Incident))
	}

	switch {
	case len(t.s.seeds) <= 1 && !sub.otherSeed():
	case f.incident == nil:
		text = t.say("%s with %s", text, seedFlag(r.Seed))
	default:
		text = t.say(brackets, text, seedFlag(r.Seed))
	}
	if f.isLoss() {
		return t.join(semicolon, text, t.lossOverSeeds(sub))
	}
	return t.join(semicolon, text, t.nameWorstSeed(sub))
}

// describe says what happened in a subject, without its seed and without the messages of an incident.
func (t *table) describe(sub *subject) string {
	f := sub.finding
	switch {
	case f.incident == nil:
		return t.harmHeading(sub.run, f)
	case f.incident.Kind == paused:
		return t.say("writes paused for %s", span(f.size))
	}
	return t.incidentHeading(sub)
}

// nameWorstSeed points to the seed behind the table's figure, if the subject explains less than two thirds of that.
func (t *table) nameWorstSeed(sub *subject) string {
	f := sub.finding
	var figure impact.Figure
	format := span
	if f.incident != nil {
		figure.Side, figure.Kind = f.incident.Side, f.incident.Kind
	} else {
		figure, format = f.column.Figure, func(n result.Number) string { return plainNumber(n, 0) }
	}

	worst := figure.FindWorst(sub.system.everySeed)
	if sub.alone || figure.Measure(worst)/3*2 <= f.size {
		return ""
	}
	return t.say("up to %s with %s", format(figure.Measure(worst)), seedFlag(worst.Seed))
}

// harmHeading is "93 messages lost in logs and audit". A message that was never sent got no error.
func (t *table) harmHeading(r *result.Result, f *finding) string {
	text := t.in(impact.Describe(f.column.Harm, f.size.Whole()))
	if len(f.parts) > 0 {
		text = t.say("%[1]s in %[2]s", text, t.topicList(topicsIn(f.parts)))
	}
	switch unsent := r.Metrics["not_attempted"]; {
	case f.column.Harm == result.HarmWeak:
		return t.join(brackets, text, t.weakStatuses(r))
	case slices.Contains(r.LowerBounds, f.column.Metric):
		return t.say("at least %s", text)
	case f.column.Harm == result.HarmFailed && unsent > 0:
		return t.say(brackets, text, t.say("%s never sent", plainNumber(unsent, 0)))
	}
	return text
}

// weakStatuses names what producers were told in place of SEND_OK, the most frequent first.
func (t *table) weakStatuses(r *result.Result) string {
	counts := map[string]int64{}
	for _, h := range r.Harms {
		if h.Kind == result.HarmWeak && h.Status != "" {
			counts[h.Status] += h.Count
		}
	}
	statuses := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b)) })
	if len(statuses) > 1 {
		for i, status := range statuses {
			statuses[i] = unbroken(i18n.Number(counts[status]) + " " + status)
		}
	}
	return t.join(comma, statuses...)
}

// lossOverSeeds says how many seeds have the loss of a subject, unless all do, and which has most, if its cell is a range.
func (t *table) lossOverSeeds(sub *subject) (text string) {
	runs, kind := sub.system.everySeed, sub.finding.column.Harm
	count := func(r *result.Result) int64 { return impact.Count(r, kind) }
	n := len(slices.DeleteFunc(slices.Clone(runs), func(r *result.Result) bool { return count(r) == 0 }))
	switch {
	case n == len(runs):
	case kind == result.HarmLost:
		text = t.in(i18n.Pluralf(n, "%d of %d seeds loses some", "%d of %d seeds lose some", n, len(runs)))
	case kind == result.HarmSkipped:
		text = t.in(i18n.Pluralf(n, "%d of %d seeds skips some", "%d of %d seeds skip some", n, len(runs)))
	default:
		text = t.in(i18n.Pluralf(n, "%d of %d seeds has some", "%d of %d seeds have some", n, len(runs)))
	}
	worst := sub.finding.column.FindWorst(runs)
	if s := (row{system: sub.system}).figure(sub.finding.column.count); s.min < s.max && count(worst) > count(sub.run) {
		text = t.join(comma, text, t.say("up to %s with %s", i18n.Number(count(worst)), seedFlag(worst.Seed)))
	}
	return text
}

// incidentHeading is "writes to 1 of 3 partitions stopped for 30.0 s". If the run has several topics, it has a clause for each
// incident that is the longest of some topic.
func (t *table) incidentHeading(sub *subject) string {
	f := sub.finding
	if len(f.parts) == 0 {
		return t.incidentClause(sub, f.incident, topicsOf(sub.run, f.incident.Partitions))
	}

	groups := merged(f.parts, func(a, b *finding) bool { return a.incident == b.incident })
	var clauses []string
	for _, g := range groups[:min(len(groups), maxTopics)] {
		clauses = append(clauses, t.incidentClause(sub, g.incident, g.topics))
	}
	if len(groups) > maxTopics {
		clauses = append(clauses, t.say("shorter for %s", t.topicList(topicsIn(groups[maxTopics:]))))
	}
	return t.join(comma, clauses...)
}

// traffic names the writes or the consumers that an incident hit.
func (t *table) traffic(r *result.Result, in *incidentTally, topics []string) string {
	where := t.topicList(topics)
	if n := len(in.Partitions); n > 0 && n < in.PartitionsOf && in.PartitionsOf > r.Load.Streams {
		some := i18n.Msg("%d of %d queues")
		if r.Model == "kafka" {
			some = "%d of %d partitions"
		}
		where = t.join(brackets, where, t.say(some, n, in.PartitionsOf))
	}
	if in.Side == result.ReadSide {
		who := t.say("consumers")
		if len(topics) == 0 && r.Ledger != nil && len(r.Ledger.Reads) > len(in.subscribers) {
			who = t.say("consumers of %s", t.topicList(in.subscribers))
		}
		return t.join("%[1]s on %[2]s", who, where)
	}
	who := t.say(labelWrites)
	if n := len(in.Clients); n > 0 && n < in.ClientsOf && len(topics) == 0 {
		who = t.say("writes by %d of %d producers", n, in.ClientsOf)
	}
	return t.join("%[1]s to %[2]s", who, where)
}

// incidentClause says what happened to the traffic of some topics in the whole run, how often, and for how long at most.
func (t *table) incidentClause(sub *subject, longest *result.Incident, topics []string) string {
	sum := sub.tally(longest, topics)
	stop, _ := stopOf(sum.Side).figure(sub.run)
	if sum.Kind == result.Down && sum.wider && len(topics) == 0 && stop == sum.Length() { // the others only had no message waiting at first
		sum.Partitions, sum.Clients, sum.wider = nil, nil, false
	}

	who := t.traffic(sub.run, &sum, topics)
	if sum.wider && sum.Repeats > 1 && !isOpen(longest) { // it was another part each time
		who = t.join("%[1]s on %[2]s", t.say("some consumers"), t.topicList(topics))
		if sum.Side == result.WriteSide {
			who = t.join("%[1]s to %[2]s", t.say("some writes"), t.topicList(topics))
		}
	}

	sum.wider = sum.wider && len(topics) == 0 // "others" would be read as other topics
	text := t.addDuration(t.say(chooseVerb(longest), who), &sum)
	if sub.alone {
		return t.say("from %s, %s", span(longest.From), text)
	}
	return text
}

// addDuration continues "writes stopped" with how often and for how long.
func (t *table) addDuration(text string, sum *incidentTally) string {
	length, open := span(sum.Length()), isOpen(&sum.Incident)
	switch {
	case sum.Repeats == 2 && !open:
		return t.say("%s twice, for up to %s", text, length)
	case sum.Repeats > 2 && !open:
		return t.say("%s %d times, for up to %s", text, sum.Repeats, length)
	case sum.Uneven:
		text = t.say("%s for up to %s", text, length)
	default:
		text = t.say("%[1]s for %[2]s", text, length)
	}

	if open {
		text = t.say("%s and had not recovered at the end", text)
	}
	switch {
	case sum.Repeats > 1:
		return t.say("%s (the longest of %d incidents)", text, sum.Repeats)
	case sum.wider:
		return t.say("%s, others more briefly", text)
	}
	return text
}

func chooseVerb(in *result.Incident) i18n.Msg {
	writes := in.Side == result.WriteSide
	switch {
	case in.Kind == result.Lagging:
		return "%s were behind"
	case in.Kind == result.Degraded && writes:
		return "%s were degraded"
	case in.Kind == result.Degraded:
		return "%s received some messages late"
	case writes && in.Trickle > 0:
		return "%s nearly stopped"
	case writes:
		return "%s stopped"
	case in.Trickle > 0:
		return "%s could hardly read"
	}
	return "%s could not read"
}

// messageCounts says what became of the messages of an incident; "" if the result does not count them.
func (t *table) messageCounts(in *result.Incident) (text string) {
	n, late := in.Messages, in.Messages-in.Failed-in.Weak
	switch {
	case n == 0, in.Uncounted:
		return ""
	case in.Side == result.ReadSide && in.Kind == result.Down:
		return t.in(i18n.Pluralf(n, "%s message waited", "%s messages waited", i18n.Number(n)))
	case in.Side == result.ReadSide:
		return t.in(i18n.Pluralf(n, "%s message waited %s", "%s messages waited up to %s", i18n.Number(n), span(in.LongestWait)))
	case late > 0 && in.Failed == 0:
		text = t.in(i18n.Pluralf(late, "%s send was late, none failed", "%s sends were late, none failed", i18n.Number(late)))
	case late > 0:
		text = t.in(i18n.Pluralf(late, "%s send was late, %s failed", "%s sends were late, %s failed", i18n.Number(late), i18n.Number(in.Failed)))
	case in.Failed > 0:
		text = t.in(impact.Describe(result.HarmFailed, in.Failed))
	}
	if in.Weak > 0 {
		text = t.join(comma, text, t.in(impact.Describe(result.HarmWeak, in.Weak)))
	}
	return text
}
