package kafka

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/zk"
)

func zkFidelity() []string { return zk.Fidelity() }

// fidelity is what the model assumes or leaves out.
func fidelity() []string {
	return models.Notes(
		"Kafka: the CPU costs of producing, replicating and consuming were measured with one version on one machine; all others are assumptions",
		"Kafka: a supervisor is assumed to restart a broker 2 s after it exits on its own",
		"Kafka: socket buffers limit the bytes per round trip only if their settings are written",
		"Kafka: a batch larger than max.message.bytes is rejected rather than split; compression is not simulated",
		"Kafka: each consumer subscribes to one topic; share groups are not simulated",
		"Kafka: a supervisor is assumed to restart a consumer 2 s after it is fenced because of its group.instance.id",
		"Kafka: leaders accept transactional records without verifying that the partition was added to the transaction",
		"Kafka: an application that fails to process a message skips it, unless error.handler.max.retries or `poison` makes it seek back",
		"Kafka: after a partition error, a consumer fetches again when new metadata arrives or after 100 ms, not in a tight loop",
		"Kafka: the replication factor of __consumer_offsets is capped at the number of brokers",
		"Kafka: quotas, TLS handshakes, ACLs and tiered storage are not simulated",
	)
}

// Caveats names the settings whose real consequence the run does not show.
func (c *Cluster) Caveats() (caveats []i18n.Text) {
	set, brokers := c.cfg.Set, int64(len(c.brokers))
	check := func(name string, outcome i18n.Msg) {
		if set.IsSet(models.Broker, name) && set.Int(models.Broker, name) > brokers {
			caveats = append(caveats, i18n.Textf("%s=%d exceeds the number of brokers, so on a real cluster %s. The run does not show that: it uses %d",
				name, set.Int(models.Broker, name), outcome, brokers))
		}
	}
	if set.AtLeast("0.11") { // KIP-115
		check("offsets.topic.replication.factor", "consumer groups never work, because __consumer_offsets cannot be created")
		check("transaction.state.log.replication.factor", "no transaction can begin")
	}
	const limit = "message.max.bytes"
	differs := func(s *server) bool {
		return s.set.Int(models.Broker, limit) != c.brokers[0].set.Int(models.Broker, limit)
	}
	if !set.AtLeast("2.6") && slices.ContainsFunc(c.brokers, differs) {
		caveats = append(caveats, i18n.T(
			"message.max.bytes differs between brokers. Before 2.6 a real follower refuses a batch above its own limit and leaves the ISR (KAFKA-9617); that "+
				"bug is not simulated"))
	}
	return caveats
}
