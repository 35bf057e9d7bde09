// Package runner turns scenarios into results: one run is a scenario, a system and a seed. Runs are
// independent of each other, so they go on in parallel; inside a run there is one thread.
//
// seeds.go repeats a run on other seeds, and keeps their figures in Result.Spread. The worst seed runs again for its causes,
// and so do those from which impact.Select takes a further problem.
// A large run keeps the events for the critical path only around the periods in which a client waits (steps.go), and a replay records others.
// A run traces the messages that are sent just before a scheduled kill (exposed.go); for any other loss it is replayed.
// estimate.go says what a run will take, and admission.go lets it begin only when that fits. This changes when runs happen, and never what they find.
//
// It may import internal/advice, internal/explain and scenarios, and what stands below those in the tree of
// docs/internals/architecture.md.
package runner

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/mqsim/mqsim"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka"
	"github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// allModels are the brokers, in the order of reports.
var allModels = []models.Model{kafka.Model{}, rocketmq.Model{}, rabbitmq.Model{}}

func modelNamed(name string) models.Model {
	for _, m := range allModels {
		if m.Name() == name {
			return m
		}
	}
	panic("runner: the loader let an unknown model pass: " + name)
}

// job is one run.
type job struct {
	sc    *scenarios.Scenario
	sys   *scenarios.System
	seed  uint64
	group *group
}

// group is the runs of one scenario and seed if their expectations look at each other, and else a single run. They are
// jobs[from:to]; the one that ends last checks them all, and then their histories are let go.
type group struct {
	from, to int
	open     int
}

// end says whether the job that ends is the last one.
func (g *group) end() bool {
	g.open--
	return g.open == 0
}

// Run executes the selected systems of the scenarios with every seed and judges them. Results stand
// in order of scenario, system, seed, whatever Jobs is.
func Run(ctx context.Context, opt Options) (*result.File, error) {
	jobs := plan(opt)
	if opt.DataDir != "" {
		if err := prepareDataDir(opt.DataDir, jobs); err != nil {
			return nil, err
		}
	}
	p := newPool(opt, jobs)
	p.run(ctx)
	if opt.OtherSeeds != 0 && p.complete() == len(jobs) {
		if err := p.spread(ctx); err != nil {
			return nil, err
		}
	}
	if opt.Advice != NoAdvice && p.complete() == len(jobs) {
		if opt.BeforeAdvice != nil {
			opt.BeforeAdvice(collect(opt, jobs, p.done))
		}
		p.advise(ctx)
	}
	for _, err := range p.errs {
		if err != nil {
			return nil, err
		}
	}
	if n := p.complete(); n < len(jobs) {
		f := p.known()
		f.Incomplete = &result.Incomplete{Runs: n, Of: len(jobs)}
		return f, ctx.Err()
	}
	if err := record(opt, p.done); err != nil {
		return nil, err
	}
	return collect(opt, jobs, p.done), nil
}

// prepareDataDir makes the folders of the jobs. Files that are in the way or protected are the user's to correct, and a full disk is not.
func prepareDataDir(dir string, jobs []job) error {
	var folders []string
	for _, j := range jobs {
		folders = append(folders, j.folder())
	}
	err := sim.PrepareDataDir(dir, folders...)
	if err == nil {
		return nil
	}
	if _, ofSystem := errors.AsType[*fs.PathError](err); ofSystem && !errors.Is(err, fs.ErrPermission) {
		return &sim.DataDirError{Err: err}
	}
	return &InputError{err}
}

// pool goes through the jobs of one Run.
type pool struct {
	opt  Options
	jobs []job

	mu       sync.Mutex
	next     int
	finished int
	done     []*judged // by job; nil: nothing is known
	errs     []error
	closed   bool // what comes later is not wanted any more
}

func newPool(opt Options, jobs []job) *pool {
	return &pool{opt: opt, jobs: jobs, done: make([]*judged, len(jobs)), errs: make([]error, len(jobs))}
}

// run ends with the last job, or soon after the context or a failure of the data directory, which all jobs share.
func (p *pool) run(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	estimates, tasks := p.opt.estimates(p.jobs), make([]*task, len(p.jobs))
	p.opt.Meter.stage()
	passes := 1.0
	if p.opt.Check {
		passes++
	}
	for i := range p.jobs {
		tasks[i] = p.opt.Meter.plan(estimates[i].Estimate, passes)
	}
	var wg sync.WaitGroup
	for range min(workers(p.opt.Jobs), max(1, len(p.jobs))) {
		wg.Go(func() {
			for i := p.take(); i < len(p.jobs) && ctx.Err() == nil; i = p.take() {
				err := p.execute(ctx, i, estimates[i].Memory, tasks[i])
				if errors.As(err, new(*sim.DataDirError)) {
					cancel()
				}
			}
		})
	}
	all := make(chan struct{})
	go func() {
		wg.Wait()
		close(all)
	}()
	select {
	case <-all:
	case <-ctx.Done():
		select {
		case <-all:
		case <-time.After(grace):
		}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
}

// execute runs a job as soon as there is memory for it.
func (p *pool) execute(ctx context.Context, i int, memory int64, t *task) error {
	release, ok := admitted.reserve(ctx, memory)
	if !ok {
		return nil
	}
	defer release()
	t.begin()
	out, err := runJob(ctx, p.jobs[i], p.opt, t, func(little *judged) { p.note(i, little) })
	t.end()
	p.put(i, out, err)
	return err
}

func (p *pool) take() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.next++
	return p.next - 1
}

// note keeps what is known of a job that was interrupted until put, for which there may be no time.
func (p *pool) note(i int, little *judged) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		p.done[i] = little
	}
}

// put keeps what became of a job. The last one of a group checks it.
func (p *pool) put(i int, out *judged, err error) {
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return
	}
	p.done[i], p.errs[i] = out, err
	if g := p.jobs[i].group; g.end() {
		check(p.jobs[g.from:g.to], p.done[g.from:g.to])
	}
	p.finished++
	finished := p.finished
	p.mu.Unlock()
	if p.opt.Progress != nil {
		p.opt.Progress(finished, len(p.jobs), p.jobs[i].sc.Name+" "+p.jobs[i].sys.Name)
	}
}

func workers(jobs int) int {
	if jobs <= 0 {
		return runtime.GOMAXPROCS(0)
	}
	return jobs
}

// plan lists the runs in order of scenario, seed, system; the reports' order is restored at the end.
func plan(opt Options) (jobs []job) {
	for _, sc := range opt.Scenarios {
		seeds := opt.Seeds
		if len(seeds) == 0 {
			seeds = []uint64{sc.Seed}
		}
		together := comparesSystems(sc)
		for _, seed := range seeds {
			var g *group
			for _, sys := range sc.Systems {
				if len(opt.Systems) > 0 && !slices.Contains(opt.Systems, sys.Name) {
					continue
				}
				if g == nil || !together {
					g = &group{from: len(jobs)}
				}
				jobs = append(jobs, job{sc, sys, seed, g})
				g.to, g.open = len(jobs), g.open+1
			}
		}
	}
	return jobs
}

// folder is where the disks of a job are kept within a data directory.
func (j job) folder() string { return filepath.Join(j.sc.Name, j.sys.Name, fmt.Sprint(j.seed)) }

// recoverPanic, when deferred, turns a panic into an error that names the run. A panic is a bug of mqsim, unless the
// scenario has exceeded the kernel's limit, and it must not end the other runs.
func (j job) recoverPanic(err *error) {
	r := recover()
	if cause, ok := r.(error); ok && errors.Is(cause, sim.ErrTooManyNodes) {
		*err = &InputError{i18n.Errorf("%s: system %s: %w", j.sc.File, j.sys.Name, cause)}
	} else if r != nil {
		*err = i18n.Errorf("internal error in %s, system %s, seed %d (please report it): %v\n%s",
			j.sc.Name, j.sys.Name, j.seed, r, debug.Stack())
	}
}

// checkDeterminism repeats a run, and notes a broken invariant if the trace hash differs.
func (x *execution) checkDeterminism() error {
	again, err := executeAs(x.how, x.sc, x.sys, x.seed, "", nil)
	if err != nil {
		return err
	}
	defer again.release()
	if again.stopped() {
		return errStopped
	}
	if again.hash() != x.hash() {
		x.w.Violate("determinism", "a second run ended with trace hash "+again.hash())
	}
	return nil
}

// runJob runs and judges one job.
func runJob(ctx context.Context, j job, opt Options, t *task, first func(*judged)) (out *judged, err error) {
	defer j.recoverPanic(&err)
	defer sim.RecoverDataDir(&err)
	dir := ""
	if opt.DataDir != "" {
		dir = filepath.Join(opt.DataDir, j.folder())
	}
	how := manner{
		stop: stopOf(ctx), random: opt.Random, shuffle: opt.ShuffleTies, mutate: opt.Mutate, details: opt.History != nil, lives: opt.Trace != nil,
		plain: opt.Plain, brief: opt.Brief, picture: opt.Picture, ablate: opt.Ablate, vetoes: opt.VetoOnly, unexplained: opt.unexplained,
		autopsy: true, task: t, keepFiles: opt.KeepFiles,
	}
	x, err := executeAs(how, j.sc, j.sys, j.seed, dir, nil)
	if err != nil {
		return nil, err
	}
	if x.stopped() {
		return x.interrupted(first), nil
	}
	if opt.Check {
		if err := x.checkDeterminism(); errors.Is(err, errStopped) {
			return x.interrupted(first), nil
		} else if err != nil {
			return nil, err
		}
	}
	out, err = x.judgeAndFollow(opt.Follow)
	if errors.Is(err, errStopped) {
		return x.interrupted(first), nil
	}
	if err != nil {
		return nil, err
	}
	out.res.Files = x.files
	if opt.Trace == nil && opt.History == nil {
		out.forget()
	}
	if c, ok := x.cluster.(models.Curer); ok && opt.Advice != NoAdvice && !opt.unexplained { // the cluster is gone by the time of the reruns
		out.mitigations, out.recommended = slices.Concat(c.Cures(), listSafest(c)), c.Recommended()
	}
	return out, nil
}

// check evaluates the expectations of a group of runs. Of an interrupted one those wait that look at a system of which nothing
// is known.
func check(jobs []job, done []*judged) {
	bySystem, missing := map[string]*checker.Judgement{}, map[string]bool{}
	for i, j := range jobs {
		if done[i] == nil || done[i].cut {
			missing[j.sys.Name] = true
			continue
		}
		bySystem[j.sys.Name] = done[i].judge
	}
	for i, j := range jobs {
		if missing[j.sys.Name] {
			continue
		}
		list := slices.DeleteFunc(slices.Clone(j.sys.Expect), func(e checker.Expectation) bool {
			ofOtherSeed := e.Seed != nil && *e.Seed != j.seed
			return ofOtherSeed || missing[e.Left.System] || (e.Right != nil && missing[e.Right.System])
		})
		done[i].judge.Check(done[i].res, list, j.sys.Allowance, func(system string) *checker.Judgement { return bySystem[system] })
	}
	for _, d := range done {
		if d != nil {
			d.judge = nil
		}
	}
}

// collect puts the results into the order of scenario, system, seed.
func collect(opt Options, jobs []job, done []*judged) *result.File {
	f := &result.File{Schema: result.Schema, Version: result.Version, Engine: mqsim.Engine(), Set: scenarios.HideArguments(opt.Set),
		Systems: opt.Systems, Results: []*result.Result{}}
	for _, sc := range opt.Scenarios {
		if n := len(f.Scenarios); n == 0 || sc.Variant == "" || f.Scenarios[n-1].Name != sc.Name {
			f.Scenarios = append(f.Scenarios, result.Scenario{
				Name: sc.Name, File: sc.File, Library: sc.Embedded(), Title: sc.TitleText, Lesson: sc.LessonText, Keys: sc.Keys(),
				SeeAlso: sc.SeeAlso(), Case: describeCase(sc, jobs), OnRequest: nameOnRequest(sc),
			})
		}
		for _, sys := range sc.Systems {
			for i, j := range jobs {
				if j.sc != sc || j.sys != sys || done[i] == nil {
					continue
				}
				if sc.Variant != "" {
					done[i].rename(result.VariantName(sys.Name, sc.Variant))
				}
				f.Results = append(f.Results, done[i].res)
			}
		}
	}
	if opt.Vary != nil {
		f.Vary, f.Results = opt.Vary, groupVariants(f.Results)
	}
	return f
}
