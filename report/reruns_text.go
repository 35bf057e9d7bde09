package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file words a row of the table of reruns: its change, its dangers and its cost.

// labelChange names a change with its place, and a migration by its main step. A change of an early release has its own metric beside it,
// which no column shows.
func (t *table) labelChange(r *result.Result, a result.Advice) string {
	whole := t.wordChange(r, a)
	_, isGone := result.FindSuccessor(a.For)
	if !hasWorstSeeds(a) || isGone {
		return t.say(brackets, whole, t.say(colon, a.For, valueText(a.For, a.Before)+t.st.arrow+valueText(a.For, max(a.After, a.Worst))))
	}
	return cmp.Or(t.in(a.Label), whole)
}

// wordChange words a change as an operator makes it. Earlier releases recorded only the goal of a migration.
func (l language) wordChange(r *result.Result, a result.Advice) string {
	switch {
	case !a.Action.IsZero():
		return l.in(a.Action)
	case a.Plan != nil:
		return l.in(a.Plan.Goal)
	}

	var changes []spelling.Change
	for _, set := range a.Set {
		changes = append(changes, spelling.Parse(strings.TrimPrefix(strings.TrimPrefix(set, r.System+"."), "*.")))
	}
	return l.in(spelling.Describe(r.Config.Set["version"], changes))
}

// wordConditions returns what stands below a row: why it is no fix, or else what it does to the problems, its dangers and its cost.
// The default report leaves out the settings of a migration, for which a reader needs -v anyway.
func (t *table) wordConditions(r *result.Result, a result.Advice, above []result.Advice) []string {
	var parts []string
	if isShortened := !a.Label.IsZero() && a.Label != a.Action; isShortened && t.o.detailed() {
		parts = append(parts, t.say("%s: %s.", labelChange, t.wordChange(r, a)))
	}
	if !isFix(a) {
		return []string{t.join(sentences, append(parts, t.wordRejection(a))...)}
	}

	if worse := summary.WordWorseSeeds(r, a); !worse.IsZero() {
		parts = append(parts, t.say("With other seeds, at worst: %s.", t.keep(worse)))
	}
	if slices.Contains(a.Without.Problems, impact.Stuck) { // no column shows that
		parts = append(parts, t.say("The cluster then recovers."))
	}
	if labels := sliceutil.Map(a.With.Problems, func(kind result.ObjectionKind) string { return t.say(impact.FindGround(kind).Label) }); len(labels) > 0 {
		parts = append(parts, t.say("It leaves a problem: %s.", t.join(semicolon, labels...)))
	}
	if before, after := a.AckReplicas[0], a.AckReplicas[1]; after < before {
		parts = append(parts, t.in(i18n.Pluralf(after, "It is less safe: it can acknowledge a message that only %d replica has, instead of %d.",
			"It is less safe: it can acknowledge a message that only %d replicas have, instead of %d.", after, before)))
	}
	parts = append(parts, t.wordCost(a, above))

	lines := []string{t.join(sentences, parts...)}
	if t.o.Verbose {
		lines = append(lines, t.wordDetails(a)...)
	}
	return sliceutil.Without(lines, []string{""})
}

// wordRejection says why a change is no fix. Earlier releases did not record that.
func (t *table) wordRejection(a result.Advice) string {
	reason := t.in(a.Rejection)
	switch {
	case len(a.Seeds) == 1 && reason != "":
		reason = t.say(brackets, reason, t.say(labelSeed, a.Seeds[0]))
	case a.Stuck:
		reason = t.say("the cluster or its clients do not recover")
	case reason == "" && impact.AddsLoss(a.Without, a.With):
		reason = t.say("it brings a new or larger loss")
	}
	return t.say("Not recommended: %s.", cmp.Or(reason, t.say("it does not clearly help")))
}

// wordCost is a sentence with what the reruns have measured, and then the trade-offs that they need not show.
func (t *table) wordCost(a result.Advice, above []result.Advice) string {
	var costs []string
	if a.Plan != nil {
		costs = append(costs, t.say("a migration"))
	}
	for _, c := range a.Price {
		isGain := c.Better*c.After.Cmp(c.Before) > 0
		if name, ok := priceNames[c.Metric]; ok && !isGain {
			costs = append(costs, t.say(name)+" "+unbroken(valueText(c.Metric, c.Before)+t.st.arrow+valueText(c.Metric, c.After)))
		}
	}

	var note string
	if !a.Note.IsZero() && a.Plan == nil && !t.o.Verbose { // a migration has the table's caveat
		note = t.say("-v has a note")
	}
	if cost := t.join(semicolon, append(costs, t.selectTradeOffs(a, above)...)...); cost != "" {
		return t.say("%s: %s.", labelCost, t.join(brackets, cost, note))
	}
	return t.wordSentence(i18n.Raw(note))
}

var priceNames = map[string]i18n.Msg{"throughput": summary.GroupThroughput, "p50": labelMedianLatency}

// selectTradeOffs returns those of a change that are printed. The default report has only the first of a migration, which is
// that of its main change, and does not repeat those of the rows above.
func (t *table) selectTradeOffs(a result.Advice, above []result.Advice) []string {
	all := strings.Split(t.in(a.TradeOff), t.say(semicolon, "", ""))
	switch {
	case t.o.detailed() || a.TradeOff.IsZero():
		return all
	case a.Plan != nil:
		return all[:1]
	}

	own := sliceutil.Filter(all, func(clause string) bool {
		return !slices.ContainsFunc(above, func(other result.Advice) bool {
			return other.Plan == nil && strings.Contains(t.in(other.TradeOff), clause)
		})
	})
	if len(own) < len(all) {
		return append(own, t.say("the costs above"))
	}
	return own
}

// wordDetails has the note of a change, the vendor's pages on a migration, and the flags that run it.
func (t *table) wordDetails(a result.Advice) (lines []string) {
	if !a.Note.IsZero() {
		lines = append(lines, t.say(colon, labelNote, a.Note))
	}
	if a.Plan != nil && len(a.Plan.Links) > 0 {
		lines = append(lines, t.say(colon, labelDocs, strings.Join(a.Plan.Links, " ")))
	}

	var flags []string
	for _, set := range a.Set {
		flags = append(flags, t.whole("--set "+shell.Word(set), 6))
	}
	return append(lines, strings.Join(flags, " "))
}
