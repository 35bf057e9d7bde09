package result

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Unit is what a metric's number counts.
type Unit string

// The units.
const (
	UnitCount    Unit = ""
	UnitSeconds  Unit = "s"
	UnitRate     Unit = "/s"
	UnitPercent  Unit = "%"
	UnitBytes    Unit = "B"
	UnitByteRate Unit = "B/s"
	UnitFactor   Unit = "x"
)

// Traits say for what a metric exists.
type Traits uint8

// The traits. A metric without the first two exists only for a whole run.
const (
	OfSends      Traits = 1 << iota // it exists for phases, producers, streams and partitions
	OfDeliveries                    // it exists for these, and for consumers and their groups
	Nullable                        // it is null if there was nothing to measure, or no end
	OfSomeModels                    // only some brokers have it
)

// Metric describes one metric of the scenario language.
type Metric struct {
	Name string
	Unit Unit
	// Better says which direction is good: -1 less, 1 more, 0 neither.
	Better int
	Traits Traits
	// Parts says what may follow the name after a dot; empty if nothing may.
	Parts string
	Doc   Text
}

// Table lists all metrics in the order of the scenario language.
func Table() []Metric {
	all := make([]Metric, len(table))
	for i := range table {
		all[i] = table[i].metric()
	}
	return all
}

func (d *definition) metric() Metric {
	return Metric{Name: d.name, Unit: d.unit, Better: d.better, Traits: d.traits, Parts: d.parts, Doc: i18n.T(d.doc)}
}

// LookupMetric finds a metric by its name, with or without a part.
func LookupMetric(name string) (Metric, bool) {
	base, part, dotted := strings.Cut(name, ".")
	i, ok := rankOf[base]
	if !ok || (dotted && (part == "" || table[i].parts == "")) {
		return Metric{}, false
	}
	return table[i].metric(), true
}

// Explain says in "en" or "zh" what a metric is; false if there is none of that name.
func Explain(name, lang string) (string, bool) {
	m, ok := LookupMetric(name)
	if !ok {
		return "", false
	}
	text := i18n.Sprintf(lang, "%s: a metric (%s)", m.Name, m.Unit.In(lang)) + "\n" + m.Doc.In(lang) + "\n"
	if m.Parts != "" {
		text += m.Name + "." + m.Parts + "\n"
	}
	return text, true
}

// In names the unit in "en" or "zh".
func (u Unit) In(lang string) string { return unitNames[u].In(lang) }

var unitNames = map[Unit]i18n.Msg{
	UnitCount:    "a count",
	UnitSeconds:  "seconds",
	UnitRate:     "per second",
	UnitPercent:  "percent",
	UnitBytes:    "bytes",
	UnitByteRate: "bytes per second",
	UnitFactor:   "a factor",
}

var rankOf = func() map[string]int {
	at := make(map[string]int, len(table))
	for i, m := range table {
		at[m.name] = i
	}
	return at
}()
