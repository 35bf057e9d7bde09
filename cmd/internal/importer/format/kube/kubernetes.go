package kube

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// Read reads the resources.
func (r *Reader) Read() {
	r.applyAutoscalers()
	namespaces, split := map[*deployment.Machine]string{}, false
	for i := 0; i < len(r.manifests.Resources()); i++ { // a node pool can add its cluster
		t := r.manifests.Resources()[i]
		r.Work.Check(work.KubernetesResource{Content: t})
		if r.operatorResource(t) {
			continue
		}
		switch kind := t.Str("kind"); {
		case source.WorkloadKind.MatchString(kind) && r.manifests.HasOwner(t):
			r.Log.Skip(t.At, source.NameOf(t), "it is part of another resource in the files")
		case source.WorkloadKind.MatchString(kind):
			before := len(r.Out.Machines)
			r.workload(t)
			for _, m := range r.Out.Machines[before:] {
				namespaces[m], split = source.NamespaceOf(t), split || (m.Role == "broker" && r.manifests.HasNamesake(t))
			}
		case kind == "HorizontalPodAutoscaler" && product.Name.MatchString(t.Str("spec", "scaleTargetRef", "name")) &&
			!product.Companion.MatchString(t.Str("spec", "scaleTargetRef", "name")):
			r.Log.Assume("", t.At, kind, "autoscaling is not simulated; the number of servers is that of the workload, or else minReplicas")
		case !manifest.HarmlessKind.MatchString(kind) && manifest.BrokerGroup.MatchString(strings.ToLower(source.KindOf(t))):
			r.Log.Unread("", t.At, kind, "resources of this operator are not supported")
		}
	}
	if split {
		r.splitNamespaces(namespaces)
	}
	r.neighbouringCoordinators()
	for _, p := range r.Out.Pods {
		r.Work.Check(p)
	}
	if len(r.manifests.Resources()) > 0 {
		r.manifests.CheckNeighbours()
		r.checkFurtherServers()
	}
	r.unmountedFiles()
}

// operatorResource reads a resource, and reports true, if it is one of a known operator.
func (r *Reader) operatorResource(t *source.Tree) bool {
	switch kind := t.Str("kind"); source.KindOf(t) {
	case "kafka.strimzi.io Kafka":
		r.strimzi(t)
	case "kafka.strimzi.io KafkaNodePool":
		r.orphanedPool(t)
	case "kafka.strimzi.io KafkaTopic", "platform.confluent.io KafkaTopic", "kafka.banzaicloud.io KafkaTopic":
		r.topicResource(t)
	case "platform.confluent.io Kafka":
		r.confluent(t)
	case "rabbitmq.com RabbitmqCluster":
		r.rabbitOperator(t)
	case "rabbitmq.com Policy", "rabbitmq.com OperatorPolicy", "rabbitmq.com Queue", "rabbitmq.com Exchange",
		"rabbitmq.com Binding", "rabbitmq.com Vhost":
		r.topology(t, kind)
	case "rocketmq.apache.org Broker", "rocketmq.apache.org NameService", "rocketmq.apache.org Controller":
		r.rocketOperator(t, kind)
	case "kafka.banzaicloud.io KafkaCluster":
		r.koperator(t)
	case "platform.confluent.io KRaftController", "platform.confluent.io Zookeeper": // read with their Kafka
	default:
		p := product.PresetFor("resource", source.KindOf(t))
		return p != nil && r.tabulatedOperator(t, p)
	}
	return true
}

// applyAutoscalers gives a workload without replicas the minimum of its autoscaler.
func (r *Reader) applyAutoscalers() {
	for _, scaler := range r.manifests.ResourcesOf("autoscaling HorizontalPodAutoscaler") {
		for _, t := range sliceutil.Filter(r.manifests.Resources(),
			manifest.IsNamed(scaler.Str("spec", "scaleTargetRef", "kind"), scaler.Str("spec", "scaleTargetRef", "name"))) {
			if least := scaler.Get("spec", "minReplicas"); least != nil && t.Has("spec", "template") && !t.Has("spec", "replicas") {
				t.Get("spec").Set(source.Key{Name: "replicas", At: least.At, Value: least})
			}
		}
	}
}

// unmountedFiles reads the configuration files of ConfigMaps if there is no server, and otherwise names those that none mounts.
func (r *Reader) unmountedFiles() {
	workloads := len(r.Out.Machines) > 0
	for _, t := range r.manifests.ResourcesOf("v1 ConfigMap") {
		for _, k := range t.Pairs("data") {
			switch {
			case r.Files.Used[k.Value.From] || !source.ConfigName.MatchString(k.Name) || source.UnrelatedFile.MatchString(k.Name) || strings.HasSuffix(k.Name, ".sh"):
			case workloads:
				r.Log.Skip(k.At, k.Name, "no server mounts this file")
			default:
				r.Work.Add(work.File{Name: k.Name, Content: source.File{At: k.Value.From, Text: k.Value.Text}})
			}
		}
	}
}

// splitNamespaces makes the servers of each namespace a cluster, although their names are the same. The coordinators in
// a namespace without brokers belong to each cluster that has none of its own.
func (r *Reader) splitNamespaces(namespaces map[*deployment.Machine]string) {
	var clusters []string
	for _, m := range r.Out.Machines {
		if namespace, ok := namespaces[m]; ok && m.Role == "broker" {
			clusters = source.Distinct(append(clusters, namespace))
		}
	}
	var out []*deployment.Machine
	for _, m := range r.Out.Machines {
		namespace, ok := namespaces[m]
		if ok {
			m.Cluster, m.Hosts = namespace, nil
		}
		if !ok || slices.Contains(clusters, namespace) {
			out = append(out, m)
			continue
		}
		for _, name := range clusters {
			if !slices.ContainsFunc(r.Out.Machines, func(own *deployment.Machine) bool { return own.Role == m.Role && namespaces[own] == name }) {
				shared := *m
				shared.Cluster, out = name, append(out, &shared)
			}
		}
	}
	r.Out.Machines = out
}

// neighbouringCoordinators reads the ZooKeeper servers or NameServers of brokers in Kubernetes from a neighbouring file,
// if no given file has them.
func (r *Reader) neighbouringCoordinators() {
	for _, pair := range [][2]string{{"zookeeper", "zookeeper.connect"}, {"namesrv", "namesrvAddr"}} {
		role, setting := pair[0], pair[1]
		i := slices.IndexFunc(r.Out.Machines, func(m *deployment.Machine) bool {
			return m.InKubernetes && slices.Concat(m.Defaults, m.Items).Has(setting)
		})
		if i < 0 || slices.ContainsFunc(r.Out.Machines, func(m *deployment.Machine) bool { return m.Role == role }) {
			continue
		}
		address := slices.Concat(r.Out.Machines[i].Defaults, r.Out.Machines[i].Items).Get(setting)
		answers := func(t *source.Tree) bool {
			return source.WorkloadKind.MatchString(t.Str("kind")) && r.answersAt(t, address) && r.manifests.Runs(t, role)
		}
		found := r.manifests.MatchingAnywhere(answers)
		if len(found) == 0 {
			found = r.oneVariant(r.Out.Machines[i], sliceutil.Filter(slices.Concat(r.manifests.Neighbours(), r.manifests.Relatives()), answers))
		}
		for _, t := range found {
			r.workload(t)
		}
	}
}

// oneVariant chooses among the definitions of a broker's coordinators, if they agree on the name and the number of
// replicas. It takes the one whose path is most like the broker's, as zookeeper-dev is like kafka-dev.
func (r *Reader) oneVariant(broker *deployment.Machine, variants []*source.Tree) []*source.Tree {
	if len(variants) == 0 || slices.ContainsFunc(variants, func(t *source.Tree) bool {
		return source.NameOf(t) != source.NameOf(variants[0]) || t.Num(1, "spec", "replicas") != variants[0].Num(1, "spec", "replicas")
	}) {
		return nil
	}
	t := slices.MinFunc(variants, func(a, b *source.Tree) int { return pathDistance(a.At, broker.At) - pathDistance(b.At, broker.At) })
	r.Log.Assume(broker.Model, t.At, source.NameOf(t),
		"several files define this workload with the same number of replicas; this one was read; pass another if you apply that")
	return []*source.Tree{t}
}

var pathWord = lazyregexp.New(`[a-zA-Z0-9]+`)

// pathDistance counts the words that only one of the paths of two files has.
func pathDistance(a, b source.Place) int {
	wordsOf := func(at source.Place) []string {
		name, _ := filepath.Abs(at.File) // without a working directory, all paths are alike
		return source.Distinct(pathWord.FindAllString(name, -1))
	}
	x, y := wordsOf(a), wordsOf(b)
	return 2*len(source.Distinct(slices.Concat(x, y))) - len(x) - len(y)
}

// answersAt says that one of the addresses in a list names a workload, or a Service that selects its pods.
func (r *Reader) answersAt(workload *source.Tree, addresses string) bool {
	return slices.ContainsFunc(deployment.HostsOf(addresses), func(host string) bool {
		name := deployment.ShortHost(host)
		services := slices.Concat(r.manifests.Resources(), r.manifests.Neighbours(), r.manifests.ResourcesIn(filepath.Dir(workload.At.File)))
		return name == source.NameOf(workload) || name == workload.Str("spec", "serviceName") ||
			manifest.Selects(cmp.Or(sliceutil.Filter(services, manifest.IsNamed("Service", name))...), workload)
	})
}

// checkFurtherServers names the files beside the given manifests that run more brokers of a product. A workload with the
// name of a given one is an alternative to it.
func (r *Reader) checkFurtherServers() {
	stem := func(name string) string { return strings.ToLower(serverNumber.ReplaceAllString(name, "")) }
	for _, t := range sliceutil.Filter(r.manifests.Neighbours(), func(t *source.Tree) bool { return source.WorkloadKind.MatchString(t.Str("kind")) }) {
		i := slices.IndexFunc(r.Out.Machines, func(m *deployment.Machine) bool {
			return m.InKubernetes && m.Role == "broker" && stem(m.Name) == stem(source.NameOf(t))
		})
		if i >= 0 && !slices.ContainsFunc(r.manifests.Resources(), func(given *source.Tree) bool {
			return source.NameOf(given) == source.NameOf(t) && manifest.PodOf(given).Has("containers")
		}) &&
			r.trial().manifests.DeploysBroker(t) {
			r.Log.Unread(r.Out.Machines[i].Model, t.At, source.NameOf(t),
				"this file defines further servers and was not read; pass it too if they belong to the cluster")
		}
	}
}

// serverNumber matches the parts in which the names of the servers of a cluster differ.
var serverNumber = lazyregexp.New(`(?i)-?(\d+|\b([a-z]|master|slave|replica|broker|controller)s?\b)`)

// OpenShiftTemplate adds the objects of a Template, with the default values of its parameters.
func (r *Reader) OpenShiftTemplate(t *source.Tree) {
	var pairs []string
	values := map[string]string{}
	for _, p := range t.Items("parameters") {
		if p.Has("value") {
			values[p.Str("name")] += p.Str("value")
			pairs = append(pairs, "${{"+p.Str("name")+"}}", p.Str("value"), "${"+p.Str("name")+"}", p.Str("value"))
		}
	}
	parameters := strings.NewReplacer(pairs...)
	for _, object := range t.Items("objects") {
		object.Walk(func(t *source.Tree) {
			if r.Budget.Spend(t.At, native.ReferencedSize(strings.ReplaceAll(t.Text, "{{", "{"), values)) {
				t.Text = parameters.Replace(t.Text)
			}
		})
		r.manifests.Add(object)
	}
}

// workload reads the containers of a StatefulSet, Deployment, Pod or Job.
func (r *Reader) workload(t *source.Tree) {
	containers := r.manifests.PodContainers(t)
	for _, c := range containers {
		if len(containers) > 1 && c.Replicas.Num(1) == 1 { // the servers of one pod fail together
			c.Node = cmp.Or(c.Node, t.Str("metadata", "name"))
		}
		if model, _, _ := r.images.Identify(c); model == "" && len(containers) > 1 {
			c.Name += "/" + c.Definition.Str("name")
		}
		c.Definition = t.Get("spec")
		before := len(r.Out.Machines)
		r.images.ReadContainer(c)
		if len(r.Out.Machines) == before {
			continue
		}
		m := r.Out.Machines[before]
		if m.Disk == deployment.DiskKept {
			r.manifests.CheckVolumes(t, c, m)
		}
		for _, m := range r.Out.Machines[before:] {
			r.Out.Pods = append(r.Out.Pods, deployment.Pods{Workload: t, Container: c, Machine: m})
		}
	}
}
