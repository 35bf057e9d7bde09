package verify

import (
	"flag"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

var brokers = flag.Bool("brokers", false, "download real brokers into the user's cache, and run TestBrokers on them")

func TestMain(m *testing.M) {
	Main()
	os.Exit(m.Run())
}

// TestBrokers asserts which harms occur, in the prediction and for real, but not their size. It passes on a busy machine too.
func TestBrokers(t *testing.T) {
	if !*brokers {
		t.Skip("needs real brokers: pass -brokers")
	}
	for system, occurs := range map[string]map[string]bool{
		"kafka":    {"acked": true, "write_downtime": true, "lost": false, "corrupted": false},
		"rocketmq": {"delivered": true, "failed_sends": true, "lost": false, "corrupted": false},
		"rabbitmq": {"acked": true, "write_downtime": true, "lost": true, "corrupted": false},
	} {
		t.Run(system, func(t *testing.T) {
			t.Parallel()
			s := verifyOnBroker(t, system)
			require.NotNil(t, s.Real)
			require.ElementsMatch(t, s.Real.Strain.Overload(), s.Doubts, "only an overload may make the run inconclusive")
			for side, metrics := range map[string]result.Metrics{"predicted": s.Blind.Runs[0].Metrics, "real": s.Real.Metrics} {
				for metric, want := range occurs {
					require.Contains(t, metrics, metric)
					require.Equal(t, want, metrics[metric] > 0, "%s %s", side, metric)
				}
			}
		})
	}
}

func verifyOnBroker(t *testing.T, system string) *System {
	text, err := os.ReadFile("testdata/brokers.yaml")
	require.NoError(t, err)
	sc, problems := scenarios.Load("brokers.yaml", text)
	require.NoError(t, problems.Err())
	cache, err := install.UserCache()
	require.NoError(t, err)
	p, problems := NewPlan(sc, Options{Systems: []string{system}, Seeds: []uint64{1}, Cache: cache, Fetch: true})
	require.NoError(t, problems.Err())
	require.Empty(t, p.Obstacles())
	r, err := p.Run(t.Context())
	require.NoError(t, err)
	t.Log(string(render(t, r, "table")))
	return r.Systems[0]
}
