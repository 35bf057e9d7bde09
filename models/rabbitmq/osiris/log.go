package osiris

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

const (
	segmentMagic = "OSIL\x00\x00\x00\x01"
	indexMagic   = "OSII\x00\x00\x00\x01"
	indexRecord  = 29
)

const defaultSegment = 500_000_000

// Config is the retention of a stream and the size of its segments.
type Config struct {
	SegmentBytes int64 // x-stream-max-segment-size-bytes; 0: 500 MB
	MaxBytes     int64 // x-max-length-bytes; 0: none
	MaxAge       int64 // x-max-age in milliseconds; 0: none
}

// Log is one member's copy of a stream.
type Log struct {
	fs       *sim.FS
	arena    *sim.Arena
	dir      string
	cfg      Config
	segments []*segment
	chunks   []place
	next     uint64 // offset
	writers  []Writer
	known    int  // chunks whose writers are in the list
	dropped  bool // retention took chunks whose writers are in it, too
	unsure   bool // a write has failed half-way
	buf      []byte
}

type segment struct {
	path        string // without its ending
	file, index *sim.File
}

// place is a chunk in a file.
type place struct {
	id, epoch uint64
	time      int64
	records   int
	size      int
	seg       *segment
	at        int64
}

// Dir is where the log of a stream lies.
func Dir(stream string) string { return "stream/" + stream }

// Open reads the log of a stream; a new one is empty. What a power loss has torn ends it.
func Open(fs *sim.FS, a *sim.Arena, stream string, cfg Config) (*Log, error) {
	if cfg.SegmentBytes == 0 {
		cfg.SegmentBytes = defaultSegment
	}
	l := &Log{fs: fs, arena: a, dir: Dir(stream), cfg: cfg}
	torn := false
	for _, name := range fs.List(l.dir) {
		base, ok := strings.CutSuffix(name, ".segment")
		if !ok {
			continue
		}
		s := &segment{path: l.dir + "/" + base}
		if torn {
			if err := l.remove(s, "unsynced-page-cache"); err != nil {
				return nil, err
			}
			continue
		}
		var err error
		if torn, err = l.load(s); err != nil {
			return nil, err
		}
	}
	return l, nil
}

// load reads the chunks of a segment; torn: it does not end with a whole one.
func (l *Log) load(s *segment) (torn bool, err error) {
	if s.file = l.fs.Open(s.path + ".segment"); s.file == nil {
		return true, nil
	}
	if s.file.Size() < int64(len(segmentMagic)) {
		return true, l.remove(s, "unsynced-page-cache")
	}
	if s.index = l.fs.Open(s.path + ".index"); s.index == nil {
		if s.index, err = l.fs.Create(s.path + ".index"); err != nil {
			return false, err
		}
	}
	l.segments = append(l.segments, s)
	contents, err := s.file.Contents()
	if err != nil {
		return false, err
	}
	first, at := len(l.chunks), len(segmentMagic)
	for at < contents.Len() {
		c, b, err := chunkIn(contents, at)
		if err != nil || (len(l.chunks) > 0 && c.ID != l.next) || check(b, func(int, int) {}) != nil {
			torn = true
			break
		}
		l.note(&c, s, int64(at))
		writersOf(b, l.wrote)
		at += c.Size
	}
	if torn {
		if err := s.file.Truncate(int64(at), "unsynced-page-cache"); err != nil {
			return false, err
		}
	}
	l.known = len(l.chunks)
	return torn, l.reindex(s, l.chunks[first:])
}

// reindex writes an index anew that does not fit its segment: a power loss takes what it likes of either.
func (l *Log) reindex(s *segment, chunks []place) error {
	b := []byte(indexMagic)
	for i := range chunks {
		b = indexEntry(b, chunks[i].id, chunks[i].epoch, chunks[i].time, chunks[i].at)
	}
	if old := make([]byte, s.index.Size()); len(old) == len(b) {
		if _, err := s.index.ReadAt(old, 0); err != nil || string(old) == string(b) {
			return err
		}
	}
	if err := s.index.Truncate(0, "index"); err != nil {
		return err
	}
	return s.index.AppendBytes(b)
}

func indexEntry(b []byte, id, epoch uint64, time, at int64) []byte {
	b = binary.BigEndian.AppendUint64(b, id)
	b = binary.BigEndian.AppendUint64(b, uint64(time))
	b = binary.BigEndian.AppendUint64(b, epoch)
	return append(binary.BigEndian.AppendUint32(b, uint32(at)), userChunk)
}

func (l *Log) note(c *wire.Chunk, s *segment, at int64) {
	l.chunks = append(l.chunks, place{c.ID, c.Epoch, c.Time, c.Records, c.Size, s, at})
	l.next = c.ID + uint64(c.Records)
}

func (l *Log) wrote(w Writer) {
	i := slices.IndexFunc(l.writers, func(x Writer) bool { return x.Pid == w.Pid })
	if i < 0 {
		l.writers = append(l.writers, w)
		return
	}
	l.writers[i].Seq = max(l.writers[i].Seq, w.Seq)
}

// Seq is the number of a writer's last write in the log.
func (l *Log) Seq(pid wire.Pid) uint64 {
	for i := range l.writers {
		if l.writers[i].Pid == pid {
			return l.writers[i].Seq
		}
	}
	return 0
}

// Next is the offset behind the last message; First that of the first one that is kept.
func (l *Log) Next() uint64 { return l.next }

// First is the offset of the first message.
func (l *Log) First() uint64 {
	if len(l.chunks) == 0 {
		return l.next
	}
	return l.chunks[0].id
}

// Tail is the last chunk; false if there is none.
func (l *Log) Tail() (wire.EpochEnd, bool) {
	if len(l.chunks) == 0 {
		return wire.EpochEnd{}, false
	}
	p := &l.chunks[len(l.chunks)-1]
	return wire.EpochEnd{Epoch: p.epoch, Chunk: p.id}, true
}

// Ends are the last chunks of all epochs.
func (l *Log) Ends() (out []wire.EpochEnd) {
	for i := range l.chunks {
		p := &l.chunks[i]
		if k := len(out); k > 0 && out[k-1].Epoch == p.epoch {
			out[k-1].Chunk = p.id
		} else {
			out = append(out, wire.EpochEnd{Epoch: p.epoch, Chunk: p.id})
		}
	}
	return out
}

// Write appends messages as one chunk.
func (l *Log) Write(epoch uint64, now int64, list []*wire.StreamWrite) (wire.Chunk, error) {
	var writers []Writer
	for _, m := range list {
		if i := slices.IndexFunc(writers, func(w Writer) bool { return w.Pid == m.From }); i < 0 {
			writers = append(writers, Writer{m.From, m.Seq})
		} else {
			writers[i].Seq = m.Seq
		}
	}
	c := build(l.arena, epoch, l.next, now, list, writers)
	for _, w := range writers {
		l.wrote(w)
	}
	all := l.known == len(l.chunks)
	err := l.put(&c, now)
	if all {
		l.known = len(l.chunks)
	}
	return c, err
}

// Accept appends a chunk of the writer. Who writes next reads the log anew.
func (l *Log) Accept(c *wire.Chunk) error {
	if c.ID != l.next && len(l.chunks) > 0 {
		return fmt.Errorf("chunk %d at offset %d", c.ID, l.next)
	}
	return l.put(c, c.Time)
}

func (l *Log) put(c *wire.Chunk, now int64) (err error) {
	defer func() { l.unsure = l.unsure || err != nil }()
	s, err := l.segment(c.ID, now)
	if err != nil {
		return err
	}
	at := s.file.Size()
	if err := s.file.Append(c.Refs...); err != nil {
		return err
	}
	if err := s.index.AppendBytes(indexEntry(make([]byte, 0, indexRecord), c.ID, c.Epoch, c.Time, at)); err != nil {
		return err
	}
	l.note(c, s, at)
	return nil
}

// segment is the file for the next chunk. With a new one retention is evaluated.
func (l *Log) segment(id uint64, now int64) (*segment, error) {
	if k := len(l.segments); k > 0 && l.segments[k-1].file.Size() < l.cfg.SegmentBytes {
		return l.segments[k-1], nil
	}
	s := &segment{path: fmt.Sprintf("%s/%020d", l.dir, id)}
	var err error
	if s.file, err = l.fs.Create(s.path + ".segment"); err != nil {
		return nil, err
	}
	if s.index, err = l.fs.Create(s.path + ".index"); err != nil {
		return nil, err
	}
	if err := s.file.AppendBytes([]byte(segmentMagic)); err != nil {
		return nil, err
	}
	if err := s.index.AppendBytes([]byte(indexMagic)); err != nil {
		return nil, err
	}
	l.segments = append(l.segments, s)
	return s, l.retain(now)
}

// Size returns the bytes in all segments.
func (l *Log) Size() (total int64) {
	for _, s := range l.segments {
		total += s.file.Size()
	}
	return total
}

// retain removes whole segments, oldest first and never the last, beyond a limit of size or age
// (osiris_retention.erl).
func (l *Log) retain(now int64) error {
	total := l.Size()
	for len(l.segments) > 1 {
		s := l.segments[0]
		k := 0
		for k < len(l.chunks) && l.chunks[k].seg == s {
			k++
		}
		old := l.cfg.MaxAge > 0 && k > 0 && l.chunks[k-1].time < now-l.cfg.MaxAge
		if !old && (l.cfg.MaxBytes == 0 || total-s.file.Size() < l.cfg.MaxBytes) {
			return nil
		}
		total -= s.file.Size()
		if err := l.remove(s, "retention"); err != nil {
			return err
		}
		l.segments, l.chunks = l.segments[1:], slices.Clone(l.chunks[k:])
		l.known, l.dropped = max(l.known-k, 0), true
	}
	return nil
}

func (l *Log) remove(s *segment, why string) error {
	for _, end := range []string{".segment", ".index"} {
		if l.fs.Exists(s.path + end) {
			if err := l.fs.Remove(s.path+end, why); err != nil {
				return err
			}
		}
	}
	return nil
}

// Follow cuts the log to where it agrees with a writer's, whose log begins at first and whose epochs end so
// (osiris_log:init_acceptor). Next is where it goes on. why is what the biography of a message says that is cut.
func (l *Log) Follow(first uint64, ends []wire.EpochEnd, why string) error {
	keep := len(l.chunks)
	for ; keep > 0; keep-- {
		p := &l.chunks[keep-1]
		if slices.ContainsFunc(ends, func(e wire.EpochEnd) bool { return e.Epoch == p.epoch && e.Chunk >= p.id }) {
			break
		}
	}
	if keep > 0 && l.chunks[keep-1].id+uint64(l.chunks[keep-1].records) < first {
		keep = 0 // the writer keeps nothing that it could go on from
	}
	for len(l.segments) > 0 {
		s := l.segments[len(l.segments)-1]
		if keep > 0 && l.chunks[keep-1].seg == s {
			break
		}
		if err := l.remove(s, why); err != nil {
			return err
		}
		l.segments = l.segments[:len(l.segments)-1]
	}
	if l.next = first; keep > 0 {
		p := &l.chunks[keep-1]
		l.next = p.id + uint64(p.records)
		if err := p.seg.file.Truncate(p.at+int64(p.size), why); err != nil {
			return err
		}
		n := 0
		for i := range l.chunks[:keep] {
			if l.chunks[i].seg == p.seg {
				n++
			}
		}
		if err := p.seg.index.Truncate(int64(len(indexMagic)+n*indexRecord), why); err != nil {
			return err
		}
	}
	l.chunks = l.chunks[:keep]
	l.dropped = l.dropped || keep < l.known
	return nil
}

// From are the chunks from an offset on, at most n.
func (l *Log) From(offset uint64, n int) (out []wire.Chunk, err error) {
	for i := l.chunkAt(offset); i < len(l.chunks) && len(out) < n; i++ {
		p := &l.chunks[i]
		c := wire.Chunk{ID: p.id, Epoch: p.epoch, Time: p.time, Records: p.records, Size: p.size}
		if c.Refs, err = p.seg.file.Read(p.at, p.size, nil); err != nil {
			return nil, err
		}
		out = append(out, c)
	}
	return out, nil
}

// Since returns the offset of the first chunk with a timestamp of at least millis, or Next if there is none.
func (l *Log) Since(millis int64) uint64 {
	if i := slices.IndexFunc(l.chunks, func(p place) bool { return p.time >= millis }); i >= 0 {
		return l.chunks[i].id
	}
	return l.next
}

// chunkAt is the index of the chunk with an offset, or of the first behind it.
func (l *Log) chunkAt(offset uint64) int {
	i, _ := slices.BinarySearchFunc(l.chunks, offset, func(p place, o uint64) int {
		switch {
		case p.id+uint64(p.records) <= o:
			return -1
		case p.id > o:
			return 1
		}
		return 0
	})
	return i
}

// Read returns the messages of the chunk with an offset, from there on; none behind the end. An error is a chunk that
// the disk has damaged.
func (l *Log) Read(offset uint64) (out []Entry, err error) {
	i := l.chunkAt(offset)
	if i == len(l.chunks) {
		return nil, nil
	}
	p := &l.chunks[i]
	if cap(l.buf) < p.size {
		l.buf = make([]byte, p.size)
	}
	b := l.buf[:p.size]
	if _, err := p.seg.file.ReadAt(b, p.at); err != nil {
		return nil, err
	}
	at := p.id
	bad := false
	err = check(b, func(from, n int) {
		e := Entry{Offset: at}
		at++
		if e.Offset < offset {
			return
		}
		body, ok := decodeHead(b[from:from+n], &e)
		bad = bad || !ok
		if !ok {
			return
		}
		if k := n - body; k > 0 {
			refs, err := p.seg.file.Read(p.at+int64(from+body), k, nil)
			if err == nil && len(refs) == 1 && int(refs[0].Len) == k {
				e.Body = refs[0]
			} else {
				e.Body = l.arena.Put(b[from+body : from+n])
			}
		}
		out = append(out, e)
	})
	if bad {
		err = ErrChunk
	}
	return out, err
}

// Close forgets the files; they stay.
func (l *Log) Close() {
	for _, s := range l.segments {
		s.file.Close()
		s.index.Close()
	}
}

// Delete removes the log.
func (l *Log) Delete(why string) error {
	l.Close()
	if !l.fs.Exists(l.dir) {
		return nil
	}
	return l.fs.Remove(l.dir, why)
}

// Scan visits the bodies of all messages that a disk holds.
func Scan(fs *sim.FS, a *sim.Arena, visit func(body []byte)) {
	for _, stream := range fs.List("stream") {
		for _, name := range fs.List("stream/" + stream) {
			f := fs.Open("stream/" + stream + "/" + name)
			if f == nil || !strings.HasSuffix(name, ".segment") {
				continue
			}
			contents, err := f.Contents()
			if err != nil {
				continue
			}
			for at := len(segmentMagic); at < contents.Len(); {
				c, b, err := chunkIn(contents, at)
				if err != nil {
					break
				}
				_ = check(b, func(from, n int) {
					if body, ok := decodeHead(b[from:from+n], &Entry{}); ok {
						visit(b[from+body : from+n])
					}
				})
				at += c.Size
			}
		}
	}
}

// Behind is the offset behind the chunk with an id.
func (l *Log) Behind(chunk uint64) uint64 {
	if i := l.chunkAt(chunk); i < len(l.chunks) {
		return l.chunks[i].id + uint64(l.chunks[i].records)
	}
	return l.next
}
