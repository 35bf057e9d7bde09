package terraform

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file reads the Terraform resources of managed services, above all of Amazon MSK and Amazon MQ.

var knownModule = lazyregexp.New(`terraform-aws-modules/.*msk|cloudposse/.*msk`)

// managed returns the brokers of a managed cluster, under a name that no other cluster has. fixed are arguments that cannot change.
func (m *Module) managed(b *hclsyntax.Block, model string, fixed []fixedArgument) *deployment.Machine {
	name := b.Labels[len(b.Labels)-1]
	if own := m.own(b, "cluster_name", "broker_name", "name").Str(); own != "" && !source.Unset(own) {
		name = own
	} else if name == "this" {
		name = map[string]string{"kafka": "msk", "rabbitmq": "mq"}[model]
	}
	for i, first := 2, name; slices.ContainsFunc(m.r.Out.Machines, func(other *deployment.Machine) bool { return other.Cluster == name }); i++ {
		name = first + "-" + strconv.Itoa(i)
	}
	at := placeOfRange(b.TypeRange)
	return &deployment.Machine{Model: model, Role: "broker", Name: name, Cluster: name, Counted: true, Disk: deployment.DiskKept, At: at,
		Placement: deployment.Placement{Spread: true, RackAware: model == "kafka", Managed: true, At: at}, Volumes: []deployment.Volume{m.identify(b, fixed)}}
}

// service reads a cluster of a managed service that does not tell all about its brokers.
func (m *Module) service(b *hclsyntax.Block, p *product.Preset) {
	var fixed []fixedArgument
	if p.Name == "MSK Serverless" {
		fixed = fixedInServerless
	}
	broker := m.managed(b, "kafka", fixed)
	why := i18n.Textf("assumed: %s manages its brokers and their replication", p.Name)
	broker.Count, broker.CountFrom, broker.CountWhy = deployment.AssumedZones, source.Assumed, why
	broker.Defaults = p.Items(p.Settings, broker.At)
	for _, it := range p.Items(p.Unconfigured, broker.At) {
		it.From, it.Why = source.Assumed, why
		broker.Defaults = append(broker.Defaults, it)
	}
	broker.Items = m.settingsIn(b.Body, models.Broker)
	if written := m.attribute(b.Body, "kafka_version", "version"); b.Type == "resource" && !source.Unset(written.Str()) {
		broker.Version = product.PlainVersion("kafka", written)
	}
	if zones := m.attribute(b.Body, "zones"); len(zones.Items()) > 0 { // each has brokers_count brokers
		broker.Placement.Zones, broker.Placement.At = deployment.ZoneNames(len(zones.List)), zones.At
		m.r.SetCount(broker, m.attribute(b.Body, "brokers_count"), 1)
		broker.Count, broker.CountAt = broker.Count*len(zones.List), zones.At
	} else if m.own(b, "availability").Str() == "SINGLE_ZONE" {
		broker.Placement.Spread = false
	}
	m.r.Log.Assume("kafka", broker.At, broker.Name, "%s does not disclose all about its brokers; what the files do not set is assumed", p.Name)
	m.r.Out.Machines = append(m.r.Out.Machines, broker)
}

// amazonMQ reads an aws_mq_broker. A cluster has three nodes, and before RabbitMQ 4 a policy that mirrors all queues.
func (m *Module) amazonMQ(b *hclsyntax.Block) {
	engine := m.own(b, "engine_type")
	if source.Unset(engine.Str()) {
		m.r.Log.Unread("", engine.At, "engine_type", "the engine cannot be determined from the files, so this broker was left out")
		return
	}
	if !strings.EqualFold(engine.Str(), "RabbitMQ") {
		m.r.Log.Skip(placeOfRange(b.TypeRange), b.Labels[len(b.Labels)-1], "it runs a product that is not simulated")
		return
	}
	node, mode := m.managed(b, "rabbitmq", fixedInMQ), m.own(b, "deployment_mode")
	node.Style, node.Count, node.CountAt, node.Version = product.ConfStyle, 1, mode.Place(), product.PlainVersion("rabbitmq", m.own(b, "engine_version"))
	node.Resources, node.TLS.Clients = deployment.InstanceType(m.own(b, "host_instance_type").Str()), true // it has only amqps
	if source.Unset(mode.Str()) {
		m.r.Log.Undetermined("rabbitmq", mode.At, "deployment_mode")
	}
	node.Placement.Spread = mode.Str() == "CLUSTER_MULTI_AZ"
	if node.Placement.Spread {
		node.Count = 3
		node.Defaults = source.Items{{Name: "cluster_partition_handling", Value: "pause_minority", At: mode.At,
			From: source.Assumed, Why: i18n.T("assumed: no file sets it")}}
		if p := product.PresetNamed("operator", "Amazon MQ"); models.CompareVersions(node.Version.Number, "4") < 0 {
			m.r.Out.Definitions.At = cmp.Or(m.r.Out.Definitions.At, node.At)
			m.r.Out.Definitions.Operator = append(m.r.Out.Definitions.Operator, &deployment.Policy{Name: "ha-all",
				Cluster: node.Cluster, Items: p.Items(p.Settings, mode.At), At: mode.At})
		}
	}
	if data := m.configuration(b, "configuration", "id", "aws_mq_configuration", "data"); data.Str() == source.UnknownValue {
		m.r.Log.Undetermined("rabbitmq", data.At, "configuration")
	} else if data != nil {
		node.Items, node.ConfigAt = native.ReadConf(&m.r.Log.Notes, data.Text, data.From), data.At
		for i := range node.Items {
			node.Items[i].InConf = false // the service has keys of its own
		}
	}
	m.r.Out.Machines = append(m.r.Out.Machines, node)
}

// cluster reads an aws_msk_cluster, or a call of one of the usual modules that create one.
func (m *Module) cluster(b *hclsyntax.Block) {
	broker := m.managed(b, "kafka", fixedInMSK)
	name := broker.Name
	broker.Under = "server_properties"
	m.checkCluster(b)
	if source := m.attribute(b.Body, "source"); b.Type == "module" && !knownModule.MatchString(source.Str()) {
		m.r.Log.Unread("kafka", placeOfRange(b.TypeRange), name, "the module is not a known one, so only its arguments were read")
	}
	zones := deployment.AssumedZones
	if subnets := m.attribute(b.Body, "client_subnets", "broker_node_client_subnets", "subnet_ids"); len(subnets.Items()) > 0 {
		zones = len(subnets.List)
		broker.Placement.Zones, broker.Placement.At = deployment.ZoneNames(zones), subnets.At
	}
	if perZone := m.attribute(b.Body, "broker_per_zone"); perZone != nil {
		m.r.SetCount(broker, perZone, 1)
		broker.Count *= zones
	} else {
		m.r.SetCount(broker, cmp.Or(m.attribute(b.Body, "number_of_broker_nodes"), &source.Tree{Text: source.UnknownValue, At: broker.At}), zones)
	}
	if broker.Placement.Zones == nil && broker.Count%3 != 0 && broker.Count%2 == 0 { // MSK needs as many brokers in each zone
		zones, broker.Placement.Zones = 2, deployment.ZoneNames(2)
		m.r.Log.Warn(broker.At, "client_subnets",
			"the subnets are not known; two zones are assumed, because %d brokers cannot be spread evenly over three", broker.Count)
	}
	subject := work.MSKCluster{Brokers: broker}
	if broker.Placement.Zones != nil {
		subject.Subnets = zones
	}
	defaults := product.PresetNamed("operator", map[bool]string{false: "Amazon MSK", true: "Amazon MSK in two zones"}[zones == 2])
	broker.Defaults = defaults.Items(defaults.Settings, broker.At)
	for _, name := range []string{"offsets.topic.replication.factor", "transaction.state.log.replication.factor"} {
		if zones == 2 { // Amazon does not document them, and Kafka's default would not work on two brokers
			broker.Defaults = append(broker.Defaults, source.Item{Name: name, Value: "2", At: broker.At, From: source.Assumed, Why: i18n.T("assumed: no file sets it")})
		}
	}
	written := m.attribute(b.Body, "kafka_version")
	broker.Version = product.PlainVersion("kafka", written)
	instance := m.attribute(b.Body, "instance_type", "broker_node_instance_type", "broker_instance_type").Str()
	express := strings.HasPrefix(instance, "express.")
	broker.Resources, broker.TLS = deployment.InstanceType(instance), m.encryptionInTransit(b)
	broker.DiskClass = m.attribute(b.Body, "volume_throughput").Str()
	if source.Unset(written.Str()) {
		broker.Version = product.Version{}
		m.r.Log.Undetermined("kafka", written.At, "kafka_version")
	}
	if express || m.attribute(b.Body, "storage_mode").Str() == "TIERED" {
		broker.Defaults = append(broker.Defaults, defaults.Items("unclean.leader.election.enable=false", broker.At)...)
	}
	if size := cmp.Or(m.attribute(b.Body, "volume_size", "ebs_volume_size", "broker_volume_size"),
		m.own(b, "broker_node_storage_info").Get("ebs_storage_info", "volume_size")).Num(0); size > 0 && size < 1<<20 {
		broker.Space = int64(size) << 30
	}
	m.readServerProperties(b, broker)
	m.r.Out.Machines = append(m.r.Out.Machines, broker)
	if size := m.attribute(b.Body, "volume_size"); express && b.Type == "resource" && size.Num(0) > 0 {
		subject.ExpressVolume = size
	}
	m.r.Work.Check(subject)
	if express {
		m.r.Log.Assume("kafka", broker.At, "instance_type", "the storage of Express brokers is not simulated; they are simulated as Standard brokers")
	}
	m.addCoordinator(broker, name, written)
}

// encryptionInTransit returns what an MSK cluster encrypts. By default, that is all.
func (m *Module) encryptionInTransit(b *hclsyntax.Block) deployment.TLS {
	return deployment.TLS{
		Clients: !strings.Contains(m.attribute(b.Body, "client_broker", "encryption_in_transit_client_broker").Str(), "PLAINTEXT"),
		Servers: m.attribute(b.Body, append([]string{"in_cluster"}, inClusterAliases...)...).Str() != "false",
	}
}

// readServerProperties gives the brokers the settings of their MSK configuration.
func (m *Module) readServerProperties(b *hclsyntax.Block, broker *deployment.Machine) {
	properties := cmp.Or(m.own(b, "configuration_server_properties", "server_properties", "properties"),
		m.configuration(b, "configuration_info", "arn", "aws_msk_configuration", "server_properties"))
	if properties.Str() == source.UnknownValue {
		m.r.Log.Unread("kafka", properties.At, "server_properties", "the value cannot be determined from the files, so the default is used")
	} else if properties != nil {
		text := strings.ReplaceAll(properties.Text, "\n"+source.UnknownValue, "\n#")
		if text != properties.Text || strings.HasPrefix(text, source.UnknownValue) { // whole lines are not known
			m.r.Log.Undetermined("kafka", properties.At, "server_properties")
		}
		broker.Items, broker.ConfigAt = append(m.r.Log.ReadProperties(strings.TrimPrefix(text, source.UnknownValue), properties.From), properties.Settings()...),
			properties.At
	}
}

// addCoordinator adds the ZooKeeper servers or the controllers that MSK runs for a version.
func (m *Module) addCoordinator(broker *deployment.Machine, name string, written *source.Tree) {
	coordinator := &deployment.Machine{Model: "kafka", Role: "zookeeper", Name: "Amazon MSK", Cluster: name, Count: 3, Counted: true, At: broker.At,
		CountFrom: source.FromOperator, CountWhy: i18n.Textf("the default of %s", "Amazon MSK")}
	if strings.Contains(written.Str(), "kraft") || strings.HasPrefix(written.Str(), "4.") {
		broker.Items = append(broker.Items, source.Item{Name: "process.roles", Value: "broker", At: written.At})
		coordinator.Role, coordinator.Defaults = "broker", broker.Defaults
		coordinator.Items = append(slices.Clone(broker.Items), source.Item{Name: "process.roles", Value: "controller", At: written.At})
	}
	m.r.Out.Machines = append(m.r.Out.Machines, coordinator)
}

// innerBlock matches blocks of aws_msk_cluster that belong into another one.
var innerBlock = source.AnyOf(`broker_logs (ebs_)?storage_info encryption_in_transit sasl prometheus`)

// checkCluster warns of misplaced blocks.
func (m *Module) checkCluster(b *hclsyntax.Block) {
	for _, inner := range b.Body.Blocks {
		if innerBlock.MatchString(inner.Type) {
			m.r.Log.Warn(placeOfRange(inner.TypeRange), inner.Type, "Terraform rejects this block at this level; the cluster is simulated as created")
		}
	}
}

// configuration returns an attribute of the resource of a type to which a cluster refers in a block; nil if it has none.
func (m *Module) configuration(cluster *hclsyntax.Block, block, reference, resource, attribute string) *source.Tree {
	ref := cluster.Body.Attributes["configuration_arn"] // of a module
	m.inner(cluster.Body, func(name string, body *hclsyntax.Body) {
		if name == block {
			ref = body.Attributes[reference]
		}
	})
	var found []*hclsyntax.Block
	for _, b := range m.blocks {
		if b.Type != "resource" || len(b.Labels) != 2 || b.Labels[0] != resource {
			continue
		}
		created, _ := m.instances(cluster) // a cluster that is read although it is switched off keeps its configuration
		if instances, _ := m.instances(b); len(instances) == 0 && len(created) > 0 {
			continue
		}
		found = append(found, b)
		if ref != nil && slices.ContainsFunc(ref.Expr.Variables(), func(t hcl.Traversal) bool {
			name, ok := t[min(1, len(t)-1)].(hcl.TraverseAttr)
			return ok && t.RootName() == resource && name.Name == b.Labels[1]
		}) {
			return m.own(b, attribute)
		}
	}
	switch {
	case len(found) == 1 && ref != nil: // through a local or a condition
		return m.own(found[0], attribute)
	case len(found) == 1 && cluster.Type == "resource":
		m.r.Log.Warn(placeOfRange(cluster.TypeRange), block, "the cluster does not refer to the configuration %s, so it has the default one", found[0].Labels[1])
	case ref != nil && !m.value(ref.Expr).IsNull():
		return &source.Tree{Text: source.UnknownValue, At: placeOfRange(ref.NameRange)}
	}
	return nil
}
