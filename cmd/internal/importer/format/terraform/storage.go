package terraform

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/auditrecord"
)

// This file finds what Terraform cannot change about a managed cluster without destroying it.

// fixedArgument is an argument whose change can force a new resource. The gate knows those for which the direction matters.
type fixedArgument struct {
	path    string   // in the resource, with a slash after each block
	aliases []string // its names in the usual modules
	key     string   // in the address, if that is not its name
	unset   string   // its default
	isID    bool     // it names objects of AWS, which other resources can create
	isKey   bool     // it names a KMS key
}

// The arguments in the provider for AWS (internal/service/kafka/cluster.go, serverless_cluster.go and mq/broker.go). The others that
// force a new resource have one valid value, or are for ActiveMQ.
var (
	fixedInMSK = []fixedArgument{
		{path: "region"},
		{path: "kafka_version"},
		{path: "storage_mode"},
		{path: "broker_node_group_info/client_subnets", aliases: []string{"broker_node_client_subnets", "subnet_ids"}, isID: true},
		{path: "broker_node_group_info/security_groups", aliases: []string{"broker_node_security_groups"}, isID: true},
		{path: "encryption_info/encryption_at_rest_kms_key_arn", isID: true, isKey: true},
		{path: "encryption_info/encryption_in_transit/in_cluster", aliases: inClusterAliases, unset: "true"},
	}
	fixedInServerless = []fixedArgument{
		{path: "region"},
		{path: "vpc_config/subnet_ids", key: auditrecord.ServerlessPrefix + "subnet_ids", isID: true},
		{path: "vpc_config/security_group_ids", key: auditrecord.ServerlessPrefix + "security_group_ids", isID: true},
	}
	fixedInMQ = []fixedArgument{
		{path: "region"},
		{path: "deployment_mode", unset: "SINGLE_INSTANCE"},
		{path: "publicly_accessible", unset: "false"},
		{path: "subnet_ids", isID: true},
		{path: "encryption_options/kms_key_id", isID: true, isKey: true},
		{path: "encryption_options/use_aws_owned_key", unset: "true"},
	}

	inClusterAliases = []string{"encryption_in_transit_in_cluster", "encryption_in_cluster"}
)

// identify returns the address and the name of a managed cluster, and its fixed arguments. One that Terraform ignores can have any value.
func (m *Module) identify(b *hclsyntax.Block, fixed []fixedArgument) deployment.Volume {
	v, isIgnored := m.locate(b), m.readIgnoredChanges(b)
	names := []string{"cluster_name", "broker_name", "service_name", "cluster_id"}
	v["name"] = m.own(b, names...).Str()
	if b.Type == "module" && v["name"] == "" {
		v["name"] = m.own(b, "name").Str()
	}
	if slices.ContainsFunc(names, isIgnored) {
		v["name"] = source.UnknownValue
	}

	for _, argument := range fixed {
		for key, value := range m.readFixed(b, argument) {
			v[key] = value
			if isIgnored(argument.path) {
				v[key] = source.UnknownValue
			}
		}
	}
	return v
}

// readFixed returns the part of an address that an argument gives.
func (m *Module) readFixed(b *hclsyntax.Block, argument fixedArgument) deployment.Volume {
	name, first := path.Base(argument.path), len(m.evaluated)
	key, value := cmp.Or(argument.key, name), cmp.Or(joinSet(m.attribute(b.Body, append([]string{name}, argument.aliases...)...).Texts()), argument.unset)
	if name == "deployment_mode" && !source.Unset(value) { // the provider accepts either case
		value = strings.ToUpper(value)
	}
	if !argument.isID {
		return deployment.Volume{key: value}
	}

	resources := m.listResources(first)
	v := deployment.Volume{key: value, key + ".resources": resources}
	if argument.isKey && value == "" {
		v[auditrecord.KMSKey] = auditrecord.DefaultKey
	} else if argument.isKey && (!source.Unset(value) || !source.Unset(resources)) { // any other expression may give null
		v[auditrecord.KMSKey] = auditrecord.OwnKey
	}
	return v
}

// readIgnoredChanges returns a test for the paths of the arguments that ignore_changes covers.
func (m *Module) readIgnoredChanges(b *hclsyntax.Block) func(path string) bool {
	var entries []string
	for _, inner := range b.Body.Blocks {
		if a := inner.Body.Attributes["ignore_changes"]; inner.Type == "lifecycle" && a != nil {
			entries = m.attribute(inner.Body, "ignore_changes").Texts() // they were quoted before Terraform 0.12
			for _, reference := range a.Expr.Variables() {
				entries = append(entries, spellReference(reference))
			}
		}
	}

	return func(path string) bool {
		return slices.ContainsFunc(entries, func(entry string) bool {
			ignored := strings.ReplaceAll(withoutKeys(strings.ReplaceAll(entry, ".0", "")), ".", "/")
			return ignored == "all" || ignored == "*" || strings.HasPrefix(path+"/", ignored+"/")
		})
	}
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

	isAdopted := func(address string) bool {
		return slices.ContainsFunc(m.moves, func(one move) bool { return withoutKeys(one.to) == withoutKeys(m.prefix+address) })
	}
	if addresses == nil || slices.ContainsFunc(addresses, isAdopted) {
		return source.UnknownValue
	}
	return joinSet(source.Distinct(addresses))
}
