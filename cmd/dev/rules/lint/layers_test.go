package lint

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

const module = "github.com/mqsim/mqsim"

// layers maps the folders that the manual lists to the number of their line.
type layers map[string]int

// parseLayers reads lines that begin with folders, which two spaces separate from their description.
func parseLayers(list string) layers {
	l := layers{}
	for number, line := range strings.Split(list, "\n") {
		folders, _, _ := strings.Cut(line, "  ")
		for folder := range strings.FieldsSeq(folders) {
			l[strings.TrimSuffix(folder, ",")] = number
		}
	}
	return l
}

// entryOf returns the innermost listed folder that holds a package, or "".
func (l layers) entryOf(pkg string) string {
	if _, listed := l[pkg]; listed {
		return pkg
	}
	if !strings.Contains(pkg, "/") {
		return ""
	}
	return l.entryOf(path.Dir(pkg))
}

// check returns what is wrong with the imports of a package.
func (l layers) check(pkg string, imports ...string) (problems []string) {
	from := l.entryOf(pkg)
	if from == "" {
		return []string{pkg + " is not listed"}
	}
	for _, imported := range imports {
		if to := l.entryOf(imported); to != from && l[to] <= l[from] {
			problems = append(problems, fmt.Sprintf("%s imports %s, which is not below it", pkg, imported))
		}
	}
	return problems
}

func TestImportsFollowTheManual(t *testing.T) {
	manual, err := os.ReadFile(repo.Path("docs/architecture.md"))
	require.NoError(t, err)
	_, section, found := strings.Cut(string(manual), "\n## Packages\n")
	require.True(t, found)
	l := parseLayers(strings.Split(section, "```")[1])
	for folder := range l {
		require.DirExists(t, repo.Path(folder))
	}
	for _, target := range [][]string{nil, {"GOOS=js", "GOARCH=wasm"}} {
		list := exec.Command("go", "list", "-e", "-f", `{{.ImportPath}} {{join .Imports " "}}`, module+"/...")
		list.Env = append(os.Environ(), target...)
		out, err := list.Output()
		require.NoError(t, err)
		require.NotEmpty(t, out)
		for line := range strings.Lines(string(out)) {
			own := ownPackages(line)
			for _, problem := range l.check(own[0], own[1:]...) {
				t.Errorf("docs/architecture.md: %s", problem)
			}
		}
	}
}

// ownPackages returns the folders of this module's packages in a list of import paths.
func ownPackages(paths string) (folders []string) {
	for name := range strings.FieldsSeq(paths) {
		if folder, own := strings.CutPrefix(name, module); own {
			folders = append(folders, cmp.Or(strings.TrimPrefix(folder, "/"), "."))
		}
	}
	return folders
}

func TestLayers(t *testing.T) {
	l := parseLayers("a  the top\n   continued\nb, c  side by side\na/low  the bottom\n")
	require.Empty(t, l.check("a/x", "a", "b", "c/y", "a/low"))
	require.Len(t, l.check("b", "a", "c", "a/low"), 2)
	require.Len(t, l.check("continued"), 1)
}
