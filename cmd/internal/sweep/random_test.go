package sweep

import (
	"cmp"
	"context"
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

var (
	schedules = flag.Int("schedules", 0, "random schedules per model (default 5, or 100 with -exhaustive)")
	first     = flag.Int("first", 1, "the first seed of the schedules")
)

func TestAWideSweepIsAnotherFamily(t *testing.T) {
	d := random.Drawing{Model: "kafka", Wide: true}
	wide, err := Random(d, []uint64{1}, "1")
	require.NoError(t, err)
	d.Wide = false
	plain, err := Random(d, []uint64{1}, "1")
	require.NoError(t, err)
	require.NotEqual(t, familyOf(plain.What), familyOf(wide.What))
}

// Current versions keep their promises under any schedule that leaves a majority.
func TestRandomSchedules(t *testing.T) {
	for _, model := range random.Models {
		t.Run(model, func(t *testing.T) {
			d := random.Drawing{Model: model}
			var list []uint64
			for i := range cmp.Or(*schedules, testflag.Size(5, 100)) {
				list = append(list, uint64(*first+i))
			}
			src, err := Random(d, list, "")
			require.NoError(t, err)
			lines, err := Run(context.Background(), src, Options{CheckEvery: 50})
			require.NoError(t, err)
			s := Summarize(headerOf(src.What), lines, true)
			for _, f := range s.Findings {
				t.Errorf("%s: %s in %d schedules, seeds %v: %.300s", f.Model, f.Class, f.Runs, f.Seeds, f.Example)
			}
			if t.Failed() && os.Getenv("KEEP") != "" {
				for _, f := range s.Findings {
					p, err := random.Draw(d, f.Seeds[0])
					require.NoError(t, err)
					require.NoError(t, os.WriteFile(filepath.Join(os.Getenv("KEEP"), p.Name()+".yaml"), []byte(p.YAML()), 0o600))
				}
			}
		})
	}
}

// Schedules that once were findings, most of them made small by --shrink, hold what they expect with their own seeds.
func TestFoundSchedules(t *testing.T) {
	files, err := filepath.Glob("testdata/found/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range testflag.Sample(files, 5) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{load(t, string(text))}})
			require.NoError(t, err)
			require.NotEmpty(t, f.Results)
			for _, r := range f.Results {
				require.Equal(t, result.Pass, r.Verdict, "invalid %v, broken %v, %+v", r.Invalid, r.Broken, r.Expectations)
			}
		})
	}
}
