package checker

import (
	"cmp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file follows the paragraph "The rule" of docs/internals/measurement.md, sentence by sentence. It shares no code with the product,
// and does not read the history either. All times are microseconds.

const (
	ruleSLO     = 1_000_000
	ruleWarmup  = 2_000_000
	ruleLoadEnd = 12_000_000
	ruleEnd     = 30_000_000
	everyone    = -1 // as a client or as a partition
)

// awaited is a message as one client awaits it.
type awaited struct {
	client, producer, partition int
	due, end                    int64
	served                      bool
}

func (m awaited) isLate() bool { return !m.served || m.end-m.due > ruleSLO }

type stretch struct{ from, to int64 }

// joinStretches makes one stretch of those whose break is no longer than some time.
func joinStretches(list []stretch, longestBreak int64) (joined []stretch) {
	slices.SortFunc(list, func(a, b stretch) int { return cmp.Compare(a.from, b.from) })
	for _, s := range list {
		if n := len(joined); n > 0 && s.from-joined[n-1].to <= longestBreak {
			joined[n-1].to = max(joined[n-1].to, s.to)
		} else {
			joined = append(joined, s)
		}
	}
	return joined
}

// findUsualInterval divides the length of the load by the messages that a client sends to one of its partitions on average.
func findUsualInterval(all []awaited, client, partition int) int64 {
	var messages int64
	partitions := map[int]bool{}
	for _, m := range all {
		if client == everyone || m.client == client {
			messages++
			partitions[m.partition] = true
		}
	}
	if partition == everyone {
		return ruleLoadEnd / max(messages, 1)
	}
	return ruleLoadEnd * int64(len(partitions)) / max(messages, 1)
}

// findDown returns when a client was down on a partition.
func findDown(all []awaited, client, partition int) (down []stretch) {
	own := slices.DeleteFunc(slices.Clone(all), func(m awaited) bool {
		return (client != everyone && m.client != client) || (partition != everyone && m.partition != partition)
	})
	successes, lateProducers := []int64{-ruleEnd, 10 * ruleEnd}, map[int]bool{}
	for _, m := range own {
		if m.isLate() {
			lateProducers[m.producer] = true
		}
		if m.served {
			successes = append(successes, m.end)
		}
	}
	slices.Sort(successes)

	for i, next := range successes[1:] {
		last := successes[i]
		var waits []stretch
		for _, m := range own {
			isOvertaken := slices.ContainsFunc(own, func(o awaited) bool { return o.served && o.end <= last && o.due > m.due })
			if m.isLate() && !isOvertaken && m.due < next && m.end > last {
				waits = append(waits, stretch{max(m.due, last), min(m.end, next)})
			}
		}
		for _, w := range joinStretches(waits, max(ruleSLO, 2*findUsualInterval(all, client, partition)*int64(len(lateProducers)))) {
			if w.to-w.from <= ruleSLO {
				continue
			}
			if next-w.to <= ruleSLO {
				w.to = next
			}
			down = append(down, w)
		}
	}
	return down
}

func listOutagesByRule(down []stretch) []stretch {
	return slices.DeleteFunc(joinStretches(down, ruleSLO-1), func(o stretch) bool { return o.to <= ruleWarmup || o.from+ruleSLO >= ruleLoadEnd })
}

func measureByRule(side string, all []awaited) result.Metrics {
	m := result.Metrics{side + "_availability": result.Never, side + "_downtime": 0, side + "_outage": 0, side + "s_stopped": 0}
	var due, inTime int64
	for _, a := range all {
		if a.due >= ruleWarmup {
			due++
			inTime += flag(!a.isLate())
		}
	}
	if due > 0 {
		m[side+"_availability"] = result.Number((100_000_000*inTime + due/2) / due)
	}

	down := findDown(all, everyone, everyone)
	for _, o := range listOutagesByRule(slices.Clone(down)) {
		m[side+"s_stopped"] = max(m[side+"s_stopped"], result.Number(o.to-o.from))
	}
	for client := range 2 {
		for _, partition := range []int{0, 1, everyone} {
			down = append(down, findDown(all, client, partition)...)
		}
	}
	for _, o := range listOutagesByRule(down) {
		m[side+"_downtime"] += result.Number(o.to - o.from)
		m[side+"_outage"] = max(m[side+"_outage"], result.Number(o.to-o.from))
	}
	return m
}

// drawnRun is a run of two producers, two queues and two subscribers, as a history and as what each client awaited.
type drawnRun struct {
	h             *workload.History
	writes, reads []awaited
	events        []drawnEvent
}

type drawnEvent struct {
	at int64
	do func(at sim.Time)
}

// drawWait returns a length that is mostly within the SLO. No two are alike, so that no order is left to chance.
func (r *drawnRun) drawWait(t *rapid.T) int64 {
	tenths := rapid.SampledFrom([]int64{0, 0, 0, 1, 3, 9, 11, 20, 45}).Draw(t, "wait")
	return tenths*100_000 + int64(len(r.events)+1)*97
}

func (r *drawnRun) drawMessage(t *rapid.T, due int64) {
	producer, partition := rapid.IntRange(0, 1).Draw(t, "producer"), rapid.IntRange(0, 1).Draw(t, "partition")
	fate := rapid.SampledFrom([]string{"read", "read", "read", "read", "failed", "failed", "lost", "unread"}).Draw(t, "fate")
	id, answered := r.h.NextID(producer), due+r.drawWait(t)
	answer := models.Answer{Outcome: models.Acked, Partition: int32(partition), Offset: -1}
	if fate == "failed" {
		answer.Outcome = models.Rejected
	}
	r.h.BeginSend(id, sim.Time(due)*sim.Microsecond, sim.Time(due)*sim.Microsecond, 0, int32(partition), false)
	r.events = append(r.events, drawnEvent{answered, func(at sim.Time) { r.h.EndSend(id, at, answer) }})
	r.writes = append(r.writes, awaited{producer, producer, partition, due, answered, fate != "failed"})
	if fate == "read" || fate == "unread" {
		r.h.AuditRead(0, int32(partition), -1, id, true)
	}

	for group := range 2 {
		m := awaited{group, producer, partition, due, answered, fate == "read"}
		switch fate {
		case "unread":
			m.end = ruleEnd
		case "read":
			m.end += r.drawWait(t)
			r.events = append(r.events, drawnEvent{m.end, func(at sim.Time) { r.h.Deliver(at, group, 0, int32(partition), -1, id, true, false) }})
		}
		r.reads = append(r.reads, m)
	}
}

func drawRun(t *rapid.T) *drawnRun {
	r := &drawnRun{h: workload.NewHistory(
		[]workload.StreamInfo{{Name: "t0", Partitions: []string{"t0-0", "t0-1"}}},
		[]workload.ProducerInfo{{Name: "producer-0"}, {Name: "producer-1"}},
		[]workload.GroupInfo{{Name: "g"}, {Name: "h"}},
		[]workload.ConsumerInfo{{Name: "consumer-0"}, {Name: "consumer-1", Group: 1}}, []string{""})}
	gaps := rapid.SampledFrom([]int64{100_003, 100_003, 100_003, 200_003, 700_003, 2_500_003})
	for due := gaps.Draw(t, "gap"); due < ruleLoadEnd; due += gaps.Draw(t, "gap") {
		r.drawMessage(t, due)
	}

	slices.SortStableFunc(r.events, func(a, b drawnEvent) int { return cmp.Compare(a.at, b.at) })
	for _, e := range r.events {
		e.do(sim.Time(e.at) * sim.Microsecond)
	}
	return r
}

func TestMetricsFollowTheRuleOfTheManual(t *testing.T) {
	var partial, several int
	rapid.Check(t, func(t *rapid.T) {
		r := drawRun(t)
		got := Judge(&Input{
			History: r.h, SLO: ruleSLO * sim.Microsecond,
			Warmup: ruleWarmup * sim.Microsecond, Duration: ruleLoadEnd * sim.Microsecond, Ended: ruleEnd * sim.Microsecond,
		}).Metrics()

		for _, want := range []result.Metrics{measureByRule("write", r.writes), measureByRule("read", r.reads)} {
			for _, name := range want.Names() {
				require.Equal(t, want[name], got[name], name)
			}
		}
		partial += int(flag(got["write_outage"] > got["writes_stopped"]))
		several += int(flag(got["write_downtime"] > got["write_outage"]))
	})
	require.Positive(t, min(partial, several), "some histories tell the three lengths apart")
}
