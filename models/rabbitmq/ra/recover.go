package ra

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// ErrChecksum says that a record before the last one of a write-ahead log has a wrong checksum. The file stays as it is, so every
// later boot fails too.
var ErrChecksum = i18n.Errorf("a record before the last one has a wrong checksum, so Ra refuses to recover it")

// Recover is the storage of a node that boots: snapshots, segments, and over them the write-ahead logs,
// whose entries go to segments before a new log begins (ra_log_wal:recover_wal). What is torn by a power loss
// ends a file. It fails with ErrChecksum for a write-ahead log that is damaged before its end.
func Recover(env Env, opt Options) (*Store, error) {
	if opt.MaxWAL == 0 {
		opt.MaxWAL = DefaultMaxWAL
	}
	if opt.SegmentMax == 0 {
		opt.SegmentMax = 4096
	}
	s := &Store{env: env, opt: opt, by: map[string]*Log{}}
	fs := env.FS()
	uids := map[string]*Log{}
	var wals []string
	for _, name := range fs.List(opt.Dir) {
		if strings.HasSuffix(name, ".wal") {
			wals = append(wals, opt.Dir+"/"+name)
			continue
		}
		f := fs.Open(opt.Dir + "/" + name + "/config")
		if f == nil {
			continue
		}
		queue, err := readAll(f)
		if err != nil {
			return nil, err
		}
		l := &Log{s: s, UID: name, Name: string(queue), First: 1}
		if err := l.load(); err != nil {
			return nil, err
		}
		s.logs = append(s.logs, l)
		s.by[l.Name], uids[name] = l, l
	}
	if err := s.loadMeta(uids); err != nil {
		return nil, err
	}
	for _, path := range wals {
		s.number = max(s.number, numberOf(path))
		if err := s.replay(path, uids); err != nil {
			return nil, err
		}
	}
	for _, l := range s.logs {
		if err := l.toSegments(); err != nil {
			return nil, err
		}
	}
	if err := s.newWAL(); err != nil {
		return nil, err
	}
	for _, path := range wals {
		if err := fs.Remove(path, sim.Phrase("moved from the write-ahead log to segment files")); err != nil {
			return nil, err
		}
	}
	return s, nil
}

func numberOf(path string) (n int) {
	for _, c := range path[strings.LastIndexByte(path, '/')+1:] {
		if c < '0' || c > '9' {
			break
		}
		n = 10*n + int(c-'0')
	}
	return n
}

func readAll(f *sim.File) ([]byte, error) {
	b := make([]byte, f.Size())
	if len(b) == 0 {
		return nil, nil
	}
	_, err := f.ReadAt(b, 0)
	return b, err
}

func (s *Store) loadMeta(uids map[string]*Log) error {
	path := s.opt.Dir + "/meta.dets"
	f := s.env.FS().Open(path)
	if f == nil {
		var err error
		if s.meta, err = s.env.FS().Create(path); err != nil {
			return err
		}
		return s.env.FS().SyncDir(s.opt.Dir)
	}
	s.meta = f
	b, err := readAll(f)
	if err != nil {
		return err
	}
	at := 0
	for at < len(b) {
		n := 1 + int(b[at]) + 10
		if at+n+4 > len(b) || crc32.ChecksumIEEE(b[at:at+n]) != binary.BigEndian.Uint32(b[at+n:]) {
			break
		}
		rec := b[at : at+n]
		if l := uids[string(rec[1:n-10])]; l != nil {
			l.Term = consensus.Term(binary.BigEndian.Uint64(rec[n-10:]))
			l.Vote = consensus.Member(binary.BigEndian.Uint16(rec[n-2:]))
		}
		at += n + 4
	}
	if at < len(b) {
		return f.Truncate(int64(at), sim.Phrase("torn record"))
	}
	return nil
}

// load reads snapshots and segments of a member.
func (l *Log) load() error {
	fs := l.s.env.FS()
	for _, name := range fs.List(l.dir() + "/snapshots") {
		p, err := readSnapshot(fs, l.s.env.Arena(), l.dir()+"/snapshots/"+name+"/snapshot.dat")
		if err != nil {
			return err
		}
		if p != nil && (l.Snapshot == nil || p.Index > l.Snapshot.Index) {
			l.Snapshot = p
		}
	}
	if l.Snapshot != nil {
		l.First = l.Snapshot.Index + 1
	}
	for _, name := range fs.List(l.dir()) {
		if !strings.HasSuffix(name, ".segment") {
			continue
		}
		g := &segment{path: l.dir() + "/" + name, f: fs.Open(l.dir() + "/" + name)}
		if err := g.read(l.s.env.Arena(), func(i consensus.Index, e wire.Entry) { l.found(i, e) }); err != nil {
			return err
		}
		if g.max == 0 {
			if err := fs.Remove(g.path, sim.Phrase("torn segment file")); err != nil {
				return err
			}
			continue
		}
		l.segments = append(l.segments, g)
	}
	return nil
}

// found puts an entry where it belongs: one that comes later in the files wins, and ends what was behind
// it. Entries without the one before them are of no use.
func (l *Log) found(index consensus.Index, e wire.Entry) bool {
	end := l.First + consensus.Index(len(l.Entries))
	if index < l.First || index > end {
		return false
	}
	l.Entries = append(l.Entries[:index-l.First], e)
	return true
}

// read visits the entries of a segment; max stays 0 if its head is torn.
func (g *segment) read(a *sim.Arena, visit func(i consensus.Index, e wire.Entry)) error {
	contents, err := g.f.Contents()
	if err != nil {
		return err
	}
	b, size := contents.Bytes(0, segmentHead), uint64(contents.Len())
	if len(b) < segmentHead || string(b[:len(segmentMagic)]) != segmentMagic {
		return nil
	}
	places := int(binary.BigEndian.Uint16(b[6:]))
	if contents.Len() < segmentHead+places*segmentPlace {
		return nil
	}
	g.max, b = places, contents.Append(nil, segmentHead, places*segmentPlace)
	for k := range places {
		p := b[k*segmentPlace:]
		index, term := consensus.Index(binary.BigEndian.Uint64(p)), consensus.Term(binary.BigEndian.Uint64(p[8:]))
		at, n := binary.BigEndian.Uint64(p[16:]), binary.BigEndian.Uint32(p[24:])
		if index == 0 {
			break
		}
		if at > size || uint64(n) > size-at {
			break
		}
		data := contents.Bytes(int(at), int(n))
		if crc32.ChecksumIEEE(data) != binary.BigEndian.Uint32(p[28:]) {
			break
		}
		e, ok := decode(a, g.f, int64(at), data, index, term)
		if !ok {
			break
		}
		if g.used == 0 {
			g.first = index
		}
		g.used++
		g.last = max(g.last, index)
		visit(index, e)
	}
	g.stale = max(0, len(bytes.TrimRight(b, "\x00"))-(g.used+1)*segmentPlace)
	return nil
}

// decode makes an entry of its data in a file. The body stays an extent of that file.
func decode(a *sim.Arena, f *sim.File, at int64, data []byte, index consensus.Index, term consensus.Term) (wire.Entry, bool) {
	c, head, err := wire.DecodeCommand(data)
	if err != nil {
		return wire.Entry{}, false
	}
	c.Body = extent(a, f, at+int64(head), data[head:])
	return sealRecord(a, append(make([]byte, wire.RecordHead, wire.RecordHead+head), data[:head]...), index, term, c), true
}

// extent is a range of a file as one extent; what lies in several is copied together.
func extent(a *sim.Arena, f *sim.File, at int64, b []byte) sim.Ref {
	if len(b) == 0 {
		return sim.Ref{}
	}
	refs, err := f.Read(at, len(b), nil)
	if err == nil && len(refs) == 1 && int(refs[0].Len) == len(b) {
		return refs[0]
	}
	r := a.Put(b)
	if id, ok := sim.BodyID(b); ok {
		a.Mark(r, id)
	}
	return r
}

// replay reads a write-ahead log up to its first torn frame.
func (s *Store) replay(path string, uids map[string]*Log) error {
	f := s.env.FS().Open(path)
	contents, err := f.Contents()
	if err != nil {
		return err
	}
	_, err = Frames(contents, func(uid string, index consensus.Index, term consensus.Term, at int, data []byte) bool {
		l := uids[uid]
		if l == nil {
			return true
		}
		e, ok := decode(s.env.Arena(), f, int64(at), data, index, term)
		if ok && l.found(index, e) {
			l.remember(span{index, []wire.Entry{e}})
		}
		return ok
	})
	return err
}

// Frames visits the frames of a write-ahead log, each with the data of its entry and where that begins. It ends at the first
// that is torn, or when visit returns false, and says how many bytes were whole. The error is ErrChecksum or nil.
func Frames(wal *sim.Contents, visit func(uid string, index consensus.Index, term consensus.Term, at int, data []byte) bool) (whole int, err error) {
	if string(wal.Bytes(0, len(walMagic))) != walMagic {
		return 0, nil
	}
	var names []string
	for whole = len(walMagic); ; {
		id, at, ok := frameWriter(wal, whole, &names)
		head := wal.Bytes(at, wire.RecordHead)
		if !ok || len(head) < wire.RecordHead {
			return whole, nil
		}
		n := int(binary.BigEndian.Uint32(head[4:]))
		if n < 0 || n > wal.Len()-at-wire.RecordHead {
			return whole, nil
		}
		record := wal.Bytes(at, wire.RecordHead+n)
		index, term := consensus.Index(binary.BigEndian.Uint64(record[8:])), consensus.Term(binary.BigEndian.Uint64(record[16:]))
		if stored := binary.BigEndian.Uint32(record); Checksum(record, nil) != stored {
			return whole, checkTorn(stored, wal.Bytes(at+len(record), endMark))
		}
		if !visit(names[id], index, term, at+wire.RecordHead, record[wire.RecordHead:]) {
			return whole, nil
		}
		whole = at + len(record)
	}
}

// endMark is the number of zeros that end a write-ahead log.
const endMark = 13

// checkTorn decides whether a record with a wrong checksum is the torn end of its file, by the bytes after it
// (ra_log_wal:is_last_record). Ra takes a checksum of zero, as in a hole, for none.
func checkTorn(stored uint32, after []byte) error {
	if len(after) < endMark || len(bytes.Trim(after, "\x00")) == 0 || stored == 0 {
		return nil
	}
	return ErrChecksum
}

// frameWriter reads whose a frame is, and returns an index into names and the offset of the record. A new writer is added to
// names. See Store.writerOf.
func frameWriter(wal *sim.Contents, at int, names *[]string) (id, record int, ok bool) {
	b := wal.Bytes(at, 5)
	if len(b) < 5 {
		return 0, at, false
	}
	id = int(b[0]&0x3f)<<16 | int(b[1])<<8 | int(b[2])
	if b[0]&0x40 != 0 {
		return id, at + 3, id < len(*names)
	}
	n := int(binary.BigEndian.Uint16(b[3:]))
	*names = append(*names, string(wal.Bytes(at+5, n)))
	return id, at + 5 + n, id == len(*names)-1
}

// Scan visits what a disk holds of the groups of quorum queues, whatever became of it: commands with their bodies, in write-ahead
// logs and segments, and the states of snapshots.
func Scan(fs *sim.FS, a *sim.Arena, command func(c *wire.Command, body []byte), snapshot func(state *sim.Contents)) {
	for _, node := range fs.List("quorum") {
		dir := "quorum/" + node
		for _, name := range fs.List(dir) {
			if strings.HasSuffix(name, ".wal") {
				if wal, err := fs.Open(dir + "/" + name).Contents(); err == nil {
					_, _ = Frames(wal, func(_ string, _ consensus.Index, _ consensus.Term, _ int, data []byte) bool {
						if c, head, err := wire.DecodeCommand(data); err == nil {
							command(c, data[head:])
						}
						return true
					}) // up to what cannot be read
				}
				continue
			}
			for _, file := range fs.List(dir + "/" + name) {
				if strings.HasSuffix(file, ".segment") {
					g := segment{f: fs.Open(dir + "/" + name + "/" + file)}
					_ = g.read(a, func(_ consensus.Index, e wire.Entry) { command(e.Cmd, a.Peek(e.Cmd.Body)) }) // up to what cannot be read
				}
			}
			for _, snap := range slices.Clone(fs.List(dir + "/" + name + "/snapshots")) {
				if p, err := readSnapshot(fs, a, dir+"/"+name+"/snapshots/"+snap+"/snapshot.dat"); err == nil && p != nil {
					snapshot(p.Data())
				}
			}
		}
	}
}
