//go:build !js

package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios/internal/dictionary"
)

// Explain says in "en" or "zh" what a word means: a metric, an action, an operation, a key of the language, a setting
// of any model (acks, or kafka.acks), an event, a role, a quirk, a hardware profile, a question ID, or one of the lists
// version, quirks and questions. A word with several meanings gets them all. If it has none, ok is false and hint is
// the nearest word that has one.
func Explain(word, lang string) (text, hint string, ok bool) {
	parts, sep := language().Explain(word, lang), "\n\n"
	if c := study.Lookup(strings.ToUpper(word)); c != nil {
		word = c.ID
		parts = append(parts, c.ID+": "+c.Text.In(lang), c.Explanation("").In(lang))
		for _, f := range c.FollowUps("") {
			parts = append(parts, f.Text().In(lang))
		}
	}
	switch word {
	case "questions":
		for _, q := range study.Questions() {
			parts = append(parts, q.ID+": "+q.Text.In(lang))
		}
		sep = "\n"
	case "quirks":
		sep = "\n"
	}
	if len(parts) == 0 {
		return "", models.Nearest(word, Words()), false
	}
	for _, t := range tables() {
		word = strings.TrimPrefix(word, t.Model+".")
	}
	// A word that most scenarios use is shown by none in particular.
	if names := Shown(word); len(names) > 0 && 2*len(names) <= len(loaded()) {
		parts = append(parts, i18n.Sprintf(lang, "shown by: %s", strings.Join(names, ", ")))
	}
	return strings.Join(parts, sep) + "\n", "", true
}

// Words returns all words that Explain knows, sorted.
func Words() []string {
	words := slices.Concat(language().Words(), study.IDs(), []string{"questions"})
	slices.Sort(words)
	return slices.Compact(words)
}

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
