package ra

import (
	"slices"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Replica is a member's copy of the log of its group: the Raft core that decides about it, the entries, and the files that
// they are in.
type Replica struct {
	*consensus.Core
	log     *Log
	arena   *sim.Arena
	entries []wire.Entry // from first on
	first   consensus.Index
	applied consensus.Index

	candidacy consensus.Term // in which it became a candidate; 0: it is none

	terms   []consensus.Entry // scratch of Receive
	encoded []byte            // scratch of append
}

// Replica is what the files say of this node's member. A new one, or one whose files are gone, knows the founders of its
// group and has voted for nobody.
func (l *Log) Replica(node int, founders []uint16, broken consensus.Broken) *Replica {
	st := consensus.State{Term: l.Term, Vote: l.Vote}
	if s := l.Snapshot; s != nil {
		st.Snapshot, st.SnapshotTerm, founders = s.Index, s.Term, s.Members
	}
	r := &Replica{log: l, arena: l.s.env.Arena(), entries: l.Entries, first: l.First, applied: st.Snapshot}
	l.Entries = nil
	r.Core = consensus.New(consensus.Config{ID: Member(node), PreVote: true, Broken: broken}, r.state(st, founders))
	return r
}

// state adds to term, vote and snapshot what the entries say.
func (r *Replica) state(st consensus.State, members []uint16) consensus.State {
	st.Changes = append(st.Changes, consensus.Change{Index: st.Snapshot, Members: Members(members)})
	for i := range r.entries {
		e := &r.entries[i]
		index := r.first + consensus.Index(i)
		if len(st.Runs) == 0 || st.Runs[len(st.Runs)-1].Term != e.Term {
			st.Runs = append(st.Runs, consensus.Run{First: index, Term: e.Term})
		}
		if e.Cmd.Kind == wire.RaMembers {
			st.Changes = append(st.Changes, consensus.Change{Index: index, Members: Members(e.Cmd.Members)})
		}
	}
	st.Last = r.first + consensus.Index(len(r.entries)) - 1
	return st
}

// Leads says whether this member is the leader.
func (r *Replica) Leads() bool { return r.Role() == consensus.Leader }

// Append adds commands to the log of a leader; Flush sends them. false: it does not lead.
func (r *Replica) Append(cmds ...*wire.Command) bool {
	first, ok := r.Propose(len(cmds))
	if ok {
		r.append(first, cmds)
	}
	return ok
}

// AppendMembers is Append of a change of the group. false, too, while an earlier change is not committed.
func (r *Replica) AppendMembers(c *wire.Command) bool {
	first, ok := r.ProposeMembers(Members(c.Members))
	if ok {
		r.append(first, []*wire.Command{c})
	}
	return ok
}

func (r *Replica) append(first consensus.Index, cmds []*wire.Command) {
	term := r.Term()
	from := len(r.entries)
	r.reserve(len(cmds))
	for i, c := range cmds {
		var e wire.Entry
		e, r.encoded = Seal(r.arena, r.encoded, first+consensus.Index(i), term, c)
		r.entries = append(r.entries, e)
	}
	r.log.Write(first, r.entries[from:])
}

// reserve makes room for n more entries. It doubles the room, as the smaller steps of append copy a log five times over.
func (r *Replica) reserve(n int) {
	if len(r.entries)+n > cap(r.entries) {
		r.entries = slices.Grow(r.entries, len(r.entries)+n)
	}
}

// Receive takes a message of another member, with the entries that travel in it.
func (r *Replica) Receive(m consensus.Message, entries []wire.Entry) {
	r.terms = r.terms[:0]
	for i := range entries {
		e := consensus.Entry{Term: entries[i].Term}
		if c := entries[i].Cmd; c.Kind == wire.RaMembers {
			e.Members = Members(c.Members)
		}
		r.terms = append(r.terms, e)
	}
	r.Step(m, r.terms)
}

// Store carries out what the core asks of the log: Save, Truncate and Append. received are the entries of the message that
// was just taken.
func (r *Replica) Store(e *consensus.Effect, received []wire.Entry) error {
	switch e.Kind {
	case consensus.Save:
		return r.log.Save(e.Term, e.Vote)
	case consensus.Truncate:
		r.entries = slices.Clone(r.entries[:e.Index-r.first])
	case consensus.Append:
		added := received[e.Skip : e.Skip+e.Count]
		r.reserve(len(added))
		r.entries = append(r.entries, added...)
		r.log.Write(e.Index, r.entries[len(r.entries)-len(added):])
	}
	return nil
}

// Sent are the entries that travel in a message to another member.
func (r *Replica) Sent(m *consensus.Message) []wire.Entry {
	if m.Kind != consensus.AppendRequest || m.Count == 0 {
		return nil
	}
	at := m.Index + 1 - r.first
	return r.entries[at : at+consensus.Index(m.Count) : at+consensus.Index(m.Count)]
}

// Next is the next entry to apply, up to a committed one; nil: that was the last.
func (r *Replica) Next(committed consensus.Index) *wire.Entry {
	if r.applied >= committed {
		return nil
	}
	r.applied++
	return &r.entries[r.applied-r.first]
}

// Applied is the place of the entry that Next gave last.
func (r *Replica) Applied() consensus.Index { return r.applied }

// compact forgets the entries up to index, which a snapshot has replaced.
func (r *Replica) compact(index consensus.Index) {
	if index >= r.first {
		r.Compact(index)
		r.entries = append(make([]wire.Entry, 0, len(r.entries)*9/8), r.entries[index+1-r.first:]...) // as many will follow
		r.first = index + 1
	}
}

// install takes a leader's snapshot up to index over; entries behind it stay if the log agrees with it.
func (r *Replica) install(index consensus.Index, term consensus.Term, members []uint16, data []sim.Ref) error {
	if err := r.log.Compact(index, term, members, data); err != nil {
		return err
	}
	r.applied = index
	t, known := r.TermAt(index)
	if at := int(index) + 1 - int(r.first); at >= 0 && at <= len(r.entries) && known && t == term {
		r.entries = slices.Clone(r.entries[at:])
	} else {
		r.entries = nil
	}
	r.first = index + 1
	return nil
}
