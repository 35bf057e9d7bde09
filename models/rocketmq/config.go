package rocketmq

import (
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/sim"
)

// masterRole is brokerRole of a host that is no slave.
func masterRole(r *models.Resolved) broker.Role { return roleNamed(r.Str(models.Broker, "brokerRole")) }

func roleNamed(word string) broker.Role {
	switch word {
	case "SYNC_MASTER":
		return broker.SyncMaster
	case "SLAVE":
		return broker.Slave
	}
	return broker.AsyncMaster
}

// brokerConfig turns the settings of a host into what its broker is started with.
func (c *Cluster) brokerConfig(s *server, role broker.Role) *broker.Config {
	const b = models.Broker
	r := s.set
	conf := broker.DefaultConfig(c.names[s.group], int64(s.id), role, s.host.Name, c.namesrv, c.clients.Pool)
	r.Fill(b, &conf)
	conf.DelayLevels, _ = profile.DelayLevels(r.Str(b, "messageDelayLevel"))
	if !conf.LongPolling {
		conf.HoldCheck = conf.ShortPolling
	}
	conf.Template = c.open

	if r.Has(b, "transactionTimeOut") {
		r.Fill(b, &conf.Transactions)
	}

	h := &conf.HA
	r.Fill(b, h)
	haRules(h, r)
	storeConfig(&conf.Store, r)
	storeRules(&conf.Store, r)
	brokerRules(&conf, r)
	conf.Truth, conf.OnRevive = c.truth[s.group], c.drops.noteRevived
	c.broken.apply(&conf)
	c.ledgerConfig(&conf, s)
	c.replicasConfig(&conf, r)
	conf.Truth.OffsetsRepeat = conf.Store.ReuseOffsets || conf.Ledger != nil
	if s.host.Spec.Memory > 0 {
		conf.Store.Memory = s.host.Spec.Memory
	}
	return &conf
}

func storeConfig(o *store.Options, r *models.Resolved) {
	const b = models.Broker
	r.Fill(b, o)
	o.QueueFileSize = (r.Int(b, "mappedFileSizeConsumeQueue") + store.EntrySize - 1) / store.EntrySize * store.EntrySize
	o.FlushDisk = store.AsyncFlush
	if r.Str(b, "flushDiskType") == "SYNC_FLUSH" {
		o.FlushDisk = store.SyncFlush
	}
	o.DiskClear = o.DiskWarning
	o.FileReserved = sim.Time(r.Int(b, "fileReservedTime")) * sim.Hour
	if hour, err := strconv.Atoi(r.Str(b, "deleteWhen")); err == nil {
		o.DeleteWhen = hour
	}
}
