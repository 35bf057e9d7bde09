package importer

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file has the filters, tests, methods and functions with which playbooks compute settings. The result of any other
// is unknown.

func (s scope) filter(name string, v *tree, args arguments) *tree {
	first := args.get(0, "")
	switch {
	case name == "default" || name == "d":
		if v == nil || truth(args.get(1, "boolean")) == succeeds && truth(v) != succeeds {
			return cmp.Or(first, textOf(""))
		}
		return v
	case name == "ternary":
		return [...]*tree{unknownTree(), first, args.get(1, "")}[truth(v)]
	case name == "comment":
		return textOf("#")
	case v == nil || v.text == opaque:
		return unknownTree()
	case name == "mandatory" || name == "safe" || name == "float" || name == "expanduser":
		return v
	case name == "bool":
		return boolOf(truth(v))
	case name == "to_json" || name == "to_nice_json" || name == "tojson":
		return textOf(printed(textOf(jsonOf(v, 0))))
	case name == "extract":
		return s.extracted(v, args)
	case v.kind == scalar:
		return textFilter(name, v, args)
	}
	return s.listFilter(name, v, args)
}

func (s scope) extracted(v *tree, args arguments) *tree {
	v = s.member(args.get(0, ""), v.text)
	for _, name := range args.get(1, "morekeys").texts() {
		v = s.member(v, name)
	}
	return v
}

var (
	percentField   = lazyregexp.New(`%[sd]`)
	braceField     = lazyregexp.New(`\{\d?\}`)
	groupReference = lazyregexp.New(`\\(?:(\d)|g<(\w+)>)`)
)

// goTemplate translates a replacement of Python's regular expressions.
func goTemplate(replacement string) string {
	return groupReference.ReplaceAllString(strings.ReplaceAll(replacement, "$", "$$"), "$${$1$2}")
}

func formatted(format string, field *lazyregexp.Regexp, values []*tree) *tree {
	size := 0
	return textOf(field.ReplaceAllStringFunc(format, func(string) string {
		if len(values) == 0 || size > maxValueSize {
			return opaque
		}
		text := printed(values[0])
		values, size = values[1:], size+len(text)
		return text
	}))
}

func textFilter(name string, v *tree, args arguments) *tree {
	a, b := printed(cmp.Or(args.get(0, ""), textOf(""))), printed(cmp.Or(args.get(1, ""), textOf("")))
	if len(v.text)*(len(b)+1) > maxShellValue*16 {
		return unknownTree()
	}
	if change := map[string]func(string) string{"lower": strings.ToLower, "upper": strings.ToUpper, "trim": strings.TrimSpace, "strip": strings.TrimSpace,
		"string": strings.Clone, "basename": path.Base, "dirname": path.Dir, "regex_escape": regexp.QuoteMeta}[name]; change != nil {
		return textOf(change(v.text))
	}
	switch re, err := regexp.Compile(a); {
	case name == "quote":
		return textOf("'" + strings.ReplaceAll(v.text, "'", `'"'"'`) + "'")
	case name == "replace":
		return textOf(strings.ReplaceAll(v.text, a, b))
	case name == "format":
		return formatted(v.text, percentField, args.list)
	case name == "indent":
		return textOf(strings.ReplaceAll(v.text, "\n", "\n"+strings.Repeat(" ", max(0, min(args.get(0, "width").num(4), 40)))))
	case name == "from_yaml" || name == "from_json":
		return cmp.Or(cmp.Or((&notes{}).readYAML(revealed(v.text), v.from)...), unknownTree())
	case name == "regex_replace" && err == nil && (!isUnknown(v) || re.MatchString(v.text)):
		return textOf(re.ReplaceAllString(v.text, goTemplate(b)))
	case isUnknown(v):
	case name == "regex_search" && err == nil && b == "":
		return textOf(re.FindString(v.text))
	case name == "regex_findall" && err == nil && re.NumSubexp() == 0:
		return textList(re.FindAllString(v.text, -1))
	case name == "split" && a == "":
		return textList(strings.Fields(v.text))
	case name == "split":
		return textList(strings.Split(v.text, a))
	case name == "length" || name == "count":
		return numberOf(len(v.text))
	case name == "int" || name == "abs":
		whole, _, _ := strings.Cut(strings.TrimSpace(v.text), ".")
		if n, err := strconv.Atoi(whole); err == nil && (n >= 0 || name == "int") {
			return numberOf(n)
		}
	}
	return unknownTree()
}

func (s scope) listFilter(name string, v *tree, args arguments) *tree {
	elements, other := elementsOf(v), elementsOf(args.get(0, ""))
	field := func(element *tree, name string) *tree {
		for _, part := range strings.FieldsFunc(name, func(r rune) bool { return r == '.' }) {
			element = s.member(element, part)
		}
		return element
	}
	among := func(e *tree) bool {
		return slices.ContainsFunc(other, func(o *tree) bool { return printed(o) == printed(e) })
	}
	var out []*tree
	switch attribute := args.named.str("attribute"); name {
	case "list":
		return listOf(elements)
	case "length", "count":
		return numberOf(len(elements))
	case "join":
		separator := cmp.Or(args.get(0, "d"), textOf("")).text
		if !s.budget.allows(s.evaluating, times(len(elements), length(separator))) {
			return unknownTree()
		}
		var texts []string
		for _, e := range elements {
			texts = append(texts, printed(field(e, attribute)))
		}
		return textOf(printed(textOf(strings.Join(texts, separator))))
	case "sort", "min", "max":
		slices.SortStableFunc(elements, func(a, b *tree) int {
			x, y := field(a, attribute), field(b, attribute)
			return cmp.Or(x.num(0)-y.num(0), strings.Compare(printed(x), printed(y)))
		})
		if name == "sort" {
			return listOf(elements)
		}
		if slices.ContainsFunc(elements, isUnknown) {
			return unknownTree()
		}
		fallthrough
	case "first", "last":
		return s.member(listOf(elements), map[bool]string{true: "0", false: "-1"}[name == "first" || name == "min"])
	case "map":
		for _, e := range elements {
			if attribute != "" {
				e = cmp.Or(field(e, attribute), args.named.peek("default"))
			} else if len(args.list) > 0 && !s.exhausted() {
				e = s.budgeted(s.filter(args.list[0].text, e, arguments{args.list[1:], args.named}))
			}
			out = append(out, cmp.Or(e, unknownTree()))
		}
	case "select", "reject", "selectattr", "rejectattr":
		if strings.HasSuffix(name, "attr") && len(args.list) > 0 {
			attribute, args.list = args.list[0].text, args.list[1:]
		}
		for _, e := range elements {
			holds := truth(field(e, attribute))
			if len(args.list) > 0 {
				holds = jinjaTest(args.list[0].text, field(e, attribute), arguments{list: args.list[1:]})
			}
			if holds != statusOf(strings.HasPrefix(name, "reject")) {
				out = append(out, e)
			}
		}
	case "union", "unique":
		if name == "union" {
			elements = append(elements, other...)
		}
		for _, e := range elements {
			if other = out; !among(e) || isUnknown(e) {
				out = append(out, e)
			}
		}
	case "difference", "intersect":
		out = slices.DeleteFunc(elements, func(e *tree) bool { return among(e) == (name == "difference") })
	case "flatten":
		for _, e := range elements {
			if out = append(out, e.list...); e.kind != list {
				out = append(out, e)
			}
		}
	case "product", "zip":
		for i, e := range elements {
			for j, o := range other {
				if (name == "product" || i == j) && len(out) < maxShellSteps {
					out = append(out, listOf([]*tree{e, o}))
				}
			}
		}
	case "subelements":
		for _, e := range elements {
			for _, part := range field(e, args.get(0, "").str()).items() {
				out = append(out, listOf([]*tree{e, part}))
			}
		}
	case "combine":
		for _, more := range args.list {
			if truth(args.named.peek("recursive")) == succeeds {
				v = s.resolved(v).overlay(s.resolved(more)) // copying counts steps
			} else {
				v = replaced(v, more)
			}
		}
		return v
	case "dict2items", "items", "iteritems", "dictsort", "values":
		for _, k := range v.keys {
			out = append(out, cmp.Or(map[string]*tree{"dict2items": object(k.at, "key", k.name, "value", k.value), "values": k.value}[name],
				listOf([]*tree{textOf(k.name), k.value})))
		}
	default:
		return unknownTree()
	}
	return listOf(out)
}

func jinjaTest(name string, v *tree, args arguments) status {
	first := args.get(0, "")
	switch re, err := regexp.Compile(first.str()); {
	case name == "defined" || name == "undefined":
		return statusOf(v != nil == (name == "defined"))
	case v == nil || isUnknown(v) || isUnknown(first):
	case name == "none":
		return statusOf(v.kind == null)
	case name == "mapping":
		return statusOf(v.kind == mapping)
	case name == "string":
		return statusOf(v.kind == scalar && v.tag != numberTag && v.tag != boolTag)
	case name == "number":
		return statusOf(v.tag == numberTag)
	case name == "boolean":
		return statusOf(v.tag == boolTag)
	case name == "iterable" || name == "sequence":
		return statusOf(v.tag != numberTag && v.tag != boolTag && v.kind != null)
	case name == "true" || name == "truthy":
		return truth(v)
	case name == "false" || name == "falsy":
		return truth(v).not()
	case name == "sameas" || name == "equalto" || name == "eq" || name == "==":
		return truth(operate(v, "==", first))
	case name == "ne" || name == "!=":
		return truth(operate(v, "!=", first))
	case name == "in":
		return truth(operate(v, "in", first))
	case name == "version" || name == "version_compare":
		return ordered(cmp.Compare(models.CompareVersions(v.text, first.str()), 0), cmp.Or(args.get(1, "operator").str(), "eq"))
	case (name == "search" || name == "match") && err == nil:
		at := re.FindStringIndex(v.text)
		return statusOf(at != nil && (at[0] == 0 || name == "search"))
	}
	return unsure
}

func (s scope) method(name string, v *tree, args arguments) *tree {
	first := cmp.Or(args.get(0, ""), unknownTree())
	switch {
	case v == nil || v.text == opaque:
		return unknownTree()
	case name == "get":
		return cmp.Or(s.member(v, first.text), args.get(1, ""), &tree{kind: null})
	case name == "append" && v.kind == list && first.kind == scalar:
		v.list = listOf(append(slices.Clip(v.list), first)).list
		return &tree{kind: null}
	case name == "update" && v.kind == mapping && !slices.ContainsFunc(first.keys, func(k key) bool { return k.value.kind != scalar }):
		*v = *replaced(v, first)
		return &tree{kind: null}
	case name == "append" || name == "update" || name == "extend":
		*v = *unknownTree()
		return &tree{kind: null}
	case name == "join":
		return s.filter(name, first, arguments{list: []*tree{v}})
	case name == "format":
		return formatted(v.text, braceField, args.list)
	case name == "keys":
		return listOf(elementsOf(v))
	case isUnknown(first) && len(args.list) > 0 || isUnknown(v):
		return unknownTree()
	case name == "index" && v.kind == list:
		return numberOf(slices.IndexFunc(v.list, func(e *tree) bool { return e.text == first.text }))
	case name == "find":
		return numberOf(strings.Index(v.text, first.text))
	case name == "startswith":
		return boolOf(statusOf(strings.HasPrefix(v.text, first.text)))
	case name == "endswith":
		return boolOf(statusOf(strings.HasSuffix(v.text, first.text)))
	}
	return s.filter(name, v, args)
}

func (s scope) function(name string, args arguments) *tree {
	switch first, second := args.get(0, ""), args.get(1, ""); {
	case name == "namespace" || name == "dict" && first == nil:
		return args.named
	case name == "range" && first != nil && !slices.ContainsFunc(args.list, isUnknown):
		if second == nil {
			first, second = numberOf(0), first
		}
		var out []*tree
		for i := first.num(0); i < second.num(0) && len(out) <= maxElements; i += max(args.get(2, "").num(1), 1) {
			out = append(out, numberOf(i))
		}
		return listOf(out)
	case name != "lookup" && name != "query":
	case strings.HasSuffix(first.str(), "vars"):
		return s.variable(second.str())
	case strings.HasSuffix(first.str(), "template") || strings.HasSuffix(first.str(), "file"):
		if d := s.template(second.str()); d != nil {
			return &tree{text: d.content(), tag: stringTag, at: d.start(), from: d.start()}
		}
	}
	return unknownTree()
}

// replaced returns a mapping with the keys of two. Unlike overlay, it does not merge their values.
func replaced(t, over *tree) *tree {
	out := &tree{kind: mapping, at: t.place()}
	for _, k := range slices.Concat(t.pairs(), over.pairs()) {
		out.set(k)
	}
	return out
}
