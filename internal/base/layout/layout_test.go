package layout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestWrap(t *testing.T) {
	require.Equal(t, []string{"14.2 s,", "new leader"}, Wrap("14.2"+Glue+"s, new"+Glue+"leader", 10))
	require.Equal(t, []string{"主节点进", "程被杀，", "重启"}, Wrap("主节点进程被杀，重启", 9))
	require.Equal(t, []string{"a", "b"}, Wrap("a\nb", 80))
	require.Equal(t, []string{"rabbitmq-classic"}, Wrap("rabbitmq-classic", 5), "names are never cut")
	require.Equal(t, []string{"acked-while-", "home-down"}, wrap("acked-while-home-down", 12, true))
}

// Wrapping loses nothing and keeps to the width where it can.
func TestWrapKeepsEverything(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := strings.Join(rapid.SliceOf(rapid.StringMatching(`[a-z,主节点，（）-]{1,8}`)).Draw(t, "words"), " ")
		width := rapid.IntRange(4, 40).Draw(t, "width")
		lines := wrap(s, width, true)
		squeeze := func(s string) string { return strings.ReplaceAll(s, " ", "") }
		require.Equal(t, squeeze(s), squeeze(strings.Join(lines, "")))
		for _, line := range lines {
			require.LessOrEqual(t, Columns(line), max(width, longestPiece(s)))
		}
	})
}

func crash() *Table {
	return &Table{
		Columns: []Column{{Title: "系统"}, {Title: "longest outage"}, {Title: "lost", Right: true}},
		Rows:    [][]Cell{Row("kafka", "16.1"+Glue+"s, new"+Glue+"leader", "0"), Row("主节点", "", "18744"), Row("", "", "")},
	}
}

func text(t *testing.T, table *Table, width int) string {
	var b strings.Builder
	require.NoError(t, table.Write(&b, width))
	return b.String()
}

func TestWrite(t *testing.T) {
	require.Equal(t, `系统    longest outage       lost
kafka   16.1 s, new leader      0
主节点                      18744

`, text(t, crash(), 0))
	narrow := crash()
	narrow.Rule = "─"
	require.Equal(t, `系统    longest      lost
        outage
──────  ──────────  ─────
kafka   16.1 s,         0
        new leader
主节点              18744

`, text(t, narrow, 26))
}

// A colour changes no width, and none is left open over a break or the gap to the next column.
func TestPaint(t *testing.T) {
	plain, coloured := crash(), crash()
	coloured.Paint = func(s string) string { return "\x1b[2m" + s + "\x1b[0m" }
	coloured.Rows[0][1].Paint = coloured.Paint
	got := text(t, coloured, 26)
	require.Contains(t, got, "kafka   \x1b[2m16.1 s,\x1b[0m         0\n        \x1b[2mnew leader\x1b[0m\n")
	require.Equal(t, text(t, plain, 26), strings.NewReplacer("\x1b[2m", "", "\x1b[0m", "").Replace(got))
}

// Lines belong to their rows, whatever their heights, so that something can stand between them.
func TestLines(t *testing.T) {
	head, rows := crash().Lines(26)
	require.Len(t, head, 2)
	require.Equal(t, [][]string{{"kafka   16.1 s,         0", "        new leader"}, {"主节点              18744"}, {""}}, rows)
	untitled := &Table{Columns: make([]Column, 2), Rows: [][]Cell{Row("a", "b")}, Rule: "-"}
	head, rows = untitled.Lines(0)
	require.Empty(t, head)
	require.Equal(t, [][]string{{"a  b"}}, rows)
}

// A terminal's locale and type change nothing: the same report has the same bytes everywhere.
func TestNoLocale(t *testing.T) {
	t.Setenv("RUNEWIDTH_EASTASIAN", "1")
	require.Equal(t, 10, Columns("█░·–→ 确认"))
}

func TestMarkdown(t *testing.T) {
	var b strings.Builder
	table := crash()
	table.Rows[1][1].Text = "a|b\nc"
	require.NoError(t, table.Markdown(&b))
	require.Equal(t, `| 系统   | longest outage     |  lost |
|:-------|:-------------------|------:|
| kafka  | 16.1 s, new leader |     0 |
| 主节点 | a\|b<br>c          | 18744 |
|        |                    |       |
`, b.String())
}

// Rows of any texts keep to the width where their words do.
func TestTableFits(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		cell := rapid.StringMatching(`([a-z主节点]{1,6} ){0,6}`)
		table := &Table{Columns: []Column{{Title: "a"}, {Title: "b", Right: true}, {Title: "c"}}}
		for range rapid.IntRange(0, 4).Draw(t, "rows") {
			table.Rows = append(table.Rows, Row(cell.Draw(t, "a"), cell.Draw(t, "b"), cell.Draw(t, "c")))
		}
		width := rapid.IntRange(30, 80).Draw(t, "width")
		head, rows := table.Lines(width)
		require.Len(t, rows, len(table.Rows))
		for _, lines := range append(rows, head) {
			for _, line := range lines {
				require.LessOrEqual(t, Columns(line), width)
				require.Equal(t, strings.TrimRight(line, " "), line)
			}
		}
	})
}
