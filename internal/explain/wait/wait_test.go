package wait

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/criticalpath"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const s = sim.Second

func cause(name string, kind blocker.Kind, host, setting string) blocker.Cause {
	c := (&blocker.Rule{Kind: kind, Msg: "%s"}).On(host, name)
	c.Setting = setting
	return c
}

var (
	session  = cause("session", blocker.Undetected, "b1", "session")
	request  = cause("request", blocker.DeadConnection, "p0", "request")
	poll     = cause("poll", blocker.StaleRoute, "p0", "poll")
	election = cause("election", blocker.Election, "", "")
	disk     = cause("disk", blocker.DiskSlow, "b2", "")
	busy     = cause("busy", blocker.SlowConsumer, "c0", "")
	none     blocker.Cause
)

func during(c blocker.Cause, from, to sim.Time) span {
	return span{Cause: c, From: from * s, To: to * s}
}

func show(spans ...span) string {
	var list []string
	for _, x := range spans {
		list = append(list, fmt.Sprintf("%d-%d %s", x.From/s, x.To/s, x.Reason().Text.En))
	}
	return strings.Join(list, ", ")
}

func TestDecide(t *testing.T) {
	path := func(end criticalpath.End, host, timer string, to sim.Time) []Stretch {
		return []Stretch{{
			To: to * s, End: end, Host: host, Client: host == "p0", Subjects: []string{"b1"}, Timer: timer, Setting: timer,
			Text: i18n.Raw("until X"), Worded: true,
		}}
	}
	ten := func(c blocker.Cause) []span { return []span{during(c, 0, 10)} }
	heartbeat := path(criticalpath.Interval, "p0", "heartbeat", 10)
	for name, c := range map[string]struct {
		Case
		want  string
		role  Role
		until bool
	}{
		"the timer is on the path":  {Case{Spans: ten(session), Path: path(criticalpath.Deadline, "b2", "session", 10)}, "0-10 session", Decisive, false},
		"another timer is":          {Case{Spans: ten(session), Path: path(criticalpath.Deadline, "b2", "lag", 10)}, "0-10 session", Incidental, true},
		"the fault ends first":      {Case{Spans: ten(session), Path: path(criticalpath.Recovery, "", "", 10)}, "0-10 session", Unexpired, true},
		"the timer never expired":   {Case{Spans: ten(session)}, "0-10 session", Incidental, false},
		"the run ends first":        {Case{Spans: ten(session), Open: true}, "0-10 session", Decisive, false},
		"a client ends no election": {Case{Spans: ten(election), Path: heartbeat}, "0-10 election", Decisive, false},
		"a request outlasts the failover": {
			Case{Spans: append(ten(session), during(request, 10, 30)), Path: path(criticalpath.Deadline, "p0", "request", 30)}, "0-10 session", Outlasted, false,
		},
		"a restart is quicker than the election": {
			Case{Spans: ten(election), Path: path(criticalpath.Start, "b1", "", 10)}, "0-10 the messages had to wait until X", Decisive, false,
		},
		"a forecast is refuted": {Case{Spans: ten(poll), Path: heartbeat}, "0-10 the messages had to wait until X", Decisive, false},
		"a forecast comes true": {Case{Spans: ten(poll), Path: heartbeat, Expired: path(criticalpath.Interval, "p0", "poll", 10)}, "0-10 poll", Decisive, false},
		"only the path knows":   {Case{Spans: ten(none), Path: heartbeat}, "0-10 the messages had to wait until X", Decisive, false},
		"it covers too little":  {Case{Spans: ten(none), Path: path(criticalpath.Deadline, "b2", "lag", 3)}, "0-10 mqsim cannot tell", Decisive, false},
		"a detour":              {Case{Spans: ten(none), Detour: during(cause("retry", blocker.Redelivery, "", ""), 0, 10)}, "0-10 retry", Decisive, false},
	} {
		t.Run(name, func(t *testing.T) {
			c.Down, c.Seen, c.Timers = true, during(none, 0, 60), map[blocker.Cause]Timer{}
			for _, timed := range []blocker.Cause{session, request, poll} {
				c.Timers[timed] = Timer{Name: timed.Setting, Length: 30 * s, Reported: true}
			}
			first := Decide(c.Case)[0]
			require.Equal(t, c.want, show(first.Span))
			require.Equal(t, c.role, first.Role)
			require.Equal(t, c.until, first.Until != nil)
		})
	}
}

// evidence returns that of one producer, with the spans of each of its partitions.
func evidence(partitions ...[]span) *sample.Evidence {
	ev := &sample.Evidence{SLO: s, End: 60 * s, Log: sample.Log{}, Producers: make([]sample.Producer, 1)}
	var stream workload.StreamInfo
	for i, spans := range partitions {
		stream.Partitions = append(stream.Partitions, fmt.Sprint("t-", i))
		ev.Log[lane{Part: uint32(i)}], ev.Producers[0].Parts = spans, append(ev.Producers[0].Parts, uint32(i))
	}
	ev.History = workload.NewHistory([]workload.StreamInfo{stream}, []workload.ProducerInfo{{Name: "p0"}, {Name: "p1"}}, nil, nil, []string{""})
	return ev
}

func TestPropose(t *testing.T) {
	loss := &blocker.Rule{Kind: blocker.SlowNetwork, Traits: blocker.Lossy, Msg: "loss at %s"}
	stuck := &blocker.Rule{Kind: blocker.Reconnecting, Msg: "%s is stuck"}
	all := func(c blocker.Cause) []span { return []span{during(c, 0, 10)} }
	link := func(a, b string) []span { return all(loss.On(b, blocker.Named(a, b))) }
	for want, partitions := range map[string][][]span{
		"2: 0-10 session":                {all(none), all(session)},
		"2: 0-10 disk | 1: 0-10 session": {all(session), all(disk), all(disk)},
		"1: 0-10 mqsim cannot tell":      {all(none)},
		"1: 0-10 disk":                   {{during(disk, 0, 5), {Cause: poll, From: 5 * s, To: 5*s + 1}, {Cause: disk, From: 5*s + 1, To: 10 * s}}},
		"2: 0-10 loss at p0 and b3":      {link("p0", "b3"), link("p0", "b3")},

		"2: 0-10 packet loss on the connections of b3 forces TCP retransmissions": {link("p0", "b3"), link("b3", "b1")},

		"2: 0-10 p0 is stuck; likewise for p1": {all(stuck.On("p1", blocker.Named("p1"))), all(stuck.On("p0", blocker.Named("p0")))},
	} {
		var got []string
		for _, p := range Propose(evidence(partitions...), &result.Incident{Side: result.WriteSide, Kind: result.Down, To: result.Int(10)}) {
			got = append(got, fmt.Sprintf("%d: %s", len(p.Lanes), show(p.Spans...)))
		}
		require.Equal(t, want, strings.Join(got, " | "))
	}
}

func TestFollow(t *testing.T) {
	for want, prepare := range map[string]func(ev *sample.Evidence, busy sample.Log){
		"0-4 poll, 4-10 session":           func(*sample.Evidence, sample.Log) {},
		"0-4 session, 4-10 session":        func(ev *sample.Evidence, _ sample.Log) { ev.Concurrent = sample.Log{{}: {during(session, 0, 4)}} },
		"0-2 busy, 2-4 poll, 4-10 session": func(_ *sample.Evidence, log sample.Log) { log[lane{}] = []span{during(busy, 0, 2)} },
		"0-6 disk, 6-10 session": func(ev *sample.Evidence, _ sample.Log) { // a synchronous send to the other partition
			h, id := ev.History, ev.History.NextID(0)
			h.Producers[0].Serial = true
			h.BeginSend(id, 0, 0, 0, 1, false)
			h.EndSend(id, 6*s, models.Answer{Outcome: models.Acked, Partition: 1})
		},
	} {
		ev, log := evidence([]span{during(poll, 0, 4), during(session, 4, 10)}, []span{during(disk, 0, 10)}), sample.Log{}
		prepare(ev, log)
		require.Equal(t, want, show(Follow(ev, log).Log[lane{}]...))
		require.Equal(t, "0-4 poll, 4-10 session", show(ev.Log[lane{}]...), "the ledger needs the samples as they were")
	}
}

func TestCausesThatTakeTurnsDoNotProlongTheOneBefore(t *testing.T) {
	after := func(turns ...blocker.Cause) []span {
		spans := []span{during(election, 0, 1)}
		for _, c := range turns {
			from := spans[len(spans)-1].To
			spans = sample.Extend(spans, span{Cause: c, From: from, To: from + sample.Interval})
		}
		return smooth(spans)
	}
	require.Equal(t, []span{{Cause: election, To: s + 2*sample.Interval}}, after(disk, request))
	require.Equal(t, []span{during(election, 0, 1), during(disk, 1, 2)}, after(request, disk, disk, none, disk, disk, poll, disk, disk, request))
}
