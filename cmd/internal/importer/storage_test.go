package importer

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// A change of these qualifiers is simulated too, so it would take whole audits to test them through the gate.
func TestQualifiersOfTheBrokersStorage(t *testing.T) {
	for _, c := range []struct{ file, chart, text, key, want string }{
		{"values.yaml", "bitnami/kafka@32", "controller: {replicaCount: 3}", "component", "controller"},
		{"values.yaml", "bitnami/kafka@32", "controller: {controllerOnly: true}\nbroker: {replicaCount: 3}", "component", "broker"},
		{"values.yaml", "bitnami/kafka@32", "controller: {replicaCount: 1, persistence: {existingClaim: kept}}", "component", ""},
		{"values.yaml", "bitnami/kafka@23", "replicaCount: 3", "component", "kafka"},
		{"values.yaml", "bitnami/kafka", "replicaCount: 3", "component", ""},
		{"main.tf", "", fmt.Sprintf(mskCluster, ""), "kafka_version", "3.9.x"},
	} {
		inv, err := Read([]File{{c.file, []byte(c.text)}}, Options{Chart: c.chart})
		require.NoError(t, err, c.text)

		var found []string
		for _, s := range inv.Clusters[0].Reading.Storage {
			if s.Role == "broker" {
				found = append(found, s.Volumes[0][c.key])
			}
		}
		require.Equal(t, []string{c.want}, found, c.text)
	}
}

// With indices for keys, a further element would seem to replace the resources of those after it.
func TestTheElementsOfASetAreItsInstanceKeys(t *testing.T) {
	const topics = "variable \"topics\" {\ntype = set(string)\ndefault = [\"audit\", \"orders\"]\n}\n" +
		"resource \"kafka_topic\" \"t\" {\nfor_each = var.topics\nname = each.key\nreplication_factor = 3\n}\n"
	inv, err := Read([]File{{"main.tf", []byte(fmt.Sprintf(mskCluster, "") + "\n" + topics)}}, Options{})
	require.NoError(t, err)

	instances := map[string]string{}
	for _, s := range inv.Clusters[0].Reading.Storage {
		if s.Stream != "" {
			instances[s.Stream] = s.Volumes[0]["instance"]
		}
	}
	require.Equal(t, map[string]string{"audit": `kafka_topic.t["audit"]`, "orders": `kafka_topic.t["orders"]`}, instances)
}
