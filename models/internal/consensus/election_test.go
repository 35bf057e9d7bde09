package consensus

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests follow call_for_election, handle_candidate and handle_follower in ra_server.erl of Ra 2.17, and for a campaign in the old term
// DLedgerLeaderElector.maintainAsCandidate of DLedger 0.3.1. Sticky, CheckQuorum, giving up and the condition of Transfer are the core's own.

func TestOnlyAMemberThatDoesNotLeadCampaigns(t *testing.T) {
	for _, c := range []single{established(t, Config{}), boot(t, Config{}, State{})} {
		c.Campaign(true)
		c.did()
	}
}

func TestCampaignInTheOldTermKeepsAnEarlierVote(t *testing.T) {
	c := boot(t, Config{}, stateOf(1))
	c.Campaign(false)
	c.did("save term 1, vote 1", "role", "to 2: vote", "to 3: vote", "arm")

	st := stateOf(1)
	st.Vote = 3
	c = boot(t, Config{}, st)
	c.Campaign(false)
	c.hear(Message{Kind: VoteReply, From: 2})
	require.Equal(t, Candidate, c.Role(), "its own vote is member 3's")
}

func TestVoteIsSavedOnceAndRestartsTheTimeout(t *testing.T) {
	c := boot(t, Config{}, stateOf(1))
	c.hear(Message{Kind: VoteRequest, From: 3})
	c.did("to 3: no")
	request := Message{Kind: VoteRequest, From: 2, Index: 1, LogTerm: 1}
	c.hear(request)
	c.did("save term 1, vote 2", "arm", "to 2: yes")
	c.hear(request)
	c.did("arm", "to 2: yes")
}

func TestNoVoteForAnOlderTermOrAnOlderLastEntry(t *testing.T) {
	c := boot(t, Config{}, stateOf(1, 2))
	c.hear(Message{Kind: VoteRequest, From: 2, Term: 1, Index: 2, LogTerm: 2})
	c.did("to 2: no")
	c.hear(Message{Kind: VoteRequest, From: 2, Term: 3, Index: 9, LogTerm: 1})
	c.did("save term 3, vote 0", "role", "arm", "to 2: no")
}

func TestStickyFollowerVotesForItsOwnLeader(t *testing.T) {
	c := boot(t, Config{Sticky: true}, stateOf(1))
	c.appendFrom(2, 1, 1, 1, 0)
	c.Clear()
	c.hear(Message{Kind: VoteRequest, From: 2, Term: 2, Index: 1, LogTerm: 1})
	c.sent("to 2: yes")
}

func TestLeaderAnswersACandidateOfItsTermWithAnAppend(t *testing.T) {
	c := established(t, Config{})
	c.hear(Message{Kind: PreVoteRequest, From: 3, Index: 1, LogTerm: 1})
	c.did("to 3: 0 after 1", "to 3: no")
}

func TestCandidateCountsEachMemberOfItsTermOnce(t *testing.T) {
	st := stateOf(1)
	st.Changes = []Change{{0, []Member{1, 2, 3, 4, 5}}}
	c := boot(t, Config{}, st)
	c.Campaign(true)
	// A vote, the same vote again, that of a stranger, and one of an earlier term.
	for _, m := range []Message{{From: 2}, {From: 2}, {From: 9}, {From: 3, Term: 1}} {
		m.Kind = VoteReply
		c.hear(m)
		require.Equal(t, Candidate, c.Role(), "%+v", m)
	}
	c.hear(Message{Kind: VoteReply, From: 3})
	require.Equal(t, Leader, c.Role())
}

func TestCandidateGivesUpWhenNoMajorityIsLeft(t *testing.T) {
	c := boot(t, Config{}, stateOf())
	c.Campaign(true)
	c.hear(Message{Kind: VoteReply, From: 2, Reject: true})
	require.Equal(t, Candidate, c.Role())
	c.hear(Message{Kind: VoteReply, From: 3, Reject: true})
	require.Equal(t, Follower, c.Role())
}

func TestCandidateAdoptsTheHigherTermOfAVoter(t *testing.T) {
	c := boot(t, Config{}, stateOf())
	c.Campaign(true)
	c.Clear()
	c.hear(Message{Kind: VoteReply, From: 2, Term: 5, Reject: true})
	c.did("save term 5, vote 0", "role", "arm")
}

func TestFollowerTellsItsProgramOfEachNewLeaderOrTerm(t *testing.T) {
	c := boot(t, Config{}, stateOf(1))
	c.appendFrom(2, 1, 1, 1, 0)
	c.did("role", "arm", "to 2: match 1")
	c.appendFrom(2, 1, 1, 1, 0)
	c.did("arm", "to 2: match 1")
	c.appendFrom(2, 2, 1, 1, 0)
	c.did("save term 2, vote 0", "role", "arm", "to 2: match 1")
	c.LeaderLost()
	c.did("role")
	require.Equal(t, None, c.Leader())
	c.LeaderLost()
	c.did()
}

func TestLeaderDoesNotLoseItself(t *testing.T) {
	c := established(t, Config{})
	c.LeaderLost()
	require.Equal(t, Member(1), c.Leader())
}

func TestLeaderThatStepsDownKeepsItsTermAndVote(t *testing.T) {
	c := established(t, Config{})
	c.StepDown()
	c.did("role", "arm")
	require.Equal(t, Member(1), c.Vote())

	c = follower(t, 1)
	c.StepDown()
	require.True(t, c.CheckQuorum())
	c.did()
}

func TestLeaderAndOneFollowerAreAQuorum(t *testing.T) {
	c := established(t, Config{})
	require.True(t, c.CheckQuorum())
	c.acked(2, 1, 1)
	require.True(t, c.CheckQuorum())
	c.ProposeMembers([]Member{1, 3})
	c.acked(2, 1, 1)
	require.False(t, c.CheckQuorum(), "member 2 is being removed, and counts no more")
}

// Refusing a member that is behind is mqsim's own simplification. Ra asks it to campaign all the same, and the leader suspends its
// work until it hears of a newer term, or for 30 s (transfer_leadership_condition in ra_server.erl).
func TestLeadershipGoesOnlyToAMemberWithTheWholeLog(t *testing.T) {
	c := established(t, Config{})
	c.ProposeMembers([]Member{1, 3})
	c.Flush()
	c.acked(2, 1, 2)
	c.Clear()
	for _, to := range []Member{2, 3, 9} { // being removed, behind, unknown
		require.False(t, c.Transfer(to), to)
	}
	c.did()
}

func TestOnlyAFollowingMemberTakesOverInTheLeadersTerm(t *testing.T) {
	removed := stateOf(2)
	removed.Changes = []Change{{0, []Member{2, 3}}}
	for _, c := range []single{established(t, Config{}), boot(t, Config{}, removed)} {
		c.hear(Message{Kind: TimeoutNow, From: 2})
		c.did()
	}
	c := follower(t, 2)
	c.hear(Message{Kind: TimeoutNow, From: 2, Term: 1})
	c.did()
}

// A candidate has won its pre-vote already, so after a split vote it raises the term at once (ra_server:handle_candidate).
func TestCandidateRepeatsItsElectionWithoutAPreVote(t *testing.T) {
	c := boot(t, Config{PreVote: true}, stateOf(1))
	c.Campaign(true)
	c.hear(Message{Kind: PreVoteReply, From: 2})
	require.Equal(t, Candidate, c.Role())

	term := c.Term()
	c.Campaign(true)
	require.Equal(t, Candidate, c.Role())
	require.Equal(t, term+1, c.Term())
}

func TestBrokenRuleNoFailoverAllowsOnlyTheFirstElection(t *testing.T) {
	for want, st := range map[Role][]Term{Candidate: nil, Follower: {1}} {
		c := boot(t, Config{Broken: Broken{NoFailover: true}}, stateOf(st...))
		c.Campaign(true)
		require.Equal(t, want, c.Role())
	}
}
