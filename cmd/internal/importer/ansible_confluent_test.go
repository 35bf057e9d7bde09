package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestConfluentInventory(t *testing.T) {
	for _, c := range []struct{ all, broker, controller, want string }{
		{},
		{all: "kafka_broker_custom_listeners: {app: {name: APP, port: 9094}}, kafka_broker_jolokia_port: 1, kafka_connect_x: 1"},
		{all: "kafka_broker_custom_listeners: {app: {name: APP, port: 9091}, broker: {port: 9095}}"},
		{all: "kafka_broker_custom_listeners: {app: {name: APP, port: 9094}}", broker: "kafka_broker_custom_listeners: {app: {port: 9091}}", want: "same name or port"},
		{all: "p: 9092, kafka_broker_custom_listeners: {app: {name: APP, port: '{{ p }}'}}", want: "same name or port"},
		{broker: "broker_id: 1", want: "b1 and b2 both have the id 1"},
		{controller: "kafka_controller_custom_properties: {node.id: 9991}", want: "c1 and c3 both have the id 9991"},
		{controller: "node_id: 7", want: "its id 7 is not among the voters"},
		{controller: "kafka_controller_quorum_voters: '9993@c3:9093'", want: "have different voters"},
		{all: "kafka_controller_final_properties: {a: b}", want: "kafka_controller_final_properties: this key was not read"},
		{all: "kraft_migration: true", want: "kraft_migration: this key was not read"},
		{broker: "zookeeper_chroot: /a", want: "zookeeper_chroot: this key was not read"},
	} {
		text := "all: {vars: {" + c.all + "}}\nkafka_broker: {hosts: {b1: {}, b2: {" + c.broker + "}, b3: {}}}\n" +
			"kafka_controller: {hosts: {c1: {}, c2: {}, c3: {" + c.controller + "}}}\n"
		inv, err := Read([]File{{"hosts.yml", []byte(text)}}, Options{})
		require.NoError(t, err)
		require.Contains(t, warningsOf(inv), c.want, text)
		require.Equal(t, c.want == "", warningsOf(inv) == "", warningsOf(inv))
		for _, f := range inv.Clusters[0].Facts {
			require.NotEqual(t, "broken", f.Kind, "extra variables can override an inventory")
		}
	}
}
