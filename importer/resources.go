package importer

import (
	"cmp"
	"encoding/base64"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file keeps the Kubernetes resources, and finds those to which they refer.

func nameOf(t *tree) string      { return t.str("metadata", "name") }
func namespaceOf(t *tree) string { return t.str("metadata", "namespace") }

// kindOf returns the API group and the kind of a resource: "kafka.strimzi.io Kafka".
func kindOf(t *tree) string {
	group, _, _ := strings.Cut(t.str("apiVersion"), "/")
	return group + " " + t.str("kind")
}

// addResource keeps a resource until all files are parsed, because resources refer to each other. One that appears
// again is a patch, and is merged into the first, unless it is a topic, a queue or a policy of an unknown name.
func (r *reader) addResource(t *tree) {
	id := t.str("kind") + " " + namespaceOf(t) + " " + nameOf(t) + " " + strimziCluster(t)
	separate := unresolvedName(nameOf(t)) && slices.Contains([]string{"KafkaTopic", "Queue", "Policy", "OperatorPolicy"}, t.str("kind"))
	if i, again := r.resourceIndex[id]; again && t.has("metadata", "name") && !separate {
		if first := r.resources[i]; first.at != t.at && r.deploysBroker(first) && r.deploysBroker(t) {
			r.unread("", t.at, nameOf(t), "the resource is also defined at %s; the two were merged, so pass only one if they are alternatives", first.at.String())
		}
		r.resources[i] = patched(r.resources[i], t)
		return
	}
	r.resourceIndex[id] = len(r.resources)
	r.kindIndex[t.str("kind")] = append(r.kindIndex[t.str("kind")], len(r.resources))
	r.resources = append(r.resources, t)
}

func only(list []*tree, matches func(*tree) bool) []*tree {
	var out []*tree
	for _, t := range list {
		if matches(t) {
			out = append(out, t)
		}
	}
	return out
}

func (r *reader) resourcesOf(kind string) []*tree {
	var out []*tree
	_, name, _ := strings.Cut(kind, " ")
	for _, i := range r.kindIndex[name] {
		if kindOf(r.resources[i]) == kind {
			out = append(out, r.resources[i])
		}
	}
	return out
}

// closest returns the resources in a namespace, or else all of them: kubectl apply -n can put them there.
func closest(list []*tree, namespace string) []*tree {
	if own := only(list, func(t *tree) bool { return namespaceOf(t) == namespace }); len(own) > 0 {
		return own
	}
	return list
}

// hasNamesake says that a resource of the same kind and name is in another namespace.
func (r *reader) hasNamesake(t *tree) bool {
	return slices.ContainsFunc(r.resources, func(other *tree) bool {
		return nameOf(other) == nameOf(t) && kindOf(other) == kindOf(t) && namespaceOf(other) != namespaceOf(t)
	})
}

// hasOwner says that the workload or the cluster that has created a resource is given too, as in the output of kubectl get.
func (r *reader) hasOwner(t *tree) bool {
	return slices.ContainsFunc(t.get("metadata", "ownerReferences").items(), func(owner *tree) bool {
		return slices.ContainsFunc(r.resources, func(o *tree) bool {
			return o != t && isNamed(owner.str("kind"), owner.str("name"))(o) && namespaceOf(o) == namespaceOf(t) &&
				(workloadKind.MatchString(o.str("kind")) || r.deploysBroker(o))
		})
	})
}

// clusterName returns the name of the cluster that a resource of an operator describes.
func (r *reader) clusterName(t *tree) string {
	if r.hasNamesake(t) && namespaceOf(t) != "" {
		return nameOf(t) + "-" + namespaceOf(t)
	}
	return nameOf(t)
}

// referredCluster returns the resource of the cluster that a topic, queue or policy names; nil if it is not given.
func (r *reader) referredCluster(by *tree, kind, name, namespace string) *tree {
	all := r.resourcesOf(kind)
	found := cmp.Or(closest(only(all, func(t *tree) bool { return nameOf(t) == name }), cmp.Or(namespace, namespaceOf(by)))...)
	if len(all) == 0 && !r.sought[kind+" "+name] { // it may be in a neighbouring file
		r.sought[kind+" "+name] = true
		if found = cmp.Or(r.matching(func(t *tree) bool { return kindOf(t) == kind && nameOf(t) == name })...); found != nil {
			r.addResource(found)
		}
	}
	if found == nil && len(all) > 0 && name != "" && !unset(name) {
		r.assume("", by.at, by.str("kind"), "it belongs to the cluster %s, which is not among the files, so the operator does not create it in %s; it is simulated there", short(name), short(nameOf(all[0])))
		return all[0]
	}
	return found
}

var stateKind = lazyregexp.New(`KafkaTopic$|^rabbitmq\.com (Queue|Policy|OperatorPolicy|Vhost)$`)

// checkNeighbours names the files of the repository that define topics, queues or policies of the given clusters.
func (r *reader) checkNeighbours() {
	told := map[string]bool{}
	for _, t := range only(slices.Concat(r.neighbours(), r.distantState()), func(t *tree) bool { return stateKind.MatchString(kindOf(t)) }) {
		name := cmp.Or(strimziCluster(t), clusterReference(t.get("spec")), t.str("spec", "kafkaClusterRef", "name"))
		if !told[t.at.File] && slices.ContainsFunc(r.resources, func(cluster *tree) bool {
			return nameOf(cluster) == name && r.deploysBroker(cluster)
		}) && !slices.ContainsFunc(r.resources, func(read *tree) bool { return kindOf(read) == kindOf(t) && nameOf(read) == nameOf(t) }) {
			told[t.at.File] = true
			r.unread("", t.at, "", "this file defines topics, queues or policies of the cluster and was not read; pass it too")
		}
	}
}

var operatorCluster = anyOf(`Kafka KafkaCluster RabbitmqCluster`)

// distantState returns the resources in those folders of the repository that use an operator of a broker. A folder
// with a cluster of its own is another deployment, and so is all below it, unless the given cluster is there too.
func (r *reader) distantState() (out []*tree) {
	defer r.searching()()
	isCluster := func(t *tree) bool { return operatorCluster.MatchString(t.str("kind")) }
	cluster := cmp.Or(only(r.resources, isCluster)...)
	if cluster == nil {
		return nil
	}
	by := cluster.at
	folders := []string{path.Join(".", strings.Repeat("../", r.depthInRepository(by)))}
	for i, opened := 0, r.opened; i < len(folders) && r.opened-opened < maxInstallers; i++ {
		entries, own := r.entries(by, folders[i]), within(filepath.ToSlash(folderOf(by)), filepath.ToSlash(folderOf(Place{File: resolve(by, folders[i]+"/file")})))
		var found []*tree
		if !sameFile(resolve(by, folders[i]), filepath.Dir(by.File)) && slices.ContainsFunc(entries, func(name string) bool {
			return valuesName.MatchString(name) && operatorGroup.MatchString(r.fromDisk(resolve(by, folders[i]+"/"+name)).text)
		}) {
			found = r.resourcesIn(resolve(by, folders[i]))
		}
		if !slices.ContainsFunc(found, isCluster) {
			out = append(out, found...)
		} else if !own {
			continue
		}
		for _, name := range entries {
			if strings.HasSuffix(name, "/") && name[0] != '.' && name != "node_modules/" && name != "templates/" && !trialName.MatchString(name) {
				folders = append(folders, path.Join(folders[i], name))
			}
		}
	}
	return out
}

var operatorGroup = lazyregexp.New(`apiVersion:\W+(kafka\.|platform\.confluent|rabbitmq\.com)`)

var brokerWord = lazyregexp.New(`(?i)kafka|zookeeper|rabbit|rocketmq|namesrv|nameserver|broker|kraft`)

// resourcesIn returns the resources in those files of a folder that were not given.
func (r *reader) resourcesIn(folder string) []*tree {
	out, known := r.folders[folder]
	if known {
		return out
	}
	by := Place{File: filepath.Join(folder, "file")}
	for _, name := range r.list(by, ".") {
		given := slices.ContainsFunc(r.given, func(g source) bool { return filepath.Clean(g.at.File) == resolve(by, name) })
		if ending := path.Ext(name); given || ending != ".yaml" && ending != ".yml" {
			continue
		}
		if f := r.fromDisk(resolve(by, name)); len(f.text) < maxNeighbour {
			for _, t := range (&notes{}).readYAML(f.text, f.at) {
				out = append(append(out, t), t.items("items")...)
			}
		}
	}
	r.folders[folder] = out
	return out
}

// Limits of the search for resources that were not given.
const (
	maxNeighbour = 1 << 20 // bytes of a file; larger ones install operators
	maxSiblings  = 30      // folders
)

// neighbours returns the resources in the other files of the folders from which resources were given. kubectl apply
// usually gets a whole folder, so they complete what the given files refer to.
func (r *reader) neighbours() (out []*tree) {
	defer r.searching()()
	folders := map[string]bool{}
	for _, f := range r.given {
		folders[filepath.Dir(f.at.File)] = true
	}
	for _, folder := range sortedKeys(folders) {
		out = append(out, r.resourcesIn(folder)...)
	}
	return out
}

var resourceFolder = lazyregexp.New(`(?i)config|^(cm|zk|base|common|shared)/`)

// relatives returns the resources in the folders beside and below those of the given files whose names suggest servers
// or their configuration.
func (r *reader) relatives() (out []*tree) {
	defer r.searching()()
	folders := map[string]bool{}
	for _, f := range r.given {
		for _, parent := range []string{".", ".."} {
			for _, name := range r.entries(f.at, parent) {
				if strings.HasSuffix(name, "/") && (brokerWord.MatchString(name) || resourceFolder.MatchString(name)) && len(folders) < maxSiblings {
					folders[resolve(f.at, parent+"/"+name)] = true
				}
			}
		}
	}
	for _, folder := range sortedKeys(folders) {
		chart := &localChart{release: release{folder: Place{filepath.Join(folder, "Chart.yaml"), 1, 1}}}
		if _, known := r.folders[folder]; !known && coordinatorName.MatchString(filepath.Base(folder)) && r.exists(chart.folder, "Chart.yaml") {
			r.folders[folder] = nil
			r.load(chart, 0)
			r.folders[folder], _ = r.render(chart)
		}
		out = append(out, r.resourcesIn(folder)...)
	}
	return out
}

var coordinatorName = lazyregexp.New(`(?i)zookeeper|^zk$|namesrv|nameserver`)

// unambiguous returns the resources, or nil if two of them have one name and so are alternatives.
func unambiguous(list []*tree) []*tree {
	names := map[[2]string]bool{}
	for _, t := range list {
		id := [2]string{nameOf(t), namespaceOf(t)}
		if names[id] {
			return nil
		}
		names[id] = true
	}
	return list
}

// matching returns the given resources that match, or else the neighbours that do.
func (r *reader) matching(matches func(*tree) bool) []*tree {
	if found := only(r.resources, matches); len(found) > 0 {
		return found
	}
	return unambiguous(only(r.neighbours(), matches))
}

// matchingAnywhere is matching, but also looks in related folders, with a warning.
func (r *reader) matchingAnywhere(matches func(*tree) bool) []*tree {
	if found := r.matching(matches); len(found) > 0 || len(only(r.neighbours(), matches)) > 0 {
		return found
	}
	found := unambiguous(only(r.relatives(), matches))
	if slices.ContainsFunc(found, func(t *tree) bool { return filepath.Dir(t.at.File) != filepath.Dir(found[0].at.File) }) {
		return nil
	}
	for _, t := range found {
		r.warn(t.at, nameOf(t), "the given files refer to this resource, so it was read too")
	}
	return found
}

func isNamed(kind, name string) func(*tree) bool {
	return func(t *tree) bool { return name != "" && t.str("kind") == kind && nameOf(t) == name }
}

// resource returns the resource of a kind and name to which another one refers, or nil.
func (r *reader) resource(by *tree, kind, name string) *tree {
	if name == "" {
		return nil
	}
	return cmp.Or(closest(r.matching(isNamed(kind, name)), namespaceOf(by))...)
}

// configMap returns the data of a ConfigMap, or nil if no file has it.
func (r *reader) configMap(by *tree, name string) *tree {
	if name == "" {
		return nil
	}
	words, search := name+nameOf(by), r.matchingAnywhere
	for _, c := range podOf(by).items("containers") {
		words += c.str("image")
	}
	unrelated := workloadKind.MatchString(by.str("kind")) && !brokerWord.MatchString(words)
	if unrelated {
		search = r.matching
	}
	if t := cmp.Or(closest(search(isNamed("ConfigMap", name)), namespaceOf(by))...); t != nil {
		return cmp.Or(t.get("data"), &tree{kind: mapping})
	}
	data, known := r.created[name]
	if !known && !unrelated {
		data = r.createdConfigMap(cmp.Or(by.place(), r.given[0].at), name)
		r.created[name] = data
	}
	return data
}

var valuesName = lazyregexp.New(`\.ya?ml$`)

// secretFiles returns the configuration files in a Secret, or nil if no file has the Secret. The lines of an encoded
// file are not lines of the manifest, so its places name the key too.
func (r *reader) secretFiles(by *tree, name string) *tree {
	t := r.resource(by, "Secret", name)
	if t == nil || t.has("sops") {
		return nil
	}
	isFile := func(k key) bool { return configName.MatchString(k.name) || valuesName.MatchString(k.name) }
	out := &tree{kind: mapping}
	for _, k := range t.pairs("data") {
		if text, err := base64.StdEncoding.DecodeString(k.value.str()); err == nil && isFile(k) {
			at := Place{k.at.File + "#" + k.name, 1, 1}
			out.set(key{k.name, k.at, &tree{text: string(text), at: at, from: at}})
		}
	}
	for _, k := range t.pairs("stringData") {
		if isFile(k) {
			out.set(k)
		}
	}
	return out
}

// openShiftTemplate adds the objects of a Template, with the default values of its parameters.
func (r *reader) openShiftTemplate(t *tree) {
	var pairs []string
	values := map[string]string{}
	for _, p := range t.items("parameters") {
		if p.has("value") {
			values[p.str("name")] += p.str("value")
			pairs = append(pairs, "${{"+p.str("name")+"}}", p.str("value"), "${"+p.str("name")+"}", p.str("value"))
		}
	}
	parameters := strings.NewReplacer(pairs...)
	for _, object := range t.items("objects") {
		object.walk(func(t *tree) {
			if r.budget.spend(t.at, referencedSize(strings.ReplaceAll(t.text, "{{", "{"), values)) {
				t.text = parameters.Replace(t.text)
			}
		})
		r.addResource(object)
	}
}
