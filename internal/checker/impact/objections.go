package impact

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file has the one definition of what keeps a run from being all clear.

// The kinds of objection that are no result.HarmKind. Each of the others has the name of its harm.
const (
	NeverReturned      result.ObjectionKind = "never-returned"
	Missed             result.ObjectionKind = "missed"
	WritesUnrecovered  result.ObjectionKind = "writes-unrecovered"
	ReadsUnrecovered   result.ObjectionKind = "reads-unrecovered"
	Stuck              result.ObjectionKind = "stuck"
	Exited             result.ObjectionKind = "exited"
	Unflushed          result.ObjectionKind = "unflushed"
	FailedWithoutFault result.ObjectionKind = "failed-without-fault"
)

// Metric is the name of the metric that counts the objections of a run.
const Metric = "problems"

// Ground defines a kind of objection.
type Ground struct {
	Kind result.ObjectionKind
	// Label names the kind where several runs are counted.
	Label i18n.Msg
	// Figure is the column of a report that counts its messages, if it has one.
	Figure Figure
	// CountedBy are the metrics that can count its messages. The first counts them all, and the others a part of that.
	CountedBy []string

	find func(*result.Result) []result.Objection
}

// Grounds are all kinds of objection, in the order of reports. Downtime that ended is not among them, because every failover has some.
var Grounds = []Ground{
	defineHarm(result.HarmLost, "messages are lost", "lost", "stranded"),
	defineHarm(Expired, "messages expire or are deleted", "lost"),
	defineHarm(result.HarmSkipped, "messages are skipped", "skipped"),
	defineHarm(result.HarmCorrupted, "messages are corrupted", "corrupted"),
	defineHarm(result.HarmPhantom, "messages are delivered although rejected", "phantom"),
	defineHarm(result.HarmDiscarded, "messages are lost after delivery"),
	{Kind: NeverReturned, Label: "a client never returns", find: findAbsences},
	{Kind: Missed, Label: "a subscriber misses messages", find: findMisses},
	defineOutage(WritesUnrecovered, result.WriteSide, "writes had not recovered at the end"),
	defineOutage(ReadsUnrecovered, result.ReadSide, "reads had not recovered at the end"),
	defineHarm(result.HarmWaiting, "messages are still unread at the end", "skipped", "waiting"),
	{
		Kind: FailedWithoutFault, Label: "sends fail without any fault", find: findFailedWithoutFault,
		CountedBy: []string{"failed_sends", "rejected", "unknown", "not_attempted", "nacked", "returned", "given_up"},
	},
	{Kind: Stuck, Label: "the cluster does not fully recover", find: findStuck},
	{Kind: Exited, Label: "a server exits on its own", find: findExits},
	{Kind: Unflushed, Label: "a broker acknowledges while its fsync fails", find: findUnflushed},
}

func defineHarm(harm result.HarmKind, label i18n.Msg, countedBy ...string) Ground {
	return Ground{result.ObjectionKind(harm), label, FigureOf(harm), countedBy, func(r *result.Result) []result.Objection {
		n := Count(r, harm)
		if n == 0 || (harm == result.HarmWaiting && isAbsent(r, result.ReadSide)) {
			return nil
		}
		return []result.Objection{{Count: n, Text: DescribeIn(r, harm, n)}}
	}}
}

func defineOutage(kind result.ObjectionKind, side result.Side, label i18n.Msg) Ground {
	return Ground{Kind: kind, Label: label, find: func(r *result.Result) []result.Objection {
		if FindOpen(r, side) == nil || isAbsent(r, side) {
			return nil
		}
		return []result.Objection{{Text: i18n.T(label)}}
	}}
}

// isAbsent reports whether a client of one side never returned. Its objection stands for all that the side left unfinished.
func isAbsent(r *result.Result, side result.Side) bool {
	return slices.ContainsFunc(r.NeverReturned, func(a result.Absence) bool { return a.Side == side })
}

func findAbsences(r *result.Result) (list []result.Objection) {
	for _, absence := range r.NeverReturned {
		list = append(list, result.Objection{Name: absence.Name, Text: absence.Text})
	}
	return list
}

func findMisses(r *result.Result) (list []result.Objection) {
	for _, miss := range r.Missed {
		list = append(list, result.Objection{Name: miss.Subscriber, Text: miss.Text})
	}
	return list
}

func findFailedWithoutFault(r *result.Result) []result.Objection {
	n := r.FailedWithoutFault
	if n == 0 {
		return nil
	}
	text := i18n.Pluralf(n, "%s send that was due before any fault failed", "%s sends that were due before any fault failed", i18n.Number(n))
	if len(r.Faults)+len(r.Operations) == 0 {
		text = i18n.Textf("%s without any fault", Describe(result.HarmFailed, n))
	}
	return []result.Objection{{Text: text}}
}

func findStuck(r *result.Result) []result.Objection {
	if r.Stuck == "" {
		return nil
	}
	return []result.Objection{{Text: i18n.Textf("the cluster did not fully recover: %s", r.StuckText())}}
}

func findExits(r *result.Result) (list []result.Objection) {
	for _, exit := range r.Exits {
		list = append(list, result.Objection{Name: exit.Host, Text: i18n.Textf("%s exited on its own", exit.Host)})
	}
	return list
}

func findUnflushed(r *result.Result) (list []result.Objection) {
	for _, host := range r.UnflushedAcks {
		text := i18n.Textf("%s acknowledged messages while its fsync was failing, so they may not have reached its disk", host)
		list = append(list, result.Objection{Name: host, Text: text})
	}
	return list
}

// FindGround returns the definition of a kind. One that a later release has stored is labelled with its name.
func FindGround(kind result.ObjectionKind) Ground {
	if i := slices.IndexFunc(Grounds, func(g Ground) bool { return g.Kind == kind }); i >= 0 {
		return Grounds[i]
	}
	return Ground{Kind: kind, Label: i18n.Msg(kind)}
}

// Record stores the objections of a finished run in its result, and their number among its metrics. A caller that then changes
// the outcome has to record them again.
func Record(r *result.Result) {
	r.Objections = nil
	r.Objections = Objections(r)
	if r.Metrics != nil {
		r.Metrics[Metric] = result.Int(int64(len(r.Objections)))
	}
	if r.Picture != nil {
		r.Picture.AllClear = AllClear(r)
		RecordFigures(r)
	}
}

// Objections returns the recorded objections of a run. For a result of an earlier release, it finds those that the result shows.
func Objections(r *result.Result) []result.Objection {
	if r.Objections != nil {
		return r.Objections
	}

	list := []result.Objection{}
	for _, g := range Grounds {
		for _, o := range g.find(r) {
			o.Kind = g.Kind
			list = append(list, o)
		}
	}
	return list
}

// Filter returns the objections of one kind.
func Filter(list []result.Objection, kind result.ObjectionKind) []result.Objection {
	return slices.DeleteFunc(slices.Clone(list), func(o result.Objection) bool { return o.Kind != kind })
}

// ListKinds returns the kinds of a run's objections, each once. The list is never nil.
func ListKinds(r *result.Result) []result.ObjectionKind {
	kinds := []result.ObjectionKind{}
	for _, o := range Objections(r) {
		kinds = append(kinds, o.Kind)
	}
	return slices.Compact(kinds)
}

// AllClear reports whether a run is valid and has no Objections. It says nothing about the run's expectations.
func AllClear(r *result.Result) bool {
	return r.Verdict != result.Invalid && len(r.Broken) == 0 && len(Objections(r)) == 0
}
