package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/result"
)

// This file decides what the paragraphs of a system are about: its worst harm with any seed, and the harms on which its
// expectations fail.

// subject is what a paragraph says about one system.
type subject struct {
	system  *system
	run     *result.Result
	finding *finding // nil if the run has no harm worth a paragraph
	main    bool     // the system's first subject
	// fix is the entry of the run's advice that the paragraph shows, or nil. If repeated, an earlier subject shows the same change.
	fix      *result.Advice
	repeated bool
	// searched says that the search for a fix began with this finding, so that its failure belongs here.
	searched bool
}

// otherSeed reports whether the subject's run is not one of those in the table.
func (sub *subject) otherSeed() bool { return !slices.Contains(sub.system.runs, sub.run) }

// subjects returns those of a system, the main one first. A loss with another seed displaces any milder harm, except for
// downtime if there is room for both. Likewise, failed sends follow a loss with the run's own seed.
func (s *section) subjects(y *system, withDowntime bool) (list []*subject) {
	r := shownRun(y)
	if r == nil {
		return nil
	}
	var own []*subject
	worst := s.worst(r)
	loss, lossFinding := y.spread.explainedLoss()
	if loss == nil || worst.isLoss() || withDowntime && worst != nil && worst.rank == rankDown {
		own = append(own, &subject{system: y, run: r, finding: worst, searched: true})
	}
	others := failedFindings(r)
	if failed := harmColumnOf(result.HarmFailed); worst.isLoss() && withDowntime && s.notable(r, failed) {
		others = append(others, harmFinding(r, failed))
	}
	for _, f := range others {
		if !slices.ContainsFunc(own, func(sub *subject) bool { return sub.finding.sameKind(f) }) {
			own = append(own, &subject{system: y, run: r, finding: f, searched: f.sameKind(worst)})
		}
	}
	if len(own) > 1 && own[0].finding == nil {
		own = own[1:]
	}
	list = assignFixes(own)
	if loss != nil {
		list = append(assignFixes([]*subject{{system: y, run: loss, finding: lossFinding, searched: true}}), list...)
	}
	list[0].main = true
	return list
}

// Explained returns the runs of a file whose harm the default table explains. It shows the advice of no other run, so
// Explained suits runner.Options.AdviseOn.
func Explained(f *result.File) (runs []*result.Result) {
	for _, s := range sections(f) {
		for _, y := range s.systems {
			for _, sub := range s.subjects(y, true) {
				if sub.finding != nil && !slices.Contains(runs, sub.run) {
					runs = append(runs, sub.run)
				}
			}
		}
	}
	return runs
}

// assignFixes gives each subject of one run the best mitigation of its finding. If the run's best mitigation is against
// none of them, it goes to the worst.
func assignFixes(list []*subject) []*subject {
	shown := func(a *result.Advice) bool {
		return slices.ContainsFunc(list, func(sub *subject) bool { return sub.fix != nil && slices.Equal(sub.fix.Set, a.Set) })
	}
	for _, sub := range list {
		if i := slices.IndexFunc(sub.run.Advice, func(a result.Advice) bool { return sub.finding != nil && a.For == sub.finding.metric }); i >= 0 {
			sub.repeated = shown(&sub.run.Advice[i])
			sub.fix = &sub.run.Advice[i]
		}
	}
	for _, sub := range list {
		if sub.searched && sub.finding != nil && sub.fix == nil && len(sub.run.Advice) > 0 && !shown(&sub.run.Advice[0]) {
			sub.fix = &sub.run.Advice[0]
		}
	}
	return list
}

// concern is what makes some metrics worse: harms of some kinds, or else the incidents of a side.
type concern struct {
	metrics string // separated by spaces
	harms   []result.HarmKind
	side    result.Side
	kinds   []result.IncidentKind
}

var (
	downFirst    = []result.IncidentKind{result.Down, result.Degraded, result.Lagging}
	laggingFirst = []result.IncidentKind{result.Lagging, result.Down, result.Degraded}
)

var concerns = []concern{
	{metrics: "lost rpo loss_window", harms: []result.HarmKind{result.HarmLost, expired}},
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
	{metrics: "write_degraded", side: result.WriteSide, kinds: []result.IncidentKind{result.Degraded}},
	{metrics: "read_degraded", side: result.ReadSide, kinds: []result.IncidentKind{result.Degraded}},
	{metrics: "read_lagging late", side: result.ReadSide, kinds: laggingFirst},
	{metrics: "write_outage write_outage_partial write_unavailable failover", side: result.WriteSide, kinds: []result.IncidentKind{result.Down, paused}},
	{
		metrics: "write_downtime write_availability write_availability_partial write_served late_acks read_idle p50 p99 p999 max",
		side:    result.WriteSide, kinds: downFirst,
	},
	{
		metrics: "read_downtime read_outage read_outage_partial read_unavailable read_availability read_availability_partial read_served " +
			"late_deliveries e2e_p50 e2e_p99 e2e_p999 e2e_max",
		side: result.ReadSide, kinds: downFirst,
	},
}

// failedFindings returns the harms and incidents that the failed expectations of a run are about, however small they are.
func failedFindings(r *result.Result) (list []*finding) {
	for _, e := range r.Expectations {
		words := checkWords(e.Check)
		i := slices.IndexFunc(concerns, func(c concern) bool { return len(words) > 0 && slices.Contains(strings.Fields(c.metrics), words[0]) })
		if e.Pass || i < 0 {
			continue
		}
		if f := concerns[i].finding(r); f != nil {
			list = append(list, f)
		}
	}
	return list
}

// finding returns the first harm or incident of a concern that a run has, or nil.
func (c *concern) finding(r *result.Result) *finding {
	for _, kind := range c.harms {
		if n, _ := harmOf(kind)(r); n > 0 {
			return harmFinding(r, harmColumnOf(kind))
		}
	}
	for _, kind := range c.kinds {
		if in := longestIncident(r, c.side, kind); in != nil {
			return sideFinding(r, in)
		}
		if kind == paused {
			return pauseFinding(r)
		}
	}
	return nil
}

// paused is the kind of a gap in all writes that was too short to be an incident.
const paused result.IncidentKind = "paused"

// pauseFinding returns the longest such gap whose reasons are known, or nil.
func pauseFinding(r *result.Result) (f *finding) {
	for _, o := range r.Outages {
		if len(o.Reasons) > 0 && (f == nil || o.To-o.From > f.size) {
			f = incidentFinding(&result.Incident{Side: result.WriteSide, Kind: paused, From: o.From, To: o.To, Reasons: o.Reasons}, rankMinor)
		}
	}
	return f
}
