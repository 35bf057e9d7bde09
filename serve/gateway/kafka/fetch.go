package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// maxFetch is fetch.max.bytes of a broker.
const maxFetch = 55 << 20

// fetch reads as a consumer, whatever the client says that it is.
func (k *call) fetch(q *kmsg.FetchRequest) {
	g := k.g
	m := &wire.FetchRequest{
		Replica: -1, ReplicaEpoch: -1, MaxWaitMs: q.MaxWaitMillis, MinBytes: q.MinBytes, MaxBytes: min(q.MaxBytes, maxFetch), Committed: q.IsolationLevel == 1, Rack: q.Rack,
		SessionID: q.SessionID, SessionEpoch: q.SessionEpoch,
	}
	if k.version < 7 {
		m.SessionEpoch = wire.SessionFinal
	}
	session, refusal := k.sessionFor(m)
	if refusal != wire.None {
		r := kmsg.NewPtrFetchResponse()
		r.ErrorCode = int16(refusal)
		k.answerAfterLook(r)
		return
	}
	k.c.RepeatRead() // a fetch session names only the partitions that have changed
	for _, t := range q.Topics {
		for _, p := range t.Partitions {
			tp := k.resolve(t.Topic, t.TopicID, p.Partition)
			*m.NextPart() = wire.FetchPart{TopicPartition: tp, CurrentLeaderEpoch: p.CurrentLeaderEpoch, Offset: p.FetchOffset,
				LastFetchedEpoch: p.LastFetchedEpoch, LogStart: -1, MaxBytes: p.PartitionMaxBytes}
			if g.exists(tp) {
				g.account.fetches(k.c.Conn, g.c.Stream(tp.Topic), tp, p.FetchOffset)
			}
		}
	}
	for _, t := range q.ForgottenTopics {
		for _, p := range t.Partitions {
			m.Forgotten = append(m.Forgotten, k.resolve(t.Topic, t.TopicID, p))
		}
	}
	session.track(&g.names, m)
	k.c.ask(m, func(a wire.Response) { k.fetched(session, a.(*wire.FetchResponse)) })
}

func (k *call) fetched(session *fetchSession, m *wire.FetchResponse) {
	g := k.g
	r := kmsg.NewPtrFetchResponse()
	r.ErrorCode, r.SessionID = int16(m.Err), m.SessionID
	if m.SessionID != 0 {
		k.c.sessions[m.SessionID] = session
	}
	sense := meaning(uint16(m.Err))
	topic := ""
	for i := range m.Parts {
		p := session.translate(k.c, &m.Parts[i])
		if i == 0 || p.Topic != topic {
			topic = p.Topic
			t := kmsg.NewFetchResponseTopic()
			t.Topic, t.TopicID = g.names.out(topic), g.names.fetchedID(topic)
			r.Topics = append(r.Topics, t)
		}
		part := kmsg.NewFetchResponseTopicPartition()
		part.Partition, part.ErrorCode, part.HighWatermark, part.LastStableOffset, part.LogStartOffset = outerNumber(p.Partition), int16(p.Err), p.HW, p.LSO, p.LogStart
		if p.Err == wire.OffsetOutOfRange {
			part.LogStartOffset = -1
		}
		part.RecordBatches = g.W.Arena.Join(p.Refs, int(p.Bytes))
		if n := p.Note; n != nil {
			if n.Diverging {
				part.DivergingEpoch.Epoch, part.DivergingEpoch.EndOffset = n.DivergingEpoch, n.DivergingEnd
			}
			part.CurrentLeader.LeaderID, part.CurrentLeader.LeaderEpoch, part.PreferredReadReplica = n.HintLeader, n.HintEpoch, n.ReadReplica
			for _, t := range n.Aborted {
				x := kmsg.NewFetchResponseTopicPartitionAbortedTransaction()
				x.ProducerID, x.FirstOffset = t.ProducerID, t.First
				part.AbortedTransactions = append(part.AbortedTransactions, x)
			}
		}
		if p.Err != wire.None {
			sense.add(int64(p.Err))
			g.account.fetchFailed(k.c.Client, p.TopicPartition, p.Err)
		}
		g.account.deliver(k.c.Conn, p.TopicPartition, p.Refs)
		at := &r.Topics[len(r.Topics)-1]
		at.Partitions = append(at.Partitions, part)
	}
	for _, n := range m.Nodes {
		at := k.c.at(n.ID)
		b := kmsg.NewFetchResponseBroker()
		b.NodeID, b.Host, b.Port, b.Rack = n.ID, at.Host, at.Port, g.rack(n.ID)
		r.Brokers = append(r.Brokers, b)
	}
	k.answerWith(r, uint32(sense))
}
