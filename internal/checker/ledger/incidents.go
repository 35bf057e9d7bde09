package ledger

import (
	"cmp"
	"maps"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Scope selects traffic by side, by its producer or group, and by partition. A nil Scope selects all.
type Scope func(side result.Side, owner int, part uint32) bool

// Period is the extent of an incident, to the nanosecond.
type Period struct {
	Side     result.Side
	Kind     result.IncidentKind
	From, To sim.Time
}

// incident is a set of spans that belong together.
type incident struct {
	Period
	spans []*span
	// All of its lanes went down within failed and resumed within resumed.
	failed, resumed [2]sim.Time
}

// party is whose lanes can share an incident: those of all producers, or of one subscriber.
type party struct {
	side  result.Side
	group int
}

func (n *lane) party() party {
	if n.side == result.WriteSide {
		return party{side: n.side}
	}
	return party{n.side, n.owner}
}

// total is what the lanes of a party have carried.
type total struct {
	traffic int64
	parts   map[uint32]bool // without workload.NoPart
	owners  map[int]bool
}

func (l *Ledger) totalOf(p party) *total {
	if l.totals == nil {
		l.totals = map[party]*total{}
		for _, n := range l.lanes {
			t := l.totals[n.party()]
			if t == nil {
				t = &total{parts: map[uint32]bool{}, owners: map[int]bool{}}
				l.totals[n.party()] = t
			}
			if n.traffic > 0 || len(n.expired) > 0 {
				t.traffic, t.parts[n.part], t.owners[n.owner] = t.traffic+n.traffic, true, true
				delete(t.parts, workload.NoPart)
			}
		}
	}
	return l.totals[p]
}

// Periods returns the extents of the incidents of a part of the traffic.
func (l *Ledger) Periods(scope Scope) (out []Period) {
	for _, in := range l.incidents(scope) {
		out = append(out, in.Period)
	}
	return out
}

// Incidents returns all incidents in order of time, without reasons. Partitions and clients that went down together
// and resumed together share one incident; so do those that were degraded at the same time. See also Merge.
func (l *Ledger) Incidents() []result.Incident { return l.IncidentsOf(nil) }

// IncidentsOf is Incidents for a part of the traffic.
func (l *Ledger) IncidentsOf(scope Scope) (out []result.Incident) {
	for _, in := range l.incidents(scope) {
		out = append(out, l.describe(in))
	}
	hasFailed := func(s workload.FinalSend) bool {
		return s.Failed && (scope == nil || scope(result.WriteSide, s.Producer, s.Part))
	}
	if slices.ContainsFunc(l.h.FinalSends, hasFailed) {
		return l.addFailedFinalSends(out)
	}
	return out
}

func (l *Ledger) incidents(scope Scope) []*incident {
	var spans []*span
	for _, n := range l.lanes {
		if scope == nil || scope(n.side, n.owner, n.part) {
			for i := range n.spans {
				spans = append(spans, &n.spans[i])
			}
		}
	}
	lagEnd := func(s *span) sim.Time { // of lag that begins together the longest comes first, so that take can tell brief lag apart
		if s.kind == result.Lagging {
			return s.to
		}
		return distantFuture
	}
	slices.SortStableFunc(spans, func(a, b *span) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(lagEnd(b), lagEnd(a))) })
	var all []*incident
	activeOf := map[party][]*incident{}
	for _, s := range spans {
		recent := activeOf[s.lane.party()]
		active := slices.DeleteFunc(slices.Clone(recent), func(in *incident) bool { return !in.lastsUntil(s.from, recent) })
		if !slices.ContainsFunc(active, func(in *incident) bool { return in.take(s) }) {
			in := &incident{Period: Period{s.lane.side, s.kind, s.from, s.to}, spans: []*span{s}}
			in.failed, in.resumed = s.bounds()
			all, active = append(all, in), append(active, in)
		}
		activeOf[s.lane.party()] = active
	}
	for _, in := range all {
		all = append(all, l.splitPartlyDown(in)...)
	}
	slices.SortStableFunc(all, func(a, b *incident) int { return cmp.Compare(a.From, b.From) })
	for _, in := range all {
		in.dropPreludes()
		if in.Kind == result.Down && mostlyServed(l.h, l.index, l.describe(in)) {
			in.Kind = result.Degraded
		}
	}
	return slices.DeleteFunc(all, func(in *incident) bool {
		shortest := in.spans[0].lane.limit
		if in.Kind != result.Down {
			shortest *= 2 // any one late message takes longer than the limit
		}
		draining := in.Side == result.WriteSide && in.From >= l.run.Duration // the last sends were still in flight
		first := in.spans[0]                                                 // one send that fails quickly shows no downtime, however long it is until the next one is due
		single := len(in.spans) == 1 && first.messages == 1 && first.failed == 1 && first.wait <= shortest && !first.absent
		slight := (single || in.To-in.From <= shortest) && !in.failsUntilTheEnd() // else its size only says when the sends ended
		return slight || in.To <= l.run.Warmup || draining
	})
}

// failsUntilTheEnd reports whether several sends of an open incident have failed.
// Messages that were still waiting in a producer when it died, or when the load ended, show no failure.
func (in *incident) failsUntilTheEnd() bool {
	var failed int64
	for _, s := range in.spans {
		if s.open && !s.worst.dropped && s.worst.id != noMessage {
			failed += s.failed
		}
	}
	return failed > 1
}

// lastsUntil reports whether an incident can still take a span that begins at a time. Lag outlasts a brief gap if another incident
// of the party holds up overdue messages throughout: the subscriber has not caught up, it only cannot read the rest of its backlog.
func (in *incident) lastsUntil(t sim.Time, others []*incident) bool {
	limit := in.spans[0].lane.limit
	if t-in.To <= limit {
		return true
	}
	if in.Kind != result.Lagging || t-in.To > briefAfter(in.To-in.From, limit) {
		return false
	}

	holdsBacklog := func(s *span) bool { return s.to-s.oldest < in.To-limit && t-s.to <= limit }
	return slices.ContainsFunc(others, func(o *incident) bool { return slices.ContainsFunc(o.spans, holdsBacklog) })
}

// splitPartlyDown takes the partitions out of write downtime on which some of its producers went on writing, and returns
// their own incident, if there are any.
func (l *Ledger) splitPartlyDown(in *incident) []*incident {
	if in.Side != result.WriteSide || in.Kind != result.Down || !slices.ContainsFunc(in.spans, func(s *span) bool { return s.lane.owner != in.spans[0].lane.owner }) {
		return nil
	}
	type route struct {
		producer int
		part     uint32
	}
	down, producers, through := map[route]bool{}, map[int]bool{}, map[uint32]int{}
	for _, s := range in.spans {
		down[route{s.lane.owner, s.lane.part}], producers[s.lane.owner] = true, true
	}
	h, edge := l.h, max(sim.Second, (in.To-in.From)/edgePart)
	for i := sort.Search(len(h.Acked), func(i int) bool { return h.Send(h.Acked[i]).Done > in.From+edge }); i < len(h.Acked) && h.Send(h.Acked[i]).Done < in.To-edge; i++ {
		if r := (route{int(h.Acked[i].Producer()), h.Send(h.Acked[i]).FirstPart()}); producers[r.producer] && !down[r] {
			through[r.part]++
		}
	}
	var whole, partly []*span
	for _, s := range in.spans {
		if through[s.lane.part] > trickle*few {
			partly = append(partly, s)
		} else {
			whole = append(whole, s)
		}
	}
	if len(whole) == 0 || len(partly) == 0 {
		return nil
	}
	other := *in
	in.keep(whole)
	other.keep(partly)
	return []*incident{&other}
}

// keep reduces an incident to some of its spans, which are in order of time.
func (in *incident) keep(spans []*span) {
	in.spans, in.From = spans, spans[0].from
	in.To = slices.MaxFunc(spans, func(a, b *span) int { return cmp.Compare(a.to, b.to) }).to
}

// dropPreludes removes from a period of slow service the lanes that were slow only briefly, and down for most of it.
func (in *incident) dropPreludes() {
	if in.Kind == result.Down {
		return
	}
	mostlyDown := func(s *span) bool {
		var down sim.Time
		for _, o := range s.lane.spans {
			if o.kind == result.Down {
				down += max(0, min(o.to, in.To)-max(o.from, in.From))
			}
		}
		return down > (in.To-in.From)/2 && s.to-s.from < (in.To-in.From)/smallPart
	}
	if rest := slices.DeleteFunc(slices.Clone(in.spans), mostlyDown); len(rest) > 0 && len(rest) < len(in.spans) {
		in.keep(rest)
	}
}

// bounds are the periods within which a lane went down and resumed, with a margin for the clients' retry intervals.
func (s *span) bounds() (failed, resumed [2]sim.Time) {
	margin := max(s.lane.limit/2, min((s.to-s.from)/negligiblePart, maxSkew))
	return [2]sim.Time{s.before - margin, s.from + margin}, [2]sim.Time{s.to - margin, s.after + margin}
}

// take adds a span of the same party that began during the incident, if it belongs to it.
func (in *incident) take(s *span) bool {
	first := in.spans[0].lane
	if s.kind != in.Kind {
		return false
	}
	if in.Kind == result.Down {
		failed, resumed := s.bounds()
		failed = [2]sim.Time{max(failed[0], in.failed[0]), min(failed[1], in.failed[1])}
		resumed = [2]sim.Time{max(resumed[0], in.resumed[0]), min(resumed[1], in.resumed[1])}
		if failed[0] > failed[1] || resumed[0] > resumed[1] {
			return false
		}
		if in.Side == result.ReadSide && s.from-in.From > max(longStall*s.lane.limit, (in.To-in.From)/largePart) && s.messages > trickle*few {
			return false // it has traffic, but nothing waited on it for much of the incident
		}
		in.failed, in.resumed = failed, resumed
	} else if margin := max(clearStall*s.lane.limit, (in.To-in.From)/edgePart); s.lane.stream != first.stream &&
		max(s.from-in.From, s.to-in.To, in.To-s.to) > margin {
		return false // another application, which was slow at another time
	} else if in.Kind == result.Lagging && in.To-s.to > max(longStall*s.lane.limit, (in.To-in.From)/smallPart) &&
		s.to-s.from < (in.To-in.From)/smallPart &&
		!slices.ContainsFunc(in.spans, func(o *span) bool { return o.worst.client == s.worst.client }) {
		return false // another consumer, which was behind only briefly
	}
	in.spans, in.To = append(in.spans, s), max(in.To, s.to)
	return true
}

func (l *Ledger) describe(in *incident) result.Incident {
	out := result.Incident{Side: in.Side, Kind: in.Kind, From: result.Seconds(in.From), To: result.Seconds(in.To)}
	if first := in.spans[0]; in.Kind == result.Down {
		out.Idle = result.Seconds(max(0, first.from-max(first.before, 0)))
	}
	out.Quiet = result.Seconds(l.quietAfter(in))
	slices.SortStableFunc(in.spans, func(a, b *span) int { return cmp.Compare(b.wait, a.wait) })
	var sum impact
	var affected int64
	hit, parts, named := map[*lane]bool{}, map[uint32]bool{}, map[string]bool{"": true}
	for _, s := range in.spans {
		sum.add(s.impact)
		out.Uncounted = out.Uncounted || s.absent
		out.Open, out.Trickle = out.Open || s.open, out.Trickle+s.trickle
		if in.Kind == result.Down && s.after == s.to && s.to < in.To-min(settling*s.lane.limit, briefStall) {
			out.Uneven, out.FirstResumed = true, min(cmp.Or(out.FirstResumed, out.To), result.Seconds(s.to))
		}
		margin := min(settling*s.lane.limit, (in.To-in.From)/smallPart)
		out.Uneven = out.Uneven || (in.Kind == result.Down &&
			(s.before > in.From+margin || s.from > in.From+max(clearStall*margin, (in.To-in.From)/smallPart) || (s.after == s.to && s.to < in.To-margin)))
		if !hit[s.lane] {
			affected, hit[s.lane], parts[s.lane.part] = affected+s.lane.traffic, true, true
		}
		if name := l.clientName(in.Side, s.worst.client); !named[name] {
			out.Clients, named[name] = append(out.Clients, name), true
		}
	}
	out.Messages = sum.messages
	out.Failed = sum.failed
	out.Weak = sum.weak
	out.LongestWait = result.Seconds(sum.wait)
	if sum.worst.id != noMessage {
		out.Example = sum.worst.id.String()
	}
	out.Partitions = partNames(l.h, parts)

	who := in.spans[0].lane.party()
	all := l.totalOf(who)
	traffic := all.traffic
	out.PartitionsOf, out.ClientsOf = len(all.parts), len(all.owners)
	if in.Side == result.ReadSide {
		out.Subscriber, out.ClientsOf = l.h.Groups[who.group].Name, len(l.index.Members(who.group))
	}
	out.Share = result.Percent(affected, traffic)
	if in.Kind == result.Degraded { // only some of the messages may have been affected
		usual := result.Int(traffic).Share(result.Percent(int64(in.To-in.From), int64(l.run.Duration)))
		out.Share = min(out.Share, result.Percent(sum.messages, max(usual.Whole(), 1)))
	}
	return out
}

// quietAfter returns for how long no message was due after write downtime that no success has ended, and otherwise 0.
func (l *Ledger) quietAfter(in *incident) sim.Time {
	if in.Side != result.WriteSide || in.Kind != result.Down {
		return 0
	}
	next := l.run.Duration
	for _, s := range in.spans {
		if s.open || s.after-s.to < s.lane.limit {
			return 0
		}
		if sendsElsewhere := s.lane.nextDue(s.to) < in.To && s.after > in.To; sendsElsewhere {
			next = min(next, s.after) // only its return to the partition tests that
		} else {
			next = min(next, s.lane.nextDue(in.To))
		}
	}
	if next < l.run.Duration && next-in.To < settling*in.spans[0].lane.limit {
		return 0
	}
	acked := l.h.Acked
	if len(acked) == 0 || l.h.Send(acked[len(acked)-1]).Done < in.From+in.spans[0].lane.limit {
		return max(sim.Millisecond, next-in.To) // its last sends failed in the drain, and only a final send has succeeded since
	}
	return max(0, next-in.To)
}

func (l *Ledger) clientName(side result.Side, client int32) string {
	switch {
	case client < 0:
		return ""
	case side == result.WriteSide:
		return l.h.Producers[client].Name
	}
	return l.h.Consumers[client].Name
}

// partNames names a set of partitions in their order.
func partNames(h *workload.History, set map[uint32]bool) []string {
	names := []string{}
	for _, part := range slices.Sorted(maps.Keys(set)) { //mqsim:unordered they are sorted
		if part != workload.NoPart {
			names = append(names, h.Parts()[part].Name)
		}
	}
	return names
}
