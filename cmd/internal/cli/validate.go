package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

func (a *app) validateCommand() *cobra.Command {
	var quiet bool
	c := &cobra.Command{
		Use:               "validate FILE ...",
		Short:             a.say("check scenario files for errors, without running them"),
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: a.scenarioArgs,
		RunE:              func(_ *cobra.Command, args []string) error { return a.validate(args, quiet) },
	}
	c.Flags().BoolVarP(&quiet, "quiet", "q", false, a.say("print nothing for valid files"))
	return c
}

// validate prints problems and warnings on standard error, one "ok" a file on standard output.
func (a *app) validate(args []string, quiet bool) error {
	targets, err := choose(args, "", a.names())
	if err != nil {
		return err
	}
	wrong, files := 0, 0
	for _, t := range targets {
		list, problems, err := a.openCases(t, allCases, nil)
		if err != nil {
			return err
		}
		if len(problems) > 0 {
			a.printProblems(problems)
			wrong += len(problems)
			files++
			continue
		}
		if warnings := warningsOf(list); len(warnings) > 0 {
			a.printWarnings(warnings)
		}
		if !quiet {
			_, _ = fmt.Fprintf(a.out, "%s: ok\n", result.Plain(t.String()))
		}
	}
	if wrong > 0 {
		return usage("%s", i18n.Pluralf(files, "%s in %d file", "%s in %d files", problemCount(wrong), files))
	}
	return nil
}
