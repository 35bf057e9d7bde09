package importer

import (
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file lists the files and folders that Options.Open and Options.List refuse as not read. It knows no format.

// Options.Open and Options.List return these errors for a path that exists and must not be read. If a file names that
// path, it is listed in Reading.Unread.
var (
	// ErrOutsideRoot refuses a path outside the folders that may be read.
	ErrOutsideRoot = errors.New("the path is outside the root")
	// ErrInGit refuses a path in .git, which can hold credentials.
	ErrInGit = errors.New("the path is in .git")
)

// refusal is a path that a reader needed and was refused.
type refusal struct {
	by    Place // from which it was looked up; zero if that is not known
	inGit bool
}

func isRefusal(err error) bool { return errors.Is(err, ErrOutsideRoot) || errors.Is(err, ErrInGit) }

// searching begins a search for files that no file names, and returns the function that ends it. Refusals during a
// search are not reported.
func (r *reader) searching() (end func()) {
	r.searches++
	return func() { r.searches-- }
}

// noteRefusal records the error of a look-up if it is a refusal.
func (r *reader) noteRefusal(by Place, name string, err error) {
	if isRefusal(err) && r.searches == 0 && r.refusals[name].by.IsZero() {
		r.refusals[name] = refusal{by, errors.Is(err, ErrInGit)}
	}
}

// withheld reports whether Options.Open refuses a given file. It is then read as configuration, but no other file gets its text.
func (r *reader) withheld(f source) bool {
	if _, opened := r.disk[f.at.File]; opened || r.opt.Open == nil {
		return false
	}
	_, err := r.opt.Open(f.at.File)
	return isRefusal(err)
}

// refused reports whether a path that a file names, or a folder on it, is listed as refused.
func (r *reader) refused(by Place, name string) bool {
	for name = resolve(by, name); ; name = filepath.Dir(name) {
		if _, ok := r.refusals[name]; ok {
			return true
		}
		if name == filepath.Dir(name) || filepath.Base(name) == ".." {
			return false
		}
	}
}

// seemsRefused is refused for a name that may be that of a folder, or may have been looked up in several folders.
func (r *reader) seemsRefused(by Place, name string) bool {
	for other := range r.refusals {
		if filepath.Dir(other) == resolve(by, name) || strings.HasSuffix("/"+filepath.ToSlash(other), path.Join("/", name)) {
			return true
		}
	}
	return r.refused(by, name)
}

// accountForRefusals lists the refused paths as not read; a folder stands for its content. Any of them can hold what a
// server seems to lack, so faults at the start are then only probable.
func (r *reader) accountForRefusals() {
	for _, name := range sortedKeys(r.refusals) {
		if folder := filepath.Dir(name); folder != name && filepath.Base(name) != ".." && r.refused(Place{}, folder) {
			continue
		}
		shown := result.Plain(filepath.ToSlash(name))
		why := i18n.Textf("%s leads outside the project, so it was not read; allow its folder with --root, or pass the file too", shown)
		if r.refusals[name].inGit {
			why = i18n.Textf("%s leads into .git, so it was not read; to have a file read there, pass it too", shown)
		}
		r.unreadFile("", r.mentionOf(name), "", shown, why)
	}
	for _, m := range r.machines {
		m.leftovers = m.leftovers || len(r.refusals) > 0
	}
}

// mentionOf returns the place that most likely names a refused path. Some readers know only the file or its folder.
func (r *reader) mentionOf(name string) Place {
	by := r.refusals[name].by
	if by.Line > 1 {
		return by
	}
	files := slices.Concat([]source{r.disk[by.File]}, r.given)
	for _, file := range sortedKeys(r.disk) {
		files = append(files, r.disk[file])
	}
	for _, word := range []string{filepath.ToSlash(name) + `"`, filepath.ToSlash(name), filepath.Base(name)} {
		for _, f := range files {
			if before, _, found := strings.Cut(f.text, word); found {
				return f.at.below(strings.Count(before, "\n"), before[strings.LastIndexByte(before, '\n')+1:])
			}
		}
	}
	return r.given[0].at
}
