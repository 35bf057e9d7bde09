package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file words the outages of a run, and its slow service.

// maxOutages is how many outages with different causes get a line.
const maxOutages = 6

const atTheEnd i18n.Msg = "at the end"

// listWaitLines returns a line for each outage, and for the slow service of some findings.
func (c *composer) listWaitLines(findings []finding) (lines []timedLine) {
	c.told = foldRepeats(listOutages(c.Chosen))
	var rest []*period
	if len(c.told) > maxOutages+1 { // a single one takes the place of the line on the rest
		slices.SortStableFunc(c.told, compareWeights)
		rest = slices.Clone(c.told[maxOutages:])
		c.told = c.told[:maxOutages]
	}
	c.told = append(c.told, sliceutil.Map(listOtherIncidents(c.Chosen, findings), newPeriod)...)

	slices.SortStableFunc(c.told, func(a, b *period) int { return a.findPlace().Cmp(b.findPlace()) })
	for i, p := range c.told {
		line := p.word(c.Chosen)
		if isEcho := p.hasIdleReads && len(p.causes) == 1; p.isLongestOf(c.told) && !isEcho { // another line has its cause
			c.Waits = append(c.Waits, p.keepMainCause().word(c.Chosen))
		}
		if i > 0 && p.hasCausesOf(c.told[i-1]) {
			line.What = i18n.Textf("%s for the same reason", line.What)
			line.What, line.Cause = addSentence(line.What, p.wordRepeats()), result.Text{}
		}
		lines = append(lines, timedLine{line, p.findPlace()})
	}
	return append(lines, wordShorterOutages(rest)...)
}

// listOtherIncidents returns those that get a line although no outage has them: slow service, and a test message that fails.
// The backlog that an outage leaves is no finding, but it has a line if it takes half as long to clear as the outage took.
func listOtherIncidents(r *result.Result, findings []finding) (list []*result.Incident) {
	for _, f := range findings {
		if f.incident != nil && (isSlow(f.incident) || f.incident.IsFinalSend()) {
			list = sliceutil.AppendNew(list, f.incident)
		}
	}

	lag := impact.FindLongest(r, result.ReadSide, result.Lagging)
	if lag != nil && !impact.StartsBehind(r) && lag.Length() >= max(impact.BriefStop, measureDowntime(r)/2) {
		list = sliceutil.AppendNew(list, lag)
	}
	return list
}

// isLongestOf reports whether no other period with the same label weighs more.
func (p *period) isLongestOf(all []*period) bool {
	return !slices.ContainsFunc(all, func(other *period) bool { return other.label == p.label && compareWeights(other, p) < 0 })
}

// keepMainCause returns a copy of a period with only the cause that held longest.
func (p *period) keepMainCause() *period {
	brief := *p
	if len(p.causes) > 1 {
		brief.causes = []result.Reason{slices.MaxFunc(p.causes, func(a, b result.Reason) int { return (a.To - a.From).Cmp(b.To - b.From) })}
	}
	return &brief
}

// hasCausesOf reports whether an outage of reads has just the causes of one of writes. That consumers have nothing to read does not
// say what holds up their messages, if writes have several causes or are only partly down.
func (p *period) hasCausesOf(writes *period) bool {
	isAmbiguous := p.hasIdleReads && (len(writes.causes) > 1 || impact.Exceeds(result.Int(100), writes.share))
	return p.label == LabelReadsDown && writes.label == LabelWritesDown && len(p.causes) > 0 && p.follows(writes) && !isAmbiguous
}

// findPlace returns the time by which the line of a period is sorted. Reads that stop with writes are told after them.
func (p *period) findPlace() result.Number {
	if p.label == LabelReadsDown {
		return p.from + second/2
	}
	return p.from
}

// wordShorterOutages returns one line that sums up some outages, or none if there are none.
func wordShorterOutages(rest []*period) []timedLine {
	var all impact.Periods
	for _, p := range rest {
		all = append(append(all, p.again...), [2]result.Number{p.from, p.to})
	}
	if len(all) == 0 {
		return nil
	}
	what := i18n.Textf("%d more outages took %s in all; see -v", len(all), wordLength(all.Total()))
	return []timedLine{{result.BlockLine{What: what}, result.Never}}
}

func isSlow(in *result.Incident) bool { return in.Kind == result.Degraded || in.Kind == result.Lagging }

func (c *composer) listToldIncidents() (list []*result.Incident) {
	for _, p := range c.told {
		list = append(append(list, p.incidents...), p.folded...)
	}
	return list
}

// listCauses returns those of the told periods, and of the harms of the chosen run.
func (c *composer) listCauses() (list []result.Reason) {
	for _, p := range c.told {
		list = append(list, p.causes...)
	}
	for i := range c.Chosen.Harms {
		list = append(list, c.Chosen.Harms[i].Reasons...)
	}
	return list
}

// hasTold reports whether a line on an outage or on slow service has the rules of a reason.
func (c *composer) hasTold(why *result.Reason) bool {
	isAlike := func(told result.Reason) bool {
		return told.Text == why.Text || (why.Rule != "" && told.Rule == why.Rule && told.Because == why.Because)
	}
	return slices.ContainsFunc(c.told, func(p *period) bool { return slices.ContainsFunc(p.causes, isAlike) })
}

// tellFinalReason tells why writes did not recover, if the outages of the load do not show that.
func (c *composer) tellFinalReason(r *result.Result) {
	if in := impact.FindOpen(r, result.WriteSide); in != nil && in.FinalReason != nil {
		c.addLine(r, result.BlockLine{Figure: atTheEnd.Text(), What: i18n.T("a test message failed"), Cause: wordCause(in.FinalReason, result.Text{})})
	}
}

// tellOpenOutage adds an outage that did not end, and that only another seed has.
func (c *composer) tellOpenOutage(f finding) {
	line := newPeriod(f.incident).word(f.Run)
	line.Cause = i18n.Chain(semicolon, line.Cause, i18n.Textf(unrecovered, sideNames[f.Side].Text()))
	c.Waits = append(c.Waits, c.addLine(f.Run, line))
	if f.Side == result.WriteSide {
		c.tellFinalReason(f.Run)
	}
}

// word returns the line of a period.
func (p *period) word(r *result.Result) (line result.BlockLine) {
	var joint result.Text
	line.Figure = wordPeriod([2]result.Number{p.from, p.to})
	if p.isOpen {
		line.Figure = i18n.Textf("from %s s", max(p.from, 0).Fixed(0))
	}
	if len(p.incidents) > 0 {
		joint = wordJointFaults(r, p.incidents[0].Needs)
	}
	if len(p.incidents) > 0 && p.incidents[0].IsFinalSend() { // no message shows when it began
		line.Figure = atTheEnd.Text()
	}

	line.What = i18n.Chain(brackets, p.label.Text(), p.wordWhom(r))
	line.Cause = addSentence(addSentence(p.wordCauses(r), joint), p.wordRepeats())
	return line
}

// wordCauses tells the causes in order of time, each with the part of an outage in which it held. Those of slow service hold together.
func (p *period) wordCauses(r *result.Result) (text result.Text) {
	if len(p.causes) == 0 && len(p.incidents) > 0 {
		return wordCause(new(p.incidents[0].MainReason()), text)
	}

	isOutage := !slices.ContainsFunc(p.incidents, isSlow)
	for i := range p.causes {
		why := &p.causes[i]
		cause := wordCause(why, result.Text{})
		if isOutage {
			cause = i18n.Chain(comma, p.wordPart(why), p.wordScope(r, why), cause)
		}
		text = addSentence(text, cause)
	}
	return text
}

// wordPart is "until 17 s". It is zero if a cause held throughout, give or take a retry.
func (p *period) wordPart(why *result.Reason) (text result.Text) {
	from, to := why.From.Fixed(0), why.To.Fixed(0)
	beginsLater, endsEarlier := why.From > p.from+briefBreak, why.To < p.to-briefBreak
	switch {
	case beginsLater && endsEarlier && from == to:
		return i18n.Textf("at %s s", from)
	case beginsLater && endsEarlier:
		return i18n.Textf("from %s s to %s s", from, to)
	case beginsLater:
		return i18n.Textf("from %s s", from)
	case endsEarlier:
		return i18n.Textf("until %s s", to)
	}
	return text
}

// wordRepeats tells the later periods with the same words.
func (p *period) wordRepeats() (text result.Text) {
	switch n := len(p.again); {
	case n == 0:
		return text
	case n <= maxNames:
		return i18n.Textf("it happens again at %s", i18n.List(sliceutil.Map(p.again, wordPeriod)))
	default:
		return i18n.Textf("it happens %d more times, for %s in all", n, wordLength(p.again.Total()))
	}
}
