package runner

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/testutil/chinese"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// reasonsFile is what a file of testdata/reasons expects: pieces of the lines "SIDE or HARM: BLOCKER: TEXT SETTING=VALUE [COUNT] END",
// where END says what ended the wait, or else whether the setting is incidental or decides.
type reasonsFile struct {
	Reasons []string `yaml:"x-reasons"`
}

func TestReasons(t *testing.T) {
	eachCase(t, "reasons", func(t *testing.T, file string, data []byte, want reasonsFile) {
		require.NotEmpty(t, want.Reasons)
		r := play(t, file, data, "")[0]
		for _, x := range r.Expectations {
			require.True(t, x.Pass, "%s, was %s", x.Check, x.Actual)
		}
		var lines []string
		add := func(of string, reasons []result.Reason) {
			require.NotEmpty(t, reasons, of)
			for _, x := range reasons {
				chinese.Require(t, x.Text)
				require.NotContains(t, x.Text.En+x.Text.Zh, "%!")
				end := cmp.Or(x.Until.En, map[bool]string{true: "incidental", false: "decides"}[x.Incidental])
				lines = append(lines, fmt.Sprintf("%s: %s: %s %s=%s [%d] %s", of, x.Blocker, x.Text.En, x.Setting, x.Value, x.Count, end))
			}
		}
		for _, in := range r.Incidents {
			add(string(in.Side), in.Reasons)
			at := in.From
			for _, x := range in.Reasons {
				require.Equal(t, at, x.From, "the reasons of an incident follow each other")
				at = x.To
			}
			require.Equal(t, in.To, at)
		}
		for _, h := range r.Harms {
			add(string(h.Kind), h.Reasons)
			require.NotEqual(t, string(blocker.Unknown), h.Reasons[0].Blocker, h.Kind)
		}
		for _, piece := range want.Reasons {
			require.Contains(t, strings.Join(lines, "\n"), piece)
		}
	})
}

// A run that has recorded its steps is not replayed for its outages, and explains them as a replay does.
func TestOutagesNeedNoReplay(t *testing.T) {
	sc := load(t, "primary-crash")
	x, err := execute(sc, sc.System("kafka"), sc.Seed, "", nil)
	require.NoError(t, err)
	recorded, err := x.judge()
	require.NoError(t, err)
	require.Nil(t, recorded.watched)
	require.NotEmpty(t, recorded.res.Outages[0].Budget)

	x.w.DiscardSteps()
	replayed, err := x.judge()
	require.NoError(t, err)
	require.NotNil(t, replayed.watched)
	require.Equal(t, replayed.res.Outages, recorded.res.Outages)
	require.Equal(t, replayed.res.Incidents, recorded.res.Incidents)

	plain := run(t, Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{"kafka"}, Plain: true}).Results[0]
	require.Equal(t, recorded.res.TraceHash, plain.TraceHash)
	require.Equal(t, recorded.res.Incidents, plain.Incidents)
}
