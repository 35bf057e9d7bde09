package runner

import (
	"io"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Options say what to run and what to keep of it. The zero value of every field but Scenarios is a
// sensible default.
type Options struct {
	Scenarios []*scenarios.Scenario
	// Systems are the systems to run, by their names in the scenarios; empty: all. A scenario that
	// has none of them is left out.
	Systems []string
	// Seeds replace the scenarios' own seed; each is a run of its own.
	Seeds []uint64
	// OtherSeeds is with how many of the following seeds each run is repeated, or AffordableSeeds. The repetitions are no
	// results of their own: they fill Result.Spread, and mitigations are judged on them.
	OtherSeeds int
	// ShowWorst has reports show the worst of a run and its other seeds. That seed runs once more, for its causes.
	ShowWorst bool
	// Set are the --set arguments as typed; the scenarios were loaded with them.
	Set []string
	// Vary is the variation of which the scenarios are the variants; see scenarios.Scenario.Vary. It excludes Advice,
	// DataDir, Trace and History.
	Vary *result.Variation
	// Jobs is how many runs go on at the same time, as far as LimitMemory allows; 0: as many as the machine has cores.
	// The result does not depend on it.
	Jobs int
	// DataDir keeps the simulated disks in a directory of real files; empty: in memory.
	DataDir string
	// KeepFiles is a pattern, as for path.Match, of the files that Result.Files gets: "broker-1/disk0/kafka-logs/t0-0/*.log".
	KeepFiles string
	// Trace and History get the trace of events and one JSON line per operation; nil: not kept.
	Trace, History io.Writer
	// EDN writes History as Jepsen's history.edn instead: one map per operation, with keywords, and integers for partitions.
	EDN bool
	// Check runs everything twice and compares the digests.
	Check bool
	// Random says that the schedules were drawn, not written: a fault on what is already in that state
	// makes no run INVALID.
	Random bool
	// ShuffleTies draws the order of events of one instant from the seed.
	ShuffleTies bool
	// Mutate names deliberate defects of the engines. Only tests and the table of mutations use it: a
	// suite that does not notice them proves nothing.
	Mutate []string
	// Plain leaves out what outages were spent on: finding that out takes memory, and sometimes a second run.
	Plain bool
	// Brief makes runs cheaper for callers that need only the ledger and the main reasons: blockers are sampled every
	// two seconds, and results have no timeline.
	Brief bool
	// Picture keeps what is needed to draw and to play a run: see result.Picture.
	Picture bool
	// Follow, with Picture, is asked which messages of a finished run to follow request by request. That takes another
	// repetition of the run, and fills result.Picture.Sequences. Calls may come from several goroutines.
	Follow func(*result.Result) []result.Selection
	// Ablate checks the causes with reruns, each without one fault, setting or known defect.
	Ablate bool
	// VetoOnly limits Ablate to the reruns that can refute a cause, or show that it takes several faults. The causes are the same,
	// but no setting or defect is among the Needs of a result.
	VetoOnly bool
	// Advice says which changes are rerun for the problems of a run.
	Advice Advice
	// AdviseOn, if set, chooses the results that get advice, such as those whose advice is going to be printed.
	AdviseOn func(*result.File) []*result.Result
	// Progress is told after each run how many are done. Calls may come from several goroutines.
	Progress func(done, total int, name string)
	// SeedProgress is told the same of the repetitions with other seeds, and also when they begin.
	SeedProgress func(done, total int, name string)
	// BeforeAdvice is given the results as soon as they are complete except for their advice, and AdviceProgress is
	// told, like Progress, which run is advised on next. Neither is called with NoAdvice.
	BeforeAdvice   func(*result.File)
	AdviceProgress func(done, total int, name string)
	// Meter, if set, measures the progress within the runs, and the time that is left.
	Meter *Meter

	unexplained bool // see manner
	verdictOnly bool // see Judge
}

// Runs is how many runs the options ask for.
func (o *Options) Runs() int { return len(plan(*o)) }

// InputError is an error of the command line or of a scenario that shows only when runs are
// prepared: a --data-dir with other files in it, a system that a scenario does not have.
type InputError struct{ Err error }

func (e *InputError) Error() string { return e.Err.Error() }

// Text is the error in both languages.
func (e *InputError) Text() result.Text { return i18n.ErrorText(e.Err) }

func (e *InputError) Unwrap() error { return e.Err }
