package report

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestTheHistoryHasTheWorstOfEachColumnAndNothingElse(t *testing.T) {
	run := func(seed uint64, downtime, during int64) *result.Result {
		rate := func(n int64) result.Metrics {
			return result.Metrics{"kept_throughput": result.Int(n), "throughput": result.Int(n)}
		}
		return &result.Result{
			Scenario: "crash", System: "kafka", Seed: seed, Verdict: result.Pass,
			Metrics: result.Metrics{
				"write_downtime": result.Int(downtime), "write_outage": result.Int(downtime), "write_availability": result.Int(100 - downtime),
				"read_downtime": 0, "read_outage": 0, "read_availability": result.Int(100), "peak_lag": result.Int(7),
				"p99": result.Int(1), "duplicates": result.Int(300), "kept_throughput": result.Int(15),
			},
			Phases: result.Phases{"steady": rate(20), "fault": rate(during), "recovery": rate(10)},
		}
	}

	var text bytes.Buffer
	require.NoError(t, tracker(&text, &result.File{Results: []*result.Result{run(1, 10, 4), run(2, 30, 0), run(3, 20, 2)}}, Options{}))
	var all []Series
	require.NoError(t, json.Unmarshal(text.Bytes(), &all))

	var got []string
	for _, s := range all {
		got = append(got, s.Name+" "+s.Value.String()+" "+s.Unit+prefixed(" ", s.Range))
	}
	require.Equal(t, []string{
		"crash / kafka / write_unavailability 30 % 10..30",
		"crash / kafka / read_unavailability 0 %",
		"crash / kafka / write_downtime 30 s 10..30",
		"crash / kafka / read_downtime 0 s",
		"crash / kafka / lost 0 messages",
		"crash / kafka / failed_sends 0 messages",
		"crash / kafka / peak_lag 7 messages",
		"crash / kafka / time_per_message_before 50000 us",
		"crash / kafka / time_per_message_during 1000000 us 250000..1000000",
		"crash / kafka / time_per_message_after 100000 us",
	}, got)
	require.Equal(t, "write availability 70%\nworst of the seeds 1..3", all[0].Extra)
}
