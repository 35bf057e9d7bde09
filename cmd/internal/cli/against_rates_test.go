package cli

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/compare"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has the rates of compare --against. Slow CPUs and disks make them cheap to measure.

const (
	slowNode  = withVolume + "    cpus: 0.02\n"
	slowDisks = `name: pay
duration: 1s
drain: {quiet: 1s}
maxOtherSeeds: 0
disk: {bandwidth: 1MB}
workload: {producerRate: 20, messageSize: 10kB}
systems: {kafka: {version: "4.1", brokers: 1, topic: {replication.factor: 1}}}
`
)

func TestFewerCPUsFailUntilTheyAreAccepted(t *testing.T) {
	testflag.Long(t)
	t.Chdir(filetree.NewRepository(t, files{"compose.yml": slowNode}))
	files{"compose.yml": slowNode}.Replacing("0.02", "0.01").Write(t, ".")

	code, out := runInAction("compare -q --against HEAD . --out json=c.json --out verdict-markdown=c.md")
	require.Equal(t, codeFail, code, out)
	require.Contains(t, out, "::error file=compose.yml,line=8,")
	require.Regexp(t, `rabbitmq +✗ \S+/s \(was \S+/s\) .*\n.*assumed load.*\n.*CPU of n1 \(healthy\).*rates rest`, out)

	var c gate.Comparison
	data, _ := os.ReadFile("c.json")
	require.NoError(t, json.Unmarshal(data, &c))
	healthy := c.Benchmarks[0].Figures[0]
	require.Equal(t, gate.Regression, healthy.Class)
	require.InDelta(t, 0.5, float64(*healthy.New)/float64(*healthy.Base), 0.1)
	require.Contains(t, c.Benchmarks[0].Assumed, "disk.bandwidth")
	require.NotContains(t, c.Benchmarks[0].Assumed, "cpu.cores")

	data, _ = os.ReadFile("c.md")
	require.Regexp(t, `(?s)falls by [45]\d %.*compose.yml:\d.*\| rabbitmq \| ❌ .*`+
		`    ./compose.yml rabbitmq.cpu=0.01\n.*<details>.*CPU of n1.*\(assumed\)`, string(data))

	files{"c.json": "", "c.md": ""}.Write(t, ".")
	requireGate(t, "HEAD . --budget sustainable_throughput=70% --lang zh", codeOK, `可持续吞吐量.*\n.*\n +rabbitmq +\S+/s +（原为 \S+/s）`)
	require.Equal(t, "./compose.yml rabbitmq.cpu=0.01\n", acceptPrinted(t, out))
	requireGate(t, "HEAD .", codeOK, `rabbitmq +\S+/s \(was \S+/s\).*\n +accepted`)
}

func TestClustersOfOneNameHaveTheirOwnRates(t *testing.T) {
	testflag.Long(t)
	start := files{"k.yaml": strings.Replace(rabbitCluster, "bus", "shop", 1) + "---\n" + strimziShop}.
		Replacing("requests: {cpu: 200m}", "limits: {cpu: 30m}")
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("30m", "10m").Write(t, ".")
	out := requireGate(t, "HEAD .", codeFail, `^REGRESSION: 1 new problem\n.*shop kafka: the sustainable throughput falls`)
	require.NotContains(t, out, "shop rabbitmq")
}

func TestHardwareThatCannotBeJudgedIsNamed(t *testing.T) {
	const cluster = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\nspec:\n  image: rabbitmq:4.1\n" +
		"  resources: {requests: {cpu: 200m}, limits: {cpu: 8}}\n  persistence: {storageClassName: ssd, storage: 10Gi}\n"
	for key, oldNew := range map[string][]string{
		"requests 200m -> 300m": {"200m", "300m"}, "disk.class ssd -> hdd": {"ssd", "hdd"},
		`cpu 8 -> \(not set\)`: {", limits: {cpu: 8}", ""},
	} {
		t.Run(key, func(t *testing.T) {
			t.Chdir(filetree.NewRepository(t, files{"bus.yaml": cluster}))
			files{"bus.yaml": cluster}.Replacing(oldNew...).Write(t, ".")

			out := requireGate(t, "HEAD .", codeOK, `\? not judged: .*rabbitmq\.`+key)
			require.NotContains(t, out, "nothing that is simulated")
			require.NotContains(t, out, "sustainable throughput", "the simulated hardware is the same")
		})
	}

	t.Chdir(filetree.NewRepository(t, files{"bus.yaml": cluster}))
	files{"bus.yaml": cluster}.Replacing("10Gi", "20Gi").Write(t, ".")
	requireGate(t, "HEAD .", codeOK, `^OK: no regression found\n.*rabbitmq.disk.size 10GiB -> 20GiB`)
}

func TestALoadThatIsNoLongerCarriedAlwaysFails(t *testing.T) {
	testflag.Long(t)
	t.Chdir(filetree.NewRepository(t, files{"pay.yaml": slowDisks}))
	files{compare.DefaultAcceptFile: "pay workload.producerRate=150\npay disk.bandwidth=500kB\n"}.Write(t, ".")
	files{"pay.yaml": slowDisks}.Replacing("1MB", "500kB").Write(t, ".")
	requireGate(t, "HEAD .", codeOK, `accepted: pay kafka: the sustainable throughput falls by [45]\d %`)

	files{"pay.yaml": slowDisks}.Replacing("Rate: 20", "Rate: 150").Write(t, ".")
	out := requireGate(t, "HEAD . --budget sustainable_throughput=100%", codeFail, `sustains only \S+ of its load of 150/s`)
	require.NotContains(t, out, "mqsim-accepted.txt")

	filetree.CommitAll(t, ".")
	files{"pay.yaml": slowDisks}.Replacing("Rate: 20", "Rate: 150", "1MB", "1100kB").Write(t, ".")
	requireGate(t, "HEAD .", codeOK, "^OK")
}

func TestAWideBudgetDoesNotFoldARow(t *testing.T) {
	start := files{"pay.yaml": slowDisks + "faults: [{at: 2s, duration: 5s, action: kill, selector: primary}]\n"}.Replacing("duration: 1s", "duration: 50s")
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("5s", "30s").Write(t, ".")
	_, out := runInProcess("compare -q --against HEAD . --budget write_downtime=1000%")
	require.Regexp(t, `\n +kafka .*% .* 3\d s \(was \S+ s\) `, out)
}

// A flush of each message ends the loss of a single broker that loses power, and is slow on this disk.
func TestAFixCostsOnlyItsOwnFall(t *testing.T) {
	testflag.Long(t)
	const args = "HEAD . --max-regress 100000%" // the latency of the scenario's own run rises too
	start := strings.NewReplacer("1MB", "2MB, fsync: 20ms", "Rate: 20", "Rate: 3").Replace(slowDisks)
	fix := []string{"factor: 1", "factor: 1, flush.messages: 1"}
	t.Chdir(filetree.NewRepository(t, files{"pay.yaml": start}))

	files{"pay.yaml": start}.Replacing(fix...).Write(t, ".")
	requireGate(t, args, codeOK, `kafka .*/s \(was \S+/s\).*\n +the cost of flush.messages`)

	files{"pay.yaml": start}.Replacing(append(fix, "2MB", "1MB")...).Write(t, ".")
	out := requireGate(t, args, codeFail, `apart from the cost of flush.messages, the sustainable throughput falls by [45]\d %`)
	require.Equal(t, "./pay.yaml disk.bandwidth=1MB\n", acceptPrinted(t, out))
}

// The thresholds are those of examples/ci/github.yml. Another seed stands for any edit that only shifts the events.
func TestAHarmlessEditRaisesNoAlertInTheHistory(t *testing.T) {
	testflag.Long(t)
	const scenario = "name: pay\nseed: 1\nduration: 30s\ndisk: {bandwidth: 1MB}\nworkload: {partitionsPerTopic: 6, producerRate: 10, messageSize: 10kB}\n" +
		"systems: {kafka: {version: '4.1', producer: {acks: 1, linger.ms: 5}}}\nfaults: [{at: 5s, duration: 15s, action: power-loss, selector: primary}]\n"
	t.Chdir(filetree.NewRepository(t, nil))

	for format, threshold := range map[string]float64{"capacity-benchmark-action": 1.5, "benchmark-action": 2} {
		files{"pay.yaml": scenario}.Write(t, ".")
		filetree.CommitAll(t, ".")
		before := readHistory(t, "-f "+format)
		files{"pay.yaml": scenario}.Replacing("seed: 1", "seed: 77", "linger.ms: 5", "linger.ms: 6").Write(t, ".")
		filetree.CommitAll(t, ".")
		after := readHistory(t, "-f "+format)

		require.Contains(t, before, map[string]string{"capacity-benchmark-action": "./pay.yaml kafka / broker-down / sustainable_throughput",
			"benchmark-action": "./pay.yaml kafka / run:pay / write_downtime"}[format])
		for name, was := range before {
			if was != after[name] { // the action takes two zeros as equal
				require.Less(t, max(was/after[name], after[name]/was), threshold, name)
			}
		}
	}
}

func TestARetentionThatFillsTheDisksFails(t *testing.T) {
	testflag.Long(t)
	start := files{"pay.yaml": slowDisks}.Replacing("1MB}", "1MB, capacity: 10GB}", "factor: 1", "factor: 1, retention.ms: 3600000")
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("3600000", "7200000").Write(t, ".")
	requireGate(t, "HEAD .", codeOK, "^OK")
	start.Replacing("3600000", "86400000").Write(t, ".")
	requireGate(t, "HEAD .", codeFail, `(?s)^REGRESSION.*the disks are too small.*10\s+GB`)
}
