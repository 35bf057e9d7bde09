package ra

import (
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/sim"
)

// SnapshotInterval is how many more entries than live ones a log has before a snapshot replaces them
// (ra_snapshot's min_snapshot_interval).
const SnapshotInterval = 4096

// pinInterval is after how many entries a pinned log is examined again, which takes a pass over the unacknowledged messages.
const pinInterval = 256

// snapshot is a state on its way to the disk, and then the message that it is there ({snapshot_written, _}).
type snapshot struct {
	s       *Server
	index   consensus.Index
	term    consensus.Term
	members []uint16
	data    []sim.Ref
	written bool
}

// snapshotActor writes snapshots, so that no member waits for the disk (ra_snapshot:begin_snapshot spawns such a process for each).
type snapshotActor struct{ sys *System }

// Handle writes a snapshot, and takes another turn when that is done.
func (a *snapshotActor) Handle(m any) {
	p := m.(*snapshot)
	switch log := p.s.replica.log; {
	case p.written:
		p.s.pr.Put(p)
	case log.gone || (log.Snapshot != nil && log.Snapshot.Index >= p.index): // meanwhile the leader has sent a newer one
	default:
		_ = log.Compact(p.index, p.term, p.members, p.data) // after a failure the member keeps its log (ra_snapshot:handle_down)
		p.written = log.Snapshot != nil && log.Snapshot.Index == p.index
		if p.written {
			a.sys.snapshots.Put(p)
		}
	}
}

// Turn does nothing: each message is handled alone.
func (*snapshotActor) Turn(bool) {}

// maybeSnapshot replaces the log by the state when it is much longer than what that holds. Ra releases a log piece by piece,
// up to the first pinned entry; the model releases all of it once Ra would have released half.
func (s *Server) maybeSnapshot() {
	last, _ := s.replica.Snapshot()
	last = max(last, s.snapshotAt)
	applied := s.replica.Applied()
	if s.ended || s.snapshots == nil || applied < max(last+SnapshotInterval, s.pinnedTo) {
		return
	}
	if live := s.snapshots.Live(); applied < last+SnapshotInterval+consensus.Index(live) || 4*live > int(applied-last) {
		return
	}
	if s.snapshots.Pins((last + applied) / 2) {
		s.pinnedTo = applied + pinInterval
		return
	}
	term, ok := s.replica.TermAt(applied)
	if !ok {
		return
	}
	s.snapshotAt = applied
	s.sys.snapshots.Put(&snapshot{s: s, index: applied, term: term, members: Nodes(s.replica.Members()), data: s.snapshots.Snapshot(&s.vm.P.W.Arena)})
}
