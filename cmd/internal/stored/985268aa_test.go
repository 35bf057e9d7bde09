package stored_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/audit"
)

// sixth is the folder of release 985268aa, which is 0.3.0, relative to that of the first release. Its lessons, the protocol
// of serve --fixture and the names of the fixtures are those of 0.2.0.
const sixth = "../985268aa/"

// The file has a comment, and then the lines that the release printed for a setting that allows a loss and for a removed system.
func TestAcceptedChangesStayAccepted(t *testing.T) {
	const compare = "compare " + sixth + "accept-base.json " + sixth + "accept-new.json --changed --fail-on-loss -f json --accept "
	requireKeysStay(t, compare+sixth+"accepted.txt", sixth+"compare-accepted.json")

	lines := slices.Collect(strings.Lines(string(read(t, sixth+"accepted.txt"))))[1:]
	require.Len(t, lines, 2)
	for _, line := range lines {
		file := filepath.Join(t.TempDir(), "accepted.txt")
		require.NoError(t, os.WriteFile(file, []byte(line), 0o600))
		out, code := mqsim(t, compare+file)
		require.Equal(t, 1, code, "%q must not accept the other change\n%s", line, out)
	}
}

// An unknown ID after audit --ignore is an error, so a renamed one would fail the user's job.
func TestIgnoredIDsStay(t *testing.T) {
	for _, release := range []string{sixth, eleventh} {
		require.Subset(t, audit.IgnorableIDs(), strings.Fields(string(read(t, release+"ignore-ids.txt"))))
	}
}
