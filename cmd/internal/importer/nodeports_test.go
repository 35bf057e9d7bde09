package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNodePortRequestedTwice(t *testing.T) {
	const pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: mq, labels: {app: mq}}\nspec: {containers: [{name: mq, image: rabbitmq}]}\n"
	const port = "{port: 5672, nodePort: 30001}"
	service := func(name, app, ports string) string {
		return "---\napiVersion: v1\nkind: Service\nmetadata: {name: " + name + "}\nspec: {type: NodePort, selector: {app: " + app + "}, ports: [" + ports + "]}\n"
	}
	for _, c := range []struct {
		text  string
		twice bool
	}{
		{pod + service("a", "mq", port), false},
		{pod + service("a", "mq", port+", {port: 80, nodePort: 30001}"), true},
		{pod + service("a", "mq", port+", {port: 80, nodePort: 30001, protocol: UDP}"), false},
		{pod + service("a", "mq", port) + service("b", "web", port), true},
		{pod + service("a", "web", port) + service("b", "web", port), false},
		{"kraft: {enabled: true}\nexternalAccess: {enabled: true, controller: {service: {type: NodePort, nodePorts: [30001, 30001, 30002]}}}", true},
		{"apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec: {zookeeper: {replicas: 1}, kafka: {replicas: 1, listeners: [{name: out, port: 9094, type: nodeport, " +
			"configuration: {bootstrap: {nodePort: 30001}, brokers: [{broker: 0, nodePort: 30001}]}}]}}", true},
	} {
		_, notes := importedFrom(t, "mq.yaml", c.text, "alternative.yaml", service("c", "mq", port))
		require.Equal(t, c.twice, strings.Contains(notes, "30001 is requested twice"), c.text)
	}
}
