package play

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestFrontPageOnEachScreen(t *testing.T) {
	testflag.Long(t)
	servedAndStatic(t, "", func(b *tab) {
		b.resize(390, 720)
		b.endOnAPhone()
		b.killTheMaster()
		b.resize(1280, 800)
		b.killWithADoubleClick()
		b.closePopupsOfTheFrontPage()
		b.readEachCell()
		require.Empty(b.t, b.Complaints)
	})
}

// followSuggestion skips to the page's next suggestion, follows it, and skips to its result.
func (b *tab) followSuggestion() {
	b.skipAhead()
	b.click(suggestion)
	b.skipAhead()
}

// endOnAPhone sees the headline and the consumer's messages without scrolling, at both endings of the first task and in both languages.
func (b *tab) endOnAPhone() {
	const outOfSight = `['#free-head', '.host.producer', '.host.consumer'].filter(selector => {
		const {top, bottom, right} = document.querySelector(selector).getBoundingClientRect();
		return top < 0 || bottom > innerHeight || right > innerWidth;
	})`
	for _, processed := range []string{"A | C", "A | B | C"} {
		b.followSuggestion()
		require.Equal(b.t, processed, b.texts(".host.consumer .token"))
		for range 2 {
			require.Empty(b.t, b.Do(outOfSight))
			b.click("#language")
		}
	}
}

// killTheMaster reads in the headline that the slave serves the consumer, for as long as it does.
func (b *tab) killTheMaster() {
	b.click("#small-rocketmq-master")
	b.followSuggestion()
	require.Contains(b.t, b.texts("#free-head"), "Reads continue from the slave broker-a-1.")
	b.click("#language")
	require.Contains(b.t, b.texts("#free-head"), "消费者继续从 slave broker-a-1 读取。")
	b.click("#language")

	for host, action := range map[string]string{"broker-a-1": "pause", "consumer-0": "cut"} {
		b.click("#target-" + host)
		b.click(fmt.Sprintf(`#menu [data-action=%q]`, action))
		b.skipAhead()
		require.NotContains(b.t, b.texts("#free-head"), "Reads continue", "%s %s", action, host)
		b.click("#undo")
		b.skipAhead()
	}
}

// killWithADoubleClick sends its second click when "Skip ahead" has taken the place of "Kill".
func (b *tab) killWithADoubleClick() {
	b.Do(`mqsimPlay.go('')`)
	b.skipAhead()
	var x, y float64
	_, err := fmt.Sscan(b.Do(`(r => [r.left + 30, r.top + r.height / 2].join(' '))(document.querySelector('#free-first').getBoundingClientRect())`), &x, &y)
	require.NoError(b.t, err)

	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.MouseClickXY(x, y)))
	b.await("#free-first:not(.primary)")
	require.Equal(b.t, "Skip ahead", b.Do(fmt.Sprintf(`document.elementFromPoint(%f, %f).textContent`, x, y)))
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.MouseClickXY(x, y, chromedp.ClickCount(2))))
	require.Equal(b.t, "true", b.Do(inFreeView(`view.playing`)))
}

// closePopupsOfTheFrontPage opens each kind of popup by keyboard, and closes it with Escape, also after a step has replaced what opened it.
func (b *tab) closePopupsOfTheFrontPage() {
	const popupIsOpen = `!document.querySelector('#menu').hidden || document.querySelector('#dialog').open`
	const focusIsKept = `document.activeElement !== document.body && document.activeElement.checkVisibility()`
	for _, opener := range []string{"#target-broker-2", "#free-head .term", ".step-key .term", ".switches .term", "#help", "#yaml"} {
		b.Do(inFreeView(`view.go(Infinity)`))
		b.await(opener)
		b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, opener))
		b.press(kb.Enter)
		require.Equal(b.t, "true", b.Do(popupIsOpen), opener)

		b.Do(inFreeView(`view.go(0)`))
		b.press(kb.Escape)
		require.Equal(b.t, "false", b.Do(popupIsOpen), opener)
		require.Equal(b.t, "true", b.Do(focusIsKept), opener)
	}

	// Each of these is replaced, hidden or disabled by what it does.
	for _, button := range []string{"#repair-broker-1", "#undo", "#redo", "#free-second", "#switch-0-all", "#small-kafka-group"} {
		b.Do(inFreeView(`view.go(Infinity)`))
		b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, button))
		require.Equal(b.t, button, "#"+b.Do(`document.activeElement.id`))
		b.press(kb.Enter)
		require.Equal(b.t, "true", b.Do(focusIsKept), button)
	}
}

// readEachCell finds the details of each cell of the comparison within their panel. Beside the tables, it is narrow, and scrolls.
func (b *tab) readEachCell() {
	const panel = `document.querySelector('.cell-detail')`
	const tooLong = `[...document.querySelectorAll('[data-cell]')].filter(cell => {
		cell.onfocus();
		return ` + panel + `.scrollHeight > ` + panel + `.clientHeight;
	}).map(cell => cell.dataset.cell)`
	b.openMatrix()
	for range 2 {
		b.await("[data-cell]")
		require.Empty(b.t, b.Do(tooLong))
		b.click("#language")
	}
	b.resize(1366, 768)
	require.Equal(b.t, "auto", b.Do(`getComputedStyle(`+panel+`).overflowY`))
}
