// Package kustomize applies Kustomize files, and warns of what it cannot apply. Kustomize's own library is not used,
// because it drops the line numbers.
package kustomize

import (
	"cmp"
	"encoding/json"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

var (
	// KustomizationFiles are the names that Kustomize looks for in a folder.
	KustomizationFiles = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}
	kustomizationKeys  = source.AnyOf(`apiVersion kind generatorOptions crds configurations openapi sortOptions buildMetadata helmGlobals
		(configMap|secret)Generator helmCharts patches(StrategicMerge|Json6902)? replicas replacements vars`)
)

// IsKustomization says that a document is a Kustomization or a Component.
func IsKustomization(t *source.Tree) bool {
	return strings.HasPrefix(t.Str("apiVersion"), "kustomize.config.k8s.io") ||
		(t.Kind == source.Mapping && !strings.Contains(t.Str("apiVersion"), "fluxcd") && slices.Contains(KustomizationFiles, filepath.Base(t.At.File)))
}

// Builder is one run of kustomize build.
type Builder struct {
	receiver  Receiver
	files     *source.Files
	log       *source.Log
	variables []*source.Tree // vars: of all levels, which are resolved last
}

// Receiver takes what a build finds.
type Receiver interface {
	// Add takes a finished resource.
	Add(resource *source.Tree)
	// Inflate takes an entry of helmCharts.
	Inflate(kustomization, chart *source.Tree)
	// Account warns of the keys that were not read, unless they are harmless.
	Account(kustomization *source.Tree, harmless *lazyregexp.Regexp)
}

// New begins a build.
func New(receiver Receiver, files *source.Files, log *source.Log) *Builder {
	return &Builder{receiver: receiver, files: files, log: log}
}

// Finish resolves the variables in the resources of a build, and adds them.
func (k *Builder) Finish(resources []*source.Tree) {
	for _, v := range k.variables {
		value := fieldOf(cmp.Or(sliceutil.Filter(resources, selector(v.Get("objref")))...), cmp.Or(v.Str("fieldref", "fieldPath"), v.Str("fieldref", "fieldpath")))
		for _, resource := range resources {
			resource.Walk(func(t *source.Tree) {
				if value.Str() != "" {
					t.Text = strings.ReplaceAll(t.Text, "$("+v.Str("name")+")", value.Str())
				}
			})
		}
	}
	for _, resource := range resources {
		k.receiver.Add(resource)
	}
}

// Build returns the resources of a Kustomization. A Component gets those of its parent to patch.
func (k *Builder) Build(t *source.Tree, resources []*source.Tree, depth int) []*source.Tree {
	for _, name := range slices.Concat(t.Get("bases").Scalars(), t.Get("resources").Scalars()) {
		resources = append(resources, k.included(name, nil, depth)...)
	}
	for _, generator := range t.Items("configMapGenerator") {
		resources = k.generate(generator, "ConfigMap", "data", resources)
	}
	for _, generator := range t.Items("secretGenerator") {
		resources = k.generate(generator, "Secret", "stringData", resources)
	}
	for _, chart := range t.Items("helmCharts") {
		k.receiver.Inflate(t, chart)
	}
	for _, name := range t.Get("components").Scalars() {
		resources = k.included(name, resources, depth)
	}
	patch := func(key string) {
		for _, patch := range t.Items(key) {
			if patch.Str("options", "allowNameChange") == "true" || patch.Str("options", "allowKindChange") == "true" {
				k.notApplied(patch.PlaceOf("options"), "options")
			}
			for _, doc := range k.Documents(cmp.Or(patch.Get("path"), patch.Get("patch"), patch)) {
				resources = k.patch(resources, doc, patch.Get("target"))
			}
		}
	}
	patch("patchesStrategicMerge")
	patch("patches")
	rename(t, resources)
	patch("patchesJson6902")
	k.scale(t, resources)
	for _, resource := range resources {
		setImages(t, resource)
	}
	for _, entry := range t.Items("replacements") {
		list := []*source.Tree{entry}
		if entry.Has("path") {
			list = k.Documents(entry.Get("path"))
		}
		for _, doc := range list {
			for _, replacement := range append([]*source.Tree{doc}, doc.List...) {
				k.replace(resources, replacement)
			}
		}
	}
	k.variables = append(k.variables, t.Items("vars")...)
	k.receiver.Account(t, kustomizationKeys)
	return resources
}

var inlineDocument = lazyregexp.New(`\n|^[\[{]|^- `)

// Documents returns the documents of a file that a Kustomization names, or of a text that stands in it.
func (k *Builder) Documents(name *source.Tree) []*source.Tree {
	if strings.HasPrefix(name.Text, "[") && !json.Valid([]byte(name.Text)) { // Kustomize reads it as JSON
		k.notApplied(name.At, "patch")
		return nil
	}
	if inlineDocument.MatchString(name.Text) {
		return k.log.ReadYAML(name.Text, name.From)
	}
	text, at, ok := k.files.Open(name.At, name.Text)
	switch {
	case !ok && operatorInstall.MatchString(name.Text):
		k.log.Skip(name.At, path.Base(name.Text), "it does not run Kafka, RocketMQ or RabbitMQ")
		return nil
	case !ok:
		k.files.NotFound("", name.At, "", name.Text)
		return nil
	case strings.HasSuffix(name.Text, ".json"):
		return slices.DeleteFunc([]*source.Tree{k.log.ReadJSON(text, at)}, func(t *source.Tree) bool { return t == nil })
	}
	return k.log.ReadYAML(text, at)
}

// operatorInstall matches the addresses from which the known operators are installed.
var operatorInstall = lazyregexp.New(`^https://(strimzi\.io/install/|github\.com/(strimzi|rabbitmq)/[\w-]+/releases/)`)

// included returns the resources of a file, or of a folder with a Kustomization.
func (k *Builder) included(name *source.Tree, inherited []*source.Tree, depth int) []*source.Tree {
	for _, file := range KustomizationFiles {
		if f := k.files.FromDisk(source.Resolve(name.At, path.Join(name.Text, file))); !f.At.IsZero() && depth < 2*source.MaxDepth {
			return k.Build(cmp.Or(append(k.log.ReadYAML(f.Text, f.At), &source.Tree{})...), inherited, depth+1)
		}
	}
	for _, t := range k.Documents(name) {
		if strings.HasSuffix(t.Str("kind"), "List") {
			inherited = append(inherited, t.Items("items")...)
		} else {
			inherited = append(inherited, t)
		}
	}
	return inherited
}

// generate adds the ConfigMap or Secret of a generator, or merges it into the one of that name.
func (k *Builder) generate(generator *source.Tree, kind, section string, resources []*source.Tree) []*source.Tree {
	data := source.Object(generator.At)
	set := func(name, text string, at source.Place) {
		data.Set(source.Key{Name: name, At: at, Value: &source.Tree{Text: text, At: at, From: at}})
	}
	for _, entry := range generator.Items("literals") {
		name, value, _ := strings.Cut(entry.Text, "=")
		set(name, source.Unquoted(value), entry.At)
	}
	envs := slices.Concat(generator.Items("envs"), generator.Get("env").Scalars())
	for _, entry := range slices.Concat(generator.Items("files"), envs) {
		name, file, renamed := strings.Cut(entry.Text, "=")
		if !renamed {
			name, file = path.Base(name), name
		}
		switch text, at, ok := k.files.Open(entry.At, file); {
		case !ok && (kind != "Secret" || source.ConfigName.MatchString(name)):
			k.files.NotFound("", entry.At, "", file)
		case slices.Contains(envs, entry):
			for _, line := range source.DocumentOf(text, at).Lines { // unlike Compose, Kustomize takes a value as it is written
				if name, value, _ := strings.Cut(strings.TrimLeft(line.Text, " \t"), "="); name != "" && name[0] != '#' {
					set(name, value, line.At)
				}
			}
		case ok:
			set(name, text, at)
		}
	}
	generated := source.Nested([]string{section}, data).Overlay(source.Nested([]string{"metadata", "name"}, generator.Get("name")))
	generated.Set(source.Key{Name: "kind", At: generator.At, Value: &source.Tree{Text: kind}})
	generated.Set(source.Key{Name: "apiVersion", At: generator.At, Value: &source.Tree{Text: "v1"}})
	if i := slices.IndexFunc(resources, selector(targetOf(generated))); i >= 0 {
		if behavior := generator.Str("behavior"); behavior != "merge" && behavior != "replace" {
			k.notApplied(generator.At, "behavior")
		}
		if generator.Str("behavior") == "merge" {
			data = resources[i].Get(section).Overlay(data)
		}
		resources[i].Set(source.Key{Name: section, At: generator.At, Value: data})
		return resources
	}
	return append(resources, generated)
}

// The keys under which a resource keeps the names and namespaces that it had in its bases. Overlays can use them.
const (
	formerNames      = "formerNames"
	formerNamespaces = "formerNamespaces"
)

// nameReferences are the keys that hold the name of another resource, by the key above them.
var nameReferences = map[string][2]string{
	"configMap": {"ConfigMap", "name"}, "configMapRef": {"ConfigMap", "name"}, "configMapKeyRef": {"ConfigMap", "name"},
	"secret": {"Secret", "secretName"}, "secretRef": {"Secret", "name"}, "spec": {"Service", "serviceName"},
	"persistentVolumeClaim": {"PersistentVolumeClaim", "claimName"},
}

// rename applies the namespace, the prefix and suffix of names, and the labels of a Kustomization.
func rename(kustomization *source.Tree, resources []*source.Tree) {
	prefix, suffix, labels := kustomization.Str("namePrefix"), kustomization.Str("nameSuffix"), kustomization.Get("commonLabels")
	for _, entry := range kustomization.Items("labels") {
		labels = labels.Overlay(entry.Get("pairs"))
	}
	known := map[[2]string]bool{}
	for _, resource := range resources {
		known[[2]string{resource.Str("kind"), source.NameOf(resource)}] = true
	}
	for _, resource := range resources {
		metadata := resource.Get("metadata").Overlay(source.Nested([]string{"labels"}, labels))
		if namespace := kustomization.Get("namespace"); namespace != nil {
			former := append(slices.Clone(metadata.Items(formerNamespaces)), &source.Tree{Text: namespaceOf(resource)})
			metadata = metadata.Overlay(source.Object(namespace.At, "namespace", namespace, formerNamespaces, former))
		}
		if name := metadata.Get("name"); name != nil && prefix+suffix != "" {
			metadata.Set(source.Key{Name: formerNames, At: name.At,
				Value: &source.Tree{Kind: source.List, List: append(slices.Clone(metadata.Items(formerNames)), name)}})
			metadata.Set(source.Key{Name: "name", At: name.At, Value: &source.Tree{Text: prefix + name.Text + suffix, At: name.At}})
			resource.Walk(func(t *source.Tree) {
				for _, k := range t.Keys {
					if ref, ok := nameReferences[k.Name]; ok && k.Value.Str(ref[1]) != "" && known[[2]string{ref[0], k.Value.Str(ref[1])}] {
						k.Value.Get(ref[1]).Text = prefix + k.Value.Str(ref[1]) + suffix
					}
				}
			})
		}
		if metadata != nil && resource.Kind == source.Mapping {
			resource.Set(source.Key{Name: "metadata", At: metadata.At, Value: metadata})
		}
		labelPods(resource, kustomization.Get("commonLabels"), true)
		for _, entry := range kustomization.Items("labels") {
			if selects := entry.Str("includeSelectors") == "true"; selects || entry.Str("includeTemplates") == "true" {
				labelPods(resource, entry.Get("pairs"), selects)
			}
		}
	}
}

// labelPods adds labels, which may be nil, to the pods of a workload. With selects, its selector or that of a Service gets them too.
func labelPods(resource, labels *source.Tree, selects bool) {
	spec, selection := resource.Get("spec"), []string{"selector"}
	if labels == nil || spec == nil {
		return
	}
	switch resource.Str("kind") {
	case "Service":
	case "StatefulSet", "Deployment", "DaemonSet":
		spec, selection = spec.Overlay(source.Nested([]string{"template", "metadata", "labels"}, labels)), append(selection, "matchLabels")
	default:
		return
	}
	if selects {
		spec = spec.Overlay(source.Nested(selection, labels))
	}
	resource.Set(source.Key{Name: "spec", At: spec.At, Value: spec})
}

// scale applies replicas: of a Kustomization.
func (k *Builder) scale(kustomization *source.Tree, resources []*source.Tree) {
	for _, entry := range kustomization.Items("replicas") {
		named, applied := sliceutil.Filter(resources, selector(entry)), false
		for _, resource := range named {
			if spec := resource.Get("spec"); spec != nil && entry.Has("count") && source.WorkloadKind.MatchString(resource.Str("kind")) {
				spec.Set(source.Key{Name: "replicas", At: entry.At, Value: entry.Get("count")})
				applied = true
			}
		}
		if !applied {
			k.notApplied(entry.At, "replicas")
		}
	}
}

var imageParts = lazyregexp.New(`(?s)^(.*?)(:[^:/@]*)?(@.*)?$`)

// setImages applies images: of a Kustomization to a resource.
func setImages(kustomization, resource *source.Tree) {
	for _, entry := range kustomization.Items("images") {
		version := strings.TrimSuffix(":"+entry.Str("newTag"), ":") + strings.TrimSuffix("@"+entry.Str("digest"), "@")
		resource.Walk(func(t *source.Tree) {
			containers := slices.Concat(t.Items("containers"), t.Items("initContainers"))
			if kustomization.Has("configurations") { // they name the fields of operators' resources
				containers = append(containers, t)
			}
			for _, c := range containers {
				if m := imageParts.FindStringSubmatch(c.Str("image")); m[1] != "" && matches(entry.Str("name")+"(:[^/]*)?", m[1]+m[2]) {
					image := cmp.Or(entry.Str("newName"), m[1]) + cmp.Or(version, m[2]+entry.Str("tagSuffix")+m[3])
					c.Set(source.Key{Name: "image", At: entry.At, Value: &source.Tree{Text: image, At: entry.At}})
				}
			}
		})
	}
}

// notApplied warns of an entry that is not supported, or on which Kustomize fails.
func (k *Builder) notApplied(at source.Place, key string) {
	k.log.Unread("", at, key, "this entry could not be applied; use: kustomize build ... | mqsim audit -")
}
