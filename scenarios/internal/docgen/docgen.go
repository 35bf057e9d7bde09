// Package docgen generates the JSON Schema and the reference of the scenario language. Package scenarios describes
// the language to it, from the same tables that its loader uses.
package docgen

import "github.com/mqsim/mqsim/models"

// Language describes the scenario language.
type Language struct {
	// Tables are the setting tables of the models.
	Tables []*models.Table
	// Actions are the types of fault, and Operations the commands of an operator.
	Actions, Operations []Verb
	// FaultKeys and OperationKeys are the keys that every fault and every operation accepts.
	FaultKeys, OperationKeys []string
	// CaseKeys are the keys of the top level that a case may change.
	CaseKeys []string
	// Events are the events that every model has.
	Events []string
	// Values lists the valid values of each key that takes one of a few words.
	Values map[string][]string
	// Profiles has a row for each hardware profile: name, cores, latency, network, write and fsync, disk.
	Profiles [][]string
	// The upper limits of counts and sizes.
	MaxStreams, MaxPartitions, MaxClients, MaxBytes int64
}

// Verb is a fault action or an operation.
type Verb struct {
	Name  string
	Keys  []string // the keys that it accepts in addition to the common ones
	Needs []string // the keys that it requires
}

func (l *Language) modelNames() (names []string) {
	for _, t := range l.Tables {
		names = append(names, t.Model)
	}
	return names
}
