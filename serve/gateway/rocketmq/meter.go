package rocketmq

import (
	"fmt"

	"github.com/mqsim/mqsim/sim"
)

// meter counts messages by the second over ten minutes.
type meter struct {
	counts [600]int32
	last   int64 // the second of the newest count
}

func (m *meter) at(now sim.Time) int64 {
	second := int64(now / sim.Second)
	for m.last = max(m.last, second-int64(len(m.counts))); m.last < second; {
		m.last++
		m.counts[m.last%int64(len(m.counts))] = 0
	}
	return second
}

func (m *meter) add(now sim.Time, n int) { m.counts[m.at(now)%int64(len(m.counts))] += int32(n) }

// rate is how many messages a second there were over the last whole seconds.
func (m *meter) rate(now sim.Time, seconds int64) string {
	second, sum := m.at(now), int64(0)
	for s := max(second-seconds, 0); s < second; s++ {
		sum += int64(m.counts[s%int64(len(m.counts))])
	}
	return fmt.Sprintf("%d.%02d", sum/seconds, sum%seconds*100/seconds)
}

// show is how brokers write rates (StoreStatsService.getPutTps).
func (m *meter) show(now sim.Time) string {
	return m.rate(now, 10) + " " + m.rate(now, 60) + " " + m.rate(now, 599)
}

// meters are those of what a broker has got from clients and given them.
type meters struct{ in, out meter }

// meter is that of what a broker has given the group.
func (x *group) meter(door int) *meter {
	m := x.read[door]
	if m == nil {
		m = &meter{}
		x.read[door] = m
	}
	return m
}
