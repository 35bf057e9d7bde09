package advice

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file finds the mitigations that are meant for the causes of a run.

// cause is one reason for a figure of the report.
type cause struct {
	figure impact.Figure
	size   result.Number // messages or seconds
	// candidates are the mitigations whose needs the run with that figure meets. All causes of the figure share the list.
	candidates []models.Cure
	// setting is the one that the reason names, and quirk its known defect.
	setting, quirk string
	// allowedBy has the names, without a section, of the settings that allow the harm.
	allowedBy []string
	// words are the names by which models.Cure.Needs can refer to it.
	words []string
	// isGeneral marks the entry that stands for any cause of its figure.
	isGeneral bool
}

// listCauses returns the causes of what a report explains of a run and its other seeds: those of the worst figure first, and then by size.
func listCauses(shown *result.Result, runs []*result.Result, candidates []models.Cure) (list []cause) {
	if slices.ContainsFunc(runs, func(r *result.Result) bool { return r.Stuck != "" }) {
		list = append(list, cause{figure: impact.Recovery, candidates: candidates, words: []string{string(impact.Stuck)}, isGeneral: true})
	}

	for _, f := range summary.ListFindings(shown, runs) {
		isBrief := f.Harm == "" && f.Measure(f.FindWorst(runs)) < impact.BriefStop
		if isBrief && impact.FindOpen(f.Run, f.Side) == nil {
			continue
		}

		possible := sliceutil.Filter(candidates, func(m models.Cure) bool { return ShowsCause(f.Run, m) })
		own := slices.Concat(listCausesOfWaits(f.Run, f.Figure), listCausesOfHarms(f.Run, f.Figure))
		slices.SortStableFunc(own, func(a, b cause) int { return b.size.Cmp(a.size) })
		for _, c := range append(own, cause{words: []string{f.Key()}, isGeneral: true}) {
			c.figure, c.candidates = f.Figure, possible
			list = append(list, c)
		}
	}
	return list
}

func listCausesOfWaits(r *result.Result, f impact.Figure) (list []cause) {
	for _, in := range r.Incidents {
		if in.Side != f.Side || in.Kind != f.Kind {
			continue
		}
		for _, why := range listReasons(&in) {
			list = append(list, newCause(why.To-why.From, why))
		}
	}
	return list
}

func listReasons(in *result.Incident) []result.Reason {
	reasons := slices.Clone(in.Reasons)
	for _, p := range in.ByPartition {
		reasons = append(reasons, p.Reasons...)
	}
	if in.FinalReason != nil {
		reasons = append(reasons, *in.FinalReason)
	}
	return reasons
}

func listCausesOfHarms(r *result.Result, f impact.Figure) (list []cause) {
	for _, h := range r.Harms {
		if impact.KindOf(&h) != f.Harm {
			continue
		}
		for _, why := range h.Reasons {
			c := newCause(result.Int(cmp.Or(why.Count, h.Count)), why)
			c.words = append(c.words, wordsOfHarm(&h)...)
			for allowance := range strings.SplitSeq(h.By, ", ") { // such as "acks=1" or "ack: auto"
				name, _, _ := strings.Cut(keyOf(allowance), ":")
				c.allowedBy = append(c.allowedBy, name)
			}
			list = append(list, c)
		}
	}
	return list
}

func newCause(size result.Number, why result.Reason) cause {
	return cause{size: size, setting: why.Setting, quirk: why.Quirk, words: wordsOfReason(why)}
}

func wordsOfReason(why result.Reason) []string {
	return append(strings.Fields(why.Because), why.Rule, why.Blocker, why.Setting)
}

func wordsOfHarm(h *result.Harm) []string {
	return append(strings.Split(h.By, ", "), h.Cause, h.Status)
}

// selectMitigations returns the candidates that address a cause.
func (c cause) selectMitigations() []models.Cure {
	list := sliceutil.Filter(c.candidates, c.isAddressedBy)
	slices.SortStableFunc(list, func(a, b models.Cure) int { return rank(a) - rank(b) })
	return list
}

// rank puts the mitigations that remove a cause before those that only raise a limit or are a last resort.
func rank(m models.Cure) int {
	if m.RaisesLimit || m.LastResort {
		return 1
	}
	return 0
}

// isAddressedBy reports whether a mitigation changes a setting that the cause names, leaves its defect, or is declared for it.
func (c cause) isAddressedBy(m models.Cure) bool {
	leavesDefect := c.quirk != "" && changes(m, "version")
	declared := slices.Concat(m.Needs, m.Causes)
	isDeclared := sliceutil.Overlap(c.words, declared)
	forbids := slices.ContainsFunc(m.Set, func(change string) bool { return slices.Contains(c.allowedBy, spelling.Parse(change).Name) })
	return isAgainst(m, c.figure) && (changes(m, c.setting) || forbids || leavesDefect || isDeclared)
}

// isAgainst reports whether a mitigation is meant for a figure. Messages that were lost after delivery are a part of a loss.
func isAgainst(m models.Cure, f impact.Figure) bool {
	return len(m.Set) > 0 && slices.Contains(m.Against, cmp.Or(f.Metric, "lost"))
}

// ShowsCause reports whether a run has one of the causes that a mitigation needs.
func ShowsCause(r *result.Result, m models.Cure) bool {
	isNeeded := func(word string) bool { return slices.Contains(m.Needs, word) }
	hasNeeded := func(why result.Reason) bool { return slices.ContainsFunc(wordsOfReason(why), isNeeded) }
	inIncident := func(in result.Incident) bool { return slices.ContainsFunc(listReasons(&in), hasNeeded) }
	inHarm := func(h result.Harm) bool {
		return slices.ContainsFunc(wordsOfHarm(&h), isNeeded) || slices.ContainsFunc(h.Reasons, hasNeeded)
	}

	return len(m.Needs) == 0 || slices.ContainsFunc(r.Incidents, inIncident) || slices.ContainsFunc(r.Harms, inHarm)
}
