package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyRelatedLeftoversMakeAFaultProbable(t *testing.T) {
	const compose = `services:
  k:
    image: apache/kafka:3.9.1
    environment: {KAFKA_NODE_ID: 2, KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_CONTROLLER_QUORUM_VOTERS: "1@k:9093"}
    `
	for leftover, want := range map[string]string{
		"blkio_config: {weight: 300}":              "broken ",
		"volumes: [./notes.xml:/srv/notes.xml:ro]": "broken ",
		"command: sh -c 'kafka-storage.sh version-mapping --release-version 3.8; /etc/kafka/docker/run'": "broken ",
		"volumes: [./notes.xml:/usr/notes.xml:ro]":                                                       "probably-broken ",
		"volumes: [./opt:/opt]":         "probably-broken ",
		"volumes: [./ca:/etc/kafka/ca]": "broken ",
		"env_file: absent.env":          "probably-broken ",
	} {
		inv, err := Read([]File{{"compose.yaml", []byte(compose + leftover)}}, Options{})
		require.NoError(t, err)
		require.NotEmpty(t, inv.Clusters[0].Reading.Unread, leftover)
		require.Contains(t, summary(inv), want, leftover)
	}
}
