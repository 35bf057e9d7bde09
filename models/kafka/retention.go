package kafka

import (
	"fmt"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/retention"
)

var _ retention.Describer = (*Cluster)(nil)

// Storage returns the logs of the workload's topics on each broker. A broker writes until its disk is full.
func (c *Cluster) Storage() (all []retention.Storage) {
	for k, s := range c.brokers {
		storage := retention.Storage{Host: s.host, UsablePercent: 100}
		for stream, t := range c.topics {
			rule := retentionRule(s.set.ForStream(&c.cfg.Streams[stream]), &c.cfg.Streams[stream])
			for i := range int32(len(t.replicas)) {
				p := c.partition(t.tp(i), int32(k+1))
				if p == nil || p.Log == nil {
					continue
				}

				storage.Written += p.Log.Size()
				storage.Logs = append(storage.Logs, retention.Log{Partitions: []retention.Partition{{Stream: stream, Index: i}}, Rule: rule})
			}
		}
		all = append(all, storage)
	}
	return all
}

// retentionRule describes UnifiedLog.deleteOldSegments and the log cleaner. Neither touches the active segment.
func retentionRule(set *models.Resolved, s *models.Stream) retention.Rule {
	opt := topicConfig(set).Log
	rule := retention.Rule{MaxMillis: retention.Unlimited, MaxBytes: retention.Unlimited, SlackBytes: opt.SegmentBytes, SlackMillis: opt.SegmentMillis}
	if opt.Delete {
		rule.MaxMillis, rule.MaxBytes = opt.RetentionMillis, opt.RetentionBytes
		rule.DelayMillis = set.Int(models.Broker, "log.retention.check.interval.ms") + opt.FileDeleteDelay
		rule.Settings = []string{fmt.Sprint("retention.ms=", opt.RetentionMillis)}
		if opt.RetentionBytes >= 0 {
			rule.Settings = append(rule.Settings, fmt.Sprint("retention.bytes=", opt.RetentionBytes))
		}
	}

	const whole = 1000 // of MinDirtyRatio
	if opt.Compact && set.Bool(models.Broker, "log.cleaner.enable") && opt.MinDirtyRatio < whole {
		// The cleaner leaves the last record of each key, and waits until newer records are min.cleanable.dirty.ratio of the log.
		size := countKeys(s) * int64(s.MessageSize) / int64(s.Partitions) * whole / (whole - opt.MinDirtyRatio)
		if rule.MaxBytes < 0 || size < rule.MaxBytes {
			rule.MaxBytes = size
			rule.DelayMillis = opt.MinCompactionLag + set.Int(models.Broker, "log.cleaner.backoff.ms") + opt.FileDeleteDelay
		}
	}
	if opt.Compact {
		rule.Settings = append(rule.Settings, "cleanup.policy="+set.Str(models.Topic, "cleanup.policy"), fmt.Sprint("keys=", countKeys(s)))
	}
	return rule
}

// countKeys returns how many different keys a stream has. Its producers share them.
func countKeys(s *models.Stream) (n int64) {
	for _, g := range s.Producers {
		n = max(n, int64(g.Keys))
	}
	return n
}
