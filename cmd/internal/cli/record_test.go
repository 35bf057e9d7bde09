package cli

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/outfile"
)

// A disk that gets full during a run is told with the file that was written.
func TestRecordsNameTheirFile(t *testing.T) {
	if _, err := os.Stat("/dev/full"); os.IsNotExist(err) {
		t.Skip("this system has no /dev/full")
	}
	f, err := (&outfile.Plan{}).File("--history", "/dev/full", "history")
	require.NoError(t, err)
	_, err = record{f}.Write([]byte("line\n"))
	require.ErrorContains(t, err, "writing --history /dev/full: no space left on device")
}
