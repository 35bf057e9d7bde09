package source

import (
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file lists the files and folders that Access.Open and Access.List refuse as not read. It knows no format.

// Access.Open and Access.List return these errors for a path that exists and must not be read. If a file names that
// path, it is listed in Reading.Unread.
var (
	// ErrOutsideRoot refuses a path outside the folders that may be read.
	ErrOutsideRoot = errors.New("the path is outside the root")
	// ErrInGit refuses a path in .git, which can hold credentials.
	ErrInGit = errors.New("the path is in .git")
)

// Refusal is a path that a reader needed and was refused.
type Refusal struct {
	by    Place // from which it was looked up; zero if that is not known
	inGit bool
}

// IsRefusal says that an error is about a file that may not be read.
func IsRefusal(err error) bool { return errors.Is(err, ErrOutsideRoot) || errors.Is(err, ErrInGit) }

// Searching begins a search for files that no file names, and returns the function that ends it. Refusals during a
// search are not reported.
func (fs *Files) Searching() (end func()) {
	fs.searches++
	return func() { fs.searches-- }
}

// noteRefusal records the error of a look-up if it is a refusal.
func (fs *Files) noteRefusal(by Place, name string, err error) {
	if IsRefusal(err) && fs.searches == 0 && fs.Refusals[name].by.IsZero() {
		fs.Refusals[name] = Refusal{by, errors.Is(err, ErrInGit)}
	}
}

// withheld reports whether Access.Open refuses a given file. It is then read as configuration, but no other file gets its text.
func (fs *Files) withheld(f File) bool {
	if _, opened := fs.Disk[f.At.File]; opened || fs.Access.Open == nil {
		return false
	}
	_, err := fs.Access.Open(f.At.File)
	return IsRefusal(err)
}

// Refused reports whether a path that a file names, or a folder on it, is listed as refused.
func (fs *Files) Refused(by Place, name string) bool {
	for name = Resolve(by, name); ; name = filepath.Dir(name) {
		if _, ok := fs.Refusals[name]; ok {
			return true
		}
		if name == filepath.Dir(name) || filepath.Base(name) == ".." {
			return false
		}
	}
}

// seemsRefused is refused for a name that may be that of a folder, or may have been looked up in several folders.
func (fs *Files) seemsRefused(by Place, name string) bool {
	for other := range fs.Refusals {
		if filepath.Dir(other) == Resolve(by, name) || strings.HasSuffix("/"+filepath.ToSlash(other), path.Join("/", name)) {
			return true
		}
	}
	return fs.Refused(by, name)
}

// ReportRefusals lists the refused paths as not read; a folder stands for its content.
func (fs *Files) ReportRefusals() {
	for _, name := range SortedKeys(fs.Refusals) {
		if folder := filepath.Dir(name); folder != name && filepath.Base(name) != ".." && fs.Refused(Place{}, folder) {
			continue
		}
		shown := result.Plain(filepath.ToSlash(name))
		why := i18n.Textf("%s leads outside the project, so it was not read; allow its folder with --root, or pass the file too", shown)
		if fs.Refusals[name].inGit {
			why = i18n.Textf("%s leads into .git, so it was not read; to have a file read there, pass it too", shown)
		}
		fs.log.unreadFile("", fs.mentionOf(name), "", shown, why)
	}

}

// mentionOf returns the place that most likely names a refused path. Some readers know only the file or its folder.
func (fs *Files) mentionOf(name string) Place {
	by := fs.Refusals[name].by
	if by.Line > 1 {
		return by
	}
	files := slices.Concat([]File{fs.Disk[by.File]}, fs.Given)
	for _, file := range SortedKeys(fs.Disk) {
		files = append(files, fs.Disk[file])
	}
	for _, word := range []string{filepath.ToSlash(name) + `"`, filepath.ToSlash(name), filepath.Base(name)} {
		for _, f := range files {
			if before, _, found := strings.Cut(f.Text, word); found {
				return f.At.Below(strings.Count(before, "\n"), before[strings.LastIndexByte(before, '\n')+1:])
			}
		}
	}
	return fs.Given[0].At
}
