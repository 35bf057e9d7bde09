package checker

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// facts are what the judge reads out of a history before it counts anything.
type facts struct {
	*Input
	h     *workload.History
	index *workload.Index
	parts []workload.Part
	cells *cells
	lost  []sim.MsgID

	ledger *ledger.Ledger // made once the losses and anomalies are classified

	// Only the lanes that a group subscribes to or receives from have state. slots gives their places, by lane; all
	// other lanes have slot 0, which stays empty.
	slots    []int32
	progress []progress // by slot

	groupStart []sim.Time // when a group's first consumer runs
	subscribed [][]bool   // by group and stream: some consumer reads it before the drain
	subEver    [][]bool   // ... at all
	simple     []bool     // by group: it reads every stream before the drain, and is owed everything

}

// progress is how far a group has come in a partition.
type progress struct {
	group    int
	sequence []uint32          // by producer: the highest that it received + 1
	stored   []int64           // by producer: the offset of that message
	offset   int64             // the highest that it received + 1
	sessions map[[2]int]uint32 // as sequence, by producer and incarnation; nil where every producer had one
	acked    sim.Time          // the latest ack of a message that it received
	// passings are the deliveries of messages that were acked later than any that it had received before.
	passings []int32
}

func newFacts(in *Input) *facts {
	f := &facts{Input: in, h: in.History, index: workload.NewIndex(in.History), parts: in.History.Parts(), cells: newCells(in), lost: in.History.Lost()}
	f.subscribe()
	f.assignSlots()
	return f
}

// lane is the number of a group and a partition from which it reads, NoPart among them.
func (f *facts) lane(group int, part uint32) int { return group*(len(f.parts)+1) + f.partSlot(part) }

// slot is the place of a lane's state.
func (f *facts) slot(group int, part uint32) int { return int(f.slots[f.lane(group, part)]) }

func (f *facts) assignSlots() {
	f.slots, f.progress = make([]int32, len(f.h.Groups)*(len(f.parts)+1)), []progress{{acked: before}}
	use := func(group int, part uint32) {
		if slot := &f.slots[f.lane(group, part)]; *slot == 0 {
			*slot, f.progress = int32(len(f.progress)), append(f.progress, progress{group: group, acked: before})
		}
	}
	for _, c := range f.h.Consumers {
		for i := range f.h.Streams[c.Stream].Partitions {
			use(c.Group, f.h.Part(c.Stream, int32(i)))
		}
	}
	for i := range f.h.Deliveries {
		d := &f.h.Deliveries[i]
		group := f.h.Consumers[d.Consumer].Group
		use(group, d.Part)
		if d.Part == workload.NoPart && f.h.Send(d.ID) != nil {
			use(group, f.h.Send(d.ID).Part)
		}
	}
}

// subscribe notes which group reads which stream.
func (f *facts) subscribe() {
	f.groupStart = make([]sim.Time, len(f.h.Groups))
	for g := range f.h.Groups {
		f.groupStart[g] = never
		f.subscribed = append(f.subscribed, make([]bool, len(f.h.Streams)))
		f.subEver = append(f.subEver, make([]bool, len(f.h.Streams)))
	}
	for _, c := range f.h.Consumers {
		f.groupStart[c.Group] = min(f.groupStart[c.Group], c.Start)
		f.subEver[c.Group][c.Stream] = true
		if c.Start < f.Duration {
			f.subscribed[c.Group][c.Stream] = true
		}
	}
	nowhere := slices.ContainsFunc(f.h.Producers, func(p workload.ProducerInfo) bool { return p.Reaches != nil && len(p.Reaches) == 0 })
	for g, info := range f.h.Groups {
		f.simple = append(f.simple, !nowhere && !info.Fresh && !slices.Contains(f.subscribed[g], false))
	}
}

// reaches says whether a message reaches a stream that is marked in a list by stream.
func (f *facts) reaches(id sim.MsgID, streams []bool) bool {
	p := &f.h.Producers[id.Producer()]
	if p.Reaches == nil {
		return streams[p.Stream]
	}
	for _, to := range p.Reaches {
		if streams[to] {
			return true
		}
	}
	return false
}

// owed says whether a group that reads the marked streams is to receive a message.
func (f *facts) owed(g int, id sim.MsgID, streams [][]bool) bool {
	if f.simple[g] {
		return true
	}
	if f.h.External != nil {
		kind := f.h.External.Claim(g, id).Kind
		return kind == workload.Owed || kind == workload.Missing
	}
	info, acked := &f.h.Groups[g], f.h.Send(id).Done
	return f.reaches(id, streams[g]) && (!info.Fresh || acked >= f.groupStart[g]) && (info.Until <= 0 || acked <= info.Until)
}

// partOf is the partition of a message: where the client was told that it is, else where it came
// from when it was first received.
func (f *facts) partOf(id sim.MsgID, s *workload.Send) uint32 {
	if s.Part != workload.NoPart {
		return s.Part
	}
	part, first := uint32(workload.NoPart), never
	for _, g := range f.h.Audience(id) {
		if k := f.h.Received(g, id); k != 0 {
			if d := &f.h.Deliveries[k-1]; d.Part != workload.NoPart && d.At < first {
				part, first = d.Part, d.At
			}
		}
	}
	return part
}

// partSlot puts NoPart behind all partitions.
func (f *facts) partSlot(part uint32) int { return min(int(part), len(f.parts)) }
