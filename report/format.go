// Package report turns a result file into something to read. Every format is a pure function of the
// file and of Options: no clock, no environment, no terminal is looked at here, so that a report of
// a saved result has the same bytes as the one printed by the run itself.
//
// A format is one file with one format value and one line in the list below.
//
// It may import internal/advice and internal/explain, and what stands below those in the tree of docs/internals/architecture.md. It has
// no use for the runner, since it reads only a result.
package report

import (
	"bufio"
	"io"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Options say how to render, never what. The zero value is English, 80 columns, no colour.
type Options struct {
	Lang    string // en, zh
	Width   int    // columns; 0: 80
	Color   bool   // ANSI colours; no information is in a colour alone
	ASCII   bool   // ok and FAIL instead of tick and cross, for terminals that are not UTF-8
	Verbose bool   // also what a configuration does not promise, what was injected, what is assumed
	Summary bool   // JSON: without series, roles and events
	// Timeline shows each system's events, harms and causes instead of only the worst. Verbose includes it.
	Timeline bool
	// Fixture says that a test framework has served the session, so the reader has no command line to change.
	Fixture bool
}

// detailed reports whether the report has timelines.
func (o Options) detailed() bool { return o.Timeline || o.Verbose }

// columns is the width of text: 80 unless the terminal says otherwise, and never too narrow or too wide to read.
func (o Options) columns() int {
	if o.Width == 0 {
		return 80
	}
	return max(40, min(o.Width, maxWidth))
}

// Format is one way to render a result.
type Format struct {
	Name string
	Doc  result.Text // one line for help and completion
	// Render writes the whole report. It changes nothing in f.
	Render func(w io.Writer, f *result.File, o Options) error
}

// format is a Format before its description is translated.
type format struct {
	Name   string
	doc    i18n.Msg
	Render func(w io.Writer, f *result.File, o Options) error
}

func (f format) public() Format { return Format{Name: f.Name, Doc: i18n.T(f.doc), Render: f.Render} }

var formats = []format{
	tableFormat,
	jsonFormat,
	ndjsonFormat,
	csvFormat,
	markdownFormat,
	junitFormat,
	strictJUnitFormat,
	benchFormat,
	trackerFormat,
	openMessagingFormat,
	htmlFormat,
	baselineFormat,
}

// Formats lists all formats, the default first.
func Formats() (all []Format) {
	for _, f := range formats {
		all = append(all, f.public())
	}
	return all
}

// FormatNames returns the names of Formats. It is quicker, because it translates no descriptions.
func FormatNames() (names []string) {
	for _, f := range formats {
		names = append(names, f.Name)
	}
	return names
}

// Lookup finds a format by its name; the error lists those that exist.
func Lookup(name string) (Format, error) {
	for _, f := range formats {
		if f.Name == name {
			return f.public(), nil
		}
	}
	return Format{}, i18n.Errorf("unknown format %q: use one of %s", name, strings.Join(FormatNames(), ", "))
}

// page is a buffered writer that remembers its first error, so that rendering reads straight on.
type page struct{ *bufio.Writer }

func newPage(w io.Writer) page { return page{bufio.NewWriter(w)} }

// line writes one line without trailing blanks.
func (p page) line(parts ...string) {
	_, _ = p.WriteString(strings.TrimRight(strings.Join(parts, ""), " ") + "\n")
}
