package rabbitmq

import (
	"cmp"
	"fmt"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/profile"
	"github.com/mqsim/mqsim/models/rabbitmq/ra"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/models/retention"
)

var _ retention.Describer = (*Cluster)(nil)

// Storage returns the streams of each node, and its queues without consumers. Any other queue deletes its messages as they are
// acknowledged. A node blocks publishers once less than disk_free_limit is free.
func (c *Cluster) Storage() (all []retention.Storage) {
	for _, s := range c.nodes {
		if s.serving() != nil {
			all = append(all, c.describeStorage(s))
		}
	}
	return all
}

func (c *Cluster) describeStorage(s *server) retention.Storage {
	n := s.serving()
	storage := retention.Storage{Host: s.host, UsablePercent: 100, Reserve: n.DiskFreeLimit(), ReservedFor: []string{"disk_free_limit"}}
	hasQuorumQueue := false
	for _, q := range c.queues {
		if n.Depth(q.name) < 0 {
			continue
		}

		stream := &c.cfg.Streams[q.stream]
		set := c.cfg.Set.ForStream(stream)
		log := retention.Log{Partitions: []retention.Partition{{Stream: q.stream, Index: q.partition}}}
		kind := set.Str(models.Queue, "x-queue-type")
		hasQuorumQueue = hasQuorumQueue || kind == wire.Quorum
		if kind == wire.Quorum && len(stream.Producers) > 0 { // segment files keep consumed messages until a snapshot replaces them
			storage.Reserve += ra.SnapshotInterval * int64(stream.MessageSize)
		}

		switch {
		case kind == wire.Stream:
			log.Rule = streamRule(set)
			storage.Written += n.StreamSize(q.name)
		case len(stream.Consumers) == 0:
			log.Rule = backlogRule(set, int64(stream.MessageSize))
			storage.Written += int64(n.Depth(q.name)) * int64(stream.MessageSize)
		default:
			continue
		}
		storage.Logs = append(storage.Logs, log)
	}

	if hasQuorumQueue { // the write-ahead log grows to its limit, however soon its messages are consumed
		storage.Reserve += ra.DefaultMaxWAL
		storage.ReservedFor = append(storage.ReservedFor, "raft.wal_max_size_bytes")
	}
	return storage
}

// streamRule describes osiris_retention. It runs when a segment is full, so a stream exceeds its limit by the oldest and the newest one.
func streamRule(set *models.Resolved) retention.Rule {
	rule := retention.Rule{MaxMillis: retention.Unlimited, MaxBytes: retention.Unlimited}
	rule.SlackBytes = 2 * set.Int(models.Queue, "x-stream-max-segment-size-bytes")
	if millis, ok := profile.MaxAge(streamMaxAge(set)); ok {
		rule.MaxMillis, rule.Settings = millis, []string{"max-age=" + streamMaxAge(set)}
	}

	argument, policy := readLimits(set)
	if size, ok := cmp.Or(policy.MaxBytes, argument.MaxBytes).Get(); ok {
		rule.MaxBytes, rule.Settings = size, append(rule.Settings, fmt.Sprint("max-length-bytes=", size))
	}
	return rule
}

// backlogRule has the limits of a queue. Of an argument and a policy, the stricter applies.
func backlogRule(set *models.Resolved, messageSize int64) retention.Rule {
	rule := retention.Rule{MaxMillis: retention.Unlimited, MaxBytes: retention.Unlimited}
	lower := func(bound *int64, name string, limit wire.Limit, unit int64) {
		if n, ok := limit.Get(); ok && (*bound < 0 || n < *bound/unit) {
			*bound, rule.Settings = n*unit, append(rule.Settings, fmt.Sprint(name, "=", n))
		}
	}

	argument, policy := readLimits(set)
	for _, l := range []wire.Limits{argument, policy} {
		lower(&rule.MaxMillis, "message-ttl", l.TTL, 1)
		lower(&rule.MaxBytes, "max-length-bytes", l.MaxBytes, 1)
		lower(&rule.MaxBytes, "max-length", l.MaxLength, messageSize)
	}
	return rule
}

func readLimits(set *models.Resolved) (argument, policy wire.Limits) {
	policy = limits(func(name string) (string, bool) {
		if !set.IsSet(models.Policy, name) {
			return "", false
		}
		return set.Str(models.Policy, name), true
	})
	return declaredBy(set).Args.Limits, policy
}
