package session

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/junit"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve/chaos"
)

// SummaryFormats are the formats of Runs.Write.
var SummaryFormats = []string{"table", "junit"}

// count counts the runs with faults by their outcome.
func (c *Runs) count() (passed, failed, skipped int) {
	for _, r := range c.runs {
		switch {
		case r.number == 0:
		case r.failure != nil:
			failed++
		case !r.skipped.IsZero():
			skipped++
		default:
			passed++
		}
	}
	return passed, failed, skipped
}

func (r *chaosRun) name() i18n.Text { return i18n.Textf("run %d (%s)", r.number, r.target) }

func (r *chaosRun) headline() i18n.Text {
	switch {
	case r.failure != nil:
		return i18n.Textf("%s failed: %v", r.name(), r.failure)
	case !r.skipped.IsZero():
		return i18n.Textf("%s does not count: %s", r.name(), r.skipped)
	case len(r.warnings) > 0:
		return i18n.Textf("%s passed, with a warning: %s", r.name(), i18n.Join(r.warnings, "; "))
	}
	return i18n.Textf("%s passed", r.name())
}

// Write writes the summary of all runs in one of SummaryFormats.
func (c *Runs) Write(w io.Writer, format string, look report.Options) error {
	if format == "junit" {
		return c.junit(look.Lang).Write(w)
	}
	_, err := io.WriteString(w, c.summary(look.Lang))
	return err
}

func (c *Runs) summary(lang string) string {
	var problems strings.Builder
	observed := map[int]chaos.Observation{}
	for _, r := range c.runs {
		if r.failure != nil || !r.skipped.IsZero() {
			problems.WriteString("\n" + result.Plain(r.headline().In(lang)) + "\n" + c.details(r, lang))
		} else if len(r.warnings) > 0 {
			problems.WriteString("\n" + result.Plain(r.headline().In(lang)) + "\n")
		}
		if r.number > 0 && r.skipped.IsZero() {
			observed[r.number] = r.observed
		}
	}
	passed, failed, skipped := c.count()
	text := "mqsim serve: " + i18n.Sprintf(lang, "%d of %d runs with faults passed, %d failed, %d skipped", passed, c.o.Runs, failed, skipped) + "\n"
	if len(observed) > 0 {
		for _, line := range append(c.campaign.Coverage(observed), chaos.Crashes(c.o.workerNames(), slices.Collect(maps.Values(observed)))...) {
			text += "  " + line.In(lang) + "\n"
		}
	}
	return text + problems.String()
}

// details returns the output of the command and the workers, the cluster's timeline, and the command line that repeats a run.
func (c *Runs) details(r *chaosRun, lang string) string {
	var b, timeline strings.Builder
	section := func(title i18n.Msg, text string) {
		if text != "" {
			b.WriteString("  " + title.In(lang) + "\n")
		}
		for line := range strings.Lines(text) {
			b.WriteString("    " + result.Plain(strings.ReplaceAll(strings.TrimRight(line, "\r\n"), "\t", "    ")) + "\n")
		}
	}
	for _, m := range r.timeline {
		fmt.Fprintf(&timeline, "%7s s  %s\n", m.T.Fixed(3), m.Sentence().In(lang))
	}
	flags := []string{fmt.Sprint("--seed=", r.seed)}
	if r.number > 0 {
		flags = append(flags, "--faults="+shell.Word(r.schedule.String()))
	}
	section("output of the command:", r.output)
	section("output of the workers:", r.workerOutput)
	section("timeline of the cluster:", timeline.String())
	section("to repeat this run:", c.o.commandLine(flags...))
	return b.String()
}

func (c *Runs) junit(lang string) *junit.Suites {
	suite := junit.Suite{Name: "serve"}
	for _, r := range c.runs {
		one := junit.Case{Class: "serve." + c.o.Clusters[0].Model, Name: r.name().En, Time: fmt.Sprintf("%.3f", r.took.Seconds())}
		problem := &junit.Problem{Message: r.headline().In(lang), Text: c.details(r, lang)}
		if r.failure != nil {
			one.Failure = problem
		} else if !r.skipped.IsZero() {
			one.Skipped = problem
		}
		suite.Cases = append(suite.Cases, one)
	}
	return &junit.Suites{Name: "mqsim", Suites: []junit.Suite{suite}}
}
