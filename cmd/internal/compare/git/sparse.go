package git

import (
	"os"
	"path/filepath"
	"strings"
)

// This file knows the files that a sparse checkout has not written. They would otherwise count as removed.

// sparseFile has the IDs of such a file's content.
type sparseFile struct{ inIndex, atRevision string }

// findSparse reads the index, in which such a file is "S MODE ID STAGE", a tab, and its path.
func (t *Tree) findSparse() error {
	entries, err := t.ask("\x00", "ls-files", "-z", "-t", "--stage")
	for _, entry := range entries {
		if !strings.HasPrefix(entry, "S ") {
			continue
		}

		head, name, _ := strings.Cut(entry, "\t")
		path := filepath.Join(t.Top, name)
		if _, missing := os.Lstat(path); missing != nil {
			t.sparse[path] = &sparseFile{inIndex: strings.Fields(head)[2]}
		}
	}
	return err
}

// FindSparseID returns the ID of a file's content in the index or at the revision, if a sparse checkout leaves the file out; otherwise "".
func (t *Tree) FindSparseID(name string, atRevision bool) string {
	path, _ := t.find(name) // it reads the folder
	switch f := t.sparse[path]; {
	case f == nil:
		return ""
	case atRevision:
		return f.atRevision
	default:
		return f.inIndex
	}
}
