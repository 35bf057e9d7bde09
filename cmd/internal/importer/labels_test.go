package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCommonLabelsReachSelectors(t *testing.T) {
	const resources = `apiVersion: v1
kind: Service
metadata: {name: mq}
spec: {clusterIP: None, selector: {app: other}, ports: [{port: 9092}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq}
spec:
  serviceName: mq
  selector: {matchLabels: {app: mq}}
  template:
    metadata: {labels: {app: mq}}
    spec:
      containers:
        - name: kafka
          image: confluentinc/cp-kafka:7.4.0
          env:
            - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://mq-0.mq:9092"}
`
	for labels, warned := range map[string]bool{"": true, "commonLabels: {app: shop}\n": false} {
		files := map[string][]byte{"mq.yaml": []byte(resources), "kustomization.yaml": []byte("resources: [mq.yaml]\n" + labels)}
		_, notes := imported(t, givenFiles(files, "", "kustomization.yaml"), inFolder(files))
		require.Equal(t, warned, strings.Contains(notes, "does not select"), notes)
	}
}
