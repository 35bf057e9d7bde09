package main

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/result"
)

// This file reads the runs that a release before 0.9.0 has measured. Their downtime is the longest outage, and not the sum.

// blindNames are the names under which the figures of their blind predictions are scored. Prediction and real run have one
// definition there, so every figure counts.
var blindNames = map[string]string{"write_downtime": "write_outage", "read_downtime": "read_outage", "deliveries_stopped": "reads_stopped"}

// scored are the criteria of any blind prediction.
var scored = append(slices.Clone(verify.Criteria), verify.Criterion{Metric: "read_lagging", Label: "consumer lag", Time: true})

func criterionOf(metric string) verify.Criterion {
	return scored[slices.IndexFunc(scored, func(f verify.Criterion) bool { return f.Metric == metric })]
}

// sameMeaning has today's names for each redefined metric whose meaning is still measured. A stop of all clients is an outage too, which
// the earlier downtime could miss. The earlier read_downtime is not here, because it left out the time in which writes were down.
var sameMeaning = map[string][]string{
	"write_downtime": {"write_outage"}, "writes_stopped": {"writes_stopped", "write_outage"},
	"delivery_downtime": {"read_outage"}, "deliveries_stopped": {"reads_stopped", "read_outage"},
}

// translateMetrics returns those figures of a real run that today's can be compared with, under today's names.
func translateMetrics(stored result.Metrics) result.Metrics {
	if !stored.HasEarlierMeasure() {
		return stored
	}

	today := maps.Clone(stored)
	maps.DeleteFunc(today, func(name string, _ result.Number) bool { return result.IsRedefined(name) })
	for earlier, value := range stored {
		for _, name := range sameMeaning[earlier] {
			today[name] = max(today[name], value)
		}
	}
	return today
}
