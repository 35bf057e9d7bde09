package capacity

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// state returns the outcome of a closed search.
func (s *search) state() State {
	out := State{Failure: s.failure, Zone: s.zone, Down: s.down, Rate: s.rate(), Bytes: int64(s.rate() * s.load.MessageSize), Basis: byRun}
	for _, t := range s.trials {
		out.Runs = append(out.Runs, Point{
			Offered: t.offered, Acked: round(t.Acked), Shortfall: t.shortfall, Window: result.Seconds(int64(t.Window)),
			P50: latency(t.P50), P99: latency(t.P99), EndToEnd: latency(t.EndToEnd),
		})
	}
	slices.SortStableFunc(out.Runs, func(a, b Point) int { return cmp.Compare(a.Offered, b.Offered) })
	if rate := s.statedRate(); rate > 0 {
		out.Headroom = new(number(out.Rate / rate))
	}
	if s.above != nil {
		out.Shortfall = s.above.shortfall
	}
	shown := cmp.Or(s.best, s.above)
	out.TraceHash, out.Notes = shown.TraceHash, shown.notes()
	if s.best == nil {
		out.Why = i18n.Textf("Even at %s messages/s, %s.", figure(s.above.offered), s.symptom(s.above))
		return out
	}
	out.Resources, out.Range = s.best.Resources, s.likelyRange(s.best)
	out.Offline = s.countOffline()
	s.explain(&out)
	if out.Limit != nil && s.above != nil && s.above.Acked < 0.8*out.Rate {
		out.Notes = append(out.Notes, i18n.Textf("Under overload it falls to %s messages/s.", figure(round(s.above.Acked))))
	}
	if brokers := len(s.best.Brokers); s.failure == brokerDown && s.among < brokers {
		out.Notes = append(out.Notes, i18n.Textf("Failures of %d of the %d brokers were compared.", s.among, brokers))
	}
	return out
}

// likelyRange applies the measured error for its kind of limit to a sustained rate. Links, disks and the consumers' processing time
// are arithmetic, and no real cluster exceeds them.
func (c *cluster) likelyRange(t *trial) []float64 {
	ceiling := max(t.offered, min(t.offered/fullest(t.Resources, bandwidths...), c.processingLimit()))
	kind, estimated := impact.LimitWaiting, t.offered
	busiest, _ := t.suspects().Limit()
	if t.offered >= ceiling*nearlyFull/100 { // CPUs and threads would allow more, but their error counts too
		kind, estimated = impact.LimitCPU, estimated/min(1, fullest(t.Resources, result.CPU, result.Thread))
	} else if busiest.Load() >= result.Int(nearlyFull) {
		kind = impact.ClassifyLimit(busiest, t.Resources, models.HasWaitingSenders(c.sys.Streams))
	}

	exactPercent, _ := impact.LimitBandwidth.Range()
	lowPercent, highPercent := kind.Range()
	low := min(t.offered*float64(exactPercent), estimated*float64(lowPercent)) / 100
	return []float64{round(low), round(min(ceiling, estimated*float64(highPercent)/100))}
}

// processingLimit returns the rate beyond which the consumers cannot keep up, however it is divided among the streams.
func (c *cluster) processingLimit() (sum float64) {
	for i := range c.sys.Streams {
		s := &c.sys.Streams[i]
		byGroup := map[string]float64{"": math.Inf(1)}
		for _, g := range s.Consumers {
			threads := models.Threads(c.sys.Set.ForStream(s).With(models.ConsumerSection, g.Settings))
			byGroup["group "+g.Group] += float64(g.Count*threads) * float64(sim.Second) / float64(g.Process)
		}
		sum += slices.Min(slices.Collect(maps.Values(byGroup)))
	}
	return sum
}

// latency converts a latency of a Measurement; one that no message had is null.
func latency(t sim.Time) result.Number {
	if t < 0 {
		return result.Never
	}
	return result.Seconds(int64(t))
}

// nearlyFull is the load, in percent, from which the busiest resource is named for a rate that was not sustained.
// Queues build up, and latency rises, before a resource is saturated.
const nearlyFull = 75

// suspects returns the resources that can be the limit. A disk that syncs without a pause is always busy, however few bytes it gets.
func (t *trial) suspects() result.Resources {
	return slices.DeleteFunc(slices.Clone(t.Resources), func(r result.Resource) bool { return r.Capacity > 0 && r.Load() < result.Int(nearlyFull) })
}

// limit returns the limiting resource with the trial that shows it. If there is none, it returns the busiest one of the
// trial that failed, and false.
func (s *search) limit() (t *trial, limit result.Resource, found bool) {
	below, saturated := s.best.suspects().Limit()
	if saturated || s.above == nil {
		return s.best, below, true
	}
	above, saturated := s.above.suspects().Limit()
	switch {
	case saturated || above.Load() >= result.Int(nearlyFull):
		return s.above, above, true
	case below.Load() >= result.Int(nearlyFull): // overload made the throughput collapse
		return s.best, below, true
	}
	busiest, _ := s.above.Resources.Limit()
	return s.above, busiest, false
}

// explain names the limit of a state.
func (s *search) explain(out *State) {
	t, limit, saturated := s.limit()
	switch {
	case saturated && limit.Capacity > 0:
		out.Limit, out.Why = &limit, sentences(s.whyBandwidth(t, limit), s.rewriteNote(limit))
		if limit.Kind == result.Disk && (!limit.Busy() || s.rewritten() > 0) { // so short a run left writes in the page cache, or did not make them
			out.Basis = byCalculation
		}
	case saturated:
		out.Limit, out.Why = &limit, s.whyBusy(t, limit)
	case s.waitsForConsumers(t):
		out.Why = sentences(i18n.Textf("At %s messages/s, %s. No server is saturated, and the consumers take time to process each message.",
			figure(t.offered), s.symptom(t)), consumerLimits[s.sys.Model].Text())
	default:
		out.Why = i18n.Textf("At %s messages/s, %s, although no host is saturated (%s: %s %%).",
			figure(t.offered), s.symptom(t), limit.Label(), limit.Load().Fixed(0))
		if links := fullest(s.best.Resources, result.NetworkIn, result.NetworkOut); links > 0 {
			out.Why = sentences(out.Why, i18n.Textf("The links would be full at %s messages/s.", figure(round(s.rate()/links))))
		}
	}
	if load := fullest(s.best.Resources, bandwidths...); saturated && limit.Capacity > 0 && s.above != nil && load*resolution < 1 {
		out.Why = sentences(out.Why, i18n.Textf("It is at most %s %% full at this rate, but at %s messages/s, %s.",
			figure(significant(100*load, 2)), figure(s.above.offered), s.symptom(s.above)))
	}
	if saturated && limit.Client {
		out.Why = sentences(out.Why, i18n.T("This limits the client, not the cluster."))
	}
}

// whyBusy describes a saturated CPU, thread or pool of threads.
func (c *cluster) whyBusy(t *trial, limit result.Resource) i18n.Text {
	why := i18n.Textf("The utilization of the %s is %s %%.", limit.Label(), limit.Load().Fixed(0))
	if p := placementOf(t.Measurement, limit.Host); p.led > 1 && !limit.Client {
		return sentences(why, i18n.Textf("Of %s, that host leads %d and holds %d.", partitions(c.sys.Model, p.led), p.leads, p.holds))
	}
	return why
}

// consumerLimits say what bounds the work that consumers do at once, by model.
var consumerLimits = map[string]i18n.Msg{
	"kafka":    "A partition has one consumer in each group, so consumers beyond the number of partitions are idle.",
	"rocketmq": "mqsim gives each one thread unless consumeThreadMin is set; the Java client's default is 20.",
	"rabbitmq": "With a small prefetch, each also waits a round trip for its next messages.",
}

// waitsForConsumers reports whether only the deliveries of a trial were too slow, to consumers that take time.
func (c *cluster) waitsForConsumers(t *trial) bool {
	late := t.shortfall == consumersLag || (t.shortfall == tooSlow && t.P99 <= c.sc.SLO+t.SendDelay)
	return late && slices.ContainsFunc(c.sys.Streams, func(s models.Stream) bool {
		return slices.ContainsFunc(s.Consumers, func(g models.ConsumerGroup) bool { return g.Process > 0 })
	})
}

// whyBandwidth says how the produced bytes multiply on their way to a full link or disk.
func (c *cluster) whyBandwidth(t *trial, limit result.Resource) i18n.Text {
	p := placementOf(t.Measurement, limit.Host)
	copies := significant(float64(p.replicas)/float64(max(1, p.led)), 2)
	load := i18n.Textf("The %s (%s MB/s) carries %s MB for each MB produced", limit.Label(), megabytes(float64(limit.Capacity)),
		figure(significant(float64(limit.Demand)/(max(t.Lasting, lowestRate)*c.load.MessageSize), 2)))
	switch {
	case limit.Client:
		return i18n.Textf("%s.", load)
	case limit.Kind == result.NetworkOut:
		return i18n.Textf("%s: each byte goes out %s× to followers and %s× to consumers, and the host leads %d of %s.",
			load, figure(round(copies-1)), figure(significant((t.Delivered+t.Unconsumed)/max(t.Acked, lowestRate), 2)), p.leads, partitions(c.sys.Model, p.led))
	}
	return i18n.Textf("%s: each byte is stored %s×, and the host holds %d of %s.", load, figure(copies), p.holds, partitions(c.sys.Model, p.led))
}

// symptom is a clause that says what went wrong in a trial.
func (c *cluster) symptom(t *trial) i18n.Text {
	var text i18n.Text
	switch t.shortfall {
	case noWrites:
		text = i18n.T("the cluster takes no writes")
	case noReads:
		text = i18n.T("consumers receive nothing")
	case failedSends:
		text = i18n.Textf("%s %% of the sends fail or stall", figure(significant(min(100, 100*max(t.Failed, t.Unacked)/t.offered), 2)))
	case producersLag:
		text = i18n.Textf("only %s messages/s are acknowledged", figure(round(t.Acked)))
	case followersLag:
		text = i18n.T("followers fall behind")
	case consumersLag:
		text = i18n.T("consumers fall behind")
	case pageCacheOnly:
		text = i18n.T("a disk falls behind")
	case linkFull:
		text = i18n.T("a link gets more than its bandwidth")
	case unsteady:
		text = i18n.T("the backlog does not settle")
	default:
		text = i18n.Textf("the p99 latency is at least %s ms against an SLO of %s", figure(round(float64(max(t.P99, t.EndToEnd))/float64(sim.Millisecond))), c.sc.SLO)
	}
	if t.Refusal != "" {
		return i18n.Textf("%s (%s)", text, t.Refusal)
	}
	return text
}

// notes returns what the rate of a trial does not tell.
func (t *trial) notes() (notes []i18n.Text) {
	if led := placementOf(t.Measurement, "").led; led < len(t.Partitions) {
		notes = append(notes, i18n.Textf("Partitions or queues without a leader: %d of %d.", len(t.Partitions)-led, len(t.Partitions)))
	}
	if t.WeakStatus != "" {
		notes = append(notes, i18n.Textf("Sends that return %s count as acknowledged.", t.WeakStatus))
	}
	if t.Short && t.shortfall == "" {
		notes = append(notes, i18n.T("The runs were short for this latency or message size, so the rate is less certain."))
	}
	return notes
}
