package gate

import (
	"cmp"
	"math"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report/benchtable"
	"github.com/mqsim/mqsim/result"
)

const (
	comma i18n.Msg = "%s, %s"
	colon i18n.Msg = "%s: %s"
)

var verdicts = map[string]i18n.Msg{
	"ok": "OK", "regression": "REGRESSION", "incomparable": "INCOMPARABLE", "different": "DIFFERENT", string(AllowsLoss): "LOSS ALLOWED",
	string(AllowsDuplicates): "DUPLICATES ALLOWED", "incomplete": "INCOMPLETE",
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
	if r.Why.Text().IsZero() {
		return name
	}
	return i18n.Textf(colon, name, r.Why)
}

// name is what reports call the figure of a row.
func (r Row) name() i18n.Text {
	switch {
	case r.figure().label == "":
		return i18n.Raw(r.Metric)
	case strings.HasSuffix(r.Metric, perMessage):
		return i18n.Textf("%s per message", r.figure().label)
	}
	return i18n.T(r.figure().label)
}

// values are the two sides of a row. They have as many digits as it takes to tell them apart.
func (r Row) values() (was, is i18n.Text) {
	if r.seeds[0] > 0 {
		return wordShare(r.Base, r.seeds[0]), wordShare(r.New, r.seeds[1])
	}

	about, _ := result.LookupMetric(strings.TrimSuffix(r.Metric, perMessage))
	digits := 3
	for digits < 6 && r.Base != r.New && benchtable.Quantity(r.Base, about.Unit, digits) == benchtable.Quantity(r.New, about.Unit, digits) {
		digits++
	}
	side := func(mean result.Number, span [2]result.Number) i18n.Text {
		if span[0] == span[1] || (!mean.IsNever() && span[1]-span[0] <= mean/50) { // a narrow range says nothing
			return benchtable.Quantity(mean, about.Unit, digits)
		}
		low, high := benchtable.Quantity(span[0], about.Unit, digits), benchtable.Quantity(span[1], about.Unit, digits)
		if mean.IsNever() {
			return i18n.Textf("%s to %s", low, high)
		}
		return i18n.Textf("%s (%s to %s)", benchtable.Quantity(mean, about.Unit, digits), low, high)
	}
	return side(r.Base, r.BaseRange), side(r.New, r.NewRange)
}

// wordShare says how many of some seeds make a share.
func wordShare(share result.Number, seeds int) i18n.Text {
	return i18n.Pluralf(seeds, "%d of %d seed", "%d of %d seeds", int(math.Round(float(share)*float64(seeds))), seeds)
}

// change is the change of a row in percent, or as a factor if it is large; "" if the baseline has nothing to refer to.
func (r Row) change() string {
	switch {
	case r.Percent.IsNever():
		return ""
	case r.Percent >= result.Int(200):
		return benchtable.Round(float(r.Percent)/100+1, 2) + "×"
	case r.Percent < result.Int(-99):
		return "-" + benchtable.Round(-float(r.Percent), 4) + " %"
	case r.Percent < 0:
		return "-" + benchtable.Round(-float(r.Percent), 2) + " %"
	}
	return "+" + benchtable.Round(float(r.Percent), 2) + " %"
}

// move says in one line how the figure of a row has changed.
func (r Row) move() i18n.Text {
	was, is := r.values()
	if r.seeds[0] > 0 { // its name is a clause
		return i18n.Textf("%s: %s -> %s", r.name(), was, is)
	}

	text := i18n.Textf("%s %s -> %s", r.name(), was, is)
	if change := r.change(); change != "" {
		return i18n.Textf(comma, text, change)
	}
	return text
}

// text is move, with the scenario and system.
func (r Row) text() i18n.Text { return i18n.Textf(colon, r.Scenario+" "+r.System, r.move()) }

func float(n result.Number) float64 { return float64(n) / float64(one) }
