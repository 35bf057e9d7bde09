package stored_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// ninth is the folder of release d05e04e6, which is 0.6.0, relative to that of the first release. The numbers of its lessons, its
// fixtures and the IDs of audit --ignore are those of 0.3.0, and the actions of its links are those of 0.5.0.
const ninth = "../d05e04e6/"

// The scenario has a label, keys and faults for one model, and a case on request.
func TestObjectionsKeepTheirKeysAndKinds(t *testing.T) {
	const run = "run " + ninth + "objections.yaml -q --advice off "
	file := filepath.Join(t.TempDir(), "new.json")
	requireKeysStay(t, run+"-f json --summary", ninth+"objections-result.json")
	requireKeysStay(t, run+"-f baseline --out json="+file, ninth+"objections-baseline.json")

	was, now := readBaseline(t, old+ninth+"objections-result.json").Results, readBaseline(t, file).Results
	require.Len(t, now, len(was))
	for i, w := range was {
		require.Equal(t, []string{w.Scenario, w.System, w.Digest}, []string{now[i].Scenario, now[i].System, now[i].Digest})

		var found []string
		for _, o := range now[i].Objections {
			found = append(found, string(o.Kind)+" "+o.Name)
		}
		require.Contains(t, found, string(w.Objections[0].Kind)+" "+w.Objections[0].Name)
	}
}

// Without autoheal the cluster stays split. No metric shows that, so only the stored objections can fail the change.
func TestObjectionsOfABaselineAreCompared(t *testing.T) {
	out, code := mqsim(t, "compare --changed -f json "+ninth+"autoheal-baseline.json "+ninth+"objections-baseline.json")
	require.Equal(t, 1, code, out)
	require.Contains(t, out, `"objection.stuck"`)

	was, now := shapes{}, shapes{}
	was.add(decode(t, read(t, ninth+"compare-objections.json")), "")
	now.add(decode(t, []byte(out)), "")
	requireDocumentedKeys(t, now, was)
}

func TestObjectionsOfAnAuditAreCompared(t *testing.T) {
	requireReadWhole(t, ninth+"objections-audit.json", new(auditrecord.Report))

	out, code := mqsim(t, "compare -f json "+ninth+"autoheal-audit.json "+ninth+"objections-audit.json")
	require.Equal(t, 1, code, out)

	var c gate.Comparison
	require.NoError(t, json.Unmarshal([]byte(out), &c))
	require.Len(t, c.Audited, 1)
	require.Equal(t, []string{"freezes", "cut-off"}, c.Audited[0].Failures)
}

// Only the stored record says that an operator manages the queue which the new files lack.
func TestDeclaredQueuesOfAnAuditAreCompared(t *testing.T) {
	requireReadWhole(t, ninth+"declared-audit.json", new(auditrecord.Report))

	file := filepath.Join(t.TempDir(), "audit.json")
	out, code := mqsimIn(t, old+ninth+"against/after", "audit --fail-on none dev --rate 1 -q -f json -o "+file)
	require.Zero(t, code, out)

	out, code = mqsim(t, compareWithNew+"-f json "+ninth+"declared-audit.json "+file)
	require.Equal(t, 1, code, out)
	require.Contains(t, out, `"deleted:orders"`)
}

// The release printed these lines for a deleted queue, a file that it did not read, a setting of one case and a lost volume.
func TestLinesWithPathsStayAccepted(t *testing.T) {
	testflag.Long(t)
	dir := stageChange(t, old+ninth+"against")
	requireCode := func(want int, paths string, lines []string) string {
		require.NoError(t, os.WriteFile(dir+"/mqsim-accepted.txt", []byte(strings.Join(lines, "")), 0o600))
		out, code := mqsimIn(t, dir, "compare -q --rate 1 --fail-on-incomplete --against HEAD "+paths)
		require.Equal(t, want, code, "%s\n%s", lines, out)
		return out
	}

	lines := slices.Collect(strings.Lines(string(read(t, ninth+"accepted.txt"))))
	require.Len(t, lines, 4)
	const others = "prod/rabbitmq scenarios test"
	requireCode(0, "dev "+others, lines)

	for i, line := range lines {
		paths := others
		if strings.HasPrefix(line, "./dev ") { // its rates take most of the time, so only its own line compares it again
			paths = "dev " + others
		}
		out := requireCode(1, paths, slices.Concat(lines[:i], lines[i+1:]))
		require.Equal(t, 1, strings.Count(out, "(--accept): "), "the other lines still count\n%s", out)
	}
}

// stageChange returns a repository that has committed the files of folder/before, and has those of folder/after in its work tree.
func stageChange(t *testing.T, folder string) string {
	if _, err := exec.LookPath("git"); err != nil && os.Getenv("CI") != "true" {
		t.Skip("this machine lacks git")
	}

	dir := t.TempDir()
	git := func(line string) {
		cmd := exec.CommandContext(t.Context(), "git", strings.Fields("-c user.name=test -c user.email=test@example.com "+line)...)
		cmd.Dir, cmd.Env = dir, []string{"GIT_CONFIG_NOSYSTEM=1"} // without the user's configuration, or the repository of a hook
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}

	require.NoError(t, os.CopyFS(dir, os.DirFS(folder+"/before")))
	git("init -q")
	git("add .")
	git("commit -q -m before")

	git("rm -q -r .")
	require.NoError(t, os.CopyFS(dir, os.DirFS(folder+"/after")))
	git("add .")
	return dir
}

// One link is of a cell of the matrix, and one of a case on request, with an edit.
func TestLinksOfTheThirdEditionGiveTheSameScenario(t *testing.T) {
	requireLinksStay(t, read(t, ninth+"links.json"))
}
