package store

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// Sizes of an index file (IndexHeader, IndexFile).
const (
	indexHeaderSize = 40
	indexSlotSize   = 4
	indexEntrySize  = 20
)

// indexHeader is the beginning of an index file.
type indexHeader struct {
	beginTime, endTime int64 // store timestamps
	beginPhys, endPhys int64
	slots, count       int32 // used slots; entries, from 1 on
}

func (h *indexHeader) put(b []byte) {
	be := binary.BigEndian
	be.PutUint64(b, uint64(h.beginTime))
	be.PutUint64(b[8:], uint64(h.endTime))
	be.PutUint64(b[16:], uint64(h.beginPhys))
	be.PutUint64(b[24:], uint64(h.endPhys))
	be.PutUint32(b[32:], uint32(h.slots))
	be.PutUint32(b[36:], uint32(h.count))
}

func (h *indexHeader) get(b []byte) {
	be := binary.BigEndian
	h.beginTime, h.endTime = int64(be.Uint64(b)), int64(be.Uint64(b[8:]))
	h.beginPhys, h.endPhys = int64(be.Uint64(b[16:])), int64(be.Uint64(b[24:]))
	h.slots = int32(be.Uint32(b[32:]))
	h.count = max(int32(be.Uint32(b[36:])), 1) // IndexHeader.load
}

// indexFile is one file: a hash table whose slots head chains of entries (IndexFile).
type indexFile struct {
	point point
	a     *sim.Arena
	slots uint32
	head  indexHeader
	block []byte // the last one in owed
	used  int    // bytes of it
	table sim.Table
	owed  []sim.Ref // the newest entries, which get their places when somebody looks at the file, in blocks
	f     *file
	path  string
}

// indexBlock is the size of all blocks but the last.
const indexBlock = 800 * indexEntrySize

func newIndexFile(a *sim.Arena, f *file, path string, slots int64) *indexFile {
	i := &indexFile{point: f.point, a: a, f: f, path: path, slots: uint32(slots), head: indexHeader{count: 1}}
	i.table = f.Table(indexHeaderSize, indexEntrySize, i.write)
	return i
}

func (i *indexFile) slot(hash int32) uint32 { return uint32(hash) % i.slots }

func (i *indexFile) slotAt(slot uint32) int64 { return indexHeaderSize + int64(slot)*indexSlotSize }

func (i *indexFile) entryAt(n int32) int64 {
	return indexHeaderSize + int64(i.slots)*indexSlotSize + int64(n)*indexEntrySize
}

// put makes an entry the head of its slot's chain (IndexFile.putKey).
func (i *indexFile) put(hash int32, phys, storeTime int64) {
	i.point.pass()
	slot := i.slot(hash)
	if i.head.count <= 1 {
		i.head.beginPhys, i.head.beginTime = phys, storeTime
	}
	if !i.table.Store(i.slotAt(slot), i.entryAt(i.head.count)) {
		i.putNow(slot, hash, phys, storeTime)
		return
	}
	if i.used == len(i.block) {
		i.addBlock()
	}
	i.encode(i.block[i.used:], hash, phys, storeTime, slot) // write replaces the slot by what it holds
	i.used += indexEntrySize
	i.head.count++
	i.head.endPhys, i.head.endTime = phys, storeTime
}

func (i *indexFile) addBlock() {
	r, b := i.a.Alloc(indexBlock)
	i.owed, i.block, i.used = append(i.owed, r), b, 0
}

// encode writes an entry. before is the one that its slot held.
func (i *indexFile) encode(b []byte, hash int32, phys, storeTime int64, before uint32) {
	diff := int64(0)
	if i.head.beginTime > 0 {
		diff = min(max((storeTime-i.head.beginTime)/1000, 0), math.MaxInt32)
	}
	be, e := binary.BigEndian, (*[indexEntrySize]byte)(b)
	be.PutUint32(e[:], uint32(hash))
	be.PutUint64(e[4:], uint64(phys))
	be.PutUint32(e[12:], uint32(diff))
	be.PutUint32(e[16:], before)
}

// putNow is put into a file that cannot wait; it does nothing if that cannot be read.
func (i *indexFile) putNow(slot uint32, hash int32, phys, storeTime int64) {
	var b [indexHeaderSize]byte
	if _, err := i.f.ReadAt(b[:indexSlotSize], i.slotAt(slot)); err != nil {
		return
	}
	before := i.chain(binary.BigEndian.Uint32(b[:]), i.head.count)
	binary.BigEndian.PutUint32(b[:], uint32(i.head.count))
	i.f.Store(i.slotAt(slot), b[:indexSlotSize])
	i.encode(b[:], hash, phys, storeTime, before)
	i.f.Store(i.entryAt(i.head.count), b[:indexEntrySize])
	i.head.count++
	i.head.endPhys, i.head.endTime = phys, storeTime
	i.head.put(b[:])
	i.f.Store(0, b[:])
}

// chain is the entry before entry n of a slot's chain, as the slot says; 0 if n is the first.
func (i *indexFile) chain(slot uint32, n int32) uint32 {
	if before := int32(slot); before > 0 && before <= n {
		return slot
	}
	i.head.slots++
	return 0
}

// write brings the entries that are owed, slot by slot.
func (i *indexFile) write(t *sim.Table) {
	be, a := binary.BigEndian, i.a
	n := (len(i.owed)-1)*indexBlock + i.used
	i.owed[len(i.owed)-1].Len = uint32(i.used)
	first := i.head.count - int32(n/indexEntrySize)
	blocks, list := make([][]byte, len(i.owed)), make([]uint64, 0, n/indexEntrySize)
	for k, r := range i.owed {
		blocks[k] = a.Bytes(r)
		for at := 0; at < len(blocks[k]); at += indexEntrySize {
			list = append(list, uint64(be.Uint32(blocks[k][at+16:]))<<32|uint64(len(list)))
		}
	}
	t.Expect(1 + len(list) + len(blocks))
	header := t.Bytes(0, indexHeaderSize)
	for list = inOrder(list, i.slots-1); len(list) > 0; {
		slot := uint32(list[0] >> 32)
		at := i.slotAt(slot)
		last := t.Word(at)
		for ; len(list) > 0 && uint32(list[0]>>32) == slot; list = list[1:] {
			k := int(uint32(list[0])) * indexEntrySize
			last = i.chain(last, first+int32(uint32(list[0])))
			be.PutUint32(blocks[k/indexBlock][k%indexBlock+16:], last)
			last = uint32(first) + uint32(list[0])
		}
		be.PutUint32(t.Bytes(at, indexSlotSize), last)
	}
	for k, r := range i.owed {
		t.Put(i.entryAt(first)+int64(k)*indexBlock, r)
	}
	i.head.put(header)
	i.owed, i.block, i.used = i.owed[:0], nil, 0
}

// inOrder sorts by slot, up to the last one, and entry. There may be thousands, and they are in no order at all: then they are dealt out by
// twelve bits of the slot after the other, which costs a tenth of comparing them.
func inOrder(list []uint64, slots uint32) []uint64 {
	const few, decks = 500, 1 << 12
	if len(list) < few {
		slices.Sort(list)
		return list
	}
	next := make([]uint64, len(list))
	for shift := 32; slots > 0; shift, slots = shift+12, slots>>12 {
		var at [decks]int32
		for _, e := range list {
			at[e>>shift%decks]++
		}
		sum := int32(0)
		for i, n := range at {
			at[i] = sum
			sum += n
		}
		for _, e := range list {
			i := e >> shift % decks
			next[at[i]] = e
			at[i]++
		}
		list, next = next, list
	}
	return list
}
