package result

import (
	"maps"
	"slices"
)

// Baseline keeps of each run what a comparison needs: its identity, verdict, objections, metrics and trace hash, why it failed if
// it did, what the scenario set, which settings allow a loss, and the verdicts, objections and metrics of its other seeds.
func (f *File) Baseline() *File {
	short := &File{Schema: f.Schema, Version: f.Version, Engine: f.Engine, Set: f.Set, Vary: f.Vary, Incomplete: f.Incomplete,
		Results: mapped(filled(f.Results), (*Result).baseline)}
	for _, s := range f.Scenarios {
		if len(s.Keys)+len(s.OnRequest) > 0 {
			short.Scenarios = append(short.Scenarios, Scenario{Name: s.Name, Keys: s.Keys, OnRequest: s.OnRequest})
		}
	}
	return short
}

func (r *Result) baseline() *Result {
	config := r.Config
	config.Defaults = map[string]string{}
	short := &Result{
		Scenario: r.Scenario, System: r.System, Model: r.Model, Seed: r.Seed, Verdict: r.Verdict, Invalid: r.Invalid, InvalidZH: r.InvalidZH,
		Digest: r.Digest, Config: config, Window: r.Window, Ended: r.Ended, EventsTotal: r.EventsTotal, Metrics: r.Metrics, Limit: r.Limit,
		Phases: Phases{}, Outages: []Outage{}, Losses: []Loss{}, Faults: []Fault{}, Flow: []Flow{}, Fidelity: []string{}, TraceHash: r.TraceHash,
		Objections:   r.Objections,
		Expectations: filled(slices.DeleteFunc(slices.Clone(r.Expectations), func(e Expectation) bool { return e.Pass })),
	}
	for _, p := range r.Promises {
		if (p.AllowsLoss() || p.AllowsDuplicates()) && !slices.ContainsFunc(short.Promises, func(o Promise) bool { return o.By == p.By }) {
			short.Promises = append(short.Promises, Promise{Cause: p.Cause, Class: p.Class, By: p.By})
		}
	}
	var valid []Metrics
	for _, run := range r.OtherRuns() {
		short.OtherSeeds = append(short.OtherSeeds, SeedRun{Seed: run.Seed, Verdict: run.Verdict, Objections: run.Objections, Failed: run.Failed})
		if run.Verdict != Invalid {
			valid = append(valid, run.Metrics)
		}
	}
	short.OtherMetrics = varying(r.Metrics, valid)
	return short
}

// varying returns the values in others of each metric that is not the same in all of them as in own; nil if there is none.
func varying(own Metrics, others []Metrics) (columns map[string][]Number) {
	all := Metrics{}
	for _, m := range others {
		maps.Copy(all, m)
	}
	maps.Copy(all, own)
	for _, name := range all.Names() {
		var values []Number
		for _, m := range others {
			values = append(values, m[name])
		}
		if slices.ContainsFunc(values, func(v Number) bool { return v != own[name] }) {
			if columns == nil {
				columns = map[string][]Number{}
			}
			columns[name] = values
		}
	}
	return columns
}

// OtherRuns returns the runs with other seeds, whether r is a whole result or a baseline. Those of a baseline have no
// incidents and harms.
func (r *Result) OtherRuns() []SeedRun {
	if r.Spread != nil {
		return r.Spread.Runs
	}
	runs, column := slices.Clone(r.OtherSeeds), 0
	for i := range runs {
		if runs[i].Verdict == Invalid {
			continue
		}
		runs[i].Metrics = Metrics{}
		maps.Copy(runs[i].Metrics, r.Metrics)
		for name, values := range r.OtherMetrics { //mqsim:unordered fills a map
			if column < len(values) {
				runs[i].Metrics[name] = values[column]
			}
		}
		column++
	}
	return runs
}

// failureLosses are the causes by which a failure destroys acknowledged messages that a safer configuration keeps.
var failureLosses = []string{
	"unreplicated-tail", "unsynced-page-cache", "process-buffer", "unsynced-mirror-promoted", "acked-while-home-down", "discarded-after-partition",
}

// AllowsLoss reports whether the line names a setting under which a failure may destroy acknowledged messages.
func (p Promise) AllowsLoss() bool {
	return p.Class == Allowed && slices.Contains(failureLosses, p.Cause)
}

// AllowsDuplicates reports whether the line says that a producer's own retries may store a message twice.
func (p Promise) AllowsDuplicates() bool {
	return p.Cause == "duplicate" && p.By == "enable.idempotence=false"
}
