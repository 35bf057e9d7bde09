package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file chooses the advice that a block prints.

// Fix is an entry of the advice of a run.
type Fix struct {
	Run *result.Result
	result.Advice
}

// Fixes returns the best advice for each harm of the block, from the runs of its targets. A mitigation that helps several is listed once.
func (s *Summary) Fixes() (list []Fix) {
	for _, f := range s.findings {
		isSought := slices.ContainsFunc(s.Targets, func(target impact.Finding) bool { return target.Run == f.Run })
		i := slices.IndexFunc(f.Run.Advice, func(a result.Advice) bool {
			return (f.IsLoss() && f.IsFixedBy(a)) || (f.IsHelpedBy(a.For) && showsGain(&a))
		})
		if outage, _ := impact.FindOutage(f.Run); f.Figure == outage {
			i = max(i, slices.IndexFunc(f.Run.Advice, f.IsFixedBy)) // an earlier entry may help only the other side
		}
		if !isSought || i < 0 || isFixed(f.Figure, list) {
			continue
		}

		fix := Fix{f.Run, f.Run.Advice[i]}
		if !slices.ContainsFunc(list, func(o Fix) bool { return slices.Equal(o.Set, fix.Set) }) {
			list = append(list, fix)
		}
	}
	return list
}

func isFixed(f impact.Figure, fixes []Fix) bool {
	return (f.IsLoss() || f.Rank == impact.RankDown) && slices.ContainsFunc(fixes, func(fix Fix) bool { return f.IsFixedBy(fix.Advice) })
}

// ListUnfixed returns the losses and the outage of the block for which a fix was sought in vain.
func (s *Summary) ListUnfixed() (list []impact.Finding) {
	fixes := s.Fixes()
	for _, f := range s.findings {
		if f.WasSoughtInVain(f.Run) && !isFixed(f.Figure, fixes) && !slices.ContainsFunc(f.Run.Advice, f.IsFixedBy) {
			list = append(list, f.Finding)
		}
	}
	return list
}

// HasWorstSeeds reports whether advice has the figures of its worst seeds. That of an earlier release has not.
func HasWorstSeeds(a *result.Advice) bool {
	return len(a.Without.Harms) > 0 || a.Without.Writes.Longest().Length+a.Without.Reads.Longest().Length > 0
}

// showsGain reports whether a figure that the block prints for a mitigation gets clearly better. One that only shortens a
// minor incident beside a longer one would read as useless.
func showsGain(a *result.Advice) bool {
	improves := func(without, with result.Service) bool {
		return impact.Exceeds(without.Stopped.Length, with.Stopped.Length) || impact.Exceeds(without.Longest().Length, with.Longest().Length)
	}
	return !HasWorstSeeds(a) || a.Without.Harms[a.For] > a.With.Harms[a.For] ||
		improves(a.Without.Writes, a.With.Writes) || improves(a.Without.Reads, a.With.Reads)
}
