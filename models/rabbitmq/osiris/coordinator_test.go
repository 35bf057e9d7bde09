package osiris

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// These tests follow rabbit_stream_coordinator:update_stream0, evaluate_stream, select_leader and fail_active_actions of RabbitMQ 3.13.

// watched returns the nodes of the processes that the coordinator monitors, and of those that it takes for writers.
func (x *coord) watched(name string) (running, away, writers []uint16) {
	x.c.Processes(func(pid wire.Pid, isAway bool) {
		if isAway {
			away = append(away, pid.Node())
		} else {
			running = append(running, pid.Node())
		}
	})
	x.c.Writers(name, func(_ string, pid wire.Pid) { writers = append(writers, pid.Node()) })
	return running, away, writers
}

func TestCoordinatorKnowsWhoRunsAndWhoWrites(t *testing.T) {
	x := begin(t)
	x.down(2, true)
	for name, want := range map[string][]uint16{"": {1}, "s": {1}, "other": nil} { //mqsim:unordered each on its own
		running, away, writers := x.watched(name)
		require.Equal(t, [][]uint16{{1, 3}, {2}, want}, [][]uint16{running, away, writers})
	}
	x.down(1, false)
	x.end("stop 1", Stopped, 1, 9)
	x.end("stop 3", Stopped, 1, 7)
	running, _, writers := x.watched("")
	require.Empty(t, append(running, writers...), "the new writer has not started yet")
}

func TestSecondDeclarationAndNewsOfADeletedStreamChangeNothing(t *testing.T) {
	x := begin(t)
	require.Empty(t, x.do(Command{Op: New, Nodes: []uint16{3, 2, 1}}))
	x.down(2, false)
	require.Empty(t, x.do(Command{Op: Stopped, Node: 9}))
	require.Empty(t, x.do(Command{Op: Delete}))
	require.Empty(t, x.do(Command{Op: Delete}))
	require.Empty(t, x.end("copy 2<1", Failed))
	require.Empty(t, x.down(1, false))
	require.Empty(t, x.do(Command{Op: Retry}))
}

func TestLateDownOfAStoppedWriterBeginsNoSecondElection(t *testing.T) {
	x := begin(t)
	old := x.c.named["s"].members[0].pid
	x.down(1, true)
	x.end("stop 1", Stopped, 1, 9)
	require.Equal(t, "write 1", x.end("stop 2", Stopped, 1, 7))
	require.Empty(t, x.do(Command{Op: Down, Pid: old}))
}

func TestWriterThatIsBeingStoppedIsNotCopiedFrom(t *testing.T) {
	x := begin(t)
	s := x.c.named["s"]
	s.members[0].stop, s.members[1].state = true, down
	require.Equal(t, "stop 1", x.do(Command{Op: Retry}))
	_, _, writers := x.watched("")
	require.Empty(t, writers)
}

func TestOutcomeOfAnEarlierEpochIsAskedForAgain(t *testing.T) {
	x := begin(t)
	x.down(2, false)
	x.down(1, false)
	x.end("stop 1", Stopped, 1, 9)
	x.end("stop 3", Stopped, 1, 7)
	require.Equal(t, "stop 2", x.end("copy 2<1", Started))
	running, _, _ := x.watched("")
	require.Empty(t, running)
}

func TestFailedStopOfTheWriterDoesNotStopTheOthersAgain(t *testing.T) {
	x := begin(t)
	x.down(1, true)
	x.end("stop 2", Stopped, 1, 7)
	require.Equal(t, "stop 1", x.end("stop 1", Failed))
}

func TestIndexOfTheCommandPicksAmongEqualLogs(t *testing.T) {
	for _, tail := range [][]uint64{nil, {1, 7}} {
		var winners []string
		for skipped := range uint64(2) {
			x := begin(t)
			x.down(1, true)
			x.end("stop 2", Stopped, tail...)
			x.index += skipped
			winners = append(winners, x.end("stop 3", Stopped, tail...))
		}
		require.ElementsMatch(t, []string{"write 2", "write 3"}, winners)
	}
}

func TestAnyLogIsLongerThanNone(t *testing.T) {
	some, none := &member{some: true}, &member{tail: wire.EpochEnd{Epoch: 9}}
	require.Equal(t, []bool{true, false}, []bool{some.after(none), none.after(some)})
}

func TestOutcomeOfAnActionThatWasAskedForAgainDoesNotCount(t *testing.T) {
	x := begin(t)
	x.down(1, true)
	old := x.open["stop 2"]
	x.do(Command{Op: Retry})
	x.do(Command{Op: Stopped, Node: 2, Epoch: old.Epoch, Index: old.Index})
	require.Empty(t, x.end("stop 3", Stopped, 1, 7), "one of three")
}

func TestMemberThatWasStoppedForAnEarlierEpochIsStoppedAgain(t *testing.T) {
	x := begin(t)
	x.down(1, true)
	x.end("stop 2", Stopped, 1, 7)
	x.end("stop 3", Stopped, 1, 9)
	require.Equal(t, "stop 1", x.end("stop 1", Stopped, 1, 12))
}

func TestReplicaThatCannotStartBeginsNoElection(t *testing.T) {
	x := &coord{open: map[string]Action{}}
	x.do(Command{Op: New, Nodes: []uint16{1, 2, 3}})
	x.end("write 1", Started)
	require.Equal(t, "copy 2<1", x.end("copy 2<1", Failed))
}

func TestLongestLogWritesWhateverTheIndexOfTheCommand(t *testing.T) {
	for skipped := range uint64(2) {
		x := begin(t)
		x.down(1, true)
		x.end("stop 2", Stopped, 1, 7)
		x.index += skipped
		require.Equal(t, "write 3", x.end("stop 3", Stopped, 1, 9))
	}
}
