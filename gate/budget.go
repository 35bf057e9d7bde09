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
	find := func(metric string) int {
		return slices.IndexFunc(out, func(b Budget) bool { return b.Metric == metric })
	}
	for _, b := range own {
		if i := find(b.Metric); i >= 0 {
			out[i] = b
		} else {
			out = append(out, b)
		}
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

// ParseBudget reads METRIC=5% or METRIC=3 (in the metric's unit).
func ParseBudget(text string) (Budget, error) {
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		return Budget{}, i18n.Errorf("budget %q: expected METRIC=5%% or METRIC=3", text)
	}
	m, known := result.LookupMetric(name)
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
	return Budget{Metric: name, Percent: n, Absolute: !percent, Amount: n}, nil
}

func (b Budget) String() string {
	if b.Absolute {
		return b.Amount.String()
	}
	return b.Percent.String() + "%"
}
