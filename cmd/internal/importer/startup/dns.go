package startup

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// This file follows an address through the DNS of a Kubernetes cluster.

// lookup is an address that a pod resolves.
type lookup struct {
	pods
	host, port string
	role       string   // of the server that it should lead to
	labels     []string // of the host, as far as they are known
	pod        []string // the match of podOfSet in the first label
	services   []*source.Tree
	sure       bool // the names of all Services are known
}

// unreachable returns why the cluster's DNS does not lead from an address to a server; the zero Text if it may. absent
// says that a resource which is not among the files can remove the reason.
func (p pods) unreachable(l deployment.Link) (why result.Text, absent bool) {
	services, labels := p.around("Service"), strings.Split(l.Host, ".")
	if i := slices.IndexFunc(labels, source.Unset); i > 1 { // the namespace is not known
		labels = labels[:i]
	} else if i >= 0 || deployment.Loopback(l.Host) || net.ParseIP(l.Host) != nil {
		return why, false
	}
	if p.resolvesItself() {
		return why, false
	}
	q := lookup{pods: p, host: l.Host, port: l.Port, role: linkRoles[l.Item.Name], labels: labels, services: services}
	// The names in a chart depend on those of the release and of its namespace, which are not known.
	q.sure = len(services) > 0 && p.r.Out.Rendered[p.Workload.At.File] == nil
	q.pod = podOfSet.FindStringSubmatch(labels[0])
	named := sliceutil.Filter(services, manifest.IsNamed("Service", labels[0]))
	if q.pod != nil && (len(named) == 0 || (len(labels) > 1 && slices.ContainsFunc(services, manifest.IsNamed("Service", labels[1])))) {
		if set := cmp.Or(manifest.Closest(sliceutil.Filter(p.r.manifests.Resources(), manifest.IsNamed("StatefulSet", q.pod[1])),
			source.NamespaceOf(p.Workload))...); set != nil {
			return q.toPod(set)
		}
	}
	return q.toName(named)
}

// toPod is unreachable for the name of a pod of a StatefulSet.
func (q lookup) toPod(set *source.Tree) (why result.Text, absent bool) {
	index, _ := strconv.Atoi(q.pod[2])
	replicas, service := set.Num(1, "spec", "replicas")+set.Num(0, "spec", "ordinals", "start"), set.Str("spec", "serviceName")
	named := sliceutil.Filter(q.services, manifest.IsNamed("Service", service))
	switch {
	case source.Unset(service+set.Str("spec", "replicas")) || (len(q.labels) == 1 && set == q.Workload && replicas == 1):
	case index >= replicas:
		why = i18n.Textf("the StatefulSet %s has no pod %s", source.Short(q.pod[1]), source.Short(q.labels[0]))
	case len(q.labels) == 1 || q.labels[1] != service:
		why = i18n.Textf("other pods find this one only as %s", source.Short(q.labels[0]+"."+cmp.Or(service, "SERVICE")))
	case q.sure && len(named) == 0 && (replicas > 1 || set != q.Workload || len(q.labels) < 5): // its own full name is in its /etc/hosts
		return i18n.Textf("no Service is called %s", source.Short(service)), true
	case len(named) > 0 && !slices.ContainsFunc(named, func(t *source.Tree) bool { return manifest.Selects(t, set) }):
		why = i18n.Textf("the Service %s does not select the pods of %s", source.Short(service), source.Short(q.pod[1]))
	case q.sure && len(q.labels) > 2 && source.NamespaceOf(set) != "" && !source.Unset(source.NamespaceOf(set)) && q.labels[2] != source.NamespaceOf(set):
		return i18n.Textf("%s is in the namespace %s", source.Short(q.pod[1]), source.Short(source.NamespaceOf(set))), true
	default:
		why = q.closedPort(q.role, q.port, func(t *source.Tree) bool { return t == set })
	}
	return why, false
}

// ofPod says that the host has the form POD.SERVICE.NAMESPACE.svc.
func (q lookup) ofPod() bool { return len(q.labels) > 3 && q.labels[3] == "svc" }

// hasRole says that some pods run a server of a role.
func (q lookup) hasRole(role string) bool {
	return slices.ContainsFunc(q.r.Out.Pods, func(o deployment.Pods) bool { return o.Machine.Role == role })
}

// namesMissingSet says that the host is a pod behind the workload's own Service, of a StatefulSet that no file has.
func (q lookup) namesMissingSet() bool {
	behindOwn := (q.ofPod() || len(q.labels) == 2) && q.labels[1] == q.Workload.Str("spec", "serviceName")
	return q.pod != nil && behindOwn && !slices.ContainsFunc(q.around("StatefulSet"), manifest.IsNamed("StatefulSet", q.pod[1])) &&
		!source.Unset(source.NameOf(q.Workload))
}

// namesHostname says that the host begins with the hostname: of a pod.
func (q lookup) namesHostname() bool {
	return slices.ContainsFunc(q.r.Out.Pods, func(o deployment.Pods) bool {
		return o.Container.Hostname == q.labels[0] && (len(q.labels) > 1 || o.Machine == q.Machine)
	})
}

// toName is unreachable for any other name. named are the Services that have it.
func (q lookup) toName(named []*source.Tree) (why result.Text, absent bool) {
	name := q.labels[0]
	switch service := cmp.Or(manifest.Closest(named, source.NamespaceOf(q.Workload))...); {
	case q.sure && service == nil && q.namesMissingSet():
		return i18n.Textf("no pod is called %s", source.Short(name)), true
	case !clusterHost.MatchString(q.host) || (service.Str("spec", "clusterIP") != "None" && q.namesHostname()):
	case q.ofPod():
		if q.sure && slices.ContainsFunc(q.r.Out.Pods, func(o deployment.Pods) bool { return source.NameOf(o.Workload) == name }) {
			why = i18n.Textf("no pod is called %s", source.Short(name))
		}
	case service != nil:
		return q.toService(service, named)
	case q.sure && (q.pod == nil || len(q.labels) == 1) && slices.ContainsFunc(q.r.Out.Machines, func(m *deployment.Machine) bool { return m.Role == q.role }):
		return i18n.Textf("no Service is called %s", source.Short(name)), true
	}
	return why, false
}

// selectedBy returns a test for the workloads that one of some Services selects.
func selectedBy(services []*source.Tree) func(*source.Tree) bool {
	return func(t *source.Tree) bool {
		return slices.ContainsFunc(services, func(s *source.Tree) bool { return manifest.Selects(s, t) })
	}
}

// toService is unreachable for the name of a Service. named are it and its namesakes.
func (q lookup) toService(service *source.Tree, named []*source.Tree) (why result.Text, absent bool) {
	kinds := []string{"StatefulSet", "Deployment", "DaemonSet", "ReplicationController", "ReplicaSet", "DeploymentConfig", "Pod"}
	switch namespace := source.NamespaceOf(service); {
	case service.Str("spec", "type") == "ExternalName":
	case q.sure && len(q.labels) > 1 && namespace != "" && !source.Unset(namespace) &&
		!slices.ContainsFunc(named, func(t *source.Tree) bool { return source.NamespaceOf(t) == q.labels[1] }):
		return i18n.Textf("%s is in the namespace %s", source.Short(q.labels[0]), source.Short(namespace)), true
	case len(service.Pairs("spec", "selector")) > 0 && q.hasRole(cmp.Or(q.role, q.Machine.Role)) && !slices.ContainsFunc(q.around(kinds...), selectedBy(named)):
		return i18n.Textf("the Service %s selects no pod", source.Short(q.labels[0])), true
	case service.Str("spec", "clusterIP") == "None":
		why = q.closedPort(q.role, q.port, selectedBy(named))
	case source.Digits.MatchString(q.port):
		var ports []*source.Tree
		for _, t := range named {
			ports = append(ports,
				sliceutil.Filter(t.Items("spec", "ports"), func(port *source.Tree) bool { return port.Str("port") == q.port || source.Unset(port.Str("port")) })...)
		}
		if len(ports) == 0 {
			return i18n.Textf("the Service %s has no port %s", source.Short(q.labels[0]), q.port), false
		}
		why = q.closedPort(q.role, cmp.Or(ports[0].Str("targetPort"), ports[0].Str("port")), selectedBy(named))
		if len(named) == 1 && !service.Has("spec", "selector") && len(q.around("Endpoints", "EndpointSlice")) == 0 && q.hasRole(q.role) {
			return i18n.Textf("the Service %s selects no pod", source.Short(q.labels[0])), true
		}
	}
	return why, false
}

// closedPort says that no server of a role in the selected workloads listens on a port; the zero Text if one may.
func (p pods) closedPort(role, port string, selected func(*source.Tree) bool) (why result.Text) {
	for _, o := range p.r.Out.Pods {
		if o.Machine.Role != role || !selected(o.Workload) {
			continue
		}
		number, open := containerPort(o.Workload, port), o.Configured().Listens()
		if !o.Machine.Complete || len(manifest.PodOf(o.Workload).Items("containers")) > 1 ||
			!source.Digits.MatchString(number) || len(open) == 0 || source.Unset(strings.Join(open, " ")) || slices.Contains(open, number) {
			return result.Text{}
		}
		why = notListening(o.Machine, number)
	}
	return why
}
