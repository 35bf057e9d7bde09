package result

import (
	"cmp"
	"slices"
)

// SeedSpread is what further seeds gave for the system of a result. Everything else in the result is that of its own seed.
type SeedSpread struct {
	// Runs are in order of seed. There are none if the run was too heavy to be repeated.
	Runs []SeedRun `json:"runs,omitempty"`
	// Loss is the whole result, with causes, of the seed that has the most messages with one kind of loss. It is
	// present only if the result's own seed lacks that kind.
	Loss *Result `json:"loss,omitempty"`
	// Others are the whole results of further seeds: the worst one, and those with a problem that it lacks.
	Others []*Result `json:"others,omitempty"`
	// Worst is the worst of all seeds, which reports show. It is absent if they show the result's own seed, however the others fared.
	Worst *uint64 `json:"worst,omitempty"`
}

// Explained returns the results that have causes: Loss and Others. A nil spread has none.
func (s *SeedSpread) Explained() []*Result {
	switch {
	case s == nil:
		return nil
	case s.Loss == nil:
		return s.Others
	}
	return append([]*Result{s.Loss}, s.Others...)
}

// Shown returns the run that reports show: the whole result of the worst seed, or else r.
func (r *Result) Shown() *Result {
	if r.Spread == nil || r.Spread.Worst == nil {
		return r
	}
	return cmp.Or(r.Spread.findExplained(*r.Spread.Worst), r)
}

// findExplained returns the whole result of a seed, or nil.
func (s *SeedSpread) findExplained(seed uint64) *Result {
	for _, whole := range s.Explained() {
		if whole.Seed == seed {
			return whole
		}
	}
	return nil
}

// mapResults returns a copy of a spread in which each whole result is changed.
func (s *SeedSpread) mapResults(change func(*Result) *Result) *SeedSpread {
	if s == nil {
		return nil
	}

	changed := &SeedSpread{Runs: s.Runs, Others: mapped(s.Others, change), Worst: s.Worst}
	if s.Loss != nil {
		changed.Loss = change(s.Loss)
	}
	return changed
}

// SeedRun is the outcome of a run with another seed. It has only the longest incident of each side, kind and subscriber, and no reasons.
type SeedRun struct {
	Seed uint64 `json:"seed"`
	// Verdict is Invalid if the run proves nothing. It then has no figures.
	Verdict   Verdict    `json:"verdict"`
	Metrics   Metrics    `json:"metrics,omitempty"`
	Outages   []Outage   `json:"outages,omitempty"`
	Incidents []Incident `json:"incidents,omitempty"`
	Harms     []Harm     `json:"harms,omitempty"`
	Exits     []Exit     `json:"exits,omitempty"`
	// Phases have only the throughput and the median latency, before, during and after the faults.
	Phases Phases `json:"phases,omitempty"`
	// Objections are as in Result.
	Objections []Objection `json:"objections,omitzero"`
	// Faults have the times that this seed drew. Results of earlier releases lack them.
	Faults []Fault `json:"faults,omitempty"`
	// Stuck is Result.Stuck, in both languages.
	Stuck Text `json:"stuck,omitzero"`
	// Failed are the expectations that it does not meet.
	Failed []Expectation `json:"failed,omitempty"`
}

// WithOtherSeeds returns r, followed by a result for each valid one of its OtherRuns. One that is not among Spread.Explained has the
// configuration and load of r, and the figures of its SeedRun.
func (r *Result) WithOtherSeeds() []*Result {
	var ledger *Ledger // it says that incidents and harms are known, which those of a baseline are not
	if r.Spread != nil {
		ledger = &Ledger{}
	}

	all := []*Result{r}
	for _, run := range r.OtherRuns() {
		if run.Verdict == Invalid {
			continue
		}
		if whole := r.Spread.findExplained(run.Seed); whole != nil {
			if slices.ContainsFunc(whole.Expectations, func(e Expectation) bool { return e.Check == "" }) { // as earlier releases stored them
				whole = new(*whole)
				whole.Expectations = run.Failed
			}
			all = append(all, whole)
			continue
		}
		if run.Faults == nil {
			run.Faults = r.Faults
		}
		all = append(all, &Result{
			Scenario: r.Scenario, System: r.System, Model: r.Model, Digest: r.Digest, Config: r.Config, Load: r.Load, Window: r.Window, Ended: r.Ended,
			Faults: run.Faults, Seed: run.Seed, Verdict: run.Verdict, Metrics: run.Metrics, Ledger: ledger, Incidents: run.Incidents, Harms: run.Harms,
			Outages: run.Outages, Objections: run.Objections, Exits: run.Exits, Stuck: run.Stuck.En, StuckZH: run.Stuck.Zh, Expectations: run.Failed,
			Phases: run.Phases,
		})
	}
	return all
}

// Missing counts the acknowledged messages that were lost, or skipped by a subscriber.
func (r *Result) Missing() int64 { return r.MissingBeyond(&Result{}) }

// MissingBeyond counts the missing messages of those kinds that another run does not have. The kinds are lost, expired and skipped.
func (r *Result) MissingBeyond(other *Result) (n int64) {
	for _, h := range r.Harms {
		sameKind := func(o Harm) bool { return o.Kind == h.Kind && o.Expired() == h.Expired() }
		if (h.Kind == HarmLost || h.Kind == HarmSkipped) && !slices.ContainsFunc(other.Harms, sameKind) {
			n += h.Count - h.Shared
		}
	}
	return n
}
