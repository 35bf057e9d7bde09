package summary

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/impact"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file words the lines on harmed messages, and on waits that only another seed has.

// share is the messages with one kind of harm in some topics.
type share struct {
	topics  []string
	size    result.Number
	harms   []*result.Harm
	reasons []portion
	// groups is set if several subscribers missed the same messages. The share is that of the first, and the others missed no further ones.
	groups []string
}

// tellHarm adds the lines of a finding, unless the waits account for it.
func (c *composer) tellHarm(f finding) {
	shares := divideByCause(f.Run, f.Harm)
	if c.isPartOfWaits(f, shares[0]) {
		return
	}

	label, note := HarmLabels[f.Harm], c.nameWorstSeed(f)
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
		if len(s.topics) > 0 {
			which = i18n.Textf("in %s", ListNames(s.topics))
		}
		which = i18n.Chain(comma, which, s.wordGroups())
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

func (s share) wordGroups() (text result.Text) {
	switch {
	case len(s.groups) > 1:
		return i18n.Textf("for group %s (also affected: %s)", s.groups[0], ListNames(s.groups[1:]))
	case len(s.groups) == 1:
		return i18n.Textf("for group %s", s.groups[0])
	}
	return text
}

// wordTime says when the messages were acknowledged, which is how an application finds them in its own records.
func (s share) wordTime() (text result.Text) {
	if len(s.harms) == 0 { // a baseline has only their number
		return text
	}

	// A wrong message that only the final read has found has no consumer, and no time of its own.
	isWrong := s.harms[0].Kind == result.HarmCorrupted || s.harms[0].Kind == result.HarmPhantom
	timed := filter(s.harms, func(h *result.Harm) bool { return !isWrong || len(h.Clients) > 0 })
	if len(timed) == 0 {
		return i18n.T("found by the final read")
	}

	h := timed[0]
	first, last := h.First, h.Last
	for _, other := range timed {
		first, last = min(first, other.First), max(last, other.Last)
	}
	period := strings.Join(slices.Compact([]string{first.Fixed(1), last.Fixed(1)}), "–") + " s"

	switch {
	case isWrong:
		return i18n.Textf("delivered at %s", period)
	case first < 0: // the backlog was written before the load
		return i18n.Textf("acknowledged up to %s s", max(last, 0).Fixed(1))
	case h.Unconfirmed():
		return i18n.Textf("sent at %s", period)
	}
	return i18n.Textf("acknowledged at %s", period)
}

// wordStorage says whether the messages can still be recovered from the cluster.
func (s share) wordStorage() (text result.Text) {
	var sum result.Storage
	var unreadable bool
	for _, h := range s.harms {
		sum.Readable, sum.Stranded, sum.Gone = sum.Readable+h.Storage.Readable, sum.Stranded+h.Storage.Stranded, sum.Gone+h.Storage.Gone
		unreadable = h.Kind == result.HarmLost || h.Kind == result.HarmDiscarded
	}

	add := func(n int64, state i18n.Msg) {
		if n == s.size.Whole() {
			text = state.Text()
		} else if n > 0 {
			text = i18n.Chain(comma, text, i18n.Textf("%s of them %s", i18n.Number(n), state.Text()))
		}
	}
	add(sum.Readable, "still stored")
	add(sum.Stranded, "still on a disk but not readable")
	add(sum.Gone, "no longer stored")

	if text.IsZero() && unreadable { // the disks were not searched
		return i18n.T("no longer readable")
	}
	return text
}

// tellOtherWaits adds a line for each wait of another seed that has a new cause, or is an outage that the chosen seed lacks.
func (c *composer) tellOtherWaits(list []finding) {
	for len(list) > 0 {
		r := list[0].Run
		var waits []*wait
		for _, f := range filter(list, func(f finding) bool { return f.Run == r }) {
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
		list = filter(list, func(f finding) bool { return f.Run != r })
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
	if (ofSends || counted > 0) && len(s.reasons) > 0 && slices.ContainsFunc(c.waits, func(w *wait) bool {
		return slices.ContainsFunc(w.pieces, func(p piece) bool { return sharesCause(&p.Reason, &main.Reason) })
	}) {
		return true
	}
	return f.Run == c.Chosen && result.Int(counted) >= mostOf(f.Measure(f.Run))
}

// nameWorstSeed points to the seed behind the table's figure, if that has clearly more of a harm.
func (c *composer) nameWorstSeed(f finding) (text result.Text) {
	if worst := f.FindWorst(c.Runs); impact.Exceeds(f.Measure(worst), f.Measure(f.Run)) {
		return i18n.Textf("%s with %s", i18n.Number(f.Measure(worst).Whole()), wordSeed(worst))
	}
	return text
}

// divideByCause returns the messages with a kind of harm, the largest share first. Topics with different main causes are apart.
func divideByCause(r *result.Result, kind result.HarmKind) (shares []share) {
	var parts []share
	for i := range r.Harms {
		if h := &r.Harms[i]; impact.KindOf(h) == kind {
			own := shareOf(h)
			own.topics = listTopics(r, h.Partitions)
			parts = addShare(parts, own, func(o share) bool { return slices.Equal(o.topics, own.topics) })
		}
	}
	if len(parts) == 0 { // a baseline has only their number
		return []share{{size: result.Int(impact.Count(r, kind))}}
	}

	isWhole := slices.ContainsFunc(parts, func(s share) bool { return len(s.topics) == 0 }) // a list that lacked these would mislead
	for _, s := range parts {
		if isWhole {
			s.topics = nil
		}
		for _, own := range s.divideByGroup() {
			shares = addShare(shares, own, func(o share) bool {
				return slices.Equal(o.groups, own.groups) && (isWhole || keyOfHarm(o.findMain()) == keyOfHarm(own.findMain()))
			})
		}
	}

	slices.SortStableFunc(shares, func(a, b share) int { return b.size.Cmp(a.size) })
	return shares[:min(len(shares), maxNames)]
}

func shareOf(h *result.Harm) share {
	s := share{size: result.Int(h.Count), harms: []*result.Harm{h}}
	for k, why := range h.Reasons {
		if why.Count > 0 || k == 0 { // without counts, the first reason is that of all messages
			s.reasons = append(s.reasons, portion{Reason: why, size: result.Int(cmp.Or(why.Count, h.Count))})
		}
	}
	return s
}

// divideByGroup divides a share in which several groups missed the same messages, because its size counts those twice.
// A group that missed no messages of its own is only named, with the first.
func (s share) divideByGroup() (list []share) {
	if !slices.ContainsFunc(s.harms, func(h *result.Harm) bool { return h.Shared > 0 }) {
		return []share{s}
	}

	var byGroup []share
	for _, h := range s.harms {
		own := shareOf(h)
		own.topics, own.groups = s.topics, []string{h.Subscriber}
		byGroup = addShare(byGroup, own, func(o share) bool { return o.groups[0] == h.Subscriber })
	}

	var covered []string
	for _, g := range byGroup {
		if slices.ContainsFunc(g.harms, func(h *result.Harm) bool { return h.Shared < h.Count }) {
			list = append(list, g)
		} else {
			covered = append(covered, g.groups[0])
		}
	}

	if len(list) == 0 { // the lines of other topics have counted them
		return byGroup
	}
	list[0].groups = append(list[0].groups, covered...)
	return list
}

// addShare adds a share to the first of a list that it belongs to, or else to the list.
func addShare(list []share, s share, belongs func(share) bool) []share {
	i := slices.IndexFunc(list, belongs)
	if i < 0 {
		return append(list, s)
	}

	topics := filter(s.topics, func(topic string) bool { return !slices.Contains(list[i].topics, topic) })
	whole := &list[i]
	whole.topics, whole.size = slices.Concat(whole.topics, topics), whole.size+s.size
	whole.harms, whole.reasons = slices.Concat(whole.harms, s.harms), slices.Concat(whole.reasons, s.reasons)
	return list
}

// keyOfHarm identifies the cause of a harm. The harms of one rule differ in the guarantee that they cite.
func keyOfHarm(p portion) [2]any { return [2]any{ruleOf(&p.Reason), p.Source} }

// findMain returns the rule with the most messages, in the words of its largest instance.
func (s share) findMain() (main portion) {
	for _, first := range s.reasons {
		instances := filter(s.reasons, func(p portion) bool { return keyOfHarm(p) == keyOfHarm(first) })
		rule := slices.MaxFunc(instances, func(a, b portion) int { return a.size.Cmp(b.size) })
		rule.size = 0
		for _, p := range instances {
			rule.size, rule.elsewhere = rule.size+p.size, rule.elsewhere || isElsewhere(&p.Reason, &rule.Reason)
		}

		if rule.size > main.size {
			main = rule
		}
	}
	return main
}

// wordMainCause words the reason of more than half of some messages. Without one, a single setting may still have allowed all of them.
func (c *composer) wordMainCause(r *result.Result, s share, note result.Text) result.Text {
	if len(s.reasons) == 0 {
		return i18n.Chain(brackets, noRecordedCause.Text(), note)
	}

	main := s.findMain()
	var part result.Text
	if main.size < mostOf(s.size) {
		part = i18n.Textf("%s of the messages", i18n.Number(main.size.Whole()))
	}

	var allowed result.Number
	for _, p := range s.reasons {
		if p.Blocker == string(blocker.NotGuaranteed) && p.Setting != "" && p.Setting == main.Setting && p.Value == main.Value {
			allowed += p.size
		}
	}

	switch {
	case main.size > s.size/2:
		return c.wordCause(r, main, part, note)
	case allowed < s.size:
		return i18n.Textf("mqsim cannot name one main cause; for example, %s", c.wordCause(r, main, part, note))
	}
	main.Incidental = true // the sentence begins with the setting
	return i18n.Textf("%s allows this in several ways; for example, %s", NameSetting(main.Setting)+"="+main.Value, c.wordCause(r, main, note))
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
