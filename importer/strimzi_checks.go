package importer

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file finds the resources that Strimzi's cluster operator rejects.

var strimziListener = lazyregexp.New(`^[a-z0-9]{1,11}$`)

// checkStrimzi applies the validation of Strimzi to a Kafka resource. m stands for its brokers.
func (r *reader) checkStrimzi(t *tree, pools []*tree, m *machine, withZooKeeper bool) {
	reject := func(at Place, name string, why result.Text) {
		r.broken(m, item{name: name, at: at}, notCreated, why, "Strimzi")
	}
	spec, number := t.peek("spec", "kafka"), m.version.number
	if withZooKeeper && (m.version.latest || models.CompareVersions(number, "4.0") >= 0) {
		reject(t.peek("spec").placeOf("zookeeper"), "zookeeper", i18n.T("Kafka 4 has no ZooKeeper mode"))
	}
	if len(pools) > 0 && number != "" && models.CompareVersions(number, "4.0") < 0 {
		for _, name := range []string{"strimzi.io/node-pools", "strimzi.io/kraft"} {
			if t.str("metadata", "annotations", name) == "" && (!withZooKeeper || name != "strimzi.io/kraft") {
				r.suspect(m, item{name: name}, "the operators that run Kafka %s reject this cluster without the annotation; it is simulated as if it were enabled", number)
			}
		}
	}
	seen := map[string]bool{}
	for _, l := range spec.items("listeners") {
		switch name, port := l.str("name"), l.str("port"); {
		case unset(name + port):
		case !strimziListener.MatchString(name):
			reject(l.at, "listeners", i18n.T("the name of a listener must have 1 to 11 lower-case letters or digits"))
		case l.num(9092, "port") < 9092:
			reject(l.at, "listeners", i18n.T("the port of a listener must be at least 9092"))
		case port == "9404" || port == "9999":
			reject(l.at, "listeners", i18n.T("the ports 9404 and 9999 are reserved for metrics and JMX"))
		case seen[name] || seen[":"+port]:
			reject(l.at, "listeners", i18n.T("two listeners have the same name or port"))
		default:
			seen[name], seen[":"+port] = true, port != ""
		}
	}
	v := strimziValidation{r, m}
	v.listeners(spec)
	v.brokerCount(t, pools)
	if len(pools) == 0 {
		v.servers(spec)
	}
	if withZooKeeper {
		v.servers(t.peek("spec", "zookeeper"))
	}
	for _, pool := range pools {
		v.servers(pool.peek("spec"))
		v.pool(pool, !withZooKeeper)
		if elsewhere(pool, t) {
			r.suspect(m, item{name: nameOf(pool), at: pool.at}, notCreated, i18n.T("the node pool is in another namespace than its cluster"), "Strimzi")
		}
	}
}

// strimziValidation applies the rules whose outcome a patch, a further node pool or another version of the operator can
// change. What they find is only probable.
type strimziValidation struct {
	*reader
	brokers *machine
}

func (v strimziValidation) reject(at Place, name string, why result.Text) {
	v.suspect(v.brokers, item{name: name, at: at}, notCreated, why, "Strimzi")
}

// brokerCount checks what needs a number of brokers (KafkaCluster.fromCrd, CruiseControlMetricsReporter).
func (v strimziValidation) brokerCount(t *tree, pools []*tree) {
	count := 0 // maxServers stands for a number that is not known
	if len(pools) == 0 {
		count = t.num(maxServers, "spec", "kafka", "replicas")
	}
	for _, pool := range pools {
		if roles := words(pool.peek("spec", "roles")); strings.Contains(roles, "broker") || unset(roles) {
			count += pool.num(maxServers, "spec", "replicas")
		}
	}
	if count = max(count, v.opt.Nodes); count == 0 {
		return
	}
	names := []string{"default.replication.factor", "offsets.topic.replication.factor", "transaction.state.log.replication.factor", "transaction.state.log.min.isr"}
	if t.has("spec", "cruiseControl") {
		names = append(names, "cruise.control.metrics.topic.replication.factor")
		if count == 1 {
			v.reject(t.peek("spec").placeOf("cruiseControl"), "cruiseControl", i18n.T("Cruise Control needs at least two brokers"))
		}
	}
	config := t.peek("spec", "kafka", "config")
	if i := slices.IndexFunc(names, func(name string) bool { return config.num(0, name) > count }); i >= 0 {
		v.reject(config.placeOf(names[i]), names[i], i18n.T("the value exceeds the number of brokers"))
	}
}

// listenerTypes are the types of listener that may have a key in their configuration, or in its bootstrap or brokers.
var listenerTypes = map[string]string{
	"useServiceDnsDomain": "internal|cluster-ip", "class": "ingress|loadbalancer",
	"host": "route|ingress|tlsroute", "hostTemplate": "route|ingress|tlsroute", "parentRefs": "tlsroute",
	"nodePort": "nodeport|loadbalancer", "externalTrafficPolicy": "nodeport|loadbalancer",
	"preferredNodePortAddressType": "nodeport", "externalIPs": "nodeport",
	"loadBalancerIP": "loadbalancer", "loadBalancerSourceRanges": "loadbalancer", "finalizers": "loadbalancer", "allocateLoadBalancerNodePorts": "loadbalancer",
	"ipFamilyPolicy": exposedTypes, "ipFamilies": exposedTypes, "publishNotReadyAddresses": exposedTypes, "labels": exposedTypes, "annotations": exposedTypes,
}

const exposedTypes = "nodeport|loadbalancer|route|ingress|tlsroute|cluster-ip"

// listeners checks that the keys of each listener suit its type (ListenersValidator).
func (v strimziValidation) listeners(spec *tree) {
	var nodePorts []*tree
	spec.peek("listeners").walk(func(t *tree) { nodePorts = append(nodePorts, t.peek("nodePort")) })
	v.checkDistinctPorts("kafka", nodePorts)
	for _, l := range spec.items("listeners") {
		kind, config, plain := l.str("type"), l.peek("configuration"), l.str("tls") == "false"
		needs := func(at Place, subject, condition string) {
			v.reject(at, "listeners", i18n.Textf("%s needs %s", subject, condition))
		}
		switch {
		case kind == "" || unset(kind):
			continue
		case plain && (kind == "route" || kind == "ingress"):
			needs(l.placeOf("tls"), "type="+kind, "tls=true")
		case plain && l.str("authentication", "type") == "tls":
			needs(l.placeOf("tls"), "authentication.type=tls", "tls=true")
		case kind != "ingress" && kind != "tlsroute":
		case !config.has("bootstrap", "host"):
			needs(l.at, "type="+kind, "configuration.bootstrap.host")
		case !config.has("brokers") && !config.has("hostTemplate"):
			needs(l.at, "type="+kind, "configuration.brokers")
		}
		keys := slices.Concat(config.pairs(), config.pairs("bootstrap"))
		for _, broker := range config.items("brokers") {
			keys = append(keys, broker.pairs()...)
		}
		for _, k := range keys {
			filled := k.value.kind == scalar || len(k.value.list)+len(k.value.keys) > 0
			if types := listenerTypes[k.name]; types != "" && filled && !slices.Contains(strings.Split(types, "|"), kind) {
				needs(k.at, k.name, "type="+types)
				break
			}
		}
	}
}

// servers checks the storage and the memory of a group of servers (StorageUtils, ModelUtils.validateComputeResources).
func (v strimziValidation) servers(spec *tree) {
	for _, t := range append([]*tree{spec.peek("storage")}, spec.items("storage", "volumes")...) {
		switch kind := t.str("type"); {
		case kind == "jbod" && len(t.items("volumes")) == 0:
			v.reject(t.at, "storage", i18n.Textf("%s needs %s", "type=jbod", "volumes"))
		case kind == "persistent-claim" && !t.has("size"):
			v.reject(t.at, "storage", i18n.Textf("%s needs %s", "type=persistent-claim", "size"))
		}
	}
	if !excessiveRequest(spec).IsZero() {
		v.reject(spec.placeOf("resources"), "resources", i18n.T("the memory request exceeds the limit"))
	}
}

// pool checks the roles and the volumes of a node pool (NodePoolUtils).
func (v strimziValidation) pool(t *tree, kraft bool) {
	if len(t.peek("spec", "roles").texts()) == 0 {
		v.reject(t.at, nameOf(t), i18n.Textf("%s needs %s", "KafkaNodePool", "spec.roles"))
	}
	number, volumes := v.brokers.version.number, t.items("spec", "storage", "volumes")
	if kraft && len(volumes) > 1 && number != "" && models.CompareVersions(number, "3.7") < 0 {
		v.reject(volumes[1].at, "storage", i18n.T("KRaft supports several volumes only since Kafka 3.7"))
	}
}

// checkReconciled warns of an annotation with which Strimzi leaves a resource alone.
func (r *reader) checkReconciled(t *tree) {
	for _, k := range t.pairs("metadata", "annotations") {
		if set := k.name + "=" + k.value.text; (set == "strimzi.io/pause-reconciliation=true" || set == "strimzi.io/managed=false") && !harmlessKind.MatchString(t.str("kind")) {
			r.assume("kafka", k.at, k.name, "the operator does not apply this resource; it is simulated as if it did")
		}
	}
}
