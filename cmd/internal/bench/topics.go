package bench

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"
)

var topics = experiment{
	id:     "topics",
	title:  "One log for all topics versus one file per partition (1 KiB messages)",
	lesson: "With few partitions, one file per partition (Kafka) performs as well as a single CommitLog (RocketMQ). With thousands, sequential writes become small scattered ones, and every file needs its own fsync.\nThe CommitLog does not slow down as queues are added, but it needs a second write, the 20-byte queue entry, and lagging consumers cause random reads.",
	run:    runTopics,
}

func runTopics(b *bench) error {
	counts := []int{1, 16, 256, 1024, 4096}
	if b.opt.Quick {
		counts = []int{1, 64, 1024}
	}
	for _, n := range counts {
		if err := b.filePerPartition(n); errors.Is(err, syscall.EMFILE) {
			b.note("cannot open %d files at once (see ulimit -n)", n)
		} else if err != nil {
			return err
		}
		if err := b.commitLog(n); errors.Is(err, ErrUnavailable) {
			b.note("the CommitLog with queues was not measured: %v", err)
		} else if err != nil {
			return err
		}
	}
	return nil
}

// many are n open files.
func (b *bench) many(n int) (files []*os.File, release func(), err error) {
	release = func() {
		for _, f := range files {
			f.Close()
			os.Remove(f.Name())
		}
	}
	for i := range n {
		f, err := b.file(fmt.Sprintf("p%d", i))
		if err != nil {
			release()
			return nil, nil, err
		}
		files = append(files, f)
	}
	return files, release, nil
}

// timedSync brings files to the disk within the measurement, and gives its own share of the time too.
func (b *bench) timedSync(files []*os.File, took *time.Duration) func() error {
	return func() error {
		start := time.Now()
		for _, f := range files {
			if err := b.ctx.Err(); err != nil {
				return err
			}
			if err := f.Sync(); err != nil {
				return err
			}
		}
		*took = time.Since(start)
		return nil
	}
}

func (b *bench) filePerPartition(n int) error {
	files, release, err := b.many(n)
	if err != nil {
		return err
	}
	defer release()
	body := noise(message)
	var rnd draws
	var took time.Duration
	err = b.measure(plan{name: fmt.Sprintf("file-per-partition/%d", n), bytes: message, limit: b.opt.Size / message,
		step:  func(int64) error { _, err := files[rnd.below(int64(n))].Write(body); return err },
		after: b.timedSync(files, &took)})
	b.syncShare(err, took)
	return err
}

// syncShare adds to the last row how long the syncs at its end took.
func (b *bench) syncShare(err error, took time.Duration) {
	if err == nil {
		row := &b.out.Rows[len(b.out.Rows)-1]
		row.Extra = append(row.Extra, Value{float64(took.Nanoseconds()), "ns/final-sync"})
	}
}

// commitLog appends to one file, and puts an entry of 20 bytes into the mapped queue file of the
// partition; as in the broker, only the log counts as durable, because the queues can be made from it.
func (b *bench) commitLog(n int) error {
	f, err := b.file("commitlog")
	if err != nil {
		return err
	}
	defer f.Close()
	limit := b.opt.Size / message
	perQueue := (limit/int64(n)*2 + 64) * denseItem
	q, err := b.file("queues")
	if err != nil {
		return err
	}
	defer q.Close()
	if err := q.Truncate(perQueue * int64(n)); err != nil {
		return err
	}
	mem, err := mapForWriting(q, perQueue*int64(n))
	if err != nil {
		return err
	}
	defer unmap(mem)
	body := noise(message)
	ends := make([]int64, n)
	var rnd draws
	var took time.Duration
	err = b.measure(plan{name: fmt.Sprintf("commit-log/%d", n), bytes: message, limit: limit,
		step: func(i int64) error {
			if _, err := f.Write(body); err != nil {
				return err
			}
			k := rnd.below(int64(n))
			at := k*perQueue + ends[k]
			binary.BigEndian.PutUint64(mem[at:], uint64(i*message))
			binary.BigEndian.PutUint32(mem[at+8:], message)
			ends[k] = (ends[k] + denseItem) % perQueue
			return nil
		}, after: b.timedSync([]*os.File{f}, &took)})
	b.syncShare(err, took)
	return err
}
