package sim

import (
	"slices"
)

// The kernel's write-back and the journal: see Disk.
const (
	flushInterval = 5 * Second
	dirtyExpire   = 30 * Second
)

// Kinds of the disk's events.
const (
	diskDone  uint16 = iota // a sync or a write-back is done; Arg: index into reqs
	diskFlush               // the flusher and the journal wake
)

// syncReq is a sync or a write-back of one file.
type syncReq struct {
	sizes uint64 // changes of size when it was issued
	in    *inode
	p     *Proc // nil: write-back
	arg   uint32
	epoch uint32
	gen   uint32
	cost  Time
	lane  int  // > 0: the process waits in SyncNow with its lane held
	begun bool // it was on the device

	notBefore Time
	upTo      int64 // it is complete when inode.dispatched has come this far
	bytes     int64 // of this turn on the device
	partial   bool  // further turns follow
}

func (r *syncReq) op() DiskOps {
	if r.p == nil {
		return OpWriteBack
	}
	return OpSync
}

// Sync asks for the file's bytes as they are now to be made durable and returns at once;
// Program.Synced(arg, err) follows when they are. Bytes that are written meanwhile stay dirty.
// Syncs of a disk complete in order. The name of a new file is SyncDir's business.
func (f *File) Sync(arg uint32) {
	if f.p == nil {
		panic("sim: Sync without a process: " + f.path)
	}
	if !f.ok() {
		f.p.synced(f.p.Now(), arg, ErrStaleFile)
		return
	}
	f.d.Stats.Syncs++
	f.d.submit(syncReq{in: f.in, p: f.p, arg: arg}, f.p.Now()+f.p.debt)
}

// SyncNow makes the file's bytes durable and holds the caller's lane until they are. In the world
// they count as durable at once: a power loss while the caller waits does not take them. On a
// stalled disk the call does not return (what the caller sends from now on is held), nothing is
// durable before the stall ends, and the answer here means nothing.
func (f *File) SyncNow() error {
	if !f.ok() {
		return ErrStaleFile
	}
	d, in, p := f.d, f.in, f.p
	if p == nil {
		d.settleNow(in)
		return nil
	}
	d.Stats.Syncs++
	now := p.Now() + p.debt
	if d.stalled(OpSync, in.path) {
		d.submit(syncReq{in: in, p: p, lane: p.holdLane()}, now)
		return nil
	}
	epoch, seeks := d.issue(in, now)
	bytes := d.takeOver(in)
	cost := d.Spec.Fsync + seeks + d.transfer(bytes)
	d.waitSync(p, cost+d.slowed(OpSync, in.path, cost, max(now, d.free)), bytes)
	if err := d.fails(OpSync, in.path); err != nil {
		in.abandon(epoch)
		return err
	}
	d.land(in, epoch, d.sizes)
	return nil
}

// WriteBack makes all that has been written durable, in no time, as if the disk had been idle for long.
func (d *Disk) WriteBack() {
	d.journal()
	for _, in := range slices.Clone(d.dirty) {
		if !in.gone && !in.clean() {
			d.settleNow(in)
		}
	}
}

// settleNow syncs a file without a process, and without waiting for the device.
func (d *Disk) settleNow(in *inode) {
	epoch, _ := d.issue(in, d.w.Now())
	d.takeOver(in)
	d.settle(in, epoch)
}

// issue begins a sync or a write-back, and returns the time that the device needs to move between its places.
func (d *Disk) issue(in *inode, now Time) (epoch uint32, seeks Time) {
	epoch, bytes, places := in.issue(now)
	d.setUnissued(in, 0)
	in.issued += bytes
	d.writing += bytes
	return epoch, Time(max(0, places-1)) * d.Spec.RandomAccess
}

// takeOver returns the bytes that a blocking sync has to write, including those of the file's requests that still wait.
func (d *Disk) takeOver(in *inode) int64 {
	bytes := in.issued - in.dispatched
	in.dispatched = in.issued
	d.writing -= bytes
	return bytes
}

// start puts a request on the device, or parks it while a stall holds.
func (d *Disk) start(i uint32, now Time) {
	r := &d.reqs[i]
	if d.stalled(r.op(), r.in.path) {
		d.park(i)
		return
	}
	end := now
	switch {
	case r.begun:
	case r.p == nil || r.partial:
		end = d.occupy(now, r.cost)
	default:
		end = d.commit(now, r.cost, true)
	}
	r.begun = true
	d.w.K.At(end, d.node, diskDone, i)
}

// Handle fires the disk's own events.
func (d *Disk) Handle(e Event) {
	if e.Kind == diskFlush {
		d.flush()
		return
	}
	r := d.reqs[e.Arg]
	if r.gen == d.gen && d.stalled(r.op(), r.in.path) { // a stall began while it was on the device
		d.park(e.Arg)
		return
	}
	in, p, lane, arg, op := r.in, r.p, r.lane, r.arg, r.op()
	d.spare, d.reqs[e.Arg].p = append(d.spare, e.Arg), nil
	if r.gen != d.gen {
		return // the power went
	}
	d.transferred(&r)
	if r.partial {
		return
	}
	err := d.fails(op, in.path)
	if err != nil {
		d.undone(in, r.epoch)
	} else {
		d.land(in, r.epoch, r.sizes)
	}
	switch {
	case lane > 0:
		p.releaseLane(lane)
	case p != nil:
		p.syncedNow(arg, err)
	}
}

// park keeps a sync that waits for the end of a stall.
func (d *Disk) park(i uint32) { d.parked = append(d.parked, i) }

// undone ends a sync that wrote nothing.
func (d *Disk) undone(in *inode, epoch uint32) {
	in.abandon(epoch)
	d.later(in)
}

// land ends a sync that the device answered: if it did not lie, the line moves.
func (d *Disk) land(in *inode, epoch uint32, sizes uint64) {
	in.lied = d.lies(in.path)
	if in.lied {
		d.undone(in, epoch)
		return
	}
	d.settle(in, epoch)
	d.commitCuts(sizes)
}

// commitCuts: a sync commits the journal's transaction that ran when it was issued, so every file
// that was cut on this file system before stays cut, whichever file was synced (ext4 with
// data=ordered). Without it a truncation could come undone although what was written after it
// survived. upTo counts changes of size.
func (d *Disk) commitCuts(upTo uint64) {
	rest := d.cuts[:0]
	for _, in := range d.cuts {
		if in.resizedAt <= upTo {
			in.dropShadow()
		}
		in.shaded = in.shadowSize > 0
		if in.shaded {
			rest = append(rest, in)
		}
	}
	clear(d.cuts[len(rest):])
	d.cuts = rest
}

func (d *Disk) settle(in *inode, epoch uint32) {
	if d.w.Watching() {
		d.settleWatched(in, epoch)
	} else {
		in.complete(epoch, nil)
	}
	d.later(in)
}

func (d *Disk) settleWatched(in *inode, epoch uint32) {
	d.w.watch.begin()
	in.complete(epoch, func(s span, old []span) { d.noteDiff(s, old, "synced", in.path) })
}

// wrote follows every change of a file's content.
func (f *File) wrote(off, n int64) {
	d, in := f.d, f.in
	f.dirtied(n)
	d.Host.cache.written(in, off, off+n)
	if d.dir != nil {
		d.dir.write(in, off, n)
	}
	if d.w.Watching() {
		d.w.watch.begin()
		d.noteRange(in, off, off+n, nil, "written", in.path)
	}
}

// resized follows every change of a file's size that writes no bytes.
func (d *Disk) resized(in *inode) {
	d.sizes++
	in.resizedAt = d.sizes
	if in.shadowSize > 0 && !in.shaded {
		in.shaded = true
		d.cuts = append(d.cuts, in)
	}
	if !in.pending {
		in.pending = true
		d.meta = append(d.meta, in)
		d.arm()
	}
	if !in.queued || in.dirtySince < 0 {
		d.later(in)
	}
	if d.dir != nil {
		d.dir.resize(in)
	}
}

// later puts a file that is dirty into the flusher's list.
func (d *Disk) later(in *inode) {
	if in.clean() {
		in.dirtySince = -1
		return
	}
	if in.dirtySince < 0 {
		in.dirtySince = d.w.Now()
	}
	if !in.queued {
		d.enqueue(in)
	}
}

func (d *Disk) enqueue(in *inode) {
	in.queued = true
	d.dirty = append(d.dirty, in)
	d.arm()
}

// arm makes the flusher wake at its next turn. It sleeps while nothing is dirty, so that idle
// files and idle disks cost nothing.
func (d *Disk) arm() {
	if d.armed {
		return
	}
	d.armed = true
	now := d.w.Now()
	next := (now-d.phase)/flushInterval*flushInterval + d.phase
	for next <= now {
		next += flushInterval
	}
	d.w.K.At(next, d.node, diskFlush, 0)
}

// flush is one turn of the kernel: the journal commits, and files that are dirty for too long are
// written back whole (as Linux does once an inode's oldest dirty page has expired).
func (d *Disk) flush() {
	d.armed = false
	now := d.w.Now()
	if !d.WouldStall(OpWriteBack, "") && !d.WouldLie("") {
		d.journal()
	}
	rest := d.dirty[:0]
	var expired []*inode
	for _, in := range d.dirty {
		switch {
		case in.gone || in.clean():
			in.queued = false
			d.setUnissued(in, 0) // a truncation can leave nothing to write of bytes that were counted
		case now-in.dirtySince >= dirtyExpire:
			in.queued, in.dirtySince = false, -1 // what is written from now on is a new beginning
			expired = append(expired, in)
		default:
			rest = append(rest, in)
		}
	}
	clear(d.dirty[len(rest):])
	d.dirty = rest
	for _, in := range expired {
		d.submit(syncReq{in: in}, now)
	}
	if len(d.dirty) > 0 || len(d.meta) > 0 || d.names.waiting > 0 {
		d.arm()
	}
}

// journal brings names and sizes to the platter.
func (d *Disk) journal() {
	d.names.persistAll()
	for _, in := range d.meta {
		in.pending = false
		in.commit()
	}
	clear(d.meta)
	d.meta = d.meta[:0]
}

// inodes lists files once each, in order of creation.
func inodes(paths []string, names map[string]*inode) []*inode {
	list := make([]*inode, 0, len(paths))
	for _, p := range paths {
		list = append(list, names[p])
	}
	slices.SortFunc(list, func(a, b *inode) int { return int(a.id) - int(b.id) })
	return list
}
