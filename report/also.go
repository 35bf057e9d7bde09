package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/result"
)

// This file has the Also lines: one for each further harm of a system that its paragraphs do not account for.

// addFurther adds those candidates that have something new to say to the paragraphs of a system: harm to stored data to
// the first, which is about the loss if there is one, and the others to the last.
func addFurther(paragraphs, candidates []*subject) {
	told := slices.Clone(paragraphs)
	for _, sub := range candidates {
		if slices.ContainsFunc(told, sub.isPartOf) {
			continue
		}

		paragraph := paragraphs[len(paragraphs)-1]
		if c := sub.finding.column; c != nil && c.Rank <= impact.RankErased {
			paragraph = paragraphs[0]
		}
		sub.further = true
		paragraph.also, told = append(paragraph.also, sub), append(told, sub)
	}
}

// listOtherOutages returns a subject for each outage of the same side as a subject's, since a run can have several failures.
func (sub *subject) listOtherOutages() (list []*subject) {
	longest := sub.finding.incident
	if longest == nil || longest.Kind != result.Down {
		return nil
	}

	for _, in := range listAlike(sub.run, longest) {
		if in != longest && !impact.IsAftermath(in.Length(), longest.Length()) {
			list = append(list, &subject{system: sub.system, run: sub.run, finding: incidentFinding(in), alone: true})
		}
	}
	return list
}

// isPartOf reports whether a reader takes another subject to include this one: its incident had most of these messages, or
// the cause is the same and its heading counts them, or consumers stopped with it.
func (sub *subject) isPartOf(other *subject) bool {
	f, o := sub.finding, other.finding
	switch {
	case f.sameKind(o):
		return !sub.alone || len(f.reasons) == 0 || sub.sharesCause(other)
	case o.incident == nil: // such as degraded writes, which consist of weak acknowledgements
		return f.incident != nil && countHarmed(f.incident, o.column.Harm) >= mostOf(o.size) && sub.sharesCause(other)
	case f.incident == nil:
		counted := countHarmed(o.incident, f.column.Harm)
		return (sub.run == other.run && counted >= mostOf(f.size)) || (counted > 0 && sub.sharesCause(other))
	}
	return (sub.alone || (f.incident.Side == result.ReadSide && f.size/3*2 <= o.size)) && sub.sharesCause(other)
}

// sharesCause reports whether the text of another subject has the main cause of this one.
func (sub *subject) sharesCause(other *subject) bool {
	f, o := sub.finding, other.finding
	if len(f.reasons) == 0 {
		return false
	}

	main := largest(f.byRule())
	return slices.ContainsFunc(other.listTold(), func(told portion) bool {
		// Producers and consumers wait for one timer under different rules.
		sameTimer := f.incident != nil && o.incident != nil && main.Setting != "" && manualName(told.Setting) == manualName(main.Setting)
		return sameTimer || f.ruleOf(told) == f.ruleOf(main)
	})
}

// countHarmed returns how many messages of an incident ended with a kind of harm.
func countHarmed(in *result.Incident, kind result.HarmKind) result.Number {
	switch {
	case kind == result.HarmFailed:
		return result.Int(in.Failed)
	case kind == result.HarmWeak:
		return result.Int(in.Weak)
	case kind == result.HarmWaiting && in.Side == result.ReadSide && in.Open:
		return result.Int(in.Messages)
	}
	return 0
}

// listTold returns the reasons that the text of a subject has.
func (sub *subject) listTold() (told []portion) {
	parts := []topicPart{{finding: sub.finding}}
	if !sub.further {
		parts = sub.finding.splitByCause()
	}

	for _, p := range parts {
		switch {
		case len(p.reasons) == 0:
		case p.incident != nil && !sub.further:
			told = append(told, p.waits()...)
		default:
			told = append(told, largest(p.byRule()))
		}
	}
	return told
}

// wordFurther returns the Also lines of the subjects that share a paragraph. Systems with the same cause share a line.
func (t *table) wordFurther(subjects []*subject) (lines []briefLine) {
	var causes []string
	harms := map[string]string{}
	add := func(sub *subject, harm, cause string) {
		if len(subjects) > 1 {
			harm = t.say("in %s, %s", unbroken(sub.system.name), harm)
		}
		if harms[cause] == "" {
			causes = append(causes, cause)
		}
		harms[cause] = t.join(semicolon, harms[cause], harm)
	}

	for _, main := range subjects {
		if idle := main.measureIdleByLoss(); idle > 0 {
			add(main, t.say("a partition or queue delivered nothing for %s", span(idle)), t.say("its messages of that time were lost"))
		}
		for _, sub := range main.also {
			harm, cause := t.describe(sub), t.wordMainCause(sub, main)
			if sub.run != main.run || sub.otherSeed() {
				harm = t.say("%s with %s", harm, seedFlag(sub.run.Seed))
			}
			add(sub, t.join(brackets, harm, t.nameWorstSeed(sub)), cause)
		}
	}

	for _, cause := range causes {
		lines = append(lines, briefLine{Label: t.say(labelAlso), Text: t.join(colon, harms[cause], cause)})
	}
	return lines
}

// measureIdleByLoss returns the stop of deliveries that a loss accounts for, if no outage is as long. No incident has it, since
// nothing waited. Consumers are idle only while writes are down or lost, so a period that outlasts every outage is of the latter kind.
func (sub *subject) measureIdleByLoss() result.Number {
	idle := sub.run.Metrics["read_idle"]
	asLong := func(in result.Incident) bool { return in.Kind == result.Down && !impact.Exceeds(idle, in.Length()) }
	if c := sub.finding.column; c == nil || c.Harm != result.HarmLost || slices.ContainsFunc(sub.run.Incidents, asLong) {
		return 0
	}
	return idle
}

// wordMainCause words the largest reason of a further harm. It does not repeat the fault that its paragraph has named.
func (t *table) wordMainCause(sub, paragraph *subject) string {
	f := sub.finding
	if len(f.reasons) == 0 {
		return t.say(noRecordedCause)
	}

	main, above := largest(f.byRule()), paragraph.listTold()
	if len(above) == 1 && above[0].Text == main.Text && main.Blocker != string(blocker.Unknown) {
		return t.say("the same cause as under Why")
	}
	if slices.ContainsFunc(above, func(told portion) bool { return told.Origin == main.Origin }) {
		main.Origin = result.Text{}
	}
	return t.annotated(main.Chain(), main, t.wordShare(f, main))
}
