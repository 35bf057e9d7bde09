package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Problem is one thing that is wrong with a scenario, or a warning about it.
type Problem struct {
	File   string    // as given to Load, or "--set"
	Line   int       // from 1
	Col    int       // from 1, in characters
	Path   string    // systems.kafka.topic.min.insync.replicas
	Text   i18n.Text // what is wrong, without the position
	Hint   string    // the nearest valid word, "" = none
	Source string    // the line as written; "" if the file may hold a credential
	src    int
	// systems have the problem, if it is theirs and not the whole scenario's; sorted names them in Text.
	systems []string
}

// Summary returns the problem as one line in both languages: file:line:col: and its description.
func (p Problem) Summary() result.Text {
	return p.describe(fmt.Sprintf("%s:%d:%d: ", p.File, p.Line, p.Col))
}

// Description returns the problem without its position, in both languages: path: message (did you mean ...?)
func (p Problem) Description() result.Text { return p.describe("") }

func (p Problem) describe(at string) result.Text {
	if p.Path != "" {
		at += p.Path + ": "
	}
	text := p.Text
	if p.Hint != "" {
		text = i18n.Textf("%s (did you mean %s?)", text, p.Hint)
	}
	return result.Text{En: result.Plain(at + text.En), Zh: result.Plain(at + text.In("zh"))}
}

// Error returns the English summary.
func (p Problem) Error() string { return p.Summary().En }

// String is Error with the source line and a caret under the column.
func (p Problem) String() string { return p.report("en") }

func (p Problem) report(lang string) string {
	summary := p.Summary().In(lang)
	if p.Source == "" {
		return summary
	}
	line, col := excerpt(p.Source, p.Col)
	number := fmt.Sprintf("%4d", p.Line)
	return fmt.Sprintf("%s\n%s | %s\n%s | %s^", summary, number, line, strings.Repeat(" ", len(number)), blank(line, col))
}

// excerpt cuts a long line to the part around col, counted from 1 in characters.
func excerpt(line string, col int) (string, int) {
	const width, before = 100, 60
	line = strings.TrimRight(line, "\r\n")
	from, skipped := 0, 0
	if col > before && beyond(line, width) < len(line) {
		skipped = col - before
		from = beyond(line, skipped)
	}
	line = line[from:]
	r := []rune(line[:beyond(line, width)])
	for i := range r {
		if r[i] != '\t' && result.Plain(string(r[i])) == "" && r[i] != ' ' {
			r[i] = '.' // what cannot be seen would move the caret, or the terminal
		}
	}
	return string(r), col - skipped
}

// beyond is where the first n characters of a line end. It looks at no more than these: a file may be one line.
func beyond(line string, n int) int {
	for i := range line {
		if n == 0 {
			return i
		}
		n--
	}
	return len(line)
}

// blank is the space that moves a caret below character col of line.
func blank(line string, col int) string {
	var b strings.Builder
	for i, r := range []rune(line) {
		switch {
		case i+1 >= col:
			return b.String()
		case r == '\t':
			b.WriteByte('\t')
		default:
			b.WriteString(strings.Repeat(" ", layout.Columns(string(r))))
		}
	}
	return b.String()
}

// Problems are all that is wrong with a scenario, in order of place. As an error it is nil or has
// at least one member.
type Problems []Problem

// Error returns the English summaries, one per line.
func (ps Problems) Error() string { return ps.summaries("en") }

// Text returns the summaries, one per line, in both languages.
func (ps Problems) Text() result.Text {
	return result.Text{En: ps.summaries("en"), Zh: ps.summaries("zh")}
}

// String returns the English report.
func (ps Problems) String() string { return ps.Report("en") }

// Report returns the problems in "en" or "zh", each with its source line and a caret.
func (ps Problems) Report(lang string) string { return ps.join(lang, Problem.report) }

func (ps Problems) summaries(lang string) string {
	return ps.join(lang, func(p Problem, lang string) string { return p.Summary().In(lang) })
}

// mostShown limits the output for a file that is not a scenario at all.
const mostShown = 500

func (ps Problems) join(lang string, format func(Problem, string) string) string {
	lines := make([]string, 0, min(len(ps), mostShown)+1)
	for i, p := range ps {
		if i == mostShown {
			lines = append(lines, i18n.Sprintf(lang, "%s: and %d more problems", p.File, len(ps)-i))
			break
		}
		lines = append(lines, format(p, lang))
	}
	return strings.Join(lines, "\n")
}

// Err is ps as an error: nil if it is empty.
func (ps Problems) Err() error {
	if len(ps) == 0 {
		return nil
	}
	return ps
}

// sorted puts problems in order of place and drops repetitions: systems that are copies of one another have the same
// faults at the same place, of which the first is kept. What several systems have in common names them all.
func sorted(ps Problems) Problems {
	slices.SortStableFunc(ps, func(a, b Problem) int {
		return cmp.Or(a.src-b.src, a.Line-b.Line, a.Col-b.Col, strings.Compare(a.Text.En, b.Text.En))
	})
	out := ps[:0]
	for _, p := range ps {
		if n := len(out) - 1; n >= 0 && out[n].src == p.src && out[n].Line == p.Line && out[n].Col == p.Col && out[n].Text.En == p.Text.En {
			out[n].systems = append(out[n].systems, p.systems...)
			continue
		}
		out = append(out, p)
	}
	for i := range out {
		if names := out[i].systems; len(names) > 0 {
			prefix, text := strings.Join(names, ", ")+": ", out[i].Text
			out[i].Text, out[i].systems = i18n.Text{En: prefix + text.En, Zh: prefix + text.In("zh")}, nil
		}
	}
	return out
}

// source is a text that nodes come from: the file, or the value of one --set.
type source struct {
	name  string
	lines []string
	// isSensitive reports whether the text may hold a credential. Anchors and values of several lines can put one on any line.
	isSensitive func() bool
}

func newSource(name string, data []byte) source {
	text := string(data)
	return source{name: name, lines: strings.Split(text, "\n"), isSensitive: sync.OnceValue(func() bool { return credential.IsMentioned(text) })}
}

// place makes a Problem of a position.
func place(sources []source, at models.Pos, path, hint string, text i18n.Text) Problem {
	at.Src = min(max(at.Src, 0), len(sources)-1)
	src := sources[at.Src]
	p := Problem{File: src.name, Line: max(at.Line, 1), Col: max(at.Col, 1), Path: path, Hint: hint, Text: text, src: at.Src}
	if src.isSensitive() {
		return p.redact()
	}
	if p.Line <= len(src.lines) {
		p.Source = src.lines[p.Line-1]
	}
	return p
}

// redact removes a credential that was not recognised as one, because its line is malformed.
func (p Problem) redact() Problem {
	for _, text := range []*string{&p.Path, &p.Text.En, &p.Text.Zh} {
		*text = credential.RedactMessage(*text)
	}
	if credential.IsMentioned(p.Hint) {
		p.Hint = ""
	}
	return p
}

// quoted shows a piece of the user's text in a message: short, and on one line.
func quoted(text string) string {
	r := []rune(text)
	if len(r) > 40 {
		r = append(r[:39:39], '…')
	}
	return fmt.Sprintf("%q", string(r))
}
