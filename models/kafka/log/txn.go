package log

import (
	"encoding/binary"
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// Transactions (KIP-98). What a transactional producer appends is in the log at once; a marker, a control batch
// that the transaction coordinator has the leader append, says later whether it counts. Up to the first record of
// an open transaction reaches the last stable offset, beyond which read_committed consumers see nothing. The
// .txnindex of a segment lists the aborted transactions that ended in it.

// Marker is the record of a transaction's end (EndTransactionMarker).
type Marker struct {
	Commit           bool
	CoordinatorEpoch int32
}

// BuildMarker is the control batch that ends a producer's transaction. It empties nothing: b must be empty.
func (b *Builder) BuildMarker(timestamp, producerID int64, epoch int16, m Marker) Batch {
	kind := uint16(0)
	if m.Commit {
		kind = 1
	}
	key := binary.BigEndian.AppendUint16(make([]byte, 2, 4), kind) // version 0, type
	b.Add(timestamp, key, binary.BigEndian.AppendUint32(make([]byte, 2, 6), uint32(m.CoordinatorEpoch)))
	return b.build(attrTransactional|attrControl, producerID, epoch, None)
}

// BuildTransactional is Build for a batch that belongs to a transaction.
func (b *Builder) BuildTransactional(producerID int64, producerEpoch int16, baseSequence int32) Batch {
	return b.build(attrTransactional, producerID, producerEpoch, baseSequence)
}

// Transactional says that the batch belongs to a transaction.
func (h *Header) Transactional() bool { return h.Attributes()&attrTransactional != 0 }

// marker reads a control batch that ends a transaction.
func marker(r Records) (m Marker, ok bool) {
	if !r.Next() || len(r.Record.Key()) < 4 || len(r.Record.Value()) < 6 {
		return m, false
	}
	m.Commit = binary.BigEndian.Uint16(r.Record.Key()[2:]) == 1
	m.CoordinatorEpoch = int32(binary.BigEndian.Uint32(r.Record.Value()[2:]))
	return m, true
}

// Marker is what the present batch says about a transaction, if it is a marker.
func (c *Cursor) Marker() (Marker, bool) {
	if !c.Header.Control() || c.Header.ProducerID() == None {
		return Marker{}, false
	}
	return marker(c.Records())
}

// AbortedTxn is an entry of a .txnindex: the transaction's first record, its marker, and the last stable offset
// when that was appended.
type AbortedTxn struct {
	ProducerID          int64
	First, Last, Stable int64
}

// abortedTxnSize is AbortedTxn.TOTAL_SIZE: version 0 and four 64-bit numbers.
const abortedTxnSize = 34

func appendAborted(dst []byte, x AbortedTxn) []byte {
	dst = append(dst, 0, 0)
	for _, v := range [...]int64{x.ProducerID, x.First, x.Last, x.Stable} {
		dst = binary.BigEndian.AppendUint64(dst, uint64(v))
	}
	return dst
}

func parseAborted(b []byte) (out []AbortedTxn, err error) {
	for ; len(b) >= abortedTxnSize; b = b[abortedTxnSize:] {
		at := func(i int) int64 { return int64(binary.BigEndian.Uint64(b[2+8*i:])) }
		if b[0] != 0 || b[1] != 0 {
			return nil, ErrMalformed
		}
		out = append(out, AbortedTxn{at(0), at(1), at(2), at(3)})
	}
	if len(b) > 0 {
		return nil, ErrMalformed
	}
	return out, nil
}

// txnIndex is a segment's .txnindex (TransactionIndex). The file exists only if it has entries.
type txnIndex struct {
	file    *file
	entries []AbortedTxn
}

func openTxnIndex(fs *volume, dir string, base int64) (x txnIndex, err error) {
	path := fileName(dir, base, txnIndexSuffix)
	b, present, err := readText(fs, path)
	if err != nil || !present {
		return x, err
	}
	x.file = fs.Open(path)
	x.entries, err = parseAborted(b)
	return x, err
}

func (x *txnIndex) append(fs *volume, dir string, base int64, t AbortedTxn) (err error) {
	if x.file == nil {
		if x.file, err = fs.Create(fileName(dir, base, txnIndexSuffix)); err != nil {
			return err
		}
	}
	x.entries = append(x.entries, t)
	return x.file.AppendBytes(appendAborted(nil, t))
}

// truncateTo drops the transactions that ended at or above offset.
func (x *txnIndex) truncateTo(offset int64) error {
	n := slices.IndexFunc(x.entries, func(t AbortedTxn) bool { return t.Last >= offset })
	if n < 0 {
		return nil
	}
	x.entries = x.entries[:n]
	return x.file.Truncate(int64(n)*abortedTxnSize, "truncated")
}

// reset empties the index before a recovery writes it anew.
func (x *txnIndex) reset(fs *volume, dir string, base int64) error {
	if x.file != nil {
		x.file.Close()
	}
	*x = txnIndex{}
	if path := fileName(dir, base, txnIndexSuffix); fs.Exists(path) {
		return fs.Remove(path, "rebuilt")
	}
	return nil
}

// txnSpan is a transaction of one producer in one partition, from its first record to its marker.
type txnSpan struct{ id, first, last int64 }

// txns are the transactions that hold the last stable offset back (ProducerStateManager.ongoingTxns and
// unreplicatedTxns), each list in order of their first records.
type txns struct {
	open  []txnSpan
	ended []txnSpan // whose marker is not below the high watermark yet
}

func (t *txns) begin(id, first int64) { insertSpan(&t.open, txnSpan{id, first, None}) }

func insertSpan(list *[]txnSpan, x txnSpan) {
	i := len(*list)
	for i > 0 && (*list)[i-1].first > x.first {
		i--
	}
	*list = slices.Insert(*list, i, x)
}

// firstUnstable is the first offset that is not decided, None if all are (firstUnstableOffset).
func (t *txns) firstUnstable() int64 {
	first := int64(None)
	for _, list := range [...][]txnSpan{t.open, t.ended} {
		if len(list) > 0 && (first < 0 || list[0].first < first) {
			first = list[0].first
		}
	}
	return first
}

// FirstUnstableProducer returns the id of the producer whose transaction holds the last stable offset back; None if no
// transaction does.
func (l *Log) FirstUnstableProducer() int64 {
	t := &l.producers.txns
	for _, list := range [...][]txnSpan{t.open, t.ended} {
		if len(list) > 0 && list[0].first == t.firstUnstable() {
			return list[0].id
		}
	}
	return None
}

// replicated forgets what ended below the high watermark.
func (t *txns) replicated(hw int64) {
	t.ended = slices.DeleteFunc(t.ended, func(x txnSpan) bool { return x.last < hw })
}

// end closes a producer's transaction with the marker in h, if it wrote anything in this partition. stable is the
// last stable offset once that is replicated (ProducerAppendInfo.appendEndTxnMarker, lastStableOffset).
func (p *Producers) end(h *Header, m Marker) (span txnSpan, stable int64, had bool) {
	e := p.find(h.ProducerID())
	if e == nil {
		e = p.begin(h)
	}
	e.enter(h.ProducerEpoch())
	e.coordinatorEpoch, e.lastTimestamp = m.CoordinatorEpoch, h.MaxTimestamp()
	span = txnSpan{e.id, e.txnFirstOffset, h.LastOffset()}
	if e.txnFirstOffset == None {
		return span, None, false
	}
	e.txnFirstOffset = None
	p.txns.open = slices.DeleteFunc(p.txns.open, func(x txnSpan) bool { return x.id == e.id })
	insertSpan(&p.txns.ended, span)
	stable = span.last + 1
	if len(p.txns.open) > 0 {
		stable = p.txns.open[0].first
	}
	return span, stable, true
}

// enter takes a batch that is in the log into the producer state. s is the segment that lists the transaction if the
// batch aborts one; nil: it is listed already.
func (l *Log) enter(h *Header, records func() Records, s *segment) error {
	if !h.Control() || h.ProducerID() == None {
		l.producers.update(h)
		return nil
	}
	m, ok := marker(records())
	if !ok {
		return nil
	}
	span, stable, had := l.producers.end(h, m)
	if !had || m.Commit || s == nil {
		return nil
	}
	return s.txns.append(l.d.fs, l.path, s.base, AbortedTxn{span.id, span.first, span.last, stable})
}

// enterAll is enter for all batches of an append to s.
func (l *Log) enterAll(refs []sim.Ref, s *segment) error {
	c := NewCursor(l.d.arena, refs)
	for c.Next() {
		if err := l.enter(c.Header, c.Records, s); err != nil {
			return err
		}
	}
	return nil
}

// LastStable is the last stable offset: the high watermark, or the first offset of a transaction that is open or
// whose end is not replicated (UnifiedLog.fetchLastStableOffsetMetadata).
func (l *Log) LastStable() int64 {
	if t := &l.producers.txns; len(t.open) == 0 && len(t.ended) == 0 {
		return l.hw
	}
	return l.lastStable()
}

func (l *Log) lastStable() int64 {
	if first := l.producers.txns.firstUnstable(); first >= 0 && first < l.hw {
		return first
	}
	return l.hw
}

// Aborted are the aborted transactions with records in [from, to): what a read_committed consumer needs to leave
// them out (UnifiedLog.collectAbortedTransactions).
func (l *Log) Aborted(from, to int64, dst []AbortedTxn) []AbortedTxn {
	for i := max(l.floor(from), 0); i < len(l.segments); i++ {
		for _, t := range l.segments[i].txns.entries {
			if t.Last >= from && t.First < to {
				dst = append(dst, t)
			}
			if t.Stable >= to {
				return dst
			}
		}
	}
	return dst
}

// AppendMarker appends the end of a transaction as the coordinator's WriteTxnMarkers asks for it. An older epoch of
// the producer, or of the coordinator, is refused (ProducerAppendInfo.checkProducerEpoch, checkCoordinatorEpoch).
func (l *Log) AppendMarker(b Batch, m Marker, epoch int32, now int64) (Appended, error) {
	if l.d.offline != nil {
		return Appended{}, ErrStorage
	}
	h := headerOf(l.d.arena, b)
	if e := l.producers.find(h.ProducerID()); e != nil {
		switch {
		case h.ProducerEpoch() < e.epoch:
			return Appended{}, ErrInvalidProducerEpoch
		case m.CoordinatorEpoch < e.coordinatorEpoch:
			return Appended{}, ErrCoordinatorFenced
		}
	}
	return l.appendAtEnd(b, h, epoch, now, byBroker)
}

// AppendInTxn appends what a coordinator writes within the transaction of a producer. An older epoch of the producer is
// refused; sequence numbers are not looked at (ProducerAppendInfo.maybeValidateDataBatch).
func (l *Log) AppendInTxn(b Batch, epoch int32, now int64) (Appended, error) {
	if l.d.offline != nil {
		return Appended{}, ErrStorage
	}
	h, err := l.validate(b)
	if err != nil {
		return Appended{}, err
	}
	if e := l.producers.find(h.ProducerID()); e != nil && h.ProducerEpoch() < e.epoch {
		return Appended{}, ErrInvalidProducerEpoch
	}
	return l.appendAtEnd(b, h, epoch, now, byBroker)
}
