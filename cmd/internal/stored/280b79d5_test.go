package stored_test

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report/page"
	"github.com/mqsim/mqsim/result"
)

// eighth is the folder of release 280b79d5, which is 0.5.0, relative to that of the first release. The numbers of its lessons, its
// fixtures and the IDs of audit --ignore are those of 0.3.0. Its library also has each case, as mqsim show printed it.
const eighth = "../280b79d5/"

// A digest leaves out the checks, so those are compared too.
func TestCasesMeanTheSame(t *testing.T) {
	listRuns := func(f *result.File) (runs [][]string) {
		for _, r := range f.Results {
			run := []string{r.Scenario, r.System, r.Digest}
			for _, e := range r.Expectations {
				run = append(run, e.Check)
			}
			runs = append(runs, run)
		}
		return runs
	}

	file := filepath.Join(t.TempDir(), "new.json")
	requireKeysStay(t, "run "+eighth+"cases.yaml -q -f json --summary --out json="+file, eighth+"cases-result.json")
	require.Equal(t, listRuns(readBaseline(t, old+eighth+"cases-result.json")), listRuns(readBaseline(t, file)))

	out, code := mqsim(t, compareWithNew+eighth+"cases-baseline.json "+file)
	require.Zero(t, code, out)
}

func TestComparisonAgainstARevisionKeepsItsKeys(t *testing.T) {
	for _, release := range []string{eighth, eleventh} {
		requireReadWhole(t, release+"compare-against.json", new(gate.Comparison))
	}
}

// Only the stored margins say how many replicas the cluster had.
func TestExtentOfAnAuditIsCompared(t *testing.T) {
	testflag.Long(t)
	dir := t.TempDir()
	fewer := bytes.ReplaceAll(read(t, second+"server.properties"), []byte("offsets.topic.replication.factor=3"), []byte("offsets.topic.replication.factor=2"))
	require.NoError(t, os.WriteFile(dir+"/server.properties", fewer, 0o600))
	out, code := mqsim(t, "audit --fail-on none "+dir+"/server.properties --nodes 3 --acks 1 -q -f json --ignore followers-behind -o "+dir+"/audit.json")
	require.Zero(t, code, out)

	out, code = mqsim(t, compareWithNew+"-f json "+eighth+"audit.json "+dir+"/audit.json")
	require.Equal(t, 1, code, out)
	require.Contains(t, out, `"replicas:offsets.topic.replication.factor"`)
}

// One link is of a scenario that the second edition changed, and one of a case.
func TestLinksOfTheSecondEditionGiveTheSameScenario(t *testing.T) {
	requireLinksStay(t, read(t, eighth+"links.json"))
}

// A link of the front page has actions, which the page's own code turns into edits.
func TestLinksWithActionsGiveTheSameScenario(t *testing.T) {
	const translate = `
		import {json} from 'node:stream/consumers';
		import {linkOf, requestOf} from './edits.js';
		import {translateActions} from './free-actions.js';

		const links = await json(process.stdin);
		for (const l of links) l.link = await linkOf(translateActions(await requestOf(l.link)));
		console.log(JSON.stringify(links));`

	requireLinksStay(t, runWithPageFiles(t, read(t, eighth+"action-links.json"), translate))
}

// runWithPageFiles returns what a script prints for an input. The script can import the modules of the web UI.
func runWithPageFiles(t *testing.T, input []byte, script string) []byte {
	node := exec.CommandContext(t.Context(), "node", "--input-type=module", "--eval", script)
	if node.Err != nil && os.Getenv("CI") != "true" {
		t.Skip("the page's code runs in Node.js, which this machine lacks")
	}
	node.Dir = t.TempDir()
	node.Stdin, node.Stderr = bytes.NewReader(input), t.Output()
	require.NoError(t, os.CopyFS(node.Dir, page.Files()))
	require.NoError(t, os.WriteFile(node.Dir+"/package.json", []byte(`{"type": "module"}`), 0o600))

	out, err := node.Output()
	require.NoError(t, err)
	return out
}
