package importer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLimitsFollowTheirSources(t *testing.T) {
	const (
		service = "services:\n  a: {image: rabbitmq, %s}"
		release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: bus}\nspec:\n" +
			"  chart: {spec: {chart: %s, version: '%s', sourceRef: {kind: HelmRepository, name: bitnami}}}\n  values: {%s}"
		pool = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: k}\n" +
			"spec: {kafka: {version: 4.1.0, resources: {limits: {cpu: 500m, memory: 1Gi}}}}\n---\n" +
			"apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\nmetadata: {name: p, labels: {strimzi.io/cluster: k}}\n" +
			"spec: {replicas: 3, roles: [controller, broker], %s}"
	)
	for text, want := range map[string][2]string{ // cores, memory
		fmt.Sprintf(service, "cpuset: '0'"):                          {"1"},
		fmt.Sprintf(service, "cpuset: '0-3,2,8'"):                    {"5"},
		fmt.Sprintf(service, "cpuset: '0-99999999999'"):              {},
		fmt.Sprintf(service, "cpuset: '0-7', cpus: 2"):               {"2"},
		fmt.Sprintf(service, "cpuset: '0-1', cpus: 6"):               {"2"},
		fmt.Sprintf(service, "cpu_quota: 50000"):                     {"0.5"},
		fmt.Sprintf(service, "cpu_quota: 150000, cpu_period: 50000"): {"3"},
		fmt.Sprintf(service, "cpu_quota: -1"):                        {},

		fmt.Sprintf(release, "rabbitmq", "16.0.14", "replicaCount: 1"):                 {"0.375", "384MiB"},
		fmt.Sprintf(release, "rabbitmq", "13", "replicaCount: 1"):                      {"0.375", "384MiB"},
		fmt.Sprintf(release, "rabbitmq", "", "replicaCount: 1"):                        {"0.375", "384MiB"},
		fmt.Sprintf(release, "rabbitmq", "12.15.0", "replicaCount: 1"):                 {},
		fmt.Sprintf(release, "rabbitmq", "16.0.14", "resourcesPreset: none"):           {},
		fmt.Sprintf(release, "rabbitmq", "16.0.14", "resources: {requests: {cpu: 1}}"): {},
		fmt.Sprintf(release, "kafka", "28.0.0", "controller: {replicaCount: 3}"):       {"0.75", "768MiB"},
		fmt.Sprintf(release, "kafka", "27.1.2", "controller: {replicaCount: 3}"):       {},
		fmt.Sprintf(release, "kafka", "", "replicaCount: 3"):                           {},

		fmt.Sprintf(pool, ""): {"0.5", "1GiB"},
		fmt.Sprintf(pool, "resources: {requests: {cpu: '4'}}"): {},
		fmt.Sprintf(pool, "resources: {limits: {cpu: '4'}}"):   {"4"},
	} {
		keys := importText(t, text).Keys()
		require.Equal(t, want, [2]string{keys["cpu.cores"], keys["cpu.memory"]}, text)
	}
}
