package play

import (
	"cmp"
	"io/fs"
	"os"
	"slices"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// File is an argument of mqsim play: a scenario file, which the engine reads again when it has changed, or a built-in scenario.
type File struct {
	// Path is empty for a built-in scenario.
	Path string
	// Scenarios are the file's cases, or else the file itself. They stay while Read finds a problem.
	Scenarios []Scenario
	Read      func() ([]Scenario, error)

	seen     fs.FileInfo // at the last reading; nil if there was none, or no file
	problem  i18n.Text
	revision int // counts the readings
}

// Scenario is the text of a File, or of one of its cases.
type Scenario struct {
	scenarios.Entry
	Case *result.Case
}

// refresh reads a file again if it has changed.
func (f *File) refresh() {
	if f.Path == "" {
		return
	}

	info, _ := os.Stat(f.Path) // Read says why a file cannot be opened
	isPipe := info != nil && !info.Mode().IsRegular()
	if isPipe || (f.revision > 0 && isSameVersion(f.seen, info)) {
		return
	}

	list, err := f.Read()
	f.seen, f.problem = info, i18n.ErrorText(err)
	if err == nil {
		f.Scenarios = list
	}
	f.revision++
}

// isSameVersion reports whether a file is unchanged. nil stands for one that is missing.
func isSameVersion(a, b fs.FileInfo) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.ModTime().Equal(b.ModTime()) && a.Size() == b.Size()
}

// nameOf returns the name by which a request asks for a scenario of the file. It has the path, because the name inside a file need
// not be unique, and changes with an edit.
func (f *File) nameOf(s Scenario) string {
	switch {
	case f.Path == "":
		return s.Name
	case s.Case != nil:
		return f.Path + "#" + s.Case.Name
	}
	return f.Path
}

// describe returns the catalogue's entry for a scenario of the file.
func (f *File) describe(s Scenario) Playable {
	if f.Path == "" {
		library := libraryPlayables()
		return library[slices.IndexFunc(library, func(p Playable) bool { return p.Name == s.Name })]
	}

	p := outline(s.Entry)
	p.Name, p.File = f.nameOf(s), f.Path
	p.Problem, p.Revision = f.problem, f.revision
	if s.Case != nil && p.Title == s.Case.Title { // it has inherited the title
		p.Title = i18n.Textf("%s: %s", cmp.Or(s.Case.Label, i18n.Raw(s.Case.Name)), p.Title)
	}
	return p
}

// ownFiles are the arguments of mqsim play.
type ownFiles struct {
	mu    sync.Mutex
	files []File
}

// current returns the files as they are now, and a number that grows with each change of one.
func (o *ownFiles) current() (files []File, revision int) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.files {
		o.files[i].refresh()
		revision += o.files[i].revision
	}
	return slices.Clone(o.files), revision
}

// find returns the scenario of a user's file that a request names.
func (o *ownFiles) find(name string) (scenarios.Entry, bool) {
	files, _ := o.current()
	for _, f := range files {
		for _, s := range f.Scenarios {
			if f.Path != "" && f.nameOf(s) == name {
				return s.Entry, true
			}
		}
	}
	return scenarios.Entry{}, false
}

// describeFiles returns the catalogue's entries for some files. Those with equal titles get their names before them.
func describeFiles(files []File) (list []Playable) {
	uses := map[i18n.Text]int{}
	for _, f := range files {
		for _, s := range f.Scenarios {
			p := f.describe(s)
			list = append(list, p)
			uses[p.Title]++
		}
	}

	for i, p := range list {
		if uses[p.Title] > 1 {
			list[i].Title = i18n.Textf("%s: %s", p.Name, p.Title)
		}
	}
	return list
}
