// Package claims lets a test state what a run must explain, and what it must not, as data.
//
// A result is read as a list of facts, each with values for some keys. A claim has some of these keys, and holds if one
// fact has all of its values:
//
//	{side: write, kind: down, rule: kafka.leader-session, host: broker-1, for: 12..20}
//
// README.md describes the keys.
package claims

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/result"
)

// Claim describes a fact by some of its keys.
type Claim map[string]Values

// Values is what a claim requires of one key. In YAML it is a scalar, or a list of which a fact must have every item.
type Values []string

// UnmarshalYAML implements yaml.Unmarshaler.
func (v *Values) UnmarshalYAML(n *yaml.Node) error {
	if n.Kind == yaml.ScalarNode {
		*v = Values{n.Value}
		return nil
	}
	return n.Decode((*[]string)(v))
}

// IsWording reports whether the claim quotes a sentence, so that rewording can break it.
func (c Claim) IsWording() bool { return c["text"] != nil || c["until"] != nil }

// Find returns the facts that the claim describes.
func (c Claim) Find(facts []Fact) []Fact {
	return slices.DeleteFunc(slices.Clone(facts), func(f Fact) bool { return c.countDifferences(f) > 0 })
}

// FindClosest returns the few facts that differ least from the claim, for the message of a failure.
func (c Claim) FindClosest(facts []Fact) []Fact {
	sorted := slices.SortedStableFunc(slices.Values(facts), func(a, b Fact) int { return c.countDifferences(a) - c.countDifferences(b) })
	return sorted[:min(3, len(sorted))]
}

func (c Claim) countDifferences(f Fact) (n int) {
	for key, values := range c {
		for _, want := range values {
			if !slices.ContainsFunc(f[resolveKey(key)], func(got string) bool { return matches(key, want, got) }) {
				n++
			}
		}
	}
	return n
}

// resolveKey returns the key of a fact with which a key of a claim is compared.
func resolveKey(key string) string {
	if key == "names" {
		return "text"
	}
	return key
}

func matches(key, want, got string) bool {
	switch {
	case key == "text" || key == "until":
		return strings.Contains(got, want)
	case key == "names": // a whole name or figure: broker-1 is not broker-10, and 20 is not 20.5
		return strings.Contains(got, want) && regexp.MustCompile(`(^|[^\w.-])`+regexp.QuoteMeta(want)+`\.?($|[^\w.-])`).MatchString(got)
	case slices.Contains(numericKeys, key):
		low, high, ok := parseRange(want)
		value, err := result.ParseNumber(got)
		return ok && err == nil && low <= value && value <= high
	}
	return want == got
}

// parseRange reads N, LOW..HIGH, LOW.. or ..HIGH. The bounds are included.
func parseRange(text string) (low, high result.Number, ok bool) {
	from, to, isRange := strings.Cut(text, "..")
	if !isRange {
		to = from
	}

	low, high = -1<<62, 1<<62
	var lowErr, highErr error
	if from != "" {
		low, lowErr = result.ParseNumber(from)
	}
	if to != "" {
		high, highErr = result.ParseNumber(to)
	}
	return low, high, from+to != "" && lowErr == nil && highErr == nil && low <= high
}

// String returns the fact on a line of its own, without the keys that are empty or false.
func (f Fact) String() string {
	var pairs []string
	for _, key := range slices.Sorted(maps.Keys(f)) {
		if value := strings.TrimSpace(strings.Join(f[key], " ")); value != "" && value != "false" {
			pairs = append(pairs, key+": "+value)
		}
	}
	return fmt.Sprintf("\n{%s}", strings.Join(pairs, ", "))
}
