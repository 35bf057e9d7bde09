package runner

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// A run can be ended at any moment. What is known until then is a result that every reader takes, and that says what it is.
func TestARunCanBeEndedAtAnyMoment(t *testing.T) {
	testflag.Long(t)
	for _, name := range []string{"primary-crash", "unclean-election"} {
		sc := load(t, name)
		for _, sys := range sc.Systems {
			whole := 0
			_, err := executeAs(manner{stop: func() bool { whole++; return false }}, sc, sys, 1, "", nil)
			require.NoError(t, err)
			for _, part := range []int{0, 1, 5, 20, 60, 99} {
				left := whole * part / 100
				x, err := executeAs(manner{stop: func() bool { left--; return left < 0 }}, sc, sys, 1, "", nil)
				require.NoError(t, err)
				require.True(t, x.stopped())
				var early *judged
				d := x.interrupted(func(little *judged) { early = little })
				require.Equal(t, result.Invalid, d.res.Verdict)
				require.Len(t, d.res.Invalid, 1)
				require.True(t, strings.HasPrefix(d.res.Invalid[0], "interrupted"), d.res.Invalid[0])
				require.NotContains(t, d.res.Metrics, "lost")
				require.Equal(t, d.res.Invalid, early.res.Invalid)
				text, err := (&result.File{Schema: result.Schema, Version: result.Version, Results: []*result.Result{d.res, early.res}}).Bytes()
				require.NoError(t, err)
				_, err = result.Read(name, text)
				require.NoError(t, err)
			}
		}
	}
}

// Interrupted, Run gives the runs that were done, and says how many are missing.
func TestInterruptedRun(t *testing.T) {
	testflag.Long(t)
	sc := load(t, "primary-crash")
	long, problems := scenarios.Load("long.yaml", []byte(`
name: long
duration: 24h
workload: {topics: 1, partitionsPerTopic: 10, messageSize: 100B, producersPerTopic: 10, producerRate: 10000, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper}
`))
	require.Empty(t, problems)
	usual := grace
	grace = time.Minute // a busy machine
	defer func() { grace = usual }()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	var asked time.Time
	f, err := Run(ctx, Options{Scenarios: []*scenarios.Scenario{sc, long}, Jobs: 1, Progress: func(done, _ int, _ string) {
		if done == len(sc.Systems) {
			time.AfterFunc(5*time.Second, func() { asked = time.Now(); cancel() })
		}
	}})
	require.ErrorIs(t, err, context.Canceled)
	require.Less(t, time.Since(asked), 5*time.Second, "much less on an idle machine")
	require.Equal(t, &result.Incomplete{Runs: len(sc.Systems), Of: len(sc.Systems) + 1}, f.Incomplete)
	require.Len(t, f.Results, len(sc.Systems)+1)
	require.Equal(t, libraryRun(t, "primary-crash").Results, f.Results[:len(sc.Systems)])
	last := f.Results[len(sc.Systems)]
	require.Regexp(t, `^interrupted, so the results are incomplete: the load ran for [0-9.]+ s of 86400 s, and \d+ of \d+ sends received a response$`, last.Invalid[0])
}
