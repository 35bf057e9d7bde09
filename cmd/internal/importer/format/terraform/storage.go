package terraform

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file finds what Terraform cannot change about a managed cluster without destroying it.

// The arguments that force a new resource in the provider for AWS (internal/service/kafka/cluster.go and mq/broker.go), each followed by
// its names in the usual modules.
var (
	fixedInMSK = [][]string{{"client_subnets", "broker_node_client_subnets", "subnet_ids"}, {"security_groups", "broker_node_security_groups"},
		{"encryption_at_rest_kms_key_arn"}}
	fixedInMQ = [][]string{{"subnet_ids"}, {"kms_key_id"}}
)

// identify returns the address and the name of a managed cluster, and some of its arguments.
func (m *Module) identify(b *hclsyntax.Block, fixed [][]string) deployment.Volume {
	v := deployment.Volume{"address": m.spellAddress(b), "name": m.own(b, "cluster_name", "broker_name", "service_name", "cluster_id").Str()}
	if b.Type == "module" && v["name"] == "" {
		v["name"] = m.own(b, "name").Str()
	}

	for _, names := range fixed {
		first := len(m.evaluated)
		v[names[0]] = joinSet(m.attribute(b.Body, names...).Texts())
		v[names[0]+".resources"] = m.listResources(first)
	}
	return v
}

func joinSet(names []string) string {
	return strings.Join(slices.Sorted(slices.Values(names)), ",")
}

// listResources returns the resources to which the expressions since an index of evaluated refer. They stand for IDs that only AWS knows.
func (m *Module) listResources(first int) string {
	var addresses []string
	for _, e := range m.evaluated[first:] {
		for _, reference := range e.Variables() {
			if address := addressOf(reference); strings.HasPrefix(address, "aws_") {
				addresses = append(addresses, address)
			}
		}
	}

	if addresses == nil || slices.ContainsFunc(addresses, m.isAdopted) {
		return source.UnknownValue
	}
	return joinSet(source.Distinct(addresses))
}

// spellAddress returns the address under which Terraform's state has a resource or a module, unless that can be an earlier one.
func (m *Module) spellAddress(b *hclsyntax.Block) string {
	own := strings.TrimPrefix(b.Type+"."+strings.Join(b.Labels, "."), "resource.")
	if m.isAdopted(own) || source.Unset(m.prefix) {
		return source.UnknownValue
	}
	return m.prefix + own
}

// isAdopted reports whether a moved or import block gives an existing object an address.
func (m *Module) isAdopted(address string) bool {
	return slices.ContainsFunc(m.blocks, func(b *hclsyntax.Block) bool {
		to := b.Body.Attributes["to"]
		return (b.Type == "moved" || b.Type == "import") && to != nil && len(to.Expr.Variables()) > 0 && addressOf(to.Expr.Variables()[0]) == address
	})
}
