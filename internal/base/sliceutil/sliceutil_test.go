package sliceutil

import (
	"strconv"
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

func TestMapKeepsTheOrder(t *testing.T) {
	require.Equal(t, []string{"2", "1"}, Map([]int{2, 1}, strconv.Itoa))
	require.Nil(t, Map([]int{}, strconv.Itoa))
}

func TestListsAsSets(t *testing.T) {
	list := []int{3, 1, 3, 2}
	require.Equal(t, []int{1, 2}, Without(list, []int{3, 4}))
	require.Equal(t, []int{1, 2, 3}, SortedSet(list))
	require.Equal(t, []int{3, 1, 3, 2}, list)

	require.True(t, Overlap(list, []int{4, 2}))
	require.False(t, Overlap(list, []int{4}))
	require.True(t, ContainsAll(list, []int{2, 3}))
	require.True(t, ContainsAll(list, nil))
	require.False(t, ContainsAll(list, []int{2, 4}))
}
