package importer

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/scenarios"
)

// document is the content of a file in a container, or the output of a command. Commands can assemble it from several
// sources, so each line has its own place.
type document struct {
	lines []docLine
	open  bool   // the last line has no line break yet
	base  string // a file of the image that precedes the lines; its content is not known
	added int    // bytes that were appended
}

// maxDocumentGrowth is the number of appended bytes after which a document takes no more.
const maxDocumentGrowth = 16 << 20

type docLine struct {
	text string
	at   Place
}

// documentOf returns the document of a text that begins at a place.
func documentOf(text string, at Place) *document {
	d := &document{open: !strings.HasSuffix(text, "\n")}
	for line := range strings.Lines(text) {
		d.lines = append(d.lines, docLine{strings.TrimSuffix(line, "\n"), at})
		at.Line++
	}
	return d
}

// write appends a text, all of whose lines get one place.
func (d *document) write(text string, at Place) {
	more := documentOf(text, at)
	for i := range more.lines {
		more.lines[i].at = at
	}
	d.add(more)
}

// add appends another document.
func (d *document) add(more *document) {
	if d.base == "" {
		d.base = more.base
	}
	lines := more.lines
	if len(lines) == 0 || len(d.lines) > maxShellSteps || d.added > maxDocumentGrowth {
		return
	}
	for _, line := range lines {
		d.added += len(line.text)
	}
	if n := len(d.lines) - 1; d.open && n >= 0 && len(d.lines[n].text) < maxShellValue {
		d.lines[n].text += lines[0].text
		lines = lines[1:]
	}
	d.lines, d.open = append(d.lines, lines...), more.open
}

func (d *document) clone() *document {
	return &document{lines: slices.Clone(d.lines), open: d.open, base: d.base, added: d.added}
}

func (d *document) text() string {
	var b strings.Builder
	for _, line := range d.lines {
		b.WriteString(line.text + "\n")
	}
	return b.String()
}

// size is what the document counts in a budget.
func (d *document) size() (n int64) {
	for _, line := range d.lines {
		n += elementSize + length(line.text)
	}
	return n
}

// start is the place of the first line.
func (d *document) start() Place { return d.place(1, 1) }

// place translates a position in the text into a place in the user's files.
func (d *document) place(line, col int) Place {
	if len(d.lines) == 0 {
		return Place{}
	}
	at := d.lines[max(1, min(line, len(d.lines)))-1].at
	at.Col += col - 1
	return at
}

// parse reads the settings of a document with the parser of its format.
func (n *notes) parse(d *document, parser func(*notes, string, Place) items) items {
	var own notes
	out := parser(&own, revealed(d.text()), Place{Line: 1, Col: 1})
	for i := range out {
		out[i].at = d.place(out[i].at.Line, out[i].at.Col)
	}
	moved := func(list scenarios.Problems) scenarios.Problems {
		for i, p := range list {
			at := d.place(p.Line, p.Col)
			list[i].File, list[i].Line, list[i].Col = at.File, at.Line, at.Col
		}
		return list
	}
	n.problems, n.warnings = append(n.problems, moved(own.problems)...), append(n.warnings, moved(own.warnings)...)
	return out
}

// content returns the text, without a line break at its end if the document has none.
func (d *document) content() string {
	if d.open {
		return strings.TrimSuffix(d.text(), "\n")
	}
	return d.text()
}

// yaml parses a document. It returns nothing if that is not YAML.
func (d *document) yaml() []*tree {
	docs := (&notes{}).readYAML(revealed(d.text()), Place{Line: 1, Col: 1})
	for _, doc := range docs {
		doc.walk(func(t *tree) {
			t.at, t.from = d.place(t.at.Line, t.at.Col), d.place(t.from.Line, max(t.from.Col, 1))
			for i, k := range t.keys {
				t.keys[i].at = d.place(k.at.Line, k.at.Col)
			}
		})
	}
	return docs
}
