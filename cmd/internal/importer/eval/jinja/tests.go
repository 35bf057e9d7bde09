package jinja

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file has the tests that follow "is".

var tests = map[string]builtin{
	"defined":         {"", nothing, func(_ *expression, v value, _ []value) value { return boolean(v != nil) }},
	"undefined":       {"", nothing, func(_ *expression, v value, _ []value) value { return boolean(v == nil) }},
	"none":            predicate(func(v value) bool { return v.Kind == source.Null }),
	"mapping":         predicate(func(v value) bool { return v.Kind == source.Mapping || isLazy(v) }),
	"string":          predicate(isString),
	"number":          predicate(isNumber),
	"boolean":         predicate(func(v value) bool { return v.Tag == boolTag }),
	"integer":         predicate(func(v value) bool { return v.Tag == NumberTag }),
	"float":           predicate(func(v value) bool { return v.Tag == floatTag }),
	"iterable":        predicate(isIterable),
	"sequence":        predicate(isIterable),
	"true":            predicate(func(v value) bool { return v.Tag == boolTag && isTrue(v) }),
	"false":           predicate(func(v value) bool { return v.Tag == boolTag && !isTrue(v) }),
	"truthy":          predicate(isTrue),
	"falsy":           predicate(func(v value) bool { return !isTrue(v) }),
	"sameas":          {"other", whole, sameAs},
	"version":         {"version operator?", whole, compareVersions},
	"version_compare": {"version operator?", whole, compareVersions},
	"search":          withPattern(func(text string, re *regexp.Regexp) value { return boolean(re.MatchString(text)) }),
	"match": withPattern(func(text string, re *regexp.Regexp) value {
		at := re.FindStringIndex(text)
		return boolean(at != nil && at[0] == 0)
	}),
}

func (e *expression) test(name string, v value, args arguments) value {
	if _, compares := comparisons[name]; !compares && name != "in" {
		return e.call(tests[name], v, args)
	}
	if bound, ok := args.bind("other"); ok {
		return e.compare(v, name, bound[0])
	}
	return unsupported
}

func predicate(holds func(value) bool) builtin {
	return builtin{"", whole, func(_ *expression, v value, _ []value) value { return boolean(holds(v)) }}
}

func isIterable(v value) bool { return !isNumber(v) && v.Kind != source.Null }

// sameAs is the identity of objects, which Python defines only for None, True and False.
func sameAs(_ *expression, v value, args []value) value {
	if args[0].Tag != boolTag && args[0].Kind != source.Null {
		return unsupported
	}
	return boolean(literal(v, false) == literal(args[0], false))
}

var versionPart = lazyregexp.New(`\d+|[a-z]+|[^\da-z.]+`)

// compareVersions compares as Python's LooseVersion does.
func compareVersions(_ *expression, v value, args []value) value {
	holds, ok := comparisons[cmp.Or(args[1].Str(), "eq")]
	sign := slices.CompareFunc(versionPart.FindAllString(v.Text, -1), versionPart.FindAllString(args[0].Text, -1), func(a, b string) int {
		x, errX := strconv.Atoi(a)
		y, errY := strconv.Atoi(b)
		if ok = ok && (errX == nil) == (errY == nil); errX != nil {
			return strings.Compare(a, b)
		}
		return cmp.Compare(x, y)
	})
	if !ok || v.Text == "" || args[0].Text == "" {
		return unsupported
	}
	return boolean(holds[sign+1])
}
