package importer

import (
	"cmp"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file applies Kustomize files. Kustomize's own library is not used, because it drops the line numbers.

var (
	kustomizationFiles = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
	kustomizationKeys  = anyOf(`apiVersion kind generatorOptions crds configurations openapi sortOptions buildMetadata helmGlobals
		(configMap|secret)Generator helmCharts patches(StrategicMerge|Json6902)? replicas replacements vars`)
)

func isKustomization(t *tree) bool {
	return strings.HasPrefix(t.str("apiVersion"), "kustomize.config.k8s.io") ||
		t.kind == mapping && !strings.Contains(t.str("apiVersion"), "fluxcd") && slices.Contains(kustomizationFiles, filepath.Base(t.at.File))
}

// kustomizer is one run of kustomize build.
type kustomizer struct {
	*reader
	variables []*tree // vars: of all levels, which are resolved last
}

// kustomize adds the resources of a Kustomization.
func (r *reader) kustomize(t *tree) {
	k := &kustomizer{reader: r}
	k.finish(k.build(t, nil, 0))
}

// finish resolves the variables in the resources of a build, and adds them.
func (k *kustomizer) finish(resources []*tree) {
	for _, v := range k.variables {
		value := fieldOf(cmp.Or(only(resources, selector(v.get("objref")))...), cmp.Or(v.str("fieldref", "fieldPath"), v.str("fieldref", "fieldpath")))
		for _, resource := range resources {
			resource.walk(func(t *tree) {
				if value.str() != "" {
					t.text = strings.ReplaceAll(t.text, "$("+v.str("name")+")", value.str())
				}
			})
		}
	}
	for _, resource := range resources {
		k.addResource(resource)
	}
}

// build returns the resources of a Kustomization. A Component gets those of its parent to patch.
func (k *kustomizer) build(t *tree, resources []*tree, depth int) []*tree {
	for _, name := range slices.Concat(t.get("bases").scalars(), t.get("resources").scalars()) {
		resources = append(resources, k.included(name, nil, depth)...)
	}
	for _, generator := range t.items("configMapGenerator") {
		resources = k.generate(generator, "ConfigMap", "data", resources)
	}
	for _, generator := range t.items("secretGenerator") {
		resources = k.generate(generator, "Secret", "stringData", resources)
	}
	for _, chart := range t.items("helmCharts") {
		k.inflate(t, chart)
	}
	for _, name := range t.get("components").scalars() {
		resources = k.included(name, resources, depth)
	}
	patch := func(key string) {
		for _, patch := range t.items(key) {
			for _, doc := range k.documents(cmp.Or(patch.get("path"), patch.get("patch"), patch)) {
				resources = k.patch(resources, doc, patch.get("target"))
			}
		}
	}
	patch("patchesStrategicMerge")
	patch("patches")
	rename(t, resources)
	patch("patchesJson6902")
	for _, resource := range resources {
		transform(t, resource)
	}
	for _, entry := range t.items("replacements") {
		list := []*tree{entry}
		if entry.has("path") {
			list = k.documents(entry.get("path"))
		}
		for _, doc := range list {
			for _, replacement := range append([]*tree{doc}, doc.list...) {
				k.replace(resources, replacement)
			}
		}
	}
	k.variables = append(k.variables, t.items("vars")...)
	k.accountForKeys("", t, kustomizationKeys)
	return resources
}

// inflate reads an entry of helmCharts.
func (k *kustomizer) inflate(t, chart *tree) {
	rel := release{at: chart.at, chart: chart.str("repo") + "/" + chart.str("name"), version: chart.str("version"), pin: chart.placeOf("version")}
	if !chart.has("repo") {
		rel.folder = k.chartIn(chart.at, path.Join(cmp.Or(t.str("helmGlobals", "chartHome"), "charts"), chart.str("name")))
	}
	overlay := func(names *tree) {
		for _, name := range names.scalars() {
			for _, doc := range k.documents(name) {
				rel.values = rel.values.overlay(doc)
			}
		}
	}
	switch overlay(chart.get("valuesFile")); chart.str("valuesMerge") {
	case "replace":
		rel.values = chart.get("valuesInline")
	case "merge":
		rel.values = chart.get("valuesInline").overlay(rel.values)
	default:
		rel.values = rel.values.overlay(chart.get("valuesInline"))
	}
	overlay(chart.get("additionalValuesFiles"))
	k.helm(rel)
}

// documents returns the documents of a file that a Kustomization names, or of a text that stands in it.
func (r *reader) documents(name *tree) []*tree {
	if strings.Contains(name.text, "\n") || strings.HasPrefix(name.text, "[") || strings.HasPrefix(name.text, "{") {
		return r.readYAML(name.text, name.from)
	}
	text, at, ok := r.open(name.at, name.text)
	switch {
	case !ok && operatorInstall.MatchString(name.text):
		r.skip(name.at, path.Base(name.text), "it does not run Kafka, RocketMQ or RabbitMQ")
		return nil
	case !ok:
		r.notFound("", name.at, "", name.text)
		return nil
	case strings.HasSuffix(name.text, ".json"):
		return slices.DeleteFunc([]*tree{r.readJSON(text, at)}, func(t *tree) bool { return t == nil })
	}
	return r.readYAML(text, at)
}

// operatorInstall matches the addresses from which the known operators are installed.
var operatorInstall = lazyregexp.New(`^https://(strimzi\.io/install/|github\.com/(strimzi|rabbitmq)/[\w-]+/releases/)`)

// included returns the resources of a file, or of a folder with a Kustomization.
func (k *kustomizer) included(name *tree, inherited []*tree, depth int) []*tree {
	for _, file := range kustomizationFiles {
		if f := k.fromDisk(resolve(name.at, path.Join(name.text, file))); !f.at.IsZero() && depth < 2*maxDepth {
			return k.build(cmp.Or(append(k.readYAML(f.text, f.at), &tree{})...), inherited, depth+1)
		}
	}
	for _, t := range k.documents(name) {
		if strings.HasSuffix(t.str("kind"), "List") {
			inherited = append(inherited, t.items("items")...)
		} else {
			inherited = append(inherited, t)
		}
	}
	return inherited
}

// generate adds the ConfigMap or Secret of a generator, or merges it into the one of that name.
func (k *kustomizer) generate(generator *tree, kind, section string, resources []*tree) []*tree {
	data := &tree{kind: mapping, at: generator.at}
	set := func(name, text string, at Place) { data.set(key{name, at, &tree{text: text, at: at, from: at}}) }
	for _, entry := range generator.items("literals") {
		name, value, _ := strings.Cut(entry.text, "=")
		set(name, unquoted(value), entry.at)
	}
	envs := slices.Concat(generator.items("envs"), generator.get("env").scalars())
	for _, entry := range slices.Concat(generator.items("files"), envs) {
		name, file, renamed := strings.Cut(entry.text, "=")
		if !renamed {
			name, file = path.Base(name), name
		}
		switch text, at, ok := k.open(entry.at, file); {
		case !ok && (kind != "Secret" || configName.MatchString(name)):
			k.notFound("", entry.at, "", file)
		case slices.Contains(envs, entry):
			for _, it := range k.readEnv(text, at, nil) {
				set(it.name, it.value, it.at)
			}
		case ok:
			set(name, text, at)
		}
	}
	generated := nested([]string{section}, data).overlay(nested([]string{"metadata", "name"}, generator.get("name")))
	generated.set(key{"kind", generator.at, &tree{text: kind}})
	generated.set(key{"apiVersion", generator.at, &tree{text: "v1"}})
	if i := slices.IndexFunc(resources, selector(generated)); i >= 0 {
		if generator.str("behavior") == "merge" {
			data = resources[i].get(section).overlay(data)
		}
		resources[i].set(key{section, generator.at, data})
		return resources
	}
	return append(resources, generated)
}

// formerNames is the key under which a resource keeps the names that it had in its bases. Overlays can use them.
const formerNames = "formerNames"

// selector returns the test for the resources that a target or a patch selects.
func selector(target *tree) func(*tree) bool {
	matches := func(pattern, text string) bool {
		found, _ := regexp.MatchString("^(?:"+cmp.Or(pattern, ".*")+")$", text) // a bad pattern selects nothing
		return found
	}
	return func(resource *tree) bool {
		names, namespace := append(resource.get("metadata", formerNames).texts(), nameOf(resource)), target.str("namespace")
		return slices.ContainsFunc(names, func(name string) bool { return matches(cmp.Or(target.str("name"), nameOf(target)), name) }) &&
			matches(target.str("kind"), resource.str("kind")) && (namespaceOf(resource) == "" || matches(namespace, namespaceOf(resource))) &&
			(!target.has("group") || target.str("group") == "" || matches(target.str("group"), strings.Fields(kindOf(resource) + " none")[0])) &&
			hasLabels(resource.get("metadata", "labels"), target.str("labelSelector")) &&
			hasLabels(resource.get("metadata", "annotations"), target.str("annotationSelector"))
	}
}

var requirement = lazyregexp.New(`(!?)([\w./-]+)(?:\s*(==?|!=|\s(?:not)?in\s)\s*(\([^)]*\)|[\w.-]*))?`)

// hasLabels evaluates a label selector, such as "app=kafka,tier notin (test),!skip".
func hasLabels(labels *tree, selector string) bool {
	for _, m := range requirement.FindAllStringSubmatch(selector, -1) {
		holds := labels.has(m[2])
		if m[3] != "" {
			holds = holds && slices.Contains(strings.FieldsFunc(m[4], func(r rune) bool { return strings.ContainsRune("(), ", r) }), labels.str(m[2]))
		}
		if holds == (m[1] == "!" || m[3] == "!=" || strings.Contains(m[3], "not")) {
			return false
		}
	}
	return true
}

// nameReferences are the keys that hold the name of another resource, by the key above them.
var nameReferences = map[string][2]string{
	"configMap": {"ConfigMap", "name"}, "configMapRef": {"ConfigMap", "name"}, "configMapKeyRef": {"ConfigMap", "name"},
	"secret": {"Secret", "secretName"}, "secretRef": {"Secret", "name"}, "spec": {"Service", "serviceName"},
	"persistentVolumeClaim": {"PersistentVolumeClaim", "claimName"},
}

// rename applies the namespace, the prefix and suffix of names, and the labels of a Kustomization.
func rename(kustomization *tree, resources []*tree) {
	prefix, suffix, labels := kustomization.str("namePrefix"), kustomization.str("nameSuffix"), kustomization.get("commonLabels")
	for _, entry := range kustomization.items("labels") {
		labels = labels.overlay(entry.get("pairs"))
	}
	known := map[[2]string]bool{}
	for _, resource := range resources {
		known[[2]string{resource.str("kind"), nameOf(resource)}] = true
	}
	for _, resource := range resources {
		metadata := resource.get("metadata").overlay(nested([]string{"namespace"}, kustomization.get("namespace"))).overlay(nested([]string{"labels"}, labels))
		if name := metadata.get("name"); name != nil && prefix+suffix != "" {
			metadata.set(key{formerNames, name.at, &tree{kind: list, list: append(slices.Clone(metadata.items(formerNames)), name)}})
			metadata.set(key{"name", name.at, &tree{text: prefix + name.text + suffix, at: name.at}})
			resource.walk(func(t *tree) {
				for _, k := range t.keys {
					if ref, ok := nameReferences[k.name]; ok && k.value.str(ref[1]) != "" && known[[2]string{ref[0], k.value.str(ref[1])}] {
						k.value.get(ref[1]).text = prefix + k.value.str(ref[1]) + suffix
					}
				}
			})
		}
		if metadata != nil && resource.kind == mapping {
			resource.set(key{"metadata", metadata.at, metadata})
		}
		selectBy(kustomization.get("commonLabels"), resource)
	}
}

// selectBy adds commonLabels, which may be nil, to the selector of a Service, or to that of a workload and to its pods.
func selectBy(labels, resource *tree) {
	spec := resource.get("spec")
	if labels == nil || spec == nil {
		return
	}
	switch resource.str("kind") {
	case "Service":
		spec = spec.overlay(nested([]string{"selector"}, labels))
	case "StatefulSet", "Deployment", "DaemonSet":
		spec = spec.overlay(nested([]string{"selector", "matchLabels"}, labels)).overlay(nested([]string{"template", "metadata", "labels"}, labels))
	}
	resource.set(key{"spec", spec.at, spec})
}

// transform applies replicas: and images: of a Kustomization to a resource.
func transform(kustomization, resource *tree) {
	for _, entry := range kustomization.items("replicas") {
		spec := resource.get("spec")
		if spec != nil && entry.has("count") && selector(entry)(resource) && workloadKind.MatchString(resource.str("kind")) {
			spec.set(key{"replicas", entry.at, entry.get("count")})
		}
	}
	for _, entry := range kustomization.items("images") {
		resource.walk(func(t *tree) {
			containers := slices.Concat(t.items("containers"), t.items("initContainers"))
			if kustomization.has("configurations") { // they name the fields of operators' resources
				containers = append(containers, t)
			}
			for _, c := range containers {
				if name, tag := splitImage(c.str("image")); name != "" && name == strings.ToLower(entry.str("name")) {
					image := cmp.Or(entry.str("newName"), name) + ":" + cmp.Or(entry.str("newTag"), tag, "latest")
					c.set(key{"image", entry.at, &tree{text: image, at: entry.at}})
				}
			}
		})
	}
}
