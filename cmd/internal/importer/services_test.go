package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOneNameServerIsEnough(t *testing.T) {
	for first, want := range map[string]bool{"ns-0.ns": false, "ns-0.typo": true} {
		inv, err := Read([]File{{Name: "mq.yaml", Data: []byte(`
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: ns}
spec:
  serviceName: ns
  replicas: 2
  selector: {matchLabels: {app: ns}}
  template:
    metadata: {labels: {app: ns}}
    spec: {containers: [{name: ns, image: "apache/rocketmq:5.1.3", command: [./mqnamesrv]}]}
---
apiVersion: v1
kind: Service
metadata: {name: ns}
spec: {clusterIP: None, selector: {app: ns}, ports: [{port: 9876}]}
---
apiVersion: v1
kind: Pod
metadata: {name: broker}
spec:
  containers: [{name: broker, image: "apache/rocketmq:5.1.3", command: [./mqbroker, -n, "` + first + `:9876;ns-1.typo:9876"]}]
`)}}, Options{})
		require.NoError(t, err)
		require.Contains(t, warningsOf(inv), "reaches no server")
		broken := false
		for _, f := range inv.Clusters[0].Facts {
			broken = broken || f.Kind == "broken" || f.Kind == "probably-broken"
		}
		require.Equal(t, want, broken, warningsOf(inv))
	}
}

func TestDeploymentAdvertisesItsPodName(t *testing.T) {
	for _, c := range []struct {
		kind, env string
		want      bool
	}{
		{"Deployment", "", true},
		{"Deployment", "{name: KAFKA_CFG_ADVERTISED_LISTENERS, value: 'PLAINTEXT://:9092'}", true},
		{"Deployment", "{name: KAFKA_CFG_ADVERTISED_LISTENERS, value: 'PLAINTEXT://mq:9092'}", false},
		{"StatefulSet", "", false},
	} {
		inv := readTexts(t, "mq.yaml", `apiVersion: apps/v1
kind: `+c.kind+`
metadata: {name: mq}
spec: {template: {spec: {containers: [{name: mq, image: "bitnami/kafka:3.1.0", env: [
  {name: KAFKA_CFG_ZOOKEEPER_CONNECT, value: z}, `+c.env+`]}]}}}
`)
		require.Equal(t, c.want, strings.Contains(warningsOf(inv), "the name of its pod"), c)
	}
}

func TestYandexCreatesNoTopicsByDefault(t *testing.T) {
	for setting, want := range map[string]bool{"": true, "auto_create_topics_enable = true": false} {
		text := "resource \"yandex_mdb_kafka_cluster\" \"bus\" {\nconfig {\nkafka {\nkafka_config {\n" + setting + "\n}\n}\n}\n}"
		inv, err := Read([]File{{"main.tf", []byte(text)}}, Options{})
		require.NoError(t, err)
		require.Equal(t, want, inv.Clusters[0].ExplicitTopics)
	}
}
