package stored_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
)

// tenth is the folder of release c788c5f9, which is 0.7.0, relative to that of the first release. The numbers of its lessons, its
// fixtures and the IDs of audit --ignore are those of 0.3.0, and the actions of its links are those of 0.5.0.
const tenth = "../c788c5f9/"

// Only the stored record says which volume held the data.
func TestStorageOfAnAuditIsCompared(t *testing.T) {
	requireReadWhole(t, tenth+"storage-audit.json", new(auditrecord.Report))

	file := filepath.Join(t.TempDir(), "audit.json")
	out, code := mqsimIn(t, old+tenth+"renamed-volume", "audit compose.yml --rate 1 -q -f json -o "+file)
	require.Less(t, code, 2, out)

	out, code = mqsim(t, compareWithNew+tenth+"storage-audit.json "+file)
	require.Equal(t, 1, code, out)
	require.Contains(t, out, "volume=shop_orders")
}

// One link is of a case that the fourth edition added, and one has an edit.
func TestLinksOfTheFourthEditionGiveTheSameScenario(t *testing.T) {
	requireLinksStay(t, read(t, tenth+"links.json"))
}
