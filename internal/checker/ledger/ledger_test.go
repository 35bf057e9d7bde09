package ledger

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	ms = sim.Millisecond
	s  = sim.Second
)

// message is what happens to one message of a made-up run. It starts out as a prompt success.
type message struct {
	producer  int
	partition int32
	due, done sim.Time
	answer    models.Answer
	unsent    bool
	read      []sim.Time // deliveries; nil means one right after the acknowledgement
	unread    bool
	gone      bool // the audit does not find it
}

func (m *message) dueIn(from, to sim.Time) bool { return m.due >= from && m.due < to }

func (m *message) fail() {
	m.done, m.answer = m.due, models.Answer{Outcome: models.Rejected, Partition: -1, Reason: "no route"}
}

// load is a made-up run of 60 s with one group. Each producer sends to the partitions in turn.
type load struct {
	partitions, producers int
	every                 sim.Time
	delay, process        sim.Time
	serial                bool
	fate                  func(m *message)
	final                 []workload.FinalSend
}

func (l load) ledger(findings ...Finding) *Ledger {
	stream := workload.StreamInfo{Name: "t0"}
	for p := range max(l.partitions, 1) {
		stream.Partitions = append(stream.Partitions, fmt.Sprint("t0-", p))
	}
	var producers []workload.ProducerInfo
	for p := range max(l.producers, 1) {
		producers = append(producers, workload.ProducerInfo{Name: fmt.Sprint("producer-", p), Delay: l.delay, Serial: l.serial})
	}
	h := workload.NewHistory([]workload.StreamInfo{stream}, producers, []workload.GroupInfo{{Name: "g"}},
		[]workload.ConsumerInfo{{Name: "consumer-0", Process: l.process}}, []string{"", "SEND_OK", "FLUSH_SLAVE_TIMEOUT"})
	type event struct {
		at sim.Time
		do func()
	}
	var events []event
	for p := range producers {
		for i, due := 0, sim.Time(0); due < 60*s; i, due = i+1, due+cmp.Or(l.every, 10*ms) {
			part := int32(i % len(stream.Partitions))
			m := message{producer: p, partition: part, due: due, done: due + ms}
			m.answer = models.Answer{Outcome: models.Acked, Partition: part}
			l.fate(&m)
			if m.unsent {
				h.Miss(p, due, due, -1)
				continue
			}
			id := h.NextID(p)
			h.BeginSend(id, m.due, m.due, 0, -1, false)
			events = append(events, event{m.done, func() { h.EndSend(id, m.done, m.answer) }})
			if m.answer.Outcome != models.Acked {
				continue
			}
			if m.read == nil && !m.unread {
				m.read = []sim.Time{m.done + ms}
			}
			for _, at := range m.read {
				events = append(events, event{at, func() { h.Deliver(at, 0, 0, part, int64(i), id, true, false) }})
			}
			if !m.gone {
				h.AuditRead(0, part, int64(i), id, true)
			}
		}
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	for _, e := range events {
		e.do()
	}
	h.FinalSends = l.final
	return New(Run{History: h, Warmup: 2 * s, Duration: 60 * s, Ended: 200 * s, SLO: s, Findings: findings})
}

func (l load) incidents() []result.Incident {
	book := l.ledger()
	return book.Incidents(outage.Measure(book.Traffic(result.WriteSide), nil), outage.Measure(book.Traffic(result.ReadSide), nil))
}

func show(list []result.Incident) (out []string) {
	for _, in := range list {
		text := fmt.Sprintf("%s %s %s..%s %s", in.Side, in.Kind, in.From.Fixed(1), in.To.Fixed(1), strings.Join(in.Partitions, ","))
		if in.Open {
			text += " open"
		}
		out = append(out, text)
	}
	return out
}

func TestIncidents(t *testing.T) {
	stall := func(m *message, from, to sim.Time) {
		if m.dueIn(from, to) {
			m.done = to
		}
	}
	lagTwice := func(m *message) {
		if m.dueIn(0, 20*s) || m.dueIn(26*s, 48*s) {
			m.read = []sim.Time{m.due + 2*s}
		}
	}
	for name, c := range map[string]struct {
		load
		want []string
	}{
		"a healthy run has none": {load{fate: func(*message) {}}, nil},
		"a healthy partition does not hide a dead one": {load{partitions: 3, fate: func(m *message) {
			if m.partition == 1 {
				stall(m, 10*s, 65*s)
			}
		}}, []string{"write down 10.0..65.0 t0-1"}},
		"a healthy producer does not hide a blocked one": {load{producers: 2, fate: func(m *message) {
			if m.producer == 1 && m.dueIn(10*s, 30*s) {
				m.fail()
			}
		}}, []string{"write down 10.0..30.0 t0-0"}},
		"partitions that resume at different times are told apart": {load{partitions: 3, fate: func(m *message) {
			stall(m, 10*s, []sim.Time{19 * s, 19 * s, 50 * s}[m.partition])
		}}, []string{"write down 10.0..19.0 t0-0,t0-1", "write down 10.0..50.0 t0-2"}},
		"a trickle does not end an outage": {load{fate: func(m *message) {
			if m.dueIn(10*s, 10*s+320*ms) {
				m.read = []sim.Time{21 * s}
			} else if m.dueIn(10*s, 42*s) {
				m.read = []sim.Time{42 * s}
			}
		}}, []string{"read down 10.0..42.0 t0-0"}},
		"a break within the SLO does not end an outage": {load{every: 400 * ms, fate: func(m *message) {
			if m.dueIn(10*s, 20100*ms) || m.dueIn(21100*ms, 40*s) {
				m.fail()
			}
		}}, []string{"write down 10.0..40.0 t0-0"}},
		"each stall beyond the SLO is an outage": {load{fate: func(m *message) {
			for from := 10 * s; from < 20*s; from += 4 * s {
				stall(m, from, from+1800*ms)
			}
		}}, []string{"write down 10.0..11.8 t0-0", "write down 14.0..15.8 t0-0", "write down 18.0..19.8 t0-0"}},
		"one failed send is no downtime": {load{every: 999500 * sim.Microsecond, fate: func(m *message) {
			if m.dueIn(10*s, 11*s) {
				m.done, m.answer = m.due+100*ms, models.Answer{Outcome: models.Rejected, Partition: -1}
			}
		}}, nil},
		"the workload's own rhythm is no incident": {load{delay: 1500 * ms, fate: func(m *message) {
			m.done = (m.due/(1500*ms) + 1) * 1500 * ms
		}}, nil},
		"slow service is down only until its first response": {load{fate: func(m *message) {
			if m.dueIn(10*s, 37*s) {
				m.done = m.due + 3*s
			}
		}}, []string{"write down 10.0..13.0 t0-0", "write degraded 13.0..40.0 t0-0"}},
		"a partition that waits for its turn in a synchronous producer is not down": {load{serial: true, partitions: 2, every: 100 * ms, fate: func(m *message) {
			m.answer.Partition = int32(m.due / (2 * s) % 2)
			if m.dueIn(10*s, 50*s) {
				m.done = min(10*s+(m.due-10*s+100*ms)*8, 50*s)
			}
		}}, []string{"write degraded 10.1..50.0 t0-0,t0-1"}},
		"failing every other send is not down": {load{fate: func(m *message) {
			if m.dueIn(10*s, 30*s) && m.due%(20*ms) == 0 {
				m.fail()
			}
		}}, []string{"write degraded 10.0..30.0 t0-0"}},
		"a slow consumer lags": {load{process: 20 * ms, fate: func(m *message) {
			m.read = []sim.Time{2*m.due + 20*ms}
		}}, []string{"read lagging 1.0..120.0 t0-0"}},
		"a partition that waits for a busy consumer lags": {load{partitions: 2, process: 20 * ms, fate: func(m *message) {
			m.read = []sim.Time{m.due + 20*ms + sim.Time(m.partition)*60*s}
		}}, []string{"read lagging 0.0..120.0 t0-1"}},
		"a long catch-up is lag after the downtime": {load{fate: func(m *message) {
			if m.dueIn(10*s, 50*s) {
				m.read = []sim.Time{20*s + (m.due-10*s)/4*3}
			}
		}}, []string{"read down 10.0..20.0 t0-0", "read lagging 20.0..47.0 t0-0"}},
		"a backlog does not hide a dead consumer": {load{process: 20 * ms, fate: func(m *message) {
			m.read = []sim.Time{2*m.due + 20*ms}
			if m.read[0] > 40*s {
				m.read[0] += 5 * s
			}
		}}, []string{"read lagging 1.0..40.0 t0-0", "read down 40.0..45.0 t0-0", "read lagging 45.0..125.0 t0-0"}},
		"lag ends when the subscriber has caught up": {load{fate: lagTwice}, []string{ // each begins with 2 s of silence, the first in the warm-up
			"read lagging 0.0..22.0 t0-0", "read down 26.0..28.0 t0-0", "read lagging 28.0..50.0 t0-0",
		}},
		"an outage can be open": {load{fate: func(m *message) {
			if m.due >= 55*s {
				m.fail()
			}
		}}, []string{"write down 55.0..60.0 t0-0 open"}},
		"a backlog that is never read is an open outage": {load{fate: func(m *message) { m.unread = m.due >= 50*s }},
			[]string{"read down 50.0..200.0 t0-0 open"}},
		"sends that never began count": {load{fate: func(m *message) { m.unsent = m.dueIn(10*s, 20*s) }},
			[]string{"write down 10.0..20.0 t0-0"}},
		"a send without a partition belongs to its topic": {load{partitions: 4, every: 500 * ms, fate: func(m *message) {
			if m.dueIn(10*s, 30*s) {
				m.fail()
			}
		}}, []string{"write down 10.0..30.0 t0-0,t0-1,t0-2,t0-3"}},
		"a few failed sends in a row are downtime, however many partitions share them": {load{partitions: 3, every: 2 * s, fate: func(m *message) {
			if m.dueIn(10*s, 15*s) {
				m.fail()
			}
		}}, []string{"write down 10.0..14.0 t0-0,t0-1,t0-2"}},
		"an overloaded producer does not bring down a partition that it is not using": {load{partitions: 2, every: 100 * ms, fate: func(m *message) {
			m.answer.Partition, m.unsent = 0, m.dueIn(10*s, 30*s) && m.due%(300*ms) != 0
		}}, []string{"write degraded 10.0..29.9 t0-0"}},
		"a failed send belongs to the partition that was tried": {load{partitions: 2, fate: func(m *message) {
			if m.partition == 0 && m.dueIn(10*s, 30*s) {
				m.fail()
				m.answer.FirstTry = 1
			}
		}}, []string{"write down 10.0..30.0 t0-0"}},
		"a lost message is not a read outage": {load{fate: func(m *message) {
			m.unread, m.gone = m.dueIn(10*s, 30*s), true
		}}, nil},
		"one failed send is no incident": {load{fate: func(m *message) {
			if m.due == 10*s {
				m.fail()
				m.done = 40 * s
			}
		}}, nil},
		"the warm-up does not count": {load{fate: func(m *message) { stall(m, 0, 1800*ms) }}, nil},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, c.want, show(c.incidents())) })
	}
}

func TestEveryMessageHasOneOutcome(t *testing.T) {
	expired := Finding{Kind: result.HarmLost, ID: sim.NewMsgID(0, 7), Delivery: -1, Label: Label{Cause: "retention"}}
	l := load{every: s, fate: func(m *message) {
		switch m.due / s {
		case 1:
			m.done += 2 * s
		case 2:
			m.answer.Status = 2
		case 3:
			m.fail()
		case 4:
			m.answer.Outcome = models.Unknown
		case 5:
			m.read = []sim.Time{9 * s}
		case 6:
			m.read = []sim.Time{m.done, 20 * s}
		case 7, 8:
			m.unread, m.gone = true, true
		case 9, 10, 59:
			m.unread = true
		case 30:
			m.unsent = true
		}
	}}.ledger(expired)
	require.Equal(t, result.WriteOutcomes{Due: 60, InTime: 55, Late: 1, Weak: 1, Failed: 2, Unknown: 1, Unsent: 1},
		l.Outcomes().Writes)
	require.Equal(t, []result.ReadOutcomes{{Subscriber: "g", Owed: 57, InTime: 50, Late: 1, Duplicated: 1, Lost: 1,
		Skipped: 2, Waiting: 1, Released: map[string]int64{"retention": 1}}}, l.Outcomes().Reads)
	var harms []string
	for _, h := range l.Harms() {
		harms = append(harms, fmt.Sprintf("%s %d %s..%s %s", h.Kind, h.Count, h.First.Fixed(0), h.Last.Fixed(0),
			h.Status+h.Cause+h.Subscriber))
	}
	require.Equal(t, []string{"lost 1 7..7 retention", "skipped 2 9..10 g", "failed 1 3..3 no route",
		"failed 1 30..30 unsent", "unknown 1 4..4 unanswered", "weak 1 2..2 FLUSH_SLAVE_TIMEOUT", "waiting 1 59..59 g"}, harms)
}
