package ra

import (
	"encoding/binary"
	"fmt"
	"hash/adler32"
	"hash/crc32"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// DefaultMaxWAL is the default of raft.wal_max_size_bytes.
const DefaultMaxWAL = 512 << 20

// Env is what the storage knows of its program.
type Env interface {
	FS() *sim.FS
	Arena() *sim.Arena
	// Written tells a member that its entries up to index, of that term, are durable.
	Written(l *Log, index consensus.Index, term consensus.Term)
	// Wake asks for Flush, soon, on the lane of the log's process.
	Wake()
	// Failed: a file operation failed; the storage must not be used any more.
	Failed(err error)
}

// Options are settings.
type Options struct {
	Dir        string // of the node: quorum/rabbit@n1
	MaxWAL     int64  // raft.wal_max_size_bytes; 0: DefaultMaxWAL
	SegmentMax int    // raft.segment_max_entries; 0: 4096
	SyncArg    uint32 // of File.Sync
}

// Store is the storage of one node.
type Store struct {
	env  Env
	opt  Options
	logs []*Log
	by   map[string]*Log

	wal      *sim.File
	number   int
	writers  uint32 // how many members have written to this file
	queue    []write
	syncing  bool
	inflight []write // what the running sync covers: the last of each member
	meta     *sim.File
	refs     []sim.Ref
}

// write is a run of entries that a member handed over.
type write struct {
	l *Log
	span
}

// Log is the storage of one member: what it recovered, and where it writes.
type Log struct {
	s    *Store
	UID  string
	Name string // of the queue
	Term consensus.Term
	Vote consensus.Member

	// What a boot found: entries from First on.
	First    consensus.Index
	Entries  []wire.Entry
	Snapshot *Snapshot

	server   *Server // the latest that was started on it
	segments []*segment
	mem      []span // in the write-ahead log and in no segment yet
	gone     bool
	wal      int     // number of the last write-ahead log file that has entries of this member
	writer   sim.Ref // what begins each of its entries in that file but the first
}

// span is a run of entries. It shares them with a member's log, which never overwrites any in place.
type span struct {
	first   consensus.Index
	entries []wire.Entry
}

func (s span) end() consensus.Index { return s.first + consensus.Index(len(s.entries)) }

// Snapshot is a stored state.
type Snapshot struct {
	Index   consensus.Index
	Term    consensus.Term
	Members []uint16

	arena   *sim.Arena
	file    *sim.File
	extents []sim.Ref // of the state
	state   int       // where in the file it begins
}

// Data returns the bytes of the state.
func (p *Snapshot) Data() *sim.Contents { return sim.NewContents(p.arena, p.extents...) }

// Ref returns a part of Data as an extent.
func (p *Snapshot) Ref(from, n int) sim.Ref {
	refs, err := p.file.Read(int64(p.state+from), n, nil)
	if err == nil && len(refs) == 1 && int(refs[0].Len) == n {
		return refs[0]
	}
	return p.arena.Put(p.Data().Bytes(from, n))
}

// Checksum is what Ra stores with an entry: adler32 over index and term, as a record has them, and the data.
func Checksum(record, body []byte) uint32 {
	h := adler32.New()
	h.Write(record[8:])
	h.Write(body)
	return h.Sum32()
}

// Seal encodes a command and completes its entry.
func Seal(a *sim.Arena, scratch []byte, index consensus.Index, term consensus.Term, c *wire.Command) (wire.Entry, []byte) {
	scratch = c.Encode(append(scratch[:0], make([]byte, wire.RecordHead)...))
	return sealRecord(a, scratch, index, term, c), scratch
}

// sealRecord fills in the first bytes of a record, behind which c is encoded, and makes an entry of it.
func sealRecord(a *sim.Arena, record []byte, index consensus.Index, term consensus.Term, c *wire.Command) wire.Entry {
	binary.BigEndian.PutUint32(record[4:], uint32(len(record)-wire.RecordHead)+c.Body.Len)
	binary.BigEndian.PutUint64(record[8:], uint64(index))
	binary.BigEndian.PutUint64(record[16:], uint64(term))
	binary.BigEndian.PutUint32(record, Checksum(record, a.Peek(c.Body)))
	return wire.Entry{Term: term, Cmd: c, Record: a.Put(record)}
}

const walMagic = "RAWA\x01"

func (s *Store) walPath(n int) string { return fmt.Sprintf("%s/%08d.wal", s.opt.Dir, n) }

// newWAL begins a file. ext4 writes a name with the first sync of its file; the world's file system wants
// to be asked.
func (s *Store) newWAL() error {
	s.number++
	f, err := s.env.FS().Create(s.walPath(s.number))
	if err != nil {
		return err
	}
	if err := f.AppendBytes([]byte(walMagic)); err != nil {
		return err
	}
	s.wal, s.writers = f, 0
	return s.env.FS().SyncDir(s.opt.Dir)
}

// Write hands over entries; Env.Written follows when they are durable. An index that was written before
// truncates what follows it.
func (l *Log) Write(first consensus.Index, entries []wire.Entry) {
	if l.gone || len(entries) == 0 {
		return
	}
	s := l.s
	s.queue = append(s.queue, write{l, span{first, entries}})
	if !s.syncing && len(s.queue) == 1 {
		s.env.Wake()
	}
}

// Flush writes one batch and syncs it (ra_log_wal:complete_batch). What comes meanwhile is the next batch.
func (s *Store) Flush() {
	if s.syncing || len(s.queue) == 0 {
		return
	}
	if s.wal.Size() >= s.opt.MaxWAL {
		if err := s.rollOver(); err != nil {
			s.env.Failed(err)
			return
		}
	}
	s.refs = s.refs[:0]
	for i := range s.queue {
		w := &s.queue[i]
		if w.l.gone {
			continue
		}
		for k := range w.entries {
			e := &w.entries[k]
			s.refs = append(s.refs, s.writerOf(w.l), e.Record)
			if e.Cmd.Body.Len > 0 {
				s.refs = append(s.refs, e.Cmd.Body)
			}
		}
		w.l.remember(w.span)
	}
	if err := s.wal.Append(s.refs...); err != nil {
		s.env.Failed(err)
		return
	}
	s.inflight, s.queue = s.queue, s.inflight[:0]
	s.syncing = true
	s.wal.Sync(s.opt.SyncArg)
}

// writerOf returns what precedes the next record of a member: one bit whether the writer truncates (snapshots do, here
// none), one whether its reference is known in this file, 22 bits of reference, and once the UID.
func (s *Store) writerOf(l *Log) sim.Ref {
	if l.wal == s.number {
		return l.writer
	}
	a, id := s.env.Arena(), s.writers
	s.writers, l.wal, l.writer = id+1, s.number, a.Put([]byte{0x40 | byte(id>>16), byte(id >> 8), byte(id)})
	first := binary.BigEndian.AppendUint16([]byte{byte(id >> 16), byte(id >> 8), byte(id)}, uint16(len(l.UID)))
	return a.Put(append(first, l.UID...))
}

// remember keeps entries until they are in a segment (Ra's memory tables). They replace those from the same index on.
func (l *Log) remember(s span) {
	for k := len(l.mem); k > 0 && l.mem[k-1].first >= s.first; k-- {
		l.mem = l.mem[:k-1]
	}
	if k := len(l.mem); k > 0 && l.mem[k-1].end() > s.first {
		last := &l.mem[k-1]
		last.entries = last.entries[:s.first-last.first]
	}
	if k := len(l.mem); k == 0 || !l.mem[k-1].extend(s) {
		l.mem = append(l.mem, s)
	}
}

// extend adds next to s if its entries follow those of s in the same array.
func (s *span) extend(next span) bool {
	n := len(s.entries)
	if s.end() != next.first || n == cap(s.entries) || &s.entries[:n+1][n] != &next.entries[0] {
		return false
	}
	s.entries = s.entries[:n+len(next.entries)]
	return true
}

// unsegmented yields the remembered entries in order.
func (l *Log) unsegmented(yield func(consensus.Index, *wire.Entry) bool) {
	for _, s := range l.mem {
		for i := range s.entries {
			if !yield(s.first+consensus.Index(i), &s.entries[i]) {
				return
			}
		}
	}
}

// Synced ends the sync of a batch.
func (s *Store) Synced(err error) {
	if err != nil {
		s.env.Failed(err)
		return
	}
	s.syncing = false
	done := s.inflight
	for i := range done {
		w := &done[i]
		if k := len(w.entries); !w.l.gone {
			s.env.Written(w.l, w.first+consensus.Index(k-1), w.entries[k-1].Term)
		}
		w.l, w.entries = nil, nil
	}
	s.inflight = done[:0]
	if len(s.queue) > 0 {
		s.env.Wake()
	}
}

// rollOver closes the file and moves what it holds to segments (ra_log_segment_writer).
func (s *Store) rollOver() error {
	for _, l := range s.logs {
		if err := l.toSegments(); err != nil {
			return err
		}
	}
	old := s.number
	if err := s.newWAL(); err != nil {
		return err
	}
	return s.env.FS().Remove(s.walPath(old), sim.Phrase("moved from the write-ahead log to segment files"))
}

// Save makes term and vote durable before it returns (ra_log_meta:store_sync).
func (l *Log) Save(term consensus.Term, vote consensus.Member) error {
	l.Term, l.Vote = term, vote
	b := metaRecord(l.UID, term, vote)
	if err := l.s.meta.AppendBytes(b); err != nil {
		return err
	}
	return l.s.meta.SyncNow()
}

func metaRecord(uid string, term consensus.Term, vote consensus.Member) []byte {
	b := make([]byte, 0, 16+len(uid))
	b = append(b, byte(len(uid)))
	b = append(b, uid...)
	b = binary.BigEndian.AppendUint64(b, uint64(term))
	b = binary.BigEndian.AppendUint16(b, uint16(vote))
	return binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b))
}

// Open makes the storage of a new member.
func (s *Store) Open(name, uid string) (*Log, error) {
	l := &Log{s: s, UID: uid, Name: name, First: 1}
	f, err := s.env.FS().Create(s.opt.Dir + "/" + uid + "/config")
	if err != nil {
		return nil, err
	}
	if err := f.AppendBytes([]byte(name)); err != nil {
		return nil, err
	}
	if err := f.SyncNow(); err != nil {
		return nil, err
	}
	if err := s.env.FS().SyncDir(s.opt.Dir + "/" + uid); err != nil {
		return nil, err
	}
	s.logs = append(s.logs, l)
	s.by[name] = l
	return l, nil
}

// Find is a member's storage that Recover found, nil if there is none.
func (s *Store) Find(name string) *Log { return s.by[name] }

// Delete removes a member's files.
func (l *Log) Delete(why string) {
	l.gone = true
	s := l.s
	for i := range s.logs {
		if s.logs[i] == l {
			s.logs = append(s.logs[:i], s.logs[i+1:]...)
			break
		}
	}
	delete(s.by, l.Name)
	dir := s.opt.Dir + "/" + l.UID
	if s.env.FS().Exists(dir) {
		if err := s.env.FS().Remove(dir, why); err != nil {
			s.env.Failed(err)
		}
	}
}

// Reopen gives the storage back what its member had read and written, for the next process of that member: the
// write-ahead log's process, and its memory tables, have outlived it.
func (l *Log) Reopen(entries []wire.Entry, first consensus.Index) {
	l.Entries, l.First = entries, first
}
