package cli

import (
	"bytes"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/checker/impact"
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
	judgeStrictly(after)
	pairs := runner.Options{Scenarios: slices.Concat(before, after), Systems: opt.Systems, Check: true} // two runs are in memory at once
	a.warnOfMemory(pairs.Estimates(), &runOptions{quiet: o.quiet, jobs: 1})
	found, err := a.compareChanged(c.Context(), before, after, opt, o)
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

// whatIfOutcome judges by what has changed. A fix makes the expectation of a loss fail, and that is no problem.
func whatIfOutcome(found []*result.WhatIf) (failure error) {
	addsProblem := func(c result.Change) bool { return c.Metric == impact.Metric && c.After > c.Before }
	for _, f := range found {
		for _, pair := range f.Pairs {
			if pair.Before.Worse(pair.After) == result.Invalid {
				return &exit.Error{Code: exit.Invalid}
			}
			if pair.After == result.Fail && slices.ContainsFunc(pair.Changes, addsProblem) {
				failure = exit.Errorf(exit.Fail, "the change brings a problem, and the scenario does not expect it")
			}
		}
	}
	return failure
}

func (a *app) compareChanged(ctx context.Context, before, after []*scenarios.Scenario, opt runner.Options, o *runOptions) (found []*result.WhatIf, err error) {
	p := a.startProgress(o.quiet)
	defer p.end()
	opt.Meter = &p.meter
	for i := range before {
		p.update(i, len(before), before[i].Name)
		f, err := runner.WhatIf(ctx, before[i], after[i], opt, o.whatIf)
		if err != nil {
			return nil, err
		}
		found = append(found, f)
	}
	return found, nil
}
