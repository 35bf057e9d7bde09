// Package chromium starts a headless browser for tests of pages.
package chromium

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// ErrMissing is the error of Launch on a machine without Chromium.
var ErrMissing = errors.New("no Chromium on this machine")

// Launch starts a Chromium that lives until stop is called.
func Launch() (ctx context.Context, stop func(), err error) {
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome", "chrome"} {
		program, err := exec.LookPath(name)
		if err != nil {
			continue
		}
		opts := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(program), chromedp.NoSandbox, chromedp.DisableGPU,
			chromedp.Flag("disable-background-networking", true), chromedp.Flag("disable-component-update", true),
			chromedp.Flag("disable-sync", true), chromedp.Flag("disable-quic", true))
		process, endProcess := chromedp.NewExecAllocator(context.Background(), opts...)
		tab, closeTab := chromedp.NewContext(process)
		return tab, func() { closeTab(); endProcess() }, nil
	}
	return nil, nil, ErrMissing
}

// Start starts a Chromium that lives as long as the test, at most to the limit. Without one on the machine the test is
// skipped, or fails if CI=true.
func Start(t *testing.T, limit time.Duration) context.Context {
	t.Helper()
	ctx, stop, err := Launch()
	if err != nil && os.Getenv("CI") == "true" {
		t.Fatalf("%v, and CI must test the page in a browser", err)
	}
	if err != nil {
		t.Skipf("%v: the page is not tried in a browser", err)
	}
	t.Cleanup(stop)
	ctx, cancel := context.WithTimeout(ctx, limit)
	t.Cleanup(cancel)
	return ctx
}
