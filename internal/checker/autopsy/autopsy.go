// Package autopsy reads the biographies of lost messages, written by a watched second run, and says
// for each which event cost its last copy that counted. It knows hosts, files and reasons, and no
// broker: a model speaks through the reasons that it gives when it cuts or removes a file, and
// through notes of its own about bytes that never reached one.
package autopsy

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// The causes of a loss. A reason of a model or a note that is one of these words is taken as said.
const (
	UnreplicatedTail   = "unreplicated-tail"        // the host that took over never held it
	UnsyncedPageCache  = "unsynced-page-cache"      // power loss took it from every page cache that mattered
	ProcessBuffer      = "process-buffer"           // it never left a process or a socket
	TruncatedByLeader  = "truncated-by-new-leader"  // whoever took over had held it, and cut it all the same
	UnsyncedMirror     = "unsynced-mirror-promoted" // a mirror without the backlog became the queue
	AckedWhileHomeDown = "acked-while-home-down"    // confirmed and stored nowhere
	Unroutable         = "unroutable"               // confirmed, and no binding led to a queue
	Stranded           = "stranded"                 // a replica that nobody reads still holds it
	DiskLost           = "disk-lost"
	CorruptedOnDisk    = "corrupted-on-disk" // a fault damaged, cut or deleted a file
	Retention          = "retention"
	Compaction         = "compaction" // a newer message of the same key is kept
	SkippedOffset      = "skipped-offset"
	DiscardedBySplit   = "discarded-after-partition" // the losing side of a split held it
	AfterBlip          = "accepted-after-blip"       // by a side that was connected again and remained divided
	AfterSuspension    = "accepted-after-suspension" // by a leader that had been frozen while another took over
	TakenForRepeated   = "taken-for-repeated"        // its number was below a later one of its producer, so it was not written
	OutdatedFirst      = "outdated-node-first"       // a node that had left earlier began the cluster anew
)

// Causes are the words above, in the order in which reports list them.
var Causes = []string{
	UnreplicatedTail, UnsyncedPageCache, ProcessBuffer, TruncatedByLeader, UnsyncedMirror, AckedWhileHomeDown, Unroutable,
	Stranded, DiskLost, CorruptedOnDisk, Retention, Compaction, SkippedOffset, DiscardedBySplit, AfterSuspension, AfterBlip,
	OutdatedFirst, TakenForRepeated,
}

// dropped are the causes that are final once a model notes them, although a log may keep the bytes for a while.
var dropped = []string{Retention, ProcessBuffer, CorruptedOnDisk}

// What the world notes about watched bytes.
const (
	NoteArrived   = "arrived" // a process has them in its memory
	NoteAcked     = "acked"
	NoteWritten   = "written"
	NoteSynced    = "synced"
	NoteRemoved   = "removed"
	NotePowerLoss = "lost-in-power-loss"
	NoteDamaged   = "damaged"
	// What engines note: on which terms a message was acknowledged, and that the code of a defect ran on it. The details
	// begin with a word for models.Promise.Needs: "acks=1; waits for no follower".
	NoteTerms  = "terms"
	NoteDefect = "defect"
)

// tornRecord is the reason of a start that ends a file at half a record. After a power loss that takes along what lies
// behind, though it had reached the disk; else it is what a sender left that died in the middle.
const tornRecord = "torn record"

// queueDeleted is the reason with which a deleted queue or stream removes its files. It counts as Retention.
const queueDeleted = "queue-deleted"

// Finding is what became of one lost message.
type Finding struct {
	ID    sim.MsgID
	Cause string
	// Seen is what else the biography shows, in the words of models.Promise.Needs.
	Seen []string

	// Reached lists the hosts at which the message arrived.
	Reached []string
	// Replicas lists the hosts that stored it, in the order in which they did.
	Replicas []Replica
	// NewLeader is the first host that led the partition without the message, once that was stored; nil if none did.
	NewLeader *Takeover

	keepers []string // whose disks still have it
}

// AwaitsRepair reports whether the message is only on servers that are down, and no other one has taken over without it.
func (f *Finding) AwaitsRepair() bool {
	return f.Cause == Stranded && slices.Contains(f.Seen, models.KeepersDown) && f.NewLeader == nil
}

// Replica is what became of a message on one host.
type Replica struct {
	Host  string
	State State
}

// State says whether a replica still has a message, or how it lost it.
type State uint8

// The states of a replica.
const (
	Kept      State = iota // the host's disk still has it
	Removed                // by its server
	PowerLost              // before it was flushed
	Destroyed              // with the disk, or by damage to its file
)

// down says whether a host's server did not run in the end.
func down(roles []sim.RoleChange, host string) bool {
	last := ""
	for i := range roles {
		if roles[i].Host.Name == host {
			last = roles[i].Role
		}
	}
	return last == "down"
}

// Place is where a message was told to be: a partition or queue, "" if nobody said, and its offset, -1 if nobody did.
type Place struct {
	Part   string
	Offset int64
	// Gone says that the message was appended to a log, and that the scan after the run found it whole on no disk.
	Gone bool
}

// Takeover is a moment at which a host began to lead a partition, queue or group; Part is "" if it
// leads everything.
type Takeover struct {
	At   sim.Time
	Host string
	Part string

	demoted bool // a RocketMQ broker changed its role, but to that of a slave
}

// leads says whether the takeover concerns a partition. A RocketMQ group a leads a/t0-0.
func (t Takeover) leads(part string) bool {
	return t.Part == "" || part == "" || t.Part == part || strings.HasPrefix(part, t.Part+"/")
}

// Takeovers picks the changes of leadership out of a run's domain events.
func Takeovers(events []sim.DomainEvent) []Takeover {
	var out []Takeover
	for _, e := range events {
		switch e.Kind {
		case "leader-elected", "promoted", "role-changed":
			if e.Host != nil {
				out = append(out, Takeover{e.At, e.Host.Name, e.Part, strings.HasSuffix(e.Text, "to SLAVE")})
			}
		}
	}
	return out
}

// Biographies are what a watched run notes: sim.World.
type Biographies interface {
	// Biography appends the notes of a message to dst.
	Biography(dst []sim.Note, id sim.MsgID) []sim.Note
}

// Explain finds the cause of every lost message in a watched run.
func Explain(lost []sim.MsgID, notes Biographies, trace *sim.Trace, where func(sim.MsgID) Place) []Finding {
	out := make([]Finding, 0, len(lost))
	var bio []sim.Note
	takeovers := Takeovers(trace.Events)
	concerned := map[string][]Takeover{} // by partition
	for _, id := range lost {
		at := where(id)
		list, ok := concerned[at.Part]
		if !ok {
			list = concerning(takeovers, at.Part)
			concerned[at.Part] = list
		}
		bio = notes.Biography(bio[:0], id)
		f := examine(bio, list, trace.Events, at.Gone)
		f.ID = id
		f.befell(trace.Mishaps, at, bio)
		if f.followsCorruption(bio, trace.Events) {
			f.Cause = CorruptedOnDisk
		}
		if at.Part == "" { // any takeover may be that of another partition
			f.NewLeader = nil
		}
		if f.Cause == Stranded && !slices.ContainsFunc(f.keepers, func(host string) bool { return !down(trace.Roles, host) }) {
			f.saw(models.KeepersDown)
		}
		out = append(out, f)
	}
	return out
}

// befell takes in what happened to the stretch of the partition in which the message lay.
func (f *Finding) befell(list []sim.Mishap, at Place, bio []sim.Note) {
	for i := range list {
		sent := len(bio) > 0 && list[i].CoversSent(at.Part, bio[0].At)
		if sent || (list[i].Group == "" && list[i].Covers(at.Part, at.Offset)) {
			f.saw(list[i].What)
		}
	}
}

func (f *Finding) saw(what string) {
	if !slices.Contains(f.Seen, what) {
		f.Seen = append(f.Seen, what)
	}
}

// Complete gives the finding about a loss before the run is over, if no note can follow in the biography: the only process
// that the message ever reached has said that it stored it nowhere, and the producer was told that all is well.
func Complete(bio []sim.Note) (f Finding, ok bool) {
	arrived, acked := 0, false
	for i := range bio {
		switch bio[i].What {
		case NoteArrived:
			arrived++
		case Unroutable, AckedWhileHomeDown:
			f.Cause = bio[i].What
		case NoteTerms, NoteDefect:
			f.read(&bio[i])
		case NoteAcked:
			acked = true
		default:
			return Finding{}, false
		}
	}
	return f, arrived == 1 && f.Cause != "" && acked
}

// read takes in a word that an engine noted.
func (f *Finding) read(n *sim.Note) {
	name, _, _ := strings.Cut(n.Detail, "; ")
	f.saw(name)
}

func concerning(list []Takeover, part string) []Takeover {
	var out []Takeover
	for _, t := range list {
		if t.leads(part) {
			out = append(out, t)
		}
	}
	return out
}

// examine walks one biography. gone is Place.Gone.
func examine(bio []sim.Note, takeovers []Takeover, events []sim.DomainEvent, gone bool) (f Finding) {
	said, acked := "", sim.Time(0)
	letGo := false // a queue has forgotten it, though a log may keep the bytes for a while
	written := false
	for i := range bio {
		switch n := &bio[i]; n.What {
		case NoteArrived:
			if !slices.Contains(f.Reached, n.Host) {
				f.Reached = append(f.Reached, n.Host)
			}
		case NoteSynced, NotePowerLoss, NoteDamaged:
		case NoteWritten:
			written = true
		case NoteRemoved:
			_, why := place(n.Detail)
			if (why == TruncatedByLeader || why == UnreplicatedTail || why == UnsyncedPageCache) && expiredOnLeader(bio[:i], takeovers, n.At) {
				continue // a stale copy of what the log no longer had
			}
			if why == queueDeleted {
				why = Retention
			}
			if why == damage {
				f.saw(why)
			}
			if why != DiskLost && slices.Contains(Causes, why) {
				said, letGo = why, why == Retention
				f.saw(why)
			}
		case NoteAcked:
			acked = n.At
		case NoteTerms, NoteDefect:
			f.read(n)
		default:
			if slices.Contains(Causes, n.What) {
				said, letGo = n.What, slices.Contains(dropped, n.What)
			}
		}
	}
	var copies []Copy
	if written {
		copies = slices.DeleteFunc(Copies(bio, events), func(c Copy) bool { return c.Cache == Never || c.half })
	}
	switch {
	case said == "" && endsInTransit(bio):
		said, letGo = ProcessBuffer, true
	case gone && slices.Contains(f.Seen, Compaction): // a batch that is rewritten twice keeps the marks of all its records
		said, letGo = Compaction, true
	case gone && len(copies) > 1: // replication broke off in the middle of the record
		partial := func(c Copy) bool { return len(c.files) > 0 && !c.damaged && !c.exposed }
		copies = append(copies[:1], slices.DeleteFunc(copies[1:], partial)...)
	}
	ends := endings(copies)
	for i := range copies {
		if len(copies[i].files) > 0 {
			f.keepers = append(f.keepers, copies[i].Host)
		}
		f.Replicas = append(f.Replicas, Replica{copies[i].Host, copies[i].state()})
	}
	f.NewLeader = leaderWithout(takeovers, copies)
	f.Cause = ends.cause(said, letGo, takeovers, acked)
	f.sawCopies(&ends, takeovers, acked)
	return f
}

// endsInTransit reports whether a message was forwarded and then arrived nowhere. The sender's files may still have its bytes.
func endsInTransit(bio []sim.Note) bool {
	var sent *sim.Note
	for i := range bio {
		switch n := &bio[i]; {
		case n.What == NoteTerms && strings.HasPrefix(n.Detail, models.Forwarded+";"):
			sent = n
		case sent != nil && n.Host != sent.Host && (n.What == NoteArrived || n.What == NoteWritten):
			sent = nil
		}
	}
	return sent != nil
}

// sawCopies notes how many copies a message had, how durable they were, and what took them.
func (f *Finding) sawCopies(ends *tally, takeovers []Takeover, acked sim.Time) {
	copies := ends.copies
	if slices.ContainsFunc(copies, func(c Copy) bool { return c.power }) {
		f.saw(models.PageCache)
	}
	if slices.ContainsFunc(copies, func(c Copy) bool { return c.lied }) {
		f.saw(models.DiskLied)
	}
	if ends.exposed > 0 {
		f.saw(models.Unsynced)
	}
	if slices.ContainsFunc(copies, func(c Copy) bool { return c.Platter <= acked }) {
		f.saw(models.Synced)
	}
	if heir, found := successor(takeovers, ends.hosts(), acked); found && heir == "" {
		f.saw(models.NotOnNewLeader)
	}
	if slices.ContainsFunc(copies, func(c Copy) bool { return c.power && findNextLeader(takeovers, c.Gone) == c.Host }) {
		f.saw(models.UnsyncedOnNewLeader)
	}
	if ends.disk > 0 {
		f.saw(models.DiskGone)
	}
	switch n := len(copies); {
	case n < 2:
		f.saw(models.OneCopy)
	case ends.disk+ends.power+ends.rotten == n:
		f.saw(models.EveryCopy)
	default:
		f.saw(models.MoreCopies)
	}
}

// expiredOnLeader says whether retention removed the message from a host that led its partition at that time, or began
// to lead it before until. Retention on a follower or on a deposed leader does not take it from the consumers.
func expiredOnLeader(bio []sim.Note, takeovers []Takeover, until sim.Time) bool {
	return slices.ContainsFunc(bio, func(n sim.Note) bool {
		if _, why := place(n.Detail); n.What != NoteRemoved || why != Retention {
			return false
		}
		led := false
		for _, t := range takeovers {
			if t.At <= n.At || (t.At <= until && !led) {
				led = t.Host == n.Host
			}
		}
		return led
	})
}

// tally counts the copies of a message by how they ended; what is left over was cut off by a server.
type tally struct {
	copies                    []Copy
	held, rotten, disk, power int
	exposed                   int   // copies whose host lost power before it had flushed them
	last                      *Copy // the one that went last
}

func endings(copies []Copy) tally {
	t := tally{copies: copies}
	for i := range copies {
		c := &copies[i]
		if t.last == nil || c.Gone >= t.last.Gone {
			t.last = c
		}
		if c.exposed {
			t.exposed++
		}
		switch {
		case len(c.files) > 0 && c.damaged:
			t.rotten++
		case len(c.files) > 0:
			t.held++
		case c.disk:
			t.disk++
		case c.power:
			t.power++
		}
	}
	return t
}

// cause names the event that cost the last copy that counted.
func (t *tally) cause(said string, letGo bool, takeovers []Takeover, acked sim.Time) string {
	switch {
	case letGo:
		return said
	case slices.ContainsFunc(t.copies, func(c Copy) bool { return c.By == Compaction }): // other replicas compact later
		return Compaction
	case t.held > 0:
		return Stranded
	case t.rotten > 0:
		return CorruptedOnDisk
	case said != "":
		return said
	case len(t.copies) == 0:
		return ProcessBuffer
	case t.disk+t.power == len(t.copies) && t.last.disk:
		return DiskLost
	}
	heir, found := successor(takeovers, t.hosts(), acked)
	switch {
	case found && heir == "" && t.disk == 0:
		return UnreplicatedTail
	case t.power > 0:
		return UnsyncedPageCache
	case t.disk > 0:
		return DiskLost
	case t.exposed == len(t.copies): // the bytes survived the power loss, and what pointed to them did not
		return UnsyncedPageCache
	case len(t.copies) == 1:
		return UnreplicatedTail
	}
	return TruncatedByLeader
}

func (t *tally) hosts() []string {
	hosts := make([]string, len(t.copies))
	for i := range t.copies {
		hosts[i] = t.copies[i].Host
	}
	return hosts
}

// successor says whether anybody took over after t, and who was first if that host had held the
// message; "" if it never did.
func successor(list []Takeover, holders []string, t sim.Time) (heir string, found bool) {
	for _, x := range list {
		if x.At >= t {
			if slices.Contains(holders, x.Host) {
				return x.Host, true
			}
			return "", true
		}
	}
	return "", false
}

// findNextLeader returns the first host that began to lead at or after t; "" if none did.
func findNextLeader(list []Takeover, t sim.Time) string {
	for _, x := range list {
		if x.At >= t && !x.demoted {
			return x.Host
		}
	}
	return ""
}

// leaderWithout returns the takeover by a host without a copy that was in force when the first copy was stored, which a former
// leader then did, or else the first later one; nil if there was none.
func leaderWithout(list []Takeover, copies []Copy) *Takeover {
	var heir *Takeover
	for i := range list {
		switch t := &list[i]; {
		case t.demoted || len(copies) == 0:
		case heir != nil && t.At > copies[0].Cache:
			return heir
		case slices.ContainsFunc(copies, func(c Copy) bool { return c.Host == t.Host }):
			heir = nil
		default:
			heir = t
		}
	}
	return heir
}
