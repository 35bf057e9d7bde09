package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPluginOfAnOlderSeries(t *testing.T) {
	for tag, want := range map[string]bool{"3.10.1": true, "3.9.5": false, "3.8": false, "3": false, "latest": false} {
		inv := readTexts(t, "compose.yml", "services: {mq: {build: .}}", "Dockerfile", "FROM rabbitmq:"+tag+`
# COPY rabbitmq_delayed_message_exchange-3.7.0.ez /plugins/
COPY rabbitmq_delayed_message_exchange-3.9.0.ez /plugins/
`)
		require.Equal(t, want, strings.Contains(warningsOf(inv), "may refuse to enable"), tag)
		inv = readTexts(t, "compose.yml", `services: {mq: {image: "rabbitmq:`+tag+`", volumes: ["./rabbitmq_delayed_message_exchange-3.9.0.ez:/plugins/d.ez"]}}`)
		require.Equal(t, want, strings.Contains(warningsOf(inv), "may refuse to enable"), tag)
	}
}

func TestQueueTypeOfMQTTIsNamed(t *testing.T) {
	require.Contains(t, warningsOf(readTexts(t, "rabbitmq.conf", "mqtt.durable_queue_type = quorum\n")), "MQTT subscribers")
}
