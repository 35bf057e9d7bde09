package report

import (
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// pageLabels are the fixed texts of the HTML report, by the name that its template uses.
var pageLabels = map[string]i18n.Msg{
	"Play":          "▶ Play this run",
	"Theme":         "Light / dark",
	"Deterministic": "The same scenario, seed and version always produce an identical page",
	"NoResults":     noResults,
	"Causes":        labelCauses,
	"Rest":          "Timeline and all details",
	"Timeline":      "Timeline",
	"Performance":   "Availability and performance",
	"Flow":          "What happened to the messages",
	"Expectations":  "Expectations",
	"Events":        "Events",
	"Details":       "Configuration, guarantees and assumptions",
	"Rules":         "Broker behaviour that explains this",
	"Faults":        "Faults",
	"Operations":    "Operations",
	"Promises":      "Guarantees",
	"Metrics":       "All metrics",
	"Fidelity":      "Assumed or not modelled",
	"Try":           labelTry,
	"Reproduce":     labelReproduce,
	"Filter":        "filter events",
	"System":        labelSystem,
	"EverySystem":   "all systems",
	"Host":          "host",
	"EveryHost":     "all hosts",
	"Drain":         "the load has ended",
	"Check":         "expectation",
	"Seen":          "actual value",
	"Place":         "defined at",
	"Config":        "set by the scenario",
	"Value":         "value",
	"Usual":         "default, if different",
	"HeldBy":        labelHeldBy,
	"InProcess":     labelInProcess,
	"InCache":       labelInCache,
	"OnPlatter":     labelOnDisk,
	"Gone":          labelRemoved,
	"Told":          "producer's result",
	"Stored":        "final state",
	"Received":      "delivery",
	"RateChart":     "Throughput (messages/s)",
	"LatencyChart":  "Ack latency (log scale)",
	"LagChart":      "Lag (messages)",
	"KeyLag":        "consumer lag",
	"KeyReplicaLag": "replica lag",
	"KeyP50":        "median (p50)",
	"KeyP99":        "highest p99",
	"KeyBurst":      "burst of up to %s/s",
	"KeyFault":      "fault",
	"KeyDown":       "downtime",
	"KeyImpaired":   "degraded or lagging",
	"KeyPartial":    "a low bar: only some partitions or clients",
	"KeyLost":       "acknowledged, then lost",
	"KeyDelivered":  "delivered",
	"KeyDue":        "scheduled to be sent",
	"KeyLead":       "leader or master",
	"KeySync":       "replica",
	"KeyBehind":     "out of sync",
	"KeyPaused":     "frozen or paused",
	"KeyDead":       "server down",
	"KeyCoord":      "coordination",
	"KeyIdle":       "idle",
}

var verdictLabels = map[result.Verdict]i18n.Msg{
	result.Pass:    "expectations met",
	result.Fail:    "expectations FAILED",
	result.Invalid: labelInvalid,
}

// label returns a fixed text of the page.
func (l language) label(key string) string { return pageLabels[key].In(string(l)) }

func (l language) labels() map[string]string {
	all := map[string]string{}
	for key := range pageLabels {
		all[key] = l.label(key)
	}
	return all
}

func (l language) legend() []htmlLegend {
	return []htmlLegend{
		{"role r-lead", l.label("KeyLead")}, {"role r-sync", l.label("KeySync")}, {"role r-behind", l.label("KeyBehind")},
		{"role r-paused", l.label("KeyPaused")}, {"role r-down", l.label("KeyDead")},
		{"role r-coord", l.label("KeyCoord")}, {"role r-idle", l.label("KeyIdle")},
	}
}
