package jinja

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file binds arguments to parameters, and has the methods and functions.

// arguments are those of a call, a filter or a test.
type arguments struct {
	list  []value
	named value
}

// bind returns the argument of each parameter, or nil for one that is left out. parameters are names between blanks, and
// ? marks an optional one. ok is false if an argument is missing or has no parameter, so that none is ever ignored.
func (a arguments) bind(parameters string) (bound []value, ok bool) {
	used := 0
	for i, parameter := range strings.Fields(parameters) {
		name, optional := strings.CutSuffix(parameter, "?")
		v := a.named.Peek(name)
		if i < len(a.list) {
			v = a.list[i]
		}
		bound = append(bound, v)
		if v != nil {
			used++
		} else if !optional {
			return nil, false
		}
	}
	return bound, used == len(a.list)+len(a.named.Pairs())
}

// rest returns the arguments without the first.
func (a arguments) rest() arguments { return arguments{a.list[1:], a.named} }

// builtin is a filter, a test or a method. Its parameters are the supported ones of the original, in their order.
type builtin struct {
	parameters string
	needs      knowledge
	run        func(e *expression, v value, args []value) value
}

// knowledge is how much of its operands a builtin needs to know.
type knowledge int

const (
	whole   knowledge = iota
	part              // strings may have unknown parts
	nothing           // the value may also be unknown or undefined
)

// call runs a builtin. The zero builtin is one that is not supported.
func (e *expression) call(b builtin, v value, args arguments) value {
	bound, ok := args.bind(b.parameters)
	switch {
	case b.needs != nothing && isOpaque(v):
		return Unknown()
	case b.run == nil || !ok:
		return unsupported
	case b.needs == whole && (isUnknown(v) || slices.ContainsFunc(bound, isUnknown)):
		return Unknown()
	}
	return b.run(e, v, bound)
}

var stringMethods = map[string]builtin{
	"lower":      textFilters["lower"],
	"upper":      textFilters["upper"],
	"strip":      textFilters["trim"],
	"replace":    textFilters["replace"],
	"split":      textFilters["split"],
	"startswith": withString(func(text, prefix string) value { return boolean(strings.HasPrefix(text, prefix)) }),
	"endswith":   withString(func(text, suffix string) value { return boolean(strings.HasSuffix(text, suffix)) }),
	"find": withString(func(text, sub string) value {
		if before, _, found := strings.Cut(text, sub); found {
			return NumberOf(utf8.RuneCountInString(before))
		}
		return NumberOf(-1)
	}),
}

// withString returns a builtin of two strings.
func withString(run func(text, argument string) value) builtin {
	return builtin{"value", whole, func(_ *expression, v value, args []value) value {
		if !isString(v) || !isString(args[0]) {
			return unsupported
		}
		return run(v.Text, args[0].Text)
	}}
}

var collectionMethods = map[string]builtin{
	"items":     mappingFilters["items"],
	"iteritems": mappingFilters["items"],
	"values":    entries(func(k source.Key) value { return k.Value }),
	"keys":      {"", whole, func(e *expression, v value, _ []value) value { return e.iterable(v) }},
	"get": {"key default?", part, func(e *expression, v value, args []value) value {
		return cmp.Or(e.Member(v, args[0].Text), args[1], none())
	}},
	"index": {"value", whole, func(e *expression, v value, args []value) value {
		for i, element := range v.List {
			if same := e.equal(element, args[0]); same != source.Fails {
				return choose(same, NumberOf(i), nil)
			}
		}
		return unsupported
	}},
}

func (e *expression) method(name string, v value, args arguments) value {
	switch {
	case isOpaque(v):
		return Unknown()
	case name == "format" && isString(v):
		return braceFormat(v.Text, args)
	case name == "join" && len(args.list) == 1:
		return e.filter(name, args.list[0], arguments{[]value{v}, args.named})
	case name != "get" && isString(v):
		return e.call(stringMethods[name], v, args)
	case collectionMethods[name].run != nil || v.Kind == source.Scalar:
		return e.call(collectionMethods[name], v, args)
	}
	result := e.checked(name, e.changed(name, v, args)) // any other method may change its value
	e.effects = append(e.effects, effect{target: v, result: result})
	if isOpaque(result) {
		return result
	}
	return none()
}

// changed returns what a method makes of a list or a mapping.
func (e *expression) changed(method string, v value, args arguments) value {
	bound, ok := args.bind("value")
	if !ok {
		return unsupported
	}
	switch more := e.Resolved(bound[0]); { // a copy, so that no value contains itself
	case method == "append" && v.Kind == source.List:
		return ListOf(append(slices.Clip(v.List), more))
	case method == "extend" || isOpaque(more):
		return operate(v, "+", more)
	case method == "update" && v.Kind == source.Mapping && more.Kind == source.Mapping:
		return source.Replaced(v, more)
	}
	return unsupported
}

func (e *expression) function(name string, args arguments) value {
	switch name {
	case "namespace", "dict":
		if len(args.list) == 0 {
			return args.named
		}
	case "range":
		return e.call(builtin{"start stop? step?", whole, numbers}, none(), args)
	case "lookup":
		return e.lookup(args)
	case "query", "q":
		v := e.lookup(args)
		if isOpaque(v) {
			return v
		}
		return ListOf([]value{v})
	case "now":
		return Unknown()
	}
	return unsupported
}

// numbers is range.
func numbers(_ *expression, _ value, args []value) value {
	from, to, step := args[0].Num(0), args[1].Num(0), args[2].Num(1)
	if args[1] == nil {
		from, to = 0, from
	}
	if step == 0 || slices.ContainsFunc(args, func(v value) bool { return v != nil && v.Tag != NumberTag }) {
		return unsupported
	}
	var out []value
	for i := from; cmp.Compare(to, i) == cmp.Compare(step, 0) && len(out) <= source.MaxElements; i += step {
		out = append(out, NumberOf(i))
	}
	return ListOf(out)
}

// lookup reads a variable or a file of the project. The other plugins ask the machine on which the playbook runs.
func (e *expression) lookup(args arguments) value {
	plugin := strings.TrimPrefix(cmp.Or(args.list...).Str(), "ansible.builtin.")
	bound, ok := args.bind("plugin name default?")
	switch {
	case plugin == "env":
		return &source.Tree{Text: source.Opaque, Tag: envTag}
	case plugin != "vars" && plugin != "template" && plugin != "file":
		return Unknown()
	case !ok || len(args.list) != 2:
		return unsupported
	case plugin == "vars" && !isUnknown(bound[1]):
		return cmp.Or(e.env.Variable(e.State, bound[1].Text), bound[2])
	}
	f, found := e.env.File(bound[1].Text)
	if !found {
		return Unknown()
	}
	text := strings.TrimRight(f.Text, " \t\n")
	if plugin == "template" {
		text = e.Render(f.Text, f.At).Content()
	}
	return &source.Tree{Text: text, Tag: stringTag, At: f.At, From: f.At}
}
