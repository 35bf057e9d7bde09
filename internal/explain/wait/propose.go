package wait

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Proposal is what the samples say about those lanes of an incident that had the same causes.
type Proposal struct {
	Lanes []sample.Lane
	Spans []sample.Span
}

// Propose returns at least one proposal for an incident, that for the most lanes first.
func Propose(ev *sample.Evidence, in *result.Incident) []Proposal {
	own, others := ev.Lanes(scopeOf(in))
	from, to := period(in)
	all := slices.Concat(own, others)
	whole := newBallot(ev, all, from, to)
	cohorts := whole.cohorts(own, in.Kind == result.Down)
	if len(cohorts) <= 1 {
		return []Proposal{{own, whole.spans(in, own, others)}}
	}
	for i, c := range cohorts {
		beside := sliceutil.Filter(all, func(k lane) bool {
			return !k.Read && !slices.Contains(c.Lanes, k) && slices.ContainsFunc(c.Lanes, func(o lane) bool { return o.Client == k.Client })
		})
		// A ballot of its own does not name the clients of other partitions.
		b := newBallot(ev, slices.Concat(c.Lanes, beside), from, resumed(ev, in, c.Lanes))
		cohorts[i].Spans = trim(b.spans(in, c.Lanes, beside))
	}
	return cohorts
}

func scopeOf(in *result.Incident) sample.Scope {
	return sample.Scope{Read: in.Side == result.ReadSide, Group: in.Subscriber, Producers: in.Clients, Partitions: in.Partitions}
}

func period(in *result.Incident) (from, to sim.Time) {
	return sim.Time(in.From.Nanoseconds()), sim.Time(in.To.Nanoseconds())
}

// spans returns the vote of some lanes as it is told for an incident.
func (b *ballot) spans(in *result.Incident, own, others []lane) []span {
	b.ofLag = in.Kind == result.Lagging
	spans := smooth(b.vote(own, others))
	if (in.Kind == result.Down && len(spans) == 1) || len(own) == 0 {
		return spans // something has waited, or there would be no incident
	}
	for i, x := range spans {
		if in.Kind == result.Down && in.Side == result.WriteSide && x.Kind == blocker.CatchingUp { // nothing gets through yet
			spans[i].Cause = sample.EarlierSends.On(x.Host, blocker.Named(x.Host))
		}
		if !x.Found() && x.To <= b.ev.End && !slices.ContainsFunc(own, func(k lane) bool { return b.waited(k, x) }) {
			spans[i].Cause = idle.At(nil)
		}
	}
	return spans
}

// waited reports whether a lane had a message waiting for most of a span.
func (b *ballot) waited(k lane, x span) bool {
	sampled := sample.Most(sample.Covered(b.log[k], x.From, x.To), x.Length())
	if k.Read || !sampled {
		return sampled
	}
	// A producer is also sampled for a while after each failure.
	h, from := b.ev.History, x.From+sample.Interval
	info := &h.Producers[k.Client]
	for seq, s := range h.Sends(k.Client) {
		abandoned := s.Done > b.ev.End && info.Session(uint32(seq)) < len(info.Sessions)
		bad := s.Outcome() != models.Acked || s.Done-s.Due > b.ev.Patience()
		if s.Due < x.To && s.Done > from && bad && !abandoned {
			return true
		}
	}
	return info.Unconfirmed || h.IsStalled(false, k.Client, from, x.To) ||
		slices.ContainsFunc(h.Missed, func(m workload.Miss) bool { return int(m.Producer) == k.Client && m.Due < x.To && m.Until > from })
}

// cohorts divides lanes by the causes of their partitions, the largest group first. Each has the spans of the partition
// that was blocked longest.
func (b *ballot) cohorts(lanes []lane, down bool) (cohorts []Proposal) {
	var partitions []Proposal
	for i, k := range lanes { // they are in order of their partitions
		if i == 0 || lanes[i-1].Part != k.Part {
			own := sliceutil.Filter(lanes, func(o lane) bool { return o.Part == k.Part })
			partitions = append(partitions, Proposal{own, sliceutil.Filter(smooth(b.vote(own, nil)), isPrimary)})
		}
	}
	slices.SortStableFunc(partitions, func(x, y Proposal) int {
		return cmp.Compare(sample.Covered(y.Spans, b.from, b.to), sample.Covered(x.Spans, b.from, b.to))
	})
	for _, p := range partitions {
		if i := slices.IndexFunc(cohorts, func(c Proposal) bool { return b.standsFor(c, p, down) }); i >= 0 {
			cohorts[i].Lanes = append(cohorts[i].Lanes, p.Lanes...)
		} else {
			cohorts = append(cohorts, p)
		}
	}
	for _, c := range cohorts {
		slices.SortStableFunc(c.Lanes, func(x, y lane) int { return cmp.Compare(x.Part, y.Part) })
	}
	slices.SortStableFunc(cohorts, func(x, y Proposal) int {
		return cmp.Or(len(y.Lanes)-len(x.Lanes), cmp.Compare(x.Lanes[0].Part, y.Lanes[0].Part))
	})
	return cohorts[:min(len(cohorts), sample.Few)]
}

// standsFor reports whether the causes of a cohort are also those of a partition. The causes of downtime are told with their
// lengths, so they must agree throughout. For slow service the main one is enough.
func (b *ballot) standsFor(cohort, p Proposal, down bool) bool {
	if len(p.Spans) == 0 { // it only waited for other partitions of its client
		return len(cohort.Spans) == 0 || slices.ContainsFunc(cohort.Lanes, func(k lane) bool { return k.Client == p.Lanes[0].Client })
	}
	main, own := mainCause(cohort.Spans), mainCause(p.Spans)
	if !down && main.Kind == own.Kind && (main.Host == own.Host || main.Kind == blocker.SlowConsumer) {
		return true
	}
	var differs sim.Time
	for _, x := range p.Spans {
		differs += x.Length()
		for _, o := range sample.Within(cohort.Spans, x.From, x.To) {
			if sameOutage(o.Cause, x.Cause) {
				differs -= o.Overlap(x.From, x.To)
			}
		}
	}
	return sample.Minor(differs, b.to-b.from) && slices.ContainsFunc(p.Spans, func(x span) bool { return sameOutage(x.Cause, main) })
}

// trim removes the periods before and after those in which a cohort's own messages waited.
func trim(spans []span) []span {
	if len(spans) > 1 && (!spans[0].Found() || spans[0].Kind == blocker.Idle) {
		spans = spans[1:]
	}
	for n := len(spans) - 1; n > 0 && (!isPrimary(spans[n]) || spans[n].Kind == blocker.Idle); n-- {
		spans = spans[:n]
	}
	return spans
}
