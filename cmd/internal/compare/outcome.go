package compare

import (
	"cmp"
	"io"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/base/i18n"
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
	history map[string][]tracked // by format
}

// Render writes one report, in one of gate.Formats or WorkTreeFormats. verbose applies to the verdict.
// In Markdown, which is the summary of a job, those of the work tree follow the verdict, folded.
func (o *Outcome) Render(w io.Writer, format string, look report.Options, verbose bool) error {
	if entries, isHistory := o.history[format]; isHistory {
		return writeHistory(w, entries)
	}

	of, own, _ := strings.Cut(format, "-")
	switch of {
	case "verdict":
		return o.Write(w, own, look.Lang, verbose)
	case "audit":
		return o.audit.Write(w, own, look)
	case "run":
		f, err := report.Lookup(own)
		if err != nil {
			return err
		}
		return f.Render(w, o.Results, look)
	}

	err := o.Write(w, format, look.Lang, verbose)
	if format == "markdown" && len(o.Results.Results) > 0 {
		err = cmp.Or(err, o.renderFolded(w, i18n.T("The runs of the work tree"), "run-markdown", look))
	}
	if format == "markdown" && len(o.audit.Clusters) > 0 {
		err = cmp.Or(err, o.renderFolded(w, i18n.T("The audit of the work tree, with the findings that both sides have"), "audit-markdown", look))
	}
	return err
}

func (o *Outcome) renderFolded(w io.Writer, title i18n.Text, format string, look report.Options) error {
	_, err := io.WriteString(w, "\n<details><summary>"+title.In(look.Lang)+"</summary>\n\n")
	err = cmp.Or(err, o.Render(w, format, look, false))
	_, last := io.WriteString(w, "\n</details>\n")
	return cmp.Or(err, last)
}
