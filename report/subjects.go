package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/result"
)

// This file turns the harms that impact.Select finds, and those on which expectations fail, into the subjects of paragraphs.

// subject is the content of one paragraph: a finding in one run of a system, and its mitigation.
type subject struct {
	system  *system
	run     *result.Result
	finding *finding
	// fix is the entry of the run's advice that the paragraph shows, or nil.
	fix *result.Advice
	// repeated is set if an earlier subject of the same system shows the same changes as its fix.
	repeated bool

	// also has further harms of the system, and further marks each of these.
	also    []*subject
	further bool
	// alone says that the heading is about one incident, because an earlier one has counted all of its kind.
	alone bool
}

// otherSeed reports whether the subject's run has another seed than the one that the report shows.
func (sub *subject) otherSeed() bool { return !slices.Contains(sub.system.runs, sub.run) }

// subjects returns the subjects of all systems, in the order of the systems.
func (s *section) subjects() (all []*subject) {
	for _, sys := range s.systems {
		all = append(all, s.subjectsOf(sys)...)
	}
	return all
}

// subjectsOf returns the subjects of a system, its loss first, with at most one of each kind. It returns nil if the system
// has no run to show.
func (s *section) subjectsOf(sys *system) (list []*subject) {
	r := shownRun(sys)
	if r == nil {
		return nil
	}

	var further, outages []*subject
	for _, selected := range impact.Select(r, sys.everySeed) {
		sub := newSubject(sys, selected)
		if selected.Main {
			list = append(list, sub)
		} else {
			further = append(further, sub)
		}
		outages = append(outages, sub.listOtherOutages()...)
	}

	for _, f := range failedFindings(r) {
		sameKind := func(sub *subject) bool { return sub.finding.sameKind(f) }
		if f != nil && !slices.ContainsFunc(list, sameKind) {
			list = append(list, &subject{system: sys, run: r, finding: f})
		}
	}
	addFurther(list, append(further, outages...))

	for i, sub := range list {
		sub.fix = sub.finding.mitigation(sub.run.Advice)
		sameFix := func(earlier *subject) bool { return earlier.fix != nil && slices.Equal(earlier.fix.Set, sub.fix.Set) }
		sub.repeated = sub.fix != nil && slices.ContainsFunc(list[:i], sameFix)
	}
	return list
}

// newSubject returns the subject for a selected harm, without its fix.
func newSubject(sys *system, selected impact.Finding) *subject {
	r := selected.Run
	for _, whole := range shownRun(sys).Spread.Explained() {
		if whole.Seed == r.Seed && selected.Measure(whole) > 0 {
			r = whole
		}
	}

	if selected.Harm != "" {
		return &subject{system: sys, run: r, finding: harmFinding(r, harmColumnOf(selected.Harm))}
	}
	return &subject{system: sys, run: r, finding: sideFinding(r, impact.FindLongest(r, selected.Side, selected.Kind))}
}

// lossOf returns the subject for the largest loss of a system, or nil.
func lossOf(sys *system) *subject {
	selected := impact.Select(shownRun(sys), sys.everySeed)
	if len(selected) == 0 || selected[0].Rank != impact.RankLoss {
		return nil
	}
	return newSubject(sys, selected[0])
}

// keepOtherSeeds returns the harms that no timeline tells, each as a paragraph.
func keepOtherSeeds(subjects []*subject) (list []*subject) {
	for _, sub := range subjects {
		list = append(append(list, sub), sub.also...)
		sub.also = nil
	}
	return slices.DeleteFunc(list, func(sub *subject) bool { return sub.run == shownRun(sub.system) })
}

// hasNewLoss reports whether the largest loss of a system occurs only with other seeds than the shown one.
func (y *system) hasNewLoss() bool {
	loss := lossOf(y)
	return loss != nil && loss.otherSeed()
}

// mitigation returns the first, and so the best, entry of the advice that improves a figure in the finding's heading, or nil.
// That figure is the finding's metric or, failing that, the failed sends of its incident.
func (f *finding) mitigation(advice []result.Advice) *result.Advice {
	i := slices.IndexFunc(advice, func(a result.Advice) bool { return a.For == f.metric })
	if i < 0 && f.incident != nil && f.incident.Failed > 0 {
		i = slices.IndexFunc(advice, func(a result.Advice) bool { return a.For == "failed_sends" })
	}
	if i < 0 {
		return nil
	}
	return &advice[i]
}

// Explained returns the runs of a file whose harm the default table explains. It shows the advice of no other run, so
// Explained suits runner.Options.AdviseOn.
func Explained(f *result.File) (runs []*result.Result) {
	for _, s := range sections(f) {
		for _, sub := range s.subjects() {
			if !slices.Contains(runs, sub.run) {
				runs = append(runs, sub.run)
			}
		}
	}
	return runs
}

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

// failedFindings returns the harms and incidents that the failed expectations of a run are about, however small they are.
// The list may have duplicates, and has a nil entry where the run has nothing that explains an expectation.
func failedFindings(r *result.Result) (list []*finding) {
	for _, e := range r.Expectations {
		words := checkWords(e.Check)
		if e.Pass || len(words) == 0 {
			continue
		}
		metric := words[0]
		for _, source := range metricSources {
			if slices.Contains(strings.Fields(source.metrics), metric) {
				list = append(list, source.finding(r))
			}
		}
	}
	return list
}

// finding returns the most preferred harm or incident of the source that a run has, or nil.
func (source *metricSource) finding(r *result.Result) *finding {
	for _, kind := range source.harms {
		if impact.Count(r, kind) > 0 {
			return harmFinding(r, harmColumnOf(kind))
		}
	}
	for _, kind := range source.kinds {
		longest := impact.FindLongest(r, source.side, kind)
		if longest != nil {
			return sideFinding(r, longest)
		}
		// impact.FindLongest ignores an incident that held up only stray messages, but an expectation can fail on one.
		i := slices.IndexFunc(r.Incidents, func(in result.Incident) bool { return in.Side == source.side && in.Kind == kind })
		if i >= 0 {
			return sideFinding(r, &r.Incidents[i])
		}
		if kind == paused {
			return pauseFinding(r)
		}
	}
	return nil
}

// paused is the kind of a gap in all writes that was too short to be an incident. It occurs only in findings, never in a result.
const paused result.IncidentKind = "paused"

// pauseFinding returns the longest outage whose reasons are known as an incident of the kind paused, or nil.
func pauseFinding(r *result.Result) (longest *finding) {
	for _, o := range r.Outages {
		longer := longest == nil || o.To-o.From > longest.size
		if longer && len(o.Reasons) > 0 {
			longest = incidentFinding(&result.Incident{Side: result.WriteSide, Kind: paused, From: o.From, To: o.To, Reasons: o.Reasons})
		}
	}
	return longest
}
