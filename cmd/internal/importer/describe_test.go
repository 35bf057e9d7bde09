package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// readTexts imports the first of some files, which are given as pairs of a name and a text.
func readTexts(t *testing.T, pairs ...string) *Inventory {
	t.Helper()
	files := map[string][]byte{}
	for i := 0; i < len(pairs); i += 2 {
		files[pairs[i]] = []byte(pairs[i+1])
	}
	inv, err := Read(givenFiles(files, ".", pairs[0]), inFolder(files))
	require.NoError(t, err)
	return inv
}

func TestUnknownNamesStayApart(t *testing.T) {
	const compose = "services:\n  k:\n    image: wurstmeister/kafka\n    environment:\n      KAFKA_CREATE_TOPICS: "
	for name, text := range map[string]string{
		"topics.tf": `resource "kafka_topic" "t" {
  for_each           = {a = 1, b = 3}
  name               = data.names.all[each.key]
  replication_factor = each.value
}`,
		"each.tf": `resource "kafka_topic" "a" {
  for_each           = data.names.all
  name               = each.key
  replication_factor = 1
}
resource "kafka_topic" "b" { name = "b" }`,
		"strimzi.tf": `resource "kubernetes_manifest" "t" {
  for_each = {a = 1, b = 3}
  manifest = {
    apiVersion = "kafka.strimzi.io/v1beta2", kind = "KafkaTopic"
    metadata = {name = data.names.all[each.key]}, spec = {replicas = each.value}
  }
}`,
		"queues.tf": `resource "rabbitmq_queue" "q" {
  for_each = {a = false, b = true}
  name     = data.names.all[each.key]
  settings { durable = each.value }
}`,
		"topics.sh": `kafka-topics.sh --create --topic "$A" --replication-factor 1
kafka-topics.sh --create --topic "$B" --replication-factor 3
kafka-topics.sh --alter --topic "$B" --partitions 3
kafka-configs.sh --alter --topic "$B" --add-config min.insync.replicas=2`,
		"queues.sh": "rabbitmqadmin declare queue name=$A\nrabbitmqadmin declare queue name=$B queue_type=quorum",
		"api.sh": `#!/bin/sh
rabbitmqctl add_vhost v
curl -X PUT http://mq:15672/api/queues/v/$A -d '{"durable":false}'
curl -X PUT http://mq:15672/api/queues/v/$B -d '{"durable":true}'`,
		"variables.yml":    compose + "$A:1:1,$B:1:3",
		"placeholders.yml": compose + "__TOPIC__:1:1,__TOPIC__:1:3",
		"topics.yml": `- hosts: all
  tasks:
  - kafka_topic: {name: "{{ a }}", replica_factor: 1}
  - kafka_topic: {name: "{{ b }}", replica_factor: 3}`,
		"queues.yml": `- hosts: all
  tasks:
  - rabbitmq_queue: {name: "{{ a }}", durable: false}
  - rabbitmq_queue: {name: "{{ b }}"}`,
	} {
		t.Run(name, func(t *testing.T) {
			inv := readTexts(t, name, text+"\n")
			require.Len(t, inv.Clusters[0].Streams, 2, warningsOf(inv))
		})
	}
}
