package backlog

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	ms = sim.Millisecond
	s  = sim.Second
)

// queue is a made-up run of 30 s, with one consumer that needs 100 ms for a message.
type queue struct {
	every                sim.Time
	initial              int
	writes, reads, start sim.Time // before which nothing is acknowledged, nothing is delivered, and the consumer does not run
	pause                sim.Time // after each message
}

func (q queue) work() *Work {
	h := workload.NewHistory([]workload.StreamInfo{{Partitions: []string{"q"}}}, make([]workload.ProducerInfo, 1),
		make([]workload.GroupInfo, 1), []workload.ConsumerInfo{{Name: "c", Process: 100 * ms, Start: q.start}}, []string{""})
	free := max(q.reads, q.start)
	for i := -q.initial; sim.Time(i)*q.every < 30*s; i++ {
		id, due := h.NextID(0), max(0, sim.Time(i)*q.every)
		h.BeginSend(id, due, due, 0, 0, i < 0)
		h.EndSend(id, max(due, q.writes), models.Answer{Outcome: models.Acked})
		free = max(free+q.pause, due, q.writes) + 100*ms
		h.Deliver(free, 0, 0, 0, int64(id.Seq()), id, true, false)
	}
	log := sample.Log{{Read: true}: {{Cause: blocker.Cause{Kind: blocker.DiskSlow}, From: 12 * s, To: 18 * s}}}
	throttled := &blocker.Rule{Kind: blocker.SlowConsumer, Msg: "throttled"}
	return New(&sample.Evidence{History: h, SLO: s, Log: log}, []Consumer{{Throttled: throttled.On("c")}})
}

func TestExplain(t *testing.T) {
	const pace = "c can process at most 10 messages/s, at 100 ms per message"
	for q, want := range map[queue]string{
		{every: 50 * ms}:                   "about 20 messages/s arrive, but " + pace,
		{every: 200 * ms, initial: 100}:    "the run starts with a backlog; " + pace,
		{every: 200 * ms, writes: 10 * s}:  "arrive in a burst; " + pace,
		{every: 200 * ms, reads: 10 * s}:   "leaves a backlog; " + pace,
		{every: 200 * ms, start: 10 * s}:   "start only at 10.0 s; " + pace,
		{every: 200 * ms, pause: 300 * ms}: "throttled",
	} {
		down := result.Incident{Side: result.ReadSide, Kind: result.Down, Partitions: []string{"q"}, To: result.Seconds(int64(q.reads))}
		sampled := span{Cause: saturated.On("c", "c", 100*ms), From: 12 * s, To: 18 * s}
		got := q.work().Explain(&result.Incident{Kind: result.Lagging}, []result.Incident{down}, []lane{{Read: true}}, []span{sampled})
		require.Contains(t, got[0].Message().En, want)
	}
}

func TestOnlyAConsumerWithoutABreakIsTheBottleneck(t *testing.T) {
	for every, want := range map[sim.Time]sim.Time{50 * ms: 6 * s, 200 * ms: 0} {
		require.Equal(t, want, sample.Covered(queue{every: every}.work().Busy()[lane{Read: true}], 0, 30*s))
	}
}

func TestRates(t *testing.T) {
	for r, want := range map[rate]string{33: "0.033", 333: "0.33", 1004: "1.0", 3333: "3.3", 66_667: "67", 2_500_400: "2,500"} {
		require.Equal(t, want, r.String())
	}
}
