package gate

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file lists the figures of each changed cluster before and after. It decides nothing: a row has the class of what was judged.

// Benchmark is the table of one cluster.
type Benchmark struct {
	// Scenario and System are the deployment and the broker, if the cluster is not a scenario's.
	Scenario string   `json:"scenario"`
	System   string   `json:"system"`
	Figures  []Figure `json:"figures"`
	// Assumed names the guesses on which the new rates rest, as the setup of a capacity report does.
	Assumed []string `json:"assumed,omitempty"`
	// Notes say what was not simulated, and on what the rates were measured.
	Notes []result.Text `json:"notes,omitempty"`
}

// The classes that only a Figure has.
const (
	figureUnchanged Class = "unchanged" // equal, or within the noise
	figureMoved     Class = "moved"     // beyond the noise, and neither a problem nor its solution
)

// Figure is one row of a Benchmark.
type Figure struct {
	// Situation is healthy or broker-down for a rate, the ID of an audit's failure, or run: and the name of a scenario or case.
	Situation string      `json:"situation"`
	Label     result.Text `json:"label"`
	Metric    string      `json:"metric"`
	// Base and New are absent if that side lacks the figure, and null for an outage that lasts until the repair.
	Base *result.Number `json:"base,omitempty"`
	New  *result.Number `json:"new,omitempty"`
	// Percent is the change as a share of Base; null if there is none.
	Percent result.Number `json:"percent"`
	Class   Class         `json:"class"`
	// Limit is what limits the new rate, and CostOf has the changed settings that lower it and remove a problem.
	Limit  result.Text `json:"limit,omitzero"`
	CostOf []string    `json:"cost_of,omitempty"`
	// IsLoadAssumed says of a rate that the files state no load.
	IsLoadAssumed bool `json:"assumed_load,omitempty"`

	row *Row // of a scenario's runs
}

// tabulate fills Benchmarks.
func (c *Comparison) tabulate() {
	c.Benchmarks = nil
	for _, p := range c.clusters {
		if p.throughput == nil {
			continue
		}

		b := Benchmark{Scenario: p.name.Scenario, System: p.name.System, Figures: slices.Concat(p.listRates(), p.listRuns(), p.listFailures())}
		if len(b.Figures) == 0 {
			continue
		}

		switch rates := p.throughput.New; {
		case rates != nil && len(rates.Assumed) > 0:
			b.Assumed = rates.Assumed
			b.Notes = append(b.Notes, i18n.Textf("The rates rest on guesses, so trust their change more than their values; %s.", rates.Setup))
		case !p.differsInRates():
			b.Notes = append(b.Notes, i18n.T("The rates were not measured, because nothing that decides them has changed."))
		}
		c.Benchmarks = append(c.Benchmarks, b)
	}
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
		if !p.has(problem) || cmp.Or(successors[problem.metric], problem.metric) != f.Metric || !slices.Contains(problem.Failures, f.Situation) {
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

	for i, rate := range t.New.States {
		var before *result.Number
		if t.Base != nil {
			before = &t.Base.States[i].Value
		}
		isNoise := func(was, is result.Number) bool { return max(was-is, is-was) <= was.Share(rate.Noise) }
		f := newFigure(auditrecord.States[i], stateLabels[i].Text(), sustainable, before, &rate.Value, isNoise)
		f.Limit, f.IsLoadAssumed = rate.Limit, slices.Contains(t.New.Assumed, auditrecord.AssumedLoad)

		switch without := p.cost.Without; {
		case f.Class == figureUnchanged || before == nil:
		case rate.Value > *before:
			f.Class = Improvement
		case without != nil && rate.Value < without.States[i].Value && !isNoise(without.States[i].Value, rate.Value):
			f.Class, f.CostOf = Cost, p.cost.Settings
		}
		p.classify(&f)
		list = append(list, f)
	}
	return list
}

// runMetrics name the loss and the two downtimes of a report's table.
var runMetrics = []string{"lost", "write_downtime", readDowntime}

const readDowntime = "delivery_downtime"

// selectSide returns the downtime that one of runMetrics names.
func selectSide(d result.Downtime, metric string) result.Number {
	if metric == readDowntime {
		return d.Reads
	}
	return d.Writes
}

// measure returns one of runMetrics on each valid seed, as a report measures it.
func (s sample) measure(metric string) series {
	all := seriesOf(s.valid(), metric, "")
	for _, chosen := range s.results {
		for _, r := range chosen.WithOtherSeeds() {
			if i := slices.Index(all.seeds, r.Seed); i >= 0 && figureOf(metric).kind == outage {
				all.values[i] = selectSide(impact.MeasureSides(r), metric)
			}
		}
	}
	return all
}

// listRuns returns the loss and the downtime in the scenario's own runs, and any other figure of theirs that has clearly moved.
func (p *clusterPair) listRuns() (list []Figure) {
	clear := slices.Concat(p.shown(Regression, false), p.shown(Waived, false), p.shown(Improvement, false), p.shown(Cost, false))
	for _, s := range p.samples {
		first := s.base.results[0]
		if p.findFamily(first.Scenario) != p.now.Record.Scenario || first.System != p.name.System {
			continue
		}

		situation, label := "run:"+first.Scenario, i18n.Textf("scenario %s", first.Scenario)
		var own []Figure
		for i := range p.Rows {
			r := &p.Rows[i]
			isClear := slices.ContainsFunc(clear, func(o Row) bool { return r.sameSystem(o) && o.Metric == r.Metric })
			isMain := slices.Contains(runMetrics, r.Metric) && r.Class != Within
			if r.Scenario == first.Scenario && r.System == first.System && (isClear || isMain) {
				r.tabulated = true
				own = append(own, Figure{Situation: situation, Label: label, Metric: r.Metric, Base: &r.Base, New: &r.New, Percent: r.Percent, Class: r.Class, row: r})
			}
		}

		for _, metric := range runMetrics {
			was, is := s.base.measure(metric), s.now.measure(metric)
			if len(was.values) > 0 && len(is.values) > 0 && !slices.ContainsFunc(own, func(f Figure) bool { return f.Metric == metric }) {
				own = append(own, newFigure(situation, label, metric, new(was.mean()), new(is.mean()), chooseNoise(metric)))
			}
		}
		list = append(list, own...)
	}
	return list
}

// listFailures returns the loss and the downtime in the audit's main failures, and in any other that shows a problem.
func (p *clusterPair) listFailures() (list []Figure) {
	if p.hasEqualAudits() {
		return nil
	}

	events := slices.Clone(p.now.Events)
	if p.base != nil {
		events = append(events, slices.DeleteFunc(slices.Clone(p.base.Events), func(e auditrecord.Event) bool { return p.now.findEvent(e.ID).ID != "" })...)
	}

	for _, e := range events {
		for _, metric := range runMetrics {
			f := newFigure(e.ID, e.Text, metric, p.base.measure(e.ID, metric), p.now.measure(e.ID, metric), chooseNoise(metric))
			isHarmless := (f.Base == nil || f.New == nil) && *cmp.Or(f.Base, f.New, new(result.Number)) == 0
			p.classify(&f)
			if !isHarmless && (slices.Contains(auditrecord.MainFailures, e.ID) || (f.Class != figureMoved && f.Class != figureUnchanged)) {
				list = append(list, f)
			}
		}
	}
	return list
}

// measure returns one of runMetrics for a failure; nil if there is no cluster, or no such run.
// The loss is that of the topic that suffers most.
func (c *auditedCluster) measure(failure, metric string) *result.Number {
	if c == nil || c.findEvent(failure).ID == "" || !c.findEvent(failure).Unplayed.IsZero() {
		return nil
	}
	if figureOf(metric).kind == outage {
		return new(selectSide(c.findEvent(failure).Downtime, metric))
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

// chooseNoise returns the test of whether two values of a loss or a downtime are alike.
func chooseNoise(metric string) func(was, is result.Number) bool {
	if figureOf(metric).kind == loss {
		return areAlikeLosses
	}
	return areAlikeOutages
}

// areAlikeOutages allows for an audit's single seed.
func areAlikeOutages(was, is result.Number) bool {
	return max(was-is, is-was) <= max(electionNoise, max(was, is)/3)
}

// areAlikeLosses allows for the count, which depends on the moment of the last flush or fetch.
func areAlikeLosses(was, is result.Number) bool { return max(was, is) <= 2*min(was, is) }
