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

	"github.com/mqsim/mqsim/audit"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/internal/cli/revision"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// This file is compare --against: it simulates both sides, and reports one verdict.

// workTreeFormats are the reports of run and audit that it can write about the work tree.
var workTreeFormats = []string{"run-junit", "run-html", "run-baseline", "audit-junit", "audit-html", "audit-json", "audit-sarif"}

const acceptedFile = "mqsim-accepted.txt"

// gated is the outcome: the comparison, and the runs and the audit of the work tree.
type gated struct {
	*gate.Comparison
	runs    *result.File
	audit   *audit.Report
	verbose bool
}

func (a *app) compareAgainst(c *cobra.Command, paths []string, sinks []sink, o *compareOptions) error {
	ctx, stop := context.WithCancel(c.Context())
	defer stop()
	if _, err := o.validate(); err != nil {
		return err
	}
	tree, err := revision.Open(ctx, o.against)
	if err != nil {
		return cmp.Or(ctx.Err(), usage("--against %s: %w", o.against, err))
	}

	accepted, acceptErr := readAccepted(cmp.Or(o.acceptFile, findAccepted(tree)))
	base, now, err := a.readSides(tree, paths, o)
	if err := errors.Join(acceptErr, err); err != nil {
		return cmp.Or(ctx.Err(), err)
	}
	a.printWarnings(warningsOf(now.scenarios)) // also with -q, which the published jobs pass to hide the progress
	a.orderly.Store(true)

	g := gated{verbose: o.verbose}
	opt := o.forAudit(now.reading)
	opt.Anchor = o.anchorOf(paths, now.clusters, opt.Open)
	g.audit, err = a.runAudit(ctx, now.clusters, opt, o.quiet)
	if err != nil {
		return err
	}
	baseAudit, nowAudit, err := a.auditBase(ctx, base, now, *g.audit, o)
	if err != nil {
		return err
	}

	baseRuns, err := a.runSide(c, base, nil, o)
	if err != nil {
		return err
	}
	g.runs, err = a.runSide(c, now, sinks, o)
	if err != nil {
		return err
	}

	g.Comparison = gate.Compare(baseRuns, g.runs, o.rules, true)
	g.AddAudits(baseAudit, nowAudit)
	g.Enforce(accepted, o.failOnLoss || !c.Flags().Changed("fail-on-loss"))
	g.RequirePass(g.runs)
	a.annotate(g.runs)
	return a.conclude(g.Comparison, sinks, g.render)
}

// findAccepted returns the default of --accept: the file in the working directory, or else that in the repository's root.
func findAccepted(tree *revision.Tree) string {
	if _, err := os.Stat(acceptedFile); err == nil {
		return acceptedFile
	}
	return filepath.Join(tree.Top, acceptedFile)
}

// runSide runs the scenarios as for a baseline. It looks for advice only if a report shows that.
func (a *app) runSide(c *cobra.Command, s *side, sinks []sink, o *compareOptions) (*result.File, error) {
	own := &runOptions{quiet: o.quiet || len(s.scenarios) == 0}
	opt := runner.Options{Scenarios: s.scenarios, Jobs: o.jobs, OtherSeeds: runner.AffordableSeeds, Follow: runner.Examples}
	if !allIn(sinks, "table", "json") {
		own.chooseEffort(c, &opt, sinks)
	}

	f, _, err := a.execute(c.Context(), opt, own, nil)
	return f, err
}

// auditBase audits the revision's clusters, and returns both audits as the gate reads them. A cluster that could not be read or
// audited there is neither new nor comparable, so the gate gets it as not audited.
func (a *app) auditBase(ctx context.Context, base, now *side, current audit.Report, o *compareOptions) (was, is *gate.Audit, _ error) {
	earlier := audit.Report{Schema: current.Schema, Version: current.Version, Engine: current.Engine}
	compared := make([]bool, len(now.clusters))
	for _, c := range base.clusters {
		i := slices.IndexFunc(now.clusters, func(other *importer.Cluster) bool { return other.At.File == c.At.File && other.Name == c.Name })
		if i >= 0 { // the gate pairs clusters by title, and that depends on how many a directory has
			c.Title = now.clusters[i].Title
		}

		p := a.startProgress(o.quiet)
		opt := o.forAudit(base.reading)
		opt.Progress = func(done, total int) { p.update(done, total, o.against) }
		r, err := audit.Run(ctx, []*importer.Cluster{c}, opt)
		p.end()
		if err != nil {
			base.refuse(err, c.At.File)
			continue
		}

		earlier.Clusters = append(earlier.Clusters, r.Clusters...)
		if i >= 0 {
			compared[i] = true
		}
	}

	all := current.Clusters
	current.Clusters = nil
	for i, c := range now.clusters {
		isRefused := func(file string) bool { return file == c.At.File || slices.Contains(c.Reading.Files, file) }
		if compared[i] || !slices.ContainsFunc(base.refused, isRefused) {
			current.Clusters = append(current.Clusters, all[i])
		} else {
			earlier.AddError(all[i].Name, c.At, i18n.Errorf("%s has errors at %s, so there is nothing to compare with", c.At.File, o.against))
		}
	}

	was, baseErr := convertAudit(&earlier)
	is, err := convertAudit(&current)
	return was, is, cmp.Or(ctx.Err(), baseErr, err)
}

// convertAudit goes through JSON, the only form in which the gate knows an audit.
func convertAudit(r *audit.Report) (*gate.Audit, error) {
	if len(r.Clusters)+len(r.Errors) == 0 {
		return &gate.Audit{}, nil
	}

	var b bytes.Buffer
	if err := r.Write(&b, "json", report.Options{}); err != nil {
		return nil, err
	}
	return gate.ReadAudit("audit", b.Bytes())
}

// render writes one report. In Markdown, which is the summary of a job, those of the work tree follow the verdict.
func (g *gated) render(w io.Writer, format string, look report.Options) error {
	switch of, own, _ := strings.Cut(format, "-"); of {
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
		err = cmp.Or(err, g.renderBelow(w, "run-markdown", look))
	}
	if format == "markdown" && len(g.audit.Clusters) > 0 {
		err = cmp.Or(err, g.renderBelow(w, "audit-markdown", look))
	}
	return err
}

func (g *gated) renderBelow(w io.Writer, format string, look report.Options) error {
	_, err := io.WriteString(w, "\n")
	return cmp.Or(err, g.render(w, format, look))
}
