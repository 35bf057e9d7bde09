package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/group"
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// describeConsumerGroups knows only groups with the consumer protocol: clients ask describeGroups for the others.
func (k *call) describeConsumerGroups(q *kmsg.ConsumerGroupDescribeRequest) {
	k.c.look(func() {
		r := kmsg.NewPtrConsumerGroupDescribeResponse()
		groups := k.g.c.Groups(k.c.broker)
		for _, name := range q.Groups {
			one := kmsg.NewConsumerGroupDescribeResponseGroup()
			one.Group = name
			if q.IncludeAuthorizedOperations {
				one.AuthorizedOperations = groupOperations
			}
			d, e := group.Description{}, wire.CoordinatorNotAvailable
			if groups != nil {
				d, e = groups.Describe(name)
			}
			if e == wire.None && !d.Consumer {
				e = wire.GroupIDNotFound
			}
			one.ErrorCode = int16(e)
			if e == wire.None {
				one.State, one.Epoch, one.AssignmentEpoch, one.AssignorName = d.State, d.Epoch, d.TargetEpoch, d.Protocol
				for _, m := range d.Members {
					o := kmsg.NewConsumerGroupDescribeResponseGroupMember()
					o.MemberID, o.InstanceID, o.ClientID, o.ClientHost, o.MemberEpoch = m.ID, orNull(m.Instance), m.Client, "/127.0.0.1", m.Epoch
					for _, t := range m.Topics {
						o.SubscribedTopics = append(o.SubscribedTopics, k.g.names.out(t))
					}
					s := k.g.subscriptions[groupMember{name, m.ID}]
					o.SubscribedTopicRegex, o.MemberType = &s.regex, 1
					if s.regex != "" {
						o.SubscribedTopics = s.names
					}
					o.Assignment, o.TargetAssignment = k.assignment(m.Reads), k.assignment(m.Target)
					one.Members = append(one.Members, o)
				}
			}
			r.Groups = append(r.Groups, one)
		}
		k.answer(r)
	})
}

// assignment is a list of partitions, in order, below their topics.
func (k *call) assignment(list []wire.TopicPartition) kmsg.Assignment {
	out := kmsg.NewAssignment()
	for i, tp := range list {
		if i == 0 || tp.Topic != list[i-1].Topic {
			topic := kmsg.NewAssignmentTopicPartition()
			topic.TopicID, topic.Topic = k.g.names.id(tp.Topic), k.g.names.out(tp.Topic)
			out.TopicPartitions = append(out.TopicPartitions, topic)
		}
		topic := &out.TopicPartitions[len(out.TopicPartitions)-1]
		topic.Partitions = append(topic.Partitions, tp.Partition)
	}
	return out
}
