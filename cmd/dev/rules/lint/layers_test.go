package lint

import (
	"cmp"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

const module = "github.com/mqsim/mqsim"

// partsFollow ends the paragraph of a package comment after which the parts of its folder are listed, from the top down.
const partsFollow = "lower in this list:\n\n"

// layers is the order of the packages below a folder.
type layers struct {
	root string
	line map[string]int // of each listed folder
}

// parseLayers reads a list up to its first empty line. A line begins with folders, which two spaces separate from their
// description. The folders of a line that is indented by spaces are in the last one that is not.
func parseLayers(root, list string) layers {
	l := layers{root: root, line: map[string]int{}}
	list, _, _ = strings.Cut(strings.Trim(list, "\n"), "\n\n")
	var parent string
	for number, line := range strings.Split(list, "\n") {
		line = strings.TrimPrefix(line, "\t")
		folders, _, _ := strings.Cut(strings.TrimSpace(line), "  ")
		in := parent
		if !strings.HasPrefix(line, " ") {
			in = root
			parent = path.Join(root, folders)
		}
		for folder := range strings.SplitSeq(folders, ", ") {
			l.line[path.Join(in, folder)] = number
		}
	}
	return l
}

func (l layers) covers(pkg string) bool {
	return l.root == "." || strings.HasPrefix(pkg+"/", l.root+"/")
}

// entryOf returns the innermost listed folder that holds a package, or "". A folder whose parts are listed holds only its own package.
func (l layers) entryOf(pkg string) string {
	if _, listed := l.line[pkg]; listed {
		return pkg
	}
	if pkg == l.root {
		return ""
	}
	entry := l.entryOf(path.Dir(pkg))
	for folder := range l.line {
		if path.Dir(folder) == entry {
			return ""
		}
	}
	return entry
}

// check returns what is wrong with the imports of a package.
func (l layers) check(pkg string, imports ...string) (problems []string) {
	if !l.covers(pkg) {
		return nil
	}
	from := l.entryOf(pkg)
	if from == "" {
		return []string{pkg + " is not listed"}
	}
	for _, imported := range imports {
		if !l.covers(imported) {
			continue
		}
		if to := l.entryOf(imported); to != from && l.line[to] <= l.line[from] {
			problems = append(problems, fmt.Sprintf("%s imports %s, which is not below it", pkg, imported))
		}
	}
	return problems
}

// readTree returns the tree of the manual.
func readTree(t *testing.T) layers {
	manual, err := os.ReadFile(repo.Path("docs/internals/architecture.md"))
	require.NoError(t, err)
	_, section, found := strings.Cut(string(manual), "\n## The tree\n")
	require.True(t, found)
	return parseLayers(".", strings.Split(section, "```")[1])
}

// packageComment returns that of a folder, or "".
func packageComment(t *testing.T, folder string) (comment string) {
	names, err := filepath.Glob(repo.Path(folder + "/*.go"))
	require.NoError(t, err)
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") {
			f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.PackageClauseOnly|parser.ParseComments)
			require.NoError(t, err)
			comment += f.Doc.Text()
		}
	}
	return comment
}

func TestEachFolderOfTheTreeSaysWhatItMayImport(t *testing.T) {
	for folder := range readTree(t).line {
		assert.Regexp(t, `(?ms)^(Package|Command) .*\bmay\simport\b`, packageComment(t, folder), folder)
	}
}

func TestImportsFollowTheManual(t *testing.T) {
	tree := readTree(t)
	orders := map[string]layers{"docs/internals/architecture.md": tree}
	for folder := range tree.line {
		if _, parts, found := strings.Cut(packageComment(t, folder), partsFollow); found {
			orders["the package comment of "+folder] = parseLayers(folder, parts)
		}
	}
	require.Contains(t, orders, "the package comment of models")

	packages := append(listImports(t), listImports(t, "GOOS=js", "GOARCH=wasm")...)
	for where, order := range orders {
		for folder := range order.line {
			assert.DirExists(t, repo.Path(folder), where)
		}
		for _, own := range packages {
			assert.Empty(t, order.check(own[0], own[1:]...), where)
		}
	}
}

// The tree lets the commands import the support for tests, because that of the importer's tests stands among them.
func TestTheProgramLinksNoSupportForTests(t *testing.T) {
	out, err := exec.Command("go", "list", "-deps", module+"/cmd/mqsim").Output()
	require.NoError(t, err)
	require.Contains(t, string(out), module+"/runner\n")
	require.NotContains(t, string(out), module+"/internal/testutil")
}

// listImports returns the folder of each package, followed by those of its imports from this module.
func listImports(t *testing.T, env ...string) (packages [][]string) {
	list := exec.Command("go", "list", "-e", "-f", `{{.ImportPath}} {{join .Imports " "}}`, module+"/...")
	list.Env = append(os.Environ(), env...)
	out, err := list.Output()
	require.NoError(t, err)
	require.NotEmpty(t, out)
	for line := range strings.Lines(string(out)) {
		packages = append(packages, ownPackages(line))
	}
	return packages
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
	tree := parseLayers(".", "\na/  the top\n  x/  in a\n  y/  also\nb/, c/  side by side\n./  the root\n\nd/  after the list\n")
	require.Empty(t, tree.check("a/x/part", "a/x", "a/y", "b", "c/part", "."))
	require.Len(t, tree.check("a/y", "a/x"), 1)
	require.Len(t, tree.check("b", "a/y", "c", "b/part"), 2)
	require.Equal(t, []string{"a/z is not listed"}, tree.check("a/z"))
	require.Equal(t, []string{"d is not listed"}, tree.check("d"))

	parts := parseLayers("b", "\thigh  first\n\t.  b itself\n\tlow  last\n")
	require.Empty(t, parts.check("b", "b/low", "a"), "the tree judges what is outside")
	require.Empty(t, parts.check("c", "b/high"))
	require.Len(t, parts.check("b/low", "b", "b/high/part"), 2)
	require.Len(t, parts.check("b/other"), 1)
}
