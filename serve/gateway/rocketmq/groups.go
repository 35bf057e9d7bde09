package rocketmq

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// group is what the gateway knows of a consumer group.
type group struct {
	broadcasts bool
	orderly    bool
	subscribed map[string]bool                 // the topics that a heartbeat has named
	filters    map[string][]*subscription      // by topic: all that the group has used, the latest last
	registered map[int]map[string]registration // by door and topic
	configs    map[string]*groupConfig         // by broker group; nil where the group does not exist
	modes      map[[2]string]requestMode       // by broker group and topic
	read       map[int]*meter                  // by door
}

func (g *Gateway) group(name string) *group {
	x := g.groups[name]
	if x == nil {
		x = &group{subscribed: map[string]bool{}, filters: map[string][]*subscription{},
			registered: map[int]map[string]registration{}, configs: map[string]*groupConfig{},
			modes: map[[2]string]requestMode{}, read: map[int]*meter{}}
		g.groups[name] = x
	}
	return x
}

// uses records that the group reads a topic with a subscription.
func (x *group) uses(topic string, s *subscription) {
	others := slices.DeleteFunc(x.filters[topic], func(o *subscription) bool { return o.selector == s.selector })
	x.filters[topic] = append(others, s)
}

// heartbeatData is HeartbeatData.
type heartbeatData struct {
	ClientID  string         `json:"clientID"`
	Producers []producerData `json:"producerDataSet"`
	Consumers []consumerData `json:"consumerDataSet"`
}

type producerData struct {
	Group string `json:"groupName"`
}

type consumerData struct {
	Group         string             `json:"groupName"`
	Model         scalar             `json:"messageModel"`
	Type          scalar             `json:"consumeType"`
	From          scalar             `json:"consumeFromWhere"`
	Subscriptions []subscriptionData `json:"subscriptionDataSet"`
}

func (x *consumerData) broadcasts() bool { return strings.EqualFold(string(x.Model), "BROADCASTING") }

// enum replaces an ordinal, as the C++ client sends it, by the name of the constant.
func (s *scalar) enum(names ...string) {
	if i, err := strconv.Atoi(string(*s)); err == nil && i >= 0 && i < len(names) {
		*s = scalar(names[i])
	}
}

func readHeartbeat(body []byte) (*heartbeatData, error) {
	h := &heartbeatData{}
	err := json.Unmarshal(body, h)
	for i := range h.Consumers {
		x := &h.Consumers[i]
		x.Model.enum("BROADCASTING", "CLUSTERING")
		x.Type.enum("CONSUME_ACTIVELY", "CONSUME_PASSIVELY", "CONSUME_POP")
		x.From.enum("CONSUME_FROM_LAST_OFFSET", "CONSUME_FROM_LAST_OFFSET_AND_FROM_MIN_WHEN_BOOT_FIRST",
			"CONSUME_FROM_MIN_OFFSET", "CONSUME_FROM_MAX_OFFSET", "CONSUME_FROM_FIRST_OFFSET", "CONSUME_FROM_TIMESTAMP")
	}
	return h, err
}

// consumer returns what a client said about a group, or nil if it is not a member.
func (c *conn) consumer(group string) *consumerData {
	if i := slices.IndexFunc(c.greeting.Consumers, func(x consumerData) bool { return x.Group == group }); i >= 0 {
		return &c.greeting.Consumers[i]
	}
	return nil
}

// members returns the connections of the consumers of a group at a broker.
func (g *Gateway) members(door int, group string) (out []*conn) {
	for _, c := range g.greeted {
		if c.Door == door && c.consumer(group) != nil {
			out = append(out, c)
		}
	}
	return out
}

// leave takes a connection out of a group. The broker forgets the subscriptions with the last member.
func (c *conn) leave(group string) {
	if c.greeting == nil {
		return
	}
	c.greeting.Consumers = slices.DeleteFunc(c.greeting.Consumers, func(x consumerData) bool { return x.Group == group })
	if c.g.members(c.Door, group) == nil {
		delete(c.g.group(group).registered, c.Door)
	}
}

func (k *call) heartbeat() {
	h, err := readHeartbeat(k.q.body)
	if err != nil {
		k.unreadable(err)
		return
	}
	h.Consumers = slices.DeleteFunc(h.Consumers, func(x consumerData) bool { return k.findGroup(x.Group) == nil })
	m := &wire.HeartbeatRequest{ClientID: h.ClientID}
	for _, p := range h.Producers {
		m.Producers = append(m.Producers, p.Group)
	}
	for _, x := range h.Consumers {
		g := k.g.group(x.Group)
		g.broadcasts = x.broadcasts()
		k.g.names.joins(x.Group, k.c.Client.Name)
		k.register(g, x.Subscriptions)
		d := wire.ConsumerData{Group: x.Group}
		expressions := map[string]bool{}
		for _, s := range x.Subscriptions {
			if s.Topic != broker.RetryTopic(x.Group) {
				d.Topics = append(d.Topics, s.Topic)
				expressions[s.Expression] = true
				d.Expression = s.Expression
			}
		}
		slices.Sort(d.Topics) // a set comes in any order, and the broker would take another order for a change
		if len(expressions) > 1 {
			d.Expression = "*" // each pull brings its own filter
		}
		m.Consumers = append(m.Consumers, d)
	}
	old := k.c.greeting
	k.c.greeting = h
	if old == nil {
		k.g.greeted = append(k.g.greeted, k.c)
	} else { // a heartbeat adds groups, and removes none
		for _, x := range old.Consumers {
			if k.c.consumer(x.Group) == nil {
				h.Consumers = append(h.Consumers, x)
			}
		}
	}
	k.c.ask(m, k.pass)
}

// unregister takes a client out of one of its groups.
func (k *call) unregister() {
	m := &wire.UnregisterClientRequest{ClientID: k.q.text("clientID"), Producer: k.q.text("producerGroup"), Consumer: k.q.text("consumerGroup")}
	if m.Consumer != "" {
		k.g.account.leaves(k.c, m.Consumer)
		k.c.leave(m.Consumer)
	}
	if b := k.g.c.Broker(k.c.host); m.Producer != "" && b != nil && b.Config().Role != broker.Slave {
		k.c.Client.NoteShutdown(k.c.host)
	}
	h := k.c.greeting
	if h != nil {
		h.Producers = slices.DeleteFunc(h.Producers, func(p producerData) bool { return p.Group == m.Producer })
	}
	k.c.ask(m, k.pass)
	if h != nil && len(h.Producers) > 0 && !k.g.opt.Legacy { // the model forgets all producer groups of the connection
		again := &wire.HeartbeatRequest{ClientID: h.ClientID}
		for _, p := range h.Producers {
			again.Producers = append(again.Producers, p.Group)
		}
		k.c.ask(again, nil)
	}
}

func (k *call) consumerList() {
	k.c.ask(&wire.ConsumerListRequest{Group: k.q.text("consumerGroup")}, func(m wire.Response) {
		r := answerTo(m)
		if x, ok := m.(*wire.ConsumerListResponse); ok && x.Code == wire.Success {
			r.body = encodeJSON(map[string][]string{"consumerIdList": x.Members.IDs()})
		}
		k.tell(r)
	})
}

// locksData is LockBatchRequestBody and UnlockBatchRequestBody.
type locksData struct {
	Group    string      `json:"consumerGroup"`
	ClientID string      `json:"clientId"`
	Queues   []queueName `json:"mqSet"`
}

// queueName is MessageQueue.
type queueName struct {
	Broker string `json:"brokerName"`
	ID     int32  `json:"queueId"`
	Topic  string `json:"topic"`
}

// lock locks or unlocks queues for an orderly consumer.
func (k *call) lock() {
	var l locksData
	if !k.readBody(&l) {
		return
	}
	k.g.group(l.Group).orderly = true
	m := &wire.LockRequest{Group: l.Group, ClientID: l.ClientID, Broker: k.c.brokers, Unlock: k.q.code == unlockBatchMQ}
	for _, q := range l.Queues {
		m.Queues = append(m.Queues, wire.Queue{Topic: q.Topic, ID: q.ID})
	}
	if k.q.oneway() {
		k.c.ask(m, nil)
		return
	}
	k.c.ask(m, func(m wire.Response) {
		r := answerTo(m)
		if x, ok := m.(*wire.LockResponse); ok {
			locked := []queueName{}
			for _, q := range x.Queues {
				locked = append(locked, k.named(q.Topic, q.ID))
			}
			r.body = encodeJSON(map[string][]queueName{"lockOKMQSet": locked})
		}
		k.tell(r)
	})
}
