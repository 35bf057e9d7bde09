package report

import "github.com/mqsim/mqsim/internal/base/layout"

// cell is the content of one field; a newline in its text begins a second line of the same row.
type cell struct {
	text  string
	paint paint
}

// column is one column of a grid.
type column = layout.Column

// gridOf makes a table of painted cells.
func gridOf(st style, cols []column, rows [][]cell) *layout.Table {
	painter := func(p paint) func(string) string {
		return func(s string) string { return st.paint(p, s) }
	}
	g := &layout.Table{Columns: cols, Paint: painter(faint)}
	for _, row := range rows {
		var cells []layout.Cell
		for _, c := range row {
			cells = append(cells, layout.Cell{Text: c.text, Paint: painter(c.paint)})
		}
		g.Rows = append(g.Rows, cells)
	}
	return g
}

// table writes a table behind an indent, both within a width.
func (p page) table(g *layout.Table, indent string, width int) {
	head, rows := g.Lines(width - len(indent))
	for _, lines := range append([][]string{head}, rows...) {
		for _, line := range lines {
			p.line(indent, line)
		}
	}
}
