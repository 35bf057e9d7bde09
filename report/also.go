package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/result"
)

// This file has the Also lines: one for each further harm of a system whose cause its paragraphs do not give.

// addFurther adds those candidates that have something new to say to the paragraphs of a system: harm to stored data to
// the first, which is about the loss if there is one, and the others to the last.
func addFurther(paragraphs, candidates []*subject) {
	told := slices.Clone(paragraphs)
	for _, sub := range candidates {
		if slices.ContainsFunc(told, sub.isExplainedBy) {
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

// isExplainedBy reports whether the text of another subject has the main cause of this one, or an incident that had most of its messages.
func (sub *subject) isExplainedBy(other *subject) bool {
	f, o := sub.finding, other.finding
	if f.column != nil && o.incident != nil && sub.run == other.run && countHarmed(o.incident, f.column.Harm) >= mostOf(f.size) {
		return true
	}
	if len(f.reasons) == 0 {
		return f.sameKind(o)
	}

	main := largest(f.byRule())
	return slices.ContainsFunc(other.listTold(), func(told portion) bool {
		// Producers and consumers wait for one timeout under different rules. One setting can harm messages in different ways.
		sameTimer := o.incident != nil && !f.isLoss() && main.Setting != "" && manualName(told.Setting) == manualName(main.Setting)
		return sameTimer || (f.ruleOf(told) == f.ruleOf(main) && (o.incident != nil || f.incident != nil || told.Text == main.Text))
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
	for _, main := range subjects {
		for _, sub := range main.also {
			harm, cause := t.describe(sub), t.wordMainCause(sub, main)
			if sub.run != main.run || sub.otherSeed() {
				harm = t.say("%s with %s", harm, seedFlag(sub.run.Seed))
			}
			harm = t.join(brackets, harm, t.nameWorstSeed(sub))
			if len(subjects) > 1 {
				harm = t.say("in %s, %s", unbroken(sub.system.name), harm)
			}

			if harms[cause] == "" {
				causes = append(causes, cause)
			}
			harms[cause] = t.join(semicolon, harms[cause], harm)
		}
	}

	for _, cause := range causes {
		lines = append(lines, briefLine{Label: t.say(labelAlso), Text: t.join(colon, harms[cause], cause)})
	}
	return lines
}

// wordMainCause words the largest reason of a further harm. It does not repeat the fault that its paragraph has named.
func (t *table) wordMainCause(sub, paragraph *subject) string {
	f := sub.finding
	if len(f.reasons) == 0 {
		return t.say(noRecordedCause)
	}

	main := largest(f.byRule())
	if slices.ContainsFunc(paragraph.listTold(), func(told portion) bool { return told.Origin == main.Origin }) {
		main.Origin = result.Text{}
	}
	return t.annotated(main.Chain(), main, t.wordShare(f, main))
}
