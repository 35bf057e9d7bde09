package impact

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func withHarms(harms ...result.Harm) *result.Result {
	return &result.Result{Verdict: result.Pass, Ledger: &result.Ledger{}, Harms: harms}
}

func TestAllClear(t *testing.T) {
	for kind, clear := range map[result.HarmKind]bool{
		result.HarmLost: false, result.HarmSkipped: false, result.HarmDiscarded: false, result.HarmCorrupted: false, result.HarmPhantom: false,
		result.HarmDuplicate: true, result.HarmReordered: true, result.HarmFailed: true,
	} {
		require.Equal(t, clear, AllClear(withHarms(result.Harm{Kind: kind, Count: 1})), kind)
	}
	require.True(t, AllClear(withHarms()))
	require.False(t, AllClear(&result.Result{Verdict: result.Invalid}))
	require.False(t, AllClear(&result.Result{Verdict: result.Pass, NeverReturned: []result.Absence{{Name: "billing"}}}))
	require.False(t, AllClear(&result.Result{Verdict: result.Pass, Metrics: result.Metrics{"lost": result.Int(1)}}), "a result without a ledger")
}

func TestTheLargestLossIsOfAnySeed(t *testing.T) {
	first := withHarms(result.Harm{Kind: result.HarmLost, Count: 1})
	second := withHarms(result.Harm{Kind: result.HarmSkipped, Count: 4}, result.Harm{Kind: result.HarmSkipped, Count: 3})
	require.Equal(t, []Finding{{Figure: FigureOf(result.HarmSkipped), Run: second}, {Figure: FigureOf(result.HarmLost), Run: first}},
		Select(first, []*result.Result{first, second}))
}
