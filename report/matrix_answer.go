package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
)

// This file words the answer with which a matrix begins.

func (t *table) wordAnswer(m *Matrix) string {
	var safe, unjudged []string
	interrupted := 0
	for i, row := range m.outcomes {
		applying := slices.DeleteFunc(slices.Clone(row), func(o *outcome) bool { return o == nil })
		switch {
		case slices.ContainsFunc(applying, (*outcome).hasHarmedMessages):
		case slices.ContainsFunc(applying, (*outcome).hasInvalidRun):
			unjudged = append(unjudged, m.Rows[i].Name())
		default:
			safe = append(safe, m.Rows[i].Name())
		}

		if slices.ContainsFunc(applying, (*outcome).hasOutage) {
			interrupted++
		}
	}

	parts := []string{t.wordSafeSetups(safe, len(m.Rows), len(unjudged)), t.wordInterrupted(interrupted, len(m.Rows))}
	if len(unjudged) > 0 {
		parts = append(parts, t.say("An invalid run leaves open whether messages are lost: %s", t.join(semicolon, unjudged...)))
	}
	return t.say("%s.", t.join(period, parts...))
}

// wordSafeSetups does not say that none is safe while one could not be judged.
func (t *table) wordSafeSetups(safe []string, all, unjudged int) string {
	switch {
	case len(safe) == all:
		return t.say("No acknowledged message was lost in these runs")
	case len(safe) > 0:
		return t.say("%d of %d setups kept and delivered every acknowledged message in these runs: %s", len(safe), all, t.join(semicolon, safe...))
	case unjudged == 0:
		return t.say("No setup kept and delivered every acknowledged message")
	}
	return ""
}

func (t *table) wordInterrupted(interrupted, all int) string {
	switch interrupted {
	case 0:
		return ""
	case all:
		return t.say("Every setup had an outage in some case")
	}
	return t.say("%d of %d setups had an outage in some case", interrupted, all)
}

// hasHarmedMessages also holds for messages that were lost after delivery, or never read.
func (o *outcome) hasHarmedMessages() bool {
	countsMessages := func(x objection) bool { return impact.FindGround(x.Kind).Figure.Harm != "" }
	return o.has(impact.Missed) || slices.ContainsFunc(o.objections, countsMessages)
}

func (o *outcome) hasOutage() bool {
	for _, side := range sides {
		if worst := impact.MeasureWorst(o.everySeed, side); worst.Down.Length > 0 || worst.Unrecovered {
			return true
		}
	}
	return false
}
