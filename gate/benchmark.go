package gate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file lists the figures of each changed cluster before and after. It decides nothing: a row has the class of what was judged.

// Benchmark has the figures of one cluster.
type Benchmark struct {
	// Scenario and System are the deployment and the broker, if the cluster is not a scenario's.
	Scenario string   `json:"scenario"`
	System   string   `json:"system"`
	Figures  []Figure `json:"figures"`
	// Assumed names the guesses on which the new rates rest, as the setup of a capacity report does.
	Assumed []string `json:"assumed,omitempty"`
	// Notes say what was not simulated, and on what the rates were measured.
	Notes []result.Text `json:"notes,omitempty"`

	seeds, cases    int // of the scenario's own runs; a scenario without cases has one
	isOfNewScenario bool
}

// The classes that only a Figure has.
const (
	figureUnchanged Class = "unchanged" // equal, or within the noise
	figureMoved     Class = "moved"     // beyond the noise, and neither a problem nor its solution
)

// runPrefix begins the situation of a scenario's own runs.
const runPrefix = "run:"

// Figure is one figure of a Benchmark, before and after.
type Figure struct {
	// Situation is healthy or broker-down for a rate, the ID of an audit's failure, or run: and the name of a scenario or case.
	Situation string      `json:"situation"`
	Label     result.Text `json:"label"`
	// Metric is the key of a summary.Column for a scenario, whose values are the worst of all seeds. Before 0.9.0, they were means.
	Metric string `json:"metric"`
	// Base and New are absent if that side lacks the figure, and null for an outage of an audit that lasts until the repair.
	Base *result.Number `json:"base,omitempty"`
	New  *result.Number `json:"new,omitempty"`
	// IsBaseOpen and IsNewOpen say that an outage of a scenario had not ended, so that the value is a lower bound.
	IsBaseOpen bool `json:"base_open,omitempty"`
	IsNewOpen  bool `json:"new_open,omitempty"`
	// Percent is the change as a share of Base; null if there is none.
	Percent result.Number `json:"percent"`
	Class   Class         `json:"class"`
	// Limit is what limits the new rate, and CostOf has the changed settings that lower it and remove a problem.
	Limit  result.Text `json:"limit,omitzero"`
	CostOf []string    `json:"cost_of,omitempty"`
	// IsLoadAssumed says of a rate that the files state no load.
	IsLoadAssumed bool `json:"assumed_load,omitempty"`
	// Offline counts the partitions or queues that were offline at the new rate, which is then no rate of the whole cluster.
	Offline int `json:"offline,omitempty"`
}

// tabulate fills Benchmarks.
func (c *Comparison) tabulate() {
	c.Benchmarks = nil
	for _, p := range c.clusters {
		if p.throughput == nil {
			continue
		}

		b := Benchmark{Scenario: p.name.Scenario, System: p.name.System, Figures: p.listRates(), isOfNewScenario: p.isOfNewScenario()}
		columns := c.chooseColumns(p.name.Scenario)
		for _, s := range p.selectSamples() {
			b.Figures = append(b.Figures, p.listRunFigures(s, columns)...)
			b.seeds, b.cases = max(b.seeds, len(s.now.valid())), b.cases+1
		}
		b.Figures = append(b.Figures, p.listFailureFigures()...)
		if len(b.Figures) == 0 {
			continue
		}

		switch rates := p.throughput.New; {
		case rates != nil && len(rates.Assumed) > 0:
			b.Assumed = rates.Assumed
			b.Notes = append(b.Notes, i18n.Textf("The rates rest on guesses, so trust their change more than their values; %s.", rates.Setup))
		case p.base != nil && !p.differsInRates():
			b.Notes = append(b.Notes, i18n.T("The rates were not measured, because nothing that decides them has changed."))
		}
		c.Benchmarks = append(c.Benchmarks, b)
	}
}

// isOfNewScenario reports whether the baseline has no system of the cluster's scenario.
func (p *clusterPair) isOfNewScenario() bool {
	isOlder := func(other *clusterPair) bool { return other.name.Scenario == p.name.Scenario && other.base != nil }
	return p.now.isOfScenario() && !p.now.Source.IsRepaired && !slices.ContainsFunc(p.clusters, isOlder)
}

// newFigure returns a row that has moved unless both sides have it and are alike.
func newFigure(situation string, label i18n.Text, metric string, was, is *result.Number, areAlike func(was, is result.Number) bool) Figure {
	f := Figure{Situation: situation, Label: label, Metric: metric, Base: was, New: is, Percent: result.Never, Class: figureMoved}
	if was == nil || is == nil {
		return f
	}

	f.Percent = changeOf(*was, *is)
	if *was == *is || (!was.IsNever() && !is.IsNever() && areAlike(*was, *is)) {
		f.Class = figureUnchanged
	}
	return f
}

// classify gives a row the class of the problem that it shows, if there is one.
func (p *clusterPair) classify(f *Figure) {
	for _, problem := range p.Audited {
		if !p.has(problem) || problem.metric != f.Metric || !slices.Contains(problem.Failures, f.Situation) {
			continue
		}

		switch {
		case problem.Accepted:
			f.Class = Waived
		case problem.fails() || f.Class != Regression: // a failure can get better for one topic, and worse for another
			f.Class = problem.Class
		}
	}
}

func (p *clusterPair) listRates() (list []Figure) {
	t := p.throughput
	if t.New == nil {
		return nil
	}

	// Speed that is bought with a new loss or outage is no improvement.
	isWeakened := slices.ContainsFunc(p.Audited, func(problem Problem) bool {
		return p.has(problem) && problem.Class == Regression && problem.metric != sustainable
	})
	for i, rate := range t.New.States {
		var before *result.Number
		if t.Base != nil {
			before = &t.Base.States[i].Value
		}
		isNoise := func(was, is result.Number) bool { return max(was-is, is-was) <= was.Share(rate.Noise) }
		f := newFigure(auditrecord.States[i], stateLabels[i].Text(), sustainable, before, &rate.Value, isNoise)
		f.Limit, f.IsLoadAssumed = rate.Limit, slices.Contains(t.New.Assumed, auditrecord.AssumedLoad)
		f.Offline = rate.Offline

		switch without := p.cost.Without; {
		case f.Class == figureUnchanged || before == nil:
		case rate.Exceeds(t.Base.States[i]) && !isWeakened:
			f.Class = Improvement
		case without != nil && rate.Value < without.States[i].Value && !isNoise(without.States[i].Value, rate.Value):
			f.Class, f.CostOf = Cost, p.cost.Settings
		}
		p.classify(&f)
		list = append(list, f)
	}
	return list
}

// listFailureFigures returns the loss and the downtime in the audit's main failures, and in any other that shows a problem.
// A new system of a scenario has none, because its audit is not judged.
func (p *clusterPair) listFailureFigures() (list []Figure) {
	if p.hasEqualAudits() || (p.base == nil && p.now.isOfScenario()) {
		return nil
	}

	events := slices.Clone(p.now.Events)
	if p.base != nil {
		events = append(events, slices.DeleteFunc(slices.Clone(p.base.Events), func(e auditrecord.Event) bool { return p.now.findEvent(e.ID).ID != "" })...)
	}

	for _, e := range events {
		var own []Figure
		var isHarmful, isJudged bool
		for _, metric := range auditrecord.FailureMetrics {
			f := newFigure(e.ID, e.Text, metric, p.base.measure(e.ID, metric), p.now.measure(e.ID, metric), chooseNoise(metric))
			p.classify(&f)
			own = append(own, f)
			isHarmful = isHarmful || *cmp.Or(f.Base, f.New, new(result.Number)) != 0
			isJudged = isJudged || (f.Class != figureMoved && f.Class != figureUnchanged)
		}

		isOnBothSides := own[0].Base != nil && own[0].New != nil
		if (isOnBothSides || isHarmful) && (isJudged || slices.Contains(auditrecord.MainFailures, e.ID)) {
			list = append(list, own...)
		}
	}
	return list
}

// measure returns one of auditrecord.FailureMetrics for a failure; nil if there is no cluster, or no such run.
// The loss is that of the topic that suffers most.
func (c *auditedCluster) measure(failure, metric string) *result.Number {
	if c == nil || c.findEvent(failure).ID == "" || !c.findEvent(failure).Unplayed.IsZero() {
		return nil
	}
	if downtime, isDowntime := auditrecord.SelectDowntime(c.findEvent(failure).Downtime, metric); isDowntime {
		return &downtime
	}

	var worst result.Number
	for _, e := range c.Record.Effects {
		if e.Failure == failure && e.Symptom.Metric() == metric {
			worst = max(worst, e.Size)
		}
	}
	return &worst
}

// electionNoise is by how much the phases of heartbeats and elections move an outage from seed to seed.
const electionNoise = 3 * second

// chooseNoise returns the test of whether two values of a figure are alike, although each is that of a single seed.
func chooseNoise(metric string) func(was, is result.Number) bool {
	switch f := figureOf(metric); {
	case f.kind == loss: // the count depends on the moment of the last flush or fetch
		return func(was, is result.Number) bool { return max(was, is) <= 2*min(was, is) }
	case strings.HasSuffix(metric, "_downtime"):
		return func(was, is result.Number) bool { return isWithinThird(was, is, electionNoise) }
	case strings.HasSuffix(metric, "_availability"):
		return func(was, is result.Number) bool { return isWithinThird(100*one-was, 100*one-is, f.floor) }
	case strings.HasPrefix(metric, summary.Throughput):
		return func(was, is result.Number) bool { return max(was-is, is-was) <= was/10 }
	}
	return func(was, is result.Number) bool { return isWithinThird(was, is, result.Int(impact.FewMessages)) }
}

// isWithinThird reports whether two values differ by at most a third of the larger one, or by a floor.
func isWithinThird(was, is, floor result.Number) bool {
	return max(was-is, is-was) <= max(floor, max(was, is)/3)
}
