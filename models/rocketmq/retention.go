package rocketmq

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/retention"
	"github.com/mqsim/mqsim/sim"
)

var _ retention.Describer = (*Cluster)(nil)

// indexBytes is what a message takes beside the CommitLog: an entry in its ConsumeQueue, and one for its unique key in an index file.
const indexBytes = 20 + 20

// Storage returns the CommitLog of each broker, which all its queues share.
func (c *Cluster) Storage() (all []retention.Storage) {
	held := map[*sim.Host][]models.Holding{}
	c.Holdings(func(h models.Holding) { held[h.Host] = append(held[h.Host], h) })
	for _, s := range c.brokers {
		if !s.serves() {
			continue
		}

		storage := s.describeStorage()
		storage.Written = s.program().Messages().MaxOffset()
		for _, h := range held[s.host] {
			storage.Written += indexBytes * (h.End + h.Undispatched)
			storage.Logs[0].Partitions = append(storage.Logs[0].Partitions, retention.Partition{Stream: h.Stream, Index: h.Partition})
		}
		all = append(all, storage)
	}
	return all
}

// describeStorage follows store.CleanDecision. Expired files wait for the hour of deleteWhen only while the disk has room for them.
func (s *server) describeStorage() retention.Storage {
	opt := &s.cfg.Store
	storage := retention.Storage{Host: s.host, UsablePercent: int64(opt.DiskWarning)}
	if opt.CleanForcibly && opt.DiskForcibly < opt.DiskWarning {
		storage.UsablePercent, storage.DeletesEarly = int64(opt.DiskForcibly), true
	}

	delay := opt.CleanInterval
	if !storage.DeletesEarly && opt.DiskMaxUsed >= opt.DiskWarning { // writes stop before the disk's use starts any cleaning
		delay = 24 * sim.Hour
	}
	storage.Logs = []retention.Log{{Rule: retention.Rule{
		MaxMillis: int64(opt.FileReserved / sim.Millisecond), MaxBytes: retention.Unlimited,
		SlackBytes: opt.FileSize, DelayMillis: int64(delay / sim.Millisecond),
		Settings: []string{"fileReservedTime=" + s.set.Str(models.Broker, "fileReservedTime")},
	}}}
	return storage
}
