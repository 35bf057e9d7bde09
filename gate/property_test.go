package gate

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// simulate runs testdata/orders.yaml with some words replaced, and returns the baseline that it writes.
func simulate(t *testing.T, systems []string, oldNew ...string) *result.File {
	data, err := os.ReadFile("testdata/orders.yaml")
	require.NoError(t, err)
	sc, problems := scenarios.Load("orders.yaml", []byte(strings.NewReplacer(oldNew...).Replace(string(data))))
	require.NotNil(t, sc, problems)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: systems, OtherSeeds: 9, Plain: true})
	require.NoError(t, err)
	return stored(t, f)
}

func TestNamesAndSeedsPassAndRegressionsFail(t *testing.T) {
	testflag.Long(t)
	for _, c := range []struct {
		system string
		// planted are changes by the metric that they make worse, and unjudged by why they cannot be judged.
		planted  map[string][]string
		unjudged map[Doubt][]string
	}{
		{"kafka", map[string][]string{"write_downtime": {"timeout.ms: 9000", "timeout.ms: 13000"}},
			map[Doubt][]string{NotSimulated: {", compression.type: lz4", "", "requests: 400", "requests: 1"}, AllowsLoss: {"replicas: 2", "replicas: 1"}}},
		{"rocketmq", map[string][]string{"p50": {"250us", "3ms"}}, nil},
		{"rabbitmq", map[string][]string{"write_downtime": {"quorum", "classic"}}, nil},
	} {
		t.Run(c.system, func(t *testing.T) {
			systems := []string{c.system}
			base, random := simulate(t, systems), rand.New(rand.NewPCG(67, 3))
			name := func() string { return fmt.Sprintf("n%x", random.Uint32()) }
			seed := func() string { return fmt.Sprint("seed: ", 100+random.IntN(1e6)) }
			for _, seed := range []string{"seed: 1", seed(), seed()} {
				edits := []string{"seed: 1", seed, "billing", name(), "payments", name(), "east", name(), "west", name(), "north", name()}
				got := compared(base, simulate(t, systems, edits...))
				require.Equal(t, "ok", got.Verdict, "%v\n%s", edits, text(t, got))
				require.Empty(t, got.NotJudged, "names and seeds need no judgement")
			}
			for metric, edits := range c.planted {
				got := compared(base, simulate(t, systems, append(edits, "seed: 1", seed(), "billing", name())...))
				require.Equal(t, Regression, classOf(got, metric), "%v\n%s", edits, text(t, got))
			}
			for reason, edits := range c.unjudged {
				got := compared(base, simulate(t, systems, edits...))
				require.Equal(t, "ok", got.Verdict, text(t, got))
				require.Equal(t, []Doubt{reason}, doubts(got), text(t, got))
				require.Len(t, got.NotJudged[0].Keys, len(edits)/2)
			}
		})
	}
}

// acceptPrinted returns the lines that a comparison prints, as the file of --accept would give them.
func acceptPrinted(t *testing.T, c *Comparison) Accepted {
	var file string
	for line := range strings.Lines(text(t, c)) {
		_, hint, _ := strings.Cut(line, "mqsim-accepted.txt (--accept): ")
		file += hint
	}
	accepted, err := ParseAccepted("mqsim-accepted.txt", file)
	require.NoError(t, err)
	return accepted
}

func TestThePrintedLinesAcceptRandomChanges(t *testing.T) {
	testflag.Long(t)
	shared := [][]string{{"250us", "3ms"}, {"action: kill", "action: power-loss"}, {"rate: 20", "rate: 40"}, {"seed: 1", "seed: 77"},
		{"faults:", "expect: {all: [write_downtime < 1ms]}\nfaults:"}}
	for system, own := range map[string][][]string{
		"kafka":    {{"factor: 3", "factor: 2"}, {"timeout.ms: 9000", "timeout.ms: 13000"}, {"acks: all", "acks: 1"}, {"replicas: 2", "replicas: 1"}},
		"rocketmq": {{"slaves: 2", "slaves: 1"}, {"StateSet: true", "StateSet: false"}, {"mode: controller, ", "", ", broker: {allAckInSyncStateSet: true}", ""}},
		"rabbitmq": {{"quorum", "classic"}, {"nodes: 3", "nodes: 2"}},
	} {
		base, failed := simulate(t, []string{system}), 0
		for seed := range testflag.Size(2, 40) {
			random := rand.New(rand.NewPCG(uint64(seed), 5))
			edits := slices.Concat(own[random.IntN(len(own))], shared[random.IntN(len(shared))], own[random.IntN(len(own))])
			now := simulate(t, []string{system}, edits...)
			enforce := func(accepted Accepted) *Comparison {
				c := compared(base, now)
				c.Enforce(accepted, true)
				return c
			}

			lines := acceptPrinted(t, enforce(nil))
			require.Equal(t, "ok", enforce(lines).Verdict, "%v\n%s", edits, text(t, enforce(lines)))
			for i := range lines {
				require.Equal(t, "regression", enforce(slices.Delete(slices.Clone(lines), i, i+1)).Verdict, "%s is not needed", lines[i])
			}
			failed += min(len(lines), 1)
		}
		require.Positive(t, failed, system)
	}
}

// Figures of the shapes that runs have: bell-shaped, wide, with two modes, and mostly zero.
func TestErrorRates(t *testing.T) {
	budgets := slices.DeleteFunc(Budgets(result.Int(5), nil), func(b Budget) bool { return b.Metric != "write_downtime" })
	var random *rand.Rand
	for name, draw := range map[string]func() float64{
		"bell":      func() float64 { return 9 + 0.7*random.NormFloat64() },
		"wide":      func() float64 { return 30 * random.Float64() },
		"two modes": func() float64 { return float64(5+20*random.IntN(2)) + random.Float64() },
		"rare":      func() float64 { return float64(random.IntN(4)/3) * 20 * random.ExpFloat64() },
	} {
		random = rand.New(rand.NewPCG(1, 2))
		side := func(seed uint64, rise float64) *result.File {
			values := make([]float64, 10)
			for i := range values {
				values[i] = draw() + rise
			}
			return seeds(seed, "write_downtime", values...)
		}
		const trials = 1000
		var alarms, caught, named int
		for range trials {
			if Compare(side(1, 0), side(1, 0), budgets, false).Verdict != "ok" {
				alarms++
			}
			if c := Compare(side(1, 0), side(50, 35), budgets, false); c.Verdict != "ok" {
				caught++
			} else if len(c.NotJudged) > 0 {
				named++
			}
		}
		t.Logf("%s: %d false alarms, %d caught, %d named", name, alarms, caught, named)
		require.LessOrEqual(t, alarms, trials/100, name)
		require.GreaterOrEqual(t, caught, trials*8/10, name)
		require.GreaterOrEqual(t, caught+named, trials*98/100, name)
	}
}
