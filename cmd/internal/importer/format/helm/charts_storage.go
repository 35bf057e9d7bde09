package helm

import (
	"cmp"
	"path"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/auditrecord"
)

// This file finds the address of the data that a chart's servers keep.

// identify returns the claim that the values name, or else the StatefulSet after which the claims of a part of the chart are named.
func (c *chartReader) identify(name string, part, volume *source.Tree) deployment.Volume {
	v := deployment.Volume{"namespace": cmp.Or(c.Values.Str("namespaceOverride"), c.Namespace)}
	if c.preset.Name == "bitnami/rabbitmq" && !c.legacy {
		v[auditrecord.NodeName], v[auditrecord.SubPath] = c.spellNodeName(v["namespace"]), path.Clean(volume.Str("subPath"))
	}
	if claim := cmp.Or(volume.Str("existingClaim"), volume.Str("persistentVolumeClaimName")); claim != "" {
		v["claim"] = claim
		return v
	}

	v["fullname"] = c.spellFullName(c.Values, c.model)
	isGuessed := c.legacy && c.Version == "" // by the keys, so a further key could seem to upgrade the chart
	if name == "zookeeper" {
		v[auditrecord.StatefulSet] = c.spellFullName(part, name)
	} else if c.preset.Name == "bitnami/kafka" && !isGuessed {
		v[auditrecord.Component] = name
	}
	return v
}

// spellFullName follows Helm's convention: the name of the release, followed by that of the chart unless it contains it.
func (c *chartReader) spellFullName(values *source.Tree, chart string) string {
	chart, full := cmp.Or(values.Str("nameOverride"), chart), c.Name
	if full == "" {
		full = source.UnknownValue + chart + source.UnknownValue
	} else if !strings.Contains(full, chart) {
		full += "-" + chart
	}
	return cmp.Or(values.Str("fullnameOverride"), full)
}

// spellNodeName returns the name of the first node of Bitnami's chart for RabbitMQ, which is that of its data directory (statefulset.yaml).
func (c *chartReader) spellNodeName(namespace string) string {
	full := c.spellFullName(c.Values, c.model)
	pod := "rabbit@" + full + "-0"
	if c.Values.Str("clustering", "addressType") == "ip" {
		return pod
	}

	service := full + "-" + cmp.Or(c.Values.Str("servicenameOverride"), "headless")
	return strings.Join([]string{pod, service, cmp.Or(namespace, source.UnknownValue), "svc", cmp.Or(c.Values.Str("clusterDomain"), "cluster.local")}, ".")
}
