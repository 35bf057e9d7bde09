package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMovedFolderGetsNoFilesFromElsewhere(t *testing.T) {
	files := map[string][]byte{"broker.conf": []byte("brokerName=x"), "one/a.conf": []byte("brokerName=a"),
		"compose.yaml": []byte("services: {a: {image: apache/rocketmq, command: sh mqbroker -c /conf/a.conf, volumes: ['/home/me/one:/conf']}}")}
	inv, err := Read(givenFiles(files, ".", "compose.yaml"), inFolder(files))
	require.NoError(t, err)
	require.Contains(t, warningsOf(inv), "one/a.conf is read in its place")
	require.NotContains(t, warningsOf(inv), "broker.conf is read in its place")
}

func TestMissingMountedScript(t *testing.T) {
	_, notes := importedFrom(t, "compose.yaml", "services: {mq: {image: 'rabbitmq:3.13', volumes: ['./join.sh:/opt/join.sh']}}")
	require.Regexp(t, `join\.sh.*not found`, notes)
}

func TestMountHidesScriptOfImage(t *testing.T) {
	const script = "echo brokerName=a >/b.conf\necho flushDiskType=SYNC_FLUSH >>/b.conf\nmqbroker -c /b.conf"
	files := []string{"pod.yaml", `apiVersion: v1
kind: Pod
metadata: {name: broker}
spec:
  containers: [{name: broker, image: me/rocketmq-broker, volumeMounts: [{name: s, mountPath: /app/go.sh}]}]
  volumes: [{name: s, hostPath: {path: /srv/other.sh}}]`,
		"Dockerfile", "FROM java\nCOPY bin/ /app/\nCMD /app/go.sh", "bin/go.sh", script}
	scenario, notes := importedFrom(t, files...)
	require.NotContains(t, scenario, ": SYNC_FLUSH")
	require.Contains(t, notes, "other.sh was not found")
	scenario, _ = importedFrom(t, append(files, "other.sh", script)...)
	require.Contains(t, scenario, ": SYNC_FLUSH")
}
