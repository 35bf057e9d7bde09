package jinja

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file gives trees the types of Python.

// value is a tree whose tag is its type; nil is undefined.
type value = *source.Tree

// The tags of values.
const (
	boolTag    = "!!bool"
	NumberTag  = "!!int"
	floatTag   = "!!float"
	stringTag  = "!!str"
	omitTag    = "!omit"
	envTag     = "!env" // a variable of the user's environment
	hostsTag   = "!hostvars"
	HostTag    = "!host"    // the variables of the host that the text names
	groupsTag  = "!groups"  // the hosts by group
	AddressTag = "!address" // a fact about a network interface; each of its fields is the address
	ResultTag  = "!result"  // the result of a task
)

// maxExact bounds the numbers that a float64 computes exactly.
const maxExact = 1 << 53

// unsupported is what an operation returns for operands that it does not understand, or on which Jinja fails.
// expression.checked turns it into an unknown value and a warning.
var unsupported = Unknown()

// Unknown returns a value that the files do not determine.
func Unknown() *source.Tree { return TextOf(source.Opaque) }

// TextOf returns a string.
func TextOf(text string) *source.Tree { return &source.Tree{Text: text, Tag: stringTag} }

// NumberOf returns an integer.
func NumberOf(n int) *source.Tree { return &source.Tree{Text: strconv.Itoa(n), Tag: NumberTag} }

// ListOf returns a list. It keeps one element beyond the limit, so that Budgeted warns.
func ListOf(l []*source.Tree) *source.Tree {
	return &source.Tree{Kind: source.List, List: l[:min(len(l), source.MaxElements+1)]}
}

// TextList returns a list of strings.
func TextList(texts []string) *source.Tree {
	out := sliceutil.Map(texts, TextOf)
	return ListOf(out)
}

// BoolOf returns a boolean, which may be unknown.
func BoolOf(s source.Status) *source.Tree {
	if s == source.Unsure {
		return Unknown()
	}
	return boolean(s == source.Succeeds)
}

func boolean(b bool) value { return &source.Tree{Text: strconv.FormatBool(b), Tag: boolTag} }

func none() value { return &source.Tree{Kind: source.Null} }

func pair(a, b value) value { return ListOf([]value{a, b}) }

// numeric returns the result of a computation as a float, or cut to an integer.
func numeric(x float64, float bool) value {
	switch {
	case math.IsNaN(x) || math.Abs(x) >= maxExact:
		return unsupported
	case !float:
		return &source.Tree{Text: strconv.FormatInt(int64(x), 10), Tag: NumberTag}
	case x == math.Trunc(x):
		return &source.Tree{Text: strconv.FormatFloat(x, 'f', 1, 64), Tag: floatTag}
	case math.Abs(x) < 1: // Python gives only small numbers an exponent
		return &source.Tree{Text: strconv.FormatFloat(x, 'g', -1, 64), Tag: floatTag}
	}
	return &source.Tree{Text: strconv.FormatFloat(x, 'f', -1, 64), Tag: floatTag}
}

func isUnknown(v value) bool { return v != nil && strings.Contains(v.Text, source.Opaque) }

// isOpaque says that not even a part of a value is known.
func isOpaque(v value) bool { return v == nil || v.Text == source.Opaque }

func isNumber(v value) bool { return v.Tag == NumberTag || v.Tag == floatTag || v.Tag == boolTag }

// isLazy reports whether a value is one of Ansible's mappings of hosts or groups, whose entries are looked up on demand.
func isLazy(v value) bool { return v.Tag == hostsTag || v.Tag == HostTag || v.Tag == groupsTag }

func isString(v value) bool { return v.Kind == source.Scalar && !isNumber(v) && !isLazy(v) }

// number returns the value of a number or a boolean.
func number(v value) float64 {
	if v.Text == "true" {
		return 1
	}
	x, _ := strconv.ParseFloat(v.Text, 64) // false is 0
	return x
}

// truth evaluates a condition. An undefined variable may be given when the playbook is run.
func truth(v value) source.Status {
	switch {
	case v == nil || (isUnknown(v) && strings.Trim(v.Text, source.Opaque) == ""):
		return source.Unsure
	case isNumber(v):
		return source.StatusOf(number(v) != 0)
	}
	return source.StatusOf(len(v.Text)+len(v.List)+len(v.Keys) > 0 || isLazy(v))
}

func isTrue(v value) bool { return truth(v) == source.Succeeds }

// Bool reads a value as Ansible reads the switch of a task or a module, for which the string "no" is false.
func Bool(v *source.Tree) source.Status {
	if slices.Contains([]string{"false", "no", "off", "n", "f", "0"}, strings.ToLower(v.Str())) {
		return source.Fails
	}
	return truth(v)
}

// ElementsOf returns the elements of a list or the keys of a mapping; one unknown element if the value is not known.
func ElementsOf(v *source.Tree) []*source.Tree {
	if v == nil || isUnknown(v) {
		return []value{Unknown()}
	}
	out := slices.Clone(v.List)
	for _, k := range v.Keys {
		out = append(out, keyOf(k))
	}
	return out
}

func keyOf(k source.Key) value {
	if k.Number {
		return &source.Tree{Text: k.Name, Tag: NumberTag}
	}
	return TextOf(k.Name)
}

// The forms of unquoted scalars in YAML 1.1, from PyYAML's resolver.py.
var (
	yamlBool   = source.AnyOf(`[Yy]es YES [Nn]o NO [Tt]rue TRUE [Ff]alse FALSE [Oo]n ON [Oo]ff OFF`)
	yamlInt    = source.AnyOf(`[-+]?(0b[01_]+|0[0-7_]*|[1-9][\d_]*|0x[\da-fA-F_]+)`)
	yamlFloat  = source.AnyOf(`([-+]?\d[\d_]*\.[\d_]*|\.\d[\d_]*)([eE][-+]\d+)?`)
	yamlBase60 = source.AnyOf(`[1-9]\d*(:[0-5]?\d)+`)
)

// unquotedValue returns what Ansible reads for a scalar without quotation marks.
func unquotedValue(text string) value {
	switch digits := strings.ReplaceAll(text, "_", ""); {
	case yamlBool.MatchString(text):
		return BoolOf(Bool(TextOf(text)))
	case yamlInt.MatchString(text):
		if n, err := strconv.ParseInt(digits, 0, 64); err == nil {
			digits = strconv.FormatInt(n, 10)
		}
		return &source.Tree{Text: digits, Tag: NumberTag}
	case yamlFloat.MatchString(text):
		return numeric(number(TextOf(digits)), true)
	case yamlBase60.MatchString(text):
		sum := 0.0
		for part := range strings.SplitSeq(text, ":") {
			sum = sum*60 + number(TextOf(part))
		}
		return numeric(sum, false)
	}
	return TextOf(text)
}
