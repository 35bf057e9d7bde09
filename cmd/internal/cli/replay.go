package cli

import (
	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/session"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// replayOptions are the flags of replay.
type replayOptions struct {
	rendering
	sets, allowLoss []string
	allowed         allowedProblems
}

func (a *app) replayCommand() *cobra.Command {
	var o replayOptions
	c := &cobra.Command{
		Use:   "replay FILE",
		Short: a.say("replay a recorded session of 'mqsim serve' without its clients"),
		Long: a.long("replay replays a recording of 'mqsim serve --record' or of a failed mqsimtest test, with the same events " +
			"and the same report each time. --set changes the cluster's settings. The clients' requests stay the same," +
			" so the replay ends where a response differs from the recorded one."),
		Example: "  mqsim replay session.mqsim\n  mqsim replay session.mqsim --set kafka.topic.min.insync.replicas=1 -f json",
		Args:    cobra.ExactArgs(1),
		RunE:    func(_ *cobra.Command, args []string) error { return a.replay(args[0], &o) },
	}
	o.register(a, c)
	o.allowed.register(a, c)
	c.Flags().StringSliceVar(&o.allowLoss, "allow-loss", nil, a.say(allowLossHelp))
	c.Flags().StringArrayVar(&o.sets, "set", nil, a.say(clusterSetHelp))
	must(c, "set", a.setFlag)
	return c
}

func (a *app) replay(path string, o *replayOptions) error {
	files, err := a.files(o.force, path)
	if err != nil {
		return err
	}
	to, err := o.sinks(files, result.Schema)
	if err != nil {
		return err
	}
	p, err := serve.Play(path, o.sets, o.allowLoss, mqsim.Engine(), func(string) {})
	if err != nil {
		return err
	}
	switch {
	case p.Misfit != "":
		a.note("the replay ends early: %s", p.MisfitText)
	case p.Recorded == "":
		a.note("the recording is truncated: its session did not end normally")
	case p.Hash != p.Recorded && p.Foreign:
		a.note("the recording comes from a different build of mqsim, and the replay differs from it (recorded trace hash %s)", p.Recorded)
	case p.Hash != p.Recorded && len(o.sets) == 0:
		a.note("the replay differs from the recorded session (trace hash %s); please report this", p.Recorded)
	}
	p.Report.Session = path
	session.Enforce(p.Report.Results[0], p.Problems(), o.allowed)
	session.Invalidate(p.Report.Results[0], p.Unchecked())
	if err := a.write(p.Report, to, o.look(a)); err != nil {
		return err
	}
	return exit.ForResults(p.Report)
}
