package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// fetchOffsets answers for one group, or since version 8 for several.
func (k *call) fetchOffsets(q *kmsg.OffsetFetchRequest) {
	groups := q.Groups
	if k.version < 8 {
		one := kmsg.NewOffsetFetchRequestGroup()
		one.Group = q.Group
		if q.Topics != nil {
			one.Topics = []kmsg.OffsetFetchRequestGroupTopic{}
		}
		for _, t := range q.Topics {
			topic := kmsg.NewOffsetFetchRequestGroupTopic()
			topic.Topic, topic.Partitions = t.Topic, t.Partitions
			one.Topics = append(one.Topics, topic)
		}
		groups = []kmsg.OffsetFetchRequestGroup{one}
	}
	if k.crowded(len(groups)) {
		return
	}
	r := kmsg.NewPtrOffsetFetchResponse()
	var next func(i int)
	next = func(i int) {
		if i == len(groups) {
			k.fetchedOffsets(q, r)
			return
		}
		k.offsetsOf(&groups[i], q.RequireStable, func(e wire.Error, parts []wire.OffsetFetchResult) {
			one := kmsg.NewOffsetFetchResponseGroup()
			one.Group, one.ErrorCode = groups[i].Group, int16(e)
			for j, p := range parts {
				if j == 0 || p.Topic != parts[j-1].Topic {
					topic := kmsg.NewOffsetFetchResponseGroupTopic()
					topic.Topic = k.g.names.out(p.Topic)
					one.Topics = append(one.Topics, topic)
				}
				part := kmsg.NewOffsetFetchResponseGroupTopicPartition()
				part.Partition, part.Offset, part.LeaderEpoch, part.ErrorCode = outerNumber(p.Partition), p.Offset, p.LeaderEpoch, int16(p.Err)
				part.Metadata = &p.Metadata
				topic := &one.Topics[len(one.Topics)-1]
				topic.Partitions = append(topic.Partitions, part)
			}
			r.Groups = append(r.Groups, one)
			next(i + 1)
		})
	}
	if len(groups) == 0 {
		k.answerAfterLook(r)
		return
	}
	next(0)
}

func (k *call) fetchedOffsets(q *kmsg.OffsetFetchRequest, r *kmsg.OffsetFetchResponse) {
	if k.version < 8 {
		one := r.Groups[0]
		r.ErrorCode, r.Groups = one.ErrorCode, nil
		for _, t := range one.Topics {
			topic := kmsg.NewOffsetFetchResponseTopic()
			topic.Topic = t.Topic
			for _, p := range t.Partitions {
				part := kmsg.NewOffsetFetchResponseTopicPartition()
				part.Partition, part.Offset, part.LeaderEpoch, part.Metadata, part.ErrorCode = p.Partition, p.Offset, p.LeaderEpoch, p.Metadata, p.ErrorCode
				topic.Partitions = append(topic.Partitions, part)
			}
			r.Topics = append(r.Topics, topic)
		}
	}
	if k.version < 2 && r.ErrorCode != 0 {
		k.failPartitions(q, r)
		return
	}
	k.answer(r)
}

// failPartitions responds with the group's error in each requested partition, because version 1 has no field for it
// (OffsetFetchRequest.getErrorResponse).
func (k *call) failPartitions(q *kmsg.OffsetFetchRequest, r *kmsg.OffsetFetchResponse) {
	recorded := fingerprint(Encode(r, k.version, k.corr)) // recordings identify this response without its partitions
	for _, t := range q.Topics {
		topic := kmsg.OffsetFetchResponseTopic{Topic: t.Topic}
		for _, p := range t.Partitions {
			topic.Partitions = append(topic.Partitions,
				kmsg.OffsetFetchResponseTopicPartition{Partition: p, Offset: -1, Metadata: new(""), ErrorCode: r.ErrorCode})
		}
		r.Topics = append(r.Topics, topic)
	}
	k.answerWith(r, recorded)
}

// offsetsOf asks for the positions that a group names, or for all that it has.
func (k *call) offsetsOf(q *kmsg.OffsetFetchRequestGroup, stable bool, done func(wire.Error, []wire.OffsetFetchResult)) {
	if q.Topics == nil {
		k.c.look(func() {
			groups := k.g.c.Groups(k.c.broker)
			if groups == nil {
				done(wire.CoordinatorNotAvailable, nil)
				return
			}
			parts, e := groups.Committed(q.Group, stable)
			done(e, slices.DeleteFunc(parts, func(p wire.OffsetFetchResult) bool { return k.g.names.out(p.Topic) == "" }))
		})
		return
	}
	m := &wire.OffsetFetchRequest{Group: q.Group, Stable: stable}
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			tp := k.c.part(t.Topic, p)
			m.Parts = append(m.Parts, tp)
			k.g.account.usesGroup(k.c.Client, tp, q.Group)
		}
	}
	k.c.ask(m, func(a wire.Response) {
		x := a.(*wire.OffsetFetchResponse)
		for _, p := range x.Parts {
			k.g.account.reading(k.c.Client, p.TopicPartition).resets = p.Offset < 0
		}
		done(x.Err, x.Parts)
	})
}
