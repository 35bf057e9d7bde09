package importer

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file finds the resources and values that Kubernetes, an operator or a chart rejects, so that no server is created.

// notCreated says why, and by whom, servers are never created.
const notCreated i18n.Msg = "%s, so %s does not create the servers; they are simulated as running"

// checkWorkload applies the validation of Kubernetes to a workload.
func (p pods) checkWorkload() {
	report := p.broken
	if slices.ContainsFunc(p.resourcesIn(filepath.Dir(p.workload.at.File)), isKustomization) || p.rendered[p.workload.at.File] != nil {
		report = p.suspect // an overlay or other values may complete it
	}
	reject := func(at Place, name string, why result.Text) {
		report(p.m, item{name: name, at: at}, notCreated, why, "Kubernetes")
	}
	p.checkSchema(reject)
	pod, labels := podOf(p.workload), p.workload.peek("spec", "template", "metadata", "labels")
	for _, k := range p.workload.pairs("spec", "selector", "matchLabels") {
		if own := labels.str(k.name); labels != nil && own != k.value.str() && !unset(own+k.value.text) {
			reject(k.at, "matchLabels", i18n.T("the selector does not match the labels of the pods"))
		}
	}
	volumes := pod.items("volumes")
	if p.workload.str("kind") == "StatefulSet" {
		volumes = slices.Concat(volumes, p.workload.items("spec", "volumeClaimTemplates"))
	}
	for _, c := range slices.Concat(pod.items("initContainers"), pod.items("containers")) {
		for _, v := range c.items("volumeMounts") {
			if !slices.ContainsFunc(volumes, func(t *tree) bool {
				name := cmp.Or(t.str("name"), nameOf(t))
				return name == v.str("name") || name == "" || unset(name+v.str("name"))
			}) {
				reject(v.at, v.str("name"), i18n.T("the pod has no volume of this name"))
			}
		}
		for _, e := range c.items("env") {
			if value := e.peek("value"); value != nil && slices.Contains([]string{"!!int", "!!bool", "!!float"}, value.tag) &&
				valuesName.MatchString(value.at.File) { // Terraform converts it
				reject(value.at, e.str("name"), i18n.T("the value of a variable needs quotation marks if it is a number or a boolean"))
				break
			}
			ref := e.peek("valueFrom", "configMapKeyRef")
			if data := p.configMap(p.workload, ref.str("name")); data != nil && data.peek(ref.str("key")) == nil && ref.str("optional") != "true" && !unset(ref.str("key")) {
				reject(ref.at, e.str("name"), i18n.Textf("%s has no key %s", "ConfigMap "+short(ref.str("name")), short(ref.str("key"))))
			}
		}
	}
}

// checkClaims warns of the claims that the pods mount and that no manifest around them defines.
func (p pods) checkClaims() {
	for _, v := range podOf(p.workload).items("volumes") {
		claim := v.peek("persistentVolumeClaim", "claimName")
		if claim.str() == "" || unset(claim.str()) || slices.ContainsFunc(p.workload.items("spec", "volumeClaimTemplates"), func(t *tree) bool { return nameOf(t) == v.str("name") }) {
			continue
		}
		if !slices.ContainsFunc(p.around("PersistentVolumeClaim"), func(t *tree) bool { return nameOf(t) == claim.str() || unset(nameOf(t)) }) {
			p.assume(p.m.model, claim.at, "claimName", "this claim is not among the files, and the pod does not start without it; it is assumed to exist")
		}
	}
}

// elsewhere says that two resources name different namespaces.
func elsewhere(a, b *tree) bool {
	return namespaceOf(a) != "" && namespaceOf(b) != "" && namespaceOf(a) != namespaceOf(b) && !unset(namespaceOf(a)+namespaceOf(b))
}

// checkBitnamiKafka applies kafka.validateValues of Bitnami's chart. m stands for its brokers.
func (c *chartReader) checkBitnamiKafka(m *machine) {
	t := c.values
	on := func(path ...string) bool { return t.peek(path...).str() == "true" }
	reject := func(why result.Text, path ...string) {
		report := c.broken
		if c.release.version == "" {
			report = c.suspect
		}
		report(m, item{name: path[0], at: cmp.Or(c.user.peek(path...).place(), c.at)}, notCreated, why, "Helm")
	}
	if !c.since32() && on("externalAccess", "enabled") && on("externalAccess", "autoDiscovery", "enabled") && !on("rbac", "create") {
		reject(i18n.Textf("%s needs %s", "autoDiscovery", "rbac.create=true"), "externalAccess", "autoDiscovery", "enabled")
	}
	t.peek("externalAccess").walk(func(service *tree) {
		if on("externalAccess", "enabled") && service.peek("type").str() == "NodePort" {
			c.checkDistinctPorts("kafka", service.items("nodePorts"))
		}
	})
	service := []string{"externalAccess", "controller", "service"}
	if ports := t.peek(service...).items("nodePorts"); on("externalAccess", "enabled") && t.peek(service...).str("type") == "NodePort" && !c.legacy &&
		!on("externalAccess", "autoDiscovery", "enabled") && !on("defaultInitContainers", "autoDiscovery", "enabled") &&
		len(ports) != t.num(3, "controller", "replicaCount") && (len(ports) > 0 || len(t.peek(service...).items("externalIPs")) == 0) {
		reject(i18n.T("nodePorts does not have one port for each replica"), service...)
	}
	if c.legacy || c.since32() || c.release.version == "" && !c.user.has("controller") && !c.user.has("broker") || on("controller", "zookeeperMigrationMode") || on("broker", "zookeeperMigrationMode") {
		return
	}
	kraft, keepers := t.str("kraft", "enabled") != "false", on("zookeeper", "enabled") || len(t.peek("externalZookeeper", "servers").texts()) > 0
	place := []string{"zookeeper", "enabled"}
	if !on(place...) {
		place = []string{"externalZookeeper", "servers"}
	}
	switch {
	case kraft && keepers:
		reject(i18n.Textf("%s needs %s", "ZooKeeper", "kraft.enabled=false"), place...)
	case keepers && t.num(3, "controller", "replicaCount") > 0:
		reject(i18n.Textf("%s needs %s", "ZooKeeper", "controller.replicaCount=0"), place...)
	case !kraft && !keepers:
		reject(i18n.T("neither KRaft nor ZooKeeper is enabled"), "kraft", "enabled")
	}
}

// checkBitnamiDiscovery warns of values that take from the nodes of Bitnami's chart what their peer discovery needs.
func (c *chartReader) checkBitnamiDiscovery(m *machine) {
	const plugin = "rabbitmq_peer_discovery_k8s"
	t := c.user
	if m.count < 2 || t.has("configuration") || strings.Contains(t.str("extraConfiguration"), "peer_discovery_backend") {
		return
	}
	if all := words(t.peek("plugins")) + words(t.peek("extraPlugins")); t.has("plugins") && !unset(all) && !strings.Contains(all, plugin) {
		c.suspect(m, item{name: "plugins", at: t.placeOf("plugins")}, "nothing enables the plugin %s, without which the node does not start; it is simulated as running", plugin)
	}
	if v := t.peek("rbac", "create"); v.str() == "false" {
		c.assume("rabbitmq", v.at, "rbac.create", "what this peer discovery finds depends on more than the files; the nodes are assumed to form one cluster")
	}
}
