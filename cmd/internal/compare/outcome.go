package compare

import (
	"io"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// WorkTreeFormats are the reports that only an Outcome has: the verdict without the reports that follow it, and those about the work tree.
var WorkTreeFormats = []string{"verdict-markdown", failureHistory, rateHistory,
	"run-junit", "run-html", "run-baseline", "audit-junit", "audit-html", "audit-json", "audit-sarif"}

// Outcome is the verdict on a Change, with the runs and the audit of the work tree.
type Outcome struct {
	*gate.Comparison
	// Results has the runs of the work tree.
	Results *result.File
	// Notes say what the histories lack.
	Notes []i18n.Text

	audit   *audit.Report
	history map[string][]report.Series // by format
}

// Render writes one report, in one of gate.Formats or WorkTreeFormats. verbose applies to the verdict.
func (o *Outcome) Render(w io.Writer, format string, look report.Options, verbose bool) error {
	if entries, isHistory := o.history[format]; isHistory {
		return writeHistory(w, entries)
	}

	of, own, _ := strings.Cut(format, "-")
	switch of {
	case "markdown":
		return o.writeSummary(w, look, verbose)
	case "verdict":
		_, err := io.WriteString(w, o.Markdown(look.Lang, verbose, gate.CommentLimit))
		return err
	case "audit":
		return o.audit.Write(w, own, look)
	case "run":
		f, err := report.Lookup(own)
		if err != nil {
			return err
		}
		return f.Render(w, o.Results, look)
	}
	return o.Write(w, format, look.Lang, verbose)
}

// writeSummary writes the summary of a job. The reports of the work tree follow the verdict, folded, as far as they fit.
func (o *Outcome) writeSummary(w io.Writer, look report.Options, verbose bool) error {
	summary := o.Markdown(look.Lang, verbose, gate.SummaryLimit)
	for _, part := range []struct {
		title   i18n.Msg
		format  string
		isEmpty bool
	}{
		{"The runs of the work tree", "run-markdown", len(o.Results.Results) == 0},
		{"The audit of the work tree, with the findings that both sides have", "audit-markdown", len(o.audit.Clusters) == 0},
	} {
		if part.isEmpty {
			continue
		}

		var text strings.Builder
		if err := o.Render(&text, part.format, look, false); err != nil {
			return err
		}
		body := text.String()
		if len(summary)+len(body) > gate.SummaryLimit {
			of, _, _ := strings.Cut(part.format, "-")
			body = i18n.Sprintf(look.Lang, "This report is too long for a job's summary. Write it with %s.", layout.Code("--out "+of+"-html=FILE")) + "\n"
		}
		summary += "\n<details><summary>" + part.title.In(look.Lang) + "</summary>\n\n" + body + "\n</details>\n"
	}

	_, err := io.WriteString(w, summary)
	return err
}
