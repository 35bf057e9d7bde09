package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/result"
)

func TestASummarySaysWhatDoesNotAgree(t *testing.T) {
	summarize := func(today standing, verdict verify.Verdict) cellSummary {
		run := &cellRun{Report: &verify.Report{Systems: []*verify.System{{Verdict: verdict}}}, Table: cellPrediction{Show: result.ShowLoss}}
		return (&cell{runs: []*cellRun{run}}).summarize(today)
	}

	require.Equal(t, "0 lost or skipped in one run, which agrees", summarize(standing{}, verify.Agrees).Text.En)
	require.Equal(t, summarize(standing{}, verify.Agrees), summarize(standing{}, verify.Differs), "a cell has one verdict")

	both := summarize(standing{Loss: notReproduced, Downtime: differs}, verify.Agrees)
	require.Regexp(t, `one run; the downtime contradicts the table; the loss, a race, was not reproduced$`, both.Text.En)
}

func TestTheScoreAddsUp(t *testing.T) {
	score := cellScore{ran: 50, agreeing: 44, races: 4, unpredictedLosses: 1}
	require.Regexp(t, `agreed with 44 of 50 .* In 4, .* other 2 differed\. .*, 1 had a loss`, score.word().En)
}
