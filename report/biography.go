package report

import (
	"io"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/result"
)

// WriteBiography renders what one message went through, as a table or as JSON.
func WriteBiography(w io.Writer, b *result.Biography, format string, o Options) error {
	if format == "json" {
		return textfile.WriteJSON(w, b)
	}
	p, st, l, width := newPage(w), newStyle(o), languageOf(o.Lang), o.columns()
	p.line(l.say(colon, st.paint(strong, b.Message), l.join(comma, b.Scenario, b.System, l.say(labelSeed, b.Seed))))
	stored := l.lookUp(fates, b.Stored)
	if hosts, ok := strings.CutPrefix(b.Stored, "on the disk of "); ok {
		stored = l.say("on the disk of %s", hosts)
	}
	p.line(l.say("send: %s; final state: %s; delivery: %s",
		l.lookUp(fates, b.Told), stored, l.lookUp(fates, b.Received)))
	if b.Cause != "" {
		heading := i18n.Msg("LOST: %s, %s")
		if (&result.Harm{Kind: result.HarmLost, Cause: b.Cause, By: b.By}).Expired() {
			heading = i18n.Msg("EXPIRED OR DELETED: %s, %s")
		}
		p.line(st.paint(bad, l.say(heading, b.Cause, l.judged(b.Class, b.By))))
		for _, line := range layout.Wrap(l.in(b.WhyText()), width-2) {
			p.line("  ", line)
		}
	}
	p.line()
	copyLines(p, st, l, l.copies(b.Copies), width, "")
	p.line()
	storyLines(p, st, l.steps(b.Steps), width, "")
	p.line()
	p.line(st.paint(faint, l.say("trace hash %s, the same as in a run without tracing", b.TraceHash)))
	return p.Flush()
}

// moment is a time in the table of copies.
func moment(st style, t result.Number) string {
	if t.IsNever() {
		return st.dash
	}
	return t.Fixed(3) + glue + "s"
}

// removal says when a copy was gone, and by what.
func removal(st style, l language, c result.Copy) string {
	switch {
	case c.By == "":
		return moment(st, c.Gone)
	case c.Gone.IsNever():
		return c.By
	}
	return l.say(colon, moment(st, c.Gone), c.By)
}

// copyLines prints who held a message, since when and until what.
func copyLines(p page, st style, l language, copies []result.Copy, width int, indent string) {
	var rows [][]cell
	for _, c := range copies {
		colour := plain
		if !c.Gone.IsNever() {
			colour = bad
		}
		rows = append(rows, []cell{{text: unbroken(c.Host)}, {text: moment(st, c.Process)}, {text: moment(st, c.Cache)}, {text: moment(st, c.Platter)}, {removal(st, l, c), colour}})
	}
	cols := []column{
		{Title: l.say(labelHeldBy)}, {Title: l.say(labelInProcess), Right: true}, {Title: l.say(labelInCache), Right: true},
		{Title: l.say(labelOnDisk), Right: true}, {Title: l.say(labelRemoved)},
	}
	p.table(gridOf(st, cols, rows), indent, width)
}

// storyLines prints steps in columns: time, host, what, where. A path longer than the rest of its line stays whole.
func storyLines(p page, st style, steps []result.Step, width int, indent string) {
	wide, host, what := 0, 0, 0
	for _, s := range steps {
		wide = max(wide, layout.Columns(s.T.Fixed(6)))
		host = max(host, layout.Columns(s.Host))
		what = max(what, layout.Columns(s.What))
	}
	for _, s := range steps {
		colour := plain
		switch s.What {
		case "removed", "lost-in-power-loss", "dropped":
			colour = bad
		case "acked", "received", "synced":
			colour = good
		}
		begin := len(indent) + wide + 2 + 2 + host + 2 + what + 2
		for i, line := range layout.Wrap(s.Detail, max(20, width-begin)) {
			if i > 0 {
				p.line(strings.Repeat(" ", begin), line)
				continue
			}
			p.line(indent, st.paint(faint, layout.Pad(s.T.Fixed(6), wide, true)+" s"), "  ", layout.Pad(s.Host, host, false), "  ", st.paint(colour, layout.Pad(s.What, what, false)), "  ", line)
		}
	}
}
