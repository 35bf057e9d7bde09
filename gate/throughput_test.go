package gate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/result"
)

func makeRates(load, healthy, down int64) *auditrecord.Rates {
	return &auditrecord.Rates{Load: result.Int(load), States: [2]auditrecord.Rate{{Value: result.Int(healthy)}, {Value: result.Int(down)}}}
}

func TestVerdictsOnRates(t *testing.T) {
	const overload = "with a broker down, the cluster sustains only 90/s of its load of 100/s"

	offline := makeRates(100, 200, 600)
	offline.States[1].Offline = 4

	for name, c := range map[string]struct {
		was, is   *auditrecord.Rates
		hasDefect bool   // on both sides
		want      string // "" if it passes
		isFinal   bool
	}{
		"a small fall below the load": {was: makeRates(100, 200, 110), is: makeRates(100, 200, 90), want: overload, isFinal: true},
		"a higher load":               {was: makeRates(80, 200, 90), is: makeRates(100, 200, 90), want: overload, isFinal: true},
		"a small fall to the load":    {was: makeRates(100, 200, 110), is: makeRates(100, 200, 100)},
		"an overload on both sides":   {was: makeRates(100, 200, 95), is: makeRates(100, 200, 90)},
		"an outage": {was: makeRates(100, 200, 110), is: makeRates(100, 200, 0),
			want: "with a broker down, the sustainable throughput falls by 100 %"},
		"partitions back online": {was: offline, is: makeRates(100, 200, 90)},
		"beside an old defect":   {was: makeRates(0, 200, 110), is: makeRates(0, 0, 0), hasDefect: true, want: "the sustainable throughput falls by 100 %"},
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

func TestAnOverloadThatIsNoRegressionIsNamed(t *testing.T) {
	for name, c := range map[string]struct {
		was, is *auditrecord.Rates
		want    string
	}{
		"a new cluster":      {nil, makeRates(100, 90, 50), "the cluster does not sustain the stated load of 100/s"},
		"with a broker down": {makeRates(100, 200, 95), makeRates(100, 200, 90), "with a broker down, neither side sustains the stated load of 100/s"},
		"an outage":          {nil, makeRates(100, 200, 0), ""},
	} {
		cluster, comparison := auditedCluster{Name: "shop", Model: "kafka", Record: &auditrecord.Record{}}, &Comparison{}
		comparison.judgeCluster(cluster, cluster)
		comparison.AddThroughput([]auditrecord.Throughput{{Name: "shop", Model: "kafka", Base: c.was, New: c.is}}, nil)

		warnings := strings.Join(comparison.Warnings("en"), "")
		require.Equal(t, c.want, strings.TrimPrefix(warnings, "not judged: shop kafka: "), name)
	}
}

func TestANewClusterIsNotCalledUnchanged(t *testing.T) {
	cluster := auditedCluster{Name: "shop", Model: "kafka", Record: &auditrecord.Record{}, Events: []auditrecord.Event{{ID: "dies"}}}
	cluster.Events[0].Downtime.Writes = result.Never
	c := &Comparison{}
	c.judgeNewCluster(cluster)
	c.AddThroughput([]auditrecord.Throughput{{Name: "shop", Model: "kafka"}}, nil)
	c.tabulate()

	require.Len(t, c.Benchmarks, 1)
	require.Empty(t, c.Benchmarks[0].Notes)
}
