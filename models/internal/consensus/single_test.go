package consensus

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// This file has only helpers, which are mqsim's own.

// single is member 1 of the group 1, 2, 3. A test plays the others, one message at a time, and reads the effects as text.
type single struct {
	*Core
	t *testing.T
}

var three = []Member{1, 2, 3}

// stateOf is a disk with a log of entries of these terms, in the term of the last one.
func stateOf(log ...Term) State {
	st := State{Last: Index(len(log)), Changes: []Change{{0, three}}}
	for i, term := range log {
		if term != st.Term {
			st.Runs = append(st.Runs, Run{Index(i + 1), term})
		}
		st.Term = term
	}
	return st
}

func boot(t *testing.T, cfg Config, st State) single {
	cfg.ID = 1
	return single{New(cfg, st), t}
}

// follower follows member 2 in the term of its last entry. None of its log is verified yet.
func follower(t *testing.T, log ...Term) single {
	c := boot(t, Config{}, stateOf(log...))
	c.appendFrom(2, c.Term(), 0, 0, 0)
	c.Clear()
	return c
}

// elected has won the next term, and its first appends are under way.
func elected(t *testing.T, cfg Config, st State) single {
	c := boot(t, cfg, st)
	c.Campaign(true)
	c.hear(Message{Kind: VoteReply, From: 2})
	require.Equal(t, Leader, c.Role())
	c.Clear()
	return c
}

// established leads in term 1, and all members have committed entry 1.
func established(t *testing.T, cfg Config) single {
	c := elected(t, cfg, stateOf())
	c.write(1)
	c.acked(2, 0, 0)
	c.acked(3, 0, 0)
	c.acked(2, 0, 1)
	c.acked(3, 0, 1)
	c.Announce()
	c.Clear()
	return c
}

// hear steps a message, in the member's own term unless it names one.
func (c single) hear(m Message) {
	if m.Term == 0 {
		m.Term = c.Term()
	}
	c.Step(m, nil)
}

func (c single) appendFrom(leader Member, term Term, prev Index, prevTerm Term, commit Index, terms ...Term) {
	var entries []Entry
	for _, t := range terms {
		entries = append(entries, Entry{Term: t})
	}
	c.Step(Message{Kind: AppendRequest, From: leader, Term: term, Index: prev, LogTerm: prevTerm, Commit: commit}, entries)
}

// acked says that a member has made the append of the entries after prev durable, up to match.
func (c single) acked(from Member, prev, match Index) {
	c.hear(Message{Kind: AppendReply, From: from, Prev: prev, Index: match, Count: int(match - prev)})
}

// rejected says that a member refused the append after prev, and suggests its entry hint.
func (c single) rejected(from Member, prev, hint Index, hintTerm Term) {
	c.hear(Message{Kind: AppendReply, From: from, Prev: prev, Index: hint, LogTerm: hintTerm, Reject: true})
}

// write proposes n entries and makes them durable.
func (c single) write(n int) {
	c.Propose(n)
	c.Written(c.Last(), c.Term())
}

// terms are those of the entries from 1 on; 0 stands for one that is gone.
func (c single) terms() (out []Term) {
	for i := Index(1); i <= c.Last(); i++ {
		t, _ := c.TermAt(i)
		out = append(out, t)
	}
	return out
}

// did requires these effects since the last look.
func (c single) did(want ...string) {
	c.t.Helper()
	c.expect(false, want)
}

// sent requires these messages since the last look.
func (c single) sent(want ...string) {
	c.t.Helper()
	c.expect(true, want)
}

func (c single) expect(messagesOnly bool, want []string) {
	c.t.Helper()
	var got []string
	for _, e := range c.Effects() {
		if !messagesOnly || e.Kind == Send || e.Kind == SendSnapshot {
			got = append(got, effectText(e))
		}
	}
	c.Clear()
	require.Equal(c.t, want, got)
}

func effectText(e Effect) string {
	return map[EffectKind]string{
		Save:          fmt.Sprintf("save term %d, vote %d", e.Term, e.Vote),
		Send:          fmt.Sprintf("to %d: %s", e.Message.To, messageText(e.Message)),
		Truncate:      fmt.Sprintf("truncate from %d", e.Index),
		Append:        fmt.Sprintf("write %d at %d", e.Count, e.Index),
		Committed:     fmt.Sprintf("commit %d", e.Index),
		RoleChanged:   "role",
		ArmElection:   "arm",
		SendSnapshot:  fmt.Sprintf("to %d: snapshot %d", e.Message.To, e.Index),
		Contradiction: fmt.Sprintf("contradiction at %d", e.Index),
	}[e.Kind]
}

func messageText(m Message) string {
	switch {
	case m.Kind == AppendRequest:
		return fmt.Sprintf("%d after %d", m.Count, m.Index)
	case m.Kind == AppendReply && m.Reject:
		return fmt.Sprintf("try %d", m.Index)
	case m.Kind == AppendReply:
		return fmt.Sprintf("match %d", m.Index)
	case m.Kind != VoteReply && m.Kind != PreVoteReply:
		return m.Kind.String()
	case m.Reject:
		return "no"
	}
	return "yes"
}
