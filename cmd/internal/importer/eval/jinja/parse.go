package jinja

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file splits a template into texts, expressions and statements.

// node is a text, an expression or a statement of a template.
type node struct {
	verb, text string // verb is "" for a text and {{ for an expression
	at         source.Place
	body       []*node
	otherwise  *node // elif or else
}

var tagPattern = lazyregexp.New(`(?s)\{%-?\s*raw\s*-?%\}(.*?)\{%-?\s*endraw\s*-?%\}|` +
	`\{\{\s*(?:'[^'\n]*'|"[^"\n]*")\s*\}\}|\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\}`)

// IsTemplate says that a text has an expression or a statement.
func IsTemplate(text string) bool {
	return strings.Contains(text, "{{") || strings.Contains(text, "{%")
}

// parser has the statements that are not closed yet, below a root.
type parser struct{ open []*node }

// parse returns the nodes of a template.
func parse(text string, at source.Place) []*node {
	root := &node{}
	p, previous := parser{[]*node{root}}, ""
	for {
		m := tagPattern.FindStringSubmatchIndex(text)
		if m == nil {
			break
		}
		before, tag := text[:m[0]], wholeTag(text[m[0]:], m[1]-m[0])
		p.addText(previous, before, tag, at)
		at = at.Below(strings.Count(before, "\n"), "")
		if m[2] >= 0 {
			p.add(&node{text: text[m[2]:m[3]], at: at})
		} else if tag[1] != '#' {
			p.addTag(tag, at)
		}
		text, previous, at = text[m[0]+len(tag):], tag, at.Below(strings.Count(tag, "\n"), "")
	}
	p.addText(previous, text, "", at)
	if len(p.open) > 1 {
		root.body = append(root.body, &node{verb: "end" + p.open[1].verb, at: p.open[1].at})
	}
	return root.body
}

var braceToken = lazyregexp.New(`"[^"]*"|'[^']*'|[{}]`)

// wholeTag returns the tag that begins a text. It is longer than n if the braces there close a mapping or stand in a string.
func wholeTag(text string, n int) string {
	const longest = 4 << 10 // so that unclosed tags do not take quadratic time
	if text[1] != '{' || !strings.Contains(text[2:n], "{") {
		return text[:n]
	}
	depth := 0
	for _, m := range braceToken.FindAllStringIndex(text[:min(len(text), longest)], -1) {
		switch text[m[0]] {
		case '{':
			depth++
		case '}':
			depth--
			if depth == 0 {
				return text[:m[1]]
			}
		}
	}
	return text[:n]
}

func (p *parser) add(n *node) {
	parent := p.open[len(p.open)-1]
	parent.body = append(parent.body, n)
}

// addText adds the text between two tags. Ansible drops the line break after a statement.
func (p *parser) addText(previous, text, next string, at source.Place) {
	kept := text
	switch previous[max(len(previous)-3, 0):] {
	case "-%}", "-}}", "-#}":
		kept = strings.TrimLeft(text, " \t\n")
	case "", "+%}", "+#}":
	default:
		if previous[1] != '{' {
			kept = strings.TrimPrefix(text, "\n")
		}
	}
	at = at.Below(strings.Count(text[:len(text)-len(kept)], "\n"), "")
	if next != "" && next[2] == '-' {
		kept = strings.TrimRight(kept, " \t\n")
	}
	p.add(&node{text: kept, at: at})
}

var blockStatements = []string{"if", "for", "macro", "block", "filter", "with", "call", "autoescape"}

func (p *parser) addTag(tag string, at source.Place) {
	n := &node{verb: "{{", text: strings.TrimSpace(strings.Trim(tag[2:len(tag)-2], "-+")), at: at}
	if tag[1] == '%' {
		n.verb = cmp.Or(Name.FindString(n.text), "{%")
		n.text = strings.TrimSuffix(strings.TrimPrefix(n.text, n.verb), ":")
	}
	switch last := len(p.open) - 1; {
	case last > 0 && (n.verb == "elif" || n.verb == "else"):
		p.open[last].otherwise, p.open[last] = n, n
	case last > 0 && strings.HasPrefix(n.verb, "end"):
		p.open = p.open[:last]
	case slices.Contains(blockStatements, n.verb) || (n.verb == "set" && !strings.Contains(n.text, "=")):
		p.add(n)
		p.open = append(p.open, n)
	default:
		p.add(n)
	}
}
