package shell

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/sed"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file evaluates the conditions of shell code: test, [ and [[.

// test evaluates the arguments of test or [.
func (sh *Shell) test(args []string) source.Status {
	if i := slices.Index(args, "-o"); i > 0 {
		return source.Either(sh.test(args[:i]), sh.test(args[i+1:]))
	}
	if i := slices.Index(args, "-a"); i > 0 {
		return source.Both(sh.test(args[:i]), sh.test(args[i+1:]))
	}
	switch {
	case len(args) == 0:
		return source.Fails
	case args[0] == "!":
		return sh.test(args[1:]).Not()
	case len(args) == 1:
		return sh.unaryTest("-n", args[0])
	case len(args) == 2 && (args[0] == "=" || args[0] == "==" || args[0] == "!="): // an empty variable without quotation marks
		return source.Fails
	case len(args) == 2:
		return sh.unaryTest(args[0], args[1])
	case len(args) == 3:
		return sh.compare(args[0], args[1], args[2])
	case strings.Contains(strings.Join(args, ""), source.Opaque):
		return source.Unsure
	}
	return sh.unsupported("test")
}

func (sh *Shell) unaryTest(operator, operand string) source.Status {
	switch {
	case operator == "-z":
		return sh.unaryTest("-n", operand).Not()
	case operator == "-n" && (operand == "" || strings.Trim(operand, source.Opaque) != ""):
		return source.StatusOf(operand != "")
	case operator == "-v":
		return source.StatusOf(sh.Get(operand).IsSet())
	case slices.Contains([]string{"-e", "-f", "-r", "-s"}, operator):
		if d := sh.system().Find(operand); d != nil {
			empty := d.Base == "" && len(d.Lines) == 0
			return source.StatusOf(!sh.Trace.Removed[sh.Absolute(operand)] && (operator != "-s" || !empty))
		}
		sh.Trace.testedFiles = append(sh.Trace.testedFiles, sh.Absolute(operand))
		if sh.system().Listed(sh.Absolute(operand)) {
			return source.Fails
		}
	}
	return source.Unsure
}

func (sh *Shell) compare(a, operator, b string) source.Status {
	if strings.Contains(a+b, source.Opaque) {
		return source.Unsure
	}
	if operator == "=" || operator == "==" || operator == "!=" {
		return source.StatusOf(a == b == (operator != "!="))
	}
	x, errX := strconv.Atoi(a)
	y, errY := strconv.Atoi(b)
	holds, known := map[string][3]bool{"-eq": {1: true}, "-ne": {true, false, true}, "-lt": {true}, "-le": {true, true},
		"-gt": {2: true}, "-ge": {false, true, true}}[operator]
	if !known && operator != "-nt" && operator != "-ot" {
		return sh.unsupported("test")
	}
	if errX != nil || errY != nil {
		return source.Unsure
	}
	return source.StatusOf(holds[cmp.Compare(x, y)+1])
}

// testExpression evaluates the expression of [[.
func (sh *Shell) testExpression(expression syntax.TestExpr) source.Status {
	return source.Either(sh.testChain(expression, false))
}

// testChain returns the status of an expression up to its first ||, and that of the rest. negated applies to its first
// operand. The parser nests !, && and || to the right, whereas Bash binds them in that order.
func (sh *Shell) testChain(expression syntax.TestExpr, negated bool) (first, rest source.Status) {
	if e, ok := expression.(*syntax.UnaryTest); ok && e.Op == syntax.TsNot {
		return sh.testChain(e.X, !negated)
	}
	if e, ok := expression.(*syntax.BinaryTest); ok && (e.Op == syntax.AndTest || e.Op == syntax.OrTest) {
		left := source.Either(sh.testChain(e.X, negated))
		first, rest = sh.testChain(e.Y, false)
		if e.Op == syntax.OrTest {
			return left, source.Either(first, rest)
		}
		return source.Both(left, first), rest
	}
	if negated {
		return sh.testOperand(expression).Not(), source.Fails
	}
	return sh.testOperand(expression), source.Fails
}

func (sh *Shell) testOperand(expression syntax.TestExpr) source.Status {
	switch e := expression.(type) {
	case *syntax.Word:
		return sh.unaryTest("-n", sh.literal(e))
	case *syntax.ParenTest:
		return sh.testExpression(e.X)
	case *syntax.UnaryTest:
		if operand, ok := e.X.(*syntax.Word); ok {
			return sh.unaryTest(e.Op.String(), sh.literal(operand))
		}
	case *syntax.BinaryTest:
		x, okX := e.X.(*syntax.Word)
		y, okY := e.Y.(*syntax.Word)
		if okX && okY {
			return sh.binaryTest(sh.literal(x), e.Op.String(), y)
		}
	}
	return source.Unsure
}

func (sh *Shell) binaryTest(a, operator string, right *syntax.Word) source.Status {
	b := sh.literal(right)
	switch {
	case strings.Contains(a+b, source.Opaque):
		if operator == "=~" {
			sh.vars["BASH_REMATCH"] = variable{Variable: expand.Variable{Set: true, Kind: expand.Indexed, Str: source.Opaque,
				List: slices.Repeat([]string{source.Opaque}, 10)}}
		}
		return source.Unsure
	case operator == "=~":
		re := sh.regexp(right)
		if re == nil {
			return sh.unsupported("test")
		}
		groups := re.FindStringSubmatch(a)
		sh.vars["BASH_REMATCH"] = variable{Variable: expand.Variable{Set: true, Kind: expand.Indexed, List: groups}}
		return source.StatusOf(groups != nil)
	case operator == "!=":
		return sh.matches(right, a).Not()
	case operator == "=" || operator == "==":
		return sh.matches(right, a)
	case operator == "<" || operator == ">": // the order depends on the locale
		return sh.unsupported("test")
	}
	return sh.compare(sh.converted("i", a), operator, sh.converted("i", b))
}

// regexp compiles the right side of =~, whose quoted parts stand for themselves. It returns nil if that is not supported.
func (sh *Shell) regexp(w *syntax.Word) *regexp.Regexp {
	var b strings.Builder
	for _, part := range w.Parts {
		switch text := sh.literal(&syntax.Word{Parts: []syntax.WordPart{part}}); part := part.(type) {
		case *syntax.Lit:
			b.WriteString(part.Value)
		case *syntax.SglQuoted, *syntax.DblQuoted:
			b.WriteString(regexp.QuoteMeta(text))
		default:
			b.WriteString(text)
		}
	}
	return sed.Regexp(b.String(), true, false)
}

// matches compares a text with a pattern of case or [[.
func (sh *Shell) matches(pattern *syntax.Word, text string) source.Status {
	for _, part := range pattern.Parts {
		if _, extended := part.(*syntax.ExtGlob); extended {
			return sh.unsupported("")
		}
	}
	return source.StatusOf(source.MatchesGlob(sh.expanded(expand.Pattern, pattern), text))
}
