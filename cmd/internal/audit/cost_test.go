//go:build unix

package audit

import (
	"math/rand/v2"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// cpuOfAudit returns the CPU seconds that reading and auditing some files take.
func cpuOfAudit(t *testing.T, files []string) float64 {
	var before, after syscall.Rusage
	require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &before))
	s, err := examine(t.Context(), newPlayer(Options{Jobs: 1}), read(t, version4, files...), maxFixes)
	require.NoError(t, err)
	require.NotEmpty(t, s.report().Events)
	require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &after))
	return float64(after.Utime.Nano()-before.Utime.Nano()) / 1e9
}

func TestThousandsCostAtMostThreeSmallAudits(t *testing.T) {
	testflag.Campaign(t)
	for _, f := range []flaw{
		{about: "safe topics"}, {about: "a short partition", name: "payments", replicas: "1,2"},
		{about: "safe queues", queue: "none"}, {about: "a classic queue", name: "payments", queue: `"type": "classic"`},
	} {
		r := rand.New(rand.NewPCG(1, 1))
		small, large := cpuOfAudit(t, f.among(r, 1)), cpuOfAudit(t, f.among(r, 5000))
		t.Logf("%s: %.1f s for a small cluster, %.1f s with 5,000", f.about, small, large)
		require.Less(t, large, 3*small)
	}
}
