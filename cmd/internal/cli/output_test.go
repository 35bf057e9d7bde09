package cli

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

const short = `name: %s
duration: 8s
warmup: 0s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 100B, producersPerTopic: 1, producerRate: 10, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: zookeeper}
expect:
  kafka: [p50 < %s]
faults:
  - {name: cut, at: %s, duration: 1s, action: kill, selector: broker-1}
  - {name: too, at: 3s, duration: 3s, action: kill, selector: broker-1}
allowProblems: {kafka: [exited]}
`

// Whatever a command writes it replaces without a question the next time.
func TestReportsReplaceThemselves(t *testing.T) {
	testflag.Campaign(t)
	t.Chdir(t.TempDir())
	var names []string
	for _, s := range [][3]string{{"good", "1h", "1s"}, {"bad", "1us", "1s"}, {"void", "1h", "4s"}, {"fine", "1h", "1s"}} {
		names = append(names, s[0]+".yaml")
		require.NoError(t, os.WriteFile(s[0]+".yaml", fmt.Appendf(nil, short, s[0], s[1], s[2]), 0o600))
	}
	command := func(line string, most int) {
		t.Helper()
		var out, problems strings.Builder
		code := run(realEngine{}, strings.Fields(line), streams{out: &out, err: &problems, env: func(string) string { return "" }})
		require.LessOrEqual(t, code, most, "%s\n%s", line, problems.String())
		require.NotEqual(t, codeUsage, code, "%s\n%s", line, problems.String())
	}
	command("run "+strings.Join(names, " ")+" -q --other-seeds 1 -f json -o all.json", codeInvalid)
	command("run good.yaml -q -f json -o good.json --seeds 1..2", codeOK)
	all, err := os.ReadFile("all.json")
	require.NoError(t, err)
	part := strings.Replace(string(all), `"scenarios"`, `"incomplete": {"runs": 3, "of": 9}, "scenarios"`, 1)
	require.NoError(t, os.WriteFile("part.json", []byte(part), 0o600))
	command("run good.yaml -q --other-seeds 1 -f json -o other.json --seed 2 --set workload.producerRate=9", codeOK)
	command("sweep good.yaml void.yaml -q --seeds 1..2 --results lines", codeInvalid)
	command("sweep good.yaml -q --seeds 1..2 --results good-lines", codeInvalid)
	for _, lang := range []string{"en", "zh"} {
		lines := []string{
			"run good.yaml -q --what-if kafka.producer.acks=1 -o FILE", "run good.yaml -q --what-if kafka.producer.acks=1 -v -f json -o FILE",
			"bench crc -q --time 1ms -o FILE", "bench crc -q --time 1ms -f bench -o FILE", "bench crc -q --time 1ms -f json -o FILE",
			"run good.yaml -q --advice=off -o x --trace FILE", "run good.yaml -q --advice=off -o x --history FILE", "schema -o FILE",
		}
		for _, f := range report.Formats() {
			for _, of := range []string{"all.json", "good.json", "part.json"} {
				lines = append(lines, "report "+of+" -f "+f.Name+" -o FILE", "report "+of+" -v -f "+f.Name+" -o FILE")
			}
		}
		for _, f := range []string{"table", "markdown", "json", "html"} {
			lines = append(lines, "merge lines -o FILE -f "+f, "merge good-lines -o FILE -f "+f)
			if f != "html" {
				lines = append(lines, "compare good.json good.json -o FILE -f "+f, "compare good.json other.json --changed -v -o FILE -f "+f)
			}
		}
		for i, line := range lines {
			line = strings.Replace(line, "FILE", fmt.Sprintf("%s%d", lang, i), 1) + " --lang " + lang
			command(line, codeInvalid)
			command(line, codeInvalid)
		}
	}
}

// A new format without a schema needs its checksum in internal/base/outfile. Otherwise the second command that writes it is refused.
func TestEveryFormatHasAMark(t *testing.T) {
	t.Chdir(t.TempDir())
	const schema = "mqsim.test/v1"
	checked := 0
	for _, c := range newRoot(&app{engine: realEngine{}, streams: streams{env: func(string) string { return "" }}}).Commands() {
		flag := c.Flags().Lookup("format")
		if flag == nil || c.Flags().Lookup("output") == nil {
			continue
		}
		for _, format := range flag.Value.(*choice).words {
			kind, content := kindOf(format, schema), "{a}\n"
			if strings.HasPrefix(string(kind), "mqsim.") {
				content = fmt.Sprintf(`{"schema": %q}`, kind)
			}
			if kind == outfile.Baseline { // its checksums are in its runs
				content = fmt.Sprintf(`{"schema": %q, "results": [{"seed": 1}]}`, result.Schema)
			}
			for range 2 {
				f, err := (&outfile.Plan{}).File("-o", c.Name()+"."+format, kind)
				require.NoError(t, err)
				require.NoError(t, f.Put([]byte(content)))
			}
			checked++
		}
	}
	require.Greater(t, checked, 50)
}

// broken is a standard output that takes nothing: a full disk, a reader that has gone.
type broken struct{ err error }

func (b broken) Write([]byte) (int, error) {
	return 0, &fs.PathError{Op: "write", Path: "/dev/stdout", Err: b.err}
}

// No command ends as if all were well when nobody got what it printed. A reader that has seen enough changes no exit code.
func TestExitCodesHoldWithoutStandardOutput(t *testing.T) {
	testflag.Long(t)
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("good.yaml", fmt.Appendf(nil, short, "good", "1h", "1s"), 0o600))
	require.NoError(t, os.WriteFile("bad.yaml", fmt.Appendf(nil, short, "bad", "1us", "1s"), 0o600))
	commands := map[string]string{
		"run": "run good.yaml -q --advice=off", "sweep": "sweep good.yaml -q --seeds 1..2 --results lines", "merge": "merge lines", "report": "report r.json",
		"compare": "compare r.json r.json", "trace": "trace good.yaml --message p0-1", "list": "list", "show": "show good.yaml", "new": "new",
		"validate": "validate good.yaml", "schema": "schema", "explain": "explain lost", "inspect": "inspect disks",
		"bench": "bench crc -q --time 1ms", "version": "version", "learn": "learn K05", "completion": "completion bash", "help": "help run",
		"import": "import server.properties", "audit": "audit server.properties", "play": "play --no-open",
		"capacity": "capacity good.yaml --set disk.bandwidth=100kB",
		"serve":    "serve --help", "fault": "fault --help", "replay": "replay --help", // what they do takes a session
		"verify": "verify failover --dry-run -q",
	}
	const sound = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\n" + // no fix has to be sought
		"default.replication.factor=3\nmin.insync.replicas=2\noffsets.topic.num.partitions=1\n"
	require.NoError(t, os.WriteFile("server.properties", []byte(sound), 0o600))
	end := func(line string, out io.Writer) (int, string) {
		var problems strings.Builder
		code := run(realEngine{}, strings.Fields(line), streams{out: out, err: &problems, env: func(string) string { return "" }})
		return code, problems.String()
	}
	for _, line := range []string{"run good.yaml -q --advice=off -f json -o r.json --data-dir disks", "sweep good.yaml -q --seeds 1..2 --results lines"} {
		code, problems := end(line, io.Discard)
		require.Equal(t, codeOK, code, problems)
	}
	root := newRoot(&app{engine: realEngine{}, streams: streams{out: io.Discard, err: io.Discard}})
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	lines := []string{"", "--help", "--version", "run --help", "run good.yaml -q --what-if kafka.producer.acks=1", "list --claims", "list --claims --markdown", "explain --markdown"}
	for _, c := range root.Commands() {
		require.Contains(t, commands, c.Name())
		lines = append(lines, commands[c.Name()])
	}
	for _, line := range lines {
		code, problems := end(line, broken{syscall.ENOSPC})
		require.Equal(t, codeInvalid, code, line)
		require.Equal(t, "mqsim: writing standard output: no space left on device\n", problems, line)
		code, problems = end(line, broken{syscall.EPIPE})
		require.Equal(t, codeOK, code, "%s\n%s", line, problems)
	}
	for line, want := range map[string]int{"run bad.yaml -q --advice=off": codeFail, "validate nowhere.yaml": codeUsage, "run good.yaml -k x": codeNothing} {
		code, problems := end(line, broken{syscall.EPIPE})
		require.Equal(t, want, code, "%s\n%s", line, problems)
	}
}

// Every flag that names a file either reads it, or refuses to replace one of the user's.
func TestNoFlagReplacesAUsersFile(t *testing.T) {
	t.Chdir(t.TempDir())
	const precious = "broker.id=1\nzookeeper.connect=zk:2181\n"
	require.NoError(t, os.WriteFile("good.yaml", fmt.Appendf(nil, short, "good", "1h", "1s"), 0o600))
	require.NoError(t, os.WriteFile("server.properties", []byte(precious), 0o600))
	require.NoError(t, os.WriteFile("mine", []byte(precious), 0o600))
	command := func(line string) (int, string) {
		var problems strings.Builder
		code := run(realEngine{}, strings.Fields(line), streams{out: io.Discard, err: &problems, env: func(string) string { return "" }})
		return code, problems.String()
	}
	for _, line := range []string{"run good.yaml -q --advice=off -f json -o r.json", "sweep good.yaml -q --seeds 1..1 --results lines"} {
		code, problems := command(line)
		require.NotEqual(t, codeUsage, code, problems)
	}
	inputs := []string{"audit --anchor", "fault --ready-file", "serve --definitions"}
	arguments := map[string]string{"run": "good.yaml", "sweep": "good.yaml", "merge": "lines", "report": "r.json", "compare": "r.json r.json",
		"trace": "good.yaml --message p0-1", "bench": "crc", "import": "server.properties", "audit": "server.properties",
		"replay": "session.mqsim", "serve": "--port 0", "inspect": "disks", "capacity": "good.yaml", "verify": "good.yaml"}
	checked := 0
	for _, c := range newRoot(&app{engine: realEngine{}, streams: streams{env: func(string) string { return "" }}}).Commands() {
		c.LocalFlags().VisitAll(func(f *pflag.Flag) {
			placeholder, _ := pflag.UnquoteUsage(f)
			if !strings.Contains(placeholder, "FILE") || slices.Contains(inputs, c.Name()+" --"+f.Name) {
				return
			}
			value := strings.NewReplacer("FORMAT", "json", "FILE", "mine").Replace(placeholder)
			line := fmt.Sprintf("%s %s --%s %s", c.Name(), arguments[c.Name()], f.Name, value)
			code, problems := command(line)
			require.Equal(t, codeUsage, code, line)
			require.Contains(t, problems, "mine", line)
			require.Equal(t, precious, read("mine"), line)
			checked++
		})
	}
	require.Greater(t, checked, 20)
}
