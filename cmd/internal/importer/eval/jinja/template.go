package jinja

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file renders the statements of a template.

var (
	forClause = lazyregexp.New(`(?s)^\(?([\w\s,]+?)\)?\s+in\b(.*?)(?:\sif\s(.*))?$`)
)

// Render returns what a template produces.
func (s Evaluator) Render(text string, at source.Place) *source.Document {
	out := &source.Document{}
	s.Locals = source.Replaced(s.Locals, nil)
	s.renderNodes(parse(text, at), out)
	s.evaluating = at
	if out.Cut {
		s.overLimit(source.FileTooLong)
	}
	return out
}

func (s Evaluator) renderNodes(nodes []*node, out *source.Document) {
	s.Depth++
	if s.Depth > MaxDepth {
		if len(nodes) > 0 {
			s.evaluating = nodes[0].at
			s.notEvaluated("")
			out.Write(source.Opaque, nodes[0].at)
		}
		return
	}
	for _, n := range nodes {
		s.evaluating = n.at
		switch {
		case s.env.Exhausted(1 + len(n.text)/bytesPerStep):
			return
		case n.verb == "":
			out.Add(source.DocumentOf(n.text, n.at))
		case n.verb == "{{":
			s.env.Check(s.State, n.text, n.at)
			out.Write(s.printed(s.evaluate(n.text)), n.at)
		case n.verb == "if":
			s.renderIf(n, out)
		case n.verb == "for":
			s.env.Check(s.State, n.text, n.at)
			s.renderFor(n, out)
		case n.verb == "set":
			s.renderSet(n)
		case n.verb == "do":
			s.evaluate(n.text)
		case n.verb == "include":
			out.Add(cmp.Or(s.Template(s.evaluate(n.text).Str()), source.DocumentOf(source.Opaque+"\n", n.at)))
		case n.verb == "with":
			s.renderWith(n, out)
		case n.verb == "block":
			s.renderNodes(n.body, out)
		case n.verb != "macro": // its calls get the warning
			s.notEvaluated(n.verb)
			out.Write(source.Opaque+"\n", n.at)
		}
	}
}

// renderIf takes the first branch that is not known to be false. If it is not known to be true either, the values that
// it sets are not known.
func (s Evaluator) renderIf(n *node, out *source.Document) {
	for ; n != nil; n = n.otherwise {
		holds := source.Succeeds
		s.evaluating = n.at
		if n.verb != "else" {
			holds = truth(s.evaluate(n.text))
		}
		if holds == source.Fails {
			continue
		}
		branch := &source.Document{}
		s.UnsureBranch = s.UnsureBranch || holds == source.Unsure
		s.renderNodes(n.body, branch)
		if holds == source.Unsure && len(out.Lines) == 0 && singleWord.MatchString(branch.Content()) { // the value of a variable
			out.Write(source.Opaque, n.at)
			return
		}
		if holds == source.Unsure {
			hideValues(branch, out)
		}
		out.Add(branch)
		return
	}
}

// hideValues makes the values unknown that a branch adds to a document, except for those of names, addresses and security.
func hideValues(branch, before *source.Document) {
	for i, line := range branch.Lines {
		name, _, sets := strings.Cut(line.Text, "=")
		switch {
		case i == 0 && before.Open && len(before.Lines) > 0: // the condition is inside a value
			if !source.CommonKeys.MatchString(before.Lines[len(before.Lines)-1].Text) && strings.Trim(line.Text, ",; ") != "" {
				branch.Lines[i].Text = source.Opaque
			}
		case !sets || !source.SettingLike.MatchString(strings.TrimSpace(name)):
		case source.Decisive.MatchString(source.SettingWords.Replace(name)) || !source.CommonKeys.MatchString(name):
			branch.Lines[i].Text = name + "=" + source.Opaque
		}
	}
}

var singleWord = source.AnyOf(`\w+`)

func (s Evaluator) renderFor(n *node, out *source.Document) {
	m := forClause.FindStringSubmatch(strings.TrimSpace(n.text))
	if m == nil {
		s.notEvaluated(n.verb)
		out.Write(source.Opaque, n.at)
		return
	}
	names, condition, e := strings.Fields(strings.ReplaceAll(m[1], ",", " ")), m[3], s.expression(m[2])
	over, undecided := e.finish(e.checked(n.verb, e.iterable(e.conditional()))), 0
	elements := slices.DeleteFunc(ElementsOf(over), func(element value) bool {
		if s.env.Exhausted(len(names) + len(s.Locals.Pairs())) {
			return true
		}
		pass := s.with(names, element)
		holds := pass.holds(condition)
		if holds == source.Unsure || (holds == source.Succeeds && pass.holds(n.guard()) == source.Unsure) {
			undecided++
		}
		return holds == source.Fails
	})
	passes, target := &source.Document{}, out
	if undecided > 1 {
		target = passes
	}
	for i, element := range elements {
		if s.env.Exhausted(StepsPerPass) {
			return
		}
		pass, loop := s.with(names, element), loopVariable(elements, i)
		if isOpaque(over) {
			loop, pass.UnsureBranch = Unknown(), true
		}
		pass.Locals.Set(source.Key{Name: "loop", Value: loop})
		pass.renderNodes(n.body, target)
	}
	if len(passes.Lines) == 1 && strings.TrimSpace(passes.Lines[0].Text) != "" { // any of the passes can make up the value
		passes.Lines[0].Text = settingStart.FindString(passes.Lines[0].Text) + source.Opaque
	}
	out.Add(passes)
	if len(elements) == 0 && n.otherwise != nil {
		s.renderNodes(n.otherwise.body, out)
	}
}

// with returns the evaluator of one pass of a loop. What a pass sets is gone in the next.
func (s Evaluator) with(names []string, element value) Evaluator {
	s.Locals = source.Replaced(s.Locals, nil)
	for i, name := range names {
		v := element
		if len(names) > 1 {
			v = s.Member(element, strconv.Itoa(i))
		}
		s.Locals.Set(source.Key{Name: name, Value: v})
	}
	return s
}

func loopVariable(elements []value, i int) value {
	n := len(elements)
	return source.Object(source.Place{}, "index", NumberOf(i+1), "index0", NumberOf(i), "revindex", NumberOf(n-i), "revindex0", NumberOf(n-i-1),
		"length", NumberOf(n), "first", boolean(i == 0), "last", boolean(i == n-1),
		"previtem", cmp.Or(elements[max(i-1, 0):i]...), "nextitem", cmp.Or(elements[i+1:]...))
}

var settingStart = lazyregexp.New(`^\s*[\w.-]+\s*=`)

// holds evaluates a condition, which may be empty, without changing any value.
func (s Evaluator) holds(condition string) source.Status {
	if condition == "" || s.env.Exhausted(1+len(condition)/bytesPerStep) {
		return source.Succeeds
	}
	e := s.expression(condition)
	v := e.conditional()
	e.effects = slices.DeleteFunc(e.effects, func(effect effect) bool { return effect.target != nil })
	return truth(e.finish(v))
}

// guard returns the condition on the element under which the whole body of a loop stands, or "".
func (n *node) guard() string {
	body := slices.DeleteFunc(slices.Clone(n.body), func(n *node) bool { return n.verb+strings.TrimSpace(n.text) == "" })
	if len(body) != 1 || body[0].verb != "if" || body[0].otherwise != nil || strings.Contains(body[0].text, "loop.") {
		return ""
	}
	return body[0].text
}

func (s Evaluator) renderWith(n *node, out *source.Document) {
	s.Locals = source.Replaced(s.Locals, s.evaluate("dict("+n.text+")"))
	s.renderNodes(n.body, out)
}

var setTarget = source.AnyOf(`\w+(\.\w+)?`)

func (s Evaluator) renderSet(n *node) {
	name, code, inline := strings.Cut(n.text, "=")
	name = strings.TrimSpace(name)
	if !setTarget.MatchString(name) { // several names, or a filter
		s.notEvaluated(n.verb)
		for one := range strings.SplitSeq(name, ",") {
			s.Locals.Set(source.Key{Name: Name.FindString(strings.Trim(one, "( ")), Value: Unknown()})
		}
		return
	}
	block := &source.Document{}
	s.renderNodes(n.body, block)
	if block.Cut {
		s.overLimit(source.FileTooLong)
	}
	v, target := s.Budgeted(TextOf(block.Content())), s.Locals
	if inline {
		v = cmp.Or(s.evaluate(code), Unknown())
	}
	if s.UnsureBranch && v.Kind == source.Scalar {
		v = Unknown()
	}
	owner, field, dotted := strings.Cut(name, ".")
	if namespace := s.Locals.Peek(owner); dotted && namespace != nil && namespace.Kind == source.Mapping {
		target, name = namespace, field
		if v.Kind != source.Scalar { // it could contain itself
			v = s.Resolved(v)
		}
	}
	target.Set(source.Key{Name: name, Value: v})
}

// Resolved returns a copy of a value with the templates in it evaluated. One that is a single expression keeps its type.
func (s Evaluator) Resolved(t *source.Tree) *source.Tree {
	if t == nil {
		return nil
	}
	s.Depth++
	if s.Depth > MaxDepth || s.env.Exhausted(1) || t.Tag == "!vault" {
		return Unknown()
	}
	from := cmp.Or(t.From, t.At)
	s.evaluating = cmp.Or(from, s.evaluating)
	out := source.Tree{Kind: t.Kind, Tag: t.Tag}
	if t.Kind == source.Scalar {
		out = *s.scalar(t)
	}
	for _, element := range t.List {
		out.List = append(out.List, s.Resolved(element))
	}
	if t.Kind == source.Mapping {
		for _, k := range t.Keys {
			k.Value = s.Resolved(k.Value)
			if k.Value.Tag != omitTag {
				k.Name = s.scalar(TextOf(k.Name)).Text
				out.Set(k)
			}
		}
	}
	out.At, out.From = t.At, from
	return &out
}

// scalar returns the value of a scalar in a file. One without a tag is from an inventory, where it is a literal of Python.
func (s Evaluator) scalar(t value) value {
	switch {
	case IsTemplate(t.Text) && t.Tag != "!unsafe":
		return s.expanded(t.Text)
	case t.Unquoted || (t.Tag == "" && (t.Text == "True" || t.Text == "False")):
		return unquotedValue(t.Text)
	}
	return &source.Tree{Text: t.Text, Tag: t.Tag, Keys: t.Keys}
}

// expanded returns the value of a template in a variable. As in Ansible before 2.19, a text that spells a list or a boolean becomes one.
func (s Evaluator) expanded(template string) value {
	nodes := parse(strings.TrimSpace(template), s.evaluating)
	if len(nodes) == 3 && nodes[0].text+nodes[2].text == "" && nodes[1].verb == "{{" {
		s.env.Check(s.State, nodes[1].text, nodes[1].at)
		return cmp.Or(s.evaluate(nodes[1].text), Unknown())
	}
	v := s.Budgeted(TextOf(s.Render(template, s.evaluating).Content()))
	if text := strings.TrimSpace(v.Text); strings.HasPrefix(text, "[") || text == "True" || text == "False" {
		e := s.expression(text)
		if spelt := e.primary(); !e.invalid && len(e.tokens)+len(e.effects) == 0 {
			return spelt
		}
	}
	return v
}
