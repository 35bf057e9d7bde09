package impact

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/result"
)

// This file has the rule by which harms are selected. The report tells them, and the runner explains their seeds.

// Finding is a notable harm, with the run that stands for it.
type Finding struct {
	Figure
	Run *result.Result
	// Main marks the largest loss and the worst other harm, which get a paragraph and a fix.
	Main bool
}

// Select returns each harm that is notable in some run of a system, the worst first. Its run is the chosen one if it is
// notable there, and otherwise the one that has most of it. The runs include the chosen one.
func Select(chosen *result.Result, runs []*result.Result) (list []Finding) {
	for _, f := range figures {
		notable := slices.DeleteFunc(slices.Clone(runs), func(r *result.Result) bool {
			// Whether a stored message waited during an outage of writes is chance, and adds nothing to the table.
			withWrites := r != chosen && f.Side == result.ReadSide && f.Kind == result.Down && !Exceeds(f.Measure(r), r.Metrics["write_downtime"])
			return !f.IsNotable(r) || withWrites
		})
		switch {
		case len(notable) == 0 || (f.Kind == result.Lagging && startsBehind(chosen)):
		case slices.Contains(notable, chosen):
			list = append(list, Finding{Figure: f, Run: chosen})
		default:
			list = append(list, Finding{Figure: f, Run: f.FindWorst(notable)})
		}
	}

	slices.SortStableFunc(list, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), b.weigh().Cmp(a.weigh()))
	})
	for i := range list {
		list[i].Main = i == 0 || (list[i-1].Rank == RankLoss && list[i].Rank != RankLoss)
	}
	return list
}

// FindWorst returns the first of some runs that has most of a harm.
func (f Figure) FindWorst(runs []*result.Result) *result.Result {
	return slices.MaxFunc(runs, func(a, b *result.Result) int { return f.Measure(a).Cmp(f.Measure(b)) })
}

// rank is that of the figure, except that weak acknowledgements come before the degraded writes that consist of them. If most
// sends got one, they also come before downtime of under a tenth of the load.
func (f Finding) rank() Rank {
	r := f.Run
	if f.Harm != result.HarmWeak {
		return f.Rank
	}

	long := func(in result.Incident) bool { return in.Kind == result.Down && in.Length() > r.Window[1]/10 }
	if f.Measure(r) > r.Metrics["attempted"]/2 && !slices.ContainsFunc(r.Incidents, long) {
		return rankMostlyWeak
	}
	if in := FindLongest(r, result.WriteSide, result.Degraded); in != nil && in.Weak > in.Messages/2 {
		return RankFailed
	}
	return f.Rank
}

// weigh orders the findings of one rank. Those without a weight keep the order of the figures.
func (f Finding) weigh() result.Number {
	switch {
	case f.Side == result.WriteSide: // reads that resume somewhat later than writes are the same outage
		return f.Measure(f.Run) / 2 * 3
	case f.Side == result.ReadSide || f.Rank == RankLoss:
		return f.Measure(f.Run)
	}
	return 0
}
