package scenarios

import (
	"errors"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

const maxValues = 50

// ParseVariation reads PATH=A,B,C. Commas within brackets, braces or quotes belong to a value.
func ParseVariation(text string) (*result.Variation, error) {
	path, list, _ := strings.Cut(result.Plain(text), "=")
	v := &result.Variation{Path: path, Values: splitValues(list)}
	v.Redact(IsHidden)
	switch {
	case path == "" || len(v.Values) < 2 || len(v.Values) > maxValues || slices.Contains(v.Values, ""):
		shown := credential.RedactMessage(credential.Rule(IsHidden).HideArgument(text)) // the path can be wrong too
		return nil, i18n.Errorf("--vary %s: expected PATH=A,B,C with 2 to %d values", quoted(shown), maxValues)
	case path == "seed" || path == "name":
		return nil, i18n.Errorf("--vary: %s identifies a run and cannot be varied; for several seeds, use --seeds", path)
	}
	for i, value := range v.Values {
		if slices.Contains(v.Values[:i], value) {
			return nil, i18n.Errorf("--vary: %s is listed twice", value)
		}
	}
	return v, nil
}

func splitValues(list string) (values []string) {
	var quote rune
	depth, start := 0, 0
	for i, c := range list {
		switch {
		case c == quote:
			quote = 0
		case quote != 0:
		case c == '"' || c == '\'':
			quote = c
		case c == '[' || c == '{':
			depth++
		case c == ']' || c == '}':
			depth--
		case c == ',' && depth == 0:
			values, start = append(values, strings.TrimSpace(list[start:i])), i+1
		}
	}
	return append(values, strings.TrimSpace(list[start:]))
}

// Vary returns a copy of the scenario for each value, changed as by Set, or the problems of all values.
func (s *Scenario) Vary(v *result.Variation) (variants []*Scenario, problems Problems) {
	for _, value := range v.Values {
		variant := *s
		found, _ := errors.AsType[Problems](variant.setAll("--vary", [][2]string{{v.Path, value}}))
		for _, p := range found {
			if !slices.ContainsFunc(problems, func(o Problem) bool { return o.Text.En == p.Text.En && o.Line == p.Line }) {
				problems = append(problems, p)
			}
		}
		variant.Variant = value
		variants = append(variants, &variant)
	}
	if len(problems) > 0 {
		return nil, problems
	}
	return variants, nil
}
