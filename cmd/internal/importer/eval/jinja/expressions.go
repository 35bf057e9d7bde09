package jinja

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file parses expressions, and evaluates them as it goes.

var (
	// Name matches the name at the beginning of a text.
	Name = lazyregexp.New(`^[A-Za-z_]\w*`)

	tokenPattern = lazyregexp.New(`(?s)"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\w+|[=!<>]=|//|\*\*|\S`)
	escapes      = strings.NewReplacer(`\n`, "\n", `\t`, "\t", `\r`, "\r", `\\`, `\`, `\'`, `'`, `\"`, `"`)
	codeEscape   = lazyregexp.New(`[^\\]\\[xuUN0]`)
	// testOperand matches the beginning of a test's argument without parentheses, unless it is a keyword.
	testOperand = lazyregexp.New(`^[\w'"\[{]`)
	keywords    = []string{"and", "or", "if", "else"}
	// operators are those of arithmetic, from the weakest to the strongest.
	operators = [][]string{{"+", "-"}, {"~"}, {"*", "/", "//", "%"}, {"**"}}
)

// expression is the state of the evaluation of one expression.
type expression struct {
	Evaluator
	tokens  []string
	invalid bool
	effects []effect
}

// effect is a warning or a change of a list or a mapping. It waits for the end of the expression, because an operand is
// evaluated before the condition under which it counts.
type effect struct {
	construct      string // that is not supported, if target is nil
	target, result value
}

// evaluate returns the value of an expression.
func (s Evaluator) evaluate(text string) value {
	e := s.expression(text)
	return e.finish(e.conditional())
}

func (s Evaluator) expression(text string) *expression {
	tokens := tokenPattern.FindAllString(text, source.MaxSteps)
	return &expression{Evaluator: s, tokens: tokens, invalid: len(tokens) == source.MaxSteps}
}

// finish applies the effects, and returns the value unless the syntax was not understood.
func (e *expression) finish(v value) value {
	if slices.Contains(e.tokens, source.Opaque) {
		return Unknown()
	}
	if e.invalid || len(e.tokens) > 0 {
		v = e.checked("", unsupported)
	}
	for _, effect := range e.effects {
		switch {
		case effect.target == nil:
			e.notEvaluated(effect.construct)
		case e.UnsureBranch:
			*effect.target = *Unknown()
		default:
			*effect.target = *effect.result
		}
	}
	return v
}

// checked returns the result of a construct, and notes it if that is not supported.
func (e *expression) checked(construct string, v value) value {
	if v == unsupported {
		e.effects = append(e.effects, effect{construct: construct})
		return Unknown()
	}
	return e.Budgeted(v)
}

// guard puts a range of the effects under a condition.
func (e *expression) guard(from, to int, holds source.Status) {
	if holds == source.Fails {
		e.effects = slices.Delete(e.effects, from, to)
	}
	for i := from; holds == source.Unsure && i < to; i++ {
		e.effects[i].result = Unknown()
	}
}

// guarded reads an operand that counts only under a condition.
func (e *expression) guarded(holds source.Status, operand func() value) value {
	from := len(e.effects)
	v := operand()
	e.guard(from, len(e.effects), holds)
	return v
}

func (e *expression) peek() string { return source.FirstOr(e.tokens, "") }

func (e *expression) accept(token string) bool {
	if len(e.tokens) == 0 || e.tokens[0] != token {
		return false
	}
	e.tokens = e.tokens[1:]
	return true
}

func (e *expression) expect(token string) { e.invalid = !e.accept(token) || e.invalid }

func (e *expression) next() string {
	token := e.peek()
	e.expect(token)
	return token
}

func choose(holds source.Status, yes, no value) value {
	return [...]value{source.Unsure: Unknown(), source.Succeeds: yes, source.Fails: no}[holds]
}

func (e *expression) conditional() value {
	e.Depth++
	if e.Depth > 2*MaxDepth || e.env.Exhausted(1) {
		e.invalid, e.tokens = true, nil
		return nil
	}
	defer func() { e.Depth-- }()
	from := len(e.effects)
	v := e.or()
	if !e.accept("if") {
		return v
	}
	to := len(e.effects)
	holds, other := truth(e.or()), TextOf("")
	e.guard(from, to, holds)
	if e.accept("else") {
		other = e.guarded(holds.Not(), e.conditional)
	}
	return choose(holds, v, other)
}

func (e *expression) or() value { return e.logical("or", source.Succeeds, e.and) }

func (e *expression) and() value { return e.logical("and", source.Fails, e.not) }

// logical returns the first operand whose truth decides, or else the last.
func (e *expression) logical(operator string, decides source.Status, operand func() value) value {
	left := operand()
	for e.accept(operator) {
		switch truth(left) {
		case decides:
			e.guarded(source.Fails, operand)
		case source.Unsure:
			left = e.guarded(source.Unsure, operand)
			if truth(left) != decides || left.Tag != boolTag {
				left = Unknown()
			}
		default:
			left = operand()
		}
	}
	return left
}

func (e *expression) not() value {
	if e.accept("not") {
		return BoolOf(truth(e.not()).Not())
	}
	return e.comparison()
}

// comparison reads a chain such as a < b <= c.
func (e *expression) comparison() value {
	left := e.binary(0)
	result, all := left, source.Succeeds
	for slices.Contains([]string{"==", "!=", "<", ">", "<=", ">=", "in", "not"}, e.peek()) {
		negated, operator, right := e.accept("not"), e.next(), e.binary(0)
		holds := truth(e.checked(operator, e.compare(left, operator, right)))
		if negated {
			holds, e.invalid = holds.Not(), e.invalid || operator != "in"
		}
		left, all = right, source.Both(all, holds)
		result = BoolOf(all)
	}
	return result
}

func (e *expression) binary(level int) value {
	if level == len(operators) {
		return e.filtered()
	}
	left := e.binary(level + 1)
	for slices.Contains(operators[level], e.peek()) {
		operator := e.next()
		left = e.checked(operator, operate(left, operator, e.binary(level+1)))
	}
	return left
}

// sequence reads values up to a closing bracket.
func (e *expression) sequence(end string) arguments {
	out := arguments{named: &source.Tree{Kind: source.Mapping}}
	for !e.accept(end) && !e.invalid {
		if len(e.tokens) > 1 && e.tokens[1] == "=" {
			name, _ := e.next(), e.next()
			out.named.Set(source.Key{Name: name, Value: cmp.Or(e.conditional(), Unknown())})
		} else if v := cmp.Or(e.conditional(), Unknown()); e.accept(":") {
			out.named.Set(source.Key{Name: v.Text, Number: v.Tag == NumberTag, Value: cmp.Or(e.conditional(), Unknown())})
		} else {
			out.list = append(out.list, v)
		}
		if e.peek() != end {
			e.expect(",")
		}
	}
	return out
}

// plugin reads the name of a filter or a test, without its collection, and its arguments.
func (e *expression) plugin() (name string, args arguments) {
	for name = e.next(); e.accept("."); {
		name = e.next()
	}
	if e.accept("(") {
		args = e.sequence(")")
	}
	return name, args
}

// filtered reads a value with its filters and tests.
func (e *expression) filtered() value {
	v := e.operand()
	for !e.invalid {
		switch {
		case e.accept("|"):
			name, args := e.plugin()
			v = e.checked(name, e.filter(name, v, args))
		case e.accept("is"):
			negated := e.accept("not")
			name, args := e.plugin()
			if args.named == nil && testOperand.MatchString(e.peek()) && !slices.Contains(keywords, e.peek()) {
				args.list = []value{cmp.Or(e.operand(), Unknown())}
			}
			v = e.checked(name, e.test(name, v, args))
			if negated {
				v = BoolOf(truth(v).Not())
			}
		default:
			return v
		}
	}
	return nil
}

// operand reads a value with its sign, fields and methods.
func (e *expression) operand() value {
	if e.accept("-") {
		return e.checked("-", operate(NumberOf(0), "-", e.operand()))
	}
	v := e.primary()
	for !e.invalid {
		switch {
		case e.accept("."):
			if name := e.next(); e.accept("(") {
				v = e.checked(name, e.method(name, v, e.sequence(")")))
			} else {
				v = e.Member(v, name)
			}
		case e.accept("["):
			v = e.subscript(v)
		default:
			return v
		}
	}
	return nil
}

func (e *expression) subscript(v value) value {
	from, to := NumberOf(0), NumberOf(math.MaxInt32)
	if e.peek() != ":" {
		from = e.conditional()
		if e.accept("]") {
			return e.Member(v, ArgumentText(from))
		}
	}
	e.expect(":")
	if e.peek() != "]" {
		to = e.conditional()
	}
	e.expect("]")
	return e.checked("", slice(v, from, to))
}

func (e *expression) primary() value {
	token := e.next()
	switch token {
	case "(":
		first := e.conditional()
		if e.accept(")") {
			return first
		}
		e.expect(",")
		return ListOf(append([]value{cmp.Or(first, Unknown())}, e.sequence(")").list...))
	case "[":
		return ListOf(e.sequence("]").list)
	case "{":
		return e.sequence("}").named
	case "true", "True", "false", "False":
		return unquotedValue(token)
	case "none", "None":
		return none()
	case source.Opaque:
		return Unknown()
	}
	switch {
	case len(token) > 1 && (token[0] == '"' || token[0] == '\'') && !codeEscape.MatchString(token):
		return TextOf(escapes.Replace(token[1 : len(token)-1]))
	case source.Digits.MatchString(token):
		if e.accept(".") {
			token += "." + e.next()
		}
		if v := unquotedValue(token); isNumber(v) {
			return v
		}
	case !Name.MatchString(token):
	case e.accept("("):
		return e.checked(token, e.function(token, e.sequence(")")))
	default:
		return e.env.Variable(e.State, token)
	}
	e.invalid = true
	return nil
}
