package lint

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// Each rule holds for the lines that are newer than its commit.
const (
	firstRelease = "efe7ec5" // as in .ci/lint
	treeMoved    = "a99d4bb9"
)

// New code has one thought on a line: && within || is in parentheses, the header of an if or a switch has no side effect, and a
// statement assigns at most two values.
func TestOneThoughtOnALine(t *testing.T) {
	testflag.Long(t)
	needHistory(t, repo.Path("."))

	old, err := exec.Command("bash", repo.Path(".ci/moved"), firstRelease).Output()
	require.NoError(t, err)
	sinceRelease := linesSince(t, strings.TrimSpace(string(old)))
	isNew := map[string]map[string]map[int]bool{parenthesise: sinceRelease, lift: sinceRelease, split: linesSince(t, treeMoved)}
	var problems []string
	for path := range sinceRelease {
		for _, f := range crowdedLines(t, repo.Path(path), nil) {
			if isNew[f.advice][path][f.line] {
				problems = append(problems, fmt.Sprintf("%s:%d: %s", path, f.line, f.advice))
			}
		}
	}
	slices.Sort(problems)
	require.Empty(t, strings.Join(problems, "\n"))
}

// linesSince returns the numbers of the lines of Go that were added or changed since a commit or a tree, by file.
func linesSince(t *testing.T, base string) map[string]map[int]bool {
	diff, err := exec.Command("git", "-C", repo.Path("."), "diff", "--no-color", "--no-prefix", "-M", "-l0", "-U0", base, "--", "*.go").Output()
	require.NoError(t, err, "%s tells new lines from old ones", base)
	added := addedLines(string(diff))
	require.NotEmpty(t, added)
	return added
}

// needHistory skips a test in a source archive and in a shallow clone.
func needHistory(t *testing.T, root string) {
	if _, err := os.Stat(filepath.Join(root, ".git")); os.IsNotExist(err) {
		t.Skip("a source archive has no history")
	}

	shallow, err := exec.Command("git", "-C", root, "rev-parse", "--is-shallow-repository").CombinedOutput()
	require.NoError(t, err, "%s", shallow)
	if strings.TrimSpace(string(shallow)) == "true" {
		t.Skip("a shallow clone has no history")
	}
}

func TestCrowdedLinesAreFound(t *testing.T) {
	const source = `package p
func f() {
	_ = a || b && c
	_ = a || (b && c)
	if n++; n > 1 {}
	switch x = g(); x {}
	if x := g(); x {}
	if err = g(); err != nil {}
	a, b, c = x, y, z
	a, b, c := x, y, z
	var a, b, c = x, y, z
	a, b = b, a
	a, b, c := g()
}`
	require.Equal(t, []crowded{{3, parenthesise}, {5, lift}, {6, lift}, {9, split}, {10, split}, {11, split}}, crowdedLines(t, "p.go", source))
	require.Equal(t, map[string]map[int]bool{"p.go": {3: true, 7: true, 8: true}},
		addedLines("+++ p.go\n@@ -3 +3 @@\n@@ -5,2 +4,0 @@\n@@ -9,0 +7,2 @@ func f() {\n"))
}

const (
	parenthesise = "put && within || in parentheses"
	lift         = "move the side effect out of the header"
	split        = "assign at most two values in one statement"
)

type crowded struct {
	line   int
	advice string
}

// crowdedLines returns the findings of a file. A nil source is read from the path.
func crowdedLines(t *testing.T, path string, source any) (found []crowded) {
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, source, parser.SkipObjectResolution)
	require.NoError(t, err)
	note := func(is bool, n ast.Node, advice string) {
		if is {
			found = append(found, crowded{files.Position(n.Pos()).Line, advice})
		}
	}
	for n := range ast.Preorder(file) {
		switch n := n.(type) {
		case *ast.BinaryExpr:
			note(n.Op == token.LOR && isAnd(n.X), n.X, parenthesise)
			note(n.Op == token.LOR && isAnd(n.Y), n.Y, parenthesise)
		case *ast.IfStmt:
			note(hasSideEffect(n.Init), n, lift)
		case *ast.SwitchStmt:
			note(hasSideEffect(n.Init), n, lift)
		case *ast.AssignStmt:
			note(len(n.Rhs) > 2, n, split)
		case *ast.ValueSpec:
			note(len(n.Values) > 2, n, split)
		}
	}
	return found
}

func isAnd(e ast.Expr) bool {
	b, ok := e.(*ast.BinaryExpr)
	return ok && b.Op == token.LAND
}

// hasSideEffect says whether the statement in a header does more than declare variables, or set err or ok as Go's idiom does.
func hasSideEffect(init ast.Stmt) bool {
	assign, ok := init.(*ast.AssignStmt)
	if !ok {
		return init != nil
	}
	return assign.Tok != token.DEFINE && !slices.ContainsFunc(assign.Lhs, func(e ast.Expr) bool {
		name, ok := e.(*ast.Ident)
		return ok && (name.Name == "err" || name.Name == "ok")
	})
}

// addedLines returns the numbers of the lines that a diff without context adds, by file.
func addedLines(diff string) map[string]map[int]bool {
	added := map[string]map[int]bool{}
	var path string
	for line := range strings.Lines(diff) {
		switch words := strings.Fields(line); {
		case strings.HasPrefix(line, "+++ "):
			path = words[1]
		case strings.HasPrefix(line, "@@ "):
			first, count := 0, 1
			_, _ = fmt.Sscanf(words[2], "+%d,%d", &first, &count) // a count of 1 is left out
			for i := range count {
				if added[path] == nil {
					added[path] = map[int]bool{}
				}
				added[path][first+i] = true
			}
		}
	}
	return added
}
