package audit

import (
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// maxExamples is how many entries of a list a brief report shows.
const maxExamples = 3

// briefViewOf returns the view without -v: the verdict, each finding with its place and fix, and what was and was not read.
func briefViewOf(c *auditrecord.Cluster, t translator) *view {
	v, r := viewOf(c, t), &c.Reading
	v.Reading, v.Failures = nil, grid{}
	for i := range v.Findings {
		f := &v.Findings[i]
		f.Fields = slices.DeleteFunc(f.Fields, func(x field) bool { return x.detail })
		for k := range f.Fields {
			if x := &f.Fields[k]; !x.Code { // a fix helps only as a whole
				x.Lines = t.atMost(maxExamples, x.Lines)
			}
		}
	}
	var caveats []result.Text
	if len(c.Findings) == 0 { // they qualify an all-clear
		caveats = c.Caveats
	}
	more := i18n.T("-v shows causes, every failure and all that was read")
	if n := len(c.Also); n > 0 {
		more = i18n.Pluralf(n, "%s, and %d recommendation that was not simulated", "%s, and %d recommendations that were not simulated", more, n)
	}
	v.Notes = slices.Concat(
		t.examples(inconclusiveTitle, listInconclusive(c)), t.sentence("Read", i18n.Join(raw(t.atMost(maxListed, r.Files)), ", ")),
		t.sentence("Skipped", abridged(namesOf(r.Skipped))),
		t.examples("Not read", listOmitted(r, false)), t.examples("Uncertain", listOmitted(r, true)), t.examples("Warnings about the files", r.Warnings),
		t.sentence("Ignored", i18n.Join(namesOf(c.Ignored), ", ")),
		t.sentence("Limits of the simulation", caveats...), v.Essential,
		t.sentence("More", more))
	return v
}

// atMost keeps the first n lines of a list, and counts the others if that saves a line.
func (t translator) atMost(n int, lines []string) []string {
	if len(lines) <= n+1 {
		return lines
	}
	return append(lines[:n:n], t.say(andMore, len(lines)-n))
}

const andMore i18n.Msg = "and %d more"

// examples lists the first few items. Those about which the same is said count as one, with the place of the first.
func (t translator) examples(label i18n.Msg, items []auditrecord.Item) []section {
	var shown []auditrecord.Item
	rest := len(items)
	groups := grouped(items, func(item auditrecord.Item) result.Text { return item.Text })
	for _, alike := range groups[:min(len(groups), maxExamples)] {
		first := alike[0]
		if slices.ContainsFunc(alike, func(item auditrecord.Item) bool { return item.ID != first.ID }) {
			first.ID = ""
		}
		first.Name = abridged(namesOf(alike))
		shown, rest = append(shown, first), rest-len(alike)
	}
	if rest > 0 {
		shown = append(shown, auditrecord.Item{Name: i18n.Textf(andMore, rest)})
	}
	return t.list(label, shown)
}

// namesOf returns the distinct names of items.
func namesOf(items []auditrecord.Item) (names []result.Text) {
	for _, namesakes := range grouped(items, func(item auditrecord.Item) result.Text { return item.Name }) {
		names = append(names, namesakes[0].Name)
	}
	return names
}
