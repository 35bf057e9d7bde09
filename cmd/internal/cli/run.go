package cli

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strings"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// runOptions are the flags of run.
type runOptions struct {
	rendering
	seed           uint64
	seeds          seedsFlag
	otherSeeds     uint
	pattern        string
	systems        []string
	sets, whatIf   []string
	vary           []string
	jobs           int
	dataDir        string
	trace, history string
	quiet, check   bool
	picture        bool
	noLimit        bool
	advice         choice
	cases          caseUse
}

func (a *app) runCommand() *cobra.Command {
	var o runOptions
	c := &cobra.Command{
		Use:   "run [NAME or FILE ...]",
		Short: a.say("simulate a scenario's faults, and report loss, downtime and causes"),
		Long: a.long("run simulates each scenario on every system (broker setup) that the scenario lists, and reports what happened. "+
			"An argument that contains a slash or ends in .yaml is treated as a file; any other is the name of a built-in "+
			"scenario.") + "\n\n" +
			a.long("'mqsim list' shows the built-in scenarios. One of them, comparison, compares the three brokers; to compare your own cluster "+
				"before and after a change, use 'mqsim compare'. For the probability of a rare loss over hundreds of seeds, use 'mqsim sweep'."),
		Example: `  mqsim run production-crash
  mqsim run production-crash --systems kafka --timeline
  mqsim run comparison --case crash
  mqsim run my.yaml --seeds 1..20
  mqsim run my.yaml --set kafka.topic.min.insync.replicas=1
  mqsim run my.yaml --what-if kafka.producer.acks=1
  mqsim run my.yaml --vary kafka.brokers=3,6,9
  mqsim run -k isolated -f json -o result.json`,
		Args:              cobra.ArbitraryArgs,
		ValidArgsFunction: a.scenarioArgs,
		RunE:              func(c *cobra.Command, args []string) error { return a.run(c, args, &o) },
	}
	o.register(a, c)
	fs := c.Flags()
	fs.Uint64Var(&o.seed, "seed", 0, a.say("show seed `N` instead of the worst; a seed decides all random choices, so it repeats a run exactly"))
	fs.Var(&o.seeds, "seeds", a.say(seedForms,
		i18n.T("check the expectations on each of these `SEEDS`, and show the worst, with the median and range")))
	fs.UintVar(&o.otherSeeds, "other-seeds", 0, a.say("repeat the run with `N` further seeds (default: up to 9, fewer for a heavy scenario)"))
	fs.StringVarP(&o.pattern, "match", "k", "", a.say("only scenarios whose name contains `PATTERN` (or matches it, with * or ?)"))
	fs.StringSliceVar(&o.systems, "systems", nil, a.say("run only the systems `A,B`"))
	fs.StringArrayVar(&o.sets, "set", nil, a.say(scenarioSetHelp))
	fs.StringArrayVar(&o.whatIf, "what-if", nil, a.say("run the same seeds without and with `PATH=VALUE`, and show what the change does (repeatable)"))
	fs.StringArrayVar(&o.vary, "vary", nil, a.say("run once for each value of `PATH=A,B,C`, with a row for each and curves in HTML"))
	fs.IntVarP(&o.jobs, "jobs", "j", 0, a.say("execute `N` runs in parallel (0: one per core), as far as they fit into memory"))
	fs.StringVar(&o.dataDir, "data-dir", "", a.say("keep the simulated disks as files in `DIR`, which must be empty or made by mqsim"))
	fs.StringVar(&o.trace, "trace", "", a.say("write the simulator's events to `FILE`; to follow one message, use 'mqsim trace' instead"))
	fs.StringVar(&o.history, "history", "", a.say("write one JSON line per client operation to `FILE`, or Jepsen's format if it ends in .edn"))
	a.limitFlag(c, &o.noLimit)
	fs.BoolVar(&o.check, "check", false, a.say("check that mqsim itself is deterministic: run everything twice and compare the events"))
	fs.BoolVar(&o.picture, "picture", false, a.say("include playback data in JSON: the state of replicas and connections over time"))
	fs.BoolVarP(&o.quiet, "quiet", "q", false, a.say("show neither progress nor warnings"))
	o.advice = choice{value: "quick", words: []string{"off", "quick", "full"}}
	fs.Var(&o.advice, "advice", a.say("how many fixes to test by rerunning the faults: off, quick (up to three per system, "+
		"if there are at most 12 runs) or full"))
	mustComplete(c, "advice", o.advice.words)
	must(c, "systems", a.systemsFlag)
	must(c, "set", a.setFlag)
	must(c, "vary", a.setFlag)
	c.MarkFlagsMutuallyExclusive("seed", "seeds")
	c.MarkFlagsMutuallyExclusive("other-seeds", "seeds")
	for _, other := range []string{"what-if", "data-dir", "trace", "history", "picture"} {
		c.MarkFlagsMutuallyExclusive("vary", other)
	}
	return c
}

const scenarioSetHelp i18n.Msg = "change a value of the scenario, as `PATH=VALUE` (repeatable): workload.producerRate=100, kafka.producer.acks=1, *.brokers=5"

func (a *app) run(c *cobra.Command, args []string, o *runOptions) error {
	files, err := a.files(o.force, scenarioFiles(args)...)
	if err != nil {
		return err
	}
	to, err := o.plan(files)
	if err != nil {
		return err
	}
	if len(o.whatIf) > 0 {
		o.cases = oneCase
	}
	chosen, err := a.load(args, o)
	if err != nil {
		return err
	}
	if err := checkBaselines(to.reports, namesOf(chosen)); err != nil {
		return err
	}
	a.printOnRequest(args, chosen, o.quiet)
	a.noteSeedCount(o)
	opt := runner.Options{Scenarios: chosen, Systems: o.systems, Seeds: o.seeds.seeds, Set: o.sets, Jobs: o.jobs, DataDir: o.dataDir, Check: o.check, Picture: o.picture}
	opt.Follow = runner.Examples
	if c.Flags().Changed("seed") {
		opt.Seeds = []uint64{o.seed}
	}
	o.chooseEffort(c, &opt, to.reports)
	if err := a.applyVariation(c, o, &opt); err != nil {
		return err
	}
	scenarios.JudgeStrictly(opt.Scenarios...)
	if opt.OtherSeeds, err = o.furtherSeeds(c, &opt, to.reports); err != nil {
		return err
	}
	if len(o.whatIf) > 0 {
		return a.whatIf(c, args, o, opt, chosen, to.reports)
	}
	a.orderly.Store(true)
	if o.dataDir != "" {
		unlock, err := lockDataDir(o.dataDir)
		if err != nil {
			return err
		}
		defer unlock()
	}
	if to.trace != nil {
		opt.Trace = record{to.trace}
	}
	if to.history != nil {
		opt.History, opt.EDN = record{to.history}, historyKind(o.history) != "history"
	}
	a.warnOfMemory(opt.Estimates(), o)
	f, shown, err := a.execute(c.Context(), opt, o, to.reports)
	if closed := to.closeRecords(err == nil); err == nil {
		err = closed
	}
	if shown && f != nil {
		err = cmp.Or(err, report.WriteFindings(a.out, f, a.terminalLook(o, to.reports[slices.IndexFunc(to.reports, sink.printed)])))
		to.reports = slices.DeleteFunc(to.reports, sink.printed)
	}
	if err != nil && f != nil { // interrupted
		if werr := a.write(f, a.aside(to.reports), o.look(a)); werr != nil {
			return werr
		}
	}
	if err != nil {
		return err
	}
	if err := a.write(f, to.reports, o.look(a)); err != nil {
		return err
	}
	a.annotate(f)
	return exit.ForResults(f)
}

// execute runs the scenarios and shows their progress. If the only printed report is that of one scenario on a terminal,
// its table is shown as soon as the results are known, before the advice is tried.
func (a *app) execute(ctx context.Context, opt runner.Options, o *runOptions, to []sink) (f *result.File, shown bool, err error) {
	p := a.startProgress(o.quiet)
	defer p.end()
	simulating := i18n.Sprintf(a.errLang, "simulating")
	p.update(0, opt.Runs(), simulating)
	opt.Meter = &p.meter
	opt.Progress = func(done, total int, _ string) { p.update(done, total, simulating) }
	opt.SeedProgress = func(done, total int, _ string) {
		if done == 0 {
			p.restart(timeToEnd, func() {})
		}
		p.update(done, total, i18n.Sprintf(a.errLang, "other seeds"))
	}
	opt.AdviceProgress = func(done, total int, name string) {
		p.update(done, total, i18n.Sprintf(a.errLang, "testing fixes for %s", name))
	}
	var unwritten error
	opt.BeforeAdvice = func(early *result.File) {
		p.restart(timeOfTrials, func() {
			printed := slices.DeleteFunc(slices.Clone(to), func(s sink) bool { return !s.printed() })
			watched := a.errTerminal && !o.quiet && a.outWidth > 0
			shown = watched && len(opt.Scenarios) == 1 && len(printed) == 1 && printed[0].format == "table"
			if shown {
				unwritten = report.WriteTable(a.out, early, a.terminalLook(o, printed[0]))
			}
		})
	}
	f, err = a.Run(ctx, opt)
	return f, shown, cmp.Or(err, unwritten)
}

// terminalLook is how a report looks on standard output.
func (a *app) terminalLook(o *runOptions, to sink) report.Options {
	look := o.look(a)
	look.Lang = a.wordsOf(to)
	return to.look(look)
}

// fewRuns is the most runs that get advice without --advice.
const fewRuns = 12

// chooseEffort decides how far to look for causes and advice. Cases that run together are an overview, and get no advice by default.
func (o *runOptions) chooseEffort(c *cobra.Command, opt *runner.Options, to []sink) {
	overview := len(opt.Scenarios) > 1 && slices.ContainsFunc(opt.Scenarios, isCase)
	switch {
	case o.advice.value == "full":
		opt.Advice = runner.FullAdvice
	case o.advice.value == "off" || (!c.Flags().Changed("advice") && (overview || opt.Runs() > fewRuns)):
		opt.Advice = runner.NoAdvice
	default:
		opt.Advice = runner.SomeAdvice
	}

	opt.Ablate = opt.Advice != runner.NoAdvice
	isBrief := !o.timeline && !o.verbose && allIn(to, "table") // the default table prints less than the other forms
	if isBrief {
		opt.VetoOnly, opt.AdviseOn = true, report.Explained
	}

	// A report has to describe the seed that was named, or whose events are recorded. The summary table of cases explains none.
	isAboutOneSeed := slices.ContainsFunc([]string{"seed", "picture", "trace", "history", "data-dir"}, c.Flags().Changed)
	isOnlySummary := isBrief && overview && !slices.ContainsFunc(opt.Scenarios, func(s *scenarios.Scenario) bool { return !isCase(s) })
	opt.ShowWorst = !isAboutOneSeed && !isOnlySummary
}

func isCase(s *scenarios.Scenario) bool { return s.Case != nil }

// maxOtherSeeds is the most that --other-seeds takes.
const maxOtherSeeds = 999

// furtherSeeds is runner.Options.OtherSeeds. Without the flag, a command gets them if it gets advice, or if it writes a
// baseline, which needs their spread however many runs it has. So do cases, whose runs do not count towards fewRuns.
func (o *runOptions) furtherSeeds(c *cobra.Command, opt *runner.Options, to []sink) (int, error) {
	writesBaseline := slices.ContainsFunc(to, func(s sink) bool { return s.format == "baseline" })
	others := runner.Options{Scenarios: slices.DeleteFunc(slices.Clone(opt.Scenarios), isCase), Systems: opt.Systems}
	comparesCases := len(others.Scenarios) < len(opt.Scenarios) && others.Runs() <= fewRuns && opt.Vary == nil
	switch {
	case o.otherSeeds > maxOtherSeeds:
		return 0, usage("--other-seeds takes at most %d; mqsim sweep runs more", maxOtherSeeds)
	case c.Flags().Changed("other-seeds"):
		return int(o.otherSeeds), nil
	case c.Flags().Changed("seeds") || o.advice.value == "off" || (opt.Advice == runner.NoAdvice && !writesBaseline && !comparesCases):
		return 0, nil
	}
	return runner.AffordableSeeds, nil
}

const sameName i18n.Msg = "%s and %s have the same name: %s; their results could not be told apart"

// load chooses and reads the scenarios; all problems of all of them are printed before it gives up.
func (a *app) load(args []string, o *runOptions) ([]*scenarios.Scenario, error) {
	targets, err := choose(args, o.pattern, a.names())
	if err != nil {
		return nil, err
	}
	var all []*scenarios.Scenario
	var systems [][]string
	wrong, paths := 0, map[string]string{} // by name of the scenario
	for _, t := range targets {
		list, problems, err := a.openCases(t, o.cases, o.sets, o.systems...)
		if err != nil {
			return nil, err
		}
		if len(problems) > 0 {
			a.printProblems(problems)
			wrong += len(problems)
			continue
		}
		for _, s := range list {
			if path := paths[s.Name]; path != "" {
				return nil, usage(sameName, path, s.File, s.Name)
			}
			paths[s.Name] = s.File
			all, systems = append(all, s), append(systems, s.Names())
		}
		if warnings := warningsOf(list); len(warnings) > 0 && !o.quiet {
			a.printWarnings(warnings)
		}
	}
	if wrong > 0 {
		return nil, usage("%s, nothing was run", problemCount(wrong))
	}
	keep, err := keepSystems(o.systems, systems)
	if err != nil {
		return nil, err
	}
	var out []*scenarios.Scenario
	for i, s := range all {
		if keep[i] {
			out = append(out, s)
		}
	}
	if len(o.vary) > 0 {
		return out, nil // only their variants are run
	}
	return out, a.affordable(out, o)
}

// applyVariation replaces the scenarios by their variants for --vary. The values take the place of advice.
func (a *app) applyVariation(c *cobra.Command, o *runOptions, opt *runner.Options) (err error) {
	switch {
	case len(o.vary) == 0:
		return nil
	case len(o.vary) > 1:
		return usage("--vary takes one key; for a second one, add systems with `like:` to the scenario")
	case c.Flags().Changed("advice") && opt.Advice != runner.NoAdvice:
		return usage("--vary does not look for fixes; choose one value with --set")
	}
	if opt.Vary, err = scenarios.ParseVariation(o.vary[0]); err != nil {
		return usage("%w", err)
	}
	var all []*scenarios.Scenario
	var problems, warnings scenarios.Problems
	for _, s := range opt.Scenarios {
		variants, found := s.Vary(opt.Vary)
		all, problems = append(all, variants...), append(problems, found...)
		for _, v := range variants {
			for _, w := range v.Warnings {
				if !slices.ContainsFunc(slices.Concat(s.Warnings, warnings), func(said scenarios.Problem) bool { return said.Text.En == w.Text.En }) {
					warnings = append(warnings, w)
				}
			}
		}
	}
	if len(problems) > 0 {
		a.printProblems(problems)
		return usage("%s, nothing was run", problemCount(len(problems)))
	}
	if len(warnings) > 0 && !o.quiet {
		a.printWarnings(warnings)
	}
	opt.Scenarios, opt.Advice, opt.Ablate = all, runner.NoAdvice, false
	return a.affordable(all, o)
}

// runFiles are the outputs of run.
type runFiles struct {
	reports        []sink
	trace, history *outfile.File // nil: not wanted
}

// plan finds out before anything runs whether the outputs can be written.
func (o *runOptions) plan(files *outfile.Plan) (to runFiles, err error) {
	schema := result.Schema
	if len(o.whatIf) > 0 {
		schema = result.WhatIfSchema
	}
	if to.reports, err = o.sinks(files, schema); err != nil {
		return to, err
	}
	for _, s := range to.reports {
		if len(o.whatIf) > 0 && s.format != "table" && s.format != "json" {
			return to, usage("--what-if: the format is table or json, not %s", s.format)
		}
	}
	for _, r := range []struct {
		flag, name string
		kind       outfile.Kind
		file       **outfile.File
	}{{"--trace", o.trace, "trace", &to.trace}, {"--history", o.history, historyKind(o.history), &to.history}} {
		if r.name != "" {
			if *r.file, err = files.File(r.flag, r.name, r.kind); err != nil {
				return to, usage("%w", err)
			}
		}
	}
	if o.dataDir != "" {
		if err := files.Folder("--data-dir", o.dataDir); err != nil && !isDiskFull(err) {
			return to, usage("%w", err)
		}
	}
	return to, nil
}

// isDiskFull reports an error that is no mistake of the command line. The run finds out whether removing its earlier files makes room.
func isDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) || errors.Is(err, syscall.EFBIG)
}

func historyKind(file string) outfile.Kind {
	if strings.HasSuffix(file, ".edn") {
		return "jepsen"
	}
	return "history"
}

// lockDataDir keeps a second run from removing the files of the first.
func lockDataDir(dir string) (unlock func(), err error) {
	if err := os.MkdirAll(dir, 0o755); err != nil { // the place was found writable, so the disk has failed
		return nil, &sim.DataDirError{Err: err}
	}
	unlock, err = outfile.Lock(dir)
	if err != nil {
		return nil, usage("--data-dir %s: %w", dir, err)
	}
	return unlock, nil
}

// record is a trace or a history while it is written, and says which of them fails.
type record struct{ *outfile.File }

func (r record) Write(b []byte) (int, error) {
	n, err := r.File.Write(b)
	if err != nil {
		err = i18n.Errorf("writing %s: %w", r.File, err)
	}
	return n, err
}

// closeRecords ends the trace and the history, which are kept only as a whole.
func (to *runFiles) closeRecords(whole bool) error {
	var errs []error
	for _, f := range []*outfile.File{to.trace, to.history} {
		if f != nil {
			if err := f.Close(whole); err != nil {
				errs = append(errs, i18n.Errorf("writing %s: %w", f, err))
			}
		}
	}
	return errors.Join(errs...)
}
