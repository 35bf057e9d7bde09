package play

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/report/page"
)

// storedComparison is page/comparison.json, which a test of cmd/internal/cli generates.
type storedComparison struct {
	En report.Matrix `json:"en"`
	Zh report.Matrix `json:"zh"`
}

func readComparison(t *testing.T) (c storedComparison) {
	text, err := fs.ReadFile(page.Files(), "comparison.json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &c))
	return c
}

// indexEntries returns the entries of a matrix by the selectors of their buttons.
func indexEntries(m report.Matrix) map[string]report.MatrixEntry {
	entries := map[string]report.MatrixEntry{}
	for _, table := range m.Tables {
		for i, row := range m.Rows {
			for j, k := range table.Columns {
				entries[selectEntry(string(table.Show), m.Columns[k].Name+"/"+row.System)] = table.Entries[i][j]
			}
		}
	}
	return entries
}

func selectCell(name string) string { return fmt.Sprintf(`[data-cell="%s"]`, name) }

func selectEntry(table, name string) string {
	return fmt.Sprintf(`[data-show="%s"] %s`, table, selectCell(name))
}

func (b *tab) openMatrix() {
	b.t.Helper()
	b.Do(`mqsimPlay.go('#comparison')`)
	b.await("[data-cell]")
}

// matrix reaches the comparison from the front page, and reads it by keyboard, in both languages and themes.
func (b *tab) matrix() {
	t, stored := b.t, readComparison(b.t)
	b.Do(`mqsimPlay.go('')`)
	b.Do(`performance.clearResourceTimings()`)
	b.click("#pages button:last-child")
	require.Equal(t, "#comparison", b.Do(`location.hash`))
	b.await(".cell-detail strong")
	require.Equal(t, study.Lookup("M10").Summary().En, b.texts(".cell-detail strong"), "the panel opens with how to choose a broker")
	require.Equal(t, "true", b.Do(`(e => e.scrollHeight <= e.clientHeight)(document.querySelector('.cell-detail'))`))

	for _, m := range []report.Matrix{stored.En, stored.Zh} {
		b.await("[data-cell]")
		entries := indexEntries(m)
		require.Len(t, strings.Split(b.texts("[data-cell]"), " | "), len(entries))
		for _, text := range append(m.Findings, m.Answer, m.Lesson, m.Tables[0].Hint, m.Tables[1].Notes[0], m.Columns[0].Title, "--case crash") {
			require.Contains(t, b.texts("#comparison"), text)
		}

		b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, selectCell("rolling/kafka-acks-all")))
		b.press(kb.ArrowRight) // into the table of losses
		b.press(kb.ArrowUp)
		require.Equal(t, m.Tables[1].Entries[0][0].Text, b.texts(`[data-show="loss"] [aria-current]`))
		c := m.Rows[0].Cells[m.Tables[1].Columns[0]]
		for _, text := range append(c.Causes, c.Range) {
			require.Contains(t, strings.ToLower(b.texts(".cell-detail")), strings.ToLower(text))
		}

		require.Equal(t, "true", b.Do(`document.documentElement.scrollHeight <= innerHeight`), "a laptop needs no scrolling")
		require.Equal(t, "true", b.Do(`(e => e.scrollWidth <= e.clientWidth)(document.querySelector('.matrix > div'))`))
		b.accessible()
		b.click("#language")
		b.click("#theme")
	}

	b.await("[data-cell]")
	b.click(selectCell("top/kafka-acks-all"))
	require.Equal(t, "mqsim run comparison --case top --systems kafka-acks-all", b.texts(".cell-detail code"))
	require.NotContains(t, b.Do(`performance.getEntriesByType('resource').map(r => r.name)`), "/play", "nothing was run")
}

// playCells plays two cells with a loss, and returns from each: with the browser's Back, and with the page's.
func (b *tab) playCells() {
	t, entries := b.t, indexEntries(readComparison(b.t).En)
	b.openMatrix()
	for name, back := range map[string]string{
		"split/kafka-acks-1":         `history.back()`,
		"destroyed/rabbitmq-classic": `document.querySelector('#library').click()`,
	} {
		entry := entries[selectEntry("loss", name)]
		b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, selectEntry("loss", name)))
		b.press(kb.Enter)
		b.await("body:not(.at-home)")
		require.Equal(t, fmt.Sprintf("comparison.%s/%d", name, entry.Seed),
			b.Do(`mqsimPlay.results().results.map(r => [mqsimPlay.request().scenario, r.system, r.seed].join('/'))`))
		b.await("#onward:enabled") // it has played up to its first event

		lost := b.Do(`mqsimPlay.results().results[0].metrics.lost`)
		require.NotEqual(t, "0", lost)
		require.Equal(t, entry.Text, lost)

		b.Do(back)
		b.await("body.at-home [data-cell]")
		require.Equal(t, name, b.Do(`document.activeElement.dataset.cell`))
	}
}

// tapCell reads a cell by touch before it plays it.
func (b *tab) tapCell() {
	t := b.t
	b.resize(390, 844)
	defer b.resize(1366, 768)
	b.Do(`mqsimPlay.go('')`)
	require.Equal(t, "true", b.Do(`document.querySelector('#pages button:last-child').getBoundingClientRect().right < innerWidth`))
	b.openMatrix()
	require.Equal(t, "390", b.Do(`document.documentElement.scrollWidth`))
	require.Equal(t, "true", b.Do(`[...document.querySelectorAll('[data-cell]')].every(e => e.getBoundingClientRect().right <= 390)`), "tables are stacked")

	b.tap(selectCell("crash/rabbitmq-quorum"))
	require.Equal(t, "rabbitmq-quorum, leader killed", b.texts(".cell-detail h2"))
	require.Equal(t, "#comparison", b.Do(`location.hash`))
	b.accessible()
	b.tap(".cell-detail button")
	b.await(`body:not(.at-home) .room[data-system="rabbitmq-quorum"]`)
	b.Do(`mqsimPlay.seek(0)`)
}

// tap touches the middle of an element, and waits for the click that follows.
func (b *tab) tap(selector string) {
	b.t.Helper()
	b.Do(fmt.Sprintf(`document.querySelector(%q).scrollIntoView({block: 'nearest'})`, selector)) // from under the selected cell's details
	locate := func(middle string) float64 {
		n, err := strconv.ParseFloat(b.Do(fmt.Sprintf(`(r => %s)(document.querySelector(%q).getBoundingClientRect())`, middle, selector)), 64)
		require.NoError(b.t, err)
		return n
	}
	finger := []*input.TouchPoint{{X: locate("r.x + r.width / 2"), Y: locate("r.y + r.height / 2")}}
	b.Do(`void (window.clicked = new Promise(done => addEventListener('click', () => setTimeout(done, 50), {once: true})))`)
	for _, touch := range []input.DispatchTouchEventParams{{Type: "touchStart", TouchPoints: finger}, {Type: "touchEnd", TouchPoints: []*input.TouchPoint{}}} {
		_, err := chromedp.Call(b.Ctx, input.DispatchTouchEvent, touch)
		require.NoError(b.t, err)
	}
	b.Do(`clicked`)
}

// The static site shows the matrix and its real runs, also if the engine never arrives.
func TestTheStaticMatrixNeedsNoEngine(t *testing.T) {
	testflag.Long(t)
	stored := readComparison(t)
	stored.En.Rows[2].Cells[0].Causes = []string{"on real brokers: <kafka> differs"}
	files := map[string][]byte{}
	require.NoError(t, pageInto(files))
	for name, v := range map[string]any{"catalogue.json": New().Catalogue(), "comparison.json": stored} {
		text, err := json.Marshal(v)
		require.NoError(t, err)
		files[name] = text
	}

	b := browser(t, host(t, files)+"#comparison")
	b.await("[data-cell]")
	require.NotContains(t, b.texts("[data-cell]"), "✓", "a tick beside a loss would read as passed")
	b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, selectCell("crash/kafka-acks-1")))
	b.press(kb.ArrowDown)
	b.press(kb.ArrowDown)
	require.Contains(t, b.texts(".cell-detail"), "On real brokers: <kafka> differs.")
	b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, selectCell("blackout/kafka-acks-1")))
	require.Regexp(t, `On real brokers: \d+ lost or skipped in one run, which agrees`, b.texts(".cell-detail"))
	b.accessible()
}
