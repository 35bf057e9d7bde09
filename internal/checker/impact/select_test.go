package impact

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestTheWorstRunIsChosenByTheGravestDifference(t *testing.T) {
	harm := func(kind result.HarmKind) func(*result.Result, int64) {
		return func(r *result.Result, n int64) { r.Harms = append(r.Harms, result.Harm{Kind: kind, Count: n}) }
	}
	aspects := []struct {
		name   string
		worsen func(r *result.Result, by int64)
	}{
		{"a failed check", func(r *result.Result, _ int64) { r.Verdict = result.Fail }},
		{"missing messages", harm(result.HarmSkipped)},
		{"kinds of problems", func(r *result.Result, _ int64) { r.Objections = []result.Objection{{Kind: Stuck}} }},
		{"messages lost after delivery", harm(result.HarmDiscarded)},
		{"availability", func(r *result.Result, by int64) { r.Metrics["read_availability"] = result.Int(100 - by) }},
		{"downtime", func(r *result.Result, by int64) { r.Metrics["write_downtime"] = result.Int(by) }},
		{"failed sends", harm(result.HarmFailed)},
	}
	newRun := func() *result.Result {
		return &result.Result{
			Verdict: result.Pass, Ledger: &result.Ledger{}, Objections: []result.Objection{},
			Metrics: result.Metrics{"write_downtime": 0, "writes_stopped": 0, "read_downtime": 0, "read_availability": result.Int(100)},
		}
	}

	for i, gravest := range aspects {
		slightly, inAllElse := newRun(), newRun()
		gravest.worsen(slightly, 1)
		for _, lesser := range aspects[i+1:] {
			lesser.worsen(inAllElse, 50)
		}
		require.Same(t, slightly, FindWorstRun([]*result.Result{inAllElse, slightly}), gravest.name)
		require.Same(t, slightly, FindWorstRun([]*result.Result{slightly, inAllElse}), gravest.name)
	}

	first := newRun()
	require.Same(t, first, FindWorstRun([]*result.Result{first, newRun()}), "of equal runs, the scenario's own seed needs no rerun")
	require.Nil(t, FindWorstRun(nil))
}
