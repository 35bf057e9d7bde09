package cli

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/compare"
	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) compareCommand() *cobra.Command {
	var o compareOptions
	c := &cobra.Command{
		Use:   "compare --against REV PATH... | BASE.json NEW.json [BASE-AUDIT.json NEW-AUDIT.json]",
		Short: a.say("check in CI whether a change makes your cluster worse"),
		Long: a.long("With --against, compare audits the configuration files and directories at a git revision and in the work tree, "+
			"runs the scenarios among them, and prints one verdict with a table of loss, downtime and sustainable throughput. "+
			"It simulates both sides only if they differ. As in git, REV... is the merge base of REV and HEAD. "+
			"The throughput may fall by 25%%, or by --budget sustainable_throughput=PERCENT. A failed expectation or an invalid run in the work tree also fails. "+
			"--against implies --changed and --accept mqsim-accepted.txt. Unlike audit, compare fails on what got worse, so it has no --fail-on.") + "\n\n" +
			a.long("Without --against, compare checks a saved result against a baseline (run -f baseline), for each scenario and system "+
				"over all its seeds. A figure regresses if it gets worse by more than --max-regress, by more than the noise between seeds, "+
				"and by more than a small fixed amount. A loss "+
				"that no seed of the baseline had, a missing system and a worse verdict also fail.\n\nIf the settings, load or "+
				"faults of a scenario differ from the baseline, compare lists the differences and shows their effect. It names "+
				"what it could not judge, such as a changed setting that is not simulated or that the scenario does not "+
				"exercise.\n\nExit codes: 0 if no regression was found; 1 for a regression, a newly allowed loss or the verdict INCOMPLETE; "+
				"2 if a file cannot be read or a scenario changed. With --changed, a changed scenario is compared like any other.") + "\n\n" +
			a.long("Two audits (audit -f json) are compared failure by failure, alone or after two results. A new loss or outage fails, "+
				"and so does a cluster that no longer works or has gone. Problems that both have do not, unless they have grown.") + "\n\n" +
			a.long(comparisonHint),
		Example: `  mqsim compare --against origin/main... docker-compose.yml
  mqsim compare --against HEAD deploy scenarios --out run-junit=junit.xml
  mqsim compare --against HEAD prod --set workload.producerRate=40000
  mqsim run my.yaml -f baseline -o new.json
  mqsim compare baseline.json new.json --changed --budget p99=10%`,
		Args: func(c *cobra.Command, args []string) error {
			if c.Flags().Changed("against") {
				return cobra.MinimumNArgs(1)(c, args)
			}
			return cobra.RangeArgs(2, 4)(c, args)
		},
		RunE: func(c *cobra.Command, args []string) error { return a.compare(c, args, &o) },
	}
	fs := c.Flags()
	o.registerCluster(a, c)
	fs.Lookup("set").Usage = a.say("assume a client setting or a load, as `PATH=VALUE` (repeatable): " +
		"kafka.producer.acks=1, workload.producerRate=40000")
	a.limitFlag(c, &o.noLimit)
	fs.VisitAll(func(f *pflag.Flag) { o.needAgainst = append(o.needAgainst, f) })

	o.registerOutputs(a, c, slices.Concat(gate.Formats, []string{"junit"}, compare.WorkTreeFormats))
	fs.StringVar(&o.against, "against", "", a.say("compare the paths with their state at the git revision `REV`"))
	fs.StringVar(&o.percent, "max-regress", "5%", a.say("how much worse times, rates and bytes may get, in `PERCENT`"))
	fs.StringArrayVar(&o.budgets, "budget", nil, a.say("how much worse one metric may get, in place of its default tolerance: "+
		"`METRIC=PERCENT` or METRIC=AMOUNT (repeatable)"))
	fs.BoolVarP(&o.verbose, "verbose", "v", false, a.say("show every figure that moved, also within its budget or the noise"))
	fs.BoolVar(&o.changed, "changed", false, a.say("also compare scenarios that were edited since the baseline, instead of exiting with 2"))
	fs.BoolVar(&o.rules.FailOnLoss, "fail-on-loss", true, a.say("exit with 1 if a changed setting newly allows a loss, even if no run loses a message"))
	fs.BoolVar(&o.failOnIncomplete, "fail-on-incomplete", true, a.say("exit with 1 if the verdict is INCOMPLETE, as for a changed file that was not read"))
	fs.BoolVar(&o.rules.FailOnUnsimulated, "fail-on-unsimulated", false, a.say("make the verdict INCOMPLETE if a changed setting is not simulated"))
	fs.StringVar(&o.rules.AcceptFile, "accept", "", a.say("accept the losses and removed systems that `FILE` lists, if it exists"))
	fs.BoolVar(&o.exact, "exact", false, a.say("exit with 1 if any trace, verdict or metric differs, or a run is new or missing"))
	c.MarkFlagsMutuallyExclusive("against", "exact")
	c.MarkFlagsMutuallyExclusive("fail-on-unsimulated", "exact")
	return c
}

const comparisonHint i18n.Msg = "To compare Kafka, RocketMQ and RabbitMQ with each other, use 'mqsim run comparison'."

// namesBroker reports whether an argument is the name of a broker, and of no file.
func namesBroker(arg string) bool {
	return slices.Contains([]string{"kafka", "rocketmq", "rabbitmq"}, strings.ToLower(arg)) && !exists(arg)
}

// compareOptions are the flags of compare.
type compareOptions struct {
	auditOptions
	against, percent        string
	budgets                 []string
	changed, exact, noLimit bool
	failOnIncomplete        bool

	needAgainst []*pflag.Flag
	rules       compare.Rules // its budgets follow from percent and budgets
}

func (a *app) compare(c *cobra.Command, paths []string, o *compareOptions) (err error) {
	if o.exact && (c.Flags().Changed("max-regress") || len(o.budgets) > 0) {
		return usage("--exact allows no difference, so it cannot be combined with --max-regress or --budget")
	}
	if o.exact && (c.Flags().Changed("fail-on-loss") || o.rules.AcceptFile != "") {
		return usage("--exact allows no difference, so it cannot be combined with --fail-on-loss or --accept")
	}
	if o.rules.FailOnUnsimulated && !o.failOnIncomplete {
		return usage("--fail-on-unsimulated makes the verdict INCOMPLETE, so it cannot be combined with --fail-on-incomplete=false")
	}
	o.rules.Budgets, err = a.readBudgets(o.percent, o.budgets)
	if err != nil {
		return err
	}

	o.rules.Files, err = a.files(o.force, paths...)
	if err != nil {
		return err
	}
	sinks, err := o.sinks(o.rules.Files, gate.Schema)
	if err != nil {
		return err
	}
	if c.Flags().Changed("against") {
		return a.compareAgainst(c, paths, sinks, o)
	}

	if err := o.requireAgainst(sinks); err != nil {
		return err
	}
	if slices.ContainsFunc(paths, namesBroker) {
		return usage(comparisonHint)
	}
	read := func(path string) (*compare.File, error) { return readResultWith(path, compare.Decode) }
	comparison, err := compare.Stored(compare.StoredOptions{Rules: o.rules, Paths: paths, Read: read, Changed: o.changed, Exact: o.exact})
	if err != nil {
		return err
	}
	a.annotateComparison(comparison, func(_ string, line int) int { return line })
	return a.conclude(comparison, sinks, o, func(w io.Writer, format string, look report.Options) error {
		return comparison.Write(w, format, look.Lang, o.verbose)
	})
}

func (a *app) compareAgainst(c *cobra.Command, paths []string, sinks []sink, o *compareOptions) error {
	ctx, stop := context.WithCancel(c.Context())
	defer stop()
	opt, err := a.optionsAgainst(c, paths, sinks, o)
	if err != nil {
		return err
	}

	change, err := compare.Read(ctx, opt)
	if err != nil {
		return err
	}
	if err := checkBaselines(sinks, namesOf(change.Scenarios())); err != nil {
		return err
	}
	a.printWarnings(warningsOf(change.Scenarios())) // also with -q, which the published jobs pass to hide the progress
	a.orderly.Store(true)

	judged, err := change.Judge(ctx)
	if err != nil {
		return a.explainProblems(err)
	}
	for _, note := range judged.Notes {
		a.note("%s", note)
	}
	a.annotate(judged.Results)
	a.annotateComparison(judged.Comparison, change.FindChangedLine)
	return a.conclude(judged.Comparison, sinks, o, func(w io.Writer, format string, look report.Options) error {
		return judged.Render(w, format, look, o.verbose)
	})
}

// optionsAgainst checks the flags of compare --against, and connects it to the terminal and to the limits of this machine.
func (a *app) optionsAgainst(c *cobra.Command, paths []string, sinks []sink, o *compareOptions) (compare.Options, error) {
	if _, err := o.validate(); err != nil {
		return compare.Options{}, err
	}
	reading, err := o.forImporter()
	if err != nil {
		return compare.Options{}, err
	}

	opt := compare.Options{Rules: o.rules, Revision: o.against, Paths: paths, Roots: o.roots, Reading: reading, Audit: o.forAudit(), Sets: o.sets}
	for _, s := range sinks {
		opt.Formats = append(opt.Formats, s.format)
	}
	opt.CheckSize = func(list []*scenarios.Scenario) error { return a.affordable(list, &runOptions{noLimit: o.noLimit}) }
	opt.Simulate = func(ctx context.Context, run runner.Options, withFixes bool) (*result.File, error) {
		own := &runOptions{quiet: o.quiet || len(run.Scenarios) == 0}
		if withFixes {
			own.chooseEffort(c, &run, sinks)
		}
		f, _, err := a.execute(ctx, run, own, nil)
		return f, err
	}
	opt.StartProgress = func() (func(int, int, i18n.Text), func()) {
		p := a.startProgress(o.quiet)
		return func(done, total int, step i18n.Text) { p.update(done, total, step.In(a.errLang)) }, p.end
	}
	return opt, nil
}

// requireAgainst refuses the flags and formats that have no meaning for saved results.
func (o *compareOptions) requireAgainst(sinks []sink) (err error) {
	const requires i18n.Msg = "%s requires --against"
	for _, f := range o.needAgainst {
		if f.Changed {
			err = errors.Join(err, usage(requires, "--"+f.Name))
		}
	}
	for _, s := range sinks {
		if slices.Contains(compare.WorkTreeFormats, s.format) {
			err = errors.Join(err, usage(requires, s.format))
		}
	}
	return err
}

func (a *app) readBudgets(percent string, own []string) ([]gate.Budget, error) {
	share, err := result.ParseNumber(strings.TrimSuffix(percent, "%"))
	if err != nil || share.IsNever() || share < 0 {
		return nil, usage("--max-regress %s: expected a percentage such as 5%%", percent)
	}
	var budgets []gate.Budget
	for _, text := range own {
		b, err := gate.ParseBudget(text)
		if err != nil {
			return nil, usage("--%w", err)
		}
		if warning := b.Warning(); !warning.IsZero() {
			a.log("warning: %s", i18n.Textf("%s: %s", "--budget "+text, warning))
		}
		budgets = append(budgets, b)
	}
	return gate.Budgets(share, budgets), nil
}

// conclude writes the reports of a comparison, and returns its exit code.
func (a *app) conclude(c *gate.Comparison, sinks []sink, o *compareOptions, render renderer) error {
	failure := a.comparisonOutcome(c, o)
	return cmp.Or(a.putAll(sinks, withJUnit("compare", failure, render)), failure)
}

func (a *app) comparisonOutcome(c *gate.Comparison, o *compareOptions) error {
	switch c.Verdict {
	case "incomparable":
		return a.refuseChanged(c)
	case "regression", "different":
		return &exit.Error{Code: exit.Fail}
	case "incomplete":
		if o.failOnIncomplete {
			return &exit.Error{Code: exit.Fail}
		}
	}
	return nil
}

// refuseChanged says what to do about scenarios that differ. After an upgrade, the change may not be the user's.
func (a *app) refuseChanged(c *gate.Comparison) error {
	changes := strings.Join(c.ChangedKeys(a.errLang), "\n")
	inLibrary := func(r gate.Run) bool {
		_, _, found := scenarios.Find(r.Scenario)
		return found
	}

	if c.Base != c.New && slices.ContainsFunc(c.Incomparable, inLibrary) {
		return usage("not comparable: %s\nthe baseline is from mqsim %s, and a release can change its built-in scenarios; "+
			"write the baseline again with mqsim %s", changes, c.Base, c.New)
	}
	return usage("not comparable: %s\nto judge the effect of the change, compare with --changed", changes)
}
