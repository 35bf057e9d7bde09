package report

import (
	"html/template"
	"slices"

	"github.com/mqsim/mqsim/internal/base/chart"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file has what reports add for a benchmark: a run at the maximum rate, an overloaded one, or one of --vary.

const (
	labelOffered     i18n.Msg = "offered"
	labelAchieved    i18n.Msg = "achieved"
	labelLimit       i18n.Msg = "bottleneck"
	labelUnsaturated i18n.Msg = "no server saturated"
	labelInFlight    i18n.Msg = "messages in flight"
)

// isBenchmark reports whether a run was about throughput, by design or because the load was too much.
func isBenchmark(r *result.Result) bool {
	offered, measured := r.Metrics["offered_rate"]
	_, value := result.SplitVariant(r.System)
	switch {
	case !measured || r.Verdict == result.Invalid:
		return false
	case offered.IsNever() || value != "":
		return true
	case r.Limit != nil && (r.Limit.Kind != result.Thread || len(r.Faults) == 0): // a fault that slows a disk or a CPU down holds a thread at any rate
		return true
	case len(r.Faults)+len(r.Operations) > 0:
		return fallsBehind(r, r.Phases["steady"], findSteadyEnd(r))
	}
	return r.Metrics["write_downtime"]+r.Metrics["rejected"] == 0 && fallsBehind(r, r.Metrics, r.Window[1])
}

// findSteadyEnd returns when the first fault or operation began.
func findSteadyEnd(r *result.Result) result.Number {
	end := r.Window[1]
	for _, f := range r.Faults {
		end = slices.MinFunc([]result.Number{end, f.From}, result.Number.Cmp)
	}
	for _, o := range r.Operations {
		end = slices.MinFunc([]result.Number{end, o.At}, result.Number.Cmp)
	}
	return end
}

// fallsBehind reports whether writes could not keep up with the load in a period of a run, given its metrics and its end. A phase also
// has the first instants of an incident that the next fault causes, so writes must have been degraded for longer than the SLO.
func fallsBehind(r *result.Result, m result.Metrics, end result.Number) bool {
	isSlow := func(in result.Incident) bool {
		return in.Side == result.WriteSide && in.Kind == result.Degraded && min(in.To, end)-in.From > r.Ledger.SLO
	}
	return r.Ledger != nil && slices.ContainsFunc(r.Incidents, isSlow) && m["throughput"] < m["offered_rate"].Share(result.Int(95))
}

func (s *section) isBenchmark() bool {
	return slices.ContainsFunc(s.systems, func(y *system) bool { return slices.ContainsFunc(y.valid(), isBenchmark) })
}

// hasPhases reports whether the table of results has the throughput before, during and after faults.
func (s *section) hasPhases() bool {
	return slices.ContainsFunc(s.systems, func(y *system) bool {
		return len(y.everySeed) > 0 && len(shownRun(y).Faults) > 0 && !summary.ReadRun(shownRun(y)).Has(summary.Throughput)
	})
}

func (y *system) consumersFallBehind() bool {
	delivered := y.stat("delivered_rate").median
	return delivered > 0 && delivered < y.stat("throughput").median.Share(result.Int(90))
}

func pageCacheOnly(r *result.Result) bool { return r.Limit != nil && r.Limit.PageCacheOnly }

// classifyLimit returns what limits the throughput of a run; "" if that is only the offered rate.
func classifyLimit(r *result.Result) impact.LimitKind {
	switch {
	case r.Limit != nil:
		return impact.ClassifyLimit(r.Limit.Resource, r.Resources, r.Load.WaitingSenders)
	case r.Metrics["offered_rate"].IsNever():
		return impact.LimitWaiting
	}
	return ""
}

// throughputMeasures are the columns of the table of a benchmark. With faults, a mean rate over the whole load would say little.
func (t *table) throughputMeasures() []measure {
	metric := func(title, name string, format func(result.Number) string) measure {
		return t.measure(title, true, func(y *system) cell {
			if v := shownRun(y).Metrics[name]; !v.IsNever() || name == "offered_rate" {
				return cell{text: format(v)}
			}
			return cell{text: "-"}
		})
	}

	all := []measure{t.names(), metric(t.say(labelOffered), "offered_rate", offeredText)}
	if !t.s.hasPhases() {
		all = append(all, metric(t.say(labelAchieved), "throughput", rateText), metric("MB/s", "throughput_bytes", megabytes), metric("p50", "p50", span))
	}
	return append(all, metric("p99", "p99", span), t.limitMeasure())
}

// throughputMetrics are the metrics that the table of a benchmark, or a note below it, shows.
func (s *section) throughputMetrics() []string {
	switch {
	case s.isBenchmark() && s.hasPhases():
		return []string{"offered_rate", "p99", "catch_up"}
	case s.isBenchmark():
		return []string{"offered_rate", "throughput_bytes", "p50", "p99", "catch_up"}
	}
	return nil
}

// limitMeasure is the column of bottlenecks. A phase that several systems all share stands once, in its title.
func (t *table) limitMeasure() measure {
	var phases []string
	for _, y := range t.s.systems {
		if r := shownRun(y); r != nil && r.Limit != nil && r.Limit.Phase != "" {
			phases = append(phases, r.Limit.Phase)
		}
	}
	if len(phases) > 1 && len(phases) == len(t.s.systems) && len(slices.Compact(phases)) == 1 {
		title := t.say(phaseTexts[phases[0]], t.say(labelLimit))
		return t.measure(title, false, func(y *system) cell { return cell{text: t.in(shownRun(y).Limit.Label())} })
	}
	return t.measure(t.say(labelLimit), false, func(y *system) cell { return cell{text: t.bottleneckText(shownRun(y))} })
}

func rateText(n result.Number) string { return valueText("throughput", n) }

func offeredText(n result.Number) string {
	if n.IsNever() {
		return "max"
	}
	return rateText(n)
}

func megabytes(bytes result.Number) string { return (bytes / 1e6).Fixed(pickDigits(bytes / 1e6)) }

// phaseTexts place a limit in a phase.
var phaseTexts = map[string]i18n.Msg{"steady": "%s before the fault", "fault": "%s during the fault", "recovery": "%s after the fault"}

func (l language) limitText(limit *result.Limit) string {
	if limit == nil {
		return l.say(labelUnsaturated)
	}
	if phase, ok := phaseTexts[limit.Phase]; ok {
		return l.say(phase, limit.Label())
	}
	return l.in(limit.Label())
}

// throughputNotes stand below the table of a benchmark.
func (t *table) throughputNotes() (notes []string) {
	var cached, lagging []string
	estimated := map[impact.LimitKind][]string{}
	for _, y := range t.s.systems {
		r := shownRun(y)
		switch {
		case r == nil:
			continue
		case impact.OutrunsReplicas(r):
			lagging = append(lagging, unbroken(y.name+" "+rateText(r.Metrics["sustainable_throughput"])))
		case pageCacheOnly(r):
			cached = append(cached, unbroken(y.name+" "+rateText(r.Metrics["sustainable_throughput"])))
		default:
			kind := classifyLimit(r)
			estimated[kind] = append(estimated[kind], unbroken(y.name))
		}
		if text := t.catchUp(r); text != "" {
			notes = append(notes, t.say(colon, unbroken(y.name), text))
		}
	}
	if len(lagging) > 0 {
		notes = slices.Insert(notes, 0, t.say("Replicas fall behind, and store only: %s", t.join(semicolon, lagging...)))
	}
	if len(cached) > 0 {
		notes = slices.Insert(notes, 0, t.say("Once the page cache is full, the disks limit the rate: %s", t.join(semicolon, cached...)))
	}
	if names := estimated[impact.LimitCPU]; len(names) > 0 {
		notes = append(notes, t.say("The throughput of %s rests on estimated CPU costs: %s.", t.list(names), t.wordRange(impact.LimitCPU)))
	}
	if names := estimated[impact.LimitWaiting]; len(names) > 0 {
		notes = append(notes, t.say("The throughput of %s rests on the estimated time of a send: %s.", t.list(names), t.wordRange(impact.LimitWaiting)))
	}
	return append(notes, t.say("The p99 is a lower bound."))
}

func (l language) wordRange(kind impact.LimitKind) string {
	low, high := kind.Range()
	return l.say("real rates are mostly %d to %d %% of these", low, high)
}

// catchUp says how long the replicas needed after the faults; "" if they were not behind, or the load ended first.
func (l language) catchUp(r *result.Result) string {
	recovers := summary.ReadRun(r).Has(summary.Throughput + ".recovery")
	switch took := r.Metrics["catch_up"]; {
	case len(r.Faults) == 0 || took == 0 || !recovers:
		return ""
	case took.IsNever():
		return l.say("the replicas do not catch up during the load")
	default:
		return l.say("the replicas catch up in %s", span(took))
	}
}

// printThroughput prints the table of a benchmark.
func (t *table) printThroughput() {
	t.line()
	t.table(t.beside(t.throughputMeasures()), "", t.width)
	for _, note := range t.throughputNotes() {
		t.paragraph(cell{}, cell{text: note}, 2)
	}
}

// throughputLine has a run's row of that table, for formats that have no place for the limit; "" if it is no benchmark.
func (l language) throughputLine(r *result.Result) string {
	if !isBenchmark(r) {
		return ""
	}
	m := r.Metrics
	text := l.say("offered %s, achieved %s (%s MB/s), p50 %s, p99 %s, limit: %s",
		offeredText(m["offered_rate"]), rateText(m["throughput"]), megabytes(m["throughput_bytes"]), span(m["p50"]), span(m["p99"]), l.bottleneckText(r))
	switch {
	case impact.OutrunsReplicas(r):
		text = l.say("%s; replicas fall behind, and store only %s", text, rateText(m["sustainable_throughput"]))
	case pageCacheOnly(r):
		text = l.say("%s; only until the page cache is full, then %s", text, rateText(m["sustainable_throughput"]))
	}
	return released(text)
}

// variationCharts draw throughput and latency against the values of --vary, and the harms that occur with any of them.
func (t *table) variationCharts() (charts []template.HTML) {
	if t.f.Vary == nil {
		return nil
	}
	for _, c := range []struct {
		metric string
		title  i18n.Msg
		unit   result.Number
	}{
		{"throughput", "Achieved rate (messages/s)", result.Int(1)}, {"p99", "p99 write latency (ms, lower bound)", millisecond},
		{"write_downtime", "Write downtime (s)", second}, {"lost", "Lost messages", result.Int(1)},
	} {
		if slices.ContainsFunc(t.s.systems, func(y *system) bool { return y.stat(c.metric).median > 0 }) {
			charts = append(charts, chart.Chart{
				Title: t.say(c.title), XLabel: t.f.Vary.Path, Categories: t.f.Vary.Values, LogY: c.metric == "p99", Series: t.variationSeries(c.metric, c.unit),
			}.HTML())
		}
	}
	return charts
}

// variationSeries has a line for each system. That of a system which the values do not affect is level.
func (t *table) variationSeries(metric string, unit result.Number) (all []chart.Series) {
	for _, y := range t.s.systems {
		name, own := result.SplitVariant(y.name)
		if len(all) == 0 || all[len(all)-1].Name != name {
			all = append(all, chart.Series{Name: name})
		}
		line, s := &all[len(all)-1], y.stat(metric)
		for i, value := range t.f.Vary.Values {
			if (own == value || own == "") && s.n > 0 && !s.median.IsNever() {
				tip := released(t.say(colon, y.name, tableValue(metric, s.median)))
				line.Points = append(line.Points, chart.Point{X: float64(i), Y: float64(s.median) / float64(unit), Tip: tip, Hollow: pageCacheOnly(shownRun(y))})
			}
		}
	}
	return all
}
