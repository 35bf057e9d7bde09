package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRepeatedWarningsNameEachLineOnce(t *testing.T) {
	var n notes
	for column, line := range []int{5, 5, 9, 9} {
		n.warn(Place{"f", line, column + 1}, "A", "the file is empty")
	}
	require.Equal(t, "f:5:1: A: the file is empty; the same in line 9", inOrder(n.warnings, nil).Error())
}
