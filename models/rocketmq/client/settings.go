package client

import (
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// netConfig is what an instance is configured with.
type netConfig struct {
	namesrv       []*sim.Host // the first is the one that is tried first
	Poll          sim.Time    `setting:"pollNameServerInterval"`
	Heartbeat     sim.Time    `setting:"heartbeatBrokerInterval"`
	Connect       sim.Time    `setting:"connectTimeoutMillis"`
	SlowFIN       bool        `quirk:"fin-not-failed-fast"`
	Greets        bool        `since:"5.2"`   // a heartbeat follows each new connection to a broker (#7324)
	Closes        bool        `since:"4.9.1"` // clientCloseSocketIfTimeout: a thread that waited in vain closes the connection
	Peeks         bool        `until:"4.8"`   // a retry advances the queue index by one, however many queues it passes over
	ConnectBlocks bool        `until:"5.3"`   // asynchronous and oneway calls wait for their connect too (NettyRemotingClient.createChannel)
	hasty         bool        // a call whose connect has used up its time ends as a request timeout (before #7056)
}

func readNet(cl *Cluster, r *models.Resolved, s models.Section, k int, at string, stay bool) netConfig {
	c := netConfig{namesrv: nameservers(cl, k, at, stay), hasty: r.Quirk("timeout-eats-retries") && !r.AtLeast("5.1.4")}
	r.Fill(s, &c)
	return c
}

// nameservers is the list in the order in which client number k tries them: its own first (the Java
// client draws where it begins), or the one that the scenario names.
func nameservers(cl *Cluster, k int, at string, stay bool) []*sim.Host {
	n := len(cl.Namesrv)
	first := k % n
	for i, h := range cl.Namesrv {
		if h.Name == at {
			if stay {
				return []*sim.Host{h}
			}
			first = i
		}
	}
	return append(append([]*sim.Host(nil), cl.Namesrv[first:]...), cl.Namesrv[:first]...)
}

// producerConfig is DefaultMQProducer's.
type producerConfig struct {
	Timeout       sim.Time `setting:"sendMsgTimeout"`
	PerRequest    sim.Time `setting:"sendMsgMaxTimeoutPerRequest"` // 0: none
	Retries       int      `setting:"retryTimesWhenSendFailed"`
	AsyncRetries  int      `setting:"retryTimesWhenSendAsyncFailed"`
	RetryNotOK    bool     `setting:"retryAnotherBrokerWhenNotStoreOK"`
	LatencyFaults bool     `setting:"sendLatencyFaultEnable"`
	WaitStore     bool     `setting:"waitStoreMsgOK"` // property WAIT
	Tags          string   `setting:"tags"`           // property TAGS
	DelayLevel    int32    `setting:"delayTimeLevel"` // property DELAY
	MaxSize       uint32   `setting:"maxMessageSize"`
	sync, oneWay  bool
	BusyThrown    bool `quirk:"busy-not-retried"`
	ConnectThrown bool `quirk:"async-connect-not-retried"`
	isolation     *isolation
	BatchSize     int      `setting:"batchSize"` // messages of a send(Collection)
	AutoBatch     bool     `setting:"autoBatch"`
	BatchDelay    sim.Time `setting:"batchMaxDelayMs"`
	BatchBytes    int64    `setting:"batchMaxBytes"`
	Group         string   `setting:"producerGroup"`
	Transactions  bool     `setting:"sendMessageInTransaction"`
	UnknownRate   int64    `setting:"sendUnknownRate"` // in thousandths
	net           netConfig
	pooled        bool // asynchronous sends share a pool of threads
}

func readProducer(cl *Cluster, spec *models.ProducerSpec) producerConfig {
	const s = models.ProducerSection
	r := spec.Set
	c := producerConfig{
		net: readNet(cl, r, s, spec.Index, spec.At, spec.Stay), sync: spec.Sync, oneWay: spec.OneWay, isolation: &slowIsolation,
		pooled: !spec.Sync && !spec.OneWay && r.AtLeast("4.5"),
	}
	r.Fill(s, &c)
	if c.Group == "" {
		c.Group = "PG-" + spec.Name
	}
	if c.Transactions {
		c.sync = true
		if !r.IsSet(s, "producerGroup") {
			c.Group = "PG-" + cl.Topics[spec.Stream] // instances of one application, which answer for each other
		}
	}
	if r.AtLeast("5.1.4") {
		c.isolation = &quickIsolation
	}
	c.PerRequest = max(c.PerRequest, 0)
	if !r.Quirk("timeout-eats-retries") && c.PerRequest == 0 {
		c.PerRequest = c.Timeout / sim.Time(1+c.Retries)
	}
	if spec.Heartbeat > 0 {
		c.net.Heartbeat = spec.Heartbeat
	}
	return c
}

// startingPoint is consumeFromWhere, in the order of its values.
type startingPoint uint8

const (
	fromLast startingPoint = iota
	fromFirst
	fromTimestamp
)

// Broadcasts says whether consumers with these settings get every message, not a share of their group.
func Broadcasts(r *models.Resolved) bool {
	return r.Str(models.ConsumerSection, "messageModel") == "BROADCASTING"
}

// SharedID returns the client ID that all consumers with these settings have, or "" if each has its own
// (ClientConfig.buildMQClientId, changeInstanceNameToPID).
func SharedID(r *models.Resolved) string {
	ip, instance := r.Str(models.ConsumerSection, "clientIP"), r.Str(models.ConsumerSection, "instanceName")
	switch {
	case ip == "" || UniqueID(r):
		return ""
	case instance == "DEFAULT":
		return ip + "@1"
	}
	return ip + "@" + instance
}

// UniqueID reports whether each start of a consumer with these settings gives it a new client ID.
func UniqueID(r *models.Resolved) bool {
	return r.Str(models.ConsumerSection, "instanceName") == "DEFAULT" && r.AtLeast("4.9.0")
}

// ownID returns the ID of a consumer that shares it with no other. The number of its start stands for the unique suffix.
func (c *Consumer) ownID() string {
	if !UniqueID(c.spec.Set) {
		return c.net.id
	}
	if c.cluster.starts == nil {
		c.cluster.starts = map[int]int{}
	}
	c.cluster.starts[c.spec.Index]++
	return c.proc.Host.Name + "@" + strconv.Itoa(c.cluster.starts[c.spec.Index])
}

// consumerConfig is DefaultMQPushConsumer's.
type consumerConfig struct {
	ack       models.AckMode
	threads   int
	orderly   bool
	broadcast bool          // messageModel
	locks     bool          // an orderly consumer takes the lock of a queue before the queue
	Lingers   bool          `until:"5.2"` // a queue that is given up with messages keeps its lock for a while (RebalancePushImpl.unlockDelay)
	forgets   bool          // a queue's progress is not written to the local file when the queue is dropped
	From      startingPoint `setting:"consumeFromWhere"`
	at        int64         // consumeTimestamp, in ms since 1970; 0: ago before the start
	ago       sim.Time
	Batch     int32    `setting:"pullBatchSize"`
	Interval  sim.Time `setting:"pullInterval"`
	Threshold int      `setting:"pullThresholdForQueue"`
	sizeLimit int64    // pullThresholdSizeForQueue in bytes
	Span      int64    `setting:"consumeConcurrentlyMaxSpan"`
	Exception sim.Time `setting:"pullTimeDelayMillsWhenException"`
	illegal   sim.Time // pause before a queue whose offset was illegal is given up
	Suspend   int32    `setting:"brokerSuspendMaxTimeMillis"` // ms
	Timeout   sim.Time `setting:"consumerTimeoutMillisWhenSuspend"`
	Commit    sim.Time `setting:"persistConsumerOffsetInterval"`
	Rebalance sim.Time `setting:"rebalanceWaitInterval"`
	// RebalanceMin is the least time between two rounds, rebalanceAgain when one follows that took not everything.
	RebalanceMin   sim.Time `setting:"rebalanceMinInterval"`
	rebalanceAgain sim.Time
	LockEvery      sim.Time `setting:"rebalanceLockInterval"`
	LockLive       sim.Time `setting:"rebalanceLockMaxLiveTime"`
	LockMaster     bool     `quirk:"orderly-needs-master"` // only a master gives locks
	LocksLate      bool     `quirk:"new-queue-not-locked"`
	net            netConfig
	Expression     string   `setting:"subExpression"`
	tags           []string // of the expression; none: all
	SuspendFor     sim.Time `setting:"suspendCurrentQueueTimeMillis"`
	MaxRetries     int32    `setting:"maxReconsumeTimes"`
	pop            popConfig

	// Whether a commit and a query of an offset refresh a route that has only slaves (RemoteBrokerOffsetStore.java).
	CommitSeeksMaster bool `since:"4.9.3" until:"5.0"`
	QuerySeeksMaster  bool `since:"4.9.3"`
}

func readConsumer(cl *Cluster, spec *models.ConsumerSpec) consumerConfig {
	const s = models.ConsumerSection
	r := spec.Set
	c := consumerConfig{
		net: readNet(cl, r, s, spec.Index, spec.At, spec.Stay), ack: spec.Ack, orderly: spec.Orderly, broadcast: Broadcasts(r),
		sizeLimit: r.Int(s, "pullThresholdSizeForQueue") << 20, threads: models.Threads(r),
	}
	r.Fill(s, &c)
	c.tags = wire.Tags(c.Expression)
	c.at, c.ago, _ = profile.ConsumeTimestamp(r.Str(s, "consumeTimestamp"))
	// RebalanceImpl.rebalanceByTopic locks in vain until #8772; LocalFileOffsetStore.persist is empty until #7740.
	c.locks = c.orderly && !(c.broadcast && r.AtLeast("5.3.2"))
	c.forgets = !r.AtLeast("4.9.8") || r.AtLeast("5.0") && !r.AtLeast("5.2")
	if !r.AtLeast("5.2") {
		c.illegal = 10 * sim.Second // OFFSET_ILLEGAL of DefaultMQPushConsumerImpl
	}
	c.pop = readPop(r)
	c.pop.assigned = c.pop.assigned && !c.orderly && !c.broadcast
	switch {
	case r.Has(s, "rebalanceMinInterval"):
		c.rebalanceAgain = c.RebalanceMin
	case r.AtLeast("5.0") && c.orderly:
		c.rebalanceAgain = 500 * sim.Millisecond // RebalanceImpl.updateProcessQueueTableInRebalance: rebalanceLater
	}
	return c
}
