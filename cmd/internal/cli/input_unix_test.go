//go:build unix

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/sweep"
)

func TestAPipeIsReadOnlyIfTheCommandLineNamesIt(t *testing.T) {
	r, w, err := os.Pipe()
	require.NoError(t, err)
	defer func() { require.NoError(t, r.Close()) }()
	_, err = w.WriteString("broker.id=1\n")
	require.NoError(t, err)
	require.NoError(t, w.Close())
	name := fmt.Sprintf("/dev/fd/%d", r.Fd())

	_, err = readConfig(name)
	require.ErrorContains(t, err, "not a regular file")
	f, err := readInput(name)
	require.NoError(t, err)
	require.Equal(t, "broker.id=1\n", string(f.Data))
}

func TestHugeFilesAreRefused(t *testing.T) {
	name := filepath.Join(t.TempDir(), "huge.log")
	require.NoError(t, os.WriteFile(name, nil, 0o600))
	require.NoError(t, os.Truncate(name, 6<<30)) // a sparse file

	_, err := readInput(name)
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
