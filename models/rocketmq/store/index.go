package store

import (
	"bytes"
	"encoding/binary"
	"math"
)

// indexes are the index files of a store (IndexService).
type indexes struct {
	s     *Store
	dir   string
	files []*indexFile
	last  *indexFile // of them, nil if there is none
	limit int32      // maxIndexNum
}

func (s *Store) openIndex(abnormal bool) error {
	s.opt.IndexSlots = min(s.opt.IndexSlots, math.MaxInt32)
	x := &indexes{s: s, dir: s.opt.Dir + "/index", limit: int32(min(s.opt.IndexEntries, math.MaxInt32))}
	for _, name := range s.fs.List(x.dir) {
		f := s.fs.Open(x.dir + "/" + name)
		if f == nil {
			continue
		}
		i := newIndexFile(x.s.a, f, x.dir+"/"+name, x.s.opt.IndexSlots)
		var b [indexHeaderSize]byte
		if f.Size() == x.size() {
			if _, err := f.ReadAt(b[:], 0); err != nil {
				return err
			}
			i.head.get(b[:])
		}
		// On an abnormal start, files newer than the checkpoint go (IndexService.load).
		if f.Size() != x.size() || abnormal && i.head.endTime > s.cp.index {
			f.Close()
			if err := s.fs.Remove(i.path, WhyRecovery); err != nil {
				return err
			}
			continue
		}
		x.files, x.last = append(x.files, i), i
	}
	s.index = x
	return nil
}

func (x *indexes) size() int64 {
	return indexHeaderSize + x.s.opt.IndexSlots*indexSlotSize + x.s.opt.IndexEntries*indexEntrySize
}

// keyOf is the hash of a record's UNIQ_KEY, -1 if it has none or there is no index.
func (s *Store) keyOf(q *Queue, k *known) int32 {
	if s.index == nil || len(k.uniqKey) == 0 {
		return -1
	}
	return indexHash(q.hash, k.uniqKey)
}

// put enters a record under its UNIQ_KEY and each of its KEYS (IndexService.buildIndex).
func (x *indexes) put(r *request) {
	if r.key < 0 && !r.keys {
		return
	}
	i := x.writable()
	if i == nil || r.off < i.head.endPhys {
		return // entered before
	}
	if r.key >= 0 {
		i.put(r.key, r.off, r.storeTime)
	}
	if r.keys {
		x.putKeys(r)
	}
}

func (x *indexes) putKeys(r *request) {
	var c Cursor
	if !x.s.Record(r.off, &c) {
		return
	}
	var k known
	k.find(c.Record.Properties)
	for _, key := range bytes.Fields(k.keys) {
		i := x.writable()
		if i == nil {
			return
		}
		i.put(indexHash(r.q.hash, key), r.off, r.storeTime)
	}
}

// writable is the file to write to; a full one is flushed and followed by another
// (getAndCreateLastIndexFile). nil: it cannot be made.
func (x *indexes) writable() *indexFile {
	if x.last != nil && x.last.head.count < x.limit {
		return x.last
	}
	return x.grow()
}

func (x *indexes) grow() *indexFile {
	path := x.dir + "/" + stamp(x.s.env.Wall())
	for x.s.fs.Exists(path) { // two files in one millisecond
		path += "0"
	}
	f, err := x.s.fs.Create(path)
	if err != nil {
		return nil
	}
	if err := f.Allocate(x.size()); err != nil {
		return nil
	}
	i := newIndexFile(x.s.a, f, path, x.s.opt.IndexSlots)
	if last := x.last; last != nil {
		i.head.endPhys, i.head.endTime = last.head.endPhys, last.head.endTime
		x.s.issue(last.f, syncOp{own: ownIndex, storeTime: last.head.endTime})
	}
	x.files, x.last = append(x.files, i), i
	return i
}

// indexHash is abs(String.hashCode(topic#key)) (IndexFile.indexKeyHashMethod). prefix is the hash of
// the topic and the sign behind it.
func indexHash[T string | []byte](prefix int32, key T) int32 {
	h := stringHash(prefix, key)
	if h < 0 {
		h = -h
	}
	return max(h, 0) // -MinInt32 is MinInt32
}

// stringHash goes on with String.hashCode.
func stringHash[T string | []byte](h int32, text T) int32 {
	const step = 31 * 31 * 31 * 31
	for ; len(text) >= 8; text = text[8:] { // eight steps at once
		h = step*(step*h+hashOfFour(text)) + hashOfFour(text[4:])
	}
	for ; len(text) > 0; text = text[1:] {
		h = 31*h + int32(text[0])
	}
	return h
}

func hashOfFour[T string | []byte](t T) int32 {
	return 31*31*31*int32(t[0]) + 31*31*int32(t[1]) + 31*int32(t[2]) + int32(t[3])
}

func topicHash(topic string) int32 { return stringHash(stringHash(0, topic), "#") }

// Lookup is the physical offsets of up to n records with a key, newest first
// (IndexService.queryOffset). Keys with the same hash are found too.
func (s *Store) Lookup(topic, key string, n int) []int64 {
	var out []int64
	if s.index == nil {
		return nil
	}
	hash := indexHash(topicHash(topic), key)
	for k := len(s.index.files) - 1; k >= 0 && len(out) < n; k-- {
		i := s.index.files[k]
		var b [indexEntrySize]byte
		if _, err := i.f.ReadAt(b[:4], i.slotAt(i.slot(hash))); err != nil {
			return out
		}
		at := int32(binary.BigEndian.Uint32(b[:]))
		for at > 0 && at < i.head.count && len(out) < n {
			if _, err := i.f.ReadAt(b[:], i.entryAt(at)); err != nil {
				return out
			}
			if int32(binary.BigEndian.Uint32(b[:])) == hash {
				out = append(out, int64(binary.BigEndian.Uint64(b[4:])))
			}
			next := int32(binary.BigEndian.Uint32(b[16:]))
			if next >= at {
				break // a chain leads to older entries
			}
			at = next
		}
	}
	return out
}

// flushed: the checkpoint follows a full file that is on disk (IndexService.flush).
func (x *indexes) flushed(endTime int64) {
	x.s.cp.index = endTime
	x.s.storeCheckpoint()
}

// deleteBefore removes full files whose records are gone (IndexService.deleteExpiredFile).
func (x *indexes) deleteBefore(phys int64) {
	for len(x.files) > 1 && x.files[0].head.endPhys < phys {
		i := x.files[0]
		if x.s.fs.Remove(i.path, WhyRetention) != nil {
			return
		}
		i.f.Close()
		x.files = append(x.files[:0], x.files[1:]...)
	}
}

// stamp is the name of an index file: year to millisecond in UTC (UtilAll.timeMillisToHumanString).
func stamp(ms int64) string {
	days, rest := ms/86400_000, ms%86400_000
	// civil date of a day number, era by era of 400 years, years beginning in March
	z := days + 719468
	era, doe := z/146097, z%146097
	yoe := (doe - doe/1460 + doe/36524 - doe/146096) / 365
	doy := doe - (365*yoe + yoe/4 - yoe/100)
	mp := (5*doy + 2) / 153
	month := mp + 3
	year := yoe + era*400
	if month > 12 {
		month -= 12
		year++
	}
	b := make([]byte, 0, 17)
	b = digits(b, year, 4)
	b = digits(b, month, 2)
	b = digits(b, doy-(153*mp+2)/5+1, 2)
	b = digits(b, rest/3600_000, 2)
	b = digits(b, rest/60_000%60, 2)
	b = digits(b, rest/1000%60, 2)
	return string(digits(b, rest%1000, 3))
}

func digits(b []byte, v int64, n int) []byte {
	for range n {
		b = append(b, '0')
	}
	for i := len(b) - 1; n > 0; i, n = i-1, n-1 {
		b[i] = byte('0' + v%10)
		v /= 10
	}
	return b
}
