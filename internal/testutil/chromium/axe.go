package chromium

import (
	"context"
	"os"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

// axeFile is where `npm ci` puts axe-core.
const axeFile = "report/page/node_modules/axe-core/axe.min.js"

// axeRun gives a line for each element that breaks a rule. The rule that it enables is off by default.
const axeRun = `axe.run({preload: false, resultTypes: ['violations'], rules: {'label-content-name-mismatch': {enabled: true}}})
	.then(r => r.violations.flatMap(v => v.nodes.map(n => v.id + ': ' + n.target + ': ' + n.failureSummary)).join('\n'))`

// CheckAccessibility fails the test if axe-core finds a violation on the page as it is now. Without axe-core it only
// logs that, or fails if CI=true.
func CheckAccessibility(ctx context.Context, t *testing.T) {
	t.Helper()
	source, err := os.ReadFile(repo.Path(axeFile))
	if err != nil {
		t.Logf("accessibility is not checked; run npm ci in report/page: %v", err)
		if os.Getenv("CI") == "true" {
			t.Fail()
		}
		return
	}
	script := "if (!window.axe) {" + string(source) + "\n}\n" + axeRun
	violations, err := chromedp.Run(ctx, chromedp.Evaluate[string](script, chromedp.EvalAwaitPromise))
	if err != nil {
		t.Fatal(err)
	}
	if violations != "" {
		t.Errorf("axe-core:\n%s", violations)
	}
}
