package sliceutil

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFilterLeavesItsArgumentAlone(t *testing.T) {
	list := []int{1, 2, 3, 4}
	require.Equal(t, []int{2, 4}, Filter(list, func(n int) bool { return n%2 == 0 }))
	require.Nil(t, Filter(list, func(int) bool { return false }))
	require.Equal(t, []int{1, 2, 3, 4}, list)
}

func TestAppendNewSkipsRepeatedAndZeroValues(t *testing.T) {
	require.Equal(t, []string{"b", "a", "c"}, AppendNew([]string{"b"}, "a", "", "b", "c", "a"))
}
