package study

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// outcome describes a metric that decides predictions.
type outcome struct {
	label i18n.Msg
	// reasons returns what a run gives as the causes of the metric's value. It is nil if runs give none.
	reasons func(*result.Result) []result.Reason
}

var outcomes = map[string]outcome{
	"acked":          {"messages acknowledged", nil},
	"delivered":      {"messages consumed", harmReasons(result.HarmLost, result.HarmWaiting)},
	"lost":           {"messages lost", harmReasons(result.HarmLost)},
	"skipped":        {"messages skipped", harmReasons(result.HarmSkipped)},
	"duplicates":     {"duplicate deliveries", harmReasons(result.HarmDuplicate)},
	"reordered":      {"messages out of order", harmReasons(result.HarmReordered)},
	"failed_sends":   {"failed sends", harmReasons(result.HarmFailed)},
	"weak_acks":      {"status other than SEND_OK", harmReasons(result.HarmWeak)},
	"write_outage":   {"longest write outage", incidentReasons(result.WriteSide, result.Down)},
	"read_outage":    {"longest read outage", incidentReasons(result.ReadSide, result.Down)},
	"reads_stopped":  {"longest outage of all reads", nil},
	"split_brain":    {"two masters for", nil},
	"throughput":     {"written per second", incidentReasons(result.WriteSide, result.Degraded)},
	"delivered_rate": {"consumed per second", slowReads},
	"network_bytes":  {"bytes on the network", nil},
	"p50":            {"median send latency", nil},
	"p99":            {"p99 send latency", nil},
	"e2e_p50":        {"median end-to-end latency", incidentReasons(result.ReadSide, result.Lagging)},
	"e2e_p99":        {"p99 end-to-end latency", slowReads},
	"e2e_max":        {"longest end-to-end latency", slowReads},
}

var slowReads = incidentReasons(result.ReadSide, result.Lagging, result.Degraded)

// MetricLabel returns the heading for one of a prediction's metrics.
func MetricLabel(metric string) result.Text { return i18n.T(outcomes[metric].label) }

// Cause returns the main cause of the first deciding figure that the run explains, or the zero Text. The main cause is the
// one that affected the most messages or lasted longest.
func (p Prediction) Cause(r *result.Result) result.Text {
	for _, metric := range p.Metrics {
		find := outcomes[metric].reasons
		if find == nil || r.Metrics[metric] == 0 {
			continue
		}
		if reasons := find(r); len(reasons) > 0 {
			return slices.MaxFunc(reasons, func(a, b result.Reason) int {
				return cmp.Or(cmp.Compare(a.Count, b.Count), cmp.Compare(a.To-a.From, b.To-b.From))
			}).Text
		}
	}
	return result.Text{}
}

// harmReasons finds the reasons of the largest harm of some kinds.
func harmReasons(kinds ...result.HarmKind) func(*result.Result) []result.Reason {
	return func(r *result.Result) []result.Reason {
		var largest result.Harm
		for _, h := range r.Harms {
			if slices.Contains(kinds, h.Kind) && h.Count > largest.Count {
				largest = h
			}
		}
		return largest.Reasons
	}
}

// incidentReasons finds the reasons of the longest incident of some kinds.
func incidentReasons(side result.Side, kinds ...result.IncidentKind) func(*result.Result) []result.Reason {
	return func(r *result.Result) []result.Reason {
		var longest result.Incident
		for _, in := range r.Incidents {
			if in.Side == side && slices.Contains(kinds, in.Kind) && in.Length() > longest.Length() {
				longest = in
			}
		}
		return longest.Reasons
	}
}
