package sim

import (
	"cmp"
	"slices"
)

// pageSize is the unit of the page cache and of what a crash keeps or loses, sectorSize that of
// what a disk writes whole.
const (
	pageShift  = 12
	pageSize   = 1 << pageShift
	sectorSize = 512
)

// inode is a file without its name: what the page cache holds, and how that differs from the
// platter. A file that only grew needs one number for this, the durable length. Once a byte is
// written anywhere but at the end, or the file was sized in advance, it is a mapped file, and
// every dirty page remembers what the platter holds of it.
type inode struct {
	id       uint32 // in order of creation: the total order of files on a disk
	epoch    uint32 // grows with every sync that is issued
	mapped   bool
	presized bool // by Allocate: the directory backing maps it
	gone     bool // no directory names it now
	queued   bool // in the flusher's list
	pending  bool // in the journal's list
	cut      bool // once: a dirty page may hold nothing
	lied     bool // the disk said that the last sync was done, and did nothing

	ext        extents // the page cache: what a read returns
	size       int64
	dirtySince Time   // of the oldest byte that no write-back was begun for; -1: none
	hot        int64  // page that was touched last, -1: none
	hotAt      uint32 // in this epoch

	absent     byteRanges // not in the page cache: evicted, or not read since the machine booted
	counted    int64      // up to here the page cache has counted the file's bytes
	lastCached int        // where pageCache.ranges probably has the file's newest range
	unissued   int64      // its part of Disk.unissued
	issued     int64      // bytes that all its syncs and write-backs have had to write
	dispatched int64      // those of them that were handed to the device

	lastLane int
	lanes    [2]copyLane // where small writes are copied to

	// Pages of a mapped file that differ from the platter, in order of first change.
	pages   []dirtyPage
	index   pageIndex
	images  []span // what pages[i].pre and versions point into
	scratch []span
	vers    []version
	fresh   int64 // pages changed since the last sync was issued
	runs    int64 // of which so many do not follow their predecessor
	newest  int64 // the last of them, -1: none

	path    string // the present name, for faults, notes and the backing; kept after removal
	onDisk  string // its name on the platter, "" if none
	durable int64  // size on the platter
	blocks  int64  // pages that take space
	flights []flight

	// A truncation below the durable size that is not on the platter: what is still there.
	shadow      extents
	shadowSize  int64 // 0: none
	shadowEpoch uint32
	shaded      bool   // in the disk's list of those
	resizedAt   uint64 // number of its latest change of size

	real realFile // directory backing
}

// dirtyPage is a page whose content in the page cache is not that of the platter.
type dirtyPage struct {
	page  int64
	epoch uint32 // of the last change
	pre   image  // what the platter holds
	vers  int32  // newest version, index+1 into inode.vers; 0: none
}

// pageIndex finds a page in inode.pages by its number: the index+1 there, 0 if the page is clean. It is a
// table of groups, which exist once a page in them was dirty.
type pageIndex []*[pageGroup]int32

const pageGroup = 512

func (x pageIndex) get(pg int64) int32 {
	if g := uint64(pg) / pageGroup; g < uint64(len(x)) && x[g] != nil {
		return x[g][uint64(pg)%pageGroup]
	}
	return 0
}

func (x *pageIndex) set(pg int64, i int) {
	g := int(pg / pageGroup)
	if g >= len(*x) {
		*x = append(*x, make(pageIndex, g+1-len(*x))...)
	}
	if (*x)[g] == nil {
		(*x)[g] = new([pageGroup]int32)
	}
	(*x)[g][pg%pageGroup] = int32(i)
}

// image is the content of a page at some moment: images[from : from+n] of its inode.
type image struct{ from, n int32 }

// version is the content of a page as a sync that is under way will write it: the page changed
// again after that sync was issued.
type version struct {
	epoch uint32
	img   image
	next  int32 // an older one, index+1
}

// flight is a sync that was issued and is not complete.
type flight struct {
	epoch uint32
	size  int64
	at    Time
}

// clean says that the platter holds what the page cache holds.
func (in *inode) clean() bool {
	return len(in.pages) == 0 && in.size == in.durable && in.shadowSize == 0
}

// touch remembers what the platter holds of the pages of [from, to), which are about to change.
func (in *inode) touch(from, to int64) {
	for pg, last := from>>pageShift, (to-1)>>pageShift; pg <= last; pg++ {
		if pg == in.hot && in.hotAt == in.epoch {
			continue
		}
		in.touchPage(pg)
	}
}

func (in *inode) touchPage(pg int64) {
	if i := in.index.get(pg); i == 0 || in.pages[i-1].epoch < in.epoch {
		in.firstTouch(pg, i)
	}
	in.hot, in.hotAt = pg, in.epoch
}

// firstTouch is touchPage of a page that did not change in this epoch; i is its place in the index.
func (in *inode) firstTouch(pg int64, i int32) {
	if i == 0 {
		in.pages = append(in.pages, dirtyPage{page: pg, epoch: in.epoch, pre: in.capture(pg, in.size)})
		in.index.set(pg, len(in.pages))
	} else {
		d := &in.pages[i-1]
		if len(in.flights) > 0 {
			in.addVersion(d, d.epoch, in.capture(pg, in.size))
		}
		d.epoch = in.epoch
	}
	in.changed(pg)
}

func (in *inode) changed(pg int64) {
	in.fresh++
	if pg != in.newest && pg != in.newest+1 {
		in.runs++
	}
	in.newest = pg
}

func (in *inode) addVersion(d *dirtyPage, epoch uint32, img image) {
	in.vers = append(in.vers, version{epoch: epoch, img: img, next: d.vers})
	d.vers = int32(len(in.vers))
}

// capture keeps the present content of a page up to limit. No bytes are owed there: the page did not change
// in this epoch.
func (in *inode) capture(pg, limit int64) image {
	start := pg << pageShift
	img := image{from: int32(len(in.images))}
	if start < in.ext.end() {
		c := in.ext.settled(start, min(start+pageSize, limit))
		for s, ok := c.next(); ok; s, ok = c.next() {
			in.images = append(in.images, s)
		}
		img.n = int32(len(in.images)) - img.from
	}
	return img
}

func (in *inode) image(m image) []span { return in.images[m.from : m.from+m.n] }

// beMapped turns a file that only grew into a mapped one: the pages above the durable length
// become dirty pages, as the syncs under way will find them.
func (in *inode) beMapped() {
	if in.mapped {
		return
	}
	in.mapped = true
	if in.durable >= in.size {
		return
	}
	for pg := in.durable >> pageShift; pg<<pageShift < in.size; pg++ {
		start := pg << pageShift
		end := min(start+pageSize, in.size)
		d := dirtyPage{page: pg, epoch: in.epoch, pre: in.capture(pg, in.durable)}
		for _, f := range in.flights {
			if f.size >= end {
				d.epoch = f.epoch
				break
			}
			if f.size > start {
				in.addVersion(&d, f.epoch, in.capture(pg, f.size))
			}
		}
		in.pages = append(in.pages, d)
		in.index.set(pg, len(in.pages))
		if d.epoch == in.epoch {
			in.changed(pg)
		}
	}
}

// issue begins a sync of what the file holds now and returns its epoch with the bytes to write
// and the number of places where they go.
func (in *inode) issue(now Time) (epoch uint32, bytes, places int64) {
	if in.mapped {
		bytes, places = in.fresh*pageSize, in.runs
	} else {
		from := in.durable
		if n := len(in.flights); n > 0 {
			from = max(from, in.flights[n-1].size)
		}
		bytes, places = max(0, in.size-from), 1
	}
	in.fresh, in.runs = 0, 0
	in.ext.settle()
	epoch = in.epoch
	in.epoch++
	in.flights = append(in.flights, flight{epoch: epoch, size: in.size, at: now})
	return epoch, bytes, places
}

// abandon ends a sync that failed: nothing moved, and the next one has to write it again.
func (in *inode) abandon(epoch uint32) {
	in.flights = slices.DeleteFunc(in.flights, func(f flight) bool { return f.epoch == epoch })
	in.fresh = max(in.fresh, int64(len(in.pages)))
}

// complete moves the durability line to what the file held when the sync of that epoch was issued.
// became, if it is not nil, is told of each span of bytes that the platter has now, and what it had
// there.
func (in *inode) complete(epoch uint32, became func(s span, old []span)) {
	i := 0
	for i < len(in.flights) && in.flights[i].epoch != epoch {
		i++
	}
	if i == len(in.flights) {
		return // a later one that did not wait has done its work
	}
	f := in.flights[i]
	in.flights = append(in.flights[:0], in.flights[i+1:]...)
	if in.shadowSize > 0 && in.shadowEpoch <= epoch {
		in.dropShadow()
	}
	if !in.mapped {
		if f.size > in.durable {
			if became != nil {
				in.each(in.durable, f.size, nil, became)
			}
			in.durable = f.size
		}
	} else {
		in.cleanPages(epoch, became)
		if in.shadowSize == 0 || f.size > in.durable {
			in.durable = f.size
		}
	}
	in.dirtySince = max(in.dirtySince, f.at)
}

// each visits the spans of a range of the page cache.
func (in *inode) each(from, to int64, old []span, visit func(s span, old []span)) {
	c := in.ext.scan(from, to)
	for s, ok := c.next(); ok; s, ok = c.next() {
		visit(s, old)
	}
}

func (in *inode) dropShadow() {
	in.ext.recycle(&in.shadow)
	in.shadowSize = 0
}

// cleanPages forgets the pages that a sync has written, and moves the line for those that changed
// after it was issued.
func (in *inode) cleanPages(epoch uint32, became func(s span, old []span)) {
	kept := in.pages[:0]
	images := in.scratch[:0]
	var vers []version
	for _, d := range in.pages {
		start := d.page << pageShift
		if d.epoch <= epoch {
			in.index.set(d.page, 0)
			if became != nil {
				in.each(start, start+pageSize, in.image(d.pre), became)
			}
			continue
		}
		var newer []version // oldest last
		pre := d.pre
		for v := d.vers; v > 0; v = in.vers[v-1].next {
			if in.vers[v-1].epoch <= epoch {
				pre = in.vers[v-1].img
				break
			}
			newer = append(newer, in.vers[v-1])
		}
		if became != nil && pre != d.pre {
			for _, s := range in.image(pre) {
				became(s, in.image(d.pre))
			}
		}
		d.pre, images = in.moveImage(pre, images)
		d.vers = 0
		for _, v := range slices.Backward(newer) {
			v.img, images = in.moveImage(v.img, images)
			v.next = d.vers
			vers = append(vers, v)
			d.vers = int32(len(vers))
		}
		kept = append(kept, d)
		in.index.set(d.page, len(kept))
	}
	in.pages, in.vers = kept, vers
	in.images, in.scratch = images, in.images[:0]
	in.hot, in.newest = -1, -1
}

func (in *inode) moveImage(m image, to []span) (image, []span) {
	from := int32(len(to))
	return image{from, m.n}, append(to, in.image(m)...)
}

// commit is the file system's journal: sizes that were set and truncations reach the platter
// without the data (ext4 commits its journal every 5 s).
func (in *inode) commit() {
	in.dropShadow()
	if in.mapped {
		in.durable = in.size
	}
}

// platter visits the durable content of [from, to) below the durable size, in order.
func (in *inode) platter(from, to int64, visit func(span)) {
	to = min(to, in.durable)
	walk := func(from, to int64) {
		c := in.ext.scan(from, to)
		for s, ok := c.next(); ok; s, ok = c.next() {
			visit(s)
		}
	}
	for _, d := range in.sortedPages() {
		start := d.page << pageShift
		end := start + pageSize
		if end <= from || start >= to {
			continue
		}
		walk(from, start)
		for _, s := range in.image(d.pre) {
			if s, ok := s.clip(max(from, start), min(to, end)); ok {
				visit(s)
			}
		}
		from = end
	}
	walk(from, to)
}

func (in *inode) sortedPages() []dirtyPage {
	pages := slices.Clone(in.pages)
	slices.SortFunc(pages, func(a, b dirtyPage) int { return cmp.Compare(a.page, b.page) })
	return pages
}

// truncate cuts or extends the file in the page cache.
func (in *inode) truncate(size int64) {
	in.ext.settle()
	if size > in.size { // ftruncate beyond the end: a hole
		in.beMapped()
		in.size = size
		return
	}
	in.cut = true
	if size < in.durable {
		in.shade(size)
	}
	for i := range in.flights {
		in.flights[i].size = min(in.flights[i].size, size)
	}
	if in.mapped && len(in.pages) > 0 {
		in.truncatePages(size)
	}
	in.ext.truncate(size)
	in.size = size
	in.blocks = in.countBlocks()
}

// shade remembers what the platter holds from size on, which is less than the durable size.
func (in *inode) shade(size int64) {
	if in.shadowSize == 0 {
		in.shadowSize = in.durable
	}
	if size == 0 && len(in.pages) == 0 && len(in.shadow.leaves) == 0 { // all of it: nothing is copied
		in.shadow.leaves, in.ext.leaves = in.ext.leaves, in.shadow.leaves
		in.shadow.truncate(in.durable)
	} else {
		var head extents
		in.platter(size, in.durable, func(s span) { head.push(s.off(), s.ref()) })
		in.shadow.leaves = append(head.leaves, in.shadow.leaves...)
	}
	in.shadowEpoch = in.epoch
	in.durable = size
}

// truncatePages forgets dirty pages from size on, and what is remembered of the page that size cuts.
func (in *inode) truncatePages(size int64) {
	kept := in.pages[:0]
	for _, d := range in.pages {
		start := d.page << pageShift
		if start >= size {
			in.index.set(d.page, 0)
			continue
		}
		if start+pageSize > size {
			d.pre = in.clipImage(d.pre, size)
			for v := d.vers; v > 0; v = in.vers[v-1].next {
				in.vers[v-1].img = in.clipImage(in.vers[v-1].img, size)
			}
		}
		kept = append(kept, d)
		in.index.set(d.page, len(kept))
	}
	in.pages, in.hot, in.newest = kept, -1, -1
}

func (in *inode) clipImage(m image, size int64) image {
	spans := in.image(m)
	n := int32(0)
	for _, s := range spans {
		if s, ok := s.clip(s.off(), size); ok {
			spans[n] = s
			n++
		}
	}
	return image{m.from, n}
}

// newBlocks is how many more pages of the disk a write to [from, to) would take.
func (in *inode) newBlocks(from, to int64) int64 {
	if end := in.ext.end(); from >= end && in.ext.owed == nil {
		return (to-1)>>pageShift - max(from>>pageShift-1, (end-1)>>pageShift)
	}
	return in.holes(from>>pageShift, (to-1)>>pageShift)
}

// holes is how many pages from the first to the last hold nothing.
func (in *inode) holes(first, last int64) int64 {
	n := int64(0)
	for pg := first; pg <= last; pg++ {
		c := in.ext.scan(pg<<pageShift, (pg+1)<<pageShift)
		if _, ok := c.next(); !ok {
			n++
		}
	}
	return n
}

func (in *inode) countBlocks() int64 {
	n, last := int64(0), int64(-1)
	for _, leaf := range in.ext.leaves {
		for _, s := range leaf {
			lo, hi := s.off()>>pageShift, (s.end()-1)>>pageShift
			n += hi - max(lo, last+1) + 1
			last = hi
		}
	}
	return n
}

// Small writes share blocks that grow with the file, so that a file with few bytes takes few and a
// sequence of 20-byte entries becomes one span. A file has two blocks, so that a sequence stays one
// beside writes that go here and there.
const (
	minBlock = 64
	maxBlock = 16 << 10
)

// copyLane is a block of private bytes in use.
type copyLane struct {
	block  Ref
	bytes  []byte // of the block
	used   uint32
	copied int64 // bytes that went through the lane
	end    int64 // offset in the file behind the last write
}

// rest is what is left of the block.
func (l *copyLane) rest() Ref {
	return Ref{l.block.Chunk, l.block.Off + l.used, l.block.Len - l.used}
}

// put copies bytes into the block, which has room for them.
func (l *copyLane) put(off int64, b []byte) {
	copy(l.bytes[l.used:], b)
	l.used += uint32(len(b))
	l.copied += int64(len(b))
	l.end = off + int64(len(b))
}

// copyIn makes an extent of b, which is to be the content from off on. Successive small writes get
// adjacent extents.
func (in *inode) copyIn(a *Arena, off int64, b []byte) Ref {
	if len(b) >= maxBlock/4 {
		return a.Put(b)
	}
	i := in.lastLane
	if in.lanes[i].end != off {
		i = 1 - i
		in.lastLane = i
	}
	l := &in.lanes[i]
	if int(l.block.Len-l.used) < len(b) {
		l.block, l.bytes = a.Alloc(max(minBlock, int(min(l.copied, maxBlock)), len(b)))
		l.used = 0
	}
	r := l.rest().Slice(0, uint32(len(b)))
	l.put(off, b)
	return r
}

// extend is the usual store of a sequence: it goes on where the last span of the file ends, in a page that
// has space on the disk already, and there is room behind the span's bytes.
func (in *inode) extend(off int64, b []byte) bool {
	l, n, page := &in.lanes[in.lastLane], len(in.ext.leaves), (off+int64(len(b))-1)>>pageShift
	if l.end != off || int(l.block.Len-l.used) < len(b) || (off-1)>>pageShift != page || n == 0 || !in.mapped || in.ext.owed != nil {
		return false
	}
	leaf := in.ext.leaves[n-1]
	last := &leaf[len(leaf)-1]
	if !last.follows(off, l.rest()) {
		return false
	}
	if page != in.hot || in.hotAt != in.epoch {
		in.touchPage(page)
	}
	last.n += uint32(len(b))
	l.put(off, b)
	return true
}
