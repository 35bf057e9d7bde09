package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file words the waits of a run in order of time.

const (
	maxWaits = 4
	second   = result.Number(1_000_000)
	// briefBreak is the longest break within one wait. Clients retry about once a second.
	briefBreak = 2 * second
)

const atTheEnd i18n.Msg = "at the end"

// piece is a reason of an incident, on some of its partitions.
type piece struct {
	result.Reason
	incident   *result.Incident
	partitions []string
}

// wait is the pieces that have one cause. They have one side, unless both waited for the same thing at the same time.
// Its line has the words of the first piece.
type wait struct{ pieces []piece }

func listPieces(in *result.Incident) (list []piece) {
	places := in.ByPartition
	if len(places) == 0 {
		places = []result.PartitionReasons{{Partitions: in.Partitions, Reasons: in.Reasons}}
	}
	for _, place := range places {
		for _, why := range place.Reasons {
			list = append(list, piece{why, in, place.Partitions})
		}
	}

	// The reasons of partitions can end before the incident does, while a client catches up on all of them.
	end := in.From
	for _, p := range list {
		end = max(end, p.To)
	}
	for _, why := range sliceutil.Filter(in.Reasons, func(why result.Reason) bool { return why.To > end }) {
		why.From = max(why.From, end)
		list = append(list, piece{why, in, in.Partitions})
	}

	// Incidents are only folded into one if they have the same main reason.
	for _, p := range in.Occurrences {
		if why := in.MainReason(); len(in.Reasons) > 0 && (p[1] <= in.From || p[0] >= in.To) {
			why.From, why.To = p[0], p[1]
			list = append(list, piece{why, in, in.Partitions})
		}
	}
	return list
}

func listPeriods(pieces []piece) (list impact.Periods) {
	for _, p := range pieces {
		list = append(list, [2]result.Number{p.From, p.To})
	}
	return list
}

func isSlow(in *result.Incident) bool { return in.Kind == result.Degraded || in.Kind == result.Lagging }

// group makes one wait of the pieces with the same side, severity and sentence. It then joins those that are the same wait on
// both sides or on several hosts.
func group(pieces []piece) (waits []*wait) {
	type key struct {
		cause result.Text
		side  result.Side
		slow  bool
	}

	var all []*wait
	index := map[key]*wait{}
	for _, p := range pieces {
		k := key{wordCause(&p.Reason, result.Text{}), p.incident.Side, isSlow(p.incident)}
		if index[k] == nil {
			index[k] = &wait{}
			all = append(all, index[k])
		}
		index[k].pieces = append(index[k].pieces, p)
	}

	for _, w := range all {
		if i := slices.IndexFunc(waits, w.coincides); i >= 0 {
			waits[i].pieces = append(waits[i].pieces, w.pieces...)
		} else {
			waits = append(waits, w)
		}
	}
	return waits
}

// coincides reports whether two waits hold at about the same time, and differ at most in their side or their hosts.
func (w *wait) coincides(o *wait) bool {
	a, b := &w.pieces[0], &o.pieces[0]
	isElsewhere := a.Rule == b.Rule && a.Because == b.Because && a.Value == b.Value && a.Host != b.Host && a.Host != "" && b.Host != ""
	if isSlow(a.incident) != isSlow(b.incident) || (a.Text != b.Text && !isElsewhere) {
		return false
	}
	return min(w.measure(), o.measure()) >= listPeriods(slices.Concat(w.pieces, o.pieces)).Total()/4*3
}

// findPeriod returns the first period of a wait that is at least half as long as any.
func (w *wait) findPeriod() [2]result.Number {
	periods := listPeriods(w.pieces).Join(briefBreak)
	longest := slices.MaxFunc(periods, func(a, b [2]result.Number) int { return (a[1] - a[0]).Cmp(b[1] - b[0]) })
	return periods[slices.IndexFunc(periods, func(p [2]result.Number) bool { return p[1]-p[0] >= (longest[1]-longest[0])/2 })]
}

func (w *wait) measure() result.Number { return listPeriods(w.pieces).Total() }

func (w *wait) has(side result.Side) bool {
	return slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident.Side == side })
}

// isOpen reports whether a wait still held when the run ended.
func (w *wait) isOpen() bool {
	return slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident.Open && p.To >= p.incident.To })
}

func (w *wait) isPartOf(in *result.Incident) bool {
	return slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident == in })
}

// listWaits returns the waits of some incidents, the longest first. An incident without reasons is one wait.
func listWaits(incidents ...*result.Incident) []*wait {
	var pieces []piece
	for _, in := range incidents {
		own := listPieces(in)
		if len(own) == 0 {
			own = []piece{{result.Reason{From: in.From, To: in.To}, in, in.Partitions}}
		}
		pieces = append(pieces, own...)
	}

	waits := group(slices.DeleteFunc(pieces, func(p piece) bool { return blocker.Kind(p.Blocker) == blocker.Idle }))
	slices.SortStableFunc(waits, func(a, b *wait) int { return b.measure().Cmp(a.measure()) })
	return waits
}

// measureWaits returns the time in which any of some waits holds.
func measureWaits(waits ...*wait) result.Number {
	var periods impact.Periods
	for _, w := range waits {
		periods = append(periods, listPeriods(w.pieces)...)
	}
	return periods.Total()
}

// tellWaits adds the longest wait of each finding, and the other long ones, in order of time. A last line sums up the rest.
func (c *composer) tellWaits(findings []finding) {
	if len(findings) == 0 {
		return
	}
	c.incidents = impact.ListDisruptions(c.Chosen)
	for _, f := range findings {
		c.incidents = sliceutil.AppendNew(c.incidents, f.incident)
	}

	all := listWaits(c.incidents...)
	for _, f := range findings {
		if i := slices.IndexFunc(all, func(w *wait) bool { return w.isPartOf(f.incident) }); i >= 0 {
			c.waits = sliceutil.AppendNew(c.waits, all[i])
		}
	}

	var rest []*wait
	var isCut bool
	for _, w := range sliceutil.Filter(all, func(w *wait) bool { return !slices.Contains(c.waits, w) }) {
		if c.isLong(w) && len(c.waits) < maxWaits {
			c.waits = append(c.waits, w)
		} else {
			isCut = isCut || c.isLong(w)
			rest = append(rest, w)
		}
	}

	c.tellInOrder(all)
	if total := measureWaits(all...); isCut || measureWaits(c.waits...) < min(mostOf(total), total-briefBreak) {
		what := i18n.Pluralf(len(rest), "%d more wait took %s; see --timeline", "%d more waits took %s in all; see --timeline",
			len(rest), wordLength(measureWaits(rest...)))
		c.addLine(c.Chosen, result.BlockLine{What: what})
	}
	c.tellFinalReason(c.Chosen)
}

// tellFinalReason tells why writes did not recover, if the waits of the load do not show that.
func (c *composer) tellFinalReason(r *result.Result) {
	if in := impact.FindOpen(r, result.WriteSide); in != nil && in.FinalReason != nil {
		c.addLine(r, result.BlockLine{Figure: atTheEnd.Text(), What: i18n.T("a test message failed"), Cause: wordCause(in.FinalReason, result.Text{})})
	}
}

// isLong reports whether a wait takes a sixth of the downtime. Slow service counts only while none of the told waits holds.
func (c *composer) isLong(w *wait) bool {
	length := w.measure()
	incidents := sliceutil.Filter(c.incidents, func(in *result.Incident) bool { return !isSlow(in) })
	if isSlow(w.pieces[0].incident) {
		length = measureWaits(append([]*wait{w}, c.waits...)...) - measureWaits(c.waits...)
		incidents = c.incidents
	}
	return length >= max(impact.ListPeriods(incidents...).Total()/6, briefBreak)
}

// tellInOrder adds the lines of the told waits. They name no side if the heading says all about that. byLength has them too.
func (c *composer) tellInOrder(byLength []*wait) {
	slices.SortStableFunc(c.waits, func(a, b *wait) int { return a.findPeriod()[0].Cmp(b.findPeriod()[0]) })
	needsLabels := slices.ContainsFunc(c.waits, func(w *wait) bool {
		return w.chooseLabel(c.Chosen) != c.waits[0].chooseLabel(c.Chosen) || !w.wordWhom(c.Chosen).IsZero() || w.pieces[0].incident.Kind != result.Down
	})

	for _, w := range c.waits {
		line := w.word(c.Chosen)
		if slices.ContainsFunc(sides, func(side result.Side) bool {
			return slices.IndexFunc(byLength, func(o *wait) bool { return o.has(side) }) == slices.Index(byLength, w)
		}) {
			c.LongestWaits = append(c.LongestWaits, line)
		}
		if !needsLabels {
			line.What = result.Text{}
		}
		c.addLine(c.Chosen, line)
	}
}

// tellOtherWait adds the longest wait of an incident that only another seed has, or the one that did not end, unless its cause has been told.
func (c *composer) tellOtherWait(f finding) {
	waits := listWaits(f.incident)
	if len(waits) == 0 {
		return
	}
	w := waits[0]
	if last := slices.IndexFunc(waits, (*wait).isOpen); f.Open && last >= 0 {
		w = waits[last]
	}
	if !f.Open && (c.hasTold(&w.pieces[0].Reason) || blocker.Kind(w.pieces[0].Blocker) == blocker.CatchingUp) {
		return
	}

	line := w.word(f.Run)
	if f.Open {
		line.Cause = i18n.Chain(semicolon, line.Cause, i18n.Textf(unrecovered, sideNames[f.Side].Text()))
	}
	line = c.addLine(f.Run, line)
	if !isSlow(f.incident) || len(c.waits) == 0 {
		c.LongestWaits = append(c.LongestWaits, line)
	}
	c.waits = append(c.waits, w)
	c.toldSeeds = append(c.toldSeeds, f.Run.Seed)
	if f.Open && f.Side == result.WriteSide {
		c.tellFinalReason(f.Run)
	}
}

// hasTold reports whether a line has a wait with the rules of a reason.
func (c *composer) hasTold(why *result.Reason) bool {
	return slices.ContainsFunc(c.waits, func(w *wait) bool {
		told := &w.pieces[0]
		return told.Text == why.Text || (why.Rule != "" && told.Rule == why.Rule && told.Because == why.Because)
	})
}

// word returns the line of a wait.
func (w *wait) word(r *result.Result) result.BlockLine {
	first, period := &w.pieces[0], w.findPeriod()
	var hosts []string
	for _, p := range w.pieces {
		if p.Text != first.Text {
			hosts = sliceutil.AppendNew(hosts, p.Host)
		}
	}

	var likewise, again result.Text
	if len(hosts) > 0 {
		likewise = i18n.Textf("likewise for %s", ListNames(hosts))
	}
	others := slices.DeleteFunc(listPeriods(w.pieces).Join(briefBreak), func(p [2]result.Number) bool { return p == period })
	if len(others) == 1 {
		again = i18n.Textf("also at %s", wordPeriod(others[0]))
	} else if len(others) > 1 {
		again = i18n.Textf("%d more times, for %s in all", len(others), wordLength(others.Total()))
	}

	figure := wordPeriod(period)
	if first.incident.IsFinalSend() { // no message shows when it began
		figure = atTheEnd.Text()
	} else if slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident.Open && p.incident.To == period[1] }) {
		figure = i18n.Textf("from %s s", period[0].Fixed(0))
	}
	what := i18n.Chain(brackets, w.chooseLabel(r).Text(), w.wordWhom(r))
	return result.BlockLine{Figure: figure, What: what, Cause: i18n.Chain(semicolon, wordCause(&first.Reason, likewise), again)}
}

// chooseLabel says what clients suffered in a wait. As in the table, reads have also stopped if consumers had nothing to read.
func (w *wait) chooseLabel(r *result.Result) i18n.Msg {
	in, period := w.pieces[0].incident, w.findPeriod()
	both := w.has(result.WriteSide) && w.has(result.ReadSide)
	idle := impact.MeasureSides(r).Reads > 0 && isSilent(r, result.WriteSide, period) && isSilent(r, result.ReadSide, period)

	switch slow := isSlow(in); {
	case in.Weak > in.Messages/2:
		return labelWeakAcks
	case slow && in.Failed > in.Messages/2:
		return LabelSomeFail
	case slow && both:
		return LabelSlowService
	case slow && in.Side == result.WriteSide:
		return LabelSlowWrites
	case slow:
		return LabelSlowReads
	case both || (idle && in.Side == result.WriteSide):
		return LabelNoService
	case in.Side == result.WriteSide:
		return LabelNoWrites
	}
	return LabelNoReads
}
