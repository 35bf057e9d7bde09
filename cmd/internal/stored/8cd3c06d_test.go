package stored_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/play"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios"
)

// seventh is the folder of release 8cd3c06d, which is 0.4.0, relative to that of the first release. Its lessons, its fixtures,
// the file of --accept and the IDs of audit --ignore are those of 0.3.0. Its library also has the clusters of the page.
const seventh = "../8cd3c06d/"

// Only the record has the settings, so the comparison can name the change only if it reads the stored one.
func TestRecordOfAnAuditIsCompared(t *testing.T) {
	testflag.Long(t)
	changed := filepath.Join(t.TempDir(), "audit.json")
	out, code := mqsim(t, "audit --fail-on none "+second+"server.properties --nodes 3 --acks 0 -q -f json --ignore followers-behind -o "+changed)
	require.Zero(t, code, out)

	out, code = mqsim(t, compareWithNew+"--fail-on-loss "+seventh+"audit.json "+changed)
	require.Equal(t, 1, code, out)
	require.Contains(t, out, "acks 1 -> 0")
}

// The links have switches, and faults that follow a step of a message.
func TestLinksOfTheFrontPageGiveTheSameScenario(t *testing.T) {
	requireLinksStay(t, read(t, seventh+"links.json"))
}

// A link without edits has the text of its scenario, also if it is refused: here, because there is no such system.
func TestLinksRunTheScenariosOfTheirRelease(t *testing.T) {
	testflag.Long(t)
	engine := play.New()
	for release, edition := range map[string]int{seventh: 1, eighth: 2, ninth: 3, tenth: 4, eleventh: 4} {
		for name, then := range loadLibrary(t, unpack(t, release+"library.tar.gz"), &differences{}) {
			answer, err := engine.Play(t.Context(), &play.Request{V: 1, Edition: edition, Scenario: name, Systems: []string{"none"}})
			require.NoError(t, err)
			now, problems := scenarios.Load(name+".yaml", []byte(answer.YAML))
			require.Empty(t, problems, name)

			require.Equal(t, then.Seed, now.Seed, name)
			for _, system := range then.Names() {
				require.Equal(t, then.Canonical(system), now.Canonical(system), "%s has changed: keep its text in cmd/internal/play/editions", name)
			}
		}
	}
}

func TestBaselineOfAScenarioThatTheLibraryChangedAsksToBeRenewed(t *testing.T) {
	dir := t.TempDir()
	data, err := readBaseline(t, old+seventh+"library-baseline.json.gz").Bytes()
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(dir+"/base.json", data, 0o644))
	out, code := mqsim(t, "run primary-crash --systems kafka --other-seeds 0 -q -f baseline -o "+dir+"/new.json")
	require.Zero(t, code, out)

	out, code = mqsim(t, "compare "+dir+"/base.json "+dir+"/new.json")
	require.Equal(t, 2, code, out)
	require.Contains(t, out, "primary-crash changed: workload.producerRate 500 -> 50")
	require.Contains(t, out, "the baseline is from mqsim 0.4.0")
}
