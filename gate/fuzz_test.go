package gate

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// FuzzParseBudget: a budget that is taken is written as it is read.
func FuzzParseBudget(f *testing.F) {
	f.Add("duplicates=1")
	f.Add("write_outage=2.5%")
	f.Add("lost.unreplicated-tail=1e3")
	f.Add("read_lagging=5")
	f.Add("p99=null")
	f.Fuzz(func(t *testing.T, text string) {
		b, err := ParseBudget(text)
		if err != nil {
			return
		}
		again, err := ParseBudget(b.Metric + "=" + b.String())
		require.NoError(t, err)
		b.former, b.floor = "", 0 // a former metric is written as its successor
		require.Equal(t, b, again)
	})
}

// FuzzCompare: any two results can be compared and shown, and one that is compared with itself is no worse.
func FuzzCompare(f *testing.F) {
	good, err := file(nil).Bytes()
	require.NoError(f, err)
	worse, err := file(set("write_outage", result.Never)).Bytes()
	require.NoError(f, err)
	f.Add(good, worse, "5")
	f.Add(good, []byte(`{"schema":"mqsim.result/v1","version":"2","results":[{"scenario":"crash","system":"kafka","seed":42,"verdict":"fail","window":[0,1],"metrics":{"lost":9000000000000,"p99":-1}}]}`), "100")
	f.Fuzz(func(t *testing.T, base, now []byte, percent string) {
		a, err := result.Read("base", base)
		if err != nil {
			return
		}
		b, err := result.Read("now", now)
		if err != nil {
			return
		}
		share, err := result.ParseNumber(percent)
		if err != nil || share < 0 {
			return
		}
		budgets := Budgets(share, nil)
		c := Compare(a, b, budgets, false)
		for _, format := range []string{"table", "markdown", "json"} {
			require.NoError(t, c.Write(io.Discard, format, "zh", true))
		}
		require.Equal(t, len(a.Results), c.Runs+len(c.Missing))
		same := Compare(a, a, budgets, false)
		if len(index(a, keyOf)) == len(a.Results) {
			require.Equal(t, "ok", same.Verdict)
		}
	})
}
