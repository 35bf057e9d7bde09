package lint

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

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
