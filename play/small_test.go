package play

import (
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// suggestion is the first button below the sentence of the front page. While the page plays, it skips ahead.
const suggestion = "#free-first"

// skipAhead goes to the step at which playback would wait, and checks the layout there.
func (b *tab) skipAhead() {
	b.t.Helper()
	b.Do(`document.querySelector('#free-first:not(.primary)')?.click()`)
	require.Empty(b.t, b.Do(`mqsimPlay.overlaps().join('; ')`))
	require.Equal(b.t, "true", b.Do(`innerWidth < 1366 || document.documentElement.scrollHeight <= innerHeight`), "a laptop needs no scrolling")
}

// requireResult checks a condition on the run's metrics m, its writes w, and the server that took over last.
func (b *tab) requireResult(condition string) {
	b.t.Helper()
	const facts = `(r => ({m: r.metrics, w: r.ledger.writes, harms: (r.harms || []).map(h => h.kind).join(),
		elected: r.picture.moments.findLast(x => x.kind === 'takes-over')?.host}))(mqsimPlay.results().results[0])`
	got := b.Do(fmt.Sprintf(`(f => (({m, w, harms, elected}) => %s)(f) || JSON.stringify(f))(%s)`, condition, facts))
	require.Equal(b.t, "true", got, condition)
}

// frontPage loses a message and keeps it, by keyboard and without motion. Then it undoes that, and opens its link.
func (b *tab) frontPage() {
	t := b.t
	require.Equal(t, "true", b.Do(`mqsimPlay.go('').then(() => !!document.querySelector('#free .flyer'))`), "it opens playing")
	b.setReducedMotion("reduce")
	defer b.setReducedMotion("no-preference")
	require.Equal(t, "false", b.Do(`mqsimPlay.go('').then(() => !!document.querySelector('#free .flyer'))`))

	b.Do(inFreeView(`view.playFrom(view.cue - 1)`))
	b.await(".target.cued")
	require.Equal(t, "false", b.Do(inFreeView(`view.playing`)), "it waits for the learner")
	require.Contains(t, b.texts("#free-head"), "Message B is acknowledged, but only broker-1 has it.")

	b.Do(`document.querySelector('.target.cued').focus()`)
	b.press(kb.Enter)
	b.press(kb.Enter)
	require.Equal(t, "broker-1", b.Do(`document.activeElement.dataset.host`))
	b.requireResult(`m.lost === 1`)
	b.Do(inFreeView(`view.go(view.sequence.steps.findIndex(s => s.effects?.[0].kind === 'wait'))`))
	require.Contains(t, b.texts("#free-head"), "broker.session.timeout.ms=9000")

	b.Do(`document.querySelector('#switch-0-all').focus()`)
	b.press(kb.Enter)
	b.press(kb.End)
	b.requireResult(`m.lost === 0`)
	require.Contains(t, b.texts("#free-head"), "Nothing is lost")
	b.accessible()

	link := b.Do(`location.hash`)
	sc, problems := scenarios.Load("copied.yaml", []byte(b.Do(`mqsimPlay.yaml()`)))
	require.Empty(t, problems)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}})
	require.NoError(t, err)

	b.click("#undo")
	b.requireResult(`m.lost === 1`)
	b.click("#undo")
	require.True(t, b.has(".target.cued"), "it is back before the fault")
	b.Do(fmt.Sprintf(`mqsimPlay.go(%q)`, link))
	require.Equal(t, f.Results[0].TraceHash, b.Do(`mqsimPlay.results().results[0].trace_hash`))
}

func inFreeView(js string) string { return `(view => ` + js + `)(mqsimPlay.view())` }

// breakAndChange opens each small cluster, and follows the page's suggestions.
func (b *tab) breakAndChange() {
	type click struct{ button, result, shown string }
	b.Do(`mqsimPlay.go('')`)
	for _, row := range []struct {
		cluster string
		clicks  []click
	}{
		{"kafka-acks", []click{
			{"Kill broker-1", `m.lost === 1`, "Acknowledged, but lost: no consumer ever processes message B."},
			// All three have B only if the fault has moved with its acknowledgement.
			{"Replay with acks=all", `!harms && elected === 'broker-2'`, "acks=all | broker-1, broker-2, broker-3 | A, B, C | none"},
		}},
		{"kafka-isr", []click{
			{"Cut off broker-2", `!harms && !elected`, "The ISR has shrunk from [1, 2, 3] to [1, 3]."},
			{"Kill broker-1", `!harms && elected === 'broker-3'`, "broker-3 is elected leader of orders-0 (ISR [3]). Writes were down for"},
			{"Replay with replication.factor=2", `!harms && elected === 'broker-1'`, "none can be elected"},
			{"Replay with unclean.leader.election.enable=true", `harms === 'discarded' && elected === 'broker-2'`, "has lost message B"},
		}},
		{"rocketmq-master", []click{
			{"Kill broker-a-0", `w.failed === 2 && m.delivered === 3`, "consumer-0 now reads a/orders-0 @ broker-a-1"},
			{"Replay with broker groups=2", `!harms && m.delivered === 5`, "A, B, C, D, E | broker-b-0"},
		}},
		{"rocketmq-disk", []click{
			{"Destroy broker-a-0 and its disk", `m.acked === 2 && m.lost === 1`, "Acknowledged, but lost"},
			{"Replay with brokerRole=SYNC_MASTER", `m.acked === 0 && m.lost === 0`, "brokerRole=SYNC_MASTER | none"},
		}},
		{"rabbitmq-queue", []click{
			{"Kill n1", `m.acked === 1 && w.due === 2`, "has no replica on another node"},
			{"Replay with queue type=mirrored", `m.acked === 2 && m.duplicates === 1 && elected === 'n2'`, "mirrored | n1, n2, n3"},
			{"Replay with queue type=quorum", `!harms && ['n2', 'n3'].includes(elected)`, "is elected leader"},
		}},
	} {
		b.click("#small-" + row.cluster)
		b.skipAhead()
		b.requireResult(`!harms`)

		for _, c := range row.clicks {
			require.Equal(b.t, c.button, b.texts(suggestion))
			b.click(suggestion)
			b.skipAhead()
			b.requireResult(c.result)
			require.Contains(b.t, b.texts(".free-say :is(h1, p, th, td)"), c.shown)
		}
	}
}

// ownFaults leaves the suggestions, in Chinese on a phone. It ends with a link of an earlier release.
func (b *tab) ownFaults() {
	t := b.t
	b.resize(390, 844)
	b.Do(`mqsimPlay.go('')`)
	b.click("#language")

	// A kill that comes too early loses nothing, and the page leads to the moment at which it does.
	b.Do(inFreeView(`view.go(-1)`))
	b.click(`.target[data-host="broker-1"]`)
	b.click(`#menu [data-action="kill"]`)
	b.skipAhead()
	b.requireResult(`m.lost === 0 && elected === 'broker-2'`)
	b.click(suggestion)
	require.True(t, b.has(".target.cued"))
	b.click(`.target[data-host="broker-1"]`)
	b.click(`#menu [data-action="kill"]`)

	b.Do(inFreeView(`view.go(view.sequence.steps.findIndex(s => s.effects?.[0].kind === 'role'))`))
	b.click(`.target[data-host="broker-1"]`)
	b.click(`#menu [data-action="heal"]`)
	require.Equal(t, "true", b.Do(`(r => r.faults[0].to < r.window[1])(mqsimPlay.results().results[0])`))

	b.click("#switch-0-0")
	b.skipAhead()
	b.requireResult(`m.lost > 0`)
	require.Contains(t, b.texts("#free-detail"), "图中是此后的状态")
	require.Contains(t, b.texts("#free-lead"), "acks=0 时没有那一步")
	b.click("#language")
	b.resize(1366, 768)

	const old = `{"v":1,"scenario":"free-kafka","edits":[{"set":{"key":"duration","value":"3s"}}]}`
	b.Do(fmt.Sprintf(`mqsimPlay.go('#v1.%s')`, base64.RawURLEncoding.EncodeToString([]byte(old))))
	b.requireResult(`w.due === 3 * 200`)
	require.True(t, b.inView(".room"))

	for edition, rate := range map[string]int{"": 500, `"edition":2,`: 50} { // links of 0.4.0 have none
		request := `{"v":1,` + edition + `"scenario":"primary-crash","systems":["kafka"],"edits":[]}`
		b.Do(fmt.Sprintf(`mqsimPlay.go('#v1.%s')`, base64.RawURLEncoding.EncodeToString([]byte(request))))
		b.requireResult(fmt.Sprintf(`w.due === 60 * %d`, rate))
	}
}

// The front page names the latency of its clusters.
func TestSmallClustersHaveTheStatedLatency(t *testing.T) {
	for _, s := range New().small {
		require.Contains(t, string(s.Data), "network: {latency: 50ms, jitter: 0ms}", s.Name)
	}
}
