//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/cmd/internal/sweep"
)

func TestHugeFilesAreRefused(t *testing.T) {
	name := filepath.Join(t.TempDir(), "huge.log")
	require.NoError(t, os.WriteFile(name, nil, 0o600))
	require.NoError(t, os.Truncate(name, 6<<30)) // a sparse file

	_, err := inputs.ReadFile(name)
	require.ErrorContains(t, err, "too large")
	_, err = readResult(name)
	require.ErrorContains(t, err, "too large")
	_, err = sweep.Read(name)
	require.ErrorContains(t, err, "not a result file")

	_, err = readResult("/dev/zero")
	require.ErrorContains(t, err, "/dev/zero:1:1")
	require.NoError(t, os.WriteFile(name, []byte(strings.Repeat("a line of a log\n", 20_000)), 0o600))
	require.NoError(t, os.Truncate(name, 6<<30))
	_, err = sweep.Read(name)
	require.ErrorIs(t, err, sweep.ErrForeign)
}
