package play

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

func TestACaseIsRestoredFromTheEditionOfItsParent(t *testing.T) {
	today := scenarios.Entry{Name: "comparison.crash", Data: []byte("changed")}
	require.Equal(t, today, restoreEdition(today, 4))

	then, problems := restoreEdition(today, 2).Load()
	require.Empty(t, problems)
	require.Equal(t, []any{"comparison.crash", 9, "kill"}, []any{then.Name, len(then.Systems), then.Faults[0].Action})

	rate, problems := restoreEdition(scenarios.Entry{Name: "comparison.unbatched"}, 3).Load()
	require.Empty(t, problems)
	require.Empty(t, rate.CaseNames())
	require.Equal(t, "comparison.unbatched", rate.Name)
}
