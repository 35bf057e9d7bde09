package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// Slow CPUs make these deployments cheap to measure. Each is compared with itself on half as much CPU time.
const (
	slowKafka = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec:
  kafka:
    version: 3.9.0
    replicas: 3
    resources: {limits: {cpu: 20m}}
    storage: {type: persistent-claim, size: 10Gi}
    config: {default.replication.factor: 3}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
`
	slowRocketMQ = `services:
  namesrv: {image: "apache/rocketmq:5.3.1", command: sh mqnamesrv}
  broker: {image: "apache/rocketmq:5.3.1", command: "sh mqbroker -n namesrv:9876", cpus: 0.02}
`
	slowRabbitMQ = `apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: bus}
spec: {image: "rabbitmq:4.1", replicas: 1, resources: {limits: {cpu: 20m}}}
`
)

func kafkaTopic(name string, partitions, replicas int) string {
	return fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: t%d, labels: {strimzi.io/cluster: shop}}\n"+
		"spec: {topicName: %s, partitions: %d, replicas: %d}\n", len(name), name, partitions, replicas)
}

func rabbitQueue(name, kind string) string {
	return fmt.Sprintf("---\napiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: {name: %s}\n"+
		"spec: {name: %[1]s, type: %s, durable: true, rabbitmqClusterReference: {name: bus}}\n", name, kind)
}

func decodeFile[T any](t *testing.T, file string) (value T) {
	t.Helper()
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &value))
	return value
}

// Where the files name topics, the commands call them differently and so place their replicas differently. Otherwise they run the same probes.
func TestAllCommandsGiveADeploymentOneThroughput(t *testing.T) {
	testflag.Long(t)
	for _, c := range []struct {
		name, text  string
		partitions  int
		namesTopics bool
	}{
		{"rabbitmq", slowRabbitMQ, 12, false},
		{"kafka", slowKafka, 12, false},
		{"rocketmq", slowRocketMQ, 12, false},
		{"queues", slowRabbitMQ + rabbitQueue("a", "classic") + rabbitQueue("b", "classic") + rabbitQueue("c", "classic") + rabbitQueue("d", "quorum"), 4, true},
		{"topics", slowKafka + kafkaTopic("a", 3, 3) + kafkaTopic("bb", 18, 3) + kafkaTopic("ccc", 3, 2) + kafkaTopic("_schemas", 1, 3), 24, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			out := t.TempDir()
			t.Chdir(filetree.NewRepository(t, files{"compose.yml": strings.NewReplacer("20m", "10m", "0.02", "0.01").Replace(c.text)}))
			files{"compose.yml": c.text}.Write(t, ".")

			code, printed := runInProcess("import compose.yml -o " + out + "/mine.yaml")
			require.Equal(t, codeOK, code, printed)
			code, printed = runInProcess("capacity -q " + out + "/mine.yaml --out json=" + out + "/capacity.json")
			require.Equal(t, codeOK, code, printed)
			assert.Regexp(t, `healthy +[\d,.]+ .* assumed `, printed)
			sys := decodeFile[capacity.Report](t, out+"/capacity.json").Systems[0]
			assert.Equal(t, c.partitions, sys.Setup.Partitions)

			requireGate(t, "HEAD . --out json="+out+"/compare.json --out capacity-benchmark-action="+out+"/history.json", codeOK,
				`throughput is measured with an assumed load`)
			figures := decodeFile[gate.Comparison](t, out+"/compare.json").Benchmarks[0].Figures
			history := decodeFile[[]struct {
				Value float64
				Extra string
			}](t, out+"/history.json")

			require.Positive(t, sys.States[0].Rate)
			for i, noise := range []float64{0.07, 0.2} {
				if !c.namesTopics {
					noise = 0
				}
				assert.Equal(t, fmt.Sprint(history[i].Value), figures[i].New.String())
				assert.InDelta(t, history[i].Value, sys.States[i].Rate, noise*history[i].Value, sys.States[i].Failure)
				assert.Contains(t, history[i].Extra, "producers (assumed)")
			}
		})
	}
}
