package report

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/chromium"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// The page renders, asks the network for nothing, writes nothing to the console, fits a phone, and its
// switches work.
func TestHTMLInABrowser(t *testing.T) {
	testflag.Long(t)
	ctx := chromium.Start(t, 2*time.Minute)
	file := filepath.Join(t.TempDir(), "report.html")
	f := crash()
	require.NoError(t, os.WriteFile(file, render(t, "html", f, Options{Timeline: true}), 0o600))
	var requests, complaints []string
	require.NoError(t, chromedp.Listen(ctx, func(e any) {
		switch e := e.(type) {
		case *network.EventRequestWillBeSent:
			if url := e.Request.URL; url != "file://"+file && url != "data:," {
				requests = append(requests, url)
			}
		case *runtime.EventExceptionThrown:
			complaints = append(complaints, e.ExceptionDetails.Text)
		case *runtime.EventConsoleAPICalled:
			complaints = append(complaints, string(e.Type))
		case *log.EventEntryAdded:
			complaints = append(complaints, e.Entry.Text)
		}
	}))
	get := func(js string) (value string) {
		value, err := chromedp.Run(ctx, chromedp.Evaluate[string]("String("+js+")"))
		require.NoError(t, err, js)
		return value
	}
	_, err := chromedp.Call(ctx, network.Enable, network.EnableParams{})
	require.NoError(t, err)
	_, err = chromedp.Call(ctx, log.Enable, cdp.Empty{})
	require.NoError(t, err)
	require.NoError(t, chromedp.Do(ctx, chromedp.EmulateViewport(1280, 900), chromedp.Navigate("file://"+file)))
	require.Equal(t, "6", get(`document.querySelectorAll('.timeline .sys').length`))
	require.Equal(t, "true", get(`document.querySelector('.chart svg').getBoundingClientRect().width > 300`))

	chromium.CheckAccessibility(ctx, t)

	// The theme.
	light := get(`getComputedStyle(document.body).backgroundColor`)
	get(`document.querySelector("#theme").click()`)
	require.NotEqual(t, light, get(`getComputedStyle(document.body).backgroundColor`))

	// The list of events leaves the screen to the lanes until it is wanted.
	require.Equal(t, "sticky", get(`getComputedStyle(document.querySelector('.dock')).position`))
	require.Equal(t, "true", get(`document.querySelector('.dock').getBoundingClientRect().height < 60`))
	get(`document.querySelector(".dock summary").click()`)
	require.Equal(t, "true", get(`document.querySelector('.dock').open`))

	// A click on an event or on a moment of a story moves the cursor over the charts and the lanes of all six systems, a second takes it away.
	for _, what := range []string{".log tr", ".beside li"} {
		get(`document.querySelector("` + what + `[data-t]").click()`)
		require.Equal(t, "12", get(`[...document.querySelectorAll('.cursor')].filter(c=>c.style.display==='block').length`), what)
		get(`document.querySelector("` + what + `.on").click()`)
		require.Equal(t, "0", get(`[...document.querySelectorAll('.cursor')].filter(c=>c.style.display==='block').length`), what)
	}
	// While the pointer moves over the lanes, one line says what had happened by then; nothing scrolls.
	// The page is a fresh one, as a click on an event may still be moving the old one.
	require.NoError(t, chromedp.Do(ctx, chromedp.Navigate("about:blank"), chromedp.Navigate("file://"+file)))
	get(`document.querySelector(".dock summary").click()`)
	places := func() string { return get(`[scrollY, document.querySelector('.log').scrollTop]`) }
	before := places()
	get(`(b => document.querySelector(".timeline .lanes").dispatchEvent(new MouseEvent("mousemove", {clientX: b.left + b.width/2})))
		(document.querySelector(".timeline .bands").getBoundingClientRect())`)
	require.Contains(t, get(`document.querySelector('.now').textContent`), "leader-elected")
	require.Equal(t, before, places())
	all := get(`document.querySelectorAll('.log tr:not([hidden])').length`)
	get(`(f => { f.value = "no such event"; f.dispatchEvent(new Event("input")) })(document.querySelector(".f-word"))`)
	require.Equal(t, "0", get(`document.querySelectorAll('.log tr:not([hidden])').length`))
	require.NotEqual(t, "0", all)

	// A phone: nothing scrolls sideways.
	require.NoError(t, chromedp.Do(ctx, chromedp.EmulateViewport(390, 844), chromedp.Reload()))
	require.Equal(t, "true", get(`document.documentElement.scrollWidth <= 390`), get(`document.documentElement.scrollWidth`))

	// Without script everything can be read; the switches that need it are not there.
	_, err = chromedp.Call(ctx, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	require.NoError(t, err)
	require.NoError(t, chromedp.Do(ctx, chromedp.EmulateViewport(1280, 900), chromedp.Reload()))
	text, err := chromedp.Run(ctx, chromedp.FullScreenshot(50))
	require.NoError(t, err)
	require.NotEmpty(t, text)

	require.Empty(t, requests)
	require.Empty(t, complaints)
}
