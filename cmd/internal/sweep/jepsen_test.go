package sweep

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// RabbitMQ's own Jepsen tests of quorum queues: what they expect holds. All of them load; a quick run takes every
// fourth one.
func TestJepsenMatrix(t *testing.T) {
	files, err := filepath.Glob(repo.Path("scenarios/jepsen/*.yaml"))
	require.NoError(t, err)
	require.Len(t, files, 14)
	var all []*scenarios.Scenario
	for i, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		sc, problems := scenarios.Load(file, data)
		require.Empty(t, problems, problems.String())
		if i%testflag.Size(4, 1) == 0 {
			all = append(all, sc)
		}
	}
	lines, err := Run(context.Background(), Scenarios(all, seeds(1), ""), Options{})
	require.NoError(t, err)
	require.Len(t, lines, testflag.Size(4, 14))
	for _, l := range lines {
		require.Equal(t, result.Pass, l.Verdict, "%s: %v", l.Scenario, l.Failed)
	}
}
