package startup

import (
	"cmp"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file checks that the servers of Kubernetes workloads can find each other.

// pods checks a workload that runs servers.
type pods struct {
	r *Runner
	deployment.Pods
}

// checkAddresses reports the addresses by which the servers of a workload do not reach the others.
func (p pods) checkAddresses() {
	m := p.Configured()
	links := slices.Concat(m.Links(), deployment.LinksOf(m.Items.Find("dLegerPeers")), deployment.LinksOf(m.Items.Find("controllerAddr")))
	if l, ok := m.InterBroker(); ok && m.Model == "kafka" && deployment.IsBroker(m) {
		links = append(links, l)
	}
	for _, l := range links {
		if l.Item.From == "" {
			p.checkLink(l)
			p.checkVoter(l)
		}
	}
	p.checkAdvertisedHost(m)
	p.checkNameServers(m.Items.Find("namesrvAddr"))
}

// checkJoining warns of pods of RabbitMQ's official image that do not form a cluster.
func (p pods) checkJoining() {
	switch settings := p.Configured().Items; {
	case cmp.Or(p.Container.KnownImage(), &product.Preset{}).Name != "rabbitmq" || p.Container.Replicas.Num(1) <= 1:
	case slices.ContainsFunc(settings, deployment.DiscoversPeers):
		p.checkDiscovery(settings)
	default:
		p.checkJoinTargets()
	}
}

// checkAdvertisedHost warns of a Kafka broker that advertises its host name by default, in a pod without a DNS record.
func (p pods) checkAdvertisedHost(m *deployment.Machine) {
	pod := manifest.PodOf(p.Workload)
	if m.Model != "kafka" || m.Role != "broker" || !deployment.IsBroker(m) || !m.Complete || p.Container.Numbered ||
		pod.Has("hostname") || pod.Has("subdomain") || p.resolvesItself() ||
		m.Items.Has("advertised.host.name") || m.Items.Has("host.name") || p.mentions("hostname_command") || p.Workload.Str("kind") == "Pod" {
		return
	}
	if len(p.Machine.Items) == 0 { // the image may fall back on a sample file with other listeners
		return
	}
	it := cmp.Or(m.Items.Find("advertised.listeners"), m.Items.Find("listeners"), &source.Item{})
	if !source.Unset(it.Value) && !slices.ContainsFunc(deployment.ListenersOf(it.Value), func(l deployment.Listener) bool { return l.Host != "" }) {
		p.r.Log.Assume("kafka", cmp.Or(it.At, m.At), "advertised.listeners",
			"no host is set, so the broker advertises the name of its pod, which other pods cannot resolve; it is simulated as reachable")
	}
}

const firstNodePort = 30000

// checkLink reports an address that leads to no server.
func (p pods) checkLink(l deployment.Link) {
	why, absent := p.unreachable(l)
	port, _ := strconv.Atoi(l.Port)
	if absent && l.Item.Name == "advertised.listeners" && (p.Container.Replicas.Num(1) == 1 || port >= firstNodePort) { // it may be the name of a node
		p.r.Log.Assume(p.Machine.Model, l.Item.At, l.Item.Spelling(),
			"this address needs a Service that the files do not define; it is assumed to exist")
	} else if !why.IsZero() && (p.hasAlternative(l) || p.reachesMajority(l.Item)) {
		p.r.Log.Assume(p.Machine.Model, l.Item.At, l.Item.Spelling(),
			"%s, so this address reaches no server; the cluster is simulated as if it did", why)
	} else if !why.IsZero() {
		report := p.r.broken
		if absent || p.r.Out.Rendered[p.Workload.At.File] != nil { // another folder may have the resource, and a release has another name
			report = p.r.suspect
		}
		report(p.Machine, l.Item, "%s, so this address reaches no server; the cluster is simulated as if it did", why)
	} else if target := p.withoutService(l); target != nil && target.At.File == p.Workload.At.File && p.r.Out.Rendered[target.At.File] == nil {
		p.r.suspect(p.Machine, l.Item,
			"%s, so this address reaches no server; the cluster is simulated as if it did", i18n.Textf("no Service is called %s", source.Short(l.Host)))
	} else if target != nil {
		p.r.Log.Assume(p.Machine.Model, l.Item.At, l.Item.Spelling(),
			"this address needs a Service that the files do not define; it is assumed to exist")
	}
}

// reachesMajority says that a setting lists KRaft voters of which enough for a quorum may be reached.
func (p pods) reachesMajority(it source.Item) bool {
	links, reached := deployment.LinksOf(&it), 0
	for _, l := range links {
		if why, _ := p.unreachable(l); why.IsZero() {
			reached++
		}
	}
	return it.Name == "controller.quorum.voters" && 2*reached > len(links)
}

// hasAlternative says that an address is in a list of NameServers of which another may be reached. One is enough for a
// broker to work.
func (p pods) hasAlternative(l deployment.Link) bool {
	return l.Item.Name == "namesrvAddr" && slices.ContainsFunc(deployment.LinksOf(&l.Item), func(other deployment.Link) bool {
		why, _ := p.unreachable(other)
		return why.IsZero()
	})
}

// checkVoter reports a voter whose address is that of a pod with another id.
func (p pods) checkVoter(l deployment.Link) {
	label, _, _ := strings.Cut(l.Host, ".")
	pod := podOfSet.FindStringSubmatch(label)
	if pod == nil || l.Item.Name != "controller.quorum.voters" || !source.Digits.MatchString(l.ID) {
		return
	}
	set := slices.DeleteFunc(slices.Clone(p.r.Out.Pods), func(o deployment.Pods) bool { // in the order of their numbers
		return !o.Container.Numbered || o.Container.Name != pod[1] || source.NamespaceOf(o.Workload) != source.NamespaceOf(p.Workload) ||
			o.Workload.Has("spec", "ordinals")
	})
	if index, _ := strconv.Atoi(pod[2]); index < len(set) && !set[index].Machine.UnreadImage {
		if id := deployment.BrokerID(set[index].Machine); source.Digits.MatchString(id) && id != l.ID {
			p.r.suspect(p.Machine, l.Item,
				"the voter %s is addressed as %s, which has the id %s; the quorum is simulated as if they matched", l.ID, source.Short(label), id)
		}
	}
}

// withoutService returns the workload of the servers that an address must mean, if no Service in the files can have its
// name; otherwise nil. In a chart, the beginning of a name can be that of the release.
func (p pods) withoutService(l deployment.Link) *source.Tree {
	labels := strings.Split(l.Host, ".")
	name := labels[0]
	if podOfSet.MatchString(name) && len(labels) > 1 {
		name = labels[1]
	}
	i := slices.IndexFunc(p.r.Out.Pods, func(o deployment.Pods) bool {
		return o.Machine.Role == linkRoles[l.Item.Name] && (o.Workload != p.Workload || p.Container.Replicas.Num(1) > 1)
	})
	if i < 0 || source.Unset(name) || deployment.Loopback(l.Host) || net.ParseIP(l.Host) != nil || p.resolvesItself() ||
		(!clusterHost.MatchString(l.Host) && name == labels[0]) ||
		slices.ContainsFunc(p.around("Service"), func(t *source.Tree) bool {
			return source.Unset(source.NameOf(t)) || source.NameOf(t) == labels[0] || strings.HasSuffix(source.NameOf(t), name[strings.LastIndexByte(name, '-')+1:])
		}) || (name != labels[0] && !strings.Contains(l.Host, ".svc") && len(labels) > 2) {
		return nil
	}
	return p.r.Out.Pods[i].Workload
}

// checkNameServers warns of a broker that names one Service for several NameServers. They do not replicate, and the
// broker keeps one connection for each address.
func (p pods) checkNameServers(addresses *source.Item) {
	links := deployment.LinksOf(addresses)
	if len(links) != 1 || p.Machine.Role != "broker" {
		return
	}
	name, _, _ := strings.Cut(links[0].Host, ".")
	for _, service := range sliceutil.Filter(p.around("Service"), manifest.IsNamed("Service", name)) {
		if i := slices.IndexFunc(p.r.Out.Pods, func(o deployment.Pods) bool {
			return o.Machine.Role == "namesrv" && o.Machine.Count > 1 && manifest.Selects(service, o.Workload)
		}); i >= 0 && !podOfSet.MatchString(name) {
			p.r.Log.Assume("rocketmq", addresses.At, addresses.Spelling(),
				"only %d of the %d NameServers are listed; the broker is simulated as registering with all", 1, p.r.Out.Pods[i].Machine.Count)
			return
		}
	}
}

// folderOfKind matches the folders of a repository that sorts its manifests by kind.
var folderOfKind = lazyregexp.New(`(?i)^(services?|svcs?|rbac)/$`)

// around returns the given resources of some kinds, and those in neighbouring files.
func (p pods) around(kinds ...string) []*source.Tree {
	defer p.r.Files.Searching()()
	all, folders := slices.Concat(p.r.manifests.Resources(), p.r.manifests.Neighbours()), map[string]bool{}
	for _, other := range p.r.Out.Pods {
		folders[filepath.Dir(other.Workload.At.File)] = true
	}
	for _, name := range p.r.Files.Entries(p.Workload.At, "..") {
		if folderOfKind.MatchString(name) && p.r.Out.Rendered[p.Workload.At.File] == nil {
			all = append(all, sliceutil.Filter(p.r.manifests.ResourcesIn(source.Resolve(p.Workload.At, "../"+name)), func(t *source.Tree) bool {
				return t.Str("kind") != "Service" || slices.ContainsFunc(p.r.Out.Pods, func(o deployment.Pods) bool { return manifest.Selects(t, o.Workload) })
			})...)
		}
	}
	for _, folder := range source.SortedKeys(folders) {
		all = append(all, p.r.manifests.ResourcesIn(folder)...)
	}

	found := sliceutil.Filter(all, func(t *source.Tree) bool { return slices.Contains(kinds, t.Str("kind")) })
	for _, t := range found {
		if t.Str("kind") == "Service" && manifest.Selects(t, p.Workload) {
			p.r.Files.Cited = append(p.r.Files.Cited, t.At)
		}
	}
	return found
}

// mentions says that a text or a variable of the workload contains a word in lower case.
func (p pods) mentions(word string) (found bool) {
	has := func(text string) bool { return strings.Contains(strings.ToLower(text), word) }
	p.Workload.Walk(func(t *source.Tree) { found = found || has(t.Text) })
	return found || slices.ContainsFunc(p.Container.Env, func(it source.Item) bool { return has(it.Name + it.Value) })
}

var (
	podOfSet    = lazyregexp.New(`^(.+)-(\d{1,3})$`)
	clusterHost = lazyregexp.New(`^[a-z0-9-]+$|\.svc(\.|$)`)
)

// resolvesItself says that the pods may resolve names without the cluster's DNS.
func (p pods) resolvesItself() bool {
	pod := manifest.PodOf(p.Workload)
	return pod.Has("hostAliases") || pod.Has("dnsConfig") || pod.Str("hostNetwork") == "true" || p.mentions("resolv.conf") || p.mentions("/etc/hosts") ||
		p.Machine.EditsResolver
}

// linkRoles are the roles of the servers that settings name.
var linkRoles = map[string]string{"zookeeper.connect": "zookeeper", "namesrvAddr": "namesrv",
	"controller.quorum.voters": "broker", "advertised.listeners": "broker"}

func notListening(m *deployment.Machine, port string) result.Text {
	return i18n.Textf("%s does not listen on port %s", m.Label(), port)
}

// checkServiceLinks warns of a Service whose variables keep an image from starting.
func (p pods) checkServiceLinks() {
	image := cmp.Or(p.Container.KnownImage(), &product.Preset{}).Name
	if image != "confluentinc/cp-kafka" && image != "wurstmeister/kafka" {
		return
	}
	t := p.r.manifests.Resource(p.Workload, "Service", "kafka")
	if t != nil && t.Str("spec", "clusterIP") != "None" && t.Str("spec", "type") != "ExternalName" && source.NamespaceOf(t) == source.NamespaceOf(p.Workload) &&
		manifest.PodOf(p.Workload).Str("enableServiceLinks") != "false" && (len(p.Container.CommandLine()) == 0 || p.runsImageScript()) &&
		!p.Container.Env.Has("KAFKA_PORT") {
		p.r.suspect(p.Machine, source.Item{Name: "kafka", At: t.At},
			"this Service gives pods that start after it the variable KAFKA_PORT, with which the image %s exits; set enableServiceLinks: false", image)
	}
}

// runsImageScript says that the command calls the start script of the image, and does nothing about KAFKA_PORT.
func (p pods) runsImageScript() bool {
	c := p.Container.Instance(p.Container.Name + "-0")
	return p.r.images.TraceOf(c).Find(shell.StartsImage) != nil && !c.Trace.Incomplete() &&
		!strings.Contains(shell.Joined(c.CommandLine())+p.r.images.ScriptsOf(c), "KAFKA_PORT")
}

// checkDiscovery warns of RabbitMQ pods that cannot form the cluster for which they are configured.
func (p pods) checkDiscovery(settings source.Items) {
	secrets := false
	manifest.PodOf(p.Workload).Walk(func(t *source.Tree) {
		secrets = secrets || t.Has("secretRef") || t.Has("secret") || t.Has("persistentVolumeClaim") || t.Has("hostPath")
	})
	if !secrets && p.Machine.Complete && !p.mentions("cookie") {
		p.r.broken(p.Machine, source.Item{Name: "RABBITMQ_ERLANG_COOKIE"},
			"nothing gives the node an Erlang cookie, so it generates its own and cannot join; the nodes are simulated as one cluster")
	}
	p.checkNodeHost()
	backend := settings.Find("cluster_formation.peer_discovery_backend")
	// Since 4.1 the plugin derives the first node's name, and no longer asks Kubernetes.
	if number := p.Machine.Version.Number; backend == nil || !strings.HasSuffix(backend.Value, "k8s") ||
		number == "" || models.CompareVersions(number, "4.1") >= 0 || number == "4" {
		return
	}
	p.checkDiscoveredNames(settings)
	name, services := cmp.Or(p.Container.Env.Get("K8S_SERVICE_NAME"), settings.Get("cluster_formation.k8s.service_name"), "rabbitmq"), p.around("Service")
	if len(services) > 0 && !source.Unset(name) && !slices.ContainsFunc(services, manifest.IsNamed("Service", name)) {
		p.r.suspect(p.Machine, *backend,
			"peer discovery lists the endpoints of the Service %s, which no file defines; the nodes are simulated as one cluster", source.Short(name))
	}
	p.checkDiscoveryRole(backend)
}

// checkDiscoveryRole reports pods whose account may not list endpoints.
func (p pods) checkDiscoveryRole(backend *source.Item) {
	account, bindings := cmp.Or(manifest.PodOf(p.Workload).Str("serviceAccountName"), manifest.PodOf(p.Workload).Str("serviceAccount"), "default"),
		p.around("RoleBinding", "ClusterRoleBinding")
	meant := slices.ContainsFunc(bindings, func(t *source.Tree) bool { return discoveryRole.MatchString(t.Str("roleRef", "name")) })
	if (account == "default" || meant) && !slices.ContainsFunc(bindings, func(t *source.Tree) bool {
		return slices.ContainsFunc(t.Items("subjects"), func(s *source.Tree) bool {
			return s.Str("name") == account || s.Str("kind") != "ServiceAccount" || source.Unset(account+s.Str("name"))
		})
	}) {
		p.r.suspect(p.Machine, *backend, "no role allows the pods to list endpoints, which peer discovery needs; the nodes are simulated as one cluster")
	}
}

var discoveryRole = lazyregexp.New(`endpoint|discovery|rabbit`)

// nodeName returns RABBITMQ_NODENAME with its host, which is by default that of the pod. ok is false if it is not known.
func (p pods) nodeName() (node source.Item, long, ok bool) {
	long = !strings.EqualFold(cmp.Or(p.Container.Env.Get("RABBITMQ_USE_LONGNAME"), "false"), "false") || p.mentions("use_longname=")
	node = *cmp.Or(p.Container.Env.Find("RABBITMQ_NODENAME"), &source.Item{Name: "RABBITMQ_NODENAME", Value: "rabbit", At: p.Machine.At})
	if node.Value == "rabbit" && !long {
		node.Value += "@" + deployment.PodName
	}
	return node, long, p.Machine.Complete && p.Machine.Node.Prefix.At == node.At && strings.Contains(node.Value, "@")
}

// checkJoinTargets reports a join_cluster that names a pod by a short name although the nodes have long ones.
func (p pods) checkJoinTargets() {
	if !strings.EqualFold(p.Container.Env.Get("RABBITMQ_USE_LONGNAME"), "true") ||
		!strings.Contains(strings.ReplaceAll(p.Machine.Node.Written.Value, deployment.PodName, ""), ".") {
		return
	}
	for _, l := range p.Machine.Node.Targets {
		if !strings.Contains(l.Host, ".") && !source.Unset(l.Host) {
			p.r.suspect(p.Machine, l.Item,
				"the nodes have long names, so none is called %s and the join fails; they are simulated as one cluster", source.Short(l.ID+"@"+l.Host))
		}
	}
}

// checkNodeHost reports nodes whose names the others cannot resolve.
func (p pods) checkNodeHost() {
	node, long, ok := p.nodeName()
	_, host, _ := strings.Cut(node.Value, "@")
	switch {
	case !ok:
	case !long && (strings.Contains(strings.ReplaceAll(host, deployment.PodName, ""), ".") || host == deployment.PodAddress):
		p.r.broken(p.Machine, node,
			"a name with dots needs RABBITMQ_USE_LONGNAME=true, without which other nodes and rabbitmqctl do not reach the node; it is simulated as reachable")
	case p.Container.Numbered && strings.HasPrefix(host, deployment.PodName):
		p.checkLink(deployment.Link{Host: strings.Replace(host, deployment.PodName, p.Container.Name+"-0", 1), Item: node})
	}
}

// checkDiscoveredNames reports nodes that have other names than those which peer discovery builds from the endpoints.
func (p pods) checkDiscoveredNames(settings source.Items) {
	node, _, ok := p.nodeName()
	kind := cmp.Or(p.Container.Env.Get("K8S_ADDRESS_TYPE"), settings.Get("cluster_formation.k8s.address_type"), "ip")
	suffix := cmp.Or(p.Container.Env.Get("K8S_HOSTNAME_SUFFIX"), settings.Get("cluster_formation.k8s.hostname_suffix"))
	_, domain, named := strings.Cut(node.Value, deployment.PodName)
	if ok && ((named && (kind == "ip" || (kind == "hostname" && domain != suffix && (!source.Unset(domain+suffix) || suffix == "" || domain == "")))) ||
		(kind == "hostname" && strings.Contains(node.Value, deployment.PodAddress))) {
		p.r.broken(p.Machine, node,
			"address_type and hostname_suffix make peer discovery look for other node names than this one; the nodes are simulated as one cluster")
	}
}
