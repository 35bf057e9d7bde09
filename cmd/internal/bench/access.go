package bench

import (
	"errors"
	"os"
)

var access = experiment{
	id:     "access",
	title:  "Sequential versus random access (4 KiB blocks)",
	lesson: "Sequential access lets the disk and read-ahead work in large blocks, which is why brokers only append to their logs.\nIn the page cache, sequential and random access differ little; the gap appears only when data is actually written to or read from the disk.",
	run:    runAccess,
}

const block = 4 << 10

// runAccess writes and reads one file in both orders, through the page cache and to the disk.
func runAccess(b *bench) error {
	f, err := b.filled("data", b.opt.Size)
	if err != nil {
		return err
	}
	defer f.Close()
	blocks := b.opt.Size / block
	buf := noise(block)
	var rnd draws
	next := func(i int64) int64 { return i % blocks * block }
	anywhere := func(int64) int64 { return rnd.below(blocks) * block }
	for _, w := range []struct {
		name  string
		place func(int64) int64
	}{{"sequential", next}, {"random", anywhere}} {
		write := func(i int64) error { _, err := f.WriteAt(buf, w.place(i)); return err }
		if err := b.measure(plan{name: "write/" + w.name + "/page-cache", bytes: block, limit: blocks, step: write}); err != nil {
			return err
		}
		if err := f.Sync(); err != nil {
			return err
		}
		synced := func(i int64) error {
			if err := write(i); err != nil || i%256 != 255 {
				return err
			}
			return dataSync(f)
		}
		err := b.measure(plan{name: "write/" + w.name + "/sync-each-MiB", bytes: block, limit: blocks, step: synced, after: f.Sync})
		if err != nil {
			return err
		}
	}
	for _, r := range []struct {
		name   string
		place  func(int64) int64
		random bool
	}{{"sequential", next, false}, {"random", anywhere, true}} {
		if err := b.readBlocks(f, r.name, buf, r.place, r.random); err != nil {
			return err
		}
	}
	if m := memory(); m > b.opt.Size {
		b.note("the file (%d MiB) fits in memory (%d MiB), so the page-cache rows measure memory, not the disk", b.opt.Size>>20, m>>20)
	}
	return nil
}

// readBlocks reads cold, if the system can forget a file, and then what the cache holds.
func (b *bench) readBlocks(f *os.File, name string, buf []byte, place func(int64) int64, random bool) error {
	read := func(i int64) error { _, err := f.ReadAt(buf, place(i)); return err }
	if err := f.Sync(); err != nil {
		return err
	}
	stayed, err := forget(f, b.opt.Size)
	switch {
	case errors.Is(err, ErrUnavailable):
		b.note("cold reads are %v, because a file cannot be evicted from the page cache", ErrUnavailable)
	case err != nil:
		return err
	case stayed > 0.1:
		b.note("%.0f%% of the file stayed in the page cache, so cold reads were not measured; the file system may be in memory", stayed*100)
	default:
		if err := noReadAhead(f, random); err != nil {
			return err
		}
		if err := b.measure(plan{name: "read/" + name + "/cold", bytes: block, limit: b.opt.Size / block, step: read}); err != nil {
			return err
		}
		if err := noReadAhead(f, false); err != nil {
			return err
		}
		if !random {
			b.note("cold reads bypass only this machine's page cache; on a virtual machine, they may still hit the host's disk cache")
		}
	}
	warm := make([]byte, 1<<20)
	for at := int64(0); at < b.opt.Size; at += int64(len(warm)) {
		if _, err := f.ReadAt(warm[:min(int64(len(warm)), b.opt.Size-at)], at); err != nil {
			return err
		}
	}
	return b.measure(plan{name: "read/" + name + "/page-cache", bytes: block, limit: b.opt.Size / block, step: read})
}
