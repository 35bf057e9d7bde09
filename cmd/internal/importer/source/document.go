package source

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/scenarios"
)

// Document is the content of a file in a container, or the output of a command. Commands can assemble it from several
// sources, so each line has its own place.
type Document struct {
	Lines []Line
	Open  bool   // the last line has no line break yet
	Base  string // a file of the image that precedes the lines; its content is not known
	Cut   bool   // it outgrew a limit; its last line stands for the unknown rest
	added int    // bytes that were appended
}

// MaxDocumentGrowth is the number of appended bytes after which a document takes no more.
const MaxDocumentGrowth = 16 << 20

// Line is a line of a document, without its line break.
type Line struct {
	Text string
	At   Place
}

// DocumentOf returns the document of a text that begins at a place.
func DocumentOf(text string, at Place) *Document {
	d := &Document{Open: !strings.HasSuffix(text, "\n")}
	for line := range strings.Lines(text) {
		d.Lines = append(d.Lines, Line{strings.TrimSuffix(line, "\n"), at})
		at.Line++
	}
	return d
}

// Write appends a text, all of whose lines get one place.
func (d *Document) Write(text string, at Place) {
	more := DocumentOf(text, at)
	for i := range more.Lines {
		more.Lines[i].At = at
	}
	d.Add(more)
}

// Add appends another document.
func (d *Document) Add(more *Document) {
	if d.Base == "" {
		d.Base = more.Base
	}
	lines := more.Lines
	if len(lines) == 0 || d.Cut {
		return
	}
	last := len(d.Lines) - 1
	joins := d.Open && last >= 0
	if len(d.Lines) > MaxSteps || d.added > MaxDocumentGrowth || (joins && len(d.Lines[last].Text) > MaxLine && lines[0].Text != "") {
		d.Lines, d.Open, d.Cut = append(d.Lines, Line{Opaque, lines[0].At}), false, true
		return
	}
	for _, line := range lines {
		d.added += len(line.Text)
	}
	if joins {
		d.Lines[last].Text += lines[0].Text
		lines = lines[1:]
	}
	d.Lines, d.Open, d.Cut = append(d.Lines, lines...), more.Open, more.Cut
}

// Clone returns a copy that can be changed.
func (d *Document) Clone() *Document {
	return &Document{Lines: slices.Clone(d.Lines), Open: d.Open, Base: d.Base, Cut: d.Cut, added: d.added}
}

// Text returns the lines, each with a line break.
func (d *Document) Text() string {
	var b strings.Builder
	for _, line := range d.Lines {
		b.WriteString(line.Text + "\n")
	}
	return b.String()
}

// Size is what the document counts in a budget.
func (d *Document) Size() (n int64) {
	for _, line := range d.Lines {
		n += ElementSize + Length(line.Text)
	}
	return n
}

// Start is the place of the first line.
func (d *Document) Start() Place { return d.Place(1, 1) }

// Place translates a position in the text into a place in the user's files.
func (d *Document) Place(line, col int) Place {
	if len(d.Lines) == 0 {
		return Place{}
	}
	at := d.Lines[max(1, min(line, len(d.Lines)))-1].At
	at.Col += col - 1
	return at
}

// Parse reads the settings of a document with the parser of its format.
func (n *Notes) Parse(d *Document, parser func(*Notes, string, Place) Items) Items {
	own := Notes{Extents: Extents{}}
	out := parser(&own, Revealed(d.Text()), Place{Line: 1, Col: 1})
	n.Extents.Adopt(own.Extents, func(line int) Place { return d.Place(line, 1) })
	for i := range out {
		out[i].At = d.Place(out[i].At.Line, out[i].At.Col)
		if d.Cut { // the rest can set it again
			out[i].Value = UnknownValue
		}
	}
	moved := func(list scenarios.Problems) scenarios.Problems {
		for i, p := range list {
			at := d.Place(p.Line, p.Col)
			list[i].File, list[i].Line, list[i].Col = at.File, at.Line, at.Col
		}
		return list
	}
	n.Problems, n.Warnings = append(n.Problems, moved(own.Problems)...), append(n.Warnings, moved(own.Warnings)...)
	if n.Excess == nil {
		n.Excess = moved(own.Excess)
	}
	return out
}

// Content returns the text, without a line break at its end if the document has none.
func (d *Document) Content() string {
	if d.Open {
		return strings.TrimSuffix(d.Text(), "\n")
	}
	return d.Text()
}

// YAML parses a document. It returns nothing if that is not YAML.
func (d *Document) YAML() []*Tree {
	docs := (&Notes{}).ReadYAML(Revealed(d.Text()), Place{Line: 1, Col: 1})
	for _, doc := range docs {
		doc.Walk(func(t *Tree) {
			t.At, t.From = d.Place(t.At.Line, t.At.Col), d.Place(t.From.Line, max(t.From.Col, 1))
			for i, k := range t.Keys {
				t.Keys[i].At = d.Place(k.At.Line, k.At.Col)
			}
		})
	}
	return docs
}
