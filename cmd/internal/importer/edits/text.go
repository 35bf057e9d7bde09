package edits

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the value of an entry in the text of its file, and replaces it.

// Text is the content of a file, with the offsets of its lines.
type Text struct {
	content string
	starts  []int
}

// NewText indexes the content of a file.
func NewText(content string) *Text {
	t, offset := &Text{content: content}, 0
	for line := range strings.Lines(content) {
		t.starts = append(t.starts, offset)
		offset += len(line)
	}
	return t
}

// findStart returns the offset of a line, or the end of the text if that has fewer.
func (t *Text) findStart(line int) int {
	if line > len(t.starts) {
		return len(t.content)
	}
	return t.starts[max(line, 1)-1]
}

// Locate moves an edit to the line of its first changed word, because one value can be folded over many lines.
func (t *Text) Locate(e Edit) Edit {
	if e.Old == nil || e.New == nil || e.New.IsEmpty {
		return e
	}

	before, after := strings.Fields(e.Old.Value), strings.Fields(e.New.Value)
	n := 0
	for n < min(len(before), len(after)-1) && before[n] == after[n] {
		n++
	}
	if _, end, isFound := t.find(e.New, after[:min(n+1, len(after))]); isFound {
		e.At.Line, _ = slices.BinarySearch(t.starts, end)
	}
	return e
}

// Replace returns the text with another value for an entry; false if the file spells the present one differently, as with escapes.
// An empty entry acts by being there, so its key is replaced.
func (t *Text) Replace(e *Entry, value string) (string, bool) {
	if e.IsEmpty {
		e, value = &Entry{Value: e.Name(), From: e.At}, "other"
	}
	start, end, isFound := t.find(e, strings.Fields(e.Value))
	return t.content[:start] + value + t.content[end:], isFound
}

// maxWords limits the length of a value that find looks for.
const maxWords = 500

// find returns the offsets of the first words of an entry's value.
func (t *Text) find(e *Entry, words []string) (start, end int, isFound bool) {
	if len(words) == 0 || len(words) > maxWords || len(t.starts) == 0 {
		return 0, 0, false
	}
	spelling, err := regexp.Compile(`(?i)` + strings.ReplaceAll(regexp.QuoteMeta(strings.Join(words, " ")), " ", `[\s\\]+`))
	if err != nil {
		return 0, 0, false
	}

	// Each word can have a line of its own below the key. A match further down would be the value of another key.
	limit := t.findStart(e.From.Line + len(words) + 1)
	rest := t.content[min(t.findStart(e.From.Line)+max(e.From.Col-1, 0), limit):limit]
	line, _, _ := strings.Cut(rest, "\n")
	if key, _ := splitAssignment(strings.TrimSpace(line)); key != "" && key == e.Name() { // the key can contain the value
		_, rest, _ = strings.Cut(rest, key)
	}

	found := spelling.FindStringIndex(rest)
	if found == nil {
		return 0, 0, false
	}
	return limit - len(rest) + found[0], limit - len(rest) + found[1], true
}

var lastNumber = lazyregexp.New(`^(.*?)(\d{1,9})(\D*)$`)

// Vary returns another value of the same form.
func Vary(value string) string {
	m := lastNumber.FindStringSubmatch(value)
	switch {
	case value == "true" || value == "false":
		return strconv.FormatBool(value == "false")
	case ListVariables(value) != nil:
		return value + "1"
	case m != nil:
		n, _ := strconv.Atoi(m[2]) // it has at most nine digits
		return m[1] + strconv.Itoa(n+1) + m[3]
	}
	return "other"
}
