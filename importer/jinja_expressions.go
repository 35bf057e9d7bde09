package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file evaluates the expressions of Jinja. A value is a tree; nil is an undefined one.

// The tags of values that are more than their text.
const (
	boolTag    = "!!bool"
	numberTag  = "!!int"
	stringTag  = "!!str"
	omitTag    = "!omit"
	hostsTag   = "!hostvars"
	hostTag    = "!host"    // the variables of the host that the text names
	groupsTag  = "!groups"  // the hosts by group
	addressTag = "!address" // a fact about a network interface; each of its fields is the address
)

func textOf(text string) *tree { return &tree{text: text, tag: stringTag} }
func numberOf(n int) *tree     { return &tree{text: strconv.Itoa(n), tag: numberTag} }
func unknownTree() *tree       { return textOf(opaque) }
func listOf(l []*tree) *tree   { return &tree{kind: list, list: l[:min(len(l), maxElements+1)]} }
func isUnknown(t *tree) bool   { return t != nil && strings.Contains(t.text, opaque) }

func textList(texts []string) *tree {
	var out []*tree
	for _, text := range texts {
		out = append(out, textOf(text))
	}
	return listOf(out)
}

func boolOf(s status) *tree {
	if s == unsure {
		return unknownTree()
	}
	return &tree{text: strconv.FormatBool(s == succeeds), tag: boolTag}
}

// truth evaluates a condition. An undefined variable may be given when the playbook is run.
func truth(t *tree) status {
	switch {
	case t == nil || t.text == opaque:
		return unsure
	case t.kind != scalar:
		return statusOf(len(t.list)+len(t.keys) > 0)
	}
	return statusOf(!slices.Contains([]string{"", "false", "0", "no"}, strings.ToLower(t.text)))
}

// printed returns a value as a template writes it; lists and mappings are in JSON.
func printed(t *tree) string {
	switch {
	case t == nil || len(t.text) > maxShellValue:
		return opaque
	case t.kind == scalar:
		return t.text
	case t.kind == null:
		return ""
	}
	return jsonOf(t, 0)
}

func jsonOf(t *tree, depth int) string {
	var parts []string
	size := 0
	add := func(name string, value *tree) {
		if size < maxShellValue {
			parts = append(parts, name+jsonOf(value, depth+1))
			size += len(parts[len(parts)-1]) + 1
		}
	}
	if t == nil || depth > maxDepth+1 {
		return opaque
	}
	for _, element := range t.list {
		add("", element)
	}
	for _, k := range t.keys {
		add(strconv.Quote(k.name)+": ", k.value)
	}
	switch {
	case t.kind == list:
		return "[" + strings.Join(parts, ", ") + "]"
	case t.kind == mapping:
		return "{" + strings.Join(parts, ", ") + "}"
	case t.kind == null:
		return "null"
	case t.tag == boolTag || t.tag == numberTag:
		return t.text
	}
	return strings.ReplaceAll(strconv.Quote(t.text), `\ue000`, opaque)
}

// elementsOf returns what a loop over a value visits: one unknown element if the value is not known.
func elementsOf(t *tree) []*tree {
	if t == nil || isUnknown(t) {
		return []*tree{unknownTree()}
	}
	out := slices.Clone(t.list)
	for _, k := range t.keys {
		out = append(out, textOf(k.name))
	}
	return out
}

var (
	jinjaName  = lazyregexp.New(`^[A-Za-z_]\w*`)
	jinjaToken = lazyregexp.New(`(?s)"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|\w+|[=!<>]=|//|\*\*|\S`)
	escapes    = strings.NewReplacer(`\n`, "\n", `\t`, "\t", `\\`, `\`, `\'`, `'`, `\"`, `"`)
	// operators are the binary ones, from the weakest to the strongest.
	operators = [][]string{{"or"}, {"and"}, {"==", "!=", "<", ">", "<=", ">=", "in", "not"}, {"+", "-"}, {"~"}, {"*", "/", "//", "%", "**"}}
)

// expression evaluates tokens while it parses them.
type expression struct {
	scope
	tokens  []string
	invalid bool
}

// evaluate returns the value of an expression, which is unknown if its syntax is not supported.
func (s scope) evaluate(text string) *tree {
	e := &expression{scope: s, tokens: jinjaToken.FindAllString(text, maxShellSteps)}
	if value := e.conditional(); !e.invalid && len(e.tokens) == 0 {
		return value
	}
	return unknownTree()
}

// budgeted returns a computed value, which is unknown if it exceeds the budget.
func (s scope) budgeted(t *tree) *tree {
	if t == nil {
		return nil
	}
	if !s.budget.spend(s.evaluating, length(t.text)+times(len(t.list), elementSize)) {
		return unknownTree()
	}
	if len(t.list) > maxElements {
		s.overLimit("", s.evaluating, tooMany, maxElements)
	}
	return t
}

func (e *expression) accept(tokens ...string) bool {
	if len(e.tokens) < len(tokens) || !slices.Equal(e.tokens[:len(tokens)], tokens) {
		return false
	}
	e.tokens = e.tokens[len(tokens):]
	return true
}

func (e *expression) next() string {
	token := firstOr(e.tokens, "")
	e.invalid = !e.accept(token) || e.invalid
	return token
}

func (e *expression) conditional() *tree {
	if e.depth++; e.depth > 2*maxJinjaDepth || e.exhausted() {
		e.invalid, e.tokens = true, nil
		return nil
	}
	defer func() { e.depth-- }()
	value := e.binary(0)
	if !e.accept("if") {
		return value
	}
	holds, other := truth(e.binary(0)), textOf("")
	if e.accept("else") {
		other = e.conditional()
	}
	return [...]*tree{unknownTree(), value, other}[holds]
}

func (e *expression) binary(level int) *tree {
	if level == len(operators) {
		return e.filtered()
	}
	if level == 2 && e.accept("not") {
		return boolOf(truth(e.binary(level)).not())
	}
	left := e.binary(level + 1)
	for slices.Contains(operators[level], firstOr(e.tokens, "")) {
		if operator := e.next(); operator == "not" && e.accept("in") {
			left = boolOf(truth(operate(left, "in", e.binary(level+1))).not())
		} else if right := e.binary(level + 1); operator == "==" && e.assumed && left.str() == assumedHost+"1" && !strings.HasPrefix(right.str(), assumedHost) {
			left = unknownTree() // the real host may have that name
		} else {
			left = e.budgeted(operate(left, operator, right))
		}
	}
	return left
}

func operate(a *tree, operator string, b *tree) *tree {
	switch {
	case operator == "and":
		return boolOf(both(truth(a), truth(b)))
	case operator == "or" && truth(a) == unsure:
		return boolOf(either(unsure, truth(b)))
	case operator == "or":
		return [...]*tree{succeeds: a, fails: b}[truth(a)]
	case a == nil || b == nil:
		return unknownTree()
	case operator == "+" && a.kind == list && b.kind == list:
		return listOf(slices.Concat(a.list, b.list))
	case operator == "~" || operator == "+" && a.tag != numberTag && b.tag != numberTag && a.kind == scalar && b.kind == scalar:
		return textOf(printed(a) + printed(b))
	case operator == "%" && strings.Contains(a.text, "%"):
		return formatted(a.text, percentField, append(b.list, b))
	case isUnknown(a) || isUnknown(b):
		return unknownTree()
	case operator == "in" && b.kind == scalar:
		return boolOf(statusOf(strings.Contains(b.text, a.text)))
	case operator == "in":
		return boolOf(statusOf(slices.ContainsFunc(elementsOf(b), func(e *tree) bool { return e.text == a.text })))
	case operator == "==" || operator == "!=":
		return boolOf(statusOf((printed(a) == printed(b) || a.tag == boolTag && strings.EqualFold(a.text, b.text)) == (operator == "==")))
	}
	x, errX := strconv.Atoi(a.text)
	y, errY := strconv.Atoi(b.text)
	switch result, known := map[string]int{"+": x + y, "-": x - y, "*": x * y}[operator]; {
	case errX != nil || errY != nil:
	case known:
		return numberOf(result)
	case operator[0] == '<' || operator[0] == '>':
		return boolOf(ordered(cmp.Compare(x, y), operator))
	case y != 0 && operator == "%":
		return numberOf(x % y)
	case y != 0 && (operator == "//" || operator == "/" && x%y == 0):
		return numberOf(x / y)
	case y != 0 && operator == "/":
		return textOf(strconv.Itoa(x/y) + ".5") // int and round need no more than that
	}
	return unknownTree()
}

// ordered says whether the result of a comparison satisfies an operator.
func ordered(order int, operator string) status {
	operator = cmp.Or(map[string]string{"lt": "<", "le": "<=", "gt": ">", "ge": ">=", "eq": "==", "ne": "<>", "!=": "<>"}[operator], operator)
	return statusOf(strings.Contains(operator, [...]string{"<", "=", ">"}[order+1]))
}

// arguments are those of a call, a filter or a test.
type arguments struct {
	list  []*tree
	named *tree
}

// get returns an argument by its position or its name, or nil.
func (a arguments) get(i int, name string) *tree {
	if i < len(a.list) {
		return a.list[i]
	}
	return a.named.peek(name)
}

// sequence reads values up to a closing bracket.
func (e *expression) sequence(end string) arguments {
	out := arguments{named: &tree{kind: mapping}}
	for !e.accept(end) && !e.invalid {
		if len(e.tokens) > 1 && e.tokens[1] == "=" {
			name, _ := e.next(), e.next()
			out.named.set(key{name: name, value: cmp.Or(e.conditional(), unknownTree())})
		} else if value := cmp.Or(e.conditional(), unknownTree()); e.accept(":") {
			out.named.set(key{name: value.text, value: cmp.Or(e.conditional(), unknownTree())})
		} else {
			out.list = append(out.list, value)
		}
		e.accept(",")
	}
	return out
}

func (e *expression) callArguments() arguments {
	if e.accept("(") {
		return e.sequence(")")
	}
	return arguments{}
}

// filtered reads a value with its fields, methods, filters and tests.
func (e *expression) filtered() *tree {
	value := e.primary()
	for !e.invalid {
		switch {
		case e.accept("|"):
			name := e.next()
			for e.accept(".") { // ansible.builtin.default
				name = e.next()
			}
			value = e.budgeted(e.filter(name, value, e.callArguments()))
		case e.accept("is"):
			negated, name := e.accept("not"), e.next()
			args := e.callArguments()
			if args.named == nil && (name == "sameas" || name == "equalto" || name == "in") {
				args.list = []*tree{e.primary()}
			}
			if value = boolOf(jinjaTest(name, value, args)); negated {
				value = boolOf(truth(value).not())
			}
		case e.accept("."):
			if name := e.next(); e.accept("(") {
				value = e.budgeted(e.method(name, value, e.sequence(")")))
			} else {
				value = e.member(value, name)
			}
		case e.accept("["):
			value = e.subscript(value)
		default:
			return value
		}
	}
	return nil
}

func (e *expression) subscript(value *tree) *tree {
	from, to := numberOf(0), numberOf(maxShellValue)
	if firstOr(e.tokens, "") != ":" {
		if from = e.conditional(); e.accept("]") {
			return e.member(value, printed(from))
		}
	}
	if e.invalid = e.invalid || !e.accept(":"); !e.accept("]") {
		to, e.invalid = e.conditional(), e.invalid || !e.accept("]")
	}
	if value == nil || isUnknown(value) || isUnknown(from) || isUnknown(to) {
		return unknownTree()
	}
	n := len(value.list) + len(value.text)
	bound := func(t *tree) int { // a negative one counts from the end
		if i := t.num(0); i >= 0 {
			return min(i, n)
		}
		return max(n+t.num(0), 0)
	}
	if i, j := bound(from), bound(to); value.kind == list {
		return listOf(slices.Clone(value.list[i:max(i, j)]))
	}
	return textOf(value.text[bound(from):max(bound(from), bound(to))])
}

func (e *expression) primary() *tree {
	switch token := e.next(); {
	case token == "":
	case token == "-" && digits.MatchString(firstOr(e.tokens, "")):
		return &tree{text: "-" + e.next(), tag: numberTag}
	case len(token) > 1 && (token[0] == '"' || token[0] == '\''):
		return textOf(escapes.Replace(token[1 : len(token)-1]))
	case digits.MatchString(token):
		if e.accept(".") {
			token += "." + e.next()
		}
		return &tree{text: token, tag: numberTag}
	case token == "(" && !e.accept(")"):
		first := e.conditional()
		if e.accept(")") {
			return first
		}
		e.accept(",")
		return listOf(append([]*tree{cmp.Or(first, unknownTree())}, e.sequence(")").list...))
	case token == "[":
		return listOf(e.sequence("]").list)
	case token == "{":
		return e.sequence("}").named
	case strings.EqualFold(token, "true") || strings.EqualFold(token, "false"):
		return &tree{text: strings.ToLower(token), tag: boolTag}
	case strings.EqualFold(token, "none"):
		return &tree{kind: null}
	case !jinjaName.MatchString(token):
		e.invalid = true
	case e.accept("("):
		return e.budgeted(e.function(token, e.sequence(")")))
	default:
		return e.variable(token)
	}
	return nil
}

// member returns a field or an element of a value.
func (s scope) member(t *tree, name string) *tree {
	switch i, err := strconv.Atoi(name); {
	case t == nil || t.tag == addressTag:
		return t
	case t.tag == resultTag && t.peek(name) != nil:
		return t.peek(name)
	case isUnknown(t) || strings.Contains(name, opaque):
		return unknownTree()
	case t.tag == hostsTag:
		return &tree{text: name, tag: hostTag}
	case t.tag == hostTag:
		return s.variableOf(t.text, name)
	case t.tag == groupsTag:
		return s.group(name)
	case t.kind == mapping:
		return t.peek(name)
	case err == nil && i < len(t.list) && i >= -len(t.list):
		return t.list[(i+len(t.list))%len(t.list)]
	case err == nil && i < len(t.text) && i >= -len(t.text):
		return textOf(t.text[(i+len(t.text))%len(t.text):][:1])
	}
	return nil
}
