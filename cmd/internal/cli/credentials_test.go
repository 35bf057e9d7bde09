package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/cmd/internal/compare"
	"github.com/mqsim/mqsim/cmd/internal/sweep"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
)

// planted is a part of every credential in testdata/credentials, and setPlanted is the flag with which its stored files were made.
const (
	planted    = "hunter2"
	setPlanted = " --set kafka.consumer.ssl.key.password=hunter2-set"
	setHidden  = " --set kafka.consumer.security.protocol=hunter2-hidden"
)

// enterPlanted copies testdata/credentials to a new working directory, and returns the scenario.
func enterPlanted(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/credentials")))
	t.Chdir(dir)
	require.NoError(t, os.Mkdir("out", 0o700))
	return read("orders.yaml")
}

// runOnGitHub returns the exit code of a command, and all that it prints.
func runOnGitHub(args ...string) (code int, printed string) {
	var out, problems strings.Builder
	env := map[string]string{"GITHUB_ACTIONS": "true"}
	code = run(realEngine{}, args, streams{out: &out, err: &problems, env: func(name string) string { return env[name] }})
	return code, out.String() + problems.String()
}

// writeAll returns the flags that write each of some formats to the directory out.
func writeAll(name string, formats []string) (flags string) {
	for _, format := range formats {
		flags += " --out " + format + "=out/" + name + "." + format
	}
	return flags
}

func TestNoOutputHasACredential(t *testing.T) {
	filetree.RequireGit(t)
	scenario := enterPlanted(t) + "disk: {bandwidth: 100kB}\n" // which makes its rates cheap to measure
	files{"orders.yaml": scenario}.Write(t, ".")
	filetree.Git(t, ".", "init", "-q")
	filetree.CommitAll(t, ".")
	weakened := strings.NewReplacer(planted, planted+"-new", "{acks: all}", "{acks: 1, ssl.key.password: hunter2-added}").Replace(scenario)
	files{
		"orders.yaml": weakened,
		"cases.yaml":  weakened + "cases: {one: {systems: {kafka: {consumer: {ssl.key.password: hunter2-case}}}}}\n",
		"wrong.yaml":  strings.Replace(weakened, "acks: 1", "acks: 2", 1),
	}.Write(t, ".")

	const quickly, setPlanted = " --advice=off --other-seeds 0", setPlanted + setHidden
	results := report.FormatNames()
	commands := []string{
		"validate orders.yaml", "show orders.yaml", "show cases.yaml --case one", "run cases.yaml -f json" + quickly,
		"run orders.yaml -v --trace out/trace --history out/history" + setPlanted + writeAll("run", results),
		"run orders.yaml --set kafka.consumer={ssl.key.password:\thunter2}" + quickly,
		"run orders.yaml --what-if kafka.producer.acks=all --what-if kafka.broker.ssl.key.password=hunter2 --out json=out/what-if",
		"run orders.yaml --vary kafka.broker.ssl.key.password=hunter2-a,hunter2-b --out html=out/vary" + quickly,
		"run orders.yaml --vary kafka.broker.confluent.own.pin=hunter2-a,hunter2-b --out json=out/vary-hidden" + quickly,
		"trace orders.yaml --message p0-1" + setPlanted,
		"report 0.7.0-result.json -v" + writeAll("report", results), "report 0.7.0-baseline.json -f json",
		"replay 0.7.0.mqsim" + writeAll("replay", results),
		"compare 0.7.0-baseline.json out/run.json --changed -v" + writeAll("compare", gate.Formats),
		"sweep orders.yaml --seeds 1 --results out/sweep" + setPlanted, "sweep --random --model kafka --seeds 1 -f json" + setPlanted,
	}
	for _, format := range sweep.Formats {
		commands = append(commands, "merge out/sweep -f "+format)
	}
	if runtime.GOOS != "windows" {
		commands = append(commands, "serve orders.yaml --port 0 --user shop:hunter2 --record out/serve.mqsim"+setPlanted+writeAll("serve", results)+" -- true")
	}
	if !testflag.Quick() {
		commands = append(commands, "audit orders.yaml -v"+setPlanted+writeAll("audit", audit.Formats),
			"capacity orders.yaml --set kafka.network.bandwidth=100KB"+setPlanted+writeAll("capacity", capacity.Formats),
			"compare 0.7.0-audit.json out/audit.json -v --out markdown=out/audits.markdown",
			"compare --against HEAD orders.yaml -v"+writeAll("against", slices.Concat(gate.Formats, compare.WorkTreeFormats)))
	}
	refused := []string{"validate wrong.yaml", "run orders.yaml --set ssl.key.password=hunter2", "serve --user :hunter2"}

	for _, command := range slices.Concat(commands, refused) {
		code, printed := runOnGitHub(strings.Split(command, " ")...)
		assert.Equal(t, slices.Contains(refused, command), code == codeUsage, "%s\n%s", command, printed)
		assert.NotEqual(t, codeInvalid, code, "%s\n%s", command, printed)
		assert.False(t, strings.Contains(printed, planted), command)
	}
	require.NoError(t, fs.WalkDir(os.DirFS("out"), ".", func(name string, _ fs.DirEntry, err error) error {
		assert.False(t, strings.Contains(read(filepath.Join("out", name)), planted), name)
		return err
	}))

	for _, name := range []string{"out/compare.markdown", "out/audits.markdown", "out/against.verdict-markdown"} {
		assert.NotContains(t, read(name), "password", "a credential is no cause")
	}
	assert.Contains(t, read("out/compare.markdown"), "kafka.producer.acks=1")
}

func TestAChangedPasswordIsNoChange(t *testing.T) {
	scenario := enterPlanted(t)
	files{
		"rotated.yaml": strings.ReplaceAll(scenario, planted, "another"),
		"larger.yaml":  strings.Replace(scenario, "{count: 1}", "{count: 2}", 1),
		"accepted.txt": "orders kafka.broker.ssl.keystore.password=hunter2\n",
	}.Write(t, ".")
	for _, name := range []string{"orders", "rotated", "larger"} {
		code, printed := runOnGitHub("run", name+".yaml", "--other-seeds", "0", "-f", "baseline", "-o", name+".json")
		require.Equal(t, codeOK, code, printed)
	}

	for _, base := range []string{"orders.json", "0.7.0-baseline.json", "0.7.0-result.json"} {
		code, printed := runOnGitHub("compare", base, "rotated.json", "--accept", "accepted.txt", "-f", "json")
		require.NotEqual(t, codeUsage, code, printed)
		require.Contains(t, printed, `"differences": []`, base)
		require.NotContains(t, printed, "password", base)

		code, printed = runOnGitHub("compare", base, "larger.json")
		require.Equal(t, codeUsage, code, printed)
		require.Contains(t, printed, "count 1 -> 2", base)
	}
}

func TestOnlyItsOwnerReadsARecording(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("it needs file modes")
	}
	enterPlanted(t)
	require.NoError(t, os.Chmod("0.7.0.mqsim", 0o644))

	for _, name := range []string{"new.mqsim", "0.7.0.mqsim"} {
		_, printed := runOnGitHub("serve", "--rabbitmq", "1", "--port", "0", "--record", name, "--", "true")
		info, err := os.Stat(name)
		require.NoError(t, err, printed)
		assert.Equal(t, fs.FileMode(0o600), info.Mode().Perm(), name)
	}
}

func TestARecordingWithLoginsStillReplays(t *testing.T) {
	_, printed := runOnGitHub("replay", "testdata/credentials/0.7.0.mqsim")
	require.Contains(t, printed, "0 messages acknowledged")
	require.NotContains(t, printed, "ends early")
}

func TestAChangeShowsOnlyHarmlessValues(t *testing.T) {
	start := files{"server.properties": "broker.id=1\nzookeeper.connect=zk:2181\nmax.connections=5000\n" +
		"ssl.keystore.pwd=hunter2-old\nconfluent.tier.pwd=hunter2-old\nmy.plugin.pin=7341\nsecurity.inter.broker.protocol=PLAINTEXT\n"}
	t.Chdir(filetree.NewRepository(t, start))
	start.Replacing("5000", "5", "-old", "-new", "7341", "7342", "PLAINTEXT", "SASL_SSL").Write(t, ".")

	for _, format := range slices.Concat(gate.Formats, []string{"junit", "verdict-markdown"}) {
		code, printed := runInAction("compare -v --against HEAD server.properties --nodes 3 --fail-on-unsimulated -f " + format)
		require.Equal(t, codeFail, code, printed)
		assert.NotRegexp(t, `hunter2|\b734[12]\b|SASL_SSL`, printed, format)
		assert.Contains(t, printed, "5000", format)
	}
}

func TestAChangeOfAHiddenValueInAScenarioIsNamed(t *testing.T) {
	start := files{"k.yaml": `name: k
duration: 2s
maxOtherSeeds: 1
disk: {bandwidth: 100kB}
streams: [{name: a, producers: [{rate: 5, ssl.protocol: hunter2-stream}], consumers: [{count: 1}]}]
systems:
  kafka:
    version: "4.1"
    broker: {authorizer.class.name: hunter2-class, confluent.own.pin: hunter2-pin, ssl.key.password: hunter2-password, ssl.provider: hunter2}
    producer: {security.protocol: hunter2-protocol}
`}
	t.Chdir(filetree.NewRepository(t, start))

	for _, c := range []struct{ old, new, told string }{
		{"-stream", "-new", "streams.a.producers[0].ssl.protocol has changed"},
		{"-class", "-new", "kafka.broker.authorizer.class.name has changed"},
		{"-pin", "-new", "kafka.broker.confluent.own.pin has changed"},
		{"-protocol", "-new", "kafka.producer.security.protocol has changed"},
		{"ssl.provider", "ssl.client.auth: hunter2, ssl.provider", "kafka.broker.ssl.client.auth is new"},
		{"-password", "-new", ""},
	} {
		start.Replacing(c.old, c.new).Write(t, ".")
		stored := filepath.Join(t.TempDir(), "comparison.json")
		code, printed := runOnGitHub("compare", "--against", "HEAD", "k.yaml", "--fail-on-unsimulated", "--out", "json="+stored)
		assert.NotContains(t, printed+read(stored), planted)
		if c.told == "" {
			assert.Equal(t, codeOK, code, printed)
			continue
		}
		assert.NotEqual(t, codeOK, code, printed)
		assert.Contains(t, strings.Join(strings.Fields(printed), " "), c.told+": not simulated")
	}
}

func TestAHiddenValueOfAnOldBaselineIsNoChange(t *testing.T) {
	enterPlanted(t)
	code, printed := runOnGitHub("run", "hidden.yaml", "--other-seeds", "0", "-f", "baseline", "-o", "new.json")
	require.Equal(t, codeOK, code, printed)

	for _, command := range []string{"compare 0.8.0-hidden.json new.json -f json --fail-on-incomplete=false", "report 0.8.0-hidden.json -f json"} {
		code, printed = runOnGitHub(strings.Fields(command)...)
		assert.Equal(t, codeOK, code, printed)
		assert.NotContains(t, printed, planted)
		assert.NotContains(t, printed, `"key": "kafka.`)
	}
}
