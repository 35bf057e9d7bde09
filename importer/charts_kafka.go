package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file reads the values of the charts for Kafka.

// kafkaSettings returns the settings in a part of a Kafka chart: keys such as defaultReplicationFactor, files,
// mappings and variables.
func (c *chartReader) kafkaSettings(t *tree, named bool) items {
	var out items
	for _, k := range t.pairs() {
		name := strings.Replace(dotted(k.name), "max.message.bytes", "message.max.bytes", 1)
		if !strings.Contains(name, ".") || tables["kafka"].Find(models.Broker, name) == nil && name != "num.partitions" {
			continue
		}
		for _, it := range c.setting(name, t, k.name) {
			if it.value = strings.TrimPrefix(it.value, "_"); named { // the underscore keeps Helm from writing 1e+09
				out = append(out, it)
			} else {
				c.warn(k.at, k.name, "the chart ignores this key since its version 24")
			}
		}
	}
	if c.preset.Model != "" && t.str("config") != "" {
		for _, it := range out {
			if it.from == "" {
				c.warn(it.at, it.as, "the chart ignores this key, because config replaces the whole configuration")
			}
		}
		out = nil
	}
	for _, k := range []string{"config", "configuration", "extraConfig", "extraConfigYaml", "overrideConfiguration", "configurationOverrides", "configOverrides"} {
		if c.preset.Name == "bitnami/kafka" {
			out = append(out, c.bitnamiSettings(t, k)...)
			continue
		}
		if c.preset.Name != "" {
			out = append(out, c.properties(t.get(k))...)
			continue
		}
		for _, it := range c.properties(t.get(k)) { // in a chart that is not known, the key may hold anything
			if it.name = dotted(it.name); tables["kafka"].Knows(models.Broker, it.name) {
				out = append(out, it)
			}
		}
	}
	c.external(t, "existingSecretConfig")
	if name := t.get("existingConfigmap"); name.str() != "" {
		if file := c.configMap(nil, name.text).get("server.properties"); file != nil {
			c.used[file.from], out = true, c.properties(file)
		} else {
			c.notFound(c.model, name.at, "existingConfigmap", "ConfigMap "+name.text)
		}
	}
	return out
}

// kafkaEnvironment returns the settings in the variables of parts of a Kafka chart.
func (c *chartReader) kafkaEnvironment(parts ...*tree) items {
	var env items
	for _, t := range parts {
		env = append(env, c.variablesIn(t)...)
	}
	env = slices.DeleteFunc(env, func(it item) bool {
		return strings.HasSuffix(it.name, "USERNAME") || strings.HasSuffix(it.name, "PASSWORD")
	})
	if c.preset.Name == "bitnami/kafka" {
		if it := env.find("KAFKA_CREATE_TOPICS"); it != nil {
			c.warn(it.at, it.name, "the image %s ignores this variable", c.preset.Name)
		}
		return c.kafkaVariables(env, presetNamed("image", "bitnami/kafka"), c.legacy)
	}
	return c.kafkaVariables(env, &preset{}, false)
}

// replacesFile says that a part of Bitnami's Kafka chart replaces the generated server.properties.
func replacesFile(t *tree) bool {
	return t.str("config") != "" || len(t.pairs("config")) > 0 || t.str("existingConfigmap") != ""
}

// hasKeyOf32 says that the values have a key that version 32 of Bitnami's Kafka chart introduced. Helm accepts stale
// keys in silence, so the newest key decides.
func (c *chartReader) hasKeyOf32() bool {
	return slices.ContainsFunc([]string{"defaultInitContainers", "kraftVersion", "existingKraftSecret", "overrideConfiguration",
		"controller.overrideConfiguration", "broker.overrideConfiguration"}, func(key string) bool { return c.user.has(strings.Split(key, ".")...) })
}

// since32 says that the values are for version 32 or later of Bitnami's Kafka chart, which replaced extraConfig by
// overrideConfiguration and dropped ZooKeeper.
func (c *chartReader) since32() bool {
	if c.release.version != "" {
		return models.CompareVersions(c.release.version, "32") >= 0
	}
	if c.hasKeyOf32() {
		return true
	}
	if number := c.brokerVersion(nil).number; number != "" {
		return models.CompareVersions(number, "4.0") >= 0
	}
	has := func(key string) bool {
		return slices.ContainsFunc([]*tree{c.user, c.user.peek("controller"), c.user.peek("broker")}, func(t *tree) bool { return t.has(key) })
	}
	if c.legacy || c.user.str("config") != "" && !yamlKey.MatchString(c.user.str("config")) {
		return false
	}
	if has("extraConfig") || has("extraConfigYaml") {
		return false
	}
	if !c.pin.IsZero() { // an installer without a version gets the latest chart, which suits values that ask for KRaft
		return c.user.str("kraft", "enabled") != "false" && c.user.str("zookeeper", "enabled") != "true"
	}
	return !has("kraft") && !has("zookeeper")
}

// bitnamiSettings returns the settings under a key of Bitnami's Kafka chart, if its version reads that key.
func (c *chartReader) bitnamiSettings(t *tree, key string) items {
	v := t.get(key)
	switch {
	case v.str() == "" && len(v.pairs()) == 0:
	case strings.HasPrefix(key, "extraConfig") && !c.since32() && (replacesFile(t) || replacesFile(c.values)):
		v.markRead()
		c.warn(t.placeOf(key), key, "the chart ignores this key, because config replaces the whole configuration")
	case (key == "overrideConfiguration" || key == "config") && c.since32() && v.kind == scalar:
		if parsed := cmp.Or((&notes{}).readYAML(v.text, v.from)...); len(parsed.pairs()) > 0 {
			return parsed.settings()
		}
		c.warn(v.at, key, "the chart ignores these lines, because it expects a mapping; write NAME: VALUE")
	case key == "config", key == "overrideConfiguration" && c.since32(), strings.HasPrefix(key, "extraConfig") && !c.since32() && !c.legacy:
		return c.properties(v)
	default:
		v.markRead()
		c.warn(t.placeOf(key), key, "this version of the chart ignores this key; name another version with --chart")
	}
	return nil
}

// dotted turns defaultReplicationFactor into default.replication.factor.
func dotted(name string) string {
	if strings.Contains(name, ".") {
		return name
	}
	return strings.ToLower(capital.ReplaceAllString(name, ".$0"))
}

var capital = lazyregexp.New(`[A-Z]`)

// bitnamiKafka reads Bitnami's chart. Version 24 replaced one StatefulSet by those of controllers and brokers.
func (c *chartReader) bitnamiKafka() {
	modern := c.user.has("controller") || c.user.has("broker") || len(c.user.peek("listeners").pairs()) > 0 || // once a list
		c.user.has("extraConfig") || c.user.has("extraConfigYaml") || c.user.has("sasl")
	legacy := !modern && slices.ContainsFunc([]string{"replicaCount", "defaultReplicationFactor", "offsetsTopicReplicationFactor",
		"deleteTopicEnable", "autoCreateTopicsEnable", "allowPlaintextListener", "persistence"}, func(k string) bool { return c.user.has(k) })
	// With such values a later chart would deploy no broker.
	legacy = legacy || c.user.has("replicaCount") && c.user.str("kraft", "enabled") == "false" && !c.user.has("broker", "replicaCount")
	if number := c.brokerVersion(nil).number; c.release.version != "" {
		legacy = models.CompareVersions(c.release.version, "24") < 0
	} else if c.hasKeyOf32() || number != "" && models.CompareVersions(number, "4.0") >= 0 {
		legacy = false
	} else if number != "" && models.CompareVersions(number, "3.5") < 0 {
		legacy = legacy || !modern || models.CompareVersions(number, "3.0") < 0 && !c.user.has("broker", "replicaCount")
	} else if legacy && !strings.HasPrefix(number, "3.5") {
		c.unread("kafka", c.at, "", "these keys are those of the chart before its version 24, and later versions ignore them; name the version with --chart bitnami/kafka@VERSION")
	}
	first := len(c.machines)
	if c.legacy = legacy; legacy {
		c.legacyBitnamiKafka()
	} else {
		c.modernBitnamiKafka()
		c.checkUnpinned()
	}
	if len(c.machines) > first {
		c.checkBitnamiKafka(c.machines[first])
		c.checkOwnListeners(c.machines[first:])
	}
	if p := c.values.get("provisioning"); p.str("enabled") == "true" {
		c.provisioned(p.items("topics"), p.num(1, "numPartitions"), p.num(1, "replicationFactor"))
	} else if len(p.items("topics")) > 0 {
		c.warn(p.placeOf("topics"), "provisioning.topics", "the chart does not create these topics, because provisioning.enabled is not true")
	}
	if p := c.values.get("provisioning"); p.str("enabled") != "true" {
		p.markRead()
	}
}

// checkUnpinned names the keys that have no effect in the latest chart, which an installer without a version gets.
func (c *chartReader) checkUnpinned() {
	if c.release.version != "" || c.pin.IsZero() || c.since32() {
		return
	}
	for _, t := range []*tree{c.user, c.user.peek("controller"), c.user.peek("broker")} {
		for _, key := range []string{"extraConfig", "extraConfigYaml"} {
			if v := t.peek(key); v.str() != "" || len(v.pairs()) > 0 {
				c.assume("kafka", t.placeOf(key), key, "the chart ignores this key since its version 32, and the installation names no version; an earlier one is assumed, so name yours with --chart bitnami/kafka@VERSION")
			}
		}
	}
}

// checkOwnListeners names the values that replace the listeners which Bitnami's chart generates. All pods get the same
// text, in which only a variable or the chart's advertised-address-placeholder can differ (scripts-configmap.yaml).
func (c *chartReader) checkOwnListeners(machines []*machine) {
	brokers := slices.DeleteFunc(eachServer(machines), func(m *machine) bool { return !isBroker(m) })
	values, keys := c.user.peek("listeners"), []string{"advertisedListeners", "overrideListeners", "securityProtocolMap"}
	if c.legacy {
		values, keys = c.user, []string{"advertisedListeners", "listeners", "listenerSecurityProtocolMap"}
	}
	advertised := listenersOf(strings.Join(values.peek(keys[0]).texts(), ","))
	for _, l := range advertised {
		if len(brokers) > 1 && dottedName.MatchString(l.host) && !strings.Contains(l.host, "placeholder") && digits.MatchString(l.port) {
			if len(advertised) == 1 { // the brokers use it too
				c.suspect(brokers[0], item{name: keys[0], at: values.placeOf(keys[0])}, sharedAddress, brokers[0].label())
			} else {
				c.assume("kafka", values.placeOf(keys[0]), keys[0], sharedListener, short(l.name))
			}
			return
		}
	}
	for _, key := range keys {
		if strings.Join(values.peek(key).texts(), "") != "" {
			c.assume("kafka", values.placeOf(key), key, "this replaces what the chart generates, and was not checked; the brokers are assumed to start and to be reachable")
			return
		}
	}
}

// assumeVersion gives servers whose values name no version the last one of a generation of the chart.
func (c *chartReader) assumeVersion(m *machine, chartVersion string) {
	if m.version.written == "" && m.version.number == "" {
		m.version = version{number: c.preset.release(chartVersion), from: Assumed,
			why: i18n.Textf("assumed: the keys are those of version %s of the chart", chartVersion)}
	}
}

func (c *chartReader) legacyBitnamiKafka() {
	c.values = presetNamed("chart", "bitnami/kafka before 24").values(c.user)
	t := c.values
	m := c.machine("kafka", "broker", t, "replicaCount")
	if m.items, m.style, m.under = c.kafkaSettings(t, true), cfgStyle, "extraEnvVars"; replacesFile(t) {
		m.style, m.under = propertiesStyle, "config"
	}
	for _, it := range c.kafkaEnvironment(t) {
		if replacesFile(t) {
			c.warn(it.at, it.as, "the variable has no effect, because the server reads only its properties file")
		} else {
			m.items = append(m.items, it)
		}
	}
	m.placement = m.placement.withRacks(c.rackAssignment(), "zone")
	kraft := t.str("kraft", "enabled") == "true" ||
		t.str("kraft", "enabled") == "" && t.str("zookeeper", "enabled") != "true" && c.release.version != "" && models.CompareVersions(c.release.version, "22") >= 0
	if kraft = kraft || m.items.has("process.roles"); kraft && !m.items.has("process.roles") {
		m.items = append(m.items, item{name: "process.roles", value: cmp.Or(t.str("kraft", "processRoles"), "broker,controller"), at: m.at})
	}
	if kraft || t.str("kraft", "enabled") == "false" {
		c.assumeVersion(m, "23")
	}
	c.assumeVersion(m, "21") // the last one whose default is ZooKeeper
	c.machines = append(c.machines, m)
	if !kraft {
		c.zooKeeperChart(m, "zookeeper")
	}
}

func (c *chartReader) modernBitnamiKafka() {
	t := c.values
	for _, k := range []string{"replicaCount", "persistence"} {
		if t.get(k).markRead(); t.has(k) {
			c.warn(t.placeOf(k), k, "the chart ignores this key since its version 24")
		}
	}
	kraft := t.str("kraft", "enabled") != "false" && t.num(1, "controller", "replicaCount") > 0
	if !kraft && c.since32() {
		c.warn(orPlace(t.placeOf("kraft"), c.at), "kraft", "Kafka 4.0 and its chart have no ZooKeeper mode, so KRaft is used")
		t.get("zookeeper").markRead()
		kraft = true
	}
	if zk := t.get("zookeeper", "enabled"); kraft && zk.str() == "true" && !c.since32() {
		if c.release.version == "" && !c.user.has("controller") && !c.user.has("broker") {
			c.assume("kafka", zk.at, "zookeeper.enabled", "this version of the chart ignores this key; name another version with --chart")
		} else if t.str("controller", "zookeeperMigrationMode") == "true" || t.str("broker", "zookeeperMigrationMode") == "true" {
			c.assume("kafka", zk.at, "zookeeper.enabled", "with KRaft enabled too, the chart migrates from ZooKeeper; the migrated cluster is simulated")
		}
		t.get("zookeeper").markRead()
	}
	if servers := c.user.peek("externalZookeeper", "servers"); kraft && c.release.version == "" && len(servers.texts()) > 0 && !c.user.has("controller") && !c.user.has("broker") {
		c.assume("kafka", servers.at, "externalZookeeper", "this version of the chart ignores this key; name another version with --chart")
	}
	if !kraft && t.num(0, "broker", "replicaCount") == 0 {
		c.warn(c.at, "broker.replicaCount", "without KRaft the chart deploys only this many brokers, and the default is 0")
	}
	common := c.kafkaSettings(t, false)
	var last *machine
	for _, name := range []string{"controller", "broker"} {
		m := c.machine(name, "broker", t.get(name), "replicaCount")
		if m.count == 0 || name == "controller" && !kraft {
			t.get(name).markRead()
			continue
		}
		if m.items = slices.Clone(common); replacesFile(t.get(name)) {
			m.items = c.bitnamiSettings(t, "overrideConfiguration")
		}
		m.items = append(m.items, c.kafkaSettings(t.get(name), false)...)
		switch key, at := c.bitnamiKey(name); {
		case key == "extraConfig": // both mappings follow both texts
			for _, it := range c.properties(t.get("extraConfigYaml")) {
				if !t.has(name, "extraConfigYaml", it.name) {
					m.items = append(m.items.without(it.name), it)
				}
			}
		case strings.HasSuffix(key, "config") && !m.items.has("log.dir") && !m.items.has("log.dirs"):
			c.assume("kafka", at, key, "this replaces the chart's whole file, with its listeners, roles and data directory; the servers are simulated as if they kept those")
		}
		m.placement = m.placement.withRacks(c.rackAssignment(), "zone")
		if m.under, m.configAt = c.bitnamiKey(name); !c.since32() || strings.HasSuffix(m.under, "existingConfigmap") {
			m.style = propertiesStyle
		}
		// The chart mounts server.properties, so the image's setup.sh skips kafka_initialize, which applies the variables.
		for _, it := range c.kafkaEnvironment(t, t.get(name)) {
			c.warn(it.at, it.as, "the chart ignores this variable since its version 24; put the setting under %s", m.under)
		}
		roles := name
		if name == "controller" && t.str("controller", "controllerOnly") != "true" {
			roles = "broker,controller"
		}
		if kraft {
			m.items = append(m.items, item{name: "process.roles", value: roles, at: m.at})
		}
		if !c.since32() {
			c.assumeVersion(m, "31")
		} else if m.version == (version{}) {
			m.version = version{number: c.preset.release("32"), from: Assumed, why: i18n.T("assumed: the default image of the chart's latest version")}
		}
		c.machines, last = append(c.machines, m), m
	}
	if !kraft && last != nil {
		c.zooKeeperChart(last, "zookeeper")
	}
}

// bitnamiKey returns the key under which a setting takes effect for the controllers or the brokers, since version 24.
func (c *chartReader) bitnamiKey(part string) (string, Place) {
	replacing, adding := []string{"existingConfigmap", "config"}, "extraConfig"
	if c.since32() {
		replacing, adding = replacing[:1], "overrideConfiguration"
	}
	for _, key := range replacing {
		if c.values.str(part, key) != "" {
			return part + "." + key, c.values.get(part).placeOf(key)
		}
		if c.values.str(key) != "" {
			return key, c.values.placeOf(key)
		}
	}
	return adding, c.values.placeOf(adding)
}

// rackAssignment returns the key that makes Bitnami's brokers rack-aware, or nil.
func (c *chartReader) rackAssignment() *tree {
	if c.values.str("brokerRackAssignment") != "" {
		return c.values.get("brokerRackAssignment")
	}
	if c.values.str("brokerRackAwareness", "enabled") == "true" {
		return c.values.get("brokerRackAwareness")
	}
	return nil
}

// zooKeeperChart adds the ZooKeeper servers of a Kafka chart: those of its dependency, or external ones.
func (c *chartReader) zooKeeperChart(broker *machine, key string) {
	t := c.values.get(key)
	if c.siblingZooKeeper != nil && (c.preset.Name != "bitnami/kafka" || t.str("enabled") == "false") {
		t = t.overlay(c.siblingZooKeeper)
	}
	if t != nil && t.str("enabled") != "false" && (t.kind == mapping || c.preset.Name != "") {
		c.machines = append(c.machines, c.machine("zookeeper", "zookeeper", t, "replicaCount", "servers", "replicas"))
	} else if servers := cmp.Or(c.values.get("externalZookeeper", "servers"), t.get("url")); servers != nil {
		// The address is usually that of a Service, so it does not tell the number of servers.
		broker.items = append(broker.items, item{name: "zookeeper.connect", value: "${servers}", at: servers.at})
	}
}

// zooKeeperRelease reads a ZooKeeper chart that is installed beside Kafka.
func (r *reader) zooKeeperRelease(rel release) {
	c := &chartReader{reader: r, release: rel, preset: &preset{}, user: rel.values, model: "kafka"}
	m := c.machine("zookeeper", "zookeeper", rel.values, "replicaCount", "servers", "replicas")
	if m.version = (version{}); m.countAt.IsZero() && strings.Contains(rel.chart, "bitnami") {
		m.countFrom, m.countWhy = FromChart, i18n.Textf("the default of %s", "bitnami/zookeeper")
	} else if m.countAt.IsZero() {
		m.count = 3
	}
	r.machines = append(r.machines, m)
}

// cloudPiratesKafka reads a chart that limits its replication factors to the number of brokers.
func (c *chartReader) cloudPiratesKafka() {
	m := c.machine("kafka", "broker", c.values, "replicaCount")
	m.style, m.configAt, m.items = propertiesStyle, c.user.placeOf("kafkaConfig"), c.kafkaSettings(c.values.get("kafkaConfig"), true)
	m.under = "kafkaConfig.extraConfig"
	for i, it := range m.items {
		if n, _ := strconv.Atoi(it.value); it.as != "" && n > m.count && (strings.HasSuffix(it.name, "factor") || strings.HasSuffix(it.name, "isr")) {
			m.items[i].value = strconv.Itoa(max(1, m.count))
		}
	}
	m.items = append(m.items, item{name: "process.roles", value: "broker,controller", at: m.at})
	c.addServers(m)
}

// otherKafka reads Confluent's chart, the former incubator chart, and charts that are not known.
func (c *chartReader) otherKafka() {
	t := c.values
	m := c.machine("kafka", "broker", t, "brokers", "replicas", "replicaCount", "statefulset.replicas", "statefulset.replicaCount",
		"kafka.replicas", "kafka.replicaCount", "brokerCount", "broker.replicas", "broker.replicaCount")
	m.disks = t.num(1, "persistence", "disksPerBroker")
	m.defaults = c.preset.items(strings.ReplaceAll(c.preset.Settings, "$1", strconv.Itoa(m.count)), m.at)
	if name, _ := splitImage(imageIn(t).str()); c.preset.Name == "" && presetFor("image", name) != nil {
		m.defaults = presetFor("image", name).items(presetFor("image", name).Settings, m.at)
	}
	m.items, m.configAt = append(c.kafkaSettings(t, true), c.kafkaEnvironment(t)...), c.user.placeOf("configurationOverrides")
	if m.under = "configurationOverrides"; c.preset.Name == "" {
		m.items, m.under = append(m.items, c.settingsAnywhere(t)...), ""
	}
	if t.str("kraft", "enabled") == "true" && !m.items.has("process.roles") {
		m.items = append(m.items, item{name: "process.roles", value: "broker,controller", at: m.at})
	}
	c.machines = append(c.machines, m)
	if !m.items.has("process.roles") {
		c.zooKeeperChart(m, map[bool]string{true: "cp-zookeeper", false: "zookeeper"}[t.has("cp-zookeeper")])
	}
	c.provisioned(t.items("topics"), 1, 0)
}

// settingsAnywhere returns the keys at any depth that are named like a setting or like its variable.
func (c *chartReader) settingsAnywhere(t *tree) items {
	var out items
	for _, k := range t.pairs() {
		it := item{name: dotted(k.name), at: k.at, as: k.name}
		switch {
		case companion.MatchString(k.name) || k.name == "topics":
		case k.value.kind == mapping:
			out = append(out, c.settingsAnywhere(k.value)...)
		case c.model == "rabbitmq":
			if it.name = strings.ReplaceAll(it.name, ".", "_"); strings.Contains(it.name, "_") && tables[c.model].Find(models.Broker, it.name) != nil {
				it.value = k.value.str()
				out = append(out, it)
			}
		case strings.HasPrefix(k.name, "KAFKA_"):
			it.name, it.value = k.name, strings.Join(k.value.texts(), ",")
			out = append(out, c.kafkaVariables(items{it}, &preset{}, false)...)
		case strings.Contains(it.name, ".") && (tables["kafka"].Find(models.Broker, it.name) != nil || slices.Contains(kafkaIdentity, it.name)):
			it.value = strings.Join(k.value.texts(), ",")
			out = append(out, it)
		}
	}
	return out
}

// provisioned reads the topics that a chart creates.
func (c *chartReader) provisioned(topics []*tree, partitions, replicas int) {
	for _, spec := range topics {
		if spec.str("name") == "" {
			continue
		}
		if spec.str("reassignPartitions") == "true" { // incubator/kafka, configmap-config.yaml
			spec.markRead()
			c.assume("kafka", spec.placeOf("reassignPartitions"), spec.str("name"), "with reassignPartitions, the chart only reassigns an existing topic and does not create it; the topic was left out")
			continue
		}
		t := c.topic(spec.str("name"), c.cluster, spec.at)
		t.partitions = spec.num(partitions, "partitions")
		c.replicationFactor(t, cmp.Or(spec.get("replicationFactor"), spec.get("replicas")), replicas)
		t.items = append(spec.settings("config"), configList(spec.str("config"), spec.at)...)
	}
}
