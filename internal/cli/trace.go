package cli

import (
	"bytes"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) traceCommand() *cobra.Command {
	format := choice{value: "table", words: []string{"table", "json"}}
	var message string
	var systems, sets []string
	var seed uint64
	var noLimit bool
	c := &cobra.Command{
		Use:               "trace SCENARIO --message ID",
		Short:             a.say("trace one message: where it was stored, acknowledged and removed"),
		Long:              a.long("Runs the scenario again and follows one message. Tracing does not change the run, so the trace hash stays the same. To find the ID of a lost message, use 'mqsim run -v', or see losses and flow in the JSON result."),
		Example:           "  mqsim run acks-ladder -v\n  mqsim trace acks-ladder --systems kafka-acks1 --message p2-1900",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: a.scenarioArgs,
		RunE: func(c *cobra.Command, args []string) error {
			if message == "" {
				return usage("trace needs --message ID, for example p0-20418")
			}
			id, err := runner.ParseMessage(message)
			if err != nil {
				return err
			}
			if _, err := a.files(false, scenarioFiles(args)...); err != nil {
				return err
			}
			o := &runOptions{systems: systems, sets: sets, noLimit: noLimit, jobs: 1}
			chosen, err := a.load(args, o)
			if err != nil {
				return err
			}
			a.warnOfMemory((&runner.Options{Scenarios: chosen, Systems: systems}).Estimates(), o)
			var b bytes.Buffer
			for i, sys := range selected(chosen[0], systems) {
				if !c.Flags().Changed("seed") {
					seed = chosen[0].Seed
				}
				life, err := runner.Trace(chosen[0], sys, seed, id)
				if err != nil {
					return err
				}
				if i > 0 && format.value == "table" {
					b.WriteString("\n")
				}
				if err := report.WriteBiography(&b, life, format.value, a.look(a.lang.value)); err != nil {
					return err
				}
			}
			_, err = a.out.Write(b.Bytes())
			return err
		},
	}
	fs := c.Flags()
	fs.StringVar(&message, "message", "", a.say("the `ID` of the message, for example p0-20418"))
	fs.StringSliceVar(&systems, "systems", nil, a.say("run only the systems `A,B`"))
	fs.StringArrayVar(&sets, "set", nil, a.say("override a scenario value, as `PATH=VALUE` (repeatable)"))
	fs.Uint64Var(&seed, "seed", 0, a.say("use seed `N` instead of the scenario's seed"))
	a.limitFlag(c, &noLimit)
	fs.VarP(&format, "format", "f", a.say("output format: %s", "table, json"))
	mustComplete(c, "format", format.words)
	return c
}

func selected(s *scenarios.Scenario, names []string) []*scenarios.System {
	if len(names) == 0 {
		return s.Systems
	}
	var out []*scenarios.System
	for _, name := range names {
		if sys := s.System(name); sys != nil {
			out = append(out, sys)
		}
	}
	return out
}

// whatIf runs each chosen scenario with and without a change and prints what differs.
func (a *app) whatIf(c *cobra.Command, args []string, o *runOptions, opt runner.Options, before []*scenarios.Scenario, to []sink) error {
	changed := *o
	changed.sets = append(append([]string(nil), o.sets...), o.whatIf...)
	after, err := a.load(args, &changed)
	if err != nil {
		return err
	}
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
	return nil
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
