package summary

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file gives each outage of a run its causes. outages.go words them.

// period is an outage, or a time of slow service.
type period struct {
	label    i18n.Msg
	from, to result.Number
	isOpen   bool
	// share is the percentage of the load that an outage hit, or 0 if that is not known.
	share result.Number
	// incidents have one side, and the longest is first.
	incidents []*result.Incident
	causes    []result.Reason
	// hasIdleReads says that a cause of this outage of reads is that consumers had nothing to receive.
	hasIdleReads bool
	// again has the later periods with the same words, and folded their incidents.
	again  impact.Periods
	folded []*result.Incident
}

func (p *period) length() result.Number { return p.to - p.from }

// Why consumers have nothing to receive. No incident has these causes, because no stored message waited.
const (
	nothingWritten i18n.Msg = "there is nothing to read, because writes are held up or fail"
	nothingKept    i18n.Msg = "the messages that are due are lost or skipped"
)

var downLabels = map[result.Side]i18n.Msg{result.WriteSide: LabelWritesDown, result.ReadSide: LabelReadsDown}

// listOutages returns those of both sides. An outage of reads that only repeats one of writes is a part of that.
func listOutages(r *result.Result) []*period {
	all := listOutagesOf(r, result.WriteSide)
	writes := all
	for _, reads := range listOutagesOf(r, result.ReadSide) {
		if i := slices.IndexFunc(writes, reads.repeats); i >= 0 {
			writes[i].label = LabelBothDown
		} else {
			all = append(all, reads)
		}
	}
	return all
}

// repeats reports whether an outage of reads has the period and the extent of one of writes, and no cause of its own.
func (p *period) repeats(writes *period) bool {
	isNear := func(a, b result.Number) bool { return max(a-b, b-a) <= briefBreak }
	isAsWide := !impact.Exceeds(p.share, writes.share) && !impact.Exceeds(writes.share, p.share)
	return isNear(p.from, writes.from) && isNear(p.to, writes.to) && isAsWide && p.follows(writes)
}

// follows reports whether each cause of an outage of reads is an outage of writes, or a cause of that.
func (p *period) follows(writes *period) bool {
	overlaps := p.from < writes.to && writes.from < p.to
	return overlaps && !slices.ContainsFunc(p.causes, func(own result.Reason) bool {
		return own.Text != nothingWritten.Text() && !slices.ContainsFunc(writes.causes, func(why result.Reason) bool { return why.Text == own.Text })
	})
}

func listOutagesOf(r *result.Result, side result.Side) (list []*period) {
	incidents := listIncidents(r, func(in *result.Incident) bool { return in.Side == side && in.Kind == result.Down && !in.IsFinalSend() })
	if r.Metrics.HasEarlierMeasure() { // its outages are its incidents
		return sliceutil.Map(incidents, newPeriod)
	}

	for _, o := range impact.ListOutages(r, side) {
		p := &period{label: downLabels[side], from: o.From, to: o.To, isOpen: o.Open, share: o.Share}
		for len(incidents) > 0 && incidents[0].From < o.To { // both lists are in order of time
			if incidents[0].To > o.From {
				p.incidents = append(p.incidents, incidents[0])
			}
			incidents = incidents[1:]
		}
		slices.SortStableFunc(p.incidents, func(a, b *result.Incident) int { return b.Length().Cmp(a.Length()) })

		var idle []result.Reason
		if side == result.ReadSide {
			idle = explainIdleReads(r, p)
		}
		p.chooseCauses(idle)
		list = append(list, p)
	}
	return list
}

// listIncidents returns some incidents of a run in order of time.
func listIncidents(r *result.Result, keep func(*result.Incident) bool) (list []*result.Incident) {
	for i := range r.Incidents {
		if keep(&r.Incidents[i]) {
			list = append(list, &r.Incidents[i])
		}
	}
	slices.SortStableFunc(list, func(a, b *result.Incident) int { return a.From.Cmp(b.From) })
	return list
}

// newPeriod returns that of a single incident.
func newPeriod(in *result.Incident) *period {
	p := &period{label: chooseLabel(in), from: in.From, to: in.To, isOpen: in.Open, incidents: []*result.Incident{in}}
	p.again = sliceutil.Without(in.Occurrences, [][2]result.Number{{in.From, in.To}})
	p.chooseCauses(nil)
	return p
}

func chooseLabel(in *result.Incident) i18n.Msg {
	switch {
	case in.Weak > in.Messages/2:
		return labelWeakAcks
	case in.Kind == result.Down:
		return downLabels[in.Side]
	case in.Failed > in.Messages/2:
		return LabelSomeFail
	case in.Kind == result.Lagging:
		return LabelLag
	case in.Side == result.WriteSide:
		return LabelSlowWrites
	}
	return LabelSlowReads
}

// chooseCauses keeps the main reasons of the incidents and of some further ones, as the timeline chooses them.
func (p *period) chooseCauses(idle []result.Reason) {
	reasons := idle
	for _, in := range p.incidents {
		reasons = append(reasons, listReasonsOf(in)...)
	}
	reasons = sliceutil.Filter(reasons, func(why result.Reason) bool { return blocker.Kind(why.Blocker) != blocker.Idle })

	main := timeline.ListMainWaits(mergeConcurrent(reasons))
	p.causes = sliceutil.Filter(main, func(why result.Reason) bool {
		return !slices.ContainsFunc(main, func(other result.Reason) bool { return p.overshadows(other, why) || p.includes(other, why) })
	})
	p.hasIdleReads = slices.ContainsFunc(p.causes, func(why result.Reason) bool { return why.Blocker == "" })
}

// overshadows reports whether a reason leaves another nothing to add. The other may be a mere retry, or only pass it on within its partitions.
func (p *period) overshadows(why, other result.Reason) bool {
	isRetry := other.To-other.From < briefBreak && why.To-why.From >= briefBreak
	isConcurrent := why.From < other.To && other.From < why.To
	passesOn := why.Rule != "" && other.Rule != why.Rule && sliceutil.ContainsAll(strings.Fields(other.Because), strings.Fields(why.Rule+" "+why.Because))
	return isRetry || (isConcurrent && passesOn && sliceutil.ContainsAll(p.listPartitionsOf(&why), p.listPartitionsOf(&other)))
}

// includes reports whether a reason says what another does, for the same time and for further hosts. The reasons of slow
// service hold throughout.
func (p *period) includes(why, other result.Reason) bool {
	hosts, fewer := strings.Fields(why.Hosts), strings.Fields(other.Hosts)
	isAlike := why.Rule == other.Rule && sliceutil.ContainsAll(strings.Fields(why.Because), strings.Fields(other.Because))
	isAsLong := slices.ContainsFunc(p.incidents, isSlow) || (why.From <= other.From+briefBreak && why.To >= other.To-briefBreak)
	return isAlike && isAsLong && len(hosts) > len(fewer) && sliceutil.ContainsAll(hosts, fewer)
}

// listAffectedBy returns the incidents that have a cause, each with only those partitions that have it.
func (p *period) listAffectedBy(why *result.Reason) (parts []*result.Incident) {
	for _, in := range p.incidents {
		places := in.ByPartition
		if len(places) == 0 {
			places = []result.PartitionReasons{{Partitions: in.Partitions, Reasons: in.Reasons}}
		}
		for _, place := range places {
			if slices.ContainsFunc(place.Reasons, func(own result.Reason) bool { return own.Text == why.Text }) {
				part := *in
				part.Partitions = place.Partitions
				parts = append(parts, &part)
			}
		}
	}
	return parts
}

func (p *period) listPartitionsOf(why *result.Reason) (partitions []string) {
	for _, in := range p.listAffectedBy(why) {
		partitions = append(partitions, in.Partitions...)
	}
	return partitions
}

// listReasonsOf returns the reasons of an incident on all of its partitions.
func listReasonsOf(in *result.Incident) []result.Reason {
	reasons := slices.Clone(in.Reasons)
	for _, part := range in.ByPartition {
		reasons = append(reasons, part.Reasons...)
	}
	return reasons
}

// mergeConcurrent makes one reason of those with the same sentence that hold at the same time, so that their time counts once.
func mergeConcurrent(reasons []result.Reason) (merged []result.Reason) {
	latest := map[result.Text]int{} // indexes of merged
	for _, why := range slices.SortedStableFunc(slices.Values(reasons), func(a, b result.Reason) int { return a.From.Cmp(b.From) }) {
		if i, isKnown := latest[why.Text]; isKnown && why.From <= merged[i].To {
			merged[i].To = max(merged[i].To, why.To)
			merged[i].Outlasted = merged[i].Outlasted && why.Outlasted
			continue
		}
		latest[why.Text], merged = len(merged), append(merged, why)
	}
	return merged
}

// explainIdleReads returns the reasons for the parts of an outage of reads in which no stored message waited.
func explainIdleReads(r *result.Result, p *period) (reasons []result.Reason) {
	idle := impact.Periods{{p.from, p.to}}.Without(impact.ListPeriods(p.incidents...))
	explain := func(text i18n.Msg, when impact.Periods) {
		rest := idle.Without(when)
		for _, part := range idle.Without(rest) {
			reasons = append(reasons, result.Reason{From: part[0], To: part[1], Text: text.Text()})
		}
		idle = rest
	}

	var unwritten, missing impact.Periods
	for i := range r.Incidents {
		if in := &r.Incidents[i]; in.Side == result.WriteSide && in.From < p.to && in.To > p.from {
			unwritten = append(unwritten, [2]result.Number{in.From, in.To})
		}
	}
	for i := range r.Harms {
		if h := &r.Harms[i]; slices.Contains(impact.Undelivered, impact.KindOf(h)) {
			missing = append(missing, [2]result.Number{h.First, h.Last})
		}
	}
	explain(nothingWritten, unwritten)
	explain(nothingKept, missing)
	return reasons
}

// foldRepeats keeps the first of the periods that have the same label and causes, with the others in its again.
func foldRepeats(all []*period) (folded []*period) {
	type key struct {
		label  i18n.Msg
		causes result.Text
		isOpen bool
	}

	first := map[key]*period{}
	for _, p := range all {
		k := key{p.label, i18n.Chain(semicolon, sliceutil.Map(p.causes, func(why result.Reason) result.Text { return why.Text })...), p.isOpen}
		if earlier := first[k]; earlier != nil {
			earlier.again = append(earlier.again, [2]result.Number{p.from, p.to})
			earlier.folded = append(earlier.folded, p.incidents...)
			continue
		}
		first[k], folded = p, append(folded, p)
	}
	return folded
}

// compareWeights puts the outages first that had not ended, and then the longer ones.
func compareWeights(a, b *period) int {
	weigh := func(p *period) result.Number {
		if p.isOpen {
			return result.Never
		}
		return p.length() + p.again.Total()
	}
	return cmp.Or(weigh(b).Cmp(weigh(a)), a.from.Cmp(b.from))
}
