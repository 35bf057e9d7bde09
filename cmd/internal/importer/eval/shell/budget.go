package shell

import (
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file applies the budget to the expansions of the shell.

// expansion is the environment of one expansion. It counts the values that the expansion uses.
type expansion struct {
	*Shell
	size int64
}

// Get implements expand.Environ. Beyond the budget, variables are not set.
func (e *expansion) Get(name string) expand.Variable {
	v := e.Shell.Get(name)
	if !e.takes(variableSize(v)) {
		return expand.Variable{}
	}
	return v
}

// takes counts a value, and reports whether the budget allows it.
func (e *expansion) takes(size int64) bool {
	e.size += size
	return e.budget.Allows(e.At, e.size)
}

func variableSize(v expand.Variable) int64 {
	size := source.Length(v.Str)
	for _, element := range v.List {
		size += source.Length(element) + 1
	}
	for name, element := range v.Map {
		size += source.Length(name) + source.Length(element)
	}
	return size
}

// mayExpand reports whether the budget allows the replacements in a word. ${a//b/c} multiplies the sizes of a and c inside
// the library, so the result is estimated beforehand.
func (sh *Shell) mayExpand(w *syntax.Word) bool { return sh.budget.Allows(sh.At, sh.estimate(w)) }

// estimate returns the approximate size of an expanded word. The output of a command counts as a small value.
func (sh *Shell) estimate(w *syntax.Word) (size int64) {
	if w == nil {
		return 0
	}
	syntax.Walk(w, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.Lit:
			size += source.Length(n.Value)
		case *syntax.SglQuoted:
			size += source.Length(n.Value)
		case *syntax.CmdSubst:
			size += source.SmallValue
			return false
		case *syntax.ParamExp:
			size += sh.estimateParameter(n)
			return n.Repl == nil
		}
		return size <= source.MaxValueSize
	})
	return size
}

func (sh *Shell) estimateParameter(p *syntax.ParamExp) int64 {
	if p.Param == nil {
		return 0
	}
	v := sh.vars[p.Param.Value].Variable
	if !syntax.ValidName(p.Param.Value) { // $1 or $@
		v.List = sh.Args
	}
	size := min(variableSize(v), source.MaxValueSize)
	if p.Repl == nil {
		return size
	}
	matches := 1 + len(v.List) + len(v.Map)
	if p.Repl.All && p.Repl.Orig != nil {
		matches = int(size)
		if pattern := p.Repl.Orig.Lit(); v.Str != "" && !strings.ContainsAny(pattern, "*?[") {
			matches = strings.Count(v.Str, strings.ReplaceAll(pattern, `\`, ""))
		}
	}
	return size + sh.estimate(p.Repl.Orig) + source.Times(max(matches, 1), sh.estimate(p.Repl.With))
}
