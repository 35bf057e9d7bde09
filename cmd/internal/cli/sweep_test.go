package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Of two sweeps that write to one file the second is told so. One that is killed leaves no lock behind.
func TestTwoSweepsOnOneFile(t *testing.T) {
	store := filepath.Join(t.TempDir(), "lines")
	sweep := func(fake string) *exec.Cmd {
		c := exec.Command("mqsim-fake", "sweep", "--random", "--model", "kafka", "--seeds", "1..3", "--results", store)
		c.Env = append(os.Environ(), "FAKE="+fake)
		return c
	}
	first := sweep("hang")
	said, err := first.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, first.Start())
	_, err = said.Read(make([]byte, 1)) // it runs
	require.NoError(t, err)
	out, err := sweep("").CombinedOutput()
	require.Error(t, err)
	require.Equal(t, "mqsim: --results "+store+": another process is writing to it; wait for it to finish, or choose another path\n", string(out))
	require.NoError(t, first.Process.Kill())
	require.Error(t, first.Wait())
	out, err = sweep("").CombinedOutput()
	require.NoError(t, err, "%s", out)
}
