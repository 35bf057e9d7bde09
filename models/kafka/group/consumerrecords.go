package group

import (
	"encoding/binary"
	"slices"

	"github.com/mqsim/mqsim/models/kafka/metadata"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Versions of the keys that the records of a group with the consumer protocol have in 4.0: ConsumerGroup*Key.json,
// which are as plain as those of classic groups; the values are flexible (KIP-482).
const (
	keyEpoch       = 3 // ConsumerGroupMetadata
	keyTopics      = 4 // ConsumerGroupPartitionMetadata
	keyMember      = 5 // ConsumerGroupMemberMetadata
	keyTargetEpoch = 6 // ConsumerGroupTargetAssignmentMetadata
	keyTarget      = 7 // ConsumerGroupTargetAssignmentMember
	keyAssigned    = 8 // ConsumerGroupCurrentMemberAssignment
)

// flexible begins a value: version 0.
func flexible() []byte { return make([]byte, 2, 64) }

func putCount(b []byte, n int) []byte { return binary.AppendUvarint(b, uint64(n)+1) }

// putCompact writes a string that may be null, which "" stands for.
func putCompact(b []byte, s string) []byte {
	if s == "" {
		return append(b, 0)
	}
	return append(putCount(b, len(s)), s...)
}

// putTags ends a structure without tagged fields.
func putTags(b []byte) []byte { return append(b, 0) }

// byTopic splits partitions that are in order into runs of one topic each.
func byTopic(list []wire.TopicPartition) [][]wire.TopicPartition {
	var runs [][]wire.TopicPartition
	for from, i := 0, 1; i <= len(list); i++ {
		if i == len(list) || list[i].Topic != list[from].Topic {
			runs = append(runs, list[from:i])
			from = i
		}
	}
	return runs
}

// putPartitions writes partitions that are in order, below the ids of their topics.
func (k *Coordinator) putPartitions(b []byte, list []wire.TopicPartition) []byte {
	runs := byTopic(list)
	b = putCount(b, len(runs))
	for _, run := range runs {
		id := k.topicID(run[0].Topic)
		b = putCount(append(b, id[:]...), len(run))
		for _, tp := range run {
			b = putInt32(b, tp.Partition)
		}
		b = putTags(b)
	}
	return b
}

func (r *reader) count() int {
	v, n := binary.Uvarint(r.b)
	if n <= 0 || v > uint64(len(r.b)) {
		r.bad = true
		return 0
	}
	r.b = r.b[n:]
	return int(v) - 1
}

func (r *reader) compact() string {
	n := r.count()
	if n <= 0 {
		return ""
	}
	return string(r.take(n))
}

func (r *reader) partitions(k *Coordinator) []wire.TopicPartition {
	var list []wire.TopicPartition
	for n := r.count(); n > 0 && !r.bad; n-- {
		topic := k.topicNamed(metadata.UUID(r.take(16)))
		for m := r.count(); m > 0 && !r.bad; m-- {
			list = append(list, wire.TopicPartition{Topic: topic, Partition: r.int32()})
		}
		r.count()
	}
	slices.SortFunc(list, wire.TopicPartition.Compare)
	return list
}

// topicID is the id of a topic. An id follows from the name, and takes its time to make.
func (k *Coordinator) topicID(name string) metadata.UUID {
	id, ok := k.topicIDs[name]
	if !ok {
		id = metadata.NewID("topic", name)
		k.topicIDs[name] = id
	}
	return id
}

// topicNamed is the topic with that id, "" if there is none.
func (k *Coordinator) topicNamed(id metadata.UUID) string {
	for _, name := range k.env.Topics() {
		if k.topicID(name) == id {
			return name
		}
	}
	return ""
}

func groupKey(version int16, group string) []byte { return putString(putInt16(nil, version), group) }

func memberKey(version int16, group, member string) []byte {
	return putString(groupKey(version, group), member)
}

func epochValue(epoch int32) []byte { return putTags(putInt32(flexible(), epoch)) }

func (k *Coordinator) topicsValue(topics []topicSize) []byte {
	b := putCount(flexible(), len(topics))
	for _, t := range topics {
		id := k.topicID(t.name)
		b = putInt32(putCompact(append(b, id[:]...), t.name), t.partitions)
		b = putTags(putCount(b, 0)) // no racks
	}
	return putTags(b)
}

func (m *consumerMember) value() []byte {
	b := putCompact(putCompact(flexible(), m.instance), "") // no rack
	b = putCount(putCompact(putCompact(b, m.client), "/"+m.client), len(m.topics))
	for _, t := range m.topics {
		b = putCompact(b, t)
	}
	b = putInt32(putCompact(b, ""), int32(m.rebalance/sim.Millisecond)) // no regular expression
	b = putCompact(b, m.assignor)
	if m.classic == nil {
		return putTags(b)
	}
	c := putCount(putInt32([]byte{1}, int32(m.classic.session/sim.Millisecond)), len(m.classic.protocols)) // 1: not null
	for _, p := range m.classic.protocols {
		c = putTags(append(putCount(putCompact(c, p.Name), len(p.Metadata)), p.Metadata...))
	}
	c = putTags(c)
	b = append(b, 1, 0) // one tagged field, number 0
	return append(binary.AppendUvarint(b, uint64(len(c))), c...)
}

// classicSide reads the tagged field of ConsumerGroupMemberMetadata, nil if it is not there.
func (r *reader) classicSide() *classicSide {
	if r.count() < 0 || r.bad {
		return nil
	}
	r.count()
	r.count()
	r.take(1)
	c := &classicSide{session: sim.Time(r.int32()) * sim.Millisecond}
	for n := r.count(); n > 0 && !r.bad; n-- {
		c.protocols = append(c.protocols, wire.Protocol{Name: r.compact(), Metadata: []byte(r.compact())})
		r.count()
	}
	return c
}

func (k *Coordinator) assignedValue(m *consumerMember) []byte {
	b := append(putInt32(putInt32(flexible(), m.epoch), m.previous), byte(m.state))
	return putTags(k.putPartitions(k.putPartitions(b, m.assigned), m.revoking))
}

// replayConsumer applies one record of a group with the consumer protocol (GroupMetadataManager.replay). What follows
// the name of the group in the key is in key.
func (k *Coordinator) replayConsumer(name string, version int16, key *reader, value []byte) {
	g := k.get(name)
	if value == nil && (g == nil || g.consumer == nil) {
		return
	}
	if g == nil {
		g = k.create(name)
	}
	if g.consumer == nil {
		g.consumer = &consumerGroup{}
	}
	c, v := g.consumer, reader{b: value}
	if value != nil {
		v.int16()
	}
	switch version {
	case keyEpoch:
		if value != nil {
			c.epoch = v.int32()
			return
		}
		g.consumer = nil
		if !g.holdsOffsets() {
			k.remove(g)
		}
	case keyTopics:
		c.topics = nil
		for n := v.count(); value != nil && n > 0 && !v.bad; n-- {
			v.take(16)
			c.topics = append(c.topics, topicSize{v.compact(), v.int32()})
			v.count()
			v.count()
		}
	case keyTargetEpoch:
		if c.target = -1; value != nil {
			c.target = v.int32()
		}
	default:
		if id := key.string(); !key.bad {
			k.replayMember(c, version, id, &v)
		}
	}
}

// replayMember applies a record of one member; v is empty for a tombstone.
func (k *Coordinator) replayMember(c *consumerGroup, version int16, id string, v *reader) {
	m, gone := c.member(id), len(v.b) == 0
	switch {
	case m == nil && gone:
		return
	case m == nil:
		c.members = append(c.members, consumerMember{id: id})
		m = &c.members[len(c.members)-1]
	case gone && version == keyMember:
		i := c.index(id)
		c.members = slices.Delete(c.members, i, i+1)
		return
	}
	switch version {
	case keyMember:
		m.instance = v.compact()
		v.compact()
		m.client = v.compact()
		v.compact()
		m.topics = nil
		for n := v.count(); n > 0 && !v.bad; n-- {
			m.topics = append(m.topics, v.compact())
		}
		v.compact()
		m.rebalance = sim.Time(v.int32()) * sim.Millisecond
		m.assignor, m.classic = v.compact(), v.classicSide()
	case keyTarget:
		m.target = nil
		if !gone {
			m.target = v.partitions(k)
		}
	case keyAssigned:
		m.epoch, m.previous, m.state, m.assigned, m.revoking = wire.LeaveEpoch, wire.LeaveEpoch, reconciled, nil, nil
		if !gone {
			m.epoch, m.previous, m.state = v.int32(), v.int32(), memberState(v.take(1)[0])
			m.assigned, m.revoking = v.partitions(k), v.partitions(k)
		}
	}
}
