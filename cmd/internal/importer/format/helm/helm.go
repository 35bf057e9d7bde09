package helm

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds out which chart a set of Helm values is for. charts.go reads the values of each.

// Charts lists the charts that Options.Chart can name.
func Charts() []string {
	var out []string
	for _, p := range product.Presets() {
		if (p.Kind == "chart" || p.Kind == "umbrella") && p.Match != "" {
			out = append(out, p.Name)
		}
	}
	return out
}

// ReadValues reads values files. Those of one chart are merged in their order, as helm install -f A -f B does.
func (r *Reader) ReadValues(files []*source.Tree) {
	var releases []deployment.Release
	for _, t := range files {
		next := deployment.Release{At: t.At, Values: t, Hint: filepath.Base(filepath.Dir(t.At.File)) + "/" + filepath.Base(t.At.File)}
		next.Chart, next.Version, _ = strings.Cut(r.Options.Chart, "@")
		if n := len(releases) - 1; n >= 0 {
			first, own := r.nearby.ChartAbove(releases[n].At, "", 1), r.nearby.ChartAbove(t.At, "", 1)
			if a, b := productOf(releases[n]), productOf(next); (a == b || a == "" || b == "") && (first == own || first.IsZero() || own.IsZero()) {
				releases[n].Values = releases[n].Values.Overlay(t)
				continue
			}
		}
		releases = append(releases, next)
	}
	for _, chart := range r.ChartFiles { // a chart that was given without values
		if len(releases) == 0 {
			releases = append(releases, deployment.Release{At: chart, Folder: chart, Hint: filepath.Base(filepath.Dir(chart.File))})
		}
	}
	for _, rel := range releases {
		if rel.Chart == "" && rel.Folder.IsZero() {
			rel = r.asInstalled(rel)
		}
		before := len(r.Out.Machines) + len(r.manifests.Resources()) + len(r.Log.Omissions)
		if rel.Chart == "" && rel.Folder.IsZero() {
			rel.Folder = r.chartOfValues(rel)
			rel = r.inParent(rel)
		}
		r.Read(rel)
		if len(r.Out.Machines)+len(r.manifests.Resources())+len(r.Log.Omissions) == before {
			r.Log.Unread("", rel.At, "", "describes no broker; if these are Helm values, name their chart with --chart")
		}
	}
}

// imageIn returns the image of a chart's values as name:tag, or nil.
func imageIn(t *source.Tree) *source.Tree {
	image := t.Get("image")
	if image == nil {
		return nil
	}
	name := cmp.Or(image.Str(), image.Str("repository"), image.Str("name"))
	if tag := cmp.Or(image.Get("tag"), t.Get("imageTag"), t.Get("tag")); tag.Str() != "" && !strings.Contains(path.Base(name), ":") {
		return &source.Tree{Text: name + ":" + tag.Str(), At: tag.At}
	}
	return &source.Tree{Text: name, At: image.At}
}

// marked returns the chart of which the values have the most identifying keys, and how many they have.
func marked(t *source.Tree, model string) (best *product.Preset, most int) {
	for _, p := range product.Presets() {
		n := 0
		for _, mark := range strings.Fields(p.Marks) {
			// A list of brokers is a client's setting; a number of brokers is a chart's.
			if v := t.Peek(strings.Split(mark, ".")...); v != nil && (mark != "brokers" || v.Num(-1) >= 0) {
				n++
			}
		}
		if n > most && p.Kind == "chart" && (model == "" || p.Model == model) {
			best, most = p, n
		}
	}
	return best, most
}

// addressKey matches the keys with which the values of an application name a broker elsewhere.
var addressKey = source.AnyOf(`host ur[li] bootstrap[sS]ervers?`)

// redpandaKeys are keys of Redpanda's chart that those of Kafka do not have.
var redpandaKeys = strings.Fields(`resources.cpu.cores resources.memory.container resources.memory.redpanda config.tunable storage.tiered
	tuning.tune_aio_events statefulset.additionalRedpandaCmdFlags`)

// isRedpanda says that values whose chart no file names are for Redpanda, which is often installed under the name kafka.
func isRedpanda(rel deployment.Release) bool {
	return rel.Chart == "" && slices.ContainsFunc(redpandaKeys, func(k string) bool { return rel.Values.Has(strings.Split(k, ".")...) })
}

// isStrimziOperator says that a release installs Strimzi's operator, whose values name the images of brokers but deploy none.
func isStrimziOperator(rel deployment.Release) bool {
	return path.Base(rel.Chart) == "strimzi-kafka-operator" || rel.Values.Has("kafka", "image", "tagPrefix")
}

// nameServerValues returns the part of a RocketMQ chart's values that describes the NameServers, or nil.
func nameServerValues(t *source.Tree) *source.Tree {
	return cmp.Or(t.Peek("nameserver"), t.Peek("nameServer"), t.Peek("namesrv"))
}

// productOf returns the product that a release installs, or "".
func productOf(rel deployment.Release) string {
	image, _ := source.SplitImage(imageIn(rel.Values).Str())
	for _, name := range []string{path.Base(rel.Chart), path.Base(image)} {
		if p := cmp.Or(product.PresetNamed("chart", rel.Chart), product.PresetFor("image", image)); p != nil && p.Model != "zookeeper" {
			return p.Model
		}
		if found := product.Name.FindString(name); found != "" && !product.Companion.MatchString(name) {
			return found
		}
	}
	switch t := rel.Values; {
	case image != "" || rel.Chart != "" || isRedpanda(rel):
		return ""
	case nameServerValues(t) != nil && t.Has("broker"):
		return "rocketmq"
	}
	named := product.Name.FindString(strings.ToLower(rel.Hint))
	if p, n := marked(rel.Values, named); n > 1 || (n == 1 && (named != "" || p.Name != "confluentinc/cp-kafka")) {
		return p.Model
	}
	sized := describesServers(rel, named)
	if (!sized && rel.Hint != "cp-kafka") || product.Companion.MatchString(rel.Hint) {
		return ""
	}
	return named
}

// describesServers says that values size or configure servers of a product, and do not name one elsewhere.
func describesServers(rel deployment.Release, named string) bool {
	sized := slices.ContainsFunc([]string{"replicaCount", "replicas", "persistence", "controller", "extraConfig", "extraConfiguration",
		"configurationOverrides", "statefulset", "zookeeper", "auth", "resources", "listeners", "extraEnvVars"}, func(k string) bool { return rel.Values.Has(k) })
	sized = sized || (rel.Values.Has("metrics") && rel.Values.At == rel.At && strings.Contains(path.Base(rel.Hint), named))
	sized = sized && !slices.ContainsFunc(rel.Values.Pairs(), func(k source.Key) bool { return addressKey.MatchString(k.Name) && k.Value.Kind == source.Scalar })
	return sized
}

// Read reads a release of a broker's chart, or of a chart that has such charts as dependencies.
func (r *Reader) Read(rel deployment.Release) {
	if rel.Values == nil {
		rel.Values = source.Object(rel.At)
	}
	if r.Found != nil {
		*r.Found = append(*r.Found, rel)
		return
	}
	r.Out.Releases++
	if r.Out.Releases > deployment.MaxReleases || (!rel.Folder.IsZero() && r.readLocal(&rel)) {
		return
	}
	r.addExtraResources(rel)
	if isRedpanda(rel) {
		r.Log.Skip(rel.At, "redpanda", "it runs a product that is not simulated")
		return
	}
	if isStrimziOperator(rel) {
		r.Out.NoteStrimzi(rel.Version)
		r.Log.Skip(rel.At, "strimzi-kafka-operator", "it does not run Kafka, RocketMQ or RabbitMQ")
		return
	}
	if r.appTemplate(rel) {
		return
	}
	if hasLayoutBefore7(rel) || product.PresetFor("chart", rel.Chart) == product.PresetNamed("chart", "stable/rabbitmq") {
		if rel.Chart == "" && !rel.Values.Has("rbacEnabled") {
			r.Log.Assume("rabbitmq", rel.Values.PlaceOf("rabbitmq"), "",
				"the chart is assumed to be %s; name it with --chart, or pass the output of helm template", "bitnami/rabbitmq@6")
		}
		rel.Chart, rel.Before7 = "bitnami/rabbitmq", true
	}
	r.readByValues(rel)
}

// addExtraResources adds the resources that stand in the values.
func (r *Reader) addExtraResources(rel deployment.Release) {
	for _, k := range []string{"extraDeploy", "extraObjects", "extraManifests"} {
		for _, entry := range rel.Values.Items(k) {
			if entry.Kind == source.Scalar {
				entry = cmp.Or(r.Log.ReadTemplate(entry.Text, entry.From)...)
			}
			if entry.Has("apiVersion") && entry.Has("kind") {
				r.manifests.Add(entry)
			}
		}
	}
}

// readByValues reads a release by the keys of its values, which may hold those of subcharts.
func (r *Reader) readByValues(rel deployment.Release) {
	umbrella := umbrellaOf(rel)
	if umbrella != nil {
		rel.Values = umbrella.WithDefaults(rel.Values)
	}
	model := productOf(rel)
	own, _ := marked(rel.Values, model)
	var inner []deployment.Release
	if (own == nil && product.PresetNamed("chart", rel.Chart) == nil && product.PresetFor("chart", rel.Chart) == nil) ||
		model == "" || rel.Values.Has("cp-kafka") {
		inner = nestedReleases(rel.Values, 0)
	}
	if len(inner) > 0 && product.Name.MatchString(path.Base(rel.Chart)) && rel.Folder.IsZero() {
		r.Log.Assume(model, inner[0].At, inner[0].Hint,
			"the chart is not a known one; this key is assumed to hold the values of a subchart, and the keys beside it were not read")
	}
	r.readSubcharts(rel, umbrella, inner)
	switch {
	case len(inner) > 0:
	case model != "" && rel.Values.Str("enabled") == "false" && !rel.Installed:
		r.disabled(rel.At, model)
	case model != "":
		r.Out.ChartValues[model] = append(r.Out.ChartValues[model], rel.Values)
		r.chart(rel, model)
	case strings.HasSuffix(rel.Chart, "/zookeeper"):
		r.zooKeeperRelease(rel)
	case product.Name.MatchString(path.Base(rel.Chart)) && strings.HasSuffix(rel.Chart, product.Name.FindString(path.Base(rel.Chart))):
		r.Log.Unread(product.Name.FindString(path.Base(rel.Chart)), rel.At, path.Base(rel.Chart),
			"the chart is not among the files, so what it deploys is not known; pass the output of helm template")
	case rel.Chart != "":
		r.Log.Skip(rel.At, path.Base(rel.Chart), "it does not run Kafka, RocketMQ or RabbitMQ")
	}
}

// readSubcharts reads the releases inside the values of rel.
func (r *Reader) readSubcharts(rel deployment.Release, umbrella *product.Preset, inner []deployment.Release) {
	for _, dependency := range inner {
		if umbrella != nil && umbrella.Pattern.MatchString(rel.Chart) { // its version decides the image
			if tag := umbrella.Release(strings.TrimPrefix(exactVersion.FindString(rel.Version), "v")); tag != "" {
				dependency.Values = source.Object(dependency.Values.At, "imageTag", &source.Tree{Text: tag}).Overlay(dependency.Values)
			} else {
				dependency.Version, dependency.Pin = rel.Version, rel.Pin
			}
		}
		dependency.At, dependency.Name, dependency.Namespace = cmp.Or(dependency.At, rel.At), rel.Name, rel.Namespace
		if dependency.Values.Str("enabled") == "false" {
			r.disabled(dependency.At, dependency.Hint)
		} else {
			r.chart(dependency, productOf(dependency))
		}
	}
}

// hasLayoutBefore7 says that values without a chart are those of Bitnami's RabbitMQ chart before version 7, which has the
// server's settings under the key rabbitmq and those of the pods beside it. A parent chart would have both under that key.
func hasLayoutBefore7(rel deployment.Release) bool {
	hasAny := func(t *source.Tree, keys string) bool {
		return slices.ContainsFunc(strings.Fields(keys), func(k string) bool { return t.Has(k) })
	}
	server := rel.Values.Peek("rabbitmq")
	if rel.Chart != "" || server == nil {
		return false
	}
	name, _ := source.SplitImage(imageIn(rel.Values).Str())
	return rel.Values.Has("rbacEnabled") || (rel.Folder.IsZero() && (name == "" || strings.HasSuffix(name, "bitnami/rabbitmq")) &&
		hasAny(rel.Values, "replicas extraSecrets podManagementPolicy") &&
		hasAny(server, "plugins extraPlugins configuration extraConfiguration loadDefinition clustering") &&
		!hasAny(server, "enabled auth image replicas replicaCount persistence resources service extraSecrets"))
}

// umbrellaOf returns the known parent chart of a release, by its name or by the keys of its values; nil if it has none.
func umbrellaOf(rel deployment.Release) *product.Preset {
	for _, p := range product.Presets() {
		if p.Kind == "umbrella" && (p.Pattern.MatchString(rel.Chart) ||
			(rel.Chart == "" && slices.ContainsFunc(strings.Fields(p.Marks), func(k string) bool { return rel.Values.Has(k) }))) {
			return p
		}
	}
	return nil
}

// nestedReleases returns the values of brokers' charts that stand below a key of t, in the values of a parent chart that
// is not among the files.
func nestedReleases(t *source.Tree, depth int) (out []deployment.Release) {
	for _, k := range t.Pairs() {
		if k.Value.Kind != source.Mapping || k.Name == "global" || k.Name == "dependencies" || strings.HasPrefix(k.Name, "external") {
			continue
		}
		rel := deployment.Release{Hint: k.Name, At: k.At, Values: k.Value}
		if !k.Value.Has("zookeeper", "replicaCount") && !k.Value.Has("cp-zookeeper", "servers") {
			rel.SiblingZooKeeper = cmp.Or(t.Get("cp-zookeeper"), t.Get("zookeeper"))
		}
		if (product.Name.MatchString(strings.ToLower(k.Name)) && !product.Companion.MatchString(k.Name) && productOf(rel) != "") ||
			(depth == 0 && brokerKey.MatchString(k.Name) && k.Value.Str("enabled") == "false") {
			out = append(out, rel)
		} else if depth < 2 && !product.Companion.MatchString(k.Name) && k.Value.Str("enabled") != "false" {
			out = append(out, nestedReleases(k.Value, depth+1)...)
		}
	}
	return out
}

var brokerKey = lazyregexp.New(`^(cp-)?(kafka|rabbitmq|rocketmq)(-ha)?$`)

// disabled notes a broker's chart that is not installed.
func (r *Reader) disabled(at source.Place, name string) {
	if native.SpringProfileFile.MatchString(path.Base(at.File)) && at.Col == 1 { // of another framework, and no Helm values
		r.Log.Warn(at, name, "the file has no client settings of Spring Boot, so nothing was taken from it")
		return
	}
	r.Log.Skip(at, name, "it is not enabled")
	r.Log.Warn(at, name, "it is not enabled")
}

// chartOf returns the chart of a release, or nil if it is not a known one. sure is false if only the product's name
// points to the chart.
func (r *Reader) chartOf(rel deployment.Release, model string) (p *product.Preset, sure bool) {
	p = cmp.Or(product.PresetNamed("chart", rel.Chart), product.PresetFor("chart", rel.Chart), product.PresetFor("chart", rel.Hint))
	if p != nil &&
		p.Model == model {
		return p, true
	}
	image, _ := source.SplitImage(imageIn(rel.Values).Str())
	p, marks := marked(rel.Values, model)
	bitnami, against := product.PresetNamed("chart", "bitnami/"+model), againstBitnami(rel, image)
	switch {
	case !rel.Folder.IsZero() && len(r.Files.Entries(rel.Folder, "templates")) > 0 && marks < 3:
	case strings.Contains(rel.Chart, ".") && !strings.Contains(rel.Chart, "bitnami") && marks < 2:
	case p != nil && slices.ContainsFunc(strings.Fields(p.Foreign), func(k string) bool { return rel.Values.Has(strings.Split(k, ".")...) }):
	case p != nil && p != bitnami:
		return p, marks > 1 || rel.Hint == "cp-kafka"
	case model == "rocketmq":
		return product.PresetNamed("chart", "itboon/rocketmq"), false
	case strings.Contains(rel.Chart+image, "bitnami"):
		return bitnami, against == 0 || against < marks-1
	case against == 0 || against < marks:
		return bitnami, isSurelyBitnami(rel, marks, against)
	}
	return nil, false
}

// isSurelyBitnami weighs the keys of Bitnami's chart against the signs of another one.
func isSurelyBitnami(rel deployment.Release, marks, against int) bool {
	return (against == 0 && (marks > 1 || (marks == 1 && rel.Values.Has("controller", "replicaCount")))) ||
		(against < marks-2 && !strings.Contains(rel.Chart, "://"))
}

// againstBitnami weighs the signs that a release is not one of Bitnami's chart, whose keys many other charts imitate.
func againstBitnami(rel deployment.Release, image string) (weight int) {
	for _, k := range rel.Values.Pairs() {
		if foreignKey.MatchString(k.Name) ||
			slices.ContainsFunc(k.Value.Pairs(), func(inner source.Key) bool { return foreignKey.MatchString(k.Name + "." + inner.Name) }) {
			weight++
		}
	}
	if strings.Contains(rel.Chart, "://") && !strings.Contains(rel.Chart, "bitnami") {
		weight++
	}
	switch p := product.PresetFor("image", image); {
	case image == "" || strings.Contains(image, "bitnami") || rel.Values.Has("global", "security", "allowInsecureImages"):
	case p == nil: // it may be a copy
		weight++
	case !strings.HasPrefix(p.Name, "bitnami/"): // the chart's scripts do not run in it
		weight += 3
	}
	return weight
}

// foreignKey matches common keys of other charts that Bitnami's do not have.
var foreignKey = source.AnyOf(
	`replicas env(ironment)? configOverrides brokerCount deployment volumes volumeMounts storage port containerPort name(space)? [A-Z]\w*
	autoscaling imagePullSecrets cluster management extraEnvs? persistentVolume persistence\.storageClassName service\.targetPort ingress\.className
	(controller|broker|zookeeper)\.replicas`)
