package importer

import (
	"cmp"
	"net"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/result"
)

// This file checks that the servers of Kubernetes workloads can find each other.

// pods is a workload that runs servers.
type pods struct {
	*reader
	workload *tree
	c        *container
	m        *machine
}

// configured returns the server with its defaults among its settings.
func (p pods) configured() *machine {
	m := *p.m
	m.items = slices.Concat(m.defaults, m.items)
	return &m
}

// check reports what keeps the servers of a workload from starting, or from reaching the others.
func (p pods) check() {
	m := p.configured()
	links := slices.Concat(m.links(), linksOf(m.items.find("dLegerPeers")), linksOf(m.items.find("controllerAddr")))
	if l, ok := m.interBroker(); ok && m.model == "kafka" && isBroker(m) {
		links = append(links, l)
	}
	for _, l := range links {
		if l.item.from == "" {
			p.checkLink(l)
			p.checkVoter(l)
		}
	}
	p.checkWorkload()
	p.checkClaims()
	p.checkNodePorts()
	p.checkProbes(m)
	p.checkAdvertisedHost(m)
	p.checkNameServers(m.items.find("namesrvAddr"))
	switch image := cmp.Or(p.c.knownImage(), &preset{}).Name; {
	case image == "confluentinc/cp-kafka" || image == "wurstmeister/kafka":
		p.checkServiceLinks(image)
	case image == "rabbitmq" && p.c.replicas.num(1) > 1 && slices.ContainsFunc(m.items, discoversPeers):
		p.checkDiscovery(m.items)
	case image == "rabbitmq" && p.c.replicas.num(1) > 1:
		p.checkJoinTargets()
	}
}

// checkAdvertisedHost warns of a Kafka broker that advertises its host name by default, in a pod without a DNS record.
func (p pods) checkAdvertisedHost(m *machine) {
	pod := podOf(p.workload)
	if m.model != "kafka" || m.role != "broker" || !isBroker(m) || !m.complete || p.c.numbered || pod.has("hostname") || pod.has("subdomain") || p.resolvesItself() ||
		m.items.has("advertised.host.name") || m.items.has("host.name") || p.mentions("hostname_command") || p.workload.str("kind") == "Pod" {
		return
	}
	if len(p.m.items) == 0 { // the image may fall back on a sample file with other listeners
		return
	}
	it := cmp.Or(m.items.find("advertised.listeners"), m.items.find("listeners"), &item{})
	if !unset(it.value) && !slices.ContainsFunc(listenersOf(it.value), func(l listener) bool { return l.host != "" }) {
		p.assume("kafka", cmp.Or(it.at, m.at), "advertised.listeners", "no host is set, so the broker advertises the name of its pod, which other pods cannot resolve; it is simulated as reachable")
	}
}

const firstNodePort = 30000

// checkLink reports an address that leads to no server.
func (p pods) checkLink(l link) {
	why, absent := p.unreachable(l)
	port, _ := strconv.Atoi(l.port)
	if absent && l.item.name == "advertised.listeners" && (p.c.replicas.num(1) == 1 || port >= firstNodePort) { // it may be the name of a node
		p.assume(p.m.model, l.item.at, cmp.Or(l.item.as, l.item.name), "this address needs a Service that the files do not define; it is assumed to exist")
	} else if !why.IsZero() && (p.hasAlternative(l) || p.reachesMajority(l.item)) {
		p.assume(p.m.model, l.item.at, cmp.Or(l.item.as, l.item.name), "%s, so this address reaches no server; the cluster is simulated as if it did", why)
	} else if !why.IsZero() {
		report := p.broken
		if absent || p.rendered[p.workload.at.File] != nil { // another folder may have the resource, and a release has another name
			report = p.suspect
		}
		report(p.m, l.item, "%s, so this address reaches no server; the cluster is simulated as if it did", why)
	} else if target := p.withoutService(l); target != nil && target.at.File == p.workload.at.File && p.rendered[target.at.File] == nil {
		p.suspect(p.m, l.item, "%s, so this address reaches no server; the cluster is simulated as if it did", i18n.Textf("no Service is called %s", short(l.host)))
	} else if target != nil {
		p.assume(p.m.model, l.item.at, cmp.Or(l.item.as, l.item.name), "this address needs a Service that the files do not define; it is assumed to exist")
	}
}

// reachesMajority says that a setting lists KRaft voters of which enough for a quorum may be reached.
func (p pods) reachesMajority(it item) bool {
	links, reached := linksOf(&it), 0
	for _, l := range links {
		if why, _ := p.unreachable(l); why.IsZero() {
			reached++
		}
	}
	return it.name == "controller.quorum.voters" && 2*reached > len(links)
}

// hasAlternative says that an address is in a list of NameServers of which another may be reached. One is enough for a
// broker to work.
func (p pods) hasAlternative(l link) bool {
	return l.item.name == "namesrvAddr" && slices.ContainsFunc(linksOf(&l.item), func(other link) bool {
		why, _ := p.unreachable(other)
		return why.IsZero()
	})
}

// checkVoter reports a voter whose address is that of a pod with another id.
func (p pods) checkVoter(l link) {
	label, _, _ := strings.Cut(l.host, ".")
	pod := podOfSet.FindStringSubmatch(label)
	if pod == nil || l.item.name != "controller.quorum.voters" || !digits.MatchString(l.id) {
		return
	}
	set := slices.DeleteFunc(slices.Clone(p.pods), func(o pods) bool { // in the order of their numbers
		return !o.c.numbered || o.c.name != pod[1] || namespaceOf(o.workload) != namespaceOf(p.workload) || o.workload.has("spec", "ordinals")
	})
	if index, _ := strconv.Atoi(pod[2]); index < len(set) && !set[index].m.unreadImage {
		if id := brokerID(set[index].m); digits.MatchString(id) && id != l.id {
			p.suspect(p.m, l.item, "the voter %s is addressed as %s, which has the id %s; the quorum is simulated as if they matched", l.id, short(label), id)
		}
	}
}

// withoutService returns the workload of the servers that an address must mean, if no Service in the files can have its
// name; otherwise nil. In a chart, the beginning of a name can be that of the release.
func (p pods) withoutService(l link) *tree {
	labels := strings.Split(l.host, ".")
	name := labels[0]
	if podOfSet.MatchString(name) && len(labels) > 1 {
		name = labels[1]
	}
	i := slices.IndexFunc(p.pods, func(o pods) bool {
		return o.m.role == linkRoles[l.item.name] && (o.workload != p.workload || p.c.replicas.num(1) > 1)
	})
	if i < 0 || unset(name) || loopback(l.host) || net.ParseIP(l.host) != nil || p.resolvesItself() || !clusterHost.MatchString(l.host) && name == labels[0] ||
		slices.ContainsFunc(p.around("Service"), func(t *tree) bool {
			return unset(nameOf(t)) || nameOf(t) == labels[0] || strings.HasSuffix(nameOf(t), name[strings.LastIndexByte(name, '-')+1:])
		}) || name != labels[0] && !strings.Contains(l.host, ".svc") && len(labels) > 2 {
		return nil
	}
	return p.pods[i].workload
}

// checkNameServers warns of a broker that names one Service for several NameServers. They do not replicate, and the
// broker keeps one connection for each address.
func (p pods) checkNameServers(addresses *item) {
	links := linksOf(addresses)
	if len(links) != 1 || p.m.role != "broker" {
		return
	}
	name, _, _ := strings.Cut(links[0].host, ".")
	for _, service := range only(p.around("Service"), isNamed("Service", name)) {
		if i := slices.IndexFunc(p.pods, func(o pods) bool { return o.m.role == "namesrv" && o.m.count > 1 && selects(service, o.workload) }); i >= 0 && !podOfSet.MatchString(name) {
			p.assume("rocketmq", addresses.at, cmp.Or(addresses.as, addresses.name), "only %d of the %d NameServers are listed; the broker is simulated as registering with all", 1, p.pods[i].m.count)
			return
		}
	}
}

// folderOfKind matches the folders of a repository that sorts its manifests by kind.
var folderOfKind = lazyregexp.New(`(?i)^(services?|svcs?|rbac)/$`)

// around returns the given resources of some kinds, and those in neighbouring files.
func (p pods) around(kinds ...string) []*tree {
	defer p.searching()()
	all, folders := slices.Concat(p.resources, p.neighbours()), map[string]bool{}
	for _, other := range p.pods {
		folders[filepath.Dir(other.workload.at.File)] = true
	}
	for _, name := range p.entries(p.workload.at, "..") {
		if folderOfKind.MatchString(name) && p.rendered[p.workload.at.File] == nil {
			all = append(all, only(p.resourcesIn(resolve(p.workload.at, "../"+name)), func(t *tree) bool {
				return t.str("kind") != "Service" || slices.ContainsFunc(p.pods, func(o pods) bool { return selects(t, o.workload) })
			})...)
		}
	}
	for _, folder := range sortedKeys(folders) {
		all = append(all, p.resourcesIn(folder)...)
	}
	return only(all, func(t *tree) bool { return slices.Contains(kinds, t.str("kind")) })
}

// mentions says that a text or a variable of the workload contains a word in lower case.
func (p pods) mentions(word string) (found bool) {
	has := func(text string) bool { return strings.Contains(strings.ToLower(text), word) }
	p.workload.walk(func(t *tree) { found = found || has(t.text) })
	return found || slices.ContainsFunc(p.c.env, func(it item) bool { return has(it.name + it.value) })
}

// selects says that a Service sends to the pods of a workload.
func selects(service, workload *tree) bool {
	labels, selector := cmp.Or(workload.get("spec", "template"), workload).get("metadata", "labels"), service.pairs("spec", "selector")
	return len(selector) > 0 && !slices.ContainsFunc(selector, func(k key) bool {
		if strings.HasSuffix(k.name, "/pod-name") { // Kubernetes adds this label
			return !strings.HasPrefix(k.value.text, nameOf(workload)+"-")
		}
		return labels.str(k.name) != k.value.str() && !unset(k.value.text+labels.str(k.name)) && !strings.HasSuffix(k.name, "/pod-index")
	})
}

var (
	podOfSet    = lazyregexp.New(`^(.+)-(\d{1,3})$`)
	clusterHost = lazyregexp.New(`^[a-z0-9-]+$|\.svc(\.|$)`)
)

// resolvesItself says that the pods may resolve names without the cluster's DNS.
func (p pods) resolvesItself() bool {
	pod := podOf(p.workload)
	return pod.has("hostAliases") || pod.has("dnsConfig") || pod.str("hostNetwork") == "true" || p.mentions("resolv.conf") || p.mentions("/etc/hosts") ||
		p.m.editsResolver
}

// linkRoles are the roles of the servers that settings name.
var linkRoles = map[string]string{"zookeeper.connect": "zookeeper", "namesrvAddr": "namesrv", "controller.quorum.voters": "broker", "advertised.listeners": "broker"}

// unreachable returns why the cluster's DNS does not lead from an address to a server; the zero Text if it may. absent
// says that a resource which is not among the files can remove the reason.
func (p pods) unreachable(l link) (why result.Text, absent bool) {
	services, labels := p.around("Service"), strings.Split(l.host, ".")
	if i := slices.IndexFunc(labels, unset); i > 1 { // the namespace is not known
		labels = labels[:i]
	} else if i >= 0 || loopback(l.host) || net.ParseIP(l.host) != nil {
		return why, false
	}
	if p.resolvesItself() {
		return why, false
	}
	// The names in a chart depend on those of the release and of its namespace, which are not known.
	sure := len(services) > 0 && p.rendered[p.workload.at.File] == nil
	named := only(services, isNamed("Service", labels[0]))
	var set *tree
	pod := podOfSet.FindStringSubmatch(labels[0])
	if pod != nil && (len(named) == 0 || len(labels) > 1 && slices.ContainsFunc(services, isNamed("Service", labels[1]))) {
		set = cmp.Or(closest(only(p.resources, isNamed("StatefulSet", pod[1])), namespaceOf(p.workload))...)
	}
	role := linkRoles[l.item.name]
	if set != nil {
		index, _ := strconv.Atoi(pod[2])
		replicas, service := set.num(1, "spec", "replicas")+set.num(0, "spec", "ordinals", "start"), set.str("spec", "serviceName")
		named = only(services, isNamed("Service", service))
		switch {
		case unset(service+set.str("spec", "replicas")) || len(labels) == 1 && set == p.workload && replicas == 1:
		case index >= replicas:
			why = i18n.Textf("the StatefulSet %s has no pod %s", short(pod[1]), short(labels[0]))
		case len(labels) == 1 || labels[1] != service:
			why = i18n.Textf("other pods find this one only as %s", short(labels[0]+"."+cmp.Or(service, "SERVICE")))
		case sure && len(named) == 0 && (replicas > 1 || set != p.workload || len(labels) < 5): // its own full name is in its /etc/hosts
			return i18n.Textf("no Service is called %s", short(service)), true
		case len(named) > 0 && !slices.ContainsFunc(named, func(t *tree) bool { return selects(t, set) }):
			why = i18n.Textf("the Service %s does not select the pods of %s", short(service), short(pod[1]))
		case sure && len(labels) > 2 && namespaceOf(set) != "" && !unset(namespaceOf(set)) && labels[2] != namespaceOf(set):
			return i18n.Textf("%s is in the namespace %s", short(pod[1]), short(namespaceOf(set))), true
		default:
			why = p.closedPort(role, l.port, func(t *tree) bool { return t == set })
		}
		return why, false
	}
	service := cmp.Or(closest(named, namespaceOf(p.workload))...)
	selected := func(t *tree) bool { return slices.ContainsFunc(named, func(s *tree) bool { return selects(s, t) }) }
	ofPod := len(labels) > 3 && labels[3] == "svc" // POD.SERVICE.NAMESPACE.svc
	switch {
	case sure && pod != nil && service == nil && len(labels) > 1 && labels[1] == p.workload.str("spec", "serviceName") && (ofPod || len(labels) == 2) &&
		!slices.ContainsFunc(p.around("StatefulSet"), isNamed("StatefulSet", pod[1])) && !unset(nameOf(p.workload)):
		return i18n.Textf("no pod is called %s", short(labels[0])), true
	case !clusterHost.MatchString(l.host) || service.str("spec", "clusterIP") != "None" &&
		slices.ContainsFunc(p.pods, func(o pods) bool { return o.c.hostname == labels[0] && (len(labels) > 1 || o.m == p.m) }):
	case ofPod && sure && slices.ContainsFunc(p.pods, func(o pods) bool { return nameOf(o.workload) == labels[0] }):
		why = i18n.Textf("no pod is called %s", short(labels[0]))
	case service == nil && sure && (pod == nil || len(labels) == 1) && !ofPod && slices.ContainsFunc(p.machines, func(m *machine) bool { return m.role == role }):
		return i18n.Textf("no Service is called %s", short(labels[0])), true
	case service == nil || ofPod || service.str("spec", "type") == "ExternalName":
	case sure && len(labels) > 1 && namespaceOf(service) != "" && !unset(namespaceOf(service)) &&
		!slices.ContainsFunc(named, func(t *tree) bool { return namespaceOf(t) == labels[1] }):
		return i18n.Textf("%s is in the namespace %s", short(labels[0]), short(namespaceOf(service))), true
	case len(service.pairs("spec", "selector")) > 0 && slices.ContainsFunc(p.pods, func(o pods) bool { return o.m.role == cmp.Or(role, p.m.role) }) &&
		!slices.ContainsFunc(p.around("StatefulSet", "Deployment", "DaemonSet", "ReplicationController", "ReplicaSet", "DeploymentConfig", "Pod"), selected):
		return i18n.Textf("the Service %s selects no pod", short(labels[0])), true
	case service.str("spec", "clusterIP") == "None":
		why = p.closedPort(role, l.port, selected)
	case digits.MatchString(l.port):
		var ports []*tree
		for _, t := range named {
			ports = append(ports, only(t.items("spec", "ports"), func(port *tree) bool { return port.str("port") == l.port || unset(port.str("port")) })...)
		}
		if len(ports) == 0 {
			return i18n.Textf("the Service %s has no port %s", short(labels[0]), l.port), false
		}
		why = p.closedPort(role, cmp.Or(ports[0].str("targetPort"), ports[0].str("port")), selected)
		if len(named) == 1 && !service.has("spec", "selector") && len(p.around("Endpoints", "EndpointSlice")) == 0 &&
			slices.ContainsFunc(p.pods, func(o pods) bool { return o.m.role == role }) {
			return i18n.Textf("the Service %s selects no pod", short(labels[0])), true
		}
	}
	return why, false
}

// closedPort says that no server of a role in the selected workloads listens on a port; the zero Text if one may.
func (p pods) closedPort(role, port string, selected func(*tree) bool) (why result.Text) {
	for _, o := range p.pods {
		if o.m.role != role || !selected(o.workload) {
			continue
		}
		number, open := containerPort(o.workload, port), o.configured().listens()
		if !o.m.complete || len(podOf(o.workload).items("containers")) > 1 || !digits.MatchString(number) || len(open) == 0 || unset(strings.Join(open, " ")) || slices.Contains(open, number) {
			return result.Text{}
		}
		why = notListening(o.m, number)
	}
	return why
}

func notListening(m *machine, port string) result.Text {
	return i18n.Textf("%s does not listen on port %s", m.label(), port)
}

// checkServiceLinks warns of a Service whose variables keep an image from starting.
func (p pods) checkServiceLinks(image string) {
	t := p.resource(p.workload, "Service", "kafka")
	if t != nil && t.str("spec", "clusterIP") != "None" && t.str("spec", "type") != "ExternalName" && namespaceOf(t) == namespaceOf(p.workload) &&
		podOf(p.workload).str("enableServiceLinks") != "false" && (len(p.c.commandLine()) == 0 || p.runsImageScript()) && !p.c.env.has("KAFKA_PORT") {
		p.suspect(p.m, item{name: "kafka", at: t.at}, "this Service gives pods that start after it the variable KAFKA_PORT, with which the image %s exits; set enableServiceLinks: false", image)
	}
}

// runsImageScript says that the command calls the start script of the image, and does nothing about KAFKA_PORT.
func (p pods) runsImageScript() bool {
	c := p.c.instance(p.c.name + "-0")
	return p.traceOf(c).find(startsImage) != nil && !c.trace.incomplete() && !strings.Contains(joined(c.commandLine())+p.scriptsOf(c), "KAFKA_PORT")
}

// checkDiscovery warns of RabbitMQ pods that cannot form the cluster for which they are configured.
func (p pods) checkDiscovery(settings items) {
	secrets := false
	podOf(p.workload).walk(func(t *tree) {
		secrets = secrets || t.has("secretRef") || t.has("secret") || t.has("persistentVolumeClaim") || t.has("hostPath")
	})
	if !secrets && p.m.complete && !p.mentions("cookie") {
		p.broken(p.m, item{name: "RABBITMQ_ERLANG_COOKIE"}, "nothing gives the node an Erlang cookie, so it generates its own and cannot join; the nodes are simulated as one cluster")
	}
	p.checkNodeHost()
	backend := settings.find("cluster_formation.peer_discovery_backend")
	// Since 4.1 the plugin derives the first node's name, and no longer asks Kubernetes.
	if number := p.m.version.number; backend == nil || !strings.HasSuffix(backend.value, "k8s") || number == "" || satisfies(">=4.1", number) || number == "4" {
		return
	}
	p.checkDiscoveredNames(settings)
	name, services := cmp.Or(p.c.env.get("K8S_SERVICE_NAME"), settings.get("cluster_formation.k8s.service_name"), "rabbitmq"), p.around("Service")
	if len(services) > 0 && !unset(name) && !slices.ContainsFunc(services, isNamed("Service", name)) {
		p.suspect(p.m, *backend, "peer discovery lists the endpoints of the Service %s, which no file defines; the nodes are simulated as one cluster", short(name))
	}
	account, bindings := cmp.Or(podOf(p.workload).str("serviceAccountName"), podOf(p.workload).str("serviceAccount"), "default"), p.around("RoleBinding", "ClusterRoleBinding")
	meant := slices.ContainsFunc(bindings, func(t *tree) bool { return discoveryRole.MatchString(t.str("roleRef", "name")) })
	if (account == "default" || meant) && !slices.ContainsFunc(bindings, func(t *tree) bool {
		return slices.ContainsFunc(t.items("subjects"), func(s *tree) bool {
			return s.str("name") == account || s.str("kind") != "ServiceAccount" || unset(account+s.str("name"))
		})
	}) {
		p.suspect(p.m, *backend, "no role allows the pods to list endpoints, which peer discovery needs; the nodes are simulated as one cluster")
	}
}

var discoveryRole = lazyregexp.New(`endpoint|discovery|rabbit`)

// nodeName returns RABBITMQ_NODENAME with its host, which is by default that of the pod. ok is false if it is not known.
func (p pods) nodeName() (node item, long, ok bool) {
	long = cmp.Or(p.c.env.get("RABBITMQ_USE_LONGNAME"), "false") != "false" || p.mentions("use_longname=")
	node = *cmp.Or(p.c.env.find("RABBITMQ_NODENAME"), &item{name: "RABBITMQ_NODENAME", value: "rabbit", at: p.m.at})
	if node.value == "rabbit" && !long {
		node.value += "@" + podName
	}
	return node, long, p.m.complete && p.m.node.prefix.at == node.at && strings.Contains(node.value, "@")
}

// checkJoinTargets reports a join_cluster that names a pod by a short name although the nodes have long ones.
func (p pods) checkJoinTargets() {
	if p.c.env.get("RABBITMQ_USE_LONGNAME") != "true" || !strings.Contains(strings.ReplaceAll(p.m.node.written.value, podName, ""), ".") {
		return
	}
	for _, l := range p.m.node.targets {
		if !strings.Contains(l.host, ".") && !unset(l.host) {
			p.suspect(p.m, l.item, "the nodes have long names, so none is called %s and the join fails; they are simulated as one cluster", short(l.id+"@"+l.host))
		}
	}
}

// checkNodeHost reports nodes whose names the others cannot resolve.
func (p pods) checkNodeHost() {
	node, long, ok := p.nodeName()
	_, host, _ := strings.Cut(node.value, "@")
	switch {
	case !ok:
	case !long && (strings.Contains(strings.ReplaceAll(host, podName, ""), ".") || host == podAddress):
		p.broken(p.m, node, "a name with dots needs RABBITMQ_USE_LONGNAME=true, without which other nodes and rabbitmqctl do not reach the node; it is simulated as reachable")
	case p.c.numbered && strings.HasPrefix(host, podName):
		p.checkLink(link{host: strings.Replace(host, podName, p.c.name+"-0", 1), item: node})
	}
}

// checkDiscoveredNames reports nodes that have other names than those which peer discovery builds from the endpoints.
func (p pods) checkDiscoveredNames(settings items) {
	node, _, ok := p.nodeName()
	kind := cmp.Or(p.c.env.get("K8S_ADDRESS_TYPE"), settings.get("cluster_formation.k8s.address_type"), "ip")
	suffix := cmp.Or(p.c.env.get("K8S_HOSTNAME_SUFFIX"), settings.get("cluster_formation.k8s.hostname_suffix"))
	_, domain, named := strings.Cut(node.value, podName)
	if ok && (named && (kind == "ip" || kind == "hostname" && domain != suffix && (!unset(domain+suffix) || suffix == "" || domain == "")) || kind == "hostname" && strings.Contains(node.value, podAddress)) {
		p.broken(p.m, node, "address_type and hostname_suffix make peer discovery look for other node names than this one; the nodes are simulated as one cluster")
	}
}
