package report

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/result"
)

// This file gathers the size and the reasons of a harm.

// finding is an incident, or all harms of one column.
type finding struct {
	metric   string
	incident *result.Incident // nil for harms
	column   *harmColumn      // nil for an incident
	// size is the length of the incident or the number of messages. The reasons have their portions in the same unit.
	size    result.Number
	reasons []portion
	parts   []topicPart // if the run has several topics
	// places are the sets of partitions that waited about as long as any, each with its own reasons. The longest come first.
	places []place
}

// place is a set of partitions with the same reasons.
type place struct {
	partitions []string
	reasons    []portion
}

// sameKind reports whether two findings belong to the same line of a cell.
func (f *finding) sameKind(o *finding) bool { return f.metric == o.metric && f.column == o.column }

func (f *finding) isLoss() bool { return f.column != nil && f.column.Rank == impact.RankLoss }

// sideFinding is the longest incident of a side and kind, with those of the other topics as its parts.
func sideFinding(r *result.Result, in *result.Incident) *finding {
	f := incidentFinding(in)
	f.parts = incidentParts(r, f)
	return f
}

func incidentFinding(in *result.Incident) *finding {
	f := &finding{metric: result.IncidentMetric(in.Side, in.Kind), incident: in, size: in.Length()}
	portions := func(reasons []result.Reason) (list []portion) {
		for _, why := range reasons {
			if why.Blocker != string(blocker.Idle) { // else nobody waited, so there is nothing to account for
				list = append(list, portion{Reason: why, size: why.To - why.From})
			}
		}
		return list
	}
	if len(in.ByPartition) == 0 {
		f.reasons = portions(in.Reasons)
		return f
	}
	for _, p := range in.ByPartition {
		f.places = append(f.places, place{p.Partitions, portions(p.Reasons)})
	}
	slices.SortStableFunc(f.places, func(a, b place) int { return total(b.reasons).Cmp(total(a.reasons)) })
	f.reasons = f.places[0].reasons // the partitions that waited longest decide the length
	f.places = slices.DeleteFunc(f.places, func(p place) bool { return total(p.reasons) < mostOf(total(f.reasons)) })
	return f
}

// mostOf returns so much of a size that the rest can be passed over in silence.
func mostOf(size result.Number) result.Number { return size / 5 * 4 }

func harmFinding(r *result.Result, c *harmColumn) *finding {
	f := &finding{metric: c.Metric, column: c, size: result.Int(impact.Count(r, c.Harm)), parts: harmParts(r, c)}
	for i := range r.Harms {
		if h := &r.Harms[i]; impact.KindOf(h) == c.Harm {
			f.reasons = append(f.reasons, harmPortions(h)...)
		}
	}
	return f
}

func harmPortions(h *result.Harm) (list []portion) {
	for k, why := range h.Reasons {
		if why.Count > 0 || k == 0 { // without counts, the first reason is that of all messages
			list = append(list, portion{Reason: why, size: result.Int(cmp.Or(why.Count, h.Count))})
		}
	}
	return list
}
