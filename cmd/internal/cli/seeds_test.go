package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSeedsMeanTheSameInEveryCommand(t *testing.T) {
	_, root := englishCommands()
	var commands []string
	for _, c := range root.Commands() {
		f := c.Flags().Lookup("seeds")
		if f == nil {
			continue
		}

		commands = append(commands, c.Name())
		for written, seeds := range map[string]string{"20": "1..20", "1..20": "1..20", "1": "1", "7..7": "7", "3,7,10..12": "3,7,10..12"} {
			require.NoError(t, f.Value.Set(written), c.Name())
			assert.Equal(t, seeds, f.Value.String(), "%s --seeds %s", c.Name(), written)
		}
		assert.ErrorContains(t, f.Value.Set("0"), "must be at least 1", c.Name())
		assert.ErrorContains(t, f.Value.Set("many"), "neither a number (20) nor a range (1..20)", c.Name())
		assert.ErrorContains(t, f.Value.Set("18446744073709551615"), "too many seeds", c.Name())
	}
	require.Equal(t, []string{"audit", "compare", "run", "sweep", "verify"}, commands)
}

func TestSeedsOfAnAuditBeginWithOne(t *testing.T) {
	for written, count := range map[string]int{"20": 20, "1..20": 20, "3,1..2": 3} {
		var o auditOptions
		require.NoError(t, o.seeds.Set(written))
		_, err := o.validate()
		require.NoError(t, err)
		assert.Equal(t, count, o.forAudit().Seeds, written)
	}

	for written, advice := range map[string]string{"5..9": "write --seeds 1..5", "1,3": "write --seeds 1..2", "1": "write --seeds 1..2", "101": "limit is 100"} {
		assert.Contains(t, requireExit(t, codeUsage, "audit server.properties --seeds "+written), advice)
	}
}
