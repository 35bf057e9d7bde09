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

// arrangeTable returns the columns of a table, after one with the systems. A narrow one breaks its labels.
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
		own.cells = append(own.cells, cell{unbroken(t.join(colon, e.Note, e.Text)), paints[e.Tone]}) // the figures stay aligned
	}
	return own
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
	t.paragraph(cell{}, cell{m.Answer, strong}, 0)
	t.line()
	for i := range m.Tables {
		t.printMatrixTable(m, i)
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

// printMatrixTable prints a table with its notes and the definitions of its cases.
func (t *table) printMatrixTable(m *Matrix, index int) {
	part := m.Tables[index]
	t.paragraph(cell{}, cell{keepUnits(t.join(brackets, part.Heading, part.Hint)), strong}, 0)
	for i, columns := range t.wrapColumns(t.arrangeTable(m, index, true)) {
		if i > 0 {
			t.line()
		}
		t.table(t.beside(columns), "", t.width)
	}
	for _, text := range part.Notes {
		t.paragraph(cell{text: "  "}, cell{text: keepUnits(text)}, 2)
	}

	defined, width := m.ListDefined(index), 0
	for _, c := range defined {
		width = max(width, layout.Columns(c.Name))
	}
	for _, c := range defined {
		flag := "  --case " + c.Name + strings.Repeat(" ", width-layout.Columns(c.Name)+2)
		t.paragraph(cell{flag, faint}, cell{keepUnits(t.join(colon, c.Label, c.Title)), faint}, layout.Columns(flag))
	}
	t.line()
}

// ListDefined returns the cases whose definitions stand below a table: those that it shows first, and that have more than a name.
func (m *Matrix) ListDefined(index int) (list []MatrixColumn) {
	for _, k := range m.Tables[index].Columns {
		c := m.Columns[k]
		isFirst := index == slices.IndexFunc(m.Tables, func(part MatrixTable) bool { return slices.Contains(part.Columns, k) })
		if isFirst && (c.Title != "" || c.Label != c.Name) {
			list = append(list, c)
		}
	}
	return list
}

// markdownMatrix renders a matrix as the terminal does.
func (t *table) markdownMatrix(m *Matrix) {
	t.line("### ", t.worstSign(m.cases), " ", layout.Escape(t.join(colon, m.Name, m.Title)))
	t.markdownParagraph(m.Answer)
	for i, part := range m.Tables {
		t.line()
		t.line(t.join(brackets, "**"+part.Heading+"**", part.Hint))
		t.markdownTable(t.arrangeTable(m, i, false))
		for _, text := range part.Notes {
			t.markdownParagraph(text)
		}

		var definitions []string
		for _, c := range m.ListDefined(i) {
			definitions = append(definitions, t.join(colon, t.say(brackets, escaped(c.Label), layout.Code("--case "+c.Name)), escaped(c.Title)))
		}
		t.markdownItems(definitions)
	}
	for _, text := range m.Findings {
		t.markdownParagraph(text)
	}
	t.markdownItems(edited(m.Troubles, func(text *string) { *text = signOf[result.Fail] + " " + escaped(*text) }))

	for _, text := range append(slices.Clone(m.Setting), m.Lesson) {
		t.markdownParagraph(text)
	}
	t.markdownCommand(labelCauses, m.Command)
}

// markdownItems prints a list, if it has any items. They are Markdown already.
func (t *table) markdownItems(items []string) {
	if len(items) > 0 {
		t.line()
	}
	for _, item := range items {
		t.line("- ", item)
	}
}
