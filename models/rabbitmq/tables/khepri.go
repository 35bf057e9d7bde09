package tables

import (
	"encoding/json"
	"slices"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Khepri is this node's member of the metadata store of 4.2 (rabbit_khepri.erl): one Raft group of all nodes of the
// cluster in a Ra system of its own, coordination. Every change of the tables is a command in its log; every node
// applies the log to its own tables and reads those. A node in a minority goes on with the queues that it has, and
// changes nothing: there are no databases that diverge, and so no partition handling.
type Khepri struct {
	db      *Database
	pr      *erlang.Process
	store   *ra.Store
	replica *ra.Replica
	arg     uint32 // of the store's syncs

	seen     map[txID]bool // transactions that were applied: who gets no answer asks again
	Leading  bool
	Diverged bool             // its leader lacks entries that are committed here, so it takes no others
	asked    consensus.Member // the leader that has this node's transactions; None: nobody
	due      sim.Time         // of the election time-out; 0: none
	fresh    []bool           // leader: by node, connected and not heard since
	batch    []*Change
	detector *ra.Detector

	members []uint16 // as of the entries that were applied
	leaving []uint16 // those of them that were forgotten
}

const (
	metadataStore = "rabbitmq_metadata"
	khepriSync    = 0x7E << 24 // marks the syncs of its log among those of the node
	// khepriTimeout is khepri_default_timeout: after it a change that no majority has taken is given up.
	khepriTimeout = 30 * sim.Second
)

// EmptyMajority is the notice that restarted nodes without any metadata have elected one of them.
const EmptyMajority = "khepri-empty-majority"

// metaRaft is a message between members of the metadata store; entries travel in it.
type metaRaft struct {
	M       consensus.Message
	Entries []wire.Entry // shared: read only
}

// Size is what the message takes as a term.
func (m *metaRaft) Size() int {
	n := 60
	for i := range m.Entries {
		n += 14 + m.Entries[i].Len()
	}
	return n
}

// FS returns the file system that holds Khepri's Raft log. With Arena, Wake, Written and Failed, it implements [ra.Env].
func (k *Khepri) FS() *sim.FS { return k.db.vm.P.FS(0) }

// Arena is the world's.
func (k *Khepri) Arena() *sim.Arena { return &k.db.vm.P.W.Arena }

// Wake asks for idle, which writes.
func (k *Khepri) Wake() { k.pr.Poke() }

// Written: entries are durable.
func (k *Khepri) Written(_ *ra.Log, index consensus.Index, term consensus.Term) {
	k.replica.Written(index, term)
	k.replica.Announce()
	k.run(nil)
}

// Failed: without its store the node cannot go on.
func (k *Khepri) Failed(err error) {
	if k.db.vm.P.Alive() {
		k.db.vm.P.CrashWith(sim.Detailf("metadata store: %v", err))
	}
}

// StartKhepri starts the member from its files (rabbit_khepri:setup). The founders are all nodes.
func (db *Database) StartKhepri(d *ra.Detector) {
	k := &Khepri{db: db, detector: d, arg: khepriSync | db.resets<<16 | db.vm.Creation&0xffff, seen: map[txID]bool{}, fresh: make([]bool, len(db.Disk.Down))}
	k.pr = db.vm.Spawn(new(erlang.Process), k, "Khepri")
	db.vm.Register(metadataStore, k.pr)
	db.Khepri = k
	var err error
	if k.store, err = ra.Recover(k, ra.Options{Dir: db.khepriDir(), SyncArg: k.arg}); err != nil {
		k.Failed(err)
		return
	}
	file := k.store.Find(metadataStore)
	if file == nil {
		if file, err = k.store.Open(metadataStore, ra.UID("metadata", db.vm.P.Rand("ra-uid"))); err != nil {
			k.Failed(err)
			return
		}
	}
	founders := make([]uint16, len(db.Disk.Down))
	for i := range founders {
		founders[i] = uint16(i)
	}
	k.replica, k.members = file.Replica(db.vm.Index, founders, consensus.Broken{}), founders
	d.Watch(k)
	k.timeout(d.Short())
}

func (db *Database) khepriDir() string { return "coordination/rabbit@" + db.vm.P.Host.Name }

// ResetKhepri replaces the member by one without files (rabbit_khepri:reset); why is for the trace.
func (db *Database) ResetKhepri(why string) error {
	k := db.Khepri
	k.detector.Unwatch(k)
	db.vm.Unregister(metadataStore)
	k.pr.Exit(false, false)
	if err := k.FS().Remove(db.khepriDir(), why); err != nil {
		return err
	}
	db.resets = (db.resets + 1) & 0xff
	db.StartKhepri(k.detector)
	return nil
}

// ProcessDown tells the member of Khepri that another one has ended in a VM that goes on.
func (db *Database) ProcessDown(d wire.Down) {
	if i := d.Pid.Node(); d.Name == metadataStore && db.Khepri != nil && int(i) != db.vm.Index {
		db.Khepri.NodeDown(i)
	}
}

// Handle does nothing: what has come is proposed by Turn.
func (k *Khepri) Handle(any) {}

// Turn proposes what has come, and writes.
func (k *Khepri) Turn(idle bool) {
	if !idle || k.replica == nil {
		return
	}
	if batch := k.batch; len(batch) > 0 {
		k.batch = nil
		for _, t := range batch {
			k.propose(t)
		}
		k.replica.Flush()
	}
	k.replica.Announce()
	k.run(nil)
	k.store.Flush()
}

// ask brings a transaction to the leader, if there is one; whoever leads next gets it again.
func (k *Khepri) ask(t *Change) {
	switch lead := k.replica.Leader(); {
	case k.Leading:
		k.batch = append(k.batch, t)
		k.pr.Poke()
	case lead != consensus.None:
		k.db.vm.Tell(uint16(ra.Node(lead)), &metaAsk{Tx: t})
	}
}

func (k *Khepri) askAgain() {
	for _, t := range k.db.rounds.mine {
		k.ask(t)
	}
}

func (k *Khepri) propose(t *Change) {
	body, err := json.Marshal(t)
	if err != nil {
		panic(err)
	}
	c := &wire.Command{Kind: wire.RaTables}
	c.Body = k.db.vm.P.W.Arena.Put(body)
	k.replica.Append(c)
}

// receive takes a message of another member.
func (k *Khepri) receive(from uint16, x *metaRaft) {
	if m := &x.M; m.Kind == consensus.AppendReply && k.Leading && m.Term == k.replica.Term() && k.fresh[from] {
		k.fresh[from] = false
		if m.Reject && m.Index < k.replica.Match(m.From) { // it has lost its disk
			k.replica.Reset(m.From, m.Prev)
		}
	}
	k.replica.Receive(x.M, x.Entries)
	k.replica.Announce()
	k.run(x.Entries)
}

// run does what the core asks for, in order. received are the entries of the message that it has just taken.
func (k *Khepri) run(received []wire.Entry) {
	for i := 0; i < len(k.replica.Effects()) && k.db.vm.P.Alive(); i++ {
		switch e := k.replica.Effects()[i]; e.Kind {
		case consensus.Send:
			k.db.vm.Tell(uint16(ra.Node(e.Message.To)), &metaRaft{M: e.Message, Entries: k.replica.Sent(&e.Message)})
		case consensus.Committed:
			k.apply(e.Index)
		case consensus.RoleChanged:
			k.roleChanged()
		case consensus.ArmElection:
			k.due = 0
			d := k.replica.ChooseTimeout(k.detector)
			if d > 0 {
				k.timeout(d)
			}
		case consensus.Contradiction:
			k.db.vm.P.Probe("rabbitmq-raft-contradiction")
			k.Diverged = true
		default:
			if err := k.replica.Store(&e, received); err != nil {
				k.Failed(err)
				return
			}
		}
	}
	k.replica.Clear()
	k.changeMembers()
	if lead := k.replica.Leader(); lead != k.asked {
		k.asked = lead
		if lead != consensus.None {
			k.askAgain()
		}
	}
	k.db.env.Replicated()
}

func (k *Khepri) roleChanged() {
	lead := k.replica.Leads()
	if lead == k.Leading {
		return
	}
	k.Leading = lead
	if !lead {
		return
	}
	if k.replica.Last() == 0 && k.db.vm.Creation > 1 && len(k.members) > 1 { // only members without a log vote for one
		k.db.vm.P.Notice(EmptyMajority, "", "")
	}
	if k.replica.Append(&wire.Command{Kind: wire.RaNoop}) {
		k.replica.Flush()
	}
	k.db.vm.P.After(k.db.vm.P.Rand("ra").Range(1, ra.Tick), TimerTick, 0)
}

// apply carries committed transactions out on this node's tables. Before the application runs nobody is told.
func (k *Khepri) apply(to consensus.Index) {
	db := k.db
	k.Diverged = false
	for e := k.replica.Next(to); e != nil; e = k.replica.Next(to) {
		cmd := e.Cmd
		if cmd.Kind == wire.RaMembers {
			k.members = cmd.Members
			k.leaving = slices.DeleteFunc(k.leaving, func(i uint16) bool { return !slices.Contains(k.members, i) })
		}
		if cmd.Kind != wire.RaTables {
			continue
		}
		t := &Change{}
		if err := json.Unmarshal(db.vm.P.W.Arena.Bytes(cmd.Body), t); err != nil {
			panic(err) // the entry's checksum was right
		}
		id := txID{From: t.From, ID: t.ID}
		if k.seen[id] {
			continue
		}
		k.seen[id] = true
		c := &Commit{}
		id.OK = db.Apply(t, db, c)
		c.Done = []txID{id}
		if db.env.Runs() {
			db.committed(c, true)
		}
		if t.Op == Forget && slices.Contains(k.members, t.Node) {
			k.leaving = append(k.leaving, t.Node)
		}
	}
}

// changeMembers has a leader remove a node that was forgotten (rabbit_khepri:remove_member), or add one that has started its store
// outside of the group, as peer discovery makes it do (rabbit_khepri:add_member). One change follows the other.
func (k *Khepri) changeMembers() {
	if !k.Leading || !k.CaughtUp() {
		return
	}
	members := slices.Clone(k.members)
	if len(k.leaving) > 0 {
		members = slices.DeleteFunc(members, func(i uint16) bool { return i == k.leaving[0] })
	} else if i := k.joining(); i >= 0 {
		members = append(members, uint16(i))
	} else {
		return
	}
	if k.replica.AppendMembers(&wire.Command{Kind: wire.RaMembers, Members: members}) {
		k.replica.Flush()
		k.pr.Poke()
	}
}

// joining returns a node that wants to join the group, or -1.
func (k *Khepri) joining() int {
	for i := range k.fresh {
		if !slices.Contains(k.members, uint16(i)) && k.db.env.Starts(i) {
			return i
		}
	}
	return -1
}

// CaughtUp says that a leader is known and that the tables are what it has committed (await_replication).
func (k *Khepri) CaughtUp() bool {
	if k.replica == nil { // its files could not be opened
		return false
	}
	t, ok := k.replica.TermAt(k.replica.Commit())
	return ok && k.replica.Leader() != consensus.None && t == k.replica.Term() && k.replica.Applied() == k.replica.Commit()
}

// Transfer hands the leadership to another node, if this one has it.
func (k *Khepri) Transfer(node int) {
	if k.Leading {
		k.replica.Transfer(ra.Member(node))
		k.run(nil)
	}
}

func (k *Khepri) timeout(d sim.Time) {
	k.due = k.db.vm.P.Now() + d
	k.db.vm.P.At(k.due, TimerElection, 0)
}

func (k *Khepri) electionTimer() {
	if k.due != 0 && k.db.vm.P.Now() >= k.due {
		k.due = 0
		k.replica.Campaign(true)
		k.run(nil)
	}
}

// tick: members that lack something are asked again.
func (k *Khepri) tick() {
	if k.Leading {
		k.replica.Heartbeat()
		k.run(nil)
		k.db.vm.P.After(ra.Tick, TimerTick, 0)
	}
}

// NodeDown is the end of the connection to a node, nodeBack its return.
func (k *Khepri) NodeDown(i uint16) {
	k.fresh[i] = false
	if !k.Leading && k.replica.Leader() == ra.Member(int(i)) {
		k.replica.LeaderLost()
		k.run(nil)
		k.timeout(k.detector.Short())
	}
}

// NodeBack is the return of a node.
func (k *Khepri) NodeBack(i uint16) {
	k.fresh[i] = true
	if k.Leading {
		k.replica.Heartbeat()
		k.run(nil)
	}
}

// Suspect is aten's word about a node.
func (k *Khepri) Suspect(node int, silent bool) {
	switch {
	case k.Leading || k.replica.Leader() != ra.Member(node):
	case silent:
		k.timeout(k.detector.Long())
	default:
		k.due = 0
	}
}

// DeleteQueue removes the record of a queue, and then sends the reply to the caller (rabbit_amqqueue:internal_delete).
// done, if not nil, is called last.
func (db *Database) DeleteQueue(name string, r *wire.Reply, done func()) {
	t := &Change{Op: Delete, Name: name}
	db.Transact(t, func(bool) {
		if t.TimedOut {
			r.Code = wire.MetadataTimeout
		}
		db.vm.Cast(r.To, r)
		if done != nil {
			done()
		}
	})
}

// giveUp ends a transaction that no majority has taken in time. It may still be applied.
func (db *Database) giveUp(id uint32) {
	r := &db.rounds
	for i, t := range r.mine {
		if uint32(t.ID) == id {
			done := r.done[i]
			r.mine, r.done = slices.Delete(r.mine, i, i+1), slices.Delete(r.done, i, i+1)
			db.vm.P.Probe("rabbitmq-metadata-timeout")
			t.TimedOut = true
			if done != nil {
				done(false)
			}
			return
		}
	}
}
