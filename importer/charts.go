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

// chartReader reads the values of one release of a broker's chart.
type chartReader struct {
	*reader
	release
	preset  *preset
	user    *tree // the user's values; release.values has the chart's defaults too
	model   string
	cluster string // "" for the first release of a product
	legacy  bool   // Bitnami's Kafka chart before version 24
}

var chartVersion = lazyregexp.New(`\d+(\.\d+)*`)

// chart reads a release of a chart that installs a product.
func (r *reader) chart(rel release, model string) {
	p, sure := r.chartOf(rel, model)
	switch {
	case p == nil:
		p = &preset{}
		r.unread(model, rel.at, "", "the chart is not a known one, so its templates and defaults were not read; pass the output of helm template")
	case !sure:
		r.assume(model, rel.at, "", "the chart is assumed to be %s; name it with --chart, or pass the output of helm template", p.Name)
	}
	newest := strings.HasPrefix(rel.version, ">") && !strings.Contains(rel.version, "<")
	if rel.version = chartVersion.FindString(rel.version); !sure || newest {
		rel.version = ""
	}
	c := &chartReader{reader: r, release: rel, preset: p, user: rel.values, model: model}
	c.user.forgetReads()
	c.user.walk(func(t *tree) {
		if v := t.peek("enabled"); v != nil && v.text == "false" && v.tag == "!!str" && p.Name != "" {
			r.warn(v.at, "enabled", "in quotation marks this is a text, which Helm treats as true")
			v.text = "true"
		}
	})
	if words(c.user.peek("command")) != "/scripts/setup.sh" { // the default of Bitnami's chart
		c.user.peek("command").forgetReads()
	}
	if name, _ := splitImage(imageIn(c.user).str()); strings.HasPrefix(p.Name, "bitnami/") && presetFor("image", name) != nil && presetFor("image", name).Name != p.Name {
		r.assume(model, imageIn(c.user).at, "image", "the chart %s needs the scripts and paths of Bitnami's image; its settings are assumed to apply to this one", p.Name)
	}
	if sure && !rel.copied && p.Reads != "" {
		c.dropForeignKeys()
	}
	c.values = p.values(c.user)
	if r.installed[model]++; r.installed[model] > 1 { // each release is a cluster
		c.cluster = cmp.Or(plainName(rel.hint), model) + "-" + strconv.Itoa(r.installed[model])
	}
	first, queues, policies := len(r.machines), len(r.broker.queues), len(r.broker.policies)
	defer func() {
		for _, m := range r.machines[first:] {
			m.cluster = c.cluster
		}
		for _, q := range r.broker.queues[queues:] {
			q.cluster = c.cluster
		}
		for _, p := range r.broker.policies[policies:] {
			p.cluster = c.cluster
		}
	}()
	switch {
	case p.Name == "bitnami/kafka":
		c.bitnamiKafka()
	case p.Name == "cloudpirates/kafka":
		c.cloudPiratesKafka()
	case model == "kafka":
		c.otherKafka()
	case model == "rabbitmq":
		c.rabbitChart()
	default:
		c.rocketChart()
	}
	c.checkImage()
	c.checkPin(r.machines[first:])
	c.scripts(c.user)
	c.user.get("enabled").markRead()
	if p.Name != "" {
		r.accountForKeys(model, c.user, chartKeys)
	} else {
		r.accountForKeys(model, c.user, nil)
	}
}

// checkImage warns of an image that Bitnami's chart rejects (common.errors.insecureImages). bitnamilegacy is left alone,
// because not every release is known to reject it.
func (c *chartReader) checkImage() {
	since, allowed := c.preset.VerifiesSince, c.user.str("global", "security", "allowInsecureImages")
	if since == "" || c.release.version == "" || models.CompareVersions(c.release.version, since) < 0 || cmp.Or(allowed, "false") != "false" {
		return
	}
	registry, repository := c.user.peek("global", "imageRegistry"), c.user.peek("image", "repository")
	if registry.str() == "" {
		registry = c.user.peek("image", "registry")
	}
	for _, part := range []*tree{registry, repository} {
		if text := part.str(); !unset(text) && !strings.Contains("docker.io/"+c.preset.Name, text) && !strings.Contains(repository.str(), "bitnamilegacy") {
			c.assume(c.model, part.at, "image", "the chart refuses to install another image than its own unless global.security.allowInsecureImages is true; it is simulated as installed")
			return
		}
	}
}

// checkPin warns of a version of the chart that decides the brokers' image, if that image is not known.
func (c *chartReader) checkPin(machines []*machine) {
	pinned := c.release.version
	if _, tag := splitImage(imageIn(c.user).str()); tag != "" || pinned == "" || c.release.copied || c.opt.Version != "" || c.preset.release(pinned) != "" {
		return
	}
	for _, m := range machines {
		if m.role == "broker" && (m.version.at.IsZero() || m.version.number == "") {
			m.version.from, m.version.why = Assumed, i18n.T("assumed; use --version to change it")
			c.assume(c.model, cmp.Or(c.pin, c.at), "version", "the image of version %s of the chart is not known, so the broker's version is assumed; use --version to set it", short(pinned))
			return
		}
	}
}

// settingsKey matches the keys under which one chart or another takes settings, variables, topics or queues.
var settingsKey = anyOf(`config(uration)?(Overrides)? (extra|custom|override|advanced|customAdvanced)Config(uration|Yaml)?
	env(s|ironment|Overrides)? (extra|custom)Env(Vars)? topics definitions`)

// dropForeignKeys removes the settings that stand under a key of another chart. Helm accepts any key in silence.
func (c *chartReader) dropForeignKeys() {
	kept := &tree{kind: mapping, at: c.user.at}
	for _, k := range c.user.pairs() {
		// Only Bitnami's chart has keys that are named after settings.
		named := c.preset.Name != "bitnami/kafka" && strings.Contains(dotted(k.name), ".") && tables[c.model].Find(models.Broker, dotted(k.name)) != nil
		if !named && !settingsKey.MatchString(k.name) || slices.Contains(strings.Fields(c.preset.Reads), k.name) {
			kept.set(k)
		} else if k.value.str() != "" || len(k.value.keys)+len(k.value.list) > 0 {
			c.unread(c.model, k.at, k.name, "the chart %s has no such key, so its content was left out", c.preset.Name)
		}
	}
	c.user = kept
}

// scripts reads the topics and policies that the hooks and init scripts in a chart's values create.
func (c *chartReader) scripts(t *tree) {
	commands := [][]word{wordsOf(t.get("lifecycleHooks", "postStart", "exec", "command").scalars())}
	for _, k := range t.pairs("initScripts") {
		commands = append(commands, inShell(k.value))
	}
	if t.str("provisioning", "enabled") == "true" {
		for _, k := range []string{"preScript", "extraProvisioningCommands", "postScript"} {
			for _, script := range t.get("provisioning", k).scalars() {
				commands = append(commands, inShell(script))
			}
		}
	}
	commands = append(commands, wordsOf(t.get("customScripts", "postStart", "command").scalars()))
	hooks := &container{name: c.model, at: c.at, hooks: commands}
	c.readTools(hooks)
	c.accountForCommands(hooks, c.model)
}

// inShell returns the command that gives a script to a shell. Templates in the script become opaque.
func inShell(script *tree) []word {
	return []word{{"sh", script.at}, {"-c", script.at}, {quotedTemplate.ReplaceAllString(script.get().text, opaque), script.from}}
}

// presetMemory is the memory limit in MiB of each resourcesPreset (bitnami/charts bitnami/common/templates/_resources.tpl).
var presetMemory = map[string]int64{"nano": 192, "micro": 384, "small": 768, "medium": 1536, "large": 3072, "xlarge": 6144, "2xlarge": 12288}

// machine returns the servers of a part of the chart. replicas are the keys that can hold their number.
func (c *chartReader) machine(name, role string, part *tree, replicas ...string) *machine {
	m := &machine{model: c.model, role: role, name: name, style: yamlStyle, counted: true, at: orPlace(part.place(), c.at)}
	var count *tree
	for _, k := range replicas {
		count = cmp.Or(count, part.get(strings.Split(k, ".")...))
	}
	if c.setCount(m, count, 1); count != nil && count.at.IsZero() {
		m.countFrom, m.countWhy = c.preset.origin()
	} else if count == nil && c.preset.Name == "" {
		m.counted, m.countFrom, m.countWhy = false, Assumed, i18n.T("assumed: no file sets it")
	}
	m.version = c.brokerVersion(part)
	m.memory, _ = bytesOf(part.str("resources", "limits", "memory"))
	if m.memory == 0 && len(part.pairs("resources")) == 0 {
		m.memory = presetMemory[part.str("resourcesPreset")] << 20
	}
	m.place(placementOf(part))
	volume := cmp.Or(part.get("persistence"), part.get("persistentVolume"), part.get("storage"))
	switch {
	case volume.str("enabled") == "false":
		m.disk, m.diskAt = diskLost, orPlace(volume.placeOf("enabled"), m.at)
	case c.preset.Name == "groundhog2k/rabbitmq":
		m.space, _ = bytesOf(volume.str("requestedSize"))
		m.disk = map[bool]disk{false: diskLost, true: diskKept}[m.space > 0 || volume.str("persistentVolumeClaimName") != ""]
	case c.preset.Name == "" && volume == nil && len(part.items("volumes")) > 0:
		m.disk = map[bool]disk{false: diskLost, true: diskKept}[slices.ContainsFunc(part.items("volumes"), isDurable)]
	case c.preset.Name != "" || volume.str("enabled") == "true":
		m.disk = diskKept
		m.space, _ = bytesOf(volume.str("size"))
		claim := volume.get("existingClaim")
		if claim.str() != "" { // the chart then ignores size
			m.space, _ = bytesOf(c.resource(nil, "PersistentVolumeClaim", claim.text).str("spec", "resources", "requests", "storage"))
		}
		if claim.str() != "" && m.count > 1 {
			c.assume(c.model, claim.at, "existingClaim", "the %d pods share one data volume; each is simulated with a disk of its own", m.count)
		}
	}
	return m
}

// brokerVersion returns the version of the image, or else that of the chart's default image.
func (c *chartReader) brokerVersion(part *tree) version {
	image := cmp.Or(imageIn(part), imageIn(c.values))
	v := imageVersion(c.model, image)
	if name, tag := splitImage(image.str()); name == "" { // a tag of the chart's own image
		v.of(c.model, cmp.Or(c.preset.Name, "unknown"), tag)
	}
	if v.number != "" && v.at.IsZero() {
		v.from, v.why = c.preset.origin()
	}
	if number := c.preset.release(v.number); number != "" && models.CompareVersions(v.number, "6") >= 0 && !strings.Contains(image.str(), "confluent") {
		c.assume(c.model, v.at, "tag", "%s has no such version; it is taken as that of the chart, although the tag names the image", c.model)
		return version{number: number, from: Assumed, why: i18n.Textf("about the default of %s", c.preset.Name+" "+v.number)}
	}
	if _, tag := splitImage(image.str()); tag != "" {
		return v
	}
	if number := c.preset.release(c.release.version); number != "" {
		return version{number: number, from: FromChart, why: i18n.Textf("about the default of %s", c.preset.Name+" "+c.release.version)}
	}
	return version{}
}

// setting returns the value at a path as a setting; nothing if it is empty.
func (c *chartReader) setting(name string, t *tree, keys ...string) items {
	v := t.get(keys...)
	if v.str() == "" {
		return nil
	}
	return c.withOrigins(items{{name: name, value: v.text, at: v.at, as: strings.Join(keys, ".")}})
}

// withOrigins marks the settings that come from the chart's own values.
func (c *chartReader) withOrigins(list items) items {
	for i := range list {
		if list[i].at.IsZero() {
			list[i].at = c.at
			list[i].from, list[i].why = c.preset.origin()
		}
	}
	return list
}

// properties reads settings that stand in a text, a mapping or a list of lines.
func (c *chartReader) properties(t *tree) items {
	out := c.withOrigins(t.settings())
	for i := range out {
		out[i].value = c.filled(out[i].value)
	}
	for _, text := range t.scalars() {
		if text = (&tree{text: c.filled(text.text), from: text.from}); c.model == "rabbitmq" {
			out = append(out, c.confTemplate(text)...)
		} else {
			out = append(out, c.readProperties(text.text, text.from)...)
		}
	}
	return out
}

var valueReference = lazyregexp.New(`\{\{-?\s*\$?\.Values\.([\w.]+)\s*(?:\|\s*(?:int|toString)\s*)?-?\}\}`)

// filled replaces the references to other values in a text that the chart renders as a template.
func (c *chartReader) filled(text string) string {
	return valueReference.ReplaceAllStringFunc(text, c.budget.replacing(c.values.place(), func(reference string) string {
		value := c.values.peek(strings.Split(valueReference.FindStringSubmatch(reference)[1], ".")...)
		if value == nil || value.kind != scalar || strings.Contains(value.text, "\n") {
			return reference
		}
		return value.text
	}))
}

// external notes the keys that name a ConfigMap or Secret with settings.
func (c *chartReader) external(t *tree, keys ...string) {
	for _, k := range keys {
		if v := t.get(k); v.str() != "" {
			c.unread(c.model, v.at, k, "the settings in this ConfigMap or Secret were not read")
		}
	}
}

// variablesIn returns the variables of a part of a chart, which are a list or a mapping.
func (c *chartReader) variablesIn(t *tree) items {
	var out items
	for _, k := range []string{"env", "envs", "environment", "extraEnv", "extraEnvVars", "customEnv", "envOverrides"} {
		out = append(c.podVariables(nil, out, t.items(k)), t.settings(k)...)
		t.get(k).markRead()
	}
	if name := t.get("extraEnvVarsCM"); name.str() != "" {
		data := c.configMap(nil, name.text)
		if out = append(data.settings(), out...); data == nil {
			c.notFound(c.model, name.at, "extraEnvVarsCM", "ConfigMap "+name.text)
		}
	}
	for i := range out {
		out[i].value = c.filled(out[i].value)
	}
	return out
}

// rocketChart reads the charts for RocketMQ: NameServers, controllers and broker groups.
func (c *chartReader) rocketChart() {
	t := c.values
	c.machines = append(c.machines, c.machine("nameserver", "namesrv", t.get("nameserver").overlay(nameServerValues(c.user)), "replicaCount", "replicas"))
	broker := t.get("broker")
	m := c.machine("broker", "broker", broker, "size.master")
	if !c.user.has("broker", "size") && (broker.has("replicas") || broker.has("replicaCount")) {
		c.setCount(m, cmp.Or(broker.get("replicas"), broker.get("replicaCount")), 1)
	}
	m.style, m.configAt, m.under = yamlStyle, broker.placeOf("config"), "broker.config"
	m.defaults = c.preset.items(c.preset.Settings, m.at)
	m.items = append(c.properties(broker.get("config")), c.setting("brokerRole", t, "broker", "master", "brokerRole")...)
	m.items = append(m.items, c.setting("enableControllerMode", t, "controllerModeEnabled")...)
	if strings.EqualFold(m.items.get("enableControllerMode"), "true") {
		c.machines = append(c.machines, c.machine("controller", "controller", t.get("controller"), "replicas", "replicaCount"))
	}
	c.brokerGroups(m, m.count, c.number("", broker.get("size", "replica"), 0))
}
