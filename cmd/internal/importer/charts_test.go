package importer

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBitnamiRejectsOtherImages(t *testing.T) {
	notes := func(version, values string) string {
		_, notes := importedFrom(t, "values.yaml", values, "Chart.yaml",
			"name: app\nversion: 1.0.0\ndependencies: [{name: kafka, repository: 'https://charts.bitnami.com/bitnami', version: "+version+"}]")
		return notes
	}
	const own, want = "kafka: {image: {registry: example.org}}\n", "refuses to install"
	require.Contains(t, notes("31.1.0", own), want)
	require.NotContains(t, notes("31.0.0", own), want)
	require.NotContains(t, notes("31.1.0", own+"global: {security: {allowInsecureImages: true}}"), want)
	require.NotContains(t, notes("31.1.0", "kafka: {image: {repository: bitnami/kafka}}"), want)
}

func TestSettingsInTheTemplatesOfACopiedChart(t *testing.T) {
	const modern = "controller: {replicaCount: 3}\nkraft: {enabled: true}\nlisteners: {client: {protocol: PLAINTEXT}}\nprovisioning: {enabled: false}\n"
	const legacy = "replicaCount: 3\ndefaultReplicationFactor: 1\noffsetsTopicReplicationFactor: 3\ndeleteTopicEnable: true\nprovisioning: {enabled: false}\n"
	for _, c := range []struct{ version, values, template, factor, note string }{
		{"26.0.0", modern, "    default.replication.factor=2", "2", "assumed to apply"},
		{"26.0.0", modern, "{{/*\ndefault.replication.factor=2\n*/}}", "1", "a copy of"},
		{"26.0.0", modern + "extraConfig: default.replication.factor=3", "default.replication.factor=2", "3", "another value is simulated"},
		{"20.0.0", legacy, "- name: KAFKA_CFG_DEFAULT_REPLICATION_FACTOR\n  value: '2'", "2", "assumed to apply"},
	} {
		scenario, notes := importedFrom(t, "values.yaml", c.values, "templates/configmap.yaml", c.template,
			"Chart.yaml", "name: kafka\nhome: https://github.com/bitnami/charts\nversion: "+c.version)
		require.Contains(t, scenario, "default.replication.factor: "+c.factor, notes)
		require.Contains(t, notes, c.note)
	}
}
