package play

import (
	"encoding/base64"
	"fmt"
	"testing"

	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// TestTheLearnerKeepsTheirPlace interrupts a round and a lesson in every way. Its parts share one learner, and each goes on from the one before.
func TestTheLearnerKeepsTheirPlace(t *testing.T) {
	testflag.Long(t)
	servedAndStatic(t, "#questions", func(b *tab) {
		b.openRunOfAnswer()
		b.goOnDuringRun()
		b.useSecondTab()
		b.missClaim()
		b.leavePopup()
		b.finishOnlyExperiment()
		b.interruptLesson()
		b.loseConnection()
		b.outlastPreview()
		b.returnToSearch()
		b.openCourseWhileLoading()
		require.Empty(b.t, b.Complaints)
	})
}

// settle waits for the page's requests, and requires that something visible has the focus.
func (b *tab) settle() {
	b.t.Helper()
	b.await("#pages button")
	b.Do(`mqsimPlay.ready.then(() => new Promise(done => setTimeout(done))).then(mqsimPlay.idle)`)
	require.Equal(b.t, "true", b.Do(`document.activeElement !== document.body && document.activeElement.checkVisibility()`), "the focus is lost")
	require.Empty(b.t, b.Do(`mqsimPlay.errors().join('\n')`))
}

// enter gives a control the focus, and presses Enter.
func (b *tab) enter(selector string) {
	b.t.Helper()
	b.await(selector)
	b.Do(fmt.Sprintf(`document.querySelector(%q).focus()`, selector))
	b.typeKeys(kb.Enter)
}

// use presses a control by keyboard, and waits for what it does.
func (b *tab) use(selector string) {
	b.t.Helper()
	b.enter(selector)
	b.settle()
}

func (b *tab) reloadPage() {
	b.t.Helper()
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.Reload()))
	b.settle()
}

func (b *tab) goBack() {
	b.t.Helper()
	b.Do(`new Promise(done => { addEventListener('hashchange', done, {once: true}); history.back(); })`)
	b.settle()
}

// holdRun makes the engine's next run wait, even if it is aborted. The script then calls answer() or fail() of heldRun.
func (b *tab) holdRun() {
	b.Do(`import('./page.js').then(({page: {engine}}) => {
		const play = engine.play;
		window.heldRun = new Promise(asked => engine.play = request => new Promise((resolve, reject) => {
			engine.play = play;
			asked({answer: () => engine.play(request, new AbortController().signal).then(resolve), fail: () => reject(new TypeError('Failed to fetch'))});
		}));
	})`)
}

// requireItem checks the item of the round that is on the screen, from 1, and whether its answer is.
func (b *tab) requireItem(position int, answered bool) {
	b.t.Helper()
	require.True(b.t, b.has(".at-home .turn"))
	require.Equal(b.t, (&learner{lang: "en"}).itemText(study.Items()[position-1]), b.texts(".turn > h2"))
	require.Regexp(b.t, fmt.Sprintf(`^%d of`, position), b.texts(".position"))
	require.Equal(b.t, answered, b.has(".spoken"))
}

// openRunOfAnswer shows the first answer, and opens its run: first in vain, and then with a reload and past midnight.
func (b *tab) openRunOfAnswer() {
	t := b.t
	require.Equal(t, `"Space" / ""`, b.Do(`getComputedStyle(document.querySelector('.moves button'), '::after').content`), "the page names the key")
	b.press(" ")
	b.use(".practice .filter [aria-pressed=true]")
	b.requireItem(1, true)
	address := b.Do(`location.hash`)

	b.holdRun()
	b.enter(".turn .run")
	b.Do(`heldRun.then(held => held.fail())`)
	b.settle()
	b.requireItem(1, true)
	require.Equal(t, address, b.Do(`location.hash`))

	b.use("#failure button")
	require.False(t, b.has(".at-home, .failure"))
	b.click("#next")
	headline := b.texts("#headline")
	b.reloadPage()
	require.Equal(t, headline, b.texts("#headline"))

	b.setDay(1)
	b.use("#back:not([hidden])")
	b.requireItem(1, true)
	require.Equal(t, address, b.Do(`location.hash`))
}

// goOnDuringRun grades an answer while its run loads.
func (b *tab) goOnDuringRun() {
	b.holdRun()
	b.enter(".turn .run")
	b.Do(`heldRun`)
	b.press("1")
	b.Do(`heldRun.then(held => held.answer()).then(() => new Promise(done => setTimeout(done, 100)))`)
	b.settle()
	b.requireItem(2, false)
	require.Empty(b.t, b.texts("#state"))

	b.reloadPage() // it is yesterday again, so the round is another day's
	b.requireItem(2, false)
}

// useSecondTab misses the same question in two tabs, and then opens another round in the second.
func (b *tab) useSecondTab() {
	b.press(" ")
	ctx, closeTab := chromedp.NewContext(b.Ctx)
	second := *b.Tab
	second.Ctx = ctx
	other := &tab{Tab: &second, t: b.t}
	require.NoError(b.t, chromedp.Do(ctx, chromedp.Navigate(b.Do(`location.href`))))
	other.settle()
	other.requireItem(2, true)
	other.press("2")
	other.use(".practice .filter button:last-child")
	require.Equal(b.t, "RabbitMQ", other.texts(".practice [aria-pressed=true]"))
	closeTab()

	b.requireItem(2, true)
	b.press("2")
	b.reloadPage()
	b.requireItem(3, false)
	require.Equal(b.t, "All", b.texts(".practice [aria-pressed=true]"))
	require.Equal(b.t, "3 of 11", b.texts(".position"), "the miss counts once")
}

// missClaim goes on by keyboard to the round's first claim, guesses wrongly, and reloads.
func (b *tab) missClaim() {
	for range 2 {
		b.press(" ")
		b.press("1")
	}
	b.requireItem(5, false)
	wrong := 1 - study.Items()[4].Claim.Quiz().Right
	b.press(fmt.Sprint(wrong + 1))
	b.reloadPage()
	b.requireItem(5, true)
	require.Contains(b.t, b.texts(".verdict"), "You chose")
	require.Contains(b.t, b.texts(".position"), "5 of 12", "the claim returns")

	b.press(" ")
	b.requireItem(6, false)
}

// leavePopup opens the line of a term, and leaves it in each direction.
func (b *tab) leavePopup() {
	b.press(" ")
	b.use(".turn .term")
	for tabs := 0; b.has("#menu:not([hidden])"); tabs++ {
		require.Less(b.t, tabs, 20, "Tab does not leave the popup")
		b.press(kb.Tab)
	}
	require.True(b.t, b.has(".turn :focus"), "Tab goes on from the term")

	b.use(".turn .term")
	b.Do(`document.activeElement.blur()`)
	require.True(b.t, b.has("#menu:not([hidden])"))
	b.press(kb.Escape)
	require.True(b.t, b.has("#menu[hidden]"))
	require.True(b.t, b.has(".term:focus"))
}

// shortLesson takes little time to simulate.
const shortLesson = "lesson-13"

func (b *tab) finishOnlyExperiment() {
	b.openLesson(shortLesson + "-try")
	b.press(kb.End)
	b.use("#choices button:last-child")
	require.Equal(b.t, course.Find(shortLesson).Question.En, b.texts("#headline"), "the lesson is still to be taken")
	b.use(`#pages [value="#course"]`)
	b.Do(`import('./home.js').then(home => home.refreshHome())`)
	require.False(b.t, b.has(".course .studied"))
}

// interruptLesson reloads at a stop, and goes back from the lesson's question and from its experiment.
func (b *tab) interruptLesson() {
	t := b.t
	l := b.openLesson(shortLesson)
	b.use(fmt.Sprintf("#choices button:nth-child(%d)", l.Right+1))
	b.await("#onward:enabled")
	b.use("#next")
	b.reloadPage()
	require.Equal(t, l.Stops[1].Text.En, b.texts("#headline"))

	b.press(kb.End)
	ending := b.texts("#headline")
	require.Contains(t, ending, "Correct", "the guess has survived too")
	b.use(".cards summary")
	b.enter(".cards a")
	b.await(".at-home .question")
	b.goBack()
	require.Equal(t, ending, b.texts("#headline"))

	b.use("#try")
	b.goBack()
	require.Equal(t, ending, b.texts("#headline"))

	b.use("#try")
	b.press(kb.End)
	b.use("#choices button:last-child")
	require.True(t, b.has(".summary"), "Back to the lesson leads to its end")
}

// loseConnection asks for a lesson's experiment while no request gets through, in Chinese.
func (b *tab) loseConnection() {
	t := b.t
	b.use("#language")
	b.Do(`(window.realFetch = fetch, window.fetch = () => Promise.reject(new TypeError('Failed to fetch')))`)
	b.use("#try")
	require.True(t, b.has(".summary"), "the lesson stays")
	advice := "请检查网络连接"
	if b.server != nil {
		advice = "请确认它仍在运行"
	}
	require.Contains(t, b.texts("#failure [role=alert]"), advice)
	require.NotContains(t, b.Do(`document.body.innerText`), "Failed to fetch")
	b.accessible()

	b.Do(`window.fetch = realFetch`)
	b.use("#failure button")
	require.Equal(t, course.Find(shortLesson).Try.Text.Zh, b.texts("#headline"))
	require.False(t, b.has(".failure"))
	b.use("#language")
}

// outlastPreview opens an event of a run that shows a preview first. In the full run, that event has another time.
func (b *tab) outlastPreview() {
	const request = `{"v":1,"edition":4,"scenario":"primary-crash","systems":["kafka"],"edits":[]}`
	b.Do(`import('./page.js').then(({page}) => page.slow = true)`)
	b.Do(fmt.Sprintf(`mqsimPlay.go('#v1.%s?stop=3')`, base64.RawURLEncoding.EncodeToString([]byte(request))))
	require.Regexp(b.t, `stop=3$`, b.Do(`location.hash`))
	require.Equal(b.t, "true", b.Do(`import('./page.js').then(({page}) => mqsimPlay.beats().includes(page.t))`), "it waits at the event")
}

// returnToSearch reloads a list that is searched and filtered, and cancels the search.
func (b *tab) returnToSearch() {
	b.use(`#pages [value="#scenarios"]`)
	b.use(".find .filter button:last-child")
	b.search("mirror")
	found := b.texts(".pick")
	require.NotEmpty(b.t, found)
	b.reloadPage()
	require.Equal(b.t, found, b.texts(".pick"))

	b.Do(`document.querySelector('#search').focus()`)
	b.press(kb.Escape)
	require.Equal(b.t, "#scenarios?broker=rabbitmq", b.Do(`location.hash`))
}

// openCourseWhileLoading clicks on the navigation bar before the catalogue has arrived.
func (b *tab) openCourseWhileLoading() {
	_, err := chromedp.Call(b.Ctx, cdppage.AddScriptToEvaluateOnNewDocument, cdppage.AddScriptToEvaluateOnNewDocumentParams{Source: `{
		const realFetch = fetch;
		const released = new Promise(done => window.releaseCatalogue = done);
		window.fetch = (path, options) => (/^catalogue/.test(path) ? released : Promise.resolve()).then(() => realFetch(path, options));
	}`})
	require.NoError(b.t, err)
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.Reload()))
	b.enter(`#pages [value="#course"]`)
	b.Do(`releaseCatalogue()`)
	b.settle()
	require.Equal(b.t, fmt.Sprint(len(course.Lessons())), b.Do(`document.querySelectorAll('.course a').length`))
	b.await(fmt.Sprintf(`.studied[data-name=%q]`, shortLesson))
}
