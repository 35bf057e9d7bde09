package serve

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file has the property "green" of package sweep for served sessions. What happened is what the test's own clients saw.

func renderSession(t *testing.T, r *result.Result, name string) string {
	format, err := report.Lookup(name)
	require.NoError(t, err)

	var out strings.Builder
	require.NoError(t, format.Render(&out, &result.File{Session: "session", Results: []*result.Result{r}}, report.Options{}))
	return out.String()
}

// checkNotGreen requires every format, and the warnings of the fixtures, to object to a session.
func checkNotGreen(t *testing.T, r *result.Result, objection string) {
	t.Helper()
	assert.Regexp(t, objection, impact.Objections(r))
	assert.NotContains(t, renderSession(t, r, "markdown"), "✅")
	assert.NotContains(t, renderSession(t, r, "html"), `class="badge pass"`)
	assert.Contains(t, renderSession(t, r, "junit"), "Problems: ")
}

// joinRequests are the first request of a member of the group billing, in each protocol.
var joinRequests = map[string]func(topic string) kmsg.Request{
	"classic": func(topic string) kmsg.Request {
		subscription := (&kmsg.ConsumerMemberMetadata{Topics: []string{topic}}).AppendTo(nil)
		return &kmsg.JoinGroupRequest{Version: 5, Group: "billing", SessionTimeoutMillis: 10000, RebalanceTimeoutMillis: 60000,
			ProtocolType: "consumer", Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "range", Metadata: subscription}}}
	},
	"KIP-848": func(topic string) kmsg.Request {
		return &kmsg.ConsumerGroupHeartbeatRequest{Version: 1, Group: "billing", MemberID: "m", RebalanceTimeoutMillis: 60000,
			SubscribedTopicNames: []string{topic}, Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}}
	},
	"KIP-848 with a pattern": func(topic string) kmsg.Request {
		return &kmsg.ConsumerGroupHeartbeatRequest{Version: 1, Group: "billing", MemberID: "m", RebalanceTimeoutMillis: 60000,
			SubscribedTopicRegex: new(topic[:3] + ".*"), Topics: []kmsg.ConsumerGroupHeartbeatRequestTopic{}}
	},
}

func (c *client) createTopic(name string) {
	c.ask(&kmsg.CreateTopicsRequest{Version: 7, TimeoutMillis: 5000,
		Topics: []kmsg.CreateTopicsRequestTopic{{Topic: name, NumPartitions: 1, ReplicationFactor: -1}}})
}

// runJoiningConsumer returns a session in which a consumer asks to join, something happens, and its topic gets 20 messages.
func runJoiningConsumer(t *testing.T, join kmsg.Request, topic string, meanwhile func(*kafkaShop)) *result.Result {
	return virtual(t, Options{Set: []string{"kafka.version=4.1"}}, func(s *Server, _ func() *client) {
		k := &kafkaShop{t: t, s: s}
		k.shop, k.worker = k.connect("shop"), k.connect("worker")
		k.worker.ask(join)
		meanwhile(k)

		for range 20 {
			require.Zero(t, k.shop.ask(produce(topic, records(-1, 0, "x"))).(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode)
		}
		time.Sleep(35 * time.Second)
	})
}

func TestAConsumerThatIsHitWhileItJoinsIsNotGreen(t *testing.T) {
	for protocol, join := range joinRequests {
		for name, c := range map[string]struct {
			topic   string
			prepare func(*kafkaShop)
		}{
			"the topic exists":      {"orders", func(*kafkaShop) {}},
			"it is created later":   {"invoices", func(k *kafkaShop) { k.shop.createTopic("invoices") }},
			"the application exits": {"orders", func(k *kafkaShop) { require.NoError(t, k.worker.c.Close()) }},
			"it is created again": {"orders", func(k *kafkaShop) {
				k.shop.ask(&kmsg.DeleteTopicsRequest{Version: 3, TimeoutMillis: 5000, TopicNames: []string{"orders"}})
				k.shop.createTopic("orders")
			}},
		} {
			t.Run(protocol+", "+name, func(t *testing.T) {
				r := runJoiningConsumer(t, join(c.topic), c.topic, func(k *kafkaShop) {
					k.inject("cut worker")
					c.prepare(k)
				})

				checkNotGreen(t, r, "20 messages (still|stayed) unread")
				assert.GreaterOrEqual(t, r.Metrics["reads_stopped"], result.Int(30))
			})
		}
	}
}

func TestAMemberIsOwedOnlyItsTopicsUntilItLeaves(t *testing.T) {
	for protocol, join := range joinRequests {
		t.Run(protocol, func(t *testing.T) {
			cut := func(k *kafkaShop) { k.inject("cut worker") }
			requireNoHarm(t, runJoiningConsumer(t, join("invoices"), "orders", cut))

			requireNoHarm(t, runJoiningConsumer(t, join("invoices"), "invoices", func(k *kafkaShop) {
				k.worker.leave()
				cut(k)
				k.shop.createTopic("invoices")
			}))
		})
	}
}

func TestAMemberThatCommitsAtTheEndIsNotGreen(t *testing.T) {
	r := kafkaSession(t, func(k *kafkaShop) {
		k.commit(5)
		k.inject("reset worker")
		k.shop.write(6)

		next := k.connect("worker")
		next.askOffset()
		next.ask(fetch("orders", 11))
		k.commit(11)
	})

	checkNotGreen(t, r, "missed 6 acknowledged messages: the group resumed at a later offset")
}

// The producer is idle at the fault, so only the timestamp of its next record shows the wait.
func TestOneSlowRecordHidesNoStop(t *testing.T) {
	r := kafkaSession(t, func(k *kafkaShop) {
		k.worker.leave()
		lingers := keyed(time.Now(), -1, -1, "slow")
		time.Sleep(1200 * time.Millisecond)
		require.Zero(t, k.shop.store(lingers))
		time.Sleep(5 * time.Second)

		k.inject("reset shop")
		waits := keyed(time.Now(), -1, -1, "late")
		time.Sleep(10800 * time.Millisecond)
		require.Zero(t, k.connect("shop").store(waits))
	})

	assert.Equal(t, "10.8", r.Metrics["writes_stopped"].Fixed(1))
	assert.Less(t, r.Metrics["write_availability"], result.Int(100))
}

func TestASettingThatTheGatewayObeysIsNoCaveat(t *testing.T) {
	r := virtual(t, Options{Set: []string{"kafka.broker.auto.create.topics.enable=false"}}, func(_ *Server, connect func() *client) {
		connect().write(1)
	})
	require.Empty(t, r.Caveats)
}

func TestALogThatIsDestroyedAfterConsumptionIsNotGreen(t *testing.T) {
	for _, fault := range []string{"wipe broker-1", "power-loss broker-1 crash=all"} {
		t.Run(fault, func(t *testing.T) {
			r := kafkaSession(t, func(k *kafkaShop) {
				k.worker.leave()
				time.Sleep(5 * time.Second)
				k.inject(fault + " duration=1s")
			})

			checkNotGreen(t, r, "5 messages lost after delivery")
		})
	}
}

func TestALogThatIsOnlyOfflineIsNotErased(t *testing.T) {
	r := virtual(t, Options{Brokers: 3, Set: []string{"kafka.topic.replication.factor=2"}}, func(s *Server, _ func() *client) {
		k := &kafkaShop{t: t, s: s}
		k.shop, k.worker = k.connect("shop"), k.connect("worker")
		k.shop.write(5)
		k.worker.readFor("billing")
		k.worker.leave()

		k.inject("kill broker-2") // it keeps the messages, but leaves the ISR
		time.Sleep(12 * time.Second)
		k.inject("wipe broker-1")
	})

	require.Equal(t, []result.ObjectionKind{impact.Stuck}, impact.ListKinds(r))
}

func TestALogThatIsOnAMachineWithoutPowerIsNotErased(t *testing.T) {
	const scenario = `name: dark
duration: 10s
streams: [{name: orders, partitions: 1, producers: [{rate: 1}]}]
systems: {kafka: {version: "3.9", coordination: kraft, brokers: 1, topic: {replication.factor: 1}}}
faults: [{at: 5s, action: power-loss, selector: broker-1, crash: none, permanent: true}]`
	r := virtual(t, Options{File: "dark.yaml", Text: scenario, System: "kafka"}, func(s *Server, _ func() *client) {
		k := &kafkaShop{t: t, s: s}
		k.connect("shop").write(5)
		k.connect("worker").readFor("billing")
		time.Sleep(8 * time.Second)
	})

	require.True(t, r.Faults[0].TookHold)
	require.Zero(t, impact.Count(r, result.HarmDiscarded))
}
