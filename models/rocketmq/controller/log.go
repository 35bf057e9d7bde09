package controller

import (
	"fmt"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// eventLog is the log of events on the disk (DLedgerMmapFileStore.java): mapped files of entries and of the index.
// It serves a dledger.Member.
type eventLog struct {
	p       *sim.Proc
	fs      *sim.FS
	dir     string
	data    mapped
	index   mapped
	runs    []consensus.Run
	last    int64 // -1 without an entry
	end     int64 // position behind the newest entry
	term    int64 // of what append writes
	commit  int64 // -1 without a committed entry
	apply   func(body []byte)
	dirty   bool // the flusher is armed or at work
	syncing int
	saving  bool
}

// Timers of a log, from timerLog on.
const (
	logFlush uint16 = iota
	logSave
	logKinds
)

// indexFileSize is DLedgerMmapFileStore.DEFAULT_INDEX_FILE_SIZE.
const indexFileSize = 5 << 20 * entry.UnitSize

// openLog reads what the disk holds. apply gets the committed entries in order.
func openLog(p *sim.Proc, cfg *Config, apply func(body []byte)) (*eventLog, error) {
	dir := fmt.Sprintf("%s/dledger-n%d", cfg.Dir, cfg.Self-1)
	l := &eventLog{p: p, fs: p.FS(0), dir: dir, last: -1, commit: -1, apply: apply}
	l.data = mapped{fs: l.fs, dir: dir + "/data", size: cfg.FileSize}
	l.index = mapped{fs: l.fs, dir: dir + "/index", size: indexFileSize}
	for _, m := range []*mapped{&l.data, &l.index} {
		if err := m.load(); err != nil {
			return nil, err
		}
	}
	return l, l.recover()
}

// recover finds the end of the entries (DLedgerMmapFileStore.recover): each has to stand where it says, behind the
// one before, with no smaller term. No checksum is compared.
func (l *eventLog) recover() error {
	var b [entry.HeaderSize]byte
	for {
		n, err := l.data.read(l.end, b[:])
		if err != nil {
			return err
		}
		h, ok := entry.Parse(b[:n])
		if !ok && n > 0 && l.end%l.data.size != 0 && l.data.blank(b[:n]) {
			l.end += l.data.size - l.end%l.data.size
			continue
		}
		if !ok || h.Pos != l.end || h.Index != l.last+1 || h.Term < l.lastTerm() || l.end%l.data.size+int64(h.Size) > l.data.size {
			break
		}
		l.push(&h)
	}
	store.ReadMeta(l.fs, l.dir+"/checkpoint", func(data []byte) bool {
		at, ok := entry.ParseCheckpoint(data)
		if ok {
			l.LedgerCommit(consensus.Index(min(at, l.last) + 1))
		}
		return ok
	})
	return nil
}

func (l *eventLog) lastTerm() int64 {
	if n := len(l.runs); n > 0 {
		return int64(l.runs[n-1].Term)
	}
	return 0
}

func (l *eventLog) push(h *entry.Header) {
	if len(l.runs) == 0 || l.lastTerm() != h.Term {
		l.runs = append(l.runs, consensus.Run{First: consensus.Index(h.Index + 1), Term: consensus.Term(h.Term)})
	}
	l.last, l.end = h.Index, h.Pos+int64(h.Size)
}

// write stores an entry at its place, with its unit of the index.
func (l *eventLog) write(h *entry.Header, whole []byte) bool {
	var unit [entry.UnitSize]byte
	h.PutUnit(unit[:])
	if !l.data.write(h.Pos, whole) || !l.index.write(h.Index*entry.UnitSize, unit[:]) {
		return false
	}
	l.push(h)
	if !l.dirty {
		l.dirty = true
		l.p.After(entry.FlushEvery, timerLog+logFlush, 0)
	}
	return true
}

// place is where an entry of n bytes goes: the rest of a file without room is filled (MmapFileList.preAppend).
func (l *eventLog) place(n int64) int64 {
	if rest := l.data.size - l.end%l.data.size; n+entry.BlankSize > rest {
		l.data.fill(l.end, rest)
		return l.end + rest
	}
	return l.end
}

// append writes an entry of a leader.
func (l *eventLog) append(body []byte) bool {
	n := int64(entry.HeaderSize + len(body))
	h := entry.Header{Size: int32(n), Index: l.last + 1, Term: l.term, Pos: l.place(n)}
	b := make([]byte, entry.HeaderSize, n)
	h.Put(b)
	return l.write(&h, append(b, body...))
}

// read gives an entry from the disk.
func (l *eventLog) read(i consensus.Index) ([]byte, bool) {
	var unit [entry.UnitSize]byte
	if n, err := l.index.read(int64(i-1)*entry.UnitSize, unit[:]); err != nil || n < len(unit) {
		return nil, false
	}
	h, ok := entry.ParseUnit(unit[:])
	if !ok || int64(h.Size) > l.data.size {
		return nil, false
	}
	b := make([]byte, h.Size)
	n, err := l.data.read(h.Pos, b)
	return b, err == nil && n == len(b)
}

// LedgerState and the other exported methods are dledger.Log.
func (l *eventLog) LedgerState() consensus.State {
	return consensus.State{Runs: l.runs, Last: consensus.Index(l.last + 1)}
}

// LedgerTerm sets the term of what a leader appends.
func (l *eventLog) LedgerTerm(t consensus.Term) { l.term = int64(t) }

// LedgerRead appends the extent of an entry to dst.
func (l *eventLog) LedgerRead(i consensus.Index, dst []sim.Ref) ([]sim.Ref, int, bool) {
	b, ok := l.read(i)
	if !ok {
		return dst, 0, false
	}
	return append(dst, l.p.W.Arena.Put(b)), len(b), true
}

// LedgerAppend stores an entry that the leader sent.
func (l *eventLog) LedgerAppend(refs []sim.Ref) bool {
	var b []byte
	for _, r := range refs {
		b = append(b, l.p.W.Arena.Bytes(r)...)
	}
	h, ok := entry.Parse(b)
	if !ok || h.Index != l.last+1 || h.Pos != l.place(int64(h.Size)) {
		return false
	}
	return l.write(&h, b)
}

// LedgerTruncate removes the entries from i on. What was applied of them cannot be undone; only a member whose disk
// lost committed entries meets that.
func (l *eventLog) LedgerTruncate(i consensus.Index) error {
	var unit [entry.UnitSize]byte
	if _, err := l.index.read(int64(i-1)*entry.UnitSize, unit[:]); err != nil {
		return err
	}
	h, ok := entry.ParseUnit(unit[:])
	if !ok {
		return nil
	}
	l.last, l.end = int64(i)-2, h.Pos
	l.commit = min(l.commit, l.last)
	for len(l.runs) > 0 && l.runs[len(l.runs)-1].First >= i {
		l.runs = l.runs[:len(l.runs)-1]
	}
	return nil
}

// LedgerCommit applies the entries up to i.
func (l *eventLog) LedgerCommit(i consensus.Index) {
	for l.commit < int64(i)-1 {
		l.commit++
		if b, ok := l.read(consensus.Index(l.commit + 1)); ok {
			l.apply(b[entry.HeaderSize:])
		}
	}
	if !l.saving {
		l.saving = true
		l.p.After(entry.SaveEvery, timerLog+logSave, 0)
	}
}

// SaveVote writes term and vote; the file is not synced.
func (l *eventLog) SaveVote(t consensus.Term, vote consensus.Member) {
	_ = store.WriteMeta(l.fs, l.dir+"/currterm", entry.Vote(t, vote)) // logged only
}

// LoadVote reads them.
func (l *eventLog) LoadVote() (t consensus.Term, vote consensus.Member) {
	store.ReadMeta(l.fs, l.dir+"/currterm", func(data []byte) (ok bool) {
		t, vote, ok = entry.ParseVote(data)
		return ok
	})
	return t, vote
}

// timer flushes what is dirty, or writes the checkpoint.
func (l *eventLog) timer(kind uint16) {
	if kind == logSave {
		l.saving = false
		_ = store.WriteMeta(l.fs, l.dir+"/checkpoint", entry.Checkpoint(l.last, l.commit)) // logged only
		return
	}
	l.dirty = false
	l.syncing += l.data.sync() + l.index.sync()
}

// synced is the end of a flush; what came meanwhile is flushed next.
func (l *eventLog) synced() {
	if l.syncing--; l.syncing == 0 && (l.data.dirty || l.index.dirty) && !l.dirty {
		l.dirty = true
		l.p.After(entry.FlushEvery, timerLog+logFlush, 0)
	}
}
