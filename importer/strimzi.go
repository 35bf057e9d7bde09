package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file reads Strimzi's clusters and node pools.

// storage reads Strimzi's storage: ephemeral, persistent-claim, or several of them.
func (m *machine) storage(t *tree) {
	volumes := t.items("volumes")
	if t.str("type") != "jbod" || len(volumes) == 0 {
		volumes = []*tree{t}
	}
	m.disks = len(volumes)
	for _, v := range volumes {
		switch v.str("type") {
		case "ephemeral":
			m.disk = diskLost
		case "persistent-claim":
			m.disk = max(m.disk, diskKept)
		}
		if size, ok := bytesOf(v.str("size")); ok && m.space == 0 {
			m.space = size
		}
	}
}

func strimziCluster(t *tree) string { return t.str("metadata", "labels", "strimzi.io/cluster") }

// strimziUntil22 matches the APIs that Strimzi 0.23 removed. Strimzi 0.22 runs Kafka up to 2.7.
var strimziUntil22 = anyOf(`kafka\.strimzi\.io/v1(alpha|beta)1`)

// strimzi reads a Kafka resource with its node pools.
func (r *reader) strimzi(t *tree) {
	spec := t.get("spec", "kafka")
	if spec == nil && len(r.resourcesOf(kindOf(t))) == 1 {
		r.fail(t.at, nameOf(t), "this Kafka resource has no spec.kafka; if it is a patch, pass the kustomization.yaml that applies it")
		return
	}
	shared := r.machineOf(t, spec, "kafka", "broker")
	shared.cluster, shared.items, shared.configAt = r.clusterName(t), normalised(spec.settings("config")), spec.placeOf("config")
	shared.under = "spec.kafka.config"
	shared.version = plainVersion("kafka", spec.get("version"))
	if !spec.has("version") {
		shared.version = imageVersion("kafka", spec.get("image"))
	}
	if !spec.has("version") && !spec.has("image") && len(r.strimziReleases) == 1 {
		if number := presetNamed("operator", "Strimzi").release(r.strimziReleases[0]); number != "" {
			shared.version = version{number: number, at: t.at, from: Assumed, why: i18n.Textf("assumed: the version that %s contains", "Strimzi "+r.strimziReleases[0])}
		}
	}
	if metadata := spec.get("metadataVersion"); shared.version.number == "" && metadata != nil {
		shared.version = plainVersion("kafka", metadata)
		shared.version.from, shared.version.why = Assumed, i18n.Textf("assumed, as %s says", "metadataVersion")
	}
	shared.version.latest = t.str("apiVersion") == "kafka.strimzi.io/v1" // the operators with this API run Kafka 4
	if api := t.get("apiVersion"); shared.version.number == "" && strimziUntil22.MatchString(api.str()) {
		shared.version.atMost, shared.version.at = "2.7", api.at
	}
	shared.items = slices.DeleteFunc(shared.items, func(it item) bool { return r.strimziIgnores(it, shared.version) })
	shared.storage(spec.get("storage"))
	shared.place(placementOf(spec.get("template", "pod")).withRacks(spec.get("rack"), spec.str("rack", "topologyKey")))
	usesPools := t.str("metadata", "annotations", "strimzi.io/node-pools")
	pools := r.matching(func(pool *tree) bool {
		own := strimziCluster(pool) == shared.name && (namespaceOf(pool) == namespaceOf(t) || !r.hasNamesake(t)) ||
			strimziCluster(pool) == "" && len(r.resourcesOf(kindOf(t))) == 1
		return pool.str("kind") == "KafkaNodePool" && own && usesPools != "disabled" &&
			(!spec.has("replicas") || slices.Contains(r.resources, pool) || usesPools == "enabled")
	})
	defer r.accountForKeys("kafka", t.get("spec"), operatorKeys)
	for _, pool := range pools {
		r.used[pool.at] = true
		r.nodePool(pool, shared)
	}
	if len(pools) == 0 {
		if !spec.has("replicas") || usesPools == "enabled" || !t.has("spec", "zookeeper") {
			shared.counted, shared.loose = spec.has("replicas"), !spec.has("replicas")
			r.unread("kafka", t.at, shared.name, "its KafkaNodePool resources, which set the number of brokers, are not among the files")
		}
		if !t.has("spec", "zookeeper") {
			shared.items = append(shared.items, item{name: "process.roles", value: "broker", at: t.at})
		}
		r.addServers(shared)
	}
	controls := slices.ContainsFunc(pools, func(pool *tree) bool { return strings.Contains(words(pool.get("spec", "roles")), "controller") })
	zk := t.get("spec", "zookeeper")
	if t.str("metadata", "annotations", "strimzi.io/kraft") == "enabled" && len(pools) > 0 {
		zk.markRead() // the operator ignores it
		zk = nil
	}
	r.checkStrimzi(t, pools, shared, zk != nil)
	if len(pools) > 0 && !controls && zk == nil {
		r.unread("kafka", t.at, shared.name, "none of its node pools among the files has the role controller")
	}
	if zk != nil {
		m := r.machineOf(t, zk, "kafka", "zookeeper")
		m.cluster, m.name, m.items, m.at = shared.cluster, shared.name+"-zookeeper", zk.settings("config"), zk.at
		m.storage(zk.get("storage"))
		m.place(placementOf(zk.get("template", "pod")))
		r.machines = append(r.machines, m)
		if !controls {
			for _, b := range r.machines { // node pools without controllers also work with ZooKeeper
				if b.cluster == m.cluster {
					b.items = slices.DeleteFunc(slices.Clone(b.items), func(it item) bool { return it.name == "process.roles" })
				}
			}
		}
	}
}

// The settings that Strimzi drops from spec.kafka.config, as far as they matter here, and the exceptions
// (FORBIDDEN_PREFIXES and FORBIDDEN_PREFIX_EXCEPTIONS in KafkaClusterSpec).
var (
	strimziForbidden = anyOf(`(advertised|broker|controller|authorizer)\..+ listeners (metadata\.)?log\.dirs? zookeeper\.connect node\.id process\.roles`)
	strimziAllowed   = anyOf(`controller\.quorum\.(election\.backoff\.max|election\.timeout|fetch\.timeout)\.ms`)
	strimziSince48   = anyOf(`broker\.(session\.timeout|heartbeat\.interval)\.ms controller\.socket\.timeout\.ms`)
)

// oneMinorVersion matches a version of a chart, or a range that stays within a minor version.
var oneMinorVersion = lazyregexp.New(`^(?:[=~v]*(\d+\.\d+(?:\.\d+)?)|\^(0\.\d+(?:\.\d+)?))(?:\.[x*])?$`)

// noteStrimzi notes the version of the operator's chart, which decides that of a Kafka resource without one.
func (r *reader) noteStrimzi(chartVersion string) {
	if found := oneMinorVersion.FindStringSubmatch(chartVersion); found != nil {
		r.strimziReleases = distinct(append(r.strimziReleases, found[1]+found[2]))
	}
}

// strimziIgnores reports, with a warning, whether the operator drops a setting. Strimzi 0.48 runs Kafka 4.0 and 4.1.
func (r *reader) strimziIgnores(it item, kafka version) bool {
	switch {
	case !strimziForbidden.MatchString(it.name) || strimziAllowed.MatchString(it.name):
	case !strimziSince48.MatchString(it.name):
		r.warn(it.at, it.name, "the operator ignores this setting, because it sets it itself")
		return true
	case kafka.latest || models.CompareVersions(kafka.number, "4.1") >= 0:
	case kafka.number != "" && models.CompareVersions(kafka.number, "4.0") < 0:
		r.warn(it.at, it.name, "Strimzi ignores this setting before its version 0.48")
		return true
	default:
		r.assume("kafka", it.at, it.name, "Strimzi ignores this setting before its version 0.48; a later version is assumed")
	}
	return false
}

// nodePool reads a KafkaNodePool. shared has what its Kafka resource says.
func (r *reader) nodePool(t *tree, shared *machine) {
	spec := t.get("spec")
	m := r.machineOf(t, spec, "kafka", "broker")
	m.cluster, m.version, m.configAt, m.memory = shared.cluster, shared.version, shared.configAt, cmp.Or(m.memory, shared.memory)
	if m.under = shared.under; m.name == "default" && shared.name != "" { // as its pods are called
		m.name = shared.name + "-" + m.name
	}
	m.items = append(slices.Clone(shared.items), item{name: "process.roles", value: strings.Join(spec.get("roles").texts(), ","), at: t.at})
	m.storage(spec.get("storage"))
	if m.place(shared.placement); spec.has("template", "pod") { // it replaces that of the cluster
		m.place(placementOf(spec.get("template", "pod")))
	}
	if shared.placement.rackAware {
		m.placement.rackAware, m.placement.spread, m.placement.at = true, true, cmp.Or(m.placement.at, shared.placement.at)
	}
	r.addServers(m)
	r.accountForKeys("kafka", spec, operatorKeys)
}

// orphanedPool reads a node pool whose Kafka resource is in no given file.
func (r *reader) orphanedPool(t *tree) {
	name, clusters := strimziCluster(t), r.resourcesOf("kafka.strimzi.io Kafka")
	if r.used[t.at] || slices.ContainsFunc(clusters, func(k *tree) bool { return name == "" || nameOf(k) == name }) {
		return
	}
	if cluster := r.resource(t, "Kafka", name); cluster != nil {
		r.addResource(cluster)
		return
	}
	r.notFound("kafka", t.at, nameOf(t), "Kafka "+name)
	r.nodePool(t, &machine{cluster: name})
}
