package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file reads the values of the charts for RabbitMQ.

// confTemplate reads a rabbitmq.conf in a chart's values, without the lines that only the chart can fill in.
func (c *chartReader) confTemplate(t *tree) items {
	return slices.DeleteFunc((&notes{}).readConf(t.text, t.from), func(it item) bool {
		set := tables["rabbitmq"].Find(models.Broker, it.name)
		return unset(it.name) || strings.Contains(it.value, "{{") && (set == nil || !set.Effect || strings.Contains(it.value, "include "))
	})
}

// rabbitChart reads Bitnami's chart for RabbitMQ, its predecessors, and charts that are not known.
func (c *chartReader) rabbitChart() {
	t := c.values
	old := c.before7 || !c.user.has("replicaCount") && c.user.has("rabbitmq") && // before version 7
		(c.user.has("replicas") || c.user.has("rabbitmq", "clustering") || c.user.has("rabbitmq", "username"))
	if old {
		t = t.overlay(c.user.get("rabbitmq")).overlay(nested([]string{"replicaCount"}, c.user.get("replicas")))
	}
	m := c.machine("rabbitmq", "broker", t, "replicaCount", "replicas", "statefulset.replicas")
	m.under = map[string]string{"bitnami/rabbitmq": "extraConfiguration", "cloudpirates/rabbitmq": "config.extraConfiguration",
		"groundhog2k/rabbitmq": "customConfig", "stable/rabbitmq-ha": "extraConfig"}[c.preset.Name]
	m.style, m.configAt = confStyle, c.user.placeOf(m.under)
	if old && c.preset.Name != "" {
		c.assumeVersion(m, "6.18")
	}
	switch c.preset.Name {
	case "cloudpirates/rabbitmq":
		t = t.overlay(t.get("config"))
	case "groundhog2k/rabbitmq":
		t = t.overlay(t.get("options"))
	}
	for _, k := range []string{"clustering", "peerDiscoveryK8sPlugin", "k8sPeerDiscoveryPlugin"} {
		if t.str(k, "enabled") == "false" && m.count > 1 && !strings.Contains(t.str("extraConfiguration")+t.str("customConfig"), "cluster_formation") {
			c.warn(cmp.Or(t.placeOf(k), m.countAt), k+".enabled", "the %d nodes do not form a cluster; one of them is simulated", m.count)
			m.count = 1
		}
	}
	if v := t.get("clustering", "forceBoot"); v.str() == "true" && m.count > 1 {
		c.assume("rabbitmq", v.at, "clustering.forceBoot", "this setting can change the result, and it is not simulated")
	}
	if c.preset.Name == "bitnami/rabbitmq" && !old {
		c.checkBitnamiDiscovery(m)
	}
	conf := t.str("configuration")
	generated := conf == "" || strings.Contains(conf, "partitionHandling") // else the user's file replaces the chart's
	extra := []string{"configuration", "extraConfiguration", "extraConfig", "customConfig"}
	if conf != "" && c.preset.Name == "bitnami/rabbitmq" && !old && !strings.Contains(conf, "extraConfiguration") && assignment.MatchString(t.str("extraConfiguration")) {
		c.warn(t.placeOf("extraConfiguration"), "extraConfiguration", "the chart ignores this key, because configuration replaces the whole file")
		extra = extra[:1]
	}
	if conf != "" && c.preset.Name == "bitnami/rabbitmq" && m.count > 1 && !strings.Contains(conf+t.str(extra[min(1, len(extra)-1)]), "cluster_formation") {
		c.suspect(m, item{name: "configuration", at: t.placeOf("configuration")}, "this replaces the chart's file with its peer discovery, so the nodes do not find each other; they are simulated as one cluster")
	}
	if generated && t.str("clustering", "enabled") != "false" {
		m.items = c.setting("cluster_partition_handling", t, "clustering", "partitionHandling")
	}
	m.items = append(m.items, c.setting("cluster_partition_handling", t, "rabbitmqClusterPartitionHandling")...)
	if number := m.version.number; generated && number != "" && models.CompareVersions(number, "4.0") < 0 {
		m.items = append(m.items, c.setting("queue_master_locator", t, "queue_master_locator")...)
	} else if generated {
		m.items = append(m.items, c.setting("queue_leader_locator", t, "queue_leader_locator")...)
	}
	var watermark items
	if t.str("memoryHighWatermark", "enabled") == "true" {
		watermark = c.setting("vm_memory_high_watermark."+t.str("memoryHighWatermark", "type"), t, "memoryHighWatermark", "value")
	}
	if c.preset.Name != "bitnami/rabbitmq" {
		m.items, watermark = append(m.items, watermark...), nil
	}
	m.items = append(m.items, c.setting("vm_memory_high_watermark."+cmp.Or(t.str("rabbitmqMemoryHighWatermarkType"), "absolute"), t, "rabbitmqMemoryHighWatermark")...)
	for _, k := range extra {
		if k == "configuration" && strings.Contains(conf, ".Values.memoryHighWatermark") { // a copy of the chart's template, whose conditions were evaluated above
			m.items = append(m.items, slices.DeleteFunc(c.confTemplate(t.get(k)), func(it item) bool { return unset(it.value) })...)
		} else if t.str(k) != "" {
			m.items = append(m.items, c.properties(t.get(k))...)
		}
	}
	if conf == "" || strings.Contains(conf, "memoryHighWatermark") { // Bitnami's template has it after extraConfiguration
		m.items = append(m.items, watermark...)
	}
	for _, k := range []string{"advancedConfiguration", "advancedConfig", "extraAdvancedConfiguration", "customAdvancedConfig"} {
		if v := t.get(k); erlangStart.MatchString(v.str()) {
			m.items = append(m.items, c.readErlang(quotedTemplate.ReplaceAllString(v.text, "template"), v.from)...)
		}
	}
	if c.preset.Name == "" {
		m.items = append(m.items, c.settingsAnywhere(t)...)
	}
	for _, it := range rabbitVariables(c.variablesIn(t), &preset{}) {
		if it.guessed && c.preset.Name == "bitnami/rabbitmq" {
			c.warn(it.at, it.as, "the variable has no effect, because the chart provides rabbitmq.conf")
		} else {
			m.items = append(m.items, it)
		}
	}
	c.external(t, "configurationExistingSecret", "extraConfigurationExistingSecret", "advancedConfigurationExistingSecret")
	if m.version == (version{}) && c.preset.Version != "" {
		m.version = version{number: c.preset.Version, from: Assumed, why: i18n.T("assumed: the default image of the chart's latest version")}
	}
	c.addServers(m)
	c.chartDefinitions(t, m)
}

// chartDefinitions reads the definitions in a chart's values, or in the Secret that they name.
func (c *chartReader) chartDefinitions(t *tree, m *machine) {
	files := slices.Concat(c.secretFiles(nil, t.str("loadDefinition", "existingSecret")).pairs(),
		c.secretFiles(nil, t.str("loadDefinition", "secretName")).pairs(), c.secretFiles(nil, t.str("definitions", "existingSecret")).pairs(),
		c.configMap(nil, t.str("definitions", "existingConfigMap")).pairs())
	for _, secret := range t.pairs("extraSecrets") {
		files = append(files, secret.value.pairs()...)
	}
	files = slices.DeleteFunc(files, func(k key) bool { return !strings.HasSuffix(k.name, ".json") })
	loaded := t.str("loadDefinition", "enabled") == "true" || t.str("definitions", "enabled") == "true"
	for _, k := range files {
		if !loaded && !slices.ContainsFunc(m.items, func(it item) bool { return strings.Contains(it.name, "definitions") }) {
			c.assume("rabbitmq", k.at, k.name, "no setting loads these definitions (load_definitions); they are assumed to be imported")
		}
		c.used[k.value.from] = true
		c.embeddedDefinitions(k.value.get().text, k.value.from)
	}
	external := t.str("definitions", "existingSecret")+t.str("definitions", "existingConfigMap") != ""
	if t.get("loadDefinition").markRead(); len(files) == 0 && (t.str("loadDefinition", "enabled") == "true" || loaded && external) {
		c.unread("rabbitmq", cmp.Or(t.placeOf("loadDefinition"), t.placeOf("definitions")), "loadDefinition", "the settings in this ConfigMap or Secret were not read")
	}
	if loaded && len(t.items("definitions", "policies"))+len(t.items("definitions", "queues"))+len(t.items("definitions", "vhosts")) > 0 {
		c.definitions(t.get("definitions"))
		t.get("definitions").markRead()
	}
	for _, k := range t.pairs("definitions") { // each holds the elements of a JSON list
		if k.value.str() != "" && slices.Contains([]string{"policies", "queues", "exchanges", "bindings", "vhosts"}, k.name) {
			c.embeddedDefinitions(`{"`+k.name+`":[`+k.value.text+"]}", k.value.from)
		}
	}
}
