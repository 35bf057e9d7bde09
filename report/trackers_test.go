package report

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestATrackedFigureIsTheMedianOfAllSeeds(t *testing.T) {
	lose := func(n int64) result.Metrics { return result.Metrics{"lost": result.Int(n)} }
	first := &result.Result{Scenario: "crash", System: "kafka", Seed: 1, Verdict: result.Pass, Metrics: lose(0), Spread: &result.SeedSpread{
		Runs: []result.SeedRun{{Seed: 2, Verdict: result.Pass, Metrics: lose(9)}, {Seed: 3, Verdict: result.Pass, Metrics: lose(5)}},
	}}

	var text bytes.Buffer
	require.NoError(t, tracker(&text, &result.File{Results: []*result.Result{first}}, Options{}))
	var entries []trackerEntry
	require.NoError(t, json.Unmarshal(text.Bytes(), &entries))
	require.Equal(t, []trackerEntry{{Name: "crash / kafka / lost", Unit: "count", Value: result.Int(5), Range: "0..9", Extra: "seeds 1..3"}}, entries)
}
