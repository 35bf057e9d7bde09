package report

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/result"
)

// RealRun is the trace hash of a run on real brokers, which has no trace.
const RealRun = "real"

// usualOtherSeeds is how many a run gets unless it is heavy.
const usualOtherSeeds = 9

// command is the line that gives this section again; with a failure, the smallest that shows it.
func (t *table) command() string {
	if t.f.Session != "" {
		return t.replay()
	}
	args := t.s.run()
	seeds, systems := t.s.seeds, t.systemNames()
	if len(seeds) == 1 && slices.ContainsFunc(t.s.systems, (*system).showsWorstSeed) { // --seed would show that one instead
		seeds = nil
	}
	if failed := t.s.failed(); failed != nil && t.f.Vary == nil {
		seeds, systems = []uint64{failed.Seed}, t.s.needed(failed)
	}
	if t.s.systems[0].runs[0].TraceHash == RealRun {
		args[1] = "verify"
	} else if len(seeds) > 0 {
		args = append(args, seedArguments(seeds)...)
	}
	if n := t.s.repetitions(); len(seeds) == 0 && n.min == n.max && n.max != result.Int(usualOtherSeeds) {
		args = append(args, "--other-seeds", n.max.Fixed(0))
	}
	if len(systems) < len(t.systemNames()) || len(t.f.Systems) > 0 {
		args = append(args, "--systems", shell.Word(strings.Join(systems, ",")))
	}
	args = appendFlag(args, "--set", t.f.Set)
	if t.f.Vary != nil {
		args = append(args, "--vary", shell.Word(t.f.Vary.String()))
	}
	return strings.Join(args, " ")
}

// commandWith shows what a change of settings changes in one system.
func (t *table) commandWith(system string, seed uint64, change []string) string {
	args := append(t.s.run(), "--seed", strconv.FormatUint(seed, 10), "--systems", shell.Word(system))
	args = appendFlag(args, "--set", t.f.Set)
	args = appendFlag(args, "--what-if", change)
	return strings.Join(args, " ")
}

// run returns the words of the command that runs the scenario.
func (s *section) run() []string {
	args := []string{"mqsim", "run", shell.File(s.arg())}
	if s.Case != nil {
		args = append(args, "--case", shell.Word(s.Case.Name))
	}
	return args
}

// arg is the scenario as run takes it; for a case, its parent.
func (s *section) arg() string {
	switch {
	case !s.Library && s.File != "":
		return s.File
	case s.Case != nil:
		return s.Case.Of
	}
	return s.Name
}

func (t *table) systemNames() (names []string) {
	for _, y := range t.s.systems {
		name, _ := result.SplitVariant(y.name)
		names = append(names, name)
	}
	return slices.Compact(names)
}

// failed is the first run that did not pass, and the shown one if that did not; nil if all did.
func (s *section) failed() *result.Result {
	for _, y := range s.systems {
		for _, r := range slices.Concat([]*result.Result{cmp.Or(shownRun(y), y.runs[0])}, y.runs, y.otherSeeds()) {
			if r.Verdict != result.Pass {
				return r
			}
		}
	}
	return nil
}

// needed are the systems without which a run would be judged otherwise: expectations may look at other systems.
func (s *section) needed(r *result.Result) []string {
	names := []string{r.System}
	for i := 0; i < len(names); i++ {
		for _, y := range s.systems {
			if !slices.Contains(names, y.name) && s.looksAt(names[i], y.name) {
				names = append(names, y.name)
			}
		}
	}
	return names
}

// looksAt says whether an expectation of a system names another one (lost < kafka.lost).
func (s *section) looksAt(system, other string) bool {
	for _, y := range s.systems {
		for _, r := range slices.Concat(y.runs, y.otherSeeds()) {
			if y.name == system && slices.ContainsFunc(r.Expectations, func(e result.Expectation) bool { return strings.Contains(e.Check, other+".") }) {
				return true
			}
		}
	}
	return false
}

// replay is what plays a session with real clients again.
func (t *table) replay() string {
	switch {
	case t.f.Session == "-" && t.o.Fixture:
		return t.say("pass \"--record=FILE\" to the test's cluster, then run mqsim replay FILE")
	case t.f.Session == "-":
		return "mqsim serve ... --record FILE; mqsim replay FILE"
	}
	args := []string{"mqsim", "replay", shell.File(t.f.Session)}
	args = appendFlag(args, "--set", t.f.Set)
	return strings.Join(args, " ")
}

// application says how the application of a session fared with all its clusters, "" for a run.
func (t *table) application() string {
	if t.f.Session == "" {
		return ""
	}
	var runs []*result.Result
	for _, y := range t.s.systems {
		runs = append(runs, y.runs[0])
	}
	total := func(metric string) (n result.Number) {
		for _, r := range runs {
			n += r.Metrics[metric]
		}
		return n
	}
	sum := func(metric string) string {
		return t.markBound(runs, metric) + plainNumber(total(metric), 0)
	}
	return t.in(i18n.Pluralf(int64(total("acked")/result.Int(1)),
		"From the application's point of view: %s message acknowledged, %s lost; %s delivered, %s of them twice and %s out of order.",
		"From the application's point of view: %s messages acknowledged, %s of them lost; %s delivered, %s of them twice and %s out of order.",
		sum("acked"), sum("lost"), sum("delivered"), sum("duplicates"), sum("reordered")))
}

// seedArguments returns the flag and the value that select some sorted seeds. --seeds would read a single one as a count.
func seedArguments(seeds []uint64) []string {
	if len(seeds) == 1 {
		return []string{"--seed", strconv.FormatUint(seeds[0], 10)}
	}
	return []string{"--seeds", seedList(seeds)}
}

// appendFlag appends a flag once for each of its values.
func appendFlag(args []string, flag string, values []string) []string {
	for _, value := range values {
		args = append(args, flag, shell.Word(value))
	}
	return args
}
