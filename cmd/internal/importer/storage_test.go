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
