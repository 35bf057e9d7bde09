// Package impact counts what the clients of a run suffered, and decides whether the run is all clear. Whatever shows a run
// as green asks AllClear first, so that a report, the page and a fixture cannot disagree.
package impact

import (
	"slices"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// Expired is the kind of those lost messages that a TTL, a length limit or retention has removed.
const Expired result.HarmKind = "expired"

// Losses are the kinds of harm after which consumers do not have what producers were promised.
var Losses = []result.HarmKind{result.HarmLost, Expired, result.HarmSkipped, result.HarmCorrupted, result.HarmPhantom}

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

// Count returns how many messages of a run suffered a kind of harm.
func Count(r *result.Result, kind result.HarmKind) (n int64) {
	if r.Ledger == nil && len(r.Harms) == 0 {
		return r.Metrics[withoutLedger[kind]].Whole()
	}
	for i := range r.Harms {
		if h := &r.Harms[i]; KindOf(h) == kind {
			n += h.Count
		}
	}
	return n
}

// phrases count the messages of each kind, in the singular and in the plural.
var phrases = map[result.HarmKind][2]i18n.Msg{
	result.HarmLost:      {"%s message lost", "%s messages lost"},
	Expired:              {"%s message expired or deleted", "%s messages expired or deleted"},
	result.HarmSkipped:   {"%s message skipped", "%s messages skipped"},
	result.HarmCorrupted: {"%s message corrupted", "%s messages corrupted"},
	result.HarmPhantom:   {"%s message delivered although rejected", "%s messages delivered although rejected"},
	result.HarmDiscarded: {"%s message erased after consumption", "%s messages erased after consumption"},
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

var objectionable = append(slices.Clip(Losses), result.HarmDiscarded)

// IsObjection reports whether a harm keeps its run from being all clear.
func IsObjection(h *result.Harm) bool { return slices.Contains(objectionable, KindOf(h)) }

// Objections lists what keeps a run from being all clear: each kind of loss, messages that were erased after consumption, clients
// that never returned or missed messages, service or a cluster that had not recovered, and servers that exited. Downtime that ended is not among
// them, because every failover has some.
func Objections(r *result.Result) (list []i18n.Text) {
	for _, kind := range objectionable {
		if n := Count(r, kind); n > 0 {
			list = append(list, Describe(kind, n))
		}
	}
	for _, absence := range r.NeverReturned {
		list = append(list, absence.Text)
	}
	for _, miss := range r.Missed {
		list = append(list, miss.Text)
	}
	list = append(list, listUnfinished(r)...)
	if r.Stuck != "" {
		list = append(list, i18n.Textf("the cluster did not recover: %s", i18n.Text{En: r.Stuck, Zh: r.StuckZH}))
	}
	for _, exit := range r.Exits {
		list = append(list, i18n.Textf("%s exited on its own", exit.Host))
	}
	return list
}

// listUnfinished says what clients were still waiting for when the run ended. A client that never returned says that for its side.
func listUnfinished(r *result.Result) (list []i18n.Text) {
	isAbsent := func(side result.Side) bool {
		return slices.ContainsFunc(r.NeverReturned, func(a result.Absence) bool { return a.Side == side })
	}
	isDown := func(side result.Side) bool {
		return slices.ContainsFunc(r.Incidents, func(in result.Incident) bool { return in.Side == side && in.Kind == result.Down && in.Open })
	}

	if isDown(result.WriteSide) && !isAbsent(result.WriteSide) {
		list = append(list, i18n.T("writes had not recovered at the end"))
	}

	unread := Count(r, result.HarmWaiting)
	switch {
	case isAbsent(result.ReadSide):
	case unread > 0:
		list = append(list, Describe(result.HarmWaiting, unread))
	case isDown(result.ReadSide):
		list = append(list, i18n.T("reads had not recovered at the end"))
	}
	return list
}

// AllClear reports whether a run is valid and has no Objections. It says nothing about the run's expectations.
func AllClear(r *result.Result) bool {
	return r.Verdict != result.Invalid && len(r.Broken) == 0 && len(Objections(r)) == 0
}
