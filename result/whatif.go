package result

// WhatIfSchema is the value of the key "schema" of a comparison of two configurations.
const WhatIfSchema = "mqsim.whatif/v1"

// WhatIf is what a change of settings changes, run by run with equal seeds.
type WhatIf struct {
	Schema   string   `json:"schema"`
	Version  string   `json:"version"`
	Scenario string   `json:"scenario"`
	Change   []string `json:"change"` // as typed
	// Verdict is that of the changed scenario on all its systems and seeds. It is also Invalid if a run without the change is.
	Verdict Verdict      `json:"verdict,omitempty"`
	Pairs   []WhatIfPair `json:"pairs"`
	// Before has the runs of the systems that the change concerns, and After those of all systems.
	Before *File `json:"-"`
	After  *File `json:"-"`
}

// WhatIfPair is one system with one seed, before and after the change.
type WhatIfPair struct {
	System   string            `json:"system"`
	Seed     uint64            `json:"seed"`
	Before   Verdict           `json:"before"`
	After    Verdict           `json:"after"`
	Failed   []Expectation     `json:"failed,omitempty"`   // what the scenario expects and the change broke
	Settings map[string]string `json:"settings,omitempty"` // that differ, with their new values
	// FirstEvent is where the runs part; absent if every event is equal. Only the first pair of a system has it.
	FirstEvent *Parting `json:"first_event,omitempty"`
	Changes    []Change `json:"changes"`
	// DowntimeBefore and DowntimeAfter are the total downtime, or the partial downtime where that is longer.
	DowntimeBefore Downtime `json:"downtime_before,omitzero"`
	DowntimeAfter  Downtime `json:"downtime_after,omitzero"`
}

// Parting is the first event at which two runs differ; one side is absent if only the other goes on.
type Parting struct {
	Before *Event `json:"before,omitempty"`
	After  *Event `json:"after,omitempty"`
}

// Change is a metric that differs. Better is the direction that is good: -1 less, 1 more, 0 neither.
type Change struct {
	Metric string `json:"metric"`
	Before Number `json:"before"`
	After  Number `json:"after"`
	Better int    `json:"better"`
	// Seed is set in an advice if the figures come from another seed than the run's own.
	Seed uint64 `json:"seed,omitempty"`
	// Worst is set in what remains with an advice, if another seed has clearly more than After.
	Worst Number `json:"worst,omitempty"`
	// Open is set in an advice if After is a lower bound, because service had not resumed.
	Open bool `json:"open,omitempty"`
}
