package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBrokerInProxyReadsDefaultFile(t *testing.T) {
	for command, reads := range map[string]bool{"mqbroker --enable-proxy": true, "mqproxy -pm local": true, "mqbroker": false} {
		scenario, _ := importedFrom(t, "compose.yaml", `
services:
  broker:
    image: apache/rocketmq:5.1.3
    volumes: [./b.conf:/home/rocketmq/rocketmq-5.1.3/conf/broker.conf]
    command: sh `+command, "b.conf", "brokerName=a\nflushDiskType=SYNC_FLUSH\n")
		require.Equal(t, reads, strings.Contains(scenario, "flushDiskType: SYNC_FLUSH"), command)
	}
}

func TestDLedgerStoresUnderTheRoot(t *testing.T) {
	const service = "services: {b: {image: 'apache/rocketmq:4.9.2', command: sh mqbroker -c /b.conf, volumes: ['./b.conf:/b.conf', "
	const conf = "enableDLegerCommitLog=true\ndLegerSelfId=n0\ndLegerPeers=n0-b:1;n1-c:1;n2-d:1\nstorePathRootDir=/one\nstorePathCommitLog=/two"
	_, notes := importedFrom(t, "compose.yaml", service+"'./d:/one']}}", "b.conf", conf)
	require.NotContains(t, notes, "no volume")
	_, notes = importedFrom(t, "compose.yaml", service+"'./d:/two']}}", "b.conf", conf)
	require.Contains(t, notes, "/one/dledger-n0")
}

func TestUnloadedFileWithOnlyAnAddress(t *testing.T) {
	inv := readTexts(t, "compose.yml", `services: {b: {image: "apache/rocketmq:4.9.7", command: sh mqbroker, volumes: ["./broker.conf:/etc/broker.conf"]}}`,
		"broker.conf", "brokerIP1=192.0.2.1\n")
	require.Contains(t, warningsOf(inv), "the file is mounted but was not read")
}
