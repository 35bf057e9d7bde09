package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNewestKeyDecidesTheChart(t *testing.T) {
	const newer = "defaultInitContainers: {volumePermissions: {enabled: true}}\n"
	for values, want := range map[string]string{"": "3.9", newer: "4.0", newer + "replicaCount: 3": "4.0"} {
		inv, err := Read([]File{{"values.yaml", []byte("kraft: {enabled: true}\n" + values)}}, Options{Chart: "bitnami/kafka"})
		require.NoError(t, err)
		require.Contains(t, inv.Clusters[0].Version.Value, want, values)
	}
}

func TestKeysThatChart32Lacks(t *testing.T) {
	const values = "controller: {replicaCount: 3}\nextraConfig: num.partitions=2\nexternalAccess: {enabled: true, autoDiscovery: {enabled: true}}\n"
	const install = "helm install bus bitnami/kafka -f bus.yaml"
	_, notes := importedFrom(t, "bus.yaml", values, "install.sh", install)
	require.Contains(t, notes, "since its version 32")
	_, notes = importedFrom(t, "bus.yaml", values, "install.sh", install+" --version 32.4.0")
	require.NotContains(t, notes, "since its version 32")
	require.NotContains(t, notes, "rbac.create")
}
