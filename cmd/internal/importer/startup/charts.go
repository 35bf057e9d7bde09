package startup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file checks the values of Bitnami's charts.

// checkBitnamiKafka applies kafka.validateValues of Bitnami's chart.
func (r *Runner) checkBitnamiKafka(c work.KafkaChart) {
	t := c.Values
	r.checkExternalAccess(c, t)
	if c.Legacy || c.Since32 || (c.Version == "" && !c.User.Has("controller") && !c.User.Has("broker")) ||
		isOn(t, "controller", "zookeeperMigrationMode") || isOn(t, "broker", "zookeeperMigrationMode") {
		return
	}
	kraft, keepers := t.Str("kraft", "enabled") != "false", isOn(t, "zookeeper", "enabled") || len(t.Peek("externalZookeeper", "servers").Texts()) > 0
	place := []string{"zookeeper", "enabled"}
	if !isOn(t, place...) {
		place = []string{"externalZookeeper", "servers"}
	}
	switch {
	case kraft && keepers:
		r.rejectValues(c, i18n.Textf("%s needs %s", "ZooKeeper", "kraft.enabled=false"), place...)
	case keepers && t.Num(3, "controller", "replicaCount") > 0:
		r.rejectValues(c, i18n.Textf("%s needs %s", "ZooKeeper", "controller.replicaCount=0"), place...)
	case !kraft && !keepers:
		r.rejectValues(c, i18n.T("neither KRaft nor ZooKeeper is enabled"), "kraft", "enabled")
	}
}

// checkExternalAccess applies the chart's rules for externalAccess.
func (r *Runner) checkExternalAccess(c work.KafkaChart, t *source.Tree) {
	if !c.Since32 && isOn(t, "externalAccess", "enabled") && isOn(t, "externalAccess", "autoDiscovery", "enabled") && !isOn(t, "rbac", "create") {
		r.rejectValues(c, i18n.Textf("%s needs %s", "autoDiscovery", "rbac.create=true"), "externalAccess", "autoDiscovery", "enabled")
	}
	t.Peek("externalAccess").Walk(func(service *source.Tree) {
		if isOn(t, "externalAccess", "enabled") && service.Peek("type").Str() == "NodePort" {
			r.checkDistinctPorts("kafka", service.Items("nodePorts"))
		}
	})
	service := []string{"externalAccess", "controller", "service"}
	if ports := t.Peek(service...).Items("nodePorts"); isOn(t, "externalAccess", "enabled") && t.Peek(service...).Str("type") == "NodePort" && !c.Legacy &&
		!isOn(t, "externalAccess", "autoDiscovery", "enabled") && !isOn(t, "defaultInitContainers", "autoDiscovery", "enabled") &&
		len(ports) != t.Num(3, "controller", "replicaCount") && (len(ports) > 0 || len(t.Peek(service...).Items("externalIPs")) == 0) {
		r.rejectValues(c, i18n.T("nodePorts does not have one port for each replica"), service...)
	}
}

// checkOwnListeners names the values that replace the listeners which Bitnami's chart generates. All pods get the same
// text, in which only a variable or the chart's advertised-address-placeholder can differ (scripts-configmap.yaml).
func (r *Runner) checkOwnListeners(c work.KafkaChart) {
	brokers := slices.DeleteFunc(deployment.EachServer(c.Servers), func(m *deployment.Machine) bool { return !deployment.IsBroker(m) })
	values, keys := c.User.Peek("listeners"), []string{"advertisedListeners", "overrideListeners", "securityProtocolMap"}
	if c.Legacy {
		values, keys = c.User, []string{"advertisedListeners", "listeners", "listenerSecurityProtocolMap"}
	}
	advertised := deployment.ListenersOf(strings.Join(values.Peek(keys[0]).Texts(), ","))
	for _, l := range advertised {
		if len(brokers) > 1 && deployment.DottedName.MatchString(l.Host) && !strings.Contains(l.Host, "placeholder") && source.Digits.MatchString(l.Port) {
			if len(advertised) == 1 { // the brokers use it too
				r.suspect(brokers[0], source.Item{Name: keys[0], At: values.PlaceOf(keys[0])}, sharedAddress, brokers[0].Label())
			} else {
				r.Log.Assume("kafka", values.PlaceOf(keys[0]), keys[0], sharedListener, source.Short(l.Name))
			}
			return
		}
	}
	for _, key := range keys {
		if strings.Join(values.Peek(key).Texts(), "") != "" {
			r.Log.Assume("kafka", values.PlaceOf(key), key,
				"this replaces what the chart generates, and was not checked; the brokers are assumed to start and to be reachable")
			return
		}
	}
}

// checkBitnamiDiscovery warns of values that take from the nodes of Bitnami's chart what their peer discovery needs.
func (r *Runner) checkBitnamiDiscovery(c work.RabbitMQChart) {
	const plugin = "rabbitmq_peer_discovery_k8s"
	t, m := c.User, c.Nodes
	if c.OwnFile != "" && m.Count > 1 && !strings.Contains(c.OwnFile, "cluster_formation") {
		r.suspect(m, source.Item{Name: "configuration", At: t.PlaceOf("configuration")},
			"this replaces the chart's file with its peer discovery, so the nodes do not find each other; they are simulated as one cluster")
	}
	if !c.Clustered || m.Count < 2 || t.Has("configuration") || strings.Contains(t.Str("extraConfiguration"), "peer_discovery_backend") {
		return
	}
	if all := source.Words(t.Peek("plugins")) + source.Words(t.Peek("extraPlugins")); t.Has("plugins") && !source.Unset(all) && !strings.Contains(all, plugin) {
		r.suspect(m, source.Item{Name: "plugins", At: t.PlaceOf("plugins")},
			"nothing enables the plugin %s, without which the node does not start; it is simulated as running", plugin)
	}
	if v := t.Peek("rbac", "create"); v.Str() == "false" {
		r.Log.Assume("rabbitmq", v.At, "rbac.create", "what this peer discovery finds depends on more than the files; the nodes are assumed to form one cluster")
	}
}

func isOn(values *source.Tree, path ...string) bool { return values.Peek(path...).Str() == "true" }

// rejectValues reports the value at a path, which is a certain fault only in a known version of the chart.
func (r *Runner) rejectValues(c work.KafkaChart, why result.Text, path ...string) {
	report := r.broken
	if c.Version == "" {
		report = r.suspect
	}
	report(c.Servers[0], source.Item{Name: path[0], At: cmp.Or(c.User.Peek(path...).Place(), c.At)}, notCreated, why, "Helm")
}
