package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file words the Why of a paragraph: the waits of an incident, or the main cause of a harm.

// portion is the part of a finding that a reason accounts for.
type portion struct {
	result.Reason
	size result.Number
	// elsewhere says that it includes like reasons on other hosts than the one that it names.
	elsewhere bool
}

func total(portions []portion) (sum result.Number) {
	for _, p := range portions {
		sum += p.size
	}
	return sum
}

func largest(portions []portion) portion {
	return slices.MaxFunc(portions, func(a, b portion) int { return a.size.Cmp(b.size) })
}

// ruleKey identifies a cause, whichever host has it.
type ruleKey struct{ id, setting, value, source string }

// ruleOf returns the key of one of a finding's reasons. The harms of one rule differ in the guarantee that they cite.
func (f *finding) ruleOf(p portion) ruleKey {
	key := ruleKey{id: cmp.Or(p.Rule, p.Blocker), setting: p.Setting, value: p.Value}
	if rule := blocker.Lookup(p.Rule); rule != nil && rule.Traits&blocker.Connective != 0 {
		key.id = p.Blocker
	}
	if f.incident == nil {
		key.source = p.Source
	}
	return key
}

// byRule joins the reasons of a finding that have the same rule, in order of their first occurrence. Each has the text of its largest instance.
func (f *finding) byRule() []portion {
	return joinPortions(f.reasons, func(a, b portion) bool { return f.ruleOf(a) == f.ruleOf(b) })
}

func joinPortions(all []portion, alike func(a, b portion) bool) (joined []portion) {
	for _, first := range all {
		same := func(p portion) bool { return alike(p, first) }
		if slices.ContainsFunc(joined, same) {
			continue
		}
		instances := slices.DeleteFunc(slices.Clone(all), func(p portion) bool { return !same(p) })
		main := largest(instances)
		main.size = total(instances)
		main.elsewhere = !main.Combined && slices.ContainsFunc(instances, func(p portion) bool { // a combined reason names other hosts itself
			return p.Host != main.Host || (p.Because == main.Because && p.Hosts != main.Hosts)
		})
		joined = append(joined, main)
	}
	return joined
}

// sameCause reports whether the largest reasons of two findings have the same rule and setting.
func sameCause(a, b *finding) bool {
	if len(a.reasons) == 0 || len(b.reasons) == 0 {
		return len(a.reasons) == len(b.reasons)
	}
	return a.ruleOf(largest(a.byRule())) == b.ruleOf(largest(b.byRule()))
}

// waits returns the reasons of an incident that take a tenth of its waiting time, and at least the longest. A rule is told in
// its stages, such as a power cut and then a boot, if none of them is true for most of its time but a few together are.
func (f *finding) waits() []portion {
	rules := f.byRule()
	least := min(total(rules)/10, largest(rules).size)
	isBrief := func(p portion) bool { return p.size < least }
	allStages := joinPortions(f.reasons, func(a, b portion) bool {
		return f.ruleOf(a) == f.ruleOf(b) && a.Because == b.Because && a.Host == b.Host
	})

	var list []portion
	for _, rule := range slices.DeleteFunc(rules, isBrief) {
		stages := slices.DeleteFunc(slices.Clone(allStages), func(p portion) bool { return f.ruleOf(p) != f.ruleOf(rule) || isBrief(p) })
		most := rule.size / 4 * 3
		if len(stages) > 1 && len(stages) <= maxStages && total(stages) >= most && largest(stages).size < most {
			list = append(list, stages...)
		} else {
			list = append(list, rule)
		}
	}
	return list
}

// maxStages is how many lines one rule can take in a Why.
const maxStages = 3

// why words the cause of a finding that has reasons. Several waits of an incident stand below the faults that led to them.
func (t *table) why(f *finding) briefLine {
	line := briefLine{Label: t.say(labelWhy)}
	if f.incident == nil {
		line.Text = t.harmCause(f)
		return line
	}
	waits := f.waits()
	if len(waits) == 1 {
		line.Text = t.annotated(waits[0].Chain(), waits[0], "")
		return line
	}

	// Faults stand above the waits only if they also led to the first. Otherwise each precedes the wait that it began.
	above := !waits[0].Origin.IsZero() || blocker.StageOf(&waits[0].Reason) == blocker.Failure
	var origins []string
	for _, w := range waits {
		text := w.Text
		if origin := t.in(w.Origin); !strings.Contains(strings.Join(origins, "\n"), origin) {
			origins = append(slices.DeleteFunc(origins, func(earlier string) bool { return strings.Contains(origin, earlier) }), origin)
			if !above {
				text = w.Chain()
			}
		}
		line.Waits = append(line.Waits, briefLine{Label: span(w.size), Text: t.annotated(text, w, "")})
	}
	if above {
		line.Text = t.join(semicolon, origins...)
	}
	return line
}

// annotated is the text of a reason, followed by the setting that decides it and by a note.
func (t *table) annotated(text result.Text, p portion, note string) string {
	var setting, elsewhere string
	if p.Setting != "" && !p.Incidental && !p.Unexpired {
		setting = manualName(p.Setting) + "=" + p.Value
	}
	if p.elsewhere {
		elsewhere = t.say("likewise on other hosts")
	}
	return t.join(brackets, t.in(text), t.join(semicolon, setting, elsewhere, note))
}

// harmCause words the reason of more than half of a harm's messages. Without one, a single setting may still have allowed all of them.
func (t *table) harmCause(f *finding) string {
	main := largest(f.byRule())
	other := func(p portion) bool {
		return p.Blocker != string(blocker.NotGuaranteed) || p.Setting != main.Setting || p.Value != main.Value
	}
	switch {
	case main.size > f.size/2:
		return t.annotated(main.Chain(), main, t.wordShare(f, main))
	case main.Setting == "" || total(f.reasons) < f.size || slices.ContainsFunc(f.reasons, other):
		return t.say("mqsim cannot name one main cause; for example, %s", t.annotated(main.Chain(), main, t.wordShare(f, main)))
	}
	return t.say("%s allows this in several ways; for example, %s", manualName(main.Setting)+"="+main.Value, main.Chain())
}

// wordShare says how much of a finding a reason accounts for; "" if that is most of it.
func (t *table) wordShare(f *finding, p portion) string {
	switch {
	case p.size >= mostOf(f.size):
		return ""
	case f.incident != nil:
		return t.say("%s of that time", span(p.size))
	}
	return t.say("%s of the messages", i18n.Number(p.size.Whole()))
}

// noRecordedCause is for a result that has only figures, such as another seed in a file of an earlier release.
const noRecordedCause i18n.Msg = "the result does not record the cause"
