package scenarios

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/internal/base/yamlerror"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file is the only one that knows the YAML library. It turns a document into a tree of our own
// nodes with aliases and merge keys expanded. yaml.v3 nodes protect against nothing: duplicate
// keys, bombs of aliases, an alias inside its own anchor and a second document are found here.

const (
	maxFile    = 1 << 20
	maxNodes   = 100_000
	maxAliases = 32 // aliases inside of what aliases stand for
	maxNesting = 64
)

type kind uint8

const (
	scalar kind = iota
	list
	mapping
)

// node is one value of a scenario.
type node struct {
	kind  kind
	text  string // scalar: as written, without quotes
	plain bool   // scalar without quotes
	null  bool
	items []*node
	pairs []pair // in order of appearance, merged ones last
	at    models.Pos

	withheld string // see credential.Withheld
}

type pair struct {
	key   string
	at    models.Pos // of the key
	value *node
}

func (n *node) find(key string) *pair {
	if n == nil || n.kind != mapping {
		return nil
	}
	for i := range n.pairs {
		if n.pairs[i].key == key {
			return &n.pairs[i]
		}
	}
	return nil
}

func (n *node) get(key string) *node {
	if p := n.find(key); p != nil {
		return p.value
	}
	return nil
}

// names returns the keys of a mapping, which may be nil, without the author's own x-*.
func (n *node) names() (names []string) {
	if n == nil {
		return nil
	}
	for _, p := range n.pairs {
		if !strings.HasPrefix(p.key, "x-") {
			names = append(names, p.key)
		}
	}
	return names
}

// parser converts one document.
type parser struct {
	src      int
	nodes    int
	active   []*yaml.Node // anchors that are being followed
	overflow bool
	report   func(at models.Pos, path string, text i18n.Text)
}

// parseYAML reads exactly one document, without its credentials. nil means that report was called, or (text == empty) that
// there is none.
func parseYAML(src int, data []byte, report func(at models.Pos, path string, text i18n.Text)) (root *node) {
	first := models.Pos{Src: src, Line: 1, Col: 1}
	if len(data) > maxFile {
		report(first, "", i18n.Textf("the file has %d bytes; the limit for a scenario is 1 MiB", len(data)))
		return nil
	}
	source := withoutVersion(textfile.ReplaceInvalid(data))
	doc, err := decodeDocuments(source)
	var second *secondDocument
	switch {
	case errors.As(err, &second):
		report(models.Pos{Src: src, Line: second.line, Col: 1}, "", i18n.T("a second YAML document starts here; a file can hold only one scenario"))
		return nil
	case err != nil:
		mistake := yamlerror.Explain(string(source), err)
		report(models.Pos{Src: src, Line: mistake.Line, Col: mistake.Col}, "", mistake.Text)
		return nil
	case doc == nil:
		report(first, "", i18n.T("the scenario is empty"))
		return nil
	case doc.Kind == yaml.ScalarNode:
		if mistake, found := yamlerror.FindLookalike(string(source), 1); found { // name：x is one text
			report(models.Pos{Src: src, Line: mistake.Line, Col: mistake.Col}, "", mistake.Text)
			return nil
		}
	}
	if at, found := findInvalidValue(doc, data); found {
		at.Src = src
		report(at, "", i18n.T(textfile.NotUTF8))
		return nil
	}
	credential.RedactYAML(doc, "")
	p := &parser{src: src, report: report}
	root = p.convert(doc, 0, "")
	if p.overflow {
		return nil
	}
	return root
}

// findInvalidValue finds the first byte that is not UTF-8 in a key or a value. text is the document before textfile.ReplaceInvalid.
func findInvalidValue(n *yaml.Node, text []byte) (at models.Pos, found bool) {
	if utf8.Valid(text) {
		return at, false
	}
	value := firstReplaced(n)
	if value == nil {
		return at, false
	}
	lines := bytes.SplitAfterN(text, []byte("\n"), max(value.Line, 1))
	rest := lines[len(lines)-1]
	offset := max(0, textfile.IndexInvalid(rest))
	at.Line, at.Col = textfile.Position(text, len(text)-len(rest)+offset)
	return at, true
}

// firstReplaced returns the first key or value with a stand-in for a byte, or nil.
func firstReplaced(n *yaml.Node) *yaml.Node {
	if strings.ContainsFunc(n.Value, textfile.IsStandIn) {
		return n
	}
	for _, child := range n.Content {
		if found := firstReplaced(child); found != nil {
			return found
		}
	}
	return nil
}

type secondDocument struct{ line int }

func (*secondDocument) Error() string { return "second document" }

// decodeDocuments is the whole contact with the library. It guards against panics of the library
// on hostile input: whatever happens is an error of the file.
func decodeDocuments(data []byte) (doc *yaml.Node, err error) {
	defer func() {
		if r := recover(); r != nil {
			doc, err = nil, fmt.Errorf("yaml: line 1: %v", r)
		}
	}()
	dec := yaml.NewDecoder(bytes.NewReader(data))
	var one, two yaml.Node
	if err := dec.Decode(&one); err != nil {
		if errors.Is(err, io.EOF) {
			return nil, nil
		}
		return nil, err
	}
	switch err := dec.Decode(&two); {
	case errors.Is(err, io.EOF):
	case err != nil:
		return nil, err
	default:
		return nil, &secondDocument{line: max(two.Line, 1)}
	}
	if one.Kind != yaml.DocumentNode || len(one.Content) != 1 {
		return nil, nil
	}
	if c := one.Content[0]; c.Kind == yaml.ScalarNode && c.Tag == "!!null" {
		return nil, nil
	}
	return one.Content[0], nil
}

func (p *parser) pos(n *yaml.Node) models.Pos {
	return models.Pos{Src: p.src, Line: max(n.Line, 1), Col: max(n.Column, 1)}
}

// convert turns a YAML node and everything below it into ours; nil where there was a problem.
func (p *parser) convert(n *yaml.Node, depth int, path string) *node {
	if p.overflow {
		return nil
	}
	if p.nodes++; p.nodes > maxNodes {
		p.overflow = true
		p.report(p.pos(n), path, i18n.Textf("has more than %d values after expanding aliases", maxNodes))
		return nil
	}
	if depth > maxNesting {
		p.report(p.pos(n), path, i18n.Textf("is nested more than %d levels deep", maxNesting))
		return nil
	}
	out := &node{at: p.pos(n)}
	switch n.Kind {
	case yaml.AliasNode:
		return p.alias(n, depth, path)
	case yaml.ScalarNode:
		out.kind, out.text = scalar, result.PlainLines(n.Value)
		out.plain = n.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle|yaml.LiteralStyle|yaml.FoldedStyle) == 0
		out.null = out.plain && n.Tag == "!!null"
		out.withheld = credential.Withheld(n)
	case yaml.SequenceNode:
		out.kind = list
		p.enter(n)
		for i, c := range n.Content {
			if item := p.convert(c, depth+1, index(path, i)); item != nil {
				out.items = append(out.items, item)
			}
		}
		p.leave()
	case yaml.MappingNode:
		out.kind = mapping
		p.enter(n)
		p.mapping(n, out, depth, path)
		p.leave()
	default:
		p.report(p.pos(n), path, i18n.T("not a valid value"))
		return nil
	}
	return out
}

func (p *parser) enter(n *yaml.Node) { p.active = append(p.active, n) }
func (p *parser) leave()             { p.active = p.active[:len(p.active)-1] }

// alias follows an alias to what it stands for.
func (p *parser) alias(n *yaml.Node, depth int, path string) *node {
	aliases := 0
	for _, a := range p.active {
		if a == n.Alias {
			p.report(p.pos(n), path, i18n.Textf("*%s is used inside its own anchor", n.Value))
			return nil
		}
		if a.Kind == yaml.AliasNode {
			aliases++
		}
	}
	if aliases >= maxAliases {
		p.report(p.pos(n), path, i18n.Textf("aliases are nested more than %d levels deep", maxAliases))
		p.overflow = true
		return nil
	}
	p.enter(n)
	defer p.leave()
	return p.convert(n.Alias, depth, path)
}

// mapping reads keys and values, finds duplicates, and then adds what merge keys bring.
func (p *parser) mapping(n *yaml.Node, out *node, depth int, path string) {
	type firstPlace struct{ line, col int }
	seen := map[string]firstPlace{}
	var merges []*yaml.Node
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, val := n.Content[i], n.Content[i+1]
		if key.Kind == yaml.AliasNode && key.Alias != nil {
			key = key.Alias
		}
		if key.Kind != yaml.ScalarNode {
			p.report(p.pos(n.Content[i]), path, i18n.T("a key must be a string, not a list or a mapping"))
			continue
		}
		at := p.pos(n.Content[i])
		word := result.PlainLines(key.Value)
		if prev, again := seen[word]; again {
			p.report(at, join(path, short(word)), i18n.Textf("duplicate key; it first appears at %d:%d", prev.line, prev.col))
			continue
		}
		seen[word] = firstPlace{at.Line, at.Col}
		if key.Tag == "!!merge" {
			merges = append(merges, val)
			continue
		}
		if v := p.convert(val, depth+1, join(path, short(word))); v != nil {
			out.pairs = append(out.pairs, pair{key: word, at: at, value: v})
		}
	}
	for _, m := range merges {
		p.merge(m, out, depth, path)
	}
}

// merge adds the pairs of `<<: *a` or `<<: [*a, *b]` that out lacks; earlier ones win.
func (p *parser) merge(m *yaml.Node, out *node, depth int, path string) {
	v := p.convert(m, depth+1, path)
	if v == nil {
		return
	}
	from := []*node{v}
	if v.kind == list {
		from = v.items
	}
	for _, f := range from {
		if f.kind != mapping {
			p.report(p.pos(m), path, i18n.T("<<: can merge only mappings"))
			continue
		}
		have := make(map[string]bool, len(out.pairs))
		for _, q := range out.pairs {
			have[q.key] = true
		}
		for _, q := range f.pairs {
			if !have[q.key] {
				out.pairs = append(out.pairs, q)
			}
		}
	}
}
