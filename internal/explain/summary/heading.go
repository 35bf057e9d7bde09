package summary

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/result"
)

// This file words the heading of a block: the loss, the table's figures for the chosen seed, and what became of the sends.

func (c *composer) wordHeading(harms []finding) (heading result.Text) {
	for _, f := range harms {
		if f.Rank == impact.RankLoss || f.Harm == result.HarmWaiting || (f.Harm == result.HarmDiscarded && heading.IsZero()) {
			heading = i18n.Chain(semicolon, heading, DescribeHarm(f.Figure, c.Runs))
		}
	}
	if len(c.incidents) > 0 {
		own := i18n.Chain(semicolon, c.wordSides(c.Chosen, c.incidents), c.wordTakeover(), c.countSends())
		heading = i18n.Chain(semicolon, heading, i18n.Chain(withSeed, c.nameSeed(c.Chosen), own))
	}

	switch {
	case !heading.IsZero() || len(harms) == 0:
		return heading
	case harms[0].incident != nil:
		return i18n.Textf(withSeed, wordSeed(harms[0].Run), c.wordSides(harms[0].Run, []*result.Incident{harms[0].incident}))
	case harms[0].Harm == result.HarmFailed && harms[0].Run == c.Chosen:
		return countFailed(c.Chosen)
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

// measure is a line of the table's cell for a side. format takes the side and a length.
type measure struct {
	format i18n.Msg
	of     func(result.Service) result.Extent
	isDown bool
}

// measures are in the order of the cell, the most severe first.
var measures = []measure{
	{"%s stopped for %s", func(s result.Service) result.Extent { return s.Stopped }, true},
	{"%s partly stopped for %s", func(s result.Service) result.Extent { return s.Down }, true},
	{"%s were degraded for %s", func(s result.Service) result.Extent { return s.Slow }, false},
	{"%s lagged for %s", func(s result.Service) result.Extent { return s.Behind }, false},
}

// cellFigure is the figure that stands for a side in a heading.
type cellFigure struct {
	result.Extent
	measure
	side    result.Side
	stopped result.Number // how long the whole side stopped
}

// chooseFigure returns the longest downtime of a side, or else its slow service. The length is 0 if it had neither.
func (c *composer) chooseFigure(r *result.Result, side result.Side) (f cellFigure) {
	s := c.measureSide(r, side)
	for _, m := range measures {
		isLonger := impact.Exceeds(m.of(s).Length, f.Length) && (m.of(s).Length >= second || m.of(s).Open)
		if isLonger && (m.isDown || !f.isDown) {
			f = cellFigure{m.of(s), m, side, s.Stopped.Length}
		}
	}
	return f
}

func (c *composer) measureSide(r *result.Result, side result.Side) result.Service {
	return impact.MeasureWorst(c.Chosen, []*result.Result{r}, side)
}

// wordSides has the table's figure for the side of a run that suffered most, and says which had not recovered. Incidents that
// are too small for the table have only their own length.
func (c *composer) wordSides(r *result.Result, incidents []*result.Incident) result.Text {
	worst, other := c.chooseFigure(r, result.WriteSide), c.chooseFigure(r, result.ReadSide)
	if (other.isDown && !worst.isDown) || (other.isDown == worst.isDown && impact.Exceeds(other.Length, worst.Length)) {
		worst, other = other, worst
	}

	if worst.Length == 0 {
		return i18n.Textf("disrupted for %s", wordLength(impact.ListPeriods(incidents...).Total()))
	}
	return i18n.Chain(semicolon, c.wordWorst(worst, other), c.wordLag(r, worst))
}

// wordLag adds to downtime the slow service or lag that lasted over twice as long. A shorter one is only its aftermath.
func (c *composer) wordLag(r *result.Result, down cellFigure) (text result.Text) {
	longest := cellFigure{Extent: result.Extent{Length: 2 * down.Length}}
	for _, side := range sides {
		s := c.measureSide(r, side)
		for _, m := range measures {
			if !m.isDown && m.of(s).Length > longest.Length {
				longest = cellFigure{Extent: m.of(s), measure: m, side: side}
			}
		}
	}

	if longest.side == "" {
		return text
	}
	text = i18n.Textf(longest.format, sideNames[longest.side].Text(), wordLength(longest.Length))
	if longest.Open {
		return i18n.Textf("%s, until the end", text)
	}
	return text
}

// wordWorst words the figure of the side that suffered most, and says which side had not recovered.
func (c *composer) wordWorst(worst, other cellFigure) result.Text {
	switch text := c.wordFigure(worst); {
	case other.Open && other.isDown && worst.Open:
		return i18n.Chain(semicolon, text, i18n.Textf(unrecovered, i18n.T("writes and reads")))
	case other.Open && other.isDown:
		return i18n.Chain(semicolon, text, i18n.Textf(unrecovered, sideNames[other.side].Text()))
	case worst.Open && worst.isDown:
		return i18n.Textf("%s, and had not recovered at the end", text)
	case worst.Open:
		return i18n.Textf("%s, until the end", text)
	default:
		return text
	}
}

const unrecovered i18n.Msg = "%s had not recovered at the end"

// wordFigure is "writes stopped for 21 s; up to 38 s with --seed 8".
func (c *composer) wordFigure(f cellFigure) result.Text {
	side := sideNames[f.side].Text()
	text := i18n.Textf(f.format, side, wordLength(f.Length))
	if f.isDown && second <= f.stopped && f.stopped < f.Length {
		text = i18n.Textf("%s stopped for %s, and partly for %s", side, wordLength(f.stopped), wordLength(f.Length))
	}

	measureRun := func(r *result.Result) result.Number { return f.of(c.measureSide(r, f.side)).Length }
	worst := slices.MaxFunc(c.Runs, func(a, b *result.Result) int { return measureRun(a).Cmp(measureRun(b)) })
	if !f.Open && impact.Exceeds(measureRun(worst), f.Length) { // the length of an open one only says when the run ended
		return i18n.Textf("%s; up to %s with %s", text, wordLength(measureRun(worst)), wordSeed(worst))
	}
	return text
}

// wordTakeover keeps clients that never recover from passing for a cluster that never fails over.
func (c *composer) wordTakeover() (text result.Text) {
	in := cmp.Or(impact.FindOpen(c.Chosen, result.WriteSide), impact.FindOpen(c.Chosen, result.ReadSide))
	isClient := func(host string) bool { return slices.Contains(in.Clients, host) }
	if in == nil || !slices.ContainsFunc(strings.Fields(ledger.MainReason(in).Hosts), isClient) {
		return text
	}

	for _, m := range c.Chosen.Story {
		if m.Kind == result.MomentTakesOver && in.From < m.T && m.T < in.To {
			text = i18n.Textf("%s at %s s", m.Text, FormatSeconds(m.T))
		}
	}
	return text
}

// listDisrupted returns the periods of the disruption. A break within the SLO does not end one.
func (c *composer) listDisrupted() impact.Periods {
	var slo result.Number
	if c.Chosen.Ledger != nil {
		slo = c.Chosen.Ledger.SLO
	}
	return impact.ListPeriods(c.incidents...).Join(slo)
}

// countSends says what became of the sends, unless the result cannot count them.
func (c *composer) countSends() (text result.Text) {
	r := c.Chosen
	if r.Ledger == nil || slices.ContainsFunc(c.incidents, func(in *result.Incident) bool { return in.Side == result.WriteSide && in.Uncounted }) {
		return text
	}

	text = countFailed(r)
	if weak := r.Ledger.Writes.Weak; weak > 0 {
		return i18n.Chain(semicolon, text, i18n.Chain(brackets, impact.Describe(result.HarmWeak, weak), listWeakStatuses(r)))
	}
	return text
}

// sendOutcomes are those of sends without an acknowledgement. They need different handling: only an unknown one can have been stored.
var sendOutcomes = []i18n.Msg{LabelRefused, LabelUnknown, LabelNeverSent}

// divideFailed counts the failed sends of a run by outcome.
func divideFailed(r *result.Result) map[i18n.Msg]int64 {
	counts := map[i18n.Msg]int64{}
	for _, h := range r.Harms {
		switch {
		case h.Kind == result.HarmUnknown:
			counts[LabelUnknown] += h.Count
		case h.Kind == result.HarmFailed && h.Status == result.Unsent:
			counts[LabelNeverSent] += h.Count
		case h.Kind == result.HarmFailed:
			counts[LabelRefused] += h.Count
		}
	}
	return counts
}

// countFailed is "sends: 12 refused, 130 unknown (130 delivered)". It is zero if none failed.
func countFailed(r *result.Result) (text result.Text) {
	switch all := impact.Count(r, result.HarmFailed); {
	case all == 0:
		return text
	case r.CountsAttempts || len(r.Harms) == 0:
		return impact.DescribeIn(r, result.HarmFailed, all)
	}

	var delivered int64
	for _, flow := range r.Flow {
		if flow.Told == "unknown" && flow.Received != "never" {
			delivered += flow.Count
		}
	}

	counts := divideFailed(r)
	for _, outcome := range sliceutil.Filter(sendOutcomes, func(outcome i18n.Msg) bool { return counts[outcome] > 0 }) {
		text = i18n.Chain(comma, text, i18n.Textf("%[1]s %[2]s", i18n.Number(counts[outcome]), outcome.Text()))
		if outcome == LabelUnknown && delivered > 0 {
			text = i18n.Textf("%s (%s delivered)", text, i18n.Number(delivered))
		}
	}
	return i18n.Textf("sends: %s", text)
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
