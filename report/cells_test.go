package report

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// This file reads the tables of an English report back from its text, as a reader sees them.

// printedRow has the cells of a row by the titles of their columns, such as "downtime write".
type printedRow map[string]string

// printedTable has the rows of a table by their labels.
type printedTable map[string]printedRow

func (table printedTable) set(label, title, text string) {
	if table[label] == nil {
		table[label] = printedRow{}
	}
	table[label][title] = text
}

// tableReaders has one for each format that people read. It returns the first table whose first title begins with corner.
var tableReaders = map[string]func(text, corner string) printedTable{"table": readTerminalTable, "markdown": readMarkdownTable, "html": readHTMLTable}

// readResults returns the table of results in a format.
func readResults(t *testing.T, format string, f *result.File, o Options) printedTable {
	t.Helper()
	text := string(render(t, format, f, o))
	table := tableReaders[format](text, "system")
	require.NotEmpty(t, table, text)
	return table
}

// field is a text between two gaps of a terminal's table, and the column after its end.
type field struct {
	text string
	end  int
}

var fieldPattern = regexp.MustCompile(`\S+( \S+)*`)

func listFields(line string) (fields []field) {
	for _, at := range fieldPattern.FindAllStringIndex(line, -1) {
		fields = append(fields, field{line[at[0]:at[1]], len([]rune(line[:at[1]]))})
	}
	return fields
}

// readTerminalTable joins all parts of the table. Figures and titles are aligned on the right.
func readTerminalTable(text, corner string) printedTable {
	table := printedTable{}
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		lines := strings.Split(paragraph, "\n")
		if len(lines) > 1 && strings.HasPrefix(lines[0], corner) { // it has no upper titles
			lines = slices.Insert(lines, 0, "")
		}
		if len(lines) < 3 || !strings.HasPrefix(lines[1], corner) || strings.Contains(lines[1], string(labelAcked)) {
			continue
		}

		titles := readTitles(listFields(lines[0]), listFields(lines[1])[1:])
		for _, line := range lines[2:] {
			fields := listFields(line)
			if len(fields) != len(titles)+1 {
				continue
			}
			for _, f := range fields[1:] {
				table.set(fields[0].text, titles[f.end], f.text)
			}
		}
	}
	return table
}

// readTitles returns the titles by their ends. The name of a group stands above its last column.
func readTitles(upper, lower []field) map[int]string {
	titles := map[int]string{}
	for _, f := range lower {
		isInGroup := slices.Contains([]string{"write", "read", "before", "during", "after"}, f.text)
		titles[f.end] = f.text
		if i := slices.IndexFunc(upper, func(top field) bool { return top.end == f.end || (isInGroup && top.end > f.end) }); i >= 0 {
			titles[f.end] = upper[i].text + " " + f.text
		}
	}
	return titles
}

func readMarkdownTable(text, corner string) printedTable {
	start := strings.Index(text, "\n| "+corner)
	if start < 0 {
		return nil
	}

	body, _, _ := strings.Cut(text[start+1:], "\n\n")
	var rows [][]string
	for line := range strings.Lines(body) {
		rows = append(rows, strings.Split(strings.Trim(line, "|\n"), "|"))
	}
	return readGrid(slices.Delete(rows, 1, 2))
}

var (
	rowElement  = regexp.MustCompile(`(?s)<tr.*?</tr>`)
	cellElement = regexp.MustCompile(`(?s)<t[hd][ >].*?</t[hd]>`)
	markup      = regexp.MustCompile(`(?s)<.*?>|\*\*`)
)

func readHTMLTable(text, corner string) printedTable {
	start := strings.Index(text, "<tr><th>"+corner)
	if start < 0 {
		return nil
	}

	body, _, _ := strings.Cut(text[start:], "</table>")
	var rows [][]string
	for _, row := range rowElement.FindAllString(body, -1) {
		rows = append(rows, cellElement.FindAllString(row, -1))
	}
	return readGrid(rows)
}

// readGrid reads cells with markup. The first row has the titles.
func readGrid(rows [][]string) printedTable {
	read := func(cell string) string {
		return strings.Join(strings.Fields(html.UnescapeString(markup.ReplaceAllString(cell, " "))), " ")
	}
	table := printedTable{}
	for _, row := range rows[1:] {
		for i := 1; i < len(row); i++ {
			if title := read(rows[0][i]); title != "" {
				table.set(read(row[0]), title, read(row[i]))
			}
		}
	}
	return table
}
