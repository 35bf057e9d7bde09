package play

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/internal/testutil/chromium"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

var allScreens = flag.Bool("screens", false, "look at each scenario and lesson on every screen")

// browser opens the page of mqsim play.
func browser(t *testing.T, url string) *tab {
	t.Helper()
	b := &tab{Tab: chromium.Open(t, url, 10*time.Minute), t: t}
	b.Do(`mqsimPlay.ready`)
	return b
}

// tab is a page in a headless Chromium.
type tab struct {
	*chromium.Tab
	t      *testing.T
	server *Server // nil on a static site
}

// texts returns the text of every element that matches a selector, separated by " | ".
func (b *tab) texts(selector string) string {
	b.t.Helper()
	return b.Do(fmt.Sprintf(`[...document.querySelectorAll(%q)].map(e => e.textContent).join(' | ')`, selector))
}

// click clicks the first element that matches a selector, and waits for the engine.
func (b *tab) click(selector string) {
	b.t.Helper()
	b.Do(fmt.Sprintf(`document.querySelector(%q).click()`, selector))
	b.Do(`new Promise(done => setTimeout(done)).then(mqsimPlay.idle)`)
}

// await waits until an element matches a selector.
func (b *tab) await(selector string) {
	b.t.Helper()
	b.Do(fmt.Sprintf(`(async () => { while (!document.querySelector(%q)) await new Promise(r => setTimeout(r, 20)); })()`, selector))
}

// resize changes the size of the window and waits for the layout.
func (b *tab) resize(width, height int64) {
	b.t.Helper()
	b.Size(width, height)
	b.Do(`new Promise(requestAnimationFrame).then(() => new Promise(requestAnimationFrame))`)
}

// tour kills the leader with two clicks, reads about the failover, changes a setting, and runs the copied scenario.
func (b *tab) tour() {
	t := b.t
	b.Do(`mqsimPlay.open('free-kafka', {preview: undefined})`) // a slow engine shows its preview first
	b.Do(`mqsimPlay.seek(10)`)
	b.Do(`document.querySelector('button[data-host="broker-1"]').click()`)
	b.Do(`document.querySelector('#menu button[data-action="kill"]').click()`)
	b.Do(`mqsimPlay.idle()`)
	said := b.Do(`mqsimPlay.beats().map(t => { mqsimPlay.seek(t); return mqsimPlay.text(); }).join('\n')`)
	require.Contains(t, said, "broker-1 (leader of t0-0) is killed")
	require.Contains(t, said, "broker-2 is elected leader of t0-0")
	require.Contains(t, said, "timeout.ms=", "and why it took so long")

	// The past is as it was.
	b.Do(`mqsimPlay.seek(5)`)
	require.Contains(t, b.Do(`document.querySelector('#clock').textContent`), "5.0 s")

	// Another setting.
	b.Do(`document.querySelector('.gear').click()`)
	b.Do(`(s => { s.value = '1'; s.dispatchEvent(new Event('change')); })(document.querySelector('[data-key="producer.acks"]'))`)
	b.Do(`mqsimPlay.idle()`)
	require.Equal(t, "2", b.Do(`mqsimPlay.request().edits.length`))

	require.Contains(t, b.texts("#changes .diff"), "median latency", "acks=1 is faster, so something has changed")

	// The copy gives the same results.
	copied := b.Do(`mqsimPlay.yaml()`)
	require.Contains(t, copied, "acks: 1")
	sc, problems := scenarios.Load("copied.yaml", []byte(copied))
	require.Empty(t, problems, copied)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}})
	require.NoError(t, err)
	require.Equal(t, f.Results[0].TraceHash, b.Do(`mqsimPlay.results().results[0].trace_hash`))
	require.Equal(t, mqsim.Engine(), b.Do(`mqsimPlay.results().engine`))

	b.Do(`document.querySelector('#undo').click()`)
	b.Do(`mqsimPlay.idle()`)
	require.Equal(t, "1", b.Do(`mqsimPlay.request().edits.length`))
	require.Equal(t, "", b.Do(`mqsimPlay.errors().join('\n')`))
	require.Empty(t, b.Foreign)
	require.Empty(t, b.Complaints)
}

// TestPage shares one server and one browser between its parts. A quick run leaves out the long ones.
func TestPage(t *testing.T) {
	server := serve(t)
	b := browser(t, server.URL()+"#course")
	for _, part := range []struct {
		name string
		run  func(*tab)
		long bool
	}{
		{"start page", (*tab).startPage, false},
		{"practice", (*tab).practiseOnTwoDays, false},
		{"practice on each screen", (*tab).practiseOnOtherScreens, true},
		{"damaged progress", (*tab).practiseWithDamagedProgress, false},
		{"rejected progress", (*tab).practiseAfterARejectedChange, false},
		{"static tabs", (*tab).answerInTwoStaticTabs, false},
		{"double tap", (*tab).tapTwice, false},
		{"failed download", (*tab).retryDownload, false},
		{"search", (*tab).searchQuestions, false},
		{"first lesson", (*tab).firstLesson, true},
		{"keyboard", (*tab).stepByKeyboard, false},
		{"crowded cells", (*tab).crowdedCells, false},
		{"lessons", (*tab).lessons, true},
		{"matrix", (*tab).matrix, false},
		{"cells", (*tab).playCells, true},
		{"cell on a phone", (*tab).tapCell, true},
		{"front page", (*tab).frontPage, false},
		{"break and change", (*tab).breakAndChange, true},
		{"task and lesson", (*tab).followPath, true},
		{"terms", (*tab).lookUpTerms, false},
		{"endings", (*tab).readEndings, true},
		{"leave a task", (*tab).leaveTask, true},
		{"play on", (*tab).playOn, true},
		{"stranded message", (*tab).strandMessage, true},
		{"old links", (*tab).oldLinks, true},
		{"own faults", (*tab).ownFaults, true},
		{"sizes", (*tab).resizeCluster, true},
		{"throughput", (*tab).throughput, true},
		{"retention", (*tab).retention, true},
		{"more-consumers", (*tab).moreConsumers, true},
		{"primary-crash", (*tab).primaryCrash, true},
		{"partition-strategies", (*tab).partitionStrategies, true},
		{"acks-ladder", (*tab).acksLadder, true},
		{"isr-shrink", (*tab).isrShrink, true},
		{"tour", (*tab).tour, true},
		{"share", (*tab).share, true},
		{"report", (*tab).report, true},
	} {
		t.Run(part.name, func(t *testing.T) {
			if part.long {
				testflag.Long(t)
			}
			part.run(&tab{b.Tab, t, server})
			require.Empty(t, b.Complaints)
		})
		if t.Failed() { // the next part expects English on a laptop
			b.resize(1366, 768)
			b.Do(`document.documentElement.lang !== 'en' && document.querySelector('#language')?.click()`)
		}
	}
}

// share opens the text that Share gives, as its receiver would.
func (b *tab) share() {
	b.Do(`mqsimPlay.open('free-kafka', {edits: [{set: {key: 'duration', value: '5s'}}]})`)
	hash := b.Do(`mqsimPlay.results().results[0].trace_hash`)
	b.click("#share")
	b.await("#share-text")
	text := b.Do(`document.querySelector('#share-text').value`)
	require.Contains(b.t, text, `Run "mqsim play"`)
	require.NotContains(b.t, text, "127.0.0.1", "the receiver cannot open this machine's address")
	b.Do(`document.querySelector('#dialog').close()`)
	b.Do(`mqsimPlay.open('free-kafka', {edits: [{set: {key: 'duration', value: '4s'}}]})`)
	b.click("#library")
	b.Do(fmt.Sprintf(`(s => { s.value = %q; s.oninput(); })(document.querySelector('#search'))`, text))
	b.await("body:not(.at-home)")
	b.Do(`mqsimPlay.idle()`) // a preview may have come first
	require.Equal(b.t, hash, b.Do(`mqsimPlay.results().results[0].trace_hash`))

	b.shareWithoutCredentials()
}

// shareWithoutCredentials types a password into the editor, and reads the address and the link.
func (b *tab) shareWithoutCredentials() {
	const scenario = "{name: typed, duration: 2s, workload: {producerRate: 5}, systems: {rabbitmq: {broker: {default_pass: hunter2}}}}"
	b.click("#yaml")
	b.await("#yaml-text")
	b.Do(fmt.Sprintf(`(area => { area.value = %q; area.oninput(); })(document.querySelector('#yaml-text'))`, scenario))
	b.Do(`[...document.querySelectorAll('#dialog button')].find(b => b.textContent === 'Run scenario').click()`)
	b.Do(`mqsimPlay.idle()`)
	b.click("#share")
	b.await("#share-text")

	for _, link := range []string{`location.hash`, `document.querySelector('#share-text').value.split('#').pop()`} {
		text := b.Do(`import('./edits.js').then(edits => edits.requestOf(` + link + `)).then(request => request.yaml)`)
		require.Contains(b.t, text, "default_pass: REDACTED", link)
	}
	b.Do(`document.querySelector('#dialog').close()`)
}

// report plays the runs of an HTML report without a server, a network or an engine.
func (b *tab) report() {
	t := b.t
	e, _, _ := scenarios.Find("primary-crash")
	sc, problems := e.Load()
	require.Empty(t, problems)
	require.NoError(t, sc.Set("workload.producerRate", "20"))
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{"kafka", "rocketmq"},
		Picture: true, Follow: runner.Examples})
	require.NoError(t, err)
	html, err := report.Lookup("html")
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "report.html")
	var text bytes.Buffer
	require.NoError(t, html.Render(&text, f, report.Options{Lang: "zh"}))
	require.NoError(t, os.WriteFile(file, text.Bytes(), 0o600))
	require.NoError(t, chromedp.Do(b.Ctx, chromedp.Navigate("file://"+file)))
	b.Do(`document.getElementById('play').click()`)
	b.Do(`new Promise(done => document.querySelector('iframe').addEventListener('load', done))`)
	b.Do(`frames[0].mqsimPlay.ready`)
	require.Equal(t, "2", b.Do(`frames[0].document.querySelectorAll('article.room').length`))
	said := b.Do(`frames[0].mqsimPlay.beats().map(t => { frames[0].mqsimPlay.seek(t); return frames[0].mqsimPlay.text(); }).join('\n')`)
	require.Contains(t, said, "broker-2 当选 t0-0 的 leader")
	b.Do(`frames[0].document.querySelector('.zoom').click()`)
	require.Equal(t, "1", b.Do(`frames[0].document.querySelectorAll('.followed .token').length`), "it opens on the outage")
	b.Do(`frames[0].document.querySelector('.closeup form button').click()`)
	require.Equal(t, "5", b.Do(`frames[0].document.querySelectorAll('.followed .token').length`), "the close-up needs no engine")
	require.Equal(t, "", b.Do(`frames[0].mqsimPlay.errors().join('\n')`))
	require.Equal(t, []string{"file://" + file}, b.Foreign)
}

// overlapsAtEvents draws a run at each event, and looks for overlapping texts at up to eight of them, evenly spread.
const overlapsAtEvents = `(async () => {
	await new Promise(requestAnimationFrame);
	const times = [mqsimPlay.end() - 0.01, ...mqsimPlay.beats(), 0];
	return times.flatMap((t, i) => {
		mqsimPlay.seek(t);
		return i % Math.ceil(times.length / 8) ? [] : mqsimPlay.overlaps().map(o => t.toFixed(1) + ' ' + o);
	}).slice(0, 3).join('; ');
})()`

// Every scenario of the library plays without an error, and no text lies on another: on a phone, a laptop or a projector, in
// turn (-screens: on each).
func TestLibraryOnThePage(t *testing.T) {
	testflag.Campaign(t)
	s := serve(t)
	b := browser(t, s.URL())
	var list []Playable
	catalogue := New().Catalogue()
	list = append(append(list, catalogue.Free...), catalogue.Scenarios...)
	for _, l := range catalogue.Lessons { // TestPage looks at these
		list = slices.DeleteFunc(list, func(p Playable) bool { return p.Name == l.Scenario })
	}
	wrong := &bytes.Buffer{}
	screens := [][2]int64{{390, 844}, {1366, 768}, {1920, 1080}}
	for i, p := range list {
		screen := i * len(screens) / len(list) // a change of size costs a second layout
		name, err := json.Marshal(p.Name)
		require.NoError(t, err)
		b.Do(`mqsimPlay.open(` + string(name) + `, {preview: true})`) // a lower load gives the same layout
		look := screens[screen : screen+1]
		if *allScreens {
			look = screens
		}
		for _, size := range look {
			b.Size(size[0], size[1])
			found := b.Do(overlapsAtEvents)
			if found != "" {
				fmt.Fprintf(wrong, "%s at %d: %s\n", p.Name, size[0], found)
			}
		}
	}
	require.Equal(t, "", b.Do(`mqsimPlay.errors().join('\n')`))
	require.Empty(t, wrong.String())
}
