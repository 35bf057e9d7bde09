package cli

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/cmd/internal/compare"
	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/session"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file holds that a command which prints a problem fails, also in JUnit, unless the user has allowed that very problem.

// problemSources has, for each kind of problem, a built-in scenario and one of its systems that has it.
var problemSources = map[result.ObjectionKind][2]string{
	"lost":                 {"bindings-and-dead-letters", "rabbitmq"},
	"expired":              {"sparse-index", "kafka-late-consumer"},
	"skipped":              {"three-losses", "commit-first"},
	"discarded":            {"two-masters-after-promotion", "rocketmq-old-one-stays-away"},
	"waiting":              {"poison-message", "rocketmq"},
	"writes-unrecovered":   {"idle-connection", "rabbitmq-no-heartbeat"},
	"reads-unrecovered":    {"blocking-consumer", "rabbitmq-blocking"},
	"failed-without-fault": {"queue-full", "rabbitmq-reject"},
	"stuck":                {"khepri-partition", "rabbitmq-mnesia-pause-minority"},
	"exited":               {"disk-full", "kafka"},
	"unflushed":            {"fsync-fails", "rocketmq"},
}

// withoutSource are the kinds that no scenario has: the first two take a bug in an engine, and the others real clients.
var withoutSource = []result.ObjectionKind{"corrupted", "phantom", "never-returned", "missed"}

// commandsWithoutVerdict judge no cluster, so they have no problem to fail on.
var commandsWithoutVerdict = []string{
	"bench", "completion", "explain", "fault", "help", "import", "learn", "list", "new", "play", "schema", "show", "validate", "version",
	"report", "trace", // they show a run whose verdict run has given
}

// commandsWithOwnTests have one kind of problem each: a prediction that differs, and a damaged file.
var commandsWithOwnTests = []string{"verify", "inspect"}

func TestEveryCommandFailsOnEveryProblem(t *testing.T) {
	crossings := map[string]func(*testing.T){
		"run sweep merge": crossScenarios, "compare": crossComparisons, "audit": crossAudits, "capacity": crossCapacity, "serve replay": crossSessions,
	}

	listed := slices.Concat(commandsWithoutVerdict, commandsWithOwnTests, strings.Fields(strings.Join(slices.Collect(maps.Keys(crossings)), " ")))
	for _, c := range newRoot(&app{streams: streams{env: func(string) string { return "" }}}).Commands() {
		assert.True(t, c.Hidden || slices.Contains(listed, c.Name()), "say whether %s can print a problem", c.Name())
	}
	for _, g := range impact.Grounds {
		_, hasSource := problemSources[g.Kind]
		require.NotEqual(t, hasSource, slices.Contains(withoutSource, g.Kind), "%s needs a row in problemSources", g.Kind)
	}

	for commands, cross := range crossings {
		t.Run(commands, cross)
	}
}

// requireExit runs a command, and returns its output in one line.
func requireExit(t *testing.T, want int, line string) string {
	t.Helper()
	code, out := runInProcess(line)
	require.Equal(t, want, code, "mqsim %s\n%s", line, out)
	return strings.Join(strings.Fields(out), " ")
}

var failedCase = regexp.MustCompile(`<(failure|error) `)

// requireVerdict runs a command that can write JUnit, and checks that the file agrees with the exit code.
func requireVerdict(t *testing.T, want int, line string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "junit.xml")
	out := requireExit(t, want, line+" --out junit="+file)
	require.Contains(t, read(file), "<testcase ")
	require.Equal(t, want != codeOK, failedCase.MatchString(read(file)), "mqsim %s\n%s", line, read(file))
	return out
}

// findOptOut returns the part of an output that a pattern captures.
func findOptOut(t *testing.T, out, pattern string) string {
	t.Helper()
	found := regexp.MustCompile(pattern).FindStringSubmatch(out)
	require.NotNil(t, found, "the failure does not say how to expect it: %s", out)
	return found[1]
}

// withoutExpectations returns a built-in scenario that runs one system, and neither expects nor allows anything.
func withoutExpectations(t *testing.T, name, system string) string {
	entry, _, found := scenarios.Find(name)
	require.True(t, found, name)
	var file yaml.Node
	require.NoError(t, yaml.Unmarshal(entry.Data, &file))

	root := file.Content[0]
	for _, key := range []string{"expect", impact.AllowKey} {
		if i := slices.IndexFunc(root.Content, func(n *yaml.Node) bool { return n.Value == key }); i >= 0 {
			root.Content = slices.Delete(root.Content, i, i+2)
		}
	}
	text, err := yaml.Marshal(root)
	require.NoError(t, err)
	return string(text) + "only: [" + system + "]\n"
}

// unrelatedChecks are met by every source of problems, and count the messages of none.
const unrelatedChecks = "expect: {all: [attempted > 0, corrupted == 0, problems > 0, lost.taken-for-repeated == 0]}\n"

// allowOthers returns the line that allows every kind of problem but one.
func allowOthers(kind result.ObjectionKind) string {
	return impact.AllowKey + ": {all: [" + strings.Join(sliceutil.Without(impact.KindNames(), []string{string(kind)}), ", ") + "]}\n"
}

const printedAllowance = `case: (allowProblems: \{.*?\]\})`

func sampleKinds() []result.ObjectionKind {
	return testflag.Sample(slices.Sorted(maps.Keys(problemSources)), 8)
}

const calmScenario = `name: calm
duration: 6s
maxOtherSeeds: 2
workload: {producerRate: 10}
systems:
  kafka: {version: "3.6", coordination: kraft, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
faults:
  - {at: 2s, duration: 2s, action: kill, selector: replica}
`

// A message is lost if the leader is killed just after it has acknowledged one, as with half of the seeds, but not with the first.
const raceScenario = `name: race
seed: 7
duration: 20s
workload: {producerRate: 200}
systems:
  kafka: {version: "4.4", topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: 1, linger.ms: 0}}
network: {latency: 5ms}
faults:
  - {at: 5s..7s, duration: 10s, action: kill, selector: primary}
expect:
  all: [problems == 0]
`

const sparedScenario = `name: spared
duration: 4s
workload: {producerRate: 5}
systems:
  old: {model: rabbitmq, version: "3.13", queue: {x-queue-type: quorum}}
  new: {like: old, version: "4.2"}
faults:
  - {at: 1s, duration: 1s, action: kill, selector: replica, systems: [old]}
expect: {all: [problems == 0]}
`

func crossScenarios(t *testing.T) {
	const run = "run s.yaml -q --advice off"
	for _, kind := range sampleKinds() {
		t.Run(string(kind), func(t *testing.T) {
			t.Chdir(t.TempDir())
			text := withoutExpectations(t, problemSources[kind][0], problemSources[kind][1])
			files{"s.yaml": text}.Write(t, ".")

			out := requireVerdict(t, codeFail, run+" --out json=result.json")
			require.Regexp(t, `"kind": ?"`+string(kind)+`"`, read("result.json"))
			allowance := findOptOut(t, out, printedAllowance)

			files{"s.yaml": text + unrelatedChecks + allowOthers(kind)}.Write(t, ".")
			require.Contains(t, requireVerdict(t, codeFail, run), "4 met, 1 FAILED")
			require.Contains(t, requireExit(t, codeFail, "sweep s.yaml -q --seeds 1 --check-every 0 --results s.jsonl"), allowance)
			require.Contains(t, requireExit(t, codeFail, "merge s.jsonl"), "problems == 0, was")

			files{"s.yaml": text + unrelatedChecks + allowance}.Write(t, ".")
			requireVerdict(t, codeOK, run)
		})
	}

	t.Run("none", func(t *testing.T) {
		t.Chdir(t.TempDir())
		files{"s.yaml": calmScenario}.Write(t, ".")
		require.NotContains(t, requireVerdict(t, codeOK, run), "EXPECTATIONS")
		requireExit(t, codeOK, "sweep s.yaml -q --seeds 1..2")
		requireExit(t, codeOK, "run s.yaml -q --what-if kafka.producer.linger.ms=9")
	})

	t.Run("other seed", func(t *testing.T) {
		testflag.Long(t)
		t.Chdir(t.TempDir())
		files{"s.yaml": raceScenario}.Write(t, ".")
		requireVerdict(t, codeOK, run)

		out := requireVerdict(t, codeFail, run+" --other-seeds 9 --out csv=r.csv --out ndjson=r.ndjson --out json=r.json --out markdown=r.md")
		assert.Contains(t, out, "0 met, 1 FAILED")
		assert.Contains(t, read("r.csv"), ",7,fail,1,")
		assert.Contains(t, read("r.ndjson"), `"action":"fail"`)
		assert.Regexp(t, `(?s)"verdict": ?"fail".*"results"`, read("r.json"))
		assert.Contains(t, read("r.md"), "❌")
		requireVerdict(t, codeFail, run+" "+findOptOut(t, out, `Reproduce: mqsim run s.yaml (--seed \d+)`))

		assert.NotContains(t, out, "seed: ")

		files{"s.yaml": strings.Replace(raceScenario, "problems == 0", "{check: lost == 0, seed: 7}", 1)}.Write(t, ".")
		requireVerdict(t, codeFail, run+" --other-seeds 9")
		files{"s.yaml": strings.Replace(raceScenario, "expect:\n  all: [problems == 0]", findOptOut(t, out, printedAllowance), 1)}.Write(t, ".")
		requireVerdict(t, codeOK, run+" --other-seeds 9")
	})

	t.Run("no advice for a written check", func(t *testing.T) {
		t.Chdir(t.TempDir())
		files{"s.yaml": "{name: s, duration: 1s, workload: {producerRate: 5}, systems: {rabbitmq: {}}, expect: {all: [acked > 99]}}"}.Write(t, ".")
		for lang, want := range map[string]string{"en": "seed 1: acked > 99", "zh": "种子 1：acked > 99"} {
			out := requireExit(t, codeFail, "sweep s.yaml -q --seeds 1 --lang "+lang)
			assert.Contains(t, out, want)
			assert.NotContains(t, out, impact.AllowKey, "the advice is for a run with a problem")
		}
	})

	t.Run("checks of other systems, seeds and variants", func(t *testing.T) {
		t.Chdir(t.TempDir())
		const lossy = "name: lossy\nduration: 30s\nworkload: {producerRate: 5}\nsystems: {a: {model: kafka, version: '4.4', producer: {acks: 1}}, b: {like: a}}\n"
		const fault = "faults: [{at: 3s, duration: 15s, action: partition, selector: primary}]"
		for _, checks := range []string{"{a: [lost > 0]}", "{all: [{check: lost > 0, seed: 99}]}"} {
			files{"s.yaml": lossy + fault + "\nexpect: " + checks}.Write(t, ".")
			require.Contains(t, requireVerdict(t, codeFail, run), "b: problems == 0")
		}

		files{"s.yaml": lossy + fault + "\nexpect: {all: [{check: lost > 0, seed: 1}]}"}.Write(t, ".")
		requireVerdict(t, codeOK, run+" --systems a --seed 2")

		const vary = run + " --systems a --vary a.producer.acks=1,all"
		files{"s.yaml": lossy + fault}.Write(t, ".")
		files{"s.yaml": lossy + fault + "\n" + findOptOut(t, requireVerdict(t, codeFail, vary), printedAllowance)}.Write(t, ".")
		requireVerdict(t, codeOK, vary)

		files{"s.yaml": lossy + "cases: {calm: {}, cut: {" + fault + "}}"}.Write(t, ".")
		require.Contains(t, requireVerdict(t, codeFail, run), "allowProblems: {a: [lost], b: [lost]}")
	})

	t.Run("invalid other seed", func(t *testing.T) {
		testflag.Long(t)
		t.Chdir(t.TempDir())
		// The loss truncates the former leader's log, so the second fault happens only with the seeds that lose.
		const second = "  - {when: {event: truncated}, duration: 1s, action: pause, selector: replica}\n"
		files{"s.yaml": strings.NewReplacer("20s", "40s", "expect:", second+"allowProblems:", "problems == 0", "lost, discarded").Replace(raceScenario)}.Write(t, ".")
		requireVerdict(t, codeOK, run+" --seed 10")
		require.Contains(t, requireVerdict(t, codeInvalid, run+" --seed 10 --other-seeds 9"), "INVALID with")
	})

	t.Run("what-if", func(t *testing.T) {
		t.Chdir(t.TempDir())
		files{"s.yaml": strings.NewReplacer("acks: 1", "acks: all", "kill", "partition").Replace(raceScenario)}.Write(t, ".")
		requireExit(t, codeFail, "run s.yaml -q --what-if kafka.producer.acks=1")
		requireExit(t, codeOK, "run s.yaml -q --set kafka.producer.acks=1 --what-if kafka.producer.acks=all")
	})

	t.Run("no fault", func(t *testing.T) {
		t.Chdir(t.TempDir())
		files{"s.yaml": sparedScenario}.Write(t, ".")
		requireVerdict(t, codeOK, run+" --systems old")
		requireVerdict(t, codeInvalid, run)
		requireExit(t, codeInvalid, "sweep s.yaml -q --seeds 1 --systems new")
		out := requireVerdict(t, codeInvalid, run+" --systems new")

		files{"s.yaml": sparedScenario + findOptOut(t, out, `add (withoutFaults: \[.*?\])`)}.Write(t, ".")
		requireVerdict(t, codeOK, run)
	})
}

func crossComparisons(t *testing.T) {
	const against = "compare -q --rate 1 --against HEAD ."
	requireAcceptable := func(t *testing.T, line, heading string) {
		require.Contains(t, requireVerdict(t, codeFail, line), heading)
		_, out := runInProcess(line)
		require.NotEmpty(t, acceptPrinted(t, out))
		requireVerdict(t, codeOK, line+" --accept "+compare.DefaultAcceptFile)
	}

	for _, kind := range sampleKinds() {
		t.Run(string(kind), func(t *testing.T) {
			text := withoutExpectations(t, problemSources[kind][0], problemSources[kind][1])
			t.Chdir(t.TempDir())
			files{"s.yaml": text + unrelatedChecks}.Write(t, ".")
			requireExit(t, codeFail, "run s.yaml -q --advice off -f baseline -o new.json")

			// A baseline of an earlier release passed beside the problem. Only a new problem fails a comparison.
			earlier := readResults(t, "new.json")
			earlier.Results[0].Verdict, earlier.Results[0].Expectations = result.Pass, nil
			storeResults(t, "same.json", earlier)
			requireVerdict(t, codeOK, "compare same.json new.json")
			requireVerdict(t, codeOK, "compare --exact same.json new.json")

			earlier.Results[0].Objections = slices.DeleteFunc(earlier.Results[0].Objections, func(o result.Objection) bool { return o.Kind == kind })
			earlier.Results[0].TraceHash = "other"
			storeResults(t, "better.json", earlier)
			requireVerdict(t, codeFail, "compare better.json new.json")
		})
	}

	t.Run("new scenario", func(t *testing.T) {
		text := withoutExpectations(t, "three-losses", "commit-first") + unrelatedChecks
		t.Chdir(filetree.NewRepository(t, files{"calm.yaml": calmScenario}))
		files{"s.yaml": text}.Write(t, ".")
		require.Contains(t, requireVerdict(t, codeFail, against), "skipped")

		files{"s.yaml": text + "allowProblems: {all: [skipped]}"}.Write(t, ".")
		requireVerdict(t, codeOK, against)
	})
	t.Run("unchanged", func(t *testing.T) {
		t.Chdir(filetree.NewRepository(t, files{"s.yaml": withoutExpectations(t, "three-losses", "commit-first")}))
		requireVerdict(t, codeOK, against)
	})
	t.Run("other seed", func(t *testing.T) {
		testflag.Long(t)
		t.Chdir(filetree.NewRepository(t, files{"s.yaml": raceScenario}))
		require.Contains(t, requireExit(t, codeFail, against), "problems == 0 was 1")
	})
	t.Run("no fault", func(t *testing.T) {
		t.Chdir(filetree.NewRepository(t, files{"s.yaml": sparedScenario}))
		require.Contains(t, requireVerdict(t, codeFail, against), "withoutFaults: [new]")
	})
	t.Run("allowed loss", func(t *testing.T) {
		t.Chdir(t.TempDir())
		files{"s.yaml": calmScenario}.Write(t, ".")
		requireExit(t, codeOK, "run s.yaml -q -f baseline -o base.json")
		requireExit(t, codeOK, "run s.yaml -q -f baseline -o new.json --set kafka.topic.unclean.leader.election.enable=true")
		requireAcceptable(t, "compare --changed base.json new.json", "newly allows a loss")
	})
	t.Run("incomplete", func(t *testing.T) {
		compose := "services:\n  kafka:\n    image: apache/kafka:3.9.0\n    environment: {KAFKA_LOG_RETENTION_MS: '${RETENTION:-604800000}'}\n"
		t.Chdir(filetree.NewRepository(t, files{"compose.yml": compose, ".env.production": "RETENTION=604800000\n"}))
		files{".env.production": "RETENTION=1000\n"}.Write(t, ".")
		requireAcceptable(t, against, "INCOMPLETE")
	})
}

func readResults(t *testing.T, path string) *result.File {
	f, err := result.Read(path, []byte(read(path)))
	require.NoError(t, err)
	return f
}

func storeResults(t *testing.T, path string, f *result.File) {
	data, err := f.Bytes()
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, data, 0o600))
}

// crossAudits has real files. TestEveryOutputTellsEveryObjection plants each kind of problem in an audit, and requires a failure in JUnit.
func crossAudits(t *testing.T) {
	for name, c := range map[string]struct{ file, text, flags, finding string }{
		"broken": {"server.properties", "process.roles=broker,controller\nmin.insync.replicas=4\n", "--nodes 1 --version 3.6", "does not work"},
		"loss":   {"compose.yml", withoutVolume, "", "no volume"},
	} {
		t.Run(name, func(t *testing.T) {
			testflag.Long(t)
			t.Chdir(t.TempDir())
			files{c.file: c.text}.Write(t, ".")
			line := "audit -q --rate 1 " + c.file + " " + c.flags
			out := requireVerdict(t, codeFail, line)
			require.Contains(t, out, c.finding)
			requireExit(t, codeOK, line+" "+findOptOut(t, out, `(--fail-on none)`))
		})
	}
}

func crossCapacity(t *testing.T) {
	t.Chdir(t.TempDir())
	files{"s.yaml": "name: c\nduration: 10s\nnetwork: {bandwidth: 1Mbit}\nworkload: {producerRate: 500}\nsystems: {rabbitmq: {nodes: 1}}\n"}.Write(t, ".")
	const line = "capacity s.yaml -q"

	out := requireVerdict(t, codeFail, line)
	require.Contains(t, out, "NOT sustained")
	requireVerdict(t, codeOK, line+" "+findOptOut(t, out, `pass (--\S+)`))
	require.NotContains(t, requireVerdict(t, codeOK, line+" --set workload.producerRate=10"), "NOT sustained")
	requireVerdict(t, codeFail, line+" --allow-overload --target 500")
}

// crossSessions plants each kind in a session's result, since most need a real client. The script serveproblems runs the commands.
func crossSessions(t *testing.T) {
	o := prepareOutputs(t)
	judge := func(kind result.ObjectionKind, allowed allowedProblems) (code int, junit string) {
		f := o.makeFile(t, 0, plantedHarms[kind].plant)
		session.Enforce(f.Results[0], o.server.Problems(f.Results[0]), allowed)

		format, err := report.Lookup("junit")
		require.NoError(t, err)
		var out bytes.Buffer
		require.NoError(t, format.Render(&out, f, report.Options{}))
		return exit.Code(exit.ForResults(f)), out.String()
	}

	for _, g := range impact.Grounds {
		if g.Kind == impact.FailedWithoutFault { // the servers of a session see only attempts
			continue
		}
		code, junit := judge(g.Kind, nil)
		assert.Equal(t, codeFail, code, g.Kind)
		assert.Regexp(t, failedCase, junit, g.Kind)

		flag := findOptOut(t, junit, `pass --allow-(loss|problem \w[\w-]*)`)
		var allowed allowedProblems
		if err := allowed.Set(strings.TrimPrefix(flag, "problem ")); err != nil {
			assert.Equal(t, "loss", flag, g.Kind)
			continue
		}
		code, junit = judge(g.Kind, allowed)
		assert.Equal(t, codeOK, code, g.Kind)
		assert.NotRegexp(t, failedCase, junit, g.Kind)
	}
}
