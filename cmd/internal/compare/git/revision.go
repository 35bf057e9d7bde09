// Package git reads files as they were at a revision of the git repository around the working directory.
//
// Nothing is checked out: each file and folder is read from git's objects when it is asked for, under its path in the work tree.
// What no commit can change comes from the disk: the files that git ignores, and those outside the repository. What a sparse
// checkout leaves out of the work tree is left out of the revision too.
package git

import (
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Tree is the files of a revision. It is not safe for concurrent use.
type Tree struct {
	// Top is the root of the work tree, without symbolic links.
	Top string
	// Err is the first failure of git. After it, files that seem missing or empty may not be.
	Err error
	// Ahead says that the revision has commits that HEAD lacks.
	Ahead bool

	ctx     context.Context
	workDir string
	root    *entry
	ignored map[string]bool        // by absolute path
	sparse  map[string]*sparseFile // by absolute path
}

// entry is a file, a link or a folder of the revision.
type entry struct {
	store          *store // nil for the root of a repository, until it is read
	path, mode, id string
	children       map[string]*entry // nil until the folder is read
	converted      []byte            // see Tree.convert
}

// The modes of git.
const (
	folderMode    = "40000"
	submoduleMode = "160000"
	linkMode      = "120000"
	plainMode     = "100644"
)

// onDisk stands for every path that comes from the disk.
var onDisk = new(entry)

// Open finds a revision. As in git, REV... is the merge base of REV and HEAD. The processes that read it end with ctx.
func Open(ctx context.Context, revision string) (*Tree, error) {
	t := &Tree{ctx: ctx, ignored: map[string]bool{}, sparse: map[string]*sparseFile{}}
	about, err := t.ask("\n", "rev-parse", "--show-toplevel", "--show-prefix", "--is-shallow-repository")
	if errors.Is(err, exec.ErrNotFound) {
		return nil, i18n.Errorf("git was not found; install it, or add it to PATH")
	} else if err != nil {
		return nil, i18n.Errorf("%w\nrun mqsim in the work tree of a git repository, or compare two result files", err)
	}
	t.Top, t.workDir = filepath.Clean(about[0]), filepath.Join(about[0], about[1])
	if err := t.checkTop(); err != nil {
		return nil, err
	}

	id, err := t.findRoot(revision)
	switch isShallow := about[2] == "true"; {
	case err != nil && isShallow && strings.Contains(revision, "..."):
		return nil, i18n.Errorf("this shallow clone lacks the merge base; get it with 'git fetch --unshallow origin BRANCH:refs/remotes/origin/BRANCH'")
	case err != nil && isShallow:
		return nil, i18n.Errorf("this shallow clone lacks the revision; get it with 'git fetch --unshallow', " +
			"or a branch with 'git fetch --depth=1 origin BRANCH:refs/remotes/origin/BRANCH'")
	case err != nil:
		return nil, i18n.Errorf("unknown revision; name a commit, a tag or a branch such as origin/main, and run 'git fetch' if it is new")
	}
	t.root = &entry{path: t.Top, mode: folderMode, id: id}

	ignored, err := t.ask("\x00", "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
	for _, name := range append(ignored, ".git") {
		t.ignored[filepath.Join(t.Top, name)] = true
	}
	return t, cmp.Or(err, t.findSparse())
}

// findRoot returns the ID of a revision's tree, and sets Ahead.
func (t *Tree) findRoot(revision string) (string, error) {
	verify := func(name string) (string, error) {
		id, err := t.ask("\n", "rev-parse", "--verify", "--end-of-options", name)
		return id[0], err
	}

	id, err := verify(revision + "^{tree}")
	if left, right, isRange := strings.Cut(revision, "..."); err != nil && isRange {
		base, err := t.ask("\n", "merge-base", "--end-of-options", cmp.Or(left, "HEAD"), cmp.Or(right, "HEAD"))
		if err != nil {
			return "", err
		}
		return verify(base[0] + "^{tree}")
	}

	// A shallow clone may lack the merge base, and then nothing is known.
	commit, _ := verify(revision + "^{commit}")
	base, unknown := t.ask("\n", "merge-base", commit, "HEAD")
	t.Ahead = unknown == nil && base[0] != commit
	return id, err
}

// NameFromRoot returns the path of a file or folder from the root of the repository. It begins with "./".
func (t *Tree) NameFromRoot(name string) string {
	path := filepath.Join(t.workDir, name)
	if filepath.IsAbs(name) {
		path, _ = t.find(name) // it may lead through a link into the repository
	}

	rel, _ := filepath.Rel(t.Top, path)
	if rel == "." {
		rel = ""
	}
	return "./" + filepath.ToSlash(rel)
}

// Overlay returns options that read the revision in place of the work tree.
func (t *Tree) Overlay(disk importer.Options) importer.Options {
	opt := disk
	opt.Open = func(name string) ([]byte, error) {
		path, e := t.find(name)
		if e == onDisk {
			return disk.Open(path)
		}
		if e == nil || e.mode == folderMode {
			return nil, fs.ErrNotExist
		}

		// Most files are stored as they are in the work tree. A difference may be git's own conversion.
		data := t.load(e)
		if now, err := disk.Open(path); data != nil && !bytes.Equal(data, now) && (err == nil || errors.Is(err, fs.ErrNotExist)) {
			data = t.convert(e)
		}
		if data != nil {
			return data, nil
		}
		return nil, i18n.Errorf("%s has more than %d MB, which is too large for a configuration file", name, maxObject>>20)
	}
	opt.List = func(name string) ([]string, error) { return t.list(name, disk) }
	opt.Executable = func(name string) bool {
		path, e := t.find(name)
		if e == onDisk {
			return disk.Executable(path)
		}
		return e == nil || e.mode != plainMode
	}
	return opt
}

func (t *Tree) list(name string, disk importer.Options) ([]string, error) {
	path, e := t.find(name)
	names, err := disk.List(path)
	if e == onDisk {
		return names, err
	}
	if e == nil || e.mode != folderMode {
		return nil, fs.ErrNotExist
	}

	all := map[string]string{}
	for _, name := range names {
		if t.ignored[filepath.Join(path, name)] {
			all[filepath.Clean(name)] = name
		}
	}
	for name, child := range t.readFolder(e) {
		all[name] = name
		if child.mode == folderMode {
			all[name] += "/"
		}
	}

	names = nil
	for _, name := range slices.Sorted(maps.Keys(all)) {
		names = append(names, all[name])
	}
	return names, nil
}

// Locate returns the path that a file or folder of the work tree had at the revision, which differs if git knows that it was renamed.
// It fails for one that comes from the disk, since that would be compared with itself.
func (t *Tree) Locate(name string) (string, error) {
	path, e := t.find(name)
	if e == onDisk {
		return "", i18n.Errorf("%s has no earlier version, because git ignores it or it is outside the repository", name)
	}
	if e != nil {
		return name, nil
	}

	// The index has the renames that are committed or staged. To look at the work tree, git would filter every file.
	renames, _ := t.ask("\x00", "diff-index", "--cached", "-M", "--diff-filter=R", "--name-status", "-z", t.root.id, "--")
	for rename := range slices.Chunk(renames[:len(renames)-1], 3) {
		below, inside := strings.CutPrefix(filepath.Join(t.Top, rename[2]), path)
		was, alike := strings.CutSuffix(filepath.Join(t.Top, rename[1]), below)
		if inside && alike && (below == "" || below[0] == filepath.Separator) {
			return filepath.Rel(t.workDir, was)
		}
	}
	return name, nil
}

// find returns a path without symbolic links and its entry, which is nil if the revision lacks it.
func (t *Tree) find(name string) (string, *entry) {
	if !filepath.IsAbs(name) {
		name = filepath.Join(t.workDir, name)
	}
	return t.resolve(filepath.Clean(name), new(40)) // Linux follows as many links
}

func (t *Tree) resolve(path string, linksLeft *int) (string, *entry) {
	folder, e := filepath.Dir(path), onDisk
	if folder != path {
		folder, e = t.resolve(folder, linksLeft)
		path = filepath.Join(folder, filepath.Base(path))
	}

	var target string
	switch {
	case path == t.Top:
		return path, t.root
	case e == onDisk:
		target, _ = os.Readlink(path) // it may lead into the repository
	case e == nil || e.mode != folderMode:
		return path, nil
	default:
		e = t.readFolder(e)[filepath.Base(path)]
		if e == nil && t.ignored[path] {
			e = onDisk
		} else if e != nil && e.mode == linkMode {
			target = string(t.load(e))
		}
	}
	if target == "" {
		return path, e
	}

	*linksLeft--
	if *linksLeft < 0 {
		return path, nil
	}
	if !filepath.IsAbs(target) {
		target = filepath.Join(folder, target)
	}
	return t.resolve(filepath.Clean(target), linksLeft)
}

// readFolder parses a tree object, in which each entry is "MODE NAME", a zero byte, and the bytes of an ID.
func (t *Tree) readFolder(folder *entry) map[string]*entry {
	if folder.children != nil {
		return folder.children
	}

	if folder.store == nil {
		folder.store = t.openStore(folder.path)
	}

	folder.children = map[string]*entry{}
	idSize := len(t.root.id) / 2
	for rest := t.load(folder); len(rest) > idSize; rest = rest[idSize:] {
		var head []byte
		head, rest, _ = bytes.Cut(rest, []byte{0})
		mode, name, _ := strings.Cut(string(head), " ")
		e := &entry{store: folder.store, path: filepath.Join(folder.path, name), mode: mode, id: hex.EncodeToString(rest[:idSize])}
		if mode == submoduleMode {
			e.store, e.mode, e.id = nil, folderMode, e.id+"^{tree}"
			if _, err := os.Lstat(filepath.Join(e.path, ".git")); err != nil { // it is not checked out, so it is empty on both sides
				e.children = map[string]*entry{}
			}
		}
		if hidden := t.sparse[e.path]; hidden != nil {
			hidden.atRevision = e.id
		} else {
			folder.children[name] = e
		}
	}
	return folder.children
}
