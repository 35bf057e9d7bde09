package importer

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file describes the pods of Kubernetes workloads as containers.

// workload reads the containers of a StatefulSet, Deployment, Pod or Job.
func (r *reader) workload(t *tree) {
	containers := r.podContainers(t)
	for _, c := range containers {
		if len(containers) > 1 && c.replicas.num(1) == 1 { // the servers of one pod fail together
			c.node = cmp.Or(c.node, t.str("metadata", "name"))
		}
		if model, _, _ := r.identify(c); model == "" && len(containers) > 1 {
			c.name += "/" + c.definition.str("name")
		}
		c.definition = t.get("spec")
		before := len(r.machines)
		r.readContainer(c)
		if len(r.machines) == before {
			continue
		}
		m := r.machines[before]
		if m.disk == diskKept {
			r.checkVolumes(t, c, m)
		}
		for _, m := range r.machines[before:] {
			r.pods = append(r.pods, pods{r, t, c, m})
		}
	}
}

func podOf(workload *tree) *tree {
	return cmp.Or(workload.get("spec", "jobTemplate", "spec", "template", "spec"), workload.get("spec", "template", "spec"), workload.get("spec"))
}

// checkVolumes warns of a data volume that does not belong to one pod, or that does not follow it to another node.
func (r *reader) checkVolumes(workload *tree, c *container, m *machine) {
	var shared *tree
	var at Place
	for _, v := range c.mounts {
		if !mayHoldData(v) {
			continue
		}
		name, below, _ := strings.Cut(v.volume, "/")
		named := func(t *tree) bool { return cmp.Or(t.str("name"), nameOf(t)) == name }
		if slices.ContainsFunc(workload.items("spec", "volumeClaimTemplates"), named) || unset(below) {
			return
		}
		shared, at = cmp.Or(only(podOf(workload).items("volumes"), named)...), v.at
	}
	switch n := c.replicas.num(1); {
	case shared.has("hostPath") && c.placement.node == "" && len(podOf(workload).pairs("nodeSelector")) == 0 && workload.str("kind") != "DaemonSet":
		r.warn(shared.placeOf("hostPath"), "hostPath", "the data stays on one node, so a pod that moves to another node starts without it")
	case shared != nil && n > 1 && (!shared.has("hostPath") || c.placement.node != ""):
		r.assume(m.model, at, c.name, "the %d pods share one data volume; each is simulated with a disk of its own", n)
	}
}

// takesSecrets says that a container can get variables from a Secret that is not among the files.
func (c *container) takesSecrets() (found bool) {
	c.definition.walk(func(t *tree) { found = found || t.has("secretRef") })
	return found
}

// podContainers describes the containers of a workload.
func (r *reader) podContainers(t *tree) []*container {
	pod, name := podOf(t), nameOf(t)
	var out []*container
	for _, spec := range pod.items("containers") {
		c := r.podContainer(t, pod, spec)
		c.name, c.at, c.replicas, c.definition = name, t.at, t.get("spec", "replicas"), spec
		if t.str("kind") == "DaemonSet" { // one on each node
			c.replicas = t.get("kind")
		}
		c.hosts, c.placement = []string{name, t.str("spec", "serviceName")}, placementOf(pod)
		c.hostname, c.numbered = pod.str("hostname"), t.str("kind") == "StatefulSet"
		if strings.Contains(t.str("apiVersion"), "beta") { // early versions of Kubernetes took it from an annotation
			c.hostname = cmp.Or(c.hostname, t.str("spec", "template", "metadata", "annotations", "pod.beta.kubernetes.io/hostname"))
		}
		if t.str("kind") == "Pod" {
			c.hostname = cmp.Or(c.hostname, name)
		}
		c.node, c.job = c.placement.node, strings.HasSuffix(t.str("kind"), "Job") || t.str("kind") == "Pod" && t.has("metadata", "annotations", "helm.sh/hook")
		c.memory, _ = bytesOf(spec.str("resources", "limits", "memory"))
		c.hooks = [][]word{wordsOf(spec.get("lifecycle", "postStart", "exec", "command").scalars())}
		for _, probe := range []string{"startupProbe", "readinessProbe", "livenessProbe"} {
			c.addProbe(wordsOf(spec.items(probe, "exec", "command")))
		}
		for _, init := range pod.items("initContainers") {
			c.inits = append(c.inits, r.podContainer(t, pod, init))
		}
		out = append(out, c)
	}
	for _, k := range []string{"volumes", "initContainers", "containers"} {
		for _, part := range pod.items(k) {
			for _, name := range []string{"env", "envFrom", "volumeMounts", "command", "args"} {
				part.get(name).markRead()
			}
		}
	}
	return out
}

// podContainer describes a container of a pod: its image, command, variables and mounts.
func (r *reader) podContainer(workload, pod, spec *tree) *container {
	c := &container{pod: true, image: spec.get("image"), dir: spec.str("workingDir"),
		entrypoint: wordsOf(spec.items("command")), command: wordsOf(spec.items("args"))}
	c.user = cmp.Or(spec.peek("securityContext", "runAsUser"), pod.peek("securityContext", "runAsUser")).str()
	for _, port := range spec.items("ports") {
		c.ports += " " + port.str("containerPort")
	}
	for _, from := range spec.items("envFrom") {
		name := from.str("configMapRef", "name")
		if data := r.configMap(workload, name); data != nil {
			for _, it := range data.settings() {
				it.name = from.str("prefix") + it.name
				c.env = append(c.env, it)
			}
		} else if name != "" && from.str("configMapRef", "optional") != "true" {
			c.absent = append(c.absent, missing{at: from.at, file: "ConfigMap " + name})
		}
		secret := r.resource(workload, "Secret", from.str("secretRef", "name"))
		if secret == nil && from.has("secretRef") {
			c.absentSecrets = append(c.absentSecrets, from.at)
		}
		for _, k := range slices.Concat(secret.pairs("data"), secret.pairs("stringData")) { // their values are not read
			if name := from.str("prefix") + k.name; !harmlessVariable.MatchString(name) {
				c.env = append(c.env, item{name: name, value: "${" + name + "}", at: k.at})
			}
		}
	}
	c.env = r.podVariables(workload, c.env, spec.items("env"))
	for _, v := range spec.items("volumeMounts") {
		named := func(t *tree) bool { return cmp.Or(t.str("name"), t.str("metadata", "name")) == v.str("name") }
		m := mount{target: path.Clean(v.str("mountPath")), at: v.at, volume: path.Join(v.str("name"), v.str("subPath"), v.str("subPathExpr"))}
		var claim *tree
		claims, volumes := workload.items("spec", "volumeClaimTemplates"), pod.items("volumes")
		if i := slices.IndexFunc(claims, named); i >= 0 {
			m.durable, m.perPod, claim = true, true, claims[i]
		} else if i := slices.IndexFunc(volumes, named); i >= 0 {
			r.podVolume(workload, &m, volumes[i], v.str("subPath"))
			claim = r.resource(workload, "PersistentVolumeClaim", volumes[i].str("persistentVolumeClaim", "claimName"))
		}
		m.readOnly = m.files != nil || v.str("readOnly") == "true"
		m.size, _ = bytesOf(claim.str("spec", "resources", "requests", "storage"))
		c.mounts = append(c.mounts, m)
	}
	return c
}

// podVolume fills in a mount from the pod's volume.
func (r *reader) podVolume(owner *tree, m *mount, volume *tree, subPath string) {
	if dir := volume.peek("hostPath", "path").str(); dir != "" && (configName.MatchString(m.target) || configFolder.MatchString(m.target)) {
		m.source = path.Join(dir, subPath)
	}
	for _, source := range append([]*tree{volume}, volume.items("projected", "sources")...) {
		ref, kind := source.get("configMap"), "ConfigMap"
		if ref == nil && (configName.MatchString(m.target) || configFolder.MatchString(m.target) || m.target == "/app") {
			ref, kind = source.get("secret"), "Secret" // Bitnami's chart keeps rabbitmq.conf and definitions in Secrets
		}
		if ref == nil {
			continue
		}
		name := cmp.Or(ref.str("name"), ref.str("secretName"))
		if m.files == nil {
			m.source, m.files = kind+" "+name, map[string]*tree{}
		}
		find := r.configMap
		if kind == "Secret" {
			find = r.secretFiles
		}
		data := find(owner, name)
		if data == nil && kind == "ConfigMap" && brokerWord.MatchString(name+m.target) {
			keys := []string{subPath}
			for _, entry := range ref.items("items") {
				keys = append(keys, entry.str("key"))
			}
			data = r.standIns(ref, keys)
		}
		for _, entry := range ref.items("items") {
			if data != nil {
				m.files[entry.str("path")] = data.get(entry.str("key"))
			}
		}
		for _, k := range data.pairs() {
			if !ref.has("items") {
				m.files[k.name] = k.value
			}
		}
	}
	if m.files != nil && subPath != "" {
		m.files = map[string]*tree{"": m.files[subPath]}
	}
	m.durable = isDurable(volume)
}

// isDurable says that a volume outlives its pod.
func isDurable(volume *tree) bool {
	return slices.ContainsFunc(volume.keys, func(k key) bool { return k.value.kind == mapping && !transientVolume.MatchString(k.name) })
}

var transientVolume = anyOf(`emptyDir ephemeral configMap secret projected downwardAPI image`)

var (
	metadataField = lazyregexp.New(`^metadata\.(labels|annotations)\['(.*)'\]$`)
	// addedLabel matches the labels that a StatefulSet gives its pods.
	addedLabel = lazyregexp.New(`labels\['(statefulset\.kubernetes\.io/pod-name|apps\.kubernetes\.io/pod-index)'`)
)

// podVariables adds env: of a container to its variables. The value of a Secret or of a field stays a placeholder.
func (r *reader) podVariables(owner *tree, out items, env []*tree) items {
	for i, e := range env {
		it := item{name: e.str("name"), value: "${" + e.str("name") + "}", at: e.at}
		field := e.str("valueFrom", "fieldRef", "fieldPath")
		if key := metadataField.FindStringSubmatch(field); key != nil && owner != nil && !addedLabel.MatchString(field) {
			value := cmp.Or(owner.peek("spec", "template"), owner).peek("metadata", key[1], key[2])
			if it.value = cmp.Or(value.str(), it.value); value == nil && (idVariable.MatchString(it.name) || strings.HasSuffix(it.name, "_RACK")) {
				r.assume("", e.at, it.name, "the pod has no such label or annotation, so the variable is empty unless something adds one; it is assumed to be valid")
			}
		} else if field == "metadata.name" || strings.Contains(field, "pod-name") {
			it.value = podName
		} else if strings.Contains(field, "pod-index") {
			it.value = podIndex
		} else if field == "status.podIP" {
			it.value = podAddress
		} else if !e.has("valueFrom") {
			it.value = ""
		}
		ref := e.get("valueFrom", "configMapKeyRef")
		if value := cmp.Or(e.get("value"), r.configMap(owner, ref.str("name")).get(ref.str("key"))); value != nil && value.kind > null {
			if it.value = "${" + it.name + "}"; brokerVariable.MatchString(it.name) || nodeVariable.MatchString(it.name) {
				r.unread("", value.at, it.name, "the value is not a text, so Kubernetes rejects it; it is taken as a placeholder")
			}
		} else if value != nil {
			it.value = podReference.ReplaceAllStringFunc(value.text, r.budget.replacing(value.at, func(reference string) string {
				name := strings.Trim(reference, "$()")
				if !out.has(name) && (brokerVariable.MatchString(it.name) || nodeVariable.MatchString(it.name)) &&
					slices.ContainsFunc(env[i:], func(later *tree) bool { return later.str("name") == name }) {
					r.unread("", e.at, it.name, "Kubernetes does not expand $(%s), because that variable is defined further down", name)
				}
				return cmp.Or(out.get(name), reference)
			}))
		}
		if r.budget.exceeded {
			return nil // the values so far are huge, and slow to search
		}
		out = append(out, it)
	}
	return out
}
