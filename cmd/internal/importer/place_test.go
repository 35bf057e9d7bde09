package importer

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

func TestRepeatedWarningsNameEachLineOnce(t *testing.T) {
	var n source.Notes
	for column, line := range []int{5, 5, 9, 9} {
		n.Warn(Place{File: "f", Line: line, Col: column + 1}, "A", "the file is empty")
	}
	require.Equal(t, "f:5:1: A: the file is empty; the same in line 9", source.InOrder(n.Warnings, nil).Error())
}
