package importer

import "testing"

func TestFlawsOfTheRuntime(t *testing.T) {
	requireFlawsFound(t, `
-- compose.yaml --
services:
  r: {image: "rabbitmq:3.13", hostname: r, environment: [A=b], volumes: ["./r:/var/lib/rabbitmq"]}
  k:
    image: apache/kafka:3.9.1
    volumes: ["./k:/tmp/kafka-logs"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: C
      KAFKA_LISTENERS: PLAINTEXT://k:9092,C://k:9093
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,C:PLAINTEXT,SSL:SSL
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_HEAP_OPTS: -Xms512m -Xmx1G
      KAFKA_JMX_PORT: 9101
`, []flaw{
		{"512m", "2g", "-Xms exceeds -Xmx"},
		{"9101", "9093", "a listener has the same port"},
		{"C:PLAINTEXT", "C:SSL", "no setting names a keystore"},
		{"C:PLAINTEXT", "C:SASL_PLAINTEXT", "has no JAAS configuration"},
		{"A=b", "RABBITMQ_QUORUM_DIR=/q", "no volume holds this directory"},
		{"A=b", "RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=-ra wal_sync_method none", "-ra: this option"},
	})
}
