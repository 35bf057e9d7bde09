package outfile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// File is a planned output. What is written lies beside its place until Close, so that a crash, a full disk or an
// interruption leaves the old file as it was. A stream gets everything at once, and so does a file that is added to.
type File struct {
	place
	// Private lets only the owner read the file, whatever the permissions of the old one.
	Private bool

	plan   *Plan
	kind   Kind
	adds   bool // keeps what it holds
	staged *os.File
}

// checkMark refuses to replace a file that holds anything but an earlier output of the same kind.
func (f *File) checkMark() error {
	switch {
	case f.forced || f.adds || f.info == nil || f.info.Size() == 0 || f.kind.isMarked(f.path):
		return nil
	case f.kind == Editable:
		return i18n.Errorf("the file exists; use --force to overwrite it")
	}
	return i18n.Errorf("the file exists and is not an unchanged mqsim output of type %s; choose another file, or overwrite it with --force", f.kind)
}

// checkMarkAgain is checkMark for a file that was created or changed while the command ran.
func (f *File) checkMarkAgain() error {
	now, err := os.Stat(f.path)
	if err != nil {
		return nil // there is nothing to lose
	}
	if f.info != nil && os.SameFile(f.info, now) && f.info.Size() == now.Size() && f.info.ModTime().Equal(now.ModTime()) {
		return nil
	}
	f.info = now
	return f.checkMark()
}

// probe tries what writing will need: a full disk, a folder or a file that may not be written are noticed before a long run.
func (f *File) probe() error {
	err := probe(filepath.Dir(f.path))
	if f.info != nil && !errors.Is(err, syscall.ENOSPC) { // one that may be written is enough: see overwrite
		var file *os.File
		if file, err = os.OpenFile(f.path, os.O_WRONLY, 0); err == nil {
			err = file.Close()
		}
	}
	if err != nil {
		return i18n.Errorf("%s cannot be written: %w", f, reason(err))
	}
	return nil
}

func probe(dir string) error {
	f, err := temporary(dir, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write([]byte("\n"))
	return errors.Join(err, f.Close(), os.Remove(f.Name()))
}

// temporary makes a new file. Unlike os.CreateTemp, it takes the permissions.
func temporary(dir string, perm fs.FileMode) (*os.File, error) {
	for {
		name := filepath.Join(dir, fmt.Sprintf(".mqsim-%08x.tmp", rand.Uint32()))
		f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL, perm)
		if !errors.Is(err, fs.ErrExist) {
			return f, err
		}
	}
}

// reason is an error without the name of a file that the user never typed.
func reason(err error) error {
	if path, ok := errors.AsType[*fs.PathError](err); ok {
		return i18n.FileError(path.Err)
	}
	return err
}

// Put gives the file its whole content.
func (f *File) Put(data []byte) error {
	_, err := f.Write(data)
	return cmp.Or(err, f.Close(err == nil))
}

// Write takes a part of the content. Close must follow.
func (f *File) Write(data []byte) (int, error) {
	if f.staged == nil {
		if err := f.stage(); err != nil {
			return 0, reason(err)
		}
	}
	n, err := f.staged.Write(data)
	return n, reason(err)
}

func (f *File) stage() (err error) {
	switch {
	case f.descriptor == 1:
		f.staged = os.Stdout
	case f.descriptor == 2:
		f.staged = os.Stderr
	case f.descriptor != 0:
		f.staged = os.NewFile(uintptr(f.descriptor), f.name)
	case f.stream():
		f.staged, err = os.OpenFile(f.path, os.O_WRONLY, 0)
	default:
		if f.staged, err = temporary(filepath.Dir(f.path), f.perm()); err != nil && f.info != nil {
			f.staged, err = temporary(os.TempDir(), f.perm())
		}
	}
	return err
}

// perm returns the permissions of a new file.
func (f *File) perm() fs.FileMode {
	if f.Private {
		return 0o600
	}
	return 0o644
}

// Close ends the writing: with whole the file gets the new content, without it keeps the old.
func (f *File) Close(whole bool) error {
	if f.staged == nil {
		if !whole {
			return nil
		}
		if err := f.stage(); err != nil { // an empty report is one, too
			return reason(err)
		}
	}
	s := f.staged
	f.staged = nil
	switch {
	case f.descriptor == 1, f.descriptor == 2:
		return nil
	case f.stream():
		return reason(s.Close())
	}
	defer func() { _ = os.Remove(s.Name()) }() // nothing is left there after a rename
	if !whole {
		return s.Close()
	}
	return reason(f.replace(s))
}

// replace brings what was staged to its place.
func (f *File) replace(s *os.File) error {
	err := f.checkMarkAgain()
	if err == nil && !f.adds {
		err = f.kind.mark(s)
	}
	if err != nil {
		return errors.Join(reason(err), s.Close())
	}

	rename := !f.adds && filepath.Dir(s.Name()) == filepath.Dir(f.path)
	if rename && f.info != nil {
		rename = (f.Private || s.Chmod(f.info.Mode().Perm()) == nil) && keepOwner(s, f.info) == nil
	}
	err = s.Sync()
	if errors.Is(err, errors.ErrUnsupported) {
		err = nil
	}
	if err = errors.Join(err, s.Close()); err != nil {
		return err
	}
	if rename {
		if err = os.Rename(s.Name(), f.path); err == nil || f.info == nil {
			return err
		}
	}
	return f.overwrite(s.Name())
}

// overwrite writes into the file itself, where no other can take its place: it is mounted alone into a container, its folder
// may not be written, or it is another user's. What goes beyond the old end comes first: there a full disk shows, while the old
// content is whole.
func (f *File) overwrite(staged string) (err error) {
	from, err := os.Open(staged)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	to, err := os.OpenFile(f.path, os.O_WRONLY|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, to.Close()) }()
	if f.Private {
		if err := to.Chmod(f.perm()); err != nil {
			return err
		}
	}
	size := func(f *os.File) int64 {
		info, e := f.Stat()
		if err = cmp.Or(err, e); e != nil {
			return 0
		}
		return info.Size()
	}
	was, is := size(to), size(from)
	if err != nil {
		return err
	}
	begin := min(was, is)
	if f.adds {
		begin = 0
	}
	if _, err := io.Copy(io.NewOffsetWriter(to, was), io.NewSectionReader(from, begin, is-begin)); err != nil {
		return errors.Join(err, to.Truncate(was))
	}
	if f.adds {
		return nil
	}
	if _, err := io.Copy(io.NewOffsetWriter(to, 0), io.NewSectionReader(from, 0, begin)); err != nil {
		return err
	}
	return errors.Join(to.Truncate(is), to.Sync())
}

// Name is the file as the user named it.
func (f *File) Name() string { return f.name }

// Aside is where an incomplete report goes while the place holds a complete one: report.incomplete.html beside report.html.
// The user has not named that file, so Force does not apply to it; if it may not be replaced, the name gets a number.
func (f *File) Aside() *File {
	if f.stream() || f.adds || f.info == nil || f.info.Size() == 0 {
		return f
	}
	ext := filepath.Ext(f.name)
	stem := strings.TrimSuffix(f.name, ext) + ".incomplete"
	for n, name := 2, stem+ext; ; n++ {
		at, _ := locate(f.flag, name) // writing reports what is wrong with the name
		aside := &File{place: at, plan: f.plan, kind: f.kind}
		isFile := at.info == nil || at.info.Mode().IsRegular()
		if isFile && !slices.ContainsFunc(slices.Concat(f.plan.reads, f.plan.writes), at.same) && aside.checkMark() == nil {
			return aside
		}
		name = fmt.Sprintf("%s-%d%s", stem, n, ext)
	}
}
