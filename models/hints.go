package models

import (
	"regexp"
	"strings"

	"github.com/hbollon/go-edlib"
)

// brokerDefaultOf returns the broker setting that is the default of a topic setting, such as log.local.retention.ms for
// local.retention.ms, or "". The simulated settings show which prefixes a broker uses for that.
func (t *Table) brokerDefaultOf(name string) string {
	if !t.Knows(Topic, name) {
		return ""
	}
	for _, simulated := range t.NamesIn(Topic) {
		_, inherited, _ := strings.Cut(t.Find(Topic, simulated).Fallback, "/")
		if prefix, ok := strings.CutSuffix(inherited, simulated); ok && t.Knows(Broker, prefix+name) {
			return prefix + name
		}
	}
	return ""
}

var nameWord = regexp.MustCompile(`[A-Z]?[a-z0-9]+|[A-Z]+`)

// Misspelt returns the name of which name is a misspelling, or "". A name with another word in it means something else,
// however similar it is: local.retention.ms is not log.retention.ms.
func Misspelt(name string, names []string) string {
	hint := Nearest(name, names)
	a, b := nameWord.FindAllString(name, -1), nameWord.FindAllString(hint, -1)
	if len(a) != len(b) { // only the separators may differ
		if strings.EqualFold(strings.Join(a, ""), strings.Join(b, "")) {
			return hint
		}
		return ""
	}
	for i := range a {
		if edlib.OSADamerauLevenshteinDistance(strings.ToLower(a[i]), strings.ToLower(b[i])) > min(len(a[i])+2, len(b[i])+2, 10)/5 {
			return ""
		}
	}
	return hint
}

// Abbreviated returns the only one of the names that name is short for, or "". An abbreviation keeps the first letter
// of every word, as min.isr does for min.insync.replicas, but it may omit the unit ms.
func Abbreviated(name string, names []string) (full string) {
	letters := plain(name)
	for _, candidate := range names {
		if candidate != full && abbreviates(letters, nameWord.FindAllString(candidate, -1)) {
			if full != "" {
				return ""
			}
			full = candidate
		}
	}
	return full
}

// abbreviates reports whether letters consists of each word's first letter and any of its others, in their order.
func abbreviates(letters string, words []string) bool {
	if letters == "" {
		return len(words) == 0 || (len(words) == 1 && strings.EqualFold(words[0], "ms"))
	}
	if len(words) == 0 || !strings.EqualFold(words[0][:1], letters[:1]) {
		return false
	}
	for _, letter := range strings.ToLower(words[0]) {
		var kept bool
		letters, kept = strings.CutPrefix(letters, string(letter))
		if kept && abbreviates(letters, words[1:]) {
			return true
		}
	}
	return false
}
