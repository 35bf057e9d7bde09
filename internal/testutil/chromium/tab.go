package chromium

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
)

// Tab is an open page.
type Tab struct {
	t   testing.TB
	Ctx context.Context
	// Foreign are the requests to other hosts, Complaints what stands on the console.
	Foreign, Complaints []string
}

// Open opens a page for as long as the test lasts, at most to the limit. Without a Chromium the test is skipped.
func Open(t *testing.T, url string, limit time.Duration) *Tab {
	t.Helper()
	ctx := Start(t, limit)
	b := &Tab{t: t, Ctx: ctx}
	home, _, _ := strings.Cut(url, "#")
	home, _, _ = strings.Cut(home, "?")
	b.must(chromedp.Listen(ctx, func(e any) {
		switch e := e.(type) {
		case *network.EventRequestWillBeSent:
			if u := e.Request.URL; !strings.HasPrefix(u, home) && !strings.HasPrefix(u, "data:") {
				b.Foreign = append(b.Foreign, u)
			}
		case *runtime.EventExceptionThrown:
			b.Complaints = append(b.Complaints, e.ExceptionDetails.Text)
		case *runtime.EventConsoleAPICalled:
			b.Complaints = append(b.Complaints, string(e.Type))
		case *log.EventEntryAdded:
			b.Complaints = append(b.Complaints, e.Entry.Text)
		}
	}))
	_, err := chromedp.Call(ctx, network.Enable, network.EnableParams{})
	b.must(err)
	_, err = chromedp.Call(ctx, log.Enable, cdp.Empty{})
	b.must(err)
	b.Size(1366, 768)
	b.must(chromedp.Do(ctx, chromedp.Navigate(url)))
	return b
}

func (b *Tab) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// Size gives the page another room.
func (b *Tab) Size(width, height int64) {
	b.t.Helper()
	b.must(chromedp.Do(b.Ctx, chromedp.EmulateViewport(width, height)))
}

// Do waits for an expression's value and gives it as text.
func (b *Tab) Do(js string) string {
	b.t.Helper()
	value, err := Evaluate(b.Ctx, js)
	b.must(err)
	return value
}

// Evaluate waits for the value of an expression on a page, and returns it as text.
func Evaluate(ctx context.Context, js string) (string, error) {
	value, err := chromedp.Run(ctx, chromedp.Evaluate[string](`(async () => String(await (`+js+`)))()`, chromedp.EvalAwaitPromise))
	if err != nil {
		return "", fmt.Errorf("%s: %w", js, err)
	}
	return value, nil
}
