package importer

import (
	"cmp"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// checkOffsetsTopic warns if the containers are too few for the default replication factor of __consumer_offsets.
func (k *kafkaCluster) checkOffsetsTopic() {
	const name = "offsets.topic.replication.factor"
	if len(k.brokers) == 0 || models.CompareVersions(k.full, "0.11") < 0 {
		return
	}
	it := deployment.Written(k.brokers).Find(name)
	if k.Setting(models.Topology, "brokers").From == Assumed {
		if it == nil && len(k.ids) < 3 && k.brokers[0].Loose && k.brokers[0].Style == product.PropertiesStyle {
			k.r.Log.Warn(k.brokers[0].At, name, "the default is 3, so consumer groups work only if there are at least three brokers; set their number with --nodes")
		}
		return
	}
	if n, _ := strconv.Atoi(deployment.Written(k.brokers).Get(name)); n > len(k.ids) {
		k.r.Log.Warn(it.At, cmp.Or(it.As, name), "the value exceeds the number of brokers in the files, so consumer groups do not work")
	} else if it == nil && len(k.ids) < 3 && (k.brokers[0].Complete || k.brokers[0].Installed ||
		(!k.brokers[0].Contained && !k.brokers[0].Loose && !k.r.HasUnread("kafka"))) {
		k.r.Log.Warn(k.brokers[0].At, k.style.Key(name), "the default is 3, which exceeds the number of brokers, so consumer groups do not work")
	}
}

// checkDefaultFactor warns of a default replication factor below min.insync.replicas if topics are not created
// automatically. No simulated topic need have that default then.
func (k *kafkaCluster) checkDefaultFactor() {
	if !k.AssumesOwnFactors() {
		return
	}
	least := k.Setting(models.Broker, minISR)
	why := i18n.Msg(
		"default.replication.factor is only %d, so a topic with that default rejects every write with acks=all; applications are assumed to set a higher factor")
	if models.CompareVersions(k.full, "3.7") >= 0 { // Partition.effectiveMinIsr
		why = "default.replication.factor is only %d, which caps this minimum for a topic with that default; applications are assumed to set a higher factor"
	}
	k.r.Log.Assume("kafka", least.At, least.Key, why, k.findDefaultFactor())
}

// findDefaultFactor returns default.replication.factor as the files state it.
func (c *Cluster) findDefaultFactor() int {
	factor := c.Setting(models.Broker, "default.replication.factor")
	replicas, _ := strconv.Atoi(cmp.Or(factor.Written, factor.Value, "1"))
	return replicas
}

// checkTopicCommands warns of kafka-topics --zookeeper if the tool of the cluster's version does not have that option.
func (k *kafkaCluster) checkTopicCommands() {
	for _, t := range k.topics {
		if models.CompareVersions(cmp.Or(k.real, k.full), "3.0") >= 0 && !k.r.Log.WarnedAt(t.ZooKeeperAt) {
			k.r.Log.Assume("kafka", t.ZooKeeperAt, "kafka-topics",
				"--zookeeper was removed in Kafka 3.0, so the command fails with the tools of %s; its topic is simulated as if it existed", cmp.Or(k.real, k.Version.Value))
		}
	}
}
