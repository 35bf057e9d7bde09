package wire

import (
	"math"
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// ProduceRequest is Produce v11. Acks is 0, 1 or -1; nothing answers acks=0.
type ProduceRequest struct {
	ReqHeader
	Acks      int16
	TimeoutMs int32
	Parts     []ProducePart
	// Room, if the client lends it, is the memory of the answer. The client takes it back with the
	// answer, and never if it gave up waiting: the broker may still write to it.
	Room *ProduceResponse
}

// ProducePart is the one record batch of a partition, a log.Batch: RecordBatch v2 with base offset 0 and
// partition leader epoch -1.
type ProducePart struct {
	TopicPartition
	Batch sim.Ref
}

// Size counts the encoded bytes.
func (m *ProduceRequest) Size() int {
	n := m.size() + nullSize + 2 + 4 + tagSize
	if len(m.Parts) == 1 {
		return n + oneRun(compact(m.Parts[0].Topic), m.Parts[0].size())
	}
	var r runs
	for i := range m.Parts {
		p := &m.Parts[i]
		if r.begins(p.Topic) {
			r.size += compact(p.Topic)
		}
		r.size += p.size()
	}
	return n + r.total()
}

func (p *ProducePart) size() int { return 4 + compactLen(int(p.Batch.Len)) + tagSize }

// ProduceResponse answers a ProduceRequest with acks 1 or -1.
type ProduceResponse struct {
	RespHeader
	Parts []ProduceResult
	Nodes []Node // KIP-951: endpoints of the leaders that Parts hint at
}

// ProduceResult is the answer for one partition. HintLeader is -1, or on NOT_LEADER_OR_FOLLOWER the
// leader that the broker knows (KIP-951).
type ProduceResult struct {
	TopicPartition
	Err        Error
	BaseOffset int64 // -1 on error
	LogStart   int64
	AppendTime int64 // with LogAppendTime, else -1; not set on error
	HintLeader int32
	HintEpoch  int32
}

// Size counts the encoded bytes.
func (m *ProduceResponse) Size() int {
	n := m.size() + 4 + tagSize + nodesSize(m.Nodes)
	if len(m.Parts) == 1 {
		return n + oneRun(compact(m.Parts[0].Topic), m.Parts[0].size())
	}
	var r runs
	for i := range m.Parts {
		p := &m.Parts[i]
		if r.begins(p.Topic) {
			r.size += compact(p.Topic)
		}
		r.size += p.size()
	}
	return n + r.total()
}

func (p *ProduceResult) size() int {
	return 4 + 2 + 8 + 8 + 8 + nullSize + nullSize + tagSize + hint(p.HintLeader)
}

func hint(leader int32) int {
	if leader < 0 {
		return 0
	}
	return leaderHint
}

// nodesSize is the tagged NodeEndpoints field, absent when empty.
func nodesSize(nodes []Node) int {
	if len(nodes) == 0 {
		return 0
	}
	n := arrayHead(len(nodes))
	for i := range nodes {
		n += nodeSize(nodes[i].Host)
	}
	return 1 + uvarint(n) + n
}

// Fetch session epochs (KIP-227, FetchMetadata.java).
const (
	SessionInitial int32 = 0  // a full fetch that asks for a new session
	SessionFinal   int32 = -1 // a full fetch without a session, closing the one named
)

// FetchRequest is Fetch v17 of a consumer (Replica -1) or a follower. With a session (SessionID > 0,
// SessionEpoch > 0) Parts holds only added or changed partitions and Forgotten the dropped ones.
type FetchRequest struct {
	ReqHeader
	Replica      int32 // broker id of a follower; -1 consumer
	ReplicaEpoch int64 // its broker epoch
	MaxWaitMs    int32
	MinBytes     int32
	MaxBytes     int32
	SessionID    int32
	SessionEpoch int32
	Parts        []FetchPart
	Forgotten    []TopicPartition
	Rack         string // client.rack of a consumer (KIP-392)
	Committed    bool   // isolation.level=read_committed
}

// NextPart lengthens Parts by one and returns the new entry, which holds something old.
func (m *FetchRequest) NextPart() *FetchPart {
	n := len(m.Parts)
	if n == cap(m.Parts) {
		m.Parts = slices.Grow(m.Parts, 1)
	}
	m.Parts = m.Parts[:n+1]
	return &m.Parts[n]
}

// FetchPart asks for one partition.
type FetchPart struct {
	TopicPartition
	CurrentLeaderEpoch int32 // -1 unknown
	Offset             int64
	LastFetchedEpoch   int32 // epoch of the record below Offset; -1: do not check (consumers)
	LogStart           int64 // follower's log start; -1 consumer
	MaxBytes           int32
}

// Size counts the encoded bytes.
func (m *FetchRequest) Size() int {
	n := m.size() + 4 + 4 + 4 + 1 + 4 + 4 + compact(m.Rack) + tagSize
	if m.Replica >= 0 {
		n += 2 + 4 + 8 + tagSize // tagged ReplicaState
	}
	const part = 4 + 4 + 8 + 4 + 8 + 4 + tagSize
	if len(m.Parts) == 1 {
		n += oneRun(uuidSize, part)
	} else {
		var r runs
		for i := range m.Parts {
			if r.begins(m.Parts[i].Topic) {
				r.size += uuidSize
			}
			r.size += part
		}
		n += r.total()
	}
	if len(m.Forgotten) == 0 {
		return n + noRuns
	}
	return n + topicRuns(len(m.Forgotten), func(i int) string { return m.Forgotten[i].Topic }, byID,
		func(int) int { return 4 })
}

// FetchResponse answers a FetchRequest. In a session only partitions with records, an error or a
// moved high watermark or log start appear.
type FetchResponse struct {
	RespHeader
	Err       Error // of the whole request: session errors
	SessionID int32 // 0: no session was made
	Parts     []FetchResult
	Nodes     []Node
}

// Load returns the number of partitions with records, and the size of all records.
func (m *FetchResponse) Load() (partitions, bytes int) {
	for i := range m.Parts {
		if n := m.Parts[i].Bytes; n > 0 {
			partitions, bytes = partitions+1, bytes+int(n)
		}
	}
	return partitions, bytes
}

// NextPart lengthens Parts by one and returns the new entry, which holds something old.
func (m *FetchResponse) NextPart() *FetchResult {
	n := len(m.Parts)
	if n == cap(m.Parts) {
		m.Parts = slices.Grow(m.Parts, 1)
	}
	m.Parts = m.Parts[:n+1]
	return &m.Parts[n]
}

// FetchResult is one partition's data. Refs join to whole record batches; the first batch may begin
// below the offset that was asked for.
type FetchResult struct {
	TopicPartition
	Err      Error
	Bytes    int32 // sum of Refs, computed by the leader
	HW       int64
	LSO      int64
	LogStart int64
	Refs     []sim.Ref
	Note     *FetchNote // nil: nothing
}

// FetchNote is what few results have.
type FetchNote struct {
	// DivergingEpoch and its end are set if the leader found the follower's log to differ (KIP-595 truncation
	// on fetch, used by ZooKeeper mode since IBP 2.7).
	Diverging      bool
	DivergingEpoch int32
	DivergingEnd   int64
	// HintLeader is who leads the partition now, -1 for none (KIP-951).
	HintLeader int32
	HintEpoch  int32
	// ReadReplica is the broker that the consumer shall read from instead (preferredReadReplica,
	// KIP-392), -1 for none.
	ReadReplica int32
	Aborted     []AbortedTxn // with records among Refs, for read_committed
}

// Size counts the encoded bytes, records included.
func (m *FetchResponse) Size() int {
	n := m.size() + 4 + 2 + 4 + tagSize + nodesSize(m.Nodes)
	if len(m.Parts) == 1 {
		return n + oneRun(uuidSize, m.Parts[0].size())
	}
	var r runs
	for i := range m.Parts {
		if r.begins(m.Parts[i].Topic) {
			r.size += uuidSize
		}
		r.size += m.Parts[i].size()
	}
	return n + r.total()
}

func (p *FetchResult) size() int {
	n := 4 + 2 + 8 + 8 + 8 + nullSize + 4 + compactLen(int(p.Bytes)) + tagSize
	if p.Note != nil {
		n += p.Note.size()
	}
	return n
}

func (n *FetchNote) size() int {
	size := len(n.Aborted)*(8+8+tagSize) + hint(n.HintLeader)
	if n.Diverging {
		size += divergeSize
	}
	return size
}

// Timestamps of ListOffsets with a meaning.
const (
	LatestTimestamp   int64 = -1
	EarliestTimestamp int64 = -2
)

// ListOffsetsRequest is ListOffsets v9.
type ListOffsetsRequest struct {
	ReqHeader
	Replica   int32 // -1 consumer
	Committed bool  // isolation.level=read_committed
	Parts     []ListOffsetsPart
}

// ListOffsetsPart asks for the offset at a timestamp.
type ListOffsetsPart struct {
	TopicPartition
	CurrentLeaderEpoch int32
	Timestamp          int64
}

// Size counts the encoded bytes.
func (m *ListOffsetsRequest) Size() int {
	return m.size() + 4 + 1 + tagSize + topicRuns(len(m.Parts),
		func(i int) string { return m.Parts[i].Topic }, byName, func(int) int { return 4 + 4 + 8 + tagSize })
}

// ListOffsetsResponse answers it.
type ListOffsetsResponse struct {
	RespHeader
	Parts []ListOffsetsResult
}

// ListOffsetsResult is one partition's answer; Offset -1: no record has such a timestamp.
type ListOffsetsResult struct {
	TopicPartition
	Err         Error
	Timestamp   int64
	Offset      int64
	LeaderEpoch int32
}

// Size counts the encoded bytes.
func (m *ListOffsetsResponse) Size() int {
	return m.size() + 4 + tagSize + topicRuns(len(m.Parts),
		func(i int) string { return m.Parts[i].Topic }, byName, func(int) int { return 4 + 2 + 8 + 8 + 4 + tagSize })
}

// OffsetsForLeaderEpochRequest is OffsetForLeaderEpoch v4.
type OffsetsForLeaderEpochRequest struct {
	ReqHeader
	Replica int32
	Parts   []EpochPart
}

// EpochPart asks for the end offset of an epoch.
type EpochPart struct {
	TopicPartition
	CurrentLeaderEpoch int32
	LeaderEpoch        int32
}

// Size counts the encoded bytes.
func (m *OffsetsForLeaderEpochRequest) Size() int {
	return m.size() + 4 + tagSize + topicRuns(len(m.Parts),
		func(i int) string { return m.Parts[i].Topic }, byName, func(int) int { return 4 + 4 + 4 + tagSize })
}

// OffsetsForLeaderEpochResponse answers it.
type OffsetsForLeaderEpochResponse struct {
	RespHeader
	Parts []EpochResult
}

// EpochResult is the largest epoch not above the one asked for and its end offset; both -1: undefined.
type EpochResult struct {
	TopicPartition
	Err         Error
	LeaderEpoch int32
	EndOffset   int64
}

// Size counts the encoded bytes.
func (m *OffsetsForLeaderEpochResponse) Size() int {
	return m.size() + 4 + tagSize + topicRuns(len(m.Parts),
		func(i int) string { return m.Parts[i].Topic }, byName, func(int) int { return 2 + 4 + 4 + 8 + tagSize })
}

// MaxTimestamp asks ListOffsets for the record with the largest timestamp (KIP-734).
const MaxTimestamp = -3

// Millis converts a timeout to the protocol's 32 bits of milliseconds. A longer one becomes the longest, which outlasts any run.
func Millis(d sim.Time) int32 { return int32(min(d/sim.Millisecond, math.MaxInt32)) }
