package ha

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// These tests follow EpochFileCache (appendEntry, findEpochEntryByOffset, findConsistentPoint, truncate*) and CheckpointFile of RocketMQ 5.3.

func TestNewEpochMustBeHigherAndBeginLater(t *testing.T) {
	e := NewEpochs(nil, nil)
	require.Equal(t, int32(-1), e.Last().Epoch)
	for _, x := range epochs(1, 0, 3, 100, 3, 200, 4, 100) {
		e.Append(x)
	}
	require.Equal(t, epochs(1, 0, 3, 100), e.All())
	require.Equal(t, wire.Epoch{Epoch: 3, Start: 100}, e.Last())
}

func TestOffsetBelongsToTheEpochThatBeginsAtIt(t *testing.T) {
	e := NewEpochs(epochs(1, 50, 2, 100, 3, 200), nil)
	require.Equal(t, []int{-1, 0, 0, 1, 2}, []int{e.at(49), e.at(50), e.at(99), e.at(100), e.at(900)})
}

func TestLogsAgreeUpToTheEndOfTheirNewestCommonEpoch(t *testing.T) {
	own := NewEpochs(epochs(1, 0, 2, 100, 4, 300), nil)
	// The slave's log ends at 400 and the master's at 500. An epoch is common if it has the same start in both.
	for _, c := range []struct {
		master []wire.Epoch
		want   int64
	}{
		{epochs(1, 0, 2, 100, 4, 300), 400}, // epoch 4, to the slave's end
		{epochs(1, 0, 2, 100, 3, 250), 250}, // epoch 2, which ends earlier on the master
		{epochs(1, 0, 2, 150), 100},         // epoch 1, because epoch 2 starts elsewhere
		{epochs(5, 0), -1},                  // none
	} {
		require.Equal(t, c.want, own.Consistent(400, NewEpochs(c.master, nil), 500), "%v", c.master)
	}
}

func TestEpochsAreCutAtBothEnds(t *testing.T) {
	e := NewEpochs(epochs(1, 0, 2, 100, 3, 200, 4, 300, 5, 400), nil)
	e.CutEpoch(5)
	require.Equal(t, int32(4), e.Last().Epoch)
	e.CutOffset(300)
	e.Forget(100)
	require.Equal(t, epochs(2, 100, 3, 200), e.All())
	e.Forget(900)
	require.Equal(t, epochs(3, 200), e.All())
}

func TestEpochFileKeepsItsLastEntriesAndShowsDamage(t *testing.T) {
	var file string
	e := NewEpochs(epochs(1, 0), func(text []byte) { file = string(text) })
	e.Append(wire.Epoch{Epoch: 2, Start: 100})
	e.CutEpoch(0)
	for _, text := range []string{file, "2\n0\n1-0\n2-100\n"} {
		list, ok := ParseEpochs([]byte(text))
		require.True(t, ok)
		require.Equal(t, epochs(1, 0, 2, 100), list)
	}
	for _, text := range []string{"", "0\n0", "2\n0\n1-0\n", "1\n0\nx-0\n", "1\n0\n1-x\n", strings.Replace(file, "2-100", "2-101", 1)} {
		_, ok := ParseEpochs([]byte(text))
		require.False(t, ok, text)
	}
}
