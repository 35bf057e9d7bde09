package runner_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func TestResultsAndBaselinesLabelAMatrix(t *testing.T) {
	base, problems := scenarios.Load("s.yaml", []byte(`name: s
duration: 3s
drain: {quiet: 1s}
workload: {producerRate: 10}
systems: {kafka: {version: "4.4", brokers: 4}, rocketmq: {version: "5.5", mode: controller, slaves: 2}, rabbitmq: {nodes: 3}}
cases:
  steps:
    label: {en: in steps, zh: 分步}
    streams:
      - {name: a, producers: [{count: 2, rate: [{from: 1s, rate: 10}, {from: 2s, rate: 4}]}]}
      - {name: b, messageSize: 100B, producers: [{rate: [{from: 2s, rate: 20}, {from: 3s, rate: 900}]}]}
  most: {label: top, only: [rabbitmq], duration: 10ms, workload: {producerRate: max}}
  changed: {only: [rabbitmq], operations: [{at: 1s, do: set-rate, rate: 50}]}
`))
	require.Empty(t, problems.String())
	cases, _ := base.Cases(nil)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: cases})
	require.NoError(t, err)

	steps, most, changed := f.Scenarios[0].Case, f.Scenarios[1].Case, f.Scenarios[2].Case
	require.Equal(t, []result.Text{{En: "in steps", Zh: "分步"}, {En: "top"}, {}}, []result.Text{steps.Label, most.Label, changed.Label})
	require.Equal(t, result.LoadRange{MinRate: result.Int(10), MaxRate: result.Int(24), MinSize: 100, MaxSize: 1024}, steps.Load)
	require.Equal(t, result.LoadRange{Unlimited: true, MinSize: 1024, MaxSize: 1024}, most.Load)
	require.Equal(t, result.LoadRange{MinSize: 1024, MaxSize: 1024}, changed.Load)

	for i, want := range [][2]int{{7, 3}, {8, 5}, {3, 0}} {
		require.Equal(t, want, [2]int{f.Results[i].Machines, f.Results[i].Coordinators}, f.Results[i].System)
	}
}
