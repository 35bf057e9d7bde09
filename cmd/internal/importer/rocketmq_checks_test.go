package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The expectations were observed with RocketMQ's own jars of these versions.
func TestRocketMQByVersion(t *testing.T) {
	const both = "enableDLegerCommitLog=true\ndLegerGroup=g\ndLegerPeers=n0-a:40911\ndLegerSelfId=n0\nenableControllerMode=true"
	for _, c := range []struct{ lines, warning, with, without string }{
		{"flushDiskType=SYNC_FLUSH ", "ignores the setting", "5.1.4", "5.2.0"},
		{"brokerIP1=10.0.0.1 ", "part of the address", "4.9.7", "5.3.3"},
		{both, "does not start", "5.3.3", "4.9.7"},
	} {
		for _, version := range []string{c.with, c.without} {
			inv, err := Read([]File{{"broker.conf", []byte("brokerName=a\n" + c.lines + "\n")}}, Options{Version: version})
			require.NoError(t, err)
			require.Equal(t, version == c.with, strings.Contains(warningsOf(inv), c.warning), "%s: %s", version, c.lines)
		}
	}
}

// BrokerStartup overwrites haListenPort with listenPort+1 before 5.1.1.
func TestHAPortByVersion(t *testing.T) {
	const host = "brokerIP1=10.0.0.5\nnamesrvAddr=10.0.0.1:9876\n"
	for _, c := range []struct {
		version, first, second string
		overlap                bool
	}{
		{"4.9.7", "20912", "20922", true},
		{"5.1.0", "20912", "20922", true},
		{"5.1.1", "20912", "20922", false},
		{"5.3.3", "20912", "0", false},
		{"5.3.3", "0", "20922", true},
	} {
		inv, err := Read([]File{
			{"a.conf", []byte(host + "brokerName=a\nstorePathRootDir=/a\nlistenPort=10911\nhaListenPort=" + c.first)},
			{"b.conf", []byte(host + "brokerName=b\nstorePathRootDir=/b\nlistenPort=10912\nhaListenPort=" + c.second)},
		}, Options{Version: c.version})
		require.NoError(t, err)
		require.Equal(t, c.overlap, strings.Contains(warningsOf(inv), "do not both start"), c)
	}
}

func TestReplicationPortByVersion(t *testing.T) {
	files := map[string][]byte{
		"m.conf": []byte("brokerName=a\nbrokerId=0\nbrokerIP2=10.0.0.5\nhaListenPort=20912"),
		"s.conf": []byte("brokerName=a\nbrokerId=1\nbrokerRole=SLAVE"),
		"compose.yaml": []byte(`services:
  m: {image: apache/rocketmq, command: sh mqbroker -c /b.conf, volumes: ["./m.conf:/b.conf"], ports: ["10911:10911", "20912:20912"]}
  s: {image: apache/rocketmq, command: sh mqbroker -c /b.conf, volumes: ["./s.conf:/b.conf"]}`),
	}
	for version, unreachable := range map[string]bool{"4.9.7": true, "5.3.3": false} {
		opt := inFolder(files)
		opt.Version = version
		inv, err := Read(givenFiles(files, ".", "compose.yaml"), opt)
		require.NoError(t, err)
		require.Equal(t, unreachable, strings.Contains(warningsOf(inv), "slaves replicate from port 10912"), version)
	}
}
