package ra

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow ra_server (handle_leader, apply_with, handle_receive_snapshot) and ra_server_proc (reject_command, maybe_redirect)
// of Ra 2.6, which RabbitMQ 3.12 uses. When a snapshot is taken is mqsim's approximation of ra_log:update_release_cursor.

func (s *member) enqueue(node int, corr uint64, tag string) *wire.RaCommand {
	return &wire.RaCommand{Cmd: &wire.Command{Kind: wire.RaEnqueue, From: s.pid(node), Corr: corr, Seq: corr, Tag: tag}}
}

func (s *member) awaited(id uint64) *wire.Command {
	return &wire.Command{Kind: wire.RaStream, From: s.pid(1), Seq: id}
}

func code(id int, c uint16) string { return fmt.Sprintf("%d has code %d", id, c) }

func TestLeaderConfirmsWhatIsAppliedInOneEventForEachChannel(t *testing.T) {
	s := leading(t)
	s.put(s.enqueue(1, 1, ""), s.enqueue(2, 2, ""), s.enqueue(1, 3, "early"), s.enqueue(1, 4, "timed"), s.enqueue(1, 0, ""), s.enqueue(2, 0, "early"))
	s.noted("raft", "append to 1")
	s.ack(1)
	s.noted("event", "applied [1 4] to 1", "applied [2] to 2", "rejected [3] to 1")
	require.Zero(t, s.m.applied[1].Time)
	require.NotZero(t, s.m.applied[4].Time)
	require.Equal(t, uint64(7), *s.committed)
}

func TestOnlyCommandsThatAreAwaitedGetAReply(t *testing.T) {
	s := leading(t)
	s.put(s.enqueue(1, 1, ""), &wire.RaCommand{Cmd: s.awaited(0)}, &wire.RaCommand{Cmd: s.awaited(7)})
	s.ack(1)
	s.noted("reply", code(7, wire.ReplySuccess))
}

func TestFollowerAppliesWithoutAnswering(t *testing.T) {
	s := following(t)
	s.appendFrom(1, consensus.Message{Commit: 2}, s.enqueue(1, 1, "").Cmd, s.awaited(7))
	require.Len(t, s.m.applied, 2)
	require.Equal(t, []string{"raft: append-reply to 1"}, s.said)
}

func TestCommandIsRejectedUnlessItsWholeTurnIsALeaders(t *testing.T) {
	s := following(t)
	s.Handle(s.enqueue(1, 1, ""))
	s.pass(sim.Millisecond)
	s.noted("event", "rejected [1] to 1")

	s = leading(t)
	s.put(&wire.RaCommand{Cmd: s.awaited(7)}, s.from(1, consensus.Message{Kind: consensus.AppendRequest, Term: 2}))
	s.noted("reply", code(7, wire.InternalError))
}

func TestCallsGoToTheLeadersMachine(t *testing.T) {
	s := leading(t)
	s.put(&wire.Call{From: s.pid(1)}, &wire.RaWho{Started: true}, &wire.RaWho{Missing: true}, &wire.RaWho{From: s.pid(1)})
	s.noted("machine", "*wire.Call", "*wire.RaWho", "*wire.RaWho")

	s = newMember(t)
	s.put(&wire.Call{From: s.pid(1), ID: 1}, &wire.Call{From: s.pid(1), ID: 2, Queue: "q"})
	s.hear(1, consensus.Message{Kind: consensus.PreVoteRequest})
	require.Len(t, s.kept, 1)
	s.noted("reply", code(1, wire.InternalError))
	s.appendFrom(1, consensus.Message{Term: 1})
	s.noted("reply", code(2, wire.Redirect))
}

func TestCommitIsAnnouncedOnlyWhenTheMailboxIsEmpty(t *testing.T) {
	s := leading(t)
	s.put(s.enqueue(1, 1, ""))
	s.said = nil
	s.Handle(s.from(1, consensus.Message{Kind: consensus.AppendReply, Prev: 1, Index: 2}))
	s.Turn(false)
	s.pass(sim.Millisecond)
	s.noted("raft")
	s.Turn(true)
	s.pass(sim.Millisecond)
	s.noted("raft", "append to 1")
}

func TestEndedServerWritesNothing(t *testing.T) {
	s := leading(t)
	s.Stop()
	s.noted("down", "deleted false")
	s.Command(noop())
	require.True(t, s.ChangeMembers(&wire.Command{Kind: wire.RaMembers, Members: []uint16{0, 1}}))
	require.Equal(t, consensus.Index(1), s.replica.Last())
	require.NotNil(t, s.sys.store.Find("q"))
	s.start()
	s.Delete("deleted")
	s.noted("down", "deleted true")
	require.Nil(t, s.sys.store.Find("q"))
}

func TestRestartFindsTermsAndMembersInTheLog(t *testing.T) {
	s := leading(t)
	require.True(t, s.ChangeMembers(&wire.Command{Kind: wire.RaMembers, Members: []uint16{0, 1}}))
	require.False(t, s.ChangeMembers(&wire.Command{Kind: wire.RaMembers, Members: []uint16{0}}), "one change at a time")
	s.appendFrom(1, consensus.Message{Term: 2, Index: 2, LogTerm: 1}, noop())
	unapplied := 0
	s.Unapplied(func(*wire.Command) { unapplied++ })
	require.Equal(t, 2, unapplied)
	s.Stop()
	s.start()
	require.Equal(t, []uint16{0, 1}, s.Members())
	term, _ := s.replica.TermAt(3)
	require.Equal(t, consensus.Term(2), term)
}

func TestOnlyANewProcessThatLacksAcknowledgedEntriesHasLostItsDisk(t *testing.T) {
	for _, c := range []struct {
		process int // 1 has acknowledged entry 2; 2 is a new process of that member
		reply   consensus.Message
		want    consensus.Index // the match index afterwards
	}{
		{2, consensus.Message{Kind: consensus.AppendReply, Reject: true}, 0},
		{1, consensus.Message{Kind: consensus.AppendReply, Reject: true}, 2},
		{2, consensus.Message{Kind: consensus.AppendReply}, 2},
		{2, consensus.Message{Kind: consensus.AppendReply, Reject: true, Index: 2}, 2}, // it has the entries
		{2, consensus.Message{Kind: consensus.AppendReply, Reject: true, Term: 1}, 2},  // of an earlier term
		{2, consensus.Message{Kind: consensus.VoteReply, Reject: true}, 2},
	} {
		s := following(t)
		s.appendFrom(1, consensus.Message{}, noop())
		s.win()
		s.ack(1)
		x := s.from(1, c.reply)
		x.Pid = s.pid(c.process)
		s.put(x)
		require.Equal(t, c.want, s.replica.Match(Member(1)), "%+v", c)
	}
}

func (s *member) snapshotFrom(node int, term consensus.Term, index consensus.Index, indexTerm consensus.Term) {
	x := s.from(node, consensus.Message{Term: term, Index: index})
	x.Snapshot, x.SnapTerm, x.Members = []sim.Ref{s.w.Arena.Put([]byte("state"))}, indexTerm, []uint16{0, 1, 2}
	s.put(x)
}

func TestSnapshotKeepsLaterEntriesOnlyIfTheLogAgrees(t *testing.T) {
	for _, c := range []struct {
		index consensus.Index
		term  consensus.Term
		kept  int
	}{
		{index: 2, term: 1, kept: 1}, // the log has entries 1 to 3 of term 1
		{index: 2, term: 2, kept: 0},
		{index: 9, term: 1, kept: 0},
	} {
		s := following(t)
		s.appendFrom(1, consensus.Message{}, noop(), noop(), noop())
		s.snapshotFrom(1, 2, c.index, c.term)
		require.Len(t, s.replica.entries, c.kept)
		s.noted("machine", "restore")
	}
}

func TestSnapshotOfAnOldLeaderOrOfWhatIsCommittedIsNotInstalled(t *testing.T) {
	s := following(t)
	s.appendFrom(1, consensus.Message{Term: 2, Commit: 1}, noop())
	s.snapshotFrom(1, 2, 1, 2)
	s.noted("machine")
	s.snapshotFrom(2, 1, 9, 1)
	s.noted("raft", "reject to 2")
}

// This is mqsim's simplification: in Ra only that server fails, and its supervisor gives up after two restarts.
func TestUnreadableSnapshotEndsTheNode(t *testing.T) {
	s := following(t)
	s.m.restoreFailure = errors.New("damaged")
	s.snapshotFrom(1, 1, 9, 1)
	require.False(t, s.vm.P.Alive())
	require.Zero(t, s.replica.Commit())
}

func TestContradictedMemberRewindsOnlyIfItCanRebuildItsState(t *testing.T) {
	for _, c := range []struct {
		name    string
		at      consensus.Index
		change  func(*member)
		rewinds bool
	}{
		{"after the snapshot", 3, func(*member) {}, true},
		{"in the snapshot", 2, func(*member) {}, false},
		{"a snapshot is being written", 3, func(s *member) { s.snapshotAt = 3 }, false},
		{"a later version", 3, func(s *member) { s.m.rewinds = false }, false},
		{"a machine without snapshots", 3, func(s *member) { s.snapshots = nil }, false},
		{"an unreadable snapshot", 3, func(s *member) { s.m.restoreFailure = errors.New("damaged") }, false},
	} {
		s := following(t)
		s.snapshotFrom(1, 1, 2, 1)
		s.appendFrom(1, consensus.Message{Index: 2, LogTerm: 1, Commit: 3}, noop())
		s.m.rewinds, s.snapshotAt = true, 2
		c.change(s)
		s.appendFrom(2, consensus.Message{Term: 2, Index: c.at, LogTerm: 2})
		require.Equal(t, c.rewinds, s.State().Rewound, c.name)
		require.Equal(t, c.rewinds, s.replica.Applied() == 2, c.name)
	}
}

// commit lets a follower of term 1 apply n more entries, without waiting for the disk.
func (s *member) commit(n int) {
	last := s.replica.Last()
	x := s.from(1, consensus.Message{Kind: consensus.AppendRequest, Index: last, LogTerm: consensus.Term(min(last, 1)), Commit: last + consensus.Index(n)})
	e, _ := Seal(&s.w.Arena, nil, last+1, 1, noop())
	x.Entries = slices.Repeat([]wire.Entry{e}, n)
	s.Handle(x)
}

func TestSnapshotIsTakenWhenTheLogIsMuchLongerThanTheState(t *testing.T) {
	// The log must have 4096 entries more than there are live ones, and four times as many.
	for _, c := range []struct{ live, at int }{{live: 0, at: 4096}, {live: 100, at: 4196}, {live: 2000, at: 8000}} {
		s := following(t)
		s.m.live = c.live
		s.commit(c.at - 1)
		require.Zero(t, s.m.taken)
		for range 2 {
			s.commit(1)
			require.Equal(t, 1, s.m.taken, "%+v", c)
		}
	}
	s := following(t)
	s.snapshots = nil
	s.commit(5000)
	require.Zero(t, s.m.taken)
}

func TestPinnedLogIsExaminedAgainAfterSomeEntries(t *testing.T) {
	s := following(t)
	s.m.pins = true
	s.commit(SnapshotInterval)
	s.m.pins = false
	s.commit(pinInterval - 1)
	require.Zero(t, s.m.taken)
	s.commit(1)
	require.Equal(t, 1, s.m.taken)
}

func TestOwnSnapshotIsWrittenOnlyIfItIsTheNewestOfALivingLog(t *testing.T) {
	s := following(t)
	s.snapshotFrom(1, 1, 2, 1)
	s.appendFrom(1, consensus.Message{Index: 2, LogTerm: 1, Commit: 4}, noop(), s.awaited(7))
	written := func(index consensus.Index) bool {
		p := &snapshot{s: s.Server, index: index, term: 1, members: s.Members()}
		s.sys.snapshots.Put(p)
		s.pass(sim.Second)
		return p.written
	}
	require.False(t, written(2))
	fault := s.hosts[0].Disk(0).Fail(sim.OpWrite, "snapshot.dat.tmp", 100)
	require.False(t, written(3), "only the writer fails")
	s.hosts[0].Disk(0).Undo(fault)
	require.True(t, written(3))
	require.Equal(t, consensus.Index(4), s.replica.first)
	require.Equal(t, uint64(7), s.replica.entries[0].Cmd.Seq)
	s.Delete("deleted")
	require.False(t, written(4))
	require.True(t, s.vm.P.Alive())
}

func TestServerThatItsMachineEndsSendsNothingAndTakesNoSnapshot(t *testing.T) {
	s := newMember(t)
	s.m.stops = true
	s.win()
	require.NotContains(t, s.said, "raft: append to 1")

	s = following(t)
	s.commit(SnapshotInterval - 1)
	s.m.stops = true
	s.commit(1)
	require.Zero(t, s.m.taken)
}

func TestLeaderReadsASegmentOnlyForAnEntryThatIsInIt(t *testing.T) {
	s := following(t)
	s.appendFrom(1, consensus.Message{}, noop(), noop(), noop())
	for range 2 { // the first restart writes the segment, the second finds it
		s.sys.Stop()
		s.start()
		s.pass(sim.Second)
	}
	h := s.hosts[0]
	h.Spec.Memory = 4096 // the segment's index leaves the page cache
	h.TakeMemory(0)
	s.win()
	s.hear(1, consensus.Message{Kind: consensus.AppendReply, Prev: 3, Index: 3})
	require.Zero(t, h.Disk(0).Stats.Read, "the entry of its own term is in memory")
	s.Fetch(1, 1)
	require.NotZero(t, h.Disk(0).Stats.Read)
}

func TestBusyLeaderGathersTheCommandsOfTwoTurns(t *testing.T) {
	s := leading(t)
	turn := func(idle bool, commands int) (appended int) {
		before := s.replica.Last()
		for range commands {
			s.Command(s.awaited(0))
		}
		s.Turn(idle)
		return int(s.replica.Last() - before)
	}
	require.Equal(t, 1, turn(true, 1), "an idle leader waits for nothing")
	require.Equal(t, []int{0, 0, 3}, []int{turn(false, 0), turn(false, 1), turn(false, 2)}, "a turn without a command does not count")
}

func TestOnlyTheNodesOfTheGroupHaveAMember(t *testing.T) {
	s := newMember(t)
	require.True(t, s.HasMember(2))
	require.False(t, s.HasMember(3))
}

func TestFirstSnapshotThatCannotBeWrittenLeavesTheMemberRunning(t *testing.T) {
	s := following(t)
	s.appendFrom(1, consensus.Message{Commit: 1}, noop())
	s.hosts[0].Disk(0).Fail(sim.OpWrite, "snapshot.dat.tmp", 100)

	p := &snapshot{s: s.Server, index: 1, term: 1, members: s.Members()}
	s.sys.snapshots.Put(p)
	s.pass(sim.Second)
	require.False(t, p.written)
	require.True(t, s.vm.P.Alive())
}
