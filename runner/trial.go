package runner

import (
	"cmp"
	"context"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/advice"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file runs the trials that package advice asks for.

// runKey identifies a run, whatever its system is called.
type runKey struct {
	scenario string
	seed     uint64
}

func runKeyOf(sc *scenarios.Scenario, system string, seed uint64) runKey {
	lines := slices.DeleteFunc(strings.Split(sc.Canonical(system), "\n"), func(line string) bool { return strings.HasPrefix(line, "system.Name=") })
	return runKey{strings.Join(lines, "\n"), seed}
}

// measurement is what the search for mitigations reads of a run.
type measurement struct {
	result      *result.Result // metrics and incidents only; nil if the run proves nothing
	fallsBehind bool
}

// trials are shared by the searches of one Run. A scenario often compares a system with its fix, so a trial may be known
// from the other runs.
type trials struct {
	slots chan struct{} // one for each run that may go on at the same time
	meter *Meter

	mu    sync.Mutex
	known map[runKey]*measurement
}

// once returns the measurement of a trial at the full load, and runs it unless it is known.
func (ts *trials) once(ctx context.Context, sc *scenarios.Scenario, system string, t advice.Trial) *measurement {
	key := runKeyOf(sc, system, t.Seed)
	ts.mu.Lock()
	m := ts.known[key]
	ts.mu.Unlock()
	if m == nil {
		m = ts.run(ctx, sc, sc.System(system), t.Seed)
		ts.mu.Lock()
		ts.known[key] = m
		ts.mu.Unlock()
	}
	return m
}

// inParallel calls do for each trial. A panic is raised again in the caller, who knows the run that it belongs to.
func inParallel(list []advice.Trial, do func(advice.Trial)) {
	var wg sync.WaitGroup
	panics := make([]any, len(list))
	for i, t := range list {
		wg.Go(func() {
			defer func() {
				if r := recover(); r != nil {
					panics[i] = fmt.Sprintf("%v\n%s", r, debug.Stack())
				}
			}()
			do(t)
		})
	}
	wg.Wait()
	if cmp.Or(panics...) != nil {
		panic(cmp.Or(panics...))
	}
}

// run runs a system and measures it, without explaining anything.
func (ts *trials) run(ctx context.Context, sc *scenarios.Scenario, sys *scenarios.System, seed uint64) *measurement {
	ts.slots <- struct{}{}
	defer func() { <-ts.slots }()
	if ctx.Err() != nil {
		return &measurement{}
	}
	estimate := EstimateOf(sc, sys)
	release, ok := admitted.reserve(ctx, estimate.Memory)
	if !ok {
		return &measurement{}
	}
	defer release()
	task := ts.meter.plan(estimate.Time, 1)
	task.begin()
	defer task.end()
	x, err := executeAs(manner{plain: true, unexplained: true, stop: stopOf(ctx), task: task}, sc, sys, seed, "", nil)
	if err != nil {
		return &measurement{}
	}
	defer x.release()
	if x.stopped() {
		return &measurement{}
	}
	return x.measure(checker.Judge(x.input()))
}

func (x *execution) measure(j *checker.Judgement) *measurement {
	if len(j.InvalidReasons()) > 0 || x.w.Trace.ViolationCount > 0 {
		return &measurement{}
	}
	return &measurement{
		result: &result.Result{
			Metrics: asReported(j.Metrics(), j.Harms()), Ledger: &result.Ledger{}, Incidents: j.Incidents(), Stuck: x.stuck.En, EventsTotal: x.w.K.Events(),
		},
		fallsBehind: fallsBehind(x.driver.History(), x.load.Duration),
	}
}

// equalsTrial reports whether a first run is measured as a trial is.
func (x *execution) equalsTrial() bool {
	how := x.how
	otherRun, otherSamples := how.random || how.shuffle || len(how.mutate) > 0, how.brief || how.picture
	return !otherRun && !otherSamples
}
