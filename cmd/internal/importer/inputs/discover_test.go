package inputs

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/models"
)

const (
	properties = "broker.id=1\nzookeeper.connect=z:2181\nmin.insync.replicas=2\n"
	compose    = "services:\n  k: {image: 'bitnami/kafka:3.6', environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: 'z.example:2181', KAFKA_CFG_MIN_INSYNC_REPLICAS: 1}}\n"
	override   = "services:\n  k: {environment: {KAFKA_CFG_MIN_INSYNC_REPLICAS: 2}}\n"
	strimzi    = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: bus}\n" +
		"spec:\n  zookeeper: {replicas: 3}\n  kafka:\n    replicas: 3\n    config:\n      min.insync.replicas: "
	topics = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs:\n"
)

// optionsFor returns the options that read some files, which are pairs of a name and a text.
func optionsFor(pairs ...string) importer.Options {
	files := fstest.MapFS{}
	for i := 0; i < len(pairs); i += 2 {
		files[pairs[i]] = &fstest.MapFile{Data: []byte(pairs[i+1])}
	}
	return importer.Options{
		Open: func(name string) ([]byte, error) { return files.ReadFile(filepath.ToSlash(name)) },
		List: func(folder string) (names []string, err error) {
			entries, err := files.ReadDir(filepath.ToSlash(folder))
			for _, e := range entries {
				names = append(names, e.Name()+map[bool]string{true: "/"}[e.IsDir()])
			}
			return names, err
		},
	}
}

func TestFilesAreGroupedByDeployment(t *testing.T) {
	for name, c := range map[string]struct {
		files  []string
		minISR []string // of each cluster
	}{
		"nothing":          {[]string{"README.md", "kafka", "node_modules/a/server.properties", properties}, nil},
		"two environments": {[]string{"dev/compose.yaml", compose, "prod/server.properties", properties}, []string{"1", "2"}},
		"an override file": {[]string{"compose.yaml", compose, "compose.override.yaml", override}, []string{"2"}},
		"a mounted file": {[]string{"conf/server.properties", properties, "compose.yaml",
			"services:\n  k: {image: 'bitnami/kafka:3.6', volumes: ['./conf/server.properties:/bitnami/kafka/config/server.properties']}"}, []string{"2"}},
		"an overlay": {[]string{"base/kafka.yaml", strimzi + "1", "base/kustomization.yaml", "resources: [kafka.yaml]",
			"prod/patch.yaml", strimzi + "2", "prod/kustomization.yaml", "resources:\n- ../base\npatches:\n- path: patch.yaml"}, []string{"2"}},
		"a module": {[]string{"main.tf", "module \"a\" {\nsource = \"./bus\"\n}",
			"bus/main.tf", `resource "aws_msk_cluster" "a" { number_of_broker_nodes = 3 }`}, []string{"2"}},
		"a chart": {[]string{"c/Chart.yaml", "name: c\nversion: 1.0.0", "c/templates/k.yaml", strimzi + "{{ .Values.isr }}",
			"c/values.yaml", "isr: 1", "c/values-prod.yaml", "isr: 2"}, []string{"1", "2"}},
	} {
		found, err := Find(".", optionsFor(c.files...))
		clusters := found.Clusters
		require.NoError(t, err, name)
		var got []string
		for _, cluster := range clusters {
			got = append(got, cluster.Setting(models.Broker, "min.insync.replicas").Value)
		}
		require.Equal(t, c.minISR, got, name)
	}
}

func TestAcceptedChangesAreNoConfiguration(t *testing.T) {
	unreadOf := func(name, text string) []importer.Omission {
		found, err := Find(".", optionsFor("kafka.yaml", strimzi+"1", name, text))
		require.NoError(t, err)
		return found.Clusters[0].Reading.Unread
	}

	require.Empty(t, unreadOf(AcceptFile, "# min.insync.replicas=1 is enough here\nbus kafka.broker.min.insync.replicas=1\n"))
	require.NotEmpty(t, unreadOf("tune.sh", "#!/bin/sh\n./set-config.sh min.insync.replicas=1\n"), "a call of a script looks like an accepted line")
}

func TestTopicsJoinTheOnlyDeployment(t *testing.T) {
	found, err := Find(".", optionsFor("compose.yaml", compose, "state/topics.txt", topics))
	clusters := found.Clusters
	require.NoError(t, err)
	require.Len(t, clusters, 1)
	require.Equal(t, "orders", clusters[0].Streams[0].Name)
}

func TestWhatIsLeftOutIsNamed(t *testing.T) {
	opt := optionsFor("a/server.properties", properties, "b/server.properties", properties, "c/server.properties", "min.insync.replicas=two",
		"state/topics.txt", topics, "tuning.yaml", "minInsyncReplicas: 1", "other.yaml", "minInsyncReplicas: 1")
	opt.Ignore = []string{"unread:other.yaml"}
	found, err := Find(".", opt)
	clusters := found.Clusters
	require.NoError(t, err)
	require.Len(t, clusters, 2)
	require.NotEqual(t, clusters[0].Title, clusters[1].Title)
	var ids []string
	for _, o := range clusters[1].Reading.Unread {
		ids = append(ids, o.ID)
	}
	require.Subset(t, ids, []string{"unread:c/server.properties", "unread:state/topics.txt", "unread:tuning.yaml"})
	require.Equal(t, opt.Ignore[0], clusters[1].Reading.Ignored[0].ID)
}

func TestSearchEndsAfterTheLimit(t *testing.T) {
	var files []string
	for i := range 2 * MaxClusters {
		files = append(files, fmt.Sprint(i, "/server.properties"), properties)
	}
	found, err := Find(".", optionsFor(files...))
	clusters := found.Clusters
	require.NoError(t, err)
	require.Len(t, clusters, MaxClusters+1)
}

func TestClientsJoinTheirBroker(t *testing.T) {
	for client, server := range map[string][2]string{
		"spring.rabbitmq.publisher-confirm-type=none": {"rabbitmq.conf", "heartbeat = 10"},
		"spring.kafka.producer.acks=1":                {"server.properties", properties},
		"rocketmq.producer.send-message-timeout=900":  {"broker.conf", "brokerName=a"},
	} {
		found, err := Find(".", optionsFor("application.properties", client, server[0], server[1]))
		clusters := found.Clusters
		require.NoError(t, err)
		require.Len(t, clusters, 1, client)
		require.Equal(t, server[0], clusters[0].At.File)
		require.NotEmpty(t, clusters[0].Settings[models.ProducerSection], client)
	}
}

func TestDenseFilesAreLeftOutAsOverALimit(t *testing.T) {
	opt := optionsFor("a/server.properties", properties, "b/server.properties", strings.Repeat("broker.id=1\n", 50_001),
		"data.json", "["+strings.Repeat("0,", 1_000_000)+"0]")
	overLimit := func() (reasons []string) {
		found, err := Find(".", opt)
		clusters := found.Clusters
		require.NoError(t, err)
		for _, o := range clusters[0].Reading.Unread {
			if o.OverLimit {
				place, _, _ := strings.Cut(filepath.ToSlash(o.Why.En), ": ")
				reasons = append(reasons, place)
			}
		}
		return reasons
	}
	require.Equal(t, []string{"data.json:1:2000000", "b/server.properties:50001:1"}, overLimit())
	opt.Ignore = []string{"unread:data.json"}
	require.Equal(t, []string{"b/server.properties:50001:1"}, overLimit())
}

func TestANamedFileIsAScenarioByItsKeys(t *testing.T) {
	const timeout = "timelimiter: {timeout-duration: 3s}\n"
	for text, want := range map[string]bool{
		"duration: 5s\nsystems: {kafka: {}}":            true,
		"systems: {ours: {model: kafka}}":               true,
		"duration: 5s\nsystems: {kafak: {}}":            true,
		"duration: 5s\nsystem: {kafka: {}}":             true,
		"duration: 5s\nworkload: {\nSistems:\n  kafka:": true,

		timeout + "system: {name: orders, mq: kafka}":                  false,
		timeout + "system: {rocketmq: {topic: a}}\nrocketmq: {a: b}":   false,
		timeout + "system: {name: orders}\nstreams: [a]":               false,
		timeout + "systems: {kafka: {}}\nstreams: [a]\nspring: {a: b}": false,
	} {
		require.Equal(t, want, IsScenario([]byte(text)), text)
	}
}
