package audit

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
)

func TestSyncMasterWithoutSlave(t *testing.T) {
	for version, found := range map[string]bool{"4.9": true, "5.3": false} { // since 5.0, inSyncReplicas decides
		c := audited(t, read(t, importer.Options{Version: version}, "broker.conf\nbrokerName=a\nbrokerRole=SYNC_MASTER\n", `compose.yaml
services:
  ns: {image: apache/rocketmq, command: sh mqnamesrv}
  a: {image: apache/rocketmq, command: "sh mqbroker -n ns:9876 -c /broker.conf", volumes: ["./broker.conf:/broker.conf"]}
`), 0)
		require.Equal(t, found, c.Findings[0].ID == "no-slave" && c.Findings[0].Healthy, version)
	}
}

func TestTwoBrokersAreAdvisedAThird(t *testing.T) {
	p := read(t, importer.Options{Nodes: 2}, "server.properties\nzookeeper.connect=zk:2181\ndefault.replication.factor=2\noffsets.topic.replication.factor=2")
	require.Contains(t, audited(t, only(p, laggingID), 1).Findings[0].Plan.Goal.En, "3 brokers")
}
