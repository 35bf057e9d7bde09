package edits

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file compares the entries of two revisions.

// Edit is an entry that has changed. Old is nil if it was added, and New if it was removed.
type Edit struct {
	Old, New *Entry
	// At is the line that has changed. For a removed entry, it is where that would stand now.
	At source.Place
	// Block is the same for the entries that were added or removed together with a key above them or with their file, and otherwise empty.
	Block string
}

// Entry returns the new entry, or else the old one.
func (e Edit) Entry() *Entry { return cmp.Or(e.New, e.Old) }

// ID is the same for an edit in each cluster that reads its file.
func (e Edit) ID() string { return e.At.String() + joinPath(e.Entry().Path) }

func joinPath(path []string) string { return strings.Join(path, "\n") }

// paths has each path of some entries, each beginning of one, and the blocks of their files.
type paths map[string]bool

func listPaths(entries []*Entry) paths {
	all := paths{}
	for _, e := range entries {
		all[fileBlock(e)] = true
		for n := range e.Path {
			all[joinPath(e.Path[:n+1])] = true
		}
	}
	return all
}

func fileBlock(e *Entry) string { return "\n\n" + e.file }

// findMissingParent returns the path of the outermost key above an entry that the paths lack; nil if they have all.
func (p paths) findMissingParent(e *Entry) []string {
	for n := 1; n < len(e.Path); n++ {
		if !p[joinPath(e.Path[:n])] {
			return e.Path[:n]
		}
	}
	return nil
}

// findBlock returns Edit.Block for an entry that the paths lack.
func (p paths) findBlock(e *Entry) string {
	if parent := p.findMissingParent(e); parent != nil || p[fileBlock(e)] {
		return joinPath(parent)
	}
	return fileBlock(e)
}

// isFilledIn reports whether an entry is empty, and the paths have keys below it. Those tell the whole change.
func (p paths) isFilledIn(e *Entry) bool { return e.IsEmpty && p[joinPath(e.Path)] }

// findSuccessors returns the entry that each old one has become, if any. The surest signs come first.
func findSuccessors(before, after []*Entry, was, is paths) map[*Entry]*Entry {
	numbers := numberElements(before, after)
	key := func(e *Entry) string { return fmt.Sprintln(numbers[e.element], joinPath(e.Path)) }

	// Below a name that only one side has, the entries are paired by their own keys. Any other key has a meaning, as limits and requests do.
	ifRenamed := func(e *Entry, sign string) string {
		parent := slices.Concat(was.findMissingParent(e), is.findMissingParent(e)) // its own side lacks none
		if !endsWithName(parent) && !collection.MatchString(lastOf(parent)) {
			return ""
		}
		return sign
	}

	return Pair(before, after,
		func(e *Entry) string { return e.file + "\n" + key(e) + e.Value },
		func(e *Entry) string { return e.file + "\n" + key(e) },
		func(e *Entry) string { return key(e) + e.Value },
		key,
		func(e *Entry) string { return ifRenamed(e, e.Name()+"="+e.Value) },
		func(e *Entry) string { return ifRenamed(e, fmt.Sprintln(e.file, e.Name(), e.OfCluster)) })
}

// Diff returns the edits that concern the cluster on either side, and the others. An entry that has only moved, within a file, to another one
// or with a renamed service or resource, is no edit. Whether a server then gets another value shows in the entries of Resolve.
func Diff(before, after []*Entry) (own, foreign []Edit) {
	var edits []Edit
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
		case e == nil && !is.isFilledIn(old):
			at := source.Place{File: old.At.File, Line: max(1, old.At.Line+shifts[old.At.File]), Col: 1}
			edits = append(edits, Edit{Old: old, At: at, Block: is.findBlock(old)})
		case e != nil && e.Value != old.Value:
			edits = append(edits, Edit{Old: old, New: e, At: e.From})
		}
	}
	for _, e := range after {
		if !taken[e] && !was.isFilledIn(e) {
			edits = append(edits, Edit{New: e, At: e.At, Block: was.findBlock(e)})
		}
	}

	slices.SortStableFunc(edits, func(a, b Edit) int {
		return cmp.Or(cmp.Compare(a.At.File, b.At.File), cmp.Compare(a.At.Line, b.At.Line))
	})
	for _, e := range edits {
		if e.Entry().OfCluster || (e.Old != nil && e.Old.OfCluster) {
			own = append(own, e)
		} else {
			foreign = append(foreign, e)
		}
	}
	return own, foreign
}
