package startup

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file finds the resources that Strimzi's cluster operator rejects.

var strimziListener = lazyregexp.New(`^[a-z0-9]{1,11}$`)

// checkStrimzi applies the validation of Strimzi to a Kafka resource.
func (r *Runner) checkStrimzi(k work.StrimziKafka) {
	t, pools, m, withZooKeeper := k.Resource, k.Pools, k.Brokers, k.WithZooKeeper
	reject := func(at source.Place, name string, why result.Text) {
		r.broken(m, source.Item{Name: name, At: at}, notCreated, why, "Strimzi")
	}
	spec, number := t.Peek("spec", "kafka"), m.Version.Number
	if withZooKeeper && (m.Version.Latest || models.CompareVersions(number, "4.0") >= 0) {
		reject(t.Peek("spec").PlaceOf("zookeeper"), "zookeeper", i18n.T("Kafka 4 has no ZooKeeper mode"))
	}
	if len(pools) > 0 && number != "" && models.CompareVersions(number, "4.0") < 0 {
		for _, name := range []string{"strimzi.io/node-pools", "strimzi.io/kraft"} {
			if t.Str("metadata", "annotations", name) == "" && (!withZooKeeper || name != "strimzi.io/kraft") {
				r.suspect(m, source.Item{Name: name},
					"the operators that run Kafka %s reject this cluster without the annotation; it is simulated as if it were enabled", number)
			}
		}
	}
	checkStrimziListeners(reject, spec)
	v := strimziValidation{r, m}
	v.listeners(spec)
	v.brokerCount(t, pools)
	if len(pools) == 0 {
		v.servers(spec)
	}
	if withZooKeeper {
		v.servers(t.Peek("spec", "zookeeper"))
	}
	for _, pool := range pools {
		v.servers(pool.Peek("spec"))
		v.pool(pool, !withZooKeeper)
		if manifest.Elsewhere(pool, t) {
			r.suspect(m, source.Item{Name: source.NameOf(pool), At: pool.At}, notCreated, i18n.T("the node pool is in another namespace than its cluster"), "Strimzi")
		}
	}
}

// checkStrimziListeners checks the names and ports of the listeners.
func checkStrimziListeners(reject func(at source.Place, name string, why result.Text), spec *source.Tree) {
	seen := map[string]bool{}
	for _, l := range spec.Items("listeners") {
		switch name, port := l.Str("name"), l.Str("port"); {
		case source.Unset(name + port):
		case !strimziListener.MatchString(name):
			reject(l.At, "listeners", i18n.T("the name of a listener must have 1 to 11 lower-case letters or digits"))
		case l.Num(9092, "port") < 9092:
			reject(l.At, "listeners", i18n.T("the port of a listener must be at least 9092"))
		case port == "9404" || port == "9999":
			reject(l.At, "listeners", i18n.T("the ports 9404 and 9999 are reserved for metrics and JMX"))
		case seen[name] || seen[":"+port]:
			reject(l.At, "listeners", i18n.T("two listeners have the same name or port"))
		default:
			seen[name], seen[":"+port] = true, port != ""
		}
	}
}

// strimziValidation applies the rules whose outcome a patch, a further node pool or another version of the operator can
// change. What they find is only probable.
type strimziValidation struct {
	r       *Runner
	brokers *deployment.Machine
}

func (v strimziValidation) reject(at source.Place, name string, why result.Text) {
	v.r.suspect(v.brokers, source.Item{Name: name, At: at}, notCreated, why, "Strimzi")
}

// brokerCount checks what needs a number of brokers (KafkaCluster.fromCrd, CruiseControlMetricsReporter).
func (v strimziValidation) brokerCount(t *source.Tree, pools []*source.Tree) {
	count := 0 // maxServers stands for a number that is not known
	if len(pools) == 0 {
		count = t.Num(source.MaxServers, "spec", "kafka", "replicas")
	}
	for _, pool := range pools {
		if roles := source.Words(pool.Peek("spec", "roles")); strings.Contains(roles, "broker") || source.Unset(roles) {
			count += pool.Num(source.MaxServers, "spec", "replicas")
		}
	}
	count = max(count, v.r.Options.Nodes)
	if count == 0 {
		return
	}
	names := []string{"default.replication.factor", "offsets.topic.replication.factor",
		"transaction.state.log.replication.factor", "transaction.state.log.min.isr"}
	if t.Has("spec", "cruiseControl") {
		names = append(names, "cruise.control.metrics.topic.replication.factor")
		if count == 1 {
			v.reject(t.Peek("spec").PlaceOf("cruiseControl"), "cruiseControl", i18n.T("Cruise Control needs at least two brokers"))
		}
	}
	config := t.Peek("spec", "kafka", "config")
	if i := slices.IndexFunc(names, func(name string) bool { return config.Num(0, name) > count }); i >= 0 {
		v.reject(config.PlaceOf(names[i]), names[i], i18n.T("the value exceeds the number of brokers"))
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
func (v strimziValidation) listeners(spec *source.Tree) {
	var nodePorts []*source.Tree
	spec.Peek("listeners").Walk(func(t *source.Tree) { nodePorts = append(nodePorts, t.Peek("nodePort")) })
	v.r.checkDistinctPorts("kafka", nodePorts)
	for _, l := range spec.Items("listeners") {
		kind, config, plain := l.Str("type"), l.Peek("configuration"), l.Str("tls") == "false"
		needs := func(at source.Place, subject, condition string) {
			v.reject(at, "listeners", i18n.Textf("%s needs %s", subject, condition))
		}
		switch {
		case kind == "" || source.Unset(kind):
			continue
		case plain && (kind == "route" || kind == "ingress"):
			needs(l.PlaceOf("tls"), "type="+kind, "tls=true")
		case plain && l.Str("authentication", "type") == "tls":
			needs(l.PlaceOf("tls"), "authentication.type=tls", "tls=true")
		case kind != "ingress" && kind != "tlsroute":
		case !config.Has("bootstrap", "host"):
			needs(l.At, "type="+kind, "configuration.bootstrap.host")
		case !config.Has("brokers") && !config.Has("hostTemplate"):
			needs(l.At, "type="+kind, "configuration.brokers")
		}
		keys := slices.Concat(config.Pairs(), config.Pairs("bootstrap"))
		for _, broker := range config.Items("brokers") {
			keys = append(keys, broker.Pairs()...)
		}
		for _, k := range keys {
			filled := k.Value.Kind == source.Scalar || len(k.Value.List)+len(k.Value.Keys) > 0
			if types := listenerTypes[k.Name]; types != "" && filled && !slices.Contains(strings.Split(types, "|"), kind) {
				needs(k.At, k.Name, "type="+types)
				break
			}
		}
	}
}

// servers checks the storage and the memory of a group of servers (StorageUtils, ModelUtils.validateComputeResources).
func (v strimziValidation) servers(spec *source.Tree) {
	for _, t := range append([]*source.Tree{spec.Peek("storage")}, spec.Items("storage", "volumes")...) {
		switch kind := t.Str("type"); {
		case kind == "jbod" && len(t.Items("volumes")) == 0:
			v.reject(t.At, "storage", i18n.Textf("%s needs %s", "type=jbod", "volumes"))
		case kind == "persistent-claim" && !t.Has("size"):
			v.reject(t.At, "storage", i18n.Textf("%s needs %s", "type=persistent-claim", "size"))
		}
	}
	if !excessiveRequest(spec).IsZero() {
		v.reject(spec.PlaceOf("resources"), "resources", i18n.T("the memory request exceeds the limit"))
	}
}

// pool checks the roles and the volumes of a node pool (NodePoolUtils).
func (v strimziValidation) pool(t *source.Tree, kraft bool) {
	if len(t.Peek("spec", "roles").Texts()) == 0 {
		v.reject(t.At, source.NameOf(t), i18n.Textf("%s needs %s", "KafkaNodePool", "spec.roles"))
	}
	number, volumes := v.brokers.Version.Number, t.Items("spec", "storage", "volumes")
	if kraft && len(volumes) > 1 && number != "" && models.CompareVersions(number, "3.7") < 0 {
		v.reject(volumes[1].At, "storage", i18n.T("KRaft supports several volumes only since Kafka 3.7"))
	}
}

// checkReconciled warns of an annotation with which Strimzi leaves a resource alone.
func (r *Runner) checkReconciled(resource work.KubernetesResource) {
	t := resource.Content
	for _, k := range t.Pairs("metadata", "annotations") {
		if set := k.Name + "=" + k.Value.Text; (set == "strimzi.io/pause-reconciliation=true" || set == "strimzi.io/managed=false") &&
			!manifest.HarmlessKind.MatchString(t.Str("kind")) {
			r.Log.Assume("kafka", k.At, k.Name, "the operator does not apply this resource; it is simulated as if it did")
		}
	}
}
