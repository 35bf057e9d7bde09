// Package sed evaluates the commands s, d, p, a, i and c as GNU sed does, and keeps the place of each line. It refuses
// any other command, and any option, flag or escape that it does not know.
package sed

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// Script is a list of commands.
type Script struct {
	Commands []Command
	Quiet    bool // lines are printed only by commands
}

// Command is one command of a script.
type Command struct {
	Verb    byte
	Line    string         // its address, if that is a number or $
	Pattern *regexp.Regexp // of s
	Text    string         // that it adds; of s, in the syntax of Regexp.Expand

	address        *regexp.Regexp
	negated        bool
	first          int // the number of the first match that s replaces
	global, prints bool
}

// Apply returns the output for a document. A line that the script changes or adds gets the place at.
func (s *Script) Apply(d *source.Document, at source.Place, budget *source.Budget) *source.Document {
	out := &source.Document{Base: d.Base}
	for i := 0; i < len(d.Lines) && !out.Cut; i++ {
		for _, line := range s.cycle(d, i, at, budget) {
			out.Write(line.Text+"\n", line.At)
		}
	}
	out.Cut = out.Cut || d.Cut
	return out
}

// cycle returns the output for the line with an index.
func (s *Script) cycle(d *source.Document, i int, at source.Place, budget *source.Budget) (out []source.Line) {
	var appended []source.Line
	line := d.Lines[i]
	for _, c := range s.Commands {
		if !c.selects(line.Text, i+1, len(d.Lines)) {
			continue
		}
		switch added := (source.Line{Text: c.Text, At: at}); c.Verb {
		case 'a':
			appended = append(appended, added)
		case 'i':
			out = append(out, added)
		case 'p':
			out = append(out, line)
		case 'c':
			return append(append(out, added), appended...)
		case 'd':
			return append(out, appended...)
		case 's':
			if text, changed := c.substitute(line.Text, at, budget); changed {
				line = (source.Line{Text: text, At: at})
				if c.prints {
					out = append(out, line)
				}
			}
		}
	}
	if !s.Quiet {
		out = append(out, line)
	}
	return append(out, appended...)
}

func (c *Command) selects(text string, number, last int) bool {
	if c.address != nil {
		return c.address.MatchString(text) != c.negated
	}
	return (c.Line == "" || c.Line == strconv.Itoa(number) || (c.Line == "$" && number == last)) != c.negated
}

func (c *Command) substitute(text string, at source.Place, budget *source.Budget) (result string, changed bool) {
	limit := c.first
	if c.global {
		limit = source.MaxLine
	}
	matches := c.Pattern.FindAllStringSubmatchIndex(text, limit)
	if len(matches) < c.first {
		return text, false
	}
	growth := source.Times(len(matches), source.Length(c.Text)) + source.Times(strings.Count(c.Text, "${"), source.Length(text))
	if len(matches) == source.MaxLine {
		growth = source.MaxValueSize // there may be more matches, so the line is refused
	}
	if !budget.Spend(at, source.Length(text)+growth) {
		return source.Opaque, true
	}
	var out []byte
	end := 0
	for _, m := range matches[c.first-1:] {
		out, end = c.Pattern.ExpandString(append(out, text[end:m[0]]...), c.Text, text, m), m[1]
	}
	return string(out) + text[end:], true
}
