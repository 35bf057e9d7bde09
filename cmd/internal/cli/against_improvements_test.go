package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/compare"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file has the improvements that compare --against lets pass without claiming too much, and the load that a team states.

func TestAHigherMinimumGainsOnlyWhatItDoes(t *testing.T) {
	testflag.Long(t)
	start := files{"k.yaml": strimziShop}.Replacing("requests: {cpu: 200m}", "limits: {cpu: 10m}",
		"default.replication.factor: 3", "auto.create.topics.enable: false", "replicas: 2", "replicas: 1")
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("replicas: 1", "replicas: 2").Write(t, ".")
	out := requireGate(t, "HEAD .", codeOK, `^OK(.*\n)+.*applications are assumed to set a higher factor`)
	require.NotRegexp(t, `solved: .*(crashes|loses its disk)`, out, "three replicas survive those with any minimum")
	require.NotContains(t, out, "offline")
}

func TestTheFirstDeclaredQueueReplacesNoOther(t *testing.T) {
	testflag.Long(t)
	const (
		cluster = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\nspec: {image: 'rabbitmq:4.1', replicas: 1}\n"
		queue   = "apiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: {name: o}\n" +
			"spec: {name: orders, type: quorum, durable: true, rabbitmqClusterReference: {name: bus}}\n"
	)
	t.Chdir(filetree.NewRepository(t, files{"bus.yaml": cluster}))

	files{"orders.yaml": queue}.Write(t, ".")
	require.NotContains(t, requireGate(t, "HEAD .", codeOK, "^OK"), "solved", "the classic queues still lose messages with the power")
}

func TestARepairOfErrorsFailsOnACriticalFinding(t *testing.T) {
	chart := files{"Chart.yaml": "name: bus\nversion: 1.0.0\n", "values.yaml": "a: 1\n", "templates/r.yaml": rabbitCluster}.
		Replacing("4.1'", "4.1', resources: {limits: {cpu: 20m}}")
	node := files{"compose.yml": withVolume + "      - ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf\n    cpus: 0.02\n", "rabbitmq.conf": "heartbeat = 30\n"}
	for name, c := range map[string]struct{ broken, repaired files }{
		"a value":    {node.Replacing("= 30", "= often"), node},
		"a template": {chart.Replacing("spec:", "{{ if }}\nspec:"), chart},
	} {
		t.Run(name, func(t *testing.T) {
			testflag.Long(t)
			t.Chdir(filetree.NewRepository(t, c.broken))
			c.repaired.Write(t, ".")
			requireGate(t, "HEAD .", codeFail, `^REGRESSION.*\n.*repaired cluster has a critical finding(.*\n)+.*its files had errors.*now has [1-9]`)
		})
	}
}

func TestARepairHidesNoChangeOfAnotherFile(t *testing.T) {
	testflag.Long(t)
	const (
		cluster = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\n" +
			"spec: {image: 'rabbitmq:4.1', replicas: 3, resources: {limits: {cpu: 20m}}}\n"
		queue = "apiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: {name: o}\nspec: {name: orders, rabbitmqClusterReference: {name: bus}}\n"
	)
	bus := files{"bus.yaml": cluster, "orders.yaml": queue}
	t.Chdir(filetree.NewRepository(t, bus.Replacing("{name: o}", "{name: o")))

	bus.Replacing("replicas: 3", "replicas: 1").Write(t, ".")
	files{compare.DefaultAcceptFile: "bus rabbitmq.failure=servers\n"}.Write(t, ".") // the critical finding of a single node
	requireGate(t, "HEAD .", codeFail, "^INCOMPLETE.*\n.*the change of bus.yaml cannot be judged")
}

// readStatedLoad returns the paths and flags with which the manual states a load.
func readStatedLoad(t *testing.T) string {
	t.Helper()
	shown := regexp.MustCompile(`MQSIM_FILES: (.*workload.*)`).FindAllStringSubmatch(read(repo.Path("docs/reference/compare.md")), -1)
	require.Len(t, shown, 1)
	return shown[0][1]
}

func TestAClusterMustCarryTheStatedLoad(t *testing.T) {
	testflag.Long(t)
	args := "HEAD --budget sustainable_throughput=100% " + readStatedLoad(t)
	start := files{"prod/compose.yml": withVolume + "    cpus: 0.25\n"}
	t.Chdir(filetree.NewRepository(t, start))

	start.Replacing("0.25", "0.02").Write(t, ".")
	out := strings.Join(strings.Fields(requireGate(t, args, codeFail, `sustains only \S+ of its load of 500/s`)), " ")
	require.Contains(t, out, "4 producers, 8 consumers, messages of 2,048 B, 500 messages/s")
	require.NotContains(t, out, "assumed load")
	requireGate(t, args+" --set rabbitmq.workload.producerRate=10", codeOK, "^OK")
	requireGate(t, args+" --set workload.producerRate=20MB/s", codeOK, "neither side sustains the stated load of 9,766/s")

	for set, want := range map[string]string{
		"workload.rate=5": "has the keys", "workload.producerRate=fast": "not a rate", "workload.messageSize=1GiB": "expected a size",
		"workload.producers=0": "expected a number", "kafka.workload.producerRate=5": "no such deployment",
	} {
		requireGate(t, "HEAD prod --set "+set, codeUsage, want)
	}
}
