package summary

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// This file chooses the waits of a block, and words them in order of time.

const (
	maxWaits = 4
	second   = result.Number(1_000_000)
	// briefBreak is the longest break within one wait. Clients retry about once a second.
	briefBreak = 2 * second
)

// piece is a reason of an incident, on some of its partitions.
type piece struct {
	result.Reason
	incident   *result.Incident
	partitions []string
}

// wait is the pieces that have one cause. They have one side, unless both waited for the same thing at the same time.
type wait struct {
	pieces []piece
	// caughtUp is when the backlog that it left was worked off, if that took a while.
	caughtUp result.Number
}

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
		if why := ledger.MainReason(in); len(in.Reasons) > 0 && (p[1] <= in.From || p[0] >= in.To) {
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

// group joins the pieces with the same side, severity and cause.
func group(pieces []piece) (waits []*wait) {
	type key struct {
		ruleKey
		side    result.Side
		slow    bool
		because string // it tells the stages of a rule apart, such as a power cut and then a boot
	}

	index := map[key]*wait{}
	for _, p := range pieces {
		k := key{ruleOf(&p.Reason), p.incident.Side, isSlow(p.incident), p.Because}
		if index[k] == nil {
			index[k] = &wait{}
			waits = append(waits, index[k])
		}
		index[k].pieces = append(index[k].pieces, p)
	}
	return waits
}

// findMain returns the first period of a wait that is at least half as long as any, and its longest piece, whose words stand for the wait.
func (w *wait) findMain() (main piece, period [2]result.Number) {
	periods := listPeriods(w.pieces).Join(briefBreak)
	longest := slices.MaxFunc(periods, func(a, b [2]result.Number) int { return (a[1] - a[0]).Cmp(b[1] - b[0]) })
	period = periods[slices.IndexFunc(periods, func(p [2]result.Number) bool { return p[1]-p[0] >= (longest[1]-longest[0])/2 })]

	within := sliceutil.Filter(w.pieces, func(p piece) bool { return period[0] <= p.From && p.To <= period[1] })
	return slices.MaxFunc(within, func(a, b piece) int { return (a.To - a.From).Cmp(b.To - b.From) }), period
}

func (w *wait) measure() result.Number { return listPeriods(w.pieces).Total() }

// tellWaits adds the lines on the disruption. Each of some incidents stands for a kind that has to get a cause.
func (c *composer) tellWaits(required []*result.Incident) {
	c.incidents = impact.ListDisruptions(c.Chosen)
	for _, in := range required {
		if !slices.Contains(c.incidents, in) {
			c.incidents = append(c.incidents, in)
		}
	}

	var causes, catchingUp, idle []piece
	for _, in := range c.incidents {
		for _, p := range listPieces(in) {
			switch blocker.Kind(p.Blocker) {
			case blocker.Idle:
				idle = append(idle, p)
			case blocker.CatchingUp:
				catchingUp = append(catchingUp, p)
			default:
				causes = append(causes, p)
			}
		}
	}
	if len(causes) == 0 { // there was no outage to which it could belong
		causes, catchingUp = catchingUp, nil
	}

	c.choose(joinSides(group(causes)), required)
	slices.SortStableFunc(c.waits, func(a, b *wait) int {
		_, first := a.findMain()
		_, second := b.findMain()
		return first[0].Cmp(second[0])
	})

	told := slices.Concat(listPeriods(idle), c.addCatchingUp(catchingUp))
	for _, w := range c.waits {
		c.tellWait(w)
		if c.isLongest(w, result.WriteSide) || c.isLongest(w, result.ReadSide) {
			c.LongestWaits = append(c.LongestWaits, c.Lines[len(c.Lines)-1])
		}
		told = append(told, listPeriods(w.pieces).Join(briefBreak)...)
	}

	switch total := c.listDisrupted().Total(); {
	case len(c.waits) == 0:
		c.addLine(wordLength(total), LabelDisrupted, noRecordedCause.Text())
	case told.Total() < min(mostOf(total), total-briefBreak):
		c.addLine(wordLength(total-told.Total()), LabelMore, i18n.T("other waits, which --timeline lists"))
	}
}

func (c *composer) isLongest(w *wait, side result.Side) bool {
	return w.has(side) && !slices.ContainsFunc(c.waits, func(o *wait) bool { return o.has(side) && o.measure() > w.measure() })
}

// joinSides makes one wait of two in which producers and consumers wait for the same thing at about the same time.
func joinSides(waits []*wait) (joined []*wait) {
	for _, w := range waits {
		own, _ := w.findMain()
		i := slices.IndexFunc(joined, func(o *wait) bool {
			other, _ := o.findMain()
			both := listPeriods(slices.Concat(w.pieces, o.pieces)).Total()
			return !o.has(own.incident.Side) && isSlow(own.incident) == isSlow(other.incident) && sharesCause(&own.Reason, &other.Reason) &&
				min(w.measure(), o.measure()) >= both/4*3
		})

		if i < 0 {
			joined = append(joined, w)
		} else {
			joined[i].pieces = append(joined[i].pieces, w.pieces...)
		}
	}
	return joined
}

func (w *wait) has(side result.Side) bool {
	return slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident.Side == side })
}

// choose takes the longest wait of each required kind, and then those that explain most of the remaining time. Waits that
// run in parallel with a chosen one come last.
func (c *composer) choose(waits []*wait, required []*result.Incident) {
	take := func(candidates []*wait, weigh func(*wait) result.Number) {
		if len(candidates) > 0 && len(c.waits) < maxWaits {
			c.waits = append(c.waits, slices.MaxFunc(candidates, func(a, b *wait) int { return weigh(a).Cmp(weigh(b)) }))
		}
	}

	for _, in := range required {
		isAlike := func(w *wait) bool {
			return slices.ContainsFunc(w.pieces, func(p piece) bool { return p.incident.Side == in.Side && p.incident.Kind == in.Kind })
		}
		if !slices.ContainsFunc(c.waits, isAlike) {
			take(sliceutil.Filter(waits, isAlike), (*wait).measure)
		}
	}

	down := impact.ListPeriods(sliceutil.Filter(c.incidents, func(in *result.Incident) bool { return !isSlow(in) })...).Total()
	total := impact.ListPeriods(c.incidents...).Total()
	isWorthALine := func(w *wait) bool {
		switch p := &w.pieces[0]; {
		case slices.Contains(c.waits, w):
			return false
		case isSlow(p.incident): // slow service beside a told wait adds nothing
			return c.measureUntold(w) >= max(total/10, briefBreak)
		case c.hasTold(&p.Reason) && slices.ContainsFunc(c.waits, func(o *wait) bool { return o.pieces[0].From < p.From }): // a later stage of a told cause
			return c.measureUntold(w) >= max(down/6, briefBreak)
		}
		return w.measure() >= max(down/10, briefBreak)
	}
	for range maxWaits {
		take(sliceutil.Filter(waits, isWorthALine), func(w *wait) result.Number { return c.measureUntold(w) + w.measure()/10 })
	}
}

// measureUntold returns the part of a wait in which none of the chosen ones holds.
func (c *composer) measureUntold(w *wait) result.Number {
	var told impact.Periods
	for _, o := range c.waits {
		told = append(told, listPeriods(o.pieces)...)
	}
	return append(listPeriods(w.pieces), told...).Total() - told.Total()
}

// addCatchingUp gives the last wait the backlog that clients worked off right after it, and returns the periods that it
// thereby tells.
func (c *composer) addCatchingUp(pieces []piece) (told impact.Periods) {
	for _, p := range listPeriods(pieces).Join(briefBreak) {
		var last *wait
		var end result.Number
		for _, w := range c.waits {
			if _, period := w.findMain(); period[0] <= p[0] && p[0] <= period[1]+briefBreak && period[1] >= end {
				last, end = w, period[1]
			}
		}

		if last != nil && p[1] > end+briefBreak {
			last.caughtUp, told = p[1], append(told, p)
		}
	}
	return told
}

func (c *composer) tellWait(w *wait) {
	main, period := w.findMain()
	var resumed, again, caughtUp result.Text
	if first := main.incident.FirstResumed; period[0]+briefBreak < first && first < period[1]-briefBreak {
		resumed = i18n.Textf("some resume at %s s", first.Fixed(0))
	}
	if others := slices.DeleteFunc(listPeriods(w.pieces).Join(briefBreak), func(p [2]result.Number) bool { return p == period }); len(others) == 1 {
		again = i18n.Textf("also at %s", wordPeriod(others[0]))
	} else if len(others) > 1 {
		again = i18n.Textf("%d more times, for %s in all", len(others), wordLength(others.Total()))
	}
	if w.caughtUp > 0 {
		caughtUp = i18n.Textf("catching up takes until %s s", w.caughtUp.Fixed(0))
	}

	// The words of one side may name its own client.
	told, likewise := portion{Reason: main.Reason}, result.Text{}
	for _, p := range w.pieces {
		switch {
		case !isElsewhere(&p.Reason, &main.Reason) || p.Text == main.Text:
		case p.incident.Side == main.incident.Side:
			told.elsewhere = true
		case p.Host != "" && p.Host != main.Host:
			likewise = i18n.Textf("likewise for %s", p.Host)
		}
	}
	told.elsewhere = told.elsewhere && likewise.IsZero()
	cause := i18n.Chain(colon, c.wordWhom(w), c.wordCause(c.Chosen, told, likewise))
	c.addLine(wordPeriod(period), c.chooseLabel(w), i18n.Chain(semicolon, cause, resumed, again, caughtUp))
}

// chooseLabel says what clients suffered in a wait. As in the table, reads have also stopped if consumers had nothing to read.
func (c *composer) chooseLabel(w *wait) i18n.Msg {
	main, period := w.findMain()
	in, both := main.incident, w.has(result.WriteSide) && w.has(result.ReadSide)
	idle := c.Chosen.Metrics["deliveries_stopped"] > 0 && isSilent(c.Chosen, result.WriteSide, period) && isSilent(c.Chosen, result.ReadSide, period)

	switch slow := isSlow(in); {
	case in.Weak > in.Messages/2:
		return LabelWeakAcks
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
