package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file words a mitigation for the default report; advice.go has the full form.

// tableFigures are the metrics of advice that count messages, with their names.
var tableFigures = map[string]i18n.Msg{
	"lost": labelLost, "skipped": "skipped or unread", "failed_sends": "failed sends", "weak_acks": labelWeak, "duplicates": labelDuplicated,
	"reordered": labelReordered, "corrupted": labelCorrupted, "phantom": labelPhantom, "discarded": "erased",
}

// wordFix returns the lines Fix or Plan, Cost and Note. Only -v has the note and the links of a plan.
func (t *table) wordFix(y *system, fix summary.Fix) []blockLine {
	label, change, note := labelFix, t.changeText(fix.Run, fix.Advice), t.in(fix.Note)
	if fix.Plan != nil {
		label, change, note = labelPlan, t.wordPlan(fix), ""
		if t.o.Verbose {
			note = t.join(sentences, t.in(fix.Note), strings.Join(fix.Plan.Links, " "))
		}
	}

	lines := []blockLine{
		{Label: t.say(label), Text: t.say(colon, change, t.join(brackets, t.wordOutcome(fix), t.wordSeeds(y, fix)))},
		{Label: t.say(labelCost), Text: t.wordCost(fix)},
		{Label: t.say(labelNote), Text: note},
	}
	return slices.DeleteFunc(lines, func(l blockLine) bool { return l.Text == "" })
}

// wordPlan returns the goal of a plan and the settings with which it was tested. An action is worded with its settings.
func (l language) wordPlan(fix summary.Fix) string {
	details := slices.DeleteFunc(parseChanges(fix.Run, fix.Advice), func(c spelling.Change) bool { return !migration.IsDetail(c) })
	if len(details) == 0 || !fix.Action.IsZero() {
		return l.in(fix.Plan.Goal)
	}
	return l.say("%s, with %s", fix.Plan.Goal, spelling.Describe(fix.Run.Config.Set["version"], details))
}

// wordUnfixed says for which losses and which outage no fix was found.
func (l language) wordUnfixed(harms []impact.Finding) string {
	var losses, parts []string
	for _, f := range harms {
		if f.IsLoss() {
			losses = append(losses, l.say(summary.HarmLabels[f.Harm]))
		} else {
			parts = append(parts, l.outcome(f.Metric))
		}
	}
	if len(losses) > 0 {
		parts = slices.Insert(parts, 0, l.say("the %s messages", l.list(losses)))
	}

	text := l.say("none was found for %s", l.list(slices.Compact(parts)))
	if slices.ContainsFunc(harms, func(f impact.Finding) bool { return f.Run.SearchLimited }) {
		return l.say("%s before the search reached its limit; --advice=full has none", text)
	}
	return text
}

// showsPlan reports whether the report prints a migration.
func (t *table) showsPlan() bool {
	return slices.ContainsFunc(t.s.systems, func(y *system) bool {
		if len(y.everySeed) == 0 {
			return false
		}
		told := summary.Compose(y.allSeeds())
		return slices.ContainsFunc(told.Fixes(), func(fix summary.Fix) bool { return fix.Plan != nil }) ||
			(t.o.detailed() && slices.ContainsFunc(shownRun(y).Advice, func(a result.Advice) bool { return a.Plan != nil }))
	})
}

// wordOutcome compares the worst seeds without and with a mitigation: each loss, its own harm, and every side that is down in either.
func (t *table) wordOutcome(fix summary.Fix) (text string) {
	if !summary.HasWorstSeeds(&fix.Advice) {
		return t.say(colon, t.outcome(fix.For), t.bound(fix.For, fix.Before, fix.Open)+t.st.arrow+figure(fix.For, max(fix.After, fix.Worst)))
	}

	var remains string
	for _, c := range harmColumns {
		without, with := fix.Without.Harms[c.Target()], fix.With.Harms[c.Target()]
		isCredited := slices.ContainsFunc(fix.Run.Advice, func(a result.Advice) bool { return a.For == c.Target() && slices.Equal(a.Set, fix.Set) })
		switch {
		case c.Harm == impact.Expired || c.Harm == result.HarmWaiting: // another column has the same metric
		case c.Target() == fix.For, c.IsLoss() && (isCredited || (impact.IsAgainstLoss(&fix.Advice) && without > 0) || with > without):
			text = t.join(comma, text, t.wordHarms(fix, c.Target()))
		case c.IsLoss() && with > 0:
			remains = t.say("it does not prevent the loss")
		}
	}

	compare := func(without, with result.Service) string {
		if max(without.Longest().Length, with.Longest().Length) < second {
			return ""
		}
		return t.wordService(without) + t.st.arrow + t.wordService(with)
	}
	writes, reads := compare(fix.Without.Writes, fix.With.Writes), compare(fix.Without.Reads, fix.With.Reads)
	if writes == reads && writes != "" {
		text, writes, reads = t.join(comma, text, t.say("writes and reads %s", writes)), "", ""
	}
	return t.join(semicolon, t.join(comma, text, prefixed(t.say(labelWrites)+" ", writes), prefixed(t.say(labelReads)+" ", reads)), remains)
}

// wordHarms is "lost 97 → 0".
func (t *table) wordHarms(fix summary.Fix, metric string) string {
	name := tableFigures[metric]
	if metric == "lost" && onlyExpired(fix.Run) {
		name = labelExpired
	}
	return t.oneLine(t.say(name)) + " " + unbroken(figure(metric, fix.Without.Harms[metric])+t.st.arrow+figure(metric, fix.With.Harms[metric]))
}

// wordService has the lines of the table's cell: "8.0 s (partly 25 s)". A stop of under a second gives way to the others.
func (t *table) wordService(s result.Service) string {
	var further []string
	longest := s.Stopped.Length
	for _, k := range incidentKinds {
		if e := k.of(s); impact.Exceeds(e.Length, longest) {
			further, longest = append(further, unbroken(t.say(k.inCell, wordExtent(e)))), e.Length
		}
	}

	if s.Stopped.Length < second && len(further) > 0 {
		return t.join(brackets, further[0], t.join(comma, further[1:]...))
	}
	return t.join(brackets, wordExtent(s.Stopped), t.join(comma, further...))
}

func wordExtent(e result.Extent) string {
	if e.Open {
		return summary.FormatSeconds(e.Length) + "+" + glue + "s"
	}
	return summary.FormatSeconds(e.Length) + glue + "s"
}

// wordSeeds says on which seeds the figures of a mitigation rest, unless they are those of the table.
func (t *table) wordSeeds(y *system, fix summary.Fix) string {
	full := slices.DeleteFunc(slices.Clone(fix.Seeds), func(seed uint64) bool { return slices.Contains(fix.LightSeeds, seed) })
	isUntested := func(r *result.Result) bool { return !slices.Contains(full, r.Seed) }
	if len(full) == 0 || (len(full) == len(y.everySeed) && !slices.ContainsFunc(y.everySeed, isUntested)) {
		return ""
	}

	slices.Sort(full)
	return t.in(i18n.Pluralf(len(full), "with seed %s", "the worst of seeds %s", seedList(full)))
}

// wordCost has the further figures of the table that a mitigation makes worse, and then its general trade-off.
func (t *table) wordCost(fix summary.Fix) string {
	var costs []string
	for _, c := range fix.Price {
		i := slices.IndexFunc(harmColumns, func(column harmColumn) bool { return column.Metric == c.Metric })
		without, with := fix.Without.Harms[c.Metric], fix.With.Harms[c.Metric]
		switch {
		case c.Metric == "throughput":
			costs = append(costs, t.say(labelThroughput)+" "+figure(c.Metric, c.Before)+t.st.arrow+figure(c.Metric, c.After))
		case i < 0 || harmColumns[i].Rank == impact.RankLoss || !impact.Exceeds(with, without):
		case c.Metric == "failed_sends" || t.hasColumn(&harmColumns[i]) || with >= impact.Threshold(fix.Run, c.Metric):
			costs = append(costs, t.wordHarms(fix, c.Metric))
		}
	}
	return t.join(period, t.join(semicolon, append(costs, t.in(fix.TradeOff))...), t.recovery(fix.Run, fix.Advice))
}
