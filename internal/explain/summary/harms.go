package summary

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file words the lines on harmed messages: one for each recorded reason, with its own count and period.

// maxReasons is how many lines one kind of harm gets.
const maxReasons = 3

// share is the messages of one line. They have one kind of harm, and their reasons have the same sentence.
type share struct {
	result.Reason
	// harm is the first of the harms that they belong to.
	harm    *result.Harm
	periods impact.Periods
	// group is the subscriber that missed them, if the reader needs its name.
	group   string
	topics  []string
	storage result.Storage
	// hasUnknownTopic says that topics is incomplete.
	hasUnknownTopic bool
}

// listReasons divides a harm by its reasons. A first reason without a count is that of all messages that the others leave.
func listReasons(h *result.Harm) []result.Reason {
	var rest result.Reason
	if len(h.Reasons) > 0 && h.Reasons[0].Count == 0 {
		rest = h.Reasons[0]
	}
	rest.From, rest.To = h.First, h.Last
	rest.Count = h.Count

	list := sliceutil.Filter(h.Reasons, func(why result.Reason) bool { return why.Count > 0 })
	for _, why := range list {
		rest.Count -= why.Count
	}
	if rest.Count > 0 {
		list = append(list, rest)
	}
	return list
}

// listShares divides the messages with a kind of harm by their reasons, the largest share first. The groups of a skip are apart, and
// so are groups that missed the same messages, because their sum would count these twice.
func listShares(r *result.Result, kind result.HarmKind) (shares []*share) {
	harms := sliceutil.Filter(r.Harms, func(h result.Harm) bool { return impact.KindOf(&h) == kind })
	if len(harms) == 0 { // a baseline has only their number
		return []*share{{Reason: result.Reason{Count: impact.Count(r, kind)}, harm: &result.Harm{}}}
	}
	byGroup := kind == result.HarmSkipped || slices.ContainsFunc(harms, func(h result.Harm) bool { return h.Shared > 0 })

	for i := range harms {
		h := &harms[i]
		var group string
		if byGroup {
			group = h.Subscriber
		}
		for _, why := range listReasons(h) {
			at := slices.IndexFunc(shares, func(s *share) bool { return s.group == group && s.wordCause() == wordCause(&why, result.Text{}) })
			if at < 0 {
				at = len(shares)
				shares = append(shares, &share{Reason: why, harm: h, group: group})
			} else {
				shares[at].Count += why.Count
			}
			shares[at].note(r, h, &why)
		}
	}
	slices.SortStableFunc(shares, func(a, b *share) int { return cmp.Compare(b.Count, a.Count) })
	return shares
}

// note records when and where the messages of one reason were. A harm has topics and storage only for all of its reasons together.
func (s *share) note(r *result.Result, h *result.Harm, why *result.Reason) {
	isWhole := why.Count == h.Count
	topics := listTopics(r, h.Partitions)
	s.topics = sliceutil.AppendNew(s.topics, topics...)
	s.hasUnknownTopic = s.hasUnknownTopic || len(topics) == 0 || (len(topics) > 1 && !isWhole)

	count := func(stored int64) int64 {
		if isWhole || stored == h.Count {
			return min(stored, why.Count)
		}
		return 0
	}
	s.storage.Readable += count(h.Storage.Readable)
	s.storage.Stranded += count(h.Storage.Stranded)
	s.storage.Gone += count(h.Storage.Gone)

	// A wrong message that only the final read has found has no consumer, and no time of its own.
	isWrong := h.Kind == result.HarmCorrupted || h.Kind == result.HarmPhantom
	if !isWrong || len(h.Clients) > 0 {
		s.periods = append(s.periods, [2]result.Number{why.From, why.To}).Join(briefBreak)
	}
}

// tellHarm adds the lines of a finding, unless the waits account for it. Its largest shares stand in order of time.
func (c *composer) tellHarm(f finding) {
	shares := listShares(f.Run, f.Harm)
	if c.isPartOfWaits(f, shares) {
		return
	}

	told := shares
	if len(shares) > maxReasons+1 { // a single one takes the place of the line on the rest
		told = shares[:maxReasons]
	}
	slices.SortStableFunc(told, func(a, b *share) int { return a.findPeriod()[0].Cmp(b.findPeriod()[0]) })
	for _, s := range told {
		line := s.word(f.Run, f.Harm)
		line.Cause = addSentence(line.Cause, wordJointFaults(f.Run, s.harm.Needs))
		line = c.addLine(f.Run, line)
		if f.Rank == impact.RankLoss {
			c.Losses = append(c.Losses, line)
		}
	}

	if rest := shares[len(told):]; len(rest) > 0 {
		c.addLine(f.Run, result.BlockLine{What: wordRest(f, rest)})
	}
}

// wordRest sums up the shares that get no line.
func wordRest(f finding, rest []*share) result.Text {
	var n int64
	for _, s := range rest {
		n += s.Count
	}

	harm := wordHarm(f.Run, f.Harm, n)
	if slices.ContainsFunc(rest, func(s *share) bool { return !s.wordGroup(f.Run).IsZero() }) {
		return i18n.Textf("for other groups or reasons, %s (counted for each group); see --timeline", harm)
	}
	return i18n.Textf("for %d other reasons, %s; see --timeline", len(rest), harm)
}

func (s *share) findPeriod() (whole [2]result.Number) {
	if len(s.periods) > 0 {
		whole = [2]result.Number{s.periods[0][0], s.periods[len(s.periods)-1][1]}
	}
	return whole
}

func (s *share) wordCause() result.Text { return wordCause(&s.Reason, result.Text{}) }

// word returns the line of a share. The period of a loss is that of the acknowledgements, by which an application finds the messages.
func (s *share) word(r *result.Result, kind result.HarmKind) (line result.BlockLine) {
	var topics, times result.Text
	if len(s.topics) > 0 && !s.hasUnknownTopic {
		topics = i18n.Textf("in %s", ListNames(s.topics))
	}

	if len(s.periods) > 0 {
		line.Figure = wordPeriod(s.findPeriod())
	}
	isOfAcks := slices.Contains(impact.Undelivered, kind) || kind == result.HarmDiscarded
	if n := len(s.periods); n > maxNames {
		times = i18n.Textf("in %d periods", n)
	} else if n > 1 {
		list := sliceutil.Map(s.periods, wordPeriod)
		times = i18n.Textf("during %s", i18n.List(list))
	} else if n == 1 && isOfAcks {
		times = i18n.T("in this period")
	}
	if isOfAcks && !times.IsZero() {
		format := i18n.Msg("acknowledged %[1]s")
		if s.harm.Unconfirmed() {
			format = "sent %[1]s"
		}
		times = i18n.Textf(format, times)
	}
	line.What = i18n.Chain(brackets, wordHarm(r, kind, s.Count), i18n.Chain(comma, times, topics, s.wordGroup(r), s.wordStorage()))
	line.Cause = s.wordCause()
	return line
}

// wordGroup names the group that has to be rewound. A subscriber of RabbitMQ is a queue, which needs no name if it is the only one.
func (s *share) wordGroup(r *result.Result) (text result.Text) {
	switch {
	case s.group == "" || (r.Model == "rabbitmq" && r.Ledger != nil && len(r.Ledger.Reads) == 1):
		return text
	case r.Model == "rabbitmq":
		return i18n.Textf("for the consumers of %s", s.group)
	}
	return i18n.Textf("for group %s", s.group)
}

// wordStorage says whether the messages can still be recovered from the cluster, as far as the run knows that.
func (s *share) wordStorage() (text result.Text) {
	add := func(state i18n.Msg, n int64) {
		if n == s.Count {
			text = state.Text()
		} else if n > 0 {
			text = i18n.Chain(comma, text, i18n.Textf("%s of them %s", i18n.Number(n), state.Text()))
		}
	}
	add("still stored", s.storage.Readable)
	add("still on a disk but not readable", s.storage.Stranded)
	add("no longer stored", s.storage.Gone)
	return text
}

// isPartOfWaits reports whether most messages failed or stayed unread during the told waits, or for their reasons.
func (c *composer) isPartOfWaits(f finding, shares []*share) bool {
	if f.Harm == result.HarmWeak { // only releases before 0.9.0 have periods of them
		return f.Run == c.Chosen && slices.ContainsFunc(c.told, func(p *period) bool { return p.label == labelWeakAcks })
	}
	if f.Harm != result.HarmFailed && f.Harm != result.HarmWaiting {
		return false
	}

	var during, alike int64
	for _, in := range c.listToldIncidents() {
		switch {
		case f.Run != c.Chosen:
		case f.Harm == result.HarmFailed && (!isSlow(in) || in.Failed > in.Messages/2):
			during += in.Failed
		case f.Harm == result.HarmWaiting && in.Side == result.ReadSide && in.Open:
			during += in.Messages
		}
	}
	for _, s := range shares {
		if c.hasTold(&s.Reason) {
			alike += s.Count
		}
	}
	return result.Int(max(during, alike)) >= mostOf(f.Measure(f.Run))
}

// tellDeliveredAnyway warns of the failed sends that a consumer has received.
func (c *composer) tellDeliveredAnyway() {
	r := c.Chosen
	var delivered int64
	for _, flow := range r.Flow {
		if flow.Told == "unknown" && flow.Received != "never" {
			delivered += flow.Count
		}
	}
	if delivered > 0 && !r.CountsAttempts && impact.FigureOf(result.HarmFailed).IsNotable(r) {
		what := i18n.Pluralf(delivered, "%s failed send was delivered anyway, so a retry would duplicate it",
			"%s failed sends were delivered anyway, so a retry would duplicate them", i18n.Number(delivered))
		c.addLine(r, result.BlockLine{What: what})
	}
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

// DescribeLoss returns the largest loss of a system with its worst seed, and its most frequent cause. Both are zero if no seed has a loss.
// isNew says that the chosen seed does not have it.
func DescribeLoss(sys System) (loss, cause result.Text, isNew bool) {
	list := sys.listFindings()
	if len(list) == 0 || list[0].Rank != impact.RankLoss {
		return loss, cause, false
	}

	f := list[0]
	shares := listShares(f.Run, f.Harm)
	var some result.Text
	if len(shares) > 1 {
		some = i18n.Textf("%s of the messages", i18n.Number(shares[0].Count))
	}
	loss = i18n.Textf("%s, most with %s", DescribeHarm(f.Figure, sys.Runs), wordSeed(f.FindWorst(sys.Runs)))
	return loss, wordCause(&shares[0].Reason, some), f.Measure(sys.Chosen) == 0
}
