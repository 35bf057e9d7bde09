package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/result"
)

// incidentGroup is an incident with its satellites: the lesser incidents around it that have the same cause.
type incidentGroup struct {
	main *result.Incident
	// rest has the period, the partitions and the clients of all satellites; nil if there is none.
	rest *result.Incident
}

// foldSatellites groups incidents so that one cause is told once. The groups are in order of severity.
func foldSatellites(incidents []result.Incident) (groups []incidentGroup) {
	var open []*result.Incident
	for i := range incidents {
		open = append(open, &incidents[i])
	}
	slices.SortStableFunc(open, func(a, b *result.Incident) int {
		switch {
		case a.Worse(b):
			return -1
		case b.Worse(a):
			return 1
		}
		return 0
	})
	for len(open) > 0 {
		g := incidentGroup{main: open[0]}
		from, to := extent(g.main)
		for open = open[1:]; ; {
			i := slices.IndexFunc(open, func(in *result.Incident) bool {
				begins, ends := extent(in)
				return begins <= to+4*slack && ends >= from-4*slack && isSatellite(in, g.main)
			})
			if i < 0 {
				break
			}
			g.take(open[i])
			from, to, open = min(from, g.rest.From), max(to, g.rest.To), slices.Delete(open, i, i+1)
		}
		groups = append(groups, g)
	}
	return groups
}

// addsNothing reports whether the satellites lie within the period and the traffic of the main incident.
func (g *incidentGroup) addsNothing() bool {
	from, to := extent(g.main)
	return g.rest == nil || g.main.Repeats == 0 && g.rest.From >= from-4*slack && g.rest.To <= to+4*slack &&
		len(without(g.rest.Partitions, g.main.Partitions)) == 0 &&
		(g.main.Side == result.ReadSide || len(without(g.rest.Clients, g.main.Clients)) == 0)
}

// extent returns the period of all occurrences of an incident.
func extent(in *result.Incident) (from, to result.Number) {
	if n := len(in.Occurrences); n > 0 {
		return in.Occurrences[0][0], in.Occurrences[n-1][1]
	}
	return in.From, in.To
}

// isSatellite reports whether an incident is no longer than another, and has no substantial cause of its own.
func isSatellite(in, of *result.Incident) bool {
	main := ledger.MainReason(of).Text.En
	longest := of.Length()
	if of.Kind == result.Down && in.Kind != result.Down { // slow service on other partitions outlasts a stall a little
		longest += longest/4 + result.Int(1)
	}
	if in.Side != of.Side || in.Subscriber != of.Subscriber || in.Length() > longest || in.Open && !of.Open || main == "" ||
		ledger.MainReason(of).Blocker == string(blocker.Unknown) && in.Length() >= result.Int(5) {
		return false
	}
	others := len(without(in.Partitions, of.Partitions)) > 0 || in.Side == result.WriteSide && len(without(in.Clients, of.Clients)) > 0
	if from, to := extent(of); in.Kind == result.Down && in.Length() >= result.Int(5) && (others || in.From < from-4*slack || in.To > to+4*slack) {
		return false // long downtime of other traffic, or at another time, deserves its own figure
	}
	if others && in.Kind != of.Kind && in.Length() >= result.Int(10) && in.Messages > 2*of.Messages {
		return false // it holds up far more traffic
	}
	shared := in.Repeats == 0 && in.From >= of.From-slack && in.To <= of.To+slack || len(in.ByPartition) > 0
	known := slices.Concat(cohortsOf(of)...)
	return !slices.ContainsFunc(cohortsOf(in), func(reasons []result.Reason) bool {
		var same result.Number
		for _, r := range reasons {
			if r.Text.En == main || in.Side == result.WriteSide && strings.Contains(r.Text.En, main) || shared && slices.ContainsFunc(known, func(o result.Reason) bool { return o.Text.En == r.Text.En }) {
				same += r.To - r.From
			}
		}
		return same < extentOf(reasons)/5*4
	})
}

// cohortsOf returns the reasons of each group of partitions that has its own.
func cohortsOf(in *result.Incident) [][]result.Reason {
	all := [][]result.Reason{in.Reasons}
	for _, c := range in.ByPartition {
		all = append(all, c.Reasons)
	}
	return all
}

func (g *incidentGroup) take(in *result.Incident) {
	from, to := extent(in)
	if g.rest == nil {
		g.rest = &result.Incident{
			Side: in.Side, Subscriber: in.Subscriber, PartitionsOf: in.PartitionsOf, ClientsOf: in.ClientsOf, From: from, To: to,
		}
	}
	r := g.rest
	if r.Kind != result.Down {
		r.Kind = in.Kind
	}
	r.Messages, r.Failed = r.Messages+in.Messages, r.Failed+in.Failed
	r.From, r.To = min(r.From, from), max(r.To, to)
	r.Partitions, r.Clients = appendNew(r.Partitions, in.Partitions...), appendNew(r.Clients, in.Clients...)
	sortNames(r.Partitions)
}

// placeOf returns how many groups of the same side are worse than group k, and how many that side has.
func placeOf(groups []incidentGroup, k int) (place, all int) {
	for i, g := range groups {
		if k >= 0 && g.main.Side == groups[k].main.Side {
			if all++; i < k {
				place++
			}
		}
	}
	return place, all
}
