package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file reads the Terraform resources of managed services, above all of Amazon MSK and Amazon MQ.

var knownModule = lazyregexp.New(`terraform-aws-modules/.*msk|cloudposse/.*msk`)

// managed returns the brokers of a managed cluster, under a name that no other cluster has.
func (m *module) managed(b *hclsyntax.Block, model string) *machine {
	name := b.Labels[len(b.Labels)-1]
	if own := m.own(b, "cluster_name", "broker_name", "name").str(); own != "" && !unset(own) {
		name = own
	} else if name == "this" {
		name = map[string]string{"kafka": "msk", "rabbitmq": "mq"}[model]
	}
	for i, first := 2, name; slices.ContainsFunc(m.machines, func(other *machine) bool { return other.cluster == name }); i++ {
		name = first + "-" + strconv.Itoa(i)
	}
	at := placeOfRange(b.TypeRange)
	return &machine{model: model, role: "broker", name: name, cluster: name, counted: true, disk: diskKept, at: at,
		placement: placement{spread: true, rackAware: model == "kafka", managed: true, at: at}}
}

// service reads a cluster of a managed service that does not tell all about its brokers.
func (m *module) service(b *hclsyntax.Block, p *preset) {
	broker := m.managed(b, "kafka")
	why := i18n.Textf("assumed: %s manages its brokers and their replication", p.Name)
	broker.count, broker.countFrom, broker.countWhy = assumedZones, Assumed, why
	broker.defaults = p.items(p.Settings, broker.at)
	for _, it := range p.items(p.Unconfigured, broker.at) {
		it.from, it.why = Assumed, why
		broker.defaults = append(broker.defaults, it)
	}
	broker.items = m.settingsIn(b.Body, models.Broker)
	if written := m.attribute(b.Body, "kafka_version", "version"); b.Type == "resource" && !unset(written.str()) {
		broker.version = plainVersion("kafka", written)
	}
	if zones := m.attribute(b.Body, "zones"); len(zones.items()) > 0 { // each has brokers_count brokers
		broker.placement.zones, broker.placement.at = zoneNames(len(zones.list)), zones.at
		m.setCount(broker, m.attribute(b.Body, "brokers_count"), 1)
		broker.count, broker.countAt = broker.count*len(zones.list), zones.at
	} else if m.own(b, "availability").str() == "SINGLE_ZONE" {
		broker.placement.spread = false
	}
	m.assume("kafka", broker.at, broker.name, "%s does not disclose all about its brokers; what the files do not set is assumed", p.Name)
	m.machines = append(m.machines, broker)
}

// amazonMQ reads an aws_mq_broker. A cluster has three nodes, and before RabbitMQ 4 a policy that mirrors all queues.
func (m *module) amazonMQ(b *hclsyntax.Block) {
	engine := m.own(b, "engine_type")
	if unset(engine.str()) {
		m.unread("", engine.at, "engine_type", "the engine cannot be determined from the files, so this broker was left out")
		return
	}
	if !strings.EqualFold(engine.str(), "RabbitMQ") {
		m.skip(placeOfRange(b.TypeRange), b.Labels[len(b.Labels)-1], "it runs a product that is not simulated")
		return
	}
	node, mode := m.managed(b, "rabbitmq"), m.own(b, "deployment_mode")
	node.style, node.count, node.countAt, node.version = confStyle, 1, mode.place(), plainVersion("rabbitmq", m.own(b, "engine_version"))
	if unset(mode.str()) {
		m.undetermined("rabbitmq", mode.at, "deployment_mode")
	}
	if node.placement.spread = mode.str() == "CLUSTER_MULTI_AZ"; node.placement.spread {
		node.count = 3
		node.defaults = items{{name: "cluster_partition_handling", value: "pause_minority", at: mode.at, from: Assumed, why: i18n.T("assumed: no file sets it")}}
		if p := presetNamed("operator", "Amazon MQ"); models.CompareVersions(node.version.number, "4") < 0 {
			m.broker.at = cmp.Or(m.broker.at, node.at)
			m.broker.operator = append(m.broker.operator, &policy{name: "ha-all", cluster: node.cluster, items: p.items(p.Settings, mode.at), at: mode.at})
		}
	}
	if data := m.configuration(b, "configuration", "id", "aws_mq_configuration", "data"); data.str() == unknownValue {
		m.undetermined("rabbitmq", data.at, "configuration")
	} else if data != nil {
		node.items, node.configAt = m.readConf(data.text, data.from), data.at
		for i := range node.items {
			node.items[i].inConf = false // the service has keys of its own
		}
	}
	m.machines = append(m.machines, node)
}

// cluster reads an aws_msk_cluster, or a call of one of the usual modules that create one.
func (m *module) cluster(b *hclsyntax.Block) {
	broker := m.managed(b, "kafka")
	name := broker.name
	broker.under = "server_properties"
	m.checkCluster(b)
	if source := m.attribute(b.Body, "source"); b.Type == "module" && !knownModule.MatchString(source.str()) {
		m.unread("kafka", placeOfRange(b.TypeRange), name, "the module is not a known one, so only its arguments were read")
	}
	zones := assumedZones
	if subnets := m.attribute(b.Body, "client_subnets", "broker_node_client_subnets", "subnet_ids"); len(subnets.items()) > 0 {
		zones = len(subnets.list)
		broker.placement.zones, broker.placement.at = zoneNames(zones), subnets.at
	}
	if perZone := m.attribute(b.Body, "broker_per_zone"); perZone != nil {
		m.setCount(broker, perZone, 1)
		broker.count *= zones
	} else {
		m.setCount(broker, cmp.Or(m.attribute(b.Body, "number_of_broker_nodes"), &tree{text: unknownValue, at: broker.at}), zones)
	}
	if broker.placement.zones != nil && broker.countFrom != Assumed && broker.count%zones != 0 {
		m.broken(broker, item{name: "number_of_broker_nodes", at: broker.countAt}, "MSK rejects %d brokers in %d subnets, because it needs as many in each; they are simulated as written", broker.count, zones)
	}
	if broker.placement.zones == nil && broker.count%3 != 0 && broker.count%2 == 0 { // MSK needs as many brokers in each zone
		zones, broker.placement.zones = 2, zoneNames(2)
		m.warn(broker.at, "client_subnets", "the subnets are not known; two zones are assumed, because %d brokers cannot be spread evenly over three", broker.count)
	}
	defaults := presetNamed("operator", map[bool]string{false: "Amazon MSK", true: "Amazon MSK in two zones"}[zones == 2])
	broker.defaults = defaults.items(defaults.Settings, broker.at)
	for _, name := range []string{"offsets.topic.replication.factor", "transaction.state.log.replication.factor"} {
		if zones == 2 { // Amazon does not document them, and Kafka's default would not work on two brokers
			broker.defaults = append(broker.defaults, item{name: name, value: "2", at: broker.at, from: Assumed, why: i18n.T("assumed: no file sets it")})
		}
	}
	written := m.attribute(b.Body, "kafka_version")
	broker.version = plainVersion("kafka", written)
	express := strings.HasPrefix(m.attribute(b.Body, "instance_type", "broker_node_instance_type", "broker_instance_type").str(), "express.")
	if unset(written.str()) {
		broker.version = version{}
		m.undetermined("kafka", written.at, "kafka_version")
	}
	if express || m.attribute(b.Body, "storage_mode").str() == "TIERED" {
		broker.defaults = append(broker.defaults, defaults.items("unclean.leader.election.enable=false", broker.at)...)
	}
	if size := cmp.Or(m.attribute(b.Body, "volume_size", "ebs_volume_size", "broker_volume_size"),
		m.own(b, "broker_node_storage_info").get("ebs_storage_info", "volume_size")).num(0); size > 0 && size < 1<<20 {
		broker.space = int64(size) << 30
	}
	properties := cmp.Or(m.own(b, "configuration_server_properties", "server_properties", "properties"),
		m.configuration(b, "configuration_info", "arn", "aws_msk_configuration", "server_properties"))
	if properties.str() == unknownValue {
		m.unread("kafka", properties.at, "server_properties", "the value cannot be determined from the files, so the default is used")
	} else if properties != nil {
		text := strings.ReplaceAll(properties.text, "\n"+unknownValue, "\n#")
		if text != properties.text || strings.HasPrefix(text, unknownValue) { // whole lines are not known
			m.undetermined("kafka", properties.at, "server_properties")
		}
		broker.items, broker.configAt = append(m.readProperties(strings.TrimPrefix(text, unknownValue), properties.from), properties.settings()...), properties.at
	}
	m.machines = append(m.machines, broker)
	if size := m.attribute(b.Body, "volume_size"); express && b.Type == "resource" && size.num(0) > 0 {
		m.suspect(broker, item{name: "storage_info", at: size.at}, notCreated, i18n.T("Express brokers have no EBS volumes"), "MSK")
	}
	if express {
		m.assume("kafka", broker.at, "instance_type", "the storage of Express brokers is not simulated; they are simulated as Standard brokers")
	}
	coordinator := &machine{model: "kafka", role: "zookeeper", name: "Amazon MSK", cluster: name, count: 3, counted: true, at: broker.at,
		countFrom: FromOperator, countWhy: i18n.Textf("the default of %s", "Amazon MSK")}
	if strings.Contains(written.str(), "kraft") || strings.HasPrefix(written.str(), "4.") {
		broker.items = append(broker.items, item{name: "process.roles", value: "broker", at: written.at})
		coordinator.role, coordinator.defaults = "broker", broker.defaults
		coordinator.items = append(slices.Clone(broker.items), item{name: "process.roles", value: "controller", at: written.at})
	}
	m.machines = append(m.machines, coordinator)
}

// innerBlock matches blocks of aws_msk_cluster that belong into another one.
var innerBlock = anyOf(`broker_logs (ebs_)?storage_info encryption_in_transit sasl prometheus`)

// checkCluster warns of misplaced blocks.
func (m *module) checkCluster(b *hclsyntax.Block) {
	for _, inner := range b.Body.Blocks {
		if innerBlock.MatchString(inner.Type) {
			m.warn(placeOfRange(inner.TypeRange), inner.Type, "Terraform rejects this block at this level; the cluster is simulated as created")
		}
	}
}

// configuration returns an attribute of the resource of a type to which a cluster refers in a block; nil if it has none.
func (m *module) configuration(cluster *hclsyntax.Block, block, reference, resource, attribute string) *tree {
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
		m.warn(placeOfRange(cluster.TypeRange), block, "the cluster does not refer to the configuration %s, so it has the default one", found[0].Labels[1])
	case ref != nil && !m.value(ref.Expr).IsNull():
		return &tree{text: unknownValue, at: placeOfRange(ref.NameRange)}
	}
	return nil
}
