package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/result"
)

// This file words the faults and operations of a run, and what reruns without them have shown.

// listFaultLines returns a line for each fault and operation that the timeline tells, and for each operation that did not succeed.
func listFaultLines(r *result.Result) (lines []timedLine) {
	var omitted int
	for _, m := range r.Story {
		if m.Kind != result.MomentFault && m.Kind != result.MomentOperation {
			continue
		}
		if m.Minor {
			omitted++
			continue
		}
		lines = append(lines, timedLine{result.BlockLine{Figure: wordFaultPeriod(r, m), What: m.Text}, m.T})
	}
	if len(r.Story) == 0 {
		return listBareFaults(r)
	}

	if len(lines) >= timeline.MaxCauses && omitted > 0 { // with fewer, the omitted ones are repetitions, which their first line counts
		what := i18n.Pluralf(omitted, "%d more fault or operation followed; see -v", "%d more faults or operations followed; see -v", omitted)
		lines = append(lines, timedLine{result.BlockLine{What: what}, lines[len(lines)-1].at})
	}
	return lines
}

// wordFaultPeriod is the time for which the fault of an entry held, or the time of an operation.
func wordFaultPeriod(r *result.Result, m result.Moment) result.Text {
	i := slices.IndexFunc(r.Faults, func(f result.Fault) bool {
		return m.Kind == result.MomentFault && f.Name == m.Fault && f.From == m.T && f.TookHold
	})
	if i < 0 || r.Faults[i].To.IsNever() || r.Faults[i].To == m.T {
		return wordInstant(m.T)
	}
	return wordPeriod([2]result.Number{m.T, r.Faults[i].To})
}

// listBareFaults stands in for the timeline in a result that has none, such as that of real brokers.
func listBareFaults(r *result.Result) (lines []timedLine) {
	for _, f := range sliceutil.Filter(r.Faults, func(f result.Fault) bool { return f.TookHold }) {
		figure := wordFaultPeriod(r, result.Moment{T: f.From, Kind: result.MomentFault, Fault: f.Name})
		lines = append(lines, timedLine{result.BlockLine{Figure: figure, What: i18n.Textf("the fault %s hits %s", f.Action, ListNames(f.Hosts))}, f.From})
	}
	return lines[:min(len(lines), timeline.MaxCauses)]
}

// wordJointFaults says that an outage or a harm takes several faults, if reruns have shown that. Its cause names at most one.
func wordJointFaults(r *result.Result, needs []result.Condition) (text result.Text) {
	needs = sliceutil.Filter(needs, func(c result.Condition) bool { return c.Kind == result.ConditionFault })
	if len(needs) < 2 {
		return text
	}

	names := sliceutil.SortedSet(sliceutil.Map(r.Faults, func(f result.Fault) string { return f.Name }))
	if len(names) != 2 || len(r.Operations) > 0 {
		return timeline.WordConditions(needs)
	}
	if remains := max(needs[0].Remains, needs[1].Remains); remains > 0 {
		return i18n.Textf("this takes both faults; with one, it lasts at most %s", wordLength(remains))
	}
	return i18n.T("this takes both faults")
}
