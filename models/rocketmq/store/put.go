package store

import (
	"encoding/binary"

	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/sim"
)

// PutStatus is the result of a put (PutMessageStatus). FLUSH_SLAVE_TIMEOUT and SLAVE_NOT_AVAILABLE
// are for the broker to give: the store does not replicate.
type PutStatus uint8

// Results of a put.
const (
	PutOK PutStatus = iota
	FlushDiskTimeout
	FlushSlaveTimeout
	SlaveNotAvailable
	ServiceNotAvailable
	CreateMappedFileFailed
	MessageIllegal
	PropertiesSizeExceeded
	OSPageCacheBusy
	UnknownError
)

var putNames = [...]string{"PUT_OK", "FLUSH_DISK_TIMEOUT", "FLUSH_SLAVE_TIMEOUT", "SLAVE_NOT_AVAILABLE", "SERVICE_NOT_AVAILABLE",
	"CREATE_MAPEDFILE_FAILED", "MESSAGE_ILLEGAL", "PROPERTIES_SIZE_EXCEEDED", "OS_PAGECACHE_BUSY", "UNKNOWN_ERROR"}

// String is the broker's name of the status.
func (p PutStatus) String() string { return putNames[p] }

// Put is the result of an append.
type Put struct {
	Status      PutStatus
	Offset      int64 // physical
	Size        int32
	QueueOffset int64
	StoreTime   int64 // milliseconds
	QueueID     int32 // where it went; not the sender's if the message is delayed
}

// End is the offset behind the record: what flush and replication have to reach.
func (p Put) End() int64 { return p.Offset + int64(p.Size) }

// Put appends a message (DefaultMessageStore.asyncPutMessage, CommitLog.asyncPutMessage). When it
// returns the message is in the page cache, or in the process with transientStorePool, and will be
// dispatched. It does not wait for flush or replicas. m is not kept.
func (s *Store) Put(m *Message) Put {
	if st := s.refusal(m); st != PutOK {
		return Put{Status: st}
	}
	var k known
	k.find(m.Properties)
	if k.delay != nil && !m.Due {
		return s.putDelayed(m)
	}
	return s.put(m, &k)
}

// putDelayed puts a message where it waits.
func (s *Store) putDelayed(m *Message) Put {
	d := s.schedule(m)
	if len(d.Properties) > maxProperties {
		return Put{Status: MessageIllegal}
	}
	var k known
	k.find(d.Properties)
	return s.put(&d, &k)
}

func (s *Store) put(m *Message, k *known) (r Put) {
	size := m.size()
	if s.tooLarge(m, size) {
		r.Status = MessageIllegal
		return r
	}
	q := s.queue(m.Topic, m.QueueID)
	now := s.env.Wall()
	f, st := s.room(int64(size), now)
	if st != PutOK {
		r.Status = st
		return r
	}
	if s.write(f, m, size, k, q, now, &r) {
		s.written(f)
	}
	return r
}

// tooLarge compares a message with maxMessageSize (CommitLog.MessageExtEncoder). What a record has beside its body is
// always less than the 64 KiB that it may have.
func (s *Store) tooLarge(m *Message, size int) bool {
	if !s.opt.LimitRecord {
		size = int(m.Body.Len)
	}
	return size > s.opt.MaxMessageSize
}

// room is the file that takes so many bytes: the last one, or a new one when it has no place for them;
// its rest is blanked then (DefaultAppendMessageCallback.doAppend, END_OF_FILE).
func (s *Store) room(size, now int64) (*mappedFile, PutStatus) {
	f, err := s.log.lastFor(0)
	if err != nil {
		return nil, CreateMappedFileFailed
	}
	head := s.head()
	if head+size+blankSize > s.opt.FileSize-f.wrote {
		s.blank(f, now)
		if f, err = s.log.lastFor(0); err != nil {
			return nil, CreateMappedFileFailed
		}
		if head+size+blankSize > s.opt.FileSize {
			return nil, MessageIllegal
		}
	}
	return f, PutOK
}

// write appends a record to a file that has room for it, and says in r where it is; false if it cannot.
func (s *Store) write(f *mappedFile, m *Message, size int, k *known, q *Queue, now int64, r *Put) bool {
	head := s.head()
	r.Offset, r.Size, r.StoreTime, r.QueueID = f.from+f.wrote+head, int32(size), now, m.QueueID
	tran := m.SysFlag & SysTransaction
	if tran == 0 || tran == SysCommit {
		// Prepared and rollback messages do not enter a queue (DefaultAppendMessageCallback.doAppend).
		r.QueueOffset = q.next
		q.next++
	}
	crc := BodyCRC(s.a.Peek(m.Body))
	if !s.writeRecord(f, m, r, crc) {
		*r = Put{Status: CreateMappedFileFailed}
		return false
	}
	f.storeTime, f.modified = now, now
	s.stats.Puts++
	s.w.K.Fold(uint64(r.Offset)<<32 ^ uint64(crc))
	d := s.enqueue()
	d.off, d.size, d.q, d.queueOff, d.storeTime, d.tran = r.Offset, r.Size, q, r.QueueOffset, now, tran
	d.tagsCode, d.key, d.keys = s.tagsCodeOf(q, k, now), s.keyOf(q, k), len(k.keys) > 0
	return true
}

// writeRecord writes a record around the body of m.
func (s *Store) writeRecord(f *mappedFile, m *Message, r *Put, crc uint32) bool {
	head := int(s.head())
	b := s.a.Draft(head + int(r.Size) - int(m.Body.Len))
	if s.ledger != nil && !s.lead(b, r) {
		return false
	}
	before, behind := b[:head+fixedSize], b[head+fixedSize:]
	m.encode((*[fixedSize]byte)(before[head:]), behind, r, crc, s.opt.StoreHost)
	var parts [3]sim.Ref
	s.append(f, int64(head)+int64(r.Size), s.puts.Wrap(s.a, parts[:0], before, m.Body, behind)...)
	return true
}

// lead puts the header of DLedger before a record.
func (s *Store) lead(b []byte, r *Put) bool {
	e := entry.Header{Size: int32(s.head()) + r.Size, Index: s.ledger.last + 1, Term: s.ledger.term, Pos: r.Offset - s.head()}
	if !s.writeIndex(&e) {
		return false
	}
	e.Put(b)
	s.ledger.push(e.Term)
	s.ledgerWrote()
	return true
}

// written wakes dispatch and flush after an append.
func (s *Store) written(f *mappedFile) {
	s.armReput()
	switch {
	case s.opt.FlushDisk == SyncFlush:
		s.group.wrote()
	case f.pooling:
		s.pool.put(f)
	case !s.opt.FlushTimed:
		s.timed.put()
	}
}

// refusal says why a put is refused before the log is touched (checkStoreStatus, checkMessage).
func (s *Store) refusal(m *Message) PutStatus {
	switch {
	case s.closing, !s.serving, s.opt.Role == Slave, s.disk.full, s.logicErr:
		return ServiceNotAvailable
	case len(m.Topic) > maxTopic, len(m.Topic) == 0:
		return MessageIllegal
	case len(m.Properties) > maxProperties:
		return PropertiesSizeExceeded
	}
	return PutOK
}

// append writes the parts of a record of n bytes.
func (s *Store) append(f *mappedFile, n int64, parts ...sim.Ref) {
	if f.pooling {
		s.pool.add(f, parts)
		return
	}
	f.f.StoreRef(f.wrote, parts...)
	f.wrote += n
}

// blank fills the rest of a file: its size and the blank magic, nothing more
// (DefaultAppendMessageCallback.doAppend, END_OF_FILE).
func (s *Store) blank(f *mappedFile, now int64) {
	var b [blankSize]byte
	binary.BigEndian.PutUint32(b[:], uint32(s.opt.FileSize-f.wrote))
	binary.BigEndian.PutUint32(b[4:], magicBlank)
	if s.ledger != nil {
		binary.BigEndian.PutUint32(b[:], entry.Blank)
		binary.BigEndian.PutUint32(b[4:], uint32(s.opt.FileSize-f.wrote))
	}
	if f.pooling {
		s.pool.fill(f, b[:])
	} else {
		f.f.Store(f.wrote, b[:])
	}
	f.wrote = s.opt.FileSize
	f.storeTime, f.modified = now, now
	s.armReput() // no record may follow that would wake the dispatcher
}
