package rocketmq

import (
	"cmp"
	"fmt"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
)

// This file explains "broker busy": a master that falls behind with its send queue rejects sends with SYSTEM_BUSY.

const (
	sendThreads   = "sendMessageThreadPoolNums"
	sendQueueWait = "waitTimeMillsInSendQueue"
)

// brokerBusy returns why the send queue of a master backs up, and by which rule the master rejects sends.
func (c *Cluster) brokerBusy(m *server, in broker.Intake) blocker.Cause {
	b := blocker.Strain(m.host)
	switch {
	case in.Shedding == broker.PoolExhausted:
		return ruleStorePoolExhausted.Because(cmp.Or(b, ruleSlowBufferCommit.At(m.host, m.host))).
			Set(m.set, models.Broker, "transientStorePoolSize")
	case m.cfg.BlockingSends > 0 && (in.AwaitsFlush || in.AwaitsSlave) && in.Shedding != broker.LockHeld:
		b = ruleSendThreads.Because(cmp.Or(c.awaitedByThreads(m, in), b, ruleSendsOneByOne.At(m.host, m.host)), m.set.Str(models.Broker, sendThreads))
	default:
		b = cmp.Or(b, ruleAppendOverload.At(m.host, m.host))
		if m.cfg.FastFailure && in.Shedding != broker.QueueFull && b.Kind == blocker.DiskSlow { // a stall meets one rule after the other
			in.Shedding = broker.WaitedTooLong
		}
	}
	switch in.Shedding {
	case broker.WaitedTooLong:
		return ruleBrokerBusy.Because(b).Set(m.set, models.Broker, sendQueueWait)
	case broker.LockHeld:
		return rulePageCacheBusy.Because(b).Set(m.set, models.Broker, "osPageCacheBusyTimeOutMills")
	case broker.QueueFull:
		return ruleSendQueueFull.Because(b).Set(m.set, models.Broker, "sendThreadPoolQueueCapacity")
	}
	return b
}

// awaitedByThreads returns the impaired disk or slave for which the send threads of a master wait.
func (c *Cluster) awaitedByThreads(m *server, in broker.Intake) blocker.Cause {
	if b := blocker.Disk(m.host); in.AwaitsFlush && b.Found() {
		flush := ruleSyncFlush.Because(b).Set(m.set, models.Broker, "flushDiskType")
		return blocker.Severest(flush, c.awaitedSlave(m, in))
	}
	return c.awaitedSlave(m, in)
}

// slowFlush says that a single flush takes a master longer than a producer waits for the response. The send queue may
// back up as well, but sends would time out without that.
func slowFlush(producer blocker.Client, m *server) blocker.Cause {
	const section, name = models.ProducerSection, "sendMsgTimeout"
	in, lib := m.program().Intake(), blocker.Library[client.Producer](producer)
	response := min(m.host.Disks[0].Condition().SyncLatency, m.set.Time(models.Broker, "syncFlushTimeout"))
	if lib == nil || lib.OneWay() || !in.AwaitsFlush || in.DiskFull || in.Failed || in.TooFewInSync || response < producer.Set.Time(section, name) {
		return blocker.Cause{}
	}
	b := ruleFlushExceedsTimeout.Because(blocker.Disk(m.host), name+"="+producer.Set.Str(section, name)).
		Set(m.set, models.Broker, "flushDiskType")
	if m.cfg.BlockingSends > 0 && in.Shedding == broker.WaitedTooLong {
		return ruleBusyBehindFlush.Because(b)
	}
	return b
}

// busyCures returns the mitigations for sends that are rejected with SYSTEM_BUSY.
func (c *Cluster) busyCures() []models.Cure {
	set := c.cfg.Set
	waits := set.Str(models.Broker, "flushDiskType") == "SYNC_FLUSH" || set.Str(models.Broker, "brokerRole") == "SYNC_MASTER"
	blocking := waits && !set.AtLeast("4.7")
	threads := fmt.Sprintf("broker.%s=%d", sendThreads, max(32, 4*set.Int(models.Broker, sendThreads)))
	wait := max(1000, 2*set.Int(models.Broker, sendQueueWait))
	const longerWait i18n.Msg = "sends wait longer in the queue instead of failing fast"
	cures := []models.Cure{
		models.Mitigation(models.AgainstWrites, "more threads compete for the CommitLog lock", threads).If(blocking).
			Noting("Set useReentrantLockWhenPutMessage=true with it. From 4.7 on, a waiting send no longer occupies a thread."),
		models.Mitigation(models.AgainstWrites, longerWait, fmt.Sprintf("broker.%s=%d", sendQueueWait, wait)).Outlasting().
			If(wait < c.cfg.Highest(models.ProducerSection, "sendMsgTimeout")),
		models.Mitigation(models.AgainstWrites,
			"a crash of the broker process loses the messages still in its off-heap buffer",
			"broker.transientStorePoolEnable=true").If(!waits),
		models.Mitigation([]string{"failed_sends"}, longerWait, fmt.Sprintf("broker.%s=%d", sendQueueWait, 10_000),
			"broker.osPageCacheBusyTimeOutMills=10000", "producer.sendMsgTimeout=12000").Named(sendQueueWait).Outlasting().If(wait < 10_000),
	}
	for i := range cures {
		cures[i] = cures[i].Given("SYSTEM_BUSY", "broker."+sendQueueWait, "broker.osPageCacheBusyTimeOutMills")
	}
	return cures
}
