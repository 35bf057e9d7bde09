package broker

import (
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Lanes of the process: what is one thread or one lock at a time. Everything else runs on any core.
const (
	laneLoad     = 0 // the thread that loads and recovers the store
	lanePut      = 1 // putMessageLock: one append at a time, held by a blocking disk call
	laneHA       = 2 // HAClient's thread on a slave
	laneConsumer = 3 // ClientManageProcessor and ConsumerManageProcessor
	laneSchedule = 4 // the scheduled executor: registration, persistence, metadata sync
	laneReader   = 5 // the ReadSocketServices of a master
	laneWriter   = 8 // + slot of the slave's connection: its WriteSocketService; or + number of a DLedger follower
)

var laneNames = [...]string{
	laneLoad: "store recovery", lanePut: "CommitLog append", laneHA: "replication", laneConsumer: "consumer management",
	laneSchedule: "scheduled task", laneReader: "HA report", laneWriter: "HA transfer",
}

// LaneName implements sim.LaneNamer.
func (*Broker) LaneName(lane int) string { return laneNames[min(lane, laneWriter)] }

// The CPU time of sending, pulling and replicating is measured (wire/costs.go). That of other requests is assumed.
const (
	costBeat    = 25 * sim.Microsecond // HEART_BEAT: JSON
	costOffset  = 8 * sim.Microsecond  // query or update of an offset
	costOther   = 15 * sim.Microsecond
	costScanKiB = 600                 // ns for each KiB that recovery checks
	costTopic   = 1 * sim.Microsecond // for each topic, offset or group of a table sent or taken
)

// The defaults of serverSelectorThreads and serverWorkerThreads.
const (
	selectorThreads = 3
	codecThreads    = 8
)

// threads are those that every message passes through.
type threads struct {
	selectors *sim.Pool // read and write the connections of clients
	codecs    *sim.Pool // decode, encode and encrypt for them
	accepted  int       // connections, which the threads of both get in turn
	senders   *sim.Pool
	dispatch  *sim.Thread // ReputMessageService
}

func newThreads(p *sim.Proc, senders int) threads {
	p.ParkCost = wire.ParkCost
	return threads{
		selectors: p.Pool(sim.PoolSpec{Name: "Netty selector", Bound: true}, selectorThreads),
		codecs:    p.Pool(sim.PoolSpec{Name: "Netty codec", Bound: true}, codecThreads),
		senders:   p.Pool(sim.PoolSpec{Name: "send", Setting: "sendMessageThreadPoolNums"}, senders),
		dispatch:  p.Thread("dispatch"),
	}
}

// Cost is the CPU time of a message and the thread or lock that it needs. Sends go through a queue of
// their own: see sendQueue.
func (b *Broker) Cost(c *sim.Conn, m any) (lane int, cost sim.Time) {
	if d, ok := c.Data.(*peer); ok {
		return b.receiveCost(d, c, m)
	}
	b.p.Charge(sim.WakeUp)
	if m, ok := m.(*wire.HAFrame); ok {
		return laneHA, wire.CostApply + sim.PerKiB(wire.CostApplyKiB, int(m.Bytes))
	}
	if _, ok := m.(*wire.HAReport); ok {
		b.p.Charge(sim.WakeUp) // of GroupTransferService
		return laneReader, wire.CostReport + wire.CostTransferred
	}
	return costOthers(m)
}

// receiveCost takes a request through the selector and the codec thread of its connection, and returns the work after them.
func (b *Broker) receiveCost(d *peer, c *sim.Conn, m any) (lane int, cost sim.Time) {
	var bytes int
	var read sim.Time
	if send, ok := m.(*wire.SendMessageRequest); ok {
		lane, bytes = -1, send.BodyLen()
		read = d.selector.Do(b.p.Now(), wire.CostSelectorSend/2+sim.PerKiB(wire.CostSelectorInKiB, bytes))
	} else { // a selector serves its connections in turn, so only sends wait behind the sends that lie in the sockets
		lane, cost = costOthers(m)
		read = d.selector.Interleave(b.p.Now(), wire.CostSelectorSend/2)
	}
	decoded := d.codec.Do(read, wire.CostCodec+sim.PerKiB(wire.CostCodecKiB, bytes)+tlsCost(c, bytes))
	d.decoded = max(decoded, d.decoded+1) // a small request does not pass a large one
	b.p.Until(d.decoded)
	return lane, cost
}

// write takes a response through the threads of its connection. cost is the selector's; the codec thread has been charged with the request.
func (b *Broker) write(c *sim.Conn, m wire.Response, cost sim.Time) {
	at, size := b.p.Clock(), m.Size()
	if d, ok := c.Data.(*peer); ok {
		if c.Encrypted() {
			at = d.codec.Do(at, tlsCost(c, size))
		}
		at = d.selector.Interleave(at, cost)
	}
	c.SendAt(at, m, size)
}

// reply sends a response without messages.
func (b *Broker) reply(c *sim.Conn, m wire.Response) { b.write(c, m, wire.CostSelectorSend/2) }

// replyToPull sends the response to a pull or a pop.
func (b *Broker) replyToPull(c *sim.Conn, m wire.Response) {
	b.write(c, m, wire.CostSelectorPull-wire.CostSelectorSend/2)
}

// tlsCost is what TLS adds to a request or a response. Replication has no TLS.
func tlsCost(c *sim.Conn, bytes int) sim.Time {
	if !c.Encrypted() {
		return 0
	}
	return wire.CostTLS/2 + sim.PerKiB(wire.CostTLSKiB, bytes)
}

// sendCosts is the CPU time of a send thread outside of the append lock, and under it.
func sendCosts(m *wire.SendMessageRequest) (outside, locked sim.Time) {
	messages, bytes := sim.Time(m.Count()), m.BodyLen()
	return wire.CostSend + messages*wire.CostMessage + sim.PerKiB(wire.CostSendKiB, bytes), messages*wire.CostAppend + sim.PerKiB(wire.CostAppendKiB, bytes)
}

// storeTimer runs a timer of the store, and books the work of ReputMessageService in it. It is false for other timers.
func (b *Broker) storeTimer(kind uint16, arg uint32) bool {
	if free := b.threads.dispatch.Free(); free > b.p.Now() && b.store.IsDispatchTimer(kind) {
		b.p.At(free, kind, arg)
		return true
	}

	before := b.store.Dispatched()
	if !b.store.Timer(kind, arg) {
		return false
	}

	// The thread is limited to one core, but not to its share of crowded ones. Producers never wait for it, so at rate: max they
	// would push its rate far below what the broker sustains. A slave's has no limit, since its queues measure how far it has copied.
	if cost := sim.Time(b.store.Dispatched()-before) * wire.CostDispatch; cost > 0 {
		b.p.Background(cost)
		if b.cfg.isMaster() {
			b.threads.dispatch.Hold(b.p.Host.CoreTime(cost))
		}
	}
	return true
}

func costOthers(m any) (lane int, cost sim.Time) {
	switch m := m.(type) {
	case *wire.PullMessageRequest, *wire.PopMessageRequest:
		return -1, wire.CostPull
	case *wire.LedgerMessage:
		if m.Bytes > 0 {
			return laneHA, wire.CostEntry + sim.PerKiB(wire.CostApplyKiB, int(m.Bytes))
		}
		if m.Kind == consensus.AppendReply { // the leader has an EntryDispatcher for each follower (DLedgerEntryPusher)
			return laneWriter + int(m.From), wire.CostEntryPush
		}
		return laneHA, wire.CostEntryPush
	case *wire.UpdateOffsetRequest, *wire.QueryOffsetRequest:
		return laneConsumer, costOffset
	case *wire.HeartbeatRequest:
		return laneConsumer, costBeat
	case *wire.AllTopicsResponse:
		return laneSchedule, costOther + sim.Time(len(m.Topics))*costTopic
	case *wire.AllOffsetsResponse:
		return laneSchedule, costOther + sim.Time(len(m.Offsets))*costTopic
	}
	return -1, costOther
}
