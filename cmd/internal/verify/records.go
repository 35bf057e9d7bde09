package verify

import (
	_ "embed"
	"encoding/json"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// recordsJSON is generated from testdata/real by cmd/dev/accuracy/failures, whose tests fail if the models or the library outdate it.
//
//go:embed records.json
var recordsJSON []byte

// Record is a real run of one system of a library scenario, compared with the models of this build.
type Record struct {
	Scenario string `json:"scenario"`
	System   string `json:"system"`
	// Broker is the model and the version that ran.
	Broker string `json:"broker"`
	Date   string `json:"date"`
	// Differs names the metrics that do not agree.
	Differs []string `json:"differs,omitempty"`
	// Command repeats the run.
	Command string `json:"command"`
}

// RecordsOf returns the real runs of a scenario. A user's file has none, whatever its name.
func RecordsOf(sc *scenarios.Scenario) []Record {
	if !sc.Embedded() {
		return nil
	}
	var all []Record
	_ = json.Unmarshal(recordsJSON, &all) // a test has checked the embedded file
	return slices.DeleteFunc(all, func(r Record) bool { return r.Scenario != sc.Name })
}

// Summary says whether the run confirms the simulation.
func (r Record) Summary() i18n.Text {
	if len(r.Differs) > 0 {
		return i18n.Textf("%s: a real cluster differs in %s (%s, %s); see docs/accuracy.md", r.System, i18n.Names(r.Differs), r.Broker, r.Date)
	}
	return i18n.Textf("%s: the current model is confirmed on a real cluster (%s, %s)", r.System, r.Broker, r.Date)
}
