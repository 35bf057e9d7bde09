package runner

import (
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/explain/usage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// This file decides how long a probe runs, and which part of it is measured.

// A probe ends when it has seen enough, or has used up a budget. The budgets stand for about half a CPU second.
const (
	enoughTime     = 10 * sim.Second
	enoughMessages = 500
	longestProbe   = 200 * sim.Second

	messageBudget = 300_000
	byteBudget    = 200e6
	eventBudget   = 450_000
	// overdraft is the multiple of the budgets that a probe may use to last for roundTrips times the unloaded latency,
	// or to become steady.
	overdraft  = 3
	roundTrips = 20

	// surplus is the fraction of the rate by which a backlog may shrink in a steady window.
	surplus = 3 * Tolerance
)

// probeSample holds the cumulative counts of a probe at one moment.
type probeSample struct {
	meters                            *usage.Reading
	acked, delivered, failed          int
	unacked, unconsumed, unreplicated int
	ends                              []int64 // of the leaders' logs, by partition
	copied                            []int64 // the ends of the slowest replicas' logs, by partition
	stored                            []int64 // the bytes of message bodies in all logs, by host ID
}

// window is the measured part of a probe.
type window struct {
	samples []probeSample
	short   bool // the budget ended it too early
}

// holdings visits the running replicas with the number of their partition. Their End counts all that they have stored.
func (x *execution) holdings(visit func(part uint32, replica models.Holding)) {
	h := x.driver.History()
	if c, ok := x.cluster.(models.Pictured); ok {
		c.Holdings(func(replica models.Holding) {
			if part := h.Part(replica.Stream, replica.Partition); part < uint32(len(h.Parts())) {
				replica.End += replica.Undispatched
				visit(part, replica)
			}
		})
	}
}

func (x *execution) probeSample() probeSample {
	h := x.driver.History()
	s := probeSample{
		meters: usage.Read(x.w), acked: len(h.Acked), delivered: len(h.Deliveries), failed: h.Messages() - h.Open() - len(h.Acked),
		unacked: h.Messages() + x.driver.Unsent() - len(h.Acked), unconsumed: h.Unreceived(),
		ends: make([]int64, len(h.Parts())), stored: make([]int64, len(x.w.Hosts)),
	}
	s.copied = slices.Repeat([]int64{math.MaxInt64}, len(s.ends))
	x.holdings(func(part uint32, replica models.Holding) {
		s.copied[part] = min(s.copied[part], replica.End)
		if replica.Leads {
			s.ends[part] = replica.End
		}
		s.stored[replica.Host.ID] += replica.End * int64(h.Streams[replica.Stream].MessageSize)
	})
	for part, end := range s.ends {
		s.unreplicated += int(max(0, end-s.copied[part]))
	}
	return s
}

// sample runs the load until its last two thirds are a steady window, or show that there will be none.
func (p Probe) sample(x *execution, unloaded sim.Time) (w window) {
	h, size := x.driver.History(), p.System.PeakLoad().MessageSize
	start, events, before := x.w.Now(), x.w.K.Events(), h.Messages()
	least, step := min(enoughTime, roundTrips*unloaded), sim.Millisecond
	if p.Rate > 0 {
		step = min(enoughTime/50, 1+sim.Time(min(4000, byteBudget/100/size)/p.Rate*float64(sim.Second)))
	}
	for !x.stopped() {
		w.samples = append(w.samples, x.probeSample())
		elapsed, sent := x.w.Now()-start, float64(h.Messages()-before)
		used := max(sent/messageBudget, sent*size/byteBudget, float64(x.w.K.Events()-events)/eventBudget)
		w.short = elapsed < least || sent < enoughMessages/5
		enough := elapsed >= enoughTime && sent >= enoughMessages
		overrun := x.driver.Unsent() > overdraft*messageBudget || elapsed >= longestProbe
		if p.Rough {
			used *= 3
		}
		w.samples = slices.DeleteFunc(w.samples, func(s probeSample) bool { return s.meters.At < start+elapsed/3 })
		if len(w.samples) > 2 && (overrun || p.isDecided(w, enough || (used >= 1 && !w.short), used >= overdraft)) {
			break
		}
		x.w.K.Run(x.w.Now() + max(step, elapsed/30))
	}
	return w
}

// isDecided reports whether a probe can end, after it has run for its usual length, or has also used up its overdraft.
func (p Probe) isDecided(w window, isLongEnough, isOverdrawn bool) bool {
	if p.needsRounds(w) {
		return false
	}
	return isOverdrawn || (isLongEnough && !p.inDoubt(w))
}

// needsRounds reports whether only the replicas seem to fall behind, in a window too short to hold two of their rounds.
// No budget ends such a probe, since the phase of the rounds would decide it.
func (p Probe) needsRounds(w window) bool {
	if p.Rough || p.Rate == 0 || w.length() >= 2*w.round() {
		return false
	}
	return max(w.trend(unacked), w.trend(unconsumed)) <= Tolerance*p.Rate && w.trend(unreplicated) > Tolerance*p.Rate
}

// inDoubt reports whether a longer run may judge otherwise. A window that works off an earlier backlog is not steady
// yet. The backlog of clients grows slowly while batches grow to their final size, and that of asynchronous followers
// rises and falls with their rounds.
func (p Probe) inDoubt(w window) bool {
	clients := max(w.trend(unacked), w.trend(unconsumed))
	levelling := max(clients, math.Abs(w.trend(unreplicated))) > Tolerance*p.Rate && clients < 4*Tolerance*p.Rate
	return !p.Rough && (levelling || w.catchesUp(p.Rate))
}

// mayLevelOff reports whether the producers' backlog grows, but might stop growing within the SLO. While no resource is
// saturated, a larger backlog makes larger requests, which carry more per round trip. Reaching that backlog by itself
// takes longer than a probe can last.
func (p Probe) mayLevelOff(w window) bool {
	if p.Rough || p.Rate == 0 || w.trend(unacked) <= Tolerance*p.Rate {
		return false
	}

	_, saturated := usage.Between(w.first().meters, w.last().meters).Limit()
	return !saturated && 2*p.backlogTime(w) < p.Scenario.SLO
}

// backlogTime returns the time in which the producers offer as many messages as await acknowledgement after a window.
func (p Probe) backlogTime(w window) sim.Time {
	return sim.Time(float64(w.last().unacked) / p.Rate * float64(sim.Second))
}

// catchesUp reports whether clients get more done than is offered, because an earlier backlog shrinks.
func (w window) catchesUp(rate float64) bool {
	return rate > 0 && -min(w.trend(unacked), w.trend(unconsumed)) > surplus*rate
}

func unacked(s probeSample) int      { return s.unacked }
func unconsumed(s probeSample) int   { return s.unconsumed }
func unreplicated(s probeSample) int { return s.unreplicated }

func (w window) first() probeSample { return w.samples[0] }
func (w window) last() probeSample  { return w.samples[len(w.samples)-1] }
func (w window) length() sim.Time   { return w.last().meters.At - w.first().meters.At }

// slope fits a line to a count and returns its growth per second. Unlike a difference, it evens out batches.
func (w window) slope(count func(probeSample) int) float64 {
	var st, sy, stt, sty float64
	for _, s := range w.samples {
		t, y := float64(s.meters.At-w.first().meters.At)/float64(sim.Second), float64(count(s)-count(w.first()))
		st, sy, stt, sty = st+t, sy+y, stt+float64(t*t), sty+float64(t*y) // the conversions forbid fused multiply-add
	}
	n := float64(len(w.samples))
	return (float64(n*sty) - float64(st*sy)) / (float64(n*stt) - float64(st*st))
}

// trend is the slope of a backlog that swings faster than a quarter of the window, if at all.
func (w window) trend(backlog func(probeSample) int) float64 {
	return w.trendBetween(backlog, len(w.samples)/4, len(w.samples)/4)
}

// replicaTrend is the slope of the replicas' lag. Where they copy in rounds, that lag is a sawtooth, and a part of a tooth
// looks like growth. So it compares ends of the window that each hold a whole round, or else its halves.
func (w window) replicaTrend() float64 {
	round, quarter := min(w.round(), w.length()/2), len(w.samples)/4
	countBefore := func(t sim.Time) int { // the samples are not evenly spaced
		return slices.IndexFunc(w.samples, func(s probeSample) bool { return s.meters.At >= t })
	}
	first, last := countBefore(w.first().meters.At+round), len(w.samples)-countBefore(w.last().meters.At-round)
	return w.trendBetween(unreplicated, max(first, quarter), max(last, quarter))
}

// round bounds the time in which replicas copy once: twice the longest pause of one that lacked messages, to allow for the transfer and
// for what the samples miss. It is short for followers that fetch all the time, whose lag therefore needs to grow only a little to count.
func (w window) round() sim.Time {
	var pause sim.Time
	for part := range w.first().copied {
		since := w.first()
		for _, s := range w.samples {
			if s.copied[part] != since.copied[part] || since.copied[part] >= since.ends[part] {
				since = s
			}
			pause = max(pause, s.meters.At-since.meters.At)
		}
	}
	return min(2*pause, lagSwing)
}

// trendBetween is the slope of a backlog. It is 0 for one that only swings: in some last samples, it is back at its mean
// of the first n.
func (w window) trendBetween(backlog func(probeSample) int, n, last int) float64 {
	n, last = max(1, n), max(1, last)
	early, slope := 0, w.slope(backlog)
	for _, s := range w.samples[:n] {
		early += backlog(s)
	}
	if slices.ContainsFunc(w.samples[len(w.samples)-last:], func(s probeSample) bool { return float64(backlog(s)*n-early)*slope <= 0 }) {
		return 0
	}
	return slope
}
