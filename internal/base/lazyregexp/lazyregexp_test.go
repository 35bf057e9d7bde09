package lazyregexp

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestInvalidPatternFailsInTests(t *testing.T) {
	require.Panics(t, func() { New("(") })
}
