package source

import (
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Digits matches a whole number without a sign.
var Digits = lazyregexp.New(`^\d+$`)

// Safely turns a panic of a library into an error.
func Safely(f func() error) (err error) {
	defer func() {
		if recover() != nil {
			err = i18n.Errorf("the input is not valid")
		}
	}()
	return f()
}

// SortedKeys returns the keys of a map in order.
func SortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// FirstOr returns the first element of a list, or def if it is empty.
func FirstOr(list []string, def string) string {
	if len(list) == 0 {
		return def
	}
	return list[0]
}

// AnyOf compiles a list of alternatives, separated by blanks, each of which must match a whole name.
func AnyOf(alternatives string) *lazyregexp.Regexp {
	return lazyregexp.New("^(?:" + strings.Join(strings.Fields(alternatives), "|") + ")$")
}

// PlainName makes a name for a scenario of any text.
func PlainName(text string) string {
	name := strings.Map(func(r rune) rune {
		if (r >= 'a' && r <= 'z') || (r >= 'A' && r <= 'Z') || (r >= '0' && r <= '9') || r == '-' || r == '_' || r == '.' {
			return r
		}
		return '-'
	}, text)
	name = strings.Trim(name, "-_.")
	return strings.TrimRight(name[:min(len(name), 60)], "-_.")
}

// Distinct returns the texts in their order, without repetitions.
func Distinct(list []string) (out []string) {
	for _, text := range list {
		if !slices.Contains(out, text) {
			out = append(out, text)
		}
	}
	return out
}
