package gate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/result"
)

func TestVerdictsOnRates(t *testing.T) {
	const overload = "with a broker down, the cluster sustains only 90/s of its load of 100/s"
	rates := func(load, healthy, down int64) *auditrecord.Rates {
		return &auditrecord.Rates{Load: result.Int(load), States: [2]auditrecord.Rate{{Value: result.Int(healthy)}, {Value: result.Int(down)}}}
	}

	offline := rates(100, 200, 600)
	offline.States[1].Offline = 4

	for name, c := range map[string]struct {
		was, is   *auditrecord.Rates
		hasDefect bool   // on both sides
		want      string // "" if it passes
		isFinal   bool
	}{
		"a small fall below the load": {was: rates(100, 200, 110), is: rates(100, 200, 90), want: overload, isFinal: true},
		"a higher load":               {was: rates(80, 200, 90), is: rates(100, 200, 90), want: overload, isFinal: true},
		"a small fall to the load":    {was: rates(100, 200, 110), is: rates(100, 200, 100)},
		"an overload on both sides":   {was: rates(100, 200, 95), is: rates(100, 200, 90)},
		"an outage":                   {was: rates(100, 200, 110), is: rates(100, 200, 0), want: "with a broker down, the sustainable throughput falls by 100 %"},
		"partitions back online":      {was: offline, is: rates(100, 200, 90)},
		"beside an old defect":        {was: rates(0, 200, 110), is: rates(0, 0, 0), hasDefect: true, want: "the sustainable throughput falls by 100 %"},
	} {
		t.Run(name, func(t *testing.T) {
			cluster := auditedCluster{Name: "shop", Model: "kafka", Record: &auditrecord.Record{}}
			if c.hasDefect {
				cluster.Findings = []auditrecord.Finding{{ID: "defect", Healthy: true}}
			}
			comparison := &Comparison{}
			comparison.judgeCluster(cluster, cluster)
			comparison.AddThroughput([]auditrecord.Throughput{{Name: "shop", Model: "kafka", Base: c.was, New: c.is,
				FindCost: func() auditrecord.Cost { return auditrecord.Cost{} }}}, nil)

			problems := strings.Join(comparison.Problems("en"), "\n")
			require.Contains(t, problems, c.want)
			require.Equal(t, c.want == "", comparison.Verdict == "ok", problems)

			comparison.Enforce(Accepted{"shop kafka.failure=healthy", "shop kafka.failure=broker-down"}, true)
			require.Equal(t, c.isFinal, comparison.Verdict == "regression")
		})
	}
}
