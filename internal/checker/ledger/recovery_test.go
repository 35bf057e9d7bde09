package ledger

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	objections "github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

func TestOutagesThatRecurUntilTheEndStayDowntime(t *testing.T) {
	l := load{every: 2 * s, final: []workload.FinalSend{{Failed: true}}, fate: func(m *message) {
		if m.due%(12*s) < 8*s {
			m.fail()
		}
	}}

	r := &result.Result{Ledger: &result.Ledger{}, Incidents: l.incidents()}
	assert.Equal(t, result.Int(6), objections.FindLongest(r, result.WriteSide, result.Down).Length())
	assert.Contains(t, objections.ListKinds(r), objections.WritesUnrecovered)
}

func TestAProducerThatHasMovedOnDoesNotShowTheEndOfDowntime(t *testing.T) {
	l := load{partitions: 2, producers: 2, every: 1500 * ms, final: []workload.FinalSend{{Producer: 0}, {Producer: 1}}, fate: func(m *message) {
		hasMovedOn := m.producer == 0 && m.due >= 20*s
		if m.producer == 0 && m.due > 58*s {
			m.due, m.done = m.due+100*ms, m.done+100*ms // just after the other's last send
		}

		m.partition, m.answer.Partition = 0, 0
		if hasMovedOn {
			m.partition, m.answer.Partition = 1, 1
		} else if m.due >= 10*s {
			m.fail()
			m.answer.FirstTry = 1
		}
	}}

	incidents := l.incidents()
	require.Len(t, incidents, 1)
	assert.Equal(t, "58.5", incidents[0].To.Fixed(1))
	assert.Equal(t, "1.5", incidents[0].Quiet.Fixed(1), "nothing was sent to the partition until the load ended")
}

func TestAProducerThatReturnsSoonShowsTheEndOfDowntime(t *testing.T) {
	l := load{partitions: 2, producers: 2, every: 500 * ms, fate: func(m *message) {
		if m.producer == 1 {
			m.partition, m.answer.Partition = 0, 0
		} else if m.due == 20*s {
			m.partition, m.answer.Partition = 1, 1
		}
		if m.producer == 1 && m.due > 20*s { // it pauses after its last failure
			m.due = 50*s + (m.due-20*s)/4
			m.done = m.due + ms
		}

		if m.partition == 0 && m.dueIn(10*s, 20*s+ms) {
			m.fail()
			m.answer.FirstTry = 1
		}
	}}

	incidents := l.incidents()
	require.Len(t, incidents, 1)
	assert.Zero(t, incidents[0].Quiet)
}

func isUnrecovered(l load) bool {
	r := &result.Result{Ledger: &result.Ledger{}, Incidents: l.incidents()}
	return slices.Contains(objections.ListKinds(r), objections.WritesUnrecovered)
}

func TestAFailedFinalSendOpensTheDowntimeOfItsPartition(t *testing.T) {
	final := []workload.FinalSend{{Part: 0, Failed: true}, {Part: 1}}
	dead := load{partitions: 2, final: final, fate: func(m *message) {
		if m.due >= 10*s && m.partition == 0 {
			m.fail()
			m.answer.FirstTry = 1
		}
	}}
	assert.Equal(t, []string{"write down 10.0..60.0 t0-0 open"}, show(dead.incidents()))

	unnoticed := load{partitions: 2, final: final, fate: func(*message) {}}
	assert.Equal(t, []string{"write down 200.0..200.0 t0-0 open"}, show(unnoticed.incidents()))
}

// Each case describes the fate of a send by its number, out of 60 or more, so the right answer is the same at every rate.
// The final sends decide, whatever the load shows. Without them, as in a served session, the last sends do.
//
//nolint:gocyclo // a flat table of cases
func TestWhetherWritesHaveRecovered(t *testing.T) {
	refuse := func(m *message) {
		m.fail()
		m.answer.FirstTry = m.partition + 1
	}
	moveTo := func(m *message, partition int) { m.partition, m.answer.Partition = int32(partition), int32(partition) }

	for name, c := range map[string]struct {
		partitions int
		fate       func(m *message, i, of int)
		recovered  bool // without final sends
	}{
		"one of three partitions is dead": {3, func(m *message, i, _ int) {
			if i >= 10 && m.partition == 0 {
				refuse(m)
			}
		}, false},
		"a sticky producer keeps returning to a dead partition": {3, func(m *message, i, of int) {
			moveTo(m, i/min(8, of/15)%3)
			if i >= 10 && m.partition == 0 {
				refuse(m)
			}
		}, false},
		"a producer gives up on a dead partition": {3, func(m *message, i, of int) {
			if i >= of-35 {
				moveTo(m, 1+i%2)
			} else if i >= 10 && m.partition == 0 {
				refuse(m)
			}
		}, true},
		"a producer avoids a dead partition, but keeps trying it": {3, func(m *message, i, of int) {
			moveTo(m, 1+i%2)
			if i%10 == 2 {
				moveTo(m, 0)
				refuse(m)
			}
		}, false},
		"a producer tries a dead partition at irregular times, and then no more": {3, func(m *message, i, of int) {
			moveTo(m, 1+i%2)
			if i == 3 || i == 5 || i == of/5 || i == of/5*2 {
				moveTo(m, 0)
				refuse(m)
			}
		}, true},
		"half of many partitions were down, and some get no further send": {24, func(m *message, i, of int) {
			if i < of-12 && m.partition%2 == 0 {
				refuse(m)
			}
		}, true},
		"a partition returns for its last send": {3, func(m *message, i, of int) {
			if i >= 10 && i < of-3 && m.partition == 0 {
				refuse(m)
			}
		}, true},
		"all partitions were down, and one gets no further send": {6, func(m *message, i, of int) {
			if i >= 10 && i < of-5 {
				refuse(m)
			}
		}, true},
		"the last few sends fail": {1, func(m *message, i, of int) {
			if i >= of-4 {
				refuse(m)
			}
		}, false},
		"only the last send fails": {1, func(m *message, i, of int) {
			if i == of-1 {
				refuse(m)
			}
		}, true},
		"the load ends before the last two messages are sent": {1, func(m *message, i, of int) { m.unsent = i >= of-2 && m.due > 59*s }, true},
		"the producer dies for good":                          {1, func(m *message, _, _ int) { m.unsent = m.due > 30*s }, false},
		"three of four sends are refused, and the last succeeds": {1, func(m *message, i, _ int) {
			if i%4 < 3 {
				refuse(m)
			}
		}, true},
		"one of four sends is refused, and so are the last two": {1, func(m *message, i, of int) {
			if i%4 == 0 || i >= of-2 {
				refuse(m)
			}
		}, false},
		"one of forty sends is refused": {1, func(m *message, i, of int) {
			if i%min(40, of/15) == 0 {
				refuse(m)
			}
		}, true},
		"every other send to a dead partition is stored elsewhere": {2, func(m *message, i, _ int) {
			if i >= 10 && i%4 == 0 {
				refuse(m)
			} else if i >= 10 && m.partition == 0 {
				m.answer.FirstTry, m.answer.Partition = 1, 1
			}
		}, true},
		"refusals end long after an earlier outage": {1, func(m *message, i, of int) {
			if (i > of/20 && i < of/8) || (i%2 == 0 && i > of/2 && i < of/10*9) {
				refuse(m)
			}
		}, true},
		"refusals end before the load does": {1, func(m *message, i, of int) {
			if i%4 < 3 && i < of-8 {
				refuse(m)
			}
		}, true},
		"five outages end": {1, func(m *message, i, of int) {
			if i%(of/5) < of/30 {
				refuse(m)
			}
		}, true},
	} {
		for _, every := range []sim.Time{s, 500 * ms, 50 * ms, 10 * ms} {
			t.Run(fmt.Sprint(name, "/", every), func(t *testing.T) {
				l := load{partitions: c.partitions, every: every, fate: func(m *message) { c.fate(m, int(m.due/every), int(60*s/every)) }}
				assert.Equal(t, !c.recovered, isUnrecovered(l), show(l.incidents()))
				for _, failed := range []bool{false, true} {
					l.final = []workload.FinalSend{{Part: 0, Failed: failed}}
					assert.Equal(t, failed, isUnrecovered(l))
				}
			})
		}
	}
}
