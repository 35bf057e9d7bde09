package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file reads the resources of Kubernetes operators.

// machineOf returns the machine that a resource describes. spec holds its replicas and resources.
func (r *reader) machineOf(t, spec *tree, model, role string) *machine {
	m := &machine{model: model, role: role, name: nameOf(t), style: yamlStyle, counted: true, at: t.at}
	r.setCount(m, spec.get("replicas"), 1)
	m.memory, _ = bytesOf(spec.str("resources", "limits", "memory"))
	return m
}

// addServers adds a machine, unless its resource is scaled to zero.
func (r *reader) addServers(m *machine) {
	if m.count == 0 {
		r.skip(m.at, m.name, "it has no replicas")
		return
	}
	r.machines = append(r.machines, m)
}

// normalised writes numbers such as 1e+09 as Kubernetes stores them.
func normalised(list items) items {
	for i, it := range list {
		if n, err := strconv.ParseFloat(it.value, 64); err == nil && strings.Contains(it.value, "e+") {
			list[i].value = strconv.FormatFloat(n, 'f', -1, 64)
		}
	}
	return list
}

// topicResource reads a KafkaTopic of Strimzi, Confluent for Kubernetes or Koperator.
func (r *reader) topicResource(t *tree) {
	spec := t.get("spec")
	ref := cmp.Or(spec.get("kafkaClusterRef"), spec.get("clusterRef"))
	name, kind := cmp.Or(strimziCluster(t), ref.str("name")), strings.TrimSuffix(kindOf(t), "Topic")
	if strings.Contains(kind, "banzaicloud") {
		kind += "Cluster"
	}
	if cluster := r.referredCluster(t, kind, name, ref.str("namespace")); cluster != nil {
		name = r.clusterName(cluster)
		if strimziCluster(t) != "" && !cluster.has("spec", "entityOperator", "topicOperator") {
			r.warn(t.at, "KafkaTopic", "the cluster has no entityOperator.topicOperator, so the topic exists only if something else creates it")
		} else if strimziCluster(t) != "" && elsewhere(t, cluster) && !cluster.has("spec", "entityOperator", "topicOperator", "watchedNamespace") {
			r.assume("kafka", t.at, "namespace", "the operator watches only the namespace of the cluster, so it does not create this topic; it is simulated as existing")
		}
	} else if name == "" && strings.Contains(kind, "strimzi") && len(r.resourcesOf(kind)) > 0 {
		r.assume("kafka", t.at, "strimzi.io/cluster", "the operator does not create a topic without this label; it is simulated as existing")
	}
	topic := r.topic(cmp.Or(spec.str("topicName"), spec.str("name"), nameOf(t)), name, t.at)
	partitions, replicas, config := "partitions", "replicas", "config" // an operator drops the keys of the others
	switch {
	case strings.Contains(kind, "confluent"):
		partitions, config = "partitionCount", "configs"
	case strings.Contains(kind, "banzaicloud"):
		replicas = "replicationFactor"
	}
	topic.partitions, topic.items = spec.num(1, partitions), normalised(spec.settings(config))
	r.replicationFactor(topic, spec.get(replicas), 0)
	r.accountForKeys("kafka", spec, topicKeys)
}

var topicKeys = anyOf(`kafkaRest\w*`)

// replicationFactor reads that of a topic; 0 is the brokers' default.
func (r *reader) replicationFactor(of *topic, t *tree, def int) {
	if _, err := strconv.Atoi(t.str()); err != nil && t.str() != "" {
		r.undetermined("kafka", t.at, "replication.factor")
	}
	of.copies, of.copiesAt = max(0, t.num(def)), t.place()
}

// koperator reads a KafkaCluster of Koperator. A broker's own keys count before those of its group.
func (r *reader) koperator(t *tree) {
	spec := t.get("spec")
	lines := func(t *tree, key string) items {
		if text := t.get(key); text.str() != "" {
			return r.readProperties(text.text, text.from)
		}
		return nil
	}
	for _, broker := range spec.items("brokers") {
		config := cmp.Or(spec.get("brokerConfigGroups", broker.str("brokerConfigGroup")), &tree{kind: mapping}).overlay(broker.get("brokerConfig"))
		m := r.machineOf(t, nil, "kafka", "broker")
		m.cluster, m.style, m.configAt, m.countAt = r.clusterName(t), propertiesStyle, spec.placeOf("readOnlyConfig"), spec.placeOf("brokers")
		m.version, m.under = imageVersion("kafka", cmp.Or(config.get("image"), spec.get("clusterImage"))), "spec.readOnlyConfig"
		m.items = slices.Concat(lines(spec, "readOnlyConfig"), lines(broker, "readOnlyConfig"), lines(spec, "clusterWideConfig"), lines(config, "config"),
			items{{name: "broker.id", value: broker.str("id"), at: broker.at}})
		if roles := config.get("processRoles"); spec.str("kRaft") == "true" {
			m.items = append(m.items, item{name: "process.roles", value: strings.Join(roles.texts(), ","), at: broker.at})
		} else if servers := spec.get("zkAddresses"); servers != nil {
			m.items, m.inKubernetes = append(m.items, item{name: "zookeeper.connect", value: strings.Join(servers.texts(), ","), at: servers.at, as: "zkAddresses"}), true
		}
		m.memory, _ = bytesOf(config.str("resourceRequirements", "limits", "memory"))
		m.disk, m.disks = diskKept, len(config.items("storageConfigs"))
		for _, storage := range config.items("storageConfigs") {
			if m.space, _ = bytesOf(storage.str("pvcSpec", "resources", "requests", "storage")); !storage.has("pvcSpec") {
				m.disk = diskLost
			}
		}
		m.place(placementOf(config).withRacks(spec.get("rackAwareness"), cmp.Or(slices.DeleteFunc(spec.get("rackAwareness", "labels").texts(),
			func(label string) bool { return !isZoneLabel(label) })...)))
		r.machines = append(r.machines, m)
	}
	r.accountForKeys("kafka", spec, koperatorKeys)
}

var koperatorKeys = anyOf(`cruiseControlConfig (envoy|alertManager|rollingUpgrade)Config istio\w+ oneBrokerPerNode zkPath requests`)

// confluent reads a Kafka resource of Confluent for Kubernetes, with the controllers or ZooKeeper that it uses.
func (r *reader) confluent(t *tree) {
	cluster, defaults := r.clusterName(t), presetNamed("operator", "Confluent for Kubernetes")
	if offset := t.get("metadata", "annotations", "platform.confluent.io/broker-id-offset"); offset != nil {
		r.assume("kafka", offset.at, "broker-id-offset", "the cluster may have further brokers in other regions; only those of this resource are simulated")
	}
	factor := map[bool]string{false: "3", true: "1"}[t.num(3, "spec", "replicas") < 3]
	read := func(t *tree, role, roles string) {
		spec := t.get("spec")
		m := r.machineOf(t, spec, "kafka", role)
		m.cluster, m.style, m.configAt = cluster, propertiesStyle, spec.placeOf("configOverrides")
		m.version, m.under = imageVersion("kafka", spec.get("image", "application")), "spec.configOverrides.server"
		m.memory, _ = bytesOf(spec.str("podTemplate", "resources", "limits", "memory"))
		if role == "broker" {
			m.defaults = defaults.items(strings.ReplaceAll(defaults.Settings, "$1", factor), t.at)
		}
		for _, line := range spec.items("configOverrides", "server") {
			m.items = append(m.items, (&notes{}).readProperties(line.text, line.at)...)
		}
		if role == "broker" && roles != "controller" && factor == "3" && !m.items.has("min.insync.replicas") {
			r.assume("kafka", cmp.Or(m.configAt, t.at), "min.insync.replicas", "the operator may set this to 2; Kafka's default of 1 is assumed, so set it in configOverrides to be sure")
		}
		if roles != "" {
			m.items = append(m.items, item{name: "process.roles", value: roles, at: t.at})
		}
		m.disk = diskKept
		m.space, _ = bytesOf(spec.str("dataVolumeCapacity"))
		racks := spec.get("rackAssignment")
		m.place(placementOf(spec.get("podTemplate")).withRacks(racks, words(racks.get("nodeLabels"))+strings.Repeat(" zone", min(1, max(0, racks.num(0, "availabilityZoneCount"))))))
		if n := racks.num(0, "availabilityZoneCount"); n > 0 {
			m.placement.zones = zoneNames(n)
		}
		r.addServers(m)
		spec.get("configOverrides", "server").markRead()
		if spec.has("env") { // operatorKeys allows it for other operators
			r.unread("kafka", spec.placeOf("env"), "env", "this key was not read")
		}
		r.accountForKeys("kafka", spec, operatorKeys)
	}
	coordinator := func(kind, name string) *tree {
		all := r.matching(func(t *tree) bool { return kindOf(t) == "platform.confluent.io "+kind })
		own := slices.DeleteFunc(slices.Clone(all), func(c *tree) bool {
			return c.str("metadata", "namespace") != t.str("metadata", "namespace") || name != "" && c.str("metadata", "name") != name
		})
		return cmp.Or(append(own, all...)...)
	}
	ref := t.get("spec", "dependencies", "kRaftController")
	zk := coordinator("Zookeeper", "")
	controllers := coordinator("KRaftController", ref.str("clusterRef", "name"))
	switch endpoint := t.get("spec", "dependencies", "zookeeper"); {
	case ref == nil && zk != nil:
		read(t, "broker", "")
		read(zk, "zookeeper", "")
	case ref == nil && (endpoint != nil || controllers == nil):
		read(t, "broker", "")
	default:
		if read(t, "broker", "broker"); controllers != nil {
			read(controllers, "broker", "controller")
		}
	}
}

// rabbitOperator reads a RabbitmqCluster.
func (r *reader) rabbitOperator(t *tree) {
	spec, p := t.get("spec"), presetNamed("operator", "RabbitMQ Cluster Operator")
	m := r.machineOf(t, spec, "rabbitmq", "broker")
	m.cluster, m.style, m.configAt = r.clusterName(t), confStyle, spec.placeOf("rabbitmq")
	if count := spec.get("override", "statefulSet", "spec", "replicas"); count != nil {
		r.setCount(m, count, 1)
	}
	if !spec.has("resources") {
		m.memory = 2 << 30 // the operator's default
	}
	if m.version = imageVersion("rabbitmq", spec.get("image")); !spec.has("image") {
		m.version = version{number: p.Version, from: Assumed, why: i18n.T("assumed: the default image of a current operator")}
		if image := r.operatorImage(p, t.at); image != nil {
			m.version = imageVersion("rabbitmq", image)
			m.version.from, m.version.why = Assumed, i18n.Textf("assumed, as %s says", short(image.at.File))
		}
	}
	m.defaults, m.under = p.items(p.Settings, t.at), "spec.rabbitmq.additionalConfig"
	if conf := spec.get("rabbitmq", "additionalConfig"); conf != nil {
		m.items = r.readConf(conf.text, conf.from)
	}
	if conf := spec.get("rabbitmq", "advancedConfig"); conf.str() != "" {
		m.items = append(m.items, r.readErlang(conf.text, conf.from)...)
	}
	pod := spec.get("override", "statefulSet", "spec", "template", "spec")
	m.disk, m.space = diskKept, 10<<30 // the operator's default
	if size, ok := bytesOf(spec.str("persistence", "storage")); ok && size == 0 {
		m.disk, m.space = diskLost, 0
	} else if ok {
		m.space = size
	}
	m.place(placementOf(cmp.Or(spec, t).overlay(pod)))
	env := items{}
	if conf := spec.get("rabbitmq", "envConfig"); conf != nil {
		env = (&notes{}).readConf(conf.text, conf.from)
	}
	server := cmp.Or(only(pod.items("containers"), func(c *tree) bool { return c.str("name") == "rabbitmq" })...)
	if server.has("image") {
		m.version = imageVersion("rabbitmq", server.get("image"))
	}
	if memory, ok := bytesOf(server.str("resources", "limits", "memory")); ok {
		m.memory = memory
	}
	env = r.podVariables(t, env, server.items("env"))
	m.items = append(m.items, rabbitVariables(env, &preset{})...)
	for _, it := range env {
		if strings.HasSuffix(it.name, "FEATURE_FLAGS") || strings.HasSuffix(it.name, "MNESIA_DIR") || strings.HasSuffix(it.name, "MNESIA_BASE") {
			r.assume("rabbitmq", it.at, it.name, "this setting can change the result, and it is not simulated")
		}
	}
	defined := r.rabbitVolumes(t, pod, m)
	if conf := spec.get("rabbitmq", "additionalConfig"); slices.ContainsFunc(m.items, func(it item) bool { return loadsDefinitions.MatchString(it.name) }) && conf != nil && !defined && r.broker.empty() {
		r.unread("rabbitmq", conf.at, "load_definitions", "the settings in this ConfigMap or Secret were not read")
	}
	r.addServers(m)
	for _, c := range slices.Concat(pod.items("containers"), pod.items("initContainers")) {
		if c == server {
			continue
		}
		if c.markRead(); changesNode.MatchString(words(c.peek("command")) + " " + words(c.peek("args"))) {
			r.unread("rabbitmq", c.at, c.str("name"), "this command was not read, and it can change the configuration")
		}
	}
	r.accountForKeys("rabbitmq", spec, operatorKeys)
	if spec.has("version") { // it would pass as harmless
		r.unread("rabbitmq", spec.placeOf("version"), "version", "this key was not read")
	}
}

// changesNode matches the commands of a further container that change a node's queues, settings or data.
var changesNode = lazyregexp.New(createsState.String() + `|\brm\s|force_(load|boot)|(rabbitmq|advanced)\.conf|conf\.d`)

var defaultImage = lazyregexp.New(`(?:default|DEFAULT_RABBITMQ_IMAGE\s+value): +"?([\w./-]*rabbitmq:\d[\w.-]*)`)

var operatorRelease = lazyregexp.New(`(?m)^[ -]*image: +"?(?:[\w./-]*rabbitmq(?:operator)?/)?cluster-operator:(\d[\d.]*)`)

// operatorImage returns the default image in a manifest that installs RabbitMQ's operator, among the given files or beside
// one, or else that of the operator's release; nil if there is none.
func (r *reader) operatorImage(p *preset, near Place) *tree {
	defer r.searching()()
	files := slices.Clone(r.given)
	for _, name := range r.list(near, ".") {
		if valuesName.MatchString(name) {
			files = append(files, r.fromDisk(resolve(near, name)))
		}
	}
	for _, f := range files {
		if span := defaultImage.FindStringSubmatchIndex(f.text); span != nil {
			return &tree{text: f.text[span[2]:span[3]], at: f.at.below(strings.Count(f.text[:span[2]], "\n"), "")}
		}
	}
	for _, f := range files {
		if found := operatorRelease.FindStringSubmatch(f.text); found != nil && p.release(found[1]) != "" {
			return &tree{text: "rabbitmq:" + p.release(found[1]), at: f.at}
		}
	}
	return nil
}

// rabbitVolumes reads the volumes that a RabbitmqCluster adds or replaces. It reports whether they hold definitions.
func (r *reader) rabbitVolumes(t, pod *tree, m *machine) (defined bool) {
	for _, volume := range pod.items("volumes") {
		v := mount{target: "/etc/rabbitmq/conf.d"}
		if r.podVolume(t, &v, volume, ""); volume.str("name") == "persistence" && !v.durable {
			m.disk = diskLost
		}
		if v.files != nil && len(v.files) == 0 && strings.HasPrefix(v.source, "ConfigMap") && !harmlessMount.MatchString(v.source) {
			r.notFound("rabbitmq", volume.at, "", v.source)
		}
		for _, name := range sortedKeys(v.files) {
			switch file := v.files[name]; {
			case file == nil || unrelatedFile.MatchString(name):
			case strings.HasSuffix(name, ".json"):
				r.used[file.from], defined = true, true
				r.embeddedDefinitions(file.text, file.from)
			case strings.HasSuffix(name, ".conf"):
				r.used[file.from] = true
				m.items = append(m.items, r.readConf(file.text, file.from)...)
			}
		}
	}
	return defined
}

// topology reads the resources of RabbitMQ's Messaging Topology Operator.
func (r *reader) topology(t *tree, kind string) {
	spec := cmp.Or(t.get("spec"), t)
	b := &r.broker
	b.at = orPlace(b.at, t.at)
	ref := spec.get("rabbitmqClusterReference")
	if cluster := r.referredCluster(t, "rabbitmq.com RabbitmqCluster", ref.str("name"), ref.str("namespace")); cluster != nil {
		spec = spec.overlay(nested([]string{"rabbitmqClusterReference", "name"}, &tree{text: r.clusterName(cluster)}))
	}
	if !spec.has("vhost") {
		spec = spec.overlay(nested([]string{"vhost"}, &tree{text: "/"}))
	}
	switch kind {
	case "Policy":
		b.policies = append(b.policies, policyOf(spec, spec.str("applyTo"), spec.get("definition")))
	case "OperatorPolicy":
		b.operator = append(b.operator, policyOf(spec, spec.str("applyTo"), spec.get("definition")))
	case "Queue":
		r.queue(spec, spec.str("durable") == "true") // the operator's default is false
	case "Vhost":
		b.set(spec.str("name"), r.queueType(spec.get("defaultQueueType")))
	case "Exchange":
		b.exchange(spec.str("name"), spec.str("type"))
	case "Binding":
		if spec.str("destinationType") == "queue" {
			b.bindings = append(b.bindings, binding{spec.str("vhost"), spec.str("source"), spec.str("destination"), spec.str("routingKey")})
		}
	}
}

// rocketOperator reads the resources of RocketMQ's operator: broker groups, NameServers or controllers.
func (r *reader) rocketOperator(t *tree, kind string) {
	spec := t.get("spec")
	m := r.machineOf(t, spec, "rocketmq", map[string]string{"Broker": "broker", "NameService": "namesrv", "Controller": "controller"}[kind])
	m.style = propertiesStyle
	m.place(placementOf(spec))
	r.setCount(m, spec.get("size"), 1)
	m.version = imageVersion("rocketmq", cmp.Or(spec.get("brokerImage"), spec.get("nameServiceImage"), spec.get("controllerImage")))
	switch m.disk = diskKept; spec.str("storageMode") {
	case "EmptyDir":
		m.disk = diskLost
	case "HostPath":
		if kind == "Broker" && m.placement.node == "" {
			r.warn(spec.placeOf("storageMode"), "storageMode", "the data stays on one node, so a pod that moves to another node starts without it")
		}
	case "StorageClass":
		m.space, _ = bytesOf(cmp.Or(spec.items("volumeClaimTemplates")...).str("spec", "resources", "requests", "storage"))
	}
	defer r.accountForKeys("rocketmq", spec, operatorKeys)
	if kind != "Broker" {
		r.addServers(m)
		return
	}
	for _, other := range []string{"NameService", "Controller"} {
		kind := "rocketmq.apache.org " + other
		if found := r.matching(func(t *tree) bool { return kindOf(t) == kind }); len(found) == 1 && len(r.resourcesOf(kind)) == 0 &&
			(other == "NameService" || spec.str("clusterMode") == "CONTROLLER") {
			r.addResource(found[0])
		}
	}
	if servers := spec.get("nameServers"); servers.str() != "" {
		m.defaults = items{{name: "namesrvAddr", value: servers.text, at: servers.at, as: "nameServers"}}
	}
	for _, v := range spec.items("volumes") {
		name := v.str("configMap", "name")
		if conf := r.configMap(t, name).get("broker-common.conf"); conf != nil {
			r.used[conf.from] = true
			m.items, m.configAt = r.readProperties(conf.text, conf.from), conf.at
		} else if name != "" {
			r.missing = append(r.missing, missing{at: v.at, file: "ConfigMap " + name, machine: m})
		}
	}
	if mode := spec.get("clusterMode"); mode.str() == "CONTROLLER" {
		m.items = append(m.items, item{name: "enableControllerMode", value: "true", at: mode.at})
	} else if !m.configAt.IsZero() && !m.items.has("brokerRole") && spec.num(0, "replicaPerGroup") > 0 { // brokerGenConfig.sh
		r.assume("rocketmq", m.configAt, "brokerRole", "the operator's image makes a slave only by replacing this line, which the file lacks; the replicas are simulated as slaves")
	}
	r.brokerGroups(m, m.count, r.number("", spec.get("replicaPerGroup"), 0))
}

// brokerGroups adds groups of a master and its slaves that have the settings of m.
func (r *reader) brokerGroups(m *machine, groups, slaves int) {
	for g := range groups {
		for id := range slaves + 1 {
			one := *m
			one.count = 1
			one.items = append(slices.Clone(m.items), item{name: "brokerName", value: m.name + "-" + strconv.Itoa(g), at: m.at},
				item{name: "brokerId", value: strconv.Itoa(id), at: m.at})
			if id > 0 {
				one.items = append(one.items, item{name: "brokerRole", value: "SLAVE", at: m.at})
			}
			r.machines = append(r.machines, &one)
		}
	}
}
