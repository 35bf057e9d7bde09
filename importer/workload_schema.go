package importer

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/result"
)

// This file compares a workload with the API of Kubernetes. A key that is misspelt or wrongly indented often looks harmless.

var (
	containerSchema = anyOf(`name image imagePullPolicy command args workingDir ports env envFrom resources resizePolicy restartPolicy(Rules)?
		volume(Mounts|Devices) (liveness|readiness|startup)Probe lifecycle terminationMessage(Path|Policy) securityContext stdin(Once)? tty`)
	podSchema = anyOf(`volumes containers (init|ephemeral)Containers restartPolicy (terminationGracePeriod|activeDeadline)Seconds dns(Policy|Config)
		node(Selector|Name) serviceAccount(Name)? automountServiceAccountToken host(Network|PID|IPC|Users|Aliases|name|nameOverride)
		shareProcessNamespace securityContext imagePullSecrets subdomain affinity schedulerName tolerations priority(ClassName)?
		(readiness|scheduling)Gates runtimeClassName enableServiceLinks preemptionPolicy overhead topologySpreadConstraints
		setHostnameAsFQDN os resource(s|Claims)`)
	removedAPI    = anyOf(`(apps|extensions)/v1beta[12]`)
	resourceName  = lazyregexp.New(`^[a-z0-9.-]*$`)
	portName      = lazyregexp.New(`^[a-z0-9-]{0,15}$`)
	namespaceName = lazyregexp.New(`^[a-z0-9-]{0,63}$`)
	quantity      = lazyregexp.New(`^([\d.]+([KMGTPE]i|[numkMGTPE]|[eE][-+]?\d+)?)?$`)
	// memoryQuantity lacks the suffix m, which means thousandths of a byte.
	memoryQuantity = lazyregexp.New(`^([\d.]+([KMGTPE]i|[kMGTPE]|[eE]\+?\d+)?)?$`)
)

// checkSchema names the keys that a pod or a container does not have, and passes the values that are not valid to reject.
func (p pods) checkSchema(reject func(Place, string, result.Text)) {
	t, pod := p.workload, podOf(p.workload)
	if strings.HasSuffix(t.at.File, ".tf") { // Terraform has a schema of its own
		return
	}
	keys := func(t *tree, schema *lazyregexp.Regexp) {
		for _, k := range t.pairs() {
			if !schema.MatchString(k.name) && !unset(k.name) && k.value.kind != null {
				p.assume(p.m.model, k.at, k.name, "Kubernetes has no such key at this level, and rejects or drops it; it was left out")
			}
		}
	}
	form := func(t *tree, name string, valid *lazyregexp.Regexp) {
		if v := t.peek(name); malformed(v, valid) {
			reject(v.at, name, i18n.T("the value is not valid here"))
		}
	}
	if v := t.peek("apiVersion"); removedAPI.MatchString(v.str()) && (p.rendered[t.at.File] == nil || fixesAPI(p.fromDisk(t.at.File).text, v.text)) {
		p.warn(v.at, "apiVersion", "Kubernetes 1.16 and later reject %s; an older cluster is assumed", v.text)
	}
	keys(pod, podSchema)
	for _, k := range invalidValues(t) {
		reject(k.value.at, k.name, i18n.T("the value is not valid here"))
	}
	if t.str("apiVersion") == "apps/v1" {
		form(pod, "restartPolicy", anyOf(`(Always)?`))
	}
	for _, c := range slices.Concat(pod.items("initContainers"), pod.items("containers")) {
		keys(c, containerSchema)
		for _, port := range c.items("ports") {
			form(port, "name", portName)
		}
		if at := excessiveRequest(c); !at.IsZero() {
			reject(at, "resources", i18n.T("the memory request exceeds the limit"))
		}
	}
}

// fixesAPI says that a chart's template names an API version and does not choose it by the cluster's version.
func fixesAPI(template, version string) bool {
	return strings.Contains(template, "apiVersion: "+version) && !strings.Contains(template, ".Capabilities")
}

// excessiveRequest returns the place of a request for memory that exceeds the limit, or zero.
func excessiveRequest(t *tree) Place {
	request, _ := bytesOf(t.str("resources", "requests", "memory"))
	if limit, ok := bytesOf(t.str("resources", "limits", "memory")); ok && request > limit {
		return t.peek("resources", "requests", "memory").place()
	}
	return Place{}
}

// malformed says that a value is neither valid nor a placeholder.
func malformed(v *tree, valid *lazyregexp.Regexp) bool {
	return v != nil && v.kind == scalar && !valid.MatchString(strings.TrimSpace(v.text)) && !unset(v.text) &&
		!strings.ContainsAny(v.text, "$<%") && !strings.Contains(v.text, "RELEASE-NAME") && !strings.Contains(v.text, "NAMESPACE")
}

// invalidValues returns the names and quantities that Kubernetes rejects in a workload or an operator's resource.
func invalidValues(resource *tree) (out []key) {
	check := func(t *tree, valid *lazyregexp.Regexp, names ...string) {
		for _, k := range t.pairs() {
			if slices.Contains(names, k.name) && malformed(k.value, valid) {
				out = append(out, k)
			}
		}
	}
	check(resource.peek("metadata"), resourceName, "name")
	check(resource.peek("metadata"), namespaceName, "namespace")
	resource.peek("spec").walk(func(t *tree) {
		check(t.peek("limits"), memoryQuantity, "memory")
		check(t.peek("limits"), quantity, "cpu")
		check(t.peek("requests"), quantity, "cpu", "memory", "storage")
		check(t.peek("persistence"), quantity, "storage")
		check(t, quantity, "dataVolumeCapacity", "logVolumeCapacity", "sizeLimit")
		if kind := t.peek("type"); kind != nil && kind.text == "persistent-claim" {
			check(t, quantity, "size")
		}
	})
	return out
}

// checkResource warns of the invalid names and quantities in a resource of a broker's operator.
func (r *reader) checkResource(t *tree) {
	if !brokerGroup.MatchString(kindOf(t)) || harmlessKind.MatchString(t.str("kind")) {
		return
	}
	for _, k := range invalidValues(t) {
		r.assume("", k.value.at, k.name, "Kubernetes does not accept this value; the resource is simulated as if it did")
	}
}
