package jinja

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file has the filters of lists and mappings.

// listFilter applies a filter to a list that it may change.
func (e *expression) listFilter(name string, v value, args arguments) value {
	if isOpaque(v) {
		return v
	}
	switch name {
	case "map":
		return e.mapped(v, args)
	case "select", "reject":
		return e.selected(v, nil, args, name == "select")
	case "selectattr", "rejectattr":
		if len(args.list) > 0 {
			return e.selected(v, args.list[0], args.rest(), name == "selectattr")
		}
	}
	return e.call(listFilters[name], v, args)
}

var listFilters = map[string]builtin{
	"list":   {"", whole, unchanged},
	"length": {"", whole, length},
	"count":  {"", whole, length},
	"first":  {"", whole, func(e *expression, v value, _ []value) value { return e.Member(v, "0") }},
	"last":   {"", whole, func(e *expression, v value, _ []value) value { return e.Member(v, "-1") }},
	"join":   {"d? attribute?", part, join},
	"sort":   {"reverse? case_sensitive? attribute?", whole, sorted},
	"min":    extreme(false),
	"max":    extreme(true),
	"unique": {"case_sensitive?", whole, func(_ *expression, v value, args []value) value { return unique(v.List, isTrue(args[0])) }},
	"flatten": {"levels?", whole, func(e *expression, v value, args []value) value {
		return ListOf(e.flatten(nil, v, args[0].Num(MaxDepth)))
	}},
	"subelements": {"subelements skip_missing?", whole, subelements},
	"union":       withList(func(a, b []value) value { return unique(slices.Concat(a, b), true) }),
	"difference":  withList(func(a, b []value) value { return among(a, b, false) }),
	"intersect":   withList(func(a, b []value) value { return among(a, b, true) }),
	"product":     withList(product),
	"zip":         withList(zip),
}

func length(_ *expression, v value, _ []value) value { return NumberOf(len(v.List)) }

// withList returns a builtin of two lists.
func withList(run func(a, b []value) value) builtin {
	return builtin{"other", whole, func(e *expression, v value, args []value) value {
		other := e.iterable(args[0])
		if isOpaque(other) {
			return other
		}
		return run(v.List, other.List)
	}}
}

// attribute follows a path with dots, which may be nil.
func (e *expression) attribute(v, path value) value {
	for name := range strings.FieldsFuncSeq(path.Str(), func(r rune) bool { return r == '.' }) {
		v = e.Member(v, name)
	}
	return v
}

func (e *expression) mapped(v value, args arguments) value {
	bound, ok := args.bind("attribute default?")
	for i, element := range v.List {
		switch {
		case e.env.Exhausted(1):
			return Unknown()
		case len(args.list) > 0:
			element = e.filter(strings.TrimPrefix(args.list[0].Text, "ansible.builtin."), element, args.rest())
		case ok:
			element = cmp.Or(e.attribute(element, bound[0]), bound[1])
		default:
			element = unsupported
		}
		if element == unsupported {
			return element
		}
		v.List[i] = cmp.Or(e.Budgeted(element), Unknown())
	}
	return v
}

func (e *expression) selected(v, path value, args arguments, keep bool) value {
	var out []value
	for _, element := range v.List {
		holds := e.attribute(element, path)
		if len(args.list) > 0 {
			holds = e.test(args.list[0].Text, holds, args.rest())
		}
		if truth(holds) == source.Unsure {
			return cmp.Or(holds, Unknown())
		}
		if isTrue(holds) == keep {
			out = append(out, element)
		}
	}
	return ListOf(out)
}

func join(e *expression, v value, args []value) value {
	separator, size := str(cmp.Or(args[0], TextOf(""))), 0
	var texts []string
	for _, element := range v.List {
		text := str(e.attribute(element, args[1]))
		size += len(text) + len(separator)
		if !e.allows(1, size) {
			return Unknown()
		}
		texts = append(texts, text)
	}
	return TextOf(strings.Join(texts, separator))
}

func folded(v value, caseSensitive bool) value {
	if caseSensitive || !isString(v) {
		return v
	}
	return TextOf(strings.ToLower(v.Text))
}

// sorted is sort. Pairs are sorted by their first elements, if those differ.
func sorted(e *expression, v value, args []value) value {
	result := v
	slices.SortStableFunc(v.List, func(a, b value) int {
		a, b = e.attribute(a, args[2]), e.attribute(b, args[2])
		if isTrue(args[0]) {
			a, b = b, a
		}
		if a == nil || b == nil {
			result = unsupported
			return 0
		}
		sign, ok := order(folded(a, isTrue(args[1])), folded(b, isTrue(args[1])))
		if len(a.List) > 0 && len(b.List) > 0 {
			sign, ok = order(a.List[0], b.List[0])
			ok = ok && sign != 0
		}
		if isUnknown(a) || isUnknown(b) {
			result = Unknown()
		} else if !ok {
			result = unsupported
		}
		return sign
	})
	return result
}

func extreme(largest bool) builtin {
	return builtin{"case_sensitive? attribute?", whole, func(e *expression, v value, args []value) value {
		v = sorted(e, v, []value{boolean(largest), args[0], args[1]})
		if isOpaque(v) {
			return v
		}
		return e.Member(v, "0")
	}}
}

// unique drops repetitions. Unknown elements are taken to differ, as the addresses of hosts do.
func unique(list []value, caseSensitive bool) value {
	seen := map[string]bool{}
	return ListOf(slices.DeleteFunc(list, func(v value) bool {
		id := literal(folded(v, caseSensitive), true)
		again := seen[id]
		seen[id] = !strings.Contains(id, source.Opaque)
		return again
	}))
}

// among returns the elements of a that are in b, or those that are not.
func among(a, b []value, in bool) value {
	if slices.ContainsFunc(slices.Concat(a, b), isUnknown) {
		return Unknown()
	}
	ids := map[string]bool{}
	for _, v := range b {
		ids[literal(v, true)] = true
	}
	return unique(slices.DeleteFunc(a, func(v value) bool { return ids[literal(v, true)] != in }), true)
}

func (e *expression) flatten(out []value, v value, levels int) []value {
	for _, element := range v.List {
		switch {
		case len(out) > source.MaxElements || e.env.Exhausted(1):
			return out
		case element.Kind == source.List && levels > 0:
			out = e.flatten(out, element, levels-1)
		case element.Kind != source.Null:
			out = append(out, element)
		}
	}
	return out
}

func product(a, b []value) value {
	var out []value
	for i := range min(len(a)*len(b), source.MaxElements+1) {
		out = append(out, pair(a[i/len(b)], b[i%len(b)]))
	}
	return ListOf(out)
}

func zip(a, b []value) value {
	var out []value
	for i := range min(len(a), len(b)) {
		out = append(out, pair(a[i], b[i]))
	}
	return ListOf(out)
}

func subelements(e *expression, v value, args []value) value {
	var out []value
	for _, element := range v.List {
		if element.Kind != source.Mapping {
			return unsupported
		}
		if parts := e.attribute(element, args[0]); parts != nil && len(out) <= source.MaxElements {
			out = append(out, product([]value{element}, ElementsOf(parts)).List...)
		}
	}
	return ListOf(out)
}

var mappingFilters = map[string]builtin{
	"items":      entries(entry),
	"dict2items": entries(func(k source.Key) value { return source.Object(k.At, "key", keyOf(k), "value", k.Value) }),
	"dictsort": {"", whole, func(e *expression, v value, _ []value) value {
		return sorted(e, entries(entry).run(e, v, nil), []value{nil, nil, NumberOf(0)})
	}},
}

func entry(k source.Key) value { return pair(keyOf(k), k.Value) }

// entries returns a builtin that makes a list of a mapping.
func entries(element func(source.Key) value) builtin {
	return builtin{"", whole, func(_ *expression, v value, _ []value) value {
		if v.Kind != source.Mapping {
			return unsupported
		}
		out := sliceutil.Map(v.Keys, element)
		return ListOf(out)
	}}
}

func (e *expression) combine(v value, args arguments) value {
	options, ok := arguments{named: args.named}.bind("recursive?")
	out := source.Object(v.At)
	for _, more := range e.flatten(nil, ListOf(append([]value{v}, args.list...)), 1) {
		switch {
		case isUnknown(more):
			return Unknown()
		case !ok || more.Kind != source.Mapping || isUnknown(options[0]):
			return unsupported
		case isTrue(options[0]):
			out = out.Overlay(e.Resolved(more)) // copying counts steps
		default:
			out = source.Replaced(out, more)
		}
	}
	return out
}
