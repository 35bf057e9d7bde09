package runner

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// checkDefects plays a result again without each historical behaviour that it is blamed on: what it was blamed for must
// not happen then.
func checkDefects(t *testing.T, name string, r *result.Result) {
	var tried []string
	for _, l := range blamed(r) {
		if l.Quirk == "" || slices.Contains(tried, l.Quirk) {
			continue
		}
		tried = append(tried, l.Quirk)
		sc := load(t, name)
		require.NoError(t, sc.Set(r.System+".quirks", "["+without(sc.System(r.System), l.Quirk)+"]"))
		f := run(t, Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{r.System}, Seeds: []uint64{r.Seed}})
		for _, still := range blamed(f.Results[0]) {
			require.NotEqual(t, l.Quirk, still.Quirk, "%s seed %d: %s although that is off", r.System, r.Seed, still.Cause)
			if still.Cause == l.Cause && !strings.HasPrefix(still.By, "status ") { // a weaker answer is no loss of what was promised
				require.Less(t, still.Count, l.Count, "%s seed %d: as many are %s without %s", r.System, r.Seed, l.Cause, l.Quirk)
			}
		}
	}
}

func blamed(r *result.Result) []result.Loss { return append(slices.Clone(r.Losses), r.Anomalies...) }

// without lists the historical behaviours of a system as quirks: does, with one of them off.
func without(sys *scenarios.System, off string) string {
	var list []string
	for _, q := range sys.Table.Quirks {
		switch {
		case q.Fixed:
		case q.Name == off || !sys.Set.Quirk(q.Name):
			list = append(list, "-"+q.Name)
		default:
			list = append(list, q.Name)
		}
	}
	return strings.Join(list, ", ")
}
