package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOldBitnamiVariables(t *testing.T) {
	const service = `services: {mq: {environment: {RABBITMQ_CLUSTER_NODE_NAME: "", RABBITMQ_DISK_FREE_LIMIT: '"2GB"'}, image: bitnami/rabbitmq:`
	scenario, notes := importedFrom(t, "compose.yaml", service+"3.7.9}}")
	require.Contains(t, scenario, "disk_free_limit: 2000000000")
	require.NotContains(t, notes, "RABBITMQ_")
	_, notes = importedFrom(t, "compose.yaml", service+"3.8}}")
	require.Contains(t, notes, "ignores this variable")
}

func TestRelativeDiskLimitWithUnknownMemory(t *testing.T) {
	_, notes := importedFrom(t, "mq.yaml", `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  template: {spec: {containers: [{name: mq, image: bitnami/rabbitmq, volumeMounts: [{name: d, mountPath: /bitnami}]}]}}
  volumeClaimTemplates: [{metadata: {name: d}, spec: {resources: {requests: {storage: 5Gi}}}}]`)
	require.Contains(t, notes, "relative to the memory, which no file sets")
}
