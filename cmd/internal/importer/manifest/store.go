package manifest

import (
	"cmp"
	"encoding/base64"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/kustomize"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file keeps the Kubernetes resources, and finds those to which they refer.

// Add keeps a resource until all files are parsed, because resources refer to each other. One that appears
// again is a patch, and is merged into the first, unless it is a topic, a queue or a policy of an unknown name.
func (r *Store) Add(t *source.Tree) {
	id := t.Str("kind") + " " + source.NamespaceOf(t) + " " + source.NameOf(t) + " " + StrimziCluster(t)
	separate := deployment.UnresolvedName(source.NameOf(t)) && slices.Contains([]string{"KafkaTopic", "Queue", "Policy", "OperatorPolicy"}, t.Str("kind"))
	if i, again := r.byID[id]; again && t.Has("metadata", "name") && !separate {
		if first := r.resources[i]; first.At != t.At && r.DeploysBroker(first) && r.DeploysBroker(t) {
			r.Log.Unread("", t.At, source.NameOf(t),
				"the resource is also defined at %s; the two were merged, so pass only one if they are alternatives", first.At.String())
		}
		r.resources[i] = kustomize.Patched(r.resources[i], t)
		return
	}
	r.byID[id] = len(r.resources)
	r.Append(t)
}

// Closest returns the resources in a namespace, or else all of them: kubectl apply -n can put them there.
func Closest(list []*source.Tree, namespace string) []*source.Tree {
	if own := sliceutil.Filter(list, func(t *source.Tree) bool { return source.NamespaceOf(t) == namespace }); len(own) > 0 {
		return own
	}
	return list
}

// HasNamesake says that a resource of the same kind and name is in another namespace.
func (r *Store) HasNamesake(t *source.Tree) bool {
	return slices.ContainsFunc(r.resources, func(other *source.Tree) bool {
		return source.NameOf(other) == source.NameOf(t) && source.KindOf(other) == source.KindOf(t) && source.NamespaceOf(other) != source.NamespaceOf(t)
	})
}

// HasOwner says that the workload or the cluster that has created a resource is given too, as in the output of kubectl get.
func (r *Store) HasOwner(t *source.Tree) bool {
	return slices.ContainsFunc(t.Get("metadata", "ownerReferences").Items(), func(owner *source.Tree) bool {
		return slices.ContainsFunc(r.resources, func(o *source.Tree) bool {
			return o != t && IsNamed(owner.Str("kind"), owner.Str("name"))(o) && source.NamespaceOf(o) == source.NamespaceOf(t) &&
				(source.WorkloadKind.MatchString(o.Str("kind")) || r.DeploysBroker(o))
		})
	})
}

// ClusterName returns the name of the cluster that a resource of an operator describes.
func (r *Store) ClusterName(t *source.Tree) string {
	if r.HasNamesake(t) && source.NamespaceOf(t) != "" {
		return source.NameOf(t) + "-" + source.NamespaceOf(t)
	}
	return source.NameOf(t)
}

// ReferredCluster returns the resource of the cluster that a topic, queue or policy names; nil if it is not given.
func (r *Store) ReferredCluster(by *source.Tree, kind, name, namespace string) *source.Tree {
	all := r.ResourcesOf(kind)
	found := cmp.Or(Closest(sliceutil.Filter(all, func(t *source.Tree) bool { return source.NameOf(t) == name }), cmp.Or(namespace, source.NamespaceOf(by)))...)
	if len(all) == 0 && !r.sought[kind+" "+name] { // it may be in a neighbouring file
		r.sought[kind+" "+name] = true
		found = cmp.Or(r.Matching(func(t *source.Tree) bool { return source.KindOf(t) == kind && source.NameOf(t) == name })...)
		if found != nil {
			r.Add(found)
		}
	}
	if found == nil && len(all) > 0 && name != "" && !source.Unset(name) {
		r.Log.Assume("", by.At, by.Str("kind"),
			"it belongs to the cluster %s, which is not among the files, so the operator does not create it in %s; it is simulated there",
			source.Short(name), source.Short(source.NameOf(all[0])))
		return all[0]
	}
	return found
}

// StateKind matches the kinds of resources that define topics, queues, policies or virtual hosts.
var StateKind = lazyregexp.New(`KafkaTopic$|^rabbitmq\.com (Queue|Policy|OperatorPolicy|Vhost)$`)

// CheckNeighbours names the files of the repository that define topics, queues or policies of the given clusters.
func (r *Store) CheckNeighbours() {
	told := map[string]bool{}
	isState := func(t *source.Tree) bool { return StateKind.MatchString(source.KindOf(t)) }
	for _, t := range sliceutil.Filter(slices.Concat(r.Neighbours(), r.distantState()), isState) {
		name := cmp.Or(StrimziCluster(t), native.ClusterReference(t.Get("spec")), t.Str("spec", "kafkaClusterRef", "name"))
		if !told[t.At.File] && slices.ContainsFunc(r.resources, func(cluster *source.Tree) bool {
			return source.NameOf(cluster) == name && r.DeploysBroker(cluster)
		}) && !slices.ContainsFunc(r.resources, func(read *source.Tree) bool {
			return source.KindOf(read) == source.KindOf(t) && source.NameOf(read) == source.NameOf(t)
		}) {
			told[t.At.File] = true
			r.Log.Unread("", t.At, "", "this file defines topics, queues or policies of the cluster and was not read; pass it too")
		}
	}
}

var operatorCluster = source.AnyOf(`Kafka KafkaCluster RabbitmqCluster`)

// distantState returns the resources in those folders of the repository that use an operator of a broker. A folder
// with a cluster of its own is another deployment, and so is all below it, unless the given cluster is there too.
func (r *Store) distantState() (out []*source.Tree) {
	defer r.Files.Searching()()
	isCluster := func(t *source.Tree) bool { return operatorCluster.MatchString(t.Str("kind")) }
	cluster := cmp.Or(sliceutil.Filter(r.resources, isCluster)...)
	if cluster == nil {
		return nil
	}
	by := cluster.At
	folders := []string{path.Join(".", strings.Repeat("../", r.nearby.DepthInRepository(by)))}
	for i, opened := 0, r.Files.Opened; i < len(folders) && r.Files.Opened-opened < nearby.MaxInstallers; i++ {
		entries, own := r.Files.Entries(by, folders[i]),
			source.Within(filepath.ToSlash(source.FolderOf(by)), filepath.ToSlash(source.FolderOf(source.Place{File: source.Resolve(by, folders[i]+"/file")})))
		var found []*source.Tree
		if !source.SameFile(source.Resolve(by, folders[i]), filepath.Dir(by.File)) && slices.ContainsFunc(entries, func(name string) bool {
			return source.ValuesName.MatchString(name) && operatorGroup.MatchString(r.Files.FromDisk(source.Resolve(by, folders[i]+"/"+name)).Text)
		}) {
			found = r.ResourcesIn(source.Resolve(by, folders[i]))
		}
		if !slices.ContainsFunc(found, isCluster) {
			out = append(out, found...)
		} else if !own {
			continue
		}
		for _, name := range entries {
			if strings.HasSuffix(name, "/") && name[0] != '.' && name != "node_modules/" && name != "templates/" && !nearby.TrialName.MatchString(name) {
				folders = append(folders, path.Join(folders[i], name))
			}
		}
	}
	return out
}

var operatorGroup = lazyregexp.New(`apiVersion:\W+(kafka\.|platform\.confluent|rabbitmq\.com)`)

// ResourcesIn returns the resources in those files of a folder that were not given.
func (r *Store) ResourcesIn(folder string) []*source.Tree {
	out, known := r.Folders[folder]
	if known {
		return out
	}
	by := source.Place{File: filepath.Join(folder, "file")}
	for _, name := range r.Files.List(by, ".") {
		given := slices.ContainsFunc(r.Files.Given, func(g source.File) bool { return filepath.Clean(g.At.File) == source.Resolve(by, name) })
		if ending := path.Ext(name); given || (ending != ".yaml" && ending != ".yml") {
			continue
		}
		f := r.Files.FromDisk(source.Resolve(by, name))
		mayHaveResource := strings.Contains(f.Text, "kind") || strings.HasPrefix(name, "kustomization.")
		if mayHaveResource && len(f.Text) < source.MaxNeighbour {
			for _, t := range r.Log.Quiet().ReadYAML(f.Text, f.At) {
				out = append(append(out, t), t.Items("items")...)
			}
		}
	}
	r.Folders[folder] = out
	return out
}

// Neighbours returns the resources in the other files of the folders from which resources were given. kubectl apply
// usually gets a whole folder, so they complete what the given files refer to.
func (r *Store) Neighbours() (out []*source.Tree) {
	defer r.Files.Searching()()
	folders := map[string]bool{}
	for _, f := range r.Files.Given {
		folders[filepath.Dir(f.At.File)] = true
	}
	for _, folder := range source.SortedKeys(folders) {
		out = append(out, r.ResourcesIn(folder)...)
	}
	return out
}

var resourceFolder = lazyregexp.New(`(?i)config|^(cm|zk|base|common|shared)/`)

// Relatives returns the resources in the folders beside and below those of the given files whose names suggest servers
// or their configuration.
func (r *Store) Relatives() (out []*source.Tree) {
	defer r.Files.Searching()()
	folders := map[string]bool{}
	for _, f := range r.Files.Given {
		for _, parent := range []string{".", ".."} {
			for _, name := range r.Files.Entries(f.At, parent) {
				if strings.HasSuffix(name, "/") && (product.BrokerWord.MatchString(name) || resourceFolder.MatchString(name)) && len(folders) < source.MaxSiblings {
					folders[source.Resolve(f.At, parent+"/"+name)] = true
				}
			}
		}
	}
	for _, folder := range source.SortedKeys(folders) {
		chart := source.InFolderOf(folder)
		if _, known := r.Folders[folder]; !known && product.CoordinatorName.MatchString(filepath.Base(folder)) && r.Files.Exists(chart, "Chart.yaml") {
			r.Folders[folder] = nil
			r.Work.Add(work.Chart{Folder: folder})
		}
		out = append(out, r.ResourcesIn(folder)...)
	}
	return out
}

// unambiguous returns the resources, or nil if two of them have one name and so are alternatives.
func unambiguous(list []*source.Tree) []*source.Tree {
	names := map[[2]string]bool{}
	for _, t := range list {
		id := [2]string{source.NameOf(t), source.NamespaceOf(t)}
		if names[id] {
			return nil
		}
		names[id] = true
	}
	return list
}

// Matching returns the given resources that match, or else the neighbours that do.
func (r *Store) Matching(matches func(*source.Tree) bool) []*source.Tree {
	if found := sliceutil.Filter(r.resources, matches); len(found) > 0 {
		return found
	}
	return unambiguous(sliceutil.Filter(r.Neighbours(), matches))
}

// MatchingAnywhere is matching, but also looks in related folders, with a warning.
func (r *Store) MatchingAnywhere(matches func(*source.Tree) bool) []*source.Tree {
	if found := r.Matching(matches); len(found) > 0 || len(sliceutil.Filter(r.Neighbours(), matches)) > 0 {
		return found
	}
	found := unambiguous(sliceutil.Filter(r.Relatives(), matches))
	if slices.ContainsFunc(found, func(t *source.Tree) bool { return filepath.Dir(t.At.File) != filepath.Dir(found[0].At.File) }) {
		return nil
	}
	for _, t := range found {
		r.Log.Warn(t.At, source.NameOf(t), "the given files refer to this resource, so it was read too")
	}
	return found
}

// IsNamed returns a test for the resource with a kind and a name.
func IsNamed(kind, name string) func(*source.Tree) bool {
	return func(t *source.Tree) bool { return name != "" && t.Str("kind") == kind && source.NameOf(t) == name }
}

// Resource returns the resource of a kind and name to which another one refers, or nil.
func (r *Store) Resource(by *source.Tree, kind, name string) *source.Tree {
	if name == "" {
		return nil
	}
	return cmp.Or(Closest(r.Matching(IsNamed(kind, name)), source.NamespaceOf(by))...)
}

// ConfigMap returns the data of a ConfigMap, or nil if no file has it.
func (r *Store) ConfigMap(by *source.Tree, name string) *source.Tree {
	if name == "" {
		return nil
	}
	words, search := name+source.NameOf(by), r.MatchingAnywhere
	for _, c := range PodOf(by).Items("containers") {
		words += c.Str("image")
	}
	unrelated := source.WorkloadKind.MatchString(by.Str("kind")) && !product.BrokerWord.MatchString(words)
	if unrelated {
		search = r.Matching
	}
	if t := cmp.Or(Closest(search(IsNamed("ConfigMap", name)), source.NamespaceOf(by))...); t != nil {
		return cmp.Or(t.Get("data"), &source.Tree{Kind: source.Mapping})
	}
	data, known := r.created[name]
	if !known && !unrelated {
		data = r.createdConfigMap(cmp.Or(by.Place(), r.Files.Given[0].At), name)
		r.created[name] = data
	}
	return data
}

// SecretFiles returns the configuration files in a Secret, or nil if no file has the Secret. The lines of an encoded
// file are not lines of the manifest, so its places name the key too.
func (r *Store) SecretFiles(by *source.Tree, name string) *source.Tree {
	t := r.Resource(by, "Secret", name)
	if t == nil || t.Has("sops") {
		return nil
	}
	isFile := func(k source.Key) bool {
		return source.ConfigName.MatchString(k.Name) || source.ValuesName.MatchString(k.Name)
	}
	out := &source.Tree{Kind: source.Mapping}
	for _, k := range t.Pairs("data") {
		if text, err := base64.StdEncoding.DecodeString(k.Value.Str()); err == nil && isFile(k) {
			at := source.StartOf(k.At.File + "#" + k.Name)
			out.Set(source.Key{Name: k.Name, At: k.At, Value: &source.Tree{Text: string(text), At: at, From: at}})
		}
	}
	for _, k := range t.Pairs("stringData") {
		if isFile(k) {
			out.Set(k)
		}
	}
	return out
}

// Elsewhere says that two resources name different namespaces.
func Elsewhere(a, b *source.Tree) bool {
	return source.NamespaceOf(a) != "" && source.NamespaceOf(b) != "" && source.NamespaceOf(a) != source.NamespaceOf(b) &&
		!source.Unset(source.NamespaceOf(a)+source.NamespaceOf(b))
}

// IsResource reports whether a document is a Kubernetes resource.
func IsResource(t *source.Tree) bool { return t.Has("apiVersion") && t.Has("kind") }

// DeployCommand matches a call of a tool that deploys to Kubernetes.
var DeployCommand = lazyregexp.New(`\b(helm3?|kubectl|oc|kustomize)\s`)

// BrokerGroup matches the groups and kinds of resources that can deploy or configure a broker.
var BrokerGroup = lazyregexp.New(`kafka|rabbit|rocketmq|strimzi|confluent|kubedb|kubeblocks|amq|kustomize|helm|eventstreams`)

// HarmlessKind matches those of them that concern users or clients.
var HarmlessKind = source.AnyOf(`\w*(User|Permission|Connect|Connector|Bridge|Repository|Rolebinding|RestClass|RestProxy|Source|Sink|SchemaRegistry)
		HelmRelease HelmChart Kustomization (Connect|ControlCenter|KafkaRestProxy|KsqlDB|SchemaRegistry)Cluster
		KafkaMirrorMaker2? KafkaAccess KafkaRebalance Schema KsqlDB ControlCenter Console`)

// DeploysBroker says that a resource runs a broker, or has an operator run one.
func (r *Store) DeploysBroker(t *source.Tree) bool {
	return slices.Contains([]string{"Kafka", "KafkaNodePool", "KafkaCluster", "RabbitmqCluster", "Broker", "RabbitMQ"}, t.Str("kind")) || r.Runs(t, "broker")
}

// Runs says that a resource is a workload with a server of a role.
func (r *Store) Runs(t *source.Tree, role string) bool {
	return source.WorkloadKind.MatchString(t.Str("kind")) && slices.ContainsFunc(r.PodContainers(t), func(c *deployment.Container) bool {
		_, own, _ := r.images.Identify(c)
		return own == role
	})
}

// Selects says that a Service sends to the pods of a workload.
func Selects(service, workload *source.Tree) bool {
	labels, selector := cmp.Or(workload.Get("spec", "template"), workload).Get("metadata", "labels"), service.Pairs("spec", "selector")
	return len(selector) > 0 && !slices.ContainsFunc(selector, func(k source.Key) bool {
		if strings.HasSuffix(k.Name, "/pod-name") { // Kubernetes adds this label
			return !strings.HasPrefix(k.Value.Text, source.NameOf(workload)+"-")
		}
		return labels.Str(k.Name) != k.Value.Str() && !source.Unset(k.Value.Text+labels.Str(k.Name)) && !strings.HasSuffix(k.Name, "/pod-index")
	})
}

// StrimziCluster returns the name of the Kafka resource to which a resource belongs.
func StrimziCluster(t *source.Tree) string { return t.Str("metadata", "labels", "strimzi.io/cluster") }
