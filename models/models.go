// Package models is the contract between the world, the workload, the injector and the judge on
// one side and the brokers on the other. It imports no model.
//
// A model builds a cluster from a typed configuration inside a world. From then on it is only
// reached through Cluster: clients that send and receive, an operator's commands, selectors that
// name hosts at this moment, and readers of what is served and of what the disks hold.
//
// It may import result, sim and internal/base.
//
// Each of its parts imports only those that stand lower in this list:
//
//	kafka, rocketmq, rabbitmq         the brokers, with their client libraries and settings
//	blocker                           rules and causes: what keeps a client from writing or reading now
//	workload                          the applications and their history
//	retention                         what a broker keeps on its disks under a steady load
//	.                                 the contract of a model, and tables of settings
//	internal/consensus, internal/rpc  Raft as a pure state machine; requests and responses
package models

import (
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// Names of services. Every host that holds data runs its broker as ServerService; coordinators of
// their own are named after what they are (zookeeper, controller, namesrv); the workload's clients
// run as ClientService, each on a host of its own.
const (
	ServerService = "server"
	ClientService = "client"
)

// Model is one broker product.
type Model interface {
	// Name is the key in a scenario: kafka, rocketmq, rabbitmq.
	Name() string
	// Table lists settings, versions, quirks and topology keys. It is data: reading it touches no engine.
	Table() *Table
	// CountAckReplicas returns how few replicas can have a message when some producers, with their settings, count it as sent.
	CountAckReplicas(set *Resolved, g *ProducerGroup) int
	// Build installs hosts and programs in w. Nothing runs before the world does.
	Build(w *sim.World, cfg *Config) (Cluster, error)
}

// Config is what Build gets: a validated system entry with all defaults resolved.
type Config struct {
	System  *System   // the entry as written (after like:)
	Set     *Resolved // every setting with its value for this version
	Streams []Stream  // topics or queues with their clients, short form already expanded
	Disk    sim.DiskSpec
	Host    sim.HostSpec // template of a server host
	// ClientNIC is the bandwidth of a client's host in bytes per second; 0: that of the network.
	ClientNIC int64
	// Served says that outside clients will use the cluster, or that their recording is replayed.
	Served bool
	// Restart has the times of restarts under load; nil: a server boots in System.Boot, and ends at once.
	Restart *Restart
}

// Restart is how long a server takes to boot, and its runtime to end after a graceful shutdown.
type Restart struct{ Boot, Exit sim.Range }

// VaryRestarts gives the servers of a cluster that has been set up the times of Restart.
func (c *Config) VaryRestarts(w *sim.World) {
	if c.Restart == nil {
		return
	}
	for _, h := range w.Hosts {
		for _, s := range h.Services() {
			if h.Spec.Server && s.Boot == c.System.Boot {
				s.Boot, s.Exit = c.Restart.Boot, c.Restart.Exit
			}
		}
	}
}

// Cluster is a running system.
type Cluster interface {
	// Start boots the servers and then declares topics and queues, in virtual time.
	Start()
	// Ready says whether the servers serve and every stream is declared and led; if not, why.
	Ready() (bool, i18n.Text)
	// NewProducer and NewConsumer make one incarnation of a client program. The workload installs
	// it on a host of its own, so that kill, pause and cuts hit clients as they hit servers.
	NewProducer(spec *ProducerSpec, sink ProducerSink) Producer
	NewConsumer(spec *ConsumerSpec, sink ConsumerSink) Consumer
	// Do executes an operator's command as a client of the cluster. done is called once, later.
	Do(op *Operation, done func(OpAnswer))
	// Select resolves a role of the moment (primary, replica, coordinator, or a word of the model
	// such as leader, controller, master, home) with its argument ("t0-2", "b", "") to hosts, in
	// order of assignment, brokerId or age. all reports every match instead of the first.
	Select(role, arg string, all bool) []*sim.Host
	// Servers are all server hosts, coordinators included, in order of creation.
	Servers() []*sim.Host
	// Partitions is the number of partitions or queues of a stream that a producer can address.
	Partitions(stream int) int
	// PartitionName names one as scenarios do: t0-0; RocketMQ a/t0-0.
	PartitionName(stream int, partition int32) string
	// Settled says whether the cluster has converged: leaders everywhere, replicas in sync.
	Settled() (bool, i18n.Text)
	// Serve reads once, after the end, what the system would serve to a fresh reader.
	Serve(visit func(stream int, partition int32, offset int64, body sim.Ref))
	// Scan decodes after the end every whole message that a host's disks hold.
	Scan(h *sim.Host, visit func(body []byte))
	// Promises says what this configuration does not promise: which loss causes are allowed by
	// which setting, and which are known defects of the version. Any other cause is a violation.
	Promises() []Promise
	// Statuses are the names of Answer.Status values; index 0 is "".
	Statuses() []string
	// Metrics reports the model's own counters under the names of the scenario language
	// (elections, isr_min, isr_shrinks, truncated, promoted_unsynced ...). Absent: no such thing.
	Metrics() []Metric
	// Rules are the broker's own rules behind what surprises a reader in a result of this
	// configuration; a report shows those whose Metric is worth a remark in that run.
	Rules() []Rule
	// Fidelity lists what is assumed or left out, for the report.
	Fidelity() []string
}

// Marker is a Cluster whose counters start over at t = 0.
type Marker interface {
	Mark()
}

// Follower is a Cluster whose replicas are never quite level with a busy leader: under load Settled is a matter of luck.
type Follower interface {
	// Progress visits every replica that runs, with what it has and what its leader has by now; -1: it is not connected.
	Progress(visit func(h *sim.Host, has, leader int64))
}

// Replicated is a Cluster that can say how far its replicas are behind.
type Replicated interface {
	// Behind is how many messages the running replica lacks that is furthest behind its leader.
	Behind() int64
}

// Router is a Cluster whose producers' messages may go to other streams than their own.
type Router interface {
	// Reaches lists the streams whose consumers get what a producer sends while nothing is broken;
	// nil: those of its own.
	Reaches(spec *ProducerSpec) []int
}

// Broadcaster is a Cluster of whose consumers some get every message for themselves instead of sharing with
// their group. Such a consumer is owed what is acked after its first start.
type Broadcaster interface {
	Broadcasts(spec *ConsumerSpec) bool
}

// Pacer is a Cluster whose clients can be configured to wait on purpose. Such waits do not make a message late.
type Pacer interface {
	// SendDelay is how long a producer may hold a message back, as with linger.ms.
	SendDelay(spec *ProducerSpec) sim.Time
	// DeliveryDelay is how long a consumer may leave a message waiting, as with a pause between two polls.
	DeliveryDelay(spec *ConsumerSpec) sim.Time
}

// Deferrer is a Cluster whose producers can send delayed messages.
type Deferrer interface {
	// Deferral is how long the brokers are asked to keep a producer's messages from consumers.
	Deferral(spec *ProducerSpec) sim.Time
}

// Redundant is a Cluster that knows which servers it can do without.
type Redundant interface {
	// ToleratesCrashes reports whether the configuration is meant to keep serving without the servers that are down now.
	ToleratesCrashes() bool
}

// GivesUp is a Cluster that knows the rules by which its producers give up on messages.
type GivesUp interface {
	// WhyGivenUp is the client's rule behind an Answer.Reason.
	WhyGivenUp(reason string) Rule
}

// Metric is one counter of a model. Unit is "" for counts, "s" when Value is nanoseconds.
type Metric struct {
	Name  string
	Value int64
	Unit  string
	Null  bool // never happened
}

// Message is what the workload asks a producer to send.
type Message struct {
	ID        sim.MsgID
	Stream    int
	Partition int32 // -1: the library chooses
	Key       int32 // -1: none; else one of N ordered keys
	Size      uint32
	// Movable says that Partition holds only for the first attempt, as if the library had chosen it.
	Movable bool
	// Mandatory asks RabbitMQ to return the message if it reaches no queue, whatever the producer's settings are.
	Mandatory bool
}

// Outcome is what the application was told.
type Outcome uint8

const (
	Pending  Outcome = iota
	Acked            // success, or handed to a fire-and-forget library
	Rejected         // refused before it could be stored
	Unknown          // may or may not be stored
)

func (o Outcome) String() string {
	return [...]string{"pending", "acked", "rejected", "unknown"}[o]
}

// StatusOK is the Answer.Status of a plain success in a product that has statuses. Higher ones are weak
// acknowledgements: the message is stored, but a guarantee is withheld.
const StatusOK = 1

// Answer ends one send.
type Answer struct {
	Outcome   Outcome
	Status    uint8 // index into Cluster.Statuses
	Nacked    bool  // RabbitMQ basic.nack
	Returned  bool  // RabbitMQ basic.return
	Partition int32 // -1 if the client was not told
	Offset    int64 // -1 if the client was not told
	// FirstTry is 1 + the partition of the first attempt, for a library that retries on other partitions; else 0.
	FirstTry int32
	// Reason is what the library was told last, or threw itself, when it gave the message up; "" if it did not.
	Reason string
}

// ProducerSink is the application above a producer client.
type ProducerSink interface {
	// Answered ends the send of m; called exactly once for each message that Send took and whose
	// client process lived until then.
	Answered(m sim.MsgID, a Answer)
	// CanSend says that a client that refused a Send may take messages again.
	CanSend()
}

// Producer is one incarnation of a producer client.
type Producer interface {
	sim.Program
	// Ready: connected, with metadata.
	Ready() bool
	// Send hands a message to the library. false: it cannot take one now (buffer full, blocked,
	// not connected); nothing was begun, and CanSend follows when it can.
	Send(m Message) bool
}

// BufferingProducer is a Producer whose library limits the memory of unanswered sends. At a fixed rate, its application
// needs no limit of its own.
type BufferingProducer interface {
	Producer
	// LimitsBuffer marks such a library.
	LimitsBuffer()
}

// Chooser is a Producer that knows where its next messages can go.
type Chooser interface {
	// Choices returns the partitions that it can choose now, for messages with the keys from 0 to keys-1, or without a key if
	// keys is 0. It returns none if it knows none, or if the broker chooses.
	Choices(keys int) []int32
}

// Delivery is one message as the application receives it.
type Delivery struct {
	Body        sim.Ref
	Stream      int
	Partition   int32
	Offset      int64
	Redelivered bool
	Token       uint64 // for Processed
}

// ConsumerSink is the application above a consumer client.
type ConsumerSink interface {
	// Delivered hands over one message. The application calls Consumer.Processed with its token
	// when it has finished, at once or later, in order of delivery.
	Delivered(d Delivery)
}

// BufferedSink is a ConsumerSink behind a buffer of the client library.
type BufferedSink interface {
	// Forget drops what was delivered and not begun: the buffer goes with the connection. dropped is told of each.
	Forget(dropped func(d Delivery))
}

// Consumer is one incarnation of a consumer client.
type Consumer interface {
	sim.Program
	// Ready: connected and with its assignment.
	Ready() bool
	// Processed: the application finished the delivery; ok=false is a failure (nack, retry topic).
	Processed(token uint64, ok bool)
}

// Drainer is a Cluster that has more to finish after the load than Settled waits for, because that is normal while the load runs.
type Drainer interface {
	// Drained replaces Settled after the load.
	Drained() (bool, i18n.Text)
}

// Skipper is a Consumer that may move past a message which the application fails to process, and never retry it.
type Skipper interface {
	// SkipsOnFailure reports whether it would do so with the message that the application is processing.
	SkipsOnFailure() bool
}

// ProducerSpec describes one producer client.
type ProducerSpec struct {
	Name      string // producer-0
	Index     int    // number over the system
	Stream    int
	To        []int  // more streams: RabbitMQ fanout
	At        string // server to connect to first; "" = round robin
	Stay      bool
	Reconnect sim.Time
	OneWay    bool
	Sync      bool
	Declare   string
	Heartbeat sim.Time // 0: the manual's
	Set       *Resolved
}

// ConsumerSpec describes one consumer client.
type ConsumerSpec struct {
	Name      string
	Index     int
	Stream    int
	Group     string
	At        string
	Stay      bool
	Reconnect sim.Time
	Declare   string
	Prefetch  int // -1: the manual's
	Ack       AckMode
	Orderly   bool
	Poisoned  bool // some messages fail on every delivery
	Set       *Resolved
}

// AckMode is when the application acknowledges or commits.
type AckMode uint8

const (
	AckAfter  AckMode = iota // after processing
	AckBefore                // before processing
	AckAuto                  // the library or broker does it
)

// Promise is one line of the promise table of a configuration.
type Promise struct {
	Cause  string    // a loss cause of the judge, or an anomaly (duplicate, reordered, phantom, skipped)
	Class  LossClass // allowed or known
	By     string    // the setting (acks=1) or the id of the defect (KIP-966)
	Why    i18n.Text // one sentence
	Status uint8     // if set, the line is about messages alone that were answered with this one of Cluster.Statuses
	Source string    // where the rule is written
	// Needs is what must have happened to a message for the line to hold, beside the cause: words from below, and such as
	// engines say where it happens (sim.Mishap, sim.World.Note): the setting by which a server answered early, the name of
	// a quirk whose code ran.
	Needs []string
	// Passes says, of a line about skipped messages, that the group has moved past them and no longer waits for them.
	Passes bool
}

// What the biography of a message may show; see Promise.Needs.
const (
	// OneCopy: no second server ever had the whole message.
	OneCopy = "one-copy"
	// Forwarded: a server gave its copy up when it sent the message to another one, and awaited no response.
	Forwarded = "forwarded"
	// MoreCopies: a second server had it, and something else than its disk or its page cache took one of the copies.
	MoreCopies = "more-copies"
	// EveryCopy: several servers had it, and each lost it with its disk, with its page cache or to corruption.
	EveryCopy = "every-copy"
	// KeepersDown: those whose disks still have it do not run any more.
	KeepersDown = "keepers-down"
	// PageCache: a loss of power took some server's copy.
	PageCache = "page-cache"
	// DiskLied: that server's disk had said that it was synced.
	DiskLied = "disk-lied"
	// DiskGone: some server's copy went with its disk.
	DiskGone = "disk-gone"
	// StoredTwice: a group received the message from two places of the log, not twice from the same.
	StoredTwice = "stored-twice"
	// OffsetReused: the group had received another message at the same offset, or read beyond it before this one was stored.
	OffsetReused = "offset-reused"
	// PassedOver: the group received later messages of the partition, and not this one.
	PassedOver = "passed-over"
	// NotReached: the group never came as far as the message.
	NotReached = "not-reached"
	// OtherSession: an earlier incarnation of the producer had sent the message.
	OtherSession = "other-session"
	// KeyMoved: a later message with the same key was consumed first, from a partition that was added.
	KeyMoved = "key-moved"
	// Unreadable: a damaged record stands in its place, or before it in the same batch.
	Unreadable = "unreadable"
	// AckedUnflushed: a broker acknowledged messages although the last fsync of its log had failed.
	AckedUnflushed = "acked-unflushed"
	// Sparse: the log has committed this offset, but the final read leaves out some of its records, which may be the last ones.
	Sparse = "sparse"
	// OnOtherMaster: a second running master, which the final read did not ask, serves this offset from a log of its own.
	OnOtherMaster = "on-other-master"
)

// Covers says whether the line is about what happened to a message that was answered so.
func (p *Promise) Covers(cause string, status uint8) bool {
	return p.Cause == cause && (p.Status == 0 || p.Status == status)
}

// Holds says whether the line also holds for a message whose biography shows these things.
func (p *Promise) Holds(seen []string) bool {
	for _, word := range p.Needs {
		if !slices.Contains(seen, word) {
			return false
		}
	}
	return true
}

// Rule explains one result in the broker's own terms.
type Rule struct {
	Metric string // write_outage, read_outage, lost, duplicates, p99, amplification ...
	// Ended limits the rule to runs in which an outage ended so, in the words of a result: "ISR shrank".
	Ended  string
	Text   i18n.Text // one sentence
	Source string    // file, KIP or manual section
}

// LossClass is the judge's second level.
type LossClass uint8

const (
	Violation LossClass = iota
	Allowed
	Known
)

func (c LossClass) String() string { return [...]string{"violation", "allowed", "known"}[c] }

// Operation is an operator's command; Do names it as the scenario language does.
type Operation struct {
	Do    string
	Hosts []*sim.Host
	Args  map[string]string
}

// Settings returns the arguments whose keys begin with a prefix, without it and in order of name.
func (op *Operation) Settings(prefix string) (list Settings) {
	for _, key := range slices.Sorted(maps.Keys(op.Args)) {
		if name, ok := strings.CutPrefix(key, prefix); ok {
			list = append(list, Entry{Name: name, Value: op.Args[key]})
		}
	}
	return list
}

// OpAnswer ends an operation. A refused operation carries its error text.
type OpAnswer struct {
	OK   bool
	Text string // part of the trace hash; Message is what users read

	detail *sim.Detail
}
