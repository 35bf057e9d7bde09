// Package dictionary explains the words of scenarios and results: metrics, faults, operations, keys and settings.
package dictionary

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Entry is a word of the scenario language with its meaning.
type Entry struct {
	Word string
	Text i18n.Msg
}

// Is reports whether the entry explains word. A dotted key such as disk.capacity is also found by its last part.
func (e Entry) Is(word string) bool { return e.Word == word || strings.HasSuffix(e.Word, "."+word) }

// List holds the entries of one kind.
type List []Entry

// Meaning returns the English meaning of a word, or "" if the list does not have it.
func (l List) Meaning(word string) string {
	for _, e := range l {
		if e.Word == word {
			return string(e.Text)
		}
	}
	return ""
}
