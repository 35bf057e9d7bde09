package runner

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
)

// figureFile holds the numbers that the answers to questions name.
const figureFile = "../internal/study/data/figures.txt"

// Every number in an answer is that of a run, as one would say it.
func TestFigures(t *testing.T) {
	testflag.Long(t)
	byScenario := map[string][]study.Figure{}
	for _, f := range study.Figures() {
		byScenario[f.Scenario] = append(byScenario[f.Scenario], f)
	}
	var lines []string
	for name, named := range byScenario { //mqsim:unordered sorted below
		file := libraryRun(t, name)
		for _, f := range named {
			i := slices.IndexFunc(file.Results, func(r *result.Result) bool { return r.System == f.System })
			require.GreaterOrEqual(t, i, 0, f.String())
			value, ok := file.Results[i].Metrics[f.Metric]
			require.True(t, ok && !value.IsNever(), f.String())
			now := f
			now.Value = value
			if !testflag.Update() {
				require.Equal(t, now.Said("en"), f.Said("en"), "%s: go test ./runner -run Figures -update", f)
			} else if now.Said("en") == f.Said("en") && f.Value != 0 {
				value = f.Value // it reads the same, so the file stays
			}
			lines = append(lines, fmt.Sprintf("%s %s", f, value))
		}
	}
	if testflag.Update() {
		slices.Sort(lines)
		require.NoError(t, os.WriteFile(figureFile, []byte(strings.Join(lines, "\n")+"\n"), 0o644))
	}
}
