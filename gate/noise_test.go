package gate

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// seeds returns a result whose metric has the values on consecutive seeds. Infinity stands for never.
func seeds(first uint64, metric string, values ...float64) *result.File {
	var runs []result.SeedRun
	for i, v := range values {
		n := result.Never
		if !math.IsInf(v, 1) {
			n = result.Number(v * 1e6)
		}
		runs = append(runs, result.SeedRun{Seed: first + uint64(i), Verdict: result.Pass, Metrics: result.Metrics{metric: n}})
	}
	return &result.File{Schema: result.Schema, Results: []*result.Result{{
		Scenario: "crash", System: "kafka", Seed: first, Verdict: result.Pass, Window: [2]result.Number{0, 1},
		Metrics: runs[0].Metrics, Spread: &result.SeedSpread{Runs: runs[1:]},
	}}}
}

// stored returns what a baseline file keeps of f.
func stored(t *testing.T, f *result.File) *result.File {
	data, err := f.Baseline().Bytes()
	require.NoError(t, err)
	f, err = result.Read("baseline.json", data)
	require.NoError(t, err)
	return f
}

func compared(base, now *result.File, own ...Budget) *Comparison {
	return Compare(base, now, Budgets(result.Int(5), own), true)
}

func text(t *testing.T, c *Comparison) string {
	var b strings.Builder
	require.NoError(t, c.Write(&b, "table", "en", false))
	return b.String()
}

func classOf(c *Comparison, metric string) Class {
	if i := slices.IndexFunc(c.Rows, func(r Row) bool { return r.Metric == metric }); i >= 0 {
		return c.Rows[i].Class
	}
	return ""
}

func doubts(c *Comparison) (reasons []Doubt) {
	for _, n := range c.NotJudged {
		reasons = append(reasons, n.Reason)
	}
	return reasons
}

func TestNoise(t *testing.T) {
	type values = []float64
	wide, none, never := values{12, 29, 18, 25, 21, 27, 14, 23, 28, 20}, make(values, 10), math.Inf(1)
	later := values{15, 32, 21, 28, 25, 30, 17, 26, 30, 23}
	for _, c := range []struct {
		name, metric string
		was, is      values
		seed         uint64 // the first of is; that of was is 1
		class        Class
		doubtful     bool
	}{
		{"3 s more on each seed", "write_downtime", wide, later, 1, Regression, false},
		{"the same values on other seeds", "write_downtime", wide, later, 50, Within, false},
		{"3 s less on each seed", "write_downtime", later, wide, 1, Improvement, false},
		{"one far outlier", "write_downtime", wide, append(slices.Clone(wide[:9]), 90), 1, Within, true},
		{"below the floor", "read_downtime", none, values{.9, .9, .9, .9, .9, .9, .9, .9, .9, .9}, 1, Within, false},
		{"a loss on one seed", "lost", none, append(slices.Clone(none[:9]), 1), 50, Regression, false},
		{"a loss that the baseline's only seed lacks", "lost", values{0}, values{0, 0, 3}, 1, Regression, false},
		{"a loss on other seeds than before", "lost", values{0, 90, 0, 0, 40}, values{70, 0, 0, 80, 0}, 1, Within, false},
		{"duplicates on most seeds", "duplicates", none, values{0, 0, 0, 1, 2, 3, 5, 9, 80, 900}, 1, Regression, false},
		{"duplicates on a few seeds", "duplicates", none, values{0, 0, 0, 0, 0, 0, 0, 0, 80, 900}, 1, Within, true},
		{"no acknowledgement at all", "p99", values{1, 2, 1}, values{never, never, never}, 1, Regression, false},
		{"one seed against its own", "write_downtime", values{10}, values{12, 8, 8}, 1, Regression, false},
	} {
		for _, form := range []func(*result.File) *result.File{func(f *result.File) *result.File { return f }, func(f *result.File) *result.File {
			return stored(t, stored(t, f))
		}} {
			got := compared(form(seeds(1, c.metric, c.was...)), form(seeds(c.seed, c.metric, c.is...)))
			require.Equal(t, c.class, classOf(got, c.metric), c.name)
			require.Equal(t, c.doubtful, slices.Contains(doubts(got), Unsteady), c.name)
			require.Equal(t, len(c.was) == 1, strings.Contains(text(t, got), "the noise could not be estimated"), c.name)
		}
	}
}

func TestExactIgnoresOtherSeeds(t *testing.T) {
	require.Equal(t, "ok", CompareExact(seeds(1, "lost", 0), seeds(1, "lost", 0, 0, 7), false).Verdict)
}

func TestExplicitBudgets(t *testing.T) {
	budget := func(text string) Budget {
		b, err := ParseBudget(text)
		require.NoError(t, err)
		return b
	}
	fast, slow := seeds(1, "p99", .001, .001), seeds(1, "p99", .0012, .0012)
	require.Equal(t, "ok", compared(fast, slow).Verdict)
	require.Equal(t, "regression", compared(fast, slow, budget("p99=10%")).Verdict, "it has no floor")
	require.Equal(t, "ok", compared(seeds(1, "lost", 0, 0), seeds(1, "lost", 0, 5), budget("lost=5")).Verdict)
	noisy := compared(seeds(1, "p99", 1, 5, 9), seeds(1, "p99", 9, 2, 7), budget("p99=10%"))
	require.Equal(t, []Doubt{Unsteady}, doubts(noisy), "over the budget, but within the noise")
}

func TestFiguresThatFollowTheLoad(t *testing.T) {
	load := func(offered result.Number, acked, bytes int64, p99 result.Number) *result.File {
		return file(func(r *result.Result) {
			n := result.Int(acked)
			r.Metrics = result.Metrics{"offered_rate": offered, "throughput": n, "acked": n, "network_bytes": result.Int(bytes), "p99": p99}
		})
	}
	base := load(result.Never, 1000, 4e6, second)
	require.Equal(t, "ok", compared(base, load(result.Never, 1100, 44e5, second)).Verdict, "more messages take more bytes")
	require.Equal(t, "regression", compared(base, load(result.Never, 1100, 44e5, second), Budget{Metric: "network_bytes", Percent: result.Int(5)}).Verdict)
	require.Contains(t, text(t, compared(base, load(result.Never, 1000, 5e6, second))), "✗ crash kafka: network traffic per message 4 kB -> 5 kB, +25 %")
	require.Equal(t, []Doubt{Unsteady}, doubts(compared(base, load(result.Never, 1000, 4e6, 3*second/2))), "at the rate max")

	base = load(result.Int(1000), 1000, 4e6, second)
	require.Equal(t, "ok", compared(base, load(result.Int(500), 500, 3e6, second)).Verdict, "less load")
	require.Equal(t, Regression, classOf(compared(base, load(result.Int(1000), 500, 2e6, second)), "throughput"))
	require.Equal(t, Regression, classOf(compared(base, load(result.Int(1000), 1000, 4e6, 3*second/2)), "p99"))
}

func TestKnownNoise(t *testing.T) {
	capacity := func(rate float64) *result.File {
		f := seeds(1, sustainable, rate)
		f.Results[0].Noise = result.Metrics{sustainable: result.Int(12)}
		return f
	}
	got := compared(capacity(41900), capacity(38400))
	require.Equal(t, "ok", got.Verdict)
	require.Equal(t, []Doubt{Unsteady}, doubts(got))
	require.NotContains(t, text(t, got), "could not be estimated")
	require.Equal(t, "regression", compared(capacity(41900), capacity(36000)).Verdict)
}

func TestVerdictsOverSeeds(t *testing.T) {
	failing := func(which ...int) *result.File {
		f := seeds(1, "lost", make([]float64, 10)...)
		for _, i := range which {
			if i == 0 {
				f.Results[0].Verdict = result.Fail
			} else {
				f.Results[0].Spread.Runs[i-1].Verdict = result.Fail
			}
		}
		return stored(t, f)
	}
	require.Equal(t, "regression", compared(failing(), failing(0)).Verdict)
	require.Equal(t, "ok", compared(failing(3, 5), failing(0, 2, 7)).Verdict, "it failed on some seeds before")
	require.Equal(t, "regression", compared(failing(3), failing(1, 2, 3, 4, 5, 6, 7, 8, 9)).Verdict)
	rare := compared(failing(), failing(4))
	require.Equal(t, "ok", rare.Verdict)
	require.Contains(t, text(t, rare), "not judged: crash kafka: pass became fail on 1 of 10 seeds")
}

func TestChangesThatAreNotExercised(t *testing.T) {
	side := func(trace string, edit func(*result.Result), keys ...string) *result.File {
		f := file(edit)
		f.Scenarios = []result.Scenario{{Name: "crash", Keys: map[string]string{"duration": "9s"}}}
		for _, pair := range keys {
			key, value, _ := strings.Cut(pair, "=")
			f.Scenarios[0].Keys[key] = value
		}
		r := f.Results[0]
		r.TraceHash, r.Digest, r.Config.Set = trace, strings.Join(keys, ""), map[string]string{"version": "4"}
		return f
	}
	base := side("a", set("write_downtime", result.Int(9)), "zones=[a, b]", "kafka.brokers=3", "faults.f.at=5s")
	same, shorter := set("write_downtime", result.Int(9)), set("write_downtime", result.Int(2))
	faster := func(r *result.Result) { same(r); r.Metrics["throughput"] *= 2 }
	for want, now := range map[string]*result.File{
		"kafka.brokers 3 -> 2: the runs are identical":      side("a", same, "zones=[a, b]", "kafka.brokers=2", "faults.f.at=5s"),
		"zones [a, b] -> [a, a]: no figure clearly moved":   side("b", same, "zones=[a, a]", "kafka.brokers=3", "faults.f.at=5s"),
		"kafka.brokers 3 -> 1: neither downtime nor loss":   side("b", faster, "zones=[a, b]", "kafka.brokers=1", "faults.f.at=5s"),
		"faults.f.at 5s -> 8s: the faults are not the same": side("b", shorter, "zones=[a, b]", "kafka.brokers=3", "faults.f.at=8s"),
		"3 -> 5, zones [a, b] -> [a]: changed together":     side("b", shorter, "zones=[a]", "kafka.brokers=5", "faults.f.at=5s"),
		"OK: no regression found\n":                         side("b", same, "zones=[x, y]", "kafka.brokers=3", "faults.g.at=5s"),
		"OK: no regression found, 1 figure is better\n":     side("b", shorter, "zones=[a, b]", "kafka.brokers=5", "faults.f.at=5s"),
		"REGRESSION: 1 figure is worse\n":                   side("b", set("write_downtime", result.Int(20)), "zones=[a, b]", "kafka.brokers=2", "faults.f.at=5s"),
	} {
		require.Contains(t, text(t, compared(base, now)), want)
	}
}
