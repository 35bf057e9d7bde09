package lint

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

// retired has the words that sentences for users no longer have, and what they say instead. Words that also have an
// ordinary sense, such as "stop", "stuck" or "plan", cannot be judged by a pattern.
var retired = []struct {
	pattern *regexp.Regexp
	instead string
}{
	{regexp.MustCompile(`(?i)\bobjections?\b|\ball.clear\b|异常项`), "problem (问题)"},
	{regexp.MustCompile(`(?i)\banomal(y|ies)\b`), "the outcome itself, such as lost or duplicated"},
	{regexp.MustCompile(`(?i)\bdisruptions?\b|\b(writes|reads|deliveries) (partly )?stopped\b|服务异常`), "downtime, total or partial (中断)"},
	{regexp.MustCompile(`(?i)\berased (after consumption|messages?)\b|被抹除`), "lost after delivery (投递后丢失)"},
	{regexp.MustCompile(`(?i)\b(writes|reads|all) stuck\b|未自愈`), "until repair (直到故障修复), or did not recover (未恢复)"},
	{regexp.MustCompile(`(?i)\b(mitigations?|remed(y|ies)|cures?)\b`), "fix (改进建议)"},
	{regexp.MustCompile(`(?i)\b(top|sustainable) rates?\b`), "sustainable throughput (可持续吞吐量)"},
	{regexp.MustCompile(`(?i)\blibrary scenarios?\b|场景库`), "built-in scenario (内置场景)"},
}

// The catalogues have every sentence of the program in both languages, and the built-in scenarios have the lessons.
func TestOneWordForOneThing(t *testing.T) {
	for _, pattern := range []string{"internal/base/i18n/zh/*.po", "scenarios/*.yaml", "scenarios/*/*.yaml"} {
		names, err := filepath.Glob(repo.Path(pattern))
		require.NoError(t, err)
		require.NotEmpty(t, names, pattern)

		for _, name := range names {
			text, err := os.ReadFile(name)
			require.NoError(t, err)
			for i, line := range strings.Split(string(text), "\n") {
				if word, instead := findRetired(line); word != "" {
					t.Errorf("%s:%d: says %q; write %s", name, i+1, word, instead)
				}
			}
		}
	}
}

func TestFindRetired(t *testing.T) {
	for line, want := range map[string]string{
		`msgid "not all clear"`:             "all clear",
		`msgid "erased after\nconsumption"`: "erased after consumption",
		`msgid "Top rate"`:                  "Top rate",
		`msgstr "写未自愈"`:                     "未自愈",
		`msgid "a secure client library"`:   "",
		`msgid "see writes_stopped"`:        "",
		`msgid "the disk of n1 was erased"`: "",
	} {
		word, _ := findRetired(line)
		require.Equal(t, want, word, line)
	}
}

// findRetired returns a retired word of a line, and what to write instead; "" if it has none.
func findRetired(line string) (word, instead string) {
	line = strings.ReplaceAll(line, `\n`, " ")
	for _, r := range retired {
		if word := r.pattern.FindString(line); word != "" {
			return word, r.instead
		}
	}
	return "", ""
}

// deciding are the folders whose code explains or judges a run.
var deciding = []string{"cmd/internal/audit", "internal/advice", "internal/auditrecord", "internal/checker", "internal/explain", "models", "runner"}

// typography, with a reason, in the comment of a function lets it cut a text in order to print it.
const typography = "//mqsim:typography "

// searching begin the names of the functions of packages strings and regexp that look into a text.
var searching = []string{
	"Contains", "Count", "Cut", "EqualFold", "Fields", "Find", "HasPrefix", "HasSuffix", "Index", "LastIndex", "Match", "Replace", "Split",
	"TrimLeft", "TrimPrefix", "TrimRight", "TrimSuffix",
}

// Rewording or translating a message must not change a decision.
func TestNoDecisionByWording(t *testing.T) {
	fset := token.NewFileSet()
	for _, dir := range deciding {
		for _, folder := range folders(t, repo.Path(dir)) {
			names, err := filepath.Glob(filepath.Join(folder, "*.go"))
			require.NoError(t, err)
			for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
				f, err := parser.ParseFile(fset, name, nil, parser.ParseComments)
				require.NoError(t, err)
				for _, pos := range readsOfWording(f) {
					t.Errorf("%s: searches or cuts a text for users; decide on a value instead", fset.Position(pos))
				}
			}
		}
	}
}

func TestReadsOfWording(t *testing.T) {
	for code, want := range map[string]int{
		`func f() { _ = strings.Contains(r.Text.En, "loss") }`:     1,
		`func f() { _ = host.FindString(strings.ToLower(t.Zh)) }`:  1,
		`func f() { s := t.In("en"); _ = strings.Fields(s) }`:      1,
		`func f() { _ = t.En[:3] }`:                                1,
		`func f() { _ = t.En == "no leader" }`:                     1,
		`func f() { switch t.En { case "no leader": } }`:           1,
		`func f() { _ = a.En == b.En || t.En == ""; print(t.Zh) }`: 0,
		`func f() { _ = slices.Contains(seen, t.En) }`:             0,
		typography + "capitals\nfunc f() { _ = t.En[:1] }":         0,
	} {
		f, err := parser.ParseFile(token.NewFileSet(), "", "package p\n"+code, parser.ParseComments)
		require.NoError(t, err)
		require.Len(t, readsOfWording(f), want, code)
	}
}

// readsOfWording returns where a file searches or cuts a language of an i18n.Text, or compares it with a literal. It
// follows local variables, but no calls.
func readsOfWording(f *ast.File) (found []token.Pos) {
	excuses := func(c *ast.Comment) bool { return strings.HasPrefix(c.Text, typography) }
	for _, decl := range f.Decls {
		if fn, ok := decl.(*ast.FuncDecl); ok && fn.Doc != nil && slices.ContainsFunc(fn.Doc.List, excuses) {
			continue
		}
		w := wording{}
		for n := range ast.Preorder(decl) {
			if w.isReadBy(n) {
				found = append(found, n.Pos())
			}
			w.follow(n)
		}
	}
	return found
}

// wording has the names of the variables that hold a language of a text.
type wording map[string]bool

func (w wording) follow(n ast.Node) {
	if a, ok := n.(*ast.AssignStmt); ok && len(a.Lhs) == len(a.Rhs) {
		for i, left := range a.Lhs {
			if id, ok := left.(*ast.Ident); ok && w.in(a.Rhs[i]) {
				w[id.Name] = true
			}
		}
	}
}

// in reports whether an expression has the words of a text.
func (w wording) in(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.Ident:
		return w[e.Name]
	case *ast.SelectorExpr:
		return e.Sel.Name == "En" || e.Sel.Name == "Zh"
	case *ast.BinaryExpr:
		return e.Op == token.ADD && (w.in(e.X) || w.in(e.Y))
	case *ast.CallExpr:
		owner, name := callee(e)
		return (name == "In" && len(e.Args) == 1) || (owner == "strings" && slices.ContainsFunc(e.Args, w.in))
	}
	return false
}

func (w wording) isReadBy(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		owner, name := callee(n)
		searches := slices.ContainsFunc(searching, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
		return searches && owner != "slices" && slices.ContainsFunc(n.Args, w.in)
	case *ast.SliceExpr:
		return w.in(n.X)
	case *ast.IndexExpr:
		return w.in(n.X)
	case *ast.RangeStmt:
		return w.in(n.X)
	case *ast.SwitchStmt:
		return w.in(n.Tag)
	case *ast.BinaryExpr:
		literal, ok := n.Y.(*ast.BasicLit)
		return ok && n.Op != token.ADD && literal.Kind == token.STRING && literal.Value != `""` && w.in(n.X)
	}
	return false
}

// callee returns the name of a called function or method, and that of its package or receiver.
func callee(call *ast.CallExpr) (owner, name string) {
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return "", ""
	}
	if id, ok := selector.X.(*ast.Ident); ok {
		owner = id.Name
	}
	return owner, selector.Sel.Name
}
