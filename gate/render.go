package gate

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/layout"
	"github.com/mqsim/mqsim/result"
)

// Formats are the words of compare's --format.
var Formats = []string{"table", "markdown", "json"}

// Write renders a comparison, in the language en or zh. all also lists what got worse within its budget.
func (c *Comparison) Write(w io.Writer, format, lang string, all bool) error {
	switch format {
	case "json":
		e := json.NewEncoder(w)
		e.SetIndent("", "  ")
		e.SetEscapeHTML(false)
		return e.Encode(c)
	case "markdown":
		return c.markdown(w, lang, all)
	}
	return c.table(w, lang, all)
}

// headline sums up the comparison in one line.
func (c *Comparison) headline() i18n.Text {
	of := map[Class]int{}
	for _, r := range c.Rows {
		of[r.Class]++
	}
	parts := []i18n.Text{i18n.Pluralf(c.Runs, "%d run compared, %d with an identical trace",
		"%d runs compared, %d with an identical trace", c.Runs, c.Same)}
	add := func(n int, text i18n.Text) {
		if n > 0 {
			parts = append(parts, text)
		}
	}
	worse, better, failed, missing, added := of[Regression], of[Improvement], len(c.Failed), len(c.Missing), len(c.Added)
	add(worse, i18n.Pluralf(worse, "%d regression", "%d regressions", worse))
	add(failed, i18n.Pluralf(failed, "%d worse verdict", "%d worse verdicts", failed))
	add(len(c.Different), i18n.Pluralf(len(c.Different), "%d run differs", "%d runs differ", len(c.Different)))
	add(missing, i18n.Pluralf(missing, "%d missing run", "%d missing runs", missing))
	add(len(c.Incomparable), i18n.Textf("%d not comparable", len(c.Incomparable)))
	add(of[Within], i18n.Textf("%d worse within budget", of[Within]))
	add(better, i18n.Pluralf(better, "%d improvement", "%d improvements", better))
	add(added, i18n.Pluralf(added, "%d new run", "%d new runs", added))
	return commas(parts)
}

// shown are the rows worth a line.
func (c *Comparison) shown(all bool) (out []Row) {
	for _, class := range []Class{Regression, Within, Improvement} {
		for _, r := range c.Rows {
			if r.Class == class && (all || class != Within) {
				out = append(out, r)
			}
		}
	}
	return out
}

func change(r Row) string {
	if r.Percent.IsNever() {
		return r.Base.String() + " -> " + r.New.String()
	}
	sign := ""
	if r.Percent > 0 {
		sign = "+"
	}
	return fmt.Sprintf("%s -> %s (%s%s %%)", r.Base, r.New, sign, strings.TrimSuffix(r.Percent.Fixed(1), ".0"))
}

// ChangedKeys lists the keys that differ from the baseline, a line for each scenario, in the language en or zh.
func (c *Comparison) ChangedKeys(lang string) (out []string) {
	for _, x := range c.changes {
		out = append(out, i18n.Sprintf(lang, "%s changed: %s", x.scenario, x.text()))
	}
	return out
}

// engines says what it means that another build of mqsim made the baseline; "" if the same build did.
func (c *Comparison) engines(lang string) string {
	name := func(engine string) i18n.Text { return cmp.Or(i18n.Raw(engine), i18n.T("not recorded")) }
	switch {
	case c.BaseEngine == c.NewEngine:
		return ""
	case c.Same == c.Runs && c.Runs > 0:
		return i18n.Sprintf(lang, "the two files come from different builds of mqsim (engine %s and %s), but all runs have "+
			"identical events", name(c.BaseEngine), name(c.NewEngine))
	}
	return i18n.Sprintf(lang, "the two files come from different builds of mqsim (engine %s and %s), which may explain a "+
		"difference; regenerate the baseline with the new build to see only the effect of your change", name(c.BaseEngine), name(c.NewEngine))
}

// Problems are the reasons for which the comparison fails, a line each, in the language en or zh.
func (c *Comparison) Problems(lang string) (out []string) {
	if len(c.Incomparable) > 0 {
		out = c.ChangedKeys(lang)
	}
	return append(out, c.regressions(lang)...)
}

// runLines labels each run with a format.
func runLines(lang string, format i18n.Msg, runs []Run) (out []string) {
	for _, r := range runs {
		out = append(out, i18n.Sprintf(lang, format, r.text()))
	}
	return out
}

// runsListed returns a line for each run that fails the comparison, and for each that is only mentioned.
func (c *Comparison) runsListed(lang string) (failing, mentioned []string) {
	failing = slices.Concat(runLines(lang, "worse: %s", c.Failed), runLines(lang, "differs: %s", c.Different), runLines(lang, "missing: %s", c.Missing))
	added := runLines(lang, "new: %s", c.Added)
	if c.Verdict == "different" {
		return append(failing, added...), nil
	}
	return failing, added
}

func (c *Comparison) regressions(lang string) []string {
	out, _ := c.runsListed(lang)
	for _, r := range c.Rows {
		if r.Class == Regression {
			out = append(out, r.text().In(lang))
		}
	}
	return out
}

func (c *Comparison) table(w io.Writer, lang string, all bool) error {
	var b strings.Builder
	for _, text := range c.ChangedKeys(lang) {
		b.WriteString(text + "\n")
	}
	b.WriteString(i18n.Sprintf(lang, colon, verdicts[c.Verdict], c.headline()) + "\n")
	if text := c.engines(lang); text != "" {
		b.WriteString("  · " + text + "\n")
	}
	for _, text := range c.regressions(lang) {
		b.WriteString("  ✗ " + text + "\n")
	}
	for _, r := range c.shown(all) {
		if r.Class != Regression {
			b.WriteString("  " + map[Class]string{Within: "·", Improvement: "✓"}[r.Class] + " " + r.text().In(lang) + "\n")
		}
	}
	_, mentioned := c.runsListed(lang)
	for _, text := range mentioned {
		b.WriteString("  · " + text + "\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

const columns i18n.Msg = "| | scenario | system | seed | metric | base | new | change | budget |"

func (c *Comparison) markdown(w io.Writer, lang string, all bool) error {
	var b strings.Builder
	sign := map[string]string{"ok": "✅", "regression": "❌", "different": "❌", "incomparable": "⚠️"}[c.Verdict]
	b.WriteString("### " + sign + " " + i18n.Sprintf(lang, colon, "mqsim compare", verdicts[c.Verdict]) + "\n\n")
	for _, text := range c.ChangedKeys(lang) {
		b.WriteString("**" + layout.Escape(text) + "**\n\n")
	}
	b.WriteString(i18n.Sprintf(lang, "%s.", c.headline()) + "\n")
	if text := c.engines(lang); text != "" {
		b.WriteString("- " + layout.Escape(text) + "\n")
	}
	for _, text := range slices.Concat(c.runsListed(lang)) {
		b.WriteString("- " + layout.Escape(text) + "\n")
	}
	if rows := c.shown(all); len(rows) > 0 {
		b.WriteString("\n")
		t := layout.Table{}
		for i, title := range strings.Split(strings.Trim(columns.In(lang), "|"), "|") {
			t.Columns = append(t.Columns, layout.Column{Title: strings.TrimSpace(title), Right: i == 3 || i > 4})
		}
		for _, r := range rows {
			percent := "-"
			if !r.Percent.IsNever() {
				percent = r.Percent.Fixed(1) + " %"
			}
			t.Rows = append(t.Rows, layout.Row(map[Class]string{Regression: "❌", Within: "·", Improvement: "✅"}[r.Class], layout.Escape(r.Scenario),
				layout.Escape(r.System), fmt.Sprint(r.Seed), layout.Escape(r.Metric), r.Base.String(), r.New.String(), percent, r.Budget))
		}
		if err := t.Markdown(&b); err != nil {
			return err
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// Comparable says why two files cannot be compared at all; empty if they can.
func Comparable(base, now *result.File) string { return WhyIncomparable(base, now).En }

// WhyIncomparable is Comparable in both languages.
func WhyIncomparable(base, now *result.File) result.Text {
	switch {
	case len(base.Results) == 0:
		return i18n.T("the baseline contains no results")
	case len(now.Results) == 0:
		return i18n.T("the new file contains no results")
	}
	return result.Text{}
}
