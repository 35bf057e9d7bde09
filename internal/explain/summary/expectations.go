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
)

// readMetrics have a row for each side, because reads are also down when nothing is written.
const readMetrics = "read_availability read_downtime read_outage reads_stopped"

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
	{metrics: "peak_lag late", side: result.ReadSide, kinds: laggingFirst},
	{metrics: "write_availability write_downtime write_outage writes_stopped late_acks p50 p99 p999 max", side: result.WriteSide, kinds: downFirst},
	{metrics: readMetrics + " late_deliveries e2e_p50 e2e_p99 e2e_p999 e2e_max", side: result.ReadSide, kinds: downFirst},
	{metrics: readMetrics, side: result.WriteSide, kinds: downFirst},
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

		if f.incident != nil {
			return f, true
		}
	}
	return f, false
}
