package mqsimtest

import (
	"cmp"
	"flag"
	"fmt"
	"regexp"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/mqsim/mqsim/internal/chaos"
	"github.com/mqsim/mqsim/internal/text/shell"
	"github.com/mqsim/mqsim/result"
)

var (
	flagSchedules = flag.Int("mqsim.schedules", 0, "explore `n` fault schedules")
	flagSeed      = flag.Uint64("mqsim.seed", 0, "explore only the fault schedule of seed `n`")
	flagFaults    = flag.String("mqsim.faults", "", "explore only this `list` of faults, separated by semicolons")
	flagVerbose   = flag.Bool("mqsim.v", false, "print each fault schedule before it runs")
)

// Explore runs test as [Run] does, first without faults and then under [Config.Schedules] random fault schedules, one
// after the other. Faults start during the period in which the first run sent and received messages, and all of them
// end by themselves. test should drive the application, wait for its result with [Cluster.Eventually], and make
// assertions that must hold whatever fails.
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
	// Seed is the seed of the schedule, and Schedules how many were tried. Both are 0 if the test fails without faults.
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

	command string // go test with the flags that select the test
}

// Find is like [Explore], but returns the failure instead of failing t, and nil if every schedule passes. It serves to
// check that a test can detect a known bug.
func Find(t testing.TB, cfg Config, test func(t testing.TB, c *Cluster)) *Failure {
	t.Helper()
	e := &explorer{t: t, execution: execution{cfg: cfg, test: test}}
	calm := e.try(1, nil)
	if calm.failed {
		return e.failure(&Failure{}, calm)
	}
	if calm.state.FirstMessage == 0 {
		t.Fatal("mqsim: there is nothing to explore: the cluster acknowledged no message in a run without faults")
	}
	if calm.leaked {
		t.Log("mqsim: goroutines were still blocked after the test, and each schedule leaks them; close all clients")
	}
	g := calm.generator
	g.Actions, g.Unbounded, e.processes = cfg.Faults, cfg.Unbounded, g.Processes
	g.From, g.To = rounded(calm.state.FirstMessage), rounded(calm.state.LastMessage)
	if *flagFaults != "" {
		return e.given(*flagFaults)
	}
	return e.search(g)
}

// rounded keeps two significant digits of a time, so that a seed gives the same schedule although runs differ a little.
func rounded(seconds float64) time.Duration {
	seconds, _ = strconv.ParseFloat(strconv.FormatFloat(seconds, 'g', 2, 64), 64)
	return time.Duration(seconds * float64(time.Second)).Round(time.Millisecond)
}

// explorer runs one test under many schedules.
type explorer struct {
	t testing.TB
	execution
}

// try runs the test under a schedule. It ends the caller's test if that says nothing about the application.
func (e *explorer) try(seed uint64, s chaos.Schedule) *outcome {
	e.t.Helper()
	if *flagVerbose {
		fmt.Printf("mqsim: %s, seed %d: %s\n", e.t.Name(), seed, cmp.Or(s.String(), "no faults"))
	}
	x := e.execution
	x.seed, x.schedule = seed, s
	o := x.run(e.t, nil)
	if o.err != nil && len(s) > 0 {
		o.err = fmt.Errorf("%w\n\nThis happened under: %s -mqsim.seed=%d", o.err, goTest(e.t), seed)
	}
	o.abortIfUnusable(e.t)
	return o
}

// excuse says why a failed run is not the application's fault, or returns "".
func (e *explorer) excuse(o *outcome) string {
	switch {
	case len(o.report.Broken) > 0:
		return "an invariant of mqsim itself was violated (please report it): " + o.report.Broken[0].Invariant
	case e.cfg.Unbounded:
		return ""
	}
	return o.beyondGuarantees()
}

// given runs the schedule of -mqsim.faults.
func (e *explorer) given(text string) *Failure {
	e.t.Helper()
	s, err := chaos.Parse(text)
	if err != nil {
		e.t.Fatal("mqsim: -mqsim.faults:", err)
	}
	seed := cmp.Or(*flagSeed, 1)
	if o := e.try(seed, s); o.failed {
		return e.failure(&Failure{Seed: seed, Schedules: 1, Faults: s.Lines(), Drawn: len(s)}, o)
	}
	return nil
}

// search tries one seed after the other until enough schedules have passed or one fails.
func (e *explorer) search(g *chaos.Generator) *Failure {
	e.t.Helper()
	seed, want := uint64(1), cmp.Or(max(*flagSchedules, 0), e.cfg.Schedules)
	switch {
	case *flagSeed != 0:
		seed, want = *flagSeed, 1
	case want == 0 && testing.Testing() && flag.Parsed() && testing.Short():
		want = 20
	case want == 0:
		want = 100
	}
	passed, excused, faults, simulated := 0, 0, 0, 0.0
	for ; passed < want; seed++ {
		s, err := g.Draw(seed)
		if err != nil {
			e.t.Fatal("mqsim:", err)
		}
		o := e.try(seed, s)
		if !o.failed {
			passed, faults, simulated = passed+1, faults+len(o.report.Faults), simulated+o.state.Now
			continue
		}
		why := e.excuse(o)
		if why == "" {
			return e.shrink(&Failure{Seed: seed, Schedules: passed + 1, Drawn: len(s)}, s, o)
		}
		e.t.Logf("mqsim: the schedule of seed %d does not count, as no application could pass it: %s", seed, why)
		if excused++; *flagSeed != 0 || excused > max(want, 10) {
			e.t.Fatal("mqsim: the cluster does not survive its schedules; change Config.Set or Config.Faults, or set Config.Unbounded")
		}
	}
	if faults == 0 && want > 1 {
		e.t.Fatal("mqsim: nothing was tested: the test always returned before the first fault")
	}
	e.t.Logf("mqsim: %d schedules passed, with %d faults in %s of simulated time", passed, faults, time.Duration(simulated)*time.Second)
	return nil
}

// repeats is how often a shrunk schedule is run again.
const repeats = 10

// shrink makes a failing schedule small and measures how reliably it fails.
func (e *explorer) shrink(f *Failure, s chaos.Schedule, last *outcome) *Failure {
	e.t.Helper()
	fails := func(s chaos.Schedule) bool {
		o := e.try(f.Seed, s)
		if !o.failed || e.excuse(o) != "" {
			return false
		}
		last = o
		return true
	}
	s = chaos.Shrink(s, func(s chaos.Schedule) bool {
		if fails(s) {
			return true
		}
		return fails(s) // goroutine scheduling varies, so a schedule gets a second try
	})
	for f.Faults = s.Lines(); f.Repeats < repeats; f.Repeats++ {
		if fails(s) {
			f.Failed++
		}
	}
	return e.failure(f, last)
}

func (e *explorer) failure(f *Failure, o *outcome) *Failure {
	f.Log, f.Report, f.Recording, f.command = o.log.String(), o.report, o.recording, goTest(e.t)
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
	fmt.Fprintf(&b, "mqsim: the schedule of seed %d fails", f.Seed)
	if len(f.Faults) < f.Drawn {
		fmt.Fprintf(&b, "; shrunk from %d faults to %d", f.Drawn, len(f.Faults))
	}
	if f.Repeats > 0 {
		fmt.Fprintf(&b, "; it failed again in %d of %d runs", f.Failed, f.Repeats)
	}
	fmt.Fprintf(&b, ":\n%slog of the test:\n%s", indented(strings.Join(f.Faults, "\n")), indented(f.Log))
	b.WriteString(timeline(f.Report))
	fmt.Fprintf(&b, "to run these faults again (without -mqsim.faults: the whole schedule):\n    %s -mqsim.seed=%d -mqsim.faults=%s\n",
		f.command, f.Seed, shell.Word(strings.Join(f.Faults, "; ")))
	return b.String()
}

// goTest returns the command that runs only the test t, with the build tags of this binary.
func goTest(t testing.TB) string {
	command := "go test"
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == "-tags" {
				command += " -tags " + shell.Word(s.Value)
			}
		}
		if pkg, ok := strings.CutSuffix(info.Path, ".test"); ok {
			command += " " + shell.Word(pkg)
		}
	}
	parts := strings.Split(t.Name(), "/")
	for i, part := range parts {
		parts[i] = "^" + regexp.QuoteMeta(part) + "$"
	}
	return command + " -run " + shell.Word(strings.Join(parts, "/"))
}
