package outage

import (
	"slices"
	"sort"

	"github.com/mqsim/mqsim/result"
)

// MeasureShares returns, for each of the Outages, the percentage of the load in it that was due where its client was down, or reached no partition.
func (f *Figures) MeasureShares() []result.Number {
	if len(f.Outages) == 0 {
		return nil
	}

	load, hit := make([]int64, len(f.Outages)), make([]int64, len(f.Outages))
	for m := range f.Messages {
		i := sort.Search(len(f.Outages), func(i int) bool { return f.Outages[i].To > m.Due })
		if i == len(f.Outages) || m.Due < f.Outages[i].From {
			continue
		}
		load[i] += m.Weight
		isDown := func(n *lane) bool { return len(n.spansWithin(m.Due, m.Due)) > 0 }
		if reachedNone := m.Part == Anywhere && !m.Served; reachedNone || slices.ContainsFunc(f.lanesOf(m, m.Part), isDown) {
			hit[i] += m.Weight
		}
	}

	shares := make([]result.Number, len(load))
	for i := range shares {
		if load[i] == 0 { // as after the load
			hit[i], load[i] = f.countLoadOfLanes(&f.Outages[i]), int64(f.everybody.load)
		}
		shares[i] = result.Percent(hit[i], max(load[i], 1))
	}
	return shares
}

// countLoadOfLanes returns how many messages of the whole load were meant for the lanes that were down in an outage.
func (f *Figures) countLoadOfLanes(o *Outage) (sum int64) {
	isDown := map[*lane]bool{}
	for _, s := range o.Spans {
		if s.Client == Nobody {
			continue
		}
		isDown[f.laneOf(s.Client, s.Part)] = true
	}

	for n := range isDown { //mqsim:unordered a sum
		if n.part == Anywhere || !isDown[f.clients[n.client].anywhere] {
			sum += int64(n.load)
		}
	}
	return sum
}
