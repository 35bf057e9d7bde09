package kube

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file reads Strimzi's clusters and node pools.

// storage reads Strimzi's storage: ephemeral, persistent-claim, or several of them. The claims are named after the cluster, the node
// pool and the ID of the volume. A cluster without pools keeps its claims if it gets one that is named kafka.
func storage(m *deployment.Machine, t *source.Tree, cluster, pool string) {
	volumes := t.Items("volumes")
	if t.Str("type") != "jbod" || len(volumes) == 0 {
		volumes = []*source.Tree{t}
	}
	namespace := m.Volumes[0]["namespace"]
	m.Disks = len(volumes)
	m.Volumes, m.Sizes = nil, nil
	for _, v := range volumes {
		size, _ := source.BytesOf(v.Str("size"))
		switch v.Str("type") {
		case "ephemeral":
			m.Disk = deployment.DiskLost
		case "persistent-claim":
			m.Disk = max(m.Disk, deployment.DiskKept)
			id := cmp.Or(v.Str("id"), source.UnknownValue)
			m.Volumes = append(m.Volumes, deployment.Volume{"Kafka": cluster, "namespace": namespace, "KafkaNodePool": pool, "id": id})
			m.Sizes = append(m.Sizes, size)
		}
		if size > 0 { // partitions go to all volumes alike, so the smallest fills first
			m.Space = min(cmp.Or(m.Space, size), size)
		}
		m.DiskClass = cmp.Or(m.DiskClass, v.Str("class"))
	}
}

// strimziUntil22 matches the APIs that Strimzi 0.23 removed. Strimzi 0.22 runs Kafka up to 2.7.
var strimziUntil22 = source.AnyOf(`kafka\.strimzi\.io/v1(alpha|beta)1`)

// strimzi reads a Kafka resource with its node pools.
func (r *Reader) strimzi(t *source.Tree) {
	spec := t.Get("spec", "kafka")
	if spec == nil && len(r.manifests.ResourcesOf(source.KindOf(t))) == 1 {
		r.Log.Fail(t.At, source.NameOf(t), "this Kafka resource has no spec.kafka; if it is a patch, pass the kustomization.yaml that applies it")
		return
	}
	shared := r.machineOf(t, spec, "kafka", "broker")
	shared.Cluster, shared.Items, shared.ConfigAt = r.manifests.ClusterName(t), normalised(spec.Settings("config")), spec.PlaceOf("config")
	shared.Under, shared.TLS = "spec.kafka.config", strimziTLS(spec.Peek("listeners"))
	r.strimziVersion(t, spec, shared)
	shared.Items = slices.DeleteFunc(shared.Items, func(it source.Item) bool { return r.strimziIgnores(it, shared.Version) })
	storage(shared, spec.Get("storage"), shared.Name, "kafka")
	shared.Place(deployment.PlacementOf(spec.Get("template", "pod")).WithRacks(spec.Get("rack"), spec.Str("rack", "topologyKey")))
	usesPools, pools := r.strimziPools(t, spec, shared)
	defer r.Log.AccountForKeys("kafka", t.Get("spec"), image.OperatorKeys)
	for _, pool := range pools {
		r.Files.Used[pool.At] = true
		r.nodePool(pool, shared)
	}
	if len(pools) == 0 {
		if !spec.Has("replicas") || usesPools == "enabled" || !t.Has("spec", "zookeeper") {
			shared.Counted, shared.Loose = spec.Has("replicas"), !spec.Has("replicas")
			r.Log.Unread("kafka", t.At, shared.Name, "its KafkaNodePool resources, which set the number of brokers, are not among the files")
		}
		if !t.Has("spec", "zookeeper") {
			shared.Items = append(shared.Items, source.Item{Name: "process.roles", Value: "broker", At: t.At})
		}
		r.AddServers(shared)
	}
	controls := slices.ContainsFunc(pools, func(pool *source.Tree) bool {
		return strings.Contains(source.Words(pool.Get("spec", "roles")), "controller")
	})
	zk := t.Get("spec", "zookeeper")
	if t.Str("metadata", "annotations", "strimzi.io/kraft") == "enabled" && len(pools) > 0 {
		zk.MarkRead() // the operator ignores it
		zk = nil
	}
	r.Work.Check(work.StrimziKafka{Resource: t, Pools: pools, Brokers: shared, WithZooKeeper: zk != nil})
	if len(pools) > 0 && !controls && zk == nil {
		r.Log.Unread("kafka", t.At, shared.Name, "none of its node pools among the files has the role controller")
	}
	if zk != nil {
		r.strimziZooKeeper(t, shared, controls, zk)
	}
}

// strimziTLS returns what Strimzi encrypts: replication always, and clients if no listener is plain. Before its API v1beta2,
// the listeners were a mapping.
func strimziTLS(listeners *source.Tree) deployment.TLS {
	plain := listeners.Has("plain") || listeners.Peek("external").Str("tls") == "false" ||
		slices.ContainsFunc(listeners.Items(), func(l *source.Tree) bool { return l.Str("tls") != "true" })
	return deployment.TLS{Clients: listeners != nil && !plain, Servers: true}
}

// strimziVersion finds the version of Kafka that a resource runs.
func (r *Reader) strimziVersion(t, spec *source.Tree, shared *deployment.Machine) {
	shared.Version = product.PlainVersion("kafka", spec.Get("version"))
	if !spec.Has("version") {
		shared.Version = product.ImageVersion("kafka", spec.Get("image"))
	}
	if !spec.Has("version") && !spec.Has("image") && len(r.Out.StrimziReleases) == 1 {
		if number := product.PresetNamed("operator", "Strimzi").Release(r.Out.StrimziReleases[0]); number != "" {
			shared.Version = product.Version{Number: number, At: t.At, From: source.Assumed,
				Why: i18n.Textf("assumed: the version that %s contains", "Strimzi "+r.Out.StrimziReleases[0])}
		}
	}
	if metadata := spec.Get("metadataVersion"); shared.Version.Number == "" && metadata != nil {
		shared.Version = product.PlainVersion("kafka", metadata)
		shared.Version.From, shared.Version.Why = source.Assumed, i18n.Textf("assumed, as %s says", "metadataVersion")
	}
	shared.Version.Latest = t.Str("apiVersion") == "kafka.strimzi.io/v1" // the operators with this API run Kafka 4
	if api := t.Get("apiVersion"); shared.Version.Number == "" && strimziUntil22.MatchString(api.Str()) {
		shared.Version.AtMost, shared.Version.At = "2.7", api.At
	}
}

// strimziPools returns the annotation that switches node pools on or off, and the pools of a Kafka resource.
func (r *Reader) strimziPools(t, spec *source.Tree, shared *deployment.Machine) (string, []*source.Tree) {
	usesPools := t.Str("metadata", "annotations", "strimzi.io/node-pools")
	pools := r.manifests.Matching(func(pool *source.Tree) bool {
		own := (manifest.StrimziCluster(pool) == shared.Name && (source.NamespaceOf(pool) == source.NamespaceOf(t) || !r.manifests.HasNamesake(t))) ||
			(manifest.StrimziCluster(pool) == "" && len(r.manifests.ResourcesOf(source.KindOf(t))) == 1)
		return pool.Str("kind") == "KafkaNodePool" && own && usesPools != "disabled" &&
			(!spec.Has("replicas") || slices.Contains(r.manifests.Resources(), pool) || usesPools == "enabled")
	})
	return usesPools, pools
}

// strimziZooKeeper adds the ZooKeeper servers of a Kafka resource. controls says that a node pool has controllers too.
func (r *Reader) strimziZooKeeper(t *source.Tree, shared *deployment.Machine, controls bool, zk *source.Tree) {
	m := r.machineOf(t, zk, "kafka", "zookeeper")
	m.Cluster, m.Name, m.Items, m.At = shared.Cluster, shared.Name+"-zookeeper", zk.Settings("config"), zk.At
	storage(m, zk.Get("storage"), shared.Name, "")
	m.Place(deployment.PlacementOf(zk.Get("template", "pod")))
	r.Out.Machines = append(r.Out.Machines, m)
	if !controls {
		for _, b := range r.Out.Machines { // node pools without controllers also work with ZooKeeper
			if b.Cluster == m.Cluster {
				b.Items = slices.DeleteFunc(slices.Clone(b.Items), func(it source.Item) bool { return it.Name == "process.roles" })
			}
		}
	}
}

// The settings that Strimzi drops from spec.kafka.config, as far as they matter here, and the exceptions
// (FORBIDDEN_PREFIXES and FORBIDDEN_PREFIX_EXCEPTIONS in KafkaClusterSpec).
var (
	strimziForbidden = source.AnyOf(`(advertised|broker|controller|authorizer)\..+ listeners (metadata\.)?log\.dirs? zookeeper\.connect node\.id process\.roles`)
	strimziAllowed   = source.AnyOf(`controller\.quorum\.(election\.backoff\.max|election\.timeout|fetch\.timeout)\.ms`)
	strimziSince48   = source.AnyOf(`broker\.(session\.timeout|heartbeat\.interval)\.ms controller\.socket\.timeout\.ms`)
)

// strimziIgnores reports, with a warning, whether the operator drops a setting. Strimzi 0.48 runs Kafka 4.0 and 4.1.
func (r *Reader) strimziIgnores(it source.Item, kafka product.Version) bool {
	switch {
	case !strimziForbidden.MatchString(it.Name) || strimziAllowed.MatchString(it.Name):
	case !strimziSince48.MatchString(it.Name):
		r.Log.Warn(it.At, it.Name, "the operator ignores this setting, because it sets it itself")
		return true
	case kafka.Latest || models.CompareVersions(kafka.Number, "4.1") >= 0:
	case kafka.Number != "" && models.CompareVersions(kafka.Number, "4.0") < 0:
		r.Log.Warn(it.At, it.Name, "Strimzi ignores this setting before its version 0.48")
		return true
	default:
		r.Log.Assume("kafka", it.At, it.Name, "Strimzi ignores this setting before its version 0.48; a later version is assumed")
	}
	return false
}

// nodePool reads a KafkaNodePool. shared has what its Kafka resource says.
func (r *Reader) nodePool(t *source.Tree, shared *deployment.Machine) {
	spec := t.Get("spec")
	m := r.machineOf(t, spec, "kafka", "broker")
	m.Cluster = shared.Cluster
	m.Version = shared.Version
	m.ConfigAt = shared.ConfigAt
	m.Under = shared.Under
	m.TLS = shared.TLS
	if own := spec.Peek("resources"); own == nil || own.Kind == source.Null { // a pool's block replaces the cluster's whole (KafkaPool.fromCrd)
		m.Resources = shared.Resources
	}
	if m.Name == "default" && shared.Name != "" { // as its pods are called
		m.Name = shared.Name + "-" + m.Name
	}
	m.Items = append(slices.Clone(shared.Items), source.Item{Name: "process.roles", Value: strings.Join(spec.Get("roles").Texts(), ","), At: t.At})
	storage(m, spec.Get("storage"), cmp.Or(shared.Name, shared.Cluster), source.NameOf(t))
	m.Place(shared.Placement)
	if spec.Has("template", "pod") { // it replaces that of the cluster
		m.Place(deployment.PlacementOf(spec.Get("template", "pod")))
	}
	if shared.Placement.RackAware {
		m.Placement.RackAware, m.Placement.Spread, m.Placement.At = true, true, cmp.Or(m.Placement.At, shared.Placement.At)
	}
	r.AddServers(m)
	r.Log.AccountForKeys("kafka", spec, image.OperatorKeys)
}

// orphanedPool reads a node pool whose Kafka resource is in no given file.
func (r *Reader) orphanedPool(t *source.Tree) {
	name, clusters := manifest.StrimziCluster(t), r.manifests.ResourcesOf("kafka.strimzi.io Kafka")
	if r.Files.Used[t.At] || slices.ContainsFunc(clusters, func(k *source.Tree) bool { return name == "" || source.NameOf(k) == name }) {
		return
	}
	if cluster := r.manifests.Resource(t, "Kafka", name); cluster != nil {
		r.manifests.Add(cluster)
		return
	}
	r.Files.NotFound("kafka", t.At, source.NameOf(t), "Kafka "+name)
	r.nodePool(t, &deployment.Machine{Cluster: name})
}
