package kafka_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// upset kills, pauses and closes consumers at random, and now and then kills a broker.
func (b *bench) upset(consumers int, until sim.Time) {
	rnd := sim.NewRand(b.w.Seed, "upset")
	now := sim.Time(0)
	for {
		now += rnd.Range(sim.Second, 15*sim.Second)
		if now >= until {
			return
		}
		b.at(now)
		svc := b.w.HostNamed(fmt.Sprintf("consumer-%d", rnd.Below(uint64(consumers)))).Service(models.ClientService)
		span := rnd.Range(100*sim.Millisecond, 20*sim.Second)
		switch rnd.Below(4) {
		case 0:
			svc.Kill()
		case 1:
			svc.Pause()
			now += span
			b.at(now)
			svc.Resume()
			continue
		case 2:
			svc.Stop()
			b.w.K.RunUntil(b.w.Now()+10*sim.Second, func() bool { return !svc.Running() })
			now = b.w.Now() - b.origin
		default:
			svc = b.w.HostNamed(fmt.Sprintf("broker-%d", rnd.Below(3)+1)).Service(models.ServerService)
			svc.Kill()
		}
		now += span
		b.at(now)
		svc.Start()
		b.until(2*sim.Minute, b.c.Settled)
		now = b.w.Now() - b.origin
	}
}

// Whatever happens to the members of a group, and whoever divides the partitions: a group that commits after
// processing receives every acknowledged message; one that commits before it receives none twice.
func TestPropertyGroups(t *testing.T) {
	classic := func(strategy string) setup {
		return setup{consumer: []models.Entry{{Name: "partition.assignment.strategy", Value: strategy}, {Name: "session.timeout.ms", Value: "10000"}}}
	}
	broker := func(assignor string) setup {
		return setup{version: "4.1", kraft: true, consumer: []models.Entry{{Name: "group.protocol", Value: "consumer"}, {Name: "group.remote.assignor", Value: assignor}},
			broker: []models.Entry{{Name: "group.consumer.session.timeout.ms", Value: "10000"}, {Name: "group.consumer.min.session.timeout.ms", Value: "10000"}}}
	}
	both := func(strategy string) setup { // in one group, which changes its protocol now and then
		s := broker("")
		s.others, s.consumer = s.consumer[:1:1], classic(strategy).consumer
		return s
	}
	seed := uint64(0)
	for _, s := range []setup{classic("range"), classic("roundrobin"), classic("sticky"), classic("cooperative-sticky"), broker("uniform"), broker("range"),
		both("range"), both("cooperative-sticky")} {
		for _, static := range []bool{false, true} {
			for _, ack := range []models.AckMode{models.AckAfter, models.AckBefore} {
				seed++
				if !testflag.Exhaustive() && seed%9 != 0 {
					continue
				}
				name := fmt.Sprintf("%s/%s/both=%v/static=%v/before=%v", s.consumer[0].Value, s.consumer[1].Value, len(s.others) > 0, static, ack == models.AckBefore)
				t.Run(name, func(t *testing.T) {
					s := s
					s.seed, s.acks, s.rate, s.duration, s.size, s.parts, s.consumers, s.ack = seed, "all", 60, 3*sim.Minute, 200, 5, 3, ack
					s.consumer = append(slices.Clip(s.consumer), models.Entry{Name: "enable.auto.commit", Value: "false"})
					if static {
						s.consumer = append(s.consumer, models.Entry{Name: "group.instance.id", Value: "member"})
					}
					b := newBench(t, s)
					b.upset(3+min(len(s.others), 1), s.duration-20*sim.Second)
					b.judgeGroup(b.finishGroup(max(s.duration, b.w.Now()-b.origin)), ack)
					if t.Failed() {
						b.dump()
					}
				})
			}
		}
	}
}

// finishGroup ends the run and counts how often each acknowledged or delivered message was delivered.
func (b *bench) finishGroup(duration sim.Time) map[sim.MsgID]int {
	h := b.finish(duration)
	seen := map[sim.MsgID]int{}
	for i := range h.Deliveries {
		seen[h.Deliveries[i].ID]++
	}
	for i := uint32(0); sim.NewMsgID(0, i) != h.NextID(0); i++ {
		id := sim.NewMsgID(0, i)
		if _, ok := seen[id]; !ok && h.Send(id).Outcome() == models.Acked {
			seen[id] = 0
		}
	}
	return seen
}

func (b *bench) judgeGroup(seen map[sim.MsgID]int, ack models.AckMode) {
	b.t.Helper()
	missed, twice := 0, 0
	for _, n := range seen { //mqsim:unordered counted
		switch {
		case n == 0:
			missed++
		case n > 1:
			twice++
		}
	}
	b.t.Logf("%d messages, %d missed, %d delivered more than once", len(seen), missed, twice)
	if ack == models.AckAfter && missed > 0 {
		b.t.Errorf("%d acknowledged messages never reached the group", missed)
	}
	if ack == models.AckBefore && twice > 0 {
		b.t.Errorf("%d messages were delivered twice though they were committed first", twice)
	}
}
