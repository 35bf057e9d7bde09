package jinja

import (
	"cmp"
	"math"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds a filter, and has those that take any value or a text.

// secretFilter matches the filters that make passwords and ids. Their result is unknown, which needs no warning of its own.
var secretFilter = source.AnyOf(`b64encode b64decode hash password_hash to_uuid random urlencode`)

func (e *expression) filter(name string, v value, args arguments) value {
	switch {
	case filters[name].run != nil:
		return e.call(filters[name], v, args)
	case name == "comment":
		return TextOf("#")
	case isOpaque(v) || secretFilter.MatchString(name):
		return Unknown()
	case name == "format" && len(args.named.Pairs()) == 0:
		return percentFormat(str(v), args.list)
	case name == "from_yaml" || name == "from_json":
		return e.call(builtin{"", part, decoded}, v, args)
	case name == "combine":
		return e.combine(v, args)
	case textFilters[name].run != nil:
		return e.call(textFilters[name], TextOf(str(v)), args)
	case mappingFilters[name].run != nil:
		return e.call(mappingFilters[name], v, args)
	}
	return e.listFilter(name, e.iterable(v), args)
}

var filters = map[string]builtin{
	"default":      {"default_value? boolean?", nothing, orDefault},
	"d":            {"default_value? boolean?", nothing, orDefault},
	"ternary":      {"true_val false_val", part, func(_ *expression, v value, args []value) value { return choose(truth(v), args[0], args[1]) }},
	"mandatory":    {"msg?", part, unchanged},
	"safe":         {"", part, unchanged},
	"expanduser":   {"", part, unchanged},
	"bool":         {"", whole, toBool},
	"int":          {"default?", whole, func(_ *expression, v value, args []value) value { return toNumber(v, args[0], false) }},
	"float":        {"default?", whole, func(_ *expression, v value, args []value) value { return toNumber(v, args[0], true) }},
	"abs":          {"", whole, absolute},
	"to_json":      {"indent?", part, toJSON},
	"to_nice_json": {"indent?", part, toJSON},
	"tojson":       {"indent?", part, toJSON},
	"extract":      {"container morekeys?", part, extract},
}

func unchanged(_ *expression, v value, _ []value) value { return v }

// toJSON leaves out the indentation, which does not change the data.
func toJSON(_ *expression, v value, _ []value) value { return TextOf(literal(v, true)) }

func decoded(e *expression, v value, _ []value) value {
	if !isString(v) {
		return v
	}
	return cmp.Or(e.Resolved(cmp.Or((&source.Notes{}).ReadYAML(source.Revealed(v.Text), v.From)...)), unsupported)
}

// orDefault is default. The user's environment is taken to lack a variable that has a default.
func orDefault(_ *expression, v value, args []value) value {
	def := cmp.Or(args[0], TextOf(""))
	switch {
	case v == nil || (v.Tag == envTag && isTrue(args[1])):
		return def
	case args[1] == nil:
		return v
	}
	return choose(source.Both(truth(args[1]), truth(v).Not()), def, v)
}

func toBool(_ *expression, v value, _ []value) value {
	return boolean(slices.Contains([]string{"true", "yes", "on", "1"}, strings.ToLower(v.Text)) || (isNumber(v) && number(v) == 1))
}

var decimal = source.AnyOf(`[-+]?(\d+(_\d+)*\.?\d*|\.\d+)([eE][-+]?\d+)?`)

// toNumber is int and float. Without a default, a text that is no number is more likely made up, as a host's name can be, than meant as 0.
func toNumber(v, def value, float bool) value {
	switch text := strings.TrimSpace(v.Text); {
	case v.Tag == NumberTag && !float:
		return v
	case isNumber(v) || decimal.MatchString(text):
		return numeric(number(TextOf(strings.ReplaceAll(text, "_", ""))), float)
	case text == "":
		return cmp.Or(def, numeric(0, float))
	}
	return cmp.Or(def, unsupported)
}

func absolute(_ *expression, v value, _ []value) value {
	if !isNumber(v) {
		return unsupported
	}
	return numeric(math.Abs(number(v)), v.Tag == floatTag)
}

func extract(e *expression, v value, args []value) value {
	v = e.Member(args[0], v.Text)
	for _, name := range args[1].Texts() {
		v = e.Member(v, name)
	}
	return v
}

var (
	shellSafe     = source.AnyOf(`[\w@%+=:,./-]+`)
	regexpSpecial = lazyregexp.New(`[-()\[\]{}?*+|^$\\.&~#\s]`)
	laterLine     = lazyregexp.New(`\n(.)`)
	// GroupReference matches a reference to a group in a replacement of Python's regular expressions.
	GroupReference = lazyregexp.New(`\\(?:(\d)|g<(\w+)>)`)
)

// textFilters get their value as a string.
var textFilters = map[string]builtin{
	"string":        {"", part, unchanged},
	"lower":         conversion(strings.ToLower),
	"upper":         conversion(strings.ToUpper),
	"basename":      conversion(func(name string) string { return name[strings.LastIndexByte(name, '/')+1:] }),
	"dirname":       conversion(dirname),
	"quote":         conversion(shellQuote),
	"regex_escape":  conversion(func(text string) string { return regexpSpecial.ReplaceAllString(text, `\$0`) }),
	"trim":          {"chars?", part, trim},
	"replace":       {"old new count?", part, replace},
	"indent":        {"width? first?", part, indent},
	"split":         {"sep? maxsplit?", whole, split},
	"regex_replace": {"pattern replacement?", part, replacePattern},
	"regex_search": withPattern(func(text string, re *regexp.Regexp) value {
		return choose(source.StatusOf(re.MatchString(text)), TextOf(re.FindString(text)), none())
	}),
	"regex_findall": withPattern(func(text string, re *regexp.Regexp) value {
		if re.NumSubexp() > 0 || re.MatchString("") {
			return unsupported
		}
		return TextList(re.FindAllString(text, source.MaxElements+1))
	}),
}

func conversion(convert func(string) string) builtin {
	return builtin{"", part, func(_ *expression, v value, _ []value) value { return TextOf(convert(v.Text)) }}
}

// withPattern returns a builtin whose argument is a regular expression.
func withPattern(run func(text string, re *regexp.Regexp) value) builtin {
	return builtin{"pattern", whole, func(_ *expression, v value, args []value) value {
		re, err := regexp.Compile(args[0].Text)
		if err != nil {
			return unsupported
		}
		return run(str(v), re)
	}}
}

func dirname(name string) string {
	folder, _ := path.Split(name)
	return cmp.Or(strings.TrimRight(folder, "/"), folder)
}

func shellQuote(text string) string {
	if shellSafe.MatchString(text) {
		return text
	}
	return "'" + strings.ReplaceAll(text, "'", `'"'"'`) + "'"
}

func trim(_ *expression, v value, args []value) value {
	if isUnknown(args[0]) {
		return Unknown()
	}
	return TextOf(strings.Trim(v.Text, cmp.Or(args[0], TextOf(" \t\r\n")).Text))
}

func replace(e *expression, v value, args []value) value {
	old, with := str(args[0]), str(args[1])
	if isUnknown(args[0]) || isUnknown(args[2]) || !e.allows(strings.Count(v.Text, old), len(with)) {
		return Unknown()
	}
	return TextOf(strings.Replace(v.Text, old, with, args[2].Num(-1)))
}

func indent(e *expression, v value, args []value) value {
	width := cmp.Or(args[0], NumberOf(4)).Num(-1)
	if width < 0 || isUnknown(args[1]) || !e.allows(strings.Count(v.Text, "\n")+1, width) {
		return unsupported
	}
	blanks := strings.Repeat(" ", width)
	text := laterLine.ReplaceAllString(v.Text, "\n"+blanks+"$1")
	if isTrue(args[1]) {
		text = blanks + text
	}
	return TextOf(text)
}

func split(_ *expression, v value, args []value) value {
	switch cuts := args[1].Num(source.MaxElements); {
	case args[0] == nil && args[1] == nil:
		return TextList(strings.Fields(v.Text))
	case args[0] != nil && args[0].Text != "" && cuts >= 0:
		return TextList(strings.SplitN(v.Text, args[0].Text, min(cuts, source.MaxElements)+1))
	}
	return unsupported
}

// GoTemplate translates a replacement of Python's regular expressions.
func GoTemplate(replacement string) string {
	return GroupReference.ReplaceAllString(strings.ReplaceAll(replacement, "$", "$$"), "$${$1$2}")
}

func replacePattern(e *expression, v value, args []value) value {
	pattern, with := str(args[0]), GoTemplate(str(cmp.Or(args[1], TextOf(""))))
	re, err := regexp.Compile(pattern)
	switch {
	case err != nil || strings.Contains(with, `\`):
		return unsupported
	case isUnknown(args[0]) || (isUnknown(v) && !re.MatchString(v.Text)) || !e.allows(len(v.Text), len(with)):
		return Unknown()
	case with != "" && re.MatchString("") && !strings.HasPrefix(pattern, "^") && re.ReplaceAllString(v.Text, "") != v.Text:
		return unsupported // since 3.7, Python also replaces an empty match that follows another match
	}
	return TextOf(re.ReplaceAllString(v.Text, with))
}
