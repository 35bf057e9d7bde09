package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVersionsOfNeighbours(t *testing.T) {
	scenario, _ := importedFrom(t, "server.properties", "broker.id=1", "Dockerfile", "FROM java\nENV KAFKA_VERSION=3.6.1")
	require.Contains(t, scenario, "as Dockerfile says")
	scenario, _ = importedFrom(t, "mq.yaml", "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: mq}",
		"operator.yml", "image: cluster-operator:2.5.0")
	require.Contains(t, scenario, "as operator.yml says")
}

func TestScriptNamedAfterADeployment(t *testing.T) {
	const create = "kafka-topics --create --topic a"
	_, notes := importedFrom(t, "tf/msk.tf", "resource \"aws_msk_cluster\" \"a\" {\nnumber_of_broker_nodes = 3\n}", "README.md", "x",
		"compose.yaml", "services: {}", "scripts/msk-topics.sh", create, "scripts/local.sh", create)
	require.Contains(t, notes, "msk-topics.sh")
	require.NotContains(t, notes, "local.sh")
}

func TestInstallerWithAComputedChart(t *testing.T) {
	_, notes := importedFrom(t, "charts/rabbitmq/values.yaml", "image: {repository: bitnami/rabbitmq}\nreplicaCount: 1\nclustering: {enabled: true}",
		"charts/rabbitmq/Chart.yaml", "name: rabbitmq\nversion: 14.0.0",
		"install.sh", "CHART=\"/unpacked/charts/rabbitmq\"\nup() { helm install mq $CHART --set replicaCount=3; }\n$1")
	require.Contains(t, notes, "installed here with further values")
}

func TestTopicsElsewhereInTheRepository(t *testing.T) {
	const api = "apiVersion: kafka.strimzi.io/v1beta2\n"
	const cluster = api + "kind: Kafka\nmetadata: {name: bus}\nspec: {kafka: {replicas: 3}, zookeeper: {replicas: 3}}"
	topicOf := func(name string) string {
		return api + "kind: KafkaTopic\nmetadata: {name: t, labels: {strimzi.io/cluster: " + name + "}}"
	}
	_, notes := importedFrom(t, "prod/kafka.yaml", cluster, "README.md", "x", "apps/shop/own.yaml", topicOf("bus"),
		"apps/shop/foreign.yaml", topicOf("other"), "lab/kafka.yaml", cluster, "lab/topics/namesake.yaml", topicOf("bus"))
	require.Contains(t, notes, "own.yaml:1:1: this file defines topics")
	require.NotContains(t, notes, "foreign.yaml")
	require.NotContains(t, notes, "namesake.yaml")
}

func TestInstallerInsideAString(t *testing.T) {
	_, notes := importedFrom(t, "mq.yaml", "replicaCount: 3", "Jenkinsfile", "sh 'helm install mq -f mq.yaml bitnami/rabbitmq'")
	require.Contains(t, notes, "the given values are installed here")
}

func TestValueThatAChartRequires(t *testing.T) {
	const pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: 'mq{{ required \"set it\" .Values.a }}'}\nspec: {containers: [{name: mq, image: rabbitmq}]}"
	_, notes := importedFrom(t, "Chart.yaml", "name: app", "values.yaml", "a: ''", "templates/mq.yaml", pod)
	require.Regexp(t, `mq.yaml:3:\d+: required:`, notes)
	_, notes = importedFrom(t, "Chart.yaml", "name: app", "values.yaml", "a: b", "templates/mq.yaml", pod)
	require.NotContains(t, notes, "required:")
}

func TestValuesThatOnlyLookCertain(t *testing.T) {
	for want, files := range map[string][]string{
		"an address is repeated":            {"server.properties", "broker.id=1\nzookeeper.connect=a:2181,a:2181,c:2181"},
		"the value is none of hostname, ip": {"rabbitmq.conf", "heartbeat = 30\ncluster_formation.k8s.address_type = name"},
		"the value is none of debug":        {"rabbitmq.conf", "heartbeat = 30\nlog.file.level = warn"},
		"holds the data of zookeeper":       {"values.yaml", "replicas: 3\nkafkaHeapOptions: -Xmx1G"},
		"the package is not pinned":         {"site.yml", "- {hosts: all, vars: {rabbitmq_version: 3.12.1}, tasks: [{apt: {name: rabbitmq-server}}]}"},
	} {
		_, notes := importedFrom(t, files...)
		require.Contains(t, notes, want)
	}
}

func TestTaskForOneHostWithoutAnInventory(t *testing.T) {
	scenario, _ := importedFrom(t, "site.yml", `- hosts: all
  tasks:
  - copy: {content: "broker.id=1\nzookeeper.connect=zk:2181", dest: /opt/kafka/config/server.properties}
  - {shell: kafka-topics.sh --create --topic orders --bootstrap-server localhost:9092, when: inventory_hostname == "kafka1"}`)
	require.Contains(t, scenario, "name: orders")
}
