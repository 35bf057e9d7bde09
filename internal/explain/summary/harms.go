package summary

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file words the lines on harmed messages, and on waits that only another seed has.

// tellHarm adds the lines of a finding, unless the waits account for it.
func (c *composer) tellHarm(f finding) {
	shares := divideByCause(f.Run, f.Harm)
	if c.isPartOfWaits(f, shares[0]) {
		return
	}

	label, note := HarmLabels[f.Harm], result.Text{}
	if len(shares) == 1 { // the figure is that of all lines together
		note = c.nameWorstSeed(f, shares[0])
	}
	if f.Harm == result.HarmFailed {
		label = labelFailed(f.Run)
	}
	if f.Run != c.Chosen || len(c.incidents) == 0 { // otherwise the heading has the seed and the sends
		note = i18n.Chain(semicolon, c.nameSeed(f.Run), note)
		if label == HarmLabels[result.HarmFailed] {
			note = i18n.Chain(semicolon, countFailed(f.Run), note)
		}
	}

	for _, s := range shares {
		var which result.Text
		if topics := s.listTopics(); len(topics) > 0 {
			which = i18n.Textf("in %s", ListNames(topics))
		}
		which = i18n.Chain(comma, which, s.wordGroups(f.Run))
		if f.IsLoss() {
			which = i18n.Chain(comma, which, s.wordTime(), s.wordStorage())
		}

		cause := i18n.Chain(semicolon, i18n.Chain(colon, which, c.wordMainCause(f.Run, s, note)), c.wordIdleByLoss(f))
		c.addLine(i18n.Raw(i18n.Number(s.size.Whole())), label, cause)
		if f.Rank == impact.RankLoss {
			c.Losses = append(c.Losses, c.Lines[len(c.Lines)-1])
		}
	}
}

// wordGroups names the groups that have to be rewound. A subscriber of RabbitMQ is a queue, which needs no name if it is the only one.
func (s share) wordGroups(r *result.Result) (text result.Text) {
	switch {
	case len(s.groups) == 0 || (r.Model == "rabbitmq" && r.Ledger != nil && len(r.Ledger.Reads) == 1):
		return text
	case r.Model == "rabbitmq":
		text = i18n.Textf("for the consumers of %s", ListNames(s.groups))
	default:
		text = i18n.Pluralf(int64(len(s.groups)), "for group %s", "for groups %s", ListNames(s.groups))
	}

	if len(s.covered) > 0 {
		return i18n.Textf("%s (also affected: %s)", text, ListNames(s.covered))
	}
	return text
}

// wordTime says when the messages were acknowledged, which is how an application finds them in its own records.
func (s share) wordTime() (text result.Text) {
	if len(s.parts) == 0 { // a baseline has only their number
		return text
	}

	// A wrong message that only the final read has found has no consumer, and no time of its own.
	isWrong := s.parts[0].harm.Kind == result.HarmCorrupted || s.parts[0].harm.Kind == result.HarmPhantom
	timed := share{parts: sliceutil.Filter(s.parts, func(p part) bool { return !isWrong || len(p.harm.Clients) > 0 })}
	if len(timed.parts) == 0 {
		return i18n.T("found by the final read")
	}

	periods := timed.listPeriods()
	whole := [2]result.Number{periods[0][0], periods[len(periods)-1][1]}
	if len(periods) > maxNames {
		periods = impact.Periods{whole}
	}
	var words []string
	for _, p := range periods {
		words = append(words, strings.Join(slices.Compact([]string{p[0].Fixed(1), p[1].Fixed(1)}), "–")+" s")
	}

	switch {
	case isWrong:
		return i18n.Textf("delivered at %s", i18n.Names(words))
	case whole[0] < 0: // the backlog was written before the load
		return i18n.Textf("acknowledged up to %s s", max(whole[1], 0).Fixed(1))
	case !slices.ContainsFunc(timed.parts, func(p part) bool { return !p.harm.Unconfirmed() }):
		return i18n.Textf("sent at %s", i18n.Names(words))
	}
	return i18n.Textf("acknowledged at %s", i18n.Names(words))
}

// wordStorage says whether the messages can still be recovered from the cluster.
func (s share) wordStorage() (text result.Text) {
	add := func(state i18n.Msg, count func(result.Storage) int64) {
		if n := s.countStored(count); n == s.size.Whole() {
			text = state.Text()
		} else if n > 0 {
			text = i18n.Chain(comma, text, i18n.Textf("%s of them %s", i18n.Number(n), state.Text()))
		}
	}
	add("still stored", func(s result.Storage) int64 { return s.Readable })
	add("still on a disk but not readable", func(s result.Storage) int64 { return s.Stranded })
	add("no longer stored", func(s result.Storage) int64 { return s.Gone })

	unreadable := []result.HarmKind{result.HarmLost, result.HarmDiscarded}
	if text.IsZero() && len(s.parts) > 0 && slices.Contains(unreadable, s.parts[0].harm.Kind) { // the disks were not searched
		return i18n.T("no longer readable")
	}
	return text
}

// tellOtherWaits adds a line for each wait of another seed that has a new cause, or is an outage that the chosen seed lacks.
func (c *composer) tellOtherWaits(list []finding) {
	for len(list) > 0 {
		r := list[0].Run
		var waits []*wait
		for _, f := range sliceutil.Filter(list, func(f finding) bool { return f.Run == r }) {
			pieces := listPieces(f.incident)
			if len(pieces) == 0 {
				pieces = []piece{{result.Reason{From: f.incident.From, To: f.incident.To, Text: noRecordedCause.Text()}, f.incident, f.incident.Partitions}}
			}

			w := slices.MaxFunc(group(pieces), func(a, b *wait) int { return a.measure().Cmp(b.measure()) })
			main, _ := w.findMain()
			isNewOutage := f.Open || (!isSlow(f.incident) && !c.chooseFigure(c.Chosen, f.Side).isDown)
			if isNewOutage || (!c.hasTold(&main.Reason) && main.Blocker != string(blocker.CatchingUp)) {
				waits = append(waits, w)
			}
		}

		for _, w := range joinSides(waits) {
			c.tellOtherWait(r, w)
		}
		list = sliceutil.Filter(list, func(f finding) bool { return f.Run != r })
	}
}

func (c *composer) tellOtherWait(r *result.Result, w *wait) {
	main, _ := w.findMain()
	other := &composer{System: System{Chosen: r}}
	cause := i18n.Chain(colon, other.wordWhom(w), c.wordCause(r, portion{Reason: main.Reason}, wordSeed(r)))

	for _, side := range sides {
		if slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident == impact.FindOpen(r, side) }) {
			cause = i18n.Chain(semicolon, cause, i18n.Textf(unrecovered, sideNames[side].Text()))
		}
	}
	c.addLine(wordLength(main.incident.Length()), other.chooseLabel(w), cause)
	if !isSlow(main.incident) || len(c.waits) == 0 {
		c.LongestWaits = append(c.LongestWaits, c.Lines[len(c.Lines)-1])
	}
}

func (c *composer) hasTold(why *result.Reason) bool {
	return slices.ContainsFunc(c.waits, func(w *wait) bool {
		return slices.ContainsFunc(w.pieces, func(p piece) bool { return ruleOf(&p.Reason) == ruleOf(why) || sharesCause(&p.Reason, why) })
	})
}

// isPartOfWaits reports whether messages failed, got a weak acknowledgement or stayed unread during the told waits, or for their cause.
func (c *composer) isPartOfWaits(f finding, s share) bool {
	var counted int64
	for _, in := range c.incidents {
		isTold := func(w *wait) bool {
			return slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident == in })
		}
		switch {
		case !slices.ContainsFunc(c.waits, isTold):
		case f.Harm == result.HarmFailed && (!isSlow(in) || in.Failed > in.Messages/2):
			counted += in.Failed
		case f.Harm == result.HarmWeak:
			counted += in.Weak
		case f.Harm == result.HarmWaiting && in.Side == result.ReadSide && in.Open:
			counted += in.Messages
		}
	}

	ofSends := f.Harm == result.HarmFailed || f.Harm == result.HarmWeak
	main := s.findMain()
	if (ofSends || counted > 0) && main.size > 0 && slices.ContainsFunc(c.waits, func(w *wait) bool {
		return slices.ContainsFunc(w.pieces, func(p piece) bool { return sharesCause(&p.Reason, &main.Reason) })
	}) {
		return true
	}
	return f.Run == c.Chosen && result.Int(counted) >= mostOf(f.Measure(f.Run))
}

// nameWorstSeed points to the seed behind the table's figure, if that has clearly more of a harm.
func (c *composer) nameWorstSeed(f finding, s share) (text result.Text) {
	worst := f.FindWorst(c.Runs)
	if !impact.Exceeds(f.Measure(worst), f.Measure(f.Run)) {
		return text
	}

	text = i18n.Textf("%s with %s", i18n.Number(f.Measure(worst).Whole()), wordSeed(worst))
	if f.IsLoss() && !s.mayExplain(divideByCause(c.findExplained(worst), f.Harm)) {
		return i18n.Textf("%s, where the cause differs", text)
	}
	return text
}

// wordMainCause words the reason of more than half of some messages. A loss that it leaves largely unexplained gets a second one.
// Without a main reason, a single setting may still have allowed all of them.
func (c *composer) wordMainCause(r *result.Result, s share, note result.Text) result.Text {
	main := s.findMain()
	if main.size == 0 {
		return i18n.Chain(brackets, noRecordedCause.Text(), note)
	}

	var some result.Text
	if main.size < mostOf(s.size) {
		some = i18n.Textf("%s of the messages", i18n.Number(main.size.Whole()))
		next := share{parts: sliceutil.Filter(s.parts, func(p part) bool { return keyOfHarm(p.portion) != keyOfHarm(main) })}.findMain()
		if impact.IsLoss(s.parts[0].harm) && next.size > 0 && main.size+next.size > s.size/2 {
			return c.wordBothCauses(r, main, next, note)
		}
	}

	isAllowed := !slices.ContainsFunc(s.parts, func(p part) bool {
		return p.Blocker != string(blocker.NotGuaranteed) || p.Setting == "" || p.Incidental || p.Setting != main.Setting || p.Value != main.Value
	})
	switch {
	case main.size > s.size/2:
		return c.wordCause(r, main, some, note)
	case !isAllowed:
		return i18n.Textf("mqsim cannot name one main cause; for example, %s", c.wordCause(r, main, some, note))
	}
	main.Incidental = true // the sentence begins with the setting
	return i18n.Textf("%s allows this in several ways; for example, %s", NameSetting(main.Setting)+"="+main.Value, c.wordCause(r, main, note))
}

// wordBothCauses words two reasons in order of time, each with its number of messages.
func (c *composer) wordBothCauses(r *result.Result, a, b portion, note result.Text) result.Text {
	if b.From < a.From {
		a, b = b, a
	}
	a.Incidental = a.Incidental || (a.Setting == b.Setting && a.Value == b.Value && !b.Incidental) // it is named once

	word := func(p portion, notes ...result.Text) result.Text {
		return i18n.Textf("for %s of them, %s", i18n.Number(p.size.Whole()), c.wordCause(r, p, notes...))
	}
	return i18n.Chain(semicolon, word(a), word(b, note))
}

// wordIdleByLoss tells the stop of deliveries that a loss accounts for. No incident has it, since nothing waited. Consumers get
// nothing only during downtime, or while messages are lost or skipped, so it is what clearly remains beside all downtime.
func (c *composer) wordIdleByLoss(f finding) (text result.Text) {
	down := ledger.TimeIn(f.Run.Incidents, func(in *result.Incident) bool { return in.Kind == result.Down })
	idle := max(f.Run.Metrics["read_idle"], f.Run.Metrics["deliveries_stopped"])
	if (f.Harm != result.HarmLost && f.Harm != result.HarmSkipped) || len(c.Losses) > 0 || idle < 2*down+briefBreak {
		return text
	}
	return i18n.Textf("a partition or queue therefore delivered nothing for %s", wordLength(max(f.Run.Metrics["read_idle"], idle-down)))
}

// DescribeLoss returns the largest loss of a system with its worst seed, and its cause. Both are zero if no seed has a loss.
// isNew says that the chosen seed does not have it.
func DescribeLoss(sys System) (loss, cause result.Text, isNew bool) {
	list := sys.listFindings()
	if len(list) == 0 || list[0].Rank != impact.RankLoss {
		return loss, cause, false
	}

	f := list[0]
	loss = i18n.Textf("%s, most with %s", DescribeHarm(f.Figure, sys.Runs), wordSeed(f.FindWorst(sys.Runs)))
	return loss, new(composer).wordMainCause(f.Run, divideByCause(f.Run, f.Harm)[0], result.Text{}), f.Measure(sys.Chosen) == 0
}
