package gate

import (
	"cmp"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

const (
	comma i18n.Msg = "%s, %s"
	colon i18n.Msg = "%s: %s"
)

var verdicts = map[string]i18n.Msg{
	"ok": "OK", "regression": "REGRESSION", "incomparable": "INCOMPARABLE", "different": "DIFFERENT",
}

// commas joins the items of a line.
func commas(items []i18n.Text) i18n.Text {
	all := items[0]
	for _, item := range items[1:] {
		all = i18n.Textf(comma, all, item)
	}
	return all
}

// valueText shortens the value of a scenario's key to fit in a line.
func valueText(text string) i18n.Text {
	text = strings.Join(strings.Fields(text), " ")
	if r := []rune(text); len(r) > 60 {
		text = string(r[:60]) + "..."
	}
	return cmp.Or(i18n.Raw(text), i18n.T("(not set)"))
}

// text names a run and says why it is listed.
func (r Run) text() i18n.Text {
	name := i18n.Textf("%s %s seed %d", r.Scenario, r.System, r.Seed)
	if r.Why == "" {
		return name
	}
	return i18n.Textf(colon, name, i18n.Text{En: r.Why, Zh: r.chinese})
}

// text is a changed value in one line.
func (r Row) text() i18n.Text {
	text := i18n.Textf(colon, Run{Scenario: r.Scenario, System: r.System, Seed: r.Seed}.text(), r.Metric+" "+change(r))
	if r.Class == Improvement {
		return text
	}
	return i18n.Textf("%s, budget %s", text, r.Budget)
}

// worseVerdict says how a verdict changed, and the first reason.
func worseVerdict(base, now *result.Result) i18n.Text {
	text := i18n.Textf("%s became %s", base.Verdict, now.Verdict)
	if len(now.Invalid) > 0 {
		why := i18n.Raw(now.Invalid[0])
		if len(now.InvalidZH) > 0 {
			why.Zh = now.InvalidZH[0]
		}
		return i18n.Textf(colon, text, why)
	}
	for _, e := range now.Expectations {
		if !e.Pass {
			return i18n.Textf("%s: %s was %s", text, e.Check, i18n.Text{En: e.Actual, Zh: e.ActualZH})
		}
	}
	return text
}
