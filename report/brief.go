package report

import (
	"bytes"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file has the paragraphs of the default report, and fits them onto one screen.

// A default report has at most baseLines + linesPerSystem for each system, at 80 columns.
const baseLines, linesPerSystem = 24, 8

// With up to fewSystems systems, each paragraph also has the configuration and up to maxEvents events.
const fewSystems, maxEvents = 2, 5

// brief is the paragraph of one system, or of several with the same cause. Its fields are exported for the HTML template.
type brief struct {
	Heads  []briefLine // each system with its worst harm
	Lines  []briefLine
	cause  string
	rank   int
	runs   []*result.Result
	worsts []*finding
}

// briefLine is a text with the label that stands before it.
type briefLine struct{ Label, Text string }

// selection says how much of the optional content the paragraphs have.
type selection struct {
	events               int
	setup, spaced, runIn bool
	// unfixed is how many of the mildest paragraphs leave their fix to --timeline. A fix is never cut short.
	unfixed int
}

var everything = selection{events: maxEvents, setup: true, spaced: true}

// briefs returns the paragraphs of a section in the order of its systems.
func (t *table) briefs(sel selection) []*brief {
	list := t.byCause()
	mildestFirst := slices.Clone(list)
	slices.Reverse(mildestFirst)
	slices.SortStableFunc(mildestFirst, func(a, b *brief) int { return b.rank - a.rank })
	for i, b := range mildestFirst {
		if len(t.s.systems) <= fewSystems {
			t.addContext(b, sel)
		}
		b.add(t.say(labelWhy), b.cause)
		if i >= sel.unfixed {
			t.addFixes(b)
		}
	}
	return list
}

// byCause returns a paragraph with its heads for each cause. Of few systems, each has its own, harmed or not.
func (t *table) byCause() (list []*brief) {
	few := len(t.s.systems) <= fewSystems
	for _, y := range t.s.systems {
		r := shownRun(y)
		if r == nil {
			continue
		}
		f, head, b := t.s.worst(r), briefLine{Label: y.name}, &brief{rank: rankMinor}
		if f != nil {
			head.Text, b.cause, b.rank = t.harmText(r, f), t.causeText(f), f.rank
		} else if !few {
			continue
		}
		if len(t.s.seeds) > 1 {
			head.Text = t.join(comma, head.Text, t.say("in the worst run (seed %d)", r.Seed))
		}
		if i := slices.IndexFunc(list, func(o *brief) bool { return o.rank == b.rank && o.cause == b.cause }); i >= 0 && !few && b.cause != "" {
			b = list[i]
		} else {
			list = append(list, b)
		}
		b.Heads, b.runs, b.worsts = append(b.Heads, head), append(b.runs, r), append(b.worsts, f)
	}
	return list
}

func (b *brief) add(label, text string) {
	if text != "" {
		b.Lines = append(b.Lines, briefLine{label, text})
	}
}

// addContext adds the configuration and the deciding events of a paragraph's only system.
func (t *table) addContext(b *brief, sel selection) {
	r := b.runs[0]
	if sel.setup && len(r.Story) > 0 && r.Story[0].Kind == result.MomentScene {
		b.add(t.say(labelSetup), t.in(r.Story[0].Text))
	}
	for _, m := range decidingEvents(r, b.worsts[0], sel.events) {
		b.add(clock(m.T), t.in(m.Text))
	}
}

// addFixes adds each distinct fix once, with the figures of the first system that it was tested on.
func (t *table) addFixes(b *brief) {
	var keys []fixKey
	var texts, systems []string
	for i, r := range b.runs {
		if b.worsts[i] == nil {
			continue
		}
		if key, text := t.briefFix(r, b.worsts[i]); text != "" && !slices.Contains(keys, key) {
			keys, texts, systems = append(keys, key), append(texts, text), append(systems, r.System)
		}
	}
	for i, text := range texts {
		if len(b.runs) > 1 && !slices.Equal(keys, []fixKey{{}}) {
			text = t.say("in %s, %s", unbroken(systems[i]), text)
		}
		b.add(t.say(labelFix), text)
	}
}

// printBriefs prints the paragraphs, with their labels in a column.
func (t *table) printBriefs(sel selection) {
	list, width := t.briefs(sel), 0
	for _, b := range list {
		for _, l := range b.Lines {
			width = max(width, Columns(l.Label))
		}
	}
	for i, b := range list {
		if sel.spaced || i == 0 {
			t.line()
		}
		if sel.runIn {
			t.printRunIn(b)
			continue
		}
		for _, h := range b.Heads {
			t.titled(h.Label, h.Text, 4)
		}
		for _, l := range b.Lines {
			label := "  " + strings.Repeat(" ", width-Columns(l.Label)) + l.Label + "  "
			t.paragraph(cell{label, faint}, cell{text: keepUnits(l.Text)}, Columns(label))
		}
	}
	if sel.unfixed > 0 {
		t.line(t.st.paint(faint, t.say("--timeline has the fixes that do not fit here.")))
	}
}

// printRunIn prints a paragraph as running text, which takes fewer lines.
func (t *table) printRunIn(b *brief) {
	text := b.Heads[0].Text
	for _, h := range b.Heads[1:] {
		text = t.join(semicolon, text, t.say(colon, unbroken(h.Label), h.Text))
	}
	var fixes []string
	for _, l := range b.Lines {
		if line := keepUnits(t.say(colon, l.Label, l.Text)); l.Label == t.say(labelFix) {
			fixes = append(fixes, line)
		} else {
			text = t.join(period, text, line)
		}
	}
	t.titled(b.Heads[0].Label, t.join(period, text, t.join(sentences, fixes...)), 2)
}

// fitting returns the fullest selection with which a section keeps to its number of lines. Failed expectations, alarms
// and notes are never hidden; if they leave no room, nothing is gained by leaving anything else out.
func (t *table) fitting() selection {
	if t.s.verdict() != result.Pass {
		return everything
	}
	candidates := []selection{
		everything, {events: 3, setup: true, spaced: true}, {events: 3, spaced: true}, {events: 2, spaced: true}, {events: 2}, {events: 1},
	}
	for n := range len(t.s.systems) + 1 {
		candidates = append(candidates, selection{runIn: true, unfixed: n})
	}
	room := baseLines + linesPerSystem*len(t.s.systems) - t.height((*table).top) - t.height((*table).footer)
	i := slices.IndexFunc(candidates, func(sel selection) bool {
		return t.height(func(t *table) { t.printBriefs(sel) }) <= room
	})
	return candidates[max(i, 0)]
}

// height counts the lines that a part of the report takes at 80 columns, or on a wider terminal.
func (t *table) height(part func(*table)) int {
	var b bytes.Buffer
	trial := *t
	trial.page, trial.width = newPage(&b), max(t.width, Options{}.columns())
	part(&trial)
	_ = trial.Flush() // a buffer takes everything
	return bytes.Count(b.Bytes(), []byte("\n"))
}
