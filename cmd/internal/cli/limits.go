package cli

import (
	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) limitFlag(c *cobra.Command, to *bool) {
	c.Flags().BoolVar(to, "no-limit", false,
		a.say("allow very large clusters, and runs that are estimated to need one CPU hour, or more memory than both 64 GiB and this machine"))
}

// affordable refuses runs that are too large, before they begin.
func (a *app) affordable(list []*scenarios.Scenario, o *runOptions) error {
	if o.noLimit {
		return nil
	}
	for _, s := range list {
		for _, sys := range selected(s, o.systems) {
			if err := a.machine.Check(s, sys); err != nil {
				return usage("%w", err)
			}
		}
	}
	return nil
}

// warnOfMemory says if runs may not fit into memory, or if memory keeps cores idle.
func (a *app) warnOfMemory(runs []runner.RunEstimate, o *runOptions) {
	if o.quiet {
		return
	}
	warnings, note := a.machine.Warnings(runs, o.jobs)
	for _, warning := range warnings {
		a.log("warning: %s", warning)
	}
	if !note.IsZero() {
		a.note("%s", note)
	}
}
