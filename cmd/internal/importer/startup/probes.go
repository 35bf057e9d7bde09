package startup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// This file finds the probes that keep the pods of Kafka from ever becoming ready.

// containerPort returns the number of a port that a workload names by its number or by its name.
func containerPort(workload *source.Tree, port string) string {
	for _, c := range manifest.PodOf(workload).Items("containers") {
		for _, declared := range c.Items("ports") {
			if port != "" && declared.Str("name") == port {
				return declared.Str("containerPort")
			}
		}
	}
	return port
}

var brokerRequest = lazyregexp.New(`kafka-[\w-]+(\.sh)?\s.*--bootstrap-server`)

// checkProbes reports a probe that never succeeds.
func (p pods) checkProbes() {
	m := p.Configured()
	containers := manifest.PodOf(p.Workload).Items("containers")
	if m.Model != "kafka" || m.Role != "broker" || len(containers) != 1 || m.UnreadImage || m.UnreadCommand {
		return
	}
	p.checkAdvertisedWait(m, containers[0])
	if len(m.Listens()) == 0 {
		return
	}
	controllers := strings.Split(strings.ToUpper(m.Items.Get("controller.listener.names")), ",")
	for _, name := range []string{"startupProbe", "readinessProbe", "livenessProbe"} {
		probe, it := containers[0].Peek(name), source.Item{Name: name, At: containers[0].PlaceOf(name)}
		port := containerPort(p.Workload, probe.Str("tcpSocket", "port")+probe.Str("httpGet", "port"))
		ofBroker := slices.ContainsFunc(deployment.ListenersOf(m.Items.Get("listeners")), func(l deployment.Listener) bool {
			return l.Port == port && !slices.Contains(controllers, l.Name)
		})
		// Since KAFKA-14658, a broker opens its ports only when it has caught up with the controllers.
		opensLate := m.Version.Latest || models.CompareVersions(m.Version.Number, "3.5") >= 0
		switch listens := slices.Contains(m.Listens(), port); {
		case source.Digits.MatchString(port) && !listens && !p.configures(port):
			p.r.broken(p.Machine, it, "the server does not listen on port %s, so the probe never succeeds; the pod is simulated as running", port)
		case listens && probe.Has("httpGet"):
			p.r.broken(p.Machine, it, "Kafka does not answer HTTP, so the probe never succeeds; the pod is simulated as running")
		case waitsForQuorum(m, name, probe, ofBroker, opensLate):
			p.checkQuorumWait(m, it)
			return
		}
	}
}

// waitsForQuorum says that a probe of a combined server succeeds only when the controllers have a quorum.
func waitsForQuorum(m *deployment.Machine, name string, probe *source.Tree, ofBroker, opensLate bool) bool {
	return name != "livenessProbe" && deployment.IsBroker(m) && deployment.IsController(m) &&
		((ofBroker && opensLate) || brokerRequest.MatchString(source.Words(probe.Peek("exec", "command"))))
}

// configures says that a variable or the command of the container has a port, as for JMX or an agent.
func (p pods) configures(port string) bool {
	return strings.Contains(shell.Joined(p.Container.CommandLine()), port) || slices.ContainsFunc(p.Container.Env, func(it source.Item) bool {
		return (strings.Contains(it.Value, port) && !strings.Contains(it.Name, "ADVERTISED")) || (source.Unset(it.Value) && strings.Contains(it.Name, "PORT"))
	})
}

// checkQuorumWait reports a KRaft quorum that forms only when its pods are ready, while their probe waits for the quorum.
func (p pods) checkQuorumWait(m *deployment.Machine, probe source.Item) {
	links := deployment.LinksOf(m.Items.Find("controller.quorum.voters"))
	if len(links) > 1 && p.Container.Numbered && p.Container.Replicas.Num(1) >= len(links) &&
		cmp.Or(p.Workload.Str("spec", "podManagementPolicy"), "OrderedReady") == "OrderedReady" {
		p.r.suspect(p.Machine, probe,
			"the first pod becomes ready only with a majority of the controllers, and the StatefulSet creates the others only after that; "+
				"set podManagementPolicy: Parallel")
		return
	}
	for _, l := range links {
		labels := strings.Split(l.Host, ".")
		name := labels[0]
		if len(labels) > 1 && podOfSet.MatchString(name) && p.Container.Numbered && labels[1] == p.Workload.Str("spec", "serviceName") {
			name = labels[1]
			if len(links) == 1 && len(labels) > 4 { // the pod's own full name is in its /etc/hosts
				return
			}
		}
		if p.needsReadiness(name) {
			p.r.suspect(p.Machine, probe,
				"a pod becomes ready only when it reaches the controllers, and the Service %s leads only to ready pods; set publishNotReadyAddresses: true",
				source.Short(name))
			return
		}
	}
}

// needsReadiness says that a name is that of a Service which leads to the pods only when they are ready.
func (p pods) needsReadiness(name string) bool {
	services := sliceutil.Filter(p.around("Service"), func(t *source.Tree) bool { return source.NameOf(t) == name && manifest.Selects(t, p.Workload) })
	return len(services) > 0 && name != p.Container.Hostname && !p.resolvesItself() && !slices.ContainsFunc(services, func(t *source.Tree) bool {
		return cmp.Or(t.Str("spec", "publishNotReadyAddresses"), t.Str("metadata", "annotations",
			"service.alpha.kubernetes.io/tolerate-unready-endpoints"), "false") != "false"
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
func (p pods) checkAdvertisedWait(m *deployment.Machine, container *source.Tree) {
	advertised := m.Items.Get("advertised.listeners")
	bound := deployment.ListenersOf(cmp.Or(m.Items.Get("listeners"), advertised))
	for _, name := range []string{"startupProbe", "readinessProbe"} {
		request := topicsRequest.FindStringSubmatch(source.Words(container.Peek(name, "exec", "command")))
		for _, l := range deployment.ListenersOf(advertised) {
			service := serviceAddress.FindStringSubmatch(l.Host)
			if request != nil && service != nil && p.needsReadiness(service[1]) &&
				slices.ContainsFunc(bound, func(b deployment.Listener) bool { return b.Name == l.Name && b.Port == request[1] }) {
				p.r.suspect(p.Machine, source.Item{Name: name, At: container.PlaceOf(name)},
					"the probe connects to the advertised address, and the Service %s leads only to ready pods, "+
						"so the pod never becomes ready; set publishNotReadyAddresses: true", service[1])
				return
			}
		}
	}
}
