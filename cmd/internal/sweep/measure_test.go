package sweep

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestDistributionsDoNotMixMeasures(t *testing.T) {
	earlier := Line{Scenario: "crash", System: "kafka", Seed: 1, Metrics: result.Metrics{
		"write_served": result.Int(80), "write_availability": result.Int(99), "write_downtime": result.Int(10), "failover": result.Int(9), "lost": result.Int(3),
	}}
	later := Line{Scenario: "crash", System: "kafka", Seed: 2, Metrics: result.Metrics{
		"write_availability": result.Int(70), "read_availability": result.Never, "write_downtime": result.Int(30), "lost": 0,
	}}
	earlier.slim()
	later.slim()

	const caveat = "leave out 1 run from before 0.9.0"
	for name, c := range map[string]struct {
		lines []Line
		want  map[string][]result.Number
		text  string
	}{
		"earlier": {[]Line{earlier},
			map[string][]result.Number{"lost": {result.Int(3)}, "write_downtime": {result.Int(10)}, "failover": {result.Int(9)}}, "9.000 s"},
		"later": {[]Line{later},
			map[string][]result.Number{"lost": {0}, "write_downtime": {result.Int(30)}, "write_availability": {result.Int(70)}}, "70.000 %"},
		"both": {[]Line{earlier, later},
			map[string][]result.Number{"lost": {0, result.Int(3)}, "write_downtime": {result.Int(30)}, "write_availability": {result.Int(70)}}, caveat},
	} {
		s, got := Summarize(Header{}, c.lines, true), map[string][]result.Number{}
		for _, d := range s.Columns[0].Distributions {
			got[d.Metric] = d.values
		}
		require.Equal(t, c.want, got, name)

		var table, page strings.Builder
		require.NoError(t, s.Write(&table, "table", "en"))
		require.NoError(t, s.Write(&page, "html", "en"))
		require.Contains(t, table.String(), c.text, name)
		require.Equal(t, len(c.lines) > 1, strings.Contains(page.String(), caveat), name)
	}
}
