package runner

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// crashing returns a scenario in which the primary of a system is killed.
func crashing(t *testing.T, rate int, system string) *scenarios.Scenario {
	sc, problems := scenarios.Load("crash.yaml", fmt.Appendf(nil, `
name: crash
duration: 30s
slo: 100ms
workload: {partitionsPerTopic: 4, producersPerTopic: 2, consumersPerTopic: 2, messageSize: 100B, producerRate: %d}
systems: {%s}
faults: [{at: 8s, duration: 4s, action: kill, selector: primary}]`, rate, system))
	require.Empty(t, problems.String())
	return sc
}

func judgedAs(t *testing.T, how manner, sc *scenarios.Scenario, seed uint64, between func(*execution)) *judged {
	x, err := executeAs(how, sc, sc.Systems[0], seed, "", nil)
	require.NoError(t, err)
	t.Cleanup(x.release)
	between(x)
	d, err := x.judge()
	require.NoError(t, err)
	return d
}

// A large run forgets the steps of its calm periods, and explains its outages as if it had all. So does the replay that
// it falls back on.
func TestThinnedStepsExplainOutagesAlike(t *testing.T) {
	testflag.Long(t)
	for model, sc := range map[string]*scenarios.Scenario{
		"kafka":    crashing(t, 600, `kafka: {version: "4.2", topic: {replication.factor: 3}, producer: {linger.ms: 0}}`),
		"rocketmq": crashing(t, 1500, `rocketmq: {version: "5.5", slaves: 0}`),
		"rabbitmq": crashing(t, 200, `rabbitmq: {version: "4.3", queue: {x-queue-type: quorum}}`),
	} {
		t.Run(model, func(t *testing.T) {
			usual := wholeSteps
			defer func() { wholeSteps = usual }()
			whole := judgedAs(t, manner{}, sc, 1, func(x *execution) { require.True(t, x.w.HasSteps(0, x.ended)) })
			require.NotEmpty(t, whole.res.Outages[0].EndedHow)

			wholeSteps = 0
			thinned := judgedAs(t, manner{}, sc, 1, func(x *execution) { require.False(t, x.w.HasSteps(0, x.ended)) })
			require.Nil(t, thinned.watched)
			require.Equal(t, whole.res, thinned.res)

			replayed := judgedAs(t, manner{}, sc, 1, func(x *execution) { x.w.DiscardSteps() })
			require.False(t, replayed.watched.HasSteps(0, replayed.watched.Now()))
			require.Equal(t, whole.res, replayed.res)
		})
	}
}

// Steps that the sampler saw no reason to keep are recorded by a replay.
func TestForgottenStepsAreReplayed(t *testing.T) {
	sc := crashing(t, 1500, `rocketmq: {version: "5.5", slaves: 0}`)
	whole := judgedAs(t, manner{}, sc, 1, func(*execution) {})
	forgetful := judgedAs(t, manner{}, sc, 1, func(x *execution) { x.w.ThinSteps(x.ended, func(_, _ sim.Time) bool { return false }) })
	require.NotNil(t, forgetful.watched)
	require.Equal(t, whole.res, forgetful.res)
}

// The first run traces what a crash loses, with the same result as a replay.
func TestTheLossesOfACrashNeedNoReplay(t *testing.T) {
	for model, system := range map[string]string{
		"kafka":    `kafka: {version: "4.2", topic: {replication.factor: 3}, producer: {acks: 1, enable.idempotence: false, linger.ms: 0}}`,
		"rocketmq": `rocketmq: {version: "5.5", mode: controller, slaves: 2}`,
	} {
		t.Run(model, func(t *testing.T) {
			sc := crashing(t, 400, system)
			require.NoError(t, sc.Set("network.latency", "5ms"))
			traced := judgedAs(t, manner{autopsy: true}, sc, 1, func(x *execution) { require.NotEmpty(t, x.lost) })
			require.Same(t, traced.first.w, traced.watched)
			replayed := judgedAs(t, manner{}, sc, 1, func(*execution) {})
			require.NotSame(t, replayed.first.w, replayed.watched)
			require.Equal(t, replayed.findings, traced.findings)
			require.Equal(t, replayed.res, traced.res)
		})
	}
}

// Tracing ends when the crash has turned out to lose nothing.
func TestTracingEndsWithTheDanger(t *testing.T) {
	sc := crashing(t, 100, `kafka: {version: "4.2", topic: {replication.factor: 3, min.insync.replicas: 2}}`)
	judgedAs(t, manner{autopsy: true}, sc, 1, func(x *execution) {
		require.Positive(t, x.exposed.traced)
		require.False(t, x.w.Watching())
	})
}
