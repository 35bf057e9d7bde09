package stats

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Stats are counted over all nodes.
type Stats struct {
	// StoppedMirrors lists the masters that stopped their unsynchronised mirrors at a shutdown.
	StoppedMirrors []wire.Pid

	Promotions       int64 // mirrors that became master since Mark
	Elections        int64 // leaders of quorum queues since Mark
	PromotedUnsynced int64 // those without a full copy
	Splits           int64 // times that two nodes met again, each with a database of its own

	// Unpaused says that some node was connected again before it had paused, so that its database stayed apart.
	Unpaused bool
	// Division is the split that lasts. CheckRejoined ends it if the nodes are one cluster again; it may be nil.
	Division      Division
	CheckRejoined func()

	BlindSpots // since Mark

	// InSetup holds until t = 0. A run stands for a cluster whose applications are already there, so the time that the setup
	// takes to connect them must not delete a queue with x-expires.
	InSetup bool

	Observer erlang.Observer // of a served cluster

	w         *sim.World
	taken     map[string][]sim.MsgID // watched messages that masters of a queue have stored
	committed map[string]uint64      // by stream: the offset behind the last message that readers may have had
	raft      map[string]*uint64     // see RaftCommit
}

// Division is what has happened since all running nodes last had one database.
type Division struct {
	Detected    bool // two nodes met again, each with a database of its own
	Blip        bool // nobody paused after an interruption, though each went on alone
	Merged      bool // a booting node joined the databases of several sides
	HealDropped bool // no node reported a partition, or the leader of autoheal dropped the report
}

// Replaced is the evidence that the record of the other side of a split has replaced that of a replica.
const Replaced = "replaced-record"

// NoteReplaced writes that evidence into the trace of a watched message that the replica holds.
func NoteReplaced(vm *erlang.VM, body sim.Ref) {
	if id, ok := vm.P.W.Arena.BodyID(body); ok {
		vm.P.W.Note(id, "terms", vm.P.Host, sim.Phrase("replaced-record; the queue's record now names the master of the other side"))
	}
}

// New makes the counters of one cluster.
func New(w *sim.World) *Stats { return &Stats{w: w, raft: map[string]*uint64{}} }

// Mark begins to count: the run's t = 0.
func (s *Stats) Mark() {
	s.Promotions, s.Elections, s.PromotedUnsynced = 0, 0, 0
	s.BlindSpots = BlindSpots{}
}

// Stored remembers, in a watched run, that the master of a queue has stored a message.
func (s *Stats) Stored(queue string, body sim.Ref) {
	if id, ok := s.w.Arena.BodyID(body); ok && s.w.Watched(id) {
		if s.taken == nil {
			s.taken = map[string][]sim.MsgID{}
		}
		s.taken[queue] = append(s.taken[queue], id)
	}
}

// Transient is the evidence that a queue has accepted a message without having to persist it.
const Transient = "transient"

// KeptTransient writes that evidence into the trace of a watched message.
func KeptTransient(vm *erlang.VM, body sim.Ref) {
	if id, ok := vm.P.W.Arena.BodyID(body); ok {
		vm.P.W.Note(id, "terms", vm.P.Host, sim.Phrase("transient; the queue has the message, but does not persist it"))
	}
}

// Repeated writes into the biography of a watched message that a stream's writer has never had it, and yet takes it for
// repeated.
func (s *Stats) Repeated(vm *erlang.VM, queue string, body sim.Ref) {
	if !s.w.Watching() {
		return
	}
	if id, ok := s.w.Arena.BodyID(body); ok && !slices.Contains(s.taken[queue], id) {
		s.w.Note(id, "taken-for-repeated", vm.P.Host, s.w.Phrasef("%s discarded the message as a duplicate because it had already received a later message from the same channel", queue))
	}
}

// WhyCut is why replicas of a stream cut their logs to that of a new writer, for biographies: it is behind because its
// machine had lost power, or for no reason that a majority could have.
func (s *Stats) WhyCut(vm *erlang.VM, stream string) string {
	for _, x := range s.w.Notes() {
		if x.What == "lost-in-power-loss" && x.Host == vm.P.Host.Name && slices.Contains(s.taken[stream], x.ID) {
			return "unsynced-page-cache"
		}
	}
	return "truncated-by-new-leader"
}

// Promoted notes that a mirror has become master. lossy: its copy was not full, it lacked so many messages; each visits
// what it has.
func (s *Stats) Promoted(vm *erlang.VM, queue string, lossy bool, lacks int, each func(visit func(body sim.Ref))) {
	s.Promotions++
	text := sim.Verbatim(vm.P.Host.Name)
	if lossy {
		s.PromotedUnsynced++
		if s.w.Watching() {
			s.lacking(vm, queue, each)
		}
		text = sim.Rewordf("%s, without a full copy: lacks %d", "%s, an unsynchronised mirror (missing messages: %d)", vm.P.Host.Name, lacks)
	}
	vm.P.EmitDetail("promoted", queue, text)
	vm.P.Emit("leader-elected", queue, vm.P.Host.Name)
}

// lacking writes into the biographies of watched messages that a mirror took over without them.
func (s *Stats) lacking(vm *erlang.VM, queue string, each func(visit func(body sim.Ref))) {
	has := map[sim.MsgID]bool{}
	each(func(body sim.Ref) {
		if id, ok := s.w.Arena.BodyID(body); ok {
			has[id] = true
		}
	})
	for _, id := range s.taken[queue] {
		if !has[id] {
			s.w.Note(id, Lossy, vm.P.Host, s.w.Phrasef("a mirror of %s that did not have this message was promoted", queue))
		}
	}
}

// Elected notes that a member of a quorum queue leads, or writes a stream.
func (s *Stats) Elected(vm *erlang.VM, queue string) {
	s.Elections++
	vm.P.Emit("leader-elected", queue, vm.P.Host.Name)
}

// RolledBack marks a quorum queue that has elected a leader without some of its committed entries.
const RolledBack = "rolled-back"

// RaftCommit returns where the members of a group note the highest index that any of them has committed.
func (s *Stats) RaftCommit(group string) *uint64 {
	if s.raft[group] == nil {
		s.raft[group] = new(uint64)
	}
	return s.raft[group]
}

// Leads notes that a member whose log has this last index leads a Raft group from now on.
func (s *Stats) Leads(vm *erlang.VM, group string, last uint64) {
	if committed := s.RaftCommit(group); last < *committed {
		s.w.Befall(sim.Mishap{Host: vm.P.Host, What: RolledBack, Part: group, To: sim.Whole})
		*committed = last
	}
	s.Elected(vm, group)
}

// LostTail marks the offsets of a stream that are given out again: a power loss has taken its end, or it was deleted.
const LostTail = "lost-tail"

// Committed notes how far readers of a stream may go.
func (s *Stats) Committed(stream string, end uint64) {
	if s.committed == nil {
		s.committed = map[string]uint64{}
	}
	s.committed[stream] = max(s.committed[stream], end)
}

// Writes notes that a member whose log has this end writes a stream from now on.
func (s *Stats) Writes(vm *erlang.VM, stream string, end uint64) {
	if was := s.committed[stream]; end < was {
		s.w.Befall(sim.Mishap{Host: vm.P.Host, What: LostTail, Part: stream, From: int64(end), To: int64(was)})
		s.committed[stream] = end
	}
	s.Elected(vm, stream)
}

// Gone reports that a message was removed with all that a queue held. event is erlang.Purged or erlang.Deleted.
func Gone(vm *erlang.VM, event, queue string, body sim.Ref) {
	vm.Observe(event, queue, body)
	w := vm.P.W
	if id, ok := w.Arena.BodyID(body); ok && w.Watched(id) {
		how := i18n.Msg("%s was deleted")
		if event == erlang.Purged {
			how = "%s was purged"
		}
		w.Note(id, "retention", vm.P.Host, w.Phrasef(how, queue))
		w.Note(id, "terms", vm.P.Host, w.Phrasef("%s; a confirm does not prevent that", event))
	}
}

// Dropped reports that a queue without a dead letter exchange has dropped a message. reason is one of wire.Dead*.
func Dropped(vm *erlang.VM, reason, queue string, body sim.Ref) {
	w := vm.P.W
	if !w.Watching() {
		return
	}
	if id, ok := w.Arena.BodyID(body); ok {
		w.Note(id, "retention", vm.P.Host, w.Phrasef("%s dropped the message", queue))
		w.Note(id, "terms", vm.P.Host, w.Phrasef("%s; no dead letter exchange takes it", reason))
	}
}

// NoteDamagedExpiry reports that a queue has dropped a message without a TTL, because its damaged index gave it an expiry.
func NoteDamagedExpiry(vm *erlang.VM, queue string, body sim.Ref) {
	w := vm.P.W
	if id, ok := w.Arena.BodyID(body); ok {
		w.Note(id, "corrupted-on-disk", vm.P.Host, w.Phrasef("%s dropped the message, because its damaged index entry said that it had expired", queue))
	}
}

// The reasons for which a queue is deleted without a request.
const (
	AutoDeleted = "auto-delete"
	OwnerGone   = "exclusive"
	Unused      = "x-expires"
)

// DeletesItself reports that a queue is being deleted for one of these reasons.
func DeletesItself(vm *erlang.VM, queue, reason string) { vm.P.Notice("queue-deleted", queue, reason) }
