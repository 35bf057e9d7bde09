package rates

import (
	"flag"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/internal/testutil/repo"
)

const (
	publishedFile = "testdata/published.yaml"
	simulatedFile = "testdata/simulated.yaml"
)

var measure = flag.Bool("measure", false, "simulate every published and every measured figure, and rewrite the stored rates and the pages")

// TestRates repeats the quick figures, to notice when the stored rates no longer describe the models.
func TestRates(t *testing.T) {
	stored := read[map[string]outcome](t, simulatedFile)
	for _, s := range read[[]source](t, publishedFile) {
		for _, f := range s.Figures {
			t.Run(s.id(f), func(t *testing.T) {
				switch {
				case *measure:
					stored[s.id(f)] = s.simulate(t, f)
				case f.Quick:
					require.InEpsilon(t, stored[s.id(f)].Value, s.simulate(t, f).Value, 0.05, "run this package's tests with -measure")
				default:
					s.load(t, f)
				}
			})
		}
	}
	if *measure {
		storeSimulated(t, simulatedFile, stored)
	}
}

// TestPage ties the manual and the range of `mqsim capacity` to the stored rates.
func TestPage(t *testing.T) {
	sources := read[[]source](t, publishedFile)
	rows := rowsOf(t, sources, read[map[string]outcome](t, simulatedFile))
	trials := readTrials(t)
	ranges, kinds := scoreKinds(trials, rows)

	for _, part := range []struct{ page, name, want string }{
		{repo.Path("docs/accuracy.md"), "real rates", scoreTrials(trials)},
		{repo.Path("docs/accuracy.md"), "ranges", kinds},
		{repo.Path("docs/reference/cells.md"), "real prices",
			listPrices(trials, "| setup | one send, ms: real | simulated | traffic: real | simulated | sustainable throughput: two real boots | simulated |")},
		{"README.md", "trials", listTrials(trials)},
		{"README.md", "scores", scores("all | earlier sources | fresh sources", rows, sliceutil.Filter(rows, earlier), sliceutil.Filter(rows, fresh))},
		{"README.md", "rates", group("Fresh sources", true, sources, rows) + group("Earlier sources", false, sources, rows)},
	} {
		if *measure {
			fidelity.Write(t, part.page, part.name, part.want)
		}
		text, err := os.ReadFile(part.page)
		require.NoError(t, err)
		require.Contains(t, string(text), part.want)
	}

	for kind, measured := range ranges {
		low, high := kind.Range()
		require.Equal(t, measured, percents{low, high}, kind)
	}
}

// TestREADMEsQuoteTheScores finds each score of a rate under the loads that were held out.
func TestREADMEsQuoteTheScores(t *testing.T) {
	trials := sliceutil.Filter(readTrials(t), heldOut)
	for _, b := range []bound{linkRate, topRate, senderRate} {
		all := sliceutil.Filter(trials, b.applies)
		for page, format := range map[string]string{"README.md": "%d of %d", "README.zh-CN.md": "%[2]d 项中有 %[1]d 项"} {
			text, err := os.ReadFile(repo.Path(page))
			require.NoError(t, err)
			require.Contains(t, string(text), fmt.Sprintf(format, len(sliceutil.Filter(all, b.holds)), len(all)), page)
		}
	}
}
