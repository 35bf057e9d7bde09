package consensus

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests follow handle_follower and handle_receive_snapshot in ra_server.erl of Ra 2.17, and for Trim DLedgerEntryPusher's doTruncate of
// DLedger 0.3.1. The index that a rejection suggests, and keeping the entries behind a snapshot, are the core's own.

func TestFollowerAcknowledgesEntriesWhenTheyAreDurable(t *testing.T) {
	c := follower(t, 1)
	c.appendFrom(2, 1, 1, 1, 0, 1, 1)
	c.Written(1, 1)
	c.did("arm", "write 2 at 2")
	c.appendFrom(2, 1, 1, 1, 0, 1, 1)
	c.sent("to 2: match 1") // a repeated append is answered with what is durable
	c.Written(2, 1)
	c.did("to 2: match 2")
	c.Written(1, 1)
	c.Written(3, 7)
	c.Written(4, 0)
	c.did()
	require.Equal(t, Index(2), c.Durable())
}

func TestFollowerAcknowledgesOnlyWhatItsPresentLeaderVerified(t *testing.T) {
	c := follower(t, 1)
	c.appendFrom(2, 1, 1, 1, 0, 1, 1)
	c.appendFrom(3, 2, 1, 1, 0)
	c.sent("to 3: match 1")
	c.Written(3, 1)
	c.did()
}

func TestConflictRemovesTheRestOfTheLog(t *testing.T) {
	// The leader sends one entry of term 5 after prev.
	for _, c := range []struct {
		prev Index
		want []Term
	}{
		{prev: 1, want: []Term{1, 5}},
		{prev: 2, want: []Term{1, 1, 5}},
		{prev: 3, want: []Term{1, 1, 2, 5}},
	} {
		f := follower(t, 1, 1, 2, 2, 3)
		f.appendFrom(2, 5, c.prev, c.want[c.prev-1], 0, 5)
		require.Equal(t, c.want, f.terms())
		require.Equal(t, c.prev, f.Durable(), "the new entry is not written yet")
	}
}

func TestConflictCanLengthenAnEarlierTerm(t *testing.T) {
	c := follower(t, 1, 2)
	c.appendFrom(3, 3, 1, 1, 0, 1)
	require.Equal(t, []Term{1, 1}, c.terms())

	c = elected(t, Config{}, stateOf(1))
	c.Propose(0)
	c.appendFrom(3, 3, 1, 1, 0, 1)
	require.Equal(t, []Term{1, 1}, c.terms(), "an empty proposal begins no term in the log")
}

func TestConflictUndoesTheChangesOfMembershipThatItRemoves(t *testing.T) {
	st := stateOf(1, 1, 1, 1)
	st.Changes = []Change{{1, three}, {2, []Member{1, 2, 3, 4}}, {4, []Member{1, 2, 4}}}
	c := boot(t, Config{}, st)
	c.appendFrom(2, 2, 3, 1, 0, 2)
	require.Equal(t, []Member{1, 2, 3, 4}, c.Members())
	c.appendFrom(2, 3, 0, 0, 0, 3)
	require.Equal(t, three, c.Members(), "the founding members stay")
}

func TestCommittedEntryIsNeverReplaced(t *testing.T) {
	c := follower(t, 1, 1, 1)
	c.appendFrom(2, 1, 3, 1, 2)
	c.appendFrom(3, 2, 0, 0, 0)
	c.Clear()
	c.appendFrom(3, 2, 1, 1, 0, 2)
	c.did("arm", "contradiction at 2")
	c.appendFrom(3, 2, 2, 2, 0)
	c.did("arm", "contradiction at 2")
	c.appendFrom(3, 2, 3, 2, 0)
	c.did("arm", "to 3: try 2")
}

func TestCommitIsToldOnce(t *testing.T) {
	c := follower(t, 1)
	c.appendFrom(2, 1, 1, 1, 1)
	c.did("arm", "commit 1", "to 2: match 1")
	c.appendFrom(2, 1, 1, 1, 1)
	c.did("arm", "to 2: match 1")
}

func TestRejectionSkipsTheTermsThatTheLeaderCannotHave(t *testing.T) {
	c := follower(t, 1, 2, 2, 4, 4)
	c.appendFrom(3, 5, 5, 2, 0)
	c.sent("to 3: try 3")
	c.appendFrom(3, 5, 5, 5, 0)
	c.sent("to 3: try 4")
	c.appendFrom(3, 5, 9, 5, 0)
	c.sent("to 3: try 5")
}

func TestTrimRemovesWhatTheLeaderDoesNotHave(t *testing.T) {
	c := follower(t, 1, 1, 1)
	c.Trim(2)
	c.did() // entry 2 is not verified
	c.appendFrom(2, 1, 2, 1, 0)
	c.Clear()
	c.Trim(2)
	c.did("truncate from 3")
	c.Trim(2)
	c.did()
	c.LeaderLost()
	c.Trim(1)
	c.did("role")

	c = elected(t, Config{}, stateOf(1))
	c.Trim(0)
	c.did()
}

// compacted has a snapshot up to entry 3 of term 1, and these entries after it.
func compacted(log ...Term) State {
	st := stateOf(append([]Term{1, 1, 1}, log...)...)
	st.Snapshot, st.SnapshotTerm = 3, 1
	return st
}

func TestEntriesInTheSnapshotAgree(t *testing.T) {
	c := boot(t, Config{}, compacted())
	c.appendFrom(2, 2, 1, 1, 0, 1)
	c.sent("to 2: match 2")
	c.appendFrom(2, 2, 1, 9, 0, 1, 1, 2)
	c.did("arm", "write 1 at 4")
	require.Equal(t, []Term{0, 0, 1, 2}, c.terms())
	c.appendFrom(2, 2, 3, 2, 0)
	c.did("arm", "contradiction at 3")
}

func TestRejectionDoesNotPointIntoTheSnapshot(t *testing.T) {
	st := compacted(3)
	st.SnapshotTerm = 2
	c := boot(t, Config{}, st)
	c.appendFrom(2, 4, 4, 1, 0)
	c.sent("to 2: try 3")
}

func TestCompactionForgetsOnlyCommittedEntries(t *testing.T) {
	st := stateOf(1, 2, 2, 3, 4, 4)
	st.Changes = append(st.Changes, Change{2, []Member{1, 2}}, Change{5, three})
	c := boot(t, Config{}, st)
	c.appendFrom(2, 4, 6, 4, 3)
	c.Compact(4)
	require.Equal(t, Index(1), c.First())
	c.Compact(2)
	require.Equal(t, []Run{{3, 2}, {4, 3}, {5, 4}}, c.runs)
	require.Equal(t, st.Changes[1:], c.changes)
	c.Compact(3)
	require.Equal(t, []Run{{4, 3}, {5, 4}}, c.runs)
	c.appendFrom(2, 4, 6, 4, 6)
	c.Compact(5)
	require.Equal(t, []Run{{6, 4}}, c.runs)
	c.Compact(6)
	require.Empty(t, c.runs)
	c.appendFrom(2, 4, 6, 4, 6, 4)
	require.Equal(t, []Term{0, 0, 0, 0, 0, 4, 4}, c.terms())
}

func TestSnapshotReplacesALogThatDisagrees(t *testing.T) {
	c := follower(t, 1, 1, 1)
	c.Installed(2, 2, 2, 2, []Member{1, 2})
	require.Equal(t, []Term{0, 2}, c.terms())
	require.Equal(t, []Member{1, 2}, c.Members())
	c.sent("to 2: match 2")
	c.Installed(3, 1, 9, 1, three)
	c.did() // of an earlier term
}

func TestSnapshotKeepsLaterEntriesThatAgree(t *testing.T) {
	c := follower(t, 1)
	c.appendFrom(2, 1, 1, 1, 0, 1, 1, 1)
	c.Installed(3, 2, 2, 1, three)
	c.sent("to 3: match 2")
	require.Equal(t, []Index{2, 2, 4}, []Index{c.Commit(), c.Durable(), c.Last()})
	c.Written(3, 1)
	c.did() // the new leader has verified the snapshot and no more
	c.Trim(2)
	c.did("truncate from 3")
}

func TestSnapshotOfWhatIsCommittedIsOnlyAcknowledged(t *testing.T) {
	c := follower(t, 1, 1)
	c.appendFrom(2, 1, 2, 1, 2)
	c.Clear()
	c.Installed(2, 1, 2, 1, three)
	c.did("to 2: match 2")
	require.Equal(t, Index(1), c.First())
}

func TestFollowerDoesNothingThatALeaderDoes(t *testing.T) {
	c := follower(t, 1)
	c.appendFrom(2, 1, 1, 1, 1)
	c.Clear()
	_, proposed := c.Propose(1)
	_, changed := c.ProposeMembers([]Member{1, 2})
	require.False(t, proposed || changed)
	c.acked(3, 0, 1)
	c.did()
}

func TestRemovedFollowerKeepsItsLeader(t *testing.T) {
	c := follower(t, 1)
	c.Step(Message{Kind: AppendRequest, From: 2, Term: 1, Index: 1, LogTerm: 1, Commit: 2}, []Entry{{Term: 1, Members: []Member{2, 3}}})
	require.Equal(t, Member(2), c.Leader())
}
