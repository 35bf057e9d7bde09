package cli

import (
	"cmp"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// capacityOptions are the flags of capacity. It shares some with run.
type capacityOptions struct {
	runOptions
	cluster          importOptions
	target, workload string
	compressionRatio float64
	allowOverload    bool
}

func (a *app) capacityCommand() *cobra.Command {
	var o capacityOptions
	c := &cobra.Command{
		Use:   "capacity NAME | DIR | FILE ...",
		Short: a.say("find a cluster's sustainable throughput, also with a broker or a zone down"),
		Long: a.long("capacity finds the sustainable throughput, the highest rate at which consumers and followers keep up "+
			"and the p99 latency stays within the scenario's slo: "+
			"healthy, with one broker down and with one zone down. It names the limit, the headroom over the scenario's own rate, and how long a "+
			"broker needs to catch up after ten minutes away. The scenario's faults, operations and expectations are not used.\n\n"+
			"Exit codes: 0 when it was measured; 1 if a cluster does not sustain the scenario's rate, or does not carry --target in every state; "+
			"2 if the input has an error.") + "\n\n" +
			a.long("The cluster is simulated, with the scenario's hardware. To benchmark this machine's real disk, use 'mqsim bench'."),
		Example: `  mqsim capacity my.yaml
  mqsim capacity server.properties --nodes 3
  mqsim capacity my.yaml --target 200MB/s
  mqsim capacity my.yaml --vary kafka.brokers=3,6,9 --out html=capacity.html
  mqsim capacity my.yaml --workload 1-topic-16-partitions-1kb.yaml`,
		Args:              cobra.MinimumNArgs(1),
		ValidArgsFunction: a.scenarioArgs,
		RunE:              func(c *cobra.Command, args []string) error { return a.capacity(c, args, &o) },
	}
	o.registerOutputs(a, c, append(slices.Clone(capacity.Formats), "junit"))
	o.cluster.register(a, c)
	fs := c.Flags()
	fs.StringVar(&o.target, "target", "", a.say("find the smallest cluster that carries `RATE` in every state: 50000 or 200MB/s"))
	fs.BoolVar(&o.allowOverload, "allow-overload", false, a.say("do not fail if a cluster cannot sustain the scenario's own rate"))
	fs.StringVar(&o.workload, "workload", "", a.say("take the load from an OpenMessaging Benchmark workload `FILE`"))
	fs.Float64Var(&o.compressionRatio, "compression-ratio", 0, a.say("count the messages of producers that compress as `N` times smaller"))
	fs.StringSliceVar(&o.systems, "systems", nil, a.say("run only the systems `A,B`"))
	fs.StringArrayVar(&o.sets, "set", nil, a.say(scenarioSetHelp))
	fs.StringArrayVar(&o.vary, "vary", nil, a.say("run once for each value of `PATH=A,B,C`, with a row for each and curves in HTML"))
	fs.IntVarP(&o.jobs, "jobs", "j", 0, a.say("measure `N` systems in parallel (0: one per core, up to four)"))
	fs.BoolVarP(&o.quiet, "quiet", "q", false, a.say("show neither progress nor warnings"))
	a.limitFlag(c, &o.noLimit)
	must(c, "systems", a.systemsFlag)
	must(c, "set", a.setFlag)
	must(c, "vary", a.setFlag)
	return c
}

func (a *app) capacity(c *cobra.Command, args []string, o *capacityOptions) error {
	inputs := scenarioFiles(args)
	if o.workload != "" {
		inputs = append(inputs, o.workload)
	}
	files, err := a.files(o.force, inputs...)
	if err != nil {
		return err
	}
	sinks, err := o.sinks(files, capacity.Schema)
	if err != nil {
		return err
	}
	opt := capacity.Options{Systems: o.systems, Jobs: o.jobs, CompressionRatio: o.compressionRatio}
	if valid := o.compressionRatio >= 1 && o.compressionRatio <= 1000; !valid && c.Flags().Changed("compression-ratio") {
		return usage("--compression-ratio takes a number from 1 to 1000: the size of a batch before compression, divided by its size after it")
	}
	if c.Flags().Changed("target") {
		if opt.Target, err = capacity.ParseTarget(o.target); err != nil {
			return usage("--target: %w", err)
		}
	}
	if args, err = a.importArguments(args, &o.cluster, files, o.quiet); err != nil {
		return err
	}
	if err := a.loadSteady(c, args, o, &opt); err != nil {
		return err
	}
	r, err := a.measureCapacity(c.Context(), opt, o.quiet)
	if err != nil {
		return err
	}
	failure := o.outcome(r)
	return cmp.Or(a.putAll(sinks, withJUnit("capacity", failure, r.Write)), failure)
}

func (o *capacityOptions) outcome(r *capacity.Report) error {
	if missed := r.MissedTarget(); len(missed) > 0 {
		return exit.Errorf(exit.Fail, "--target %s is not carried by %s", o.target, i18n.Names(missed))
	}
	if overloaded := r.Overloaded(); len(overloaded) > 0 && !o.allowOverload {
		return exit.Errorf(exit.Fail, "the scenario's rate is not sustained by %s; if that is intended, pass --allow-overload", i18n.Names(overloaded))
	}
	return nil
}

func (a *app) measureCapacity(ctx context.Context, opt capacity.Options, quiet bool) (*capacity.Report, error) {
	p := a.startProgress(quiet)
	defer p.end()
	opt.Progress = func(done, total int, run i18n.Text) { p.update(done, total, run.In(a.errLang)) }
	return capacity.Run(ctx, opt)
}

// loadSteady puts the scenario, or its variants, into opt.
func (a *app) loadSteady(c *cobra.Command, args []string, o *capacityOptions, opt *capacity.Options) (err error) {
	loader := steadyLoader{engine: a.engine}
	if o.workload != "" {
		text, err := a.source(target{file: o.workload})
		if err != nil {
			return err
		}
		loader.workload = &scenarios.OpenMessaging{File: o.workload, Data: []byte(text)}
	}
	a.engine = loader
	unlimited := o.runOptions
	unlimited.noLimit = true // the scenario's rate and duration cost nothing here; only the size of its clusters does
	var run runner.Options
	if run.Scenarios, err = a.load(args, &unlimited); err != nil {
		return err
	}
	if err := a.applyVariation(c, &unlimited, &run); err != nil {
		return err
	}
	opt.Scenarios, opt.Vary = run.Scenarios, run.Vary
	var idle []*scenarios.Scenario
	for _, s := range run.Scenarios {
		brief := *s
		brief.Duration = sim.Millisecond
		idle = append(idle, &brief)
	}
	return a.affordable(idle, &o.runOptions)
}

// steadyLoader is an engine that loads scenarios with scenarios.LoadSteady.
type steadyLoader struct {
	engine
	workload *scenarios.OpenMessaging
}

func (l steadyLoader) Load(file string, data []byte, sets, systems []string) (*scenarios.Scenario, scenarios.Problems) {
	s, problems := scenarios.LoadSteady(file, data, systems, l.workload)
	if len(problems) > 0 {
		return nil, problems
	}
	earlier := s.Warnings // those about the workload file are not found again
	if err := s.SetAll(sets); err != nil {
		return nil, asProblems(err)
	}
	for _, w := range earlier {
		if l.workload != nil && !slices.ContainsFunc(s.Warnings, func(o scenarios.Problem) bool { return o.Path == w.Path && o.Line == w.Line }) {
			s.Warnings = append(s.Warnings, w)
		}
	}
	return s, nil
}
