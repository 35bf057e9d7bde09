package checker

import (
	"math"
	"slices"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// inspector looks at everything that was received: for itself, in the order in which a group received, and
// against what others found at the same position. It also notes how far groups come.
type inspector struct {
	*facts
	out    *findings
	served []workload.AuditRun // by partition: the longest run of messages that the audit read
	reborn bool                // some producer had several incarnations
	differ bool                // something was received that the audit did not find at the same position
	bad    map[place]bool      // positions of corrupted messages
	keys   map[[3]int]uint32   // by group, producer and moving key: the highest sequence number received + 1
}

func newInspector(f *facts, out *findings) *inspector {
	i := &inspector{facts: f, out: out, served: make([]workload.AuditRun, len(f.parts)), bad: map[place]bool{},
		keys: map[[3]int]uint32{}}
	for _, run := range f.h.Audit {
		if run.Part != workload.NoPart && run.Offset >= 0 && !run.Corrupted && len(run.IDs) > len(i.served[run.Part].IDs) {
			i.served[run.Part] = run
		}
	}
	i.reborn = slices.ContainsFunc(f.h.Producers, func(p workload.ProducerInfo) bool { return len(p.Sessions) > 0 })
	return i
}

// delivery looks at delivery k, to a group that has come so far in the partition that it came from, and as far as
// order in the one that it was sent to. s is nil if no such message was sent.
func (i *inspector) delivery(k int, d *workload.Delivery, s *workload.Send, group, order *progress) {
	if s == nil || d.Flags&workload.FirstOfAll != 0 && s.Outcome() == models.Rejected {
		i.note(phantom, k, d, s)
	}
	first := d.Flags&workload.First != 0
	if s != nil && s.Done > group.acked && s.Outcome() == models.Acked {
		group.acked, group.passings = s.Done, append(group.passings, int32(k))
	}
	switch {
	case s == nil:
	case !first:
		i.note(duplicate, k, d, s)
	case order.overtaken(d, len(i.h.Producers)) && d.Flags&workload.AnyOrder == 0:
		i.note(reordered, k, d, s)
		o := &i.out.by[reordered][len(i.out.by[reordered])-1]
		switch {
		case d.Offset < 0 || d.Part == workload.NoPart:
		case d.Offset >= order.stored[d.ID.Producer()]:
			o.seen = []string{models.StoredLate}
		default:
			o.seen = []string{models.ReadLate}
		}
		if i.reborn && !order.overtakenInSession(d.ID, &i.h.Producers[d.ID.Producer()]) {
			o.seen = append(o.seen, models.OtherSession)
		}
	case i.reborn:
		order.overtakenInSession(d.ID, &i.h.Producers[d.ID.Producer()])
	}
	if s != nil && first && i.h.Producers[d.ID.Producer()].MovingKeys > 0 {
		i.keyOrder(k, d, s)
	}
	if d.Offset < 0 || d.Part == workload.NoPart {
		return
	}
	if run := &i.served[d.Part]; !run.Holds(d.Offset, d.ID) {
		i.differ = true
	}
	if first && d.Offset+1 < group.offset && d.Flags&workload.AnyOrder == 0 {
		i.note(offsetBackwards, k, d, s)
	}
	group.offset = max(group.offset, d.Offset+1)
}

// keyOrder notes a first delivery that a later message with the same key has overtaken through another partition.
func (i *inspector) keyOrder(k int, d *workload.Delivery, s *workload.Send) {
	producer, next := int(d.ID.Producer()), d.ID.Seq()+1
	key := [3]int{i.h.Consumers[d.Consumer].Group, producer, int(d.ID.Seq()) % i.h.Producers[producer].MovingKeys}
	list := &i.out.by[reordered]
	if noted := len(*list) > 0 && (*list)[len(*list)-1].delivery == int32(k); !noted && next < i.keys[key] {
		i.note(reordered, k, d, s)
		(*list)[len(*list)-1].seen = []string{models.KeyMoved}
	}
	i.keys[key] = max(i.keys[key], next)
}

// corrupted looks at delivery k, whose bytes were wrong.
func (i *inspector) corrupted(k int, d *workload.Delivery) {
	if i.newlyBad(d.Part, d.Offset) {
		i.note(corrupted, k, d, nil)
	}
}

func (i *inspector) newlyBad(part uint32, offset int64) bool {
	at := place{part, offset}
	known := offset >= 0 && i.bad[at]
	i.bad[at] = true
	return !known
}

// note adds an anomaly of delivery k.
func (i *inspector) note(kind anomaly, k int, d *workload.Delivery, s *workload.Send) {
	i.out.by[kind] = append(i.out.by[kind], occurrence{at: d.At, id: d.ID, sent: s != nil, delivery: int32(k), part: d.Part})
}

// overtaken says whether the group had received a later message of the same producer, and moves on.
func (p *progress) overtaken(d *workload.Delivery, producers int) bool {
	if p.sequence == nil {
		p.sequence, p.stored = make([]uint32, producers), make([]int64, producers)
	}
	from, next := d.ID.Producer(), d.ID.Seq()+1
	if next < p.sequence[from] {
		return true
	}
	p.sequence[from], p.stored[from] = next, d.Offset
	return false
}

// overtakenInSession is overtaken among the messages of one incarnation of the producer: no client keeps an order across
// its own death.
func (p *progress) overtakenInSession(id sim.MsgID, from *workload.ProducerInfo) bool {
	if p.sessions == nil {
		p.sessions = map[[2]int]uint32{}
	}
	key, next := [2]int{int(id.Producer()), from.Session(id.Seq())}, id.Seq()+1
	overtaken := next < p.sessions[key]
	p.sessions[key] = max(p.sessions[key], next)
	return overtaken
}

// finish looks at what the fresh reader received, after all deliveries.
func (i *inspector) finish() {
	for r := range i.h.Audit {
		run := &i.h.Audit[r]
		if run.Corrupted && i.newlyBad(run.Part, run.Offset) {
			i.out.by[corrupted] = append(i.out.by[corrupted], occurrence{at: i.Ended, delivery: -1, part: run.Part, offset: run.Offset})
		}
	}
	if i.differ && !i.Interrupted {
		i.compare()
	}
}

// compare looks for positions at which different messages were read, and for such as the log does not have. There
// are none as long as everybody received what the audit found.
func (i *inspector) compare() {
	ends := i.logEnds()
	holds := newPlaces(i.facts, ends)
	for k := range i.h.Deliveries {
		d := &i.h.Deliveries[k]
		if d.Flags&workload.Corrupted != 0 || d.Offset < 0 || d.Part == workload.NoPart {
			continue
		}
		s := i.h.Send(d.ID)
		if !holds.agree(d.Part, d.Offset, d.ID) {
			i.note(inconsistentOffset, k, d, s)
		}
		if d.Flags&workload.First != 0 && d.Offset > ends[d.Part] && !i.hidden(d) {
			i.note(uncommittedRead, k, d, s)
		}
	}
	for r := range i.h.Audit {
		run := &i.h.Audit[r]
		if run.Corrupted || run.Offset < 0 || run.Part == workload.NoPart {
			continue
		}
		for k, id := range run.IDs {
			if !holds.agree(run.Part, run.At(k), id) {
				i.out.by[inconsistentOffset] = append(i.out.by[inconsistentOffset],
					occurrence{at: i.Ended, id: id, sent: i.h.Send(id) != nil, delivery: -1, part: run.Part, offset: run.At(k)})
			}
		}
	}
	i.findDiscarded(i.completeEnds(ends), holds)
}

// findDiscarded finds the acknowledged messages that were delivered and that the log no longer has: another message
// has their offset, or the log ends before it. holds has been given the audit last.
func (i *inspector) findDiscarded(ends []int64, holds *places) {
	var gone []occurrence
	replaced := map[place]bool{}
	for k := range i.h.Deliveries {
		d := &i.h.Deliveries[k]
		if d.Flags&workload.FirstOfAll == 0 || d.Offset < 0 || d.Part == workload.NoPart {
			continue
		}
		s := i.h.Send(d.ID)
		if s == nil || s.Outcome() != models.Acked || i.stillServed(d, s) {
			continue
		}
		o := occurrence{at: d.At, id: d.ID, sent: true, delivery: int32(k), part: d.Part}
		switch {
		case !holds.agree(d.Part, d.Offset, d.ID):
			i.out.unlisted[inconsistentOffset] = append(i.out.unlisted[inconsistentOffset], o)
			replaced[place{d.Part, d.Offset}] = true
		case d.Offset > ends[d.Part] && !i.hidden(d):
			i.out.unlisted[uncommittedRead] = append(i.out.unlisted[uncommittedRead], o)
		case !s.OnDisk():
			gone = append(gone, o)
		}
	}
	for _, o := range gone { // no reader sees a transaction marker, but the next offsets show that it has taken this one
		if slices.ContainsFunc([]int64{1, 2}, func(step int64) bool { return replaced[place{o.part, i.h.Deliveries[o.delivery].Offset + step}] }) {
			i.out.unlisted[inconsistentOffset] = append(i.out.unlisted[inconsistentOffset], o)
		}
	}
}

// place is a position in a partition.
type place struct {
	part   uint32
	offset int64
}

// hidden reports whether the log has a delivery's offset although the audit may read nothing there.
func (f *facts) hidden(d *workload.Delivery) bool {
	return f.marked(d, models.Unreadable, models.Sparse)
}

// stillServed reports whether the audit read a delivered message, or could have read it from another running master.
func (f *facts) stillServed(d *workload.Delivery, s *workload.Send) bool {
	return s.Served() || (s.OnDisk() && f.marked(d, models.OnOtherMaster))
}

// marked reports whether a mishap of one of these kinds covers a delivery's offset.
func (f *facts) marked(d *workload.Delivery, kinds ...string) bool {
	return slices.ContainsFunc(f.Mishaps, func(m sim.Mishap) bool {
		return slices.Contains(kinds, m.What) && m.Covers(f.parts[d.Part].Name, d.Offset)
	})
}

// logEnds is, by partition, the last offset that the audit read. A partition from which it read nothing
// may be one that nobody serves: there anything may be the end.
func (f *facts) logEnds() []int64 {
	ends := make([]int64, len(f.parts))
	for part := range ends {
		ends[part] = -1
	}
	for i := range f.h.Audit {
		if run := &f.h.Audit[i]; run.Part != workload.NoPart {
			ends[run.Part] = max(ends[run.Part], run.At(len(run.IDs)-1))
		}
	}
	for part, end := range ends {
		if end < 0 {
			ends[part] = unknownEnd
		}
	}
	return ends
}

const unknownEnd = math.MaxInt64

// completeEnds replaces each unknown end by the last delivered offset that a disk still has, or -1. A replica that
// survives decides, because readers will be sent to it. Without a scan of the disks, as in a served session, no log may be offline.
func (f *facts) completeEnds(ends []int64) []int64 {
	if (f.h.External != nil || f.Unscanned) && f.mayHaveOfflineLog() {
		return ends
	}

	onDisk := slices.Repeat([]int64{-1}, len(ends))
	surviving := slices.Clone(onDisk)
	for k := range f.h.Deliveries {
		d := &f.h.Deliveries[k]
		if s := f.h.Send(d.ID); s != nil && s.OnDisk() && d.Part != workload.NoPart {
			onDisk[d.Part] = max(onDisk[d.Part], d.Offset)
			if f.Surviving[d.ID] {
				surviving[d.Part] = max(surviving[d.Part], d.Offset)
			}
		}
	}

	for part, end := range ends {
		if end == unknownEnd && surviving[part] >= 0 {
			ends[part] = surviving[part]
		} else if end == unknownEnd {
			ends[part] = onDisk[part]
		}
	}
	return ends
}

// mayHaveOfflineLog reports whether a disk may hold a log that no broker serves at the end.
func (f *facts) mayHaveOfflineLog() bool {
	return !f.Stuck.IsZero() || slices.ContainsFunc(f.Faults, func(w FaultWindow) bool { return w.Permanent && !faults.KindOf(w.Action).WipesDisk })
}

// places remembers which message was read at which offset. Offsets are dense in every broker that
// has them, so a list per partition serves; what lies far outside goes to a map.
type places struct {
	dense  [][]sim.MsgID // id + 1 by partition and offset
	sparse map[place]sim.MsgID
	limit  int64
}

func newPlaces(f *facts, ends []int64) *places {
	p := &places{
		dense: make([][]sim.MsgID, len(f.parts)), sparse: map[place]sim.MsgID{},
		limit: 4*int64(f.h.Messages()) + 1024,
	}
	for part, end := range ends {
		if end < p.limit {
			p.dense[part] = make([]sim.MsgID, end+1)
		}
	}
	return p
}

// agree says whether the position held this message when it was last read.
func (p *places) agree(part uint32, offset int64, id sim.MsgID) bool {
	if offset >= p.limit {
		at := place{part, offset}
		was, ok := p.sparse[at]
		p.sparse[at] = id
		return !ok || was == id
	}
	list := p.dense[part]
	if int64(len(list)) <= offset {
		list = append(list, make([]sim.MsgID, offset+1-int64(len(list)))...)
		p.dense[part] = list
	}
	was := list[offset]
	list[offset] = id + 1
	return was == 0 || was == id+1
}
