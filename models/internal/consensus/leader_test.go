package consensus

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests follow handle_leader, make_pipelined_rpc_effects and evaluate_quorum in ra_server.erl of Ra 2.17. Probing stands for
// DLedgerEntryPusher's doCompare of DLedger 0.3.1. Backing up by whole terms is the core's own.

func TestWindowLimitsWhatIsUnacknowledged(t *testing.T) {
	c := established(t, Config{MaxBatch: 1, Window: 2})
	c.write(4)
	c.Flush()
	c.sent("to 2: 1 after 1", "to 2: 1 after 2", "to 3: 1 after 1", "to 3: 1 after 2")
	c.Heartbeat()
	c.sent("to 2: 0 after 3", "to 3: 0 after 3")
	c.acked(2, 1, 2)
	c.sent("to 2: 1 after 3")
}

func TestProbeCarriesEntriesWhateverTheWindow(t *testing.T) {
	c := elected(t, Config{Window: 2}, stateOf(1, 1, 1))
	c.write(1)
	c.Flush()
	c.sent()
	c.Heartbeat()
	c.sent("to 2: 1 after 3", "to 3: 1 after 3")
}

func TestOnlyTheAnswerToTheLastProbeEndsProbing(t *testing.T) {
	c := elected(t, Config{MaxBatch: 2}, stateOf(1, 1, 1))
	c.write(3)
	c.Heartbeat()
	c.Clear()
	c.acked(2, 1, 1)
	c.sent()
	c.hear(Message{Kind: AppendReply, From: 2, Prev: 3, Count: 2, Index: 3}) // it has entries 4 and 5, but not durably
	c.sent("to 2: 1 after 5")
}

func TestLeaderSendsNothingThatAMemberHasAcknowledged(t *testing.T) {
	c := elected(t, Config{}, stateOf(1))
	c.write(3)
	c.hear(Message{Kind: AppendReply, From: 2, Prev: 1, Index: 3})
	c.sent("to 2: 1 after 3")
}

func TestLeaderIgnoresAnswersOfOldTermsAndStrangers(t *testing.T) {
	c := elected(t, Config{}, stateOf(1))
	c.write(1)
	c.hear(Message{Kind: AppendReply, From: 2, Term: 1, Index: 2})
	c.acked(9, 1, 2)
	c.did()
}

func TestCommitIsAnnouncedOnceToThoseWhoHaveTheEntry(t *testing.T) {
	c := established(t, Config{})
	c.write(1)
	c.Flush()
	c.acked(2, 1, 2)
	c.Clear()
	c.Announce()
	c.sent("to 2: 0 after 2")
	c.Announce()
	c.sent()
}

func TestMajorityOfFiveCommits(t *testing.T) {
	st := stateOf()
	st.Changes = []Change{{0, []Member{1, 2, 3, 4, 5}}}
	c := boot(t, Config{}, st)
	c.Campaign(true)
	c.hear(Message{Kind: VoteReply, From: 2})
	c.hear(Message{Kind: VoteReply, From: 3})
	c.write(9)
	// The commit index is the third highest match. The leader's own is 9.
	for _, step := range []struct {
		from          Member
		match, commit Index
	}{
		{from: 5, match: 4, commit: 0},
		{from: 3, match: 2, commit: 2},
		{from: 4, match: 7, commit: 4},
		{from: 2, match: 8, commit: 7},
	} {
		c.acked(step.from, 0, step.match)
		require.Equal(t, step.commit, c.Commit())
	}
}

func TestLeaderBacksUpOverTermsThatTheMemberCannotHave(t *testing.T) {
	// The leader goes on after its last entry up to the hint whose term is not above the member's.
	for _, c := range []struct {
		hint Index
		term Term
		want string
	}{
		{hint: 4, term: 2, want: "to 2: 2 after 3"},
		{hint: 2, term: 2, want: "to 2: 3 after 2"},
		{hint: 4, term: 4, want: "to 2: 1 after 4"},
		{hint: 9, term: 4, want: "to 2: 0 after 5"},
	} {
		l := elected(t, Config{}, stateOf(1, 2, 2, 4, 4))
		l.rejected(2, 5, c.hint, c.term)
		l.sent(c.want)
	}
}

func TestLeaderIgnoresRejectionsOfEarlierAppends(t *testing.T) {
	c := elected(t, Config{}, stateOf(1, 1, 1))
	c.rejected(2, 2, 1, 1)
	c.sent()

	c = established(t, Config{MaxBatch: 1})
	c.write(3)
	c.Flush()
	c.Clear()
	c.rejected(2, 1, 0, 0)
	c.sent() // entry 1 was acknowledged since
	c.rejected(2, 2, 0, 0)
	c.sent("to 2: 1 after 1") // and is not sent again
}

func TestRejectedFirstAppendIsRepeated(t *testing.T) {
	c := elected(t, Config{}, stateOf())
	c.write(1)
	c.rejected(2, 0, 0, 0)
	c.sent("to 2: 1 after 0")
}

func TestResetForgetsWhatAMemberAcknowledged(t *testing.T) {
	c := established(t, Config{})
	c.write(2)
	c.Reset(2, 2)
	c.Reset(3, 9)
	c.Reset(9, 0)
	require.Zero(t, c.Match(2))
	c.Heartbeat()
	c.sent("to 2: 1 after 2", "to 3: 0 after 3")
}

func TestSnapshotIsSentOnceUnlessItFails(t *testing.T) {
	c := elected(t, Config{}, compacted(1))
	c.rejected(2, 4, 1, 1)
	c.sent("to 2: snapshot 3")
	c.acked(2, 0, 1)
	c.Heartbeat()
	c.sent("to 3: 0 after 4")
	c.SnapshotFailed(2)
	c.Heartbeat()
	c.sent("to 2: snapshot 3", "to 3: 0 after 4")
	c.acked(2, 3, 3)
	c.sent("to 2: 1 after 3")
}

func TestLeaderBacksUpToItsSnapshotBeforeItSendsIt(t *testing.T) {
	st := compacted(3)
	st.SnapshotTerm = 2
	c := elected(t, Config{}, st)
	c.rejected(2, 4, 3, 1)
	c.sent("to 2: 1 after 3")
}

func TestMemberThatCompactionOvertookGetsTheSnapshot(t *testing.T) {
	c := established(t, Config{Window: 1, MaxBatch: 1})
	c.write(3)
	c.Flush()
	c.acked(2, 1, 4)
	c.Compact(4)
	c.Clear()
	c.acked(3, 1, 2)
	c.sent("to 3: snapshot 4")
}

func TestNewMemberIsProbedFromTheEndOfTheLog(t *testing.T) {
	c := established(t, Config{})
	_, ok := c.ProposeMembers([]Member{1, 2, 3, 4})
	require.True(t, ok)
	c.sent("to 4: 0 after 2")
}

func TestLastMemberCannotBeRemoved(t *testing.T) {
	c := boot(t, Config{}, State{Changes: []Change{{0, []Member{1}}}})
	c.Campaign(true)
	c.write(1)
	_, ok := c.ProposeMembers(nil)
	require.False(t, ok)
}

func TestRemovedLeaderLeadsUntilItsRemovalIsCommitted(t *testing.T) {
	c := established(t, Config{})
	c.write(1)
	c.ProposeMembers([]Member{2, 3})
	c.Flush()
	for _, step := range []struct {
		match Index
		role  Role
	}{
		{match: 2, role: Leader},
		{match: 3, role: Follower}, // entry 3 is the removal
	} {
		c.acked(2, 1, step.match)
		c.acked(3, 1, step.match)
		require.Equal(t, step.match, c.Commit())
		require.Equal(t, step.role, c.Role())
	}
}

func TestMemberGetsNoEntriesAndNoSecondSnapshotDuringATransfer(t *testing.T) {
	c := established(t, Config{Window: 1, MaxBatch: 1})
	c.write(4)
	c.Flush()
	c.acked(2, 1, 5)
	c.Announce()
	c.Compact(4)
	c.acked(3, 1, 2)
	c.Compact(5)
	c.Clear()
	c.Flush()
	c.Announce()
	c.sent()

	c = elected(t, Config{}, compacted(1))
	c.rejected(2, 4, 1, 1)
	c.rejected(2, 1, 3, 1)
	c.sent("to 2: snapshot 3", "to 2: 0 after 3")
	c.acked(2, 2, 3)
	c.sent() // a late answer shows that it needs no snapshot, but is none to a probe
}

func TestLateAnswerToAProbeSkipsNoEntry(t *testing.T) {
	c := established(t, Config{Window: 1, MaxBatch: 1})
	c.write(4)
	c.Flush()
	c.hear(Message{Kind: AppendReply, From: 2, Prev: 2, Count: 1, Index: 1})
	c.Clear()
	c.Heartbeat()
	c.sent("to 2: 0 after 2", "to 3: 0 after 2")
}
