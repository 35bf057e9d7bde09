// Package impact counts what the clients of a run suffered, and decides whether the run is all clear. Whatever judges a run
// reads its Objections, so that a report, the gate, a sweep, the page and a fixture cannot disagree.
package impact

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Expired is the kind of those lost messages that a TTL, a length limit or retention has removed.
const Expired result.HarmKind = "expired"

// KindOf returns the kind under which a harm is counted. As in the metric failed_sends, a send has failed unless it was acknowledged.
func KindOf(h *result.Harm) result.HarmKind {
	switch {
	case h.Expired():
		return Expired
	case h.Kind == result.HarmUnknown:
		return result.HarmFailed
	}
	return h.Kind
}

// withoutLedger has the metrics that stand in for the harms of a result that has no ledger.
var withoutLedger = map[result.HarmKind]string{
	result.HarmLost: "lost", result.HarmSkipped: "skipped", result.HarmCorrupted: "corrupted", result.HarmPhantom: "phantom",
	result.HarmFailed: "given_up", result.HarmDuplicate: "duplicates", result.HarmReordered: "reordered",
}

// Count returns how many messages of a run suffered a kind of harm. One that several groups missed counts once.
func Count(r *result.Result, kind result.HarmKind) (n int64) {
	if r.Ledger == nil && len(r.Harms) == 0 {
		return countWithoutLedger(r, kind)
	}
	for i := range r.Harms {
		if h := &r.Harms[i]; KindOf(h) == kind {
			n += h.Count - h.Shared
		}
	}
	return n
}

// countWithoutLedger prefers the objections of a baseline, because its metrics count expired messages as lost, and unread ones as skipped.
func countWithoutLedger(r *result.Result, kind result.HarmKind) int64 {
	if found := Filter(r.Objections, result.ObjectionKind(kind)); len(found) > 0 {
		return found[0].Count
	}
	if r.Objections != nil && FigureOf(kind).Rank == RankLoss {
		return 0
	}
	return r.Metrics[withoutLedger[kind]].Whole()
}

// phrases count the messages of each kind, in the singular and in the plural.
var phrases = map[result.HarmKind][2]i18n.Msg{
	result.HarmLost:      {"%s message lost", "%s messages lost"},
	Expired:              {"%s message expired or deleted", "%s messages expired or deleted"},
	result.HarmSkipped:   {"%s message skipped", "%s messages skipped"},
	result.HarmCorrupted: {"%s message corrupted", "%s messages corrupted"},
	result.HarmPhantom:   {"%s message delivered although rejected", "%s messages delivered although rejected"},
	result.HarmDiscarded: {"%s message lost after delivery", "%s messages lost after delivery"},
	result.HarmFailed:    {"%s send failed", "%s sends failed"},
	result.HarmWeak:      {"%s message weakly acknowledged", "%s messages weakly acknowledged"},
	result.HarmWaiting:   {"%s message still unread at the end", "%s messages still unread at the end"},
	result.HarmDuplicate: {"%s message duplicated", "%s messages duplicated"},
	result.HarmReordered: {"%s message out of order", "%s messages out of order"},
}

// Describe words a number of messages with a kind of harm: "7 messages skipped".
func Describe(kind result.HarmKind, n int64) i18n.Text {
	if n == 1 {
		return i18n.Textf(phrases[kind][0], "1")
	}
	return i18n.Textf(phrases[kind][1], i18n.Number(n))
}

// DescribeIn is Describe for a count of one run. It claims no more than the servers of a served session have seen.
func DescribeIn(r *result.Result, kind result.HarmKind, n int64) i18n.Text {
	switch {
	case kind == result.HarmFailed && r.CountsAttempts:
		return i18n.Pluralf(n, "%s send attempt failed", "%s send attempts failed", i18n.Number(n))
	case slices.Contains(r.LowerBounds, FigureOf(kind).Metric):
		return i18n.Textf("at least %s", Describe(kind, n))
	}
	return Describe(kind, n)
}

// IsLoss reports whether the messages of a harm are missing or wrong, for their consumers or in the log.
func IsLoss(h *result.Harm) bool { return FigureOf(KindOf(h)).IsLoss() }
