package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStrimziValidation(t *testing.T) {
	const head = "apiVersion: kafka.strimzi.io/v1beta2\nmetadata: {name: c, annotations: {strimzi.io/kraft: enabled, strimzi.io/node-pools: enabled}}\n"
	const two = "roles: [broker, controller], replicas: 2, "
	listener := func(keys string) string { return "listeners: [{name: a, port: 9094, " + keys + "}]" }
	for want, c := range map[string]struct{ kafka, pool string }{
		"":                             {listener("type: loadbalancer, tls: false, configuration: {bootstrap: {nodePort: 30000}}"), two},
		"needs at least two brokers":   {"", "roles: [broker, controller], replicas: 1"},
		"min.isr: the value exceeds":   {"config: {transaction.state.log.min.isr: 3}", two},
		"are reserved":                 {"listeners: [{name: a, port: 9999}]", two},
		"type=route needs tls=true":    {listener("type: route, tls: false"), two},
		"type=tls needs tls=true":      {listener("type: internal, tls: false, authentication: {type: tls}"), two},
		"configuration.bootstrap.host": {listener("type: ingress, tls: true"), two},
		"configuration.brokers":        {listener("type: ingress, configuration: {bootstrap: {host: h}}"), two},
		"host needs type=route":        {listener("type: nodeport, configuration: {brokers: [{host: h}]}"), two},
		"needs volumes":                {"", two + "storage: {type: jbod}"},
		"needs size":                   {"", two + "storage: {type: persistent-claim}"},
		"only since Kafka 3.7":         {"version: 3.6.0", two + "storage: {type: jbod, volumes: [{id: 0}, {id: 1}]}"},
		"request exceeds the limit":    {"", two + "resources: {requests: {memory: 2Gi}, limits: {memory: 1Gi}}"},
	} {
		text := head + "kind: Kafka\nspec: {cruiseControl: {}, kafka: {" + c.kafka + "}}\n---\n" + head + "kind: KafkaNodePool\nspec: {" + c.pool + "}"
		inv, err := Read([]File{{"kafka.yaml", []byte(text)}}, Options{})
		require.NoError(t, err, want)
		if want == "" {
			require.NotContains(t, warningsOf(inv), "does not create")
		}
		require.Contains(t, warningsOf(inv), want)
	}
}

func TestStrimziDependencyImpliesTheVersion(t *testing.T) {
	for _, c := range []struct {
		chart, own string
		implied    bool
	}{{"0.39.0", "", true}, {"^0.39.0", "", true}, {"0.39.x", "", true}, {">=0.39.0", "", false}, {"0.39.0", ", version: 3.5.1", false}} {
		scenario, _ := importedFrom(t, "Chart.yaml", "name: bus\nversion: 1.0.0\ndependencies: [{name: strimzi-kafka-operator, version: '"+c.chart+"'}]",
			"templates/kafka.yaml", "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: bus}\nspec: {zookeeper: {replicas: 3}, kafka: {replicas: 3"+c.own+"}}")
		if c.implied {
			require.Regexp(t, `version: "3.6.1" .*Strimzi 0.39`, scenario)
		} else {
			require.NotContains(t, scenario, "Strimzi 0.39")
		}
	}
}
