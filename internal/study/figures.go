package study

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// Figure is a number of a run that an answer names.
type Figure struct {
	Scenario, System, Metric string
	Value                    result.Number
}

// figureName is SYSTEM.METRIC or SCENARIO/SYSTEM.METRIC in braces. Names of systems have dots, those of metrics have none here.
var figureName = regexp.MustCompile(`\{(?:([a-z0-9-]+)/)?([a-z0-9.-]+)\.([a-z0-9_]+)\}`)

// Figures are those that the answers name, in order, each once.
func Figures() []Figure {
	var out []Figure
	for _, c := range Cards() {
		out = sliceutil.AppendNew(out, c.Figures()...)
	}
	return out
}

// Figures returns the figures that the card quotes.
func (c *Card) Figures() []Figure {
	var out []Figure
	text := strings.Join(c.fields.values("shown"), "") + c.fields.value("check")
	for _, m := range figureName.FindAllStringSubmatch(text, -1) {
		f := Figure{Scenario: m[1], System: m[2], Metric: m[3]}
		if f.Scenario == "" {
			f.Scenario = c.Scenario
		}
		f.Value = figures()[f.String()]
		if !slices.Contains(out, f) {
			out = append(out, f)
		}
	}
	return out
}

func (f Figure) String() string { return f.Scenario + "/" + f.System + "." + f.Metric }

// figures are the numbers of figures.txt by name.
var figures = sync.OnceValue(func() map[string]result.Number {
	out := map[string]result.Number{}
	for line := range strings.Lines(read("figures.txt")) {
		if name, value, ok := strings.Cut(strings.TrimSpace(line), " "); ok {
			if n, err := result.ParseNumber(value); err == nil {
				out[name] = n
			}
		}
	}
	return out
})

// fill puts figures in the place of their names.
func fill(text, lang, scenario string) string {
	return figureName.ReplaceAllStringFunc(text, func(name string) string {
		m := figureName.FindStringSubmatch(name)
		f := Figure{Scenario: m[1], System: m[2], Metric: m[3]}
		if f.Scenario == "" {
			f.Scenario = scenario
		}
		f.Value = figures()[f.String()]
		return f.Said(lang)
	})
}

// Said returns the figure as an answer quotes it: 16 s, 0.5 ms, 5,000.
func (f Figure) Said(lang string) string {
	metric, _ := result.LookupMetric(f.Metric)
	short := func(n result.Number) string {
		if n >= result.Int(10) {
			return n.Fixed(0)
		}
		return strings.TrimSuffix(n.Fixed(1), ".0")
	}
	switch second := result.Int(1); {
	case metric.Unit == result.UnitPercent:
		return f.Value.Fixed(0) + "%"
	case metric.Unit != result.UnitSeconds:
		return i18n.Number(int64((f.Value + second/2) / second))
	case f.Value == 0 || f.Value >= second:
		return i18n.Sprintf(lang, "%s s", short(f.Value))
	default:
		return i18n.Sprintf(lang, "%s ms", short(f.Value*1000))
	}
}
