package advice

import (
	"iter"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file judges a mitigation by writes and deliveries together.

// measureDowntime returns the longest downtime of either side.
func measureDowntime(r *result.Result) result.Number {
	return max(r.Metrics["write_downtime"], r.Metrics["read_downtime"], r.Metrics["delivery_downtime"])
}

// isBrief reports whether a problem belongs to a disruption of a second or two, on every seed.
func (s *search) isBrief(problem outcome) bool {
	isLong := func(metric string) bool { return max(s.Result.Metrics[metric], s.chance[metric]) >= impact.BriefStop }
	return !s.OneProblem && problem.rank == rankDowntime && !slices.ContainsFunc([]string{"write_downtime", "read_downtime", "write_degraded"}, isLong)
}

// putBothSidesFirst yields the mitigations of a list in their order, except for those that shorten the downtime of one side
// and leave the other down for clearly longer. These come last, the one with the least downtime first.
func (s *search) putBothSidesFirst(list []models.Cure, problem outcome) iter.Seq[models.Cure] {
	type candidate struct {
		models.Cure
		downtime result.Number
	}

	return func(yield func(models.Cure) bool) {
		var oneSided []candidate
		for _, m := range list {
			var left, downtime result.Number
			if !s.OneProblem && problem.rank == rankDowntime && problem.isTime() {
				for _, p := range s.verify(m, problem) {
					left, downtime = max(left, p.left(problem)), max(downtime, measureDowntime(p.after))
				}
			}

			if downtime > farMore.of(left)+impact.BriefStop {
				oneSided = append(oneSided, candidate{m, downtime})
			} else if !yield(m) {
				return
			}
		}

		slices.SortStableFunc(oneSided, func(a, b candidate) int { return a.downtime.Cmp(b.downtime) })
		for _, c := range oneSided {
			if !yield(c.Cure) {
				return
			}
		}
	}
}

// measureWorst returns the figures of the worst seed without and with a mitigation, in the measures of a report's table.
func (ps pairs) measureWorst(chosen *result.Result) (without, with result.WorstSeed) {
	measure := func(runs []*result.Result) result.WorstSeed {
		worst := result.WorstSeed{
			Writes: impact.MeasureWorst(chosen, runs, result.WriteSide), Reads: impact.MeasureWorst(chosen, runs, result.ReadSide), Harms: result.Metrics{},
		}
		for _, r := range runs {
			for _, o := range targetable {
				if !o.isTime() && o.of(r) > worst.Harms[o.metric] {
					worst.Harms[o.metric] = o.of(r)
				}
			}
		}
		return worst
	}

	var before, after []*result.Result
	for _, p := range ps {
		if !p.light {
			before, after = append(before, p.before), append(after, p.after)
		}
	}
	return measure(before), measure(after)
}
