package outage

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const ms = sim.Millisecond

// restEvery100ms returns a rest of some length at the start of each 100 ms of a period.
func restEvery100ms(length, from, to sim.Time) (rests []workload.Period) {
	for at := from; at < to; at += 100 * ms {
		rests = append(rests, workload.Period{From: at, To: at + length})
	}
	return rests
}

func TestOnlyAFullyBusyConsumerEndsAStall(t *testing.T) {
	pause := workload.Period{From: 5000 * ms, To: 7000 * ms}
	for name, c := range map[string]struct {
		rests []workload.Period
		want  []workload.Period
	}{
		"it rests for a seventh of the time": {restEvery100ms(14*ms, 0, 10_000*ms), []workload.Period{{From: 0, To: 9914 * ms}}},
		"it rests for a ninth of the time":   {restEvery100ms(11*ms, 0, 10_000*ms), nil},
		"it is paused between two busy periods": {
			slices.Concat(restEvery100ms(ms, 0, pause.From), []workload.Period{pause}, restEvery100ms(ms, pause.To+100*ms, 20_000*ms)),
			[]workload.Period{pause},
		},
	} {
		var long []workload.Period
		for _, s := range listStalls(c.rests, sim.Second) {
			if s.rest > sim.Second {
				long = append(long, s.Period)
			}
		}
		assert.Equal(t, c.want, long, name)
	}
}

// measureShares measures the writes of one producer, of which the served ones come first and in order.
func measureShares(list ...[]Message) []result.Number {
	all := slices.Concat(list...)
	yield := func(yield func(*Message) bool) {
		for i := range all {
			if !yield(&all[i]) {
				return
			}
		}
	}
	return Measure(Traffic{Messages: yield, SLO: sim.Second, Delays: []sim.Time{0}, LoadEnd: 20 * sim.Second}, nil).MeasureShares()
}

// sendEvery100ms returns messages that are served or fail at once.
func sendEvery100ms(part uint32, isServed bool, from, to sim.Time) (list []Message) {
	for at := from; at < to; at += 100 * ms {
		list = append(list, Message{
			Due: at, Since: at, Sent: at, End: at, Stored: workload.Never, Weight: 1, Consumer: Nobody, Part: part, ServedBy: part, Served: isServed,
		})
	}
	return list
}

func TestShareIncludesTheMessagesThatReachedNoPartition(t *testing.T) {
	const from, to = 5 * sim.Second, 10 * sim.Second
	shares := measureShares(sendEvery100ms(0, true, 0, 20*sim.Second), sendEvery100ms(1, false, from, to), sendEvery100ms(Anywhere, false, from, to))
	assert.Equal(t, []result.Number{result.Percent(2, 3)}, shares)
}

func TestShareOfAnOutageWithoutLoadIsThatOfItsClients(t *testing.T) {
	backlog := Message{Due: 5 * sim.Second, Since: 5 * sim.Second, Sent: 5 * sim.Second, End: 9 * sim.Second, Stored: workload.Never, Served: true}
	assert.Equal(t, []result.Number{result.Int(100)}, measureShares(sendEvery100ms(0, true, 0, 4*sim.Second), []Message{backlog}))
}
