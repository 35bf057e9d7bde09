package importer

import (
	"cmp"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/i18n"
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

// check warns of what keeps the servers of a workload from starting, or from reaching the others.
func (p pods) check() {
	m := *p.m
	m.items = slices.Concat(m.defaults, m.items)
	links := slices.Concat(m.links(), linksOf(m.items.find("dLegerPeers")), linksOf(m.items.find("controllerAddr")))
	if l, ok := m.interBroker(); ok && m.model == "kafka" && m.role == "broker" && p.c.replicas.num(1) > 1 {
		links = append(links, l)
	}
	for _, l := range links {
		if why := p.unreachable(l); !why.IsZero() && l.item.from == "" {
			p.broken(p.m, l.item, "%s, so this address reaches no server; the cluster is simulated as if it did", why)
		}
	}
	switch image := cmp.Or(p.c.knownImage(), &preset{}).Name; {
	case image == "confluentinc/cp-kafka":
		p.checkServiceLinks()
	case image == "rabbitmq" && p.c.replicas.num(1) > 1 && slices.ContainsFunc(m.items, discoversPeers):
		p.checkDiscovery(m.items)
	}
}

// around returns the given resources of some kinds, and those in neighbouring files.
func (p pods) around(kinds ...string) []*tree {
	all, folders := slices.Concat(p.resources, p.neighbours()), map[string]bool{}
	for _, other := range p.pods {
		folders[filepath.Dir(other.workload.at.File)] = true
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
	podOfSet    = regexp.MustCompile(`^(.+)-(\d{1,3})$`)
	clusterHost = regexp.MustCompile(`^[a-z0-9-]+$|\.svc(\.|$)`)
)

// unreachable returns why the cluster's DNS does not lead from an address to a server; the zero Text if it may.
func (p pods) unreachable(l link) (why result.Text) {
	services, labels := p.around("Service"), strings.Split(l.host, ".")
	if unset(l.host) || loopback(l.host) || net.ParseIP(l.host) != nil || podOf(p.workload).has("hostAliases") ||
		podOf(p.workload).has("dnsConfig") || podOf(p.workload).str("hostNetwork") == "true" || p.mentions("resolv.conf") || p.mentions("/etc/hosts") {
		return why
	}
	// The names in a chart depend on those of the release and of its namespace, which are not known.
	sure := len(services) > 0 && !strings.Contains(filepath.ToSlash(p.workload.at.File), "templates/")
	named := only(services, isNamed("Service", labels[0]))
	var set *tree
	pod := podOfSet.FindStringSubmatch(labels[0])
	if pod != nil && (len(named) == 0 || len(labels) > 1 && slices.ContainsFunc(services, isNamed("Service", labels[1]))) {
		set = cmp.Or(closest(only(p.resources, isNamed("StatefulSet", pod[1])), namespaceOf(p.workload))...)
	}
	if set != nil {
		index, _ := strconv.Atoi(pod[2])
		replicas, service := set.num(1, "spec", "replicas")+set.num(0, "spec", "ordinals", "start"), set.str("spec", "serviceName")
		named = only(services, isNamed("Service", service))
		switch {
		case unset(service+set.str("spec", "replicas")) || len(labels) == 1 && set == p.workload && replicas == 1:
		case index >= replicas:
			return i18n.Textf("the StatefulSet %s has no pod %s", short(pod[1]), short(labels[0]))
		case len(labels) == 1 || labels[1] != service:
			return i18n.Textf("other pods find this one only as %s", short(labels[0]+"."+cmp.Or(service, "SERVICE")))
		case sure && len(named) == 0:
			return i18n.Textf("no Service is called %s", short(service))
		case len(named) > 0 && !slices.ContainsFunc(named, func(t *tree) bool { return selects(t, set) }):
			return i18n.Textf("the Service %s does not select the pods of %s", short(service), short(pod[1]))
		case sure && len(labels) > 2 && namespaceOf(set) != "" && !unset(namespaceOf(set)) && labels[2] != namespaceOf(set):
			return i18n.Textf("%s is in the namespace %s", short(pod[1]), short(namespaceOf(set)))
		}
		return why
	}
	role := map[string]string{"zookeeper.connect": "zookeeper", "namesrvAddr": "namesrv"}[l.item.name]
	switch service := cmp.Or(closest(named, namespaceOf(p.workload))...); {
	case !clusterHost.MatchString(l.host):
	case service == nil && sure && pod == nil && slices.ContainsFunc(p.machines, func(m *machine) bool { return m.role == role }):
		return i18n.Textf("no Service is called %s", short(labels[0]))
	case service == nil || service.str("spec", "type") == "ExternalName":
	case sure && len(labels) > 1 && namespaceOf(service) != "" && !unset(namespaceOf(service)) &&
		!slices.ContainsFunc(named, func(t *tree) bool { return namespaceOf(t) == labels[1] }):
		return i18n.Textf("%s is in the namespace %s", short(labels[0]), short(namespaceOf(service)))
	case len(service.pairs("spec", "selector")) > 0 && slices.ContainsFunc(p.pods, func(o pods) bool { return o.m.role == cmp.Or(role, p.m.role) }) &&
		!slices.ContainsFunc(p.around("StatefulSet", "Deployment", "DaemonSet", "ReplicationController", "ReplicaSet", "DeploymentConfig", "Pod"), func(t *tree) bool {
			return slices.ContainsFunc(named, func(s *tree) bool { return selects(s, t) })
		}):
		return i18n.Textf("the Service %s selects no pod", short(labels[0]))
	case service.str("spec", "clusterIP") != "None" && digits.MatchString(l.port) && !slices.ContainsFunc(named, func(t *tree) bool {
		return slices.ContainsFunc(t.items("spec", "ports"), func(port *tree) bool { return port.str("port") == l.port || unset(port.str("port")) })
	}):
		return i18n.Textf("the Service %s has no port %s", short(labels[0]), l.port)
	}
	return why
}

// checkServiceLinks warns of a Service whose variables keep Confluent's image from starting.
func (p pods) checkServiceLinks() {
	t := p.resource(p.workload, "Service", "kafka")
	if t != nil && t.str("spec", "clusterIP") != "None" && t.str("spec", "type") != "ExternalName" && namespaceOf(t) == namespaceOf(p.workload) &&
		podOf(p.workload).str("enableServiceLinks") != "false" && len(p.c.commandLine()) == 0 && !p.c.env.has("KAFKA_PORT") {
		p.suspect(p.m, item{name: "kafka", at: t.at}, "this Service gives pods that start after it the variable KAFKA_PORT, with which Confluent's image exits; set enableServiceLinks: false")
	}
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
	if pod := podOf(p.workload); !pod.has("serviceAccountName") && !pod.has("serviceAccount") && len(p.around("RoleBinding", "ClusterRoleBinding")) == 0 {
		p.suspect(p.m, *backend, "no role allows the pods to list endpoints, which peer discovery needs; the nodes are simulated as one cluster")
	}
}

// checkDiscoveredNames warns of nodes that have other names than those which peer discovery builds from the endpoints.
func (p pods) checkDiscoveredNames(settings items) {
	node := p.c.env.find("RABBITMQ_NODENAME")
	if node == nil || !p.m.complete {
		return
	}
	kind := cmp.Or(p.c.env.get("K8S_ADDRESS_TYPE"), settings.get("cluster_formation.k8s.address_type"))
	suffix := cmp.Or(p.c.env.get("K8S_HOSTNAME_SUFFIX"), settings.get("cluster_formation.k8s.hostname_suffix"))
	_, domain, named := strings.Cut(node.value, podName)
	if named && (kind == "ip" || kind == "hostname" && domain != suffix && (!unset(domain+suffix) || suffix == "")) || kind == "hostname" && strings.Contains(node.value, podAddress) {
		p.broken(p.m, *node, "address_type and hostname_suffix make peer discovery look for other node names than this one; the nodes are simulated as one cluster")
	}
	if (domain != "" || strings.Contains(node.value, podAddress)) && cmp.Or(p.c.env.get("RABBITMQ_USE_LONGNAME"), "false") == "false" && !p.mentions("use_longname=") {
		p.broken(p.m, *node, "a name with dots needs RABBITMQ_USE_LONGNAME=true, without which other nodes and rabbitmqctl do not reach the node; it is simulated as reachable")
	}
}
