package scenarios

import (
	"bytes"
	"embed"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

//go:embed *.yaml incidents/*.yaml
var files embed.FS

// Entry is one scenario of the embedded library.
type Entry struct {
	Name string // primary-crash
	File string // scenarios/primary-crash.yaml
	Data []byte
}

// Load reads the entry. A test sees to it that every shipped file loads.
func (e Entry) Load() (*Scenario, Problems) { return Load(e.File, e.Data) }

// Library is the embedded library, sorted by name, published incidents included.
func Library() []Entry { return cloneEntries(libraryEntries()) }

func cloneEntries(entries []Entry) []Entry {
	out := slices.Clone(entries)
	for i := range out {
		out[i].Data = slices.Clone(out[i].Data)
	}
	return out
}

// libraryEntries reads the embedded files once.
var libraryEntries = sync.OnceValue(func() []Entry {
	var out []Entry
	for _, dir := range []string{".", incidentsDir} {
		list, err := files.ReadDir(dir)
		if err != nil {
			continue
		}
		for _, f := range list {
			name, yaml := strings.CutSuffix(f.Name(), ".yaml")
			data, err := files.ReadFile(path.Join(dir, f.Name()))
			if err != nil || !yaml {
				continue
			}
			out = append(out, Entry{Name: name, File: path.Join("scenarios", dir, f.Name()), Data: data})
		}
	}
	slices.SortFunc(out, func(a, b Entry) int { return strings.Compare(a.Name, b.Name) })
	return out
})

// Cases returns the cases of the entry as entries of their own, or the entry itself if it has none.
func (e Entry) Cases() []Entry {
	if !bytes.Contains(e.Data, []byte("cases")) { // which saves loading it
		return []Entry{e}
	}
	s, problems := e.Load()
	if len(problems) > 0 || len(s.CaseNames()) == 0 {
		return []Entry{e}
	}

	cases, _ := s.Cases(nil) // Load has checked them
	var out []Entry
	for _, c := range cases {
		out = append(out, c.Entry())
	}
	return out
}

// LibraryCases is Library with the cases of a scenario in its place.
func LibraryCases() []Entry { return cloneEntries(libraryCases()) }

// libraryCases loads the scenarios that have cases once.
var libraryCases = sync.OnceValue(func() (out []Entry) {
	for _, e := range libraryEntries() {
		out = append(out, e.Cases()...)
	}
	return out
})

// Find is the library's scenario of that name, which may be PARENT.CASE; if there is none, hint is the nearest one.
func Find(name string) (e Entry, hint string, ok bool) {
	entries := libraryEntries()
	if parent, _, isCase := strings.Cut(name, "."); isCase {
		if e, _, ok := Find(parent); ok {
			entries = e.Cases()
		}
	}

	var names []string
	for _, e := range entries {
		if e.Name == name {
			e.Data = slices.Clone(e.Data)
			return e, "", true
		}
		names = append(names, e.Name)
	}
	return Entry{}, models.Nearest(name, names), false
}

// Embedded says whether s is the library's scenario of its name, so that the name is enough to run it again. A file of the
// user's may have the same name, and even the same path.
func (s *Scenario) Embedded() bool {
	name := s.Name
	if s.Case != nil {
		name = s.Case.Of
	}
	e, _, ok := Find(name)
	return ok && !s.OnDisk && e.File == s.File && len(s.sources) > 0 && slices.Equal(s.sources[0].lines, newSource(e.File, e.Data).lines)
}

func (s *Scenario) readSeeAlso(o *object) {
	n := o.scalar("seeAlso", "a name")
	if n == nil {
		return
	}
	if _, hint, ok := Find(n.text); !ok {
		o.d.failHint(n.at, "seeAlso", hint, "there is no built-in scenario %s; run 'mqsim list' to list them", quoted(n.text))
		return
	}
	s.seeAlso = n.text
}

// SeeAlso returns the library scenario that the key seeAlso recommends, or the zero value.
func (s *Scenario) SeeAlso() result.Reference {
	if s.seeAlso == "" {
		return result.Reference{}
	}
	e, _, _ := Find(s.seeAlso)
	other, problems := e.Load()
	if len(problems) > 0 {
		return result.Reference{Name: s.seeAlso}
	}
	return result.Reference{Name: other.Name, Title: other.TitleText}
}
