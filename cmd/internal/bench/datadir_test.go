package bench

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

func TestAFailedDiskEndsAnExperiment(t *testing.T) {
	e := experiment{run: func(b *bench) error {
		require.NoError(t, os.WriteFile(filepath.Join(b.dir, "follower"), nil, 0o600))
		_, err := openKafka(b.dir, 1, 1)
		return err
	}}
	_, err := e.measure(t.Context(), Options{}, filepath.Join(t.TempDir(), "e"))
	require.ErrorAs(t, err, new(*sim.DataDirError))
}
