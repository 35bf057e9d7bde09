package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// FuzzEvent: an event that can be read is written and read again the same.
func FuzzEvent(f *testing.F) {
	yes := true
	f.Add((&event{Type: electMaster, Broker: "a", NewMaster: 2, Elected: &yes}).encode())
	f.Add((&event{Type: alterSyncStateSet, Broker: "a", Set: []int64{1, 2}}).encode())
	f.Add([]byte{0, 6, '{', '}'})
	f.Fuzz(func(t *testing.T, b []byte) {
		e, ok := decodeEvent(b)
		if !ok {
			return
		}
		again, ok := decodeEvent(e.encode())
		require.True(t, ok)
		if len(e.Set) == 0 {
			e.Set = nil // an empty set is not written
		}
		require.Equal(t, e, again)
	})
}

// logHost is a process with a log of its own.
type logHost struct {
	p       *sim.Proc
	log     *eventLog
	applied int
	err     error
}

func (h *logHost) Boot(p *sim.Proc) {
	h.p, h.applied = p, 0
	h.log, h.err = openLog(p, &Config{Dir: "dledger", FileSize: 4096}, func([]byte) { h.applied++ })
}
func (h *logHost) Timer(kind uint16, _ uint32)       { h.log.timer(kind - timerLog) }
func (h *logHost) Synced(uint32, error)              { h.log.synced() }
func (h *logHost) Accept(*sim.Conn)                  {}
func (h *logHost) Connected(*sim.Conn, error)        {}
func (h *logHost) Receive(*sim.Conn, any)            {}
func (h *logHost) Closed(*sim.Conn, sim.CloseReason) {}
func (h *logHost) Stop()                             { h.p.Exit() }

// FuzzLog: whatever files of a controller hold, its log opens, with entries that follow each other, and goes on.
func FuzzLog(f *testing.F) {
	var data, index []byte
	for i := range int64(3) {
		h := entry.Header{Size: entry.HeaderSize + 5, Index: i, Term: 1, Pos: i * (entry.HeaderSize + 5)}
		b := make([]byte, entry.HeaderSize, h.Size)
		h.Put(b)
		data = append(append(data, b...), "hello"...)
		h.PutUnit(b)
		index = append(index, b[:entry.UnitSize]...)
	}
	f.Add(data, index, entry.Checkpoint(2, 1))
	f.Add(data[:70], index, []byte("committedIndex=99\n"))
	f.Add([]byte{0xFF, 0xFF, 0xFF, 0xFF, 0, 0, 0x10, 0}, []byte{}, []byte{})
	f.Fuzz(func(t *testing.T, data, index, checkpoint []byte) {
		w := sim.NewWorld(1, sim.NetSpec{})
		h := w.AddHost("controller-1", sim.HostSpec{Cores: 1, Server: true})
		fs := h.Disk(0).FS()
		write := func(path string, size int64, b []byte) {
			file, err := fs.Create("dledger/dledger-n-1/" + path)
			require.NoError(t, err)
			require.NoError(t, file.Allocate(size))
			file.Store(0, b[:min(int64(len(b)), size)])
		}
		write("data/"+store.FileName(0), 4096, data)
		write("index/"+store.FileName(0), indexFileSize, index)
		write("checkpoint", int64(len(checkpoint)), checkpoint)
		x := &logHost{}
		svc := h.Install("server", sim.Range{}, func() sim.Program { return x })
		open := func() *eventLog {
			svc.Start()
			w.K.Run(w.Now() + sim.Second)
			require.NoError(t, x.err)
			return x.log
		}
		l := open()
		held := l.last
		require.GreaterOrEqual(t, l.end, (held+1)*entry.HeaderSize, "an entry takes room")
		l.LedgerTerm(consensus.Term(l.lastTerm()) + 1)
		require.True(t, l.append([]byte("more")))
		w.K.Run(w.Now() + sim.Second)
		svc.Kill()
		l = open()
		require.Equal(t, held+1, l.last)
		b, ok := l.read(consensus.Index(l.last + 1))
		require.True(t, ok)
		require.Equal(t, "more", string(b[entry.HeaderSize:]))
	})
}
