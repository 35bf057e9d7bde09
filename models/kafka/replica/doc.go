// Package replica is Kafka's replication engine of one broker: partitions that lead or follow, the
// high watermark, the in-sync set, produce and fetch requests with their purgatories, fetch sessions
// and the fetchers that copy from other brokers. It follows branch 3.9 in ZooKeeper mode:
// core/src/main/scala/kafka/cluster/Partition.scala, Replica.scala, server/ReplicaManager.scala,
// AbstractFetcherThread.scala, DelayedFetch.scala, DelayedProduce.scala, FetchSession.scala and
// AlterPartitionManager.scala.
//
// A [Manager] is a state machine. Requests, the controller's commands, answers and timers come in by
// method calls; what goes out goes through [Env]. It knows no sockets and no ZooKeeper, so that a test
// drives it with nothing but a disk.
//
// Work grows with events, not with partitions. A fetch session (KIP-227) keeps a list of its dirty
// partitions: those that have data to send, a high watermark to report, an error, or a replica that
// wants into the ISR. A fetch visits only these. What Kafka would note for the others at every fetch
// ("caught up at t") is implied by the time of the session's last fetch and written down at the moment
// when it begins to matter, which is the next append.
//
// Unlike in Kafka, a follower decides on index entries once for each append, and not for each batch. Up to 0.10, a follower whose log ends within
// a batch of the leader's cuts its log to that batch, where Kafka took single records.
//
// Unlike in Kafka before 2.6, a follower takes a batch that exceeds its own message.max.bytes. A real one stops replicating (KAFKA-9617). Unlike in Kafka
// before 2.7, a partition keeps working while its leader writes a new ISR to ZooKeeper. A real one is blocked until ZooKeeper responds.
package replica

import (
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Env is all that a Manager sees of the world.
type Env interface {
	Now() sim.Time
	Wall() int64 // host clock, ms since 1970
	// After arms Manager.Timer(kind, arg).
	After(d sim.Time, kind uint16, arg uint32)
	// Reply answers a request that came in on c. If c is closed it does nothing.
	Reply(c *sim.Conn, m wire.Response)
	// Done ends a request that gets no answer (acks=0).
	Done(c *sim.Conn)
	// Hangup closes a connection: the only way to tell a producer with acks=0 that something failed.
	Hangup(c *sim.Conn)
	// Fetch sends a request of a fetcher thread to its source, connecting first if need be. Exactly one of
	// the fetcher's methods Answer and Failed follows.
	Fetch(f *Fetcher, m wire.Request)
	// Hush closes the connection of an idle fetcher.
	Hush(f *Fetcher)
	// Lagged records that a follower is to leave an ISR because it has not caught up in time.
	Lagged(follower string)
	// AlterPartition asks the controller; Manager.AlterPartitionDone answers exactly once.
	AlterPartition(m *wire.AlterPartitionRequest)
	// Alive says whether the metadata cache lists a broker as live.
	Alive(broker int32) bool
	// MayJoin says whether a follower may enter an ISR: in ZooKeeper mode it is alive; in KRaft mode it is
	// neither fenced nor shutting down, and the incarnation that fetches, by its broker epoch (-1 unknown),
	// is the one that is registered (KIP-903).
	MayJoin(broker int32, brokerEpoch int64) bool
	// Leader is who leads a partition in the metadata cache (KIP-951), -1 if unknown.
	Leader(tp wire.TopicPartition) (leader, epoch int32)
	// Node is a broker's address in the metadata cache.
	Node(broker int32) (wire.Node, bool)
	// BrokerEpoch is the czxid of this broker's registration.
	BrokerEpoch() int64
	// Halt ends the process at once: the last log directory failed.
	Halt(reason sim.Detail)
	// Led tells that partitions of the broker changed their role.
	Led(tp wire.TopicPartition, epoch int32, leader bool)

	World() *sim.World
	// Observe returns who is told what happens to this broker's replica of a partition.
	Observe(tp wire.TopicPartition) Observer

	sim.Witness
	Emit(kind, part string, text sim.Detail)
	Probe(name string)
}

// Observer is told facts about one replica, see package invariants. Nothing depends on what it makes of them.
type Observer interface {
	// Opened: the broker has started, or got the replica, and this is where log and high watermark are.
	Opened(end, hw int64)
	// LogEnd: the log has grown, or begun anew.
	LogEnd(end int64)
	// Truncated: a follower has cut its log; defect is the quirk that made it cut what its leader has, "" if none did.
	Truncated(end int64, defect string)
	Deleted()
	// Leads: the broker leads from now on; last is the epoch of its last record, unclean is unclean.leader.election.enable.
	Leads(epoch, last int32, unclean bool)
	Follows()
	// InSync: a leader knows of an ISR that is committed.
	InSync(partitionEpoch int32, isr []int32)
	// Epochs: the leader epoch checkpoint has changed.
	Epochs(list []log.EpochEntry)
	// HighWatermark: it moves; leaderOnly: its leader is the whole ISR, though there are other replicas.
	HighWatermark(hw int64, leaderOnly bool)
	// Acknowledged: producers with acks=all learn that what lies below is replicated; copies is how many
	// min.insync.replicas asks for, and assigned are the replicas that the leader knows of.
	Acknowledged(below int64, copies int, assigned []int32)
	// Consumed: consumers are given what lies below.
	Consumed(below int64)
}

// TopicConfig is what a topic can set.
type TopicConfig struct {
	MinISR  int  // min.insync.replicas
	Unclean bool // unclean.leader.election.enable
	Log     log.Options

	LeaderThrottle, FollowerThrottle Throttle
}

// Config holds the settings of the replica manager under their manual's meaning.
type Config struct {
	// Prompt, if it points to true, has followers replicate a new partition at once. Kafka's take up to
	// replica.fetch.wait.max.ms or replica.fetch.backoff.ms, which tests with external clients would wait for each time.
	Prompt *bool

	Broker        int32
	FetchMaxBytes int32 `setting:"replica.fetch.max.bytes"` // per partition
	Rules         Rules // of the version
	Broken        Broken
	LagTimeMax    sim.Time `setting:"replica.lag.time.max.ms"`

	FetchWaitMax     sim.Time `setting:"replica.fetch.wait.max.ms"`
	FetchMinBytes    int32    `setting:"replica.fetch.min.bytes"`
	ResponseMaxBytes int32    `setting:"replica.fetch.response.max.bytes"`
	FetchBackoff     sim.Time `setting:"replica.fetch.backoff.ms"`
	Fetchers         int32    `setting:"num.replica.fetchers"` // for each source
	SocketTimeout    sim.Time `setting:"replica.socket.timeout.ms"`
	BrokerEpochs     bool     // AlterPartition names the broker epochs of the ISR (KRaft since 3.5, KIP-903)
	Announced        bool     // ISR changes are told by who commits them (KRaft), not by the leader
	HWCheckpoint     sim.Time `setting:"replica.high.watermark.checkpoint.interval.ms"`
	Topic            func(name string) TopicConfig
	// Rack is a broker's broker.rack; nil unless replica.selector.class is RackAwareReplicaSelector.
	Rack func(broker int32) string
}

// DefaultConfig is 3.9's.
func DefaultConfig(broker int32) Config {
	return Config{
		Broker: broker, LagTimeMax: 30 * sim.Second, FetchWaitMax: 500 * sim.Millisecond, FetchMinBytes: 1,
		FetchMaxBytes: 1 << 20, ResponseMaxBytes: 10 << 20, FetchBackoff: sim.Second, Fetchers: 1,
		SocketTimeout: 30 * sim.Second, HWCheckpoint: 5 * sim.Second,
		Topic: func(string) TopicConfig { return TopicConfig{MinISR: 1, Log: log.DefaultOptions()} },
	}
}

// Timer kinds of Manager.Timer.
const (
	timerProduce  uint16 = iota // the earliest acks=all request may have timed out
	timerFetch                  // a parked fetch of session arg may have waited long enough
	timerFetcher                // partitions of fetcher arg may leave their back-off
	timerShrink                 // ISR check, see Config.ShrinkEvery
	timerHW                     // high watermark checkpoint
	timerAlterISR               // retry an AlterPartition after a top-level error
	TimerKinds                  // kinds in use: 0 to TimerKinds-1
)
