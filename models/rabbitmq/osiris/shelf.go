package osiris

import "github.com/mqsim/mqsim/sim"

// Shelf keeps what is known of a node's logs while nobody but its programs has touched their disk. A stream's process begins with
// the end of the index (osiris_log:init); a log that was read once need not be read again from its beginning either.
type Shelf struct{ logs map[string]*entry }

type entry struct {
	log       *Log
	incidents uint64 // of the disk, when it was read
}

// Open is Open, of a log whose former process has ended.
func (h *Shelf) Open(fs *sim.FS, a *sim.Arena, stream string, cfg Config) (*Log, error) {
	now, calm := fs.Disk().Incidents()
	if e := h.logs[stream]; e != nil && calm && e.incidents == now {
		if l := e.log.again(fs, cfg); l != nil {
			e.log = l
			return l, nil
		}
	}
	l, err := Open(fs, a, stream, cfg)
	if err != nil {
		return nil, err
	}
	if h.logs == nil {
		h.logs = map[string]*entry{}
	}
	h.logs[stream] = &entry{l, now}
	return l, nil
}

// again is the log for another process, nil if it has to be read. What others wrote into it is looked at for its writers.
func (l *Log) again(fs *sim.FS, cfg Config) *Log {
	if l.unsure || len(l.chunks) == 0 {
		return nil
	}
	for _, s := range l.segments {
		s.file, s.index = fs.Open(s.path+".segment"), fs.Open(s.path+".index")
		if s.file == nil || s.index == nil {
			return nil
		}
	}
	if last := &l.chunks[len(l.chunks)-1]; last.seg.file.Size() != last.at+int64(last.size) {
		return nil
	}
	n := *l
	n.fs, n.buf = fs, nil
	n.cfg = cfg
	if n.cfg.SegmentBytes == 0 {
		n.cfg.SegmentBytes = defaultSegment
	}
	if n.dropped {
		n.writers, n.known, n.dropped = nil, 0, false
	}
	for ; n.known < len(n.chunks); n.known++ {
		p := &n.chunks[n.known]
		b := make([]byte, p.size)
		if _, err := p.seg.file.ReadAt(b, p.at); err != nil {
			return nil
		}
		writersOf(b, n.wrote)
	}
	return &n
}
