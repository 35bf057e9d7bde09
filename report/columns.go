package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/layout"
)

// This file lays out columns of cells for a terminal.

// measure is a column with the cells of all rows.
type measure struct {
	column
	cells []cell
}

// splitTitle returns the two lines of the title. The first is empty if it has only one.
func (m measure) splitTitle() (first, last string) {
	if first, last, isTall := strings.Cut(m.Title, "\n"); isTall {
		return first, last
	}
	return "", m.Title
}

// byRow returns the cells of some columns, row by row.
func byRow(all []measure) [][]cell {
	rows := make([][]cell, len(all[0].cells))
	for _, m := range all {
		for i, c := range m.cells {
			rows[i] = append(rows[i], c)
		}
	}
	return rows
}

// beside makes a table of columns. Titles of one line stand in the lower line of the head.
func (t *table) beside(all []measure) *layout.Table {
	cols := make([]column, len(all))
	tall := slices.ContainsFunc(all, func(m measure) bool { return strings.Contains(m.Title, "\n") })
	for i, m := range all {
		cols[i] = m.column
		if tall && m.Title != "" && !strings.Contains(m.Title, "\n") {
			cols[i].Title = glue + "\n" + m.Title
		}
	}
	return gridOf(t.st, cols, byRow(all))
}

// splitGroups divides columns into the runs whose titles have the same first line of two.
func splitGroups(all []measure) (groups [][]measure) {
	var previous string
	for _, m := range all {
		first, _ := m.splitTitle()
		if first == "" || first != previous {
			groups = append(groups, nil)
		}
		groups[len(groups)-1], previous = append(groups[len(groups)-1], m), first
	}
	return groups
}

// layOut returns the table of some columns with the last line of each title, and above it the line with the first lines, each once for its group.
func (t *table) layOut(all []measure) (top string, g *layout.Table) {
	var tops []string
	var columns []measure
	for _, group := range splitGroups(all) {
		var heading string
		for i := range group {
			heading, group[i].Title = group[i].splitTitle()
		}

		if missing := layout.Columns(heading) - t.beside(group).Width(); missing > 0 {
			group[0].Title = layout.Pad(group[0].Title, t.beside(group[:1]).Width()+missing, true)
		}
		for i := range group {
			group[i].Title = unbroken(group[i].Title)
		}
		tops, columns = append(tops, layout.Pad(heading, t.beside(group).Width(), true)), append(columns, group...)
	}
	return released(strings.Join(tops, "  ")), t.beside(columns)
}

// fitColumns divides columns among as few tables as fit the width. Each begins with the first column, which names the rows.
func (t *table) fitColumns(all []measure) (tables [][]measure) {
	for _, group := range splitGroups(all[1:]) {
		last := len(tables) - 1
		if last >= 0 && t.measureWidth(slices.Concat(tables[last], group)) <= t.width {
			tables[last] = append(tables[last], group...)
		} else {
			tables = append(tables, slices.Concat(all[:1], group))
		}
	}
	return tables
}

func (t *table) measureWidth(all []measure) int {
	_, g := t.layOut(all)
	return g.Width()
}

// printColumns prints a table, in several parts if it is too wide. printRow is given the lines of each row, and whether their part is the last.
func (t *table) printColumns(all []measure, printRow func(row int, lines []string, isLast bool)) {
	parts := t.fitColumns(all)
	for i, part := range parts {
		top, g := t.layOut(part)
		if g.Width() > t.width { // the cells break, so no group can span them
			top, g = "", t.beside(part)
		}

		t.line()
		if strings.TrimSpace(top) != "" {
			t.line(t.st.paint(faint, top))
		}
		head, rows := g.Lines(t.width)
		t.lines(head)
		for k, lines := range rows {
			printRow(k, lines, i == len(parts)-1)
		}
	}
}

func (p page) lines(all []string) {
	for _, line := range all {
		p.line(line)
	}
}
