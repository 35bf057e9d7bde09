package reasons

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// This file says how the backlog of busy consumers came about. It grows in four ways, and each message is counted in
// one of them: it waited at the onset, it was held up in its producer and arrived in a burst, it arrived while nothing
// new was delivered, or it arrived faster than the consumers worked. pace.go and idle.go say why the backlog lasted.

// lag is the period in which the consumers of some keys work off a backlog.
type lag struct {
	*facts
	in  *result.Incident
	all []result.Incident
	period
	busy      periods // in which samples found the consumers busy
	consumers []int   // that finished messages of the keys, the busiest first
	// keys are all that these consumers worked on; wider says that the incident has fewer.
	keys  []key
	wider bool
	flows flows // by key

	onset  sim.Time
	gaps   periods   // in which no key delivered anything new
	down   []periods // by key: its read downtime
	bursts []rise
}

// growth is one contribution to a backlog.
type growth struct {
	at       sim.Time
	messages int // that stayed in the backlog
	text     i18n.Text
	capacity bool // the text says how much the consumers can process
}

// count adds a message.
func (g *growth) count(a arrival) {
	if g.messages == 0 || a.at < g.at {
		g.at = a.at
	}
	if a.kept {
		g.messages++
	}
}

// newLag returns nil if no consumer finished a message of the keys while samples found one busy.
func (s *Sampler) newLag(in *result.Incident, r *result.Result, keys []key, busy []span) *lag {
	if s.work.facts == nil {
		s.work.facts = s.newFacts(r.Model)
	}
	l := &lag{facts: s.work.facts, in: in, all: r.Incidents, period: period{busy[0].from, busy[len(busy)-1].to}}
	for _, x := range busy {
		l.busy = append(l.busy, period{x.from, x.to})
	}
	if l.keys, l.consumers = s.work.connected(keys, l.from, l.to); len(l.consumers) == 0 {
		return nil
	}
	own := slices.DeleteFunc(slices.Clone(l.keys), func(k key) bool { return !slices.Contains(keys, k) })
	if readers := s.work.readers(own, l.from, l.to); !slices.ContainsFunc(readers, func(c int) bool { return !l.hardlyWorks(c, l.busy) }) {
		l.keys, l.consumers = own, readers // a far busier consumer of other keys says nothing about these
	}
	l.wider = slices.ContainsFunc(l.keys, func(k key) bool { return !slices.Contains(in.Partitions, s.partitionName(k.part)) }) ||
		len(keys) < len(in.Partitions) && len(l.keys) > len(keys)
	for _, k := range l.keys {
		l.flows = append(l.flows, s.work.flows[k])
	}
	l.onset = l.flows.onset(l.from)
	for _, o := range l.all { // an earlier lag has said how its backlog came about
		if o.Side == result.ReadSide && o.Kind == result.Lagging && o.Subscriber == in.Subscriber && o.To <= in.From &&
			o.Length() > result.Int(5) && !slices.ContainsFunc(in.Partitions, func(name string) bool { return !slices.Contains(o.Partitions, name) }) {
			l.onset = max(l.onset, timeOf(o.To))
		}
	}
	l.findStalls()
	l.findBursts()
	return l
}

// cause describes the contributions that matter in order of time, and then the pace of the consumers.
func (l *lag) cause() blocker.Blocker {
	b := blocker.Blocker{Kind: blocker.SlowConsumer, Host: l.h.Consumers[l.consumers[0]].Name}
	idle, prefetchedElsewhere := l.idleness(&b)
	parts := slices.Concat(l.carried(), l.inBursts(), l.inStalls(), l.overloads(prefetchedElsewhere))
	total := 0
	for _, g := range parts {
		total += g.messages
	}
	const most = 2
	slices.SortStableFunc(parts, func(x, y growth) int { return y.messages - x.messages })
	parts = slices.DeleteFunc(parts[:min(len(parts), most)], func(g growth) bool { return g.messages < max(total/5, l.least()) })
	slices.SortStableFunc(parts, func(x, y growth) int { return cmp.Compare(x.at, y.at) })
	var clauses []i18n.Text
	for _, g := range parts {
		clauses = append(clauses, g.text)
	}
	if !slices.ContainsFunc(parts, func(g growth) bool { return g.capacity }) {
		clauses = append(append(clauses, l.pace()), l.hotSpot()...)
	}
	for i, text := range slices.Concat(clauses, l.stickiness(), l.waste(), l.byPriority(), idle) {
		if strings.Contains(b.Text.En, text.En) && i > 0 {
			continue
		}
		if i > 0 {
			text = i18n.Textf("%s; %s", b.Text, text)
		}
		b.Text = text
	}
	if l.wider {
		b.Text = i18n.Textf("%s. These figures include the other partitions or queues that the same consumers read", b.Text)
	}
	return b
}

// passesBy reports whether a busy consumer finished none of the overtaken messages, and those that did had time to spare.
func (l *lag) passesBy(busy string) bool {
	return l.in.Kind == result.Degraded && !slices.ContainsFunc(l.consumers, func(c int) bool { return l.h.Consumers[c].Name == busy || l.load(c, l.busy) >= fullLoad })
}

// least is the size of a backlog that takes the consumers a quarter of the SLO.
func (l *lag) least() int {
	return int(max(1, l.capacity(l.consumers)*int64(l.SLO/4)/int64(1000*sim.Second)))
}

// findStalls finds the periods since the onset in which nothing new was delivered.
func (l *lag) findStalls() {
	times := []sim.Time{l.onset, l.to}
	for i, k := range l.keys {
		done := l.flows[i].done
		times = append(times, done[upTo(done, l.onset):upTo(done, l.to)]...)
		var down periods
		for _, o := range l.all {
			if o.Side == result.ReadSide && o.Kind == result.Down && o.Subscriber == l.in.Subscriber && slices.Contains(o.Partitions, l.partitionName(k.part)) {
				if n := upTo(done, timeOf(o.From+o.To)/2); timeOf(o.To) > l.onset && timeOf(o.From) < l.to { // its own part of the incident
					p := period{timeOf(o.From) - sim.Millisecond, timeOf(o.To)}
					if n > 0 {
						p.from = max(p.from, done[n-1])
					}
					if n < len(done) && !o.Open && o.Trickle == 0 {
						p.to = min(p.to, done[n])
					}
					down = append(down, p)
				}
			}
		}
		l.down = append(l.down, down)
	}
	var slowest sim.Time
	for _, c := range l.consumers {
		slowest = max(slowest, l.h.Consumers[c].Process)
		for _, a := range endingIn(l.work.byConsumer[c], l.onset, l.to) {
			if a.advances() { // also a retry, which has left the flows
				times = append(times, a.At)
			}
		}
	}
	slices.Sort(times)
	for i := 1; i < len(times); i++ {
		if times[i]-times[i-1] > max(l.SLO/2, 2*slowest) {
			l.gaps = append(l.gaps, period{times[i-1], times[i]})
		}
	}
}

// findBursts finds the periods in which more messages arrived than fell due.
func (l *lag) findBursts() {
	var steps []step
	for _, f := range l.flows {
		for _, a := range f.arriving(l.onset, workload.Never) {
			if a.at-a.due <= Interval || a.initial || a.due > l.to {
				continue
			}
			if steps = append(steps, step{a.due, -1}); a.at <= l.to {
				steps = append(steps, step{a.at, 1})
			}
		}
	}
	for _, r := range rises(steps, max(l.least(), 2)) {
		late := func(a arrival) bool { return r.heldUp(a) && a.at-a.due > l.SLO }
		if slices.ContainsFunc(l.flows, func(f *flow) bool { return slices.ContainsFunc(f.arriving(r.from-1, r.to), late) }) {
			l.bursts = append(l.bursts, r)
		}
	}
}

// heldUp reports whether a message was due before a burst and arrived in it.
func (r rise) heldUp(a arrival) bool { return a.due < r.from && r.from <= a.at && a.at <= r.to }

// carried counts the messages that were waiting at the onset.
func (l *lag) carried() []growth {
	n := l.flows.waiting(l.onset)
	g := growth{at: l.onset - 1, messages: n, text: i18n.T("an earlier backlog is still there")}
	if n < len(l.consumers)+4*l.least() && l.onset > 0 { // they are in hand, or finished within the SLO
		return nil
	}
	initial := l.flows.sum(func(f *flow) int { return f.initial })
	if processed := l.flows.sum(func(f *flow) int { return upTo(f.done, l.onset) }); initial > 0 && processed <= initial/10 {
		g.text = i18n.Pluralf(initial, "the run starts with a backlog of %s message", "the run starts with a backlog of %s messages", i18n.Number(initial))
	}
	return []growth{g}
}

// inBursts counts the sends that had been held up. They matter as far as the consumers did not keep up with them.
func (l *lag) inBursts() []growth {
	var g growth
	var grown, bursts int
	var due period
	for _, r := range l.bursts {
		with, first := g, r.from
		for _, f := range l.flows {
			for _, a := range f.arriving(r.from-1, r.to) {
				if r.heldUp(a) {
					with.count(a)
					first = min(first, a.due)
				}
			}
		}
		if by := min(with.messages-g.messages, l.flows.waiting(r.to)-l.flows.waiting(r.from-1)); by >= l.least() {
			if bursts++; bursts == 1 {
				due.from = first
			}
			g, grown, due.to = with, grown+by, r.from
		}
	}
	during := func(kind result.IncidentKind) bool {
		return slices.ContainsFunc(l.all, func(o result.Incident) bool {
			return o.Side == result.WriteSide && o.Kind == kind && timeOf(o.From) < due.to && timeOf(o.To) > due.from+(due.to-due.from)/2
		})
	}
	var which i18n.Msg = "the sends that had been held up"
	if during(result.Down) {
		which = "the sends that queued up during the write downtime"
	} else if during(result.Degraded) {
		which = "the sends that queued up while writes were degraded"
	} else if slices.ContainsFunc(l.h.Producers, func(p workload.ProducerInfo) bool { return p.Delay >= l.SLO }) {
		which = "the sends that a producer has collected, as configured,"
	}
	if g.text = i18n.Textf("%s arrive in a burst", which); bursts > 1 {
		g.text = i18n.Textf("%s arrive in bursts", which)
	}
	g.messages = grown
	return []growth{g}
}

// text describes a period, or an instant if it is short.
func (p period) text() i18n.Text {
	if p.to-p.from < sim.Second/2 {
		return i18n.Textf("at %s s", seconds(p.from).Fixed(1))
	}
	return i18n.Textf("from %s s to %s s", seconds(p.from).Fixed(1), seconds(p.to).Fixed(1))
}

// inStalls counts the other messages that arrived in the downtime of their keys, and in each further gap.
func (l *lag) inStalls() []growth {
	down, gaps := growth{text: i18n.T("messages pile up during the read downtime")}, make([]growth, len(l.gaps))
	for i, f := range l.flows {
		for _, a := range f.arriving(l.onset, l.to) {
			switch gap, _ := slices.BinarySearchFunc(l.gaps, a.at, func(p period, t sim.Time) int { return cmp.Compare(p.to, t) }); {
			case a.initial:
			case slices.ContainsFunc(l.bursts, func(r rise) bool { return r.heldUp(a) }):
			case slices.ContainsFunc(l.down[i], func(p period) bool { return p.from < a.at && p.to > l.to }): // it waits for a later lag
			case l.down[i].has(a.at):
				down.count(a)
			case gap < len(gaps) && l.gaps[gap].from < a.at:
				gaps[gap].count(a)
			}
		}
	}
	for i := range gaps {
		if g := &gaps[i]; g.messages >= l.least() {
			g.text = l.describeGap(period{g.at, l.gaps[i].to})
		}
	}
	return append(gaps, down)
}

// partitions names the partitions of a few keys, and counts those of more.
func (l *lag) partitions(keys []key) i18n.Text {
	if len(keys) > 3 || len(keys) == 0 {
		return i18n.Textf("%d of the partitions or queues", len(keys))
	}
	var names []i18n.Text
	for _, k := range slices.SortedFunc(slices.Values(keys), func(x, y key) int { return cmp.Compare(x.part, y.part) }) {
		name := i18n.Raw(l.partitionName(k.part))
		if group, queue, ok := strings.Cut(name.En, "/"); ok {
			name = i18n.Textf("%s on %s", queue, "broker-"+group)
		}
		names = append(names, name)
	}
	return i18n.List(names)
}

// describeGap describes a stall that is no incident of its own, with the blocker that samples found for most of it.
func (l *lag) describeGap(p period) i18n.Text {
	text := i18n.Textf("messages pile up %s", p.text())
	if start := l.h.Consumers[slices.MinFunc(l.consumers, func(x, y int) int {
		return cmp.Compare(l.h.Consumers[x].Start, l.h.Consumers[y].Start)
	})].Start; start > (p.from+p.to)/2 && len(l.work.readers(l.keys, 0, start)) == 0 {
		return i18n.Textf("messages pile up because the consumers start only at %s s", seconds(start).Fixed(1))
	}
	if p.to <= timeOf(l.in.From) || p.from >= l.from { // else the incident's previous reason says why
		for _, x := range l.window(l.keys, p.from, p.to).spans(l.keys, nil) {
			if !secondary(x.Blocker) && x.Kind != blocker.SlowConsumer && x.length() > (p.to-p.from)/3*2 {
				return i18n.Textf("%s because %s", text, x.Text)
			}
		}
	}
	return text
}

// overloads finds the periods in which, apart from stalls and bursts, more messages arrived than were processed.
// prefetchedElsewhere says that a consumer was idle because another one held the messages.
func (l *lag) overloads(prefetchedElsewhere bool) (all []growth) {
	var steps []step
	apart := slices.Clone(l.gaps)
	for _, r := range l.bursts {
		apart = append(apart, period{r.from - 1, r.to})
	}
	for i, f := range l.flows {
		for _, p := range slices.Concat(apart, l.down[i]).outside(period{l.onset, l.to}) {
			for _, a := range f.arriving(p.from, p.to) {
				steps = append(steps, step{a.at, 1})
			}
			for _, t := range f.done[upTo(f.done, p.from):upTo(f.done, p.to)] {
				steps = append(steps, step{t, -1})
			}
		}
	}
	for _, r := range rises(steps, max(l.least(), len(l.consumers)+1)) {
		g := growth{at: r.from, messages: r.by}
		p := period{r.from, r.to}
		if g.text, g.capacity = l.describeOverload(p, apart); !g.capacity { // messages that were lost or skipped overload no consumer
			grown := 0
			for i, f := range l.flows {
				for _, up := range l.down[i].outside(p) {
					grown += flows{f}.waiting(up.to) - flows{f}.waiting(up.from)
				}
			}
			g.messages = min(g.messages, grown)
		}
		if shift := l.shiftedTraffic(p); g.capacity && len(shift) > 0 {
			g.text = i18n.Textf("%s; %s", g.text, shift[0])
		}
		if !g.text.IsZero() && (g.capacity || !prefetchedElsewhere) {
			all = append(all, g)
		}
	}
	return all
}
