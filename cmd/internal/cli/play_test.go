package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/practice"
	"github.com/mqsim/mqsim/internal/testutil/chromium"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// startPlay starts the program with its default flags and a state directory. It returns the printed address, and a function that kills it.
func startPlay(t *testing.T, state string, files ...string) (url string, kill func()) {
	t.Helper()
	cmd := exec.Command("mqsim", append([]string{"play"}, files...)...)
	cmd.Env = append(os.Environ(), "XDG_STATE_HOME="+state, "PATH=") // without a PATH, it opens no browser of the user's
	out, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	kill = func() {
		_ = cmd.Process.Kill() // it may have been killed before
		_ = cmd.Wait()
	}
	t.Cleanup(kill)

	url, err = bufio.NewReader(out).ReadString('\n')
	require.NoError(t, err)
	return strings.TrimSpace(url), kill
}

// playTab is a tab of a browser.
type playTab struct {
	t   *testing.T
	ctx context.Context
}

func (b playTab) do(js string) string {
	b.t.Helper()
	value, err := chromium.Evaluate(b.ctx, js)
	require.NoError(b.t, err)
	return value
}

func (b playTab) open(url string) {
	b.t.Helper()
	require.NoError(b.t, chromedp.Do(b.ctx, chromedp.Navigate(url)))
	b.do(`mqsimPlay.ready`)
}

// await waits until a condition holds.
func (b playTab) await(condition string) {
	b.t.Helper()
	b.do(fmt.Sprintf(`(async () => { while (!(%s)) await new Promise(r => setTimeout(r, 20)); })()`, condition))
}

// awaitCard waits until practice asks a card.
func (b playTab) awaitCard(item study.Item, lang string) {
	b.t.Helper()
	b.await(fmt.Sprintf(`document.querySelector('.turn:has(.moves :enabled) h2')?.textContent === %q`, item.Card.Text.In(lang)))
}

func (b playTab) click(selector string) {
	b.t.Helper()
	b.await(fmt.Sprintf(`document.querySelector(%q)`, selector))
	b.do(fmt.Sprintf(`document.querySelector(%q).click()`, selector))
}

// answer shows the answer to a card, and presses the button of a class: knew or missed.
func (b playTab) answer(class string) {
	b.t.Helper()
	b.click(".moves button")
	b.click("." + class)
}

// ticks returns the lessons that the course shows as finished.
func (b playTab) ticks() string {
	b.t.Helper()
	b.do(`mqsimPlay.go('#course')`)
	return b.do(`[...document.querySelectorAll('.course .studied')].map(e => e.dataset.name)`)
}

func TestPlayKeepsProgressOverARestart(t *testing.T) {
	testflag.Long(t)
	b := playTab{t, chromium.Start(t, 5*time.Minute)}
	state, items := t.TempDir(), study.Items()
	url, kill := startPlay(t, state)
	b.open(url + "#lesson-1")
	b.click("#choices button")
	b.do(`mqsimPlay.seek(mqsimPlay.end())`)
	b.click("#theme")
	b.click("#language")
	b.do(`mqsimPlay.go('#questions')`)
	b.awaitCard(items[0], "zh")
	b.answer("missed")
	b.awaitCard(items[1], "zh")

	kill()
	b.answer("knew")
	b.await(`document.querySelector('#unsaved:not([hidden])')`)
	require.Contains(t, learner(t, state, "q\n", "course"), "[x]  1")
	require.Contains(t, learner(t, state, "\n\n\nq\n"), items[1].ID+": ", "the terminal continues the round")
	learner(t, state, strings.Repeat("\n", 20), "2") // it skips the question, which counts as a miss

	url, _ = startPlay(t, state)
	b.open(url + "#questions")
	b.awaitCard(items[2], "zh")
	require.Regexp(t, `3\D+12|12\D+3`, b.do(`document.querySelector('.position').textContent`), "both misses return")
	require.Equal(t, "dark", b.do(`document.documentElement.dataset.theme`))
	require.Equal(t, "lesson-1,lesson-2", b.ticks())
	require.Empty(t, b.do(`document.querySelector('#unsaved').textContent + mqsimPlay.errors()`))
}

// readerFunc is a keyboard whose typist does something else first.
type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

func TestTwoTabsAndATerminalLoseNoAnswer(t *testing.T) {
	testflag.Long(t)
	first := playTab{t, chromium.Start(t, 5*time.Minute)}
	state, items := t.TempDir(), study.Items()
	url, _ := startPlay(t, state)
	first.open(url + "#questions")
	first.awaitCard(items[0], "en")
	ctx, closeTab := chromedp.NewContext(first.ctx)
	defer closeTab()
	second := playTab{t, ctx}
	second.open(url + "#questions")
	second.awaitCard(items[0], "en")

	inTabs := readerFunc(func([]byte) (int, error) { // while the terminal waits at the first card
		first.answer("knew")
		first.awaitCard(items[1], "en")
		first.answer("missed")
		first.awaitCard(items[2], "en")
		second.answer("knew") // it still shows the first card
		second.awaitCard(items[2], "en")
		second.answer("knew")
		second.awaitCard(items[3], "en")
		return 0, io.EOF
	})
	var out strings.Builder
	to := streams{out: &out, err: &out, in: io.MultiReader(inTabs, strings.NewReader("\n\n\n")), env: func(string) string { return state }}
	require.Equal(t, codeOK, run(realEngine{}, []string{"learn", "--lang", "en"}, to))
	require.Contains(t, out.String(), items[3].ID+": ", "the terminal skips what the tabs have answered")
	require.Equal(t, map[string]bool{items[0].ID: false, items[1].ID: false, items[2].ID: true}, savedState(t, state).Known)

	first.do(`dispatchEvent(new Event('focus'))`)
	first.awaitCard(items[3], "en")
}

func TestPlayTakesOverTheBrowsersStorage(t *testing.T) {
	testflag.Long(t)
	b := playTab{t, chromium.Start(t, 5*time.Minute)}
	state, items := t.TempDir(), study.Items()
	file := filepath.Join(state, "mqsim", "learn.json")
	url, _ := startPlay(t, state)
	b.open(url + "#course")
	for key, value := range map[string]string{ // as 0.7.0 wrote them
		"language": "zh", "theme": "dark", "guided": "false", "studied": " lesson-3 acks-ladder",
		"practice": fmt.Sprintf(`{"brokers":["kafka"],"day":%[1]q,"progress":{"known":{"K05":false},"missed":{"K05":%[1]q}},`+
			`"round":{"items":["K05",%q,"K05"],"done":1}}`, today(), items[1].ID),
	} {
		b.do(fmt.Sprintf(`localStorage.setItem('mqsim-play-%s', %q)`, key, value))
	}

	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o700))
	require.NoError(t, os.WriteFile(file, []byte("{"), 0o600))
	b.open(url + "#questions")
	b.awaitCard(items[1], "zh")
	require.Contains(t, b.do(`document.querySelector('#unsaved:not([hidden])').textContent`), file)
	require.Equal(t, "5", b.do(`localStorage.length`), "the browser has the only durable copy")

	require.NoError(t, os.WriteFile(file, []byte(`{"format": 1, "known": {"lesson-1": false}}`), 0o600))
	b.open(url + "#course")
	require.Equal(t, "lesson-1,lesson-3", b.ticks())
	require.Equal(t, &practice.State{
		Progress:    study.Progress{Known: map[string]bool{"lesson-1": false, "K05": false}, Missed: map[string]string{"K05": today()}},
		Finished:    []string{"acks-ladder", "lesson-3"},
		Rounds:      []practice.Round{{Brokers: []string{"kafka"}, Day: today(), Round: study.Round{Items: []string{"K05", items[1].ID, "K05"}, Done: 1}}},
		Preferences: map[string]string{"language": "zh", "theme": "dark", "guided": "false"},
	}, savedState(t, state))

	require.NoError(t, os.Remove(file))
	b.open(url + "#course")
	require.Empty(t, b.ticks(), "the learner has started again")
}
