package helm

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file reads the values of the charts for RabbitMQ.

// confTemplate reads a rabbitmq.conf in a chart's values, without the lines that only the chart can fill in.
func (c *chartReader) confTemplate(t *source.Tree) source.Items {
	return slices.DeleteFunc(native.ReadConf(c.r.Log.Quiet(), t.Text, t.From), func(it source.Item) bool {
		set := product.Tables()["rabbitmq"].Find(models.Broker, it.Name)
		return source.Unset(it.Name) || (strings.Contains(it.Value, "{{") && (set == nil || !set.Effect || strings.Contains(it.Value, "include ")))
	})
}

// rabbitChart reads Bitnami's chart for RabbitMQ, its predecessors, and charts that are not known.
func (c *chartReader) rabbitChart() {
	t := c.Values
	old := c.Before7 || (!c.user.Has("replicaCount") && c.user.Has("rabbitmq") && // before version 7
		(c.user.Has("replicas") || c.user.Has("rabbitmq", "clustering") || c.user.Has("rabbitmq", "username")))
	if old {
		t = t.Overlay(c.user.Get("rabbitmq")).Overlay(source.Nested([]string{"replicaCount"}, c.user.Get("replicas")))
	}
	c.legacy = old
	m := c.machine("rabbitmq", "broker", t, "replicaCount", "replicas", "statefulset.replicas")
	m.Under = map[string]string{"bitnami/rabbitmq": "extraConfiguration", "cloudpirates/rabbitmq": "config.extraConfiguration",
		"groundhog2k/rabbitmq": "customConfig", "stable/rabbitmq-ha": "extraConfig"}[c.preset.Name]
	m.Style, m.ConfigAt = product.ConfStyle, c.user.PlaceOf(m.Under)
	if old && c.preset.Name != "" {
		c.assumeVersion(m, "6.18")
	}
	switch c.preset.Name {
	case "cloudpirates/rabbitmq":
		t = t.Overlay(t.Get("config"))
	case "groundhog2k/rabbitmq":
		t = t.Overlay(t.Get("options"))
	}
	c.readClustering(t, m)
	if c.preset.Name == "bitnami/rabbitmq" && !old {
		c.r.Work.Check(work.RabbitMQChart{User: c.user, Nodes: m, Clustered: true})
	}
	c.readRabbitConf(t, old, m)
	c.readAdvancedSettings(t, m)
	if m.Version == (product.Version{}) && c.preset.Version != "" {
		m.Version = product.Version{Number: c.preset.Version, From: source.Assumed, Why: i18n.T("assumed: the default image of the chart's latest version")}
	}
	c.r.AddServers(m)
	c.chartDefinitions(t, m)
}

// readClustering reads the switches that keep the nodes apart or force their boot.
func (c *chartReader) readClustering(t *source.Tree, m *deployment.Machine) {
	for _, k := range []string{"clustering", "peerDiscoveryK8sPlugin", "k8sPeerDiscoveryPlugin"} {
		if t.Str(k, "enabled") == "false" && m.Count > 1 && !strings.Contains(t.Str("extraConfiguration")+t.Str("customConfig"), "cluster_formation") {
			c.r.Log.Warn(cmp.Or(t.PlaceOf(k), m.CountAt), k+".enabled", "the %d nodes do not form a cluster; one of them is simulated", m.Count)
			m.Count = 1
		}
	}
	if v := t.Get("clustering", "forceBoot"); v.Str() == "true" && m.Count > 1 {
		c.r.Log.Assume("rabbitmq", v.At, "clustering.forceBoot", "this setting can change the result, and it is not simulated")
	}
}

// readRabbitConf gives the nodes the rabbitmq.conf that the chart assembles.
func (c *chartReader) readRabbitConf(t *source.Tree, old bool, m *deployment.Machine) {
	conf := t.Str("configuration")
	generated := conf == "" || strings.Contains(conf, "partitionHandling") // else the user's file replaces the chart's
	extra := c.confKeys(t, old, m, conf)
	c.readGeneratedSettings(t, m, generated)
	var watermark source.Items
	if t.Str("memoryHighWatermark", "enabled") == "true" {
		watermark = c.setting("vm_memory_high_watermark."+t.Str("memoryHighWatermark", "type"), t, "memoryHighWatermark", "value")
	}
	if c.preset.Name != "bitnami/rabbitmq" {
		m.Items, watermark = append(m.Items, watermark...), nil
	}
	m.Items = append(m.Items,
		c.setting("vm_memory_high_watermark."+cmp.Or(t.Str("rabbitmqMemoryHighWatermarkType"), "absolute"), t, "rabbitmqMemoryHighWatermark")...)
	for _, k := range extra {
		if k == "configuration" && strings.Contains(conf, ".Values.memoryHighWatermark") { // a copy of the chart's template, whose conditions were evaluated above
			m.Items = append(m.Items, slices.DeleteFunc(c.confTemplate(t.Get(k)), func(it source.Item) bool { return source.Unset(it.Value) })...)
		} else if t.Str(k) != "" {
			m.Items = append(m.Items, c.properties(t.Get(k))...)
		}
	}
	if conf == "" || strings.Contains(conf, "memoryHighWatermark") { // Bitnami's template has it after extraConfiguration
		m.Items = append(m.Items, watermark...)
	}
}

// readGeneratedSettings reads the keys that the chart turns into settings.
func (c *chartReader) readGeneratedSettings(t *source.Tree, m *deployment.Machine, generated bool) {
	if generated && t.Str("clustering", "enabled") != "false" {
		m.Items = c.setting("cluster_partition_handling", t, "clustering", "partitionHandling")
	}
	m.Items = append(m.Items, c.setting("cluster_partition_handling", t, "rabbitmqClusterPartitionHandling")...)
	if number := m.Version.Number; generated && number != "" && models.CompareVersions(number, "4.0") < 0 {
		m.Items = append(m.Items, c.setting("queue_master_locator", t, "queue_master_locator")...)
	} else if generated {
		m.Items = append(m.Items, c.setting("queue_leader_locator", t, "queue_leader_locator")...)
	}
}

// confKeys returns the keys whose text gets into rabbitmq.conf. conf is the value of configuration.
func (c *chartReader) confKeys(t *source.Tree, old bool, m *deployment.Machine, conf string) []string {
	extra := []string{"configuration", "extraConfiguration", "extraConfig", "customConfig"}
	if conf != "" && c.preset.Name == "bitnami/rabbitmq" && !old && !strings.Contains(conf, "extraConfiguration") &&
		source.Assignment.MatchString(t.Str("extraConfiguration")) {
		c.r.Log.Warn(t.PlaceOf("extraConfiguration"), "extraConfiguration", "the chart ignores this key, because configuration replaces the whole file")
		extra = extra[:1]
	}
	if conf != "" && c.preset.Name == "bitnami/rabbitmq" {
		c.r.Work.Check(work.RabbitMQChart{User: t, Nodes: m, OwnFile: conf + t.Str(extra[min(1, len(extra)-1)])})
	}
	return extra
}

// readAdvancedSettings reads the settings in Erlang terms, in variables and under unknown keys.
func (c *chartReader) readAdvancedSettings(t *source.Tree, m *deployment.Machine) {
	for _, k := range []string{"advancedConfiguration", "advancedConfig", "extraAdvancedConfiguration", "customAdvancedConfig"} {
		if v := t.Get(k); native.ErlangStart.MatchString(v.Str()) {
			m.Items = append(m.Items, native.ReadErlang(&c.r.Log.Notes, source.QuotedTemplate.ReplaceAllString(v.Text, "template"), v.From)...)
		}
	}
	if c.preset.Name == "" {
		m.Items = append(m.Items, c.settingsAnywhere(t)...)
	}
	for _, it := range image.RabbitVariables(c.variablesIn(t), &product.Preset{}) {
		if it.Guessed && c.preset.Name == "bitnami/rabbitmq" {
			c.r.Log.Warn(it.At, it.As, "the variable has no effect, because the chart provides rabbitmq.conf")
		} else {
			m.Items = append(m.Items, it)
		}
	}
	c.external(t, "configurationExistingSecret", "extraConfigurationExistingSecret", "advancedConfigurationExistingSecret")
}

// chartDefinitions reads the definitions in a chart's values, or in the Secret that they name.
func (c *chartReader) chartDefinitions(t *source.Tree, m *deployment.Machine) {
	files := slices.Concat(c.r.manifests.SecretFiles(nil, t.Str("loadDefinition", "existingSecret")).Pairs(),
		c.r.manifests.SecretFiles(nil, t.Str("loadDefinition", "secretName")).Pairs(), c.r.manifests.SecretFiles(nil, t.Str("definitions", "existingSecret")).Pairs(),
		c.r.manifests.ConfigMap(nil, t.Str("definitions", "existingConfigMap")).Pairs())
	for _, secret := range t.Pairs("extraSecrets") {
		files = append(files, secret.Value.Pairs()...)
	}
	files = slices.DeleteFunc(files, func(k source.Key) bool { return !strings.HasSuffix(k.Name, ".json") })
	loaded := t.Str("loadDefinition", "enabled") == "true" || t.Str("definitions", "enabled") == "true"
	for _, k := range files {
		if !loaded && !slices.ContainsFunc(m.Items, func(it source.Item) bool { return strings.Contains(it.Name, "definitions") }) {
			c.r.Log.Assume("rabbitmq", k.At, k.Name, "no setting loads these definitions (load_definitions); they are assumed to be imported")
		}
		c.r.Files.Used[k.Value.From] = true
		c.r.native.EmbeddedDefinitions(k.Value.Get().Text, k.Value.From)
	}
	external := t.Str("definitions", "existingSecret")+t.Str("definitions", "existingConfigMap") != ""
	t.Get("loadDefinition").MarkRead()
	if len(files) == 0 && (t.Str("loadDefinition", "enabled") == "true" || (loaded && external)) {
		c.r.Log.Unread("rabbitmq", cmp.Or(t.PlaceOf("loadDefinition"), t.PlaceOf("definitions")), "loadDefinition",
			"the settings in this ConfigMap or Secret were not read")
	}
	if loaded && len(t.Items("definitions", "policies"))+len(t.Items("definitions", "queues"))+len(t.Items("definitions", "vhosts")) > 0 {
		c.r.native.ReadDefinitions(t.Get("definitions"))
		t.Get("definitions").MarkRead()
	}
	for _, k := range t.Pairs("definitions") { // each holds the elements of a JSON list
		if k.Value.Str() != "" && slices.Contains([]string{"policies", "queues", "exchanges", "bindings", "vhosts"}, k.Name) {
			c.r.native.EmbeddedDefinitions(`{"`+k.Name+`":[`+k.Value.Text+"]}", k.Value.From)
		}
	}
}
