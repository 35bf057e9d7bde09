package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/chaos"
	"github.com/mqsim/mqsim/serve/gateway"
)

const maxChaosRuns = 100_000

// checkChaosFlags checks --faults, --runs and the flags that go with them.
func (o *serveOptions) checkChaosFlags(fs *pflag.FlagSet) (err error) {
	if fs.Changed("faults") {
		if o.chaos != 0 {
			return usage("--faults and --chaos cannot be combined")
		}
		if o.schedule, err = chaos.Parse(o.faults); err != nil {
			return usage("--faults: %w", err)
		}
	}
	switch {
	case !fs.Changed("runs") && (fs.Changed("jobs") || fs.Changed("timeout")):
		return usage("--jobs and --timeout require --runs")
	case !fs.Changed("runs"):
	case o.chaos == 0 || len(o.command) == 0:
		return usage("--runs requires --chaos and a command after --")
	case o.runs < 1 || o.runs > maxChaosRuns:
		return usage("--runs %d: expected 1 to %d", o.runs, maxChaosRuns)
	case o.jobs < 1 || o.timeout <= 0:
		return usage("--jobs and --timeout must be positive")
	case o.record != "" || o.ready != "" || (o.port != 0 && o.jobs > 1):
		return usage("each run has a cluster of its own, so --runs excludes --record and --ready-file, and --jobs excludes --port")
	case o.addresses.control != "" && o.jobs > 1:
		return usage("each run has a control endpoint of its own, so --jobs excludes --control")
	}
	return nil
}

// clusterWords returns the arguments that describe the cluster, quoted for a shell. Reports print them, so they have no passwords.
func clusterWords(fs *pflag.FlagSet, args []string) (words []string) {
	for _, arg := range args {
		words = append(words, shell.Word(arg))
	}
	for _, name := range append(serve.Models(), "case", "systems", "topic", "set", "user", "vhost", "definitions", "tls", "listen", "port", "memory",
		"allow-loss", "allow-problem", "worker", "advertise", "control") {
		f := fs.Lookup(name)
		if !f.Changed {
			continue
		}
		values := []string{f.Value.String()}
		if list, ok := f.Value.(pflag.SliceValue); ok {
			values = list.GetSlice()
		} else if name == "topic" {
			values[0] = strings.Trim(values[0], "[]")
		}
		for _, value := range values {
			if user, _, _ := strings.Cut(value, ":"); name == "user" {
				value = user + ":" + credential.Redacted
			}
			words = append(words, "--"+name+"="+shell.Word(value))
		}
	}
	return words
}

// chaosRun is one execution of the command with a cluster of its own. Run 0 has no faults.
type chaosRun struct {
	number   int
	seed     uint64
	target   i18n.Text
	schedule chaos.Schedule

	done     bool
	failure  error     // why it failed
	skipped  i18n.Text // why it says nothing about the application
	output   string    // of a command that failed
	timeline []result.Moment
	took     time.Duration
	observed chaos.Observation
	warnings []i18n.Text // what keeps it from being all clear

	workerOutput string
}

// chaosRuns carries out 'serve --chaos --runs'.
type chaosRuns struct {
	a        *app
	o        *serveOptions
	cluster  serve.Options
	campaign *chaos.Campaign // nil until run 0 has ended
	baseline chaos.Baseline  // of run 0
	runs     []*chaosRun
}

func (a *app) serveRuns(ctx context.Context, cluster serve.Options, to []sink, o *serveOptions) error {
	if slices.ContainsFunc(to, func(s sink) bool { return s.format != "table" && s.format != "junit" }) {
		return usage("--runs writes only the formats table and junit")
	}
	a.orderly.Store(true)
	calm := &chaosRun{seed: o.seed, target: i18n.T("no faults")}
	c := &chaosRuns{a: a, o: o, cluster: cluster, runs: []*chaosRun{calm}}
	if err := c.execute(ctx, calm); err != nil {
		return err
	}
	var err error
	c.progress(calm)
	if calm.done && calm.failure == nil {
		err = c.explore(ctx)
	}
	c.runs = slices.DeleteFunc(c.runs, func(r *chaosRun) bool { return !r.done })
	if err := errors.Join(err, c.write(to)); err != nil {
		return err
	}
	switch passed, failed, _ := c.count(); {
	case ctx.Err() != nil:
		return &exit.Error{Code: exit.Interrupted, Err: ctx.Err()}
	case calm.failure != nil:
		return calm.failure
	case failed > 0:
		return &exit.Error{Code: exit.Fail}
	case passed == 0:
		return &exit.Error{Code: exit.Invalid}
	}
	return nil
}

// explore executes the runs with faults, --jobs at a time. It stops at the first error of mqsim itself.
func (c *chaosRuns) explore(ctx context.Context) (err error) {
	queue := make(chan *chaosRun, c.o.runs)
	for n := 1; n <= c.o.runs; n++ {
		r := &chaosRun{number: n, seed: c.o.seed + uint64(n-1), target: c.campaign.Title(n)}
		if r.schedule, err = c.campaign.Schedule(n, r.seed); err != nil {
			return err
		}
		c.runs = append(c.runs, r)
		queue <- r
	}
	close(queue)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var workers sync.WaitGroup
	var mu sync.Mutex
	for range min(c.o.jobs, c.o.runs) {
		workers.Go(func() {
			for r := <-queue; r != nil && ctx.Err() == nil; r = <-queue {
				problem := c.execute(ctx, r)
				mu.Lock()
				if err = cmp.Or(err, problem); err != nil {
					cancel()
				}
				c.progress(r)
				mu.Unlock()
			}
		})
	}
	workers.Wait()
	return err
}

func (c *chaosRuns) progress(r *chaosRun) {
	if r.done && !c.o.quiet {
		c.a.log("%s", r.headline())
	}
}

// execute starts a cluster, runs the command and checks the session. An interrupted run is not done.
func (c *chaosRuns) execute(ctx context.Context, r *chaosRun) error {
	opt := c.cluster
	opt.Seed = r.seed
	if r.number > 0 {
		opt.Log = nil // run 0 has shown which requests are refused
	}
	server, err := serve.Start(opt)
	if err != nil {
		return err
	}
	defer server.Discard()
	if r.number == 0 {
		c.a.describe(c.o, server)
	}
	if err := r.schedule.Apply(server); err != nil {
		return err
	}
	application := &application{o: c.o, servers: []*serve.Server{server}, env: []string{"MQSIM_RUN=" + strconv.Itoa(r.number)}, lang: c.a.errLang}
	if err := c.runCommand(ctx, application, r); err != nil || ctx.Err() != nil {
		return err
	}
	if r.observed, err = r.schedule.Observe(server); err != nil {
		return err
	}
	if r.number == 0 {
		if err := c.aim(server, r); err != nil {
			return err
		}
	}
	f, err := server.Stop()
	if err != nil {
		return err
	}
	if r.number == 0 {
		c.baseline = chaos.NewBaseline(server, r.observed)
	}
	r.decide(server, f, c.baseline)
	r.failure = application.blame(r.failure)
	return nil
}

// aim makes the campaign from the run without faults.
func (c *chaosRuns) aim(server *serve.Server, calm *chaosRun) error {
	g, err := chaos.For(server)
	if err != nil {
		return err
	}
	state, err := server.State()
	if state.FirstMessage == 0 && calm.failure == nil {
		calm.failure = exit.Errorf(exit.Nothing, "nothing was tested: the cluster acknowledged no message")
	}
	g.SetPeriod(state)
	c.campaign = g.Aim(calm.observed.Usage)
	return err
}

// decide completes a run from the report of its session.
func (r *chaosRun) decide(server *serve.Server, f *result.File, baseline chaos.Baseline) {
	report := f.Results[0]
	r.done = true
	if r.failure == nil && exit.ForResults(f) != nil {
		r.failure = exit.Errorf(exit.Fail, "the session's verdict is %s; repeat the run to see its report", report.Verdict)
	}
	r.warnings = result.TextsOf(server.Problems(report))
	gaveUp, outlasted := baseline.Unfinished(report)
	if r.observed.CrashedAny(server.Workers()...) {
		gaveUp, outlasted = nil, append(gaveUp, outlasted...) // the consumer may not have had time to come back
	}
	r.failure = cmp.Or(r.failure, commandOutcome(f, []*serve.Server{server}, true))
	if r.failure == nil && len(gaveUp) > 0 {
		r.failure = exit.Errorf(exit.Fail, "%s, but none in the run without faults", gaveUp[0].Text)
	}
	switch {
	case r.number == 0:
	case r.failure != nil:
		r.timeline, r.skipped = report.Story, chaos.Excuse(server, report)
		if !r.skipped.IsZero() {
			r.failure = nil
		}
	case len(outlasted) > 0:
		r.skipped = i18n.Textf("%s; the command may have stopped waiting too early", outlasted[0].Text)
	case r.observed.Started == 0:
		r.skipped = i18n.T("the command exited before any fault was injected")
	}
	if r.failure == nil {
		r.output, r.workerOutput, r.timeline = "", "", nil
	}
}

// runCommand runs the workers and the command, until that exits or its time is up.
func (c *chaosRuns) runCommand(ctx context.Context, application *application, r *chaosRun) error {
	server := application.servers[0]
	dir, err := os.MkdirTemp("", "mqsim-run-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // its token ends with the session
	ready, readyFile := server.Ready(), filepath.Join(dir, "ready.json")
	ready.CA = c.o.ca
	if err := ready.Write(readyFile); err != nil {
		return err
	}
	output, workerOutput, began := &tailBuffer{}, &tailBuffer{}, time.Now()
	application.ready, application.readyFile, application.output = ready, readyFile, workerOutput
	r.failure, err = application.run(ctx, func(ctx context.Context, env []string) (failure, err error) {
		ctx, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		go c.limitTime(ctx, server, r.schedule, cancel)
		child := childCommand(ctx, c.o.command, env)
		defer ownProcessGroup(child)()
		child.Stdout, child.Stderr = output, output
		if failure, err = awaitChild(ctx, child); ctx.Err() != nil {
			return &exit.Error{Code: exit.Fail, Err: context.Cause(ctx)}, nil
		}
		return failure, err
	})
	r.output, r.workerOutput, r.took = output.String(), workerOutput.String(), time.Since(began)
	return err
}

// startUpLimit is how long a command may take to start, unless --timeout is longer.
const startUpLimit = 10 * time.Minute

// limitTime calls late when the command's time is up. --timeout counts from the end of its start-up.
func (c *chaosRuns) limitTime(ctx context.Context, server *serve.Server, schedule chaos.Schedule, late func(error)) {
	limit := max(startUpLimit, c.o.timeout)
	for deadline := time.Now().Add(limit); !hasStartedUp(server) && sleep(ctx, pollInterval); {
		if time.Now().After(deadline) {
			late(i18n.Errorf("%s did not use the cluster within %s", c.o.command[0], limit))
			return
		}
	}
	schedule.AfterEnd(ctx, server, c.o.timeout, func() { late(i18n.Errorf("%s did not exit within --timeout %s", c.o.command[0], c.o.timeout)) })
}

// hasStartedUp reports whether the command has connected. It may also talk only to workers, so their first write counts too.
func hasStartedUp(server *serve.Server) bool {
	usage, _ := server.Usage() // it is zero if the session has ended
	for _, name := range server.Workers() {
		delete(usage.Clients, name)
	}
	return len(usage.Clients) > 0 || usage.Requests[gateway.Produce].Last > 0
}

// tailBuffer keeps the last 64 KiB that were written to it.
type tailBuffer struct {
	kept bytes.Buffer
	cut  bool
}

func (t *tailBuffer) Write(p []byte) (int, error) {
	t.kept.Write(p)
	if excess := t.kept.Len() - 64<<10; excess > 0 {
		t.kept.Next(excess)
		t.cut = true
	}
	return len(p), nil
}

func (t *tailBuffer) String() string {
	if t.cut {
		return "..." + t.kept.String()
	}
	return t.kept.String()
}
