package play

import (
	"fmt"
	"slices"
	"strings"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/study/practice"
)

// These parts of TestPage practise for an interview, and search the questions.

// learner plays rounds in one language, with the keyboard or by tapping.
type learner struct {
	*tab
	lang     string
	keyboard bool
}

// setDay moves the page's calendar to some days after the real date.
func (b *tab) setDay(days int) {
	b.Do(fmt.Sprintf(`(Real => window.Date = class extends Real {
		constructor(...given) { super(...(given.length ? given : [Real.now() + %d * 864e5])); }
	})(window.RealDate ??= Date)`, days))
}

// store gives the learner a value in the browser's storage, as 0.7.0 wrote it; TODAY stands for the date. A local server takes it over.
// The key "practice" replaces all answers.
func (b *tab) store(key, value string) {
	if b.server != nil && key == "practice" {
		b.server.Learner.Update(func(s *practice.State) { *s = practice.State{Finished: s.Finished, Preferences: s.Preferences} })
	}
	b.Do(fmt.Sprintf(`localStorage.setItem('mqsim-play-%s', %q.replace('TODAY', new Date().toLocaleDateString('sv')))`, key, value))
	b.Do(`import('./progress.js').then(progress => progress.loadProgress())`)
}

// activate tabs to a button and presses Enter, or taps the place on the screen where it is.
func (l *learner) activate(selector string) {
	l.t.Helper()
	l.await(selector + ":enabled")
	if !l.keyboard {
		var x, y float64
		_, err := fmt.Sscan(l.Do(fmt.Sprintf(`(e => {
			e.scrollIntoView({block: 'center'});
			const r = e.getBoundingClientRect();
			return [r.left + r.width / 2, r.top + r.height / 2].join(' ');
		})(document.querySelector(%q))`, selector)), &x, &y)
		require.NoError(l.t, err)
		require.NoError(l.t, chromedp.Do(l.Ctx, chromedp.MouseClickXY(x, y)))
		return
	}

	for tabs := 0; !l.has(selector + ":focus"); tabs++ {
		require.Less(l.t, tabs, 40, "Tab does not reach %s", selector)
		l.typeKeys("\t")
	}
	l.typeKeys("\r")
}

// awaitQuestion waits for an item that has not been answered, or for the end of the round, and returns its heading.
func (l *learner) awaitQuestion() string {
	l.await(".at-home .turn:not(:has(.spoken)) .moves button:enabled")
	return l.texts(".turn h2")
}

// itemText returns what the page asks for an item.
func (l *learner) itemText(item study.Item) string {
	if item.Claim != nil {
		return item.Claim.Practice().Text.In(l.lang)
	}
	return item.Card.Text.In(l.lang)
}

// answer expects an item, looks at its answer, and knows it or not.
func (l *learner) answer(item study.Item, known bool) {
	t := l.t
	require.Equal(t, l.itemText(item), l.awaitQuestion())
	if item.Claim != nil {
		choice := item.Claim.Practice().Right
		if !known {
			choice = 1 - choice
		}
		l.activate(fmt.Sprintf(".moves button:nth-child(%d)", choice+1))
		l.await(".verdict") // it waits until the choice is recorded
		require.Contains(t, l.texts(".spoken"), item.Claim.Practice().Why.In(l.lang))
		l.activate(".spoken ~ .moves button")
		return
	}

	summary := item.Card.Summary().In(l.lang)
	require.NotContains(t, l.texts("#home"), summary, "the answer waits")
	l.activate(".moves button")
	require.Contains(t, l.texts(".spoken"), summary)
	require.NotEmpty(t, l.texts(".follow-up .asks"))
	l.activate(map[bool]string{true: ".knew", false: ".missed"}[known])
}

// inspectAnswer goes from the first answer to its run and back, and then to its follow-up.
func (l *learner) inspectAnswer(card *study.Card) {
	t := l.t
	l.activate(".moves button")
	l.activate(".turn .run")
	l.await("body:not(.at-home) .room")
	require.Equal(t, card.Scenario, l.Do(`mqsimPlay.request().scenario`))
	l.Do(`document.querySelector('#brand').focus()`)
	l.activate("#back")
	l.await(".at-home .spoken")

	followUp, _ := card.FirstFollowUp(nil)
	require.NotContains(t, l.texts(".follow-up"), followUp.Answer.In(l.lang))
	l.activate(".follow-up > button")
	require.Contains(t, l.texts(".follow-up"), followUp.Answer.In(l.lang))
	require.Equal(t, "true", l.Do(`document.documentElement.scrollWidth <= innerWidth`))
	l.accessible()
	l.activate(".knew")
}

// playTwoDays plays a new learner's round with two misses, and on a later day the round in which they return.
func (l *learner) playTwoDays(firstDay int) {
	t, items := l.t, study.Items()
	missed := []study.Item{items[1], items[4]} // a card and a claim
	l.Do(`mqsimPlay.go('')`)
	l.store("practice", `{"brokers": []}`)
	l.setDay(firstDay)

	l.Do(`document.querySelector('#brand').focus()`)
	l.activate(`#pages [value="#questions"]`)
	require.Equal(t, l.itemText(items[0]), l.awaitQuestion(), "one tap leads from the front page to the first question")
	l.inspectAnswer(items[0].Card)
	for _, item := range items[1:10] {
		l.answer(item, !slices.Contains(missed, item))
	}
	for _, item := range missed {
		l.answer(item, true)
	}

	require.Regexp(t, `8.*10|10.*8`, l.awaitQuestion())
	require.Equal(t, l.itemText(missed[0])+" | "+l.itemText(missed[1]), l.texts(".revisit li > :first-child"))
	require.Contains(t, l.texts(".revisit button"), course.ForCard(missed[0].ID).Title.In(l.lang))
	require.Empty(t, l.Do(`mqsimPlay.overlaps().join('; ')`))
	l.accessible()

	l.setDay(firstDay + 1)
	l.Do(`mqsimPlay.go('#questions')`)
	for _, item := range slices.Concat(items[10:18], missed) {
		l.answer(item, true)
	}
	require.Regexp(t, `10.*10`, l.awaitQuestion())
	require.False(t, l.has(".revisit"))
	require.Empty(t, l.Do(`mqsimPlay.errors().join('\n')`))
}

// practiseOnTwoDays plays in English with a laptop's keyboard, yesterday and today, and then picks brokers.
func (b *tab) practiseOnTwoDays() {
	l := &learner{b, "en", true}
	l.playTwoDays(-1)

	b.click(".practice .filter button:nth-child(3)")
	b.await(".practice .filter button:nth-child(3)[aria-pressed=true]")
	b.click(".practice .filter button:nth-child(4)")
	b.await(".practice .filter button:nth-child(4)[aria-pressed=true]")
	require.Equal(b.t, "RocketMQ | RabbitMQ", b.texts(".practice [aria-pressed=true]"))
	require.Equal(b.t, study.Lookup("R16").Text.En, l.awaitQuestion(), "the general questions are known, and Kafka's are left out")

	l.answer(study.Item{Card: study.Lookup("R16")}, false)
	next := l.awaitQuestion()
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.Reload()))
	require.Equal(b.t, next, l.awaitQuestion(), "the round goes on after a reload")
	require.Equal(b.t, "2 of 11", b.texts(".position")[:7])
}

// practiseOnOtherScreens plays with the other three pairs of screen and language.
func (b *tab) practiseOnOtherScreens() {
	b.click("#language")
	(&learner{b, "zh", false}).playTwoDays(2)
	b.resize(390, 844)
	(&learner{b, "zh", false}).playTwoDays(4)
	b.click("#language")
	(&learner{b, "en", false}).playTwoDays(6)
	b.resize(1366, 768)
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.MouseClickXY(0, 0))) // a mouse that rests on the page would select a cell of the matrix
}

// reopenPractice loads the practice page anew with a stored state. It returns the question or the error.
func (b *tab) reopenPractice(stored string) string {
	const outcome = ":is(.practice h2, .failure)"
	b.Do(`mqsimPlay.go('#questions')`)
	b.await(outcome)
	b.store("practice", stored)
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.Reload()))
	b.await(outcome)
	return b.texts(outcome)
}

// practiseWithDamagedProgress keeps what can be read. The engine would reject the rest at every attempt.
func (b *tab) practiseWithDamagedProgress() {
	items := study.Items()
	for stored, next := range map[string]int{
		`{"brokers": [], "progress": 5}`:                                                     0,
		`{"brokers": [], "day": "TODAY", "round": {"items": "M11", "done": 0.5}}`:            0,
		`{"brokers": [], "progress": {"known": {"M11": true, "M01": "yes"}, "missed": [1]}}`: 1,
	} {
		require.Equal(b.t, items[next].Card.Text.En, b.reopenPractice(stored), stored)
	}
}

// practiseAfterARejectedChange stores more than the local server accepts. The browser keeps that, also if an earlier
// request succeeds meanwhile, and practice goes on.
func (b *tab) practiseAfterARejectedChange() {
	const key = "'mqsim-play-studied'"
	b.Do(fmt.Sprintf(`localStorage.setItem(%s, 'a'.repeat(%d))`, key, maxRequest))
	defer b.Do(`localStorage.removeItem(` + key + `)`)

	require.NotEmpty(b.t, b.Do(`import('./progress.js').then(async progress => {
		progress.refreshProgress();
		await Promise.resolve(); // that request is under way
		await progress.loadProgress();
		const step = await progress.practise({today: new Date().toLocaleDateString('sv')});
		return step.card.id;
	})`))
	require.Equal(b.t, "true", b.Do(`String(localStorage.getItem(`+key+`) !== null)`))
	b.Complaints = slices.DeleteFunc(b.Complaints, func(text string) bool { return strings.Contains(text, "status of 413") })
}

// answerInTwoStaticTabs gives two answers at once to a page that uses the browser's storage, so both start from the same state.
func (b *tab) answerInTwoStaticTabs() {
	require.Equal(b.t, `{"M01":false,"M11":true}`, b.Do(`(async () => {
		const [{page}, {practise}, {readStorage, clearStorage}] = await Promise.all(['page', 'progress', 'storage'].map(m => import('./' + m + '.js')));
		const served = page.engine;
		page.engine = {practise: async ({state, item, known}) => ({state: {known: {...state.known, [item]: known}}})};
		await Promise.all([practise({item: 'M01', known: false}), practise({item: 'M11', known: true})]);
		page.engine = served;
		const {known} = readStorage();
		clearStorage();
		return JSON.stringify(known);
	})()`))
}

// tapTwice shows an answer on a phone that lies on its side, where "I knew it" takes the place of the button that was tapped.
func (b *tab) tapTwice() {
	b.resize(667, 280)
	b.reopenPractice(`{"brokers": []}`)
	var x, y float64
	_, err := fmt.Sscan(b.Do(`(r => [r.left + 30, r.top + r.height / 2].join(' '))(document.querySelector('.moves button').getBoundingClientRect())`), &x, &y)
	require.NoError(b.t, err)

	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.MouseClickXY(x, y)))
	require.Equal(b.t, "I knew it", b.Do(fmt.Sprintf(`document.elementFromPoint(%f, %f).textContent`, x, y)))
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.MouseClickXY(x, y, chromedp.ClickCount(2))))
	require.True(b.t, b.has(".knew:enabled"), "the second tap is no answer")
	b.resize(1366, 768)
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.MouseClickXY(0, 0))) // so that the next part has nothing under the mouse
}

// retryDownload gives the static site's engine a download that fails until the network is back.
func (b *tab) retryDownload() {
	require.Equal(b.t, "offline, answered", b.Do(`(async () => {
		const {WasmEngine} = await import('./engine-wasm.js');
		const real = {fetch, Worker, WebAssembly};
		let online = false;
		window.fetch = async () => { if (!online) throw new Error('offline'); return new Response(''); };
		window.WebAssembly = {compileStreaming: response => response};
		window.Worker = class { postMessage() { this.onmessage?.({data: {text: '"answered"'}}); } };

		const engine = new WasmEngine();
		const ask = () => engine.practise({brokers: ['kafka'], state: {known: {}}}).catch(e => e.message);
		const first = await ask();
		online = true;
		const second = await ask();
		Object.assign(window, real);
		return first + ', ' + second;
	})()`))
}

func (b *tab) searchQuestions() {
	t := b.t
	b.store("studied", "K40 K41")
	b.store("practice", `{"brokers": [], "progress": {"known": {"K41": false, "K42": true}}}`)
	b.Do(`mqsimPlay.go('#questions')`)
	b.click("#all-questions")
	b.await(".subjects")
	b.click(`[data-name="K43"] summary`)
	b.await(`[data-name="K43"] p`)
	b.search("")
	require.ElementsMatch(t, []string{"K40", "K42"}, strings.Split(b.texts(".question.studied summary small"), " | "), "a click is not studying")

	b.search("一个分区就是一个文件吗")
	b.await(".question[open] p")
	require.Contains(t, b.texts(".question[open] p"), "The claim is wrong. A partition is a directory of segments")

	b.search("is it possible to use Kafka without ZooKeeper?")
	b.await(".question[open] p")
	require.Regexp(t, `^Yes, `, b.texts(".question[open] > summary + p"), "the follow-up that was asked for comes first")
	require.False(t, b.has(".note"))

	b.search("What is Raft?")
	require.Regexp(t, `^Raft: `, b.texts(".results > .definition:first-child"))

	b.search("how does rabbitmq sync its clocks")
	require.Contains(t, b.texts(".note"), "not sure")
	require.False(t, b.has(".question[open]"))
	b.accessible()

	b.search("how do I configure nginx for Kafka?")
	require.Contains(t, b.texts(".note"), "no answer")
	require.False(t, b.has(".question[open]"))
}
