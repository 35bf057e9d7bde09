package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUnsetOptionalAttributesAreNull(t *testing.T) {
	inv := readTexts(t, "main.tf", `variable "topics" {
  type    = map(object({name = optional(string), config = optional(map(string)), factor = optional(number, 3)}))
  default = {a = {factor = 1}, b = {name = ""}, c = {name = "named"}}
}
resource "kafka_topic" "t" {
  for_each           = var.topics
  name               = coalesce(each.value.name, each.key)
  config             = each.value.config
  replication_factor = each.value.factor
}
`)
	streams := inv.Clusters[0].Streams
	require.Len(t, streams, 2)
	require.Equal(t, "1", valueOf(streams[0].Settings, "replication.factor"))
	require.Equal(t, []string{"b", "named"}, streams[1].Names)
	require.NotContains(t, warningsOf(inv), "cannot be determined")
}

func TestBrokersInDynamicSubnets(t *testing.T) {
	for limit, want := range map[string]string{"0": "6", "2": "4"} {
		inv := readTexts(t, "main.tf", `module "label" {
  source  = "cloudposse/label/null"
  context = {enabled = true}
}
module "net" {
  source             = "cloudposse/dynamic-subnets/aws"
  availability_zones = ["a", "b", "c"]
  max_subnet_count   = `+limit+`
}
module "mq" {
  source          = "cloudposse/msk-apache-kafka-cluster/aws"
  subnet_ids      = module.label.enabled ? module.net.private_subnet_ids : []
  broker_per_zone = 2
}
`)
		require.Equal(t, want, inv.Clusters[0].Topological("brokers"))
	}
}

func TestTopicsOfTwoClustersStayApart(t *testing.T) {
	read := func(reference string) *Inventory {
		return readTexts(t, "main.tf", `resource "aws_msk_cluster" "a" { number_of_broker_nodes = 3 }
resource "aws_msk_cluster" "b" { number_of_broker_nodes = 3 }
resource "aws_msk_topic" "risky" {
  cluster_arn        = `+reference+`
  name               = "orders"
  replication_factor = 1
}
resource "aws_msk_topic" "safe" {
  cluster_arn        = aws_msk_cluster.a.arn
  name               = "orders"
  replication_factor = 3
}
`)
	}
	inv := read("aws_msk_cluster.b.arn")
	require.Equal(t, "3", valueOf(inv.Clusters[0].Streams[0].Settings, "replication.factor"))
	require.Equal(t, "1", valueOf(inv.Clusters[1].Streams[0].Settings, "replication.factor"))
	require.NotContains(t, warningsOf(inv), "cluster of this topic")

	inv = read("var.arn")
	require.Len(t, inv.Clusters[0].Streams, 2)
	require.NotEqual(t, inv.Clusters[0].Streams[0].Name, inv.Clusters[0].Streams[1].Name)
	require.Contains(t, warningsOf(inv), "the cluster of this topic was not determined")
}

func TestUnknownPartOfAConfigMap(t *testing.T) {
	for content, want := range map[string]string{
		`"cluster_formation.peer_discovery_backend = k8s\ncluster_name = ${random_pet.mq.id}\n"`: "",
		`data.http.settings.body`: "cannot be determined",
	} {
		inv, err := Read([]File{{"main.tf", []byte(`resource "kubernetes_config_map" "mq" {
  metadata { name = "mq" }
  data = { "rabbitmq.conf" = ` + content + ` }
}`)}, {"mq.yaml", []byte(`apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  replicas: 3
  template:
    spec:
      containers: [{name: mq, image: "rabbitmq:3.13", volumeMounts: [{name: c, mountPath: /etc/rabbitmq}]}]
      volumes: [{name: c, configMap: {name: mq}}]`)}}, Options{})
		require.NoError(t, err)
		require.Contains(t, summary(inv), "nodes=3", warningsOf(inv))
		require.Contains(t, warningsOf(inv), want)
		require.NotContains(t, warningsOf(inv), "has no =")
	}
}
