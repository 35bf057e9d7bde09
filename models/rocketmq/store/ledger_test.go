package store

import (
	"encoding/hex"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/dledger/entry"
	"github.com/mqsim/mqsim/sim"
)

// ledgerOptions: files so small that entries, index and blanks cross them.
func ledgerOptions() Options {
	o := testOptions()
	o.Ledger, o.LedgerIndexSize, o.FileSize = "n0", 8*entry.UnitSize, 8<<10
	return o
}

func testOptions() Options {
	o := DefaultOptions()
	o.QueueFileSize = 100 * EntrySize
	return o
}

// putEntries appends n entries of a term, each committed at once, 4 ms apart.
func putEntries(r *rig, term consensus.Term, n int) {
	for range n {
		m := r.message("A", 0, 900, AppendProperty(nil, PropTags, "x"))
		r.do(func(s *Store) {
			s.LedgerTerm(term)
			if p := s.Put(&m); p.Status != PutOK {
				r.t.Fatalf("%+v", p)
			}
			s.LedgerCommit(s.LedgerLast())
		})
		r.wait(4 * sim.Millisecond)
	}
}

// checkLedger reads every entry: its header says where and what it is, and its record is whole.
func checkLedger(t *testing.T, s *Store) {
	t.Helper()
	for i := consensus.Index(1); i <= s.LedgerLast(); i++ {
		refs, n, ok := s.LedgerRead(i, nil)
		require.True(t, ok, "entry %d of %d", i, s.LedgerLast())
		c := Cursor{head: entry.HeaderSize}
		c.Reset(s.a, refs)
		require.Equal(t, Good, c.Next(true), "entry %d", i)
		require.EqualValues(t, i-1, c.entry.Index)
		require.EqualValues(t, n, c.entry.Size)
		require.Equal(t, c.entry.Pos+entry.HeaderSize, c.Record.PhysicalOffset(), "PHYSICALOFFSET is that of the record")
	}
}

// TestLedgerLayout states the bytes of an entry's header, of its index unit and of a blank.
func TestLedgerLayout(t *testing.T) {
	r := newRig(t, 1, ledgerOptions())
	r.start()
	putEntries(r, 3, 9)
	checkLedger(t, r.s())
	s := r.s()
	read := func(path string, at int64, n int) string {
		b := make([]byte, n)
		f := s.fs.Open(path)
		defer f.Close()
		_, err := f.ReadAt(b, at)
		require.NoError(t, err)
		return hex.EncodeToString(b)
	}
	size := 0
	_, size, _ = s.LedgerRead(2, nil)
	want := fmt.Sprintf("%08x%08x%016x%016x%016x%08x%08x%08x%08x", 1, size, 1, 3, size, 0, 0, 0, size-entry.HeaderSize)
	require.Equal(t, want, read("store/dledger-n0/data/00000000000000000000", int64(size), entry.HeaderSize))
	require.Equal(t, fmt.Sprintf("%08x%016x%08x%016x%016x", 1, size, size, 1, 3),
		read("store/dledger-n0/index/00000000000000000000", entry.UnitSize, entry.UnitSize))
	used := int64(8192/size) * int64(size)
	require.Equal(t, fmt.Sprintf("ffffffff%08x", 8192-used), read("store/dledger-n0/data/00000000000000000000", used, 8))
	require.EqualValues(t, 9, s.Queue("A", 0).Max(), "dispatch steps over headers and blanks")
}

// TestLedgerTruncate replaces the tail: what comes in its place is what the log holds, also after a boot.
func TestLedgerTruncate(t *testing.T) {
	r := newRig(t, 1, ledgerOptions())
	r.start()
	putEntries(r, 1, 20)
	r.do(func(s *Store) { require.NoError(t, s.LedgerTruncate(7)) })
	require.EqualValues(t, 6, r.s().LedgerLast())
	require.EqualValues(t, 6, r.s().Queue("A", 0).Max())
	r.do(func(s *Store) { s.SetRole(Slave); s.SetRole(SyncMaster) })
	putEntries(r, 2, 5)
	r.wait(50 * sim.Millisecond)
	r.power(sim.CrashAll)
	checkLedger(t, r.s())
	require.Equal(t, []consensus.Run{{First: 1, Term: 1}, {First: 7, Term: 2}}, r.s().LedgerState().Runs)
	require.EqualValues(t, 11, r.s().LedgerLast())
}

func TestLedgerRecoversWithoutItsFirstFiles(t *testing.T) {
	r := newRig(t, 1, ledgerOptions())
	r.start()
	putEntries(r, 3, 20)
	r.do(func(s *Store) { require.NoError(t, s.log.removeFirst(WhyRetention)) })
	r.kill()
	st := r.s().LedgerState()
	require.EqualValues(t, 20, st.Last)
	require.EqualValues(t, 3, st.SnapshotTerm)
	_, _, first := r.s().LedgerRead(st.Snapshot, nil)
	_, _, deleted := r.s().LedgerRead(st.Snapshot-1, nil)
	require.True(t, first && !deleted, "the log begins with entry %d", st.Snapshot)
}

// DLedgerCommitLog.dledgerRecoverAbnormally adds up getMsgSize(), and truncates the queues at the sum. DefaultMessageStore.start
// then dispatches from the committed position. Here a header is a tenth of an entry, so a tenth of the entries begin beyond the sum.
func TestLedgerRecoveryCountsNoHeaders(t *testing.T) {
	const entries, body = 50, 9*entry.HeaderSize - Overhead - len("A")
	for name, c := range map[string]struct {
		change          func(*Options)
		graceful, later bool // later: after a thorough flush of the queues
		want            int64
	}{
		"5.3":                       {want: 45},
		"a graceful stop":           {graceful: true, want: entries},
		"without the defect":        {change: func(o *Options) { o.LedgerMiscount = false }, want: entries},
		"recheckReputOffsetFromCq":  {change: func(o *Options) { o.ReputFromEnd = false }, want: entries},
		"5.2.0 counts nothing":      {change: func(o *Options) { o.LedgerScanFails = true }, want: 0},
		"5.5 before its checkpoint": {change: func(o *Options) { o.CheckpointOffset = true }, want: entries},
		"5.5 after it":              {change: func(o *Options) { o.CheckpointOffset = true }, later: true, want: 45},
	} {
		t.Run(name, func(t *testing.T) {
			o := ledgerOptions()
			o.FileSize, o.LedgerQueues, o.LedgerMiscount, o.ReputFromEnd = 1<<20, true, true, true
			if c.change != nil {
				c.change(&o)
			}

			r := newRig(t, 1, o)
			r.start()
			for range entries {
				r.put("A", 0, body, nil)
			}
			r.do(func(s *Store) { s.LedgerCommit(entries) })
			r.wait(2 * entry.SaveEvery)
			if c.later {
				r.wait(o.QueueThorough)
			}

			if c.graceful {
				r.stop()
				r.start()
			} else {
				r.kill()
			}

			require.EqualValues(t, entries*10*entry.HeaderSize, r.s().log.max(), "the log is whole")
			require.Equal(t, c.want, r.s().Queue("A", 0).Max())
		})
	}
}

// Since 5.0, ConsumeQueue.correctMinOffset searches from the previous minimum.
func TestQueueThatRecoveryEmptiedBeginsAfterItsBlanks(t *testing.T) {
	o := ledgerOptions()
	o.LedgerQueues, o.LedgerMiscount, o.LedgerScanFails, o.ReputFromEnd, o.MinOnlyAdvances = true, true, true, true, true
	r := newRig(t, 1, o)
	r.start()
	putEntries(r, 1, 3)
	r.wait(2 * entry.SaveEvery)
	putEntries(r, 1, 2) // beyond the committed position of the checkpoint

	r.kill()
	r.do(func(s *Store) {
		s.LedgerCommit(s.LedgerLast())
		s.reput()
		s.SetRole(SyncMaster)
	})

	require.EqualValues(t, 3, r.s().Queue("A", 0).Min())
	require.EqualValues(t, 5, r.s().Queue("A", 0).Max())
}

// ReputMessageService.doReput steps over bytes that are no record on every DLedger member, and not only on the master.
func TestLedgerFollowerDoesNotWaitInsideAnEntry(t *testing.T) {
	r := newRig(t, 1, ledgerOptions())
	r.start()
	putEntries(r, 1, 3)
	r.do(func(s *Store) {
		s.SetRole(Slave)
		s.reputFrom = entry.HeaderSize / 2
		s.reput()
	})
	require.Zero(t, r.s().Behind())
}

// TestLedgerCrashAtEveryPoint cuts the power before each call that changes the disk: what is left is a
// prefix of the entries, whole ones, and everything that was flushed is in it.
func TestLedgerCrashAtEveryPoint(t *testing.T) {
	for _, kind := range []sim.CrashKind{0, sim.CrashAll} {
		for k := 0; ; k++ {
			r := newRig(t, uint64(k+1), ledgerOptions())
			r.quiet = true
			r.start()
			n, reached := 0, false
			func() {
				defer func() {
					if e := recover(); e != nil {
						if _, ok := e.(cut); !ok {
							panic(e)
						}
						reached = true
					}
				}()
				r.point = func() {
					if n++; n > k {
						panic(cut{})
					}
				}
				putEntries(r, 1, 24)
			}()
			safe := r.s().log.flushedTo
			r.point = nil
			r.power(kind)
			require.NoError(t, r.err, "k %d", k)
			checkLedger(t, r.s())
			require.GreaterOrEqual(t, r.s().log.max(), safe, "k %d: what was flushed is there", k)
			last := r.s().LedgerLast()
			putEntries(r, 2, 3)
			checkLedger(t, r.s())
			require.Equal(t, last+3, r.s().LedgerLast())
			if !reached {
				break
			}
		}
	}
}
