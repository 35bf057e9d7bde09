// Package shell evaluates shell code without executing anything. Variables, conditions, loops and functions are evaluated,
// files exist only in memory, and programs are recorded as calls. The output of a program that is not evaluated is unknown.
package shell

import (
	"maps"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// maxDepth limits the nesting of scripts, functions and subshells.
const maxDepth = 30

// moreArguments, as the last argument of a script or a function, stands for any number of unknown ones.
const moreArguments = source.Opaque + source.Opaque

// function is a function with the script that defines it.
type function struct {
	body   *syntax.Stmt
	source *source.Document
}

// Shell is the state of one shell process. A subshell is a copy.
type Shell struct {
	bind        func(*Shell) System
	budget      *source.Budget
	Trace       *Trace
	vars        map[string]variable
	shadowed    map[string]variable // what the local variables of the current function hide
	funcs       map[string]function
	Args        []string
	location                     // the working directory
	previous    location         // for cd -
	pushed      []location       // by pushd
	source      *source.Document // the script that is being evaluated
	At          source.Place     // of the current command
	In, out     *source.Document
	last        source.Status
	Leaving     string // exit, return, break or continue
	loops       int    // the number of enclosing loops
	levels      int    // how many of them a break or a continue has yet to leave
	Doubt       int    // the number of enclosing conditions that could not be evaluated
	depth       int
	mayBreak    bool // a break was under such a condition
	mayHaveLeft bool // a return or an exit was under such a condition
	exportsAll  bool // set -a is on
	pipefail    bool // set -o pipefail is on
	tainted     bool // the current expansion used an opaque value
	Setup       bool // the code builds the image or runs in an init container
	Remote      bool // the code runs in another container
	background  bool // the script does not wait for the code

	into    []string     // see Call
	callers []invocation // the calls of the scripts that are being evaluated

	foreground **Call // the server for which the process waits; subshells share it unless they run in the background

	ByHand  bool // the code is a script that the user runs in its folder
	operand bool // the next command is the script of sh SCRIPT
}

func (sh *Shell) subshell() *Shell {
	sub := *sh
	sub.vars, sub.funcs, sub.shadowed = maps.Clone(sh.vars), maps.Clone(sh.funcs), maps.Clone(sh.shadowed)
	sub.depth++
	return &sub
}

// child returns the shell of a new process, which inherits only the exported variables.
func (sh *Shell) child() *Shell {
	sub := sh.subshell()
	maps.DeleteFunc(sub.vars, func(_ string, v variable) bool { return !v.Exported })
	sub.exportsAll, sub.pipefail, sub.shadowed = false, false, nil
	return sub
}

func (sh *Shell) placeOf(n syntax.Node) source.Place {
	return sh.source.Place(int(n.Pos().Line()), int(n.Pos().Col()))
}

// Parsable reports whether a script is small enough for the parser, which keeps every word and recurses at every bracket.
func Parsable(text string) bool {
	return source.Code.Allows(text) && strings.Count(text, "(")+strings.Count(text, "{") <= source.MaxSteps
}

// Script evaluates shell code.
func (sh *Shell) Script(sourceName *source.Document) source.Status {
	text := sourceName.Text()
	if sh.depth > maxDepth || !Parsable(text) {
		sh.NotRead("", source.TooLong)
		return source.Unsure
	}
	outer := sh.source
	sh.source = sourceName
	sh.depth++
	defer func() { sh.source, sh.depth = outer, sh.depth-1 }()
	for s, err := range syntax.NewParser().StmtsSeq(strings.NewReader(sh.continued(text))) {
		if err != nil {
			sh.At = sourceName.Start()
			sh.NotRead("", "the script is not valid shell syntax, so it was not read to its end")
			return source.Unsure
		}
		if sh.Leaving == "" {
			sh.statement(s)
		}
	}
	return sh.last
}

func (sh *Shell) statements(list []*syntax.Stmt) source.Status {
	for _, s := range list {
		if sh.Leaving == "" {
			sh.statement(s)
		}
	}
	return sh.last
}

// perhaps evaluates code that may or may not run. Its effects count, but it does not end the script. A variable that it
// changes is unknown afterwards; an exported one is so at once, because a server may start with it in either branch.
func (sh *Shell) perhaps(code func()) source.Status {
	before := maps.Clone(sh.vars)
	sh.Doubt++
	code()
	sh.forgetChanges(before)
	sh.mayBreak = sh.mayBreak || sh.Leaving == "break"
	sh.Doubt--
	sh.stay()
	return source.Unsure
}

// forgetChanges makes the variables unknown that had another value before, and reports whether there are any.
func (sh *Shell) forgetChanges(before map[string]variable) (changed bool) {
	for name, old := range before {
		if v := sh.vars[name]; v.Set && old.Str != "" && old.Str != v.Str {
			v.Variable = expand.Variable{Set: true, Kind: expand.String, Str: source.Opaque, Exported: v.Exported}
			sh.vars[name], changed = v, true
		}
	}
	return changed
}

// stay goes on after code that may have left a loop, a function or the script.
func (sh *Shell) stay() {
	if sh.Leaving != "" && sh.Leaving != "continue" {
		sh.Trace.unsureExits++
	}
	sh.mayHaveLeft, sh.Leaving = sh.mayHaveLeft || sh.Leaving != "", ""
}

// statement evaluates a command with its redirections.
func (sh *Shell) statement(s *syntax.Stmt) source.Status {
	at := sh.placeOf(s)
	sh.At = at
	if sh.Trace.steps == source.MaxSteps || sh.depth > maxDepth {
		sh.NotRead("", source.TooLong)
	}
	sh.Trace.steps++
	if sh.Trace.steps > source.MaxSteps || sh.depth > maxDepth || sh.budget.Exceeded {
		return source.Unsure
	}
	in, out := sh.In, sh.out
	target, appends := sh.redirect(s)
	process := sh
	if s.Background {
		waiting := *sh.foreground
		process = sh.subshell()
		process.foreground, process.background = &waiting, true
	}
	wasCut := sh.out.Cut
	sh.last = process.command(s.Cmd)
	sh.At = at
	if sh.out.Cut && !wasCut {
		sh.NotRead("", source.FileTooLong)
	}
	if target != "" {
		sh.system().WriteFile(target, sh.out, appends)
		if sh.out.Open && sh.out.Start() == at {
			sh.Trace.Unfinished = target
		}
	}
	switch s.Cmd.(type) {
	case *syntax.TestClause, *syntax.ArithmCmd:
		sh.Trace.exitCode = ""
	}
	if s.Negated {
		sh.last, sh.Trace.exitCode = sh.last.Not(), ""
	}
	sh.In, sh.out = in, out
	return sh.last
}

// redirect sets the input and the output of a statement, and returns the file that gets the output.
func (sh *Shell) redirect(s *syntax.Stmt) (target string, appends bool) {
	call, _ := s.Cmd.(*syntax.CallExpr)
	lasting := call != nil && len(call.Args) == 1 && call.Args[0].Lit() == "exec"
	for _, r := range s.Redirs {
		other := r.N != nil && r.N.Value != "0" && r.N.Value != "1"
		if (lasting || other) && source.IsConfig(sh.literal(r.Word)) {
			sh.unsupported("")
		}
		if other {
			continue
		}
		switch r.Op {
		case syntax.RdrOut, syntax.RdrClob, syntax.RdrAll:
			sh.out, target, appends = &source.Document{}, sh.literal(r.Word), false
		case syntax.AppOut, syntax.AppAll:
			sh.out, target, appends = &source.Document{}, sh.literal(r.Word), true
		case syntax.DplOut:
			sh.out = &source.Document{}
		case syntax.RdrIn:
			sh.In = sh.system().ReadFile(sh.literal(r.Word))
		case syntax.WordHdoc:
			sh.In = source.DocumentOf(sh.literal(r.Word), sh.At)
		default:
			if r.Hdoc != nil {
				sh.In = sh.hereDocument(r)
			}
		}
	}
	return target, appends
}

func (sh *Shell) command(command syntax.Command) source.Status {
	switch c := command.(type) {
	case nil:
	case *syntax.CallExpr:
		return sh.simpleCommand(c)
	case *syntax.DeclClause:
		sh.declaration(c)
	case *syntax.FuncDecl:
		if c.Name != nil {
			sh.funcs[c.Name.Value] = function{c.Body, sh.source}
		}
	case *syntax.Block:
		return sh.statements(c.Stmts)
	case *syntax.Subshell:
		return sh.subshell().statements(c.Stmts)
	case *syntax.BinaryCmd:
		return sh.list(c)
	case *syntax.IfClause:
		return sh.ifClause(c)
	case *syntax.CaseClause:
		return sh.caseClause(c)
	case *syntax.ForClause:
		sh.forClause(c)
	case *syntax.WhileClause:
		first := len(sh.Trace.Calls)
		if known := sh.loop(c.Do, true, func() source.Status { return sh.await(c) }); !known && counts(c) {
			sh.accountForLoop("while", sh.placeOf(c), first)
		}
	case *syntax.TestClause:
		return sh.testExpression(c.X)
	case *syntax.ArithmCmd:
		return sh.arithmetic(c.X)
	case *syntax.LetClause:
		for _, e := range c.Exprs {
			if quoted, ok := e.(*syntax.Word); ok {
				sh.Script(source.DocumentOf("(("+sh.literal(quoted)+"))", sh.At))
			} else {
				sh.arithmetic(e)
			}
		}
	default:
		sh.NotRead("", "this command was not read, and it can change the configuration")
	}
	return source.Succeeds
}

func (sh *Shell) simpleCommand(c *syntax.CallExpr) source.Status {
	at := sh.At
	words := sh.fields(c.Args)
	for _, a := range c.Assigns {
		if a.Name != nil && len(words) > 0 { // the value holds for this command alone
			defer func(old variable) { sh.vars[a.Name.Value] = old }(sh.vars[a.Name.Value])
		}
		sh.declare(a, len(words) > 0)
	}
	if Joined(words) != "return" && (len(words) > 0 || !substitutesCommand(c)) {
		sh.last, sh.Trace.exitCode = source.Succeeds, ""
	}
	sh.At = at
	if len(words) == 0 {
		return sh.last
	}
	return sh.run(words)
}

// substitutesCommand says that code contains $(...), whose status an assignment takes.
func substitutesCommand(code syntax.Node) (found bool) {
	syntax.Walk(code, func(n syntax.Node) bool {
		_, is := n.(*syntax.CmdSubst)
		found = found || is
		return !found
	})
	return found
}

func (sh *Shell) arithmetic(e syntax.ArithmExpr) source.Status {
	if e == nil {
		return source.Unsure
	}
	sh.tainted = false
	n, err := expand.Arithm(sh.config(), e)
	if err != nil || sh.tainted {
		return source.Unsure
	}
	return source.StatusOf(n != 0)
}
