package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"time"

	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	"github.com/klauspost/compress/gzhttp"
)

// The slow link is that of Lighthouse's mobile profile.
const (
	slowBytesPerSecond = 1.6e6 / 8
	slowLatency        = 150 // ms
)

// slowLimit ends a measurement that has stalled. It is enough to download the whole engine from both hosts.
const slowLimit = 10 * time.Minute

// sinceOpening is an expression for the time and the bytes since the navigation began. A file counts once it is complete.
const sinceOpening = painted + `.then(() => {
	const files = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')];
	const bytes = files.reduce((sum, file) => sum + file.transferSize, 0);
	return (performance.now() / 1000).toFixed(1) + ' s (' + Math.round(bytes / 1000) + ' kB in ' + files.length + ' files)';
})`

// timeSlowLink prints how soon the first task of the static site in dir gets to its loss and to its ending, if the learner skips
// every animation. Both hosts speak HTTP/1.1, and each has a port of its own, so nothing is cached.
// On two idle vCPUs of an AMD EPYC, the loss is shown 7.3 s after the page is opened, or 4.1 s if the host compresses all files.
func timeSlowLink(b *tab, dir string) error {
	ctx, cancel := context.WithTimeout(b.ctx, slowLimit)
	defer cancel()
	b.ctx = ctx

	if _, err := chromedp.Call(b.ctx, network.Enable, network.EnableParams{}); err != nil {
		return err
	}
	link := network.Conditions{Latency: slowLatency, DownloadThroughput: slowBytesPerSecond, UploadThroughput: slowBytesPerSecond}
	throttle := network.EmulateNetworkConditionsByRuleParams{MatchedNetworkConditions: []*network.Conditions{&link}}
	if _, err := chromedp.Call(b.ctx, network.EmulateNetworkConditionsByRule, throttle); err != nil {
		return err
	}

	files := http.FileServer(http.Dir(dir))
	if err := b.timeFirstTask("a plain host", files); err != nil {
		return err
	}
	return b.timeFirstTask("a host that compresses", gzhttp.GzipHandler(files))
}

func (b *tab) timeFirstTask(name string, host http.Handler) error {
	server := httptest.NewServer(host)
	defer server.Close()
	defer server.CloseClientConnections() // the engine may still be on its way

	b.open(server.URL+"/", 390, 720)
	picture := b.do(sinceOpening)
	b.do(inView(`view.go(view.cue)`))
	loss := b.followSuggestion(`#free[data-stage=lost]`)
	ending := b.followSuggestion(`#free-answer > *`)
	if b.err == nil {
		fmt.Printf("1.6 Mbit/s from %s: the first picture after %s, the loss after %s, the ending after %s\n", name, picture, loss, ending)
	}
	return b.err
}

// followSuggestion clicks the main button and skips to the last step, which must have an element that matches a selector.
func (b *tab) followSuggestion(selector string) string {
	b.do(fmt.Sprintf(`(async () => {
		document.querySelector('#free-first').click();
		await mqsimPlay.idle();
		mqsimPlay.view().go(Infinity);
		if (!document.querySelector(%q)) throw new Error('the task has stopped at: ' + document.querySelector('#free-head').textContent);
	})()`, selector))
	return b.do(sinceOpening)
}
