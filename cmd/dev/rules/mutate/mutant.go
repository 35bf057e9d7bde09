package main

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
)

// A mutant is one small change of one expression.
type mutant struct {
	key string // "function: expression: change"; it does not depend on the line
	pos token.Position

	// The expression between from and to becomes helper(number, expression, extra), where the helpers are those of switch.go.txt.
	from, to      token.Pos
	helper, extra string
	call          bool // the expression is a call, whose closing parenthesis the helper takes over
	// The text between cutFrom and cutTo, an operator or the name of a function, is replaced by paste.
	cutFrom, cutTo token.Pos
	paste          string
}

// id abbreviates the key.
func (m *mutant) id() string {
	sum := sha256.Sum256([]byte(m.key))
	return hex.EncodeToString(sum[:4])
}

// exempt matches the conditions that are not mutated: an error that is passed on, the switch of a deliberate defect, and
// whether a run is traced.
var exempt = regexp.MustCompile(`^err != nil$|^!?[\w.]*(\.[bB]roken\.\w+|\.Watching\(\))$`)

// reporting matches the methods by which an engine tells reports and traces what happened.
var reporting = regexp.MustCompile(`\.(Emit|Learnt|Note|NoteIn|Notice|Paused|Probe|Waited)$`)

// boundaries are the ordered comparisons, each with the one that differs from it for equal operands.
var boundaries = map[token.Token]struct{ helper, becomes string }{
	token.LSS: {"mutantLess", "<="}, token.LEQ: {"mutantLessEqual", "<"},
	token.GTR: {"mutantGreater", ">="}, token.GEQ: {"mutantGreaterEqual", ">"},
}

var extremes = map[string]struct{ helper, becomes string }{
	"min": {"mutantMin", "max"}, "max": {"mutantMax", "min"},
	"slices.MinFunc": {"mutantMinFunc", "MaxFunc"}, "slices.MaxFunc": {"mutantMaxFunc", "MinFunc"},
}

// finder collects the mutants of one function, outer expressions before inner ones.
type finder struct {
	fset     *token.FileSet
	info     *types.Info
	function string
	tested   map[ast.Expr]bool // conditions that their statement or operator has mutated already
	seen     map[string]int
	found    []*mutant
}

func functionName(fn *ast.FuncDecl) string {
	if fn.Recv == nil {
		return fn.Name.Name
	}
	receiver := fn.Recv.List[0].Type
	if pointer, ok := receiver.(*ast.StarExpr); ok {
		receiver = pointer.X
	}
	return types.ExprString(receiver) + "." + fn.Name.Name
}

func mutantsOf(fset *token.FileSet, info *types.Info, fn *ast.FuncDecl) []*mutant {
	f := &finder{fset: fset, info: info, function: functionName(fn), tested: map[ast.Expr]bool{}, seen: map[string]int{}}
	ast.Inspect(fn, f.visit)
	return f.found
}

func (f *finder) visit(n ast.Node) bool {
	if e, ok := n.(ast.Expr); ok && f.constant(e) {
		return false
	}
	switch n := n.(type) {
	case *ast.IfStmt:
		if onlyReports(n) {
			return false
		}
		if isGuard(n) {
			f.condition(n.Cond, "never", "mutantValue", "false")
		} else {
			f.negate(n.Cond)
		}
	case *ast.ForStmt:
		f.tested[ast.Unparen(n.Cond)] = true // any test notices a loop that does not run
	case *ast.SwitchStmt:
		f.cases(n)
	case *ast.BinaryExpr:
		f.binary(n)
	case *ast.IndexExpr:
		f.index(n)
	case *ast.CallExpr:
		f.extreme(n)
	}
	return true
}

// isGuard reports whether s leaves the function or the loop's body early. Every test notices a negated guard, so guards are removed instead.
func isGuard(s *ast.IfStmt) bool {
	if s.Else != nil || len(s.Body.List) == 0 {
		return false
	}
	switch s.Body.List[len(s.Body.List)-1].(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		return true
	}
	return false
}

// onlyReports reports whether s decides nothing but what is reported.
func onlyReports(s *ast.IfStmt) bool {
	for _, statement := range s.Body.List {
		e, ok := statement.(*ast.ExprStmt)
		if !ok {
			return false
		}
		if call, ok := e.X.(*ast.CallExpr); !ok || !reporting.MatchString(types.ExprString(call.Fun)) {
			return false
		}
	}
	return s.Init == nil && s.Else == nil && len(s.Body.List) > 0
}

func (f *finder) cases(s *ast.SwitchStmt) {
	if s.Tag != nil {
		return
	}
	for _, clause := range s.Body.List {
		for _, e := range clause.(*ast.CaseClause).List {
			f.condition(e, "never", "mutantValue", "false")
		}
	}
}

func (f *finder) negate(e ast.Expr) { f.condition(e, "negated", "mutantNot", "") }

func (f *finder) condition(e ast.Expr, change, helper, extra string) {
	e = ast.Unparen(e)
	if !f.tested[e] && !f.constant(e) && !exempt.MatchString(types.ExprString(e)) {
		f.add(e, change, &mutant{helper: helper, extra: extra})
	}
	f.tested[e] = true
}

func (f *finder) binary(e *ast.BinaryExpr) {
	switch e.Op {
	case token.LAND, token.LOR:
		f.negate(e)
		f.operand(e, e.X)
		f.operand(e, e.Y)
	case token.EQL, token.NEQ:
		f.negate(e)
	case token.LSS, token.LEQ, token.GTR, token.GEQ:
		f.negate(e)
		b := boundaries[e.Op]
		f.add(e, b.becomes, &mutant{helper: b.helper, cutFrom: e.OpPos, cutTo: e.OpPos + token.Pos(len(e.Op.String())), paste: ","})
	case token.ADD, token.SUB:
		if one, ok := e.Y.(*ast.BasicLit); ok && one.Value == "1" && f.integer(e) {
			f.add(e, "without 1", &mutant{helper: "mutantAdd", extra: map[token.Token]string{token.ADD: "-1", token.SUB: "1"}[e.Op]})
		}
	}
}

// operand drops one operand of a chain of && or ||, by giving it the value that does not decide.
func (f *finder) operand(chain *ast.BinaryExpr, e ast.Expr) {
	if link, ok := e.(*ast.BinaryExpr); ok && link.Op == chain.Op {
		f.tested[link] = true
		return
	}
	f.condition(e, "dropped", "mutantValue", fmt.Sprint(chain.Op == token.LAND))
}

// index picks another element of a slice or array, where the index is a number or is computed.
func (f *finder) index(e *ast.IndexExpr) {
	switch f.info.TypeOf(e.X).Underlying().(type) {
	case *types.Slice, *types.Array:
	default:
		return
	}
	switch i := e.Index.(type) {
	case *ast.BasicLit:
		f.addAt(e, i, "next element", &mutant{helper: "mutantAdd", extra: "1"})
	case *ast.BinaryExpr:
		f.addAt(e, i, "first element", &mutant{helper: "mutantValue", extra: "0"})
		if (i.Op == token.ADD || i.Op == token.SUB) && !f.constant(i.Y) {
			f.addAt(e, i.Y, "1 for "+types.ExprString(i.Y), &mutant{helper: "mutantValue", extra: "1"})
		}
	}
}

// extreme swaps a minimum and a maximum.
func (f *finder) extreme(e *ast.CallExpr) {
	name := types.ExprString(e.Fun)
	x, ok := extremes[name]
	if !ok {
		return
	}
	m := &mutant{helper: x.helper, call: true, cutFrom: e.Pos(), cutTo: e.Lparen + 1}
	if _, imported := e.Fun.(*ast.SelectorExpr); imported {
		m.paste = name + "," // keeps the import in use
	}
	f.add(e, x.becomes, m)
}

func (f *finder) constant(e ast.Expr) bool { return f.info.Types[e].Value != nil }

func (f *finder) integer(e ast.Expr) bool {
	basic, ok := f.info.TypeOf(e).Underlying().(*types.Basic)
	return ok && basic.Info()&types.IsInteger != 0
}

func (f *finder) add(e ast.Expr, change string, m *mutant) { f.addAt(e, e, change, m) }

// addAt adds a mutant that is named after one expression and changes a part of it.
func (f *finder) addAt(named, part ast.Expr, change string, m *mutant) {
	m.key = fmt.Sprintf("%s: %s: %s", f.function, types.ExprString(named), change)
	f.seen[m.key]++
	if n := f.seen[m.key]; n > 1 {
		m.key += fmt.Sprintf(" (%d)", n)
	}
	m.pos, m.from, m.to = f.fset.Position(named.Pos()), part.Pos(), part.End()
	f.found = append(f.found, m)
}
