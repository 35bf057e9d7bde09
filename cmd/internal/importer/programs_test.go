package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestProgramsAndOptions(t *testing.T) {
	requireFlawsFound(t, `
-- compose.yaml --
services:
  ns: {image: "apache/rocketmq:5.3.1", command: ./mqnamesrv}
  a: {image: "apache/rocketmq:5.3.1", command: "sh mqbroker -n ns:9876", volumes: ["./a:/home/rocketmq/store"]}
`, []flaw{
		{"/home/rocketmq/store", "/home/rocketmq/", "this mount hides all that the image has in /home/rocketmq;"},
		{"./mqnamesrv", "mqnamesrv", "mqnamesrv is not on the PATH"},
		{"sh mqbroker -n ns:9876", "sh -c 'mqbroker -n ns:9876'", "mqbroker is not on the PATH"},
		{"sh mqbroker", "sh bin/mqbroker", "is not known to have ./bin/mqbroker"},
		{"sh mqbroker", "/home/rocketmq/rocketmq-4.9.4/bin/mqbroker", "is not known to have /home"},
		{"sh mqbroker", "sh mqbroker -m", "-m: this option of mqbroker was not read"},
	})
}

func TestCommandWithoutProgram(t *testing.T) {
	for command, fails := range map[string]bool{"- echo hello": true, "--override a=b": true, "/etc/kafka/docker/run": false} {
		_, notes := importedFrom(t, "compose.yaml", "services: {kafka: {image: 'apache/kafka:3.9.1', command: '"+command+"'}}")
		require.Equal(t, fails, strings.Contains(notes, "instead of a program, so the server does not start"), command)
	}
}

func TestStoreUnderTmpIsWritable(t *testing.T) {
	const compose = `services:
  a: {image: "apache/rocketmq:5.3.1", command: "sh mqbroker -c /etc/broker.conf", volumes: ["./broker.conf:/etc/broker.conf"]}`
	for dir, fails := range map[string]bool{"/tmp/store": false, "/data/store": true, "/home/rocketmq/data": false, "/home/shop/store": true} {
		_, notes := importedFrom(t, "compose.yaml", compose, "broker.conf", "storePathRootDir="+dir)
		require.Equal(t, fails, strings.Contains(notes, "cannot create"), dir)
	}
}

func TestUnknownHomeIsNotNamed(t *testing.T) {
	_, notes := importedFrom(t, "compose.yaml", `services: {a: {image: "shop/rocketmq:4.8.0", command: sh mqbroker, volumes: ["./data:/data"]}}`)
	require.Contains(t, notes, "the data directory is ~/store/commitlog")
}

func TestAddedPluginReadsItsVariables(t *testing.T) {
	_, notes := importedFrom(t, "compose.yaml", "services: {mq: {build: ., environment: [AUTOCLUSTER_DELAY=5]}}",
		"Dockerfile", "FROM rabbitmq:3.6\nRUN rabbitmq-plugins enable --offline autocluster")
	require.NotContains(t, notes, "ignores this variable")
}

func TestVariableInABranchThatIsNotTaken(t *testing.T) {
	_, notes := importedFrom(t, "compose.yaml", "services: {kafka: {build: ., environment: [DEFAULT_REPLICATION_FACTOR=2]}}",
		"Dockerfile", "FROM debian\nCOPY up.sh /up.sh\nCMD sh /up.sh",
		"up.sh", "echo broker.id=1 > /s.properties\nif [ a = b ]; then echo $DEFAULT_REPLICATION_FACTOR; fi\nkafka-server-start.sh /s.properties")
	require.Contains(t, notes, "only under a condition that does not hold")
}
