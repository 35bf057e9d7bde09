package kube

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file reads the resources of Kubernetes operators.

// machineOf returns the machine that a resource describes. spec holds its replicas and resources.
func (r *Reader) machineOf(t, spec *source.Tree, model, role string) *deployment.Machine {
	m := &deployment.Machine{Model: model, Role: role, Name: source.NameOf(t), Style: product.YamlStyle, Counted: true, At: t.At, Definition: spec}
	r.SetCount(m, spec.Get("replicas"), 1)
	m.Resources = deployment.LimitsOf(spec.Get("resources"))
	m.Volumes = []deployment.Volume{addressOf(t)} // operators name their claims after the resource
	return m
}

// addressOf returns what tells a resource from all others. Kubernetes cannot rename one, so another address is another resource.
func addressOf(t *source.Tree) deployment.Volume {
	return deployment.Volume{t.Str("kind"): source.NameOf(t), "namespace": source.NamespaceOf(t)}
}

// normalised writes numbers such as 1e+09 as Kubernetes stores them.
func normalised(list source.Items) source.Items {
	for i, it := range list {
		if n, err := strconv.ParseFloat(it.Value, 64); err == nil && strings.Contains(it.Value, "e+") {
			list[i].Value = strconv.FormatFloat(n, 'f', -1, 64)
		}
	}
	return list
}

// topicResource reads a KafkaTopic of Strimzi, Confluent for Kubernetes or Koperator.
func (r *Reader) topicResource(t *source.Tree) {
	spec := t.Get("spec")
	ref := cmp.Or(spec.Get("kafkaClusterRef"), spec.Get("clusterRef"))
	name, kind := cmp.Or(manifest.StrimziCluster(t), ref.Str("name")), strings.TrimSuffix(source.KindOf(t), "Topic")
	if strings.Contains(kind, "banzaicloud") {
		kind += "Cluster"
	}
	managed := isManaged(t)
	if cluster := r.manifests.ReferredCluster(t, kind, name, ref.Str("namespace")); cluster != nil {
		name = r.manifests.ClusterName(cluster)
		if manifest.StrimziCluster(t) != "" && !cluster.Has("spec", "entityOperator", "topicOperator") {
			managed = false
			r.Log.Warn(t.At, "KafkaTopic", "the cluster has no entityOperator.topicOperator, so the topic exists only if something else creates it")
		} else if manifest.StrimziCluster(t) != "" && manifest.Elsewhere(t, cluster) && !cluster.Has("spec", "entityOperator", "topicOperator", "watchedNamespace") {
			r.Log.Assume("kafka", t.At, "namespace",
				"the operator watches only the namespace of the cluster, so it does not create this topic; it is simulated as existing")
		}
	} else if name == "" && strings.Contains(kind, "strimzi") && len(r.manifests.ResourcesOf(kind)) > 0 {
		r.Log.Assume("kafka", t.At, "strimzi.io/cluster", "the operator does not create a topic without this label; it is simulated as existing")
	}
	topic := r.Out.Topic(cmp.Or(spec.Str("topicName"), spec.Str("name"), source.NameOf(t)), name, t.At)
	partitions, replicas, config := "partitions", "replicas", "config" // an operator drops the keys of the others
	switch {
	case strings.Contains(kind, "confluent"):
		partitions, config = "partitionCount", "configs"
	case strings.Contains(kind, "banzaicloud"):
		replicas = "replicationFactor"
	}
	topic.Partitions, topic.Items, topic.Managed = spec.Num(1, partitions), normalised(spec.Settings(config)), managed
	topic.Addresses = append(topic.Addresses, addressOf(t))
	r.ReplicationFactor(topic, spec.Get(replicas), 0)
	r.Log.AccountForKeys("kafka", spec, topicKeys)
}

// isManaged reports whether a KafkaTopic lacks the annotations with which Strimzi and Koperator leave the topic alone.
func isManaged(t *source.Tree) bool {
	notes := t.Get("metadata", "annotations")
	return notes.Str("strimzi.io/managed") != "false" && strings.EqualFold(cmp.Or(notes.Str("managedBy"), "koperator"), "koperator")
}

var topicKeys = source.AnyOf(`kafkaRest\w*`)

// koperator reads a KafkaCluster of Koperator. A broker's own keys count before those of its group.
func (r *Reader) koperator(t *source.Tree) {
	spec := t.Get("spec")
	lines := func(t *source.Tree, key string) source.Items {
		if text := t.Get(key); text.Str() != "" {
			return r.Log.ReadProperties(text.Text, text.From)
		}
		return nil
	}
	for _, broker := range spec.Items("brokers") {
		config := cmp.Or(spec.Get("brokerConfigGroups", broker.Str("brokerConfigGroup")), &source.Tree{Kind: source.Mapping}).Overlay(broker.Get("brokerConfig"))
		m := r.machineOf(t, nil, "kafka", "broker")
		m.Cluster, m.Style, m.ConfigAt, m.CountAt = r.manifests.ClusterName(t), product.PropertiesStyle, spec.PlaceOf("readOnlyConfig"), spec.PlaceOf("brokers")
		m.Version, m.Under = product.ImageVersion("kafka", cmp.Or(config.Get("image"), spec.Get("clusterImage"))), "spec.readOnlyConfig"
		m.Items = slices.Concat(lines(spec, "readOnlyConfig"), lines(broker, "readOnlyConfig"), lines(spec, "clusterWideConfig"), lines(config, "config"),
			source.Items{{Name: "broker.id", Value: broker.Str("id"), At: broker.At}})
		if roles := config.Get("processRoles"); spec.Str("kRaft") == "true" {
			m.Items = append(m.Items, source.Item{Name: "process.roles", Value: strings.Join(roles.Texts(), ","), At: broker.At})
		} else if servers := spec.Get("zkAddresses"); servers != nil {
			m.Items, m.InKubernetes = append(m.Items, source.Item{Name: "zookeeper.connect",
				Value: strings.Join(servers.Texts(), ","), At: servers.At, As: "zkAddresses"}), true
		}
		m.Resources = deployment.LimitsOf(config.Get("resourceRequirements"))
		m.Disk, m.Disks = deployment.DiskKept, len(config.Items("storageConfigs"))
		m.Volumes[0]["id"] = broker.Str("id")
		for _, storage := range config.Items("storageConfigs") {
			m.Space, _ = source.BytesOf(storage.Str("pvcSpec", "resources", "requests", "storage"))
			if !storage.Has("pvcSpec") {
				m.Disk = deployment.DiskLost
			}
		}
		m.Place(deployment.PlacementOf(config).WithRacks(spec.Get("rackAwareness"), cmp.Or(slices.DeleteFunc(spec.Get("rackAwareness", "labels").Texts(),
			func(label string) bool { return !deployment.IsZoneLabel(label) })...)))
		r.Out.Machines = append(r.Out.Machines, m)
	}
	r.Log.AccountForKeys("kafka", spec, koperatorKeys)
}

var koperatorKeys = source.AnyOf(`cruiseControlConfig (envoy|alertManager|rollingUpgrade)Config istio\w+ oneBrokerPerNode zkPath requests`)

// confluent reads a Kafka resource of Confluent for Kubernetes, with the controllers or ZooKeeper that it uses.
func (r *Reader) confluent(t *source.Tree) {
	cluster, defaults := r.manifests.ClusterName(t), product.PresetNamed("operator", "Confluent for Kubernetes")
	if offset := t.Get("metadata", "annotations", "platform.confluent.io/broker-id-offset"); offset != nil {
		r.Log.Assume("kafka", offset.At, "broker-id-offset", "the cluster may have further brokers in other regions; only those of this resource are simulated")
	}
	factor := map[bool]string{false: "3", true: "1"}[t.Num(3, "spec", "replicas") < 3]
	read := func(t *source.Tree, role, roles string) {
		spec := t.Get("spec")
		m := r.machineOf(t, spec, "kafka", role)
		m.Cluster, m.Style, m.ConfigAt = cluster, product.PropertiesStyle, spec.PlaceOf("configOverrides")
		m.Version, m.Under = product.ImageVersion("kafka", spec.Get("image", "application")), "spec.configOverrides.server"
		m.Resources = deployment.LimitsOf(spec.Get("podTemplate", "resources"))
		if role == "broker" {
			m.Defaults = defaults.Items(strings.ReplaceAll(defaults.Settings, "$1", factor), t.At)
		}
		for _, line := range spec.Items("configOverrides", "server") {
			m.Items = append(m.Items, (&source.Notes{}).ReadProperties(line.Text, line.At)...)
		}
		if role == "broker" && roles != "controller" && factor == "3" && !m.Items.Has("min.insync.replicas") {
			r.Log.Assume("kafka", cmp.Or(m.ConfigAt, t.At), "min.insync.replicas",
				"the operator may set this to 2; Kafka's default of 1 is assumed, so set it in configOverrides to be sure")
		}
		if roles != "" {
			m.Items = append(m.Items, source.Item{Name: "process.roles", Value: roles, At: t.At})
		}
		m.Disk = deployment.DiskKept
		m.Space, _ = source.BytesOf(spec.Str("dataVolumeCapacity"))
		racks := spec.Get("rackAssignment")
		m.Place(deployment.PlacementOf(spec.Get("podTemplate")).WithRacks(racks,
			source.Words(racks.Get("nodeLabels"))+strings.Repeat(" zone", min(1, max(0, racks.Num(0, "availabilityZoneCount"))))))
		if n := racks.Num(0, "availabilityZoneCount"); n > 0 {
			m.Placement.Zones = deployment.ZoneNames(n)
		}
		r.AddServers(m)
		spec.Get("configOverrides", "server").MarkRead()
		if spec.Has("env") { // operatorKeys allows it for other operators
			r.Log.Unread("kafka", spec.PlaceOf("env"), "env", "this key was not read")
		}
		r.Log.AccountForKeys("kafka", spec, image.OperatorKeys)
	}
	coordinator := func(kind, name string) *source.Tree {
		all := r.manifests.Matching(func(t *source.Tree) bool { return source.KindOf(t) == "platform.confluent.io "+kind })
		own := slices.DeleteFunc(slices.Clone(all), func(c *source.Tree) bool {
			return c.Str("metadata", "namespace") != t.Str("metadata", "namespace") || (name != "" && c.Str("metadata", "name") != name)
		})
		return cmp.Or(append(own, all...)...)
	}
	ref := t.Get("spec", "dependencies", "kRaftController")
	zk := coordinator("Zookeeper", "")
	controllers := coordinator("KRaftController", ref.Str("clusterRef", "name"))
	switch endpoint := t.Get("spec", "dependencies", "zookeeper"); {
	case ref == nil && zk != nil:
		read(t, "broker", "")
		read(zk, "zookeeper", "")
	case ref == nil && (endpoint != nil || controllers == nil):
		read(t, "broker", "")
	default:
		read(t, "broker", "broker")
		if controllers != nil {
			read(controllers, "broker", "controller")
		}
	}
}

// rabbitOperator reads a RabbitmqCluster.
func (r *Reader) rabbitOperator(t *source.Tree) {
	spec, p := t.Get("spec"), product.PresetNamed("operator", "RabbitMQ Cluster Operator")
	m := r.machineOf(t, spec, "rabbitmq", "broker")
	m.Cluster, m.Style, m.ConfigAt = r.manifests.ClusterName(t), product.ConfStyle, spec.PlaceOf("rabbitmq")
	if count := spec.Get("override", "statefulSet", "spec", "replicas"); count != nil {
		r.SetCount(m, count, 1)
	}
	if !spec.Has("resources") {
		m.Resources = deployment.Resources{Memory: 2 << 30, MilliCPU: 2000} // the operator's default
	}
	m.Version = product.ImageVersion("rabbitmq", spec.Get("image"))
	if !spec.Has("image") {
		m.Version = product.Version{Number: p.Version, From: source.Assumed, Why: i18n.T("assumed: the default image of a current operator")}
		if image := r.operatorImage(p, t.At); image != nil {
			m.Version = product.ImageVersion("rabbitmq", image)
			m.Version.From, m.Version.Why = source.Assumed, i18n.Textf("assumed, as %s says", source.Short(image.At.File))
		}
	}
	m.Defaults, m.Under = p.Items(p.Settings, t.At), "spec.rabbitmq.additionalConfig"
	if conf := spec.Get("rabbitmq", "additionalConfig"); conf != nil {
		m.Items = native.ReadConf(&r.Log.Notes, conf.Text, conf.From)
		for i := range m.Items { // the operator reads the text as INI, and writes the values without quotation marks (internal/resource/configmap.go)
			m.Items[i].Quoted = false
		}
	}
	if conf := spec.Get("rabbitmq", "advancedConfig"); conf.Str() != "" {
		m.Items = append(m.Items, native.ReadErlang(&r.Log.Notes, conf.Text, conf.From)...)
	}
	pod := spec.Get("override", "statefulSet", "spec", "template", "spec")
	m.Disk, m.Space = deployment.DiskKept, 10<<30 // the operator's default
	if size, ok := source.BytesOf(spec.Str("persistence", "storage")); ok && size == 0 {
		m.Disk, m.Space = deployment.DiskLost, 0
	} else if ok {
		m.Space = size
	}
	m.Place(deployment.PlacementOf(cmp.Or(spec, t).Overlay(pod)))
	env := source.Items{}
	if conf := spec.Get("rabbitmq", "envConfig"); conf != nil {
		env = native.ReadConf(r.Log.Quiet(), conf.Text, conf.From)
	}
	server := cmp.Or(sliceutil.Filter(pod.Items("containers"), func(c *source.Tree) bool { return c.Str("name") == "rabbitmq" })...)
	if server.Has("image") {
		m.Version = product.ImageVersion("rabbitmq", server.Get("image"))
	}
	m.Resources, m.DiskClass = deployment.LimitsOf(server.Get("resources")).Or(m.Resources), spec.Str("persistence", "storageClassName")
	env = r.manifests.PodVariables(t, env, server.Items("env"))
	m.TLS = deployment.TLS{Clients: spec.Peek("tls").Str("disableNonTLSListeners") == "true", Servers: deployment.TLSOfOptions(env).Servers}
	r.rabbitEnvironment(m, env)
	defined := r.rabbitVolumes(t, pod, m)
	if conf := spec.Get("rabbitmq", "additionalConfig"); slices.ContainsFunc(m.Items, func(it source.Item) bool {
		return product.LoadsDefinitions.MatchString(it.Name)
	}) && conf != nil && !defined && r.Out.Definitions.Empty() {
		r.Log.Unread("rabbitmq", conf.At, "load_definitions", "the settings in this ConfigMap or Secret were not read")
	}
	r.AddServers(m)
	r.rabbitSidecars(pod, server)
	r.Log.AccountForKeys("rabbitmq", spec, image.OperatorKeys)
	if spec.Has("version") { // it would pass as harmless
		r.Log.Unread("rabbitmq", spec.PlaceOf("version"), "version", "this key was not read")
	}
}

// rabbitEnvironment adds the settings that the variables of a RabbitmqCluster make.
func (r *Reader) rabbitEnvironment(m *deployment.Machine, env source.Items) {
	m.Items = append(m.Items, image.RabbitVariables(env, &product.Preset{})...)
	for _, it := range env {
		if strings.HasSuffix(it.Name, "FEATURE_FLAGS") || strings.HasSuffix(it.Name, "MNESIA_DIR") || strings.HasSuffix(it.Name, "MNESIA_BASE") {
			r.Log.Assume("rabbitmq", it.At, it.Name, "this setting can change the result, and it is not simulated")
		}
	}
}

// rabbitSidecars names the commands of a pod's other containers that can change the node.
func (r *Reader) rabbitSidecars(pod, server *source.Tree) {
	for _, c := range slices.Concat(pod.Items("containers"), pod.Items("initContainers")) {
		if c == server {
			continue
		}
		c.MarkRead()
		if changesNode.MatchString(source.Words(c.Peek("command")) + " " + source.Words(c.Peek("args"))) {
			r.Log.Unread("rabbitmq", c.At, c.Str("name"), "this command was not read, and it can change the configuration")
		}
	}
}

// changesNode matches the commands of a further container that change a node's queues, settings or data.
var changesNode = lazyregexp.New(deployment.CreatesState.String() + `|\brm\s|force_(load|boot)|(rabbitmq|advanced)\.conf|conf\.d`)

var defaultImage = lazyregexp.New(`(?:default|DEFAULT_RABBITMQ_IMAGE\s+value): +"?([\w./-]*rabbitmq:\d[\w.-]*)`)

var operatorRelease = lazyregexp.New(`(?m)^[ -]*image: +"?(?:[\w./-]*rabbitmq(?:operator)?/)?cluster-operator:(\d[\d.]*)`)

// operatorImage returns the default image in a manifest that installs RabbitMQ's operator, among the given files or beside
// one, or else that of the operator's release; nil if there is none.
func (r *Reader) operatorImage(p *product.Preset, near source.Place) *source.Tree {
	defer r.Files.Searching()()
	files := slices.Clone(r.Files.Given)
	for _, name := range r.Files.List(near, ".") {
		if source.ValuesName.MatchString(name) {
			files = append(files, r.Files.FromDisk(source.Resolve(near, name)))
		}
	}
	for _, f := range files {
		if span := defaultImage.FindStringSubmatchIndex(f.Text); span != nil {
			return &source.Tree{Text: f.Text[span[2]:span[3]], At: f.At.Below(strings.Count(f.Text[:span[2]], "\n"), "")}
		}
	}
	for _, f := range files {
		if found := operatorRelease.FindStringSubmatch(f.Text); found != nil && p.Release(found[1]) != "" {
			return &source.Tree{Text: "rabbitmq:" + p.Release(found[1]), At: f.At}
		}
	}
	return nil
}

// rabbitVolumes reads the volumes that a RabbitmqCluster adds or replaces. It reports whether they hold definitions.
func (r *Reader) rabbitVolumes(t, pod *source.Tree, m *deployment.Machine) (defined bool) {
	for _, volume := range pod.Items("volumes") {
		v := deployment.Mount{Target: "/etc/rabbitmq/conf.d"}
		r.manifests.PodVolume(t, &v, volume, "")
		if volume.Str("name") == "persistence" && !v.Durable {
			m.Disk = deployment.DiskLost
		}
		if v.Files != nil && len(v.Files) == 0 && strings.HasPrefix(v.Source, "ConfigMap") && !image.HarmlessMount.MatchString(v.Source) {
			r.Files.NotFound("rabbitmq", volume.At, "", v.Source)
		}
		for _, name := range source.SortedKeys(v.Files) {
			switch file := v.Files[name]; {
			case file == nil || source.UnrelatedFile.MatchString(name):
			case strings.HasSuffix(name, ".json"):
				r.Files.Used[file.From], defined = true, true
				r.native.EmbeddedDefinitions(file.Text, file.From)
			case strings.HasSuffix(name, ".conf"):
				r.Files.Used[file.From] = true
				m.Items = append(m.Items, native.ReadConf(&r.Log.Notes, file.Text, file.From)...)
			}
		}
	}
	return defined
}

// topology reads the resources of RabbitMQ's Messaging Topology Operator.
func (r *Reader) topology(t *source.Tree, kind string) {
	spec := cmp.Or(t.Get("spec"), t)
	b := &r.Out.Definitions
	b.At = source.OrPlace(b.At, t.At)
	ref := spec.Get("rabbitmqClusterReference")
	if cluster := r.manifests.ReferredCluster(t, "rabbitmq.com RabbitmqCluster", ref.Str("name"), ref.Str("namespace")); cluster != nil {
		spec = spec.Overlay(source.Nested([]string{"rabbitmqClusterReference", "name"}, &source.Tree{Text: r.manifests.ClusterName(cluster)}))
	}
	if !spec.Has("vhost") {
		spec = spec.Overlay(source.Nested([]string{"vhost"}, &source.Tree{Text: "/"}))
	}
	switch kind {
	case "Policy":
		b.Policies = append(b.Policies, native.PolicyOf(spec, spec.Str("applyTo"), spec.Get("definition")))
	case "OperatorPolicy":
		b.Operator = append(b.Operator, native.PolicyOf(spec, spec.Str("applyTo"), spec.Get("definition")))
	case "Queue":
		q := r.native.Queue(spec, spec.Str("durable") == "true") // the operator's default is false
		q.Addresses = append(q.Addresses, addressOf(t))
		q.Managed = spec.Str("deletionPolicy") != "retain" && spec.Str("deleteIfEmpty") != "true"
	case "Vhost":
		b.SetDefaultType(spec.Str("name"), r.native.QueueType(spec.Get("defaultQueueType")))
	case "Exchange":
		b.SetExchange(spec.Str("vhost"), spec.Str("name"), spec.Str("type"))
	case "Binding":
		if spec.Str("destinationType") == "queue" {
			b.Bindings = append(b.Bindings, deployment.Binding{Vhost: spec.Str("vhost"), Exchange: spec.Str("source"),
				Queue: spec.Str("destination"), Key: spec.Str("routingKey"), At: spec.PlaceOf("routingKey")})
		}
	}
}

// rocketOperator reads the resources of RocketMQ's operator: broker groups, NameServers or controllers.
func (r *Reader) rocketOperator(t *source.Tree, kind string) {
	spec := t.Get("spec")
	m := r.machineOf(t, spec, "rocketmq", map[string]string{"Broker": "broker", "NameService": "namesrv", "Controller": "controller"}[kind])
	m.Style = product.PropertiesStyle
	m.Place(deployment.PlacementOf(spec))
	r.SetCount(m, spec.Get("size"), 1)
	m.Version = product.ImageVersion("rocketmq", cmp.Or(spec.Get("brokerImage"), spec.Get("nameServiceImage"), spec.Get("controllerImage")))
	m.Disk = deployment.DiskKept
	switch spec.Str("storageMode") {
	case "EmptyDir":
		m.Disk = deployment.DiskLost
	case "HostPath":
		if kind == "Broker" && m.Placement.Node == "" {
			r.Log.Warn(spec.PlaceOf("storageMode"), "storageMode", "the data stays on one node, so a pod that moves to another node starts without it")
		}
	case "StorageClass":
		m.Space, _ = source.BytesOf(cmp.Or(spec.Items("volumeClaimTemplates")...).Str("spec", "resources", "requests", "storage"))
	}
	defer r.Log.AccountForKeys("rocketmq", spec, image.OperatorKeys)
	if kind != "Broker" {
		r.AddServers(m)
		return
	}
	for _, other := range []string{"NameService", "Controller"} {
		kind := "rocketmq.apache.org " + other
		if found := r.manifests.Matching(func(t *source.Tree) bool { return source.KindOf(t) == kind }); len(found) == 1 && len(r.manifests.ResourcesOf(kind)) == 0 &&
			(other == "NameService" || spec.Str("clusterMode") == "CONTROLLER") {
			r.manifests.Add(found[0])
		}
	}
	if servers := spec.Get("nameServers"); servers.Str() != "" {
		m.Defaults = source.Items{{Name: "namesrvAddr", Value: servers.Text, At: servers.At, As: "nameServers"}}
	}
	for _, v := range spec.Items("volumes") {
		name := v.Str("configMap", "name")
		if conf := r.manifests.ConfigMap(t, name).Get("broker-common.conf"); conf != nil {
			r.Files.Used[conf.From] = true
			m.Items, m.ConfigAt = r.Log.ReadProperties(conf.Text, conf.From), conf.At
		} else if name != "" {
			r.Out.Missing = append(r.Out.Missing, deployment.Missing{At: v.At, File: "ConfigMap " + name, Machine: m})
		}
	}
	r.replicationMode(m, spec)
	if mode := spec.Get("clusterMode"); mode.Str() == "CONTROLLER" {
		m.Items = append(m.Items, source.Item{Name: "enableControllerMode", Value: "true", At: mode.At})
	} else if !m.ConfigAt.IsZero() && !m.Items.Has("brokerRole") && spec.Num(0, "replicaPerGroup") > 0 { // brokerGenConfig.sh
		r.Log.Assume("rocketmq", m.ConfigAt, "brokerRole",
			"the operator's image makes a slave only by replacing this line, which the file lacks; the replicas are simulated as slaves")
	}
	r.Out.BrokerGroups(m, m.Count, r.Number("", spec.Get("replicaPerGroup"), 0))
}

// replicationMode reads the key by which RocketMQ's operator up to 0.2.1 chooses the role of masters: SYNC gives
// SYNC_MASTER, and anything else the default (brokerGenConfig.sh). 0.3.0 replaces it by a file in the required key volumes.
func (r *Reader) replicationMode(m *deployment.Machine, spec *source.Tree) {
	switch mode := spec.Get("replicationMode"); {
	case source.Unset(mode.Str()) && !spec.Has("volumes"):
		r.Log.Undetermined("rocketmq", mode.At, "replicationMode")
	case mode.Str() != "SYNC":
	case spec.Has("volumes"):
		r.Log.Warn(mode.At, "replicationMode", "since 0.3.0 the operator ignores this key, and takes brokerRole from broker-common.conf")
	default:
		m.Items = append(m.Items, source.Item{Name: "brokerRole", Value: "SYNC_MASTER", At: mode.At, As: "replicationMode", Written: mode.Text})
	}
}
