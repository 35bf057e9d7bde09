package sweep

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestASavedFindingNeverReplacesAnother(t *testing.T) {
	dir := t.TempDir()
	finding := Finding{Model: "kafka", Class: "Violation lost/late!", Seeds: []uint64{7, 9}}
	save := func(scenario string) (name string) {
		path, err := finding.Save(dir, scenario)
		require.NoError(t, err)
		stored, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, scenario, string(stored))
		return filepath.Base(path)
	}

	require.Equal(t, "kafka-7-violation-lost-late.yaml", save("name: a\n"))
	require.Equal(t, "kafka-7-violation-lost-late-2.yaml", save("name: b\n"))
	require.Equal(t, "kafka-7-violation-lost-late.yaml", save("name: a\n"), "the same scenario needs no new file")
}
