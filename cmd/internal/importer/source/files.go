package source

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"mvdan.cc/sh/v3/pattern"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/result"
)

// Access is the caller's way to the files that other files name. Each function may be nil; see importer.Options.
type Access struct {
	Open       func(name string) ([]byte, error)
	List       func(folder string) ([]string, error)
	Executable func(name string) bool
}

// Files finds the files that other files name, and records which of the given ones were used.
type Files struct {
	Access    Access
	Given     []File             // the files on the command line
	Used      map[Place]bool     // the beginnings of files that were read as part of a container or resource
	Disk      map[string]File    // the files that Access.Open was asked for
	Included  map[string]bool    // those of them that Open has returned
	Needed    map[string]bool    // those of them that a reader has asked for outside of a search
	Cited     []Place            // what a search has found to be a part of the deployment
	CRLF      map[string]bool    // those of them that have Windows line ends
	Marks     map[string]Mark    // of the given and the opened files
	StandsFor map[Place]string   // the path for which a file on the command line was taken
	Opened    int                // look-ups; see MaxOpened
	Refusals  map[string]Refusal // by path

	log      *Log
	searches int              // that are under way; see Searching
	parsed   map[string]*Tree // by path; see YamlAt
}

// NewFiles returns files that report to a log.
func NewFiles(access Access, log *Log) *Files {
	return &Files{Access: access, log: log, Used: map[Place]bool{}, Disk: map[string]File{}, CRLF: map[string]bool{}, Marks: map[string]Mark{},
		Included: map[string]bool{}, Needed: map[string]bool{}, StandsFor: map[Place]string{}, Refusals: map[string]Refusal{}, parsed: map[string]*Tree{}}
}

// Trial returns the same files with a record of their use that is separate.
func (fs *Files) Trial(log *Log) *Files {
	log.Extents = fs.log.Extents
	out := NewFiles(fs.Access, log)
	out.Given, out.Disk, out.CRLF = fs.Given, fs.Disk, fs.CRLF
	out.Marks, out.parsed = fs.Marks, fs.parsed
	return out
}

// File is the text of a file, or of a file inside another one.
type File struct {
	At   Place // where the text begins
	Text string
}

// Scalar returns the whole text as one value.
func (f File) Scalar() *Tree { return &Tree{Text: f.Text, At: f.At, From: f.At} }

// Resolve returns the path of a file that another one names.
func Resolve(by Place, name string) string {
	name = filepath.FromSlash(name)
	if filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(filepath.Dir(by.File), name)
}

// Open reads a file that another one names. If it is not at that path, the file on the command line whose path ends
// most like it stands for it.
func (fs *Files) Open(by Place, name string) (text string, at Place, ok bool) {
	name = Resolve(by, name)
	best, longest, ties := File{}, 0, 0
	for _, f := range fs.Given {
		switch n := CommonTail(filepath.Clean(f.At.File), name); {
		case n > 0 && fs.withheld(f):
		case filepath.Clean(f.At.File) == name:
			fs.Used[f.At] = true
			return f.Text, f.At, true
		case n > longest:
			best, longest, ties = f, n, 0
		case n == longest:
			ties++
		}
	}
	if f := fs.namedBy(by, name); !f.At.IsZero() {
		if strings.HasPrefix(name, "..") && longest > 0 && best.Text == f.Text { // a path that leads out of the working directory and back
			fs.Used[best.At], f = true, best
		}
		fs.Included[f.At.File] = true
		return f.Text, f.At, true
	}
	if claimed := cmp.Or(fs.StandsFor[best.At], name); longest == 0 || ties > 0 || claimed != name || best.At.File == by.File || fs.Refused(Place{}, name) {
		return "", Place{}, false
	}
	fs.Used[best.At], fs.StandsFor[best.At] = true, name
	return best.Text, best.At, true
}

// FromDisk returns the file at a path; its place is zero if it cannot be read.
func (fs *Files) FromDisk(name string) File { return fs.namedBy(Place{}, name) }

// namedBy is fromDisk with the place that names the path.
func (fs *Files) namedBy(by Place, name string) File {
	f, known := fs.Disk[name]
	fs.Opened++
	if fs.Access.Open == nil || fs.Opened > MaxOpened {
		return File{}
	}
	fs.Needed[name] = fs.Needed[name] || fs.searches == 0
	if !known {
		data, err := fs.Access.Open(name)
		if IsRefusal(err) { // not cached, because a search or a probe may be the first to ask
			fs.noteRefusal(by, name, err)
			return File{}
		}
		if err == nil {
			if f.Text, err = DecodeText(data); err == nil {
				f.At, f.Text = Place{name, 1, 1}, Data.Shorten(f.Text) // it may be data that no reader parses
				fs.CRLF[name] = strings.Contains(string(data), "\r\n")
				fs.Marks[name] = MarkOf(data)
			}
		}
		fs.Disk[name] = f
	}
	return f
}

// TextOf returns the text of a file that was given or opened.
func (fs *Files) TextOf(name string) string {
	if i := slices.IndexFunc(fs.Given, func(f File) bool { return f.At.File == name }); i >= 0 {
		return fs.Given[i].Text
	}
	return fs.Disk[name].Text
}

// Locate returns the place of a word in a text that begins at a place, or that place if the word is not there. YAML joins the
// lines of a folded text, so their places cannot be counted.
func (fs *Files) Locate(from Place, word string) Place {
	n := 0
	for line := range strings.Lines(fs.TextOf(from.File)) {
		n++
		if n < from.Line {
			continue
		}
		if before, _, found := strings.Cut(line, word); found && (before == "" || strings.ContainsAny(before[len(before)-1:], ` ="'`)) {
			return Place{from.File, n, utf8.RuneCountInString(before) + 1}
		}
		if n > from.Line+MaxLoop {
			break
		}
	}
	return from
}

// Exists says that a file which another one names can be read.
func (fs *Files) Exists(by Place, name string) bool {
	return !fs.namedBy(by, Resolve(by, name)).At.IsZero()
}

// MaxOpened limits how often files are opened, because files can include each other many times over.
const MaxOpened = 50_000

// CommonTail counts the last elements that two paths share.
func CommonTail(a, b string) int {
	x, y := strings.Split(filepath.ToSlash(a), "/"), strings.Split(filepath.ToSlash(b), "/")
	n := 0
	for n < min(len(x), len(y)) && x[len(x)-1-n] == y[len(y)-1-n] {
		n++
	}
	return n
}

// List returns the names of the files in a folder that another file names.
func (fs *Files) List(by Place, folder string) []string {
	return slices.DeleteFunc(fs.Entries(by, folder), func(name string) bool { return strings.HasSuffix(name, "/") })
}

// Entries returns the names of the files and folders in a folder; those of folders end with a slash.
func (fs *Files) Entries(by Place, folder string) []string {
	fs.Opened++
	if fs.Access.List == nil || fs.Opened > MaxOpened {
		return nil
	}
	names, err := fs.Access.List(Resolve(by, folder)) // a folder that is not there has no files
	if path.Base(folder) != ".." {                    // many readers look around in the folders above a file
		fs.noteRefusal(by, Resolve(by, folder), err)
	}
	return names
}

// UrlCredentials matches the parts of a URL that can hold a secret: the user information and the query.
var UrlCredentials = lazyregexp.New(`(://)[^?]*@|[?].*`)

// NotFound warns of a missing file that a key names.
func (fs *Files) NotFound(model string, at Place, key, file string) {
	if fs.seemsRefused(at, file) {
		return // accountForRefusals gives the reason
	}
	if strings.Contains(file, "://") {
		file = UrlCredentials.ReplaceAllString(file, "$1")
	}
	file = Starred(file)
	fs.log.unreadFile(model, at, key, file, i18n.Textf("%s was not found; pass that file too", result.Plain(file)))
}

// MatchesGlob says that a pattern of the shell matches a whole text.
func MatchesGlob(glob, text string) bool {
	expression, err := pattern.Regexp(glob, pattern.EntireString)
	if err != nil {
		return false
	}
	ok, _ := regexp.MatchString(expression, text) // an expression that is not valid matches nothing
	return ok
}

// InFolderOf returns a place from which paths are relative to a folder.
func InFolderOf(folder string) Place { return Place{File: filepath.Join(folder, "file")} }

// FilesBelow returns the paths of the files in a folder and in its folders.
func (fs *Files) FilesBelow(by Place, folder string, depth int) []string {
	var out []string
	for _, name := range fs.Entries(by, folder) {
		if !strings.HasSuffix(name, "/") {
			out = append(out, path.Join(folder, name))
		} else if depth > 0 && name[0] != '.' && name != "node_modules/" {
			out = append(out, fs.FilesBelow(by, path.Join(folder, name), depth-1)...)
		}
	}
	return out
}

// SameFile says that two paths are equal once they are absolute.
func SameFile(a, b string) bool {
	x, errX := filepath.Abs(a)
	y, errY := filepath.Abs(b)
	return errX == nil && errY == nil && x == y
}

// YamlAt returns the first document of a file that no argument names; nil if it is missing or broken.
func (fs *Files) YamlAt(by Place, name string) *Tree {
	f := fs.FromDisk(Resolve(by, name))
	if f.At.IsZero() {
		return nil
	}

	if _, isParsed := fs.parsed[f.At.File]; !isParsed {
		fs.parsed[f.At.File] = cmp.Or(fs.log.Quiet().ReadYAML(f.Text, f.At)...)
	}
	if t := fs.parsed[f.At.File]; t != nil {
		return t.Clone() // readers mark what they have read
	}
	return nil
}

// MaxNeighbour limits the bytes of a file that a search reads; larger ones install operators.
const MaxNeighbour = 1 << 20

// MaxSiblings limits the folders that a search enters.
const MaxSiblings = 30

// FolderOf returns the folder of a file, as an absolute path if there is a working directory.
func FolderOf(at Place) string {
	absolute, _ := filepath.Abs(at.File)
	return filepath.Dir(cmp.Or(absolute, at.File))
}
