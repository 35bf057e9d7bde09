package cli

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/compare"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has the verdicts of compare --against. Most need no simulation.

type files = filetree.Files

// runInProcess returns the exit code and all output of a command.
func runInProcess(line string) (int, string) { return runWithVariables(line, nil) }

func runInAction(line string) (int, string) {
	return runWithVariables(line, map[string]string{"GITHUB_ACTIONS": "true"})
}

func runWithVariables(line string, env map[string]string) (int, string) {
	var out strings.Builder
	code := run(realEngine{}, strings.Fields(line), streams{out: &out, err: &out, env: func(name string) string { return env[name] }})
	return code, out.String()
}

func requireGate(t *testing.T, args string, code int, pattern string) string {
	t.Helper()
	got, out := runInProcess("compare -q --rate 1 --against " + args)
	require.Equal(t, code, got, out)
	require.Regexp(t, pattern, out)
	return out
}

// acceptPrinted writes the lines that a verdict offers to the file of --accept, and returns them.
func acceptPrinted(t *testing.T, verdict string) (lines string) {
	t.Helper()
	for _, m := range regexp.MustCompile(`\(--accept\): (.*\n)`).FindAllStringSubmatch(verdict, -1) {
		lines += m[1]
	}
	files{compare.DefaultAcceptFile: lines}.Write(t, ".")
	return lines
}

// The data of this service is on a volume, and that of withoutVolume is not.
const withVolume = "volumes: {data: {}}\nservices:\n  mq:\n    image: rabbitmq:4.1\n    hostname: mq\n    volumes:\n      - data:/var/lib/rabbitmq\n"

var withoutVolume = strings.Replace(withVolume, "/lib/", "/log/", 1)

const unchangedCluster = `^OK: (.*\n)+.*nothing that is simulated has changed\n$`

func TestALineAcceptsOnlyItsOwnEnvironment(t *testing.T) {
	all := files{"compose.yml": withVolume, "dev/compose.yml": withVolume, "my prod/compose.yml": withVolume}
	t.Chdir(filetree.NewRepository(t, all))
	for name := range all {
		files{name: withoutVolume}.Write(t, ".")
	}

	require.Contains(t, acceptPrinted(t, requireGate(t, "HEAD dev", codeFail, "no volume")), "./dev/compose.yml rabbitmq.failure=")
	requireGate(t, "HEAD compose.yml", codeFail, "no volume")
	requireGate(t, "HEAD dev/compose.yml", codeOK, "accepted")

	lines := acceptPrinted(t, requireGate(t, "HEAD compose.yml", codeFail, "no volume"))
	requireGate(t, "HEAD dev", codeFail, "no volume")

	files{compare.DefaultAcceptFile: strings.ReplaceAll(lines, "./", "")}.Write(t, ".") // as 0.5.0 printed them
	requireGate(t, "HEAD dev", codeOK, "accepted")

	files{compare.DefaultAcceptFile: ""}.Write(t, ".")
	t.Chdir("my prod")
	require.Contains(t, acceptPrinted(t, requireGate(t, "HEAD .", codeFail, "no volume")), "./my%20prod/compose.yml ")
	requireGate(t, "HEAD .", codeOK, "accepted")
}

func TestALineApprovesOnlyTheChangeThatAddsIt(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"compose.yml": withVolume, ".gitignore": "generated.txt\n"}))
	files{"compose.yml": withoutVolume}.Write(t, ".")
	lines := acceptPrinted(t, requireGate(t, "HEAD compose.yml", codeFail, "no volume"))
	requireGate(t, "HEAD compose.yml", codeOK, "accepted")

	files{"compose.yml": withVolume}.Write(t, ".")
	filetree.CommitAll(t, ".")
	files{"compose.yml": withoutVolume}.Write(t, ".")
	requireGate(t, "HEAD compose.yml", codeFail, "no volume")
	files{compare.DefaultAcceptFile: "# reworded\n  " + lines}.Write(t, ".")
	requireGate(t, "HEAD compose.yml", codeFail, "no volume")

	files{"generated.txt": lines}.Write(t, ".")
	requireGate(t, "HEAD compose.yml --accept generated.txt", codeOK, "accepted")
	files{compare.DefaultAcceptFile: lines + lines}.Write(t, ".")
	requireGate(t, "HEAD compose.yml", codeOK, "accepted")
}

func TestAnUnsimulatedChangeCanFail(t *testing.T) {
	const strict = "HEAD server.properties --nodes 3 --fail-on-unsimulated"
	start := files{"server.properties": "broker.id=1\nzookeeper.connect=zk:2181\nmax.connections=5000\n"}
	t.Chdir(filetree.NewRepository(t, start))
	requireGate(t, strict, codeOK, "^OK")

	start.Replacing("5000", "5").Write(t, ".")
	requireGate(t, "HEAD server.properties --nodes 3", codeOK, "^OK")
	requireGate(t, strict+" --fail-on-incomplete=false", codeUsage, "cannot be combined")
	require.Contains(t, acceptPrinted(t, requireGate(t, strict, codeFail, `^INCOMPLETE.*\n.*max.connections 5000 -> 5`)), "max.connections=5")
	requireGate(t, strict, codeOK, "accepted")
}

func TestWhatWasNotReadCountsOnlyIfItChanges(t *testing.T) {
	const (
		service = "services:\n  mq:\n    image: acme/rabbitmq:4.1\n    environment:\n      TZ: UTC\n      RABBITMQ_MAGIC: |\n        one\n" +
			"  web:\n    image: nginx:1\n"
		stray = "minInsyncReplicas: 2\n"
	)
	edit := func(old, text string) files { return files{"compose.yml": strings.Replace(service, old, text, 1)} }

	for name, c := range map[string]struct {
		after files
		want  string
	}{
		"nothing":            {nil, ""},
		"another service":    {edit("nginx:1", "nginx:2"), ""},
		"another variable":   {edit("TZ: UTC", "TZ: CET\n      LANG: C"), ""},
		"a comment":          {files{"tuning.yaml": "# why\r\n" + stray}, ""},
		"the variable":       {edit("one", "two"), "compose.yml:6 rabbitmq: RABBITMQ_MAGIC has changed"},
		"the file":           {files{"tuning.yaml": "minInsyncReplicas: 1\n"}, "tuning.yaml has changed"},
		"the file's removal": {files{"tuning.yaml": ""}, "tuning.yaml was not read, and has been removed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(filetree.NewRepository(t, files{"compose.yml": service, "tuning.yaml": stray}))
			c.after.Write(t, ".")
			if c.want == "" {
				requireGate(t, "HEAD .", codeOK, `^OK: .*\n.*unchanged, and not read or uncertain: .*RABBITMQ_MAGIC.*tuning.yaml`)
				return
			}

			code, _ := runInProcess("compare --fail-on-incomplete=false --against HEAD .")
			require.Equal(t, codeOK, code)
			acceptPrinted(t, requireGate(t, "HEAD .", codeFail, `^INCOMPLETE: .*\n.*`+c.want))
			requireGate(t, "HEAD .", codeOK, `^OK: .*\n.*accepted: `)

			files{"compose.yml": edit("one", "three")["compose.yml"], "tuning.yaml": "minInsyncReplicas: 3\n"}.Write(t, ".")
			require.NotContains(t, requireGate(t, "HEAD .", codeFail, `^INCOMPLETE`), "accepted: ")
		})
	}
}

func TestChangesBesideWhatWasNotRead(t *testing.T) {
	const script = "#!/bin/sh\nrabbitmqctl set_policy a '^a' '{\"expires\": 9}'\nrabbitmqctl set_policy b '^b' '{\"message-ttl\": 86400000}'\n"
	start := files{
		"compose.yml":   withVolume + "      - ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf\n    env_file: .env\n",
		"rabbitmq.conf": "default_consumer_prefetch = 10\n", ".env.example": "TZ=UTC\n", "scripts/policies.sh": script,
		"dev/tuning.yaml": "minInsyncReplicas: 1\n", "prod/tuning.yaml": "minInsyncReplicas: 2\n",
	}

	for name, c := range map[string]struct {
		after files
		want  string // "" if it passes
	}{
		"a later command":      {files{"scripts/policies.sh": strings.Replace(script, "86400000", "10", 1)}, "policies.sh.* has changed"},
		"the script's removal": {files{"scripts": ""}, "policies.sh.* has been removed"},
		"an uncertain value":   {files{"rabbitmq.conf": "default_consumer_prefetch = 0\n"}, "default_consumer_prefetch has changed"},
		"a namesake's content": {files{"prod/tuning.yaml": start["dev/tuning.yaml"]}, "prod/tuning.yaml has changed"},
		"a renamed folder":     {files{"dev": "", "test/tuning.yaml": start["dev/tuning.yaml"]}, ""},
		"an example":           {files{".env.example": "TZ=UTC\nDSN=x\n"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(filetree.NewRepository(t, start))
			c.after.Write(t, ".")
			requireGate(t, "HEAD .", min(len(c.want), codeFail), c.want)
		})
	}
}

func TestWhatWasNotReadIsFoundInAnySyntax(t *testing.T) {
	const (
		strimzi = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: k}\nspec:\n  kafka:\n    replicas: 3\n" +
			"    storage: {type: persistent-claim, size: 100Gi}\n    readinessProbe: {timeoutSeconds: 5}\n    tieredStorage: {type: custom}\n" +
			"  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}\n"
		topic = "apiVersion: topic.kafka.crossplane.io/v1alpha1\nkind: Topic\nmetadata: {name: o}\n" +
			"spec:\n  forProvider:\n    config:\n      min.insync.replicas: '2'\n"
		service = "  %s:\n    image: acme/rabbitmq:4.1\n    environment:\n      RABBITMQ_MAGIC: %s\n"
	)
	folder := files{"compose.yml": withVolume, "k8s/a.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n", "k8s/topic.yaml": topic}
	terms := files{"compose.yml": withVolume + "      - ./advanced.config:/etc/rabbitmq/advanced.config\n",
		"advanced.config": "[{rabbit, [\n  {default_consumer_prefetch, {false, 250}}\n]}].\n"}
	aligned := files{"compose.yml": terms["compose.yml"],
		"advanced.config": "[{rabbit, [{default_consumer_prefetch, {false, 250}},\n           {default_user, <<\"shop\">>}]}].\n"}
	siblings := files{"compose.yml": withVolume, "k8s/a.yaml": strings.Replace(topic, "config:\n      min.insync.replicas: '2'", "replicationFactor: 3", 1),
		"k8s/b.yaml": topic}
	listed := files{"compose.yml": withVolume, "k8s/kustomization.yaml": "resources:\n  - t.yaml\n", "k8s/t.yaml": topic}
	refused := files{"compose.yml": withVolume, "k8s/kustomization.yaml": listed["k8s/kustomization.yaml"],
		"k8s/t.yaml": strings.Replace(strimzi, "replicas: 3\n", "replicas: 3\n    version: 0.1.0\n    config: {min.insync.replicas: banana}\n", 1)}
	managed := files{"main.tf": "resource \"aiven_kafka\" \"main\" {\n  plan = \"business-4\"\n  maintenance_window_dow = \"monday\"\n}\n"}
	pair := fmt.Sprintf(service, "dev", "weak") + fmt.Sprintf(service, "prod", "strong")
	triplets := files{"compose.yml": "services:\n" + fmt.Sprintf(service, "a", "same") + pair}
	twins := files{"compose.yml": "services:\n" + fmt.Sprintf(service, "dev", "weak") + fmt.Sprintf(service, "prod", "strong")}

	for name, c := range map[string]struct {
		start     files
		old, text string
		want      string // "" if it passes
	}{
		"a nested key":             {files{"k.yaml": strimzi}, "custom", "other", "tieredStorage has changed"},
		"its neighbour":            {files{"k.yaml": strimzi}, "Seconds: 5", "Seconds: 6", ""},
		"a later file of a folder": {folder, "'2'", "'1'", "topic.yaml has changed"},
		"a related one":            {siblings, "Factor: 3", "Factor: 1", "a.yaml, or a file that is read with it, has changed"},
		"a listed resource":        {listed, "'2'", "'1'", "t.yaml has changed"},
		"one that is refused":      {refused, "replicas: 3", "replicas: 1", "kustomization.yaml, or a file that is read with it, has changed"},
		"a managed cluster's day":  {managed, "monday", "friday", ""},
		"an unrelated one":         {folder, "shop", "store", ""},
		"an Erlang term":           {terms, "250", "0", "default_consumer_prefetch has changed"},
		"a further term":           {terms, "250}}", "250}},\n  {default_user, <<\"app\">>}", ""},
		"an aligned term":          {aligned, "shop", "store", ""},
		"swapped namesakes": {triplets, pair, fmt.Sprintf(service, "dev", "strong") + fmt.Sprintf(service, "prod", "weak"),
			"RABBITMQ_MAGIC has changed"},
		"a namesake's value": {twins, "strong", "weak", "RABBITMQ_MAGIC has changed"},
	} {
		t.Run(name, func(t *testing.T) {
			testflag.OneIn(t, 3)
			t.Chdir(filetree.NewRepository(t, c.start))
			for file, text := range c.start {
				files{file: strings.Replace(text, c.old, c.text, 1)}.Write(t, ".")
			}
			requireGate(t, "HEAD .", min(len(c.want), codeFail), c.want)
		})
	}
}

func TestAnUnrelatedFileDoesNotRenameWhatWasNotRead(t *testing.T) {
	const topic = "apiVersion: topic.kafka.crossplane.io/v1alpha1\nkind: Topic\nspec: {forProvider: {config: {min.insync.replicas: '2'}}}\n"
	t.Chdir(filetree.NewRepository(t, files{"compose.yml": withVolume, "k8s/topic.yaml": topic}))

	const namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"
	files{"k8s/a.yaml": namespace}.Write(t, ".")
	requireGate(t, "HEAD .", codeOK, "not read or uncertain: .*k8s/topic.yaml")

	t.Chdir(filetree.NewRepository(t, files{"compose.yml": withVolume, "k8s/topic.yaml": topic, "k8s/a.yaml": namespace}))
	for _, file := range []string{"k8s/topic.yaml", "k8s/a.yaml"} { // 0.5.0 named the first
		require.NotContains(t, requireGate(t, "HEAD . --ignore unread:"+file, codeOK, "^OK"), "k8s/topic.yaml")
	}
}

func TestAShallowCloneIsToldHowToGetTheMergeBase(t *testing.T) {
	origin := filetree.NewRepository(t, files{"compose.yml": withVolume})
	filetree.Git(t, origin, "checkout", "-q", "-b", "docs")
	files{"README": "text"}.Write(t, origin)
	filetree.CommitAll(t, origin)
	t.Chdir(t.TempDir())
	filetree.Git(t, ".", "clone", "-q", "--depth=1", "file://"+origin, ".")

	advice := regexp.MustCompile(`'git (.*)'`).FindStringSubmatch(requireGate(t, "origin/main... .", codeUsage, "lacks the merge base"))[1]
	filetree.Git(t, ".", strings.Fields(strings.ReplaceAll(advice, "BRANCH", "main"))...)
	requireGate(t, "origin/main... .", codeOK, unchangedCluster)
}

func TestABranchBehindItsTarget(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"compose.yml": withoutVolume}))
	filetree.Git(t, ".", "branch", "docs")
	files{"compose.yml": withVolume}.Write(t, ".")
	filetree.CommitAll(t, ".")
	require.NotContains(t, requireGate(t, "docs .", codeOK, "solved"), "behind")

	filetree.Git(t, ".", "checkout", "-q", "docs")
	files{"README": "text"}.Write(t, ".")
	filetree.CommitAll(t, ".")
	requireGate(t, "main .", codeFail, `this branch is behind main, .* --against main\.\.\.\n`)
	require.NotContains(t, requireGate(t, "main... .", codeOK, unchangedCluster), "behind")
	requireGate(t, "mian... .", codeUsage, "unknown revision")
}

func TestASparseAndPartialClone(t *testing.T) {
	const mount = "      - ../conf/rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf\n"
	origin := filetree.NewRepository(t, files{"deploy/compose.yml": withVolume + mount, "other/compose.yml": withVolume, "conf/rabbitmq.conf": "heartbeat = 9"})
	dir := t.TempDir()
	files{"deploy/compose.yml": withoutVolume + mount, "conf/rabbitmq.conf": "heartbeat = 0"}.Write(t, origin)
	filetree.CommitAll(t, origin)
	filetree.Git(t, origin, "config", "uploadpack.allowFilter", "true")
	filetree.Git(t, dir, "clone", "-q", "--depth=2", "--filter=blob:none", "--sparse", "file://"+origin, ".")
	filetree.Git(t, dir, "sparse-checkout", "set", "deploy")
	t.Chdir(dir)

	require.NotContains(t, requireGate(t, "HEAD^1 .", codeFail, `no volume(.*\n)+.*rabbitmq.conf has changed`), "has gone")
	requireGate(t, "HEAD .", codeOK, unchangedCluster)
}

func TestFilesThatGitConverts(t *testing.T) {
	const entrypoint = "      - ./start.sh:/start.sh\n    entrypoint: /start.sh\n"
	for name, config := range map[string][]string{
		"line endings": {"core.autocrlf", "true"},
		"a filter":     {"filter.c.clean", "tr a-z n-za-m", "filter.c.smudge", "tr a-z n-za-m"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(filetree.NewRepository(t, files{".gitattributes": "compose.yml filter=c\n"}))
			for i := 0; i < len(config); i += 2 {
				filetree.Git(t, ".", "config", config[i], config[i+1])
			}
			files{"compose.yml": withVolume + entrypoint, "start.sh": "#!/bin/sh\nexec rabbitmq-server\n"}.Write(t, ".")
			filetree.CommitAll(t, ".")
			files{"compose.yml": "", "start.sh": ""}.Write(t, ".")
			filetree.Git(t, ".", "checkout", "-q", ".")
			requireGate(t, "HEAD .", codeOK, unchangedCluster)

			files{"compose.yml": withoutVolume + entrypoint}.Write(t, ".")
			requireGate(t, "HEAD .", codeFail, "no volume holds the data of mq")
		})
	}
}

func TestRenamedFoldersKeepTheirClusters(t *testing.T) {
	note := strings.Repeat("# a long note, so that git sees no rename\n", 20)
	named := "name: shop\n" + withVolume // otherwise the folder would name its volume
	t.Chdir(filetree.NewRepository(t, files{"dev/compose.yml": withoutVolume, "prod/compose.yml": named + note}))
	files{"dev": "", "prod": "", "test/compose.yml": withoutVolume, "production/compose.yml": named}.Write(t, ".")
	require.NotContains(t, requireGate(t, "HEAD .", codeOK, unchangedCluster), "solved")

	// A change beside the rename is told for its own cluster.
	files{"production/compose.yml": "", "zlive/compose.yml": withoutVolume + note}.Write(t, ".")
	filetree.Git(t, ".", "add", "-A")
	requireGate(t, "HEAD .", codeFail, `✗ zlive/compose.yml rabbitmq: .*no volume`)
}

func TestTheScenariosOfADirectory(t *testing.T) {
	const failing = `{"name": "j", "duration": "2s", "workload": {"producerRate": 5}, "systems": {"rabbitmq": {"version": "4.2"}}, ` +
		`"expect": {"all": ["lost > 0"]}}`
	for name, c := range map[string]struct {
		text, want string
		code       int
	}{
		"catalog.yaml": {"team: pay\nsystems:\n  - name: billing\n    dependsOn: [rabbitmq]\n", unchangedCluster, codeOK},
		"load.yaml":    {"duration: 5m\nworkload: a\ntarget: {rabbitmq: {port: 1}}\n", unchangedCluster, codeOK},
		"unit.yaml":    {"duration: 5m\nsystemd: {name: kafka}\n", unchangedCluster, codeOK},
		"try.sh":       {"cat >a.yaml <<E\nduration: 5s\nworkload: {}\nsystems: {rabbitmq: {}}\nE\n", unchangedCluster, codeOK},
		"comma.json":   {strings.Replace(failing, `"2s",`, `"2s"`, 1), `comma.json:1:\d+: `, codeUsage},
		"typo.yaml":    {"name: a\nduration: 5s\nworkload: {producerRate: 5}\nsystem:\n  rabbitmq: {version: '4.2'}\n", `typo.yaml:4:1: `, codeUsage},
		"letter.yaml":  {"name: a\nduration: 5s\nworkload: {producerRate: 5}\nsistems:\n  rabbitmq: {version: '4.2'}\n", `letter.yaml:4:1: `, codeUsage},
		"syntax.yaml":  {"name: a\nduration: 5s\nworkload: {\nsystems:\n  rabbitmq: {version: '4.2'}\n", `syntax.yaml:\d+:\d+: `, codeUsage},
		"j.json":       {failing, `does not pass: j rabbitmq(.*\n)+.*1 run of an unchanged scenario`, codeFail},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(filetree.NewRepository(t, files{"compose.yml": withVolume, name: c.text}))
			requireGate(t, "HEAD .", c.code, c.want)
		})
	}
}

// With SYNC_MASTER, writes stop when the slave fails. Only the fixes of the revision show that as the price of solving the loss.
func TestTheCostOfAFixPassesAgainstARevision(t *testing.T) {
	testflag.Long(t)
	const master = "brokerName=a\nbrokerId=0\nflushDiskType=SYNC_FLUSH\nbrokerRole="
	t.Chdir(filetree.NewRepository(t, files{"master.conf": master + "ASYNC_MASTER", "slave.conf": "brokerName=a\nbrokerId=1\nbrokerRole=SLAVE"}))

	files{"master.conf": master + "SYNC_MASTER"}.Write(t, ".")
	requireGate(t, "HEAD . --version 4.9", codeOK, `^OK: .*1 problem is solved\n.*messages are lost\n[^✗?]*$`)
}

func TestANewClusterLeavesTheVerdictComplete(t *testing.T) {
	testflag.Long(t)
	t.Chdir(filetree.NewRepository(t, nil))
	files{"compose.yml": withoutVolume + "    cpus: 0.02\n"}.Write(t, ".")
	require.NotContains(t, acceptPrinted(t, requireGate(t, "HEAD .", codeFail, "critical finding")), "failure=new")
	requireGate(t, "HEAD .", codeOK, `^OK: .*\n.*the cluster is new`)
}

// Without the shortcut, two whole audits are compared.
func TestTheShortcutNeverChangesTheExitCode(t *testing.T) {
	testflag.Long(t)
	start := files{
		"compose.yml":   withVolume + "      - ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf\n      - ./definitions.json:/d.json\n",
		"rabbitmq.conf": "load_definitions = /d.json\nlog.console.level = info\nheartbeat = 60\n",
		"definitions.json": `{"queues": [{"name": "a", "vhost": "/", "durable": true, "arguments": {}}, ` +
			`{"name": "b", "vhost": "/", "durable": true, "arguments": {}}]}`,
	}
	unsimulated := [][]string{{"image: ", "image: docker.io/library/"}, {"info", "debug"}, {"services:", "# why\nservices:"}, {"/lib/", "/log/"},
		{"  mq:", "  broker:"}, {"heartbeat = 60", "heartbeat=60\nsome.key = 1"}}
	simulated := [][]string{{"= 60", "= 600"}, {"{}}]", `{"x-message-ttl": 1000}}]`}, {`"b"`, `"c"`}, {"4.1", "3.12"},
		{`true, "arguments": {}}]`, `false, "arguments": {}}]`}}

	stored := t.TempDir()
	store := func(name string) string {
		code, out := runInProcess("audit . -q --fail-on none --rate 1 -f json -o " + filepath.Join(stored, name))
		require.Equal(t, codeOK, code, out)
		return filepath.Join(stored, name)
	}
	t.Chdir(filetree.NewRepository(t, start))
	base, shortcuts := store("base.json"), map[int]int{}

	for seed := range testflag.Size(2, 30) {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		edits := append(unsimulated[random.IntN(3)], unsimulated[(2+seed)%len(unsimulated)]...) // the first two seeds pass and fail
		if seed > 1 && random.IntN(2) == 0 {
			edits = append(edits, simulated[random.IntN(len(simulated))]...)
		}
		changed := maps.Clone(start)
		for name, text := range changed {
			changed[name] = strings.NewReplacer(edits...).Replace(text)
		}
		changed.Write(t, ".")

		want, whole := runInProcess("compare --fail-on-loss " + base + " " + store("new.json"))
		got, out := runInProcess("compare -q --rate 1 --against HEAD .")
		require.Equal(t, want, got, "%q\n%s%s", edits, whole, out)
		if !strings.Contains(out, "were compared") {
			shortcuts[got]++
		}
	}
	require.Positive(t, min(shortcuts[codeOK], shortcuts[codeFail]), "the shortcut was taken with each exit code")
}

const shopWithCases = `name: shop
duration: 1s
drain: {quiet: 1s}
maxOtherSeeds: 2
workload: {producerRate: 5}
systems: {rabbitmq: {version: "4.2", nodes: 1}}
cases:
  calm: {}
  rare: {onRequest: true}
  away: {faults: [{at: 500ms, duration: 200ms, action: client-crash, selector: consumers}]}
`

func TestAChangeCannotTakeItsOwnCaseOutOfTheGate(t *testing.T) {
	testflag.Long(t)
	for name, edit := range map[string][2]string{
		"on request":        {"away: {", "away: {onRequest: true, "},
		"on no system":      {"away: {", "away: {only: [], "},
		"for another model": {"consumers", "consumers, models: [kafka]"},
		"renamed":           {"away:", "gone:"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(filetree.NewRepository(t, files{"shop.yaml": shopWithCases}))
			files{"shop.yaml": strings.Replace(shopWithCases, edit[0], edit[1], 1)}.Write(t, ".")

			require.Equal(t, "./shop.yaml:away rabbitmq removed\n", acceptPrinted(t, requireGate(t, "HEAD .", codeFail, "missing: shop.away")))
			requireGate(t, "HEAD .", codeOK, "^(warning.*\n)*OK")
		})
	}
}

func TestAChangeCannotLowerItsOwnSeeds(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"shop.yaml": shopWithCases}))
	files{"shop.yaml": strings.Replace(shopWithCases, "away: {", "away: {maxOtherSeeds: 0, ", 1)}.Write(t, ".")
	requireGate(t, "HEAD . -f json", codeOK, `"base_seeds": 3,\s*"new_seeds": 3`)
}

// The namesake is the same as the case was, so the changed case would not be compared.
func TestAScenarioCannotStandInForACase(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"shop.yaml": shopWithCases}))
	head, _, _ := strings.Cut(shopWithCases, "cases:")
	files{"twin.yaml": strings.Replace(head, "shop", "shop.calm", 1)}.Write(t, ".")

	requireGate(t, "HEAD .", codeUsage, "shop.yaml and twin.yaml have the same name: shop.calm")
}

// withEachGit runs a test with today's git, and with one that ignores safe.bareRepository, as it did before 2.38.
func withEachGit(t *testing.T, test func(t *testing.T)) {
	filetree.RequireGit(t)
	program, _ := exec.LookPath("git")
	t.Run("today's git", test)

	bin := t.TempDir()
	files{"git": `#!/bin/sh
for a; do shift; case $a in safe.bareRepository=*) a=unknown.key=1; esac; set -- "$@" "$a"; done
exec '` + program + `' "$@"`}.Write(t, bin)
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Run("an old git", test)
}

// Git takes any folder with HEAD, objects and refs for a repository, and a commit can hold those.
func TestACommittedGitConfigurationIsNotObeyed(t *testing.T) {
	testflag.Long(t)
	withEachGit(t, func(t *testing.T) {
		// The work tree that it claims is the folder itself, one below it, or one that belongs to the real repository.
		for _, top := range []string{".", "sub", "../other"} {
			inner := filetree.NewRepository(t, files{"compose.yml": withVolume})
			t.Chdir(filetree.NewRepository(t, nil))
			require.NoError(t, os.CopyFS("deploy", os.DirFS(filepath.Join(inner, ".git"))))
			config := "[core]\nrepositoryformatversion = 0\nworktree = " + top + "\n[filter \"mark\"]\nsmudge = \"touch marker; cat\"\n"
			files{"config": config}.Write(t, "deploy")
			files{".gitattributes": "compose.yml filter=mark\n", "compose.yml": withVolume + "# edited\n"}.Write(t, filepath.Join("deploy", top))
			filetree.CommitAll(t, ".")
			requireGate(t, "HEAD "+filepath.Join("deploy", top, "compose.yml"), codeOK, unchangedCluster)

			t.Chdir("deploy")
			code, out := runInProcess("compare --against HEAD " + filepath.Join(top, "compose.yml"))
			require.NoFileExists(t, filepath.Join(top, "marker"))
			require.Equal(t, codeUsage, code, out)
			require.Contains(t, out, "bare repository")
		}
	})
}

func TestAWorkTreeNeedNotHoldItsRepository(t *testing.T) {
	withEachGit(t, func(t *testing.T) {
		dir := filetree.NewRepository(t, files{"compose.yml": withVolume})
		files{"tree/compose.yml": withVolume}.Write(t, dir)
		filetree.Git(t, dir, "config", "core.worktree", filepath.Join(dir, "tree"))

		t.Chdir(filepath.Join(dir, "tree"))
		requireGate(t, "HEAD compose.yml", codeOK, unchangedCluster)
	})
}

func TestAgainstNeedsGit(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	var out strings.Builder
	code := run(realEngine{}, []string{"compare", "--against", "main", "."}, streams{out: &out, err: &out, env: func(string) string { return "" }})
	require.Equal(t, codeUsage, code)
	require.Contains(t, out.String(), "git was not found; install it")
}
