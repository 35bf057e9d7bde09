package audit

import (
	"slices"
	"strings"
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

func TestOtherSeedsGoOnlyToFailuresThatCanLoseMessages(t *testing.T) {
	const safe = kraft + "default.replication.factor=3\nmin.insync.replicas=2\n"
	const quorum = "definitions.json\n" + `{"queues": [{"name": "q", "durable": true, "arguments": {"x-queue-type": "quorum"}}]}`
	kafkaAt := func(version, file string) *plan { return read(t, importer.Options{Nodes: 3, Version: version}, file) }
	for name, c := range map[string]struct {
		plan       *plan
		safe, open string // IDs of failures
	}{
		"safe Kafka":       {kafkaAt("3.9", safe), "dies freezes loses-power disk-lost rolling", laggingID},
		"before KIP-903":   {kafkaAt("3.4", safe), "dies", "loses-power disk-lost"},
		"a lone leader":    {kafkaAt("3.9", kraft+"default.replication.factor=3\n"), "", "dies"},
		"unclean":          {kafkaAt("3.9", safe+uncleanElection+"=true\n"), "", "dies"},
		"short retention":  {kafkaAt("3.9", safe+"log.retention.ms=60000\n"), "", "dies"},
		"fixed roles":      {read(t, importer.Options{}, rocketGroups("")...), "dies freezes", "loses-power disk-lost"},
		"an off-heap pool": {read(t, importer.Options{}, rocketGroups("transientStorePoolEnable=true\n")...), "", "dies"},
		"quorum queues":    {read(t, importer.Options{Nodes: 3, Version: "4.2"}, quorum), "dies loses-power", "disk-lost"},
		"classic queues":   {read(t, importer.Options{Nodes: 3, Version: "4.2"}, strings.Replace(quorum, "quorum", "classic", 1)), "", "dies"},
	} {
		for id := range strings.FieldsSeq(c.safe + " " + c.open) {
			f := c.plan.like(&failure{id: id})
			require.NotZero(t, f.seconds, "%s has no failure %s", name, id)
			require.Equal(t, slices.Contains(strings.Fields(c.safe), id), c.plan.rulesOutLoss(f), "%s: %s", name, id)
		}
	}
}
