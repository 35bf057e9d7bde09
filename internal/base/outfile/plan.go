// Package outfile is where commands write to. What would destroy something, and what cannot be written, is found out before
// anything runs; a file then gets its new content whole or keeps the old.
package outfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Plan are the files of one command.
type Plan struct {
	// Force replaces files that hold something else than what is written, and those that the command has read.
	Force bool
	// Summary is a file that the steps of a job add to, so it keeps what it holds: $GITHUB_STEP_SUMMARY.
	Summary string

	reads, writes []place
	existing      []*File                // the outputs that replace a file
	opened        atomic.Pointer[string] // the name by which the command has opened one of them as an input
}

// place is a file, however it is called.
type place struct {
	flag, name string      // as the user wrote them
	path       string      // the file itself, behind all links
	info       fs.FileInfo // nil: it does not exist yet
	dir        fs.FileInfo // in which it will be
	descriptor int         // that a name such as /dev/fd/3 stands for; 0: none
	report     bool        // it is written when everything has been read, so --force may replace an input
	forced     bool
}

func (p place) String() string { return strings.TrimSpace(p.flag + " " + p.name) }

// stream says that a place takes what is written and holds nothing: a terminal, a pipe, a device.
func (p place) stream() bool {
	return p.descriptor != 0 || (p.info != nil && !p.info.Mode().IsRegular() && !p.info.IsDir())
}

// same says whether two names mean one file: through links of either kind, and also one that does not exist yet.
func (p place) same(q place) bool {
	if p.info != nil && q.info != nil {
		return os.SameFile(p.info, q.info)
	}
	equal := filepath.Base(p.path) == filepath.Base(q.path)
	if runtime.GOOS == "windows" || runtime.GOOS == "darwin" {
		equal = strings.EqualFold(filepath.Base(p.path), filepath.Base(q.path))
	}
	return p.info == nil && q.info == nil && equal && os.SameFile(p.dir, q.dir)
}

// descriptor is the open file that a name stands for. Others write to it, too: opened by its name it would begin anew.
func descriptor(name string) int {
	switch name {
	case "/dev/stdout":
		return 1
	case "/dev/stderr":
		return 2
	}
	digits, ok := strings.CutPrefix(strings.Replace(name, "/proc/self/fd/", "/dev/fd/", 1), "/dev/fd/")
	if n, err := strconv.Atoi(digits); ok && err == nil && n > 0 {
		return n
	}
	return 0
}

// locate finds the place of a name. The folder must exist, the file need not.
func locate(flag, name string) (place, error) {
	p := place{flag: flag, name: name, path: name, descriptor: descriptor(name)}
	fail := func(err error) (place, error) { return p, fmt.Errorf("%s: %w", p, reason(err)) }
	p.info, _ = os.Stat(name)
	if p.stream() {
		return p, nil
	}
	var err error
	for range 40 { // links may point to what does not exist yet
		folder := filepath.Dir(p.path)
		if p.dir, err = os.Stat(folder); err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENOTDIR) {
			return fail(err)
		} else if err != nil || !p.dir.IsDir() {
			return p, i18n.Errorf("%s: the directory %s does not exist", p, folder)
		}
		to, err := os.Readlink(p.path)
		if err != nil {
			break
		}
		if !filepath.IsAbs(to) {
			to = filepath.Join(folder, to)
		}
		p.path = to
	}
	if p.info, err = os.Stat(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fail(err)
	}
	return p, nil
}

// WritesTo says that the command also writes to a file that is open already: standard output, which a shell may have sent to
// one.
func (p *Plan) WritesTo(f *os.File) {
	if info, err := f.Stat(); err == nil && info.Mode().IsRegular() {
		p.writes = append(p.writes, place{name: "standard output", info: info})
	}
}

// Reads says that the command reads a file (- is standard input), which none of its outputs may be. One that cannot be found is
// left to whoever opens it.
func (p *Plan) Reads(name string) error {
	in, err := locate("", name)
	if name == "-" {
		in.name = "standard input"
		in.info, err = os.Stdin.Stat()
	}
	if err != nil || in.info == nil || !in.info.Mode().IsRegular() {
		return nil
	}
	p.reads = append(p.reads, in)
	return p.apart()
}

// Watch wraps the function by which a command opens the files that it finds itself: in a directory, beside an input or named by one.
// An earlier report in the place of an output counts as missing, so that a repeated command reads the same files. Any other output is
// an input too, which Check reports: the callers of open go on after an error.
func (p *Plan) Watch(open func(name string) ([]byte, error)) func(name string) ([]byte, error) {
	if len(p.existing) == 0 {
		return open
	}
	return func(name string) ([]byte, error) {
		info, err := os.Stat(name)
		i := slices.IndexFunc(p.existing, func(f *File) bool { return err == nil && os.SameFile(f.info, info) })
		if i < 0 {
			return open(name)
		}
		if p.existing[i].kind.isMarked(name) {
			return nil, fs.ErrNotExist
		}
		p.opened.CompareAndSwap(nil, &name)
		return open(name)
	}
}

// Check refuses an output that the command has opened through Watch. It belongs between reading and the long work.
func (p *Plan) Check() error {
	if name := p.opened.Load(); name != nil {
		return p.Reads(*name)
	}
	return nil
}

// apart finds an output that is also an input or another output.
func (p *Plan) apart() error {
	for i, w := range p.writes {
		for _, r := range p.reads {
			switch {
			case w.forced || !w.same(r):
			case w.report:
				return i18n.Errorf("%s would overwrite an input of this command (%s); choose another file, or use --force", w, r)
			default: // a store, or what a shell has emptied already
				return i18n.Errorf("%s would overwrite an input of this command (%s); choose another file", w, r)
			}
		}
		for _, other := range p.writes[:i] {
			if w.same(other) && w.path != os.DevNull {
				return i18n.Errorf("two outputs go to the same place: %s and %s", other, w)
			}
		}
	}
	return nil
}

// File plans an output. flag is how the command line names it, kind what will be written. The name - is standard output.
func (p *Plan) File(flag, name string, kind Kind) (*File, error) {
	if name == "-" {
		name = "/dev/stdout"
	}
	at, err := p.add(flag, name, true)
	if err != nil {
		return nil, err
	}
	f := &File{place: at, plan: p, kind: kind}
	if at.stream() {
		return f, nil
	}
	if s, err := locate("", p.Summary); p.Summary != "" && err == nil && s.same(at) {
		f.adds = true
		return f, nil
	}
	if err := f.checkMark(); err != nil {
		return nil, i18n.Errorf("%s: %w", at, err)
	}
	if at.info != nil {
		p.existing = append(p.existing, f)
	}
	return f, f.probe()
}

// Store plans a file that is both read and added to, and that looks after its content by itself.
func (p *Plan) Store(flag, name string) error {
	at, err := p.add(flag, name, false)
	if err != nil || at.stream() {
		return err
	}
	return (&File{place: at}).probe()
}

func (p *Plan) add(flag, name string, report bool) (place, error) {
	at, err := locate(flag, name)
	if err != nil {
		return at, err
	}
	at.report, at.forced = report, report && p.Force
	if at.info != nil && at.info.IsDir() {
		return at, i18n.Errorf("%s is a directory", at)
	}
	p.writes = append(p.writes, at)
	return at, p.apart()
}

// Folder finds out whether files can be written into a directory, which need not exist.
func (p *Plan) Folder(flag, name string) error {
	if at, err := locate(flag, name); err == nil && at.info == nil { // another output may want to be a file there
		p.writes = append(p.writes, at)
		if err := p.apart(); err != nil {
			return err
		}
	}
	for dir := filepath.Clean(name); ; dir = filepath.Dir(dir) {
		info, err := os.Stat(dir)
		switch {
		case err == nil && info.IsDir():
			if err := probe(dir); err != nil {
				return i18n.Errorf("%s %s cannot be written: %w", flag, name, reason(err))
			}
			return nil
		case err == nil:
			return i18n.Errorf("%s %s: %s is not a directory", flag, name, dir)
		case dir == filepath.Dir(dir) || (!errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENOTDIR)):
			return fmt.Errorf("%s: %w", flag, err)
		}
	}
}
