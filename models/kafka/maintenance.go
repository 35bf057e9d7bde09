package kafka

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// The settings of replication throttles (KIP-73).
const (
	leaderRate       = "leader.replication.throttled.rate"
	followerRate     = "follower.replication.throttled.rate"
	leaderReplicas   = "leader.replication.throttled.replicas"
	followerReplicas = "follower.replication.throttled.replicas"
)

// throttle is ReassignPartitionsCommand.modifyReassignmentThrottle: the present replicas of a partition are throttled
// as leaders, and the new ones as followers. The admin client sends these changes before the reassignment, which
// reports it if the cluster is unreachable. The throttle stays afterwards, as it does until --verify is run.
func (c *Cluster) throttle(t *topic, partition int, target []int32, rate string) {
	present := t.replicas[partition]
	brokers := sliceutil.SortedSet(slices.Concat(present, target))
	for _, id := range brokers {
		side := 1
		if slices.Contains(present, id) {
			side = 0
		}
		t.throttled[side] = append(t.throttled[side], fmt.Sprintf("%d:%d", partition, id))
	}
	lists := []wire.Setting{
		{Name: leaderReplicas, Value: strings.Join(t.throttled[0], ",")},
		{Name: followerReplicas, Value: strings.Join(t.throttled[1], ",")},
	}
	c.operator.admin.AlterConfigs(t.name, -1, lists, func(error) {})
	for _, id := range brokers {
		c.operator.admin.AlterConfigs("", id, []wire.Setting{{Name: leaderRate, Value: rate}, {Name: followerRate, Value: rate}}, func(error) {})
	}
}

// addPartitions is kafka-topics --alter --partitions.
func (c *Cluster) addPartitions(op *models.Operation, done func(models.OpAnswer)) {
	j := c.stream(op.Args["topic"])
	count, _ := strconv.Atoi(op.Args["partitions"])
	if j < 0 {
		done(models.Refused(sim.Verbatim(wire.UnknownTopicOrPartition.String())))
		return
	}
	c.adoptPartitions()
	t, grown := c.topics[j], c.cfg.Streams[j]
	if t.growing || count <= len(t.replicas) {
		done(models.Refused(sim.Verbatim(wire.InvalidPartitions.String())))
		return
	}
	grown.Partitions = count
	t.planned, t.growing = placeTopic(c, j, &grown).replicas[len(t.replicas):], true
	t.acks = append(t.acks, make([]models.AckSpans[int32], max(0, count-len(t.acks)))...)
	c.operator.admin.CreatePartitions(t.name, count, t.planned, func(err error) {
		t.growing = false
		if err != nil {
			c.adoptPartitions()
			done(models.Refused(sim.ErrorDetail(err)))
			return
		}
		t.replicas, t.planned = append(t.replicas, t.planned...), nil
		done(models.Succeeded(sim.Detailf("%s has %d partitions", t.name, count)))
	})
}

// adoptPartitions takes over requested partitions that exist, although the controller's response is missing.
func (c *Cluster) adoptPartitions() {
	for _, t := range c.topics {
		for i := range t.planned {
			if len(c.truth.Partition(t.tp(int32(len(t.replicas)+i))).Holders()) > 0 {
				t.replicas, t.planned = append(t.replicas, t.planned...), nil
				break
			}
		}
	}
}

// throttled reports whether a replication throttle is holding back some replica of a partition.
func (c *Cluster) throttled(tp wire.TopicPartition, replicas []int32) bool {
	return slices.ContainsFunc(replicas, func(id int32) bool {
		p := c.partition(tp, id)
		return p != nil && p.Throttled()
	})
}

// maintenanceCures returns the mitigations for reassignments, added partitions and load balancers.
func (c *Cluster) maintenanceCures() []models.Cure {
	added := slices.ContainsFunc(c.cfg.Streams, func(s models.Stream) bool { return s.Added > 0 })
	moved := slices.ContainsFunc(c.w.Trace.Events, func(e sim.DomainEvent) bool { return e.Kind == "reassignment-started" })
	throttle := func(more ...string) models.Cure {
		return models.Mitigation(slices.Concat(models.AgainstWrites, models.AgainstReads), "the reassignment takes longer",
			append([]string{fmt.Sprintf("broker.%s=%d", leaderRate, c.cfg.Host.NIC/10), "topic." + leaderReplicas + `="*"`}, more...)...).
			Named(leaderRate).Noting("Set it with kafka-reassign-partitions.sh --throttle.").
			Noting("Remove it afterwards with --verify, or it also slows replicas that catch up later.").Given("slow-network").If(moved)
	}
	return []models.Cure{
		c.cfg.BelowIdleTimeout("clients reconnect after each idle period", "connections.max.idle.ms", sim.Millisecond),
		c.cfg.ShorterTimeout(models.AgainstReads, "consumers request metadata more often",
			models.ConsumerSection, "metadata.max.age.ms", 5000).If(added),
		c.cfg.ShorterTimeout(models.AgainstReads, "consumers request metadata more often",
			models.ConsumerSection, "metadata.max.age.ms", 5000).Given("consumer.client.rack"),
		throttle(),
		throttle(fmt.Sprintf("broker.replica.fetch.max.bytes=%d", min(1<<20, c.cfg.Host.NIC/20))), // one fetch fills a slow link
	}
}

// maintenancePromises adds what added partitions and replication throttles can cause.
func (c *Cluster) maintenancePromises(out *models.Promised) {
	if slices.ContainsFunc(c.cfg.Streams, func(s models.Stream) bool { return s.Added > 0 }) {
		out.Add(models.Allow(models.Circumstance("added partitions"), "design.html, Modifying topics",
			"Adding partitions changes the partition of some keys. New messages with such a key were consumed before older ones that still waited in the previous partition. To keep the order, pause the producers until the group has caught up.",
			models.KeyMoved), "reordered")
	}
	for _, t := range c.topics {
		if len(t.throttled[0]) > 0 || t.set.Str(models.Topic, leaderReplicas)+t.set.Str(models.Topic, followerReplicas) != "" {
			out.Add(models.Allow(leaderRate, "KIP-73", "A replication throttle limits how fast replicas catch up."), "stuck")
			return
		}
	}
}
