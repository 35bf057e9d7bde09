package serve

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim"
	_ "github.com/mqsim/mqsim/internal/testutil/testflag" // it makes the garbage collector run less often
	"github.com/mqsim/mqsim/result"
)

// kafkaShop has a producer, shop, and a consumer of the group billing, worker, which has read five records.
type kafkaShop struct {
	t            *testing.T
	s            *Server
	shop, worker *client
}

func (k *kafkaShop) connect(name string) *client {
	c, err := k.s.DialAs(k.t.Context(), name, "tcp", k.s.Addresses()[0])
	require.NoError(k.t, err)
	return &client{t: k.t, c: c}
}

func (k *kafkaShop) inject(fault string) {
	c, err := ParseCommand(fault)
	require.NoError(k.t, err)
	require.NoError(k.t, k.s.Order(c))
	time.Sleep(100 * time.Millisecond)
}

func (c *client) leave() { c.ask(&kmsg.LeaveGroupRequest{Version: 1, Group: "billing", MemberID: "m"}) }

// kafkaSession returns the report of a session, after checking that its recording replays to the same one.
func kafkaSession(t *testing.T, rest func(*kafkaShop)) *result.Result {
	record, err := os.Create(filepath.Join(t.TempDir(), "session"))
	require.NoError(t, err)
	r := virtual(t, Options{Record: record}, func(s *Server, _ func() *client) {
		k := &kafkaShop{t: t, s: s}
		k.shop, k.worker = k.connect("shop"), k.connect("worker")
		k.shop.write(5)
		k.worker.readFor("billing")
		rest(k)
	})
	require.NoError(t, record.Close())
	replay, err := Play(record.Name(), nil, nil, mqsim.Engine(), func(string) {})
	require.NoError(t, err)
	require.Equal(t, r, replay.Report.Results[0])
	return r
}

func TestAKafkaWorkerThatExitsAtItsFirstErrorIsDown(t *testing.T) {
	for name, fail := range map[string]func(*kafkaShop){
		"its connection breaks": func(k *kafkaShop) { k.inject("reset worker") },
		"it leaves its group on the way out": func(k *kafkaShop) {
			k.inject("reset worker")
			k.connect("worker").leave()
		},
		"it times out": func(k *kafkaShop) {
			k.inject("cut worker duration=3s")
			_, err := k.worker.try(fetch("orders", 5), 2*time.Second)
			require.Error(k.t, err)
			require.NoError(k.t, k.worker.c.Close())
		},
		"its heartbeat is refused": func(k *kafkaShop) {
			k.inject("pause broker-1 duration=50ms")
			require.NotZero(k.t, k.worker.ask(&kmsg.HeartbeatRequest{Group: "billing", MemberID: "m"}).(*kmsg.HeartbeatResponse).ErrorCode)
			k.worker.leave()
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := kafkaSession(t, func(k *kafkaShop) {
				fail(k)
				k.shop.write(10)
			})
			require.Len(t, r.NeverReturned, 1)
			a := r.NeverReturned[0]
			require.Equal(t, "billing", a.Name)
			require.EqualValues(t, 10, a.Unread)
			require.Equal(t, result.Int(10), r.Metrics["waiting"])
			// The first unread message may be due before the server learns of the interruption.
			require.InDelta(t, (r.Ended - a.Interrupted).Nanoseconds(), r.Metrics["read_downtime"].Nanoseconds(), float64(time.Millisecond))
			require.Equal(t, result.Pass, r.Verdict)
			require.Empty(t, Missing(r))
		})
	}
}

// commit commits an offset on a connection of its own, as clients keep one to their coordinator.
func (k *kafkaShop) commit(offset int64) {
	q := &kmsg.OffsetCommitRequest{Version: 5, Group: "billing", Generation: -1, Topics: []kmsg.OffsetCommitRequestTopic{
		{Topic: "orders", Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Offset: offset}}}}}
	for c := k.connect("committer"); c.ask(q).(*kmsg.OffsetCommitResponse).Topics[0].Partitions[0].ErrorCode != 0; time.Sleep(100 * time.Millisecond) {
		c.ask(&kmsg.FindCoordinatorRequest{Version: 3, CoordinatorKey: "billing"})
	}
}

func TestALastCommitIsNoReturn(t *testing.T) {
	for _, readsOn := range []bool{false, true} {
		r := kafkaSession(t, func(k *kafkaShop) {
			k.commit(5)
			k.inject("reset committer")
			k.commit(5)
			if readsOn {
				k.worker.ask(&kmsg.FetchRequest{Version: 4, ReplicaID: -1}) // as in a fetch session, it names no partition
			}
			k.worker.leave()
			k.shop.write(10)
		})
		require.Equal(t, readsOn, len(r.NeverReturned) == 0)
	}
}

func TestAKafkaProducerThatExitsAtItsFirstErrorIsDown(t *testing.T) {
	r := kafkaSession(t, func(k *kafkaShop) {
		k.worker.leave()
		k.inject("lose-ack")
		_, err := k.shop.try(produce("orders", records(-1, 0, "x")), time.Second)
		require.Error(t, err)
		time.Sleep(10 * time.Second)
	})
	require.Len(t, r.NeverReturned, 1)
	require.Equal(t, "shop", r.NeverReturned[0].Name)
	require.Greater(t, r.Metrics["write_downtime"], result.Int(9))
}

func TestKafkaClientsThatReturnOrAreDoneRaiseNoAlarm(t *testing.T) {
	for name, rest := range map[string]func(*kafkaShop){
		"another member resumes, and leaves": func(k *kafkaShop) {
			k.inject("reset worker")
			next := k.connect("worker-2")
			next.readFor("billing")
			next.leave()
			k.shop.write(10)
		},
		"it returns as another group": func(k *kafkaShop) {
			k.inject("reset worker")
			k.shop.write(10)
			k.connect("worker-2").readFor("billing-2")
		},
		"it has left before the fault": func(k *kafkaShop) {
			k.worker.leave()
			k.inject("reset worker")
			k.shop.write(10)
		},
		"it closes after a fault elsewhere": func(k *kafkaShop) {
			k.inject("pause broker-1 duration=50ms")
			require.NoError(k.t, k.worker.c.Close())
			k.shop.write(10)
		},
		"it has read everything": func(k *kafkaShop) {
			time.Sleep(2 * time.Second)
			k.inject("kill broker-1")
			time.Sleep(10 * time.Second)
		},
	} {
		t.Run(name, func(t *testing.T) { require.Empty(t, kafkaSession(t, rest).NeverReturned) })
	}
}

func TestAClientThatIsStoppedBeforeItSubscribes(t *testing.T) {
	for name, c := range map[string]struct {
		rest     func(*kafkaShop)
		reported bool
	}{
		"it never returns":        {func(*kafkaShop) {}, true},
		"it returns and reads":    {func(k *kafkaShop) { k.connect("worker").readFor("billing") }, false},
		"another client has come": {func(k *kafkaShop) { k.connect("admin").ask(&kmsg.ApiVersionsRequest{}) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			r := virtual(t, Options{}, func(s *Server, _ func() *client) {
				k := &kafkaShop{t: t, s: s}
				k.shop, k.worker = k.connect("shop"), k.connect("worker")
				k.worker.ask(&kmsg.ApiVersionsRequest{})
				k.shop.write(5)
				k.inject("reset worker")
				c.rest(k)
				time.Sleep(3 * time.Second)
			})
			if !c.reported {
				require.Empty(t, r.NeverReturned)
				return
			}
			require.Len(t, r.NeverReturned, 1)
			require.Regexp(t, `^the client worker was interrupted at .*never returned; 5 messages stayed unread$`, r.NeverReturned[0].Text.En)
		})
	}
}

func TestALibraryThatReconnectsForMetadataIsNoReturn(t *testing.T) {
	for _, sendsAgain := range []bool{false, true} {
		r := kafkaSession(t, func(k *kafkaShop) {
			k.worker.leave()
			for range 10 {
				time.Sleep(200 * time.Millisecond)
				k.shop.write(1)
			}
			k.inject("reset shop")
			k.shop = k.connect("shop")
			k.shop.ask(&kmsg.MetadataRequest{Version: 4})
			if sendsAgain {
				k.shop.write(1)
			}
			time.Sleep(5 * time.Second)
		})
		require.Equal(t, sendsAgain, len(r.NeverReturned) == 0)
		require.Zero(t, r.Metrics["write_downtime"], "every send was acknowledged")
	}
}

// join makes a client a member of the group billing that has asked for its offset.
func (c *client) join() {
	q := &kmsg.ConsumerGroupHeartbeatRequest{Version: 1, Group: "billing", MemberID: "m", RebalanceTimeoutMillis: 60000,
		SubscribedTopicNames: []string{"orders"}, Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}}
	c.ask(q)
	c.askOffset()
}

func (c *client) askOffset() {
	c.ask(&kmsg.OffsetFetchRequest{Version: 5, Group: "billing", Topics: []kmsg.OffsetFetchRequestTopic{{Topic: "orders", Partitions: []int32{0}}}})
}

// afterFailover returns the report of a session in which five records are written, the leader is replaced, and a client
// that is still connected to the former one goes on.
func afterFailover(t *testing.T, rest func(former, leader *client)) *result.Result {
	return virtual(t, Options{Brokers: 3, Set: []string{"kafka.version=4.1"}}, func(s *Server, connect func() *client) {
		at := func(name string, broker int) *client {
			c, err := s.DialAs(t.Context(), name, "tcp", s.Addresses()[broker])
			require.NoError(t, err)
			return &client{t: t, c: c}
		}
		first := leader(connect(), "orders")
		at("shop", first).write(5)
		require.NoError(t, s.Order(Command{Do: "isolate", Hosts: []string{"leader(orders-0)"}, With: map[string]string{"duration": "15s"}}))
		time.Sleep(time.Minute)
		rest(at("worker", first), at("worker", leader(connect(), "orders")))
	})
}

func TestAConsumerThatNeverGetsItsPosition(t *testing.T) {
	for name, isMember := range map[string]bool{"a member": true, "a lag monitor": false} {
		t.Run(name, func(t *testing.T) {
			r := afterFailover(t, func(former, _ *client) {
				former.askOffset()
				if isMember {
					former.join()
				}
				q := &kmsg.ListOffsetsRequest{Version: 1, ReplicaID: -1, Topics: []kmsg.ListOffsetsRequestTopic{
					{Topic: "orders", Partitions: []kmsg.ListOffsetsRequestTopicPartition{{Timestamp: -2}}}}}
				for range 10 {
					require.NotZero(t, former.ask(q).(*kmsg.ListOffsetsResponse).Topics[0].Partitions[0].ErrorCode)
					time.Sleep(time.Second)
				}
				former.leave()
			})
			if !isMember {
				requireNoHarm(t, r)
				return
			}
			require.Len(t, r.NeverReturned, 1)
			require.Regexp(t, `^the consumer group billing .*; 5 messages stayed unread$`, r.NeverReturned[0].Text.En)
			reasons := r.Incidents[0].Reasons
			require.Equal(t, "kafka.not-at-leader", reasons[len(reasons)-1].Rule)
			require.Empty(t, Missing(r))
		})
	}
}

func TestAConsumerMayBeginAtTheEndAfterItHasSubscribed(t *testing.T) {
	requireNoHarm(t, afterFailover(t, func(_, leader *client) {
		leader.join()
		leader.write(2)
		leader.ask(fetch("orders", 7))
		require.Zero(t, leader.store(records(-1, 0, "x")))
		leader.ask(fetch("orders", 7))
	}))
}

func TestAProducerThatStaysWithTheFormerLeader(t *testing.T) {
	r := afterFailover(t, func(former, leader *client) {
		batch := records(-1, 0, "x")
		for range 10 {
			require.NotZero(t, former.store(batch))
			time.Sleep(500 * time.Millisecond)
		}
		require.Zero(t, leader.store(batch))
	})
	require.Len(t, r.Incidents, 1)
	require.Regexp(t, `^worker has not switched to the leader, broker-\d: its last request`, r.Incidents[0].Reasons[0].Text.En)
}
