package jinja

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file has the operators of Python.

// operate applies an operator of arithmetic, or ~.
func operate(a value, operator string, b value) value {
	switch {
	case a == nil || b == nil:
		return Unknown()
	case operator == "~" || (operator == "+" && isString(a) && isString(b)):
		return TextOf(str(a) + str(b))
	case operator == "+" && a.Kind == source.List && b.Kind == source.List:
		return ListOf(slices.Concat(a.List, b.List))
	case operator == "%" && strings.Contains(a.Text, "%"):
		return percentFormat(a.Text, append(slices.Clip(b.List), b))
	case isUnknown(a) || isUnknown(b):
		return Unknown()
	case isNumber(a) && isNumber(b):
		return arithmetic(number(a), operator, number(b), a.Tag == floatTag || b.Tag == floatTag)
	}
	return unsupported
}

func arithmetic(x float64, operator string, y float64, float bool) value {
	if max(math.Abs(x), math.Abs(y)) >= maxExact {
		return unsupported
	}
	switch operator {
	case "+":
		return numeric(x+y, float)
	case "-":
		return numeric(x-y, float)
	case "*":
		return numeric(x*y, float)
	case "/":
		return numeric(x/y, true)
	case "**":
		return numeric(math.Pow(x, y), float || y < 0)
	}
	rest := math.Mod(x, y)
	if rest*y < 0 { // it has the sign of the divisor
		rest += y
	}
	if operator == "%" {
		return numeric(rest, float)
	}
	return numeric(math.Round((x-rest)/y), float)
}

// comparisons are the results of each operator, and of the test of that name, for less, equal and greater.
var comparisons = map[string][3]bool{
	"<": {true, false, false}, "lt": {true, false, false}, "lessthan": {true, false, false},
	"<=": {true, true, false}, "le": {true, true, false},
	">": {false, false, true}, "gt": {false, false, true}, "greaterthan": {false, false, true},
	">=": {false, true, true}, "ge": {false, true, true},
	"==": {false, true, false}, "eq": {false, true, false}, "equalto": {false, true, false},
	"!=": {true, false, true}, "ne": {true, false, true},
}

// compare applies "in" or one of the comparisons.
func (e *expression) compare(a value, operator string, b value) value {
	holds := comparisons[operator]
	switch {
	case a == nil || b == nil || isUnknown(a) || isUnknown(b):
		return Unknown()
	case operator == "in":
		return e.contains(b, a)
	case holds == comparisons["=="] && e.env.MayEqual(a.Text, b.Text):
		return Unknown()
	case holds == comparisons["=="]:
		return BoolOf(e.equal(a, b))
	case holds == comparisons["!="]:
		return BoolOf(e.equal(a, b).Not())
	}
	if sign, ok := order(a, b); ok {
		return boolean(holds[sign+1])
	}
	return unsupported
}

// order compares two numbers or two strings.
func order(a, b value) (sign int, ok bool) {
	if isNumber(a) && isNumber(b) {
		return cmp.Compare(number(a), number(b)), true
	}
	return strings.Compare(a.Text, b.Text), isString(a) && isString(b)
}

func (e *expression) equal(a, b value) source.Status {
	switch {
	case isUnknown(a) || isUnknown(b) || e.env.Exhausted(1):
		return source.Unsure
	case b == nil || a.Kind != b.Kind || len(a.List) != len(b.List) || len(a.Keys) != len(b.Keys):
		return source.Fails
	case a.Kind == source.Scalar:
		sign, ok := order(a, b)
		return source.StatusOf(sign == 0 && (ok || a.Tag == b.Tag))
	}
	same := source.Succeeds
	for i, element := range a.List {
		same = source.Both(same, e.equal(element, b.List[i]))
	}
	for _, k := range a.Keys {
		same = source.Both(same, e.equal(k.Value, b.Peek(k.Name)))
	}
	return same
}

func (e *expression) contains(container, item value) value {
	switch {
	case container.Tag == HostTag || container.Tag == groupsTag:
		return boolean(e.Member(container, item.Text) != nil)
	case isString(container) && isString(item):
		return boolean(strings.Contains(container.Text, item.Text))
	case isString(container):
		return unsupported
	}
	container = e.iterable(container)
	if isOpaque(container) {
		return container
	}
	found := source.Fails
	for _, element := range container.List {
		found = source.Either(found, e.equal(element, item))
	}
	return BoolOf(found)
}

// iterable returns a new list of what a loop over a value visits.
func (s Evaluator) iterable(v value) value {
	switch {
	case v == nil || isUnknown(v) || v.Tag == AddressTag:
		return Unknown()
	case v.Tag == hostsTag:
		return s.iterable(s.env.Group("all"))
	case isString(v) && len(v.Text) <= source.MaxElements:
		return TextList(strings.Split(v.Text, ""))
	case v.Kind == source.List || v.Kind == source.Mapping:
		return &source.Tree{Kind: source.List, List: ElementsOf(v)}
	}
	return unsupported
}

// slice is v[from:to]. A negative bound counts from the end.
func slice(v, from, to value) value {
	switch {
	case v == nil || isUnknown(v) || isOpaque(from) || isOpaque(to):
		return Unknown()
	case from.Tag != NumberTag || to.Tag != NumberTag || (v.Kind != source.List && !isString(v)):
		return unsupported
	}
	letters := []rune(v.Text)
	n := len(v.List) + len(letters)
	bound := func(t value) int {
		if i := t.Num(0); i >= 0 {
			return min(i, n)
		}
		return max(n+t.Num(0), 0)
	}
	i, j := bound(from), max(bound(from), bound(to))
	if v.Kind == source.List {
		return ListOf(slices.Clone(v.List[i:j]))
	}
	return TextOf(string(letters[i:j]))
}

// Member returns a field or an element of a value.
func (s Evaluator) Member(t *source.Tree, name string) *source.Tree {
	switch i, err := strconv.Atoi(name); {
	case t == nil || t.Tag == AddressTag:
		return t
	case t.Tag == ResultTag && t.Peek(name) != nil:
		return t.Peek(name)
	case isUnknown(t) || strings.Contains(name, source.Opaque):
		return Unknown()
	case t.Tag == hostsTag:
		return &source.Tree{Text: name, Tag: HostTag}
	case t.Tag == HostTag:
		return s.env.HostVariable(s.State, t.Text, name)
	case t.Tag == groupsTag:
		return s.env.Group(name)
	case t.Kind == source.Mapping:
		return t.Peek(name)
	case err == nil && i < len(t.List) && i >= -len(t.List):
		return t.List[(i+len(t.List))%len(t.List)]
	case err == nil && isString(t):
		return s.Member(s.iterable(t), name)
	}
	return nil
}
