package edits

import (
	"cmp"
	"path/filepath"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file turns what a server or a resource gets into entries, so that Diff compares that as it compares files.

// Resolve returns the entries of a server or a resource after all overrides, variables and templates. Of settings with one name, the last
// counts. The definition, which can be nil, adds its other keys. An entry has the place of the line that has won, which Diff ignores.
func Resolve(settings source.Items, definition *source.Tree) []*Entry {
	s, root := &splitter{}, cursor{variable: -1}.inUnit(workload, "")
	isSet := map[string]bool{}
	for _, it := range slices.Backward(settings) {
		if !isSet[it.Name] && it.From == "" { // a default changes with the image or the chart
			s.add(root.below(it.Name), it.Value, it.At, it.At)
		}
		isSet[it.Name], isSet[it.Spelling()] = true, true
	}
	slices.Reverse(s.entries)

	own := &splitter{}
	if definition != nil {
		own.addTree(root, definition, definition.At)
	}
	entries := append(s.entries, slices.DeleteFunc(own.entries, func(e *Entry) bool { return isSet[e.Name()] })...)

	entries = slices.DeleteFunc(entries, func(e *Entry) bool { return e.At.File == "" })
	for _, e := range entries {
		e.From = cmp.Or(e.From, e.At)
		e.At.File, e.From.File = filepath.Clean(e.At.File), filepath.Clean(e.From.File)
		e.OfCluster = true
	}
	return entries
}

// Lines has entries by the lines of their keys and values.
type Lines map[source.Place][]*Entry

// Add adds some entries. It skips nil.
func (l Lines) Add(entries ...*Entry) {
	for _, e := range entries {
		for _, line := range e.listLines() {
			l[line] = append(l[line], e)
		}
	}
}

// Find returns the entries that share a line with one, which can be nil.
func (l Lines) Find(e *Entry) (found []*Entry) {
	for _, line := range e.listLines() {
		found = append(found, l[line]...)
	}
	return found
}

func (e *Entry) listLines() []source.Place {
	if e == nil {
		return nil
	}
	return slices.Compact([]source.Place{{File: e.At.File, Line: e.At.Line}, {File: e.From.File, Line: e.From.Line}})
}

// Anchor gives resolved entries what only their lines show, such as that they belong to a sidecar or to a Secret.
func (l Lines) Anchor(resolved []*Entry) {
	for _, e := range resolved {
		written := l.Find(e)
		e.IsComputed = !slices.ContainsFunc(written, func(line *Entry) bool { return line.Value == e.Value })
		if len(written) > 0 {
			e.unit = written[0].unit
			e.OfCluster = slices.ContainsFunc(written, func(line *Entry) bool { return line.OfCluster })
		}
	}
}
