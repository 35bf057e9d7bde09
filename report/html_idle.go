package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file finds the read downtime in which no message waited, so that the bars show all that the table counts.

// idleRead is a period in which the consumers of some partitions had nothing to read.
type idleRead struct {
	from, to  result.Number
	isPartial bool
}

// findIdleReads returns the periods without deliveries while writes were down or messages were being lost. A result records only the
// length of the longest, and not its place. Consumers first work off their backlog, so each is the end of its period, and no longer than that.
func findIdleReads(r *result.Result) (list []idleRead) {
	longest := r.Metrics["read_idle"]
	add := func(from, to result.Number, isPartial bool) {
		from = max(from, to-longest)
		if !isPartial {
			from = max(from, findLastDelivery(r.Series, from, to))
		}
		if from < to {
			list = append(list, idleRead{from, to, isPartial})
		}
	}

	for i := range r.Incidents {
		if in := &r.Incidents[i]; in.Side == result.WriteSide && in.Kind == result.Down && !impact.IsStray(in) {
			for _, o := range listOccurrences(in) {
				add(o[0], o[1], isPartial(r, in))
			}
		}
	}
	for _, p := range joinLosses(r.Harms) {
		if p.to-p.from > second {
			add(p.from, p.to, findLastDelivery(r.Series, p.from, p.to) > p.from)
		}
	}
	return list
}

func listOccurrences(in *result.Incident) [][2]result.Number {
	if len(in.Occurrences) == 0 {
		return [][2]result.Number{{in.From, in.To}}
	}
	return in.Occurrences
}

// joinLosses returns the periods in which the lost messages were acknowledged. Losses with different causes can follow each other.
func joinLosses(harms []result.Harm) (periods []idleRead) {
	lost := slices.DeleteFunc(slices.Clone(harms), func(h result.Harm) bool { return h.Kind != result.HarmLost || h.Expired() })
	slices.SortFunc(lost, func(a, b result.Harm) int { return a.First.Cmp(b.First) })
	for _, h := range lost {
		if last := len(periods) - 1; last >= 0 && h.First <= periods[last].to+second {
			periods[last].to = max(periods[last].to, h.Last)
		} else {
			periods = append(periods, idleRead{from: h.First, to: h.Last})
		}
	}
	return periods
}

// findLastDelivery returns the end of the last step that lies within a period and has a delivery; 0 if none does.
func findLastDelivery(s *result.Series, from, to result.Number) (end result.Number) {
	if s == nil {
		return 0
	}
	for i, delivered := range s.Delivered {
		if start := s.Step * result.Number(i); delivered > 0 && start >= from && start+s.Step <= to {
			end = start + s.Step
		}
	}
	return end
}
