package outfile

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

func write(t *testing.T, path, text string) string {
	t.Helper()
	require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	return path
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

func TestForeignFilesAreKept(t *testing.T) {
	dir := t.TempDir()
	for _, text := range []string{
		"notes", "Cluster plan: 3 brokers in Frankfurt\n  - order disks\n", "title: the crash of March, seed 5\nsystems:\n  kafka: {}\n",
		`{"schema": "mine"}`, `{"a": [{"schema": "mqsim.result/v1"}]}`, `{"schema": ""}`, "### ✅ Done\n- all\n", "a,b\n1,2\n", "\x00\xff",
		"{:process 0, :type :invoke}\n", "notes\nmqsim checksum 00000000\n", "notes\nmqsim checksum ",
	} {
		path := write(t, filepath.Join(dir, "notes"), text)
		for _, kind := range []Kind{"table", "markdown", "csv", "jepsen", "mqsim.result/v1", Recording, JSONSchema, Editable} {
			_, err := (&Plan{}).File("-o", path, kind)
			require.ErrorContains(t, err, "--force", "%q as %s", text, kind)
		}
		f, err := (&Plan{Force: true}).File("-o", path, Editable)
		require.NoError(t, err)
		require.Equal(t, text, read(t, path), "nothing is touched before the end")
		require.NoError(t, f.Put([]byte("new")))
		require.Equal(t, "new", read(t, path))
	}
	_, err := (&Plan{}).File("-o", write(t, filepath.Join(dir, "empty"), ""), "mqsim.result/v1")
	require.NoError(t, err)
}

// An output is none of the inputs and no other output, by whatever name.
func TestPlacesAreTold(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "in.yaml", "name: in\n")
	require.NoError(t, os.Mkdir("sub", 0o755))
	require.NoError(t, os.Link("in.yaml", "hard"))
	require.NoError(t, os.Symlink("../in.yaml", "sub/soft"))
	require.NoError(t, os.Symlink("later", "dangling"))
	for _, name := range []string{"in.yaml", "./in.yaml", "sub/../in.yaml", "hard", "sub/soft"} {
		p := &Plan{}
		require.NoError(t, p.Reads("in.yaml"))
		_, err := p.File("-o", name, "table")
		require.ErrorContains(t, err, "would overwrite an input of this command", name)
		require.ErrorContains(t, err, "--force", name)
		p = &Plan{Force: true}
		require.NoError(t, p.Reads("in.yaml"))
		_, err = p.File("-o", name, "table")
		require.NoError(t, err, name)
		require.ErrorContains(t, (&Plan{Force: true, reads: p.reads}).Store("--results", name), "would overwrite an input of this command", name)
	}
	for _, pair := range [][2]string{{"new", "./new"}, {"new", "sub/../new"}, {"later", "dangling"}, {"hard", "in.yaml"}} {
		p := &Plan{Force: true}
		_, err := p.File("-o", pair[0], "table")
		require.NoError(t, err)
		_, err = p.File("--out", pair[1], "table")
		require.ErrorContains(t, err, "two outputs go to the same place", pair)
	}
	p := &Plan{}
	for range 2 {
		_, err := p.File("-o", os.DevNull, "table")
		require.NoError(t, err)
	}
	require.ErrorContains(t, p.Store("--results", "sub"), "is a directory")
	require.ErrorContains(t, p.Store("--results", "in.yaml/x"), "the directory in.yaml does not exist")
	require.ErrorContains(t, p.Folder("--data-dir", "in.yaml/x"), "in.yaml is not a directory")
	require.NoError(t, p.Folder("--data-dir", "a/b/c"))
	require.NoDirExists(t, "a")
	_, err := p.File("-o", "disks", "table")
	require.NoError(t, err)
	require.ErrorContains(t, p.Folder("--data-dir", "./disks"), "two outputs go to the same place")
}

// A dash is standard output, and no file of that name.
func TestDashIsStandardOutput(t *testing.T) {
	t.Chdir(t.TempDir())
	f, err := (&Plan{}).File("--trace", "-", "trace")
	require.NoError(t, err)
	require.True(t, f.stream())
	_, err = (&Plan{}).File("--trace", "./-", "trace")
	require.NoError(t, err)
	require.NoFileExists(t, "-")
}

// A file gets its new content whole or keeps the old one; links lead to it, and its permissions stay.
func TestWholeOrNothing(t *testing.T) {
	dir := t.TempDir()
	path, link := write(t, filepath.Join(dir, "report"), "old"), filepath.Join(dir, "link")
	require.NoError(t, os.Chmod(path, 0o600))
	require.NoError(t, os.Symlink("report", link))
	p := &Plan{Force: true}
	f, err := p.File("-o", link, Editable)
	require.NoError(t, err)
	_, err = f.Write([]byte("half"))
	require.NoError(t, err)
	require.Equal(t, "old", read(t, path))
	require.NoError(t, f.Close(false))
	require.Equal(t, "old", read(t, path))

	require.NoError(t, f.Put([]byte("new")))
	require.Equal(t, "new", read(t, path))
	to, err := os.Readlink(link)
	require.NoError(t, err)
	require.Equal(t, "report", to)
	if runtime.GOOS != "windows" {
		info, err := os.Stat(path)
		require.NoError(t, err)
		require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
	}

	aside := f.Aside()
	require.NoError(t, aside.Put([]byte("part")))
	require.Equal(t, "new", read(t, path))
	require.Equal(t, "part", read(t, link+".incomplete"))

	dangling := filepath.Join(dir, "dangling")
	require.NoError(t, os.Symlink("first", dangling))
	f, err = p.File("-o", dangling, "table")
	require.NoError(t, err)
	require.Equal(t, f, f.Aside())
	require.NoError(t, f.Close(true))
	require.Equal(t, "", read(t, filepath.Join(dir, "first")), "an empty report is one")
	left, err := filepath.Glob(filepath.Join(dir, ".mqsim-*"))
	require.NoError(t, err)
	require.Empty(t, left)
}

// Where no other file can take the place of the old one, it is written into.
func TestOverwrite(t *testing.T) {
	dir := t.TempDir()
	for _, c := range []struct {
		old, staged, want string
		adds              bool
	}{{"long old", "new", "new", false}, {"old", "longer new", "longer new", false}, {"old", "+new", "old+new", true}, {"", "new", "new", true}} {
		f := &File{place: place{path: write(t, filepath.Join(dir, "f"), c.old)}, adds: c.adds}
		require.NoError(t, f.overwrite(write(t, filepath.Join(dir, "staged"), c.staged)))
		require.Equal(t, c.want, read(t, f.path))
	}
}

func TestPrivateFileDoesNotKeepOldPermissions(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no such permissions")
	}
	f, err := (&Plan{}).File("--ready-file", write(t, filepath.Join(t.TempDir(), "ready"), ""), "ready file")
	require.NoError(t, err)
	f.Private = true
	require.NoError(t, f.Put([]byte(`{"token": "t"}`)))
	info, err := os.Stat(f.Name())
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode().Perm())
}

func TestFileThatChangesDuringTheCommandIsKept(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "edited", "table", "first report\n")
	for _, name := range []string{"edited", "created"} {
		f, err := (&Plan{}).File("-o", name, "table")
		require.NoError(t, err)
		write(t, name, "my notes\n")
		require.ErrorContains(t, f.Put([]byte("report\n")), "--force", name)
		require.Equal(t, "my notes\n", read(t, name))
	}
}

func TestIncompleteReportReplacesOnlyAnEarlierOne(t *testing.T) {
	t.Chdir(t.TempDir())
	put(t, "report.txt", "table", "whole\n")
	write(t, "report.incomplete.txt", "my notes\n")
	put(t, "report.incomplete-2.txt", "table", "an input\n")
	require.NoError(t, os.Mkdir("report.incomplete-3.txt", 0o755))
	for _, force := range []bool{false, true} {
		p := &Plan{Force: force}
		require.NoError(t, p.Reads("report.incomplete-2.txt"))
		f, err := p.File("-o", "report.txt", "table")
		require.NoError(t, err)
		_, err = p.File("--out", "report.incomplete-4.txt", "table")
		require.NoError(t, err)

		aside := f.Aside()
		require.Equal(t, "report.incomplete-5.txt", aside.Name())
		require.NoError(t, aside.Put([]byte("part\n")))
	}
}

func TestFoundFilesAreInputs(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, ".env", "")
	require.NoError(t, os.Link(".env", "hard"))
	require.NoError(t, os.Symlink(".env", "soft"))
	for _, name := range []string{".env", "hard", "soft"} {
		p := &Plan{}
		_, err := p.File("-o", name, "table")
		require.NoError(t, err)
		require.NoError(t, p.Check())
		_, err = p.Watch(os.ReadFile)(".env")
		require.NoError(t, err)
		require.ErrorContains(t, p.Check(), "would overwrite an input of this command (.env)", name)
	}

	put(t, "report.txt", "table", "first report\n")
	p := &Plan{}
	_, err := p.File("-o", "report.txt", "table")
	require.NoError(t, err)
	_, err = p.Watch(os.ReadFile)("./report.txt")
	require.ErrorIs(t, err, os.ErrNotExist)
	require.NoError(t, p.Check())
}

func TestStepSummaryIsAddedTo(t *testing.T) {
	t.Chdir(t.TempDir())
	p := &Plan{Summary: write(t, "summary.md", "earlier step\n")}
	f, err := p.File("-o", "./summary.md", "markdown")
	require.NoError(t, err)
	require.NoError(t, f.Put([]byte("this step\n")))
	require.Equal(t, "earlier step\nthis step\n", read(t, "summary.md"))
}

func TestLock(t *testing.T) {
	dir := t.TempDir()
	for _, path := range []string{dir, filepath.Join(dir, "new"), write(t, filepath.Join(dir, "old"), "text")} {
		unlock, err := Lock(path)
		require.NoError(t, err)
		if path != dir || runtime.GOOS != "windows" {
			_, err = Lock(path)
			require.ErrorIs(t, err, ErrBusy, path)
		}
		unlock()
		unlock, err = Lock(path)
		require.NoError(t, err, path)
		unlock()
	}
	require.Equal(t, "text", read(t, filepath.Join(dir, "old")))
}
