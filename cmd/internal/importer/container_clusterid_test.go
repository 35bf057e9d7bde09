package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestClusterIDInAVolume(t *testing.T) {
	const set = `apiVersion: apps/v1
kind: StatefulSet
metadata: {name: k}
spec:
  replicas: 3
  volumeClaimTemplates: [{metadata: {name: own}}]
  template:
    spec:
      volumes: [{name: shared, nfs: {path: /}}]
      containers:
      - image: apache/kafka:3.9.0
        volumeMounts: [{name: VOLUME, mountPath: /d}]
        command:
        - sh
        - -c
        - |
          if [ CONDITION ]; then /opt/kafka/bin/kafka-storage.sh random-uuid > /d/cluster-id; fi
          /opt/kafka/bin/kafka-storage.sh format -t $(cat /d/cluster-id)
          /opt/kafka/bin/kafka-server-start.sh /opt/kafka/config/kraft/server.properties
`
	for _, c := range []struct{ volume, condition, want string }{
		{"own", "$HOSTNAME = k-0", "cluster id from a volume that it does not share"},
		{"own", "! -f /d/cluster-id", "each server generates its own cluster id"},
		{"shared", "$HOSTNAME = k-0", ""},
	} {
		inv, err := Read([]File{{"k.yaml", []byte(strings.NewReplacer("VOLUME", c.volume, "CONDITION", c.condition).Replace(set))}}, Options{})
		require.NoError(t, err)
		require.Contains(t, warningsOf(inv), c.want)
		require.Equal(t, c.want != "", strings.Contains(warningsOf(inv), "cluster id"), c)
	}
}
