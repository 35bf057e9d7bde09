package kafka

import (
	"cmp"
	"slices"

	model "github.com/mqsim/mqsim/models/kafka"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/serve/internal/history"
)

// A fetch names no group, and many libraries give all their clients the same client.id. This file decides which group
// a client reads for. Where the protocol does not show that, the subscriber is owed only what it has received.

// reads is what is known about the consumers with one client.id.
type reads struct {
	partitions map[wire.TopicPartition]*reading
	// shared are the topics that several independent consumers read, with the groups that some of them belong to.
	shared map[string][]string
	topics map[*gateway.Reader]string
}

// reading is how a client reads a partition.
type reading struct {
	group  string          // whose offset it fetched or committed last
	from   int64           // the offset that it requested last
	conn   uint32          // the newest connection on which it fetched
	reader *gateway.Reader // nil before the first fetch
	resets bool            // it has no valid offset, so auto.offset.reset decides its next fetch
}

func (l *account) reads(k *gateway.Client) *reads {
	r := l.clients[k]
	if r == nil {
		r = &reads{partitions: map[wire.TopicPartition]*reading{}, shared: map[string][]string{}, topics: map[*gateway.Reader]string{}}
		l.clients[k] = r
	}
	return r
}

func (l *account) reading(k *gateway.Client, tp wire.TopicPartition) *reading {
	r := l.reads(k)
	if r.partitions[tp] == nil {
		r.partitions[tp] = &reading{}
	}
	return r.partitions[tp]
}

// usesGroup notes that a client fetches or commits a group's offset of a partition.
func (l *account) usesGroup(k *gateway.Client, tp wire.TopicPartition, group string) {
	at := l.reading(k, tp)
	if at.group != "" && at.group != group {
		l.n.Logf("several groups read %s with the client.id %s, so the report cannot tell what each of them received; give each its own client.id", tp.Topic, k.Name)
		l.share(k, tp.Topic, at.group, group)
	}
	at.group = group
}

// starting returns the group of a member that has asked for its offset of a partition and has yet to fetch that, or "".
// Clients that ask for a group's offsets without joining it may only monitor it.
func (l *account) starting(k *gateway.Client, tp wire.TopicPartition) string {
	if at := l.reads(k).partitions[tp]; at != nil && at.reader == nil && l.readers.HasJoined(k, at.group) {
		return at.group
	}
	return ""
}

// listsOffset notes that a client asks for an offset of a partition. A consumer without a position cannot fetch before it has the response.
func (l *account) listsOffset(c *gateway.Conn, tp wire.TopicPartition) {
	if group := l.starting(c.Client, tp); group != "" {
		l.readers.NoteTask(c, group, tp)
		c.NoteAsked(model.Use{TopicPartition: tp, Read: true})
	}
}

// commit notes that a group says it has processed partitions up to offsets. Only such records are duplicates if it
// receives them again: the others may just have been prefetched.
func (l *account) commit(m *wire.OffsetCommitRequest) {
	for _, p := range m.Parts {
		at := position{m.Group, p.TopicPartition}
		l.commits[at] = max(l.commits[at], p.Offset)
	}
}

// fetches notes that a client asks for a partition. One consumer never returns to a connection that it has replaced,
// unless the leader has moved back, so a fetch on an older connection to the same broker shows a second one.
func (l *account) fetches(c *gateway.Conn, stream int, tp wire.TopicPartition, from int64) {
	at := l.reading(c.Client, tp)
	c.NoteAsked(model.Use{TopicPartition: tp, Read: true})
	if c.ID < at.conn && l.n.DoorOf(at.conn) == c.Door {
		l.share(c.Client, tp.Topic, at.group)
	} else {
		at.conn = c.ID
	}
	at.from, at.reader = from, l.readers.Reader(c.Client, cmp.Or(at.group, c.Client.Name), stream)
	l.reads(c.Client).topics[at.reader] = tp.Topic
	if at.group == "" {
		at.reader.Kind = history.Standalone
		return
	}
	l.readers.NotePosition(at.reader, tp.Partition, from)
	if at.resets {
		at.resets = false
		l.readers.NoteReset(at.reader, tp.Partition)
	}
	l.readers.NoteRead(c, at.group, tp)
}

// fetchFailed notes that a client gets an error for a partition.
func (l *account) fetchFailed(k *gateway.Client, tp wire.TopicPartition, e wire.Error) {
	if at := l.reads(k).partitions[tp]; at != nil {
		at.resets = at.resets || e == wire.OffsetOutOfRange
		l.readers.NoteFailure(at.group, tp)
	}
}

// membership is the task of a group's heartbeats and commits. Its other tasks are its partitions.
type membership struct{}

// coordinatorResponds notes the response to a join, a heartbeat or a commit. A rebalance also happens when nothing has failed.
func (l *account) coordinatorResponds(c *gateway.Conn, group string, e wire.Error) {
	l.readers.NoteTask(c, group, membership{})
	if e != wire.None && e != wire.RebalanceInProgress {
		l.readers.NoteFailure(group, membership{})
	}
}

// share notes that the consumers with one client.id cannot be told apart on a topic.
func (l *account) share(k *gateway.Client, topic string, groups ...string) {
	r := l.reads(k)
	for _, g := range groups {
		if !slices.Contains(r.shared[topic], g) {
			r.shared[topic] = append(r.shared[topic], g)
		}
	}
}

// sharers are the groups that a reader may stand for; nil if its own is certain.
func (l *account) sharers(r *gateway.Reader) []string {
	reads := l.reads(r.Client)
	return reads.shared[reads.topics[r]]
}

func (l *account) ambiguous(r *gateway.Reader) bool { return l.sharers(r) != nil }

// nameSubscribers puts the groups that cannot be told apart under the name of their client.
func (l *account) nameSubscribers() {
	uncertain := map[string]bool{}
	for _, r := range l.readers.Readers() {
		for _, g := range l.sharers(r) {
			uncertain[g] = true
		}
	}
	for _, r := range l.readers.Readers() {
		if r.Kind != history.Standalone && (l.ambiguous(r) || uncertain[r.Group]) {
			r.Kind = history.Ambiguous
		}
		if len(l.sharers(r)) > 1 {
			r.Group = r.Client.Name
		}
	}
}
