package sim

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// realDisk is a disk in a data directory with two synced files, "a/log" and the mapped "a/index".
type realDisk struct {
	*Disk
	t          *testing.T
	log, index *File
}

const mappedSize = 1 << 20

func newRealDisk(t *testing.T) *realDisk {
	dir := t.TempDir()
	require.NoError(t, PrepareDataDir(dir))
	w, d := diskWorld(1, dir, testSpec)
	t.Cleanup(func() { _ = w.CloseDisks() })
	r := &realDisk{Disk: d, t: t}
	r.log, r.index = r.create("a/log"), r.create("a/index")
	require.NoError(t, r.log.AppendBytes([]byte("truth")))
	require.NoError(t, r.index.Allocate(mappedSize))
	r.index.Store(0, []byte("entry"))
	d.WriteBack()
	return r
}

func (r *realDisk) create(name string) *File {
	f, err := r.FS().Create(name)
	require.NoError(r.t, err)
	return f
}

// obstruct puts a directory that cannot be removed in the place of a real file.
func (r *realDisk) obstruct(name string) {
	require.NoError(r.t, r.w.CloseDisks())
	require.NoError(r.t, os.RemoveAll(r.dir.path(name)))
	require.NoError(r.t, os.MkdirAll(r.dir.path(name+"/obstacle"), 0o755))
}

// breakFile makes every system call on a file fail, and every access to its mapping fault, as on a full disk.
func (r *realDisk) breakFile(f *File) {
	descriptor := r.dir.file(f.in)
	require.NoError(r.t, descriptor.Truncate(0))
	require.NoError(r.t, descriptor.Close())
}

func (r *realDisk) powerOff() {
	r.Host.Up = true
	r.Host.PowerOff(0)
}

func (r *realDisk) replaceLog(text string) {
	require.NoError(r.t, os.WriteFile(r.dir.path("a/log"), []byte(text), 0o644))
}

// No step of the backing hands a real error to the simulated program, or goes on after it.
func TestARealErrorEndsTheRunAtEveryStep(t *testing.T) {
	const closed, differs = "already closed", "differ from what was written"
	for name, c := range map[string]struct {
		step func(r *realDisk)
		want string
	}{
		"new disk": {func(r *realDisk) {
			require.NoError(r.t, os.WriteFile(filepath.Join(r.w.DataDir, "other"), nil, 0o644))
			r.w.AddHost("other", HostSpec{Cores: 1, Disk: testSpec, Server: true}).Disk(0)
		}, "other"},
		"marker":        {func(r *realDisk) { r.obstruct("../../" + markerFile); r.create("new") }, markerFile},
		"directory":     {func(r *realDisk) { require.NoError(r.t, os.WriteFile(r.dir.path("b"), nil, 0o644)); r.create("b/new") }, "mkdir"},
		"create":        {func(r *realDisk) { r.obstruct("new"); r.create("new") }, "new"},
		"open":          {func(r *realDisk) { r.obstruct("a/log"); _ = r.log.AppendBytes([]byte("x")) }, "open"},
		"write":         {func(r *realDisk) { r.breakFile(r.log); _ = r.log.AppendBytes([]byte("x")) }, closed},
		"read":          {func(r *realDisk) { r.breakFile(r.log); _, _ = r.log.Read(0, 5, nil) }, closed},
		"truncate":      {func(r *realDisk) { r.breakFile(r.log); _ = r.log.Truncate(1, "test") }, closed},
		"allocate":      {func(r *realDisk) { r.breakFile(r.log); _ = r.log.Allocate(mappedSize) }, closed},
		"mapped store":  {func(r *realDisk) { r.breakFile(r.index); r.index.Store(mappedSize/2, []byte("x")) }, closed},
		"mapped read":   {func(r *realDisk) { r.breakFile(r.index); _, _ = r.index.Read(0, 5, nil) }, closed},
		"mapped view":   {func(r *realDisk) { r.breakFile(r.index); r.index.View(0, 5) }, closed},
		"damage":        {func(r *realDisk) { r.breakFile(r.log); _ = r.Corrupt("a/log", 0, 0, 1) }, closed},
		"rename":        {func(r *realDisk) { r.obstruct("new"); _ = r.FS().Rename("a/log", "new") }, "rename"},
		"remove":        {func(r *realDisk) { r.obstruct("a/log"); _ = r.FS().Remove("a/log", "test") }, "remove"},
		"close":         {func(r *realDisk) { r.breakFile(r.log); r.powerOff() }, closed},
		"restore":       {func(r *realDisk) { _ = r.log.AppendBytes([]byte("x")); r.obstruct("a/log"); r.powerOff() }, "open"},
		"lose a file":   {func(r *realDisk) { r.create("b/new"); r.obstruct("b/new"); r.powerOff() }, "remove"},
		"changed bytes": {func(r *realDisk) { r.replaceLog("trash"); _, _ = r.log.Read(0, 5, nil) }, differs},
		"missing bytes": {func(r *realDisk) { r.replaceLog("tr"); _, _ = r.log.Read(0, 5, nil) }, differs},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRealDisk(t)
			err := func() (err error) {
				defer RecoverDataDir(&err)
				c.step(r)
				return nil
			}()
			require.ErrorAs(t, err, new(*DataDirError))
			require.ErrorContains(t, err, c.want)
			require.NotContains(t, err.Error(), "\n")
			require.Empty(t, r.dir.open, "descriptors and mappings are released")
		})
	}
}

func TestADataDirectoryIsUsedAgainAfterAFileFoundNoRoom(t *testing.T) {
	r := newRealDisk(t)
	r.dir.note("b/c/new")
	require.NoError(t, os.Mkdir(r.dir.path("b"), 0o755))
	require.NoError(t, r.w.CloseDisks())
	require.NoError(t, PrepareDataDir(r.w.DataDir))
	require.NoDirExists(t, r.dir.root)
}

func TestCloseDisksTellsTheFirstError(t *testing.T) {
	r := newRealDisk(t)
	r.breakFile(r.log)
	r.breakFile(r.index)
	err := r.w.CloseDisks()
	require.ErrorAs(t, err, new(*DataDirError))
	require.NotContains(t, err.Error(), "\n")
}

func TestABugIsNoFailureOfTheDataDirectory(t *testing.T) {
	require.PanicsWithValue(t, "bug", func() {
		var err error
		defer RecoverDataDir(&err)
		panic("bug")
	})
}
