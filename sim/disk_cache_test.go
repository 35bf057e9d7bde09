package sim

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

const (
	oneMB       = 1_000_000
	cacheMemory = 40 * oneMB
)

// cacheRig is a host with little memory, whose threads write and read as fast as they can.
type cacheRig struct {
	t    require.TestingT
	w    *World
	d    *Disk
	prog *diskProg
}

func newCacheRig(t require.TestingT, bandwidth int64) *cacheRig {
	w := NewWorld(1, NetSpec{})
	h := w.AddHost("h", HostSpec{Memory: cacheMemory, Disk: DiskSpec{Write: 20 * Microsecond, Fsync: Millisecond, Bandwidth: bandwidth}})
	return &cacheRig{t, w, h.Disk(0), startProg(w, h)}
}

func (r *cacheRig) pass(d Time) { r.w.K.Run(r.w.Now() + d) }

// repeat calls step on a lane with offsets that are size apart, up to total.
func (r *cacheRig) repeat(lane, size int, total int64, step func(off int64)) {
	off := int64(0)
	var next func(*Proc)
	next = func(*Proc) {
		step(off)
		off += int64(size)
		if off < total {
			r.prog.run(lane, next)
		}
	}
	r.prog.run(lane, next)
}

// write starts a thread that fills a file of its own, and never syncs it.
func (r *cacheRig) write(lane, size int, total int64, mapped bool) *File {
	f, err := r.prog.p.FS(0).Create(strconv.Itoa(lane))
	require.NoError(r.t, err)
	ref, _ := r.w.Arena.Alloc(size)
	if mapped {
		require.NoError(r.t, f.Allocate(total))
		r.repeat(lane, size, total, func(off int64) { f.StoreRef(off, ref) })
	} else {
		r.repeat(lane, size, total, func(int64) { require.NoError(r.t, f.Append(ref)) })
	}
	return f
}

// read starts a thread that reads [from, to).
func (r *cacheRig) read(lane int, f *File, from, to int64) {
	r.repeat(lane, oneMB, to-from, func(off int64) {
		_, err := f.Read(from+off, oneMB, nil)
		require.NoError(r.t, err)
	})
}

func TestWritersSustainTheBandwidthOfTheDisk(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		bandwidth, slowdown := rapid.Int64Range(2, 8).Draw(t, "MB/s")*oneMB, rapid.Int64Range(1, 2).Draw(t, "slowdown")
		r := newCacheRig(t, bandwidth)
		r.d.Slow(OpAll, "", slowdown, 0)
		oneWriteEach := int64(0)
		for lane, size := range rapid.SliceOfN(rapid.IntRange(20_000, 200_000), 1, 6).Draw(t, "writes") {
			r.write(lane, size, 1<<30, rapid.Bool().Draw(t, "mapped"))
			oneWriteEach += int64(size + pageSize)
		}
		r.pass(5 * Second)
		written := r.d.Stats.Written
		for range 100 {
			busy := r.d.Busy()
			r.pass(150 * Millisecond)
			require.Equal(t, 150*Millisecond, r.d.Busy()-busy)
			require.LessOrEqual(t, r.d.Dirty(), cacheMemory/5+oneWriteEach)
		}
		require.InEpsilon(t, 15*bandwidth/slowdown, r.d.Stats.Written-written, 0.1)
		require.True(t, r.d.Condition().Throttling)
	})
}

func TestWriteBackBeginsAtTheBackgroundThreshold(t *testing.T) {
	r := newCacheRig(t, 10*oneMB)
	older := r.write(0, 100_000, cacheMemory/10, false)
	r.pass(Second)
	require.Zero(t, r.d.Busy())
	newer := r.write(1, 100_000, 100_000, false)
	r.pass(Second)
	require.Equal(t, older.Size(), older.Durable())
	require.Zero(t, newer.Durable())
}

func TestStallReachesAWriterThatMakesNoCalls(t *testing.T) {
	r := newCacheRig(t, 100*oneMB)
	r.write(0, 100_000, 30*oneMB, true)
	stall := r.d.Stall(OpAll, "")
	r.pass(60 * Second)
	require.InDelta(t, cacheMemory/5, r.d.Stats.Written, 100_000)
	r.d.Undo(stall)
	r.pass(Second)
	require.EqualValues(t, 30*oneMB, r.d.Stats.Written)
	require.False(t, r.d.Condition().Throttling)
}

func TestSyncWaitsOnlyForTheWriteBackOfItsOwnFile(t *testing.T) {
	r := newCacheRig(t, oneMB)
	large, small := r.write(0, 5*oneMB, 1, false), r.write(1, 1000, 1, false)
	r.prog.run(2, func(*Proc) { small.Sync(1); large.Sync(2) })
	r.pass(50 * Millisecond)
	require.Len(t, r.prog.log, 1)
	r.pass(4900 * Millisecond)
	require.Zero(t, large.Durable())
	r.pass(100 * Millisecond)
	require.Len(t, r.prog.log, 2)
	require.Zero(t, r.d.Dirty())
}

func TestColdReaderSharesTheDiskWithAWriter(t *testing.T) {
	r := newCacheRig(t, 10*oneMB)
	f := r.write(0, 100_000, 200*oneMB, false)
	r.pass(60 * Second)
	r.read(1, f, f.Size()-cacheMemory, f.Size())
	r.write(2, 100_000, 1<<30, false)
	r.pass(Second)
	require.Zero(t, r.d.Stats.Read, "the newest bytes were cached")
	written := r.d.Stats.Written
	r.read(1, f, 0, f.Size())
	r.pass(20 * Second)
	require.InEpsilon(t, 200*oneMB, r.d.Stats.Read+r.d.Stats.Written-written, 0.02)
	require.InEpsilon(t, 100*oneMB, r.d.Stats.Read, 0.25)
	require.True(t, r.d.Condition().ColdReads)
}

func TestUnwrittenRestOfAFileNeedsNoRead(t *testing.T) {
	r := newCacheRig(t, oneMB)
	require.NoError(t, r.write(0, oneMB, oneMB, true).Allocate(100*oneMB))
	r.pass(Second)
	r.d.Host.PowerOff(CrashNone)
	r.d.Host.PowerOn(0)
	r.pass(Second)
	r.read(0, r.prog.p.FS(0).Open("0"), 0, 100*oneMB)
	r.pass(200 * Second)
	require.EqualValues(t, oneMB, r.d.Stats.Read)
}

// Whatever happens to files, each counted byte is either cached or absent, and the device is never more than busy.
func TestPageCacheAccounting(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := newCacheRig(t, 20*oneMB)
		r.d.Host.TakeMemory(cacheMemory)
		files := []*File{r.write(0, 1, 1, false), r.write(1, 1, 1, false)}
		ref, _ := r.w.Arena.Alloc(oneMB)
		for lane := range 60 {
			f, op := files[rapid.IntRange(0, 1).Draw(t, "file")], rapid.IntRange(0, 9).Draw(t, "op")
			off, n := f.Size()-rapid.Int64Range(0, f.Size()).Draw(t, "back"), oneMB-rapid.IntRange(0, oneMB).Draw(t, "less")
			r.prog.run(lane, func(p *Proc) {
				p.Charge(Time(n) * 30)
				switch op {
				case 5:
					r.read(lane, f, f.Size()-off, 0)
				case 6:
					require.NoError(t, f.Truncate(off, ""))
				case 7:
					require.NoError(t, f.WriteRefAt(off, ref.Slice(0, uint32(n))))
				case 8:
					require.NoError(t, f.SyncNow())
				case 9:
					f.Sync(0)
				default:
					require.NoError(t, f.Append(ref.Slice(0, uint32(n))))
				}
			})
			busy := r.d.Busy()
			r.pass(20 * Millisecond)
			require.InDelta(t, int64(10*Millisecond), int64(r.d.Busy()-busy), float64(10*Millisecond))
			cached := files[0].in.counted + files[1].in.counted
			for _, f := range files {
				for _, gap := range f.in.absent {
					cached -= gap.to - gap.from
				}
			}
			require.Equal(t, cached, r.d.Host.cache.used)
		}
		r.pass(60 * Second)
		require.Zero(t, r.d.Dirty())
		require.Empty(t, r.d.writers)
	})
}
