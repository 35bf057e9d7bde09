//go:build unix

package cli

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/cmd/internal/importer"
)

// writeTree creates files in a new folder and returns it. A text "-> TARGET" makes a symbolic link, and $TOP is the folder.
func writeTree(t *testing.T, files map[string]string) string {
	top := t.TempDir()
	for name, text := range files {
		name, text = filepath.Join(top, name), strings.ReplaceAll(text, "$TOP", top)
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		if target, isLink := strings.CutPrefix(text, "-> "); isLink {
			require.NoError(t, os.Symlink(strings.TrimSpace(target), name))
		} else {
			require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
		}
	}
	return top
}

// runWithFiles runs the program and returns its exit code and all that it prints.
func runWithFiles(args ...string) (int, string) {
	var out bytes.Buffer
	code := run(fakeEngine{}, args, streams{out: &out, err: &out, env: func(string) string { return "" }})
	return code, out.String()
}

func TestFileRoot(t *testing.T) {
	top := writeTree(t, map[string]string{
		"out/a": "", "out/b": "", "work/a": "", "repo-2/a": "", "alias": "-> repo", "deep": "-> repo/d",
		"repo/.git/config": "", "repo/.gitignore": "", "repo/a": "", "repo/d/a": "", "repo/e/.GiT/config": "",
		"repo/sub/.git": "", "repo/sub/a": "", "repo/sub/d/a": "",
		"repo/relative": "-> d/a", "repo/absolute": "-> $TOP/alias/d/a", "repo/token": "-> .git/config", "repo/git": "-> .git",
		"repo/file": "-> ../out/a", "repo/folder": "-> $TOP/out",
	})
	t.Chdir(filepath.Join(top, "work"))
	paths := func(names string) (out []string) {
		for name := range strings.FieldsSeq(names) {
			out = append(out, "../"+name, filepath.Join(top, name))
		}
		return out
	}
	for _, c := range []struct{ named, extra, read, outside, git string }{
		{named: "repo/d/a", read: "repo/a repo/.gitignore repo/sub/a alias/a", outside: "out/a work/a repo-2/a repo/file repo/folder/a"},
		{named: "repo/a", read: "repo/relative repo/absolute", git: "repo/.git/config repo/token repo/git/config repo/e/.GiT/config repo/sub/.git"},
		{named: "alias/d/a", read: "alias/a repo/a", outside: "out/a"},
		{named: "deep/a", read: "repo/a", outside: "out/a"},
		{named: "repo/sub/d/a", read: "repo/sub/a", outside: "repo/a"},
		{named: "repo/file", read: "repo/a", outside: "repo/file out/a out/b"},
		{named: "repo/token", git: "repo/token repo/.git/config"},
		{named: "repo/folder/a", outside: "repo/folder/a out/b repo/folder/b"},
		{named: "out/a", read: "out/b work/a", outside: "repo/a"},
		{named: "repo/a out/a", read: "out/b repo/d/a", outside: "work/a"},
		{named: "repo/.git/config", read: "repo/.git/config"},
		{named: "repo/a", extra: "out repo/.git", read: "repo/d/a repo/file out/b", outside: "work/a", git: "repo/.git/config"},
	} {
		root, err := newFileRoot(paths(c.named), paths(c.extra))
		require.NoError(t, err)
		for want, names := range map[error]string{nil: c.read, importer.ErrOutsideRoot: c.outside, importer.ErrInGit: c.git} {
			for _, name := range paths(names) {
				_, err := root.read(name)
				require.Equal(t, want, err, "%s, given %s", name, c.named)
				require.Equal(t, want != nil, root.executable(name), "the mode of a refused file is not known")
			}
		}
	}
	root, err := newFileRoot(paths("repo/a"), nil)
	require.NoError(t, err)
	for folder, want := range map[string]error{"../repo": nil, "../repo/folder": importer.ErrOutsideRoot, "../repo/git": importer.ErrInGit} {
		_, err := root.list(folder)
		require.Equal(t, want, err, folder)
	}
}

func TestFileRootOfPipesIsTheWorkingDirectory(t *testing.T) {
	top := writeTree(t, map[string]string{"out/a": "", "work/a": ""})
	t.Chdir(filepath.Join(top, "work"))
	require.NoError(t, syscall.Mkfifo("../out/pipe", 0o600))
	redirected, err := os.Open("../out/a")
	require.NoError(t, err)
	defer func() { require.NoError(t, redirected.Close()) }()

	root, err := newFileRoot([]string{"-", "/dev/stdin", "../out/pipe", fmt.Sprint("/dev/fd/", redirected.Fd())}, nil)
	require.NoError(t, err)
	require.Equal(t, []string{root.workDir}, root.folders)
	_, err = root.read("../out/pipe")
	require.ErrorIs(t, err, fs.ErrNotExist)
}

func TestFileRootMustBeAFolder(t *testing.T) {
	t.Chdir(writeTree(t, map[string]string{"server.properties": "broker.id=1"}))
	for _, command := range []string{"import", "audit"} {
		for _, dir := range []string{"", "missing", "server.properties"} {
			code, out := runWithFiles(command, "server.properties", "--root", dir)
			require.Equal(t, 2, code)
			require.Contains(t, out, "not a directory")
		}
	}
}

func TestFileRootHoldsOnEveryRoute(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/routes.txtar")
	require.NoError(t, err)
	files := map[string]string{}
	for _, f := range archive.Files {
		files[f.Name] = strings.TrimSuffix(string(f.Data), "\n")
	}
	top := writeTree(t, files)
	t.Setenv("MARKER", "7654321")
	for line := range strings.Lines(string(archive.Comment)) {
		if line[0] == '#' {
			continue
		}
		words := strings.Fields(line)
		t.Run(words[1], func(t *testing.T) {
			t.Chdir(filepath.Join(top, words[1]))
			args := append([]string{"import"}, words[2:]...)
			code, out := runWithFiles(args...)
			require.Zero(t, code, out)
			require.NotRegexp(t, "7654321|not found|is missing", out)
			if words[0] == "quiet" {
				require.NotContains(t, out, " leads ")
				return
			}
			require.Equal(t, 1, strings.Count(out, " leads "+words[0]), out)

			code, out = runWithFiles(append(args, "--root", top)...)
			require.Zero(t, code, out)
			require.Equal(t, words[0] == "outside", strings.Contains(out, "7654321"), out)
			require.NotContains(t, out, "leads outside")
		})
	}
}

// A pull request can replace a file that the job names by a link.
func TestNamedLinkIsReadButNoOtherFileGetsItsText(t *testing.T) {
	top := writeTree(t, map[string]string{
		"private": "min.insync.replicas=2\nKAFKA_LOG_RETENTION_MS=7654321\nbroker.id=1\n", "repo/.git/config": "", "repo/server.properties": "-> ../private",
		"repo/compose.yml": "services:\n  k:\n    image: apache/kafka:3.9.0\n    env_file: server.properties\n",
	})
	t.Chdir(filepath.Join(top, "repo"))
	code, out := runWithFiles("import", "server.properties", "compose.yml")
	require.Zero(t, code, out)
	require.Contains(t, out, "min.insync.replicas: 2")
	require.NotContains(t, out, "7654321")
	_, out = runWithFiles("import", "server.properties", "compose.yml", "--root", top)
	require.Contains(t, out, "7654321")
}
