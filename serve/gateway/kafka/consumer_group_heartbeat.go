package kafka

import (
	"regexp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/txn"
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// consumerHeartbeat is the one request of the protocol of KIP-848.
func (k *call) consumerHeartbeat(q *kmsg.ConsumerGroupHeartbeatRequest) {
	n := &k.g.names
	m := &wire.ConsumerGroupHeartbeatRequest{
		Group: q.Group, Member: q.MemberID, Epoch: q.MemberEpoch, Instance: word(q.InstanceID), RebalanceTimeoutMs: q.RebalanceTimeoutMillis, Assignor: word(q.ServerAssignor),
	}
	if q.MemberEpoch < 0 {
		k.g.noteLeave(k.c.Client, q.Group)
	}
	var e wire.Error
	m.Topics, e = k.g.subscribe(q)
	if e != wire.None {
		r := kmsg.NewPtrConsumerGroupHeartbeatResponse()
		r.ErrorCode = int16(e)
		k.answerAfterLook(r)
		return
	}
	if m.Topics != nil {
		k.g.noteJoin(k.c.Conn, q.Group, k.g.subscriptions[groupMember{q.Group, q.MemberID}])
	}
	if q.Topics != nil {
		m.Owned = []wire.TopicPartition{}
	}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			m.Owned = append(m.Owned, wire.TopicPartition{Topic: n.ids[t.TopicID], Partition: p})
		}
	}
	k.c.ask(m, func(a wire.Response) {
		x, r := a.(*wire.ConsumerGroupHeartbeatResponse), kmsg.NewPtrConsumerGroupHeartbeatResponse()
		r.ErrorCode, r.MemberID, r.MemberEpoch, r.HeartbeatIntervalMillis = int16(x.Err), orNull(x.Member), x.Epoch, x.HeartbeatIntervalMs
		if q.MemberEpoch >= 0 {
			k.g.account.readers.Join(k.c.Client, q.Group)
			k.g.account.coordinatorResponds(k.c.Conn, q.Group, x.Err)
		}
		if x.Err == wire.None {
			k.g.protocolTypes[q.Group] = "consumer"
		}
		if x.Err == wire.None && x.Assigned != nil {
			as := kmsg.NewConsumerGroupHeartbeatResponseAssignment()
			for i, tp := range x.Assigned {
				if i == 0 || tp.Topic != x.Assigned[i-1].Topic {
					topic := kmsg.NewConsumerGroupHeartbeatResponseAssignmentTopic()
					topic.TopicID = n.id(tp.Topic)
					as.Topics = append(as.Topics, topic)
				}
				topic := &as.Topics[len(as.Topics)-1]
				topic.Partitions = append(topic.Partitions, tp.Partition)
			}
			r.Assignment = &as
		}
		k.answer(r)
	})
}

// groupMember is a member of a group with the consumer protocol.
type groupMember struct{ group, id string }

// noTopic stands in a subscription whose regular expression matches nothing yet. No topic can have this name.
const noTopic = "?"

// subscribe returns the topics to which a heartbeat subscribes, or nil if they are the same as before. The simulated
// coordinators know only names, so the gateway resolves a regular expression at each heartbeat.
func (g *Gateway) subscribe(q *kmsg.ConsumerGroupHeartbeatRequest) (topics []string, e wire.Error) {
	key := groupMember{q.Group, q.MemberID}
	s := g.subscriptions[key]
	if q.Group == "" || (q.Version >= 1 && q.MemberID == "") {
		return nil, wire.InvalidRequest
	}
	if q.MemberEpoch < 0 {
		delete(g.subscriptions, key)
		return nil, wire.None
	}
	if q.SubscribedTopicNames != nil {
		s.names = q.SubscribedTopicNames
	}
	if q.SubscribedTopicRegex != nil {
		if _, err := regexp.Compile(*q.SubscribedTopicRegex); err != nil {
			return nil, invalidRegularExpression
		}
		s.regex = *q.SubscribedTopicRegex
		s.pattern, _ = regexp.Compile(`^(?:` + s.regex + `)$`) // nil if an open \Q swallows the end
	}
	g.subscriptions[key] = s
	if q.SubscribedTopicNames == nil && s.pattern == nil {
		return nil, wire.None
	}
	topics = []string{}
	for _, t := range s.names {
		topics = append(topics, g.names.in(t))
	}
	if s.pattern == nil {
		return topics, wire.None
	}
	for _, t := range append(g.topics(), group.Topic, txn.Topic) {
		if s.pattern.MatchString(g.names.out(t)) && !slices.Contains(topics, t) {
			topics = append(topics, t)
		}
	}
	if len(topics) == 0 && s.regex != "" {
		topics = append(topics, noTopic)
	}
	return topics, wire.None
}
