package helm

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// chartReader reads the values of one release of a broker's chart.
type chartReader struct {
	r *Reader
	deployment.Release
	preset  *product.Preset
	user    *source.Tree // the user's values; release.values has the chart's defaults too
	model   string
	cluster string // "" for the first release of a product
	legacy  bool   // Bitnami's chart for Kafka before version 24, or that for RabbitMQ before version 7
}

var chartVersion = lazyregexp.New(`\d+(\.\d+)*`)

// chart reads a release of a chart that installs a product.
func (r *Reader) chart(rel deployment.Release, model string) {
	p, sure := r.chartOf(rel, model)
	switch {
	case p == nil:
		p = &product.Preset{}
		r.Log.Unread(model, rel.At, "", "the chart is not a known one, so its templates and defaults were not read; pass the output of helm template")
	case !sure:
		r.Log.Assume(model, rel.At, "", "the chart is assumed to be %s; name it with --chart, or pass the output of helm template", p.Name)
	}
	newest := strings.HasPrefix(rel.Version, ">") && !strings.Contains(rel.Version, "<")
	rel.Version = chartVersion.FindString(rel.Version)
	if !sure || newest {
		rel.Version = ""
	}
	c := &chartReader{r: r, Release: rel, preset: p, user: rel.Values, model: model}
	c.user.ForgetReads()
	r.checkUserValues(model, p, c)
	if sure && !rel.Copied && p.Reads != "" {
		c.dropForeignKeys()
	}
	c.Values = p.WithDefaults(c.user)
	r.installed[model]++
	if r.installed[model] > 1 { // each release is a cluster
		c.cluster = cmp.Or(source.PlainName(rel.Hint), model) + "-" + strconv.Itoa(r.installed[model])
	}
	first, queues, policies := len(r.Out.Machines), len(r.Out.Definitions.Queues), len(r.Out.Definitions.Policies)
	defer func() {
		for _, m := range r.Out.Machines[first:] {
			m.Cluster = c.cluster
		}
		for _, q := range r.Out.Definitions.Queues[queues:] {
			q.Cluster = c.cluster
		}
		for _, p := range r.Out.Definitions.Policies[policies:] {
			p.Cluster = c.cluster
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
	c.checkPin(r.Out.Machines[first:])
	c.scripts(c.user)
	c.user.Get("enabled").MarkRead()
	if p.Name != "" {
		r.Log.AccountForKeys(model, c.user, image.ChartKeys)
	} else {
		r.Log.AccountForKeys(model, c.user, nil)
	}
}

// checkUserValues warns of values that do not do in this chart what they seem to.
func (r *Reader) checkUserValues(model string, p *product.Preset, c *chartReader) {
	c.user.Walk(func(t *source.Tree) {
		if v := t.Peek("enabled"); v != nil && v.Text == "false" && v.Tag == "!!str" && p.Name != "" {
			r.Log.Warn(v.At, "enabled", "in quotation marks this is a text, which Helm treats as true")
			v.Text = "true"
		}
	})
	if source.Words(c.user.Peek("command")) != "/scripts/setup.sh" { // the default of Bitnami's chart
		c.user.Peek("command").ForgetReads()
	}
	if name, _ := source.SplitImage(imageIn(c.user).Str()); strings.HasPrefix(p.Name, "bitnami/") &&
		product.PresetFor("image", name) != nil && product.PresetFor("image", name).Name != p.Name {
		r.Log.Assume(model, imageIn(c.user).At, "image",
			"the chart %s needs the scripts and paths of Bitnami's image; its settings are assumed to apply to this one", p.Name)
	}
}

// checkImage warns of an image that Bitnami's chart rejects (common.errors.insecureImages). bitnamilegacy is left alone,
// because not every release is known to reject it.
func (c *chartReader) checkImage() {
	since, allowed := c.preset.VerifiesSince, c.user.Str("global", "security", "allowInsecureImages")
	if since == "" || c.Version == "" || models.CompareVersions(c.Version, since) < 0 || cmp.Or(allowed, "false") != "false" {
		return
	}
	registry, repository := c.user.Peek("global", "imageRegistry"), c.user.Peek("image", "repository")
	if registry.Str() == "" {
		registry = c.user.Peek("image", "registry")
	}
	for _, part := range []*source.Tree{registry, repository} {
		if text := part.Str(); !source.Unset(text) && !strings.Contains("docker.io/"+c.preset.Name, text) && !strings.Contains(repository.Str(), "bitnamilegacy") {
			c.r.Log.Assume(c.model, part.At, "image",
				"the chart refuses to install another image than its own unless global.security.allowInsecureImages is true; it is simulated as installed")
			return
		}
	}
}

// checkPin warns of a version of the chart that decides the brokers' image, if that image is not known.
func (c *chartReader) checkPin(machines []*deployment.Machine) {
	pinned := c.Version
	if _, tag := source.SplitImage(imageIn(c.user).Str()); tag != "" || pinned == "" || c.Copied ||
		c.r.Options.Version != "" || c.preset.Release(pinned) != "" {
		return
	}
	for _, m := range machines {
		if m.Role == "broker" && (m.Version.At.IsZero() || m.Version.Number == "") {
			m.Version.From, m.Version.Why = source.Assumed, i18n.T("assumed; use --version to change it")
			c.r.Log.Assume(c.model, cmp.Or(c.Pin, c.At), "version",
				"the image of version %s of the chart is not known, so the broker's version is assumed; use --version to set it", source.Short(pinned))
			return
		}
	}
}

// settingsKey matches the keys under which one chart or another takes settings, variables, topics or queues.
var settingsKey = source.AnyOf(`config(uration)?(Overrides)? (extra|custom|override|advanced|customAdvanced)Config(uration|Yaml)?
	env(s|ironment|Overrides)? (extra|custom)Env(Vars)? topics definitions`)

// dropForeignKeys removes the settings that stand under a key of another chart. Helm accepts any key in silence.
func (c *chartReader) dropForeignKeys() {
	kept := source.Object(c.user.At)
	for _, k := range c.user.Pairs() {
		// Only Bitnami's chart has keys that are named after settings.
		named := c.preset.Name != "bitnami/kafka" && strings.Contains(product.Dotted(k.Name), ".") &&
			product.Tables()[c.model].Find(models.Broker, product.Dotted(k.Name)) != nil
		if (!named && !settingsKey.MatchString(k.Name)) || slices.Contains(strings.Fields(c.preset.Reads), k.Name) {
			kept.Set(k)
		} else if k.Value.Str() != "" || len(k.Value.Keys)+len(k.Value.List) > 0 {
			c.r.Log.Unread(c.model, k.At, k.Name, "the chart %s has no such key, so its content was left out", c.preset.Name)
		}
	}
	c.user = kept
}

// scripts reads the topics and policies that the hooks and init scripts in a chart's values create.
func (c *chartReader) scripts(t *source.Tree) {
	commands := [][]shell.Word{shell.WordsOf(t.Get("lifecycleHooks", "postStart", "exec", "command").Scalars())}
	for _, k := range t.Pairs("initScripts") {
		commands = append(commands, image.InShell(k.Value))
	}
	if t.Str("provisioning", "enabled") == "true" {
		for _, k := range []string{"preScript", "extraProvisioningCommands", "postScript"} {
			for _, script := range t.Get("provisioning", k).Scalars() {
				commands = append(commands, image.InShell(script))
			}
		}
	}
	commands = append(commands, shell.WordsOf(t.Get("customScripts", "postStart", "command").Scalars()))
	hooks := &deployment.Container{Name: c.model, At: c.At, Hooks: commands}
	c.r.images.ReadTools(hooks)
	c.r.images.AccountForCommands(hooks, c.model)
}

// presetLimits are the limits of each resourcesPreset (bitnami/charts bitnami/common/templates/_resources.tpl).
var presetLimits = map[string]deployment.Resources{
	"nano": {MilliCPU: 150, Memory: 192 << 20}, "micro": {MilliCPU: 375, Memory: 384 << 20}, "small": {MilliCPU: 750, Memory: 768 << 20},
	"medium": {MilliCPU: 750, Memory: 1536 << 20}, "large": {MilliCPU: 1500, Memory: 3 << 30}, "xlarge": {MilliCPU: 3000, Memory: 6 << 30},
	"2xlarge": {MilliCPU: 6000, Memory: 12 << 30},
}

// limitsOf returns the limits of a part of the chart. A release without a version gets the latest chart, unless its keys are older.
func (c *chartReader) limitsOf(part *source.Tree) deployment.Resources {
	if len(part.Pairs("resources")) > 0 {
		return deployment.LimitsOf(part.Get("resources"))
	}

	predatesDefault := c.legacy || (c.Version != "" && models.CompareVersions(c.Version, c.preset.LimitsSince) < 0)
	if part.Get("resourcesPreset") != nil || c.preset.Limits == "" || predatesDefault {
		return presetLimits[part.Str("resourcesPreset")]
	}

	limits := presetLimits[c.preset.Limits]
	limits.Chart = c.preset.Name
	return limits
}

// machine returns the servers of a part of the chart. replicas are the keys that can hold their number.
func (c *chartReader) machine(name, role string, part *source.Tree, replicas ...string) *deployment.Machine {
	m := &deployment.Machine{Model: c.model, Role: role, Name: name, Style: product.YamlStyle, Counted: true, At: source.OrPlace(part.Place(), c.At),
		Definition: part}
	var count *source.Tree
	for _, k := range replicas {
		count = cmp.Or(count, part.Get(strings.Split(k, ".")...))
	}
	c.r.SetCount(m, count, 1)
	if count != nil && count.At.IsZero() {
		m.CountFrom, m.CountWhy = c.preset.Origin()
	} else if count == nil && c.preset.Name == "" {
		m.Counted, m.CountFrom, m.CountWhy = false, source.Assumed, i18n.T("assumed: no file sets it")
	}
	m.Version = c.brokerVersion(part)
	m.Resources = c.limitsOf(part)
	m.Place(deployment.PlacementOf(part))
	volume := cmp.Or(part.Get("persistence"), part.Get("persistentVolume"), part.Get("storage"))
	m.Volumes = []deployment.Volume{c.identify(name, part, volume)}
	m.DiskClass = cmp.Or(volume.Str("storageClass"), volume.Str("storageClassName"))
	switch {
	case volume.Str("enabled") == "false":
		m.Disk, m.DiskAt = deployment.DiskLost, source.OrPlace(volume.PlaceOf("enabled"), m.At)
	case c.preset.Name == "groundhog2k/rabbitmq":
		m.Space, _ = source.BytesOf(volume.Str("requestedSize"))
		m.Disk = map[bool]deployment.Disk{false: deployment.DiskLost, true: deployment.DiskKept}[m.Space > 0 || volume.Str("persistentVolumeClaimName") != ""]
	case c.preset.Name == "" && volume == nil && len(part.Items("volumes")) > 0:
		m.Disk = map[bool]deployment.Disk{false: deployment.DiskLost, true: deployment.DiskKept}[slices.ContainsFunc(part.Items("volumes"), manifest.IsDurable)]
	case c.preset.Name != "" || volume.Str("enabled") == "true":
		m.Disk = deployment.DiskKept
		m.Space, _ = source.BytesOf(volume.Str("size"))
		claim := volume.Get("existingClaim")
		if claim.Str() != "" { // the chart then ignores size
			m.Space, _ = source.BytesOf(c.r.manifests.Resource(nil, "PersistentVolumeClaim", claim.Text).Str("spec", "resources", "requests", "storage"))
		}
		if claim.Str() != "" && m.Count > 1 {
			c.r.Log.Assume(c.model, claim.At, "existingClaim", "the %d pods share one data volume; each is simulated with a disk of its own", m.Count)
		}
	}
	return m
}

// brokerVersion returns the version of the image, or else that of the chart's default image.
func (c *chartReader) brokerVersion(part *source.Tree) product.Version {
	image := cmp.Or(imageIn(part), imageIn(c.Values))
	v := product.ImageVersion(c.model, image)
	if name, tag := source.SplitImage(image.Str()); name == "" { // a tag of the chart's own image
		v.Of(c.model, cmp.Or(c.preset.Name, "unknown"), tag)
	}
	if v.Number != "" && v.At.IsZero() {
		v.From, v.Why = c.preset.Origin()
	}
	if number := c.preset.Release(v.Number); number != "" && models.CompareVersions(v.Number, "6") >= 0 && !strings.Contains(image.Str(), "confluent") {
		c.r.Log.Assume(c.model, v.At, "tag", "%s has no such version; it is taken as that of the chart, although the tag names the image", c.model)
		return product.Version{Number: number, From: source.Assumed, Why: i18n.Textf("about the default of %s", c.preset.Name+" "+v.Number)}
	}
	if _, tag := source.SplitImage(image.Str()); tag != "" {
		return v
	}
	if number := c.preset.Release(c.Version); number != "" {
		return product.Version{Number: number, From: source.FromChart, Why: i18n.Textf("about the default of %s", c.preset.Name+" "+c.Version)}
	}
	return product.Version{}
}

// setting returns the value at a path as a setting; nothing if it is empty.
func (c *chartReader) setting(name string, t *source.Tree, keys ...string) source.Items {
	v := t.Get(keys...)
	if v.Str() == "" {
		return nil
	}
	return c.withOrigins(source.Items{{Name: name, Value: v.Text, At: v.At, As: strings.Join(keys, ".")}})
}

// withOrigins marks the settings that come from the chart's own values.
func (c *chartReader) withOrigins(list source.Items) source.Items {
	for i := range list {
		if list[i].At.IsZero() {
			list[i].At = c.At
			list[i].From, list[i].Why = c.preset.Origin()
		}
	}
	return list
}

// properties reads settings that stand in a text, a mapping or a list of lines.
func (c *chartReader) properties(t *source.Tree) source.Items {
	out := c.withOrigins(t.Settings())
	for i := range out {
		out[i].Value = c.filled(out[i].Value)
	}
	for _, text := range t.Scalars() {
		text = (&source.Tree{Text: c.filled(text.Text), From: text.From})
		if c.model == "rabbitmq" {
			out = append(out, c.confTemplate(text)...)
		} else {
			out = append(out, c.r.Log.ReadProperties(text.Text, text.From)...)
		}
	}
	return out
}

var valueReference = lazyregexp.New(`\{\{-?\s*\$?\.Values\.([\w.]+)\s*(?:\|\s*(?:int|toString)\s*)?-?\}\}`)

// filled replaces the references to other values in a text that the chart renders as a template.
func (c *chartReader) filled(text string) string {
	return valueReference.ReplaceAllStringFunc(text, c.r.Budget.Replacing(c.Values.Place(), func(reference string) string {
		value := c.Values.Peek(strings.Split(valueReference.FindStringSubmatch(reference)[1], ".")...)
		if value == nil || value.Kind != source.Scalar || strings.Contains(value.Text, "\n") {
			return reference
		}
		return value.Text
	}))
}

// external notes the keys that name a ConfigMap or Secret with settings.
func (c *chartReader) external(t *source.Tree, keys ...string) {
	for _, k := range keys {
		if v := t.Get(k); v.Str() != "" {
			c.r.Log.Unread(c.model, v.At, k, "the settings in this ConfigMap or Secret were not read")
		}
	}
}

// variablesIn returns the variables of a part of a chart, which are a list or a mapping.
func (c *chartReader) variablesIn(t *source.Tree) source.Items {
	var out source.Items
	for _, k := range []string{"env", "envs", "environment", "extraEnv", "extraEnvVars", "customEnv", "envOverrides"} {
		out = append(c.r.manifests.PodVariables(nil, out, t.Items(k)), t.Settings(k)...)
		t.Get(k).MarkRead()
	}
	if name := t.Get("extraEnvVarsCM"); name.Str() != "" {
		data := c.r.manifests.ConfigMap(nil, name.Text)
		out = append(data.Settings(), out...)
		if data == nil {
			c.r.Files.NotFound(c.model, name.At, "extraEnvVarsCM", "ConfigMap "+name.Text)
		}
	}
	for i := range out {
		out[i].Value = c.filled(out[i].Value)
	}
	return out
}

// rocketChart reads the charts for RocketMQ: NameServers, controllers and broker groups.
func (c *chartReader) rocketChart() {
	t := c.Values
	c.r.Out.Machines = append(c.r.Out.Machines,
		c.machine("nameserver", "namesrv", t.Get("nameserver").Overlay(nameServerValues(c.user)), "replicaCount", "replicas"))
	broker := t.Get("broker")
	m := c.machine("broker", "broker", broker, "size.master")
	if !c.user.Has("broker", "size") && (broker.Has("replicas") || broker.Has("replicaCount")) {
		c.r.SetCount(m, cmp.Or(broker.Get("replicas"), broker.Get("replicaCount")), 1)
	}
	m.Style, m.ConfigAt, m.Under = product.YamlStyle, broker.PlaceOf("config"), "broker.config"
	m.Defaults = c.preset.Items(c.preset.Settings, m.At)
	m.Items = append(c.properties(broker.Get("config")), c.setting("brokerRole", t, "broker", "master", "brokerRole")...)
	m.Items = append(m.Items, c.setting("enableControllerMode", t, "controllerModeEnabled")...)
	if strings.EqualFold(m.Items.Get("enableControllerMode"), "true") {
		c.r.Out.Machines = append(c.r.Out.Machines, c.machine("controller", "controller", t.Get("controller"), "replicas", "replicaCount"))
	}
	c.r.Out.BrokerGroups(m, m.Count, c.r.Number("", broker.Get("size", "replica"), 0))
}
