//go:build unix

package inputs

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
)

func TestFileRoot(t *testing.T) {
	top := filetree.New(t, map[string]string{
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
	top := filetree.New(t, map[string]string{"out/a": "", "work/a": ""})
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

func TestAPipeIsReadOnlyIfTheCommandLineNamesIt(t *testing.T) {
	r, w, err := os.Pipe()
	require.NoError(t, err)
	defer func() { require.NoError(t, r.Close()) }()
	_, err = w.WriteString("broker.id=1\n")
	require.NoError(t, err)
	require.NoError(t, w.Close())
	name := fmt.Sprintf("/dev/fd/%d", r.Fd())

	_, err = ReadRegular(name)
	require.ErrorContains(t, err, "not a regular file")
	f, err := ReadFile(name)
	require.NoError(t, err)
	require.Equal(t, "broker.id=1\n", string(f.Data))
}
