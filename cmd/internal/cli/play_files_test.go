package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/chromium"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

const playedFile = `name: mine
title: My cluster
duration: 6s
workload: {producerRate: 10}
systems:
  rabbitmq: {nodes: 1}
expect:
  rabbitmq: [acked == 60]
`

// list returns the texts of the elements that match a selector.
func (b playTab) list(selector string) string {
	b.t.Helper()
	return b.do(fmt.Sprintf(`[...document.querySelectorAll(%q)].map(e => e.firstChild.textContent).join(' | ')`, selector))
}

// awaitText waits until an element contains a text.
func (b playTab) awaitText(selector, text string) {
	b.t.Helper()
	b.await(fmt.Sprintf(`document.querySelector(%q)?.textContent.includes(%q)`, selector, text))
}

func TestPlayFollowsTheUsersFiles(t *testing.T) {
	testflag.Long(t)
	dir := t.TempDir()
	write := func(name string, changes ...string) string {
		path := filepath.Join(dir, name)
		require.NoError(t, os.WriteFile(path, []byte(strings.NewReplacer(changes...).Replace(playedFile)), 0o600))
		return path
	}
	first, second := write("a.yaml"), write("b.yaml", "Rate: 10", "Rate: 20")
	withCases := write("c.yaml", "expect:", "cases: {short: {duration: 3s}, long: {label: Longer, duration: 9s}, own: {title: Its own}}\nexpect:")

	b := playTab{t, chromium.Start(t, 5*time.Minute)}
	url, _ := startPlay(t, t.TempDir(), first, second, withCases)
	b.open(url)
	b.awaitText("#expectations summary", "Expectations: 1 met.")

	// The page follows an edit, also of the name, and shows a cluster that it adds.
	write("a.yaml", "mine", "renamed", "6s", "5s", "{nodes: 1}", "{nodes: 1}\n  other: {like: rabbitmq}")
	b.awaitText("#expectations", "RabbitMQ: acked == 60, was 50")
	require.Equal(t, "RabbitMQ | other", b.list(".room h2"))

	// A click keeps the expectations, and an edit keeps the click.
	b.do(`mqsimPlay.seek(4)`)
	b.click(`button[data-host="n1"]`)
	b.click(`#menu [data-action="pause"]`)
	b.do(`mqsimPlay.idle()`)
	require.Regexp(t, `(?s)acked == 60.*action: pause`, b.do(`mqsimPlay.yaml()`))
	b.awaitText("#expectations summary", "Expectations: 0 met, 1 failed.")

	// An error has its position in the file, also after a reload.
	write("a.yaml", "nodes", "nodez")
	b.awaitText("#file-problem", first+":6:14: ")
	address := b.do(`location.href`)
	b.do(`location.hash = '#course'`)
	b.open(url + address[strings.Index(address, "#"):])
	b.awaitText("#file-problem", first+":6:14: ")
	write("a.yaml", "== 60", "> 10")
	b.awaitText("#expectations", "Expectations: 1 met.")
	require.Empty(t, b.list("#file-problem"))
	require.Equal(t, "RabbitMQ", b.list(".room h2"))
	require.Contains(t, b.do(`mqsimPlay.yaml()`), "action: pause")

	// The file outranks a click that no longer fits it.
	write("a.yaml", "6s", "3s")
	b.awaitText("#expectations", "was 30")
	b.awaitText("#changes", "no longer fit it")

	b.do(`mqsimPlay.go('#scenarios')`)
	titles := []string{first + ": My cluster", second + ": My cluster", "short: My cluster", "Longer: My cluster", "Its own"}
	require.Equal(t, strings.Join(titles, " | "), b.list("#home .picks:first-of-type .pick"))
	b.click("#home .pick:nth-child(2)")
	b.awaitText("#expectations", "was 120")

	require.NoError(t, os.Remove(second))
	b.awaitText("#file-problem", "cannot read "+second)
	require.Empty(t, b.do(`mqsimPlay.errors().join()`))
}

func TestPlayShowsNoEarlierRunAsTheCurrentOne(t *testing.T) {
	testflag.Long(t)
	path := filepath.Join(t.TempDir(), "a.yaml")
	write := func(changes ...string) {
		require.NoError(t, os.WriteFile(path, []byte(strings.NewReplacer(changes...).Replace(playedFile)), 0o600))
	}
	write()
	b := playTab{t, chromium.Start(t, 5*time.Minute)}
	url, _ := startPlay(t, t.TempDir(), path)
	b.open(url)

	// Each of these versions is valid, and cannot be played.
	const neverReady = `kafka: {version: "4.1", broker: {broker.heartbeat.interval.ms: 900000, broker.session.timeout.ms: 1}}`
	for _, c := range [][]string{
		{"INVALID|ready", "rabbitmq: {nodes: 1}", neverReady, "rabbitmq", "kafka"},
		{"can play at most", "6s", "3h"},
		{"limits are", "Rate: 10", "Rate: 900000"},
	} {
		write()
		b.awaitText("#expectations.met, #expectations .met", "1 met")
		write(c[1:]...)
		b.awaitText("#file-problem.failure", "This is the run of an earlier version of "+path)
		require.Regexp(t, c[0], b.list("#file-problem"))
		require.Empty(t, b.list("#expectations"))
	}

	// After a reload there is no run to keep. The page waits for the repair.
	require.NoError(t, chromedp.Do(b.ctx, chromedp.Reload()))
	b.awaitText("#state", path+": rabbitmq would send")
	write("6s", "5s")
	b.awaitText("#expectations", "was 50")

	// A text from the dialog is marked, and gives way to the next version of the file.
	b.click("#yaml")
	b.do(`(area => { area.value = area.value.replace('5s', '4s'); area.oninput(); })(document.querySelector('#yaml-text'))`)
	b.click("#run-yaml")
	b.awaitText("#expectations", "was 40")
	b.awaitText("#file-problem", "an edited text, and not of "+path)
	write("6s", "10s")
	b.awaitText("#expectations", "was 100")
	require.Empty(t, b.list("#file-problem"))
	require.Empty(t, b.do(`mqsimPlay.errors().join()`))
}

func TestPlayHasTheVerdictOfRun(t *testing.T) {
	testflag.Long(t)
	t.Chdir(t.TempDir())
	files{"s.yaml": calmScenario}.Write(t, ".")
	b := playTab{t, chromium.Start(t, 5*time.Minute)}
	url, _ := startPlay(t, t.TempDir(), "s.yaml")
	b.open(url)
	requireExit(t, codeOK, "run s.yaml -q")
	b.awaitText("#expectations.met", "No seed has an unexpected problem.")

	// Only mqsim's own check fails, and only on some seeds.
	files{"s.yaml": strings.NewReplacer("acks: all", "acks: 1", "expect:\n  all: [problems == 0]\n", "").Replace(killedLeader)}.Write(t, ".")
	failure := regexp.MustCompile(`fails with \d of 10 seeds`).FindString(requireExit(t, codeFail, "run s.yaml -q --advice off --other-seeds 9"))
	require.NotEmpty(t, failure)
	b.awaitText("#expectations summary.failed", "0 met, 1 failed")
	b.awaitText("#expectations li.failed", failure)

	files{"s.yaml": sparedScenario}.Write(t, ".")
	requireExit(t, codeInvalid, "run s.yaml -q --advice off")
	b.awaitText("#expectations summary.failed", "INVALID")
}
