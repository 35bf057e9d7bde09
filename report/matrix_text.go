package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// This file prints a matrix for the terminal and as Markdown.

const labelCauses i18n.Msg = "Causes:"

// arrangeTable returns the columns of a table, after one with the systems. A narrow one breaks its labels and entries.
func (t *table) arrangeTable(m *Matrix, index int, narrow bool) []measure {
	part, labelled := m.Tables[index], m.Rows[0].Label != ""
	var names measure
	systems := measure{column: column{Title: "--systems"}}
	for _, row := range m.Rows {
		names.cells = append(names.cells, cell{unbroken(row.Name()), strong})
		systems.cells = append(systems.cells, cell{unbroken(row.System), faint})
	}

	all := []measure{names}
	for j := range part.Columns {
		all = append(all, t.arrangeColumn(m, part, j, narrow))
	}
	if labelled && index == len(m.Tables)-1 { // the notes below it, and commands, use these names
		all = append(all, systems)
	}
	if labelled && narrow {
		groupByBroker(all, m.Rows)
	}
	return all
}

func (t *table) arrangeColumn(m *Matrix, part MatrixTable, j int, narrow bool) measure {
	own := measure{column: column{Title: m.Columns[part.Columns[j]].Label, Right: true}}
	if narrow {
		own.Title = breakLabel(own.Title)
	}

	paints := map[string]paint{toneStuck: bad, toneLost: bad}
	for _, entries := range part.Entries {
		e := entries[j]
		text := t.join(brackets, e.Text, e.Note)
		if narrow {
			text = strings.TrimSpace(t.breakEntry(e.Text) + "\n" + unbroken(e.Note))
		}
		own.cells = append(own.cells, cell{keepUnits(text), paints[e.Tone]})
	}
	return own
}

// groupByBroker moves the broker from the name of each row to a line above its rows, so that a table fits 80 columns.
func groupByBroker(all []measure, rows []MatrixRow) {
	for i, row := range slices.Backward(rows) {
		all[0].cells[i] = cell{text: unbroken(" " + row.Label)}
		if i > 0 && rows[i-1].Broker == row.Broker {
			continue
		}

		for j := range all {
			all[j].cells = slices.Insert(all[j].cells, i, cell{})
		}
		all[0].cells[i] = cell{row.Broker, strong}
	}
}

// breakEntry gives the words that end a downtime a line of their own.
func (t *table) breakEntry(text string) string {
	for _, end := range []string{t.say(labelUntilRepair), t.say(labelUnrecovered)} {
		if start, found := strings.CutSuffix(text, end); found && start != "" {
			return strings.TrimSpace(start) + "\n" + end
		}
	}
	return text
}

// breakLabel breaks a label at the blank or hyphen that makes it narrowest. Chinese has neither, and breaks in the middle, unless it is one short word.
func breakLabel(label string) string {
	const shortestBroken = 4
	best, least := label, layout.Columns(label)
	characters := len([]rune(label))
	wide := least > characters && characters >= shortestBroken && !strings.Contains(label, " ")
	for i := range label {
		first, second := strings.TrimSpace(label[:i]), label[i:]
		if width := max(layout.Columns(first), layout.Columns(second)); i > 0 && width <= least && (wide || label[i-1] == ' ' || label[i-1] == '-') {
			best, least = first+"\n"+second, width
		}
	}
	return best
}

// wrapColumns divides columns among tables that fit the width. Each begins with the first, which names the rows.
func (t *table) wrapColumns(all []measure) (tables [][]measure) {
	for _, m := range all[1:] {
		last := len(tables) - 1
		if last < 0 || t.beside(append(slices.Clone(tables[last]), m)).Width() > t.width {
			tables, last = append(tables, []measure{all[0]}), last+1
		}
		tables[last] = append(tables[last], m)
	}
	return tables
}

// printMatrix prints a matrix. One that is alone in its report needs no title, because the command names it.
func (t *table) printMatrix(m *Matrix, alone bool) {
	if !alone {
		t.titled(m.Name, m.Title, 0)
		t.line()
	}
	for i := range m.Tables {
		if t.printBesideRates(m, i) {
			break
		}
		t.paragraph(cell{}, cell{m.Legend[i], strong}, 0)
		for _, columns := range t.wrapColumns(t.arrangeTable(m, i, true)) {
			t.table(t.beside(columns), "", t.width)
			t.line()
		}
	}

	var names []string
	for _, row := range m.Rows {
		names = append(names, row.System, unbroken(row.System))
	}
	keep := func(text string) string { return keepUnits(strings.NewReplacer(names...).Replace(text)) }

	for _, text := range m.Findings {
		t.paragraph(cell{}, cell{text: keep(text)}, 0)
	}
	for _, text := range append([]string{strings.TrimSpace(m.Setting[0] + " " + m.Lesson)}, m.Setting[1:]...) {
		t.paragraph(cell{}, cell{keep(text), faint}, 0)
	}
	for _, text := range m.Troubles {
		t.paragraph(cell{t.st.cross + " ", bad}, cell{text: keep(text)}, 2)
	}
	t.line(t.st.paint(faint, t.say(labelCauses)), " ", m.Command)
}

// printBesideRates prints a table with that of the rates to its right, if that is the next one and both fit.
func (t *table) printBesideRates(m *Matrix, i int) bool {
	if i+1 == len(m.Tables) || m.Tables[i+1].Show != result.ShowRate {
		return false
	}

	left, right := t.arrangeTable(m, i, true), t.arrangeTable(m, i+1, true)[1:]
	first, second, _ := strings.Cut(right[0].Title, "\n")
	if second == "" {
		first, second = "", first
	}
	width := t.beside(right[:1]).Width()
	rule := func(text string) string {
		return unbroken(t.st.rule + strings.Repeat(" ", 1+width-layout.Columns(text)) + text)
	}
	right[0].Title = rule(first) + "\n" + rule(second)
	right[0].cells = edited(right[0].cells, func(c *cell) { c.text = rule(c.text) })

	both, indent := t.beside(slices.Concat(left, right)), t.beside(left).Width()+2
	heading := m.Legend[i]
	if layout.Columns(heading) >= indent || both.Width() > t.width {
		return false
	}

	for _, line := range layout.Wrap(keepUnits(m.Legend[i+1]), t.width-indent-2) {
		t.line(t.st.paint(strong, heading+strings.Repeat(" ", indent-layout.Columns(heading))+t.st.rule+" "+line))
		heading = ""
	}
	t.table(both, "", t.width)
	t.line()
	return true
}

// markdownMatrix renders a matrix as the terminal does, and adds the titles of its cases.
func (t *table) markdownMatrix(m *Matrix) {
	t.line("### ", t.worstSign(m.cases), " ", layout.Escape(t.join(colon, m.Name, m.Title)))
	for i, part := range m.Tables {
		t.line()
		t.line(t.join(brackets, "**"+part.Question+"**", part.Hint))
		t.markdownTable(t.arrangeTable(m, i, false))
	}
	for _, text := range m.Findings {
		t.markdownParagraph(text)
	}

	t.line()
	for _, text := range m.Troubles {
		t.line("- ", signOf[result.Fail], " ", escaped(text))
	}
	for _, c := range m.Columns {
		if c.Title != "" {
			t.line("- ", escaped(t.say(colon, c.Label, c.Title)))
		}
	}

	for _, text := range append(slices.Clone(m.Setting), m.Lesson) {
		t.markdownParagraph(text)
	}
	t.markdownCommand(labelCauses, m.Command)
}
