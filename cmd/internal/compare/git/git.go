package git

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file runs git. Only its plumbing is used, which has no hooks and does not refresh the index. A partial clone fetches what it lacks.

// newCommand keeps git from taking a folder for a bare repository. A commit can hold one, whose configuration names any command as a filter.
func (t *Tree) newCommand(dir string, args ...string) *exec.Cmd {
	c := exec.CommandContext(t.ctx, "git", append([]string{"-c", "core.fsmonitor=", "-c", "safe.bareRepository=explicit"}, args...)...)
	c.Dir = dir
	return c
}

// checkTop does the same for git before 2.38, which ignores that setting. All later commands run in Top, so the repository that git finds
// from there must have Top as its work tree and must not contain it. A bare one is found only from within.
func (t *Tree) checkTop() error {
	about, err := t.ask("\n", "rev-parse", "--absolute-git-dir", "--show-toplevel")
	if err != nil {
		return err
	}

	if os.Getenv("GIT_DIR") == "" && (isWithin(t.Top, about[0]) || filepath.Clean(about[1]) != t.Top) {
		return i18n.Errorf("git takes this folder for a part of a bare repository, whose configuration is not trusted; run mqsim in the root of the work tree")
	}
	return nil
}

// isWithin reports whether a path is a folder or lies below it, also on a file system that takes several spellings of a name.
func isWithin(path, folder string) bool {
	a, _ := os.Stat(path)
	b, _ := os.Stat(folder)
	return os.SameFile(a, b) || (filepath.Dir(path) != path && isWithin(filepath.Dir(path), folder))
}

// ask runs git in the repository, and splits its output at a separator. An error has git's own message.
func (t *Tree) ask(separator string, args ...string) ([]string, error) {
	out, err := t.newCommand(t.Top, args...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = errors.New(strings.TrimSpace(string(exit.Stderr)))
	}
	return strings.Split(string(out), separator), err
}

// store reads the objects of a repository or a submodule through one process.
type store struct {
	dir      string
	requests io.Writer
	replies  *bufio.Reader
}

// openStore starts that process. It ends with the tree's context, or when mqsim's end closes its input.
func (t *Tree) openStore(dir string) *store {
	c := t.newCommand(dir, "cat-file", "--batch")
	requests, inErr := c.StdinPipe()
	replies, outErr := c.StdoutPipe()
	t.Err = cmp.Or(t.Err, inErr, outErr, c.Start())

	go func() {
		<-t.ctx.Done()
		_ = c.Wait()
	}()
	return &store{dir, requests, bufio.NewReader(replies)}
}

// maxObject is the size of the largest configuration file.
const maxObject = 64 << 20

// load returns the content of an entry, or nil if it is too large or cannot be read.
func (t *Tree) load(e *entry) []byte {
	if t.Err != nil {
		return nil
	}

	var id, kind string
	var size int64
	_, _ = fmt.Fprintln(e.store.requests, e.id) // if git has ended, there is no reply
	_, err := fmt.Fscanln(e.store.replies, &id, &kind, &size)

	var data []byte
	switch {
	case err != nil:
	case size > maxObject:
		_, err = io.CopyN(io.Discard, e.store.replies, size+1)
	default:
		data = make([]byte, size+1) // a line feed follows
		_, err = io.ReadFull(e.store.replies, data)
		data = data[:size]
	}
	if err != nil {
		name, _ := filepath.Rel(t.workDir, e.path)
		t.Err = i18n.Errorf("this clone lacks the content of %s, and git could not fetch it; fetch that revision, also in submodules", name)
	}
	return data
}

// convert returns a file as a checkout would write it, with its line endings and after filters such as git-crypt and LFS.
// It returns nil if the result is too large or git fails. That takes a process for each file, because --batch gives wrong sizes.
func (t *Tree) convert(e *entry) []byte {
	if e.converted != nil {
		return e.converted
	}

	var problem strings.Builder
	name, _ := filepath.Rel(e.store.dir, e.path)
	c := t.newCommand(e.store.dir, "cat-file", "--filters", "--path="+filepath.ToSlash(name), e.id)
	c.Stderr = &problem
	out, err := c.StdoutPipe()
	if err := cmp.Or(err, c.Start()); err != nil {
		t.Err = cmp.Or(t.Err, err)
		return nil
	}

	data, _ := io.ReadAll(io.LimitReader(out, maxObject+1))
	_ = out.Close() // this ends a filter that has more to write
	switch err := c.Wait(); {
	case len(data) > maxObject:
	case err != nil:
		t.Err = cmp.Or(t.Err, errors.New(strings.TrimSpace(problem.String())))
	default:
		e.converted = data
	}
	return e.converted
}
