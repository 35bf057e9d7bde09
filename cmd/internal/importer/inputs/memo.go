package inputs

import (
	"bytes"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file keeps a deployment from being read twice when two trees, such as a revision and the work tree, have the same files.

// Memo remembers each reading, with all that the importer looked up for it. The zero value is empty. It is not safe for concurrent use.
type Memo struct {
	readings map[string]*reading // by the names of the given files
}

// reading is one call of importer.Read.
type reading struct {
	files       []importer.File
	opened      map[string]lookup[[]byte]
	listed      map[string]lookup[[]string]
	executables map[string]bool

	inventory *importer.Inventory
	err       error
}

// lookup is the content of a file or a folder.
type lookup[T any] struct {
	content T
	err     error
}

// Read is importer.Read. It returns an earlier result if the files, and all that was looked up for them, are still the same.
// The other options have to be the same in each call.
func (m *Memo) Read(files []importer.File, opt importer.Options) (*importer.Inventory, error) {
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
	}
	key := strings.Join(names, "\x00")

	r := m.readings[key]
	if r == nil || !r.holdsFor(files, opt) {
		r = record(files, opt)
	}
	if m.readings == nil {
		m.readings = map[string]*reading{}
	}
	m.readings[key] = r

	// Callers rename clusters and add to their readings. What a cluster looks up later has to come from the caller's tree.
	own := *r.inventory
	own.Clusters = nil
	for _, c := range r.inventory.Clusters {
		own.Clusters = append(own.Clusters, c.CopyWith(opt))
	}
	return &own, r.err
}

// record reads some files, and notes each lookup.
func record(files []importer.File, opt importer.Options) *reading {
	r := &reading{files: slices.Clone(files), opened: map[string]lookup[[]byte]{}, listed: map[string]lookup[[]string]{}, executables: map[string]bool{}}
	noting := remember(opt, r.opened, r.listed)
	if opt.Executable != nil {
		noting.Executable = func(name string) bool {
			r.executables[name] = opt.Executable(name)
			return r.executables[name]
		}
	}

	r.inventory, r.err = importer.Read(files, noting)
	return r
}

// holdsFor reports whether the importer would see the same again.
func (r *reading) holdsFor(files []importer.File, opt importer.Options) bool {
	if !slices.EqualFunc(r.files, files, func(a, b importer.File) bool { return bytes.Equal(a.Data, b.Data) }) {
		return false
	}
	for name, was := range r.executables {
		if opt.Executable(name) != was {
			return false
		}
	}
	return areUnchanged(r.listed, opt.List, slices.Equal) && areUnchanged(r.opened, opt.Open, bytes.Equal)
}

// areUnchanged repeats some lookups. Of an error, the importer uses only whether it is a refusal.
func areUnchanged[T any](known map[string]lookup[T], look func(string) (T, error), areEqual func(a, b T) bool) bool {
	for _, name := range source.SortedKeys(known) {
		was := known[name]
		content, err := look(name)
		failsAlike := (err == nil) == (was.err == nil) && source.IsRefusal(err) == source.IsRefusal(was.err)
		if !failsAlike || !areEqual(content, was.content) {
			return false
		}
	}
	return true
}

// Cache returns options that read each file and folder once. The deployments of a repository search the same neighbours.
func Cache(opt importer.Options) importer.Options {
	return remember(opt, map[string]lookup[[]byte]{}, map[string]lookup[[]string]{})
}

// remember returns options that keep their lookups in two maps, and answer from them.
func remember(opt importer.Options, opened map[string]lookup[[]byte], listed map[string]lookup[[]string]) importer.Options {
	open, list := opt.Open, opt.List
	opt.Open = func(name string) ([]byte, error) { return lookUpOnce(opened, name, open) }
	opt.List = func(folder string) ([]string, error) {
		names, err := lookUpOnce(listed, folder, list)
		return slices.Clone(names), err // callers filter them in place
	}
	return opt
}

func lookUpOnce[T any](known map[string]lookup[T], name string, look func(string) (T, error)) (T, error) {
	l, isKnown := known[name]
	if !isKnown {
		l.content, l.err = look(name)
		known[name] = l
	}
	return l.content, l.err
}
