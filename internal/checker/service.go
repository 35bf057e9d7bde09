package checker

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/result"
)

// This file turns what the rule for outages finds into metrics.

var sides = []result.Side{result.WriteSide, result.ReadSide}

// service is how writes or reads fared.
type service struct {
	*outage.Figures
	side         result.Side
	load, inTime []int64 // the weights of the messages, by the cell in which they were due
}

func (g *gauge) countServices() {
	g.writes, g.reads = g.countService(result.WriteSide), g.countService(result.ReadSide)
}

func (g *gauge) countService(side result.Side) *service {
	s := &service{side: side, load: make([]int64, len(g.cells.from)), inTime: make([]int64, len(g.cells.from))}
	traffic, cells := g.ledger.Traffic(side), g.cells.finger()
	traffic.Messages = g.sel.narrow(side, traffic.Messages)
	s.Figures = outage.Measure(traffic, func(m *outage.Message, isInTime bool) {
		cell := cells.at(g.ledger.FindScheduled(side, m))
		s.load[cell] += m.Weight
		s.inTime[cell] += m.Weight * flag(isInTime)
	})
	return s
}

func (g *gauge) serviceOf(side result.Side) *service {
	if side == result.WriteSide {
		return g.writes
	}
	return g.reads
}

// measureServices adds the availability, the downtime and the lag of some periods. Outages are cut at their borders.
func (g *gauge) measureServices(m result.Metrics, when periods, inWindow []bool) {
	cut := func(o *outage.Outage) periods { return when.clip(o.From, o.To) }
	g.writes.measureAvailability(m, inWindow)
	g.writes.measureOutages(m, cut)
	if !g.hasReaders() || g.readsOnlyDeadLetters() {
		return
	}

	g.reads.measureAvailability(m, inWindow)
	g.reads.measureOutages(m, cut)
	var peak int64
	for cell, from := range g.cells.from {
		if when.has(from) {
			peak = max(peak, g.lag[cell])
		}
	}
	m["peak_lag"] = result.Int(peak)
}

func (s *service) measureAvailability(m result.Metrics, inWindow []bool) {
	var load, inTime int64
	for cell, isMarked := range inWindow {
		load += s.load[cell] * flag(isMarked)
		inTime += s.inTime[cell] * flag(isMarked)
	}
	m[string(s.side)+"_availability"] = result.Percent(inTime, load)
}

// measureOutages adds the metrics of those parts of the outages that count.
func (s *service) measureOutages(m result.Metrics, counted func(*outage.Outage) periods) {
	measure := func(list []outage.Outage) (sum, longest result.Number) {
		for i := range list {
			for _, p := range counted(&list[i]) {
				length := seconds(p.to) - seconds(p.from) // as a reader of the result computes it
				sum, longest = sum+length, max(longest, length)
			}
		}
		return sum, longest
	}

	side := string(s.side)
	m[side+"_downtime"], m[side+"_outage"] = measure(s.Outages)
	_, m[side+"s_stopped"] = measure(s.Stops)
}

// findSide returns the side whose outages a metric measures. ok is false for other metrics.
func findSide(m MetricInfo) (side result.Side, ok bool) {
	for _, side := range sides {
		if suffix, found := strings.CutPrefix(m.Name, string(side)); found {
			return side, slices.Contains([]string{"_downtime", "_outage", "s_stopped"}, suffix)
		}
	}
	return "", false
}

// measureFault returns a metric of the outages that a fault has caused or prolonged. They count whole, since a failover can
// outlast its fault.
func (j *Judgement) measureFault(r Ref, side result.Side) (result.Number, bool, i18n.Text) {
	if _, why := j.in.within(r.Scope.Name, ""); !why.IsZero() {
		return 0, false, why
	}

	var held []period
	for _, f := range j.in.Faults {
		if f.Name == r.Scope.Name && f.fired() {
			held = append(held, period{f.From, max(f.To, f.From+reach)})
		}
	}
	when, m := union(held), result.Metrics{}
	j.all.serviceOf(side).measureOutages(m, func(o *outage.Outage) periods {
		if len(when.clip(o.From, o.To)) == 0 {
			return nil
		}
		return periods{{o.From, o.To}}
	})
	_, isMeasured := j.metrics[r.Name()]
	return m[r.Name()], isMeasured, i18n.Text{}
}

// hasReaders reports whether a selected group reads during the load.
func (g *gauge) hasReaders() bool {
	for group, start := range g.groupStart {
		if start < g.Duration && g.sel.reads(g.facts, group) {
			return true
		}
	}
	return false
}

// readsOnlyDeadLetters reports whether the consumers receive messages but are owed none, so that their waits cannot be measured.
func (g *gauge) readsOnlyDeadLetters() bool {
	isOwed := slices.ContainsFunc(g.ledger.Outcomes().Reads, func(r result.ReadOutcomes) bool { return r.Owed > 0 })
	return !isOwed && len(g.h.Deliveries) > 0 && len(g.h.Streams) > 1 && len(g.h.Acked) > 0 && g.h.External == nil
}
