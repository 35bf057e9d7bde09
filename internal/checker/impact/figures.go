package impact

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file lists the harms that the table of a report shows, and says from which size they matter.

// Figure is a harm in the table: the messages with one kind of harm, or else the incidents of one side and kind.
type Figure struct {
	Harm result.HarmKind
	Side result.Side
	Kind result.IncidentKind
	// Metric measures it in expectations and in advice.
	Metric string
	Rank   Rank
}

// Rank orders harms. Lower is worse.
type Rank int

// The ranks.
const (
	RankLoss Rank = iota
	RankDown
	RankErased
	RankFailed
	RankDegraded
	RankLagging
	RankMinor
)

var figures = []Figure{
	{Harm: result.HarmLost, Metric: "lost", Rank: RankLoss},
	{Harm: Expired, Metric: "lost", Rank: RankLoss},
	{Harm: result.HarmSkipped, Metric: "skipped", Rank: RankLoss},
	{Harm: result.HarmCorrupted, Metric: "corrupted", Rank: RankLoss},
	{Harm: result.HarmPhantom, Metric: "phantom", Rank: RankLoss},
	{Side: result.WriteSide, Kind: result.Down, Metric: "write_downtime", Rank: RankDown},
	{Side: result.ReadSide, Kind: result.Down, Metric: "read_downtime", Rank: RankDown},
	{Harm: result.HarmDiscarded, Rank: RankErased},
	{Harm: result.HarmFailed, Metric: "failed_sends", Rank: RankFailed},
	{Harm: result.HarmWaiting, Metric: "skipped", Rank: RankFailed},
	{Side: result.WriteSide, Kind: result.Degraded, Metric: "write_availability", Rank: RankDegraded},
	{Side: result.ReadSide, Kind: result.Degraded, Metric: "read_availability", Rank: RankDegraded},
	{Harm: result.HarmWeak, Metric: "weak_acks", Rank: RankLagging},
	{Side: result.ReadSide, Kind: result.Lagging, Metric: "peak_lag", Rank: RankLagging},
	{Harm: result.HarmDuplicate, Metric: "duplicates", Rank: RankMinor},
	{Harm: result.HarmReordered, Metric: "reordered", Rank: RankMinor},
}

// Recovery stands for a cluster that does not recover. A table has no column for that, but a fix can end it.
var Recovery = Figure{Metric: Metric, Rank: RankDown}

// FigureOf returns the figure of a kind that KindOf can return.
func FigureOf(kind result.HarmKind) Figure {
	return figures[slices.IndexFunc(figures, func(f Figure) bool { return f.Harm == kind })]
}

// Measure returns the number of messages, or the length of the longest incident. It decides what a report explains.
func (f Figure) Measure(r *result.Result) result.Number {
	if f == Recovery {
		return result.Int(int64(len(Filter(Objections(r), Stuck))))
	}
	if f.Harm != "" {
		return result.Int(Count(r, f.Harm))
	}
	if in := FindLongest(r, f.Side, f.Kind); in != nil {
		return in.Length()
	}
	return 0
}

// Value returns the number of messages, or the value of the metric.
func (f Figure) Value(r *result.Result) result.Number {
	if f.Harm != "" {
		return f.Measure(r)
	}
	return r.Metrics[f.Metric]
}

// IsLoss reports whether the figure counts messages that are missing or wrong, for their consumers or in the log.
func (f Figure) IsLoss() bool { return f.Harm != "" && f.Rank <= RankErased }

// Target is the name under which advice measures the harm. Erased messages have no metric, so it is their kind.
func (f Figure) Target() string { return cmp.Or(f.Metric, string(f.Harm)) }

// BriefStop is the downtime of a second or two that any failover has. It needs no fix.
const BriefStop result.Number = 3_000_000 // 3 s

// FewMessages is about as many as are in flight when a server crashes.
const FewMessages = 10

// Threshold returns from how many messages a harm that destroys no data gets a cause in the report and a fix in the advice:
// from ten, from one percent of a smaller run, and from the first if an expectation names its metric.
func Threshold(r *result.Result, metric string) result.Number {
	if expects(r, metric) {
		return result.Int(1)
	}
	if attempted := r.Metrics["attempted"]; attempted > 0 {
		return min(result.Int(FewMessages), attempted/100)
	}
	return result.Int(FewMessages)
}

func expects(r *result.Result, metric string) bool {
	return slices.ContainsFunc(r.Expectations, func(e result.Expectation) bool { return strings.HasPrefix(e.Check, metric) })
}

// IsNotable reports whether a run has so much of a harm that the report tells its cause.
func (f Figure) IsNotable(r *result.Result) bool {
	size := f.Measure(r)
	writes, _ := MeasureService(r, result.WriteSide)
	reads, _ := MeasureService(r, result.ReadSide)
	switch {
	case size == 0:
		return false
	case f.Side == result.ReadSide && IsAftermath(size, min(reads.Stopped.Length, writes.Outage.Length)):
		return false
	case f.Side == result.ReadSide && f.Kind != result.Down && !Exceeds(size, reads.Outage.Length):
		return false
	case f.Harm == "": // slow service that is no longer than a worse incident of its side is a part of that
		return !slices.ContainsFunc(figures, func(worse Figure) bool {
			return worse.Side == f.Side && worse.Rank < f.Rank && !Exceeds(size, worse.Measure(r))
		})
	case f.Rank <= RankErased || f.Harm == result.HarmWaiting:
		return true
	case f.Harm == result.HarmReordered && !slices.ContainsFunc(r.Harms, isReorderedByFailure):
		return expects(r, f.Metric)
	}
	return size >= Threshold(r, f.Metric)
}

// IsAftermath reports whether an incident is too brief to matter beside an outage: clients take a few retries to find a new leader.
func IsAftermath(length, outage result.Number) bool { return length < min(result.Int(3), outage/2) }

// Exceeds reports whether a figure is over a tenth larger than another.
func Exceeds(a, b result.Number) bool { return a > b+b/10 }

// isReorderedByFailure tells reordering that has a cause on some host from that of a setup which guarantees no order.
func isReorderedByFailure(h result.Harm) bool {
	return h.Kind == result.HarmReordered && slices.ContainsFunc(h.Reasons, func(why result.Reason) bool { return why.Host != "" })
}

// StartsBehind reports whether consumer lag is the starting point of a failure scenario, and not its outcome.
func StartsBehind(r *result.Result) bool {
	fromStart := func(in result.Incident) bool { return in.Kind == result.Lagging && in.From <= 0 }
	later := func(f result.Fault) bool { return f.From > 0 }
	return slices.ContainsFunc(r.Incidents, fromStart) && slices.ContainsFunc(r.Faults, later) && !expects(r, "peak_lag")
}

// FindLongest returns the longest incident of a side and kind, or nil. For a result without a
// ledger, the longest gap between two successes stands in for downtime.
func FindLongest(r *result.Result, side result.Side, kind result.IncidentKind) (longest *result.Incident) {
	if r.Ledger == nil && r.Metrics.HasEarlierMeasure() && kind == result.Down {
		if gap, open, _ := findLongestGap(r, side); gap > 0 {
			return &result.Incident{Side: side, Kind: kind, To: gap, Open: open}
		}
	}
	for i := range r.Incidents {
		in := &r.Incidents[i]
		if in.Side == side && in.Kind == kind && (longest == nil || in.Worse(longest)) {
			longest = in
		}
	}
	return longest
}

// findLongestGap stands in for the stop in a result of an earlier release. Its read gaps leave out the time in which writes
// were down, so a zero then proves nothing.
func findLongestGap(r *result.Result, side result.Side) (gap result.Number, open, ok bool) {
	gap, ok = r.Metrics[string(side)+"_outage"]
	open = slices.ContainsFunc(r.Outages, func(o result.Outage) bool {
		return o.Open && o.Kind == string(side) && o.Scope == "full" && o.To-o.From >= gap
	})
	_, current := r.Metrics["writes_stopped"] // it lacks the other stop only if its consumers read nothing but dead letters
	return gap, open, ok && !current && (gap > 0 || r.Metrics["write_outage"] == 0)
}
