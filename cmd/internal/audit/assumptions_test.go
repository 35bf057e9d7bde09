package audit

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

const twoContainers = `compose.yaml
services:
  zk: {image: "zookeeper:3.8"}
  a: {image: "confluentinc/cp-kafka:7.6.0", environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zk:2181"}}
  b: {image: "confluentinc/cp-kafka:7.6.0", environment: {KAFKA_BROKER_ID: 2, KAFKA_ZOOKEEPER_CONNECT: "zk:2181"}}
`

func TestEveryFormatStatesTheAssumptions(t *testing.T) {
	r := unsimulated(read(t, importer.Options{}, twoContainers))
	for _, format := range append([]string{"table-v"}, Formats...) {
		require.Contains(t, strings.Join(strings.Fields(rendered(t, r, format, "en")), " "), "a separate machine for each container", format)
	}
}

func TestAssumptionsAreThoseThatTheFilesLeaveOpen(t *testing.T) {
	const strimzi = "k.yaml\napiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec: {kafka: {version: 3.9.0, replicas: 3%s}, zookeeper: {replicas: 3}}"
	const broker = "zookeeper.connect=x:2181\nlisteners=PLAINTEXT://"
	for _, c := range []struct {
		files       []string
		want, lacks string
	}{
		{[]string{strings.Replace(strimzi, "%s", "", 1)}, "a separate Kubernetes node for each pod", "zones"},
		{[]string{strings.Replace(strimzi, "%s", ", rack: {topologyKey: topology.kubernetes.io/zone}", 1)}, "over 3 zones", "container"},
		{[]string{msk}, "offsets.topic.replication.factor=2", "separate"},
		{[]string{"1.properties\nbroker.id=1\n" + broker + ":1", "2.properties\nbroker.id=2\n" + broker + ":2"}, "a separate machine for each server", "pod"},
		{[]string{"1.properties\nbroker.id=1\n" + broker + "a:1", "2.properties\nbroker.id=2\n" + broker + "b:1"}, "acks=all", "separate"},
		{[]string{"compose.yaml\nservices: {mq: {image: 'rabbitmq:3.13'}}"}, "classic queues", "separate"},
		{rocketGroups(""), "a master that loses its disk stays down", "NameServer"},
		{[]string{"broker.conf\nbrokerName=a\nbrokerId=0"}, "1 NameServer", "stays down"},
		{[]string{msk}, "sarama defaults to 1", "amqp091-go"},
		{[]string{msk, "producer.properties\nrequest.required.acks=1"}, "Kafka's Java client (test other libraries with mqsim serve)", "sarama"},
		{rocketGroups(""), "RocketMQ's Java remoting client (test other libraries with mqsim serve)", "Kafka"},
		{[]string{"rabbitmq.conf\ndefault_queue_type = quorum"}, "amqp091-go (test other libraries with mqsim serve)", "Java"},
	} {
		assumed := i18n.Join(read(t, importer.Options{}, c.files...).assumed(), "; ").En
		require.Contains(t, assumed, c.want)
		require.NotContains(t, assumed, c.lacks)
	}
}

func TestFindingAboutAnInferredClientDefaultSaysSo(t *testing.T) {
	testflag.Long(t)
	const brokers = "server.properties\nzookeeper.connect=x:2181,y:2181,z:2181\ndefault.replication.factor=3\nmin.insync.replicas=2\n"
	for producers, inferred := range map[string]bool{"linger.ms=0": true, "acks=1": false} {
		p := read(t, importer.Options{Nodes: 3, Version: "2.8"}, brokers, "producer.properties\nbootstrap.servers=a:9092\n"+producers)
		f := audited(t, only(p, "dies", "disk-lost"), 1).Findings[0]
		require.Equal(t, "acks", f.ID)
		require.Equal(t, inferred, strings.Contains(f.Note.En, "if your producers are older than 3.0"), f.Note.En)
	}
}

func TestEveryFileThatWasReadIsListed(t *testing.T) {
	require.Contains(t, rendered(t, unsimulated(read(t, importer.Options{}, rocketGroups("")...)), "table", "en"), "Read: a.conf, a-s.conf, b.conf, b-s.conf\n")

	open := func(name string) ([]byte, error) {
		if name == "mq.env" {
			return []byte("RABBITMQ_NODENAME=rabbit@mq\n"), nil
		}
		return nil, os.ErrNotExist
	}
	p := read(t, importer.Options{Open: open}, "compose.yaml\nservices: {mq: {image: 'rabbitmq:3.13', hostname: mq, env_file: mq.env}}")
	require.Equal(t, []string{"compose.yaml", "mq.env"}, p.reading().Files)
}

const msk = `main.tf
resource "aws_msk_cluster" "orders" {
  kafka_version          = "3.6.0"
  number_of_broker_nodes = 2
  broker_node_group_info { client_subnets = ["a", "b"] }
}`

// amqp091-go gives up a silent connection after 15 s (connection.go, defaultHeartbeat). A low rate fills no socket buffer by then.
func TestABlockedPublishSaysWhetherItNeedsALongHeartbeat(t *testing.T) {
	testflag.Long(t)
	for _, rate := range []int{2, 0} {
		p := read(t, importer.Options{Nodes: 3}, "rabbitmq.conf\ndefault_queue_type = quorum")
		p.opt.Rate = rate
		findings := audited(t, only(p, "loses-power"), 2).Findings
		i := slices.IndexFunc(findings, func(f auditrecord.Finding) bool { return f.ID == blockedPublish })
		require.GreaterOrEqual(t, i, 0)
		require.Equal(t, rate > 0, strings.Contains(findings[i].Note.En, "the 10 s that amqp091-go requests"), findings[i].Note.En)
	}
}

func TestEveryUnknownImageIsAssumed(t *testing.T) {
	const assumption = "the unknown image acme/mq:4.2 starts"
	for _, file := range []string{
		"compose.yaml\nservices: {rabbitmq: {image: '%s'}}",
		"cluster.yaml\napiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nspec: {image: '%s'}",
	} {
		p := read(t, importer.Options{}, fmt.Sprintf(file, "acme/mq:4.2"))
		require.Contains(t, fmt.Sprint(p.assumed()), assumption, file)
		inv := importer.Inventory{Clusters: []*importer.Cluster{p.Cluster}}
		require.Contains(t, inv.Scenario([]importer.File{{Name: "f"}}, "en").String(), "# assumed: "+assumption, file)

		require.NotContains(t, fmt.Sprint(read(t, importer.Options{}, fmt.Sprintf(file, "rabbitmq:4.2")).assumed()), "image", file)
	}
}

func TestDLedgerIsAssumedToRejectEarlySends(t *testing.T) {
	const member = "broker.conf\nbrokerName=a\nenableDLegerCommitLog=true\ndLegerGroup=a\ndLegerSelfId=n0\ndLegerPeers=n0-a:1;n1-b:1;n2-c:1\n"
	require.Contains(t, fmt.Sprint(read(t, importer.Options{}, member).assumed()), "a restarted DLedger leader")
}
