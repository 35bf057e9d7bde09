// Package jinja evaluates the templates of Ansible. Libraries fail on a value that only the running playbook knows, and do not
// say from which line of a template a line of the result comes; here such a value is unknown, and each line keeps its place.
// A filter, test, argument or statement that is not supported gives an unknown value and a warning.
package jinja

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Limits of the evaluation, and what counts towards them.
const (
	MaxDepth     = 60
	StepsPerPass = 80 // of a loop in a template
	bytesPerStep = 8  // of a template's text or expression
)

// Environment is the playbook in which templates are evaluated. A value that is nil is undefined.
type Environment interface {
	// Variable returns the evaluated value of a variable.
	Variable(state State, name string) *source.Tree
	// HostVariable is Variable for another host.
	HostVariable(state State, host, name string) *source.Tree
	// Group returns the names of a group's hosts.
	Group(name string) *source.Tree
	// MayEqual says that a text is a made-up name, whose real one can be the other text.
	MayEqual(text, other string) bool
	// File finds a template or another file of the project.
	File(name string) (source.File, bool)
	// Check can warn of an expression that is about to be evaluated.
	Check(state State, expression string, at source.Place)
	// Exhausted counts steps, and reports whether there were too many.
	Exhausted(steps int) bool
}

// State is what an evaluation passes on to that of the variables which it uses.
type State struct {
	Locals       *source.Tree // the variables of loops and templates; already evaluated
	Depth        int          // see MaxDepth
	UnsureBranch bool         // the template is in a branch whose condition is not known
	evaluating   source.Place // of the template or expression
}

// Evaluator evaluates templates and expressions.
type Evaluator struct {
	State
	env    Environment
	budget *source.Budget
	log    *source.Log
}

// New returns an evaluator that goes on from a state.
func New(env Environment, state State, budget *source.Budget, log *source.Log) Evaluator {
	return Evaluator{state, env, budget, log}
}

// Template renders a template of the project. It returns nil if there is none of that name.
func (s Evaluator) Template(name string) *source.Document {
	if f, ok := s.env.File(name); ok {
		return s.Render(f.Text, f.At)
	}
	return nil
}

// Apply applies a filter to the list or the mapping of a task's loop.
func (s Evaluator) Apply(filter string, v *source.Tree, args ...*source.Tree) *source.Tree {
	e := s.expression("")
	e.evaluating = v.Place()
	if v == nil || v.Kind == source.Scalar || slices.Contains(args, nil) {
		return Unknown()
	}
	if v.Kind == source.Null {
		return ListOf(nil)
	}
	return e.finish(e.checked(filter, e.filter(filter, v, arguments{list: args})))
}

// Condition evaluates the value of when:, which is an expression without braces.
func (s Evaluator) Condition(c *source.Tree) source.Status {
	s.evaluating = c.At
	return Bool(s.evaluate(ArgumentText(s.Resolved(c))))
}

// Budgeted returns a computed value, which is unknown if it exceeds the budget.
func (s Evaluator) Budgeted(t *source.Tree) *source.Tree {
	if t == nil {
		return nil
	}
	if !s.budget.Spend(s.evaluating, source.Length(t.Text)+source.Times(len(t.List), source.ElementSize)) {
		return Unknown()
	}

	if len(t.List) > source.MaxElements {
		s.overLimit(source.TooMany, source.MaxElements)
	}
	return t
}

// allows reports whether the budget has room for a number of texts of a size.
func (s Evaluator) allows(n, size int) bool {
	return s.budget.Allows(s.evaluating, source.Times(n, int64(size)))
}

// printed returns a value as a template writes it.
func (s Evaluator) printed(v value) string {
	if v != nil && v.Kind == source.Null {
		return ""
	}
	text := str(v)
	if len(text) > source.MaxLine {
		s.overLimit(source.ValueTooLong)
		return source.Opaque
	}
	return text
}

// notEvaluated warns of a construct that is not supported, or that fails on its operands.
func (s Evaluator) notEvaluated(construct string) {
	if !s.reported(false) {
		s.log.Unread("", s.evaluating, Name.FindString(construct),
			"this Jinja code could not be evaluated, so its result is not known; pass the file that Ansible renders")
	}
}

func (s Evaluator) overLimit(why i18n.Msg, args ...any) {
	if !s.reported(true) {
		s.log.OverLimit("", s.evaluating, why, args...)
	}
}

// reported says that the current place has its warning from another host or pass, or that the whole evaluation has ended with one.
func (s Evaluator) reported(overLimit bool) bool {
	return s.env.Exhausted(1) ||
		slices.ContainsFunc(s.log.Omissions, func(o source.Entry) bool { return o.At == s.evaluating && o.Unread && o.OverLimit == overLimit })
}
