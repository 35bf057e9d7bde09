package inputs

import (
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// fileRoot confines the files that configuration files name. They may come from a pull request, and what they name can
// appear in a report. Outside the root, it only resolves a path and looks up its type, to tell a refused file from a
// missing one.
type fileRoot struct {
	workDir string          // without symbolic links, as are all paths here
	folders []string        // below which files are read
	named   map[string]bool // the files on the command line, apart from the targets of links in a repository
}

// Confine returns the options with access only to the files in the root of the named ones, widened by the extra folders.
func Confine(opt importer.Options, names, extra []string) (importer.Options, error) {
	root, err := newFileRoot(names, extra)
	if err != nil {
		return opt, err
	}
	opt.Open = root.read
	opt.List = root.list
	opt.Executable = root.executable
	return opt, nil
}

// newFileRoot returns the root of the named files, widened by the extra folders. Each file or directory adds its repository or, without
// one, its folder. If no file has a repository, the working directory is added too.
func newFileRoot(names, extra []string) (*fileRoot, error) {
	r := &fileRoot{named: map[string]bool{}}
	if dir, err := os.Getwd(); err == nil {
		r.workDir, _ = filepath.EvalSymlinks(dir) // without a working directory, only absolute paths are found
	}
	for _, dir := range extra {
		resolved, info, err := r.resolve(dir)
		if err != nil || !info.IsDir() || dir == "" {
			return nil, refuse("--root %s: not a directory", dir)
		}
		r.folders = append(r.folders, resolved)
	}
	inRepository := false
	for _, name := range names {
		file, info, err := r.resolve(name)
		if err == nil && info.IsDir() {
			folder, isRepository := projectOf(r.absolute(name))
			r.folders, inRepository = append(r.folders, folder), inRepository || isRepository
		}
		if err != nil || name == "-" || !info.Mode().IsRegular() || isDescriptor(r.absolute(name)) {
			continue
		}
		folder, isRepository := projectOf(filepath.Dir(r.absolute(name)))
		r.folders = append(r.folders, folder)
		if !isRepository || file == r.absolute(name) { // a pull request can replace a named file by a link to any other
			r.named[file] = true
		}
		inRepository = inRepository || isRepository
	}
	if !inRepository {
		r.folders = append(r.folders, r.workDir)
	}
	return r, nil
}

// isDescriptor reports whether a path stands for an open file, such as /dev/stdin, which a shell can redirect from a regular one.
func isDescriptor(name string) bool {
	dir := filepath.Dir(name)
	return dir == "/dev" || dir == "/dev/fd" || strings.HasPrefix(dir, "/proc/")
}

// projectOf returns the innermost repository on the path to a folder, or else the folder. A symbolic link that leads out
// of a repository is not followed, so the content of a repository cannot move its root.
func projectOf(folder string) (root string, isRepository bool) {
	if parent := filepath.Dir(folder); parent != folder {
		root, isRepository = projectOf(parent)
	}
	resolved, err := filepath.EvalSymlinks(folder)
	if err != nil {
		return root, isRepository
	}
	if _, inside := pathBelow(root, resolved); isRepository && !inside {
		return root, true
	}
	for dir := resolved; ; dir = filepath.Dir(dir) {
		if _, err := os.Lstat(filepath.Join(dir, ".git")); err == nil { // a file in worktrees and submodules
			return dir, true
		}
		if dir == filepath.Dir(dir) {
			return resolved, false
		}
	}
}

// pathBelow returns a path relative to a folder, and whether it is in that folder.
func pathBelow(folder, name string) (string, bool) {
	rel, err := filepath.Rel(folder, name)
	return rel, err == nil && filepath.IsLocal(rel)
}

// inGit reports whether a path leads through .git, in any spelling that Windows or macOS takes for it.
func inGit(name string) bool {
	return slices.ContainsFunc(strings.Split(filepath.ToSlash(name), "/"), func(element string) bool {
		element, _, _ = strings.Cut(element, ":") // a stream of NTFS
		return strings.EqualFold(strings.TrimRight(element, ". "), ".git") || strings.EqualFold(element, "git~1")
	})
}

func (r *fileRoot) absolute(name string) string {
	if filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(r.workDir, name)
}

// resolve returns a path without its symbolic links, because os.Root follows no absolute link, even one that stays inside.
func (r *fileRoot) resolve(name string) (string, fs.FileInfo, error) {
	resolved, err := filepath.EvalSymlinks(r.absolute(name))
	if err != nil {
		return "", nil, err
	}
	info, err := os.Lstat(resolved)
	return resolved, info, err
}

// open opens a path in the root. One of another type than wanted counts as missing: opening a pipe would block.
func (r *fileRoot) open(name string, wanted func(fs.FileMode) bool) (*os.File, error) {
	resolved, info, err := r.resolve(name)
	switch {
	case err != nil:
		return nil, err
	case !wanted(info.Mode()):
		return nil, fs.ErrNotExist
	case r.named[resolved]:
		return os.Open(resolved)
	case inGit(name) || inGit(resolved):
		return nil, importer.ErrInGit
	}
	for _, folder := range r.folders {
		if rel, inside := pathBelow(folder, resolved); inside {
			return os.OpenInRoot(folder, rel)
		}
	}
	return nil, importer.ErrOutsideRoot
}

// read is importer.Options.Open.
func (r *fileRoot) read(name string) ([]byte, error) {
	f, err := r.open(name, fs.FileMode.IsRegular)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	if info, err := f.Stat(); err == nil && info.Size() > maxConfig {
		return nil, i18n.Errorf("%s is %d MB, which is too large for a configuration file", name, info.Size()>>20)
	}
	return readLimited(f, name)
}

// list is importer.Options.List.
func (r *fileRoot) list(folder string) ([]string, error) {
	f, err := r.open(folder, fs.FileMode.IsDir)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }()
	entries, err := f.ReadDir(-1)
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	var names []string
	for _, e := range entries {
		if e.IsDir() {
			names = append(names, e.Name()+"/")
		} else {
			names = append(names, e.Name())
		}
	}
	return names, err
}

// executable is importer.Options.Executable. Docker on Windows mounts every file as executable.
func (r *fileRoot) executable(name string) bool {
	f, err := r.open(name, fs.FileMode.IsRegular)
	if err != nil {
		return true
	}
	defer func() { _ = f.Close() }()
	info, err := f.Stat()
	return err != nil || runtime.GOOS == "windows" || info.Mode()&0o111 != 0
}
