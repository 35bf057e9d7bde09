package cli

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has the benchmark table and the history of compare --against.

// twoSystems has a single broker each, which an audit would find critical. Its slow disks make the rates cheap to measure.
const twoSystems = `name: pay
duration: 12s
drain: {quiet: 1s}
maxOtherSeeds: 0
disk: {bandwidth: 500kB}
workload: {producerRate: 5, messageSize: 10kB}
systems:
  kafka: {version: "4.1", brokers: 1, topic: {replication.factor: 1}}
  rabbitmq: {version: "4.1", nodes: 1}
faults: [{at: 2s, duration: 3s, action: pause, selector: primary}]
expect: {all: [write_downtime < 10s]}
`

func TestAScenarioHasOneRowForEachSystem(t *testing.T) {
	const args = "HEAD . -f verdict-markdown"
	const head = `\| system \| lost messages \| write downtime \| read downtime \| sustainable throughput \| with a broker down \|\n.*\n`
	t.Chdir(filetree.NewRepository(t, nil))

	start := files{"pay.yaml": twoSystems}
	start.Write(t, ".")
	requireGate(t, args, codeOK, `\A### ✅ mqsim compare: OK\n\n.*\n\n#### pay\n\n`+head+
		`\| kafka \| 0 \| [23]\S* s \| [23]\S* s \| [1-9]\S*/s \| 0/s.*\n\| rabbitmq \| 0 \| [23]\S* s .*\n\n.*judged by its expectations alone`)

	filetree.CommitAll(t, ".")
	start.Replacing("duration: 3s", "duration: 8s").Write(t, ".") // the rates stay as they are, and are shown all the same
	requireGate(t, args, codeFail, `(?s:\A### ❌ .*\*\*pay: kafka\*\*.*#### What has changed.*pay.yaml.*faults.* 3s \| 8s .*)`+head+
		`\| kafka \| 0 \| ❌ [78]\S* s \(was&nbsp;[23]\S*&nbsp;s\) \| .* \| [1-9]\S*/s \| 0/s.*\n\| rabbitmq `)
}

func readHistory(t *testing.T, flags string) map[string]float64 {
	t.Helper()
	var entries []struct {
		Name  string
		Value float64
	}
	require.NoError(t, json.Unmarshal([]byte(requireGate(t, "HEAD . "+flags, codeOK, "")), &entries))

	values := map[string]float64{}
	for _, e := range entries {
		values[e.Name] = e.Value
	}
	return values
}

func TestTheHistoryIsNeverEmpty(t *testing.T) {
	const readers = "name: readers\nduration: 1s\nmaxOtherSeeds: 0\nstreams: [{name: t, consumers: [{count: 1}]}]\nsystems: {kafka: {version: '4.4'}}\n"
	t.Chdir(filetree.NewRepository(t, files{"readers.yaml": readers}))

	out := requireGate(t, "HEAD . -f capacity-benchmark-action", codeOK, "")
	require.Contains(t, out, `"name": "clusters that could be measured"`)
}

// With min.insync.replicas=1, only a failure that is none of the main ones loses messages.
func TestTheHistoryCountsTheFailuresThatLoseMessages(t *testing.T) {
	testflag.Long(t)
	const scenario = "name: pay\nduration: 1s\nmaxOtherSeeds: 0\nworkload: {producerRate: 5}\n" +
		"systems: {kafka: {version: '4.1', topic: {replication.factor: 3, min.insync.replicas: 2}}}\n"
	const count, crash = "./pay.yaml kafka / all / failures_with_loss", "./pay.yaml kafka / dies / lost"

	t.Chdir(filetree.NewRepository(t, files{"pay.yaml": scenario}))
	require.Subset(t, readHistory(t, "--seeds 2 -f benchmark-action"), map[string]float64{count: 0, crash: 0})

	files{"pay.yaml": scenario}.Replacing("replicas: 2", "replicas: 1").Write(t, ".")
	filetree.CommitAll(t, ".")
	require.Subset(t, readHistory(t, "--seeds 2 -f benchmark-action"), map[string]float64{count: 1, crash: 0})
}
