//go:build !js

// Package layout lays out text and tables for terminals and for Markdown. The layout is tablewriter's; what it
// lacks is here: Chinese text breaks between any two characters, names and numbers with their units do
// not break at all, and nothing is ever cut off to fit.
package layout

import (
	"io"
	"slices"
	"strings"

	"github.com/olekukonko/tablewriter"
	"github.com/olekukonko/tablewriter/renderer"
	"github.com/olekukonko/tablewriter/tw"
)

// Cell is the content of one field. A newline in its text begins a second line of the same row.
type Cell struct {
	Text string
	// Paint colours a line of the cell; nil leaves it as it is. Markdown has no colours.
	Paint func(string) string
}

// Column is the head of a column. Numbers stand to the right.
type Column struct {
	Title string
	Right bool
}

// Table is a table. Every row has a cell for each column.
type Table struct {
	Columns []Column
	Rows    [][]Cell
	// Paint colours the titles; nil leaves them as they are.
	Paint func(string) string
	// Rule is what a line below the titles is made of, "─" or "-"; empty: there is none.
	Rule string
}

// Row makes cells of plain texts.
func Row(texts ...string) []Cell {
	row := make([]Cell, len(texts))
	for i, text := range texts {
		row[i].Text = text
	}
	return row
}

// gap is what stands between two columns.
const gap = "  "

// Write prints the table for a terminal of that many columns; 0: as wide as it is.
func (t *Table) Write(w io.Writer, width int) error {
	head, rows := t.Lines(width)
	for _, lines := range append([][]string{head}, rows...) {
		for _, line := range lines {
			if _, err := io.WriteString(w, line+"\n"); err != nil {
				return err
			}
		}
	}
	return nil
}

// Lines are those of the titles and those of each row, for who puts something between them. Where the
// natural widths do not fit, the widest columns give way first and their cells break into more lines;
// no cell is cut.
func (t *Table) Lines(width int) (head []string, rows [][]string) {
	titles := make([]Cell, len(t.Columns))
	for i, c := range t.Columns {
		titles[i] = Cell{c.Title, t.Paint}
	}
	all := append([][]Cell{titles}, t.Rows...)
	heights := make([]int, len(all))
	texts := make([][]string, len(all))
	widths := fit(all, width)
	for i, row := range all {
		for j, c := range row {
			lines := wrap(c.Text, widths[j], true)
			heights[i] = max(heights[i], len(lines))
			for l := range lines {
				if c.Paint != nil && lines[l] != "" {
					lines[l] = c.Paint(lines[l])
				}
			}
			texts[i] = append(texts[i], strings.Join(lines, "\n"))
		}
	}
	switch {
	case !t.titled():
		heights[0] = 0
	case t.Rule != "":
		heights[0]++
	}
	lines := strings.Split(render(t, texts, blueprint(t), tablewriter.WithPadding(tw.PaddingNone)), "\n")
	out := make([][]string, len(all))
	for i, n := range heights {
		for _, line := range lines[:n] {
			out[i] = append(out[i], strings.TrimRight(line, " "))
		}
		lines = lines[n:]
	}
	return out[0], out[1:]
}

// titled says whether any column has a title; a line of none is not printed.
func (t *Table) titled() bool {
	return slices.ContainsFunc(t.Columns, func(c Column) bool { return c.Title != "" })
}

// blueprint is a table without a frame.
func blueprint(t *Table) tw.Renderer {
	rule := tw.Off
	if t.Rule != "" && t.titled() {
		rule = tw.On
	}
	return renderer.NewBlueprint(tw.Rendition{
		Borders: tw.BorderNone,
		Symbols: tw.NewSymbolCustom("gap").WithColumn(gap).WithCenter(gap).WithRow(t.Rule),
		Settings: tw.Settings{
			Separators: tw.Separators{BetweenColumns: tw.On, BetweenRows: tw.Off},
			Lines:      tw.Lines{ShowHeaderLine: rule, ShowTop: tw.Off, ShowBottom: tw.Off},
		},
	})
}

// Markdown writes the table in GitHub's flavour. Cells are Markdown; a bar in one does not end it.
func (t *Table) Markdown(w io.Writer) error {
	texts := [][]string{nil}
	for _, c := range t.Columns {
		texts[0] = append(texts[0], markdownCell(c.Title))
	}
	for _, row := range t.Rows {
		var line []string
		for _, c := range row {
			line = append(line, markdownCell(c.Text))
		}
		texts = append(texts, line)
	}
	_, err := io.WriteString(w, render(t, texts, renderer.NewMarkdown()))
	return err
}

var markdownCells = strings.NewReplacer("|", `\|`, "\n", "<br>")

func markdownCell(s string) string { return markdownCells.Replace(Release(s)) }

// render gives texts to the library as they are: they are broken already, and their case and blanks mean something.
//
// No method of Table has a type of tablewriter in its signature, because every package that uses a Table would then compile the library's
// generic types again.
func render(t *Table, texts [][]string, how tw.Renderer, options ...tablewriter.Option) string {
	align := make(tw.Alignment, len(t.Columns))
	for i, c := range t.Columns {
		align[i] = tw.AlignLeft
		if c.Right {
			align[i] = tw.AlignRight
		}
	}
	var b strings.Builder
	out := tablewriter.NewTable(&b, append([]tablewriter.Option{
		tablewriter.WithRenderer(how),
		tablewriter.WithEastAsian(tw.Off), // else the layout would depend on the locale
		tablewriter.WithHeaderAutoFormat(tw.Off),
		tablewriter.WithHeaderAutoWrap(tw.WrapNone),
		tablewriter.WithRowAutoWrap(tw.WrapNone),
		tablewriter.WithTrimSpace(tw.Off),
		tablewriter.WithTrimLine(tw.Off),
		tablewriter.WithAlignment(align),
	}, options...)...)
	if t.titled() {
		out.Header(texts[0])
	}
	err := out.Bulk(texts[1:])
	if err == nil {
		err = out.Render()
	}
	if err != nil {
		panic("layout: " + err.Error()) // a row without a cell for each column
	}
	return b.String()
}

// Width is the width at which no cell has to break.
func (t *Table) Width() int {
	total := len(gap) * (len(t.Columns) - 1)
	for i, c := range t.Columns {
		natural := widestLine(c.Title)
		for _, row := range t.Rows {
			natural = max(natural, widestLine(row[i].Text))
		}
		total += natural
	}
	return total
}

// fit chooses the widths of the columns. If even the least ones are too wide together, long names give way too.
func fit(rows [][]Cell, width int) []int {
	widths, ok := narrow(rows, width)
	if ok {
		return widths
	}
	for i, row := range rows {
		rows[i] = slices.Clone(row)
		for j := range row {
			rows[i][j].Text = strings.ReplaceAll(row[j].Text, Bond, "-")
		}
	}
	widths, _ = narrow(rows, width)
	return widths
}

// narrow takes from the widest column until the rows fit into a width; ok is false if no column can give any more.
func narrow(rows [][]Cell, width int) (widths []int, ok bool) {
	n := len(rows[0])
	widths = make([]int, n)
	least := make([]int, n)
	total := len(gap) * (n - 1)
	for i := range n {
		for _, row := range rows {
			widths[i] = max(widths[i], widestLine(row[i].Text))
			least[i] = max(least[i], longestPiece(row[i].Text))
		}
		total += widths[i]
	}
	for ; width > 0 && total > width; total-- {
		widest := -1
		for i := range n {
			if widths[i] > least[i] && (widest < 0 || widths[i] >= widths[widest]) {
				widest = i
			}
		}
		if widest < 0 {
			return widths, false
		}
		widths[widest]--
	}
	return widths, true
}
