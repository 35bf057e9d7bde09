package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file finds the settings that a KRaft cluster takes from its controllers.

// controllerSettings notes the settings of the KRaft controllers.
func (k *kafkaCluster) controllerSettings(controllers []*deployment.Machine) {
	if len(controllers) == 0 {
		return
	}
	found := k.r.known(k.Cluster, models.Broker, controllers[0].Items, func(it source.Item) (source.Item, bool) {
		return it, it.Name != "log.cleanup.policy" && it.Name != "broker.rack" &&
			product.Tables()["kafka"].Find(models.Broker, it.Name) != nil && !slices.Contains(product.KafkaIdentity, it.Name)
	}, func(string) {})
	for _, name := range source.SortedKeys(found) {
		k.Controllers = append(k.Controllers, found[name])
	}
	if slices.ContainsFunc(controllers, deployment.IsBroker) {
		return
	}
	own, ofBrokers := deployment.Written(controllers), deployment.Written(k.brokers)
	for _, it := range ofBrokers {
		set := product.Tables()["kafka"].Find(models.Broker, it.Name)
		if first := controllers[0]; set == nil || !controllerOnly.MatchString(it.Name) || own.Has(it.Name) || (!first.Contained && !first.Loose && !first.Installed) {
			continue
		}
		if usual, _ := set.DefaultAt(k.full); strings.TrimSpace(it.Value) != usual {
			k.r.Log.Warn(it.At, it.Spelling(), "only the controllers use this setting, and they do not have it")
			k.drop(it.Name)
		}
	}
	k.r.coordinatorSettings(k.Cluster, controllers, controllerSetting)
	if it := own.Find("default.replication.factor"); it != nil && it.From == "" && own.Get(it.Name) != cmp.Or(ofBrokers.Get(it.Name), "1") {
		k.r.Deviates(*it,
			"the controllers' value applies to topics that are created without a replication factor; the brokers' value, for automatically created topics, is simulated")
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
func (k *kafkaCluster) clusterMinISR(controllers []*deployment.Machine) {
	if !k.usesELR() || len(k.brokers) == 0 {
		return
	}
	named := func(v Value) bool { return v.Name == minISR }
	v, first := k.Setting(models.Broker, minISR), k.brokers[0]
	altered := slices.ContainsFunc(k.r.Out.Dynamic, func(d deployment.Dynamic) bool { return d.ID == "" && d.Items.Has(minISR) })
	managed := len(controllers) == 0 && !first.Contained && !first.Loose && !first.Installed
	switch {
	case altered || managed:
		if v.Value != "" {
			k.Controllers = append(slices.DeleteFunc(k.Controllers, named), v)
		}
		return
	case len(controllers) == 0:
		if cmp.Or(v.Value, "1") != "1" {
			k.r.Log.Assume("kafka", v.At, v.Key, "since Kafka 4.1, a new cluster takes this value from the controllers, which are not among the files; 1 is simulated")
		}
		return
	}
	v = Value{Name: minISR, Value: "1", From: FromBroker, At: source.OrPlace(controllers[0].ConfigAt, controllers[0].At)}
	if i := slices.IndexFunc(k.Controllers, named); i >= 0 {
		v = k.Controllers[i]
	}
	differs := false
	for _, m := range slices.Concat(k.brokers, controllers) {
		it := cmp.Or(m.Items.Find(minISR), &source.Item{})
		if own := cmp.Or(strings.TrimSpace(it.Value), "1"); own != v.Value && !source.Unset(own) {
			differs = true
			if it.Value != "" && it.From == "" {
				k.r.Log.Warn(it.At, it.Spelling(),
					"since Kafka 4.1, a new cluster takes this value from its first active controller; %s has %s, which is simulated", controllers[0].Label(), v.Value)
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
	controllerOnly    = source.AnyOf(`broker\.session\.timeout\.ms auto\.leader\.rebalance\.enable leader\.imbalance\..* unclean\.leader\.election\..*`)
	controllerSetting = lazyregexp.New(controllerOnly.String() + `|^controller\.quorum\..*\.ms$|^metadata\.max\.idle`)
)
