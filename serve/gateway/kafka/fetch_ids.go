package kafka

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// This file translates the topic IDs of Fetch (KIP-516) for the model's brokers, which know topics by name.

// firstFetchByID is the version from which Fetch has topic IDs in place of names.
const firstFetchByID = 13

// fetchVersions are the highest versions of Fetch, by the release that brought them (FetchRequest.json). Of those after
// 13, only 16 has something new for consumers: the address of a new leader (KIP-951).
var fetchVersions = []struct {
	release string
	max     int16
}{{"3.1", firstFetchByID}, {"3.5", 15}, {"3.7", 16}, {"3.9", 17}, {"4.1", 18}}

// offerTopicIDs raises the versions of Fetch to those of the cluster's release.
func (g *Gateway) offerTopicIDs(fetch *api) {
	for _, v := range fetchVersions {
		if g.c.AtLeast(v.release) {
			fetch.max = v.max
		}
	}
}

// unknownID followed by an ID is the name of a topic that never existed. No valid name begins like that, so the broker
// keeps the partition in its session and responds with an error each time, as Kafka does.
const unknownID = "#"

// fetchSession is what the gateway knows of a fetch session, or of a single fetch without one.
type fetchSession struct {
	byID bool
	// resolved has the partitions whose topic existed when they joined a session with topic IDs.
	resolved map[wire.TopicPartition]bool
}

// sessionFor returns the session that a request continues or begins (FetchManager.newContext).
func (k *call) sessionFor(m *wire.FetchRequest) (*fetchSession, wire.Error) {
	old, byID := k.c.sessions[m.SessionID], k.version >= firstFetchByID
	switch {
	case m.SessionEpoch == wire.SessionInitial || m.SessionEpoch == wire.SessionFinal:
		if old == nil {
			m.SessionID = 0 // it must not close the session of another connection, perhaps another client's
		} else {
			old.resolved = map[wire.TopicPartition]bool{}
		}
		return &fetchSession{byID, map[wire.TopicPartition]bool{}}, wire.None
	case old == nil:
		return nil, wire.FetchSessionIDNotFound
	case old.byID != byID:
		return nil, fetchSessionTopicIDError
	}
	return old, wire.None
}

// resolve returns the cluster's name of a partition in a fetch, which has either the name of the topic or its ID.
func (k *call) resolve(topic string, id [16]byte, number int32) wire.TopicPartition {
	tp := k.c.part(topic, number)
	if k.version >= firstFetchByID {
		tp.Topic = k.g.names.ids[id]
		if tp.Topic == "" {
			tp.Topic = unknownID + string(id[:])
		}
	}
	return tp
}

// fetchedID undoes what resolve does to a topic ID.
func (n *names) fetchedID(topic string) (id [16]byte) {
	if raw, ok := strings.CutPrefix(topic, unknownID); ok {
		copy(id[:], raw)
		return id
	}
	return n.known[topic]
}

// track follows the partitions of a session with topic IDs. The broker still has the logs of deleted topics, so their
// offsets are put out of range: it then responds at once and each time with an error, which translate replaces.
func (s *fetchSession) track(n *names, m *wire.FetchRequest) {
	if !s.byID {
		return
	}

	for _, tp := range m.Forgotten {
		delete(s.resolved, tp)
	}
	var deleted []wire.TopicPartition
	for _, p := range m.Parts {
		if n.out(p.Topic) == "" {
			deleted = append(deleted, p.TopicPartition)
		} else {
			s.resolved[p.TopicPartition] = true
		}
	}
	for tp := range s.resolved { //mqsim:unordered sorted below
		if n.out(tp.Topic) == "" {
			deleted = append(deleted, tp)
		}
	}

	slices.SortFunc(deleted, comparePartitions)
	for _, tp := range slices.Compact(deleted) { // the last entry of a partition counts
		*m.NextPart() = wire.FetchPart{TopicPartition: tp, Offset: -1, CurrentLeaderEpoch: -1, LastFetchedEpoch: -1, LogStart: -1}
	}
}

// translate returns a partition's result, or the error about its topic ID. Kafka resolves an ID only once in a session,
// and so finds either no topic of that name later, or one with another ID (CachedPartition.maybeResolveUnknownName).
func (s *fetchSession) translate(c *conn, p *wire.FetchResult) *wire.FetchResult {
	n := &c.g.names
	deleted := n.out(p.Topic) == ""
	unknown := p.Err == wire.UnknownTopicOrPartition && !c.knows(wire.TopicPartition{Topic: p.Topic})
	if !s.byID || (!deleted && !unknown) {
		return p
	}

	e := wire.UnknownTopicID
	if deleted && s.resolved[p.TopicPartition] {
		e = wire.UnknownTopicOrPartition
		if c.knows(c.part(n.former(p.Topic), p.Partition)) {
			e = wire.InconsistentTopicID
		}
	}
	return &wire.FetchResult{TopicPartition: p.TopicPartition, Err: e, HW: -1, LSO: -1, LogStart: -1}
}
