package broker

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow TransactionalMessageServiceImpl, EndTransactionProcessor and HookUtils.handleScheduleMessage of RocketMQ 5.3.

// half sends the half message of a transaction to queue 0 of t0.
func (k *cluster) half(host, body string) *wire.SendMessageResponse {
	k.t.Helper()
	m := k.pool.Send.Get()
	m.Group, m.Topic, m.DefaultTopicNums, m.MaxReconsumeTimes, m.WaitStore = "pg", "t0", 4, -1, true
	m.SysFlag, m.BornTimestamp = store.SysPrepared, 1_700_000_000_000+int64(k.w.Now()/sim.Millisecond)
	for _, p := range [][2]string{{store.PropUniqKey, "0A000001" + body}, {propPrepared, "true"}, {propGroup, "pg"}} {
		m.Properties = store.AppendProperty(m.Properties, p[0], p[1])
	}
	m.Body = k.w.Arena.Put([]byte(body))
	r, ok := k.ask(k.hosts[host], wire.ClientPort, m, 10*sim.Second).(*wire.SendMessageResponse)
	require.True(k.t, ok)
	require.Equal(k.t, wire.Success, r.Code)
	answer := *r
	return &answer
}

// end tells the broker what became of a transaction.
func (k *cluster) end(host string, state int32, queueOffset, logOffset int64) {
	m := &wire.EndTransactionRequest{Header: wire.Header{Oneway: true}, Group: "pg", QueueOffset: queueOffset, LogOffset: logOffset, State: state}
	k.client.conns[host].Send(m, m.Size())
	k.run(10 * sim.Millisecond)
}

func (k *cluster) greet(host string) {
	k.t.Helper()
	m := &wire.HeartbeatRequest{ClientID: "client-1@1", Producers: []string{"pg"}}
	require.NotNil(k.t, k.ask(k.hosts[host], wire.ClientPort, m, sim.Second))
}

// wantQueue compares what queue 0 of a topic holds, also of those that no client reads.
func (k *cluster) wantQueue(host, topic string, want ...string) {
	k.t.Helper()
	var got []string
	messages := k.broker(host).Messages()
	for q, at := messages.Queue(topic, 0), int64(0); q != nil && at < q.Max(); at++ {
		var cur store.Cursor
		e, _ := q.Entry(at)
		require.True(k.t, messages.Record(e.Offset, &cur))
		got = append(got, string(k.w.Arena.Bytes(cur.BodyRef())))
	}
	require.Equal(k.t, want, got, topic)
}

func newTransactions(t *testing.T, opBatch sim.Time) *cluster {
	k := newCluster(t, options{slaves: 1})
	k.cfgs["broker-a-0"].Transactions.OpBatch, k.cfgs["broker-a-0"].Transactions.OpSize = opBatch, 4096
	k.settled()
	k.create("broker-a-0", "t0", 1)
	k.greet("broker-a-0")
	k.run(15 * sim.Second)
	return k
}

func TestHalfMessageIsNotDelayedByTimerProperties(t *testing.T) {
	k := withTopic(t, options{}, withTimer)
	m := k.timed("60")
	m.SysFlag = store.SysPrepared
	require.Equal(t, wire.Success, k.result(theMaster, m))
	k.run(100 * sim.Millisecond)
	k.wantQueue(theMaster, halfTopic, "timed")
	k.wantQueue(theMaster, timerTopic)
}

// A half message is seen when it is committed, and never when it is rolled back; neither is asked for.
func TestTransactionEnds(t *testing.T) {
	for _, opBatch := range []sim.Time{0, 3 * sim.Second} {
		t.Run(opBatch.String(), func(t *testing.T) {
			k := newTransactions(t, opBatch)
			yes, no := k.half("broker-a-0", "yes"), k.half("broker-a-0", "no")
			k.run(100 * sim.Millisecond)
			k.wantQueue("broker-a-0", "t0")
			k.wantQueue("broker-a-0", halfTopic, "yes", "no")
			k.end("broker-a-0", store.SysRollback, no.QueueOffset, no.LogOffset)
			k.end("broker-a-0", store.SysCommit, yes.QueueOffset, yes.LogOffset)
			k.wantQueue("broker-a-0", "t0", "yes")
			k.run(5 * sim.Second)
			if opBatch == 0 {
				k.wantQueue("broker-a-0", opTopic, "1", "0")
			} else {
				k.wantQueue("broker-a-0", opTopic, "1,0,")
			}
			k.run(5 * sim.Minute)
			require.Empty(t, k.client.checks)
			k.wantQueue("broker-a-1", "t0", "yes")
			k.check()
		})
	}
}

// Whoever forgot to end a transaction is asked once an interval, with a new copy of the half message each time, until
// the broker gives the message up.
func TestTransactionChecked(t *testing.T) {
	k := newTransactions(t, 0)
	k.cfgs["broker-a-0"].Transactions.CheckMax = 3
	k.half("broker-a-0", "first")
	k.half("broker-a-0", "second")
	for round := range 2 {
		k.until(61*sim.Second, fmt.Sprintf("question %d", round+1), func() bool { return len(k.client.checks) == 2*(round+1) })
		k.greet("broker-a-0")
	}
	last := k.client.checks[2]
	require.Equal(t, "0A000001first", string(last.Key))
	require.Equal(t, "first", string(k.w.Arena.Bytes(last.Body)))
	k.end("broker-a-0", store.SysCommit, last.QueueOffset, last.LogOffset)
	k.wantQueue("broker-a-0", "t0", "first")
	for range 4 {
		k.run(sim.Minute)
		k.greet("broker-a-0")
	}
	require.Len(t, k.client.checks, 5, "the third question for the second message is the last")
	k.wantQueue("broker-a-0", "t0", "first")
	k.wantQueue("broker-a-0", discardTopic, "second")
	k.check()
}

// Nobody is asked while no producer of the group is there, and each look counts all the same.
func TestTransactionWithoutProducer(t *testing.T) {
	k := newTransactions(t, 0)
	k.half("broker-a-0", "m")
	k.client.conns["broker-a-0"].Close()
	delete(k.client.conns, "broker-a-0")
	k.run(2 * sim.Minute)
	require.Empty(t, k.client.checks)
	k.greet("broker-a-0")
	k.until(61*sim.Second, "a question", func() bool { return len(k.client.checks) == 1 })
	k.check()
}

// What is over is in memory for a while from 5.1 on: after a crash the broker asks again, and the answer stores the
// message a second time.
func TestTransactionForgotten(t *testing.T) {
	for name, c := range map[string]struct {
		opBatch sim.Time
		end     func(*sim.Service)
		asks    int
	}{
		"written at once": {0, (*sim.Service).Kill, 0},
		"killed":          {3 * sim.Second, (*sim.Service).Kill, 1},
		"stopped":         {3 * sim.Second, (*sim.Service).Stop, 0},
	} {
		t.Run(name, func(t *testing.T) {
			k := newTransactions(t, c.opBatch)
			m := k.half("broker-a-0", "m")
			k.end("broker-a-0", store.SysCommit, m.QueueOffset, m.LogOffset)
			svc := k.hosts["broker-a-0"].Service(server)
			c.end(svc)
			k.until(30*sim.Second, "the end of the broker", func() bool { return !svc.Running() })
			svc.Start()
			k.settled()
			k.greet("broker-a-0")
			k.run(100 * sim.Second)
			require.Len(t, k.client.checks, c.asks)
			for _, q := range k.client.checks {
				k.end("broker-a-0", store.SysCommit, q.QueueOffset, q.LogOffset)
			}
			want := []string{"m", "m"}[:1+c.asks]
			k.wantQueue("broker-a-0", "t0", want...)
			k.check()
		})
	}
}
