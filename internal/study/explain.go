//go:build !js

package study

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// Explain says in "en" or "zh" what a word means: a word of the scenario language, a question ID, or the list questions.
// A word with several meanings gets them all. If it has none, ok is false and hint is the nearest word that has one.
func Explain(word, lang string) (text, hint string, ok bool) {
	parts, sep := scenarios.Meanings(word, lang), "\n\n"
	if c := Lookup(strings.ToUpper(word)); c != nil {
		word = c.ID
		parts = append(parts, c.ID+": "+c.Text.In(lang), c.Explanation("").In(lang))
		for _, f := range c.FollowUps("") {
			parts = append(parts, f.Text().In(lang))
		}
	}
	switch word {
	case "questions":
		for _, q := range Questions() {
			parts = append(parts, q.ID+": "+q.Text.In(lang))
		}
		sep = "\n"
	case "quirks":
		sep = "\n"
	}
	if len(parts) == 0 {
		return "", models.Nearest(word, Words()), false
	}
	for _, broker := range Brokers {
		word = strings.TrimPrefix(word, broker+".")
	}
	// A word that most scenarios use is shown by none in particular.
	if names := scenarios.Shown(word); len(names) > 0 && 2*len(names) <= len(scenarios.Library()) {
		parts = append(parts, i18n.Sprintf(lang, "shown by: %s", strings.Join(names, ", ")))
	}
	return strings.Join(parts, sep) + "\n", "", true
}

// Words returns all words that Explain knows, sorted.
func Words() []string {
	words := slices.Concat(scenarios.Words(), IDs(), []string{"questions"})
	slices.Sort(words)
	return slices.Compact(words)
}

// Key returns what to type to see the entry: the ID of a question, or a command.
func (f Found) Key() string {
	switch kind, name, _ := strings.Cut(f.ID, " "); kind {
	case "error":
		return `mqsim explain "` + f.Title.En + `"`
	case "term":
		return `mqsim explain "what is ` + name + `"`
	case "word":
		return "mqsim explain " + name
	}
	return f.ID
}

// Text returns the entry in "en" or "zh".
func (f Found) Text(lang string) string {
	if strings.HasPrefix(f.ID, "term ") {
		return f.Title.In(lang)
	}
	if number, ok := strings.CutPrefix(f.ID, "error "); ok {
		if e, ok := ErrorAt(number); ok {
			return e.Text(lang)
		}
	}
	text, _, _ := Explain(strings.TrimPrefix(f.ID, "word "), lang)
	return strings.TrimSuffix(text, "\n")
}
