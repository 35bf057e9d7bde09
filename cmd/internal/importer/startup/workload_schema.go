package startup

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/result"
)

// This file compares a workload with the API of Kubernetes. A key that is misspelt or wrongly indented often looks harmless.

var (
	containerSchema = source.AnyOf(`name image imagePullPolicy command args workingDir ports env envFrom resources resizePolicy restartPolicy(Rules)?
		volume(Mounts|Devices) (liveness|readiness|startup)Probe lifecycle terminationMessage(Path|Policy) securityContext stdin(Once)? tty`)
	podSchema = source.AnyOf(`volumes containers (init|ephemeral)Containers restartPolicy (terminationGracePeriod|activeDeadline)Seconds dns(Policy|Config)
		node(Selector|Name) serviceAccount(Name)? automountServiceAccountToken host(Network|PID|IPC|Users|Aliases|name|nameOverride)
		shareProcessNamespace securityContext imagePullSecrets subdomain affinity schedulerName tolerations priority(ClassName)?
		(readiness|scheduling)Gates runtimeClassName enableServiceLinks preemptionPolicy overhead topologySpreadConstraints
		setHostnameAsFQDN os resource(s|Claims)`)
	removedAPI    = source.AnyOf(`(apps|extensions)/v1beta[12]`)
	resourceName  = lazyregexp.New(`^[a-z0-9.-]*$`)
	portName      = lazyregexp.New(`^[a-z0-9-]{0,15}$`)
	namespaceName = lazyregexp.New(`^[a-z0-9-]{0,63}$`)
	quantity      = lazyregexp.New(`^([\d.]+([KMGTPE]i|[numkMGTPE]|[eE][-+]?\d+)?)?$`)
	// memoryQuantity lacks the suffix m, which means thousandths of a byte.
	memoryQuantity = lazyregexp.New(`^([\d.]+([KMGTPE]i|[kMGTPE]|[eE]\+?\d+)?)?$`)
)

// checkSchema names the keys that a pod or a container does not have, and passes the values that are not valid to reject.
func (p pods) checkSchema(reject func(source.Place, string, result.Text)) {
	t, pod := p.Workload, manifest.PodOf(p.Workload)
	if strings.HasSuffix(t.At.File, ".tf") { // Terraform has a schema of its own
		return
	}
	keys := func(t *source.Tree, schema *lazyregexp.Regexp) {
		for _, k := range t.Pairs() {
			if !schema.MatchString(k.Name) && !source.Unset(k.Name) && k.Value.Kind != source.Null {
				p.r.Log.Assume(p.Machine.Model, k.At, k.Name, "Kubernetes has no such key at this level, and rejects or drops it; it was left out")
			}
		}
	}
	form := func(t *source.Tree, name string, valid *lazyregexp.Regexp) {
		if v := t.Peek(name); malformed(v, valid) {
			reject(v.At, name, i18n.T("the value is not valid here"))
		}
	}
	if v := t.Peek("apiVersion"); removedAPI.MatchString(v.Str()) && (p.r.Out.Rendered[t.At.File] == nil || fixesAPI(p.r.Files.FromDisk(t.At.File).Text, v.Text)) {
		p.r.Log.Warn(v.At, "apiVersion", "Kubernetes 1.16 and later reject %s; an older cluster is assumed", v.Text)
	}
	keys(pod, podSchema)
	for _, k := range invalidValues(t) {
		reject(k.Value.At, k.Name, i18n.T("the value is not valid here"))
	}
	if t.Str("apiVersion") == "apps/v1" {
		form(pod, "restartPolicy", source.AnyOf(`(Always)?`))
	}
	for _, c := range slices.Concat(pod.Items("initContainers"), pod.Items("containers")) {
		keys(c, containerSchema)
		for _, port := range c.Items("ports") {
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
func excessiveRequest(t *source.Tree) source.Place {
	request, _ := source.BytesOf(t.Str("resources", "requests", "memory"))
	if limit, ok := source.BytesOf(t.Str("resources", "limits", "memory")); ok && request > limit {
		return t.Peek("resources", "requests", "memory").Place()
	}
	return source.Place{}
}

// malformed says that a value is neither valid nor a placeholder.
func malformed(v *source.Tree, valid *lazyregexp.Regexp) bool {
	return v != nil && v.Kind == source.Scalar && !valid.MatchString(strings.TrimSpace(v.Text)) && !source.Unset(v.Text) &&
		!strings.ContainsAny(v.Text, "$<%") && !strings.Contains(v.Text, "RELEASE-NAME") && !strings.Contains(v.Text, "NAMESPACE")
}

// invalidValues returns the names and quantities that Kubernetes rejects in a workload or an operator's resource.
func invalidValues(resource *source.Tree) (out []source.Key) {
	check := func(t *source.Tree, valid *lazyregexp.Regexp, names ...string) {
		for _, k := range t.Pairs() {
			if slices.Contains(names, k.Name) && malformed(k.Value, valid) {
				out = append(out, k)
			}
		}
	}
	check(resource.Peek("metadata"), resourceName, "name")
	check(resource.Peek("metadata"), namespaceName, "namespace")
	resource.Peek("spec").Walk(func(t *source.Tree) {
		check(t.Peek("limits"), memoryQuantity, "memory")
		check(t.Peek("limits"), quantity, "cpu")
		check(t.Peek("requests"), quantity, "cpu", "memory", "storage")
		check(t.Peek("persistence"), quantity, "storage")
		check(t, quantity, "dataVolumeCapacity", "logVolumeCapacity", "sizeLimit")
		if kind := t.Peek("type"); kind != nil && kind.Text == "persistent-claim" {
			check(t, quantity, "size")
		}
	})
	return out
}

// checkResource warns of the invalid names and quantities in a resource of a broker's operator.
func (r *Runner) checkResource(resource work.KubernetesResource) {
	t := resource.Content
	if !manifest.BrokerGroup.MatchString(source.KindOf(t)) || manifest.HarmlessKind.MatchString(t.Str("kind")) {
		return
	}
	for _, k := range invalidValues(t) {
		r.Log.Assume("", k.Value.At, k.Name, "Kubernetes does not accept this value; the resource is simulated as if it did")
	}
}
