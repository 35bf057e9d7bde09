package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

var ownFiles = files{
	"server.properties":  "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093,2@b:9093,3@c:9093\nmin.insync.replicas=2\n",
	"deploy/compose.yml": withVolume + "    cpus: 0.02\n",
	"a.yaml":             savedScenario,
	"scenario.txt":       savedScenario,
	"typo.yaml":          "name: a\nduration: 1s\nsytsems: {kafka: {}}\n",
}

func TestEachCommandSaysWhatToDoWithAFile(t *testing.T) {
	t.Chdir(t.TempDir())
	ownFiles.Write(t, ".")
	refusals := map[string]string{
		"compare a.yaml a.yaml":             "a.yaml is a scenario, not a result; .* 'mqsim compare --against HEAD a.yaml'",
		"report a.yaml":                     "a.yaml is a scenario, not a result; .* 'mqsim run a.yaml -o result.json'",
		"compare kafka RabbitMQ":            "mqsim run comparison",
		"run typo.yaml":                     "typo.yaml:3:1: sytsems",
		"capacity typo.yaml":                "typo.yaml:3:1: sytsems",
		"capacity a.yaml --nodes 3":         "change a scenario with --set",
		"verify server.properties failover": "failover is a scenario; pass either",
		"capacity failovr":                  "did you mean failover",
	}
	for _, path := range []string{"server.properties", "deploy", "deploy/compose.yml"} {
		for _, command := range []string{"run", "validate", "sweep", "show", "trace --message p0-1", "play --no-open", "serve --port 0"} {
			refusals[command+" "+path] = "is not a scenario; .* 'mqsim audit " + path + "'.* 'mqsim import " + path
		}
		refusals["report "+path] = "is not a result; .* 'mqsim audit " + path
		refusals["compare "+path+" "+path] = "is not a result; .* 'mqsim compare --against HEAD " + path
	}

	for line, want := range refusals {
		code, printed := runInProcess(line)
		assert.Equal(t, codeUsage, code, line)
		assert.Regexp(t, want, printed, line)
	}
	code, printed := runInProcess("validate scenario.txt")
	assert.Equal(t, codeOK, code, printed)
}

// The commands give what they give for the scenario that import writes.
func TestCommandsTakeAClustersOwnFiles(t *testing.T) {
	testflag.Long(t)
	for command, cluster := range map[string]string{"capacity": "deploy", "verify --dry-run": "server.properties --nodes 3 --version 4.4"} {
		t.Chdir(t.TempDir())
		ownFiles.Write(t, ".")
		code, printed := runInProcess("import -o my.yaml " + cluster)
		require.Equal(t, codeOK, code, printed)

		_, want := runInProcess(command + " -q my.yaml")
		code, printed = runInProcess(command + " -q " + cluster)
		require.Equal(t, codeOK, code, printed)
		require.Equal(t, want, printed)
	}
}
