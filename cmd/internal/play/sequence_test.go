package play

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestFollowRequest(t *testing.T) {
	ask := func(system string, s result.Selection) *Answer {
		a, err := New().Play(t.Context(), &Request{V: Version, Scenario: "one-message", Systems: []string{"kafka"}, Only: system, Follow: &s})
		require.NoError(t, err)
		require.Empty(t, a.Results)
		return a
	}
	a := ask("kafka", result.Selection{First: "p0-3", Count: 2})
	require.Equal(t, []string{"p0-3", "p0-4"}, []string{a.Sequence.Messages[0].ID, a.Sequence.Messages[1].ID})
	require.Contains(t, ask("", result.Selection{Count: 1}).Problems[0].Text.En, "there is no system")
	for want, s := range map[string]result.Selection{
		"between 1 and 20":        {Count: 1000},
		"not a message ID":        {Count: 1, First: "three"},
		"p0-0 to p0-":             {Count: 1, First: "p0-999"},
		"no message was lost":     {Count: 1, First: result.FirstLost},
		"duplicated or reordered": {Count: 1, First: result.FirstHarmed},
		"sent no message":         {Count: 1, From: result.Int(99)},
	} {
		require.Contains(t, ask("kafka", s).Problems[0].Text.En, want)
	}
}

// The rest of this file are parts of TestPage.

func (b *tab) typeKeys(keys string) {
	b.t.Helper()
	require.NoError(b.t, chromedp.Do(b.Ctx, chromedp.KeyEvent(keys)))
}

func (b *tab) setReducedMotion(value string) {
	b.t.Helper()
	features := []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: value}}
	_, err := chromedp.Call(b.Ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
	require.NoError(b.t, err)
}

// stepByKeyboard steps through the requests of a lesson with the keyboard alone, with and without motion.
func (b *tab) stepByKeyboard() {
	t := b.t
	b.openLesson("lesson-1")
	b.Do(`mqsimPlay.seek(mqsimPlay.beats()[2])`)
	stop := b.texts("#headline")
	require.Contains(t, b.texts("#exhibit .step-text"), "producer-0 sends message A to broker-1")
	require.Equal(t, "0.724 s", b.texts("#exhibit .step-clock"))
	const onFollower = `#exhibit [data-el="cell|broker-2|orders-0|1"]`

	b.setReducedMotion("reduce")
	b.Do(`document.querySelector('#exhibit .step-next').focus()`)
	b.typeKeys(kb.ArrowRight)
	require.Equal(t, "0.734 s", b.texts("#exhibit .step-clock"))
	require.True(t, b.has(onFollower), "without motion, the message is there at once")
	require.Equal(t, "0", b.Do(`document.getAnimations().length`))
	b.typeKeys(kb.ArrowLeft)
	require.False(t, b.has(onFollower))
	b.typeKeys(kb.End)
	require.Equal(t, "A | B | C | D | E", b.texts("#exhibit .processed .token"))
	b.typeKeys(kb.Home)
	require.Equal(t, "Before the first request.", b.texts("#exhibit .step-text"))
	require.Equal(t, stop, b.texts("#headline"), "keys in the view do not leave the stop")
	b.typeKeys("...")
	b.accessible()

	b.setReducedMotion("no-preference")
	inFlight := `(next => (next.click(), document.querySelector('.flyer')?.textContent + ' ' + !!document.querySelector('` + onFollower + `')))`
	require.Equal(t, "A false", b.Do(inFlight+`(document.querySelector('#exhibit .step-next'))`), "the message travels before it is stored")
	b.await(onFollower)
}

// crowdedView opens a dialog with the last step of a sequence. Of its ten messages, the first server has lost all, and the
// second has stored them beyond the end of its queue. The consumer is far down.
const crowdedView = `Promise.all([import('./sequence.js'), import('./panels.js')]).then(([{SequenceView}, {panel}]) => {
	const numbers = Array.from({length: 10}, (_, i) => i + 1), text = {en: 'text'};
	const cells = numbers.map(message => ({at: 1233 + message, message}));
	const server = (name, end, cells) => ({name, kind: 'server', rows: [{name: 'q', kind: 'log', start: 0, end, cells}]});
	const idle = numbers.map(n => ({name: 'idle-' + n, kind: 'server'}));
	const view = new SequenceView({
		from: 0, messages: numbers.map(n => ({id: 'p0-' + n, producer: 'p', lost: true})),
		hosts: [{name: 'p', kind: 'producer'}, server('a', 1244, cells), server('b', 1200, cells), ...idle, {name: 'c', kind: 'consumer'}],
		steps: [
			{t: 4, request: {kind: 'produce', from: 'p', to: 'a', sent: 3.9, label: text, detail: '', text, messages: [1]}},
			{t: 30, effects: [{kind: 'remove', host: 'a', row: 'q', messages: numbers, text}], hosts: [server('a', 1234)]},
			{t: 30, effects: [{kind: 'process', host: 'c', messages: [1], text}]},
		],
	}, () => 600);
	panel('').body.append(Object.assign(document.createElement('div'), {className: 'closeup'}));
	document.querySelector('.closeup').append(view.el);
	view.go(2);
})`

func (b *tab) crowdedCells() {
	t := b.t
	b.resize(390, 844)
	b.Do(crowdedView)
	require.Regexp(t, `^\+1,234 \| A \| B .* J`, b.texts(`[data-el="row|a|q"] .token:not(.vacant)`), "removed messages keep their places")
	require.Equal(t, "+1,234", b.texts(`[data-el="row|b|q"] .is-other`), "the count agrees with the offset after it")
	require.Regexp(t, `^1234 \| 1236 `, b.texts(`[data-el="row|b|q"] small:not(:empty)`), "offsets do not run together")
	require.False(t, b.has(".closeup .shaft"), "an old request is no longer drawn")
	require.Equal(t, "true", b.Do(`document.querySelector('.closeup .consumer').getBoundingClientRect().bottom <=
		document.querySelector('.closeup footer').getBoundingClientRect().top`), "the controls do not cover the step's host")
	b.Do(`document.querySelector('#dialog').close(), document.querySelector('.closeup').remove()`)
	b.resize(1366, 768)
}

// closeUp opens the close-up of a system, and returns the sentences of its steps. It leaves the last step on the screen.
func (b *tab) closeUp(system string) string {
	b.t.Helper()
	b.click(`[data-system="` + system + `"] .zoom`)
	b.await(".closeup .sequence")
	return strings.TrimSpace(b.Do(`(slider => Array.from({length: Number(slider.max) + 1}, (_, i) => {
		slider.value = i;
		slider.oninput();
		return document.querySelector('.closeup .step-text').textContent;
	}).join(' '))(document.querySelector('.closeup [type=range]'))`))
}
