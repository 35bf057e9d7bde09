package runner

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/chinese"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Leaders of one second are one moment, unless a fault lies between them.
func TestLeadersAreToldInOrderWithFaults(t *testing.T) {
	sc, problems := scenarios.Load("twice.yaml", []byte(`name: twice
duration: 10s
workload: {producerRate: 50}
systems: {rabbitmq: {version: "3.12", policy: {ha-mode: all}}}
faults:
  - {at: 5s, action: kill, selector: primary, permanent: true}
  - {at: 5500ms, action: kill, selector: primary, permanent: true}
`))
	require.Empty(t, problems)
	var kinds []string
	for _, m := range run(t, Options{Scenarios: []*scenarios.Scenario{sc}}).Results[0].Story {
		if m.Kind == result.MomentFault || m.Kind == result.MomentTakesOver {
			kinds = append(kinds, m.Kind)
		}
	}
	require.Equal(t, []string{result.MomentFault, result.MomentTakesOver, result.MomentFault, result.MomentTakesOver}, kinds)
}

func TestTheEventOfALessonIsNotMinor(t *testing.T) {
	for _, c := range []struct {
		scenario, system, event string
		told                    bool
	}{
		{"controller-dies", "kafka-controller-only", "broker-4 expires, which deletes the ephemeral node /controller", true},
		{"controller-dies", "kafka-leader-only", "/controller", false},
		{"slave-for-the-late", "rocketmq-slave-reads", "redirected", true},
		{"slave-for-the-late", "rocketmq-keeps-up", "redirected", false},
		{"two-masters", "rocketmq-any-queue", "retries it on another broker group", true},
		{"two-masters", "rocketmq-keys", "another broker group", false},
	} {
		r := run(t, Options{Scenarios: []*scenarios.Scenario{load(t, c.scenario)}, Systems: []string{c.system}}).Results[0]
		told := slices.ContainsFunc(r.Story, func(m result.Moment) bool { return !m.Minor && strings.Contains(m.Text.En, c.event) })
		require.Equal(t, c.told, told, c.system)
	}
}

// Every sentence of every scenario is whole, in both languages.
func checkStory(t *testing.T, r *result.Result) {
	t.Helper()
	require.NotEmpty(t, r.Story, "%s, %s", r.Scenario, r.System)
	for _, m := range r.Story {
		for _, text := range []string{m.Text.En, m.Text.Zh} {
			require.NotRegexp(t, `%!|  |, $|: $`, text, "%s, %s", r.Scenario, r.System)
		}
		require.NotEmpty(t, m.Text.En)
		if m.Kind != result.MomentReads {
			chinese.Require(t, m.Text, "%s, %s: no Chinese", r.Scenario, r.System)
		}
	}
}
