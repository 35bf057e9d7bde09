package runner

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// What ended the longest outage of a Kafka system, and what the report gives as the reasons.
func TestOutagesAndLossesAreExplainedByWhatHappened(t *testing.T) {
	const (
		session = "ZooKeeper session (timeout 18000 ms)"
		fenced  = "fences a broker 9000 ms after its last heartbeat"
		removed = "leaves the ISR only when it has lagged for too long"
		dropped = "The leader removes a follower"
		tooFew  = "fewer replicas in the ISR than min.insync.replicas"
		unclean = "an out-of-sync replica was elected"
		pages   = "Kafka acknowledges once a message is in the page cache"
	)
	for _, c := range []struct {
		scenario, system, kind, ended string
		why                           []string // in order, the start of each or a part of it
	}{
		{"min-isr-equals-factor", "kafka-3-of-3", "write", "ISR grew", []string{tooFew}},
		{"min-isr-equals-factor", "kafka-2-of-3", "write", "ISR shrank", []string{fenced, removed}},
		{"two-of-three", "kafka-min-1", "read", "ISR shrank", []string{session, removed}},
		{"replica-crash", "kafka", "write", "ISR shrank", []string{session, removed}},
		{"controller-outage", "kafka-then-follower-dies", "write", "ISR shrank", []string{dropped}},
		{"unclean-election", "kafka-unclean", "write", "new leader", []string{session, removed, unclean}},
		{"rack-power-loss", "kafka", "write", "ISR grew", []string{tooFew, pages}},
		{"rolling-restart", "kafka", "write", "new leader", nil},
	} {
		sc := load(t, c.scenario)
		if c.why == nil { // a controlled shutdown stalls sends for less than the default
			sc.SLO = 50 * sim.Millisecond
		}
		r := run(t, Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{c.system}}).Results[0]
		var longest result.Outage
		for _, o := range r.Outages {
			if o.Scope == "full" && o.Kind == c.kind && o.To-o.From > longest.To-longest.From {
				longest = o
			}
		}
		require.Equal(t, c.ended, longest.EndedHow, "%s, %s", c.scenario, c.system)
		r.Why = slices.DeleteFunc(r.Why, func(w result.Why) bool { // why something came twice has its own tests
			return slices.ContainsFunc(r.Anomalies, func(l result.Loss) bool { return l.Why == w.Text })
		})
		require.Len(t, r.Why, len(c.why), "%s, %s", c.scenario, c.system)
		for i, part := range c.why {
			require.True(t, strings.Contains(r.Why[i].Text.En, part), "%s, %s: %s", c.scenario, c.system, r.Why[i].Text.En)
			require.NotEmpty(t, r.Why[i].Text.Zh)
		}
	}
}

// The reasons of every incident follow each other from its beginning to its end, and say in both languages what it was spent on.
func TestReasonsAddUp(t *testing.T) {
	f := libraryRun(t, "primary-crash")
	for _, r := range f.Results {
		for _, in := range r.Incidents {
			at := in.From
			for _, why := range in.Reasons {
				require.Equal(t, at, why.From)
				require.Greater(t, why.To, why.From)
				require.NotEmpty(t, why.Blocker)
				require.NotEmpty(t, why.Text.En)
				require.NotEmpty(t, why.Text.Zh)
				require.Equal(t, why.Setting == "", why.Value == "", why.Setting)
				at = why.To
			}
			require.Equal(t, in.To, at, "%s %s %s", r.System, in.Side, in.Kind)
		}
	}
	kafka := f.Results[0].Incidents[0]
	session := kafka.Reasons[0]
	require.Equal(t, "broker.zookeeper.session.timeout.ms", session.Setting)
	require.Equal(t, "18000", session.Value)
	require.Greater(t, session.To-session.From, kafka.Length()/10*9)
}
