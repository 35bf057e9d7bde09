package rocketmq

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/store"
)

// This file compiles the subset of SQL92 in which consumers select messages by their properties. The logic has three
// values: a comparison with a missing property is NULL. A message passes only if the expression is TRUE.

// expression is a compiled part of a selector. It evaluates to nil (NULL), a bool, an int64, a float64, a string, or
// an error, which rejects the message.
type expression struct {
	eval                        func(properties []byte) any
	boolean, constant, property bool
}

// maxSelector bounds the length of a selector, and with it the depth of recursion.
const maxSelector = 64 << 10

var (
	sqlSpace = regexp.MustCompile(`^(?:\s|--[^\r\n]*[\r\n]|(?s:/\*.*?\*/))*`)
	sqlToken = regexp.MustCompile(`^(?i:'(?:''|[^'])*'|(?:\d+\.\d*|\.\d+)(?:e[+-]?\d+)?|\d+e[+-]?\d+|0|[1-9]\d*l?|[a-z_$][\w$]*|<>|[<>]=?|[-+=(),])`)
	keywords = strings.Fields("NOT AND OR BETWEEN IN TRUE FALSE NULL IS CONTAINS STARTSWITH ENDSWITH")

	errNotNumber = errors.New("a property is not a number")
)

// sqlParser is a recursive-descent parser. After the first error it sees only the end of the input.
type sqlParser struct {
	token, rest string
	err         error
}

// compileSelector returns the test of a selector. Like the broker's parser, it stops at the first token that cannot
// continue the expression; ignored is the text from there on.
func compileSelector(text string) (test func(properties []byte) bool, ignored string, err error) {
	if len(text) > maxSelector {
		return nil, "", errors.New("the expression is too long")
	}
	p := &sqlParser{rest: text}
	p.next()
	e := p.condition(p.or())
	if p.err != nil {
		return nil, "", p.err
	}
	return func(properties []byte) bool { return e.eval(properties) == true }, p.token + p.rest, nil
}

func (p *sqlParser) fail(format string, args ...any) {
	if p.err == nil {
		p.err = fmt.Errorf(format, args...)
	}
	p.token, p.rest = "", ""
}

func (p *sqlParser) next() {
	p.rest = p.rest[len(sqlSpace.FindString(p.rest)):]
	p.token = sqlToken.FindString(p.rest)
	if p.token == "" && p.rest != "" {
		p.fail("unexpected character %q", []rune(p.rest)[0])
	}
	p.rest = p.rest[len(p.token):]
}

// accept consumes the token if it is one of the words, and returns that word.
func (p *sqlParser) accept(words ...string) string {
	word := strings.ToUpper(p.token)
	if !slices.Contains(words, word) {
		return ""
	}
	p.next()
	return word
}

func (p *sqlParser) expect(word string) {
	if p.accept(word) == "" {
		p.fail("expected %s at %q", word, p.token)
	}
}

func (p *sqlParser) or() expression {
	left := p.and()
	for p.accept("OR") != "" {
		left = junction(true, p.condition(left), p.condition(p.and()))
	}
	return left
}

func (p *sqlParser) and() expression {
	left := p.equality()
	for p.accept("AND") != "" {
		left = junction(false, p.condition(left), p.condition(p.equality()))
	}
	return left
}

func (p *sqlParser) equality() expression {
	left := p.comparison()
	for {
		switch op := p.accept("=", "<>", "IS"); op {
		case "":
			return left
		case "IS":
			negated, operand := p.accept("NOT") != "", left
			p.expect("NULL")
			left = predicate(func(properties []byte) any { return operand.eval(properties) == nil != negated })
		default:
			right := p.comparison()
			if (left.constant && left.eval(nil) == nil) || (right.constant && right.eval(nil) == nil) ||
				(left.constant && right.constant && left.boolean && !right.boolean) {
				p.fail("the operands of %s cannot be compared", op)
			}
			left = relation(op, left, right)
		}
	}
}

func (p *sqlParser) comparison() expression {
	left := p.unary()
	for {
		if op := p.accept("<", "<=", ">", ">="); op != "" {
			left = relation(op, p.number(left), p.number(p.unary()))
			continue
		}
		negated := p.accept("NOT") != ""
		switch op := p.accept("BETWEEN", "IN", "CONTAINS", "STARTSWITH", "ENDSWITH"); op {
		case "BETWEEN":
			left = p.between(p.number(left), negated)
		case "IN":
			left = p.in(left, negated)
		case "":
			if negated {
				p.fail("unexpected %q after NOT", p.token)
			}
			return left
		default:
			left = substring(op, left, p.text(), negated)
		}
	}
}

func (p *sqlParser) between(value expression, negated bool) expression {
	low := p.number(p.unary())
	p.expect("AND")
	high := p.number(p.unary())
	if negated {
		return junction(true, relation("<", value, low), relation(">", value, high))
	}
	if low.constant && high.constant && relation(">", low, high).eval(nil) == true {
		p.fail("the lower bound of BETWEEN is greater than the upper bound")
	}
	return junction(false, relation(">=", value, low), relation("<=", value, high))
}

func (p *sqlParser) in(value expression, negated bool) expression {
	if !value.property {
		p.fail("expected a property before IN")
	}
	p.expect("(")
	list := []string{p.text()}
	for p.accept(",") != "" {
		list = append(list, p.text())
	}
	p.expect(")")
	return predicate(func(properties []byte) any {
		if s, ok := value.eval(properties).(string); ok {
			return slices.Contains(list, s) != negated
		}
		return nil
	})
}

func (p *sqlParser) unary() expression {
	switch p.accept("+", "-", "NOT") {
	case "+":
		return p.unary()
	case "-":
		operand := p.unary()
		return expression{eval: func(properties []byte) any {
			switch v := operand.eval(properties).(type) {
			case int64:
				return -v
			case float64:
				return -v
			}
			return nil
		}}
	case "NOT":
		operand := p.condition(p.unary())
		return predicate(func(properties []byte) any {
			v := operand.eval(properties)
			if b, ok := v.(bool); ok {
				return !b
			}
			return v
		})
	}
	return p.primary()
}

func (p *sqlParser) primary() expression {
	constant := func(v any, boolean bool) expression {
		return expression{eval: func([]byte) any { return v }, constant: true, boolean: boolean}
	}
	switch word := p.accept("(", "TRUE", "FALSE", "NULL"); word {
	case "(":
		e := p.or()
		p.expect(")")
		return e
	case "TRUE", "FALSE":
		return constant(word == "TRUE", true)
	case "NULL":
		return constant(nil, true)
	}
	token := p.token
	switch {
	case token == "" || strings.ContainsAny(token[:1], "<>=),") || slices.Contains(keywords, strings.ToUpper(token)):
		p.fail("expected a property or a constant at %q", token)
		return constant(nil, true)
	case token[0] == '\'':
		return constant(p.text(), false)
	}
	p.next()
	if !strings.ContainsAny(token[:1], "0123456789.") {
		return expression{property: true, eval: func(properties []byte) any {
			if v, ok := store.Property(properties, token); ok && len(v) > 0 {
				return string(v)
			}
			return nil
		}}
	}
	if n, err := strconv.ParseInt(strings.TrimRight(token, "lL"), 10, 64); err == nil {
		return constant(n, false)
	}
	f, err := strconv.ParseFloat(token, 64)
	if err != nil || f == 0 || !strings.ContainsAny(token, ".eE") { // the broker rejects 0.0 as too small
		p.fail("the number %s is out of range", token)
	}
	return constant(f, false)
}

// text consumes a string literal.
func (p *sqlParser) text() string {
	token := p.token
	if !strings.HasPrefix(token, "'") {
		p.fail("expected a string at %q", token)
		return ""
	}
	p.next()
	return strings.ReplaceAll(token[1:len(token)-1], "''", "'")
}

// number checks an operand of <, <=, > or >=.
func (p *sqlParser) number(e expression) expression {
	if e.constant {
		if _, isText := e.eval(nil).(string); isText {
			p.fail("a string cannot be compared by order")
		}
	}
	if e.boolean {
		p.fail("a condition cannot be compared by order")
	}
	return e
}

// condition checks an operand of AND, OR or NOT. A property is a string, so on its own it is never TRUE.
func (p *sqlParser) condition(e expression) expression {
	if e.property {
		return predicate(func(properties []byte) any {
			if e.eval(properties) == nil {
				return nil
			}
			return false
		})
	}
	if !e.boolean {
		p.fail("expected a condition")
	}
	return e
}

func predicate(eval func(properties []byte) any) expression {
	return expression{eval: eval, boolean: true}
}

// junction is OR if decisive is true, and else AND.
func junction(decisive bool, left, right expression) expression {
	return predicate(func(properties []byte) any {
		var result any = !decisive
		for _, e := range []expression{left, right} {
			switch v := e.eval(properties); v {
			case nil:
				result = nil
			case !decisive:
			default: // the decisive value, or an error
				return v
			}
		}
		return result
	})
}

func substring(op string, value expression, part string, negated bool) expression {
	test := map[string]func(s, part string) bool{"CONTAINS": strings.Contains, "STARTSWITH": strings.HasPrefix, "ENDSWITH": strings.HasSuffix}[op]
	return predicate(func(properties []byte) any {
		s, ok := value.eval(properties).(string)
		return ok && part != "" && test(s, part) != negated
	})
}

func relation(op string, left, right expression) expression {
	equality := op == "=" || op == "<>"
	return predicate(func(properties []byte) any {
		a, b := left.eval(properties), right.eval(properties)
		if equality && b == nil { // NULL on the right differs from a value, and equals NULL
			return a == nil == (op == "=")
		}
		if a == nil || b == nil {
			return nil
		}
		if !equality { // two strings are ordered as numbers
			if _, ok := b.(string); ok {
				if s, ok := a.(string); ok {
					a = convert(s, 0.0)
				}
			}
		}
		order, err := compare(a, b)
		if err != nil {
			return err
		}
		return strings.Contains(op, [...]string{"<", "=", ">"}[order+1])
	})
}

// compare orders two values. A string is converted to the type of the other value.
func compare(a, b any) (int, error) {
	if s, ok := a.(string); ok {
		a = convert(s, b)
	} else if s, ok := b.(string); ok {
		b = convert(s, a)
	}
	for _, v := range []any{a, b} {
		if err, ok := v.(error); ok {
			return 0, err
		}
	}
	if a == b {
		return 0, nil
	}
	i, iok := a.(int64)
	j, jok := b.(int64)
	x, xok := a.(float64)
	y, yok := b.(float64)
	switch {
	case iok && jok:
		return cmp.Compare(i, j), nil
	case (iok || xok) && (jok || yok):
		return cmp.Compare(x+float64(i), y+float64(j)), nil
	}
	return -1, nil
}

// convert reads s as the type of like. An integer that fits into 32 bits is a Java int, and s has to fit too.
func convert(s string, like any) any {
	switch like := like.(type) {
	case bool:
		return strings.EqualFold(s, "true")
	case int64:
		bits := 64
		if like >= math.MinInt32 && like <= math.MaxInt32 {
			bits = 32
		}
		if n, err := strconv.ParseInt(s, 10, bits); err == nil {
			return n
		}
	case float64:
		if f, err := strconv.ParseFloat(strings.TrimSpace(s), 64); err == nil {
			return f
		}
	default:
		return s
	}
	return errNotNumber
}
