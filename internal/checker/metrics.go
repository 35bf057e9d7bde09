package checker

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/result"
)

// MetricInfo is what the expectation language has to know about a metric. It follows from the metric's record in result.Table.
type MetricInfo struct {
	Name string
	Unit result.Unit // "" counts, "s", "/s", "%", "B", "B/s", "x"
	// Top is the largest possible value; result.Never if there is none. The smallest is always 0.
	Top result.Number
	// Null says that the metric can be null: it never happened, or did not end.
	Null bool
	// Phased says that the metric exists for phases and named faults, not only for the whole run.
	Phased bool
	// ofConsumers says that `of` may name a consumer or its group.
	ofConsumers bool
	// parts says what may follow after a dot.
	parts partKind
	// Model says that the models count it, each only what it has.
	Model bool
	// OwnUnit says that the unit is not known before a value is: a model's own metric.
	OwnUnit bool
}

// partKind is what may stand after METRIC and a dot.
type partKind uint8

// Kinds of parts.
const (
	noParts partKind = iota
	causeAndStatusParts
	statusParts
)

// Unexplained is the judge's own word for the cause of a loss that has no biography.
const Unexplained = "unexplained"

// causeNames are the causes of losses as the biographies of messages name them.
var causeNames = append(slices.Clone(autopsy.Causes), Unexplained)

// PromiseWords are all words that a promise may be about: causes of losses, anomalies, and "stuck", a cluster that
// does not converge after the heal.
func PromiseWords() []string {
	return append(append(slices.Clone(causeNames), anomalyWords[:]...), stuck)
}

// metricNames are the names of all metrics of the language, in its order.
func metricNames() (names []string) {
	for _, m := range result.Table() {
		names = append(names, m.Name)
	}
	return names
}

// lookupMetric finds a metric by its name without a part.
func lookupMetric(name string) (MetricInfo, bool) {
	m, ok := result.LookupMetric(name)
	info := MetricInfo{
		Name: m.Name, Unit: m.Unit, Top: result.Never, Null: m.Traits&result.Nullable != 0, Model: m.Traits&result.OfSomeModels != 0,
		Phased: m.Traits&(result.OfSends|result.OfDeliveries) != 0, ofConsumers: m.Traits&result.OfDeliveries != 0,
	}
	if m.Unit == result.UnitPercent {
		info.Top = result.Int(100)
	}
	switch {
	case strings.HasPrefix(m.Parts, "CAUSE"):
		info.parts = causeAndStatusParts
	case m.Parts != "":
		info.parts = statusParts
	}
	return info, ok
}

// isStatus says whether a part has the form of a send status (FLUSH_DISK_TIMEOUT).
func isStatus(part string) bool {
	return part != "" && strings.Trim(part, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_") == ""
}
