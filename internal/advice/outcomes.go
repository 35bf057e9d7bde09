package advice

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// rank orders outcomes by how much they matter. A mitigation may not trade a higher rank for a lower one.
type rank int

const (
	rankLoss rank = iota
	rankDowntime
	rankDegraded
	rankDelivery
	rankCost
)

// outcome is a metric of which less is better.
type outcome struct {
	metric string
	rank   rank
	// noise is what may remain of an outcome that is cured, and the rise that is no worsening.
	noise result.Number
}

const whole = result.Number(1_000_000) // one message, one second

// outcomes lists what mitigations are judged by, the most important first.
var outcomes = []outcome{
	{"lost", rankLoss, 0}, {"skipped", rankLoss, 0}, {"corrupted", rankLoss, 0}, {"phantom", rankLoss, 0},
	{"write_downtime", rankDowntime, whole}, {"read_downtime", rankDowntime, whole},
	{"failed_sends", rankDowntime, 10 * whole}, // a crash catches a few sends in flight
	{"weak_acks", rankDegraded, 2 * whole},
	{"write_degraded", rankDegraded, 3 * whole}, {"read_degraded", rankDegraded, 3 * whole},
	{"read_lagging", rankDegraded, 3 * whole},
	{"reordered", rankDelivery, whole}, {"duplicates", rankDelivery, 2 * whole},
}

// erased counts the messages that a log lost after they were consumed. It gets a fix like any loss. No consumer misses these
// messages, so it is not among the outcomes that can rule out the fix for another problem.
var erased = outcome{string(result.HarmDiscarded), rankLoss, 0}

// targetable lists all that advice can be for.
var targetable = append(slices.Clip(outcomes), erased)

// costs lists what a mitigation may make worse at will, provided that the advice says so.
var costs = []outcome{
	{"p50", rankCost, whole / 5000}, {"p99", rankCost, whole / 200}, {"e2e_p99", rankCost, whole / 10},
	{"e2e_p50", rankCost, whole}, {"delivery_downtime", rankCost, whole}, {"amplification", rankCost, whole / 4},
}

func (o outcome) of(r *result.Result) result.Number { return max(r.Metrics[o.metric], 0) }

func (o outcome) matters(r *result.Result) bool { return o.of(r) > o.noise }

func (o outcome) isTime() bool {
	m, _ := result.LookupMetric(o.metric)
	return m.Unit == result.UnitSeconds
}

// side returns the side of the incidents that a time measures, or "" for a count.
func (o outcome) side() result.Side {
	if side, _, _ := strings.Cut(o.metric, "_"); o.isTime() {
		return result.Side(side)
	}
	return ""
}

// isFringe reports whether the outcome is slow service that a report does not tell apart: it is brief, or shorter than
// the downtime of its side.
func (o outcome) isFringe(r *result.Result) bool {
	return o.rank == rankDegraded && o.isTime() && o.of(r) <= max(o.noise, r.Metrics[result.IncidentMetric(o.side(), result.Down)])
}

// isShorterKind reports whether the outcome is slow service that is shorter than another kind on its side.
func (o outcome) isShorterKind(r *result.Result) bool {
	return o.rank == rankDegraded && o.isTime() && slices.ContainsFunc(outcomes, func(other outcome) bool {
		return other.rank == o.rank && other.side() == o.side() && other.of(r) > o.of(r)
	})
}

// isStray reports whether the outcome is the length of incidents that held up only one or two of many messages.
func (o outcome) isStray(r *result.Result) bool {
	var messages int64
	for _, in := range r.Incidents {
		if result.IncidentMetric(in.Side, in.Kind) == o.metric {
			messages += in.Messages
		}
	}
	return messages > 0 && messages <= strayMessages && r.Metrics["acked"] >= busyRun
}

// open reports whether the outcome is the length of an incident that had not ended.
func (o outcome) open(r *result.Result) bool {
	return slices.ContainsFunc(r.Incidents, func(in result.Incident) bool {
		return in.Open && result.IncidentMetric(in.Side, in.Kind) == o.metric
	})
}

// problems are the outcomes of a run that deserve advice, the worst first: loss, then downtime, the longest first.
func problems(r *result.Result) (list []outcome) {
	for _, o := range outcomes {
		if o.rank != rankLoss && !o.isTime() {
			if o.of(r) < impact.Threshold(r, o.metric) {
				continue
			}
			o.noise = min(o.noise, curedCount.of(o.of(r))) // or a small harm would count as cured already
		}
		if o.matters(r) && !o.isStray(r) {
			list = append(list, o)
			if n := len(list); n > 1 && o.metric == "read_downtime" && list[n-2].metric == "write_downtime" &&
				o.of(r) > farMore.of(list[n-2].of(r)) {
				list[n-2], list[n-1] = list[n-1], list[n-2]
			}
		}
	}
	return list
}

// unmet returns the problems of a run that a failed expectation is about.
func unmet(r *result.Result) []outcome {
	return slices.DeleteFunc(problems(r), func(o outcome) bool {
		return !slices.ContainsFunc(r.Expectations, func(e result.Expectation) bool { return !e.Pass && strings.HasPrefix(e.Check, o.metric) })
	})
}

// shows reports whether the explanation of an outcome has one of the words of models.Cure.Needs. A time is explained
// by the incidents of its side, and a count by anything in the run. So are writes that a backlog has stopped.
func shows(r *result.Result, o outcome, words []string) bool {
	side := o.side()
	if !slices.ContainsFunc(r.Incidents, func(in result.Incident) bool { return in.Side == side }) ||
		(side == result.WriteSide && showsOn(r, side, backPressure)) {
		side = ""
	}
	return showsOn(r, side, words)
}

// ShowsCause reports whether a run has one of the causes that a mitigation addresses, if that names any.
func ShowsCause(r *result.Result, m models.Cure) bool {
	return len(m.Needs) == 0 || showsOn(r, "", m.Needs)
}

// backPressure are the blockers by which a backlog stops writes.
var backPressure = []string{"queue-full", "memory-alarm"}

// showsOn reports whether the explanations of one side of a run, or with "" of both, have one of some words.
func showsOn(r *result.Result, side result.Side, words []string) bool {
	found := false
	note := func(shown ...string) {
		found = found || slices.ContainsFunc(shown, func(word string) bool { return slices.Contains(words, word) })
	}
	add := func(reasons []result.Reason) {
		for _, reason := range reasons {
			note(append(strings.Fields(reason.Because), reason.Rule, reason.Blocker, reason.Setting)...)
		}
	}
	for _, in := range r.Incidents {
		if side == "" || in.Side == side {
			add(in.Reasons)
			for _, p := range in.ByPartition {
				add(p.Reasons)
			}
		}
	}
	for _, h := range r.Harms {
		if ofSends := h.Kind == result.HarmFailed || h.Kind == result.HarmUnknown || h.Kind == result.HarmWeak; side == "" || ofSends == (side == result.WriteSide) {
			note(append(strings.Split(h.By, ", "), h.Cause, h.Status)...)
			add(h.Reasons)
			for _, c := range h.Needs {
				note(c.Name)
			}
		}
	}
	return found
}

func outcomeOf(metric string) outcome {
	return targetable[slices.IndexFunc(targetable, func(o outcome) bool { return o.metric == metric })]
}
