package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file is compare --against: it simulates what differs between both sides, and reports one verdict.

// workTreeFormats are the reports that only it can write: the verdict without the reports that follow it, and those about the work tree.
var workTreeFormats = []string{"verdict-markdown", failureHistory, rateHistory,
	"run-junit", "run-html", "run-baseline", "audit-junit", "audit-html", "audit-json", "audit-sarif"}

const acceptedFile = "mqsim-accepted.txt"

// gated is the outcome: the comparison, and the runs and the audit of the work tree.
type gated struct {
	*gate.Comparison
	runs    *result.File
	audit   *audit.Report
	history map[string][]tracked // by format
	verbose bool
}

func (a *app) compareAgainst(c *cobra.Command, paths []string, sinks []sink, o *compareOptions) error {
	ctx, stop := context.WithCancel(c.Context())
	defer stop()
	if _, err := o.validate(); err != nil {
		return err
	}
	tree, err := git.Open(ctx, o.against)
	if err != nil {
		return cmp.Or(ctx.Err(), usage("--against %s: %w", o.against, err))
	}

	accepted, acceptErr := o.readAccepted(cmp.Or(o.acceptFile, findAccepted(tree)))
	base, now, err := a.readSides(tree, paths, o)
	if err := errors.Join(acceptErr, err); err != nil {
		return cmp.Or(ctx.Err(), err)
	}
	a.printWarnings(warningsOf(now.scenarios)) // also with -q, which the published jobs pass to hide the progress
	a.orderly.Store(true)

	opt := o.forAudit(now.reading)
	opt.Anchor = o.anchorOf(paths, now.clusters, opt.Open)
	showsAudit := slices.ContainsFunc(sinks, func(s sink) bool { return strings.HasPrefix(s.format, "audit-") })
	audits, err := a.auditSides(ctx, base, now, opt, showsAudit, o)
	if err != nil {
		return err
	}

	g := gated{audit: audits.report, verbose: o.verbose}
	g.Comparison, g.runs, err = a.compareRuns(c, base, now, sinks, o)
	if err != nil {
		return err
	}

	if tree.Ahead {
		g.Behind = o.against
	}
	g.AddAudits(audits.base, audits.now)

	meter := &rateMeter{app: a, options: o, known: map[string]*auditrecord.Rates{}}
	if err := meter.judge(ctx, g.Comparison, audits.clusters, base, now); err != nil {
		return err
	}
	if g.history, err = meter.track(ctx, sinks, audits.clusters, now, g.runs); err != nil {
		return err
	}

	g.Enforce(accepted, o.failOnLoss)
	g.RequirePass(g.runs)
	a.annotate(g.runs)
	a.annotateComparison(g.Comparison, func(file string, line int) int { return findChangedLine(base, now, file, line) })
	return a.conclude(g.Comparison, sinks, o, g.render)
}

// compareRuns runs the scenarios of the work tree, and compares those that have changed with the revision's.
func (a *app) compareRuns(c *cobra.Command, base, now *side, sinks []sink, o *compareOptions) (*gate.Comparison, *result.File, error) {
	equal := map[string]bool{}
	for _, is := range now.scenarios {
		is.RequireFaults()
		i := slices.IndexFunc(base.scenarios, func(was *scenarios.Scenario) bool { return was.Name == is.Name })
		if i < 0 {
			continue
		}

		keepSeeds(base.scenarios[i], is)
		equal[is.Name] = bytes.Equal(base.scenarios[i].Entry().Data, is.Entry().Data)
		needsSeeds := !equal[is.Name] || is.HasChecks() // to compare them, or to meet the checks on each
		if !needsSeeds && allIn(sinks, "table", "json", "verdict-markdown") {
			is.MaxOtherSeeds = scenarios.NoOtherSeeds
		}
	}

	base.scenarios = slices.DeleteFunc(base.scenarios, func(s *scenarios.Scenario) bool { return equal[s.Name] })
	baseRuns, err := a.runSide(c, base, nil, o)
	if err != nil {
		return nil, nil, err
	}
	runs, err := a.runSide(c, now, sinks, o)
	if err != nil {
		return nil, nil, err
	}

	changed := *runs
	changed.Results = slices.DeleteFunc(slices.Clone(runs.Results), func(r *result.Result) bool { return equal[r.Scenario] })

	// The revision has not run its own cases on request. So any that the gate would excuse has been taken out by the change.
	changed.Scenarios = slices.Clone(runs.Scenarios)
	for i := range changed.Scenarios {
		changed.Scenarios[i].OnRequest = nil
	}
	return gate.Compare(baseRuns, &changed, o.rules, true), runs, nil
}

// keepSeeds raises the limit of a scenario's other seeds to that of the revision, since fewer seeds could hide what its change does.
func keepSeeds(was, is *scenarios.Scenario) {
	const noLimit = 0
	if is.MaxOtherSeeds != noLimit && (was.MaxOtherSeeds == noLimit || was.MaxOtherSeeds > is.MaxOtherSeeds) {
		is.MaxOtherSeeds = was.MaxOtherSeeds
	}
}

// findAccepted returns the default of --accept: the file in the working directory, or else that in the repository's root.
func findAccepted(tree *git.Tree) string {
	if _, err := os.Stat(acceptedFile); err == nil {
		return acceptedFile
	}
	return filepath.Join(tree.Top, acceptedFile)
}

// runSide runs the scenarios as for a baseline. It looks for advice only if a report shows that.
func (a *app) runSide(c *cobra.Command, s *side, sinks []sink, o *compareOptions) (*result.File, error) {
	own := &runOptions{quiet: o.quiet || len(s.scenarios) == 0}
	opt := runner.Options{Scenarios: s.scenarios, Jobs: o.jobs, OtherSeeds: runner.AffordableSeeds, Follow: runner.Examples}
	if !allIn(sinks, "table", "json", "verdict-markdown", failureHistory, rateHistory) {
		own.chooseEffort(c, &opt, sinks)
	}

	f, _, err := a.execute(c.Context(), opt, own, nil)
	return f, err
}

// render writes one report. In Markdown, which is the summary of a job, those of the work tree follow the verdict, folded.
func (g *gated) render(w io.Writer, format string, look report.Options) error {
	if entries, isHistory := g.history[format]; isHistory {
		return writeHistory(w, entries)
	}

	switch of, own, _ := strings.Cut(format, "-"); of {
	case "verdict":
		return g.Write(w, own, look.Lang, g.verbose)
	case "audit":
		return g.audit.Write(w, own, look)
	case "run":
		f, err := report.Lookup(own)
		if err != nil {
			return err
		}
		return f.Render(w, g.runs, look)
	}

	err := g.Write(w, format, look.Lang, g.verbose)
	if format == "markdown" && len(g.runs.Results) > 0 {
		err = cmp.Or(err, g.renderFolded(w, i18n.T("The runs of the work tree"), "run-markdown", look))
	}
	if format == "markdown" && len(g.audit.Clusters) > 0 {
		err = cmp.Or(err, g.renderFolded(w, i18n.T("The audit of the work tree, with the findings that both sides have"), "audit-markdown", look))
	}
	return err
}

func (g *gated) renderFolded(w io.Writer, title i18n.Text, format string, look report.Options) error {
	_, err := io.WriteString(w, "\n<details><summary>"+title.In(look.Lang)+"</summary>\n\n")
	err = cmp.Or(err, g.render(w, format, look))
	_, last := io.WriteString(w, "\n</details>\n")
	return cmp.Or(err, last)
}
