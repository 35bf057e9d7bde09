package gate

import (
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// saturatedNoise is the share by which a latency may move at the rate max without saying anything about the cluster.
// It is then the messages in flight divided by the throughput, so one more producer raises it.
const saturatedNoise = 1

// perMessage ends the name of a cost that was divided by the acknowledged messages.
const perMessage = "_per_message"

// pair is one scenario and system in both files.
type pair struct{ base, now sample }

// identical reports whether the sides share a trace, and every seed that they share has the same figures.
func (p pair) identical() bool {
	found := false
	for _, b := range p.base.results {
		if n := p.now.chosen(b.Seed); n != nil {
			found = sameTrace(b, n)
			if !found {
				return false
			}
		}
	}
	return found && slices.EqualFunc(shared(p.base.runs, p.now.runs), shared(p.now.runs, p.base.runs), func(a, b result.SeedRun) bool {
		return maps.Equal(nonzero(a.Metrics), nonzero(b.Metrics))
	})
}

func nonzero(m result.Metrics) result.Metrics {
	m = maps.Clone(m)
	maps.DeleteFunc(m, func(_ string, v result.Number) bool { return v == 0 })
	return m
}

// sampled reports whether both sides have several seeds.
func (p pair) sampled() bool { return len(p.base.valid()) > 1 && len(p.now.valid()) > 1 }

func (p pair) noiseKnown() bool { return p.sampled() || len(p.now.results[0].Noise) > 0 }

// saturated reports whether producers send as fast as they can.
func (p pair) saturated() bool {
	return p.base.results[0].Metrics["offered_rate"].IsNever() && p.now.results[0].Metrics["offered_rate"].IsNever()
}

// row judges the figure of a budget; false if it has not moved, or is better only within the noise.
func (p pair) row(b Budget) (Row, bool) {
	f, before, after := figureOf(b.Metric), p.base.valid(), p.now.valid()
	if !p.sampled() && f.kind != loss {
		before, after = shared(before, after), shared(after, before)
	}
	was, is := seriesOf(before, b.Metric, ""), seriesOf(after, b.Metric, "")
	if len(was.values) == 0 || len(is.values) == 0 {
		return Row{}, false
	}
	first := p.base.results[0]
	row := Row{Scenario: first.Scenario, System: first.System, Seed: first.Seed, Metric: b.Metric, Budget: b.String(), byDefault: b.byDefault}
	floor, move := p.chooseFloor(b, was), improved|regressed
	// A figure that grows with the load must move both in total and in proportion. Costs are shown in proportion.
	if per := loads[f.kind]; per != "" && b.byDefault {
		if wasPer, isPer := seriesOf(before, b.Metric, per), seriesOf(after, b.Metric, per); len(wasPer.values) > 0 && len(isPer.values) > 0 {
			if f.kind == cost {
				was, is, wasPer, isPer, row.Metric = wasPer, isPer, was, is, b.Metric+perMessage
			}
			move = p.shift(f, b, 0, wasPer, isPer).direction()
		}
	}
	row.Base, row.New, row.BaseRange, row.NewRange = was.mean(), is.mean(), was.span(), is.span()
	row.Percent = changeOf(row.Base, row.New)
	row.classify(p.shift(f, b, floor, was, is), move)
	return row, row.Class != ""
}

// chooseFloor returns the largest change that is too small to matter, for a figure with some values in the baseline.
func (p pair) chooseFloor(b Budget, was series) result.Number {
	switch f := figureOf(b.Metric); {
	case !b.byDefault:
		return b.floor
	case f.kind == harm && was.zero(): // a harm that is new matters however small it is
		return 0
	case f.kind == lag:
		return max(0, p.base.valid()[0].Metrics["throughput"])
	default:
		return f.floor
	}
}

// classify sets the class of a row whose figure has shifted, and which can have moved only in the given ways.
func (r *Row) classify(s shift, move direction) {
	f, worse := r.figure(), s.evidence()
	switch {
	case f.kind == loss && r.Base == 0 && s.above(s.tolerance) > 0, worse == strong && move&regressed != 0:
		r.Class = Regression
	case s.reversed().evidence() == strong && move&improved != 0:
		r.Class = Improvement
	case s.rise() > 0:
		r.Class, r.doubtful = Within, s.rise() > s.tolerance
		if r.byDefault {
			r.doubtful = worse == weak && move&regressed != 0 && s.rise() > float64(f.floor)
		}
	}
}

// direction is a set of ways in which a figure may have moved.
type direction int

const (
	improved direction = 1 << iota
	regressed
)

// direction is the way in which the mean has moved by more than its tolerance, whatever the noise.
func (s shift) direction() (d direction) {
	if s.rise() > s.tolerance {
		d |= regressed
	}
	if -s.rise() > s.tolerance {
		d |= improved
	}
	return d
}

// shift prepares two series for the tests.
func (p pair) shift(f figure, b Budget, floor result.Number, was, is series) shift {
	finite := slices.DeleteFunc(slices.Clone(was.values), result.Number.IsNever)
	var base float64
	if len(finite) > 0 {
		base = math.Abs(float64(series{values: finite}.mean()))
	}
	s := shift{paired: slices.Equal(was.seeds, is.seeds), tolerance: max(b.allowed(base), float64(floor))}
	s.noise = Budget{Percent: p.now.results[0].Noise[f.metric]}.allowed(base)
	if f.kind == latency && b.byDefault && p.saturated() {
		s.noise = saturatedNoise * base
	}
	// What never ended counts as far worse than anything that did.
	never := 2 * (float64(max(0, slices.Max(was.values), slices.Max(is.values))) + s.tolerance + s.noise + 1)
	about, _ := result.LookupMetric(f.metric)
	badness := func(values []result.Number) (out []float64) {
		for _, v := range values {
			switch {
			case v.IsNever():
				out = append(out, never)
			case about.Better > 0:
				out = append(out, -float64(v))
			default:
				out = append(out, float64(v))
			}
		}
		return out
	}
	s.before, s.after = badness(was.values), badness(is.values)
	return s
}

func changeOf(was, is result.Number) result.Number {
	if was.IsNever() || is.IsNever() || was == 0 {
		return result.Never
	}
	return result.Percent(int64(is-was), int64(was))
}

// figure returns what a row measures.
func (r Row) figure() figure { return figureOf(strings.TrimSuffix(r.Metric, perMessage)) }
