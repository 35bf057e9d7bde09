package summary

import (
	"cmp"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file words the heading of a block: the loss, the length of the disruption, and what became of the sends.

func (c *composer) wordHeading(harms []finding) result.Text {
	var heading result.Text
	for _, f := range harms {
		if f.Rank == impact.RankLoss || f.Harm == result.HarmWaiting || (f.Harm == result.HarmDiscarded && heading.IsZero()) {
			heading = i18n.Chain(semicolon, heading, DescribeHarm(f.Figure, c.Runs))
		}
	}
	if len(c.incidents) > 0 {
		heading = i18n.Chain(semicolon, heading, i18n.Chain(brackets, i18n.Chain(semicolon, c.wordDisruption(), c.countSends()), c.nameSeed(c.Run, c.Run)))
	}

	switch {
	case !heading.IsZero() || len(harms) == 0:
		return heading
	case harms[0].incident != nil:
		return i18n.Chain(brackets, i18n.Textf("disrupted for %s", wordLength(harms[0].incident.Length())), wordSeed(harms[0].Run))
	}
	return DescribeHarm(harms[0].Figure, c.Runs)
}

// DescribeHarm counts the messages with a harm on the worst seed: "up to 97 messages lost (2 of 3 seeds)".
func DescribeHarm(f impact.Figure, runs []*result.Result) result.Text {
	worst := f.FindWorst(runs)
	text := impact.DescribeIn(worst, f.Harm, f.Measure(worst).Whole())

	harmed := slices.DeleteFunc(slices.Clone(runs), func(r *result.Result) bool { return f.Measure(r) == 0 })
	switch {
	case slices.Contains(worst.LowerBounds, f.Metric):
		return text
	case len(harmed) < len(runs):
		return i18n.Textf("up to %s (%d of %d seeds)", text, len(harmed), len(runs))
	case slices.ContainsFunc(runs, func(r *result.Result) bool { return f.Measure(r) < f.Measure(worst) }):
		return i18n.Textf("up to %[1]s", text)
	}
	return text
}

// wordDisruption says for how long messages were late or failed. It does not let slow service pass for a stop.
func (c *composer) wordDisruption() result.Text {
	periods := c.listDisrupted()
	total := periods.Total()
	down := impact.ListPeriods(filter(c.incidents, func(in *result.Incident) bool { return !isSlow(in) })...)
	onlyLate := impact.Count(c.Run, result.HarmWeak) == 0 && !slices.ContainsFunc(c.incidents, func(in *result.Incident) bool { return in.Failed+in.Weak > 0 })

	length := i18n.Textf("for %[1]s", wordLength(total))
	if len(periods) == 2 {
		length = i18n.Textf("twice, for %s in all", wordLength(total))
	} else if len(periods) > 2 {
		length = i18n.Textf("%d times, for %s in all", len(periods), wordLength(total))
	}

	text := i18n.Textf("disrupted %s", length)
	switch {
	case len(down) == 0 && onlyLate:
		slowest := slices.MaxFunc(c.incidents, func(a, b *result.Incident) int { return a.LongestWait.Cmp(b.LongestWait) })
		text = i18n.Textf("only slow %s, with waits of up to %s", length, wordLength(slowest.LongestWait))
	case len(down) == 0:
		text = i18n.Textf("%s, but never down", text)
	case down.Total() < total/2:
		text = i18n.Textf("%s, but down for only %s", text, wordLength(down.Total()))
	}

	switch open := filter(c.incidents, impact.IsOpen); {
	case len(open) == 0:
		return text
	case len(filter(open, isSlow)) == len(open):
		return i18n.Textf("%s, and it lasted until the end", text)
	}
	return i18n.Textf("%s, and had not recovered at the end", text)
}

// listDisrupted returns the periods of the disruption. A break within the SLO does not end one.
func (c *composer) listDisrupted() impact.Periods {
	var slo result.Number
	if c.Run.Ledger != nil {
		slo = c.Run.Ledger.SLO
	}
	return impact.ListPeriods(c.incidents...).Join(slo)
}

// countSends says what became of the sends, unless writes were not disrupted or the result cannot count them.
func (c *composer) countSends() (text result.Text) {
	writes := filter(c.incidents, func(in *result.Incident) bool { return in.Side == result.WriteSide })
	if c.Run.Ledger == nil || len(writes) == 0 || slices.ContainsFunc(writes, func(in *result.Incident) bool { return in.Uncounted }) {
		return text
	}

	w := c.Run.Ledger.Writes
	switch failed := w.Failed + w.Unknown; {
	case w.Late > 0 && c.Run.CountsAttempts:
		text = i18n.Pluralf(w.Late, "%s send was late", "%s sends were late", i18n.Number(w.Late))
		if failed > 0 {
			text = i18n.Chain(comma, text, impact.DescribeIn(c.Run, result.HarmFailed, failed))
		}
	case w.Late > 0 && failed == 0:
		text = i18n.Pluralf(w.Late, "%s send was late, none failed", "%s sends were late, none failed", i18n.Number(w.Late))
	case w.Late > 0:
		text = i18n.Pluralf(w.Late, "%s send was late, %s failed", "%s sends were late, %s failed", i18n.Number(w.Late), i18n.Number(failed))
	case failed > 0:
		text = impact.DescribeIn(c.Run, result.HarmFailed, failed)
	}
	if w.Weak > 0 {
		text = i18n.Chain(comma, text, i18n.Chain(brackets, impact.Describe(result.HarmWeak, w.Weak), listWeakStatuses(c.Run)))
	}
	return text
}

// listWeakStatuses names what producers were told in place of SEND_OK, the most frequent first.
func listWeakStatuses(r *result.Result) result.Text {
	counts := map[string]int64{}
	for _, h := range r.Harms {
		if h.Kind == result.HarmWeak && h.Status != "" {
			counts[h.Status] += h.Count
		}
	}
	return i18n.Names(slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b)) }))
}
