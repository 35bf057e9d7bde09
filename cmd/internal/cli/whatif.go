package cli

import (
	"bytes"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// whatIf runs each chosen scenario with and without a change and prints what differs.
func (a *app) whatIf(c *cobra.Command, args []string, o *runOptions, opt runner.Options, before []*scenarios.Scenario, to []sink) error {
	changed := *o
	changed.sets = append(append([]string(nil), o.sets...), o.whatIf...)
	after, err := a.load(args, &changed)
	if err != nil {
		return err
	}
	scenarios.JudgeStrictly(after...)
	showsPartings := o.verbose || !allIn(to, "table") // their two runs are in memory at once
	both := runner.Options{Scenarios: slices.Concat(before, after), Systems: opt.Systems, Check: showsPartings}
	a.warnOfMemory(both.Estimates(), o)
	found, err := a.compareChanged(c.Context(), before, after, opt, o, showsPartings)
	if err != nil {
		return err
	}
	for _, s := range to {
		var b bytes.Buffer
		for i, f := range found {
			if i > 0 && s.format == "table" {
				b.WriteString("\n")
			}
			if err := report.WriteWhatIf(&b, f, s.format, s.look(o.look(a))); err != nil {
				return err
			}
		}
		if err := a.put(s, b.Bytes()); err != nil {
			return err
		}
	}
	return whatIfOutcome(found)
}

// whatIfOutcome is that of run with --set in place of --what-if.
func whatIfOutcome(found []*result.WhatIf) error {
	worst := result.Pass
	for _, f := range found {
		worst = worst.Worse(f.Verdict)
	}
	return exit.ForVerdict(worst)
}

func (a *app) compareChanged(
	ctx context.Context, before, after []*scenarios.Scenario, opt runner.Options, o *runOptions, showsPartings bool,
) (found []*result.WhatIf, err error) {
	p := a.startProgress(o.quiet)
	defer p.end()
	opt.Meter = &p.meter
	for i := range before {
		p.update(i, len(before), before[i].Name)
		f, err := runner.WhatIf(ctx, before[i], after[i], opt, o.whatIf)
		if err == nil && showsPartings {
			err = runner.FindPartings(ctx, f, before[i], after[i])
		}
		if err != nil {
			return nil, err
		}
		found = append(found, f)
	}
	return found, nil
}
