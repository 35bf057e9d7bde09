package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"time"
)

// watchingTime passes before each click. It is less than the page takes to play up to its first suggestion.
const watchingTime = 3 * time.Second

// painted is a promise that settles once the page has painted its present state.
const painted = `new Promise(done => requestAnimationFrame(() => setTimeout(done)))`

// nineActions starts a task again. Three times it kills a server, sends a message and repairs the server, each when the cluster
// has settled. Then it opens that server's menu.
const nineActions = `(async () => {
	const open = host => (mqsimPlay.view().go(Infinity), document.getElementById('target-' + host).click());
	await mqsimPlay.open(mqsimPlay.request().scenario);
	const server = mqsimPlay.view().sequence.hosts.find(h => h.kind === 'server').name;
	for (let i = 0; i < 9; i++) {
		open(i % 3 === 1 ? 'producer-0' : server);
		document.querySelector('#menu [data-action=' + ['kill', 'send', 'heal'][i % 3] + ']').click();
		await mqsimPlay.idle();
	}
	open(server);
})()`

// timeFrontPage prints how quickly the front page moves and responds, with the local server and as the static site in dir.
// Both are on the loopback address, so a real host adds the time of the download.
func timeFrontPage(b *tab, dir string) error {
	local, err := serveLocally(b.ctx)
	if err != nil {
		return err
	}
	static := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer static.Close()

	if err := b.timeSite("local", local); err != nil {
		return err
	}
	return b.timeSite("static", static.URL+"/")
}

// timeSite tries each small cluster. The static site runs its suggestions ahead, so a fault of the learner's own is timed apart.
func (b *tab) timeSite(name, url string) error {
	b.open(url, 1366, 768)
	moved := b.do(painted + `.then(() => {
		if (!mqsimPlay.view().playing) throw new Error('the page does not play');
		return Math.round(performance.now());
	})`)

	clicks := []struct {
		what, selector, before string
		times                  []time.Duration
	}{
		{what: "the suggested fault", selector: "#free-first"},
		{what: "a switch", selector: `.switches [aria-pressed="false"]`},
		{what: "the menu of a host", selector: `.target[data-host="consumer-0"]`},
		{what: "a fault from the menu", selector: "#menu [data-action=pause]"},
		{what: "the tenth action", selector: "#menu [data-action=kill]", before: nineActions},
	}
	for cluster := range strings.SplitSeq(b.do(`[...document.querySelectorAll('.goals [aria-current]')].map(e => e.id)`), ",") {
		b.do(fmt.Sprintf(`mqsimPlay.open(%q)`, cluster))
		b.do(inView(`view.go(view.cue)`))
		for i := range clicks {
			if clicks[i].before != "" {
				b.do(clicks[i].before)
			}
			clicks[i].times = append(clicks[i].times, b.timeClick(clicks[i].selector))
		}
	}
	if b.err != nil {
		return b.err
	}

	fmt.Printf("%s: the picture moves %s ms after the navigation began\n", name, moved)
	for _, c := range clicks {
		slices.Sort(c.times)
		fmt.Printf("%s: %s is painted after %s (median), at most %s\n", name, c.what, c.times[len(c.times)/2], slices.Max(c.times))
	}
	return nil
}

// timeClick returns the time from a click until its result is painted.
func (b *tab) timeClick(selector string) time.Duration {
	time.Sleep(watchingTime)
	took, _ := time.ParseDuration(b.do(fmt.Sprintf(`(async () => {
		const began = performance.now();
		document.querySelector(%q).click();
		await mqsimPlay.idle();
		await %s;
		const problem = document.querySelector('#state').textContent;
		if (problem) throw new Error(problem);
		return Math.round(performance.now() - began) + 'ms';
	})()`, selector, painted))) // a failure is in b.err
	return took
}
