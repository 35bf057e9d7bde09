package nearby

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// UnreadVariables is the reason for a file of variables that a tool reads only if its command names it.
const UnreadVariables i18n.Msg = "the cluster uses variables of this file, which was not read; if you apply it, pass it and %s in place of a directory"

// ExampleOf returns the example that stands in for a missing file of variables; "" if there is none.
func (r *Finder) ExampleOf(by source.Place, name string) string {
	if r.Files.Refused(by, name) {
		return ""
	}
	defer r.Files.Searching()()
	folder, base := path.Split(name)
	for _, word := range []string{"example", "sample", "template", "dist", "default", "tpl"} {
		plain := strings.TrimPrefix(base, ".")
		for _, example := range []string{base + "." + word, base + "-" + word, base + "_" + word, plain + "." + word,
			plain + "-" + word, word + "." + plain, "." + word + "." + plain} {
			if r.Files.Exists(by, folder+example) {
				return folder + example
			}
		}
	}
	return ""
}

// MaxInstallers limits the files in which an installer is looked for.
const MaxInstallers = 2000

// ScriptName matches the name of a shell script.
var ScriptName = lazyregexp.New(`\.sh$`)

// Makefile matches the name of a Makefile.
var Makefile = lazyregexp.New(`^Makefile$`)

// NotesName matches the files in which a project may write down its commands.
var NotesName = lazyregexp.New(`(?i)\.(sh|md|txt|bat|cmd|ps1|ya?ml)$|^(makefile|readme)`)

// NearbyText returns the place of a text in the files with such a name next to a file; zero if there is none.
func (r *Finder) NearbyText(near source.Place, names, text *lazyregexp.Regexp) source.Place {
	defer r.Files.Searching()()
	for _, folder := range []string{".", "scripts", "bin", "docs", "tasks"} {
		for _, name := range r.Files.List(near, folder) {
			if !names.MatchString(name) {
				continue
			}
			f := r.Files.FromDisk(source.Resolve(near, folder+"/"+name))
			if span := text.FindStringIndex(f.Text); span != nil && !strings.Contains(f.Text, "services:") {
				return f.At.Below(strings.Count(f.Text[:span[0]], "\n"), "")
			}
		}
	}
	return source.Place{}
}

// NearbyFile returns the only file of a name in or around the folder of another one; its place is zero if there is none.
func (r *Finder) NearbyFile(by source.Place, name string) (f source.File) {
	defer r.Files.Searching()()
	for _, root := range []string{".", ".."} {
		found := slices.DeleteFunc(r.Files.FilesBelow(by, root, 2), func(file string) bool { return path.Base(file) != name })
		if len(found) == 1 {
			f.Text, f.At, _ = r.Files.Open(by, found[0])
		}
		if len(found) > 0 {
			break
		}
	}
	return f
}

// TrialName matches the names of tests and benchmarks.
var TrialName = lazyregexp.New(`(?i)test|bench|perf|verif|smoke`)

// DepthInRepository returns how many folders above a file the root of its repository is; 0 if it has none. Without .git,
// the nearest folder with a README, a licence or a Makefile is the root.
func (r *Finder) DepthInRepository(at source.Place) int {
	for _, marks := range []func(string) bool{func(name string) bool { return name == ".git/" }, repositoryMark.MatchString} {
		for up := range source.MaxDepth {
			if slices.ContainsFunc(r.Files.Entries(at, path.Join(".", strings.Repeat("../", up))), marks) {
				return up
			}
		}
	}
	return 0
}

// ChartIn returns the place of Chart.yaml in a folder, or zero if the folder holds no chart. werf needs no such file.
func (r *Finder) ChartIn(by source.Place, folder string) source.Place {
	at := source.StartOf(source.Resolve(by, folder+"/Chart.yaml"))
	if r.Files.Exists(at, "Chart.yaml") || (filepath.Base(filepath.Dir(at.File)) == ".helm" && len(r.Files.Entries(at, ".")) > 0) {
		return at
	}
	return source.Place{}
}

// ChartAbove returns the first chart at a path below the folder of a file, or below one of some levels above it.
func (r *Finder) ChartAbove(by source.Place, folder string, levels int) source.Place {
	if folder == "" {
		defer r.Files.Searching()()
	}
	for up := range levels + 1 {
		if at := r.ChartIn(by, path.Join(".", strings.Repeat("../", up), folder)); !at.IsZero() {
			return at
		}
	}
	return source.Place{}
}

// MovedFolder returns the folder of the repository with which the path of a mounted folder ends, if it has
// configuration files; otherwise "". A file that it lacks is not looked for elsewhere.
func (r *Finder) MovedFolder(f deployment.MountedFile) string {
	defer r.Files.Searching()()
	for rest := path.Clean(f.Source); f.Below != "" && !f.Layer && strings.Contains(rest, "/"); {
		_, rest, _ = strings.Cut(rest, "/")
		if slices.ContainsFunc(r.Files.List(f.At, rest), source.IsConfig) {
			return rest
		}
	}
	return ""
}

// NearbyPaths returns a path and, for a configuration file, its endings. Repositories often keep a file at their root
// that the author mounts from another folder.
func NearbyPaths(name string) []string {
	out := []string{name}
	for rest := path.Clean(name); strings.Contains(rest, "/") && source.ConfigName.MatchString(name); {
		_, rest, _ = strings.Cut(rest, "/")
		out = append(out, rest)
	}
	return out
}

// SameEnding returns the file near another one that shares the longest ending, of at least a folder and a name, with a
// path; "" if there is none or several.
func (r *Finder) SameEnding(near source.Place, name string) string {
	files := r.Files.FilesBelow(near, ".", 4)
	for _, ending := range NearbyPaths(name) {
		found := slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !strings.HasSuffix(file, "/"+ending) })
		if len(found) == 1 && strings.Contains(strings.TrimPrefix(strings.TrimPrefix(ending, "conf/"), "config/"), "/") { // these two identify no server
			return found[0]
		}
	}
	return ""
}

// Namesake returns the only file near another one whose name is base, or ends with it after a hyphen; "" if there is none
// or several. If folder is not "", the file must be in a folder of that name or next to the other.
func (r *Finder) Namesake(near source.Place, base, folder string) string {
	found := slices.DeleteFunc(r.Files.FilesBelow(near, ".", 2), func(file string) bool {
		return (path.Base(file) != base && !strings.HasSuffix(file, "-"+base)) || (folder != "" && !slices.Contains([]string{".", folder}, path.Base(path.Dir(file))))
	})
	if len(found) != 1 {
		return ""
	}
	return found[0]
}

var repositoryMark = lazyregexp.New(`(?i)^(\.git/|readme|makefile|licen[cs]e)`)
