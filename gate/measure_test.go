package gate

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/result"
)

// measuredAs returns a result with only some metrics, in whole units.
func measuredAs(all ...map[string]int64) *result.File {
	return file(func(r *result.Result) {
		r.Metrics = result.Metrics{}
		for _, values := range all {
			for name, v := range values {
				r.Metrics[name] = result.Int(v)
			}
		}
	})
}

// The metrics of one outage of ten seconds, today and before 0.9.0.
var (
	current = map[string]int64{
		"write_availability": 80, "read_availability": 80, "write_downtime": 10, "read_downtime": 10, "write_outage": 10, "read_outage": 10,
		"writes_stopped": 10, "reads_stopped": 10, "peak_lag": 100, "lost": 0, "throughput": 50,
	}
	earlier = map[string]int64{
		"write_served": 80, "read_served": 80, "write_availability": 99, "write_downtime": 10, "delivery_downtime": 10, "read_downtime": 0,
		"write_outage": 1, "writes_stopped": 1, "deliveries_stopped": 1, "lost": 0, "throughput": 50,
	}
)

func TestEachMetricOfAvailabilityFailsByItself(t *testing.T) {
	for metric, worse := range map[string]int64{
		"write_availability": 70, "read_availability": 70, "write_downtime": 20, "read_downtime": 20, "write_outage": 20, "read_outage": 20,
		"writes_stopped": 20, "reads_stopped": 20, "peak_lag": 200,
	} {
		was, is := measuredAs(current), measuredAs(current, map[string]int64{metric: worse})
		c := compared(was, is)
		require.Equal(t, "regression", c.Verdict, metric)
		require.Len(t, c.Problems("en"), 1, metric)
		require.Equal(t, Improvement, classOf(compared(is, was), metric), metric)
	}
}

func TestLagOfASecondOfTheLoadIsTolerated(t *testing.T) {
	for _, c := range []struct {
		was, is int64
		want    Class
	}{{0, 50, Within}, {0, 51, Regression}, {100, 150, Within}, {100, 151, Regression}} {
		was, is := measuredAs(current, map[string]int64{peakLag: c.was}), measuredAs(current, map[string]int64{peakLag: c.is})
		require.Equal(t, c.want, classOf(compared(was, is), peakLag), "%v", c)
	}
}

func TestLongerOutageIsToldByTheDowntimeOfEachSide(t *testing.T) {
	longer := maps.Clone(current)
	maps.Copy(longer, map[string]int64{
		"write_availability": 40, "read_availability": 40, "write_downtime": 30, "read_downtime": 30, "write_outage": 30, "read_outage": 30,
		"writes_stopped": 30, "reads_stopped": 30, "peak_lag": 900, "p99": 30, "e2e_p99": 30,
	})
	c := compared(measuredAs(current, map[string]int64{"p99": 10, "e2e_p99": 10}), measuredAs(longer))
	require.Equal(t, []string{"crash kafka: write downtime 10 s -> 30 s, 3×", "crash kafka: read downtime 10 s -> 30 s, 3×"}, c.Problems("en"))
}

func TestMeasuresAreNotSetAgainstEachOther(t *testing.T) {
	twice := func(f *result.File) *result.File {
		other := *f.Results[0]
		other.Scenario = "pause"
		f.Results = append(f.Results, &other)
		return f
	}
	old, fresh := twice(measuredAs(earlier)), twice(measuredAs(current))
	own := Budget{Metric: "write_outage", Absolute: true}

	for _, c := range []*Comparison{compared(old, fresh, own), compared(fresh, old, own), CompareExact(old, fresh, false)} {
		require.Equal(t, "incomplete", c.Verdict)
		require.Empty(t, c.Rows)
		require.Equal(t, []Doubt{OtherMeasure}, doubts(c))
		require.Equal(t, 1, strings.Count(text(t, c), "renew the baseline"))
	}

	c := compared(old, fresh)
	c.Enforce(c.acceptances(), true)
	require.Equal(t, "incomplete", c.Verdict, "no line accepts it")

	for metric, worse := range map[string]int64{"lost": 1, "throughput": 25} {
		require.Equal(t, Regression, classOf(compared(measuredAs(earlier), measuredAs(current, map[string]int64{metric: worse})), metric))
	}
}

func TestAuditsOfTwoMeasuresAreComparedWithoutTheirOutages(t *testing.T) {
	stop, lose := suffer("dies", 1, auditrecord.Writes, result.Never), suffer("dies", 1, auditrecord.Lost, one)
	for name, c := range map[string]struct {
		version string
		now     edits
		want    string
	}{
		"an outage, by one measure":  {"0.8.0", edits{stop}, "regression"},
		"an outage, by two measures": {"0.9.0", edits{stop}, "incomplete"},
		"a loss, by two measures":    {"0.10.0", edits{lose, setKey("acks")}, "regression"},
	} {
		base, now := auditWith(nil), auditWith(c.now)
		base.Version, now.Version = "0.8.0", c.version
		got := CompareAudits(base, now)
		require.Equal(t, c.want, got.Verdict, name)
		require.Equal(t, c.version != base.Version, slices.Contains(doubts(got), OtherMeasure), name)
	}
}

func TestEarlierResultsAreComparedByTheirStoredNumbers(t *testing.T) {
	require.Equal(t, "ok", compared(measuredAs(earlier), measuredAs(earlier)).Verdict)
	for _, c := range []struct {
		stored, metric string
		worse          int64
	}{
		{"write_served", "write_availability", 70}, {"read_served", "read_availability", 70}, {"write_downtime", "write_downtime", 20},
		{"delivery_downtime", "read_downtime", 20}, {"writes_stopped", "writes_stopped", 5}, {"deliveries_stopped", "reads_stopped", 5},
	} {
		row := compared(measuredAs(earlier), measuredAs(earlier, map[string]int64{c.stored: c.worse})).Rows[0]
		require.Equal(t, []any{c.metric, Regression, result.Int(earlier[c.stored]), result.Int(c.worse)}, []any{row.Metric, row.Class, row.Base, row.New})
	}
}

func TestBudgetOfAFormerMetric(t *testing.T) {
	for name, c := range map[string]struct {
		budgets, metric string
		was, is         int64
		want            string
	}{
		"holds for the successor":            {"failover=2", "write_outage", 10, 12, "ok"},
		"and is its limit":                   {"failover=2", "write_outage", 10, 13, "regression"},
		"does not weaken the successor's":    {"write_outage=1 failover=9", "write_outage", 10, 13, "regression"},
		"nor that of another former metric":  {"write_outage_partial=1 failover=9", "write_outage", 10, 13, "regression"},
		"a flag is no number of seconds":     {"writes_resumed=100%", "writes_stopped", 10, 13, "regression"},
		"a latency within a second is quick": {"read_lagging=0", "e2e_max", 0, 1, "ok"},
		"a longer one is not":                {"read_lagging=0", "e2e_max", 0, 2, "regression"},
	} {
		var own []Budget
		for text := range strings.FieldsSeq(c.budgets) {
			b, err := ParseBudget(text)
			require.NoError(t, err, name)
			own = append(own, b)
		}
		was, is := measuredAs(map[string]int64{c.metric: c.was}), measuredAs(map[string]int64{c.metric: c.is})
		require.Equal(t, c.want, compared(was, is, own...).Verdict, name)
		require.Contains(t, own[len(own)-1].Warning().En, c.metric, name)
	}

	b, err := ParseBudget("write_outage=1")
	require.NoError(t, err)
	require.Zero(t, b.Warning())
}
