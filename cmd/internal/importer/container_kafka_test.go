package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSourcedVariablesMergedIntoTheSample(t *testing.T) {
	scenario, notes := importedFrom(t, "compose.yaml", "services: {kafka: {build: ., volumes: ['./extra:/extra', './v:/run/logs']}}",
		"Dockerfile", "FROM alpine\nCOPY e.sh /e.sh\nCMD /e.sh",
		"extra/a.env", "export KAFKA_LOG_RETENTION_HOURS=7 KAFKA_LOG_DIRS=/run/logs$(whoami)",
		"e.sh", `#!/bin/sh
for f in /extra/*.env; do . $f; done
merge /kafka/config/server.properties > /tmp/server.properties
kafka-server-start.sh /tmp/server.properties`)
	require.Contains(t, scenario, "log.retention.hours: 7")
	require.Contains(t, scenario, "offsets.topic.replication.factor: 1")
	require.Contains(t, notes, "merge: this command was not read")
	require.Contains(t, notes, "volume at /run/logs")
}

func TestTimingOfUnknownZooKeeperImage(t *testing.T) {
	scenario, _ := importedFrom(t, "compose.yaml", `
services:
  zk: {image: example/zookeeper, environment: {ZK_SYNC_LIMIT: 12}}
  kafka: {image: "confluentinc/cp-kafka:7.4.0", environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181"}}
`)
	require.Regexp(t, `syncLimit: 12 +# assumed .* ZK_SYNC_LIMIT`, scenario)
}
