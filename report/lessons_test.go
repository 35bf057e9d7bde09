package report

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// The run itself has to show the lesson of a library scenario.
func TestLibraryExplainsItsLessons(t *testing.T) {
	for _, row := range []struct{ scenario, system, claims string }{
		{"primary-isolated", "rabbitmq-ignore", `
x-must: [{side: read, kind: degraded, open: true}, {side: write, rule: rabbitmq.silent-mirrors, setting: broker.net_ticktime=10}]
x-must-not: [{blocker: unknown}, {kind: down, count: ..1}]`},
		{"hot-partition", "one-key", `{x-must: [{rule: backlog.hot-partitions, names: [1, 4]}], x-must-not: [{blocker: unknown}]}`},
		{"throttled-reassignment", "kafka", `{x-must: [{side: write, kind: degraded, partition: orders-0, partitions: 1}], x-must-not: [{kind: down}]}`},
		{"log-compaction", "compact", `{x-must: [{event: harm, text: "as configured: log compaction"}], x-must-not: [{harm: lost}]}`},
		{"replica-crash", "rocketmq", `{x-must: [{harm: weak, status: SLAVE_NOT_AVAILABLE, rule: common.server-down}], x-must-not: [{kind: down, length: 4..}]}`},
		{"returned-with-an-empty-disk", "kafka-by-id", `{x-must: [{text: quirk stale-alter-partition forced on}], x-must-not: [{text: forced off}]}`},
		{"poison-message", "rocketmq", `{x-must: [{harm: waiting, status: retrying}], x-must-not: [{harm: skipped}]}`},
		{"unsynced-mirror", "rabbitmq-when-synced", `{x-must: [{names: ha-sync-mode=manual}], x-must-not: [{names: ha-sync-mode=automatic}]}`},
		{"memory-alarm", "rabbitmq", `{x-view: report, x-fix: true, x-must: [{fix: write_downtime, setting: broker.vm_memory_high_watermark=0.6}]}`},
		{"unclean-election", "kafka-unclean", `{x-view: report, x-must: [{harm: lost, rule: [harm.absent-heir, harm.was-down]}]}`},
	} {
		t.Run(row.scenario, func(t *testing.T) {
			c := parseCase(t, row.scenario, []byte(row.claims))
			e, _, ok := scenarios.Find(row.scenario)
			require.True(t, ok)
			sc, problems := e.Load()
			require.Empty(t, problems)

			c.check(t, sc, row.system)
		})
	}
}

func TestBottleneckAgreesWithWhy(t *testing.T) {
	waited := func(rule, because string) *result.Result {
		return &result.Result{Incidents: []result.Incident{{Reasons: []result.Reason{{Rule: rule, Because: because}}}}}
	}
	en := languageOf("en")
	require.Equal(t, "no server saturated", en.bottleneckText(waited("common.busy-links", "")))
	require.Equal(t, "messages in flight", en.bottleneckText(&result.Result{Metrics: result.Metrics{"offered_rate": result.Never}}))
	require.Equal(t, "saturated only at times", en.bottleneckText(waited("common.interface-saturated", "")))
	require.Equal(t, "saturated only at times", en.bottleneckText(waited("kafka.all-followers", "common.disk-saturated")))
}

func TestOnlyTheExplainedSeedGetsReruns(t *testing.T) {
	sc, problems := scenarios.Load("test.yaml", []byte(`
name: test
duration: 30s
workload: {producerRate: 20}
systems: {classic: {model: rabbitmq, version: "3.13"}}
faults: [{at: 5s, duration: 10s, action: kill, selector: primary}]`))
	require.Empty(t, problems)
	opt := runner.Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: []uint64{1, 2}, Advice: runner.SomeAdvice}
	all, err := runner.Run(t.Context(), opt)
	require.NoError(t, err)
	opt.AdviseOn = Explained
	some, err := runner.Run(t.Context(), opt)
	require.NoError(t, err)

	hasReruns := func(r *result.Result) bool { return len(r.Advice) > 0 }
	require.Len(t, sliceutil.Filter(all.Results, hasReruns), 2)
	require.Len(t, sliceutil.Filter(some.Results, hasReruns), 1)
	require.Equal(t, string(render(t, "table", all, Options{})), string(render(t, "table", some, Options{})))
}
