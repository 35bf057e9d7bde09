package runner

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// A SYNC_MASTER of 4.9 without its slave stores each message, and returns SLAVE_NOT_AVAILABLE. Then it loses its disk.
const loneMaster = `name: lone-master
duration: 60s
streams: [{producers: [{rate: 2}], consumers: [{start: drain, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]}]
systems:
  trusting: {model: rocketmq, version: "4.9", mode: classic, slaves: 1, broker: {brokerRole: SYNC_MASTER}}
  strict: {like: trusting, producer: {requireSendOK: true}}
  resending: {like: strict, producer: {resend: unknown}}
faults:
  - {at: 5s, duration: 6s, action: kill, selector: replica}
  - {at: 10s, action: wipe, selector: primary, permanent: true, systems: [trusting, strict]}
`

func TestAnApplicationThatRequiresSendOK(t *testing.T) {
	sc, problems := scenarios.Load("s.yaml", []byte(loneMaster))
	require.Empty(t, problems.String())
	f := run(t, Options{Scenarios: []*scenarios.Scenario{sc}})
	for _, r := range f.Results {
		require.Equal(t, result.Pass, r.Verdict, r.System)
	}

	trusting, strict, resending := f.Results[0].Metrics, f.Results[1].Metrics, f.Results[2].Metrics
	weak := trusting["weak_acks"]
	require.Positive(t, weak)
	require.Equal(t, weak, trusting["lost"])

	require.Zero(t, strict["weak_acks"])
	require.Zero(t, strict["lost"])
	require.Equal(t, trusting["acked"]-weak, strict["acked"])
	require.Equal(t, trusting["failed_sends"]+weak, strict["failed_sends"])

	require.Zero(t, resending["failed_sends"])
	require.Positive(t, resending["duplicates"], "each attempt was stored")
}

func TestAcknowledgingWhileFsyncFailsIsAnObjection(t *testing.T) {
	sc, problems := scenarios.Load("s.yaml", []byte(`name: s
duration: 20s
workload: {producerRate: 10}
systems:
  ignoring: {model: rocketmq, version: "4.9", slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}
  asynchronous: {model: rocketmq, version: "5.5", mode: classic, slaves: 0}
  corrected: {like: ignoring, quirks: [-fsync-error-ignored]}
faults: [{at: 5s, duration: 10s, action: disk-error, ops: [sync], selector: primary}]`))
	require.Empty(t, problems.String())

	for _, r := range run(t, Options{Scenarios: []*scenarios.Scenario{sc}}).Results {
		require.Equal(t, r.System != "corrected", slices.Contains(impact.ListKinds(r), impact.Unflushed), r.System)
	}
}

// Otherwise a change that removes the loss would seem to add the objection.
func TestALossDoesNotHideAFailingFsync(t *testing.T) {
	sc, problems := scenarios.Load("s.yaml", []byte(`name: s
duration: 20s
systems: {rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0, broker: {flushDiskType: SYNC_FLUSH}}}
streams: [{name: t, producers: [{count: 1, rate: 10}], consumers: [{start: drain}]}]
faults:
  - {at: 5s, duration: 10s, action: disk-error, ops: [sync], selector: brokers, mode: all}
  - {at: 14s, duration: 1s, action: power-loss, crash: all, selector: brokers, mode: all}`))
	require.Empty(t, problems.String())

	r := run(t, Options{Scenarios: []*scenarios.Scenario{sc}}).Results[0]
	require.Subset(t, impact.ListKinds(r), []result.ObjectionKind{"lost", impact.Unflushed})
	require.ElementsMatch(t, []string{"broker-a-0", "broker-b-0"}, r.UnflushedAcks)
}
