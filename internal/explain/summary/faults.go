package summary

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/timeline"
	"github.com/mqsim/mqsim/result"
)

// This file words the faults and operations of a run, and what reruns without them have shown.

// listFaultLines returns a line for each fault and operation that the timeline tells, and for any other fault at which an outage begins.
// It adds the failures that the scenario has not injected, unless they happen on a host that is among some causes.
func listFaultLines(r *result.Result, causes []result.Reason) (lines []timedLine) {
	if len(r.Story) == 0 {
		return listBareFaults(r)
	}

	told := map[string]bool{}
	var omitted int
	for _, m := range r.Story {
		isRepeated := m.Minor && told[m.Fault] // the first line of a series counts the others
		beginsOutage := slices.ContainsFunc(r.Outages, func(o result.Outage) bool { return o.Fault != "" && o.Fault == m.Fault })
		isInjected := m.Kind == result.MomentFault || m.Kind == result.MomentOperation
		switch {
		case isRepeated || (!isInjected && !isUntoldFailure(m, causes)):
		case m.Minor && !beginsOutage:
			omitted++
		default:
			told[m.Fault] = m.Fault != ""
			lines = append(lines, timedLine{result.BlockLine{Figure: wordFaultPeriod(r, m), What: m.Text}, m.T})
		}
	}
	return append(lines, wordOmittedFaults(omitted)...)
}

func isUntoldFailure(m result.Moment, causes []result.Reason) bool {
	isNamed := slices.ContainsFunc(causes, func(why result.Reason) bool { return slices.Contains(strings.Fields(why.Hosts), m.Host) })
	return m.Kind == result.MomentFailure && !m.Minor && m.Host != "" && !isNamed
}

// wordOmittedFaults returns the line that counts them, or none.
func wordOmittedFaults(n int) []timedLine {
	if n <= 0 {
		return nil
	}
	what := i18n.Pluralf(n, "-v has %d more fault or operation", "-v has %d more faults or operations", n)
	return []timedLine{{result.BlockLine{What: what}, result.Never}}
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
	return append(lines[:min(len(lines), timeline.MaxCauses)], wordOmittedFaults(len(lines)-timeline.MaxCauses)...)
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
