package throughput

import (
	"flag"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/result"
)

const (
	publishedFile = "testdata/published.yaml"
	simulatedFile = "testdata/simulated.yaml"
)

var measure = flag.Bool("measure", false, "simulate every published figure, and rewrite the stored rates and the pages")

// TestRates repeats the quick figures, to notice when the stored rates no longer describe the models.
func TestRates(t *testing.T) {
	stored := read[map[string]int64](t, simulatedFile)
	for _, s := range read[[]source](t, publishedFile) {
		for _, f := range s.Figures {
			t.Run(s.id(f), func(t *testing.T) {
				switch {
				case *measure:
					stored[s.id(f)] = s.simulate(t, f)
				case f.Quick:
					require.InEpsilon(t, stored[s.id(f)], s.simulate(t, f), 0.05, "run this package's tests with -measure")
				default:
					s.load(t, f)
				}
			})
		}
	}
	if *measure {
		text, err := yaml.Marshal(stored)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(simulatedFile, append([]byte("# Generated with -measure.\n"), text...), 0o644))
	}
}

// TestPage ties the manual and the range of `mqsim capacity` to the stored rates.
func TestPage(t *testing.T) {
	sources := read[[]source](t, publishedFile)
	rows := rowsOf(t, sources, read[map[string]int64](t, simulatedFile))
	for _, part := range []struct{ page, name, want string }{
		{"../../../docs/fidelity.md", "throughput", scores(rows)},
		{"README.md", "rates", rates(sources, rows)},
	} {
		if *measure {
			fidelity.Write(t, part.page, part.name, part.want)
		}
		text, err := os.ReadFile(part.page)
		require.NoError(t, err)
		require.Contains(t, string(text), part.want)
	}
	low, high := result.RateError()
	require.Equal(t, rangeOf(filter(rows, scored)), percents{low, high})
}
