package cli

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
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
	const results = `\| system \| write availability \| read availability \| write downtime \| read downtime \| lost \| failed sends \| peak lag \|\n.*\n`
	const rates = `\n\| system \| throughput during the faults \| throughput after the faults \| sustainable throughput \| with a broker down \|\n.*\n` +
		`\| kafka \| .* \| [1-9]\S*/s \| 0/s.*\n\| rabbitmq .*\n`
	t.Chdir(filetree.NewRepository(t, nil))

	start := files{"pay.yaml": twoSystems}
	start.Write(t, ".")
	requireGate(t, args, codeOK, `\A### ✅ mqsim compare: OK\n\n.*\n\n#### pay\n\n`+results+
		`(\| (kafka|rabbitmq)( \| [78]\d%){2}( \| [23]\S* s){2} \| 0 .*\n){2}`+rates+`\n.*judged by its expectations alone`)

	filetree.CommitAll(t, ".")
	start.Replacing("duration: 3s", "duration: 8s").Write(t, ".") // the rates stay as they are, and are shown all the same
	requireGate(t, args, codeFail, `(?s:\A### ❌ .*\*\*pay: kafka\*\*.*#### What has changed.*pay.yaml.*faults.* 3s \| 8s .*)`+results+
		`\| kafka \| ❌ [34]\d% \(was&nbsp;[78]\d%\) \| .* \| ❌ [78]\S* s \(was&nbsp;[23]\S*&nbsp;s\) \| .*\n\| rabbitmq .*\n`+rates)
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

func TestTheHistoryHasOneRowForEachSystemAndDeployment(t *testing.T) {
	const broker = "process.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@localhost:9093\n"
	t.Chdir(filetree.NewRepository(t, files{"pay.yaml": twoSystems, "server.properties": broker}.Replacing("at: 2s", "at: 6s")))
	history := readHistory(t, "--seeds 2 -f benchmark-action")

	var names []string
	for _, subject := range []string{"./pay.yaml kafka / run:pay", "./pay.yaml rabbitmq / run:pay", "./ kafka / dies"} {
		for figure := range strings.FieldsSeq(`write_unavailability read_unavailability write_downtime read_downtime lost failed_sends peak_lag
			time_per_message_before time_per_message_during time_per_message_after`) {
			names = append(names, subject+" / "+figure)
		}
	}
	require.ElementsMatch(t, names, slices.Collect(maps.Keys(history)))
	require.InDelta(t, 3, history["./pay.yaml kafka / run:pay / write_downtime"], 0.5, "the pause")
	require.InEpsilon(t, 1e6/5, history["./pay.yaml kafka / run:pay / time_per_message_before"], 0.15, "the offered rate")
	require.GreaterOrEqual(t, history["./ kafka / dies / write_downtime"], 70.0, "the only broker is down for at least that long")
}
