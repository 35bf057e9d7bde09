package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file divides the messages with one kind of harm among the lines of a block.

// part is the messages of a harm that have one reason.
type part struct {
	portion
	harm   *result.Harm
	topics []string // those of the harm
}

// share is the messages of one line.
type share struct {
	parts []part
	size  result.Number
	// groups are the subscribers that missed them. The covered ones missed only messages that another group missed too.
	groups, covered []string
	// overlaps says that several groups missed some of the same messages.
	overlaps bool
}

// divideByCause returns the messages with a kind of harm. Topics with different main causes are apart, and so are the periods of a
// loss. The largest share comes first.
func divideByCause(r *result.Result, kind result.HarmKind) (shares []share) {
	var parts []part
	for i := range r.Harms {
		if h := &r.Harms[i]; impact.KindOf(h) == kind {
			parts = append(parts, listParts(h, listTopics(r, h.Partitions))...)
		}
	}
	if len(parts) == 0 { // a baseline has only their number
		return []share{{size: result.Int(impact.Count(r, kind))}}
	}

	isLoss := impact.FigureOf(kind).IsLoss()
	isWhole := slices.ContainsFunc(parts, func(p part) bool { return len(p.topics) == 0 })
	together := func(a, b part) bool {
		return (isWhole || slices.Equal(a.topics, b.topics)) && (!isLoss || adjoins(a, b))
	}
	for _, s := range cluster(parts, together) {
		for _, own := range s.divideByGroup() {
			shares = addShare(shares, own)
		}
	}

	slices.SortStableFunc(shares, func(a, b share) int { return b.size.Cmp(a.size) })
	return foldSmallest(shares)
}

// listParts divides a harm by its reasons. A first reason without a count is that of all messages that the others leave.
func listParts(h *result.Harm, topics []string) (parts []part) {
	rest := portion{size: result.Int(h.Count)}
	for i, why := range h.Reasons {
		if why.Count > 0 {
			parts, rest.size = append(parts, part{portion{Reason: why, size: result.Int(why.Count)}, h, topics}), rest.size-result.Int(why.Count)
		} else if i == 0 {
			rest.Reason = why
		}
	}

	if rest.size > 0 || len(parts) == 0 {
		rest.From, rest.To = h.First, h.Last
		parts = append(parts, part{rest, h, topics})
	}
	return parts
}

// adjoins reports whether one part begins or ends where another does. An overlap does not suffice, because the period of a reason
// can span several occurrences.
func adjoins(a, b part) bool {
	isNear := func(t result.Number) bool { return min(max(t-b.From, b.From-t), max(t-b.To, b.To-t)) <= briefBreak }
	return isNear(a.From) || isNear(a.To)
}

// cluster makes one share of all parts that belong together, directly or through others.
func cluster(parts []part, together func(a, b part) bool) (shares []share) {
	for len(parts) > 0 {
		s, rest := share{parts: []part{parts[0]}}, slices.Clone(parts[1:])
		for i := 0; i < len(s.parts); i++ {
			belongs := func(p part) bool { return together(s.parts[i], p) }
			s.parts, s.size = append(s.parts, sliceutil.Filter(rest, belongs)...), s.size+s.parts[i].size
			rest = slices.DeleteFunc(rest, belongs)
		}
		shares, parts = append(shares, s), rest
	}
	return shares
}

// divideByGroup names the groups of a skip, and of other messages that several groups missed. Each group gets a share, because
// the sum would count such messages twice. One that missed no messages of its own is only named, with the first.
func (s share) divideByGroup() (list []share) {
	overlaps := slices.ContainsFunc(s.parts, func(p part) bool { return p.harm.Shared > 0 })
	if s.parts[0].harm.Kind != result.HarmSkipped && !overlaps {
		return []share{s}
	}

	var covered []share
	for _, g := range cluster(s.parts, func(a, b part) bool { return a.harm.Subscriber == b.harm.Subscriber }) {
		g.groups, g.overlaps = sliceutil.AppendNew(nil, g.parts[0].harm.Subscriber), overlaps
		if slices.ContainsFunc(g.parts, func(p part) bool { return p.harm.Shared < p.harm.Count }) {
			list = append(list, g)
		} else {
			covered = append(covered, g)
		}
	}

	if len(list) == 0 { // the lines of other topics have counted them
		return covered
	}
	for _, g := range covered {
		list[0].covered = append(list[0].covered, g.groups...)
	}
	return list
}

// canJoin reports whether the sizes of two shares can be added without counting a message twice.
func (s share) canJoin(o share) bool {
	return (slices.Equal(s.groups, o.groups) && slices.Equal(s.covered, o.covered)) || (!s.overlaps && !o.overlaps)
}

func (s *share) join(o share) {
	s.parts = slices.Concat(s.parts, o.parts)
	s.size += o.size
	s.groups = sliceutil.AppendNew(slices.Clip(s.groups), o.groups...)
	s.overlaps = s.overlaps || o.overlaps
}

// addShare adds a share to the first of a list that has its main cause, or else to the list. The failure behind a loss is a
// part of its cause.
func addShare(list []share, s share) []share {
	main := s.findMain()
	i := slices.IndexFunc(list, func(o share) bool {
		other := o.findMain()
		return s.canJoin(o) && keyOfHarm(other) == keyOfHarm(main) && (other.Because == main.Because || !impact.IsLoss(s.parts[0].harm))
	})
	if i < 0 {
		return append(list, s)
	}

	list[i].join(s)
	return list
}

// foldSmallest adds the shares beyond the limit of lines to the last one. Those of overlapping groups keep their lines.
func foldSmallest(shares []share) (list []share) {
	for _, s := range shares {
		i := slices.IndexFunc(list[min(len(list), maxNames-1):], s.canJoin)
		if i < 0 {
			list = append(list, s)
		} else {
			list[maxNames-1+i].join(s)
		}
	}
	return list
}

// keyOfHarm identifies the cause of a harm. The harms of one rule differ in the guarantee that they cite.
func keyOfHarm(p portion) [2]any { return [2]any{ruleOf(&p.Reason), p.Source} }

// findMain returns the rule with the most messages, in the words of its largest instance. Its size is 0 if no part has a reason.
func (s share) findMain() (main portion) {
	for _, rule := range cluster(s.parts, func(a, b part) bool { return keyOfHarm(a.portion) == keyOfHarm(b.portion) }) {
		largest := slices.MaxFunc(rule.parts, func(a, b part) int { return a.size.Cmp(b.size) }).portion
		largest.size = rule.size
		largest.elsewhere = slices.ContainsFunc(rule.parts, func(p part) bool { return isElsewhere(&p.Reason, &largest.Reason) })
		if largest.size > main.size && !largest.Text.IsZero() {
			main = largest
		}
	}
	return main
}

// mayExplain reports whether most messages of another seed can have the cause of a share. A seed that was not replayed has no
// rules, but only the checker's attribution.
func (s share) mayExplain(others []share) bool {
	var balance result.Number
	for _, o := range others {
		for _, p := range o.parts {
			isAlike := func(own part) bool {
				return own.harm.Cause == p.harm.Cause && own.harm.By == p.harm.By && (p.Rule == "" || ruleOf(&own.Reason) == ruleOf(&p.Reason))
			}
			if len(s.parts) == 0 || slices.ContainsFunc(s.parts, isAlike) {
				balance += p.size
			} else {
				balance -= p.size
			}
		}
	}
	return balance >= 0
}

func (s share) listPeriods() (list impact.Periods) {
	for _, p := range s.parts {
		list = append(list, [2]result.Number{p.From, p.To})
	}
	return list.Join(briefBreak)
}

// listHarms divides a share by the harms that its parts belong to.
func (s share) listHarms() []share {
	return cluster(s.parts, func(a, b part) bool { return a.harm == b.harm })
}

// listTopics returns the topics of the messages; none if it does not know them all. A harm does not record which of its topics a reason concerns.
func (s share) listTopics() (topics []string) {
	for _, own := range s.listHarms() {
		p := own.parts[0]
		if len(p.topics) == 0 || (len(p.topics) > 1 && len(own.parts) < len(listParts(p.harm, nil))) {
			return nil
		}
		topics = sliceutil.AppendNew(topics, p.topics...)
	}
	return topics
}

// countStored counts the messages in one state of storage. A harm records that only for all of its reasons together, so a part of
// it counts only if they are all in that state.
func (s share) countStored(count func(result.Storage) int64) (n int64) {
	for _, own := range s.listHarms() {
		h, size := own.parts[0].harm, own.size.Whole()
		if stored := count(h.Storage); size == h.Count || stored == h.Count {
			n += min(stored, size)
		}
	}
	return n
}
