package client

import (
	"math"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/profile"
	"github.com/mqsim/mqsim/sim"
)

// netConfig is what NetworkClient and Metadata take from a client's settings.
type netConfig struct {
	client         string   // client.id
	RequestTimeout sim.Time `setting:"request.timeout.ms"`
	MetadataMaxAge sim.Time `setting:"metadata.max.age.ms"`
	maxInFlight    int      // per connection; the consumer's is 100
	maxIdle        sim.Time // connections.max.idle.ms; 0: connections stay open
	buffers        sim.SocketBuffers
	retry          backoff
	reconnect      backoff
	setup          backoff
	RetryHint      bool `since:"3.7"` // KIP-951
	topicsLater    bool // the first answer tells of the brokers; topics are asked for when they are needed
	OwnTimeout     bool `since:"3.6"` // what the client's own timer ended is REQUEST_TIMED_OUT

	rebootstrap bool     // KIP-899: who has lost every broker begins again with the bootstrap servers
	patience    sim.Time // KIP-1102: and who gets no metadata for this long
}

// jitter is the random part of every back-off, in percent (CommonClientConfigs,
// ClusterConnectionStates).
const jitter = 20

// tcpConnect is longer than TCP tries: 127 s.
const tcpConnect = 130 * sim.Second

func readNet(r *models.Resolved, s models.Section, client string, maxInFlight int) netConfig {
	c := netConfig{
		client: client, maxInFlight: maxInFlight,
		buffers:   sim.SocketBuffers{Send: r.SocketBuffer(s, "send.buffer.bytes"), Receive: r.SocketBuffer(s, "receive.buffer.bytes")},
		retry:     backoff{first: r.Time(s, "retry.backoff.ms"), jitter: jitter},
		reconnect: backoff{first: r.Time(s, "reconnect.backoff.ms"), most: r.Time(s, "reconnect.backoff.max.ms"), jitter: jitter},
		setup: backoff{first: r.Time(s, "socket.connection.setup.timeout.ms"),
			most: r.Time(s, "socket.connection.setup.timeout.max.ms"), jitter: jitter},
	}
	r.Fill(s, &c)
	if !r.AtLeast("2.7") { // KIP-601: before, an attempt to connect lasts as long as TCP's
		c.setup = backoff{first: tcpConnect, most: tcpConnect}
	}
	if !r.AtLeast("0.11.0") { // KIP-144: before, the pause was constant
		c.reconnect = backoff{first: c.reconnect.first, most: c.reconnect.first}
	}
	if r.Has(s, "retry.backoff.max.ms") {
		c.retry.most = r.Time(s, "retry.backoff.max.ms")
	} else {
		c.retry.most, c.retry.jitter = c.retry.first, 0 // constant before KIP-580
	}
	c.rebootstrap, c.patience = r.Str(s, "metadata.recovery.strategy") == "rebootstrap", forever
	if r.Has(s, "metadata.recovery.rebootstrap.trigger.ms") {
		c.patience = r.Time(s, "metadata.recovery.rebootstrap.trigger.ms")
	}
	return c
}

// closeIdle applies connections.max.idle.ms if it is written, or if a load balancer lets it decide an outcome.
func (c *netConfig) closeIdle(r *models.Resolved, s models.Section, h *sim.Host) {
	if h.IdleTimeout > 0 || r.IsSet(s, "connections.max.idle.ms") {
		c.maxIdle = min(max(0, r.Time(s, "connections.max.idle.ms")), 1000*sim.Hour)
	}
}

// producerConfig is ProducerConfig.
type producerConfig struct {
	acks            int16
	idempotent      bool
	Adaptive        bool `setting:"partitioner.adaptive.partitioning.enable"`
	BumpsEpoch      bool `since:"2.6"` // KIP-360: a producer that lost track bumps its epoch by itself
	keyless         keyless
	txnID           string
	BatchSize       int      `setting:"batch.size"`
	MaxRequestSize  int      `setting:"max.request.size"`
	longest         int      // record that send() takes
	BufferMemory    int64    `setting:"buffer.memory"`
	Linger          sim.Time `setting:"linger.ms"`
	waitTimeout     sim.Time // before 2.1 (KIP-91): how long a batch may wait to be sent; 0 since
	DeliveryTimeout sim.Time `setting:"delivery.timeout.ms"`
	net             netConfig
	Retries         int64    `setting:"retries"`
	MaxBlock        sim.Time `setting:"max.block.ms"`
	TxnTimeout      sim.Time `setting:"transaction.timeout.ms"`
	TxnDuration     sim.Time `setting:"transaction-duration-ms"`
}

// keyless is how messages without a key find their partition.
type keyless uint8

const (
	keylessSticky     keyless = iota // BuiltInPartitioner, since 3.3 (KIP-794)
	keylessPerBatch                  // DefaultPartitioner with StickyPartitionCache, since 2.4 (KIP-480)
	keylessRoundRobin                // DefaultPartitioner before
)

func keylessOf(r *models.Resolved) keyless {
	switch {
	case r.AtLeast("3.3"):
		return keylessSticky
	case r.AtLeast("2.4"):
		return keylessPerBatch
	}
	return keylessRoundRobin
}

// TransactionalID is the one under which a producer is known to its coordinator; "" if it has no transactions.
func TransactionalID(spec *models.ProducerSpec) string {
	if !profile.Transactional(spec.Set) {
		return ""
	}
	return spec.Set.Str(models.ProducerSection, "transactional.id") + "-" + strconv.Itoa(spec.Index)
}

func readProducer(spec *models.ProducerSpec) producerConfig {
	const s = models.ProducerSection
	r := spec.Set
	c := producerConfig{
		net:     readNet(r, s, spec.Name, int(r.Int(s, "max.in.flight.requests.per.connection"))),
		keyless: keylessOf(r), idempotent: profile.Idempotent(r), txnID: TransactionalID(spec),
	}
	r.Fill(s, &c)
	switch r.Str(s, "acks") {
	case "0":
		c.acks = 0
	case "1":
		c.acks = 1
	default:
		c.acks = -1
	}
	if c.idempotent { // KafkaProducer.configureAcks, configureRetries: also where the defaults are others
		c.acks = -1
		if !r.IsSet(s, "retries") {
			c.Retries = math.MaxInt32
		}
	}
	c.net.topicsLater = true // its first use is the first send()
	// Only the default can be less (KafkaProducer.configureDeliveryTimeout).
	c.DeliveryTimeout = max(c.DeliveryTimeout, c.Linger+c.net.RequestTimeout)
	c.longest = int(min(int64(c.MaxRequestSize), c.BufferMemory))
	if !r.AtLeast("2.1") {
		c.DeliveryTimeout, c.waitTimeout = 1<<61, c.net.RequestTimeout
	}
	return c
}

// consumerConfig is ConsumerConfig.
type consumerConfig struct {
	ack             models.AckMode
	autoCommit      bool
	SyncCommits     bool     `setting:"sync.commits"`
	CheckCRCs       bool     `setting:"check.crcs"`
	committed       bool     // isolation.level=read_committed
	cooperative     bool     // the rebalance protocol (KIP-429)
	Sessions        bool     `since:"1.1"` // KIP-227: fetch sessions
	Validate        bool     `since:"2.3"` // KIP-320: positions are validated after a leader change
	ReadsOn         bool     `since:"2.5"` // KAFKA-8421: what a member has it reads on while its group rebalances or has no coordinator
	RepeatsLookup   bool     `since:"2.8"` // KAFKA-10793: the heartbeat thread does not wait for a pending FindCoordinator
	MaxPollRecords  int      `setting:"max.poll.records"`
	PartitionBytes  int32    `setting:"max.partition.fetch.bytes"`
	MinBytes        int32    `setting:"fetch.min.bytes"`
	MaxBytes        int32    `setting:"fetch.max.bytes"`
	MaxWait         sim.Time `setting:"fetch.max.wait.ms"`
	MaxPollInterval sim.Time `setting:"max.poll.interval.ms"`
	net             netConfig
	group           string
	APITimeout      sim.Time `setting:"default.api.timeout.ms"`
	AutoInterval    sim.Time `setting:"auto.commit.interval.ms"`
	SessionTimeout  sim.Time `setting:"session.timeout.ms"`
	Heartbeat       sim.Time `setting:"heartbeat.interval.ms"`
	Reset           string   `setting:"auto.offset.reset"`
	assignors       []*assignor
	reconciles      bool     // group.protocol=consumer (KIP-848)
	namesItself     bool     // with that, the member makes its own id (KIP-1082)
	remoteAssignor  string   // group.remote.assignor
	instance        string   // group.instance.id, "": a dynamic member
	Rack            string   `setting:"client.rack"`
	retries         int64    // of a failed record; -1: unlimited
	RetryBackoff    sim.Time `setting:"error.handler.backoff.ms"`
}

// consumerInFlight is what KafkaConsumer gives its NetworkClient; it is "a conservative default".
const consumerInFlight = 100

// AutoCommits says whether the library commits for the application. With enable.auto.commit, the
// manual's default, an application that works a poll's records off before it polls again commits
// after processing without doing anything (KafkaConsumer, "Automatic Offset Committing"): that is
// both ack: auto and ack: after. Only with enable.auto.commit=false does ack: after commit itself,
// after each poll.
func AutoCommits(ack models.AckMode, r *models.Resolved) bool {
	return ack != models.AckBefore && r.Bool(models.ConsumerSection, "enable.auto.commit")
}

// ErrorRetries returns how often the application retries a record that it fails to process; -1 is unlimited.
func ErrorRetries(r *models.Resolved, poisoned bool) int64 {
	if poisoned && !r.IsSet(models.ConsumerSection, "error.handler.max.retries") {
		return -1
	}
	return r.Int(models.ConsumerSection, "error.handler.max.retries")
}

func readConsumer(spec *models.ConsumerSpec) consumerConfig {
	const s = models.ConsumerSection
	r := spec.Set
	c := consumerConfig{
		net: readNet(r, s, spec.Name, consumerInFlight), group: spec.Group, ack: spec.Ack, autoCommit: AutoCommits(spec.Ack, r),
		assignors: assignorsOf(r.Str(s, "partition.assignment.strategy")), committed: r.Str(s, "isolation.level") == "read_committed",
	}
	r.Fill(s, &c)
	c.cooperative = cooperative(c.assignors)
	if c.reconciles = profile.ConsumerProtocol(r); c.reconciles {
		c.cooperative = true // what stays is read on
		c.remoteAssignor = profile.ServerAssignor(r.Str(s, "group.remote.assignor"))
		c.namesItself = r.AtLeast("4.0")
	}
	if id := r.Str(s, "group.instance.id"); id != "" {
		c.instance = id + "-" + strconv.Itoa(spec.Index)
	}
	if c.autoCommit {
		c.ack = models.AckAuto
	}
	if !r.Has(s, "max.poll.interval.ms") {
		c.MaxPollInterval = c.SessionTimeout // before 0.10.1 (KIP-62) only poll() sent heartbeats
	}
	if !r.Has(s, "default.api.timeout.ms") {
		c.APITimeout = forever / 2 // before 2.0 (KIP-266) commitSync had no limit; half leaves room to add the time
	}
	if !r.Has(s, "fetch.max.bytes") {
		c.MaxBytes = math.MaxInt32 // before 0.10.1 (KIP-74) only partitions had a bound
	}
	c.retries = ErrorRetries(r, spec.Poisoned)
	if spec.Prefetch > 0 {
		c.MaxPollRecords = spec.Prefetch // the nearest thing that Kafka has
	}
	return c
}

// backoff is ExponentialBackoff with base 2, and ClusterConnectionStates' use of it.
type backoff struct {
	first, most sim.Time
	jitter      int64 // percent, both ways; the result never exceeds most
}

// draw is the pause before the next try after so many failed ones (0: the first retry).
func (b backoff) draw(rnd *sim.Rand, failed int) sim.Time {
	d := b.first
	for ; failed > 0 && d < b.most; failed-- {
		d *= 2
	}
	d = min(d, max(b.most, b.first))
	if b.jitter > 0 && d > 0 {
		spread := d / 100 * sim.Time(b.jitter)
		d = min(rnd.Range(d-spread, d+spread), max(b.most, b.first))
	}
	return d
}
