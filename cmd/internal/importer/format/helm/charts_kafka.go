package helm

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file reads the values of the charts for Kafka.

// kafkaSettings returns the settings in a part of a Kafka chart: keys such as defaultReplicationFactor, files,
// mappings and variables.
func (c *chartReader) kafkaSettings(t *source.Tree, named bool) source.Items {
	var out source.Items
	for _, k := range t.Pairs() {
		name := strings.Replace(product.Dotted(k.Name), "max.message.bytes", "message.max.bytes", 1)
		if !strings.Contains(name, ".") || (product.Tables()["kafka"].Find(models.Broker, name) == nil && name != "num.partitions") {
			continue
		}
		for _, it := range c.setting(name, t, k.Name) {
			it.Value = strings.TrimPrefix(it.Value, "_")
			if named { // the underscore keeps Helm from writing 1e+09
				out = append(out, it)
			} else {
				c.r.Log.Warn(k.At, k.Name, "the chart ignores this key since its version 24")
			}
		}
	}
	if c.preset.Model != "" && t.Str("config") != "" {
		for _, it := range out {
			if it.From == "" {
				c.r.Log.Warn(it.At, it.As, "the chart ignores this key, because config replaces the whole configuration")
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
			out = append(out, c.properties(t.Get(k))...)
			continue
		}
		for _, it := range c.properties(t.Get(k)) { // in a chart that is not known, the key may hold anything
			it.Name = product.Dotted(it.Name)
			if product.Tables()["kafka"].Knows(models.Broker, it.Name) {
				out = append(out, it)
			}
		}
	}
	c.external(t, "existingSecretConfig")
	if name := t.Get("existingConfigmap"); name.Str() != "" {
		if file := c.r.manifests.ConfigMap(nil, name.Text).Get("server.properties"); file != nil {
			c.r.Files.Used[file.From], out = true, c.properties(file)
		} else {
			c.r.Files.NotFound(c.model, name.At, "existingConfigmap", "ConfigMap "+name.Text)
		}
	}
	return out
}

// kafkaEnvironment returns the settings in the variables of parts of a Kafka chart.
func (c *chartReader) kafkaEnvironment(parts ...*source.Tree) source.Items {
	var env source.Items
	for _, t := range parts {
		env = append(env, c.variablesIn(t)...)
	}
	env = slices.DeleteFunc(env, func(it source.Item) bool {
		return strings.HasSuffix(it.Name, "USERNAME") || strings.HasSuffix(it.Name, "PASSWORD")
	})
	if c.preset.Name == "bitnami/kafka" {
		if it := env.Find("KAFKA_CREATE_TOPICS"); it != nil {
			c.r.Log.Warn(it.At, it.Name, "the image %s ignores this variable", c.preset.Name)
		}
		return c.r.images.KafkaVariables(env, product.PresetNamed("image", "bitnami/kafka"), c.legacy)
	}
	return c.r.images.KafkaVariables(env, &product.Preset{}, false)
}

// replacesFile says that a part of Bitnami's Kafka chart replaces the generated server.properties.
func replacesFile(t *source.Tree) bool {
	return t.Str("config") != "" || len(t.Pairs("config")) > 0 || t.Str("existingConfigmap") != ""
}

// hasKeyOf32 says that the values have a key that version 32 of Bitnami's Kafka chart introduced. Helm accepts stale
// keys in silence, so the newest key decides.
func (c *chartReader) hasKeyOf32() bool {
	return slices.ContainsFunc([]string{"defaultInitContainers", "kraftVersion", "existingKraftSecret", "overrideConfiguration",
		"controller.overrideConfiguration", "broker.overrideConfiguration"}, func(key string) bool { return c.user.Has(strings.Split(key, ".")...) })
}

// since32 says that the values are for version 32 or later of Bitnami's Kafka chart, which replaced extraConfig by
// overrideConfiguration and dropped ZooKeeper.
func (c *chartReader) since32() bool {
	if c.Version != "" {
		return models.CompareVersions(c.Version, "32") >= 0
	}
	if c.hasKeyOf32() {
		return true
	}
	if number := c.brokerVersion(nil).Number; number != "" {
		return models.CompareVersions(number, "4.0") >= 0
	}
	has := func(key string) bool {
		return slices.ContainsFunc([]*source.Tree{c.user, c.user.Peek("controller"), c.user.Peek("broker")}, func(t *source.Tree) bool { return t.Has(key) })
	}
	if c.legacy || (c.user.Str("config") != "" && !source.YamlKey.MatchString(c.user.Str("config"))) {
		return false
	}
	if has("extraConfig") || has("extraConfigYaml") {
		return false
	}
	if !c.Pin.IsZero() { // an installer without a version gets the latest chart, which suits values that ask for KRaft
		return c.user.Str("kraft", "enabled") != "false" && c.user.Str("zookeeper", "enabled") != "true"
	}
	return !has("kraft") && !has("zookeeper")
}

// bitnamiSettings returns the settings under a key of Bitnami's Kafka chart, if its version reads that key.
func (c *chartReader) bitnamiSettings(t *source.Tree, key string) source.Items {
	v := t.Get(key)
	switch {
	case v.Str() == "" && len(v.Pairs()) == 0:
	case strings.HasPrefix(key, "extraConfig") && !c.since32() && (replacesFile(t) || replacesFile(c.Values)):
		v.MarkRead()
		c.r.Log.Warn(t.PlaceOf(key), key, "the chart ignores this key, because config replaces the whole configuration")
	case (key == "overrideConfiguration" || key == "config") && c.since32() && v.Kind == source.Scalar:
		if parsed := cmp.Or(c.r.Log.Quiet().ReadYAML(v.Text, v.From)...); len(parsed.Pairs()) > 0 {
			return parsed.Settings()
		}
		c.r.Log.Warn(v.At, key, "the chart ignores these lines, because it expects a mapping; write NAME: VALUE")
	case key == "config", key == "overrideConfiguration" && c.since32(), strings.HasPrefix(key, "extraConfig") && !c.since32() && !c.legacy:
		return c.properties(v)
	default:
		v.MarkRead()
		c.r.Log.Warn(t.PlaceOf(key), key, "this version of the chart ignores this key; name another version with --chart")
	}
	return nil
}

// bitnamiKafka reads Bitnami's chart. Version 24 replaced one StatefulSet by those of controllers and brokers.
func (c *chartReader) bitnamiKafka() {
	legacy := c.isLegacy()
	first := len(c.r.Out.Machines)
	c.legacy = legacy
	if legacy {
		c.legacyBitnamiKafka()
	} else {
		c.modernBitnamiKafka()
		c.checkUnpinned()
	}
	for _, m := range c.r.Out.Machines[first:] {
		m.TLS = deployment.TLS{Clients: c.encrypts("client", "clientProtocol"), Servers: c.encrypts("interbroker", "interBrokerProtocol")}
	}
	if len(c.r.Out.Machines) > first {
		c.r.Work.Check(work.KafkaChart{Release: c.Release, User: c.user, Servers: c.r.Out.Machines[first:], Legacy: c.legacy, Since32: c.since32()})
	}
	if p := c.Values.Get("provisioning"); p.Str("enabled") == "true" {
		c.provisioned(p.Items("topics"), p.Num(1, "numPartitions"), p.Num(1, "replicationFactor"))
	} else if len(p.Items("topics")) > 0 {
		c.r.Log.Warn(p.PlaceOf("topics"), "provisioning.topics", "the chart does not create these topics, because provisioning.enabled is not true")
	}
	if p := c.Values.Get("provisioning"); p.Str("enabled") != "true" {
		p.MarkRead()
	}
}

// encrypts reports whether a listener of Bitnami's chart uses TLS. legacyKey has its protocol before version 24.
func (c *chartReader) encrypts(listener, legacyKey string) bool {
	if c.legacy {
		return strings.HasSuffix(c.user.Peek("auth").Str(legacyKey), "tls")
	}
	return strings.HasSuffix(strings.ToUpper(c.user.Peek("listeners", listener).Str("protocol")), "SSL")
}

// isLegacy says that the values are for the chart before its version 24.
func (c *chartReader) isLegacy() bool {
	modern := c.hasModernKeys()
	legacy := !modern && slices.ContainsFunc([]string{"replicaCount", "defaultReplicationFactor", "offsetsTopicReplicationFactor",
		"deleteTopicEnable", "autoCreateTopicsEnable", "allowPlaintextListener", "persistence"}, func(k string) bool { return c.user.Has(k) })
	// With such values a later chart would deploy no broker.
	legacy = legacy || (c.user.Has("replicaCount") && c.user.Str("kraft", "enabled") == "false" && !c.user.Has("broker", "replicaCount"))
	if number := c.brokerVersion(nil).Number; c.Version != "" {
		legacy = models.CompareVersions(c.Version, "24") < 0
	} else if c.hasKeyOf32() || (number != "" && models.CompareVersions(number, "4.0") >= 0) {
		legacy = false
	} else if number != "" && models.CompareVersions(number, "3.5") < 0 {
		legacy = legacy || !modern || (models.CompareVersions(number, "3.0") < 0 && !c.user.Has("broker", "replicaCount"))
	} else if legacy && !strings.HasPrefix(number, "3.5") {
		c.r.Log.Unread("kafka", c.At, "",
			"these keys are those of the chart before its version 24, and later versions ignore them; name the version with --chart bitnami/kafka@VERSION")
	}
	return legacy
}

// hasModernKeys says that the values have a key that came with version 24 of the chart.
func (c *chartReader) hasModernKeys() bool {
	return c.user.Has("controller") || c.user.Has("broker") || len(c.user.Peek("listeners").Pairs()) > 0 || // once a list
		c.user.Has("extraConfig") || c.user.Has("extraConfigYaml") || c.user.Has("sasl")
}

// checkUnpinned names the keys that have no effect in the latest chart, which an installer without a version gets.
func (c *chartReader) checkUnpinned() {
	if c.Version != "" || c.Pin.IsZero() || c.since32() {
		return
	}
	for _, t := range []*source.Tree{c.user, c.user.Peek("controller"), c.user.Peek("broker")} {
		for _, key := range []string{"extraConfig", "extraConfigYaml"} {
			if v := t.Peek(key); v.Str() != "" || len(v.Pairs()) > 0 {
				c.r.Log.Assume("kafka", t.PlaceOf(key), key,
					"the chart ignores this key since its version 32, and the installation names no version; "+
						"an earlier one is assumed, so name yours with --chart bitnami/kafka@VERSION")
			}
		}
	}
}

// assumeVersion gives servers whose values name no version the last one of a generation of the chart.
func (c *chartReader) assumeVersion(m *deployment.Machine, chartVersion string) {
	if m.Version.Written == "" && m.Version.Number == "" {
		m.Version = product.Version{Number: c.preset.Release(chartVersion), From: source.Assumed,
			Why: i18n.Textf("assumed: the keys are those of version %s of the chart", chartVersion)}
	}
}

func (c *chartReader) legacyBitnamiKafka() {
	c.Values = product.PresetNamed("chart", "bitnami/kafka before 24").WithDefaults(c.user)
	t := c.Values
	m := c.machine("kafka", "broker", t, "replicaCount")
	m.Items, m.Style, m.Under = c.kafkaSettings(t, true), product.CfgStyle, "extraEnvVars"
	if replacesFile(t) {
		m.Style, m.Under = product.PropertiesStyle, "config"
	}
	for _, it := range c.kafkaEnvironment(t) {
		if replacesFile(t) {
			c.r.Log.Warn(it.At, it.As, "the variable has no effect, because the server reads only its properties file")
		} else {
			m.Items = append(m.Items, it)
		}
	}
	m.Placement = m.Placement.WithRacks(c.rackAssignment(), "zone")
	kraft := t.Str("kraft", "enabled") == "true" ||
		(t.Str("kraft", "enabled") == "" && t.Str("zookeeper", "enabled") != "true" && c.Version != "" && models.CompareVersions(c.Version, "22") >= 0)
	kraft = kraft || m.Items.Has("process.roles")
	if kraft && !m.Items.Has("process.roles") {
		m.Items = append(m.Items, source.Item{Name: "process.roles", Value: cmp.Or(t.Str("kraft", "processRoles"), "broker,controller"), At: m.At})
	}
	if kraft || t.Str("kraft", "enabled") == "false" {
		c.assumeVersion(m, "23")
	}
	c.assumeVersion(m, "21") // the last one whose default is ZooKeeper
	c.r.Out.Machines = append(c.r.Out.Machines, m)
	if !kraft {
		c.zooKeeperChart(m, "zookeeper")
	}
}

func (c *chartReader) modernBitnamiKafka() {
	t := c.Values
	for _, k := range []string{"replicaCount", "persistence"} {
		t.Get(k).MarkRead()
		if t.Has(k) {
			c.r.Log.Warn(t.PlaceOf(k), k, "the chart ignores this key since its version 24")
		}
	}
	kraft := c.usesKRaft(t)
	if !kraft && t.Num(0, "broker", "replicaCount") == 0 {
		c.r.Log.Warn(c.At, "broker.replicaCount", "without KRaft the chart deploys only this many brokers, and the default is 0")
	}
	common := c.kafkaSettings(t, false)
	var last *deployment.Machine
	for _, name := range []string{"controller", "broker"} {
		m := c.machine(name, "broker", t.Get(name), "replicaCount")
		if m.Count == 0 || (name == "controller" && !kraft) {
			t.Get(name).MarkRead()
			continue
		}
		c.configurePart(t, common, name, m)
		roles := name
		if name == "controller" && t.Str("controller", "controllerOnly") != "true" {
			roles = "broker,controller"
		}
		if kraft {
			m.Items = append(m.Items, source.Item{Name: "process.roles", Value: roles, At: m.At})
		}
		if !c.since32() {
			c.assumeVersion(m, "31")
		} else if m.Version == (product.Version{}) {
			m.Version = product.Version{Number: c.preset.Release("32"), From: source.Assumed, Why: i18n.T("assumed: the default image of the chart's latest version")}
		}
		c.r.Out.Machines, last = append(c.r.Out.Machines, m), m
	}
	if !kraft && last != nil {
		c.zooKeeperChart(last, "zookeeper")
	}
}

// usesKRaft says whether the release runs KRaft, and warns of the keys for ZooKeeper that it then ignores.
func (c *chartReader) usesKRaft(t *source.Tree) bool {
	kraft := t.Str("kraft", "enabled") != "false" && t.Num(1, "controller", "replicaCount") > 0
	if !kraft && c.since32() {
		c.r.Log.Warn(source.OrPlace(t.PlaceOf("kraft"), c.At), "kraft", "Kafka 4.0 and its chart have no ZooKeeper mode, so KRaft is used")
		t.Get("zookeeper").MarkRead()
		kraft = true
	}
	if zk := t.Get("zookeeper", "enabled"); kraft && zk.Str() == "true" && !c.since32() {
		if c.Version == "" && !c.user.Has("controller") && !c.user.Has("broker") {
			c.r.Log.Assume("kafka", zk.At, "zookeeper.enabled", "this version of the chart ignores this key; name another version with --chart")
		} else if t.Str("controller", "zookeeperMigrationMode") == "true" || t.Str("broker", "zookeeperMigrationMode") == "true" {
			c.r.Log.Assume("kafka", zk.At, "zookeeper.enabled", "with KRaft enabled too, the chart migrates from ZooKeeper; the migrated cluster is simulated")
		}
		t.Get("zookeeper").MarkRead()
	}
	if servers := c.user.Peek("externalZookeeper", "servers"); kraft && c.Version == "" &&
		len(servers.Texts()) > 0 && !c.user.Has("controller") && !c.user.Has("broker") {
		c.r.Log.Assume("kafka", servers.At, "externalZookeeper", "this version of the chart ignores this key; name another version with --chart")
	}
	return kraft
}

// configurePart gives the controllers or the brokers their settings.
func (c *chartReader) configurePart(t *source.Tree, common source.Items, name string, m *deployment.Machine) {
	m.Items = slices.Clone(common)
	if replacesFile(t.Get(name)) {
		m.Items = c.bitnamiSettings(t, "overrideConfiguration")
	}
	m.Items = append(m.Items, c.kafkaSettings(t.Get(name), false)...)
	switch key, at := c.bitnamiKey(name); {
	case key == "extraConfig": // both mappings follow both texts
		for _, it := range c.properties(t.Get("extraConfigYaml")) {
			if !t.Has(name, "extraConfigYaml", it.Name) {
				m.Items = append(m.Items.Without(it.Name), it)
			}
		}
	case strings.HasSuffix(key, "config") && !m.Items.Has("log.dir") && !m.Items.Has("log.dirs"):
		c.r.Log.Assume("kafka", at, key,
			"this replaces the chart's whole file, with its listeners, roles and data directory; the servers are simulated as if they kept those")
	}
	m.Placement = m.Placement.WithRacks(c.rackAssignment(), "zone")
	m.Under, m.ConfigAt = c.bitnamiKey(name)
	if !c.since32() || strings.HasSuffix(m.Under, "existingConfigmap") {
		m.Style = product.PropertiesStyle
	}
	// The chart mounts server.properties, so the image's setup.sh skips kafka_initialize, which applies the variables.
	for _, it := range c.kafkaEnvironment(t, t.Get(name)) {
		c.r.Log.Warn(it.At, it.As, "the chart ignores this variable since its version 24; put the setting under %s", m.Under)
	}
}

// bitnamiKey returns the key under which a setting takes effect for the controllers or the brokers, since version 24.
func (c *chartReader) bitnamiKey(part string) (string, source.Place) {
	replacing, adding := []string{"existingConfigmap", "config"}, "extraConfig"
	if c.since32() {
		replacing, adding = replacing[:1], "overrideConfiguration"
	}
	for _, key := range replacing {
		if c.Values.Str(part, key) != "" {
			return part + "." + key, c.Values.Get(part).PlaceOf(key)
		}
		if c.Values.Str(key) != "" {
			return key, c.Values.PlaceOf(key)
		}
	}
	return adding, c.Values.PlaceOf(adding)
}

// rackAssignment returns the key that makes Bitnami's brokers rack-aware, or nil.
func (c *chartReader) rackAssignment() *source.Tree {
	if c.Values.Str("brokerRackAssignment") != "" {
		return c.Values.Get("brokerRackAssignment")
	}
	if c.Values.Str("brokerRackAwareness", "enabled") == "true" {
		return c.Values.Get("brokerRackAwareness")
	}
	return nil
}

// zooKeeperChart adds the ZooKeeper servers of a Kafka chart: those of its dependency, or external ones.
func (c *chartReader) zooKeeperChart(broker *deployment.Machine, key string) {
	t := c.Values.Get(key)
	if c.SiblingZooKeeper != nil && (c.preset.Name != "bitnami/kafka" || t.Str("enabled") == "false") {
		t = t.Overlay(c.SiblingZooKeeper)
	}
	if t != nil && t.Str("enabled") != "false" && (t.Kind == source.Mapping || c.preset.Name != "") {
		c.r.Out.Machines = append(c.r.Out.Machines, c.machine("zookeeper", "zookeeper", t, "replicaCount", "servers", "replicas"))
	} else if servers := cmp.Or(c.Values.Get("externalZookeeper", "servers"), t.Get("url")); servers != nil {
		// The address is usually that of a Service, so it does not tell the number of servers.
		broker.Items = append(broker.Items, source.Item{Name: "zookeeper.connect", Value: "${servers}", At: servers.At})
	}
}

// zooKeeperRelease reads a ZooKeeper chart that is installed beside Kafka.
func (r *Reader) zooKeeperRelease(rel deployment.Release) {
	c := &chartReader{r: r, Release: rel, preset: &product.Preset{}, user: rel.Values, model: "kafka"}
	m := c.machine("zookeeper", "zookeeper", rel.Values, "replicaCount", "servers", "replicas")
	m.Version = (product.Version{})
	if m.CountAt.IsZero() && strings.Contains(rel.Chart, "bitnami") {
		m.CountFrom, m.CountWhy = source.FromChart, i18n.Textf("the default of %s", "bitnami/zookeeper")
	} else if m.CountAt.IsZero() {
		m.Count = 3
	}
	r.Out.Machines = append(r.Out.Machines, m)
}

// cloudPiratesKafka reads a chart that limits its replication factors to the number of brokers.
func (c *chartReader) cloudPiratesKafka() {
	m := c.machine("kafka", "broker", c.Values, "replicaCount")
	m.Style, m.ConfigAt, m.Items = product.PropertiesStyle, c.user.PlaceOf("kafkaConfig"), c.kafkaSettings(c.Values.Get("kafkaConfig"), true)
	m.Under = "kafkaConfig.extraConfig"
	for i, it := range m.Items {
		if n, _ := strconv.Atoi(it.Value); it.As != "" && n > m.Count && (strings.HasSuffix(it.Name, "factor") || strings.HasSuffix(it.Name, "isr")) {
			m.Items[i].Value = strconv.Itoa(max(1, m.Count))
		}
	}
	m.Items = append(m.Items, source.Item{Name: "process.roles", Value: "broker,controller", At: m.At})
	c.r.AddServers(m)
}

// otherKafka reads Confluent's chart, the former incubator chart, and charts that are not known.
func (c *chartReader) otherKafka() {
	t := c.Values
	m := c.machine("kafka", "broker", t, "brokers", "replicas", "replicaCount", "statefulset.replicas", "statefulset.replicaCount",
		"kafka.replicas", "kafka.replicaCount", "brokerCount", "broker.replicas", "broker.replicaCount")
	m.Disks = t.Num(1, "persistence", "disksPerBroker")
	m.Defaults = c.preset.Items(strings.ReplaceAll(c.preset.Settings, "$1", strconv.Itoa(m.Count)), m.At)
	if name, _ := source.SplitImage(imageIn(t).Str()); c.preset.Name == "" && product.PresetFor("image", name) != nil {
		m.Defaults = product.PresetFor("image", name).Items(product.PresetFor("image", name).Settings, m.At)
	}
	m.Items, m.ConfigAt = append(c.kafkaSettings(t, true), c.kafkaEnvironment(t)...), c.user.PlaceOf("configurationOverrides")
	m.Under = "configurationOverrides"
	if c.preset.Name == "" {
		m.Items, m.Under = append(m.Items, c.settingsAnywhere(t)...), ""
	}
	if t.Str("kraft", "enabled") == "true" && !m.Items.Has("process.roles") {
		m.Items = append(m.Items, source.Item{Name: "process.roles", Value: "broker,controller", At: m.At})
	}
	c.r.Out.Machines = append(c.r.Out.Machines, m)
	if !m.Items.Has("process.roles") {
		c.zooKeeperChart(m, map[bool]string{true: "cp-zookeeper", false: "zookeeper"}[t.Has("cp-zookeeper")])
	}
	c.provisioned(t.Items("topics"), 1, 0)
}

// settingsAnywhere returns the keys at any depth that are named like a setting or like its variable.
func (c *chartReader) settingsAnywhere(t *source.Tree) source.Items {
	var out source.Items
	for _, k := range t.Pairs() {
		it := source.Item{Name: product.Dotted(k.Name), At: k.At, As: k.Name}
		switch {
		case product.Companion.MatchString(k.Name) || k.Name == "topics":
		case k.Value.Kind == source.Mapping:
			out = append(out, c.settingsAnywhere(k.Value)...)
		case c.model == "rabbitmq":
			it.Name = strings.ReplaceAll(it.Name, ".", "_")
			if strings.Contains(it.Name, "_") && product.Tables()[c.model].Find(models.Broker, it.Name) != nil {
				it.Value = k.Value.Str()
				out = append(out, it)
			}
		case strings.HasPrefix(k.Name, "KAFKA_"):
			it.Name, it.Value = k.Name, strings.Join(k.Value.Texts(), ",")
			out = append(out, c.r.images.KafkaVariables(source.Items{it}, &product.Preset{}, false)...)
		case strings.Contains(it.Name, ".") && (product.Tables()["kafka"].Find(models.Broker, it.Name) != nil || slices.Contains(product.KafkaIdentity, it.Name)):
			it.Value = strings.Join(k.Value.Texts(), ",")
			out = append(out, it)
		}
	}
	return out
}

// provisioned reads the topics that a chart creates.
func (c *chartReader) provisioned(topics []*source.Tree, partitions, replicas int) {
	for _, spec := range topics {
		if spec.Str("name") == "" {
			continue
		}
		if spec.Str("reassignPartitions") == "true" { // incubator/kafka, configmap-config.yaml
			spec.MarkRead()
			c.r.Log.Assume("kafka", spec.PlaceOf("reassignPartitions"), spec.Str("name"),
				"with reassignPartitions, the chart only reassigns an existing topic and does not create it; the topic was left out")
			continue
		}
		t := c.r.Out.Topic(spec.Str("name"), c.cluster, spec.At)
		t.Partitions = spec.Num(partitions, "partitions")
		c.r.ReplicationFactor(t, cmp.Or(spec.Get("replicationFactor"), spec.Get("replicas")), replicas)
		t.Items = append(spec.Settings("config"), native.ConfigList(spec.Str("config"), spec.At)...)
	}
}
