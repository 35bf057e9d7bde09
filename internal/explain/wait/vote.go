package wait

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// exactly returns the prevailing causes of a scope as consecutive spans, also those that are shorter than the resolution of the samples.
func exactly(ev *sample.Evidence, of sample.Scope, from, to sim.Time) []sample.Span {
	own, others := ev.Lanes(of)
	return newBallot(ev, slices.Concat(own, others), from, to).vote(own, others)
}

// OfLane returns the causes of a producer's sends to a partition, or to any if that is workload.NoPart.
func OfLane(ev *sample.Evidence, k sample.Lane, from, to sim.Time) []sample.Span {
	of := sample.Scope{Producers: []string{ev.History.Producers[k.Client].Name}}
	if k.Part != workload.NoPart {
		of.Partitions = []string{ev.History.Parts()[k.Part].Name}
	}
	return exactly(ev, of, from, to)
}

// ballot is the log of some lanes in one period. Causes that the samples cannot rank are one candidate in it, so that
// they do not seem to take turns.
type ballot struct {
	ev       *sample.Evidence
	from, to sim.Time
	log      sample.Log
	ofLag    bool // it explains a backlog that is read in order
}

func newBallot(ev *sample.Evidence, lanes []lane, from, to sim.Time) *ballot {
	var all []blocker.Cause
	total := map[blocker.Cause]sim.Time{}
	for _, k := range lanes {
		for _, x := range sample.Within(ev.Log[k], from, to) {
			if _, seen := total[x.Cause]; !seen && x.Found() {
				all = append(all, x.Cause)
			}
			total[x.Cause] += x.Overlap(from, to)
		}
	}
	candidate := joinClients(all, total, ev.IsClient)
	lossy := sliceutil.Filter(all, func(c blocker.Cause) bool { return c.Kind == blocker.SlowNetwork && c.Has(blocker.Lossy) })
	if host := commonEnd(lossy); host != "" { // a sample finds every lossy link, whether or not it is the one that delays
		for _, c := range lossy {
			candidate[c] = lossyHost.On(host, blocker.Named(host))
		}
	}
	b := &ballot{ev: ev, from: from, to: to, log: sample.Log{}}
	for _, k := range lanes {
		for _, x := range sample.Within(ev.Log[k], from, to) {
			b.log[k] = sample.Extend(b.log[k], span{Cause: candidate[x.Cause], From: max(x.From, from), To: min(x.To, to)})
		}
	}
	return b
}

// joinClients maps the causes that differ only in their client to one that names all of those clients.
func joinClients(all []blocker.Cause, total map[blocker.Cause]sim.Time, isClient func(string) bool) map[blocker.Cause]blocker.Cause {
	families, joint := map[blocker.Cause][]blocker.Cause{}, map[blocker.Cause]blocker.Cause{}
	for _, c := range all {
		key := c.Masked(isClient)
		families[key] = append(families[key], c)
	}
	for _, family := range families { //mqsim:unordered each sets the keys of its own members
		longest := slices.MaxFunc(family, func(a, b blocker.Cause) int { return cmp.Compare(total[a], total[b]) })
		told := sliceutil.Filter(family, func(c blocker.Cause) bool { return !sample.Minor(total[c], total[longest]) })
		slices.SortStableFunc(told, func(a, b blocker.Cause) int { return slices.Compare(a.Hosts(), b.Hosts()) })
		one, named := told[0], told[0].Hosts()
		own := len(named)
		for _, c := range told[1:] {
			named = append(named, sliceutil.Filter(c.Hosts(), func(host string) bool { return !slices.Contains(named, host) })...)
		}
		if len(named) > own {
			one = likewise.Because(one, blocker.Named(named[own:]...))
		}
		for _, c := range family {
			joint[c] = one
		}
	}
	return joint
}

// commonEnd returns the only host that the links of some causes have in common, or "".
func commonEnd(links []blocker.Cause) string {
	if len(links) == 0 {
		return ""
	}
	common := sliceutil.Filter(links[0].Root().Hosts(), func(host string) bool {
		return !slices.ContainsFunc(links, func(c blocker.Cause) bool { return !slices.Contains(c.Root().Hosts(), host) })
	})
	if len(common) != 1 {
		return ""
	}
	return common[0]
}

// vote returns the prevailing causes of some lanes as consecutive spans. others are further lanes of the same producers,
// which count where these have no cause of their own: a producer's buffer, threads and transactions are shared.
func (b *ballot) vote(own, others []lane) (spans []span) {
	others = sliceutil.Filter(others, func(o lane) bool {
		return slices.ContainsFunc(own, func(k lane) bool { return k.Client == o.Client }) && b.canBeHeldUp(o)
	})
	times := []sim.Time{b.from, b.to}
	for _, k := range slices.Concat(own, others) {
		for _, x := range b.log[k] {
			times = append(times, x.From, x.To)
		}
	}
	slices.Sort(times)
	times = slices.Compact(times)
	for i, t := range times[:len(times)-1] {
		c := b.prevailing(own, t)
		if sample.Secondary(c) {
			holding := sliceutil.Filter(others, func(k lane) bool { return b.hasOpenSends(k, t) })
			if other := b.prevailing(holding, t); !sample.Secondary(other) {
				c = heldUp.Because(other)
			}
		}
		spans = sample.Extend(spans, span{Cause: c, From: t, To: times[i+1]})
	}
	return spans
}

// canBeHeldUp reports whether a lane is that of a producer that waits for responses, or has reached its limit.
func (b *ballot) canBeHeldUp(k lane) bool {
	return !k.Read && (!b.ev.History.Producers[k.Client].Unconfirmed || sample.Covered(b.ev.Producers[k.Client].Held, b.from, b.to) > 0)
}

// hasOpenSends reports whether a lane may have had more than a few of the unanswered sends of its producer at an instant.
func (b *ballot) hasOpenSends(k lane, t sim.Time) bool {
	p := &b.ev.Producers[k.Client]
	i := sort.Search(len(p.Stalls), func(i int) bool { return p.Stalls[i].To > t })
	if i == len(p.Stalls) || p.Stalls[i].From > t || p.Stalls[i].Open == nil || p.Limit == 1 {
		return true
	}
	open := p.Stalls[i].Open
	return sample.Most(open[k.Part]*len(open), p.Limit) // of an even share
}

// prevailing returns the cause that most lanes have at an instant, among those of the highest rank.
func (b *ballot) prevailing(lanes []lane, t sim.Time) (best blocker.Cause) {
	var candidates []blocker.Cause
	var votes []int
	most := 0
	for _, k := range lanes {
		c := b.log.At(k, t)
		if !c.Found() || b.rank(c) < b.rank(best) {
			continue
		}
		i := slices.Index(candidates, c)
		if i < 0 {
			i, candidates, votes = len(candidates), append(candidates, c), append(votes, 0)
		}
		votes[i]++
		if votes[i] > most || b.rank(c) > b.rank(best) {
			best, most = c, votes[i]
		}
	}
	return best
}

// rank orders causes by how much they say. A primary cause beats a secondary one. One that holds single messages back is
// also sampled on lanes without a backlog, so it explains a lag only if no lane has another.
func (b *ballot) rank(c blocker.Cause) int {
	switch {
	case sample.Secondary(c):
		return 0
	case b.ofLag && c.Has(blocker.Selective):
		return 1
	}
	return 2
}
