package startup

import (
	"cmp"
	"path/filepath"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/kustomize"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file finds the resources and values that Kubernetes, an operator or a chart rejects, so that no server is created.

// checkWorkload applies the validation of Kubernetes to a workload.
func (p pods) checkWorkload() {
	report := p.r.broken
	if slices.ContainsFunc(p.r.manifests.ResourcesIn(filepath.Dir(p.Workload.At.File)), kustomize.IsKustomization) || p.r.Out.Rendered[p.Workload.At.File] != nil {
		report = p.r.suspect // an overlay or other values may complete it
	}
	reject := func(at source.Place, name string, why result.Text) {
		report(p.Machine, source.Item{Name: name, At: at}, notCreated, why, "Kubernetes")
	}
	p.checkSchema(reject)
	pod, labels := manifest.PodOf(p.Workload), p.Workload.Peek("spec", "template", "metadata", "labels")
	for _, k := range p.Workload.Pairs("spec", "selector", "matchLabels") {
		if own := labels.Str(k.Name); labels != nil && own != k.Value.Str() && !source.Unset(own+k.Value.Text) {
			reject(k.At, "matchLabels", i18n.T("the selector does not match the labels of the pods"))
		}
	}
	volumes := pod.Items("volumes")
	if p.Workload.Str("kind") == "StatefulSet" {
		volumes = slices.Concat(volumes, p.Workload.Items("spec", "volumeClaimTemplates"))
	}
	for _, c := range slices.Concat(pod.Items("initContainers"), pod.Items("containers")) {
		for _, v := range c.Items("volumeMounts") {
			if !slices.ContainsFunc(volumes, func(t *source.Tree) bool {
				name := cmp.Or(t.Str("name"), source.NameOf(t))
				return name == v.Str("name") || name == "" || source.Unset(name+v.Str("name"))
			}) {
				reject(v.At, v.Str("name"), i18n.T("the pod has no volume of this name"))
			}
		}
		p.checkVariables(reject, c)
	}
}

// checkVariables passes to reject the variables of a container that Kubernetes does not accept.
func (p pods) checkVariables(reject func(at source.Place, name string, why result.Text), c *source.Tree) {
	for _, e := range c.Items("env") {
		if value := e.Peek("value"); value != nil && slices.Contains([]string{"!!int", "!!bool", "!!float"}, value.Tag) &&
			source.ValuesName.MatchString(value.At.File) { // Terraform converts it
			reject(value.At, e.Str("name"), i18n.T("the value of a variable needs quotation marks if it is a number or a boolean"))
			break
		}
		ref := e.Peek("valueFrom", "configMapKeyRef")
		if data := p.r.manifests.ConfigMap(p.Workload, ref.Str("name")); data != nil && data.Peek(ref.Str("key")) == nil &&
			ref.Str("optional") != "true" && !source.Unset(ref.Str("key")) {
			reject(ref.At, e.Str("name"), i18n.Textf("%s has no key %s", "ConfigMap "+source.Short(ref.Str("name")), source.Short(ref.Str("key"))))
		}
	}
}

// checkClaims warns of the claims that the pods mount and that no manifest around them defines.
func (p pods) checkClaims() {
	for _, v := range manifest.PodOf(p.Workload).Items("volumes") {
		claim := v.Peek("persistentVolumeClaim", "claimName")
		if claim.Str() == "" || source.Unset(claim.Str()) ||
			slices.ContainsFunc(p.Workload.Items("spec", "volumeClaimTemplates"), func(t *source.Tree) bool { return source.NameOf(t) == v.Str("name") }) {
			continue
		}
		if !slices.ContainsFunc(p.around("PersistentVolumeClaim"), func(t *source.Tree) bool {
			return source.NameOf(t) == claim.Str() || source.Unset(source.NameOf(t))
		}) {
			p.r.Log.Assume(p.Machine.Model, claim.At, "claimName", "this claim is not among the files, and the pod does not start without it; it is assumed to exist")
		}
	}
}

// checkMSK reports a cluster that Amazon MSK does not create.
func (r *Runner) checkMSK(c work.MSKCluster) {
	m := c.Brokers
	if c.Subnets > 0 && m.CountFrom != source.Assumed && m.Count%c.Subnets != 0 {
		r.broken(m, source.Item{Name: "number_of_broker_nodes", At: m.CountAt},
			"MSK rejects %d brokers in %d subnets, because it needs as many in each; they are simulated as written", m.Count, c.Subnets)
	}
	if c.ExpressVolume != nil {
		r.suspect(m, source.Item{Name: "storage_info", At: c.ExpressVolume.At}, notCreated, i18n.T("Express brokers have no EBS volumes"), "MSK")
	}
}
