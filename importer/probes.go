package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file finds the probes that keep the pods of Kafka from ever becoming ready.

// containerPort returns the number of a port that a workload names by its number or by its name.
func containerPort(workload *tree, port string) string {
	for _, c := range podOf(workload).items("containers") {
		for _, declared := range c.items("ports") {
			if port != "" && declared.str("name") == port {
				return declared.str("containerPort")
			}
		}
	}
	return port
}

var brokerRequest = lazyregexp.New(`kafka-[\w-]+(\.sh)?\s.*--bootstrap-server`)

// checkProbes reports a probe that never succeeds. m has the settings of the server with its defaults.
func (p pods) checkProbes(m *machine) {
	containers := podOf(p.workload).items("containers")
	if m.model != "kafka" || m.role != "broker" || len(containers) != 1 || m.unreadImage || m.unreadCommand {
		return
	}
	if p.checkAdvertisedWait(m, containers[0]); len(m.listens()) == 0 {
		return
	}
	controllers := strings.Split(strings.ToUpper(m.items.get("controller.listener.names")), ",")
	for _, name := range []string{"startupProbe", "readinessProbe", "livenessProbe"} {
		probe, it := containers[0].peek(name), item{name: name, at: containers[0].placeOf(name)}
		port := containerPort(p.workload, probe.str("tcpSocket", "port")+probe.str("httpGet", "port"))
		ofBroker := slices.ContainsFunc(listenersOf(m.items.get("listeners")), func(l listener) bool { return l.port == port && !slices.Contains(controllers, l.name) })
		// Since KAFKA-14658, a broker opens its ports only when it has caught up with the controllers.
		opensLate := m.version.latest || models.CompareVersions(m.version.number, "3.5") >= 0
		switch listens := slices.Contains(m.listens(), port); {
		case digits.MatchString(port) && !listens && !p.configures(port):
			p.broken(p.m, it, "the server does not listen on port %s, so the probe never succeeds; the pod is simulated as running", port)
		case listens && probe.has("httpGet"):
			p.broken(p.m, it, "Kafka does not answer HTTP, so the probe never succeeds; the pod is simulated as running")
		case name != "livenessProbe" && isBroker(m) && isController(m) && (ofBroker && opensLate || brokerRequest.MatchString(words(probe.peek("exec", "command")))):
			p.checkQuorumWait(m, it)
			return
		}
	}
}

// configures says that a variable or the command of the container has a port, as for JMX or an agent.
func (p pods) configures(port string) bool {
	return strings.Contains(joined(p.c.commandLine()), port) || slices.ContainsFunc(p.c.env, func(it item) bool {
		return strings.Contains(it.value, port) && !strings.Contains(it.name, "ADVERTISED") || unset(it.value) && strings.Contains(it.name, "PORT")
	})
}

// checkQuorumWait reports a KRaft quorum that forms only when its pods are ready, while their probe waits for the quorum.
func (p pods) checkQuorumWait(m *machine, probe item) {
	links := linksOf(m.items.find("controller.quorum.voters"))
	if len(links) > 1 && p.c.numbered && p.c.replicas.num(1) >= len(links) && cmp.Or(p.workload.str("spec", "podManagementPolicy"), "OrderedReady") == "OrderedReady" {
		p.suspect(p.m, probe, "the first pod becomes ready only with a majority of the controllers, and the StatefulSet creates the others only after that; set podManagementPolicy: Parallel")
		return
	}
	for _, l := range links {
		labels := strings.Split(l.host, ".")
		name := labels[0]
		if len(labels) > 1 && podOfSet.MatchString(name) && p.c.numbered && labels[1] == p.workload.str("spec", "serviceName") {
			if name = labels[1]; len(links) == 1 && len(labels) > 4 { // the pod's own full name is in its /etc/hosts
				return
			}
		}
		if p.needsReadiness(name) {
			p.suspect(p.m, probe, "a pod becomes ready only when it reaches the controllers, and the Service %s leads only to ready pods; set publishNotReadyAddresses: true", short(name))
			return
		}
	}
}

// needsReadiness says that a name is that of a Service which leads to the pods only when they are ready.
func (p pods) needsReadiness(name string) bool {
	services := only(p.around("Service"), func(t *tree) bool { return nameOf(t) == name && selects(t, p.workload) })
	return len(services) > 0 && name != p.c.hostname && !p.resolvesItself() && !slices.ContainsFunc(services, func(t *tree) bool {
		return cmp.Or(t.str("spec", "publishNotReadyAddresses"), t.str("metadata", "annotations", "service.alpha.kubernetes.io/tolerate-unready-endpoints"), "false") != "false"
	})
}

var (
	// topicsRequest matches a command whose result is that of kafka-topics, with the port to which it connects.
	topicsRequest = lazyregexp.New(`^[^|;]*kafka-topics(?:\.sh)?\s[^|;]*--bootstrap-server[ =][\w.-]+:(\d+)[^|;\n]*\s*$`)
	// serviceAddress matches the address of a Service, with its name.
	serviceAddress = lazyregexp.New(`^([\w-]+)(?:\.[\w-]+\.svc(?:\.cluster\.local)?)?$`)
)

// checkAdvertisedWait reports a probe that needs its own pod to be ready. The admin client asks the bootstrap server only
// for the advertised addresses, and sends its request to one of those (AdminMetadataManager.isReady).
func (p pods) checkAdvertisedWait(m *machine, container *tree) {
	advertised := m.items.get("advertised.listeners")
	bound := listenersOf(cmp.Or(m.items.get("listeners"), advertised))
	for _, name := range []string{"startupProbe", "readinessProbe"} {
		request := topicsRequest.FindStringSubmatch(words(container.peek(name, "exec", "command")))
		for _, l := range listenersOf(advertised) {
			service := serviceAddress.FindStringSubmatch(l.host)
			if request != nil && service != nil && p.needsReadiness(service[1]) &&
				slices.ContainsFunc(bound, func(b listener) bool { return b.name == l.name && b.port == request[1] }) {
				p.suspect(p.m, item{name: name, at: container.placeOf(name)}, "the probe connects to the advertised address, and the Service %s leads only to ready pods, so the pod never becomes ready; set publishNotReadyAddresses: true", service[1])
				return
			}
		}
	}
}
