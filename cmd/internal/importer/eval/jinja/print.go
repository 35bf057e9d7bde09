package jinja

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file turns values into text.

// str is Python's str.
func str(v value) string {
	if v != nil && isString(v) {
		return v.Text
	}
	return literal(v, false)
}

// ArgumentText returns a value as a module gets it for a text. Lists and mappings are in JSON.
func ArgumentText(v *source.Tree) string {
	if v != nil && (v.Kind == source.Scalar || v.Kind == source.Null) {
		return v.Text
	}
	return literal(v, true)
}

// literal writes a value in the syntax of Python or of JSON. Of a long one it returns more than source.MaxLine bytes and an unknown rest.
func literal(v value, asJSON bool) string {
	p := printer{json: asJSON}
	p.value(v)
	if p.Len() > source.MaxLine {
		p.WriteString(source.Opaque)
	}
	return p.String()
}

type printer struct {
	strings.Builder
	json bool
}

var pythonWords = strings.NewReplacer("true", "True", "false", "False", "null", "None")

func (p *printer) value(v value) {
	switch {
	case v == nil || isLazy(v):
		p.WriteString(source.Opaque)
	case v.Kind == source.List:
		p.sequence("[]", len(v.List), func(i int) { p.value(v.List[i]) })
	case v.Kind == source.Mapping:
		p.sequence("{}", len(v.Keys), func(i int) {
			k := v.Keys[i]
			k.Number = k.Number && !p.json
			p.value(keyOf(k))
			p.WriteString(": ")
			p.value(k.Value)
		})
	case isString(v):
		p.quoted(v.Text)
	case p.json:
		p.WriteString(cmp.Or(v.Text, "null"))
	default:
		p.WriteString(pythonWords.Replace(cmp.Or(v.Text, "null")))
	}
}

func (p *printer) sequence(brackets string, n int, element func(int)) {
	p.WriteByte(brackets[0])
	for i := 0; i < n && p.Len() <= source.MaxLine; i++ {
		if i > 0 {
			p.WriteString(", ")
		}
		element(i)
	}
	p.WriteByte(brackets[1])
}

func (p *printer) quoted(text string) {
	quoted := strings.ReplaceAll(strconv.Quote(text), `\ue000`, source.Opaque)
	if !p.json && !strings.Contains(text, "'") {
		quoted = "'" + strings.ReplaceAll(quoted[1:len(quoted)-1], `\"`, `"`) + "'"
	}
	p.WriteString(quoted)
}

var (
	percentField = lazyregexp.New(`%\d{0,2}.?`)
	braceField   = lazyregexp.New(`\{[^}]*\}?|\}`)
)

// formatted replaces the fields of a format. fill returns the value for a field, or nil if it does not understand it.
func formatted(format string, field *lazyregexp.Regexp, fill func(field string) value) value {
	size, ok := 0, true
	text := field.ReplaceAllStringFunc(format, func(field string) string {
		v := fill(field)
		if ok = ok && v != nil; !ok || size > source.MaxValueSize { // the budget refuses such a text
			return ""
		}
		text := str(v)
		size += len(text)
		return text
	})
	if !ok {
		return unsupported
	}
	return TextOf(text)
}

// percentFormat is Python's format % values.
func percentFormat(format string, values []value) value {
	return formatted(format, percentField, func(field string) value {
		if field == "%%" {
			return TextOf("%")
		}
		if len(values) == 0 {
			return nil
		}
		v := values[0]
		values = values[1:]
		switch {
		case field == "%s" || isOpaque(v):
			return v
		case strings.HasSuffix(field, "d") && isNumber(v):
			return TextOf(fmt.Sprintf(field, int64(number(v))))
		}
		return nil
	})
}

// braceFormat is Python's str.format.
func braceFormat(format string, args arguments) value {
	next := 0
	return formatted(format, braceField, func(field string) value {
		name := strings.TrimSuffix(field[1:], "}")
		if field == "{}" {
			name, next = strconv.Itoa(next), next+1
		}
		if i, err := strconv.Atoi(name); err == nil && i >= 0 && i < len(args.list) {
			return args.list[i]
		}
		return args.named.Peek(name)
	})
}
