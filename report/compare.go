package report

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// remarks are what a reader has to know beside the table: how the systems rank over several seeds, the objections
// that have no column, and what was not delivered.
func (t *table) remarks() []string {
	all := append([]string{t.ranking()}, t.withheld()...)
	return slices.DeleteFunc(all, func(s string) bool { return s == "" })
}

// cluster is a group of systems whose ranges overlap, directly or through others of the group.
type cluster struct {
	names    []string
	min, max result.Number
}

func (y *system) writeDowntime() stat {
	return y.over(columnOfTable("write_downtime"))
}

// clusters groups systems by their write downtime, the shortest first.
func clusters(systems []*system) []cluster {
	sorted := slices.Clone(systems)
	slices.SortStableFunc(sorted, func(a, b *system) int { return a.writeDowntime().min.Cmp(b.writeDowntime().min) })
	var out []cluster
	for _, y := range sorted {
		s := y.writeDowntime()
		if last := len(out) - 1; last >= 0 && s.min.Cmp(out[last].max) <= 0 {
			out[last].names = append(out[last].names, unbroken(y.name))
			out[last].max = max(out[last].max, s.max)
			continue
		}
		out = append(out, cluster{[]string{unbroken(y.name)}, s.min, s.max})
	}
	return out
}

// ranking orders systems over several seeds, but only groups whose ranges do not overlap. One seed ranks nothing.
func (t *table) ranking() string {
	valid := slices.DeleteFunc(slices.Clone(t.s.systems), func(y *system) bool { return y.writeDowntime().n == 0 })
	if len(valid) < 2 || len(t.s.seeds) < 2 {
		return ""
	}
	groups, n := clusters(valid), len(t.s.seeds)
	switch {
	case len(groups) > 1:
	case groups[0].max == 0:
		return t.say("No system has write downtime with any of the %d seeds.", n)
	default:
		return t.say("Over %d seeds the ranges of write downtime overlap (%s), so the systems cannot be ranked.",
			n, t.downtimeRange(groups[0]))
	}
	var parts []string
	for _, g := range groups {
		parts = append(parts, t.say(brackets, t.list(g.names), t.downtimeRange(g)))
	}
	return t.say("Write downtime over %d seeds, shortest first, with overlapping ranges grouped: %s.",
		n, t.join(semicolon, parts...))
}

func (t *table) downtimeRange(g cluster) string {
	switch {
	case g.max == 0:
		return t.say("no outage")
	case g.min == g.max:
		return span(g.min)
	}
	return between(t.st, g.min, g.max)
}

// caveats names what the runs of each system do not simulate. Systems with the same caveat share a line.
func (t *table) caveats() (lines []string) {
	var texts []result.Text
	systems := map[result.Text][]string{}
	for _, y := range t.s.systems {
		for _, text := range cmp.Or(shownRun(y), y.runs[0]).Caveats {
			if systems[text] == nil {
				texts = append(texts, text)
			}
			systems[text] = append(systems[text], unbroken(y.name))
		}
	}
	for _, text := range texts {
		lines = append(lines, t.say("Note on %s: %s.", strings.Join(systems[text], ", "), t.in(text)))
	}
	return lines
}

// withheld counts the messages that were not delivered because the configuration or the application asked for that.
// The timeline has them in full sentences.
func (t *table) withheld() []string {
	var items []string
	for _, y := range t.s.systems {
		r := shownRun(y)
		if r == nil || r.Ledger == nil {
			continue
		}
		counts := map[string]int64{}
		for _, reads := range r.Ledger.Reads {
			for reason, n := range reads.Released {
				counts[reason] = max(counts[reason], n)
			}
		}
		maps.Copy(counts, r.Ledger.Released)
		for _, reason := range slices.Sorted(maps.Keys(counts)) {
			if !slices.ContainsFunc(r.Harms, func(h result.Harm) bool { return h.Cause == reason }) { // it has a column
				items = append(items, unbroken(t.say(brackets, y.name+" "+i18n.Number(counts[reason]), reason)))
			}
		}
	}
	if len(items) == 0 || t.o.detailed() {
		return nil
	}
	return []string{t.say("Not delivered, as configured: %s", t.join(semicolon, items...))}
}

// rule is a rule of a broker, with the systems that it explains.
type rule struct {
	why   result.Why
	about []string
}

// rules lists each rule once.
func (t *table) rules() (rules []rule) {
	for _, y := range t.s.systems {
		for _, r := range y.listShownFirst() {
			for _, why := range r.Why {
				who := unbroken(y.name)
				if why.Against != "" {
					who = t.say("%s, unlike %s", who, unbroken(why.Against))
				}
				i := slices.IndexFunc(rules, func(o rule) bool { return o.why.Text == why.Text && o.why.Source == why.Source })
				if i < 0 {
					i, rules = len(rules), append(rules, rule{why: why})
				}
				if !slices.Contains(rules[i].about, who) {
					rules[i].about = append(rules[i].about, who)
				}
			}
		}
	}
	return rules
}

const labelRules i18n.Msg = "BROKER BEHAVIOUR THAT EXPLAINS THIS"

// printRules prints the rules, each with its source.
func (t *table) printRules() {
	var lines []string
	for _, r := range t.rules() {
		text := t.say(colon, t.list(r.about), r.why.Text)
		if r.why.Source != "" {
			text += " " + t.whole("["+r.why.Source+"]", 4)
		}
		lines = append(lines, text)
	}
	t.headed(t.say(labelRules), lines)
}
