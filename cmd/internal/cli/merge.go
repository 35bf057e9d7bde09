package cli

import (
	"bytes"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/internal/base/outfile"
)

func (a *app) mergeCommand() *cobra.Command {
	var summary, results string
	var force bool
	c := &cobra.Command{
		Use:   "merge RESULTS.jsonl ...",
		Short: a.say("combine the result files of a sweep"),
		Long: a.long("Reads files written by sweep --results, such as shards or different ranges of seeds, and prints " +
			"their combined statistics. A run that is in several files counts once and must be identical in each." +
			""),
		Example: "  mqsim merge part-*.jsonl -f markdown",
		Args:    cobra.MinimumNArgs(1),
	}
	var form choice
	a.registerSweepForm(c, &form, &summary, &force)
	c.Flags().StringVar(&results, "results", "", a.say("also write the merged runs to `FILE`"))
	c.RunE = func(_ *cobra.Command, args []string) error {
		files, err := a.files(force, args...)
		if err != nil {
			return err
		}
		to, err := sinkOf(files, "-o", summary, form.value, kindOf(form.value, sweep.SummarySchema))
		if err != nil {
			return err
		}
		lines, err := sinkOf(files, "--results", results, "", outfile.SweepResults)
		if err != nil {
			return err
		}
		read := sweep.Read
		if results == "" {
			read = sweep.ReadLean
		}
		var parts []*sweep.Store
		for _, arg := range args {
			s, err := read(arg)
			if err != nil {
				return usage("%w", err)
			}
			a.noteDamage(arg, s, "those runs are excluded from the statistics; resume the sweep to rerun them")
			parts = append(parts, s)
		}
		all, err := sweep.Merge(parts)
		if err != nil {
			return usage("%w", err)
		}
		a.noteBuilds(all.Builds)
		if results != "" {
			if !force {
				if err := all.CheckReplaces(results); err != nil {
					return usage("--results %s: %w", results, err)
				}
			}
			var b bytes.Buffer
			if err := all.WriteJSONL(&b); err != nil {
				return err
			}
			if err := a.put(lines, b.Bytes()); err != nil {
				return err
			}
		}
		s := sweep.Summarize(all.Header, all.Lines, true)
		if err := a.writeSummary(s, to); err != nil {
			return err
		}
		return sweepOutcome(s, all.Lines)
	}
	return c
}
