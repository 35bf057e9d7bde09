package play

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

func TestACaseIsRestoredFromTheEditionOfItsParent(t *testing.T) {
	today := scenarios.Entry{Name: "comparison.crash", Data: []byte("changed")}
	require.Equal(t, today, restoreEdition(today, 3))

	then, problems := restoreEdition(today, 2).Load()
	require.Empty(t, problems)
	require.Equal(t, []any{"comparison.crash", 9, "kill"}, []any{then.Name, len(then.Systems), then.Faults[0].Action})
}
