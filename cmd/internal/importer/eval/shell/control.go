package shell

import (
	"maps"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file evaluates lists, conditions and loops.

// list evaluates a && b, a || b and a | b. A program whose status is not known is assumed to succeed before &&.
func (sh *Shell) list(c *syntax.BinaryCmd) source.Status {
	if c.Op == syntax.Pipe || c.Op == syntax.PipeAll {
		return sh.pipeline(c)
	}
	calls := len(sh.Trace.Calls)
	switch left := sh.statement(c.X); {
	case sh.Leaving != "" || left == source.StatusOf(c.Op == syntax.OrStmt):
		return left
	case left != source.Unsure:
		return sh.branch(c.X, c.Y)
	case c.Op == syntax.OrStmt:
		return sh.perhaps(func() { sh.statement(c.Y) })
	}
	waiting, tested, failures := *sh.foreground, calls == len(sh.Trace.Calls), len(sh.Trace.Failures)
	before := maps.Clone(sh.vars)
	right := sh.statement(c.Y)
	if testsVariable(c.X) {
		sh.forgetChanges(before)
	}
	if tested || right == source.Fails {
		sh.Trace.Failures = sh.Trace.Failures[:failures]
	}
	if tested || sh.Leaving != "" { // what follows is for the case that the left side fails
		*sh.foreground = waiting
	}
	sh.stay()
	if right == source.Fails {
		return source.Fails
	}
	return source.Unsure
}

func (sh *Shell) pipeline(c *syntax.BinaryCmd) source.Status {
	left, right := sh.subshell(), sh.subshell()
	left.out = &source.Document{}
	failed := left.statement(c.X) == source.Fails
	right.In = left.out
	return source.Both(right.statement(c.Y), source.StatusOf(!failed || !sh.pipefail))
}

// branch evaluates the commands that a condition has selected. If it tests a variable, what follows the branch is meant
// for servers with another value, so a start in the foreground is marked as selected.
func (sh *Shell) branch(condition *syntax.Stmt, body ...*syntax.Stmt) source.Status {
	waiting := *sh.foreground
	outcome := sh.statements(body)
	if *sh.foreground != waiting && testsVariable(condition) {
		start := **sh.foreground // a copy, because the rest of the branch waits in any case
		start.Selected = true
		*sh.foreground = &start
	}
	return outcome
}

func testsVariable(s *syntax.Stmt) (found bool) {
	_, isTest := s.Cmd.(*syntax.TestClause)
	if c, ok := s.Cmd.(*syntax.CallExpr); ok && len(c.Args) > 0 {
		isTest = c.Args[0].Lit() == "[" || c.Args[0].Lit() == "test"
	}
	syntax.Walk(s, func(n syntax.Node) bool {
		_, expands := n.(*syntax.ParamExp)
		found = found || expands
		return isTest
	})
	return found
}

func (sh *Shell) ifClause(c *syntax.IfClause) source.Status {
	if c == nil {
		return source.Succeeds
	}
	condition := source.Succeeds
	if len(c.Cond) > 0 {
		condition = sh.statements(c.Cond)
	}
	switch condition {
	case source.Succeeds:
		if len(c.Cond) == 1 && c.Else == nil {
			return sh.branch(c.Cond[0], c.Then...)
		}
		return sh.statements(c.Then)
	case source.Fails:
		return sh.ifClause(c.Else)
	}
	sh.perhaps(func() { sh.ifClause(c.Else) })
	return sh.perhaps(func() { sh.statements(c.Then) })
}

// caseClause evaluates case. After ;& the next branch runs too, and after ;;& the next patterns are tested.
func (sh *Shell) caseClause(c *syntax.CaseClause) source.Status {
	value, falls, outcome := sh.literal(c.Word), false, source.Succeeds
	for _, item := range c.Items {
		if strings.Contains(value, source.Opaque) {
			outcome = sh.perhaps(func() { sh.statements(item.Stmts) })
		} else if falls || slices.ContainsFunc(item.Patterns, func(p *syntax.Word) bool {
			return sh.matches(p, value) == source.Succeeds
		}) {
			sh.last = source.Succeeds
			outcome = sh.statements(item.Stmts)
			if item.Op == syntax.Break {
				break
			}
			falls = item.Op == syntax.Fallthrough
		}
	}
	return outcome
}

func (sh *Shell) forClause(c *syntax.ForClause) {
	switch loop := c.Loop.(type) {
	case *syntax.WordIter:
		var values []string
		for _, w := range sh.fields(loop.Items) {
			values = append(values, sh.system().MatchingFiles(w.Text)...)
		}
		if !loop.InPos.IsValid() {
			values = sh.Args
		}
		if slices.Contains(values, source.Opaque) || slices.Contains(values, moreArguments) {
			defer sh.accountForLoop("for", sh.placeOf(c), len(sh.Trace.Calls))
		}
		sh.loop(c.Do, false, func() source.Status {
			if len(values) == 0 {
				return source.Fails
			}
			sh.vars[loop.Name.Value] = variable{Variable: expand.Variable{Exported: sh.vars[loop.Name.Value].Exported}}
			sh.setText(loop.Name.Value, values[0])
			values = values[1:]
			return source.Succeeds
		})
	case *syntax.CStyleLoop:
		step, first := loop.Init, len(sh.Trace.Calls)
		known := sh.loop(c.Do, false, func() source.Status {
			sh.arithmetic(step)
			step = loop.Post
			return sh.arithmetic(loop.Cond)
		})
		if !known && loop.Cond != nil {
			sh.accountForLoop("for", sh.placeOf(c), first)
		}
	}
}

// counts says that a loop runs while a number is below a bound.
func counts(c *syntax.WhileClause) (found bool) {
	for _, condition := range c.Cond {
		syntax.Walk(condition, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.Lit:
				found = found || n.Value == "-lt" || n.Value == "-le"
			case *syntax.BinaryTest:
				found = found || n.Op == syntax.TsLss || n.Op == syntax.TsLeq
			case *syntax.BinaryArithm:
				found = found || n.Op == syntax.Lss || n.Op == syntax.Leq
			}
			return !found
		})
	}
	return found
}

// accountForLoop notes a loop over unknown values if one of its calls, which begin at first, starts a server.
func (sh *Shell) accountForLoop(keyword string, at source.Place, first int) {
	if slices.ContainsFunc(sh.Trace.Calls[first:], func(c *Call) bool {
		return Starts(c) || (c.ManagesContainers() && c.Has("run") && ServerLike.MatchString(Joined(c.Args)))
	}) {
		sh.At = at
		sh.NotRead(keyword, "the files do not show how many servers this loop starts; set the number with --nodes")
	}
}

// loop evaluates a body while a condition holds. If the condition is not known, the body is evaluated once.
// So it is if the loop retries something and may have ended with a break. It reports whether the condition was known.
// It gives up after source.MaxLoop rounds in which it gives the brokers' tools no new command.
func (sh *Shell) loop(body []*syntax.Stmt, retries bool, condition func() source.Status) bool {
	sh.loops++
	defer func(outer bool, failures int) { // a loop may give up only after programs whose status is not known
		sh.mayBreak, sh.Trace.Failures, sh.loops = outer, sh.Trace.Failures[:failures], sh.loops-1
	}(sh.mayBreak, len(sh.Trace.Failures))
	var previous []string
	var before map[string]variable
	exits := sh.Trace.unsureExits
	for idle := 0; ; idle++ {
		sh.mayBreak = false
		if idle == source.MaxLoop-1 {
			before = maps.Clone(sh.vars)
		}
		switch condition() {
		case source.Fails:
			return true
		case source.Unsure:
			sh.perhaps(func() { sh.statements(body) })
			return false
		}
		if idle == source.MaxLoop {
			sh.abandonLoop(before, sh.Trace.unsureExits > exits, retries)
			return true
		}
		first := len(sh.Trace.Calls)
		sh.statements(body)
		if commands := ToolCommands(sh.Trace.Calls[first:]); !slices.Equal(commands, previous) {
			previous, idle = commands, 0
		}
		leaving := sh.Leaving
		if leaving == "break" || leaving == "continue" {
			sh.levels--
			if sh.levels > 0 {
				return true
			}
			sh.Leaving = ""
		}
		if (leaving != "" && leaving != "continue") || (sh.mayBreak && retries) {
			return true
		}
	}
}

const tooManyRounds i18n.Msg = "the loop has too many rounds to be read to its end, so what it computes is not known; pass the generated file instead"

// abandonLoop makes unknown what the last round of a loop has changed. That needs no warning if the loop waits for something,
// and so may have ended long ago, or if it is a while loop that changes nothing, and so never ends.
func (sh *Shell) abandonLoop(before map[string]variable, waits, while bool) {
	sh.out.Write(source.Opaque+"\n", sh.At)
	if changed := sh.forgetChanges(before); !waits && (changed || !while) {
		sh.NotRead("", tooManyRounds)
	}
}

// await evaluates the condition of a while or until loop. It marks the calls in it, and notes a wait for a file that no
// other process can write.
func (sh *Shell) await(loop *syntax.WhileClause) source.Status {
	first, files := len(sh.Trace.Calls), len(sh.Trace.testedFiles)
	holds := sh.statements(loop.Cond)
	for _, c := range sh.Trace.Calls[first:] {
		c.Awaited = true
	}
	for _, file := range sh.Trace.testedFiles[files:] {
		alone := !sh.background && !sh.Remote && !sh.ByHand && !slices.ContainsFunc(sh.Trace.Calls, func(c *Call) bool { return c.Background || Starts(c) })
		if alone && !sh.system().Shared(file) {
			sh.NotRead(source.Revealed(path.Base(file)), "the script waits for this file, and nothing is known to write it; the wait is assumed to end")
		}
	}
	if loop.Until {
		return holds.Not()
	}
	return holds
}
