//go:build !js

package scenarios

import (
	"fmt"

	"github.com/mqsim/mqsim/scenarios/internal/dictionary"
)

// Meanings says in "en" or "zh" what a word of the language means, with one text for each meaning: a metric, an action, an
// operation, a key, a setting of any model (acks, or kafka.acks), an event, a role, a quirk, a hardware profile, or one of the
// lists version and quirks.
func Meanings(word, lang string) []string { return language().Explain(word, lang) }

// Words returns all words that have Meanings.
func Words() []string { return language().Words() }

// language describes the scenario language to the dictionary.
func language() dictionary.Language {
	l := dictionary.Language{Tables: tables(), ActionKeys: actionKeys, OperationKeys: doKeys}
	for _, h := range profiles {
		shared := ""
		if h.SharedCPU {
			shared = ", shared by all hosts"
		}
		l.Profiles = append(l.Profiles, dictionary.Profile{Name: h.Profile, Figures: fmt.Sprintf(
			"cores %d%s, latency %s ± %s, NIC %dMB/s, write %s, fsync %s, disk %dMB/s, random access %s",
			h.Cores, shared, h.Latency, h.Jitter, h.NIC/1e6, h.Write, h.Fsync, h.Bandwidth/1e6, h.RandomAccess)})
	}
	return l
}

// actionKeys returns the keys of an action beside those of every fault.
func actionKeys(word string) []string {
	if a := actionNamed(word); a != nil {
		return a.keys
	}
	return nil
}

// doKeys returns the keys of an operation beside those of every operation.
func doKeys(word string) []string {
	if o := operationNamed(word); o != nil {
		return o.keys
	}
	return nil
}
