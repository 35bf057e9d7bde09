package sim

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// The directory backing keeps every file of a disk in a real file as well, under
// <DataDir>/<host>/disk<N>/<path>, so that a person or `mqsim inspect` can look at it while and
// after a run. All rules (page cache, platter, faults, power loss) are those of the memory backing:
// this one only mirrors the page cache. Every read really reads the file, and compares it with what was
// written. Nothing is really synced: the durability that counts is simulated.
//
// A broker must never take an error of the real disk for a simulated one, so the first error ends the run; see check.

// markerFile says that a directory was made by mqsim, and names what it made in it, one a line.
const markerFile = ".mqsim"

// markerHead is the first line of a marker. An older one names nothing.
const markerHead = "mqsim made what is named below, and removes it when it uses this directory again.\n"

// maxOpenFiles bounds the descriptors that one disk holds.
const maxOpenFiles = 64

// realFile is the state of a file in the directory backing.
type realFile struct {
	f    *os.File // nil: not open now
	mem  []byte   // the mapping of a mapped file, nil if there is none
	used uint64   // when it was used last, for closing the one that is idle longest
	gone bool     // no name; what is left lives in the descriptor or in memory
	was  string   // its name before a power loss
}

// dirBacking mirrors one disk.
type dirBacking struct {
	d    *Disk
	root string
	open []*inode // with a descriptor, in no order that matters
	tick uint64
	buf  []byte
	// noted are the files that the marker names.
	noted map[string]bool
}

// PrepareDataDir makes dir, and directories in it for single runs, ready for World.DataDir: they are created if they do not
// exist, and must be empty or made by mqsim. What earlier runs left is removed, and nothing else. A foreign file among the disks
// is an error, because it would be in the way.
func PrepareDataDir(dir string, runs ...string) error {
	if entries, err := os.ReadDir(dir); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	} else if len(entries) > 0 {
		if _, err := os.Lstat(filepath.Join(dir, markerFile)); err != nil {
			return i18n.Errorf("%s is not empty and was not created by mqsim (it has no %s)", dir, markerFile)
		}
		if err := cleanDataDir(dir); err != nil {
			return err
		}
		if left, _ := fs.Glob(os.DirFS(dir), "*/disk[0-9]*/*"); len(left) > 0 {
			return i18n.Errorf("%s was not created by mqsim and conflicts with a simulated disk; move it elsewhere", filepath.Join(dir, left[0]))
		}
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	made := markerHead
	for _, run := range runs {
		made += filepath.ToSlash(run) + "\n"
	}
	if err := os.WriteFile(filepath.Join(dir, markerFile), []byte(made), 0o644); err != nil {
		return err
	}
	for _, run := range runs {
		if err := PrepareDataDir(filepath.Join(dir, run)); err != nil {
			return err
		}
	}
	return nil
}

// cleanDataDir removes what the marker of a directory names.
func cleanDataDir(dir string) error {
	text, err := os.ReadFile(filepath.Join(dir, markerFile))
	if err != nil {
		return err
	}
	made, named := strings.CutPrefix(string(text), markerHead)
	if !named {
		if made, err = unnamed(dir); err != nil {
			return err
		}
	}
	for name := range strings.Lines(made) {
		name = filepath.FromSlash(strings.TrimSuffix(name, "\n"))
		if !filepath.IsLocal(name) {
			continue
		}
		if err := removeMade(filepath.Join(dir, name)); err != nil {
			return err
		}
		for up := filepath.Dir(name); up != "."; up = filepath.Dir(up) { // also of a file for which a full disk had no room
			_ = syscall.Rmdir(filepath.Join(dir, up)) // only if it is empty
		}
	}
	marker := filepath.Join(dir, markerFile)
	if entries, err := os.ReadDir(dir); err != nil || len(entries) == 1 {
		return errors.Join(err, os.Remove(marker))
	}
	return os.WriteFile(marker, []byte(markerHead), 0o644) // somebody's files are there, too
}

// removeMade removes a file or a directory that a marker names, if it is still one.
func removeMade(path string) error {
	info, err := os.Lstat(path)
	if err != nil || (!info.Mode().IsRegular() && !info.IsDir()) {
		return nil
	}
	if _, err := os.Lstat(filepath.Join(path, markerFile)); err == nil {
		if err := cleanDataDir(path); err != nil {
			return err
		}
	}
	if err := os.Remove(path); err != nil && !info.IsDir() { // a directory stays if there is more in it
		return err
	}
	return nil
}

// unnamed lists what a directory holds whose marker names nothing: the directories of runs, or the files of disks.
func unnamed(dir string) (made string, err error) {
	in := os.DirFS(dir)
	runs, err := fs.Glob(in, "*/*/*/"+markerFile)
	for _, run := range runs {
		made += path.Dir(run) + "\n"
	}
	disks, err2 := fs.Glob(in, "*/disk[0-9]*")
	for _, disk := range disks {
		err = errors.Join(err, fs.WalkDir(in, disk, func(path string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() {
				made += path + "\n"
			}
			return err
		}))
	}
	return made, errors.Join(err, err2)
}

func newDirBacking(d *Disk) *dirBacking {
	b := &dirBacking{d: d, root: filepath.Join(d.w.DataDir, d.Host.Name, "disk"+strconv.Itoa(d.Index)), noted: map[string]bool{}}
	b.check(os.MkdirAll(b.root, 0o755))
	b.note("")
	return b
}

// note adds a file to those that mqsim made, before it exists: also a process that is killed leaves nothing behind that the
// next run would not remove.
func (b *dirBacking) note(p string) {
	if b.noted[p] {
		return
	}
	b.noted[p] = true
	name, err := filepath.Rel(b.d.w.DataDir, b.path(p))
	b.check(err)
	f, err := os.OpenFile(filepath.Join(b.d.w.DataDir, markerFile), os.O_APPEND|os.O_WRONLY, 0)
	if errors.Is(err, os.ErrNotExist) {
		return // nobody prepared the directory, so nobody will clean it
	}
	b.check(err)
	_, err = f.WriteString(filepath.ToSlash(name) + "\n")
	b.check(cmp.Or(err, f.Close()))
}

// CloseDisks releases the real files of all disks; they stay in World.DataDir. In memory there is nothing to do.
func (w *World) CloseDisks() error {
	var first error
	for _, h := range w.Hosts {
		for _, d := range h.Disks {
			if d.dir != nil {
				first = cmp.Or(first, d.dir.closeAll())
			}
		}
	}
	if first != nil {
		return &DataDirError{first}
	}
	return nil
}

// DataDirError is a failure of the real disk under World.DataDir. A call on a simulated disk panics with it, after which the
// world cannot be used. A caller that sets DataDir must defer RecoverDataDir.
type DataDirError struct{ Err error }

func (e *DataDirError) Error() string { return e.Text().En }

// Text is the error in both languages.
func (e *DataDirError) Text() i18n.Text {
	return i18n.Textf("the data directory has failed: %s", i18n.ErrorText(e.Err))
}

func (e *DataDirError) Unwrap() error { return e.Err }

// RecoverDataDir, when deferred, turns a panic with a DataDirError into an error. Any other panic goes on.
func RecoverDataDir(err *error) {
	r := recover()
	if failure, ok := r.(*DataDirError); ok {
		*err = failure
	} else if r != nil {
		panic(r)
	}
}

// check ends the run if the real file system has failed.
func (b *dirBacking) check(err error) {
	if err != nil {
		_ = b.d.w.CloseDisks() // the first error is the one to tell
		panic(&DataDirError{err})
	}
}

func (b *dirBacking) path(p string) string { return filepath.Join(b.root, filepath.FromSlash(p)) }

// file is the open descriptor of an inode, nil if only memory still has the file.
func (b *dirBacking) file(in *inode) *os.File {
	b.tick++
	in.real.used = b.tick
	if in.real.f != nil {
		return in.real.f
	}
	if in.real.gone {
		return nil
	}
	if len(b.open) >= maxOpenFiles {
		idle := b.open[0]
		for _, o := range b.open {
			// A removed file lives only as long as its descriptor.
			if !o.real.gone && (idle.real.gone || o.real.used < idle.real.used) {
				idle = o
			}
		}
		b.check(b.close(idle))
	}
	f, err := os.OpenFile(b.path(in.path), os.O_RDWR, 0)
	b.check(err)
	in.real.f = f
	b.open = append(b.open, in)
	return f
}

func (b *dirBacking) close(in *inode) error {
	err := cmp.Or(in.real.unmap(), in.real.f.Close())
	in.real.f = nil
	i := slices.Index(b.open, in)
	b.open = slices.Delete(b.open, i, i+1)
	return err
}

// closeAll releases all descriptors, and returns the first error.
func (b *dirBacking) closeAll() (first error) {
	for len(b.open) > 0 {
		first = cmp.Or(first, b.close(b.open[0]))
	}
	return first
}

func (b *dirBacking) create(in *inode) {
	p := b.path(in.path)
	b.note(in.path)
	b.check(os.MkdirAll(filepath.Dir(p), 0o755))
	f, err := os.Create(p)
	b.check(err)
	b.check(f.Close())
}

// rename follows a rename; old is the inode whose name was taken, nil if there was none.
func (b *dirBacking) rename(in, old *inode, from, to string) {
	if old != nil {
		b.orphan(old)
	}
	if !removesOpen && in.real.f != nil {
		b.check(b.close(in))
	}
	b.note(to)
	b.check(os.MkdirAll(filepath.Dir(b.path(to)), 0o755))
	b.check(os.Rename(b.path(from), b.path(to)))
	b.prune(from)
}

func (b *dirBacking) remove(in *inode, p string) {
	b.orphan(in)
	b.check(os.Remove(b.path(p)))
	b.prune(p)
}

// orphan marks a file whose name goes. What is left of it lives in its descriptor, or in memory
// alone where open files cannot be removed.
func (b *dirBacking) orphan(in *inode) {
	in.real.gone = true
	if !removesOpen && in.real.f != nil {
		b.check(b.close(in))
	}
}

// prune removes directories that the disk does not know any longer. One that is not empty yet
// stays until its last file goes.
func (b *dirBacking) prune(p string) {
	for dir := parent(p); dir != "" && b.d.names.dirs[dir] == nil; dir = parent(dir) {
		_ = os.Remove(b.path(dir))
	}
}

// write brings [off, off+n) of the page cache into the real file: through a mapping if the file was
// sized in advance and the system has mappings, else with one positional write.
func (b *dirBacking) write(in *inode, off, n int64) {
	f := b.file(in)
	if f == nil {
		return
	}
	store := func(mem []byte) {
		c := in.ext.scan(off, off+n)
		for s, ok := c.next(); ok; s, ok = c.next() {
			b.d.w.Arena.Read(mem[s.off():], s.ref())
		}
	}
	if !b.useMapping(in, off+n, store) {
		_, err := f.WriteAt(b.gather(in, off, n), off)
		b.check(err)
	}
}

// gather is the content of a range in one piece, without copying if it is one extent.
func (b *dirBacking) gather(in *inode, off, n int64) []byte {
	c := in.ext.scan(off, off+n)
	s, ok := c.next()
	if ok && s.off() == off && s.end() == off+n {
		return b.d.w.Arena.Peek(s.ref())
	}
	out := b.buffer(n)
	clear(out)
	for ; ok; s, ok = c.next() {
		b.d.w.Arena.Read(out[s.off()-off:], s.ref())
	}
	return out
}

func (b *dirBacking) buffer(n int64) []byte {
	b.buf = slices.Grow(b.buf[:0], int(n))
	return b.buf[:n]
}

// resize brings the real file to the size of the page cache's.
func (b *dirBacking) resize(in *inode) {
	f := b.file(in)
	if f == nil {
		return
	}
	if int64(len(in.real.mem)) > in.size { // a mapping must not reach beyond the end
		b.check(in.real.unmap())
	}
	b.check(f.Truncate(in.size))
}

// load returns [off, off+n) of the real file, in memory that the next call reuses; nil if only memory still has the file.
func (b *dirBacking) load(in *inode, off, n int64) []byte {
	f := b.file(in)
	if f == nil {
		return nil
	}
	got := b.buffer(n)
	if b.useMapping(in, off+n, func(mem []byte) { copy(got, mem[off:]) }) {
		return got
	}
	_, err := f.ReadAt(got, off)
	if errors.Is(err, io.EOF) {
		err = b.differs(in, off, n)
	}
	b.check(err)
	return got
}

// verify reads [off, off+n) from the real file, which must hold the given extents there.
func (b *dirBacking) verify(in *inode, off, n int64, refs []Ref) {
	if b.file(in) == nil {
		return
	}

	// A mapping is compared in place, because the recovery of a torn log reads a gibibyte at once.
	var same bool
	if !b.useMapping(in, off+n, func(mem []byte) { same = b.beginsWith(mem[off:], refs) }) {
		same = b.beginsWith(b.load(in, off, n), refs)
	}
	if !same {
		b.check(b.differs(in, off, n))
	}
}

func (b *dirBacking) beginsWith(data []byte, refs []Ref) bool {
	for _, r := range refs {
		rest, same := bytes.CutPrefix(data, b.d.w.Arena.Peek(r))
		if !same {
			return false
		}
		data = rest
	}
	return true
}

func (b *dirBacking) differs(in *inode, off, n int64) error {
	return i18n.Errorf("%s: bytes %d to %d differ from what was written", b.path(in.path), off, off+n)
}

// beginCrash releases all descriptors: after a power loss there are other names and other bytes.
// before are the names of the page cache.
func (b *dirBacking) beginCrash(before []string) {
	b.check(b.closeAll())
	for _, p := range before {
		b.d.names.files[p].real.was = p
	}
}

// image makes the real file of an inode what survived.
func (b *dirBacking) image(in *inode, changed bool) {
	same := !changed && in.real.was == in.path
	in.real = realFile{}
	if same {
		return
	}
	b.create(in)
	f := b.file(in)
	for _, leaf := range in.ext.leaves {
		for _, s := range leaf {
			_, err := f.WriteAt(b.d.w.Arena.Peek(s.ref()), s.off())
			b.check(err)
		}
	}
	b.check(f.Truncate(in.size))
	b.check(b.close(in))
}

// endCrash removes the real files of names that did not survive.
func (b *dirBacking) endCrash(before []string) {
	for _, p := range before {
		if b.d.names.files[p] == nil {
			b.check(os.Remove(b.path(p)))
		}
	}
	for _, p := range before {
		b.prune(p)
	}
}
