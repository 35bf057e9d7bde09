package summary

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file words the heading: whether messages were lost, and then the downtime of the table.

// losses are the harms with which a heading begins.
var losses = []result.HarmKind{result.HarmLost, impact.Expired, result.HarmSkipped, result.HarmCorrupted, result.HarmPhantom, result.HarmDiscarded}

const unrecovered i18n.Msg = "%s did not recover"

// wordHeading counts the losses of the chosen run. A kind that only other seeds have is counted for the worst of them.
func (c *composer) wordHeading() {
	var own, elsewhere result.Text
	for _, kind := range losses {
		worst := impact.FigureOf(kind).FindWorst(c.Runs)
		if n := impact.Count(c.Chosen, kind); n > 0 {
			own = i18n.Chain(comma, own, wordHarm(c.Chosen, kind, n))
		} else if most := impact.Count(worst, kind); most > 0 {
			elsewhere = i18n.Chain(comma, elsewhere, i18n.Textf("%s with %s", wordHarm(worst, kind, most), wordSeed(worst)))
		}
	}

	c.Messages = i18n.Chain(semicolon, own, elsewhere)
	if c.Messages.IsZero() {
		c.Messages, c.IsLossFree = c.wordNoLoss()
	}
	if n := impact.Count(c.Chosen, result.HarmWaiting); n > 0 {
		c.Messages, c.IsLossFree = i18n.Chain(semicolon, c.Messages, wordHarm(c.Chosen, result.HarmWaiting, n)), false
	}

	heading := i18n.Chain(semicolon, c.Messages, wordDowntime(c.Chosen))
	if hasDowntime := measureDowntime(c.Chosen) > 0; hasDowntime && impact.FigureOf(result.HarmFailed).IsNotable(c.Chosen) { // else that has told them
		heading = i18n.Chain(semicolon, heading, wordHarm(c.Chosen, result.HarmFailed, impact.Count(c.Chosen, result.HarmFailed)))
	}
	if n := impact.Count(c.Chosen, result.HarmWeak); n > 0 {
		heading = i18n.Chain(semicolon, heading, wordHarm(c.Chosen, result.HarmWeak, n))
	}
	c.Heading = i18n.Typeset(heading)
}

// harmlessReleases are the reasons for which an undelivered message is still there, or was never meant to arrive.
var harmlessReleases = []string{"filtered", "compacted", "dead-lettered", "aborted"}

// wordNoLoss is for a system whose seeds have none of the losses. Messages can be missing all the same.
func (c *composer) wordNoLoss() (text result.Text, isLossFree bool) {
	r := c.Chosen
	_, isMeasured := r.Metrics["lost"]
	switch {
	case len(r.Missed) > 0:
		return i18n.T("a subscriber missed messages"), false
	case !isMeasured || r.Verdict == result.Invalid || c.HasInvalidRuns || len(r.InvalidSeeds()) > 0 || slices.Contains(r.LowerBounds, "lost"):
		return i18n.T("a loss cannot be ruled out"), false
	case hasReleased(r):
		return i18n.T("some messages were not delivered, as configured"), false
	case c.alone:
		return i18n.T("no message was lost in this run"), true
	}
	return i18n.T("no message was lost"), true
}

// hasReleased reports whether the ledger no longer expects some messages that are gone, such as purged ones.
func hasReleased(r *result.Result) bool {
	if r.Ledger == nil {
		return false
	}
	return slices.ContainsFunc(append([]result.ReadOutcomes{{Released: r.Ledger.Released}}, r.Ledger.Reads...), func(reads result.ReadOutcomes) bool {
		for reason, n := range reads.Released { //mqsim:unordered any one suffices
			if n > 0 && !slices.Contains(harmlessReleases, reason) {
				return true
			}
		}
		return false
	})
}

// measureDowntime returns that of the side which has more.
func measureDowntime(r *result.Result) result.Number {
	down := impact.MeasureSides(r)
	return max(down.Writes, down.Reads)
}

// wordDowntime says how writes and reads fared. Reads also stop when nothing is written, so they need no words unless they fared worse.
func wordDowntime(r *result.Result) result.Text {
	writes, _ := impact.MeasureService(r, result.WriteSide)
	reads, _ := impact.MeasureService(r, result.ReadSide)
	objections := impact.Objections(r)
	writesOpen := len(impact.Filter(objections, impact.WritesUnrecovered)) > 0
	readsOpen := len(impact.Filter(objections, impact.ReadsUnrecovered)) > 0 || (writesOpen && reads.Stopped.Open && reads.Stopped.Length > 0)
	if writesOpen && readsOpen && writes.Stopped.Open && reads.Stopped.Open {
		return i18n.Textf(unrecovered, i18n.T("writes and reads"))
	}

	var slow result.Text
	if !writesOpen && !readsOpen {
		slow = i18n.Chain(comma, wordSlow(r, result.WriteSide), wordSlow(r, result.ReadSide))
	}

	text := wordOutage(r, result.WriteSide, writesOpen)
	if in := impact.FindOpen(r, result.WriteSide); in != nil && in.IsFinalSend() && isTotal(in) {
		text = i18n.Textf(unrecovered, sideNames[result.WriteSide].Text())
	}
	isWorse := impact.Exceeds(reads.Down.Length, writes.Down.Length) || impact.Exceeds(reads.Stopped.Length, writes.Stopped.Length)
	if readsOpen || isWorse {
		text = i18n.Chain(semicolon, text, wordOutage(r, result.ReadSide, readsOpen))
	}
	return cmp.Or(i18n.Chain(semicolon, text, slow), wordNoDowntime(r))
}

// isTotal reports whether an incident has all partitions and all clients of its side.
func isTotal(in *result.Incident) bool {
	return len(in.Partitions) == in.PartitionsOf && len(in.Clients) == in.ClientsOf
}

// wordNoDowntime is for a run without any. It is zero if the run cannot tell, and has the failed sends if these are all that happened.
func wordNoDowntime(r *result.Result) (text result.Text) {
	if n := impact.Count(r, result.HarmFailed); n > 0 {
		return wordHarm(r, result.HarmFailed, n)
	}
	if _, isMeasured := impact.MeasureService(r, result.WriteSide); isMeasured && !slices.Contains(r.LowerBounds, "write_downtime") {
		return i18n.T("there was no downtime")
	}
	return text
}

// wordOutage is "writes were down for 30 s". It is zero if the side had no downtime.
func wordOutage(r *result.Result, side result.Side, isOpen bool) (text result.Text) {
	name := sideNames[side].Text()
	s, _ := impact.MeasureService(r, side)
	length := wordOutages(s.Down, impact.ListOutages(r, side))
	switch {
	case isOpen && s.Stopped.Open && s.Stopped.Length > 0:
		return i18n.Textf(unrecovered, name)
	case isOpen && s.Down.Length > 0:
		return i18n.Textf("%s were down for %s, and did not fully recover", name, length)
	case isOpen:
		return i18n.Textf("%s did not fully recover", name)
	case s.Down.Length > 0:
		return i18n.Textf("%s were down for %s", name, length)
	}
	return text
}

// wordOutages is "67 s in 4 outages (25% of the load)". The share is their mean over that time.
func wordOutages(downtime result.Extent, outages []result.Outage) result.Text {
	text := wordExtent(downtime)
	if len(outages) > 1 {
		text = i18n.Textf("%s in %d outages", text, len(outages))
	}

	var hit result.Number
	for _, o := range outages {
		hit += (o.To - o.From).Share(o.Share)
	}
	if isPartial := impact.Exceeds(downtime.Length, hit); isPartial && hit > 0 { // an outage of a backlog hits no load
		share := result.Percent(int64(hit), int64(downtime.Length))
		return i18n.Textf(brackets, text, i18n.Textf("%s of the load", FormatPercent(share)+"%"))
	}
	return text
}

// wordSlow tells slow service or lag that lasted over twice as long as the downtime. A shorter one is only its aftermath.
func wordSlow(r *result.Result, side result.Side) (text result.Text) {
	name := sideNames[side].Text()
	s, _ := impact.MeasureService(r, side)
	slow, lag := impact.Figure{Side: side, Kind: result.Degraded}.Measure(r), impact.Figure{Side: side, Kind: result.Lagging}.Measure(r)

	var figure result.Text
	switch {
	case max(slow, lag) <= 2*measureDowntime(r):
		return text
	case slow > lag && (s.Unavailable > 0 || s.PeakLag == 0): // slow consumers are fully available, and show only in the lag
		if s.Unavailable > 0 {
			figure = i18n.Textf("%s available", FormatPercent(s.Availability())+"%")
		}
		return i18n.Chain(brackets, i18n.Textf("%s were degraded", name), figure)
	}

	if s.PeakLag > 0 {
		figure = i18n.Textf("peak lag %s", i18n.Number(s.PeakLag.Whole()))
	}
	return i18n.Chain(brackets, i18n.Textf("%s lagged", name), figure)
}

func wordExtent(e result.Extent) result.Text {
	if e.Open {
		return i18n.Textf("at least %s", wordLength(e.Length))
	}
	return wordLength(e.Length)
}
