package runner

import (
	"bytes"
	"flag"
	"hash/crc32"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/exempt"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file simulates each scenario of the library once, for all tests that read its results.

var (
	seeds       = flag.Int("seeds", 0, "TestLibrary takes `N` consecutive seeds, and not each scenario's own")
	firstSeed   = flag.Uint64("first", 1, "the first `SEED` of -seeds")
	libraryPart = flag.Int("part", -1, "TestLibrary takes the tenth of the library that the last digit of `N` selects")
)

// selectLibrary returns the scenarios that the flags ask for. A part goes by name, so that a new scenario moves no other.
func selectLibrary() []scenarios.Entry {
	if *libraryPart < 0 {
		return testflag.Sample(scenarios.LibraryCases(), 50)
	}

	const parts = 10
	return slices.DeleteFunc(scenarios.LibraryCases(), func(e scenarios.Entry) bool {
		return int(crc32.ChecksumIEEE([]byte(e.Name))%parts) != *libraryPart%parts
	})
}

// libraryRuns has the results of library scenarios with their own seeds, by name.
var libraryRuns sync.Map

// libraryRun returns the results of a library scenario. The caller must not change them.
func libraryRun(t *testing.T, name string) *result.File {
	t.Helper()
	f, known := libraryRuns.Load(name)
	if !known {
		sc := load(t, name)
		sc.ImplyChecks() // as `mqsim run` does
		f = run(t, Options{Scenarios: []*scenarios.Scenario{sc}})
		libraryRuns.Store(name, f)
	}
	return f.(*result.File)
}

// The library's expectations hold, and its reports are readable.
func TestLibrary(t *testing.T) {
	for _, e := range selectLibrary() {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			f := libraryRun(t, e.Name)
			checkDefaultReport(t, f)
			checkEvents(t, e.Name, f)
			if *seeds > 0 {
				f = runSeedsFrom(t, load(t, e.Name), *firstSeed, *seeds)
			}
			const perSystem = 50_000 // its charts and its timeline
			require.Less(t, len(rendered(t, "html", f, "en")), perSystem*max(8, len(load(t, e.Name).Systems)), "the page of a scenario can be mailed")
			requireFitsTerminal(t, rendered(t, "table", f, "en"))
			for _, r := range f.Results {
				checkStory(t, r)
				checkDefects(t, e.Name, r)
				for _, why := range r.Invalid {
					t.Errorf("%s seed %d INVALID: %s", r.System, r.Seed, why)
				}
				for _, b := range r.Broken {
					t.Errorf("%s seed %d: invariant %s: %s", r.System, r.Seed, b.Invariant, b.Detail)
				}
				for _, x := range r.Expectations {
					assert.True(t, x.Pass, "%s seed %d: %s, was %s (line %d)", r.System, r.Seed, x.Check, x.Actual, x.Line)
				}
			}
		})
	}
}

// maxEvents bounds the events of one seed of a scenario, in all its systems. A report repeats them some twenty times, for the
// other seeds and the fixes, so a scenario should send no more messages than its lesson needs.
const maxEvents = 600_000

// heavyScenarios need more.
var heavyScenarios = exempt.Table{
	"production-crash":     exempt.Within(maxEvents, 5_000_000, "its subject is a production rate"),
	"capacity":             exempt.Within(maxEvents, 2*maxEvents, "it finds the highest rate"),
	"comparison.top":       exempt.Within(maxEvents, 8_000_000, "it finds the highest rates of ten systems with a request for each message, on one seed"),
	"comparison.rate":      exempt.Within(maxEvents, 3_000_000, "it finds them in large batches"),
	"comparison.unbatched": exempt.Within(maxEvents, 8_000_000, "it finds them with a request for each message, on one seed"),
	"comparison.dead":      exempt.Within(maxEvents, 2*maxEvents, longTimeouts),
	"comparison.isolated":  exempt.Within(maxEvents, 4*maxEvents, longTimeouts),
	"comparison.rolling":   exempt.Within(maxEvents, 2*maxEvents, longTimeouts),
	"partition-strategies": exempt.Within(maxEvents, 2*maxEvents, recordedLoad),
	"primary-pause":        exempt.Within(maxEvents, 2*maxEvents, recordedLoad),
	"quorum-minority":      exempt.Within(maxEvents, 2*maxEvents, recordedLoad),
	"unsynced-mirror":      exempt.Within(maxEvents, 2*maxEvents, recordedLoad),
}

const (
	recordedLoad = "real brokers were recorded at this load"
	longTimeouts = "ten systems have to outlast their default timeouts, on at most five seeds"
)

func checkEvents(t *testing.T, name string, f *result.File) {
	var events float64
	for _, r := range f.Results {
		events += float64(r.EventsTotal)
	}
	assert.NoError(t, heavyScenarios.Check(exempt.Figure{Name: name, Values: []float64{events}, Passes: events <= maxEvents}))
}

func TestHeavyScenariosAreInTheLibrary(t *testing.T) {
	var names []string
	for _, e := range scenarios.LibraryCases() {
		names = append(names, e.Name)
	}
	require.NoError(t, heavyScenarios.Validate(names))
}

// The library has exactly the traces and metrics of the checked-in baseline, as by mqsim compare --exact. A change that is
// meant to change results renews the baseline, so that it is seen in review.
func TestLibraryMatchesItsBaseline(t *testing.T) {
	testflag.Long(t)
	const path = "testdata/library-baseline.json"
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	baseline, err := result.Read(path, data)
	require.NoError(t, err)
	now := collect(Options{}, nil, nil)
	for _, e := range scenarios.LibraryCases() {
		f := libraryRun(t, e.Name)
		now.Scenarios = append(now.Scenarios, f.Scenarios...)
		now.Results = append(now.Results, f.Results...)
	}
	c := gate.CompareExact(baseline, now, false)
	require.Equal(t, "ok", c.Verdict, "%s\nIf this is meant: make seeds baseline", strings.Join(c.Problems("en"), "\n"))
}

// Other seeds and trials sample only what the ledger needs. Their figures are still those of a whole run.
func TestFiguresDoNotDependOnExplanations(t *testing.T) {
	testflag.Campaign(t)
	for _, e := range scenarios.LibraryCases() {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			f := run(t, Options{Scenarios: []*scenarios.Scenario{load(t, e.Name)}, Plain: true, unexplained: true})
			for i, r := range libraryRun(t, e.Name).Results {
				assert.Equal(t, r.Metrics, f.Results[i].Metrics, r.System)
			}
		})
	}
}

// runSeedsFrom runs a scenario with n consecutive seeds, or with as many as it allows.
func runSeedsFrom(t *testing.T, sc *scenarios.Scenario, first uint64, n int) *result.File {
	if sc.MaxOtherSeeds != 0 {
		n = min(n, 1+max(0, sc.MaxOtherSeeds))
	}
	opt := Options{Scenarios: []*scenarios.Scenario{sc}}
	for s := range n {
		opt.Seeds = append(opt.Seeds, first+uint64(s))
	}
	return run(t, opt)
}

func rendered(t *testing.T, format string, f *result.File, lang string) string {
	t.Helper()
	chosen, err := report.Lookup(format)
	require.NoError(t, err)
	var b bytes.Buffer
	require.NoError(t, chosen.Render(&b, f, report.Options{Lang: lang}))
	return b.String()
}

func requireFitsTerminal(t *testing.T, text string) {
	t.Helper()
	for line := range strings.SplitSeq(text, "\n") {
		if !strings.HasPrefix(line, "Reproduce: ") { // a command is not wrapped, so that it can be pasted
			require.LessOrEqual(t, layout.Columns(line), 80, "wider than a terminal: %s", line)
		}
	}
}

// legend matches a line that would explain a mark of the table.
var legend = regexp.MustCompile(`(?m)^([*+^-]|\(Nx\)|idle:|drops:|erased:) `)

// checkDefaultReport checks that the default report fits 80 columns, has no legend and names each loss. Rerunning changes for the
// whole library takes minutes, so every run gets one of the usual length.
func checkDefaultReport(t *testing.T, original *result.File) {
	fix := []result.Advice{{
		For: "lost", Set: []string{"a=b"}, TradeOff: result.Text{En: strings.Repeat("a high price ", 6)},
		Without: result.WorstSeed{Harms: result.Metrics{"lost": result.Int(1000)}},
	}}
	f := *original
	f.Results = slices.Clone(f.Results)
	for _, advice := range [][]result.Advice{nil, fix} {
		for i, r := range original.Results {
			advised := *r
			advised.Advice = advice
			f.Results[i] = &advised
		}
		for _, lang := range []string{"en", "zh"} {
			text := rendered(t, "table", &f, lang)
			require.NotRegexp(t, legend, text)
			requireFitsTerminal(t, text)
		}
		words := strings.Join(strings.Fields(rendered(t, "table", &f, "en")), " ")
		for _, r := range f.Results {
			if found := impact.Select(r, []*result.Result{r}); len(found) > 0 && found[0].Rank == impact.RankLoss {
				count := i18n.Number(impact.Count(r, found[0].Harm))
				require.Regexp(t, regexp.QuoteMeta(r.System)+`[^:]*: ([^:;]*, )?`+count+` (rejected )?messages? (was|were) `, words)
			}
		}
	}
}
