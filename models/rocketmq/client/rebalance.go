package client

import (
	"maps"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// rebalance is RebalanceService: one round at a time; what comes meanwhile makes another one.
type rebalance struct {
	running bool
	again   bool
	done    bool   // a round has ended
	failed  bool   // a queue that fell to this client could not be taken over
	changed bool   // this round has taken or dropped a queue
	rounds  uint32 // that have ended
	ended   sim.Time
	soon    sim.Time // when a round begins that waits for its time; 0: none
	steps   int      // requests of this round that are not answered
	has     []target // for takeOver
	todo    []*queue // to be taken over, the present one first
	taken   []*queue // of the present topic; their first pulls wait for the rest
	share   []target // the queues of the consumer's own topic after the last rebalance
	shared  bool     // share is known
	// unanswered is the broker that was last asked for the members, until it has listed them.
	unanswered *sim.Host
	unlisted   bool // the last list lacked this client
}

// rebalance is RebalanceImpl.doRebalance.
func (c *Consumer) rebalance() {
	b := &c.balance
	if !c.begun {
		return
	}
	if b.running {
		b.again = true
		return
	}
	if wait := b.ended + c.cfg.RebalanceMin - c.proc.Now(); wait > 0 && c.cfg.RebalanceMin > 0 {
		c.rebalanceIn(wait)
		return
	}
	b.running, b.again, b.failed, b.steps = true, false, false, 1
	for t := range c.net.topics {
		switch {
		case c.cfg.broadcast:
			c.takeOver(t, c.some(t, 0, c.readable(t)))
		case c.cfg.pop.assigned:
			if t != popRetryTopic || !c.pops.on {
				c.askAssignment(t)
			}
		default:
			c.askMembers(t)
		}
	}
	c.step()
}

// rebalanceIn begins a round after a while, unless one begins earlier.
func (c *Consumer) rebalanceIn(d sim.Time) {
	b := &c.balance
	if at := c.proc.Now() + d; b.soon == 0 || at < b.soon {
		b.soon = at
		c.proc.After(d, timerRebalanceSoon, 0)
	}
}

// step ends one of the round's requests.
func (c *Consumer) step() {
	b := &c.balance
	b.steps--
	if b.steps > 0 {
		return
	}
	b.running, b.ended = false, c.proc.Now()
	b.rounds++
	c.proc.After(c.cfg.Rebalance, timerRebalance, b.rounds)

	if b.changed {
		b.changed = false
		c.net.heartbeat(beatReassigned) // RebalancePushImpl.messageQueueChanged
	}
	if b.failed && c.cfg.rebalanceAgain > 0 {
		c.proc.Probe("rocketmq-rebalance-soon")
		c.rebalanceIn(c.cfg.rebalanceAgain)
	}
	if !b.done && c.complete() {
		b.done = true
		c.proc.Emit("consumer-assigned", "", c.spec.Group)
	}
	if b.again {
		c.rebalance()
	}
}

// complete says that every queue that fell to this consumer in the last round is being read.
func (c *Consumer) complete() bool {
	return c.net.topics[ownTopic].route != nil && !c.balance.again && !c.failedToLocate()
}

func (c *Consumer) failedToLocate() bool {
	for _, q := range c.queues {
		if q != nil && !q.dropped && !q.located {
			return true
		}
	}
	return false
}

// askMembers asks one random group's broker, its master if it has one, who is in the group
// (MQClientInstance.findConsumerIdList).
func (c *Consumer) askMembers(t int) {
	if r := c.anyBroker(t); r != nil {
		c.balance.steps++
		if t == ownTopic {
			c.balance.unanswered = r.host
		}
		c.net.invoke(r, callConsumerList, &wire.ConsumerListRequest{Group: c.spec.Group}, apiTimeout, true, uint32(t))
	}
}

// anyBroker is findBrokerAddrByTopic; nil if the topic has none.
func (c *Consumer) anyBroker(t int) *remote {
	rt := c.net.topics[t].route
	if rt == nil || len(rt.Brokers) == 0 {
		return nil
	}
	b := &rt.Brokers[c.net.rnd.Below(uint64(len(rt.Brokers)))]
	if len(b.Addrs) == 0 {
		return nil
	}
	addr := b.Addrs[0].Addr
	if b.Addrs[0].ID != 0 {
		addr = b.Addrs[c.net.rnd.Below(uint64(len(b.Addrs)))].Addr
	}
	return c.net.remote(addr)
}

// gotMembers divides the queues (AllocateMessageQueueAveragely). Without a list nothing changes.
func (c *Consumer) gotMembers(t int, resp wire.Response) {
	defer c.step()
	m, ok := resp.(*wire.ConsumerListResponse)
	if !ok || m.Code != wire.Success || m.Members.Len() == 0 {
		return
	}
	from, to := averagely(c.readable(t), m.Members, c.net.id)
	mine := c.some(t, from, to)
	if b := &c.balance; t == ownTopic {
		b.unlisted = m.Members.Place(c.net.id) < 0
		if b.unanswered != nil && !slices.Equal(b.share, mine) {
			c.proc.Notice("queues-divided", "", b.unanswered.Name, strconv.Itoa(c.readable(t)), strconv.Itoa(m.Members.Len()), strconv.FormatBool(b.unlisted))
		}
		b.unanswered = nil
	}
	c.takeOver(t, mine)
}

// forgetRefusals drops the refused locks of a topic's queues that are no longer assigned, since they say nothing about a later assignment.
func (c *Consumer) forgetRefusals(t int, assigned targets) {
	maps.DeleteFunc(c.refused, func(q groupQueue, _ bool) bool {
		return q.Topic == c.net.topics[t].name && !assigned.contain(target{q.group, q.ID})
	})
}

// takeOver makes the queues of a topic those that fell to this client (updateProcessQueueTableInRebalance).
func (c *Consumer) takeOver(t int, mine []target) {
	if t == ownTopic && !c.pops.on { // consumers that pop share all queues
		c.noticeShare(mine)
	}
	now, wanted, has := c.proc.Now(), newTargets(mine), c.balance.has[:0]
	c.forgetRefusals(t, wanted)
	for _, q := range c.queues {
		if q == nil || q.topic != t {
			continue
		}
		to := target{q.group.name, q.id}
		switch {
		case !wanted.contain(to):
			c.drop(q)
		case !q.dropped && q.located && now-q.lastPull > pullExpiry:
			c.proc.Probe("rocketmq-consumer-pull-expired")
			c.drop(q)
		}
		if c.queues[q.slot] != nil {
			has = append(has, to)
		}
	}
	c.balance.has = has
	idle := len(c.balance.todo) == 0
	for owned, i := newTargets(has), 0; i < len(mine); i++ {
		to := mine[i]
		if owned.contain(to) {
			continue
		}
		q := &queue{slot: uint32(len(c.queues)), topic: t, name: c.net.topics[t].name, group: c.net.named(to.group), id: to.queue, part: c.cluster.Partition(c.spec.Stream, to.group, to.queue), lastPull: now}
		c.queues = append(c.queues, q)
		c.balance.steps++
		c.balance.todo = append(c.balance.todo, q)
	}
	if idle && len(c.balance.todo) > 0 {
		c.takeNext()
	}
}

// takeNext begins to take a queue over. The one thread of the rebalance asks for the lock and the offset of one queue after the other,
// so the timeouts of a silent broker add up.
func (c *Consumer) takeNext() {
	switch q := c.balance.todo[0]; {
	case !c.cfg.locks || q.topic != ownTopic:
		c.askOffset(q)
	case !c.lock(q):
		c.discard(q)
	}
}

// tookOver ends the take-over of the present queue. Pulls begin only after the last one of a topic (dispatchPullRequest).
func (c *Consumer) tookOver() {
	b := &c.balance
	q := b.todo[0]
	b.todo, b.taken = b.todo[1:], append(b.taken, q)
	b.changed = b.changed || q.located
	if len(b.todo) == 0 || b.todo[0].topic != q.topic {
		for _, q := range b.taken {
			c.pull(q)
		}
		b.taken = nil
	}
	if len(b.todo) > 0 {
		c.takeNext()
	}
	c.step()
}

// noticeShare records for the timeline that a rebalance has changed which queues the consumer reads.
func (c *Consumer) noticeShare(mine []target) {
	b := &c.balance
	if b.shared && slices.Equal(b.share, mine) {
		return
	}
	b.share, b.shared = append(b.share[:0], mine...), true
	names := make([]string, len(mine))
	for i, q := range mine {
		names[i] = q.group + "/" + c.net.topics[ownTopic].name + "-" + strconv.Itoa(int(q.queue))
	}
	c.proc.Notice("queues-assigned", "", c.spec.Group, names...)
}

// targets is a list of queues to look some up in; a long one has an index.
type targets struct {
	list  []target
	index map[target]bool
}

func newTargets(list []target) targets {
	s := targets{list: list}
	if len(list) > 16 {
		s.index = make(map[target]bool, len(list))
		for _, t := range list {
			s.index[t] = true
		}
	}
	return s
}

func (s *targets) contain(t target) bool {
	if s.index != nil {
		return s.index[t]
	}
	return slices.Contains(s.list, t)
}

// readable counts the queues of a topic (topicRouteData2TopicSubscribeInfo), those of dead masters too as long as the
// group has any address.
func (c *Consumer) readable(t int) (n int) {
	if rt := c.net.topics[t].route; rt != nil {
		for i := range rt.Queues {
			n += readQueues(&rt.Queues[i])
		}
	}
	return n
}

func readQueues(q *wire.QueueData) int {
	if q.Perm&wire.PermRead == 0 {
		return 0
	}
	return int(q.ReadQueues)
}

// some of the readable queues, sorted by broker and number: from..to-1.
func (c *Consumer) some(t, from, to int) []target {
	if from == to {
		return nil
	}
	out, rt := make([]target, 0, to-from), c.net.topics[t].route
	for i := range rt.Queues {
		q := &rt.Queues[i]
		n := readQueues(q)
		for k := max(from, 0); k < min(to, n); k++ {
			out = append(out, target{q.Broker, int32(k)})
		}
		from, to = from-n, to-n
	}
	return out
}

// averagely is AllocateMessageQueueAveragely.allocate: which of n queues a client gets.
func averagely(n int, members *wire.Members, self string) (from, to int) {
	index := members.Place(self)
	if index < 0 {
		return 0, 0 // the broker does not know this client: it gets nothing
	}
	return wire.Averagely(n, members.Len(), index)
}

// drop is removeUnnecessaryMessageQueue: progress is committed, the lock given back. Up to 5.1 that waits if messages were
// fetched and not processed (RebalancePushImpl.unlockDelay), although nobody will process them here any more.
func (c *Consumer) drop(q *queue) {
	c.balance.changed = true
	if !q.dropped {
		c.commit(q)
	}
	c.setDropped(q)
	q.reading.Close(sim.Revoked)
	switch {
	case !q.locked && !q.unmarked:
	case c.cfg.Lingers && q.heldAt < len(q.held):
		c.leaving = append(c.leaving, q)
		c.proc.After(unlockPause, timerUnlock, 0)
	default:
		c.unlock(q)
	}
	if q.located {
		c.queues[q.slot] = nil
	}
}

// discard ends the take-over of a queue that failed; the next round tries again.
func (c *Consumer) discard(q *queue) {
	q.dropped = true
	c.queues[q.slot] = nil
	c.balance.failed = true
	c.tookOver()
}

// askOffset asks for the group's committed offset (computePullFromWhereWithException).
func (c *Consumer) askOffset(q *queue) {
	if c.cfg.broadcast {
		c.beginLocal(q)
		return
	}
	r := c.committer(q, c.cfg.QuerySeeksMaster)
	if r == nil {
		if q.located {
			c.pullLater(q, c.cfg.Exception)
		} else {
			c.discard(q)
		}
		return
	}
	q.offsetFrom = r.host
	c.net.invoke(r, callQueryOffset, &wire.QueryOffsetRequest{Group: c.spec.Group, Queue: q.wire()},
		5*apiTimeout/3, true, q.slot)
}

func (c *Consumer) gotOffset(q *queue, resp wire.Response) {
	m, ok := resp.(*wire.OffsetResponse)
	switch {
	case q == nil:
		// It was released while the question was under way.
	case ok && m.Code == wire.Success:
		q.offset, q.has = m.Offset, true // RemoteBrokerOffsetStore.readOffset, so an idle queue is committed too
		c.locate(q, m.Offset, sim.FromCommit)
	case resp != nil && resp.Result() == wire.QueryNotFound:
		c.beginAnew(q)
	default:
		c.notLocated(q)
	}
}

func (c *Consumer) gotMaxOffset(q *queue, resp wire.Response) {
	m, ok := resp.(*wire.OffsetResponse)
	switch {
	case q == nil:
	case ok && m.Code == wire.Success:
		if m.Offset > 0 && q.topic == ownTopic {
			c.befall(q, NoOffset, m.Offset)
		}
		c.locate(q, m.Offset, sim.NoCommit)
	default:
		c.notLocated(q)
	}
}

// Marks of what a consumer did not read: what lies before the place at which it began because nobody knew an offset of
// its group, what a broker moved its offset over, and a queue whose lock another consumer held that reads everything, too.
const (
	NoOffset  = "no-offset"
	MovedOver = "moved-over"
	LockedOut = "locked-out"
)

// MoveForgotten marks a queue for which a broadcasting consumer did not save the offset that a broker had moved it to.
const MoveForgotten = "move-forgotten"

// ResumedAfter marks what lies before the saved offset at which a consumer with ack: before has resumed.
const ResumedAfter = "resumed-after"

// befall says so of the first messages of a queue.
func (c *Consumer) befall(q *queue, what string, to int64) {
	c.proc.W.Befall(sim.Mishap{Host: c.proc.Host, What: what, Part: q.label(), To: to, Group: c.subscriber()})
}

// subscriber is the name under which the history has the consumer's group. A broadcasting consumer is a group of its own.
func (c *Consumer) subscriber() string {
	if c.cfg.broadcast {
		return c.spec.Name
	}
	return c.spec.Group
}

func (c *Consumer) notLocated(q *queue) {
	if q.located { // an orderly queue whose offset is asked for again
		c.pullLater(q, c.cfg.Exception)
		return
	}
	c.discard(q)
}

// locate begins to pull.
func (c *Consumer) locate(q *queue, offset int64, start sim.Start) {
	q.reading.Close(sim.Repositioned)
	q.reading = c.proc.BeginReading(c.subscriber(), q.label(), start, offset, q.offsetFrom)
	if c.cfg.broadcast {
		q.reading.Interval = "persistConsumerOffsetInterval"
	}
	if q.dropped {
		q.reading.Close(sim.Revoked)
	}
	if c.cfg.ack == models.AckBefore && offset > 0 && start != sim.NoCommit {
		c.befall(q, ResumedAfter, offset)
	}
	q.next = offset
	again := q.located
	q.located = true
	if c.cfg.orderly {
		if q.topic == retryTopic || c.cfg.broadcast {
			q.locked, q.lockedAt = true, c.proc.Now()
		}
		q.fixed = true
	}
	if again {
		c.pull(q)
		return
	}
	if q.dropped {
		c.queues[q.slot] = nil
	}
	c.tookOver()
}

// lock asks the master, and nobody else, for the lock of one queue (RebalanceImpl.lock); false if there
// is no master to ask.
func (c *Consumer) lock(q *queue) bool {
	r, _ := q.group.reader(0, c.cfg.LockMaster)
	if r == nil {
		return false
	}
	m := &wire.LockRequest{Group: c.spec.Group, ClientID: c.net.id, Broker: q.group.name, Queues: []wire.Queue{q.wire()}}
	c.net.invoke(r, callLock, m, apiTimeout/3, true, q.slot)
	return true
}

// lockAllArg marks the answer to lockAll.
const lockAllArg = 1 << 31

// lockAll renews the locks, broker by broker (RebalanceImpl.lockAll).
func (c *Consumer) lockAll() {
	for i, g := range c.net.groups {
		r, _ := g.reader(0, c.cfg.LockMaster)
		var qs []wire.Queue
		for _, q := range c.queues {
			if q != nil && !q.dropped && q.located && q.topic == ownTopic && q.group == g {
				qs = append(qs, q.wire())
			}
		}
		if r == nil || len(qs) == 0 {
			continue
		}
		m := &wire.LockRequest{Group: c.spec.Group, ClientID: c.net.id, Broker: g.name, Queues: qs}
		c.net.invoke(r, callLock, m, apiTimeout/3, true, lockAllArg|uint32(i))
	}
}

// gotLock is the answer to either.
func (c *Consumer) gotLock(arg uint32, resp wire.Response) {
	m, ok := resp.(*wire.LockResponse)
	ok = ok && m.Code == wire.Success
	if arg&lockAllArg != 0 {
		if !ok {
			return // the locks run out by themselves
		}
		for _, q := range c.queues {
			if q != nil && q.topic == ownTopic && q.group.name == m.Broker && q.located {
				c.setLock(q, slices.Contains(m.Queues, q.wire()))
			}
		}
		return
	}
	q := c.queues[arg]
	if q == nil {
		return
	}
	got := ok && slices.Contains(m.Queues, q.wire())
	if q.located {
		if got {
			c.setLock(q, true)
		}
		return
	}
	if c.refused == nil {
		c.refused = map[groupQueue]bool{}
	}
	c.refused[groupQueue{q.group.name, q.wire()}] = ok && !got
	if !got {
		if c.cfg.broadcast {
			c.befall(q, LockedOut, sim.Whole)
		}
		c.discard(q)
		return
	}
	q.unmarked = c.cfg.LocksLate && c.proc.Now()-c.started > sim.Second // the first renewal, after 1 s, is taken to come at once
	q.locked, q.lockedAt = !q.unmarked, c.proc.Now()
	c.askOffset(q)
}

func (c *Consumer) setLock(q *queue, on bool) {
	q.locked, q.unmarked = on, false
	if on {
		q.lockedAt = c.proc.Now()
		c.goOn(q)
	}
}

func (c *Consumer) unlock(q *queue) {
	q.locked, q.unmarked = false, false
	r, _ := q.group.reader(0, c.cfg.LockMaster)
	if r == nil || c.cfg.broadcast { // RebalancePushImpl.removeUnnecessaryMessageQueue
		return
	}
	m := &wire.LockRequest{Group: c.spec.Group, ClientID: c.net.id, Broker: q.group.name, Unlock: true, Queues: []wire.Queue{q.wire()}}
	c.net.oneway(r, callUnlock, m, 0)
}
