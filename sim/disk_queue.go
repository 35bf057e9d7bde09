package sim

import (
	"math"
	"slices"
)

// The device does one thing at a time. Blocking calls go to it directly. Asynchronous syncs and the kernel's write-back
// each have a queue that hands it one turn's worth of bytes at a time, so that none of the three starves the others.

// turnsPerSecond makes a turn 40 ms long (an assumption).
const turnsPerSecond = 25

// ioQueue holds requests that complete in order.
type ioQueue struct {
	waiting  []syncReq
	onDevice int64 // bytes of the current turn that are not written yet
	credit   int64 // bytes that blocking calls moved while requests waited; the next turn is that much longer
}

func (d *Disk) queueOf(r *syncReq) *ioQueue {
	if r.p == nil {
		return &d.writeBacks
	}
	return &d.syncs
}

// submit queues a sync or a write-back of what the file holds now.
func (d *Disk) submit(r syncReq, now Time) {
	r.epoch, r.cost = d.issue(r.in, now)
	if r.p != nil {
		r.cost += d.Spec.Fsync
	}
	r.gen, r.sizes, r.upTo, r.notBefore = d.gen, d.sizes, r.in.issued, now
	q := d.queueOf(&r)
	q.waiting = append(q.waiting, r)
	if len(q.waiting) == 1 {
		d.dispatch(q)
	}
}

// dispatch hands requests to the device until the queue's turn is used up. It splits the request that does not fit.
func (d *Disk) dispatch(q *ioQueue) {
	turn := int64(math.MaxInt64)
	if d.Spec.Bandwidth > 0 {
		turn = max(d.Spec.Bandwidth/turnsPerSecond, pageSize) + q.credit
	}
	q.credit = 0
	done := 0
	for done < len(q.waiting) && q.onDevice < turn {
		r := q.waiting[done]
		left := max(0, r.upTo-r.in.dispatched)
		r.bytes = min(left, turn-q.onDevice)
		r.partial = r.bytes < left
		if r.partial {
			r.cost = 0
		} else {
			done++
		}
		r.in.dispatched += r.bytes
		q.onDevice += r.bytes
		now := max(r.notBefore, d.w.Now())
		r.cost += d.transfer(r.bytes)
		r.cost += d.slowed(r.op(), r.in.path, r.cost, max(now, d.free))
		d.start(d.register(r), now)
	}
	q.waiting = slices.Delete(q.waiting, 0, done)
}

// register returns the index by which events refer to a request.
func (d *Disk) register(r syncReq) uint32 {
	if n := len(d.spare); n > 0 {
		i := d.spare[n-1]
		d.spare, d.reqs[i] = d.spare[:n-1], r
		return i
	}
	d.reqs = append(d.reqs, r)
	return uint32(len(d.reqs) - 1)
}

// transferred follows a request that has left the device.
func (d *Disk) transferred(r *syncReq) {
	q := d.queueOf(r)
	q.onDevice -= r.bytes
	if q.onDevice == 0 && len(q.waiting) > 0 {
		d.dispatch(q)
	}
	d.writing -= r.bytes
	d.writeBackExcess()
	d.wakeWriters()
}

// wait puts a blocking call that moves bytes on the device, and holds the caller until it is done.
func (d *Disk) wait(p *Proc, cost Time, bytes int64) { d.block(p, d.occupy(p.Clock(), cost), bytes) }

// waitSync is wait for a sync.
func (d *Disk) waitSync(p *Proc, cost Time, bytes int64) {
	d.block(p, d.commit(p.Clock(), cost, false), bytes)
}

// block holds the caller of a call that is on the device until it is done.
func (d *Disk) block(p *Proc, done Time, bytes int64) {
	for _, q := range [...]*ioQueue{&d.syncs, &d.writeBacks} {
		if len(q.waiting) > 0 {
			q.credit += bytes
		}
	}
	now := p.Clock()
	p.Charge(done - now)
	p.blocked(now, done)
}

// joinedShare: a sync that joins a commit prolongs it by a quarter of Spec.Fsync, as measured with 8 and 16 writers (cmd/dev/accuracy/cpucost).
const joinedShare = 4

// commit books a sync that is issued at a time and would take cost alone, and returns its end. Spec.Fsync of that is the commit
// of the journal with its cache flush. One commit runs at a time, and covers all syncs that were issued before it began
// (jbd2_complete_transaction). So a sync joins a commit that is still to come, and adds only the writing of its own file. last
// says that it must not pass other work.
func (d *Disk) commit(at, cost Time, last bool) Time {
	now := d.w.Now()
	d.commits = slices.DeleteFunc(d.commits, func(c Range) bool { return c.Min <= now })
	i := slices.IndexFunc(d.commits, func(c Range) bool { return c.Min > at && (!last || c.Max == d.free) })
	if i < 0 {
		end := d.occupy(at, cost)
		d.commits = append(d.commits, Range{end - cost, end})
		return end
	}
	own := cost - d.Spec.Fsync + d.Spec.Fsync/joinedShare + d.Spec.RandomAccess
	d.occupy(now, own)
	d.commits[i].Max += own
	return d.commits[i].Max
}

// transfer is the time that bytes take on the device.
func (d *Disk) transfer(bytes int64) Time {
	if d.rate.perSecond == 0 || bytes <= 0 {
		return 0
	}
	return d.rate.down(bytes)
}

// occupy books work on the device, not before earliest, and returns its end. The device idles until earliest only if it
// has no write-back to fill the time with.
func (d *Disk) occupy(earliest, cost Time) Time {
	now := d.w.Now()
	d.free = max(d.free, now)
	if earliest > d.free && len(d.writeBacks.waiting) == 0 {
		if n := len(d.gaps); n > 0 && d.gaps[n/2].Max <= now {
			d.gaps = slices.Delete(d.gaps, 0, n/2+1)
		}
		d.gaps = append(d.gaps, Range{d.free, earliest})
		d.free = earliest
	}
	d.free += cost
	d.Stats.Busy += cost
	return max(d.free, earliest+cost)
}

// Busy is the device time that has elapsed until now, without work that is still queued.
func (d *Disk) Busy() Time {
	now := d.w.Now()
	queued := max(0, d.free-now)
	for _, gap := range d.gaps {
		queued -= max(0, gap.Max-max(gap.Min, now))
	}
	return d.Stats.Busy - queued
}
