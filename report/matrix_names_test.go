package report

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/result"
)

// storedRun finds the case and the setup in comparison/CASE.SETUP.N.json, and in comparison-CASE-SETUP.json, which has other times or loads.
var storedRun = regexp.MustCompile(`comparison[/-]([a-z]+)[.-]([a-z0-9-]+)(?:\.\d+)?\.json$`)

func TestRealLossesAreThoseOfTheStoredRuns(t *testing.T) {
	stored := map[string][]string{}
	for _, pattern := range []string{"comparison/*.*.*.json", "comparison-*.json"} {
		files, err := filepath.Glob(repo.Path("cmd/internal/verify/testdata/real/" + pattern))
		require.NoError(t, err)

		for _, file := range files {
			cell := storedRun.FindStringSubmatch(filepath.ToSlash(file))
			if name, system := cell[1], cell[2]; hasRealLoss(t, file) && !slices.Contains(stored[name], system) {
				stored[name] = append(stored[name], system)
				slices.Sort(stored[name])
			}
		}
	}
	require.Equal(t, stored, realLosses)
}

func hasRealLoss(t *testing.T, file string) bool {
	var run struct {
		Systems []struct {
			Verdict string
			Real    struct{ Metrics result.Metrics }
		}
	}
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &run))

	s := run.Systems[0]
	return s.Verdict != "inconclusive" && s.Real.Metrics["lost"]+s.Real.Metrics["skipped"] > 0
}

func TestALossThatRealBrokersHaveNotShownIsMarked(t *testing.T) {
	f := arrangeCases(withSeeds(draw{lost: 21}, draw{}), withSeeds(draw{lost: 3}, draw{}))
	for i, name := range []string{"destroyed", "split"} {
		f.Results[i].System = "rocketmq-async"
		f.Scenarios[i].Library = true
		f.Scenarios[i].Case = &result.Case{Of: "comparison", Name: name, Show: result.ShowLoss}
	}

	require.Contains(t, oneLine(render(t, "table", f, Options{})), " 21 simulation only: 3 rocketmq-async Simulation only: tests on real brokers")
	require.Contains(t, string(render(t, "markdown", f, Options{})), "simulation only: 3 |")
	require.Contains(t, string(render(t, "html", f, Options{})), "3<small>simulation only</small>")

	f.Set = []string{"rocketmq-async.slaves=2"}
	require.NotContains(t, string(render(t, "table", f, Options{})), "imulation only", "real brokers say nothing about a changed setup")
}
