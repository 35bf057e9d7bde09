package impact

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// This file has the rules by which a seed and its harms are selected. The report tells them, and the runner explains their seeds.

// Finding is a notable harm, with the run that stands for it.
type Finding struct {
	Figure
	Run *result.Result
	// Open marks an outage that had not ended, and for which no other finding stands.
	Open bool
}

// FindWorstRun returns the first of some runs that is worst, or nil if there is none. A report shows and explains that run.
func FindWorstRun(runs []*result.Result) (worst *result.Result) {
	var highest []int64
	for _, r := range runs {
		if own := weigh(r); slices.Compare(own, highest) > 0 {
			worst, highest = r, own
		}
	}
	return worst
}

// weigh returns what makes a run bad, the gravest first.
func weigh(r *result.Result) []int64 {
	var failed, missing int64
	if r.Verdict == result.Fail {
		failed = 1
	}
	for _, f := range figures {
		if f.Rank == RankLoss {
			missing += Count(r, f.Harm)
		}
	}

	writes, _ := MeasureService(r, result.WriteSide)
	reads, _ := MeasureService(r, result.ReadSide)
	return []int64{
		failed, missing, int64(len(ListKinds(r))), Count(r, result.HarmDiscarded),
		int64(writes.Unavailable + reads.Unavailable), int64(writes.Down.Length + reads.Down.Length), Count(r, result.HarmFailed),
	}
}

// Select returns the harms that are notable in the chosen run, and the problems that only other runs have, each with the run that
// has most of it. The losses are first, by size, and those of other runs last. The runs include the chosen one.
func Select(chosen *result.Result, runs []*result.Result) (list []Finding) {
	for _, f := range figures {
		isProblem := f.IsLoss() || f.Harm == result.HarmWaiting
		notable := sliceutil.Filter(runs, func(r *result.Result) bool { return (r == chosen || isProblem) && f.IsNotable(r) })
		open := slices.DeleteFunc(slices.Clone(runs), func(r *result.Result) bool { return FindOpen(r, f.Side) == nil })
		isOpenElsewhere := f.Kind == result.Down && len(open) > 0 && FindOpen(chosen, f.Side) == nil

		switch {
		case len(notable) == 0 || (f.Kind == result.Lagging && StartsBehind(chosen)):
		case slices.Contains(notable, chosen):
			list = append(list, Finding{Figure: f, Run: chosen})
		default:
			list = append(list, Finding{Figure: f, Run: f.FindWorst(notable)})
		}
		if isOpenElsewhere {
			list = append(list, Finding{Figure: f, Run: f.FindWorst(open), Open: true})
		}
		if f.Side == result.WriteSide && f.Kind == result.Down && hidesOpen(chosen, f) {
			list = append(list, Finding{Figure: f, Run: chosen, Open: true})
		}
	}

	place := func(f Finding) result.Number {
		switch {
		case f.Rank == RankLoss:
			return -f.Measure(f.Run)
		case f.IsLoss():
			return 0
		case f.Run == chosen:
			return 1
		}
		return 2
	}
	slices.SortStableFunc(list, func(a, b Finding) int { return cmp.Compare(place(a), place(b)) })
	return list
}

// hidesOpen reports whether a run has an outage that had not ended, and for which its figure does not stand.
func hidesOpen(r *result.Result, f Figure) bool {
	open := FindOpen(r, f.Side)
	return open != nil && (!f.IsNotable(r) || open != FindLongest(r, f.Side, f.Kind))
}

// FindOpen returns the downtime of a side that had not ended when the run did, or else an incident in which some sends
// were still failing then; nil if there is neither.
func FindOpen(r *result.Result, side result.Side) (worst *result.Incident) {
	for _, kind := range []result.IncidentKind{result.Down, result.Degraded} {
		for i := range r.Incidents {
			in := &r.Incidents[i]
			if in.Side == side && in.Kind == kind && in.Open && (kind == result.Down || in.Failed > 0) && (worst == nil || in.Worse(worst)) {
				worst = in
			}
		}
		if worst != nil {
			break
		}
	}
	return worst
}

// FindWorst returns the first of some runs that has most of a harm.
func (f Figure) FindWorst(runs []*result.Result) *result.Result {
	return slices.MaxFunc(runs, func(a, b *result.Result) int { return f.Measure(a).Cmp(f.Measure(b)) })
}
