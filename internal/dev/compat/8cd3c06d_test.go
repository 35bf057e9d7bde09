package compat_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// seventh is the folder of release 8cd3c06d, which is 0.4.0, relative to that of the first release. Its lessons, its fixtures,
// the file of --accept and the IDs of audit --ignore are those of 0.3.0. Its library also has the clusters of the page.
const seventh = "../8cd3c06d/"

// Only the record has the settings, so the comparison can name the change only if it reads the stored one.
func TestRecordOfAnAuditIsCompared(t *testing.T) {
	testflag.Long(t)
	changed := filepath.Join(t.TempDir(), "audit.json")
	out, code := mqsim(t, "audit "+second+"server.properties --nodes 3 --acks 0 -q -f json --ignore followers-behind -o "+changed)
	require.Zero(t, code, out)

	out, code = mqsim(t, "compare --fail-on-loss "+seventh+"audit.json "+changed)
	require.Equal(t, 1, code, out)
	require.Contains(t, out, "acks 1 -> 0")
}

// The links have switches, and faults that follow a step of a message.
func TestLinksOfTheFrontPageGiveTheSameScenario(t *testing.T) {
	requireLinksStay(t, seventh+"links.json")
}
