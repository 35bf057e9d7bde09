package runner

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

// requireRowsAreReruns runs the change of each row by --set, and requires the row's figures and the scenario's faults. It returns the number of rows.
func requireRowsAreReruns(t *testing.T, opt Options, r *result.Result) (rows int) {
	t.Helper()
	sc := opt.Scenarios[0]
	opt.Advice, opt.Systems = NoAdvice, []string{r.System}
	sameSet := func(a, b result.Advice) bool { return slices.Equal(a.Set, b.Set) }
	for _, a := range slices.CompactFunc(slices.Concat(r.Advice, r.Rejected), sameSet) {
		changed := *sc
		require.NoError(t, changed.SetAll(a.Set))
		require.Equal(t, sc.FaultsOf(r.System), changed.FaultsOf(r.System), a.Set)
		require.Equal(t, sc.Duration, changed.Duration, a.Set)

		opt.Scenarios = []*scenarios.Scenario{&changed}
		runs := run(t, opt).Results[0].WithOtherSeeds()
		runs = slices.DeleteFunc(runs, func(run *result.Result) bool { return !slices.Contains(a.Seeds, run.Seed) })
		require.Equal(t, impact.MeasureHighest(r.WithOtherSeeds()...), a.Without, a.Set)
		require.Equal(t, impact.MeasureHighest(runs...), a.With, a.Set)
		if a.For == "" {
			require.NotZero(t, a.Rejection, a.Set)
			continue
		}

		require.Len(t, runs, len(r.WithOtherSeeds()), a.Set)
		require.Equal(t, impact.MeasureHighest(runs[0]), *a.Shown, a.Set)
		require.False(t, impact.AddsLoss(a.Without, withoutIntendedSkips(a)), "%v brings a new loss", a.Set)
		require.True(t, impact.Recovers(a.With), "%v does not recover", a.Set)
		rows++
	}
	require.LessOrEqual(t, rows, 3)
	return rows
}

// withoutIntendedSkips returns the figures of a row. One that limits the retries of poison messages is meant to skip them, if it says so.
func withoutIntendedSkips(a result.Advice) result.WorstSeed {
	limitsRetries := slices.ContainsFunc(a.Set, func(change string) bool { return strings.Contains(change, "error.handler.max.retries=") })
	if limitsRetries && strings.Contains(a.TradeOff.En, "is skipped") {
		a.With.Harms = maps.Clone(a.With.Harms)
		delete(a.With.Harms, "skipped")
	}
	return a.With
}

func TestEachRowHasTheFiguresOfItsChange(t *testing.T) {
	testflag.Long(t)
	for _, model := range random.Models {
		t.Run(model, func(t *testing.T) {
			t.Parallel()
			rows := 0
			for seed := range uint64(testflag.Size(4, 40)) {
				plan, err := random.Draw(random.Drawing{Model: model, Wide: true}, seed+1)
				require.NoError(t, err)
				sc, err := plan.Scenario()
				require.NoError(t, err)

				opt := Options{Scenarios: []*scenarios.Scenario{sc}, Random: true, OtherSeeds: 2, Advice: SomeAdvice}
				t.Run(plan.Name(), func(t *testing.T) { rows += requireRowsAreReruns(t, opt, run(t, opt).Results[0]) })
			}
			require.Positive(t, rows)
		})
	}
}

func TestNoServerIsAddedThatAFaultWouldSpare(t *testing.T) {
	const rabbit, rocket = `x: {model: rabbitmq, version: "4.2", nodes: 1}`, `x: {model: rocketmq, version: "5.3"}`
	const zoned = `x: {model: rabbitmq, version: "4.2", nodes: 4, zones: [a, b]}`
	for _, c := range []struct {
		system, fault, change string
		isAdmitted            bool
	}{
		{rabbit, "action: kill, selector: primary", "nodes=3", true},
		{rabbit, "action: kill, selector: n1", "nodes=3", false},
		{rabbit, "action: kill, selector: n1", "queue.x-queue-type=quorum", true},
		{rabbit, "action: partition, between: [consumers, n1]", "nodes=3", false},
		{rabbit, "action: partition, between: [consumers, primary]", "nodes=3", false},
		{zoned, "action: partition, between: [zone(a), zone(b)]", "zones=[a,b,third]", false},
		{zoned, "action: kill, selector: zone(a)", "zones=[a,b,third]", true},
		{rocket, "action: kill, selector: broker-a-0", "slaves=2", false},
		{rocket, "action: kill, selector: broker-a-0", "brokerGroups=2", false},
		{rocket, "action: kill, selector: broker-a-0", "mode=controller", true}, // a broker's crash does not concern controllers
		{rocket + ", y: {like: x}", "action: kill, selector: broker-a-0, systems: [y]", "slaves=2", true},
	} {
		text := fmt.Sprintf("{name: s, duration: 9s, workload: {producerRate: 1}, systems: {%s}, faults: [{at: 1s, duration: 1s, %s}]}", c.system, c.fault)
		sc, problems := scenarios.Load("s.yaml", []byte(text))
		require.Empty(t, problems)
		require.Equal(t, c.isAdmitted, job{sc: sc, sys: sc.System("x")}.with([]string{c.change}) != nil, "%+v", c)
	}
}

func TestTheResultsAreKnownBeforeTheReruns(t *testing.T) {
	early := 0
	f := run(t, Options{
		Scenarios: []*scenarios.Scenario{load(t, "failover")}, Systems: []string{"kafka"}, Advice: SomeAdvice,
		BeforeAdvice: func(f *result.File) {
			early = len(f.Results)
			require.Empty(t, f.Results[0].Advice)
		},
	})
	require.Equal(t, 1, early)
	require.Equal(t, []string{"kafka.broker.zookeeper.session.timeout.ms=6000"}, f.Results[0].Advice[0].Set)
}

func TestATableCoversAllSeedsOfTheCommand(t *testing.T) {
	f := run(t, Options{Scenarios: []*scenarios.Scenario{load(t, "failover")}, Systems: []string{"kafka"}, Seeds: []uint64{1, 2}, Advice: SomeAdvice})
	require.Equal(t, []uint64{1, 2}, f.Results[0].Advice[0].Seeds)
	require.Equal(t, []uint64{2, 1}, f.Results[1].Advice[0].Seeds)
	require.Equal(t, f.Results[0].Advice[0].With, f.Results[1].Advice[0].With)
}

func TestNoQuorumQueueIsRecommendedOnTwoNodes(t *testing.T) {
	for selector, want := range map[string]bool{"n1": false, "primary": true} {
		sc := inline(t, `{name: s, duration: 30s, workload: {producerRate: 5}, systems: {rabbitmq: {version: "4.2", nodes: 2}},
  faults: [{at: 5s, duration: 15s, action: kill, selector: `+selector+`}]}`)
		r := run(t, Options{Scenarios: sc, Advice: SomeAdvice}).Results[0]
		set := slices.Concat(r.Advice, r.Rejected)[0].Set
		require.Equal(t, want, slices.Contains(set, "rabbitmq.queue.x-queue-type=quorum"), set)
		require.Equal(t, want, slices.Contains(set, "rabbitmq.nodes=3"), set)
	}
}

func TestHowFewReplicasSufficeForAnAcknowledgement(t *testing.T) {
	const allAck = `rocketmq: {version: "5.3", producer: {requireSendOK: true}, mode: controller, slaves: 2, broker: {allAckInSyncStateSet: true`
	for system, want := range map[string]int{
		`kafka: {version: "4.1", topic: {min.insync.replicas: 2}}`:                                                  2,
		`kafka: {version: "4.1", topic: {min.insync.replicas: 2}, producer: {acks: 1}}`:                             1,
		`rocketmq: {version: "4.9", slaves: 1}`:                                                                     1,
		`rocketmq: {version: "4.9", slaves: 2, broker: {brokerRole: SYNC_MASTER}}`:                                  1,
		`rocketmq: {version: "4.9", slaves: 2, producer: {requireSendOK: true}, broker: {brokerRole: SYNC_MASTER}}`: 2,
		`rocketmq: {version: "4.9", slaves: 0, producer: {requireSendOK: true}, broker: {brokerRole: SYNC_MASTER}}`: 1,
		`rocketmq: {version: "5.3", slaves: 1, producer: {requireSendOK: true}, broker: {brokerRole: SYNC_MASTER}}`: 1,
		`rocketmq: {version: "4.9", mode: dledger, slaves: 4}`:                                                      3,
		allAck + `}}`:                       1,
		allAck + `, minInSyncReplicas: 2}}`: 2,
		`rabbitmq: {version: "4.1", nodes: 5, queue: {x-queue-type: quorum}}`: 2,
		`rabbitmq: {version: "3.13", policy: {ha-mode: all}}`:                 1,
	} {
		sc, problems := scenarios.Load("test.yaml", []byte("name: test\nduration: 5s\nworkload: {producerRate: 1}\nsystems: {"+system+"}"))
		require.Empty(t, problems, system)
		require.Equal(t, want, countAckReplicas(sc.Systems[0]), system)
	}
}
