//go:build !js

package scenarios

import (
	"fmt"

	"github.com/mqsim/mqsim/scenarios/internal/docgen"
)

//go:generate go run ../cmd/mqsim schema -o scenario.schema.json

// Schema returns the JSON Schema (draft 2020-12) of a scenario. It accepts everything that Load accepts, and more
// where validity depends on the rest of the file.
func Schema() []byte { return grammar().Schema() }

// Reference returns the tables of keys, faults, metrics and settings, in Markdown.
func Reference() string { return grammar().Reference() }

// grammar describes the scenario language to the generators.
func grammar() *docgen.Language {
	l := &docgen.Language{
		Tables: tables(), FaultKeys: faultKeys, OperationKeys: operationKeys, CaseKeys: caseKeys, Events: commonEvents,
		MaxStreams: maxStreams, MaxPartitions: maxPartitions, MaxClients: maxClients, MaxBytes: maxBytes,
		Values: map[string][]string{
			"crash": crashWords, "shape": shapeWords, "direction": directionWords, "port": portWords,
			"style": styleWords, "clients": clientWords, "ops": opWords, "error": errorWords, "what": damageWords,
			"wait": waitWords, "hardware": profileNames(), "teaches": questionIDs(), "assumed": assumedWords, "show": showWords,
		},
	}
	for _, a := range actions {
		l.Actions = append(l.Actions, docgen.Verb{Name: a.name, Keys: a.keys, Needs: a.needs})
	}
	for _, o := range operations {
		l.Operations = append(l.Operations, docgen.Verb{Name: o.name, Keys: o.keys, Needs: o.needs})
	}
	for _, h := range profiles {
		disk := fmt.Sprintf("%d MB/s", h.Bandwidth/1e6)
		if h.RandomAccess > 0 {
			disk += fmt.Sprintf(", random access %s", h.RandomAccess)
		}
		l.Profiles = append(l.Profiles, []string{"`" + h.Profile + "`", fmt.Sprint(h.Cores),
			fmt.Sprintf("%s ± %s", h.Latency, h.Jitter), fmt.Sprintf("%d MB/s", h.NIC/1e6),
			fmt.Sprintf("%s, %s", h.Write, h.Fsync), disk})
	}
	return l
}
