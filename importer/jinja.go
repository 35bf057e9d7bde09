package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file renders the Jinja templates of Ansible. Libraries fail on a value that only the running playbook knows, and
// do not say from which line of a template a line of the result comes; here such a value is opaque, and each line keeps
// its place.

// jinjaNode is a text, an expression or a statement of a template.
type jinjaNode struct {
	verb, text string // verb is "" for a text and {{ for an expression
	at         Place
	body       []*jinjaNode
	otherwise  *jinjaNode // elif or else
}

var (
	jinjaTag = lazyregexp.New(`(?s)\{%-?\s*raw\s*-?%\}(.*?)\{%-?\s*endraw\s*-?%\}|\{\{\s*(?:'[^'\n]*'|"[^"\n]*")\s*\}\}|\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}`)
	jinjaFor = lazyregexp.New(`(?s)^\(?([\w\s,]+?)\)?\s+in\b(.*?)(?:\sif\s(.*))?$`)
)

func isTemplate(text string) bool {
	return strings.Contains(text, "{{") || strings.Contains(text, "{%")
}

// parseJinja splits a template as Ansible does, which drops the line break after a statement.
func parseJinja(text string, at Place) []*jinjaNode {
	root := &jinjaNode{}
	open, trim, from := []*jinjaNode{root}, "", 0
	add := func(n *jinjaNode) { open[len(open)-1].body = append(open[len(open)-1].body, n) }
	for _, m := range append(jinjaTag.FindAllStringSubmatchIndex(text, -1), []int{len(text), len(text), -1, -1}) {
		before, tag := text[from:m[0]], text[m[0]:m[1]]
		kept := strings.TrimPrefix(before, trim)
		if trim == "-" {
			kept = strings.TrimLeft(before, " \t\n")
		}
		start := at.below(strings.Count(before[:len(before)-len(kept)], "\n"), "")
		if at = at.below(strings.Count(before, "\n"), ""); len(tag) > 2 && tag[2] == '-' {
			kept = strings.TrimRight(kept, " \t\n")
		}
		if add(&jinjaNode{text: kept, at: start}); len(tag) < 4 {
			break
		}
		n := &jinjaNode{verb: "{{", text: strings.TrimSpace(strings.Trim(tag[2:len(tag)-2], "-+")), at: at}
		if at, from, trim = at.below(strings.Count(tag, "\n"), ""), m[1], "\n"; tag[len(tag)-3] == '-' {
			trim = "-"
		} else if tag[1] == '{' {
			trim = ""
		}
		if tag[1] == '%' {
			n.verb = jinjaName.FindString(n.text)
			n.text = n.text[len(n.verb):]
		}
		switch last := len(open) - 1; {
		case m[2] >= 0:
			add(&jinjaNode{text: text[m[2]:m[3]], at: n.at})
		case tag[1] == '#':
		case n.verb == "elif" || n.verb == "else":
			if last > 0 {
				open[last].otherwise, open[last] = n, n
			}
		case strings.HasPrefix(n.verb, "end"):
			open = open[:max(last, 1)]
		case slices.Contains([]string{"if", "for", "macro", "block", "filter", "with", "call"}, n.verb) || n.verb == "set" && !strings.Contains(n.text, "="):
			add(n)
			open = append(open, n)
		default:
			add(n)
		}
	}
	return root.body
}

// render returns what a template produces.
func (s scope) render(text string, at Place) *document {
	out := &document{}
	s.locals = replaced(s.locals, nil)
	s.renderNodes(parseJinja(text, at), out)
	return out
}

func (s scope) renderNodes(nodes []*jinjaNode, out *document) {
	if s.depth++; s.depth > maxJinjaDepth {
		if len(nodes) > 0 {
			out.write(opaque, nodes[0].at)
		}
		return
	}
	for _, n := range nodes {
		switch s.evaluating = n.at; {
		case s.exhaustedBy(1 + len(n.text)/bytesPerStep):
			return
		case n.verb == "":
			out.add(documentOf(n.text, n.at))
		case n.verb == "{{":
			s.checkGroup(n)
			out.write(printed(s.evaluate(n.text)), n.at)
		case n.verb == "if":
			s.renderIf(n, out)
		case n.verb == "for":
			s.checkGroup(n)
			s.renderFor(n, out)
		case n.verb == "set":
			s.renderSet(n)
		case n.verb == "do":
			s.evaluate(n.text)
		case n.verb == "include":
			out.add(cmp.Or(s.template(s.evaluate(n.text).str()), documentOf(opaque+"\n", n.at)))
		case n.verb != "macro":
			s.renderNodes(n.body, out)
		}
	}
}

// renderIf takes the first branch that is not known to be false. If it is not known to be true either, the values that
// it sets are not known.
func (s scope) renderIf(n *jinjaNode, out *document) {
	for ; n != nil; n = n.otherwise {
		holds := succeeds
		if n.verb != "else" {
			holds = truth(s.evaluate(n.text))
		}
		if holds == fails {
			continue
		}
		branch := &document{}
		s.unsureBranch = s.unsureBranch || holds == unsure
		s.renderNodes(n.body, branch)
		if holds == unsure && len(out.lines) == 0 && singleWord.MatchString(branch.content()) { // the value of a variable
			out.write(opaque, n.at)
			return
		}
		for i, line := range branch.lines {
			name, _, sets := strings.Cut(line.text, "=")
			if i == 0 && out.open && len(out.lines) > 0 { // the condition is inside a value
				name, sets = "", !commonKeys.MatchString(out.lines[len(out.lines)-1].text) && strings.Trim(line.text, ",; ") != ""
			} else {
				name, sets = name+"=", sets && settingLike.MatchString(strings.TrimSpace(name)) && (decisive.MatchString(settingWords.Replace(name)) || !commonKeys.MatchString(name))
			}
			if sets && holds == unsure {
				branch.lines[i].text = name + opaque
			}
		}
		out.add(branch)
		return
	}
}

var singleWord = anyOf(`\w+`)

var settingWords = strings.NewReplacer(".", "_", "-", "_")

func (s scope) renderFor(n *jinjaNode, out *document) {
	m := jinjaFor.FindStringSubmatch(strings.TrimSpace(n.text))
	if m == nil {
		out.write(opaque, n.at)
		return
	}
	names, over := strings.Fields(strings.ReplaceAll(m[1], ",", " ")), s.evaluate(m[2])
	s.locals = replaced(s.locals, nil)
	bind := func(element *tree) {
		for i, name := range names {
			if s.locals.set(key{name: name, value: element}); len(names) > 1 {
				s.locals.set(key{name: name, value: s.member(element, strconv.Itoa(i))})
			}
		}
	}
	elements := slices.DeleteFunc(slices.Clone(elementsOf(over)), func(element *tree) bool {
		if s.exhaustedBy(len(names) + len(m[3])/bytesPerStep) {
			return true
		}
		bind(element)
		return m[3] != "" && truth(s.evaluate(m[3])) == fails
	})
	undecided, passes := 0, &document{}
	if len(elements) > 1 {
		for _, element := range elements {
			if bind(element); s.undecided(m[3]) || s.undecided(n.guard()) {
				undecided++
			}
		}
	}
	target := out
	if undecided > 1 {
		target = passes
	}
	for i, element := range elements {
		if s.exhaustedBy(stepsPerPass) {
			return
		}
		loop := object(n.at, "index", numberOf(i+1), "index0", numberOf(i), "length", numberOf(len(elements)),
			"first", boolOf(statusOf(i == 0)), "last", boolOf(statusOf(i == len(elements)-1)), "revindex", numberOf(len(elements)-i))
		if isUnknown(over) || over == nil {
			loop = unknownTree()
		}
		bind(element)
		s.locals.set(key{name: "loop", value: loop})
		s.renderNodes(n.body, target)
	}
	if len(passes.lines) == 1 && strings.TrimSpace(passes.lines[0].text) != "" { // any of the passes can make up the value
		passes.lines[0].text = settingStart.FindString(passes.lines[0].text) + opaque
	}
	out.add(passes)
	if len(elements) == 0 && n.otherwise != nil {
		s.renderNodes(n.otherwise.body, out)
	}
}

var settingStart = lazyregexp.New(`^\s*[\w.-]+\s*=`)

// undecided reports whether there is a condition and its value is not known.
func (s scope) undecided(condition string) bool {
	return condition != "" && !s.exhaustedBy(1+len(condition)/bytesPerStep) && truth(s.evaluate(condition)) == unsure
}

// guard returns the condition on the element under which the whole body of a loop stands, or "".
func (n *jinjaNode) guard() string {
	body := slices.DeleteFunc(slices.Clone(n.body), func(n *jinjaNode) bool { return n.verb+strings.TrimSpace(n.text) == "" })
	if len(body) != 1 || body[0].verb != "if" || body[0].otherwise != nil || strings.Contains(body[0].text, "loop.") {
		return ""
	}
	return body[0].text
}

func (s scope) renderSet(n *jinjaNode) {
	name, expression, inline := strings.Cut(n.text, "=")
	block := &document{}
	s.renderNodes(n.body, block)
	value, target := s.budgeted(textOf(block.content())), s.locals
	if inline {
		value = cmp.Or(s.evaluate(expression), unknownTree())
	}
	if s.unsureBranch && value.kind == scalar {
		value = unknownTree()
	}
	if owner, field, dotted := strings.Cut(strings.TrimSpace(name), "."); dotted && s.locals.peek(owner) != nil && s.locals.peek(owner).kind == mapping { // of a namespace
		if target, name = s.locals.peek(owner), field; value.kind != scalar { // it could contain itself
			value = s.resolved(value)
		}
	}
	target.set(key{name: strings.TrimSpace(name), value: value})
}

// resolved returns a copy of a value with the templates in it evaluated. One that is a single expression keeps its type.
func (s scope) resolved(t *tree) *tree {
	if s.depth++; t == nil {
		return nil
	} else if s.depth > maxJinjaDepth || s.exhausted() || t.tag == "!vault" {
		return unknownTree()
	}
	out := &tree{text: t.text, kind: t.kind, tag: t.tag, at: t.at, from: cmp.Or(t.from, t.at)}
	for _, element := range t.list {
		out.list = append(out.list, s.resolved(element))
	}
	for _, k := range t.keys {
		if value := s.resolved(k.value); value.tag != omitTag {
			out.set(key{s.resolved(&tree{text: k.name}).text, k.at, value})
		}
	}
	if word, ok := oldBooleans[t.text]; ok && len(t.text) < 4 && t.text[0] != 'o' {
		out.text, out.tag = word, boolTag
	}
	if t.kind != scalar || !isTemplate(t.text) {
		return out
	}
	s.evaluating = out.from
	var value *tree
	if nodes := parseJinja(strings.TrimSpace(t.text), out.from); len(nodes) == 3 && nodes[0].text+nodes[2].text == "" && nodes[1].verb == "{{" {
		s.checkGroup(nodes[1])
		value = cmp.Or(s.evaluate(nodes[1].text), unknownTree())
	} else if value = s.budgeted(textOf(s.render(t.text, out.from).content())); strings.HasPrefix(strings.TrimSpace(value.text), "[") {
		if literal := s.evaluate(value.text); literal != nil && literal.kind == list {
			value = literal
		}
	}
	placed := *value
	placed.at, placed.from = out.at, out.from
	return &placed
}
