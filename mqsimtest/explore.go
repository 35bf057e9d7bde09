package mqsimtest

import (
	"cmp"
	"flag"
	"fmt"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve/chaos"
)

var (
	flagSchedules = flag.Int("mqsim.schedules", 0, "explore `n` fault schedules")
	flagSeed      = flag.Uint64("mqsim.seed", 0, "explore only the random schedule of seed `n`, or seed the simulation of -mqsim.faults")
	flagFaults    = flag.String("mqsim.faults", "", "explore only this `list` of faults, separated by semicolons")
	flagVerbose   = flag.Bool("mqsim.v", false, "print each fault schedule before it runs")
)

// Explore runs test as [Run] does, first without faults and then under [Config.Schedules] fault schedules, one after
// the other. The first run shows which requests the application sends, when, and with which timeouts. The schedules
// begin with a systematic list of single faults that are aimed at those; random combinations follow. All faults end by
// themselves. test should drive the application, wait for its result with [Cluster.Eventually], and make assertions
// that must hold whatever fails. If it always passes, Explore logs what was covered and what never happened.
//
// The first schedule that fails is shrunk to the fewest faults. Explore prints it with the test's log, the cluster's
// timeline and the command that repeats it, and calls t.FailNow.
//
// Unless [Config.Unbounded] is set, a schedule counts only if the cluster's configuration is meant to survive it. One
// under which the cluster itself loses durably written data, or does not recover, is logged and replaced.
func Explore(t testing.TB, cfg Config, test func(t testing.TB, c *Cluster)) {
	t.Helper()
	if f := Find(t, cfg, test); f != nil {
		t.Fatal(f.String() + saveRecording(t, f.Recording))
	}
}

// A Failure is a fault schedule under which a test fails.
type Failure struct {
	// Seed is that of the simulation, and Schedules how many were tried. Both are 0 if the test fails without faults.
	Seed      uint64
	Schedules int
	// Faults is the shrunk schedule, in the syntax of [Cluster.Inject]. Drawn is the number of faults before shrinking.
	Faults []string
	Drawn  int
	// The shrunk schedule failed in Failed of Repeats further runs. Goroutine scheduling is not deterministic, so a
	// schedule need not fail every time.
	Failed, Repeats int
	// Log, Report and Recording belong to one failed run of the shrunk schedule.
	Log       string
	Report    *result.Result
	Recording []byte

	title   string // of the schedule
	command string // go test with the flags that select the test
}

// Find is like [Explore], but returns the failure instead of failing t, and nil if every schedule passes. It serves to
// check that a test can detect a known bug.
func Find(t testing.TB, cfg Config, test func(t testing.TB, c *Cluster)) *Failure {
	t.Helper()
	e := &explorer{t: t, execution: execution{cfg: cfg, test: test}, toldOf: map[result.ObjectionKind]bool{}}
	calm := e.try(1, nil)
	if calm.failed {
		return e.failure(&Failure{}, calm)
	}
	if calm.state.FirstMessage == 0 {
		t.Fatal("mqsim: there is nothing to explore: the cluster acknowledged no message in a run without faults")
	}
	e.baseline = calm.baseline
	g := calm.generator
	g.Actions, g.Unbounded, e.processes = cfg.Faults, cfg.Unbounded, g.Processes
	g.SetPeriod(calm.state)

	var found *Failure
	if *flagFaults != "" || *flagSeed != 0 {
		found = e.given(g)
	} else {
		found = e.search(g.Aim(calm.observed.Usage))
	}
	if found == nil && e.unchecked != "" { // only now, because a schedule that shows a loss says more
		t.Fatal(e.unchecked)
	}
	return found
}

// explorer runs one test under many schedules.
type explorer struct {
	t testing.TB
	execution
	baseline                               chaos.Baseline
	tried                                  int
	unchecked                              string // the first outcome.unchecked
	toldOfZombie, toldOfLeak, toldOfUnread bool
	toldOf                                 map[result.ObjectionKind]bool
}

// try runs the test under a schedule. It ends the caller's test if that says nothing about the application.
func (e *explorer) try(seed uint64, s chaos.Schedule) *outcome {
	e.t.Helper()
	if *flagVerbose && len(s) > 0 {
		fmt.Printf("mqsim: %s%s\n", e.t.Name(), repeatFlags(seed, s.Lines()))
	}
	x := e.execution
	x.seed, x.schedule = seed, s
	o := x.run(e.t, nil)
	if o.err != nil && len(s) > 0 {
		o.err = fmt.Errorf("%w\n\nThis happened under: %s%s", o.err, goTest(e.t, false), repeatFlags(seed, s.Lines()))
	}
	o.abortIfUnusable(e.t)
	e.tried++
	e.unchecked = cmp.Or(e.unchecked, o.unchecked)
	if e.tried == 1 {
		e.t.Log("mqsim:", o.described)
	}
	if o.zombie != "" && !e.toldOfZombie {
		e.toldOfZombie = true
		e.t.Log(o.zombie)
	}
	if o.leaked != "" && !o.failed && o.zombie == "" && !e.toldOfLeak {
		e.toldOfLeak = true
		leak := describeLeak(o.leaked)
		if len(s) > 0 {
			leak += "This happened under: " + goTest(e.t, false) + repeatFlags(seed, s.Lines())
		}
		e.t.Log(leak)
	}
	if !o.failed {
		e.logObjections(o, goTest(e.t, false)+repeatFlags(seed, s.Lines()))
	}
	return o
}

// logObjections tells the objections of a run that has passed, if it is the first with one of their kinds.
func (e *explorer) logObjections(o *outcome, command string) {
	e.t.Helper()
	if gaveUp, _ := e.baseline.Unfinished(o.report); len(gaveUp) > 0 && !e.toldOfUnread {
		e.toldOfUnread, e.toldOf[impact.NeverReturned] = true, true
		e.t.Logf("mqsim: the test passes although %s; if that is a bug, wait for the messages with Cluster.Eventually. To run these faults again:\n    %s",
			gaveUp[0].Text.En, command)
	}

	if len(o.objections) == 0 {
		return
	}

	told := len(e.toldOf)
	for _, objection := range o.report.Objections {
		if !e.cfg.AllowLoss || (objection.Count == 0 && objection.Kind != impact.Missed) {
			e.toldOf[objection.Kind] = true
		}
	}
	if len(e.toldOf) > told {
		problems := i18n.List(result.TextsOf(o.objections))
		e.t.Logf("mqsim: the test passes, but has problems: %s. To run these faults again:\n    %s", problems.En, command)
	}
}

// excuse says why a failed run is not the application's fault, or returns "".
func (e *explorer) excuse(o *outcome) string {
	switch {
	case len(o.report.Broken) > 0:
		return "an invariant of mqsim itself was violated (please report it): " + o.report.Broken[0].Invariant
	case e.cfg.Unbounded:
		return ""
	}
	return o.excuse
}

// given runs the schedule of -mqsim.faults, or else the random one of -mqsim.seed.
func (e *explorer) given(g *chaos.Generator) *Failure {
	e.t.Helper()
	f := &Failure{Seed: cmp.Or(*flagSeed, 1), Schedules: 1, title: "the given schedule"}
	s, err := chaos.Parse(*flagFaults)
	if *flagFaults == "" {
		f.title = fmt.Sprint("the schedule of seed ", f.Seed)
		s, err = g.Draw(f.Seed)
	}
	if err != nil {
		e.t.Fatalf("mqsim: %s: %v", f.title, err)
	}
	f.Faults, f.Drawn = s.Lines(), len(s)
	switch o := e.try(f.Seed, s); {
	case !o.failed:
		e.t.Logf("mqsim: %s passed; %d of its %d faults started", f.title, o.observed.Started, len(s))
	case e.excuse(o) != "":
		e.t.Skipf(doesNotCount, f.title, e.excuse(o))
	case *flagFaults == "":
		return e.shrink(f, s, o)
	default:
		return e.failure(f, o)
	}
	return nil
}

const doesNotCount = "mqsim: %s does not count, as no application could pass it: %s"

// search tries one schedule after the other until enough have passed or one fails.
func (e *explorer) search(campaign *chaos.Campaign) *Failure {
	e.t.Helper()
	usual := 100
	if testing.Testing() && flag.Parsed() && testing.Short() {
		usual = 20
	}
	want := cmp.Or(max(*flagSchedules, 0), e.cfg.Schedules, usual)
	passed, faults, simulated := map[int]chaos.Observation{}, 0, 0.0
	for n := 1; len(passed) < want; n++ {
		seed := uint64(n)
		s, err := campaign.Schedule(n, seed)
		if err != nil {
			e.t.Fatal("mqsim:", err)
		}
		o := e.try(seed, s)
		if !o.failed {
			passed[n], faults, simulated = o.observed, faults+o.observed.Started, simulated+o.state.Now
			continue
		}
		title, why := fmt.Sprintf("schedule %d (%s)", n, campaign.Target(n).En), e.excuse(o)
		if why == "" {
			return e.shrink(&Failure{Seed: seed, Schedules: len(passed) + 1, Drawn: len(s), title: title}, s, o)
		}
		e.t.Logf(doesNotCount, title, why)
		if n-len(passed) > max(want, 10) {
			e.t.Fatal("mqsim: the cluster does not survive its schedules; change Config.Set or Config.Faults, or set Config.Unbounded")
		}
	}
	if faults == 0 && want > 1 {
		e.t.Fatal("mqsim: nothing was tested: the test always returned before the first fault")
	}
	summary := fmt.Sprintf("mqsim: %d schedules passed, with %d faults in %s of simulated time", want, faults, time.Duration(simulated)*time.Second)
	for _, line := range campaign.Coverage(passed) {
		summary += "\n" + line.En
	}
	e.t.Log(summary)
	return nil
}

// progressEvery is the wall time between two lines about a shrinking.
const progressEvery = 5 * time.Second

// shrinkFor is the wall time after which a failure is reported as it is, before the timeout of go test loses it.
const shrinkFor = 3 * time.Minute

// repeats is how often a shrunk schedule is run again.
const repeats = 10

// shrink makes a failing schedule small and measures how reliably it fails.
func (e *explorer) shrink(f *Failure, s chaos.Schedule, last *outcome) *Failure {
	e.t.Helper()
	e.t.Logf("mqsim: %s fails; shrinking: %s", f.title, s)
	runs, smallest, told := 0, len(s), time.Now()
	began := time.Now()
	inTime := func() bool { return time.Since(began) < shrinkFor }
	fails := func(s chaos.Schedule) bool {
		runs++
		if time.Since(told) > progressEvery { // not to the test's log, which may show only at the end
			fmt.Printf("mqsim: %s: shrinking, run %d: %d of %d faults left\n", e.t.Name(), runs, smallest, f.Drawn)
			told = time.Now()
		}
		o := e.try(f.Seed, s)
		if !o.failed || e.excuse(o) != "" {
			return false
		}
		last, smallest = o, len(s)
		return true
	}
	s = chaos.Shrink(s, func(s chaos.Schedule) bool {
		for range 2 { // goroutine scheduling varies, so a schedule gets a second try
			if inTime() && fails(s) {
				return true
			}
		}
		return false
	})
	for f.Faults = s.Lines(); f.Repeats < repeats && inTime(); f.Repeats++ {
		if fails(s) {
			f.Failed++
		}
	}
	return e.failure(f, last)
}

func (e *explorer) failure(f *Failure, o *outcome) *Failure {
	f.Log, f.Report, f.Recording, f.command = o.log.String(), o.report, o.recording, goTest(e.t, false)
	return f
}

// String describes the failure: the faults, the test's log, the cluster's timeline, and how to repeat it.
func (f *Failure) String() string {
	indented := func(text string) string {
		return "    " + strings.ReplaceAll(strings.TrimSpace(text), "\n", "\n    ") + "\n"
	}
	if len(f.Faults) == 0 {
		return "mqsim: the test fails without any injected fault:\n" + indented(f.Log)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "mqsim: %s fails", cmp.Or(f.title, "the schedule"))
	if len(f.Faults) < f.Drawn {
		fmt.Fprintf(&b, "; shrunk from %d faults to %d", f.Drawn, len(f.Faults))
	}
	if f.Repeats > 0 {
		fmt.Fprintf(&b, "; it failed again in %d of %d runs", f.Failed, f.Repeats)
	}
	fmt.Fprintf(&b, ":\n%slog of the test:\n%s", indented(strings.Join(f.Faults, "\n")), indented(f.Log))
	b.WriteString(timeline(f.Report))
	fmt.Fprintf(&b, "to run these faults again:\n    %s%s\n", f.command, repeatFlags(f.Seed, f.Faults))
	return b.String()
}

// repeatFlags returns the flags of go test that run one schedule.
func repeatFlags(seed uint64, faults []string) string {
	return fmt.Sprintf(" -mqsim.seed=%d -mqsim.faults=%s", seed, shell.Word(strings.Join(faults, "; ")))
}

// goTest returns the command that runs only the test t, with the build tags of this binary and, if asked, mqsim_mutex.
func goTest(t testing.TB, addMutex bool) string {
	info, _ := debug.ReadBuildInfo()
	info = cmp.Or(info, &debug.BuildInfo{})
	var tags []string
	for _, s := range info.Settings {
		if s.Key == "-tags" {
			tags = append(tags, s.Value)
		}
	}
	if addMutex {
		tags = append(tags, "mqsim_mutex")
	}
	command := "go test"
	if len(tags) > 0 {
		command += " -tags " + shell.Word(strings.Join(tags, ","))
	}
	if addMutex || checkMutexWaits != nil {
		command += " -ldflags=-checklinkname=0"
	}
	if pkg, ok := strings.CutSuffix(info.Path, ".test"); ok {
		command += " " + shell.Word(pkg)
	}
	parts := strings.Split(t.Name(), "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	return command + " -run " + shell.Word(strings.Join(parts, "/"))
}
