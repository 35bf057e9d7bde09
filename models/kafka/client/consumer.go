package client

import (
	"math"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/log"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// Consumer is one incarnation of a Java consumer: KafkaConsumer, ConsumerCoordinator with its heartbeat thread, and
// Fetcher; with the consumer protocol, what AsyncKafkaConsumer has in the place of the second. The application loops
// around poll(): what a poll returned is processed before the next one.
type Consumer struct {
	proc *sim.Proc
	sink models.ConsumerSink

	// the application
	polling     bool // inside poll
	delivering  bool // between the first and last record of a poll
	stage       stage
	handling    bool // with an error handler: the application has one record
	outstanding int  // records that the application has not finished
	lastPoll    sim.Time
	pollEnds    sim.Time // of a poll that looks for a coordinator; 0: none does
	upkeepAt    sim.Time // when a poll has more to do than to read; 0: at once
	batch       []polled // what the present poll returns

	// partitions of which something was fetched and not yet handed over, in order
	head    int
	buffers []*assigned

	// positions
	parts      []*assigned // in order of partition
	assignment uint32      // counts assignments
	commits    commits
	topic      string

	cfg     consumerConfig
	net     network
	group   membership
	cluster *Cluster
	spec    *models.ConsumerSpec
}

// stage is how far a consumer is with its shutdown.
type stage uint8

const (
	stageRunning    stage = iota
	stageLastPoll         // the application finishes the records that it has
	stageLastCommit       // close() commits
	stageLeaving
)

// polled is a record of the present poll.
type polled struct {
	body      sim.Ref
	partition int32
	offset    int64
}

// buffer is CompletedFetch: one partition's part of a response.
type buffer struct {
	cur     log.Cursor
	recs    log.Records
	inBatch bool
	next    int64   // offset after the present batch
	filter  *filter // nil: no transaction in it was aborted
}

// NewConsumer makes a consumer that joins its group when it boots.
func NewConsumer(c *Cluster, spec *models.ConsumerSpec, sink models.ConsumerSink) *Consumer {
	return &Consumer{cluster: c, spec: spec, sink: sink, cfg: readConsumer(spec), topic: c.Topics[spec.Stream]}
}

// Boot starts the library.
func (c *Consumer) Boot(proc *sim.Proc) {
	c.proc = proc
	c.lastPoll = proc.Now()
	c.group.init()
	c.commits.nextAuto = proc.Now() + c.cfg.AutoInterval
	c.cfg.net.closeIdle(c.spec.Set, models.ConsumerSection, proc.Host)
	c.net.boot(proc, &c.cfg.net, c, c.cluster.bootstrap(c.spec.At, c.spec.Stay), []string{c.topic})
	if c.cfg.reconciles {
		proc.Service.Respawn = 0
	}
	if c.cfg.namesItself {
		c.group.member = wire.RandomUUID(c.net.rnd)
	}
}

// Ready says that the consumer has its assignment and knows where to read.
func (c *Consumer) Ready() bool {
	if c.group.state != memberStable || c.group.given {
		return false
	}
	if c.cfg.reconciles && c.cluster.GroupSettled != nil && !c.cluster.GroupSettled(c.cfg.group) {
		return false
	}
	for _, p := range c.parts {
		if p.state != posFetching && p.state != posStuck {
			return false
		}
	}
	return true
}

// Timer runs the alarm, or the end of close().
func (c *Consumer) Timer(kind uint16, arg uint32) {
	switch kind {
	case timerAlarm:
		c.net.alarmed()
	case timerPass:
		c.finish()
	}
}

// Accept is never called: clients do not listen.
func (c *Consumer) Accept(*sim.Conn) {}

// Connected is the answer to Dial.
func (c *Consumer) Connected(conn *sim.Conn, err error) { c.net.connectedTo(conn, err) }

// Receive takes an answer.
func (c *Consumer) Receive(conn *sim.Conn, m any) {
	r, ok := m.(*wire.FetchResponse)
	if !ok {
		c.net.receive(conn, m)
		return
	}
	if l, _ := c.net.match(conn, r.Corr); l != nil && c.stage != stageLeaving {
		c.proc.Compute(fetchCost(conn, r))
		c.fetched(l, r)
		c.poll()
	}
}

// Closed is the end of a connection.
func (c *Consumer) Closed(conn *sim.Conn, why sim.CloseReason) { c.net.closed(conn) }

// Synced is never called: clients have no files.
func (c *Consumer) Synced(arg uint32, err error) {}

// Stop ends the application's loop after the present poll, whose records are still processed.
func (c *Consumer) Stop() {
	c.stage = max(c.stage, stageLastPoll)
	c.poll()
}

// closeTimeout is what KafkaConsumer.close waits at most.
const closeTimeout = 30 * sim.Second

// close is KafkaConsumer.close, called until it is over. It makes the automatic commit, or that of the application's
// onPartitionsRevoked, before it leaves the group.
func (c *Consumer) close(now sim.Time) {
	if c.stage == stageLastPoll {
		c.stage = stageLastCommit
		c.commits.dirty = c.cfg.autoCommit || (c.cfg.ack == models.AckAfter && c.uncommitted())
		c.commits.block(now, min(closeTimeout, c.cfg.net.RequestTimeout))
	}

	switch {
	case !c.commitSync(now):
	case c.group.beating && now < c.commits.timeoutAt: // LeaveGroup would queue behind the heartbeat, and end with the connection
		c.net.need(c.commits.timeoutAt, noPause)
	default:
		c.noteClose()
		c.stage = stageLeaving
		c.proc.At(now, timerPass, 0) // the callers still use the connections
	}
}

func (c *Consumer) finish() {
	c.leave()
	if g := &c.group; !c.cfg.reconciles && g.state == memberJoining && g.link != nil && g.link.awaits(callLeave) {
		// The coordinator reads LeaveGroup only after it has answered JoinGroup, and AbstractCoordinator.close waits.
		return
	}
	c.exit()
}

func (c *Consumer) exit() {
	c.net.close()
	c.proc.Exit()
}

func (c *Consumer) connected(l *link) {
	if l == c.group.link {
		c.group.findFailed, c.group.reached = 0, true
	}
	c.goOn()
}

// goOn gives every part of the library its turn: the heartbeat thread, then the application's.
func (c *Consumer) goOn() {
	c.upkeepAt = 0
	c.beat(c.proc.Now())
	c.poll()
}

// metadataChanged: leaders may have moved, and a group's leader may have waited for a topic. If all was forgotten, a
// group's leader finds its topic without partitions, which is a change that it has the group rebalance for
// (ConsumerCoordinator.rejoinNeededOrPending). So are added partitions.
func (c *Consumer) metadataChanged() {
	grown := c.group.state == memberStable && c.net.meta.partitions() > c.group.divided
	if (!c.net.meta.known || grown) && c.group.leads && !c.cfg.reconciles {
		if grown {
			c.proc.Notice("partitions-discovered", c.cfg.group, c.topic)
		} else if c.group.state == memberStable {
			c.proc.Notice("metadata-discarded", c.cfg.group, c.topic)
		}
		c.requestRejoin()
	}
	for _, p := range c.parts {
		c.leaderChanged(p)
		p.from = c.net.listed(p.leader)
		p.heldUntil = 0
	}
	c.finishAssigning()
	c.goOn()
}

// deadline is the alarm's share: heartbeats, back-offs, auto-commits.
func (c *Consumer) deadline(now sim.Time) { c.goOn() }

// answered dispatches the answers to the library's other requests, and what became of all those that got none.
func (c *Consumer) answered(l *link, call *call, resp wire.Response, err wire.Error) {
	if call.kind == callCommit {
		c.noteCommit(l.host, resp)
	}
	if c.stage == stageLeaving {
		if call.kind == callLeave && c.group.state == memberJoining && c.proc.Alive() {
			c.exit()
		}
		return
	}
	c.upkeepAt = 0
	lookup := call.kind == callFindCoordinator || call.kind == callAbandonedLookup
	switch call.kind {
	case callFetch:
		l.fetching = false
		l.session.reset()
	case callCommit:
		c.committed(call, resp, err)
	case callHeartbeat:
		c.beaten(call, resp, err)
	case callConsumerHeartbeat:
		c.heard(call, resp)
	case callFindCoordinator, callAbandonedLookup:
		c.foundCoordinator(resp, err)
	case callJoin:
		c.joined(resp, err)
	case callSync:
		c.synced(call, resp, err)
	case callOffsetFetch:
		c.gotCommitted(call, resp, err)
	case callListOffsets:
		c.gotOffsets(call, resp, err)
	case callEpochs:
		c.gotEpochEnd(call, resp, err)
	}
	if resp == nil || lookup {
		c.beat(c.proc.Now())
	}
	c.poll()
}

// pollTimeout is what the application gives poll(). It matters while there is no coordinator.
const pollTimeout = sim.Second

// poll is KafkaConsumer.poll, called again and again while the application is idle: take part in the
// group, commit on schedule, find positions, send fetches, hand over what has come.
func (c *Consumer) poll() {
	if c.polling || c.stage == stageLeaving {
		return
	}
	if c.commits.before == beforeWaiting {
		c.goOnBefore()
	}
	c.polling = true
	now := c.proc.Now()
	for c.outstanding == 0 && c.commits.before == beforeIdle && c.commitSync(now) {
		if c.stage != stageRunning {
			c.close(now)
			break
		}
		c.lastPoll = now
		if now >= c.upkeepAt && !c.upkeep(now) {
			break
		}
		some := c.collect()
		c.proc.Compute(sim.Time(len(c.batch)) * wire.CostConsumerRecord)
		c.sendFetches(now) // before the application gets the records
		if !some {
			break
		}
		if c.cfg.ack == models.AckBefore {
			c.commitBefore()
			break
		}
		if c.deliver(); len(c.buffers) == 0 {
			break // another poll would find nothing
		}
	}
	c.polling = false
}

// upkeep is what a poll does for the group, for commits and for positions. When all is well it is due again with
// the next auto-commit, or when something has happened. It reports whether there may be anything to read.
func (c *Consumer) upkeep(now sim.Time) bool {
	c.upkeepAt = forever
	if !c.takePart(now) {
		c.upkeepAt = 0
		if !c.cfg.reconciles {
			// Positions and commits wait, so that a partition whose leader has changed is not read until it has been
			// validated (updateAssignmentMetadataIfNeeded). The others are read on since 2.5 (KAFKA-8421), unless they
			// are committed to be given up (KAFKA-14196).
			return c.cfg.ReadsOn && len(c.parts) > 0 && (c.cfg.cooperative || !c.commits.rebalance) && !c.looksOn(now)
		}
		if len(c.parts) == 0 {
			return false
		}
	}
	c.autoCommit(now)
	if !c.updatePositions(now) {
		c.upkeepAt = 0
	}
	if c.cfg.autoCommit {
		c.upkeepAt = min(c.upkeepAt, c.commits.nextAuto)
	}
	return true
}

// looksOn says that the present poll() still looks for a coordinator, for which it takes all the time that it has
// (AbstractCoordinator.ensureCoordinatorReady). What was fetched is returned when that is over.
func (c *Consumer) looksOn(now sim.Time) bool {
	if c.group.link != nil {
		c.pollEnds = 0
		return false
	}
	ends := c.pollEnds
	if ends == 0 || ends <= now {
		c.pollEnds = now + pollTimeout
	}
	c.net.need(c.pollEnds, noPause)
	return ends == 0 || now < ends
}

// deliver hands the present poll's records to the application.
func (c *Consumer) deliver() {
	c.delivering = true
	c.outstanding = len(c.batch)
	if c.cfg.retries != 0 {
		c.handleRecords()
	} else {
		for i := range c.batch {
			r := &c.batch[i]
			c.sink.Delivered(models.Delivery{Body: r.body, Stream: c.spec.Stream, Partition: r.partition, Offset: r.offset})
		}
	}
	c.delivering = false
	if c.outstanding == 0 {
		c.processed()
		return
	}
	c.net.need(c.lastPoll+c.cfg.MaxPollInterval, noPause)
}

// Processed ends the processing of one record. Kafka knows no failure of a single record: the position
// moves on, unless the application's error handler seeks back.
func (c *Consumer) Processed(token uint64, ok bool) {
	if c.outstanding == 0 {
		return
	}
	if c.cfg.retries != 0 {
		c.handled(ok)
	} else {
		c.outstanding--
	}
	if c.outstanding == 0 && !c.delivering {
		c.processed()
		c.poll()
	}
}

// processed: the application is through with a poll's records. An auto-commit does not look at that.
func (c *Consumer) processed() {
	if c.cfg.ack == models.AckAuto {
		return
	}
	for _, p := range c.parts {
		p.done = p.offset
		c.noteDue(p)
	}
	if c.cfg.ack != models.AckAfter {
		return
	}

	now := c.proc.Now()
	c.commits.dirty, c.upkeepAt = true, 0
	if c.cfg.SyncCommits {
		c.commits.block(now, c.cfg.APITimeout)
		c.commitSync(now)
	} else {
		c.commitAsync(now)
	}
}

// betweenPolls reports whether the application is busy outside poll(), which counts towards max.poll.interval.ms.
func (c *Consumer) betweenPolls() bool { return c.outstanding > 0 || c.commits.blocking }

// collect is FetchCollector.collectFetch: up to max.poll.records, buffer after buffer. Positions move
// with what is returned. It reports whether there is anything.
func (c *Consumer) collect() bool {
	c.batch = c.batch[:0]
	for c.head < len(c.buffers) && len(c.batch) < c.cfg.MaxPollRecords {
		p := c.buffers[c.head]
		if !p.gone && p.state == posFetching && c.take(p) {
			break // the poll is full and the buffer is not empty
		}
		p.buffered = false
		c.head++
	}
	if c.head == len(c.buffers) {
		c.buffers, c.head = c.buffers[:0], 0
	}
	return len(c.batch) > 0
}

// take moves a partition's records from its buffer to the poll's result; true if the poll is full first.
func (c *Consumer) take(p *assigned) bool {
	b := &p.fetched
	for len(c.batch) < c.cfg.MaxPollRecords {
		if b.inBatch && b.recs.Next() {
			r := &b.recs.Record
			if r.Offset >= p.offset { // a fetch returns whole batches
				c.batch = append(c.batch, polled{r.Body, p.index, r.Offset})
				p.offset = r.Offset + 1
			}
		} else if !c.nextBatch(p, b) {
			return false
		}
	}
	return true
}

// nextBatch goes to the next batch in a partition's buffer, if the one before is sound to its end.
func (c *Consumer) nextBatch(p *assigned, b *buffer) bool {
	if b.inBatch {
		b.inBatch = false
		if b.recs.Err() != nil {
			c.stuck(p)
			return false
		}
		p.offset = max(p.offset, b.next)
	}
	for b.cur.Next() {
		if c.cfg.CheckCRCs && !b.cur.Valid() {
			c.stuck(p)
			return false
		}
		h := b.cur.Header
		b.next, p.epoch = h.NextOffset(), h.LeaderEpoch()
		if (h.Control() || h.Transactional()) && b.filter.skips(&b.cur) {
			p.offset = max(p.offset, b.next)
			continue
		}
		b.cur.Open(&b.recs)
		b.inBatch = true
		return true
	}
	if b.cur.Err() != nil {
		c.stuck(p)
	}
	return false
}

// stuck: poll() throws at this record, now and whenever it is called again; the application cannot
// get past it.
func (c *Consumer) stuck(p *assigned) {
	p.state, p.corrupt = posStuck, true
	c.befall(p, StuckAtRecord, p.offset, math.MaxInt64)
	c.proc.Probe("kafka-consumer-corrupt")
	c.proc.EmitDetail("consumer-stuck", c.topic, sim.Rewordf("a record does not match its checksum", "a record failed its CRC check"))
}
