package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file finds the settings that a KRaft cluster takes from its controllers.

// controllerSettings notes the settings of the KRaft controllers.
func (k *kafkaCluster) controllerSettings(controllers []*machine) {
	if len(controllers) == 0 {
		return
	}
	found := k.known(k.Cluster, models.Broker, controllers[0].items, func(it item) (item, bool) {
		return it, it.name != "log.cleanup.policy" && it.name != "broker.rack" && tables["kafka"].Find(models.Broker, it.name) != nil && !slices.Contains(kafkaIdentity, it.name)
	}, func(string) {})
	for _, name := range sortedKeys(found) {
		k.Controllers = append(k.Controllers, found[name])
	}
	if slices.ContainsFunc(controllers, isBroker) {
		return
	}
	own, ofBrokers := written(controllers), written(k.brokers)
	for _, it := range ofBrokers {
		set := tables["kafka"].Find(models.Broker, it.name)
		if first := controllers[0]; set == nil || !controllerOnly.MatchString(it.name) || own.has(it.name) || !first.contained && !first.loose && !first.installed {
			continue
		}
		if usual, _ := set.DefaultAt(k.full); strings.TrimSpace(it.value) != usual {
			k.warn(it.at, cmp.Or(it.as, it.name), "only the controllers use this setting, and they do not have it")
			k.drop(it.name)
		}
	}
	k.coordinatorSettings(k.Cluster, controllers, controllerSetting)
	if it := own.find("default.replication.factor"); it != nil && it.from == "" && own.get(it.name) != cmp.Or(ofBrokers.get(it.name), "1") {
		k.deviates(*it, "the controllers' value applies to topics that are created without a replication factor; the brokers' value, for automatically created topics, is simulated")
	}
}

const minISR = "min.insync.replicas"

// usesELR reports whether a new Kafka cluster has eligible leader replicas.
func (c *Cluster) usesELR() bool {
	if level := valueOf(c.Settings[models.Broker], "eligible.leader.replicas.version"); level != "" {
		return level != "0"
	}
	return c.Model == "kafka" && models.CompareVersions(c.Version.Value, "4.1") >= 0
}

// clusterMinISR gives all servers the min.insync.replicas of the cluster. With eligible leader replicas, the first active
// controller stores its own value as the cluster's, which overrides the brokers' files (ActivationRecordsGenerator).
func (k *kafkaCluster) clusterMinISR(controllers []*machine) {
	if !k.usesELR() || len(k.brokers) == 0 {
		return
	}
	named := func(v Value) bool { return v.Name == minISR }
	v, first := k.Setting(models.Broker, minISR), k.brokers[0]
	altered := slices.ContainsFunc(k.dynamic, func(d dynamic) bool { return d.id == "" && d.items.has(minISR) })
	managed := len(controllers) == 0 && !first.contained && !first.loose && !first.installed
	switch {
	case altered || managed:
		if v.Value != "" {
			k.Controllers = append(slices.DeleteFunc(k.Controllers, named), v)
		}
		return
	case len(controllers) == 0:
		if cmp.Or(v.Value, "1") != "1" {
			k.assume("kafka", v.At, v.Key, "since Kafka 4.1, a new cluster takes this value from the controllers, which are not among the files; 1 is simulated")
		}
		return
	}
	v = Value{Name: minISR, Value: "1", From: FromBroker, At: orPlace(controllers[0].configAt, controllers[0].at)}
	if i := slices.IndexFunc(k.Controllers, named); i >= 0 {
		v = k.Controllers[i]
	}
	differs := false
	for _, m := range slices.Concat(k.brokers, controllers) {
		it := cmp.Or(m.items.find(minISR), &item{})
		if own := cmp.Or(strings.TrimSpace(it.value), "1"); own != v.Value && !unset(own) {
			if differs = true; it.value != "" && it.from == "" {
				k.warn(it.at, cmp.Or(it.as, it.name), "since Kafka 4.1, a new cluster takes this value from its first active controller; %s has %s, which is simulated", controllers[0].label(), v.Value)
			}
		}
	}
	if differs {
		v.Why = i18n.T("the controllers' value, which overrides that of the brokers")
		k.drop(minISR)
		k.Settings[models.Broker] = append(k.Settings[models.Broker], v)
	}
}

var (
	// controllerOnly matches the settings that have no effect on a KRaft server without the controller role.
	controllerOnly    = anyOf(`broker\.session\.timeout\.ms auto\.leader\.rebalance\.enable leader\.imbalance\..* unclean\.leader\.election\..*`)
	controllerSetting = lazyregexp.New(controllerOnly.String() + `|^controller\.quorum\..*\.ms$|^metadata\.max\.idle`)
)
