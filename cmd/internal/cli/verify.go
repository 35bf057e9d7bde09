package cli

import (
	"cmp"
	"os"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/result"
)

// The copies of this program that verify starts, also those of a test binary, end here.
func init() { verify.Main() }

// verifyOptions are the flags of verify. It shares some with run.
type verifyOptions struct {
	runOptions
	cluster       importOptions
	homes         []string
	keep          string
	fetch, dryRun bool
}

func (a *app) verifyCommand() *cobra.Command {
	var o verifyOptions
	o.cases = oneCase
	o.seeds = seedsFlag{text: "1..20", seeds: verify.DefaultSeeds()}
	c := &cobra.Command{
		Use:   "verify NAME | DIR | FILE ...",
		Short: a.say("run a scenario on real brokers, beside the prediction"),
		Long: a.long("verify simulates a scenario, then starts a real cluster for each system in turn, plays the same load and faults, and compares " +
			"downtime, loss, duplicates and failed sends. It needs Linux, no Docker, and root only for a power loss. " +
			"It only talks to brokers that it has started. What cannot be done for real is refused before anything starts.\n\n" +
			"Exit codes: 0 if the prediction agrees; 1 if it differs; 2 if the input has an error or is refused, or the machine lacks something; " +
			"3 if a run is inconclusive, as on an overloaded machine."),
		Example: `  mqsim verify failover --dry-run
  mqsim verify failover --fetch
  mqsim verify server.properties --nodes 3 --version 4.4 --fetch
  mqsim verify my.yaml --home /opt/kafka --keep logs --out result=real.json`,
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: a.scenarioArgs,
		RunE:              func(c *cobra.Command, args []string) error { return a.verify(c, args, &o) },
	}
	o.registerOutputs(a, c, verify.Formats)
	o.cluster.register(a, c)
	fs := c.Flags()
	fs.BoolVar(&o.fetch, "fetch", false, a.say("download missing brokers into the user's cache, with Maven or micromamba"))
	fs.StringArrayVar(&o.homes, "home", nil, a.say("use the broker that is installed in `DIR` (repeatable)"))
	fs.BoolVar(&o.dryRun, "dry-run", false, a.say("show the steps; start and download nothing"))
	fs.StringVar(&o.keep, "keep", "", a.say("keep configuration, logs and history in `DIR`, which must be new or empty"))
	fs.Var(&o.seeds, "seeds", a.say(seedForms, i18n.T("simulate these `SEEDS` for the predicted range")))
	fs.StringSliceVar(&o.systems, "systems", nil, a.say("run only the systems `A,B`"))
	fs.StringArrayVar(&o.sets, "set", nil, a.say(scenarioSetHelp))
	fs.BoolVarP(&o.quiet, "quiet", "q", false, a.say("show neither progress nor warnings"))
	must(c, "systems", a.systemsFlag)
	must(c, "set", a.setFlag)
	return c
}

func (a *app) verify(c *cobra.Command, args []string, o *verifyOptions) error {
	files, err := a.files(o.force, scenarioFiles(args)...)
	if err != nil {
		return err
	}
	sinks, err := o.sinks(files, verify.Schema)
	if err != nil {
		return err
	}
	opt, err := o.resolve(files)
	if err != nil {
		return usage("%w", err)
	}
	if args, err = a.importArguments(args, &o.cluster, files, o.quiet); err != nil {
		return err
	}
	plan, err := a.planVerification(args, o, opt)
	if err != nil {
		return err
	}
	r := plan.Report()
	if !o.dryRun {
		if r, err = plan.Run(c.Context()); r == nil {
			return err
		}
	}
	return cmp.Or(a.putAll(sinks, r.Write), err, verificationError(r))
}

// verificationError gives a report its exit code.
func verificationError(r *verify.Report) error {
	switch r.Verdict() {
	case verify.Differs:
		return &exit.Error{Code: exit.Fail}
	case verify.Inconclusive:
		return &exit.Error{Code: exit.Invalid}
	default:
		return nil
	}
}

// resolve checks the directories that the flags name.
func (o *verifyOptions) resolve(files *outfile.Plan) (opt verify.Options, err error) {
	opt = verify.Options{Systems: o.systems, Set: o.sets, Seeds: o.seeds.seeds, Fetch: o.fetch, Keep: o.keep}
	for _, home := range o.homes {
		d, err := install.Open(home)
		if err != nil {
			return opt, err
		}
		opt.Homes = append(opt.Homes, d)
	}
	if o.keep != "" {
		if entries, _ := os.ReadDir(o.keep); len(entries) > 0 {
			return opt, i18n.Errorf("--keep %s: the directory is not empty", o.keep)
		}
		if err := files.Folder("--keep", o.keep); err != nil {
			return opt, err
		}
	}
	opt.Cache, err = install.UserCache()
	return opt, err
}

// planVerification reports all that is refused, or else all that the machine lacks. The latter does not fail a dry run.
func (a *app) planVerification(args []string, o *verifyOptions, opt verify.Options) (*verify.Plan, error) {
	loaded, err := a.load(args, &o.runOptions)
	if err != nil {
		return nil, err
	}
	if len(loaded) != 1 {
		return nil, usage("verify takes one scenario, but %s names %d", args[0], len(loaded))
	}
	if !o.quiet {
		opt.Progress = func(system string, step i18n.Text) { a.log("%s: %s", result.Plain(system), step) }
	}
	plan, problems := verify.NewPlan(loaded[0], opt)
	if len(problems) > 0 {
		a.printProblems(problems)
		return nil, usage("%s, nothing was run", problemCount(len(problems)))
	}
	if o.dryRun && o.quiet {
		return plan, nil
	}
	obstacles := plan.Obstacles()
	for _, obstacle := range obstacles {
		a.note("%s", obstacle)
	}
	if len(obstacles) > 0 && !o.dryRun {
		return nil, usage("%s, nothing was run", problemCount(len(obstacles)))
	}
	if !o.dryRun && !o.quiet {
		if warning := realrun.Busy(); !warning.IsZero() {
			a.log("warning: %s", warning)
		}
	}
	return plan, nil
}
