package serve

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

func TestAGroupThatRestartsAtTheEnd(t *testing.T) {
	for name, c := range map[string]struct {
		fault           string
		commits, missed bool
	}{
		"without an offset":       {fault: "reset worker", missed: true},
		"by a deliberate seek":    {fault: "reset worker", commits: true},
		"after a fault elsewhere": {fault: "pause controller-1 duration=50ms"},
	} {
		t.Run(name, func(t *testing.T) {
			r := kafkaSession(t, func(k *kafkaShop) {
				k.worker.ask(&kmsg.FindCoordinatorRequest{Version: 3, CoordinatorKey: "billing"})
				if c.commits {
					k.commit(5)
				}
				k.inject(c.fault)
				k.connect("worker").leave()
				k.shop.write(6)
				next := k.connect("worker-2")
				next.askOffset()
				next.ask(fetch("orders", 11))
				if !c.commits {
					next.leave()
				}
			})
			require.Empty(t, Missing(r))
			require.Empty(t, r.Harms)
			if !c.missed {
				require.Empty(t, impact.Objections(r))
				require.Empty(t, r.Incidents)
				return
			}
			require.Len(t, impact.Objections(r), 1)
			require.Regexp(t, `^the consumer group billing .* missed 6 acknowledged messages.*auto.offset.reset`, impact.Objections(r)[0].Text.En)
		})
	}
}

func TestDeliberateAbortsAreNoStop(t *testing.T) {
	r := virtual(t, Options{}, func(_ *Server, connect func() *client) {
		c := connect()
		c.readFor("billing")
		for _, commit := range []bool{true, false, false, true} {
			var id *kmsg.InitProducerIDResponse
			for ; id == nil || id.ErrorCode != 0; time.Sleep(100 * time.Millisecond) {
				c.ask(&kmsg.FindCoordinatorRequest{Version: 3, CoordinatorKey: "x", CoordinatorType: 1})
				id = c.ask(&kmsg.InitProducerIDRequest{Version: 2, TransactionalID: new("x"), TransactionTimeoutMillis: 60000}).(*kmsg.InitProducerIDResponse)
			}
			c.ask(&kmsg.AddPartitionsToTxnRequest{Version: 3, TransactionalID: "x", ProducerID: id.ProducerID, ProducerEpoch: id.ProducerEpoch,
				Topics: []kmsg.AddPartitionsToTxnRequestTopic{{Topic: "orders", Partitions: []int32{0}}}})
			q := produce("orders", keyed(time.Now(), id.ProducerID, id.ProducerEpoch, "a"))
			q.TransactionID = new("x")
			c.ask(q)
			c.ask(&kmsg.EndTxnRequest{Version: 3, TransactionalID: "x", ProducerID: id.ProducerID, ProducerEpoch: id.ProducerEpoch, Commit: commit})
			time.Sleep(4 * time.Second)
		}
	})
	require.Equal(t, map[string]int64{"aborted": 2}, r.Ledger.Released)
	require.Zero(t, r.Metrics["writes_stopped"])
	require.Zero(t, r.Metrics["reads_stopped"])
	require.Empty(t, r.Caveats)
}

func TestAProducerThatFinishesAtTheFaultIsNotDown(t *testing.T) {
	r := virtual(t, Options{}, func(s *Server, _ func() *client) {
		k := &kafkaShop{t: t, s: s}
		k.connect("shop").write(6)
		k.inject("reset shop")
		time.Sleep(3 * time.Second)
		k.connect("worker").readFor("billing")
	})
	requireNoHarm(t, r)
	require.Empty(t, impact.Objections(r))
}

func TestAProducerHasFinishedIfItClosesAfterTheRecovery(t *testing.T) {
	for closesAfter, absent := range map[time.Duration]int{3 * time.Second: 1, 15 * time.Second: 0} {
		r := virtual(t, Options{Brokers: 3}, func(s *Server, connect func() *client) {
			conn, err := s.DialContext(t.Context(), "tcp", s.Addresses()[1])
			require.NoError(t, err)
			require.Zero(t, leader(&client{t: t, c: conn}, "orders"))
			connect().write(6)
			order(t, s, "kill broker-1")
			time.Sleep(closesAfter)
			require.NoError(t, conn.Close())
			time.Sleep(time.Second)
		})
		require.Len(t, r.NeverReturned, absent)
		for _, a := range r.NeverReturned {
			require.Contains(t, a.Text.En, "cannot tell whether it had finished")
		}
	}
}

func requireAvailable(t *testing.T, r *result.Result) {
	t.Helper()
	require.Empty(t, r.Outages)
	for _, side := range []string{"write", "read"} {
		require.Zero(t, r.Metrics[side+"_downtime"])
		require.Equal(t, result.Int(100), r.Metrics[side+"_availability"])
	}
}

func TestAProducerWithNothingMoreToSendIsNotDown(t *testing.T) {
	for name, idle := range map[string]time.Duration{"the fault comes at once": 0, "it comes later": 5 * time.Second} {
		t.Run(name, func(t *testing.T) {
			r := kafkaSession(t, func(k *kafkaShop) {
				for offset := range int64(6) {
					k.shop.write(1)
					k.worker.ask(fetch("orders", 5+offset))
				}
				time.Sleep(idle)
				k.inject("reset shop")
				time.Sleep(30 * time.Second)
			})

			requireAvailable(t, r)
			require.Subset(t, r.LowerBounds, []string{"write_downtime", "read_downtime"}, "it may have tried in vain")
		})
	}
}

// The application sends the message again as a new one, which goes to another partition.
func TestAnUnansweredSendIsNotAwaitedOnceItsProducerIsIdle(t *testing.T) {
	r := virtual(t, Options{}, func(s *Server, _ func() *client) {
		k := &kafkaShop{t: t, s: s}
		c := k.connect("shop")
		c.ask(&kmsg.CreateTopicsRequest{Version: 7, TimeoutMillis: 5000,
			Topics: []kmsg.CreateTopicsRequestTopic{{Topic: "two", NumPartitions: 2, ReplicationFactor: -1}}})
		k.inject("lose-ack")
		_, err := c.try(produce("two", records(-1, 0, "x")), 200*time.Millisecond)
		require.Error(t, err)

		q := produce("two", records(-1, 0, "x"))
		q.Topics[0].Partitions[0].Partition = 1
		k.connect("shop").ask(q)
		time.Sleep(30 * time.Second)
	})

	require.Equal(t, result.Int(1), r.Metrics["unknown"])
	require.Empty(t, r.Outages)
}

// Two messages a second: ten are acknowledged, and the ten of the five seconds between them never reach a server.
func TestAStalledProducerCostsWritesAndReadsAlike(t *testing.T) {
	r := kafkaSession(t, func(k *kafkaShop) {
		k.inject("reset shop")
		time.Sleep(4900 * time.Millisecond)
		k.shop = k.connect("shop")
		for offset := range int64(5) {
			require.Zero(t, k.shop.store(records(-1, 0, "x")))
			k.worker.ask(fetch("orders", 5+offset))
			time.Sleep(500 * time.Millisecond)
		}
	})

	for side, available := range map[string]string{"write": "50", "read": "33"} { // the first five were the worker's backlog
		require.Equal(t, "5", r.Metrics[side+"_downtime"].Fixed(0), side)
		require.Equal(t, available, r.Metrics[side+"_availability"].Fixed(0), side)
	}
}

// The producer was idle at the fault, so only the timestamp shows how long its library has held the record.
func TestARecordWaitsFromItsTimestamp(t *testing.T) {
	r := kafkaSession(t, func(k *kafkaShop) {
		k.worker.leave()
		time.Sleep(5 * time.Second)
		k.inject("reset shop")
		batch := keyed(time.Now(), -1, -1, "k")
		time.Sleep(4 * time.Second)
		require.Zero(t, k.connect("shop").store(batch))
	})
	require.Equal(t, "4.0", r.Metrics["write_downtime"].Fixed(1))
}

func TestAPartitionIsDownUnlessItsMessagesGoElsewhere(t *testing.T) {
	for diverts, want := range map[bool]string{false: "6", true: "0"} {
		r := virtual(t, Options{}, func(s *Server, _ func() *client) {
			k := &kafkaShop{t: t, s: s}
			c := k.connect("shop")
			c.ask(&kmsg.CreateTopicsRequest{Version: 7, TimeoutMillis: 5000,
				Topics: []kmsg.CreateTopicsRequestTopic{{Topic: "two", NumPartitions: 2, ReplicationFactor: -1}}})
			for i := range int32(120) {
				if i == 30 {
					k.inject("reset shop")
					c = k.connect("shop")
				}
				q, avoids := produce("two", records(-1, 0, "x")), i >= 30 && i < 86 && i%2 == 1
				if !avoids {
					q.Topics[0].Partitions[0].Partition = i % 2
				}
				if !avoids || diverts {
					c.ask(q)
				}
				time.Sleep(100 * time.Millisecond)
			}
		})
		require.Zero(t, r.Metrics["writes_stopped"])
		require.Equal(t, want, r.Metrics["write_downtime"].Fixed(0))
		for _, in := range r.Incidents {
			require.Equal(t, result.Down, in.Kind)
			require.Equal(t, []string{"two-1"}, in.Partitions)
		}
	}
}

// No connection breaks and no request fails: the application replaces its consumer once the fault is over.
func TestAConsumerThatAFaultOnlyHoldsUpIsInterrupted(t *testing.T) {
	for name, c := range map[string]struct {
		fault                  string
		leavesFirst, joinsLate bool
		missed                 bool
	}{
		"it is cut off":              {fault: "cut worker", missed: true},
		"together with another host": {fault: "cut worker controller-1", missed: true},
		"before it joins":            {fault: "cut worker", leavesFirst: true, joinsLate: true, missed: true},
		"it is paused":               {fault: "pause worker", missed: true},
		"its link is slow":           {fault: "delay worker latency=2s", missed: true},
		"its broker is cut off":      {fault: "cut broker-1", missed: true},
		"it has left":                {fault: "cut worker", leavesFirst: true},
		"the producer is cut off":    {fault: "cut shop"},
		"a controller is cut off":    {fault: "cut controller-1"},
	} {
		t.Run(name, func(t *testing.T) {
			r := kafkaSession(t, func(k *kafkaShop) {
				if c.leavesFirst {
					k.worker.leave()
				}
				k.inject(c.fault + " duration=2s")
				if c.joinsLate {
					k.worker.ask(joinRequests["classic"]("orders"))
					k.worker.ask(fetch("orders", 5))
				}
				time.Sleep(5 * time.Second)
				k.shop.write(6)
				k.worker.leave()

				next := k.connect("worker-2")
				next.askOffset()
				next.ask(fetch("orders", 11))
				next.leave()
			})

			require.Empty(t, r.NeverReturned)
			require.Equal(t, !c.missed, impact.AllClear(r))
			if c.missed {
				require.Len(t, r.Missed, 1)
				require.EqualValues(t, 6, r.Missed[0].Count)
			}
		})
	}
}

func TestAConsumerThatReadsOnAfterACutMissesNothing(t *testing.T) {
	r := kafkaSession(t, func(k *kafkaShop) {
		k.inject("cut worker duration=2s")
		k.shop.write(6)
		time.Sleep(3 * time.Second)
		k.worker.ask(fetch("orders", 5))
	})

	require.True(t, impact.AllClear(r))
}

func TestAnInterruptionThatIsOverExplainsNoLaterRestart(t *testing.T) {
	r := kafkaSession(t, func(k *kafkaShop) {
		k.inject("delay worker latency=1ms duration=1s")
		k.worker.ask(fetch("orders", 5))
		time.Sleep(5 * time.Second)
		k.shop.write(2)
		k.worker.ask(fetch("orders", 5))
		k.worker.ask(fetch("orders", 7))
		k.worker.leave()

		k.shop.write(4)
		next := k.connect("worker-2")
		next.askOffset()
		next.ask(fetch("orders", 11))
		next.leave()
	})

	require.Empty(t, r.Missed)
}
