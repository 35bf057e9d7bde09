package source

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/yamlerror"
)

// This file parses YAML and JSON into trees.

// Limits of one file.
const (
	MaxAliased = 300_000 // values that aliases repeat
	MaxNesting = 200
)

// ReadYAML reads all documents of a file.
func (n *Notes) ReadYAML(text string, at Place) []*Tree {
	if !n.AdmitsData(text, at) {
		return nil
	}
	var out []*Tree
	c := &yamlReader{Notes: n, at: at, lines: strings.Split(text, "\n"), room: Length(text) + MaxValueSize}
	dec := yaml.NewDecoder(strings.NewReader(text))
	for {
		doc, err := nextDocument(dec)
		if errors.Is(err, io.EOF) {
			return out
		}
		if err != nil {
			c.explain(text, err)
			return out
		}
		if len(doc.Content) == 1 {
			c.markEntries(doc.Content[0], c.findSeparator(doc.Content[0].Line))
			if t := c.tree(doc.Content[0], 0); t != nil && t.Kind != Null {
				out = append(out, t)
			}
		}
	}
}

// explain notes why a text is not YAML.
func (c *yamlReader) explain(text string, err error) {
	mistake := yamlerror.Explain(text, err)
	isTemplate := strings.Contains(c.lines[mistake.Line-1], "{{") || strings.Contains(text, "{{-") || strings.Contains(text, "{{ .Values")
	if isTemplate {
		mistake.Col = 1
		mistake.Text = i18n.T("invalid YAML: this is a template; pass the rendered file (helm template) or its values")
	}
	c.Fail(c.place(&yaml.Node{Line: mistake.Line, Column: mistake.Col}), "", "%s", mistake.Text)
}

var (
	// TemplateExpression matches a tag of Helm, Jinja, Terraform or ERB.
	TemplateExpression = lazyregexp.New(`\{\{[^\n]*?\}\}|\{%[^\n]*?%\}|%\{[^}\n]*\}|<%[^\n]*?%>`)
	// TemplateLine matches a line that holds only such tags.
	TemplateLine = lazyregexp.New(`(?m)^[ \t]*(?:(?:` + TemplateExpression.String() + `)[ \t]*)+$`)
)

// ReadTemplate reads YAML that may be a template of Helm, Jinja or a similar tool whose values are not known.
// Expressions become placeholders, and lines that hold nothing else are left out with a warning.
func (l *Log) ReadTemplate(text string, at Place) []*Tree {
	if !l.AdmitsData(text, at) {
		return nil
	}
	plain, filled := l.Quiet(), l.Quiet()
	docs := plain.ReadYAML(text, at)
	if first := TemplateExpression.FindStringIndex(text); len(plain.Problems) > 0 && first != nil {
		others := filled.ReadYAML(TemplateExpression.ReplaceAllLiteralString(TemplateLine.ReplaceAllString(text, ""), "$"+TemplateVariable), at)
		if len(filled.Problems) == 0 {
			l.Unread("", at.Below(strings.Count(text[:first[0]], "\n"), ""), "",
				"the file is a template, and its expressions were not evaluated; pass the rendered file")
			return others
		}
	}
	l.Problems, l.Warnings = append(l.Problems, plain.Problems...), append(l.Warnings, plain.Warnings...)
	return docs
}

func nextDocument(dec *yaml.Decoder) (*yaml.Node, error) {
	doc := &yaml.Node{}
	return doc, Safely(func() error { return dec.Decode(doc) })
}

var (
	// oldBooleans are those of YAML 1.1, which Helm, Kubernetes, Ansible and Spring Boot read.
	oldBooleans = map[string]string{"yes": "true", "on": "true", "no": "false", "off": "false"}
	// keyName matches what is a key, and no part of a password that YAML takes for one.
	keyName    = lazyregexp.New(`^([a-z][a-zA-Z]*-?\d?|[a-zA-Z]\w*([._-]\w+)+|[A-Z]+)$`)
	switchName = lazyregexp.New(`[eE]nabled?$|^enable|^create$|Only$|^durable$|_combined$`)
)

// yamlReader makes trees of the library's nodes, with aliases and merge keys expanded.
type yamlReader struct {
	*Notes
	at      Place
	lines   []string
	aliases int   // that are being expanded
	aliased int   // values; see MaxAliased
	room    int64 // the bytes of text that the trees may still get; aliases repeat it
	refused bool
}

// fits counts a node with the texts directly in it, and refuses the file at the first one that exceeds a limit.
func (c *yamlReader) fits(n *yaml.Node, depth int) bool {
	c.room -= Length(n.Value)
	for i := 0; n.Kind == yaml.MappingNode && i < len(n.Content); i += 2 {
		c.room -= Length(n.Content[i].Value)
	}
	if c.aliases > 0 {
		c.aliased++
	}
	if !c.refused && (c.room < 0 || c.aliased >= MaxAliased || depth >= MaxNesting) {
		c.refused = true
		c.Fail(c.place(n), "", "the file is nested too deeply, or its aliases expand infinitely")
	}
	return !c.refused
}

func (c *yamlReader) place(n *yaml.Node) Place {
	return Place{c.at.File, c.at.Line + max(n.Line, 1) - 1, max(c.at.Col, 1) + max(n.Column, 1) - 1}
}

// findSeparator returns the line that ends the document which has a line, or the one after the last.
func (c *yamlReader) findSeparator(line int) int {
	for line < len(c.lines) && !strings.HasPrefix(c.lines[line], "---") {
		line++
	}
	return line + 1
}

// commandKey matches the keys of lists whose elements are the words of one command.
var commandKey = AnyOf(`command args entrypoint test`)

// markEntries records the keys and list elements below a node that ends before a line. The library tells only where nodes begin.
func (c *yamlReader) markEntries(n *yaml.Node, end int) {
	step := 1
	if n.Kind == yaml.MappingNode {
		step = 2
	}

	for i := len(n.Content) - step; i >= 0; i -= step {
		c.Extents.Mark(c.place(n.Content[i]), c.at.Line+end-2)
		if value := n.Content[i+step-1]; value.Kind != yaml.SequenceNode || !commandKey.MatchString(n.Content[i].Value) {
			c.markEntries(value, end)
		}
		end = n.Content[i].Line
		if n.Style&yaml.FlowStyle != 0 { // the entry before it can end on that line
			end++
		}
	}
}

func (c *yamlReader) tree(n *yaml.Node, depth int) *Tree {
	if !c.fits(n, depth) {
		return nil
	}
	out := &Tree{At: c.place(n), Tag: n.Tag}
	switch n.Kind {
	case yaml.AliasNode:
		c.aliases++
		out = c.tree(n.Alias, depth+1)
		c.aliases--
	case yaml.ScalarNode:
		out.Text, out.From, out.Unquoted = n.Value, out.At, n.Style == 0
		if n.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 && n.Line < len(c.lines) {
			out.From = Place{c.at.File, out.At.Line, max(c.at.Col, 1)}.Below(1, c.lines[n.Line])
		}
		if n.Tag == "!!bool" {
			out.Text = strings.ToLower(out.Text)
		}
		if n.Tag == "!!null" {
			out.Kind = Null
		}
	case yaml.SequenceNode:
		out.Kind = List
		for _, item := range n.Content {
			if t := c.tree(item, depth+1); t != nil {
				out.List = append(out.List, t)
			}
		}
	case yaml.MappingNode:
		out.Kind = Mapping
		if len(n.Content) > 0 && n.Content[0].Kind == yaml.MappingNode { // {{ name }} without quotes
			return &Tree{Text: "{{ }}", At: out.At, From: out.At}
		}
		c.addKeys(n, depth, out)
	}
	return out
}

// addKeys adds the keys of a mapping to its tree.
func (c *yamlReader) addKeys(n *yaml.Node, depth int, out *Tree) {
	written := map[string]bool{} // as opposed to merged
	for i := 0; i+1 < len(n.Content); i += 2 {
		name, value := n.Content[i], c.tree(n.Content[i+1], depth+1)
		switch {
		case value == nil:
		case name.Tag == "!!merge":
			out.merge(value)
		default:
			at := c.place(name)
			if text, ok := oldBooleans[strings.ToLower(value.Text)]; ok && n.Content[i+1].Style == 0 && switchName.MatchString(name.Value) {
				value.Text, value.Tag = text, "!!bool"
			}
			if written[name.Value] && depth < 12 {
				c.Warn(at, keyName.FindString(name.Value), "duplicate key; the last value is used, but strict YAML parsers reject the file")
			}
			written[name.Value] = true
			out.Set(Key{Name: name.Value, At: at, Value: value, Number: name.Tag == "!!int"})
		}
	}
}

// merge adds what `<<: *a` or `<<: [*a, *b]` brings. Keys that stand in the mapping itself win, wherever they stand: set
// replaces, and merge does not.
func (t *Tree) merge(from *Tree) {
	for _, f := range append([]*Tree{from}, from.List...) {
		for _, k := range f.Keys {
			if t.Find(k.Name) < 0 {
				t.Set(k)
			}
		}
	}
}

// ReadJSON reads one document. yaml.v3 would take most of them, but not those with tabs.
func (n *Notes) ReadJSON(text string, at Place) *Tree {
	if !n.AdmitsData(text, at) {
		return nil
	}
	p := &jsonReader{dec: json.NewDecoder(strings.NewReader(text)), text: []byte(text), at: at, last: at, extents: n.Extents}
	p.dec.UseNumber()
	t, err := p.value(0)
	if err == nil {
		return t
	}
	// After More, the end of the text is a syntax error like any other. Decode tells the two apart.
	err = json.NewDecoder(strings.NewReader(text)).Decode(new(json.RawMessage))
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		n.Fail(p.place(max(0, min(int(syntax.Offset)-1, len(text)))), "", "not JSON: %s", syntax)
	} else {
		n.Fail(p.place(len(text)), "", "not JSON: the file ends too early")
	}
	return nil
}

type jsonReader struct {
	dec    *json.Decoder
	text   []byte
	at     Place
	last   Place // of offset
	offset int

	extents Extents
}

// place counts on from the last place that was asked for.
func (p *jsonReader) place(offset int) Place {
	if offset < p.offset || p.last.Line == 0 {
		p.last, p.offset = p.at, 0
	}
	for _, part := range bytes.SplitAfter(p.text[p.offset:offset], []byte("\n")) {
		if bytes.HasSuffix(part, []byte("\n")) {
			p.last.Line, p.last.Col = p.last.Line+1, 1
		} else {
			p.last.Col += utf8.RuneCount(part)
		}
	}
	p.offset = offset
	return p.last
}

// next is the next token and where it begins.
func (p *jsonReader) next() (json.Token, Place, error) {
	from := int(p.dec.InputOffset())
	for from < len(p.text) && bytes.IndexByte([]byte(" \t\n\r,:"), p.text[from]) >= 0 {
		from++
	}
	at := p.place(from)
	token, err := p.dec.Token()
	return token, at, err
}

func (p *jsonReader) value(depth int) (*Tree, error) {
	token, at, err := p.next()
	if err != nil {
		return nil, err
	}
	if depth > MaxNesting {
		return nil, i18n.Errorf("nested too deeply")
	}
	out := &Tree{At: at}
	switch v := token.(type) {
	case nil:
		out.Kind = Null
	case json.Delim:
		out.Kind = map[json.Delim]kind{'[': List, '{': Mapping}[v]
		for p.dec.More() {
			var k Key
			if v == '{' {
				name, at, err := p.next()
				if err != nil {
					return nil, err
				}
				k.Name, k.At = fmt.Sprint(name), at
			}
			if k.Value, err = p.value(depth + 1); err != nil {
				return nil, err
			}
			p.extents.Mark(OrPlace(k.At, k.Value.At), p.place(int(p.dec.InputOffset())).Line)
			if v == '{' {
				out.Set(k)
			} else {
				out.List = append(out.List, k.Value)
			}
		}
		_, _, err = p.next()
		return out, err
	default:
		_, quoted := v.(string)
		out.Text, out.From, out.Unquoted = fmt.Sprint(v), at, !quoted
	}
	return out, nil
}

// InlineValues reads values that stand in a string.
func (l *Log) InlineValues(t *Tree) *Tree {
	if t == nil || t.Kind != Scalar {
		return t
	}
	var out *Tree
	for _, doc := range l.ReadYAML(t.Text, t.From) {
		out = out.Overlay(doc)
	}
	return out
}
