package client

import (
	"cmp"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Timer kinds of a consumer.
const (
	timerRebalance     = timerLibrary + iota // RebalanceService.run; arg: how many rounds had ended
	timerRebalanceSoon                       // a round that does not wait for rebalanceWaitInterval
	timerCommit                              // persistAllConsumerOffset
	timerLock                                // lockMQPeriodically of an orderly consumer
	timerPull                                // executePullRequestLater
	timerFix                                 // a queue whose offset was illegal is released
	timerResume                              // an orderly queue tries again
	timerBack                                // a failed message is processed again
	timerPop                                 // executePopPullRequestLater
	timerUnlock                              // the lock of a queue that was given up is given back
)

// Pauses of DefaultMQPushConsumerImpl.java and its consume services.
const (
	flowControlPause = 50 * sim.Millisecond // PULL_TIME_DELAY_MILLS_WHEN_CACHE_FLOW_CONTROL
	pullExpiry       = 120 * sim.Second     // ProcessQueue.PULL_MAX_IDLE_TIME
	backTimeout      = 5 * sim.Second       // of CONSUMER_SEND_MSG_BACK
	backAgain        = 5 * sim.Second       // submitConsumeRequestLater
	relockPause      = 3 * sim.Second       // tryLockLaterAndReconsume after a lock that failed
	unlockPause      = 20 * sim.Second      // RebalancePushImpl.UNLOCK_DELAY_TIME_MILLS
)

// RetryTopic is where a group's failed messages go (MixAll.getRetryTopic).
func RetryTopic(group string) string { return "%RETRY%" + group }

// Topics of a consumer's instance.
const (
	ownTopic = iota
	retryTopic
	popRetryTopic // of one that pulls because the broker said so: what nobody acknowledged when the group popped
)

// Consumer is one incarnation of a Java push consumer: DefaultMQPushConsumerImpl with RebalancePushImpl,
// RemoteBrokerOffsetStore and a consume service.
type Consumer struct {
	cluster *Cluster
	spec    *models.ConsumerSpec
	sink    models.ConsumerSink
	proc    *sim.Proc
	started sim.Time
	queues  []*queue // by slot; nil: released
	token   uint64
	given   []given // handed over and not processed, in order
	head    int
	cfg     consumerConfig
	net     instance
	cursor  store.Cursor

	puller     pool // PullMessageService; its work are slots of queues
	committing int  // the slot at which the periodic commit goes on

	leaving  []*queue // given up, with a lock that is still to be given back; in order
	balance  rebalance
	starting int // answers to the first heartbeats that are still to come
	begun    bool
	since    int64 // consumeTimestamp

	failed  []failedMessage // by slot
	freeOut []uint32
	pops    pops

	moved   map[groupQueue]sim.Time // see OffsetMoved
	refused map[groupQueue]bool     // see LockRefused
}

// given is a message that the application has.
type given struct {
	token   uint64
	q       *queue
	offset  int64
	record  int64 // physical offset of its record
	size    uint32
	retries int32
	body    sim.Ref
	pop     *popped // if it was popped; q is nil then
}

// failedMessage is a message that the application could not process and that no broker has taken back.
type failedMessage struct {
	g    given
	live bool
}

// NewConsumer makes a consumer that joins its group when it boots.
func NewConsumer(c *Cluster, spec *models.ConsumerSpec, sink models.ConsumerSink) *Consumer {
	return &Consumer{cluster: c, spec: spec, sink: sink, cfg: readConsumer(c, spec), puller: pool{size: 1}}
}

// Boot starts the library: routes, then a heartbeat to every broker, then the first rebalance
// (DefaultMQPushConsumerImpl.start).
func (c *Consumer) Boot(p *sim.Proc) {
	c.proc, c.started, c.balance.ended = p, p.Now(), p.Now()
	c.net.group, c.net.filter = c.spec.Group, c.cfg.Expression
	c.since = c.timestamp()
	topics := []string{c.cluster.Topics[c.spec.Stream], RetryTopic(c.spec.Group)}
	if c.cfg.broadcast { // DefaultMQPushConsumerImpl.copySubscription
		topics = topics[:retryTopic]
	}
	c.net.boot(p, c.cluster, &c.cfg.net, c, topics)
	c.net.id = cmp.Or(SharedID(c.spec.Set), c.ownID())
	p.Every(c.cfg.Commit, timerCommit, 0)
	if c.cfg.orderly && !c.cfg.broadcast {
		p.Every(c.cfg.LockEvery, timerLock, 0)
	}
}

// Ready says that the consumer has its assignment and knows where to read, or that there is nothing to read yet.
func (c *Consumer) Ready() bool {
	return (c.balance.done && !c.balance.running) || (c.cluster.Automatic[c.spec.Stream] && c.net.topics[ownTopic].route == nil)
}

// Timer runs the library.
func (c *Consumer) Timer(kind uint16, arg uint32) {
	if c.net.timer(kind) {
		return
	}
	switch kind {
	case timerRebalance:
		if arg == c.balance.rounds && !c.balance.running {
			c.proc.Paused("rebalance")
			c.rebalance()
		}
	case timerRebalanceSoon:
		if c.balance.soon != 0 && c.balance.soon <= c.proc.Now() {
			c.balance.soon = 0
			c.proc.Paused("rebalance")
			c.rebalance()
		}
	case timerCommit:
		c.proc.Paused("commit")
		c.net.schedule(kind)
	case timerLock:
		c.proc.Paused("lock")
		c.lockAll()
	case timerPull:
		c.proc.Paused("pull")
		if q := c.queues[arg]; q != nil {
			c.pull(q)
		}
	case timerFix:
		c.fixOffset(arg)
	case timerResume:
		if q := c.queues[arg]; q != nil {
			if q.relocks {
				c.proc.Paused("relock")
			} else {
				c.proc.Paused("suspend")
			}
			c.resume(q)
		}
	case timerBack:
		c.redo(arg)
	case timerUnlock:
		c.unlock(c.leaving[0])
		c.leaving = c.leaving[1:]
	case timerPop:
		c.popMessage(c.pops.sources[arg])
	}
}

// Period implements sim.Periodic.
func (c *Consumer) Period(kind uint16, arg uint32) sim.Time {
	if kind == timerRebalance && arg == c.balance.rounds {
		return c.cfg.Rebalance
	}
	return c.net.period(kind)
}

// Accept is never called: clients do not listen.
func (c *Consumer) Accept(*sim.Conn) {}

// Connected is the answer to Dial.
func (c *Consumer) Connected(conn *sim.Conn, err error) { c.net.connectedTo(conn, err) }

// Receive takes an answer or a notice.
func (c *Consumer) Receive(conn *sim.Conn, m any) {
	r, ok := m.(*wire.PullMessageResponse)
	if !ok {
		if popped, ok := m.(*wire.PopMessageResponse); ok {
			c.net.decode(conn, popped.Count, popped.Bytes)
		}
		c.net.receive(conn, m)
		return
	}
	if kind, slot := c.net.answered(conn, r.Opaque); kind == callPull {
		c.net.decode(conn, r.Count, r.Bytes)
		c.pulled(c.queues[slot], r)
	}
	c.cluster.Pool.PutPulled(r)
}

// Closed is the end of a connection.
func (c *Consumer) Closed(conn *sim.Conn, why sim.CloseReason) { c.net.closed(conn, why) }

// Synced is never called: clients have no files.
func (c *Consumer) Synced(uint32, error) {}

// Stop is shutdown: offsets are committed, locks given back, and the brokers told.
func (c *Consumer) Stop() {
	c.commitAll()
	for _, q := range c.queues {
		if q != nil && (q.locked || q.unmarked) {
			c.unlock(q)
		}
	}
	c.net.close()
	c.proc.Exit()
}

// notified: rebalanceImmediately.
func (c *Consumer) notified() { c.rebalance() }

func (c *Consumer) wantsRoute(int) bool { return false }

// routeTaken: when every topic was asked for once, the client greets the brokers. The retry topic may
// not exist before that.
func (c *Consumer) routeTaken(t int, known, changed bool) {
	if c.begun || c.net.topics[ownTopic].route == nil || !c.cfg.broadcast && c.net.topics[retryTopic].asking {
		return
	}
	c.begun = true
	c.starting = c.net.heartbeat(beatFirst)
	if c.starting == 0 {
		c.rebalance()
	}
}

// ended dispatches the ends of calls.
func (c *Consumer) ended(kind callKind, arg uint32, resp wire.Response, how failure) {
	switch kind {
	case callHeartbeat:
		if arg == beatConnected && how == answered {
			c.rebalance()
		}
		if arg == beatFirst {
			if c.starting--; c.starting == 0 {
				c.rebalance()
			}
		}
	case callConsumerList:
		c.gotMembers(int(arg), resp)
	case callAssignment:
		c.gotAssignment(int(arg), resp)
	case callPop:
		c.gotPopped(c.pops.sources[arg], resp)
	case callQueryOffset:
		c.gotOffset(c.queues[arg], resp)
	case callMaxOffset:
		c.gotMaxOffset(c.queues[arg], resp)
	case callLock:
		c.gotLock(arg, resp)
	case callPull:
		c.pulled(c.queues[arg], nil)
	case callSendBack:
		c.sentBack(arg, resp)
	case callSend:
		c.resent(arg, resp)
	}
}
