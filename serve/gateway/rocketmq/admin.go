package rocketmq

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// What mqadmin and the dashboard ask brokers (AdminBrokerProcessor.java).

// byQueue is a map whose keys are queues, as fastjson writes it.
type byQueue struct {
	queues []queueName
	values []any
}

func (m *byQueue) put(q queueName, v any) {
	m.queues, m.values = append(m.queues, q), append(m.values, v)
}

// table is a body whose offsetTable is the map. No JSON library takes objects as keys.
func (m *byQueue) table(more string) []byte {
	var b strings.Builder
	b.WriteString("{" + more + `"offsetTable":{`)
	for i, q := range m.queues {
		if i > 0 {
			b.WriteByte(',')
		}
		b.Write(encodeJSON(q))
		b.WriteByte(':')
		b.Write(encodeJSON(m.values[i]))
	}
	b.WriteString("}}")
	return []byte(b.String())
}

// show ends a call whose answer is for people: what they do next does not hang on its numbers.
func (k *call) show(r *command) { k.answer(r, uint32(r.code)) }

// broker calls do with the program of the broker that is asked, once that answers.
func (k *call) broker(do func(b *broker.Broker)) {
	k.c.look(func() {
		if b := k.g.c.Broker(k.c.host); b != nil {
			do(b)
		}
	})
}

// topic is broker for a request about a topic, which the broker may not know.
func (k *call) topic(name string, do func(b *broker.Broker, t *wire.TopicConfig)) {
	k.broker(func(b *broker.Broker) {
		if t := b.Topic(name); t != nil {
			do(b, t)
			return
		}
		k.show(&command{code: int(wire.TopicNotExist), remark: "topic[" + name + "] not exist"})
	})
}

func (k *call) named(topic string, id int32) queueName {
	return queueName{k.g.brokerName(k.c.brokers), id, topic}
}

// brokerStatus is what clusterList and brokerStatus show (prepareRuntimeInfo, StoreStatsService). Rates are those of the last 10 s, minute and
// ten minutes.
func (k *call) brokerStatus() {
	k.broker(func(b *broker.Broker) {
		s, now := b.Messages(), k.g.W.Now()
		waiting, first, lock := b.SendQueue()
		ms := func(d sim.Time) string { return strconv.FormatInt(int64(d/sim.Millisecond), 10) }
		t := map[string]string{
			"brokerVersionDesc":                    k.g.versionName(),
			"brokerVersion":                        strconv.Itoa(k.g.version()),
			"brokerActive":                         strconv.FormatBool(b.Config().Role != broker.Slave),
			"putTps":                               k.g.rates[k.c.Door].in.show(now),
			"sendThreadPoolQueueSize":              strconv.Itoa(waiting),
			"sendThreadPoolQueueCapacity":          strconv.Itoa(b.Config().SendCapacity),
			"sendThreadPoolQueueHeadWaitTimeMills": ms(first),
			"pullThreadPoolQueueSize":              "0", // the model's pulls wait for a core only
			"pullThreadPoolQueueHeadWaitTimeMills": "0",
			"pageCacheLockTimeMills":               ms(lock),
			"dispatchBehindBytes":                  strconv.FormatInt(s.Behind(), 10),
			"commitLogMinOffset":                   strconv.FormatInt(s.MinOffset(), 10),
			"commitLogMaxOffset":                   strconv.FormatInt(s.MaxOffset(), 10),
			"commitLogDiskRatio":                   fmt.Sprintf("%.4f", float64(s.DiskPercent())/100),
		}
		out := "getTransferedTps"
		if k.g.c.AtLeast("5.0") {
			out = "getTransferredTps"
		}
		t[out] = k.g.rates[k.c.Door].out.show(now)
		var cur store.Cursor
		if s.Record(s.MinOffset(), &cur) {
			t["earliestMessageTimeStamp"] = strconv.FormatInt(cur.Record.StoreTimestamp(), 10)
		}
		k.show(&command{body: encodeJSON(map[string]any{"table": t})})
	})
}

// versionName is MQVersion.getVersionDesc of version.
func (g *Gateway) versionName() string {
	return map[int]string{479: "V5_3_3", 409: "V4_9_8", 277: "V4_3_2"}[g.version()]
}

// topicStats is what topicStatus shows.
func (k *call) topicStats() {
	k.topic(k.q.text("topic"), func(b *broker.Broker, t *wire.TopicConfig) {
		s, table := b.Messages(), byQueue{}
		for id := range max(t.ReadQueues, t.WriteQueues) {
			lowest, highest := ends(s, t.Topic, id)
			table.put(k.named(t.Topic, id), struct {
				Last int64 `json:"lastUpdateTimestamp"`
				Max  int64 `json:"maxOffset"`
				Min  int64 `json:"minOffset"`
			}{storedAt(s, t.Topic, id, highest-1), highest, lowest})
		}
		k.show(&command{body: table.table("")})
	})
}

// ends are the smallest offset of a queue and the one of its next message.
func ends(s *store.Store, topic string, id int32) (lowest, next int64) {
	if q := s.Queue(topic, id); q != nil {
		return q.Min(), q.Max()
	}
	return 0, 0
}

// storedAt is when the message at an offset was stored, 0 if there is none.
func storedAt(s *store.Store, topic string, id int32, offset int64) int64 {
	var cur store.Cursor
	if q := s.Queue(topic, id); q != nil {
		if e, ok := q.Entry(offset); ok && s.Record(e.Offset, &cur) {
			return cur.Record.StoreTimestamp()
		}
	}
	return 0
}

// allOffsets calls do with all positions of groups that a broker has.
func (k *call) allOffsets(do func(b *broker.Broker, list []wire.GroupOffset)) {
	k.c.ask(&wire.AllOffsetsRequest{}, func(m wire.Response) {
		if b, x := k.g.c.Broker(k.c.host), m.(*wire.AllOffsetsResponse); b != nil {
			do(b, x.Offsets)
		}
	})
}

// consumeStats is what consumerProgress shows: how far a group is behind in the topics that it has read and still subscribes to.
func (k *call) consumeStats() {
	group, only := k.q.text("consumerGroup"), k.q.text("topic")
	k.allOffsets(func(b *broker.Broker, list []wire.GroupOffset) {
		s, table, topics := b.Messages(), byQueue{}, k.g.group(group).registered[k.c.Door]
		var read []string
		for _, o := range list {
			_, subscribed := topics[o.Topic]
			if o.Group == group && (only == "" || o.Topic == only) && (subscribed || len(topics) == 0 || k.g.strict) {
				read = append(read, o.Topic)
			}
		}
		if list := cmp.Or(k.q.text("topicList"), only); k.g.strict && list != "" {
			read = strings.Split(list, ";")
		}
		for _, topic := range slices.Compact(read) { // ordered by topic
			t := b.Topic(topic)
			if t == nil {
				continue
			}
			for id := range t.ReadQueues {
				at := max(b.Offset(group, wire.Queue{Topic: topic, ID: id}), 0)
				_, next := ends(s, topic, id)
				table.put(k.named(topic, id), struct {
					Broker   int64 `json:"brokerOffset"`
					Consumer int64 `json:"consumerOffset"`
					Last     int64 `json:"lastTimestamp"`
					Pull     int64 `json:"pullOffset"`
				}{next, at, storedAt(s, topic, id, at-1), at})
			}
		}
		k.show(&command{body: table.table(`"consumeTps":` + k.g.group(group).meter(k.c.Door).rate(k.g.W.Now(), 60) + ",")})
	})
}

// whoConsumes names the groups that read a topic, or did.
func (k *call) whoConsumes() {
	topic := k.q.text("topic")
	k.allOffsets(func(_ *broker.Broker, list []wire.GroupOffset) {
		groups := []string{}
		for _, o := range list {
			if o.Topic == topic {
				groups = append(groups, o.Group)
			}
		}
		for name, x := range k.g.groups { //mqsim:unordered sorted below
			if _, ok := x.registered[k.c.Door][topic]; ok {
				groups = append(groups, name)
			}
		}
		slices.Sort(groups)
		k.show(&command{body: encodeJSON(map[string][]string{"groupList": slices.Compact(groups)})})
	})
}

// connection is Connection.java.
type connection struct {
	Address  string          `json:"clientAddr"`
	ID       string          `json:"clientId"`
	Language json.RawMessage `json:"language,omitempty"`
	Version  int             `json:"version"`
}

func (c *conn) connection() connection {
	return connection{c.address(), c.greeting.ClientID, c.form.language, c.form.version}
}

// address is that of the client in the simulated network.
func (c *conn) address() string {
	a := broker.HostAddr(c.Client.Host)
	return fmt.Sprintf("%d.%d.%d.%d:%d", a.IP[0], a.IP[1], a.IP[2], a.IP[3], a.Port)
}

// consumers is what consumerConnection shows.
func (k *call) consumers() {
	name := k.q.text("consumerGroup")
	k.c.look(func() {
		members, x := k.g.members(k.c.Door, name), k.g.group(name)
		if members == nil {
			k.show(&command{code: int(wire.ConsumerNotOnline), remark: "the consumer group[" + name + "] not online"})
			return
		}
		list := []connection{}
		for _, c := range members {
			list = append(list, c.connection())
		}
		g := members[0].consumer(name)
		topics := map[string]any{}
		for topic, s := range x.registered[k.c.Door] { //mqsim:unordered written in order
			codes := []int64{}
			for _, tag := range s.tags {
				codes = append(codes, store.TagsCode([]byte(tag)))
			}
			topics[topic] = map[string]any{"topic": topic, "subString": s.expression, "tagsSet": append([]string{}, s.tags...),
				"codeSet": codes, "subVersion": s.version, "expressionType": s.kind}
		}
		k.show(&command{body: encodeJSON(map[string]any{"connectionSet": list, "consumeFromWhere": g.From, "consumeType": g.Type, "messageModel": g.Model, "subscriptionTable": topics})})
	})
}

// producers is what producerConnection shows.
func (k *call) producers() {
	name := k.q.text("producerGroup")
	k.c.look(func() {
		list := []connection{}
		for _, c := range k.g.greeted {
			if c.Door == k.c.Door && slices.ContainsFunc(c.greeting.Producers, func(p producerData) bool { return p.Group == name }) {
				list = append(list, c.connection())
			}
		}
		if len(list) == 0 {
			k.show(&command{code: int(wire.SystemError), remark: "the producer group[" + name + "] not exist"})
			return
		}
		k.show(&command{body: encodeJSON(map[string]any{"connectionSet": list})})
	})
}
