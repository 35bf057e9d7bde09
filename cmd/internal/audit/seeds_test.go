package audit

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// A partition without a replica is down for as long as its broker restarts, which is close to the limit of ten seconds.
func TestAProblemOnAnotherSeedIsFound(t *testing.T) {
	sc, problems := scenarios.Load("x.yaml", []byte(`
name: x
duration: 10s
workload: {producerRate: 1}
systems:
  kafka: {version: "3.9", coordination: kraft, brokers: 3, broker: {offsets.topic.num.partitions: 4}, topic: {replication.factor: 1, flush.messages: 1}}
`))
	require.Empty(t, problems)
	p, err := newPlan(importer.Of(sc.Systems[0]), Options{})
	require.NoError(t, err)
	rolling := p.like(&failure{id: rollingID})

	first, err := sharedPlayer.run(t.Context(), trial{p, rolling, 1})
	require.NoError(t, err)
	require.Empty(t, rolling.problemsIn(&first[0]), "the test needs a cluster whose first seed is lucky")

	all, err := sharedPlayer.play(t.Context(), p, rolling)
	require.NoError(t, err)
	require.Equal(t, []effect{{0, writes}}, rolling.problemsIn(&all[0]))
	found := all[0].effects[effect{0, writes}]
	require.Greater(t, found.run.Seed, uint64(1))
	require.NotEmpty(t, found.reasons)
	require.False(t, p.typicalTraces[first[0].runs[0].TraceHash], "a fix has to hold on all seeds")
}

func TestOnlyAnOutageNearItsLimitDependsOnTheSeed(t *testing.T) {
	crash := &failure{id: "dies"}
	for size, want := range map[result.Number]bool{result.Int(9): false, result.Int(45): true, result.Int(70): false, result.Never: false} {
		first := outcome{effects: map[effect]impact{{0, writes}: {size: size}}}
		require.Equal(t, want, crash.dependsOnSeed(&first), size)
	}
}

func TestOtherSeedsAreRepeatedOnlyForAFixThatChangesTheTrace(t *testing.T) {
	p := read(t, importer.Options{Nodes: 3}, kraft+"default.replication.factor=3\noffsets.topic.num.partitions=4\n")
	pl := newPlayer(Options{})
	for _, c := range []struct {
		change      string
		repetitions int // so far
	}{
		{"", 1},
		{"broker.min.insync.replicas=2", 1}, // a rolling restart leaves two replicas in sync
		{"broker.broker.heartbeat.interval.ms=1000", 2},
	} {
		fixed := p
		if c.change != "" {
			fixed, _ = p.apply([]string{c.change}, 0)
		}
		_, err := pl.play(t.Context(), fixed, fixed.like(&failure{id: rollingID}))
		require.NoError(t, err)
		require.Len(t, pl.others, c.repetitions, c.change)
	}
}
