package gate

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Budget is how much worse a metric may get.
type Budget struct {
	Metric string
	// Percent of the baseline's value; meaningless with Absolute.
	Percent result.Number
	// Absolute: no share, but this much in the metric's own unit.
	Absolute bool
	Amount   result.Number

	// byDefault marks a budget that the caller did not give. Only such a one has a floor, and allows for a change of load.
	byDefault bool
	// former is the metric that the caller named, if Metric has replaced it, and floor is a change to which that one was blind.
	former string
	floor  result.Number
}

// sustainable differs from the throughput only if the page cache hides a slow disk or replicas fall behind. By default it has the same budget.
const sustainable = "sustainable_throughput"

// Budgets are the defaults, with the given ones instead of or beside them. By default a loss may not grow at all, and
// any other figure by percent or by its floor, whichever is more. A given budget has no floor.
func Budgets(percent result.Number, own []Budget) []Budget {
	var out []Budget
	for _, f := range figures {
		if f.kind == loss {
			out = append(out, Budget{Metric: f.metric, Absolute: true, byDefault: true})
		} else {
			out = append(out, Budget{Metric: f.metric, Percent: percent, byDefault: true})
		}
	}
	for _, b := range own {
		// Several former metrics share a successor. Their budgets all hold, so that none weakens another.
		i := slices.IndexFunc(out, func(o Budget) bool { return o.Metric == b.Metric && (o.byDefault || o.former == b.former) })
		switch {
		case b.isOfFlag():
		case i >= 0:
			out[i] = b
		default:
			out = append(out, b)
		}
	}

	find := func(metric string) int {
		return slices.IndexFunc(out, func(b Budget) bool { return b.Metric == metric })
	}
	if b := &out[find(sustainable)]; b.byDefault {
		*b = out[find("throughput")]
		b.Metric = sustainable
	}
	return out
}

// allowed is by how much a metric with this value in the baseline may get worse.
func (b Budget) allowed(base float64) float64 {
	if b.Absolute {
		return float64(b.Amount)
	}
	return base * float64(b.Percent) / float64(result.Int(100))
}

// ParseBudget reads METRIC=5% or METRIC=3 (in the metric's unit). A metric that is gone is read as its successor, of which Warning tells.
func ParseBudget(text string) (Budget, error) {
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		return Budget{}, i18n.Errorf("budget %q: expected METRIC=5%% or METRIC=3", text)
	}
	b := Budget{Metric: name}
	if successor, isGone := result.FindSuccessor(name); isGone {
		b.Metric, b.former = successor, name
	}
	if b.isOfSlowPeriod() {
		b.floor = second // such a period began when a message had waited that long
	}

	m, known := result.LookupMetric(b.Metric)
	if !known {
		return Budget{}, i18n.Errorf("budget %q: unknown metric %q", text, name)
	}
	if m.Better == 0 {
		return Budget{}, i18n.Errorf("budget %q: %s cannot have a budget, because a change in either direction is not a regression", text, name)
	}
	number, percent := strings.CutSuffix(value, "%")
	n, err := result.ParseNumber(number)
	if err != nil || n.IsNever() || n < 0 {
		return Budget{}, i18n.Errorf("budget %q: %q is not a number of 0 or more", text, value)
	}
	b.Percent, b.Amount = n, n
	b.Absolute = !percent
	return b, nil
}

// isOfFlag reports whether the former metric was 0 or 1. Its budget says nothing about the seconds of its successor.
func (b Budget) isOfFlag() bool { return strings.HasSuffix(b.former, "_resumed") }

// isOfSlowPeriod reports whether the former metric was the length of a period of slow service. Its successor is a latency.
func (b Budget) isOfSlowPeriod() bool { return b.former != "" && figureOf(b.Metric).kind != outage }

// Warning says how a budget for a metric that is gone was read. It is the zero Text for any other.
func (b Budget) Warning() result.Text {
	switch {
	case b.former == "":
		return result.Text{}
	case b.isOfFlag():
		return i18n.Textf("the metric %s no longer exists, so this budget has no effect; an outage that no longer ends is a new problem, "+
			"and %s has the length of outages", b.former, b.Metric)
	case b.isOfSlowPeriod():
		return i18n.Textf("the metric %s no longer exists, so this budget is read as %s=%s and allows at least 1 s; "+
			"that limits the highest latency, and not the length of a slow period, so check the value", b.former, b.Metric, b.String())
	}
	return i18n.Textf("the metric %s no longer exists, so this budget is read as %s=%s; write that instead", b.former, b.Metric, b.String())
}

func (b Budget) String() string {
	if b.Absolute {
		return b.Amount.String()
	}
	return b.Percent.String() + "%"
}
