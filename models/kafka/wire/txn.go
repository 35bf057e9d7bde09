package wire

// InitProducerIdRequest is InitProducerId v5. ProducerID and Epoch are -1 for a new id, else the pair
// whose epoch the client wants bumped (KIP-360).
type InitProducerIdRequest struct {
	ReqHeader
	Transactional string // transactional.id, "" of a producer without transactions
	TimeoutMs     int32  // transaction.timeout.ms
	ProducerID    int64
	Epoch         int16
}

// Size counts the encoded bytes.
func (m *InitProducerIdRequest) Size() int {
	return m.size() + compact(m.Transactional) + 4 + 8 + 2 + tagSize
}

// InitProducerIdResponse answers it.
type InitProducerIdResponse struct {
	RespHeader
	Err        Error
	ProducerID int64
	Epoch      int16
}

// Size counts the encoded bytes.
func (m *InitProducerIdResponse) Size() int { return m.size() + 4 + 2 + 8 + 2 + tagSize }

// AddPartitionsToTxnRequest is AddPartitionsToTxn v3: a producer is about to write to partitions for the first time
// in its transaction.
type AddPartitionsToTxnRequest struct {
	ReqHeader
	Transactional string
	ProducerID    int64
	Epoch         int16
	Parts         []TopicPartition
}

// Size counts the encoded bytes.
func (m *AddPartitionsToTxnRequest) Size() int {
	return m.size() + compact(m.Transactional) + 8 + 2 + tagSize +
		topicRuns(len(m.Parts), func(i int) string { return m.Parts[i].Topic }, byName, func(int) int { return 4 })
}

// AddPartitionsToTxnResponse answers it: all partitions or none.
type AddPartitionsToTxnResponse struct {
	RespHeader
	Err   Error
	Parts []TopicPartition
}

// Size counts the encoded bytes.
func (m *AddPartitionsToTxnResponse) Size() int {
	return m.size() + 4 + tagSize +
		topicRuns(len(m.Parts), func(i int) string { return m.Parts[i].Topic }, byName, func(int) int { return 4 + 2 + tagSize })
}

// AddOffsetsToTxnRequest is AddOffsetsToTxn v3: a producer is about to commit a group's offsets in its transaction.
type AddOffsetsToTxnRequest struct {
	ReqHeader
	Transactional string
	ProducerID    int64
	Epoch         int16
	Group         string
}

// Size counts the encoded bytes.
func (m *AddOffsetsToTxnRequest) Size() int {
	return m.size() + compact(m.Transactional) + 8 + 2 + compact(m.Group) + tagSize
}

// AddOffsetsToTxnResponse answers it.
type AddOffsetsToTxnResponse struct {
	RespHeader
	Err Error
}

// Size counts the encoded bytes.
func (m *AddOffsetsToTxnResponse) Size() int { return m.size() + 4 + 2 + tagSize }

// TxnOffsetCommitRequest is TxnOffsetCommit v3: offsets that count once the producer's transaction is committed. The
// group's coordinator answers with an OffsetCommitResponse, which has the same fields.
type TxnOffsetCommitRequest struct {
	OffsetCommitRequest
	Transactional string
	ProducerID    int64
	Epoch         int16
}

// Size counts the encoded bytes.
func (m *TxnOffsetCommitRequest) Size() int {
	return m.OffsetCommitRequest.Size() + compact(m.Transactional) + 8 + 2
}

// EndTxnRequest is EndTxn v4.
type EndTxnRequest struct {
	ReqHeader
	Transactional string
	ProducerID    int64
	Epoch         int16
	Commit        bool
	// KeepsEpoch: the client has no transaction.version 2 (KIP-890), so that its next transaction has the same epoch.
	KeepsEpoch bool
}

// Size counts the encoded bytes.
func (m *EndTxnRequest) Size() int { return m.size() + compact(m.Transactional) + 8 + 2 + 1 + tagSize }

// EndTxnResponse answers it. Since v5 (KIP-890) it names the producer id and epoch of the next transaction; before,
// ProducerID is -1.
type EndTxnResponse struct {
	RespHeader
	Err        Error
	ProducerID int64
	Epoch      int16
}

// Size counts the encoded bytes.
func (m *EndTxnResponse) Size() int {
	n := m.size() + 4 + 2 + tagSize
	if m.ProducerID >= 0 {
		n += 8 + 2
	}
	return n
}

// TxnMarker ends a transaction in one partition.
type TxnMarker struct {
	TopicPartition
	ProducerID       int64
	Epoch            int16
	Commit           bool
	CoordinatorEpoch int32
}

// WriteTxnMarkersRequest is WriteTxnMarkers v1 from a transaction coordinator to a leader.
type WriteTxnMarkersRequest struct {
	ReqHeader
	Markers []TxnMarker
}

// Size counts the encoded bytes, each marker on its own.
func (m *WriteTxnMarkersRequest) Size() int {
	n := m.size() + arrayHead(len(m.Markers)) + tagSize
	for i := range m.Markers {
		n += 8 + 2 + 1 + 4 + tagSize + oneRun(compact(m.Markers[i].Topic), 4)
	}
	return n
}

// WriteTxnMarkersResponse answers it, in the order of the markers.
type WriteTxnMarkersResponse struct {
	RespHeader
	Parts []PartError
}

// Size counts the encoded bytes.
func (m *WriteTxnMarkersResponse) Size() int {
	n := m.size() + arrayHead(len(m.Parts)) + tagSize
	for i := range m.Parts {
		n += 8 + tagSize + oneRun(compact(m.Parts[i].Topic), 4+2+tagSize)
	}
	return n
}

// AbortedTxn names a transaction whose records a read_committed consumer leaves out, from its first one on.
type AbortedTxn struct {
	ProducerID int64
	First      int64
}

// ExhaustedEpoch is the epoch from which a producer needs a new id, because the last one is kept for fencing it
// (TransactionMetadata.isEpochExhausted).
const ExhaustedEpoch = 1<<15 - 2
