package manifest

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file describes the pods of Kubernetes workloads as containers.

// PodOf returns the spec of a workload's pod.
func PodOf(workload *source.Tree) *source.Tree {
	return cmp.Or(workload.Get("spec", "jobTemplate", "spec", "template", "spec"), workload.Get("spec", "template", "spec"), workload.Get("spec"))
}

// CheckVolumes warns of a data volume that does not belong to one pod, or that does not follow it to another node.
func (r *Store) CheckVolumes(workload *source.Tree, c *deployment.Container, m *deployment.Machine) {
	var shared *source.Tree
	var at source.Place
	for _, v := range c.Mounts {
		if !image.MayHoldData(v) {
			continue
		}
		name, below, _ := strings.Cut(v.Volume, "/")
		named := func(t *source.Tree) bool { return cmp.Or(t.Str("name"), source.NameOf(t)) == name }
		if slices.ContainsFunc(workload.Items("spec", "volumeClaimTemplates"), named) || source.Unset(below) {
			return
		}
		shared, at = cmp.Or(sliceutil.Filter(PodOf(workload).Items("volumes"), named)...), v.At
	}
	switch n := c.Replicas.Num(1); {
	case shared.Has("hostPath") && c.Placement.Node == "" && len(PodOf(workload).Pairs("nodeSelector")) == 0 && workload.Str("kind") != "DaemonSet":
		r.Log.Warn(shared.PlaceOf("hostPath"), "hostPath", "the data stays on one node, so a pod that moves to another node starts without it")
	case shared != nil && n > 1 && (!shared.Has("hostPath") || c.Placement.Node != ""):
		r.Log.Assume(m.Model, at, c.Name, "the %d pods share one data volume; each is simulated with a disk of its own", n)
	}
}

// PodContainers describes the containers of a workload.
func (r *Store) PodContainers(t *source.Tree) []*deployment.Container {
	pod, name := PodOf(t), source.NameOf(t)
	var out []*deployment.Container
	for _, spec := range pod.Items("containers") {
		c := r.podContainer(t, pod, spec)
		c.Name, c.At, c.Replicas, c.Definition = name, t.At, t.Get("spec", "replicas"), spec
		if t.Str("kind") == "DaemonSet" { // one on each node
			c.Replicas = t.Get("kind")
		}
		c.Hosts, c.Placement = []string{name, t.Str("spec", "serviceName")}, deployment.PlacementOf(pod)
		c.Hostname, c.Numbered = pod.Str("hostname"), t.Str("kind") == "StatefulSet"
		c.Subdomain = t.Str("spec", "serviceName")
		if strings.Contains(t.Str("apiVersion"), "beta") { // early versions of Kubernetes took it from an annotation
			c.Hostname = cmp.Or(c.Hostname, t.Str("spec", "template", "metadata", "annotations", "pod.beta.kubernetes.io/hostname"))
		}
		if t.Str("kind") == "Pod" {
			c.Hostname = cmp.Or(c.Hostname, name)
		}
		c.Node, c.Job = c.Placement.Node, strings.HasSuffix(t.Str("kind"), "Job") || (t.Str("kind") == "Pod" && t.Has("metadata", "annotations", "helm.sh/hook"))
		c.Resources = deployment.LimitsOf(spec.Get("resources"))
		c.Hooks = [][]shell.Word{shell.WordsOf(spec.Get("lifecycle", "postStart", "exec", "command").Scalars())}
		for _, probe := range []string{"startupProbe", "readinessProbe", "livenessProbe"} {
			c.AddProbe(shell.WordsOf(spec.Items(probe, "exec", "command")))
		}
		for _, init := range pod.Items("initContainers") {
			c.Inits = append(c.Inits, r.podContainer(t, pod, init))
		}
		out = append(out, c)
	}
	for _, k := range []string{"volumes", "initContainers", "containers"} {
		for _, part := range pod.Items(k) {
			for _, name := range []string{"env", "envFrom", "volumeMounts", "command", "args"} {
				part.Get(name).MarkRead()
			}
		}
	}
	return out
}

// podContainer describes a container of a pod: its image, command, variables and mounts.
func (r *Store) podContainer(workload, pod, spec *source.Tree) *deployment.Container {
	c := &deployment.Container{Pod: true, Image: spec.Get("image"), Dir: spec.Str("workingDir"),
		Entrypoint: shell.WordsOf(spec.Items("command")), Command: shell.WordsOf(spec.Items("args"))}
	c.User = cmp.Or(spec.Peek("securityContext", "runAsUser"), pod.Peek("securityContext", "runAsUser")).Str()
	for _, port := range spec.Items("ports") {
		c.Ports += " " + port.Str("containerPort")
	}
	for _, from := range spec.Items("envFrom") {
		name := from.Str("configMapRef", "name")
		if data := r.ConfigMap(workload, name); data != nil {
			for _, it := range data.Settings() {
				it.Name = from.Str("prefix") + it.Name
				c.Env = append(c.Env, it)
			}
		} else if name != "" && from.Str("configMapRef", "optional") != "true" {
			c.Absent = append(c.Absent, deployment.Missing{At: from.At, File: "ConfigMap " + name})
		}
		secret := r.Resource(workload, "Secret", from.Str("secretRef", "name"))
		if secret == nil && from.Has("secretRef") {
			c.AbsentSecrets = append(c.AbsentSecrets, from.At)
		}
		for _, k := range slices.Concat(secret.Pairs("data"), secret.Pairs("stringData")) { // their values are not read
			if name := from.Str("prefix") + k.Name; !image.HarmlessVariable.MatchString(name) {
				c.Env = append(c.Env, source.Item{Name: name, Value: "${" + name + "}", At: k.At})
			}
		}
	}
	c.Env = r.PodVariables(workload, c.Env, spec.Items("env"))
	for _, v := range spec.Items("volumeMounts") {
		named := func(t *source.Tree) bool { return cmp.Or(t.Str("name"), t.Str("metadata", "name")) == v.Str("name") }
		below := path.Join(v.Str("subPath"), v.Str("subPathExpr"))
		m := deployment.Mount{Target: path.Clean(v.Str("mountPath")), At: v.At, Volume: path.Join(v.Str("name"), below)}
		var claim *source.Tree
		claims, volumes := workload.Items("spec", "volumeClaimTemplates"), pod.Items("volumes")
		if i := slices.IndexFunc(claims, named); i >= 0 {
			m.Durable, m.PerPod, claim = true, true, claims[i]
			m.Identity = deployment.Volume{"claim": v.Str("name") + "-" + source.NameOf(workload) + "-" + source.UnknownValue,
				"namespace": source.NamespaceOf(workload), "directory": below}
		} else if i := slices.IndexFunc(volumes, named); i >= 0 {
			r.PodVolume(workload, &m, volumes[i], v.Str("subPath"))
			m.Identity = identifyVolume(workload, volumes[i], below)
			claim = r.Resource(workload, "PersistentVolumeClaim", volumes[i].Str("persistentVolumeClaim", "claimName"))
		}
		m.ReadOnly = m.Files != nil || v.Str("readOnly") == "true"
		m.Size, _ = source.BytesOf(claim.Str("spec", "resources", "requests", "storage"))
		m.Class = claim.Str("spec", "storageClassName")
		c.Mounts = append(c.Mounts, m)
	}
	return c
}

// identifyVolume returns the claim or the folder behind a volume of a pod; nil for another kind. Its name counts only within the pod.
func identifyVolume(workload, volume *source.Tree, below string) deployment.Volume {
	if claim := volume.Str("persistentVolumeClaim", "claimName"); claim != "" {
		return deployment.Volume{"claim": claim, "namespace": source.NamespaceOf(workload), "directory": below}
	}
	if folder := cmp.Or(volume.Str("hostPath", "path"), volume.Str("nfs", "path")); folder != "" {
		return deployment.Volume{"directory": path.Join(folder, below)}
	}
	return nil
}

// PodVolume fills in a mount from the pod's volume.
func (r *Store) PodVolume(owner *source.Tree, m *deployment.Mount, volume *source.Tree, subPath string) {
	if dir := volume.Peek("hostPath", "path").Str(); dir != "" && (source.ConfigName.MatchString(m.Target) || deployment.ConfigFolder.MatchString(m.Target)) {
		m.Source = path.Join(dir, subPath)
	}
	for _, sourceName := range append([]*source.Tree{volume}, volume.Items("projected", "sources")...) {
		ref, kind := sourceName.Get("configMap"), "ConfigMap"
		if ref == nil && (source.ConfigName.MatchString(m.Target) || deployment.ConfigFolder.MatchString(m.Target) || m.Target == "/app") {
			ref, kind = sourceName.Get("secret"), "Secret" // Bitnami's chart keeps rabbitmq.conf and definitions in Secrets
		}
		if ref == nil {
			continue
		}
		name := cmp.Or(ref.Str("name"), ref.Str("secretName"))
		if m.Files == nil {
			m.Source, m.Files = kind+" "+name, map[string]*source.Tree{}
		}
		find := r.ConfigMap
		if kind == "Secret" {
			find = r.SecretFiles
		}
		data := find(owner, name)
		if data == nil && kind == "ConfigMap" && product.BrokerWord.MatchString(name+m.Target) {
			keys := []string{subPath}
			for _, entry := range ref.Items("items") {
				keys = append(keys, entry.Str("key"))
			}
			data = r.standIns(ref, keys)
		}
		mountKeys(m, ref, data)
	}
	if m.Files != nil && subPath != "" {
		m.Files = map[string]*source.Tree{"": m.Files[subPath]}
	}
	m.Durable = IsDurable(volume)
}

// mountKeys adds the keys of a ConfigMap or Secret that a volume selects to its mount.
func mountKeys(m *deployment.Mount, ref, data *source.Tree) {
	for _, entry := range ref.Items("items") {
		if data != nil {
			m.Files[entry.Str("path")] = data.Get(entry.Str("key"))
		}
	}
	for _, k := range data.Pairs() {
		if !ref.Has("items") {
			m.Files[k.Name] = k.Value
		}
	}
}

// IsDurable says that a volume outlives its pod.
func IsDurable(volume *source.Tree) bool {
	return slices.ContainsFunc(volume.Keys, func(k source.Key) bool { return k.Value.Kind == source.Mapping && !transientVolume.MatchString(k.Name) })
}

var transientVolume = source.AnyOf(`emptyDir ephemeral configMap secret projected downwardAPI image`)

var (
	metadataField = lazyregexp.New(`^metadata\.(labels|annotations)\['(.*)'\]$`)
	// addedLabel matches the labels that a StatefulSet gives its pods.
	addedLabel = lazyregexp.New(`labels\['(statefulset\.kubernetes\.io/pod-name|apps\.kubernetes\.io/pod-index)'`)
)

// PodVariables adds env: of a container to its variables. The value of a Secret or of a field stays a placeholder.
func (r *Store) PodVariables(owner *source.Tree, out source.Items, env []*source.Tree) source.Items {
	for i, e := range env {
		it := r.fromField(owner, e)
		ref := e.Get("valueFrom", "configMapKeyRef")
		if value := cmp.Or(e.Get("value"), r.ConfigMap(owner, ref.Str("name")).Get(ref.Str("key"))); value != nil && value.Kind > source.Null {
			it.Value = "${" + it.Name + "}"
			if image.BrokerVariable.MatchString(it.Name) || image.NodeVariable.MatchString(it.Name) {
				r.Log.Unread("", value.At, it.Name, "the value is not a text, so Kubernetes rejects it; it is taken as a placeholder")
			}
		} else if value != nil {
			it.Value = deployment.PodReference.ReplaceAllStringFunc(value.Text, r.Budget.Replacing(value.At, func(reference string) string {
				name := strings.Trim(reference, "$()")
				if !out.Has(name) && (image.BrokerVariable.MatchString(it.Name) || image.NodeVariable.MatchString(it.Name)) &&
					slices.ContainsFunc(env[i:], func(later *source.Tree) bool { return later.Str("name") == name }) {
					r.Log.Unread("", e.At, it.Name, "Kubernetes does not expand $(%s), because that variable is defined further down", name)
				}
				return cmp.Or(out.Get(name), reference)
			}))
		}
		if r.Budget.Exceeded {
			return nil // the values so far are huge, and slow to search
		}
		out = append(out, it)
	}
	return out
}

// fromField returns a variable with the value that a field of the pod gives it, if any.
func (r *Store) fromField(owner, e *source.Tree) source.Item {
	it := source.Item{Name: e.Str("name"), Value: "${" + e.Str("name") + "}", At: e.At}
	field := e.Str("valueFrom", "fieldRef", "fieldPath")
	if key := metadataField.FindStringSubmatch(field); key != nil && owner != nil && !addedLabel.MatchString(field) {
		value := cmp.Or(owner.Peek("spec", "template"), owner).Peek("metadata", key[1], key[2])
		it.Value = cmp.Or(value.Str(), it.Value)
		if value == nil && (image.IDVariable.MatchString(it.Name) || strings.HasSuffix(it.Name, "_RACK")) {
			r.Log.Assume("", e.At, it.Name, "the pod has no such label or annotation, so the variable is empty unless something adds one; it is assumed to be valid")
		}
	} else if field == "metadata.name" || strings.Contains(field, "pod-name") {
		it.Value = deployment.PodName
	} else if strings.Contains(field, "pod-index") {
		it.Value = deployment.PodIndex
	} else if field == "status.podIP" {
		it.Value = deployment.PodAddress
	} else if !e.Has("valueFrom") {
		it.Value = ""
	}
	return it
}
