package importer

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
)

func TestOriginsAreInTheValues(t *testing.T) {
	files := map[string][]byte{
		"c/Chart.yaml":  []byte("name: mq\nversion: 1.0.0\n"),
		"c/values.yaml": []byte("size: 3\nlimits:\n  beat: 20\nconf:\n  consumer_timeout: 900000\n"),
		"c/templates/mq.yaml": []byte(`apiVersion: rabbitmq.com/v1beta1
kind: RabbitmqCluster
metadata: {name: mq}
spec:
  replicas: {{ .Values.size }}
  image: rabbitmq:3.13
  rabbitmq:
    additionalConfig: |
      cluster_partition_handling = autoheal
      {{- range $k, $v := .Values.conf }}
      {{ $k }} = {{ $v }}
      {{- end }}
      heartbeat = {{ .Values.limits.beat }}
`),
	}
	inv, err := Read(givenFiles(files, "c", "values.yaml"), inFolder(files))
	require.NoError(t, err)
	c := inv.Clusters[0]
	require.Equal(t, "c/values.yaml:1:7", c.Setting(models.Topology, "nodes").At.String())
	beat := c.Setting(models.Broker, "heartbeat")
	require.Equal(t, "c/values.yaml:3:9 limits.beat", beat.At.String()+" "+beat.Key)
	require.Equal(t, "c/values.yaml:5:3", c.Setting(models.Broker, "consumer_timeout").At.String())
	require.Equal(t, "c/templates/mq.yaml", c.Setting(models.Broker, "cluster_partition_handling").At.File)
}
