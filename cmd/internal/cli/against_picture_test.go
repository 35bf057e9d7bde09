package cli

import (
	"fmt"
	"html"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// The picture that leads the guide to CI is the report of a real change.
func TestShownReportOfAPullRequest(t *testing.T) {
	testflag.Long(t)
	picture := repo.Path("docs/images/ci-report.svg")

	dir := filetree.NewRepository(t, nil)
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/gate/report/before")))
	filetree.CommitAll(t, dir)
	filetree.Git(t, dir, "rm", "-q", "-r", ".")
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/gate/report/after")))
	t.Chdir(dir)

	code, out := runInProcess("compare -q --against HEAD .")
	require.Equal(t, codeFail, code, out)
	require.Regexp(t, `(?s)kafka +✗ \S+/s \(was .*a broker crashes +✗ \d+ \(was 0\).*CPU of broker`, out)
	requireShown(t, picture, regexp.MustCompile(`(?s)(.*)`), drawTerminal(out))
}

// drawTerminal returns a report as SVG, with the rows that fail in red.
func drawTerminal(report string) string {
	const columns, charWidth, lineHeight, margin = 120, 7.9, 19, 16
	colours := palettes["dark"]

	var body strings.Builder
	y := margin
	for line := range strings.Lines(report) {
		line = strings.TrimSuffix(line, "\n")
		colour, parts := colours["ink"], []string{line}
		switch text := strings.TrimSpace(line); {
		case strings.Contains(text, "✗"), strings.HasPrefix(text, "REGRESSION"):
			colour = colours["mark"]
		case strings.HasPrefix(text, "·"), strings.HasPrefix(text, "─"):
			colour = colours["mute"]
		}
		if layout.Columns(line) > columns {
			parts = strings.Split("  "+strings.Join(layout.Wrap(strings.TrimSpace(line), columns-4), "\n    "), "\n")
		}

		for _, part := range parts {
			y += lineHeight
			fmt.Fprintf(&body, "<text x=\"%d\" y=\"%d\" fill=\"%s\" xml:space=\"preserve\">%s</text>\n", margin, y-5, colour, html.EscapeString(part))
		}
	}

	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%d" viewBox="0 0 %.0[1]f %[2]d" font-size="13" `+
		`font-family="ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace">`+"\n"+`<rect width="100%%" height="100%%" rx="6" fill="%s"/>`+"\n%s</svg>\n",
		columns*charWidth+2*margin, y+margin, colours["page"], body.String())
}
