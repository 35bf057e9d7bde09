package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPodsOfAGivenWorkloadCountOnce(t *testing.T) {
	const spec = `{containers: [{name: kafka, image: "confluentinc/cp-kafka:7.6.0", env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zk:2181"}]}]}`
	for owner, want := range map[string]string{"kafka": "2", "other": "3"} {
		inv := readTexts(t, "dump.yaml", `apiVersion: v1
kind: Pod
metadata: {name: kafka-0, ownerReferences: [{kind: StatefulSet, name: `+owner+`}]}
spec: `+spec+`
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kafka}
spec: {replicas: 2, template: {spec: `+spec+`}}
`)
		require.Equal(t, want, inv.Clusters[0].Topological("brokers"))
	}
}

func TestDockerfileSearchStaysInTheRepository(t *testing.T) {
	for mark, found := range map[string]bool{"chart/.git/HEAD": false, ".git/HEAD": true} {
		inv := readTexts(t, "chart/k8s/mq.yaml", `apiVersion: v1
kind: Pod
metadata: {name: rabbitmq}
spec: {containers: [{name: rabbitmq, image: "registry.example.com/own/rabbitmq:4.1.3"}]}
`, "chart/Chart.yaml", "name: mq", mark, "", "README.md", "", "rabbitmq/Dockerfile", "FROM rabbitmq:3.9\n")
		if found {
			require.Contains(t, warningsOf(inv), "assumed to be built from")
		} else {
			require.NotContains(t, warningsOf(inv), "assumed to be built from")
		}
	}
}
