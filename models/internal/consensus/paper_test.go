package consensus

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Situations that the paper describes in words; the figures are in core_test.go.

// Section 5.1: a leader that meets a higher term becomes a follower, and a request with a stale term is rejected.
func TestPaperStaleLeader(t *testing.T) {
	g := newGroup(t, Config{}, nil, nil, nil)
	g.campaign(1)
	g.cut[1] = true
	g.campaign(2)
	require.Equal(t, Leader, g.nodes[1].Role(), "nobody has told it")
	g.cut = map[Member]bool{}
	g.nodes[1].Heartbeat()
	g.settle()
	require.Equal(t, Follower, g.nodes[1].Role())
	require.Equal(t, Term(2), g.nodes[1].Core.Term())
	require.Equal(t, Leader, g.nodes[2].Role())
}

// Section 5.2: a candidate that hears of a leader of its own term returns to follower state; one of an older term does
// not move it.
func TestPaperCandidateFollowsALeaderOfItsTerm(t *testing.T) {
	n := newNode(t, 1, Config{}, []Member{1, 2, 3})
	n.Campaign(true)
	n.do(nil)
	n.Step(Message{Kind: AppendRequest, From: 3, To: 1, Term: 0}, nil)
	require.Equal(t, Candidate, n.Role())
	n.Step(Message{Kind: AppendRequest, From: 2, To: 1, Term: 1}, nil)
	require.Equal(t, Follower, n.Role())
	require.Equal(t, Member(2), n.Leader())
}

// Section 5.2: one vote in a term, first come, first served; figure 2: it is on stable storage before it is given, so a
// restart does not give it again.
func TestPaperOneVoteEvenOverARestart(t *testing.T) {
	n := newNode(t, 1, Config{}, []Member{1, 2, 3})
	ask := func(from Member) bool {
		n.Step(Message{Kind: VoteRequest, From: from, To: 1, Term: 1}, nil)
		require.Equal(t, Member(2), n.Vote())
		out := n.do(nil)
		require.Len(t, out, 1)
		return !out[0].m.Reject
	}
	require.True(t, ask(2))
	require.False(t, ask(3))
	require.True(t, ask(2), "a repeated request gets the same answer")
	n.start()
	require.False(t, ask(3))
	require.True(t, ask(2))
}

// Section 5.3: an append removes entries only if they conflict. One that is late, or comes twice, must not cut what has
// been acknowledged since.
func TestPaperLateAppendRemovesNothing(t *testing.T) {
	n := newNode(t, 1, Config{}, []Member{1, 2, 3})
	send := func(prev Index, term Term, terms ...Term) []parcel {
		var entries []Entry
		for _, x := range terms {
			entries = append(entries, Entry{Term: x})
		}
		n.Step(Message{Kind: AppendRequest, From: 2, To: 1, Term: 1, Index: prev, LogTerm: term, Count: len(terms)}, entries)
		return n.do(entries)
	}
	send(0, 0, 1, 1)
	send(2, 1, 1, 1)
	require.Equal(t, []Term{1, 1, 1, 1}, n.terms)
	out := send(0, 0, 1, 1)
	require.Equal(t, []Term{1, 1, 1, 1}, n.terms)
	require.False(t, out[0].m.Reject)
	require.LessOrEqual(t, out[0].m.Index, Index(4))
}

// Section 5.3: the leader goes back to where the logs agree, and the follower's log becomes the leader's; section 5.4.2:
// what earlier terms left is committed with the first entry of the new one.
func TestPaperLogsAreRepaired(t *testing.T) {
	g := newGroup(t, Config{MaxBatch: 2}, []Term{1, 1, 2, 4, 4}, []Term{1, 1, 2}, []Term{1, 1, 3, 3, 3, 3})
	g.nodes[1].hard.Term = 4
	g.nodes[1].start()
	g.campaign(1)
	g.nodes[1].propose(1)
	g.nodes[1].Flush()
	g.settle()
	g.nodes[1].Heartbeat()
	g.settle()
	for _, id := range g.ids {
		require.Equal(t, []Term{1, 1, 2, 4, 4, 5}, g.nodes[id].terms, "member %d", id)
		require.Equal(t, Index(6), g.nodes[id].Commit(), "member %d", id)
	}
}

// Section 5.5: a follower that has crashed gets what it missed when it is back; requests are idempotent.
func TestPaperFollowerCrashes(t *testing.T) {
	g := newGroup(t, Config{}, nil, nil, nil)
	g.campaign(1)
	g.nodes[3].lazy = true // its writes do not reach the disk
	g.nodes[1].propose(5)
	g.nodes[1].Flush()
	g.settle()
	require.Equal(t, Index(5), g.nodes[1].Commit())
	g.nodes[3].lazy = false
	g.nodes[3].start()
	require.Empty(t, g.nodes[3].terms)
	for range 3 {
		g.nodes[1].Heartbeat()
		g.settle()
	}
	require.Equal(t, g.nodes[1].terms, g.nodes[3].terms)
	require.Equal(t, Index(5), g.nodes[3].Commit())
}

// Section 6: a member that was removed does not hear of heartbeats any more and asks for votes with ever higher terms;
// followers that hear their leader pass that over.
func TestPaperRemovedMemberDisturbsNobody(t *testing.T) {
	g := newGroup(t, Config{Sticky: true}, nil, nil, nil, nil)
	g.campaign(1)
	lead := g.nodes[1]
	lead.propose(1)
	lead.Flush()
	g.settle()
	g.cut[4] = true // it never learns that it is out
	members := []Member{1, 2, 3}
	_, ok := lead.ProposeMembers(members)
	require.True(t, ok)
	lead.terms, lead.members = append(lead.terms, lead.Core.Term()), append(lead.members, members)
	lead.write()
	lead.Flush()
	g.settle()
	require.Equal(t, Index(2), lead.Commit())
	g.cut = map[Member]bool{}
	for range 3 {
		g.campaign(4)
	}
	require.Equal(t, Leader, lead.Role())
	require.Equal(t, Term(1), g.nodes[2].Core.Term())
}
