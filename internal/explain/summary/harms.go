package summary

import (
	"cmp"
	"slices"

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
	reasons []portion
}

// tellHarm adds the lines of a finding, unless the waits account for it.
func (c *composer) tellHarm(f finding) {
	shares := divideByCause(f.Run, f.Harm)
	if c.isPartOfWaits(f, shares[0]) {
		return
	}

	note := i18n.Chain(semicolon, c.nameSeed(f.Run, c.Run), c.nameWorstSeed(f))
	if f.Run == c.Run && len(c.incidents) > 0 { // the heading has named its seed
		note = c.nameWorstSeed(f)
	}
	for _, s := range shares {
		var where result.Text
		if len(s.topics) > 0 {
			where = i18n.Textf("in %s", ListNames(s.topics))
		}
		cause := i18n.Chain(semicolon, i18n.Chain(colon, where, c.wordMainCause(f.Run, s, note)), c.wordIdleByLoss(f))
		c.addLine(i18n.Raw(i18n.Number(s.size.Whole())), labelHarm(f.Run, f.Harm), cause)
		if f.Rank == impact.RankLoss {
			c.Losses = append(c.Losses, c.Lines[len(c.Lines)-1])
		}
	}
}

// tellOtherWait adds the main cause of an incident that the block's own run does not have, if that cause is new.
func (c *composer) tellOtherWait(f finding) {
	waits := group(listPieces(f.incident))
	if len(waits) == 0 {
		c.addLine(wordLength(f.incident.Length()), LabelDisrupted, i18n.Chain(brackets, noRecordedCause.Text(), wordSeed(f.Run)))
		return
	}

	w := slices.MaxFunc(waits, func(a, b *wait) int { return a.measure().Cmp(b.measure()) })
	if main, _ := w.findMain(); !c.hasTold(&main.Reason) && main.Blocker != string(blocker.CatchingUp) {
		other := &composer{Summary: Summary{Run: f.Run}}
		cause := c.wordCause(f.Run, portion{Reason: main.Reason}, wordSeed(f.Run))
		c.addLine(wordLength(f.incident.Length()), other.chooseLabel(w), i18n.Chain(colon, other.wordWhom(w), cause))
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
	return f.Run == c.Run && result.Int(counted) >= mostOf(f.Measure(f.Run))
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
	whole := share{size: result.Int(impact.Count(r, kind))}
	var parts []share
	for i := range r.Harms {
		h := &r.Harms[i]
		if impact.KindOf(h) != kind {
			continue
		}

		own := share{topics: listTopics(r, h.Partitions), size: result.Int(h.Count)}
		for k, why := range h.Reasons {
			if why.Count > 0 || k == 0 { // without counts, the first reason is that of all messages
				own.reasons = append(own.reasons, portion{Reason: why, size: result.Int(cmp.Or(why.Count, h.Count))})
			}
		}
		whole.reasons = append(whole.reasons, own.reasons...)
		parts = addShare(parts, own, func(o share) bool { return slices.Equal(o.topics, own.topics) })
	}

	if len(parts) == 0 || slices.ContainsFunc(parts, func(s share) bool { return len(s.topics) == 0 }) { // a list that lacked these would mislead
		return []share{whole}
	}
	for _, s := range parts {
		shares = addShare(shares, s, func(o share) bool { return keyOfHarm(o.findMain()) == keyOfHarm(s.findMain()) })
	}
	slices.SortStableFunc(shares, func(a, b share) int { return b.size.Cmp(a.size) })
	return shares[:min(len(shares), maxNames)]
}

// addShare adds a share to the first of a list that it belongs to, or else to the list.
func addShare(list []share, s share, belongs func(share) bool) []share {
	i := slices.IndexFunc(list, belongs)
	if i < 0 {
		return append(list, s)
	}

	topics := filter(s.topics, func(topic string) bool { return !slices.Contains(list[i].topics, topic) })
	list[i] = share{slices.Concat(list[i].topics, topics), list[i].size + s.size, slices.Concat(list[i].reasons, s.reasons)}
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
