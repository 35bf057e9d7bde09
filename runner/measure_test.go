package runner

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Each file has a run whose figures the rule for outages could get wrong, and expects the right ones.
// A check with the reason "it has no end" is an upper bound that has to fail.
func TestRuleGivesTheRightFigures(t *testing.T) {
	paths, err := filepath.Glob("testdata/measure/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			data, err := os.ReadFile(path)
			require.NoError(t, err)
			sc, problems := scenarios.Load(path, data)
			require.Empty(t, problems)

			for _, r := range run(t, Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true}).Results {
				require.NotEqual(t, result.Invalid, r.Verdict)
				for _, e := range r.Expectations {
					assert.Equal(t, e.Because.En != "it has no end", e.Pass, "%s: %s, was %s", r.System, e.Check, e.Actual)
				}
			}
		})
	}
}
