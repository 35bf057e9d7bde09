package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) showCommand() *cobra.Command {
	return &cobra.Command{
		Use:               "show NAME",
		Short:             a.say("show a scenario's lesson, fault schedule and YAML"),
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: a.scenarioArgs,
		RunE:              func(_ *cobra.Command, args []string) error { return a.show(args[0]) },
	}
}

// timelineWidth is how many characters the load takes on the timeline.
const timelineWidth = 61

func (a *app) show(arg string) error {
	s, entry, err := a.openOne(arg, nil)
	if err != nil {
		return err
	}
	fmt.Fprintf(a.out, "# %s: %s\n", s.Name, s.Title(a.lang.value))
	for _, line := range layout.Wrap(s.Lesson(a.lang.value), a.columns(96)) {
		fmt.Fprintln(a.out, strings.TrimRight("# "+line, " "))
	}
	if len(s.Teaches) > 0 {
		fmt.Fprintf(a.out, "# %s\n", strings.Join(s.Teaches, ", "))
	}
	if len(s.Faults)+len(s.Operations)+len(s.Setup) > 0 {
		fmt.Fprintln(a.out, "#")
		for line := range strings.SplitSeq(strings.TrimRight(s.Timeline(a.lang.value, timelineWidth), "\n"), "\n") {
			fmt.Fprintln(a.out, strings.TrimRight("# "+line, " "))
		}
	}
	_, err = fmt.Fprintf(a.out, "%s\n%s", a.realRuns(s), entry.Data)
	return err
}

// realRuns returns comments that say which systems of a scenario were run on real brokers, and how to repeat that.
func (a *app) realRuns(s *scenarios.Scenario) string {
	var b strings.Builder
	for _, run := range verify.RecordsOf(s) {
		summary := layout.Wrap(run.Summary().In(a.lang.value), a.columns(96))
		fmt.Fprintf(&b, "#\n# %s\n#   %s\n", strings.Join(summary, "\n# "), run.Command)
	}
	return b.String()
}
