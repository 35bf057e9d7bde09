package api

import (
	"archive/zip"
	"bytes"
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var pin = flag.String("pin", "", "store the API of a release: `COMMIT=DIR`, where DIR is a checkout of it")

func TestReleasedNamesKeepWorking(t *testing.T) {
	if commit, dir, ok := strings.Cut(*pin, "="); ok {
		pkgs, err := Load(dir)
		require.NoError(t, err)
		var b bytes.Buffer
		require.NoError(t, Write(&b, pkgs))
		require.NoError(t, os.WriteFile("testdata/"+commit+".zip", b.Bytes(), 0o644))
	}
	current, err := Load("../../../..")
	require.NoError(t, err)
	releases, err := filepath.Glob("testdata/*.zip")
	require.NoError(t, err)
	require.NotEmpty(t, releases)
	promised := map[string]bool{}
	for _, name := range releases {
		archive, err := zip.OpenReader(name)
		require.NoError(t, err)
		released, err := Read(&archive.Reader)
		require.NoError(t, err)
		require.NoError(t, archive.Close())
		if breaks := Breaks(released, current); len(breaks) > 0 {
			t.Errorf("%s: keep these names working, by a deprecated alias or wrapper:\n%s", name, strings.Join(breaks, "\n"))
		}
		for _, pkg := range released {
			promised[pkg.Path()] = true
		}
	}
	for _, pkg := range current {
		require.True(t, promised[pkg.Path()], "move the new package %s below internal, or its names can never change", pkg.Path())
	}
}

type imports map[string]*types.Package

func (i imports) Import(path string) (*types.Package, error) { return i[path], nil }

func TestBreaks(t *testing.T) {
	known := imports{}
	check := func(path, source string) []*types.Package {
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, "", source, 0)
		require.NoError(t, err)
		known[path], err = (&types.Config{Importer: known}).Check(path, fset, []*ast.File{file}, nil)
		require.NoError(t, err)
		return []*types.Package{known[path]}
	}
	old := check("p", "package p; type T struct{ A, B int }; func (T) M(n int) {}; func F() {}")
	check("q", "package q; type T struct{ A int }; func (T) M(count int) {}")
	require.Empty(t, Breaks(old, old))
	require.Equal(t, []string{"p: removed"}, Breaks(old, nil))
	require.Equal(t, []string{"p: F: removed", "p: T.B: removed or changed"},
		Breaks(old, check("p", `package p; import "q"; type T = q.T`)))
}
