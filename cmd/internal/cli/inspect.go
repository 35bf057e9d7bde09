package cli

import (
	"io"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

func (a *app) inspectCommand() *cobra.Command {
	var in models.Inspection
	c := &cobra.Command{
		Use:     "inspect PATH ...",
		Short:   a.say("dump a broker's data file: a log segment, an index, a commit log or a queue index"),
		Long:    a.long("Dumps files in a broker's on-disk format, much like the broker's own dump tool, and reports any corruption. The files can come from 'mqsim run --data-dir' or from a real broker. For a directory, it prints a summary and checks that the files are consistent. For a whole data directory, it lists the directories that can be inspected.\n\nExit codes: 0 no corruption, 1 corruption found, 2 a path cannot be read or is not a broker file."),
		Example: "  mqsim run primary-crash --systems kafka --data-dir /tmp/disks\n  mqsim inspect /tmp/disks\n  mqsim inspect /tmp/disks/primary-crash/kafka/42/broker-1/disk0/kafka-logs/t0-0",
		Args:    cobra.MinimumNArgs(1),
		RunE:    func(_ *cobra.Command, args []string) error { return a.inspect(args, in) },
	}
	c.Flags().BoolVar(&in.Deep, "deep", false, a.say("print every record or message, not only batches and entries"))
	c.Flags().BoolVar(&in.Body, "body", false, a.say("print message bodies (implies --deep)"))
	c.Flags().IntVar(&in.Max, "max", 0, a.say("print at most `N` entries per file (0: all)"))
	return c
}

// plainWriter keeps the names and the contents of inspected files from controlling a terminal.
type plainWriter struct{ io.Writer }

func (w plainWriter) Write(text []byte) (int, error) {
	_, err := io.WriteString(w.Writer, result.PlainLines(string(text)))
	return len(text), err
}

func (a *app) inspect(paths []string, in models.Inspection) error {
	in.Out, in.Lang = plainWriter{a.out}, a.lang.value
	in.Deep = in.Deep || in.Body
	damaged := 0
	for _, path := range paths {
		n, err := runner.Inspect(path, in)
		if err != nil {
			return err
		}
		damaged += n
	}
	if damaged > 0 {
		return exit.Errorf(exit.Fail, "%s", i18n.Pluralf(damaged, "damaged in %d place", "damaged in %d places", damaged))
	}
	return nil
}
