package gate

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func file(edit func(*result.Result)) *result.File {
	r := &result.Result{Scenario: "crash", System: "kafka", Seed: 42, Verdict: result.Pass, Digest: "0123456789", TraceHash: "a",
		Metrics: result.Metrics{"lost": 0, "duplicates": result.Int(2), "write_outage": result.Int(10), "throughput": result.Int(500),
			"busy_cpu": result.Int(5), "redelivered": result.Int(5), "network_bytes": result.Int(8_000_000_000_000)}}
	if edit != nil {
		r.TraceHash = "b"
		edit(r)
	}
	return &result.File{Schema: result.Schema, Version: "1", Results: []*result.Result{r}}
}

func set(name string, v result.Number) func(*result.Result) {
	return func(r *result.Result) { r.Metrics[name] = v }
}

func TestRules(t *testing.T) {
	five := Budgets(result.Int(5), nil)
	for _, c := range []struct {
		name string
		edit func(*result.Result)
		want string
		rows int
	}{
		{"equal", nil, "ok", 0},
		{"another hash, equal values", func(*result.Result) {}, "ok", 0},
		{"one more lost", set("lost", result.Int(1)), "regression", 1},
		{"one more duplicate", set("duplicates", result.Int(3)), "ok", 1},
		{"many more duplicates", set("duplicates", result.Int(13)), "regression", 1},
		{"one duplicate less", set("duplicates", result.Int(1)), "ok", 0},
		{"another seed", func(r *result.Result) { r.Seed++ }, "ok", 0},
		{"outage +5 %", set("write_outage", result.Int(10)+result.Int(1)/2), "ok", 1},
		{"outage just above", set("write_outage", result.Int(10)+result.Int(1)/2+1), "regression", 1},
		{"outage without end", set("write_outage", result.Never), "regression", 1},
		{"throughput -5 %", set("throughput", result.Int(475)), "ok", 1},
		{"throughput -6 %", set("throughput", result.Int(470)), "regression", 1},
		{"throughput +50 %", set("throughput", result.Int(750)), "ok", 1},
		{"a large number +5 %", set("network_bytes", result.Int(8_400_000_000_000)), "ok", 1},
		{"a large number +6 %", set("network_bytes", result.Int(8_480_000_000_000)), "regression", 1},
		{"no budget, no rule", set("busy_cpu", result.Int(50)), "ok", 0},
		{"verdict", func(r *result.Result) { r.Verdict = result.Fail }, "regression", 0},
		{"digest", func(r *result.Result) { r.Digest = "x" }, "incomparable", 0},
		{"another system", func(r *result.Result) { r.System = "rabbitmq" }, "regression", 0},
	} {
		got := Compare(file(nil), file(c.edit), five, false)
		require.Equal(t, c.want, got.Verdict, c.name)
		require.Len(t, got.Rows, c.rows, c.name)
	}
	sameEvents := file(set("lost", result.Int(1)))
	sameEvents.Results[0].TraceHash = "a"
	require.Equal(t, "regression", Compare(file(nil), sameEvents, five, false).Verdict, "equal events, judged otherwise")
	changed := file(set("lost", result.Int(1)))
	changed.Results[0].Digest = "x"
	require.Equal(t, "regression", Compare(file(nil), changed, five, true).Verdict, "another scenario, wanted all the same")
	own, err := ParseBudget("duplicates=1")
	require.NoError(t, err)
	require.Equal(t, "ok", Compare(file(nil), file(set("duplicates", result.Int(3))), Budgets(result.Int(5), []Budget{own}), false).Verdict)
	own, err = ParseBudget("redelivered=100%")
	require.NoError(t, err)
	require.Equal(t, "regression", Compare(file(nil), file(set("redelivered", result.Int(50))), Budgets(result.Int(5), []Budget{own}), false).Verdict)
}

// A scenario that changed is compared like any other, and its keys are named.
func TestChangedScenario(t *testing.T) {
	scenario := func(set, instead, keys map[string]string) *result.File {
		f := file(func(r *result.Result) {
			r.Digest = set["producer.acks"] + keys["workload.producerRate"]
			r.Metrics["lost"] = result.Int(int64(len(instead["producer.acks"])))
			r.Config = result.Config{Set: set, Instead: instead}
		})
		f.Scenarios = []result.Scenario{{Name: "crash", Keys: keys}}
		return f
	}
	base := scenario(map[string]string{"version": "3.9", "producer.acks": "all", "topic.min.insync.replicas": "2"}, map[string]string{"topic.min.insync.replicas": "1"},
		map[string]string{"workload.producerRate": "500", "faults.f.action": "kill", "faults.f.at": "5s"})
	now := scenario(map[string]string{"version": "3.9", "producer.acks": "1"}, map[string]string{"producer.acks": "all"},
		map[string]string{"workload.producerRate": "50000", "network.latency": "5ms"})
	c := Compare(base, now, Budgets(0, nil), false)
	require.Equal(t, "incomparable", c.Verdict)
	require.Len(t, c.Rows, 1, "what the change did")
	require.Contains(t, c.Differences, Difference{Scenario: "crash", Key: "kafka.producer.acks", Base: "all", New: "1"})
	require.Equal(t, []string{"crash changed: faults.f was removed, network.latency (not set) -> 5ms, workload.producerRate 500 -> 50000, " +
		"kafka.producer.acks all -> 1, kafka.topic.min.insync.replicas 2 -> 1"}, c.ChangedKeys("en"))
	meant := Compare(base, now, Budgets(0, nil), true)
	require.Equal(t, "regression", meant.Verdict)
	require.Equal(t, meant.Rows, c.Rows)

	old := scenario(map[string]string{}, nil, nil)
	require.Equal(t, []string{"crash changed: the configuration of kafka differs, but one of the files is in an older format that does not record the details"}, Compare(old, now, nil, false).ChangedKeys("en"))
}

// Whoever reads a difference learns that it may be the doing of another build.
func TestEngines(t *testing.T) {
	table := func(base, now string, edit func(*result.Result)) string {
		a, b := file(nil), file(edit)
		a.Engine, b.Engine = base, now
		var out bytes.Buffer
		require.NoError(t, Compare(a, b, Budgets(0, nil), false).Write(&out, "table", "en", false))
		return out.String()
	}
	require.NotContains(t, table("", "", nil), "build")
	require.NotContains(t, table("aa", "aa", set("lost", result.Int(1))), "build")
	require.Contains(t, table("aa", "bb", set("lost", result.Int(1))), "the two files come from different builds of mqsim (engine aa and bb), which may explain a difference")
	require.Contains(t, table("", "bb", nil), "(engine not recorded and bb), but all runs have identical events")
}

func TestBudgetErrors(t *testing.T) {
	for _, text := range []string{"lost", "nonsense=5%", "lost=-1", "lost=x", "lost=", "attempted=5%"} {
		_, err := ParseBudget(text)
		require.Error(t, err, text)
	}
}

func TestRender(t *testing.T) {
	c := Compare(file(nil), file(func(r *result.Result) {
		r.Metrics["lost"], r.Metrics["write_outage"], r.Metrics["throughput"] = result.Int(3), result.Int(8), result.Int(490)
		r.Verdict = result.Fail
		r.Expectations = []result.Expectation{{Check: "lost == 0", Actual: "3"}}
	}), Budgets(result.Int(5), nil), false)
	var b bytes.Buffer
	require.NoError(t, c.Write(&b, "table", "en", true))
	require.Equal(t, "REGRESSION: 1 figure is worse, 1 worse verdict\n"+
		"  ✗ worse: crash kafka seed 42: pass became fail: lost == 0 was 3\n"+
		"  ✗ crash kafka: lost messages 0 -> 3, budget 0\n"+
		"  · crash kafka: throughput 500/s -> 490/s, -2 %, budget 5%\n"+
		"  ✓ crash kafka: longest write outage 10 s -> 8 s, -20 %\n"+
		"  · if that is intended, add this line to mqsim-accepted.txt (--accept): crash kafka.failure=figures\n"+
		"  · the noise could not be estimated for crash kafka, because a file has only one seed, so a difference may be chance; "+
		"write both files with: mqsim run ... --other-seeds 9 -f baseline\n"+
		"  · 1 run compared, 0 with an identical trace\n", b.String())
	b.Reset()
	require.NoError(t, c.Write(&b, "markdown", "en", false))
	require.Regexp(t, `\| ❌ \| crash +\| kafka +\| lost messages +\| +0 \| +3 \| +- \| +0 \|`, b.String())
	require.NotContains(t, b.String(), "throughput")
	c.Rows[0].System = "a|b<i>"
	b.Reset()
	require.NoError(t, c.Write(&b, "markdown", "en", false))
	require.Contains(t, b.String(), `a\|b&lt;i&gt;`, "a name does not end its cell")
	b.Reset()
	require.NoError(t, c.Write(&b, "json", "en", false))
	require.Contains(t, b.String(), `"verdict": "regression"`)
}
