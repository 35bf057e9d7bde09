package client

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// beforeState is where a consumer that commits before it processes stands.
type beforeState uint8

const (
	beforeIdle    beforeState = iota
	beforeWaiting             // the poll's records are held until their commit is answered
)

// commits is the consumer's traffic of OffsetCommit: at most one request in flight.
type commits struct {
	inFlight  bool
	dirty     bool // positions moved since the last commit
	before    beforeState
	blocking  bool     // the application is in commitSync after a poll, or in close()
	timeoutAt sim.Time // of that call, or of the commit before processing
	rebalance bool     // a rebalance waits for the answer,
	giveUp    sim.Time // until then
	again     bool     // the last commit failed in a way that may pass
	retryAt   sim.Time
	failed    int
	nextAuto  sim.Time
	request   *commitRequest // the last one, if it was answered: its memory serves the next
}

// ready is the offset of a partition that may be committed: with ack: after what was processed, else
// the position.
func (c *Consumer) ready(p *assigned) int64 {
	if c.cluster.CommitsAhead {
		return p.offset + 1
	}
	if c.cfg.ack == models.AckAfter {
		return p.done
	}
	return p.offset
}

// commitRequest is a request with its answer. The same memory serves one commit after the other, as
// long as each is answered: the coordinator is done with both then.
type commitRequest struct {
	wire.OffsetCommitRequest
	answer wire.OffsetCommitResponse
}

func (k *commits) take() *wire.OffsetCommitRequest {
	r := k.request
	if r == nil {
		r = &commitRequest{}
		r.Room = &r.answer
		k.request = r
	}
	r.Parts = r.Parts[:0]
	return &r.OffsetCommitRequest
}

// commit sends the offsets that may be committed. It reports whether a request left.
func (c *Consumer) commit() bool {
	l := c.coordinator()
	g := &c.group
	if l == nil || len(c.parts) == 0 || g.joins() {
		return false
	}
	if c.commits.inFlight {
		c.commits.request = nil // onPartitionsRevoked commits beside what is under way
	}
	req := c.commits.take()
	req.ReqHeader, req.Group, req.Generation, req.Member = c.net.header(), c.cfg.group, g.generation, g.member
	req.Instance = c.cfg.instance
	for _, p := range c.parts {
		if p.state == posInitial || p.state == posResetting {
			continue
		}
		held := c.commits.before == beforeWaiting && p.offset != p.done // after a seek back, even at the same offset
		if !c.cfg.autoCommit && c.ready(p) == p.committed && !held {
			continue // an application commits what it processed
		}
		p.committed = c.ready(p)
		c.noteDue(p)
		req.Parts = append(req.Parts, wire.CommitPart{
			TopicPartition: wire.TopicPartition{Topic: c.topic, Partition: p.index}, Offset: p.committed, LeaderEpoch: p.epoch,
		})
	}
	if len(req.Parts) == 0 {
		return false
	}
	c.commits.inFlight = true
	call := c.net.send(l, callCommit, req, c.cfg.net.RequestTimeout)
	call.arg = int64(c.assignment)
	return true
}

// autoCommit is maybeAutoCommitOffsetsAsync: inside poll, every auto.commit.interval.ms, the position,
// which is the end of what the previous poll returned.
func (c *Consumer) autoCommit(now sim.Time) {
	if c.cfg.ack == models.AckAfter && c.commits.dirty {
		c.commitAsync(now) // what could not leave before
	}
	if !c.cfg.autoCommit {
		return
	}
	if c.commits.inFlight {
		return // its answer, or its time-out, polls again
	}
	if now < c.commits.nextAuto {
		c.net.need(c.commits.nextAuto, noPause)
		return
	}
	c.commit()
	c.commits.nextAuto = now + c.cfg.AutoInterval
	c.net.need(c.commits.nextAuto, noPause)
}

// commitAsync commits what was processed unless a commit is in flight; then its answer brings the next.
func (c *Consumer) commitAsync(now sim.Time) {
	k := &c.commits
	if !k.dirty || k.inFlight || c.group.state != memberStable {
		return
	}
	if now < k.retryAt {
		c.net.need(k.retryAt, forRetry)
		return
	}
	k.dirty = false
	if !c.commit() && c.uncommitted() {
		k.dirty = true
	}
}

// uncommitted says that something may be committed that was not sent to the coordinator.
func (c *Consumer) uncommitted() bool {
	for _, p := range c.parts {
		if p.state != posInitial && p.state != posResetting && c.ready(p) != p.committed {
			return true
		}
	}
	return false
}

// commitBefore holds the poll's records until their positions are committed (commitSync, then process).
func (c *Consumer) commitBefore() {
	k := &c.commits
	if k.before == beforeIdle {
		k.before, k.timeoutAt = beforeWaiting, c.proc.Now()+c.cfg.APITimeout
	}
	if k.inFlight {
		return
	}
	if now := c.proc.Now(); now < k.retryAt {
		c.net.need(k.retryAt, forRetry)
		return
	}
	if !c.commit() {
		c.net.need(c.proc.Now()+c.cfg.net.retry.first, forRetry)
	}
}

// goOnBefore goes on with poll's records that wait for their commit: time or a connection may have made it possible.
func (c *Consumer) goOnBefore() {
	if c.commits.inFlight {
		return
	}
	givesUp := c.stage != stageRunning && c.proc.Now() >= c.commits.timeoutAt // a running application tries again
	if givesUp || (c.group.state != memberStable && (!c.cfg.cooperative || c.group.generation < 0)) {
		c.dropHeld()
		return
	}
	c.commitBefore()
}

// dropHeld: the commit is refused because the group has moved on; nothing of the poll was processed,
// and whoever gets the partition reads it again.
func (c *Consumer) dropHeld() {
	c.commits.before = beforeIdle
	c.batch = c.batch[:0]
	for _, p := range c.parts { // that stay with a cooperative member
		p.offset = p.done
	}
	c.dropBuffers()
}

// commitForRebalance commits before partitions are given up and reports whether that is over: the
// auto-commit of onJoinPrepare, or commitSync in the application's onPartitionsRevoked. Both try again while the
// error may pass and the rebalance still waits for this member.
func (c *Consumer) commitForRebalance(now sim.Time) bool {
	k := &c.commits
	if k.inFlight {
		return false
	}
	if c.group.generation < 0 || c.cfg.ack == models.AckBefore || (k.rebalance && (!k.again || now >= k.giveUp)) {
		k.rebalance = false
		return true
	}
	if k.rebalance && now < k.retryAt {
		c.net.need(k.retryAt, forRetry)
		return false
	}
	if !k.rebalance {
		k.giveUp = now + c.cfg.MaxPollInterval
	}
	if (c.cfg.autoCommit || c.cfg.ack == models.AckAfter && c.uncommitted()) && c.commit() {
		k.rebalance = true
		return false
	}
	k.rebalance = false
	return true
}

// block begins a commit for which the application waits.
func (k *commits) block(now, timeout sim.Time) { k.blocking, k.timeoutAt = true, now+timeout }

// commitSync goes on with a blocking commit and reports whether none is left (ConsumerCoordinator.commitOffsetsSync).
// A member that has only heard of a rebalance can still commit; one that has sent JoinGroup cannot.
func (c *Consumer) commitSync(now sim.Time) bool {
	k, g := &c.commits, &c.group
	switch {
	case !k.blocking:
	case now >= k.timeoutAt:
		k.blocking = false
	case k.inFlight:
	case !k.dirty || len(c.parts) == 0 || g.generation < 0 || g.joins():
		k.blocking = false
	case now < k.retryAt:
		c.net.need(k.retryAt, forRetry)
	case c.coordinator() != nil:
		k.dirty, k.blocking = false, c.commit()
	}

	if k.blocking {
		c.net.need(k.timeoutAt, noPause)
	}
	return !k.blocking
}

// committed is OffsetCommitResponseHandler.
func (c *Consumer) committed(call *call, resp wire.Response, err wire.Error) {
	k := &c.commits
	k.inFlight, k.again = false, false
	if resp == nil {
		k.request = nil // it may still be on its way
		c.coordinatorLost(true)
	} else {
		err = wire.None
		parts := resp.(*wire.OffsetCommitResponse).Parts
		for i := range parts {
			if e := parts[i].Err; e != wire.None {
				err = e
			}
		}
	}
	if call.arg != int64(c.assignment) {
		return
	}
	if err == wire.None {
		k.failed = 0
		if k.before == beforeWaiting {
			k.before = beforeIdle
			c.deliver()
			return
		}
		c.commitAsync(c.proc.Now())
		return
	}
	for _, p := range c.parts {
		p.committed = -1 // what was in the request is not known to be stored
	}
	k.dirty = true
	switch {
	case err == wire.FencedInstanceID:
		c.fatal(err)
		return
	case !c.cfg.reconciles && (err == wire.UnknownMemberID || err == wire.IllegalGeneration):
		c.forgetGeneration(err)
		c.requestRejoin()
	case err == wire.RebalanceInProgress:
		c.requestRejoin()
	default:
		if resp != nil && c.coordinatorError(err, false) || err == wire.RequestTimedOut && resp != nil {
			c.coordinatorLost(false)
		}
		k.retryAt = c.proc.Now() + c.cfg.net.retry.draw(c.net.rnd, k.failed)
		k.failed++
		k.again = true
		c.net.need(k.retryAt, forRetry)
		if c.cfg.autoCommit {
			k.nextAuto = k.retryAt
		}
		return
	}
	k.blocking = false // commitSync throws
	if k.before == beforeWaiting {
		c.dropHeld()
	}
}
