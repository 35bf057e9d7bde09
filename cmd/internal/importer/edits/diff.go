package edits

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file compares the entries of two revisions.

// Edit is an entry that has changed. Old is nil if it was added, and New if it was removed.
type Edit struct {
	Old, New *Entry
	// At is the line that has changed. For a removed entry, it is where that would stand now.
	At source.Place
	// Block is the same for the entries that were added or removed together with a key above them, and otherwise empty.
	Block string
}

// Entry returns the new entry, or else the old one.
func (e Edit) Entry() *Entry { return cmp.Or(e.New, e.Old) }

// ID is the same for an edit in each cluster that reads its file.
func (e Edit) ID() string { return e.At.String() + joinPath(e.Entry().Path) }

func joinPath(path []string) string { return strings.Join(path, "\n") }

// paths has each path of some entries, and each beginning of one.
type paths map[string]bool

func listPaths(entries []*Entry) paths {
	all := paths{}
	for _, e := range entries {
		for n := range e.Path {
			all[joinPath(e.Path[:n+1])] = true
		}
	}
	return all
}

// findMissingParent returns the outermost key above an entry that the paths lack; "" if they have all.
func (p paths) findMissingParent(e *Entry) string {
	for n := 1; n < len(e.Path); n++ {
		if parent := joinPath(e.Path[:n]); !p[parent] {
			return parent
		}
	}
	return ""
}

// findSuccessors returns the entry that each old one has become, if any. The surest signs come first.
func findSuccessors(before, after []*Entry, was, is paths) map[*Entry]*Entry {
	successors, taken := map[*Entry]*Entry{}, map[*Entry]bool{}
	// match pairs the remaining entries that have the same sign. It passes over those with an empty one.
	match := func(sign func(e *Entry, other paths) string) {
		waiting := map[string][]*Entry{}
		for _, e := range after {
			if !taken[e] {
				key := sign(e, was)
				waiting[key] = append(waiting[key], e)
			}
		}
		for _, old := range before {
			if successors[old] != nil {
				continue
			}
			if key := sign(old, is); key != "" && len(waiting[key]) > 0 {
				successors[old], taken[waiting[key][0]] = waiting[key][0], true
				waiting[key] = waiting[key][1:]
			}
		}
	}

	match(func(e *Entry, _ paths) string { return e.At.File + "\n" + joinPath(e.Path) + "=" + e.Value })
	match(func(e *Entry, _ paths) string { return e.At.File + "\n" + joinPath(e.Path) })
	match(func(e *Entry, _ paths) string { return joinPath(e.Path) + "=" + e.Value })
	match(func(e *Entry, _ paths) string { return joinPath(e.Path) })
	// Below a key that only one side has, the entries are paired by their own names.
	renamed := func(sign func(*Entry) string) func(*Entry, paths) string {
		return func(e *Entry, other paths) string {
			if other.findMissingParent(e) == "" {
				return ""
			}
			return sign(e)
		}
	}
	match(renamed(func(e *Entry) string { return e.Name() + "=" + e.Value }))
	match(renamed(func(e *Entry) string { return fmt.Sprintln(e.At.File, e.Name(), e.OfCluster) }))
	return successors
}

// Diff returns the edits that concern the cluster on either side. An entry that has only moved, within a file, to another one or with
// a renamed key above it, is no edit.
func Diff(before, after []*Entry) (edits []Edit) {
	was, is := listPaths(before), listPaths(after)
	successors, taken := findSuccessors(before, after, was, is), map[*Entry]bool{}
	shifts := map[string]int{} // by how many lines the latest entry of each file has moved
	for _, old := range before {
		e := successors[old]
		taken[e] = true
		if e != nil && e.At.File == old.At.File {
			shifts[old.At.File] = e.At.Line - old.At.Line
		}

		switch {
		case e == nil && old.OfCluster:
			at := source.Place{File: old.At.File, Line: max(1, old.At.Line+shifts[old.At.File]), Col: 1}
			edits = append(edits, Edit{Old: old, At: at, Block: is.findMissingParent(old)})
		case e != nil && e.Value != old.Value && (e.OfCluster || old.OfCluster):
			edits = append(edits, Edit{Old: old, New: e, At: e.From})
		}
	}
	for _, e := range after {
		if !taken[e] && e.OfCluster {
			edits = append(edits, Edit{New: e, At: e.At, Block: was.findMissingParent(e)})
		}
	}

	slices.SortStableFunc(edits, func(a, b Edit) int {
		return cmp.Or(cmp.Compare(a.At.File, b.At.File), cmp.Compare(a.At.Line, b.At.Line))
	})
	return edits
}

// Locate moves an edit to the line of its first changed word, because one value can be folded over many lines.
func (e Edit) Locate(text string) Edit {
	if e.Old == nil || e.New == nil {
		return e
	}

	before, after := strings.Fields(e.Old.Value), strings.Fields(e.New.Value)
	n := 0
	for n < min(len(before), len(after)-1) && before[n] == after[n] {
		n++
	}
	if _, end, isFound := e.New.find(text, after[:min(n+1, len(after))]); isFound {
		e.At.Line = strings.Count(text[:end], "\n") + 1
	}
	return e
}

// Replace returns the text of the entry's file with another value; false if the file spells the present one differently, as with escapes.
func (e *Entry) Replace(text, value string) (string, bool) {
	start, end, isFound := e.find(text, strings.Fields(e.Value))
	return text[:start] + value + text[end:], isFound
}

// maxWords limits the length of a value that find looks for.
const maxWords = 500

// find returns the offsets of the first words of the entry's value in the text of its file.
func (e *Entry) find(text string, words []string) (start, end int, isFound bool) {
	lines := strings.SplitAfterN(text, "\n", e.From.Line)
	if len(words) == 0 || len(words) > maxWords || len(lines) < max(e.From.Line, 1) {
		return 0, 0, false
	}
	spelling, err := regexp.Compile(`(?i)` + strings.ReplaceAll(regexp.QuoteMeta(strings.Join(words, " ")), " ", `[\s\\]+`))
	if err != nil {
		return 0, 0, false
	}

	rest := lines[len(lines)-1]
	rest = rest[min(max(e.From.Col-1, 0), len(rest)):]
	line, _, _ := strings.Cut(rest, "\n")
	if key, _ := splitAssignment(strings.TrimSpace(line)); key != "" && key == e.Name() { // the key can contain the value
		_, rest, _ = strings.Cut(rest, key)
	}

	found := spelling.FindStringIndex(rest)
	if found == nil {
		return 0, 0, false
	}
	return len(text) - len(rest) + found[0], len(text) - len(rest) + found[1], true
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
