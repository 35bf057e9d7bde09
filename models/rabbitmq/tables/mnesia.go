package tables

import (
	"slices"
)

// Changes of the tables are Mnesia transactions over all running nodes: locks everywhere, then commit
// everywhere; a node that is silent but not yet down holds them up. The model lets the oldest
// running node of a database order them: it asks every other running node for the lock, and commits once
// each has answered or gone down. Transactions that wait meanwhile share the next round.

// rounds is the state of transactions at a node.
type rounds struct {
	next    uint64
	mine    []*Change    // sent or to be sent, not yet committed
	done    []func(bool) // for mine: called when it has been committed; nil allowed
	queue   []*Change    // waiting here for a round
	current []*Change
	waits   []uint16 // nodes that have not granted
	round   uint64
	// One round at a time goes over a node's tables. As a rule the rounds of a database have one orderer; in a
	// partial partition two nodes may order over a third.
	lock  uint16    // 1 + the node that this one has granted, until its commit; 0: none
	asked []lockAsk // waiting for a grant, in order
}

type lockAsk struct {
	node  uint16
	round uint64
}

// metaAsk brings a transaction to the node that orders it. Read is the queue's record on the node that asks, if Mnesia has one.
type metaAsk struct {
	Tx   *Change
	Read *Record
}

type metaLock struct{ Round uint64 }
type metaGrant struct{ Round uint64 }

// metaRelease ends a round without a commit: its orderer took the receiver out of the database, or begins again later.
type metaRelease struct{}

// Transact runs a transaction; done, if not nil, is told when this node has committed it.
func (db *Database) Transact(t *Change, done func(ok bool)) {
	r := &db.rounds
	r.next++
	t.ID, t.From = uint64(db.vm.Creation)<<32|r.next, uint16(db.vm.Index)
	r.mine = append(r.mine, t)
	r.done = append(r.done, done)
	if db.Khepri != nil {
		db.Khepri.ask(t)
		db.vm.P.After(khepriTimeout, TimerGiveUp, uint32(t.ID))
		return
	}
	db.routeTx(t)
}

// Orderer is the oldest running node of the database that is still connected.
func (db *Database) Orderer() uint16 {
	for _, i := range db.Running {
		if db.vm.NodeUp(int(i)) {
			return i
		}
	}
	return uint16(db.vm.Index)
}

func (db *Database) routeTx(t *Change) {
	if to := db.Orderer(); int(to) != db.vm.Index {
		db.vm.Tell(to, &metaAsk{t, db.Get(t.Name)})
		return
	}
	db.rounds.queue = append(db.rounds.queue, t)
	db.nextRound()
}

// nextRound asks for locks on behalf of everything that waits.
func (db *Database) nextRound() {
	r := &db.rounds
	if r.current != nil || r.lock != 0 || len(r.queue) == 0 {
		return
	}
	r.current, r.queue = r.queue, nil
	r.round++
	r.waits = r.waits[:0]
	for _, i := range db.Running {
		if int(i) != db.vm.Index && db.vm.NodeUp(int(i)) {
			r.waits = append(r.waits, i)
			db.vm.Tell(i, &metaLock{r.round})
		}
	}
	db.granted()
}

// granted commits once nobody is waited for.
func (db *Database) granted() {
	r := &db.rounds
	if r.current == nil || len(r.waits) > 0 {
		return
	}
	c := &Commit{}
	for _, t := range r.current {
		ok := db.Apply(t, db, c)
		c.Done = append(c.Done, txID{t.From, t.ID, ok})
	}
	r.current = nil
	for _, i := range db.Running {
		if int(i) != db.vm.Index && db.vm.NodeUp(int(i)) {
			db.vm.Tell(i, c)
		}
	}
	db.committed(c, true)
	db.nextLock()
	db.nextRound()
}

// lockAsked grants a round over this node's tables, or lets it wait for the one that is on. Of two orderers
// that ask each other the lower one goes first, and the other begins again after it: what it holds may be what the
// first waits for.
func (db *Database) lockAsked(from uint16, round uint64) {
	r := &db.rounds
	if !db.env.Runs() {
		db.vm.Tell(from, &metaGrant{round}) // no database runs here
		return
	}
	if r.lock != 0 || (r.current != nil && int(from) > db.vm.Index) {
		r.asked = append(r.asked, lockAsk{from, round})
		return
	}
	if r.current != nil {
		r.queue, r.current = append(r.current, r.queue...), nil
		for _, i := range db.Running {
			db.vm.Tell(i, &metaRelease{})
		}
	}
	r.lock = from + 1
	db.vm.Tell(from, &metaGrant{round})
}

// Unlock: the node that was granted has committed, or is gone.
func (db *Database) Unlock(from uint16) {
	r := &db.rounds
	r.asked = slices.DeleteFunc(r.asked, func(a lockAsk) bool { return a.node == from })
	if r.lock == from+1 {
		r.lock = 0
		db.nextLock()
		db.nextRound()
	}
}

func (db *Database) nextLock() {
	r := &db.rounds
	if r.lock != 0 || len(r.asked) == 0 {
		return
	}
	next := r.asked[0]
	r.asked = r.asked[1:]
	db.lockAsked(next.node, next.round)
}

// committed takes over what a round changed. applied: the tables are changed already.
func (db *Database) committed(c *Commit, applied bool) {
	if !applied {
		db.take(&c.Contents)
	}
	db.saveCommit(c)
	db.env.Changed(c)
	r := &db.rounds
	for _, id := range c.Done {
		if int(id.From) != db.vm.Index {
			continue
		}
		for i, t := range r.mine {
			if t.ID == id.ID {
				done := r.done[i]
				r.mine = slices.Delete(r.mine, i, i+1)
				r.done = slices.Delete(r.done, i, i+1)
				if done != nil {
					done(id.OK)
				}
				break
			}
		}
	}
}

// Receive takes a message of another node's database; false if it is none.
func (db *Database) Receive(from uint16, body any) bool {
	switch m := body.(type) {
	case *metaRaft:
		if db.Khepri != nil {
			db.Khepri.receive(from, m)
		}
	case *metaAsk:
		if db.Khepri != nil {
			db.Khepri.ask(m.Tx)
			break
		}
		db.adopt(m.Read)
		db.rounds.queue = append(db.rounds.queue, m.Tx)
		db.nextRound()
	case *metaLock:
		db.lockAsked(from, m.Round)
	case *metaGrant:
		r := &db.rounds
		if r.current != nil && m.Round == r.round {
			r.waits = slices.DeleteFunc(r.waits, func(i uint16) bool { return i == from })
			db.granted()
		}
	case *Commit:
		if db.env.Runs() && db.Runs(from) {
			db.committed(m, false)
		}
		db.Unlock(from)
	case *metaRelease:
		db.Unlock(from)
	default:
		return false
	}
	return true
}

// adopt takes over a record that is newer on the node of a transaction. Mnesia reads that node's copy, so an orderer that has missed
// commits in a partial partition must not bring its own back.
func (db *Database) adopt(read *Record) {
	if read == nil || !db.env.Runs() {
		return
	}
	if own := db.Get(read.Name); own != nil && own.View < read.View {
		db.committed(&Commit{Contents: Contents{Records: []*Record{read}}}, false)
	}
}

// NodeDown: a node is no longer part of the database. Locks that it owes are not waited for, and what it
// was to order is ordered by the next.
func (db *Database) NodeDown(i uint16) {
	member := slices.Contains(db.Running, i)
	first := len(db.Running) > 0 && db.Running[0] == i
	db.Running = slices.DeleteFunc(db.Running, func(x uint16) bool { return x == i })
	r := &db.rounds
	r.waits = slices.DeleteFunc(r.waits, func(x uint16) bool { return x == i })
	r.queue = slices.DeleteFunc(r.queue, func(t *Change) bool { return t.From == i })
	if member {
		db.SawDown[i] = true
		db.SaveDowns()
	}
	if r.current != nil { // it may still be reached, and have granted
		db.vm.Tell(i, &metaRelease{})
	}
	db.Unlock(i)
	db.granted()
	if first && db.Khepri == nil {
		for _, t := range slices.Clone(r.mine) {
			db.routeTx(t)
		}
	}
}

// Size is what the transaction takes as a term.
func (m *metaAsk) Size() int {
	if m.Tx.Rec != nil {
		return 300 + m.Tx.Rec.Size()
	}
	return 300
}

// Size is what the commit takes as a term.
func (c *Commit) Size() int {
	n := 120
	for _, r := range c.Records {
		n += r.Size()
	}
	return n + 60*len(c.Bindings) + 200*len(c.Policies)
}

// Abandon forgets all transactions: the application has stopped.
func (db *Database) Abandon() {
	db.Running = nil
	db.rounds = rounds{next: db.rounds.next, round: db.rounds.round}
}

// Locked says whether another node's round is on over these tables.
func (db *Database) Locked() bool { return db.rounds.lock != 0 }
