package stored_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study/learnstate"
	"github.com/mqsim/mqsim/internal/study/practice"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// eleventh is the folder of release 01bed2a0d, which is 0.8.0, relative to that of the first release. The numbers of its lessons and its
// fixtures are those of 0.3.0, and its links are those of 0.7.0. Its library and its IDs of audit --ignore have only what it added or changed.
const eleventh = "../01bed2a0d/"

// copyStored returns the path of a copy of a stored file, which a command may replace.
func copyStored(t *testing.T, file string) string {
	path := filepath.Join(t.TempDir(), filepath.Base(file))
	require.NoError(t, os.WriteFile(path, read(t, file), 0o600))
	return path
}

// requireReplacedUnlessEdited runs a command whose output FILE exists: first as the release wrote it, and then with an edit.
// It returns the file that the first run wrote.
func requireReplacedUnlessEdited(t *testing.T, command, file string) string {
	t.Helper()
	path := copyStored(t, file)
	command = strings.Replace(command, "FILE", path, 1)
	out, code := mqsimIn(t, old+eleventh, command)
	require.Zero(t, code, "%s\n%s", file, out)
	written, err := os.ReadFile(path)
	require.NoError(t, err)

	edited := append([]byte(" "), read(t, file)...)
	require.NoError(t, os.WriteFile(path, edited, 0o600))
	out, code = mqsimIn(t, old+eleventh, command)
	require.Equal(t, 2, code, "%s\n%s", file, out)
	kept, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, edited, kept, file)
	return string(written)
}

// A checksum also covers the name of its format, so each format has a file. That of SARIF is in TestDefectsOfAnAuditAreCompared.
func TestReportsWithAChecksumAreReplacedUnlessEdited(t *testing.T) {
	const run = "run tiny.yaml -q --other-seeds 0 "
	commands := [][2]string{
		{run + "--trace FILE", "marked/trace"},
		{run + "--history FILE", "history.jsonl"},
		{run + "--history FILE", "marked/jepsen.edn"},
	}
	for format := range strings.FieldsSeq("table ndjson csv markdown junit bench benchmark-action openmessaging html") {
		commands = append(commands, [2]string{run + "-f " + format + " -o FILE", "marked/" + format})
	}
	for _, c := range testflag.Sample(commands, 4) {
		requireReplacedUnlessEdited(t, c[0], eleventh+c[1])
	}
}

// Up to this release, only their schema marks these files.
func TestResultsAndBaselinesAreRenewed(t *testing.T) {
	for format, file := range map[string]string{"json": "result.json", "baseline": "baseline.json"} {
		path := copyStored(t, eleventh+file)
		out, code := mqsim(t, "run leader-dies.yaml --systems rabbitmq-classic --seed 3 --other-seeds 0 --advice off -q -f "+format+" -o "+path)
		require.Less(t, code, 2, out)
		require.EqualValues(t, 3, readBaseline(t, path).Results[0].Seed, file)
	}
}

// The stored audit is of Kafka 2.8. Only its record says that the cluster already had one of the two defects of 2.7.
func TestDefectsOfAnAuditAreCompared(t *testing.T) {
	requireReadWhole(t, eleventh+"defect-audit.json", new(auditrecord.Report))

	testflag.Long(t)
	dir := t.TempDir()
	const audit = "audit single.properties --nodes 1 --copies 1 --version 2.7 --rate 1 --fail-on none -q --out sarif=FILE -f json -o "
	sarif := requireReplacedUnlessEdited(t, audit+dir+"/audit.json", eleventh+"marked/sarif")
	require.Contains(t, sarif, `"ruleId": "kafka/known-defect"`, "code hosts keep the state of an alert under this ID")

	compare := compareWithNew + eleventh + "defect-audit.json " + dir + "/audit.json"
	out, code := mqsim(t, compare)
	require.Equal(t, 1, code, out)
	out, code = mqsim(t, compare+" --accept "+eleventh+"accepted.txt")
	require.Zero(t, code, out)
}

// The file has the web UI's part too: a finished lesson, two rounds and the preferences.
func TestProgressIsSavedAgainWhole(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "mqsim", "learn.json")
	require.NoError(t, os.Mkdir(filepath.Dir(path), 0o700))
	require.NoError(t, os.WriteFile(path, read(t, eleventh+"learn.json"), 0o600))

	store := learnstate.Open(func(string) string { return dir }, func(problem i18n.Text) { t.Error(problem) })
	store.Update(func(s *practice.State) { s.Known["K23"] = true })

	saved, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Contains(t, string(saved), `"K23"`)
	require.Empty(t, lacking(decode(t, read(t, eleventh+"learn.json")), decode(t, saved), ""))
}

// A static site keeps the progress in the browser. The stored items have the same progress as learn.json.
func TestProgressInABrowserIsReadWhole(t *testing.T) {
	state := runWithPageFiles(t, read(t, eleventh+"browser-storage.json"), `
		import {json} from 'node:stream/consumers';
		import {readStorage} from './storage.js';

		const items = await json(process.stdin);
		globalThis.localStorage = {getItem: key => items[key] ?? null};
		console.log(JSON.stringify({format: 1, ...readStorage()}));`)
	require.Empty(t, lacking(decode(t, read(t, eleventh+"learn.json")), decode(t, state), ""))
}
