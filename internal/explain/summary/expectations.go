package summary

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file finds the harms and waits that explain a failed expectation, however small they are.

// metricSource says which findings can explain a bad value of some metrics: harms of some kinds, or else incidents of
// some kinds on one side. Both lists are in order of preference.
type metricSource struct {
	metrics string // separated by spaces
	harms   []result.HarmKind
	side    result.Side
	kinds   []result.IncidentKind
}

// The values of metricSource.kinds that several rows share.
var (
	downFirst    = []result.IncidentKind{result.Down, result.Degraded, result.Lagging}
	laggingFirst = []result.IncidentKind{result.Lagging, result.Down, result.Degraded}
	downOrPaused = []result.IncidentKind{result.Down, paused}
	degradedOnly = []result.IncidentKind{result.Degraded}
)

// deliveryMetrics have a row for each side, because deliveries also stop when nothing is written.
const deliveryMetrics = "deliveries_stopped deliveries_resumed delivery_downtime"

// metricSources leads from the metric of a failed expectation to the findings that explain it.
var metricSources = []metricSource{
	{metrics: "lost rpo loss_window", harms: []result.HarmKind{result.HarmLost, impact.Expired}},
	{metrics: "stranded", harms: []result.HarmKind{result.HarmLost}},
	{metrics: "skipped", harms: []result.HarmKind{result.HarmSkipped, result.HarmWaiting}},
	{metrics: "waiting", harms: []result.HarmKind{result.HarmWaiting}},
	{metrics: "corrupted", harms: []result.HarmKind{result.HarmCorrupted}},
	{metrics: "phantom", harms: []result.HarmKind{result.HarmPhantom}},
	{metrics: "failed_sends rejected unknown nacked given_up not_attempted", harms: []result.HarmKind{result.HarmFailed}},
	{metrics: "weak_acks", harms: []result.HarmKind{result.HarmWeak}},
	{metrics: "send_status", harms: []result.HarmKind{result.HarmWeak, result.HarmFailed}},
	{metrics: "duplicates redelivered", harms: []result.HarmKind{result.HarmDuplicate}},
	{metrics: "reordered", harms: []result.HarmKind{result.HarmReordered}},
	{metrics: "write_degraded", side: result.WriteSide, kinds: degradedOnly},
	{metrics: "read_degraded", side: result.ReadSide, kinds: degradedOnly},
	{metrics: "read_lagging late", side: result.ReadSide, kinds: laggingFirst},
	{metrics: "writes_stopped writes_resumed write_outage write_outage_partial write_unavailable failover", side: result.WriteSide, kinds: downOrPaused},
	{
		metrics: "write_downtime write_availability write_availability_partial write_served late_acks read_idle p50 p99 p999 max",
		side:    result.WriteSide, kinds: downFirst,
	},
	{
		metrics: "read_downtime read_outage read_outage_partial read_unavailable read_availability read_availability_partial read_served " +
			"late_deliveries e2e_p50 e2e_p99 e2e_p999 e2e_max",
		side: result.ReadSide, kinds: downFirst,
	},
	{metrics: deliveryMetrics, side: result.ReadSide, kinds: []result.IncidentKind{result.Down}},
	{metrics: deliveryMetrics, side: result.WriteSide, kinds: downOrPaused},
}

// SplitCheck returns the names and numbers in an expectation. The first is its metric.
func SplitCheck(check string) []string {
	return strings.FieldsFunc(check, func(r rune) bool { return !strings.ContainsRune("abcdefghijklmnopqrstuvwxyz_0123456789", r) })
}

// listFailed returns the findings that the failed expectations of a run are about.
func listFailed(r *result.Result) (list []finding) {
	for _, e := range r.Expectations {
		words := SplitCheck(e.Check)
		if e.Pass || len(words) == 0 {
			continue
		}

		for _, source := range metricSources {
			if !slices.Contains(strings.Fields(source.metrics), words[0]) {
				continue
			}
			if f, ok := source.find(r); ok {
				f.Run = r
				list = append(list, f)
			}
		}
	}
	return list
}

// find returns the most preferred harm or incident of the source that a run has.
func (source *metricSource) find(r *result.Result) (f finding, ok bool) {
	for _, kind := range source.harms {
		if impact.Count(r, kind) > 0 {
			f.Figure = impact.FigureOf(kind)
			return f, true
		}
	}

	for _, kind := range source.kinds {
		f.Figure = impact.Figure{Side: source.side, Kind: kind, Metric: result.IncidentMetric(source.side, kind), Rank: impact.RankDown}
		f.incident = impact.FindLongest(r, source.side, kind)

		// impact.FindLongest ignores an incident that held up only stray messages, but an expectation can fail on one.
		i := slices.IndexFunc(r.Incidents, func(in result.Incident) bool { return in.Side == source.side && in.Kind == kind })
		if f.incident == nil && i >= 0 {
			f.incident = &r.Incidents[i]
		}
		if kind == paused {
			f.incident = findPause(r)
		}
		if f.incident != nil {
			return f, true
		}
	}
	return f, false
}

// paused is the kind of a gap in all writes that was too short to be an incident. It occurs only in findings, never in a result.
const paused result.IncidentKind = "paused"

// findPause returns the longest outage whose reasons are known as an incident of the kind paused, or nil.
func findPause(r *result.Result) (longest *result.Incident) {
	for _, o := range r.Outages {
		if len(o.Reasons) > 0 && (longest == nil || o.To-o.From > longest.Length()) {
			longest = &result.Incident{Side: result.WriteSide, Kind: paused, From: o.From, To: o.To, Reasons: o.Reasons}
		}
	}
	return longest
}
