package cli

import (
	"bytes"
	"context"
	"errors"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

// sweepOptions are the flags of sweep.
type sweepOptions struct {
	runOptions
	shard, results, ties string
	form                 choice
	check                int
	random, unbounded    bool
	wide                 bool
	model, shrink        string
	faults               []string
	budget               int
}

func (a *app) sweepCommand() *cobra.Command {
	var o sweepOptions
	c := &cobra.Command{
		Use:   "sweep [NAME or FILE ...]",
		Short: a.say("run many seeds and report probabilities with confidence intervals"),
		Long: a.long("Runs scenarios with many seeds. It reports the probability of message loss with its 95 %% confidence " +
			"interval, percentiles of loss and downtime, and what else happened to messages and why.\n\n" +
			"--results stores each run as a line of JSON. Repeating the command resumes the sweep or adds seeds. " +
			"--shard I/N runs one part of the work, and merge combines the parts. The results do not depend on -j.\n\n" +
			"--random generates a scenario from each seed: a cluster, a workload and a schedule of faults that leaves a " +
			"majority of the servers running. With --wide it also draws versions, settings, client behaviour and " +
			"operations. An outcome that no setting or known defect explains is a finding, and --shrink writes a " +
			"minimal scenario for each kind of finding.\n\n" +
			"The exit code is 1 for a finding or a failed expectation, and 3 for an invalid run. Ctrl-C prints the results so far."),
		Example: `  mqsim sweep my.yaml --seeds 1..500
  mqsim sweep my.yaml --seeds 1..2000 --shard 2/8 --results part-2.jsonl
  mqsim merge part-*.jsonl
  mqsim sweep --random --model kafka --wide --seeds 1..2000 --shrink found
  mqsim sweep --random --model kafka --set kafka.producer.acks=1`,
		Args:              cobra.ArbitraryArgs,
		ValidArgsFunction: a.scenarioArgs,
		RunE:              func(c *cobra.Command, args []string) error { return a.sweep(c, args, &o) },
	}
	fs := c.Flags()
	o.seeds.most = maxSweepSeeds
	_ = o.seeds.Set("1..100")
	a.seedFlag(fs, &o.seed)
	fs.Var(&o.seeds, "seeds", a.say(seedForms, i18n.T("the `SEEDS` to run")))
	fs.StringVarP(&o.pattern, "match", "k", "", a.say("only scenarios whose name contains `PATTERN` (or matches it, with * or ?)"))
	fs.StringSliceVar(&o.systems, "systems", nil, a.say("run only the systems `A,B`"))
	fs.StringArrayVar(&o.sets, "set", nil, a.say(scenarioSetHelp))
	fs.IntVarP(&o.jobs, "jobs", "j", 0, a.say("run `N` seeds in parallel (0: one per core)"))
	a.limitFlag(c, &o.noLimit)
	fs.StringVar(&o.shard, "shard", "", a.say("run only shard `I/N`; auto or auto/N takes the index from the batch or CI system"))
	fs.StringVar(&o.results, "results", "", a.say("store the runs in `FILE` as JSON lines, and resume from it"))
	fs.StringVar(&o.ties, "ties", "insertion", a.say("the `ORDER` of simultaneous events: insertion, or shuffle (randomised by the seed)"))
	fs.IntVar(&o.check, "check-every", 100, a.say("run every `N`th seed twice to check determinism (0: never)"))
	fs.BoolVar(&o.random, "random", false, a.say("generate a random scenario from each seed"))
	fs.StringVar(&o.model, "model", "", a.say("with --random, the `BROKER` to test: %s", strings.Join(random.Models, ", ")))
	fs.BoolVar(&o.wide, "wide", false, a.say("with --random, also randomise versions, settings, client behaviour and operations"))
	fs.BoolVar(&o.unbounded, "unbounded", false, a.say("with --random, allow a majority of the servers to be down at once"))
	fs.StringSliceVar(&o.faults, "faults", nil, a.say("with --random, inject only these fault `ACTIONS`"))
	fs.StringVar(&o.shrink, "shrink", "", a.say("with --random, write a minimal scenario for each kind of finding to `DIR`"))
	fs.IntVar(&o.budget, "shrink-runs", 200, a.say("use at most `N` runs to minimise the scenario of each finding"))
	fs.BoolVarP(&o.quiet, "quiet", "q", false, a.say("show neither progress nor warnings"))
	mustComplete(c, "model", random.Models)
	mustComplete(c, "faults", random.Actions())
	a.registerSweepForm(c, &o.form, &o.output, &o.force)
	must(c, "systems", a.systemsFlag)
	must(c, "set", a.setFlag)
	c.MarkFlagsMutuallyExclusive("seed", "seeds")
	return c
}

// registerSweepForm adds -f, -o and --force of commands that print a summary.
func (a *app) registerSweepForm(c *cobra.Command, form *choice, output *string, force *bool) {
	*form = choice{value: sweep.Formats[0], words: sweep.Formats}
	c.Flags().VarP(form, "format", "f", a.say("output format: %s", strings.Join(sweep.Formats, ", ")))
	c.Flags().StringVarP(output, "output", "o", "", a.say(outputHelp))
	a.forceFlag(c, force)
	mustComplete(c, "format", sweep.Formats)
}

func (a *app) sweep(c *cobra.Command, args []string, o *sweepOptions) error {
	if o.ties != "insertion" && o.ties != "shuffle" {
		return usage("--ties %s: expected insertion or shuffle", o.ties)
	}
	if c.Flags().Changed("seed") {
		o.seeds = seedsFlag{text: strconv.FormatUint(o.seed, 10), seeds: []uint64{o.seed}}
	}
	a.noteSeedCount(&o.runOptions)
	files, err := a.files(o.force, scenarioFiles(args)...)
	if err != nil {
		return err
	}
	to, err := o.plan(files)
	if err != nil {
		return err
	}
	src, err := a.sweepSource(args, o)
	if err != nil {
		return err
	}
	return a.runSweep(c.Context(), src, o, to)
}

// plan finds out before anything runs whether the outputs can be written.
func (o *sweepOptions) plan(files *outfile.Plan) (to sink, err error) {
	if to, err = sinkOf(files, "-o", o.output, o.form.value, kindOf(o.form.value, sweep.SummarySchema)); err != nil {
		return to, err
	}
	if o.results != "" {
		err = files.Store("--results", o.results)
	}
	if o.shrink != "" && err == nil {
		err = files.Folder("--shrink", o.shrink)
	}
	if err != nil {
		return to, usage("%w", err)
	}
	return to, nil
}

// sweepSource is what is swept.
func (a *app) sweepSource(args []string, o *sweepOptions) (src sweep.Source, err error) {
	if o.random {
		return a.drawnSource(args, o)
	}
	if o.model != "" || o.wide || o.unbounded || len(o.faults) > 0 || o.shrink != "" {
		return src, usage("--model, --wide, --unbounded, --faults and --shrink require --random")
	}
	chosen, err := a.load(args, &o.runOptions)
	if err != nil {
		return src, err
	}
	scenarios.JudgeStrictly(chosen...)
	atOnce := o.seeds.seeds[:min(len(o.seeds.seeds), max(o.jobs, runtime.GOMAXPROCS(0)))] // further seeds add nothing to the peak
	sample := runner.Options{Scenarios: chosen, Systems: o.systems, Seeds: atOnce, Check: o.check > 0}
	a.warnOfMemory(sample.Estimates(), &o.runOptions)
	what := "seeds " + o.seeds.text
	if o.ties == "shuffle" {
		what += ", ties shuffled"
	}
	return sweep.Scenarios(chosen, o.seeds.seeds, what+":"), nil
}

func (a *app) drawnSource(args []string, o *sweepOptions) (src sweep.Source, err error) {
	if len(args) > 0 || a.caseName != "" || o.pattern != "" || len(o.systems) > 0 {
		return src, usage("--random generates its own scenarios and cannot be combined with scenario names, -k or --systems")
	}
	src, err = sweep.Random(o.drawing(), o.seeds.seeds, o.seeds.text)
	if err != nil {
		return src, usage("%w", err)
	}
	if o.ties == "shuffle" {
		src.What += ", ties shuffled"
	}
	return src, nil
}

func (o *sweepOptions) drawing() random.Drawing {
	return random.Drawing{Model: o.model, Sets: o.sets, Unbounded: o.unbounded, Faults: o.faults, Wide: o.wide}
}

// shrinkAll writes the smallest scenario of each kind of finding.
func (a *app) shrinkAll(ctx context.Context, s *sweep.Summary, opt sweep.Options, o *sweepOptions) error {
	if err := os.MkdirAll(o.shrink, 0o755); err != nil {
		return usage("--shrink: %w", err)
	}
	for _, f := range s.Findings {
		p, err := random.Draw(o.drawing(), f.Seeds[0])
		if err != nil {
			return err
		}
		small, err := sweep.Shrink(ctx, p, f.Class, opt, o.budget)
		if err != nil {
			return err
		}
		path, err := f.Save(o.shrink, small.File())
		if err != nil {
			return err
		}
		a.log("%s: %s", path, small.Summary)
	}
	return nil
}

func (a *app) runSweep(ctx context.Context, src sweep.Source, o *sweepOptions, to sink) error {
	opt := sweep.Options{Lean: true, Run: a.Run, Systems: o.systems, Jobs: o.jobs, CheckEvery: o.check, ShuffleTies: o.ties == "shuffle"}
	var err error
	if o.shard != "" {
		if opt.Shard, err = sweep.ParseShard(o.shard, a.env); err != nil {
			return usage("--shard %w", err)
		}
	}
	if o.results != "" {
		if opt.Store, err = sweep.Resume(o.results, src.What, o.force); err != nil {
			return usage("--results %w", err)
		}
		if !o.quiet {
			a.noteBuilds(opt.Store.Mixed())
		}
	}
	p := a.startProgress(o.quiet)
	opt.Begin, opt.Each = a.paced(p)
	a.orderly.Store(true)
	lines, err := sweep.Run(ctx, src, opt)
	p.end()
	if opt.Store != nil {
		err = errors.Join(err, opt.Store.Close())
	}
	if err != nil && !errors.Is(err, context.Canceled) {
		return err
	}
	what := src.What
	if opt.Store != nil {
		what = opt.Store.Header.What // with the seeds of earlier commands
		if !o.quiet {
			a.noteDamage(o.results, opt.Store, "those runs will be repeated")
		}
	}
	s := sweep.Summarize(sweep.Header{Version: result.Version, What: what}, lines, err == nil)
	if err != nil {
		to = a.aside([]sink{to})[0]
	}
	if werr := a.writeSummary(s, to); werr != nil {
		return werr
	}
	if err != nil {
		return err
	}
	if o.shrink != "" && len(s.Findings) > 0 {
		if err := a.shrinkAll(ctx, s, opt, o); err != nil {
			return err
		}
	}
	return sweepOutcome(s, lines)
}

// noteDamage says that lines of a file cannot be read, and what became of their runs.
func (a *app) noteDamage(path string, s *sweep.Store, fate i18n.Msg) {
	if s.Damaged > 0 {
		a.note("%s", i18n.Pluralf(s.Damaged, "%d line of %s cannot be read: %s", "%d lines of %s cannot be read: %s", s.Damaged, path, fate))
	}
}

// noteBuilds says that runs can differ by more than their seeds.
func (a *app) noteBuilds(builds []string) {
	if len(builds) > 1 {
		a.note("this sweep mixes runs of several builds of mqsim (%s), so differences between runs may be due to mqsim; "+
			"use a new results file to avoid that", i18n.Names(builds))
	}
}

// paced tells the rate and the time that is left.
func (a *app) paced(p *progress) (begin func(int, int), each func([]sweep.Line, int, int)) {
	var first int
	begin = func(done, total int) {
		first = done
		p.update(done, total, i18n.Sprintf(a.errLang, "simulating"))
	}
	return begin, func(_ []sweep.Line, done, total int) {
		seconds := time.Since(p.started).Seconds()
		rate := float64(done-first) / max(seconds, 0.001)
		left := time.Duration(float64(total-done) / rate * float64(time.Second)).Round(time.Second)
		p.update(done, total, i18n.Sprintf(a.errLang, "%.1f/s, %s left", rate, left))
	}
}

func (a *app) writeSummary(s *sweep.Summary, to sink) error {
	var b bytes.Buffer
	if err := s.Write(&b, to.format, a.wordsOf(to)); err != nil {
		return err
	}
	return a.put(to, b.Bytes())
}

func sweepOutcome(s *sweep.Summary, lines []sweep.Line) error {
	switch s.Worst() {
	case result.Invalid:
		return &exit.Error{Code: exit.Invalid}
	case result.Fail:
		return &exit.Error{Code: exit.Fail, Err: describeUnmet(s, lines)}
	}
	if len(lines) == 0 {
		return exit.Errorf(exit.Nothing, "the sweep has no runs")
	}
	return nil
}

// describeUnmet names the first expectation that a run of a sweep has not met. It returns nil if the report has findings to show instead.
func describeUnmet(s *sweep.Summary, lines []sweep.Line) error {
	i := slices.IndexFunc(lines, func(l sweep.Line) bool { return len(l.Failed) > 0 })
	if i < 0 || len(s.Findings) > 0 {
		return nil
	}
	l := lines[i]
	unmet := i18n.Textf("%s, %s, seed %d: %s", l.Scenario, l.System, l.Seed, strings.Join(l.Failed, "; "))
	if !slices.ContainsFunc(l.Failed, func(check string) bool { return strings.HasPrefix(check, impact.NoProblems) }) {
		return i18n.Errorf("%s", unmet)
	}

	kinds := map[string][]result.ObjectionKind{}
	for _, other := range lines {
		if other.Scenario == l.Scenario {
			kinds[other.System] = append(kinds[other.System], other.Objections...)
		}
	}
	return i18n.Errorf("%s\nif this is intended, remove any check %s, and set in the scenario or case: %s", unmet, impact.NoProblems, impact.SpellAllowance(kinds))
}
