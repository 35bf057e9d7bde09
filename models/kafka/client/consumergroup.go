package client

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// The consumer protocol (KIP-848), after ConsumerMembershipManager and ConsumerHeartbeatRequestManager of branch 4.0.
// A member sends heartbeats, and the answer may bring a new assignment. With its next poll it commits and gives up what
// it is to lose, takes what is new, and says so with a heartbeat at once. The rest it reads without a pause. Of
// memberState there are only two here, memberOut (it has to join) and memberStable; the generation is its epoch.

// heartbeat sends the next heartbeat if it is due (AbstractHeartbeatRequestManager.poll).
func (c *Consumer) heartbeat(now sim.Time) {
	g := &c.group
	if g.away {
		return
	}
	c.checkCoordinator()
	if g.link == nil {
		c.findCoordinator()
		return
	}
	if c.betweenPolls() && g.state == memberStable {
		if now >= c.lastPoll+c.cfg.MaxPollInterval {
			c.proc.Probe("kafka-consumer-poll-timeout")
			c.polledLate()
			c.leave()
			c.lose()
			g.away = true
			return
		}
		c.net.need(c.lastPoll+c.cfg.MaxPollInterval, noPause)
	}
	if g.beating {
		return
	}
	due := g.retryAt
	if g.state == memberStable && !g.tells {
		due = max(due, g.beatAt)
	}
	if now < due {
		c.net.need(due, forServed)
		return
	}
	if !c.net.reach(g.link) {
		return // the alarm of the link's back-off or its answer comes back here
	}
	req := &wire.ConsumerGroupHeartbeatRequest{ReqHeader: c.net.header(), Group: c.cfg.group, Member: g.member,
		Epoch: max(g.generation, wire.JoinEpoch), Instance: c.cfg.instance, RebalanceTimeoutMs: -1}
	if g.state == memberOut || g.full {
		req.RebalanceTimeoutMs = wire.Millis(c.cfg.MaxPollInterval)
		req.Topics, req.Assignor = []string{c.topic}, c.cfg.remoteAssignor
		g.tells = true
	}
	if g.tells {
		req.Owned = []wire.TopicPartition{}
		for _, p := range c.parts {
			req.Owned = append(req.Owned, wire.TopicPartition{Topic: c.topic, Partition: p.index})
		}
	}
	g.beating, g.tells, g.full = true, false, false
	g.beatAt = g.phase.Limit(now, now+g.interval)
	call := c.net.send(g.link, callConsumerHeartbeat, req, c.cfg.net.RequestTimeout)
	call.arg = int64(g.generation)
}

// heard is the answer (onResponse, onErrorResponse, onFailure).
func (c *Consumer) heard(call *call, resp wire.Response) {
	g := &c.group
	if call.arg != int64(g.generation) || g.away {
		return // of a membership that is over
	}
	g.beating = false
	c.net.need(c.proc.Now(), noPause)
	if resp == nil {
		c.coordinatorLost(true)
		c.sayAgain()
		return
	}
	r := resp.(*wire.ConsumerGroupHeartbeatResponse)
	switch {
	case r.Err == wire.None:
		c.follow(r)
	case r.Err == wire.FencedMemberEpoch || r.Err == wire.UnknownMemberID:
		c.proc.Probe("kafka-consumer-fenced")
		c.lose()
	case c.coordinatorError(r.Err, false):
		c.coordinatorLost(false)
		g.full, g.beatAt = true, 0 // as soon as the coordinator is found
	case r.Err == wire.CoordinatorLoadInProgress:
		c.sayAgain()
	default:
		if r.Err == wire.UnreleasedInstanceID { // until the session of the incarnation before has ended
			c.proc.Service.Respawn = respawn
		}
		c.fatal(r.Err)
	}
}

// respawn is when a supervisor starts an application again that was refused for its group.instance.id (assumption).
const respawn = 2 * sim.Second

// sayAgain repeats after a back-off what may not have been heard.
func (c *Consumer) sayAgain() {
	g := &c.group
	g.full, g.beatAt = true, 0
	g.retryAt = c.proc.Now() + c.cfg.net.retry.draw(c.net.rnd, g.joinFailed)
	g.joinFailed++
	c.net.need(g.retryAt, forRetry)
}

// follow takes over what the coordinator says (ConsumerMembershipManager.onHeartbeatSuccess).
func (c *Consumer) follow(r *wire.ConsumerGroupHeartbeatResponse) {
	g := &c.group
	g.member, g.generation, g.state = r.Member, r.Epoch, memberStable
	g.joinFailed, g.retryAt = 0, 0
	if every := sim.Time(r.HeartbeatIntervalMs) * sim.Millisecond; every != g.interval {
		g.interval, g.beatAt = every, c.proc.Now()+every
	}
	if r.Assigned == nil {
		return
	}
	g.share = g.share[:0]
	for _, tp := range r.Assigned {
		g.share = append(g.share, tp.Partition)
	}
	g.given = !slices.EqualFunc(g.share, c.parts, func(index int32, p *assigned) bool { return index == p.index })
}

// reconcile changes over to the newest assignment (AbstractMembershipManager.maybeReconcile), inside poll(). It reports
// whether the member is where it should be.
func (c *Consumer) reconcile(now sim.Time) bool {
	g := &c.group
	if g.away {
		g.away = false
		c.heartbeat(now)
	}
	if !g.given || c.net.meta.topic(c.topic).parts == nil {
		return g.state == memberStable
	}
	for _, p := range c.parts {
		p.gone = !slices.Contains(g.share, p.index)
	}
	if !c.released(now) {
		return false
	}
	c.takeOver(g.share)
	g.given, g.tells = false, true
	c.heartbeat(now)
	return true
}

// released says that of the partitions to give up everything that was read is committed, or begins that: it is the
// auto-commit before a reconciliation, or commitSync in the application's onPartitionsRevoked. Both try until they
// succeed; the coordinator's patience ends after max.poll.interval.ms.
func (c *Consumer) released(now sim.Time) bool {
	k := &c.commits
	open := func(p *assigned) bool {
		return p.gone && p.state != posInitial && p.state != posResetting && c.ready(p) != p.committed
	}
	switch {
	case k.inFlight:
		return false
	case c.cfg.ack == models.AckBefore || !slices.ContainsFunc(c.parts, open):
		return true
	case now < k.retryAt:
		c.net.need(k.retryAt, forRetry)
	default:
		c.commit()
	}
	return false
}

// lose gives up everything without a commit, for others may have it by now (onPartitionsLost); then the member joins.
func (c *Consumer) lose() {
	g := &c.group
	c.revoke()
	g.state, g.generation, g.beating = memberOut, -1, false
	g.share, g.given, g.retryAt = nil, false, 0
}

// sayGoodBye leaves the group; nobody waits for the answer. A static member says that it will be back.
func (c *Consumer) sayGoodBye() {
	g := &c.group
	if g.state != memberStable || g.link == nil || !c.net.usable(g.link) {
		return
	}
	epoch := wire.LeaveEpoch
	if c.cfg.instance != "" {
		epoch = wire.LeaveStaticEpoch
	}
	c.net.send(g.link, callLeave, &wire.ConsumerGroupHeartbeatRequest{ReqHeader: c.net.header(), Group: c.cfg.group,
		Member: g.member, Epoch: epoch, Instance: c.cfg.instance, RebalanceTimeoutMs: -1}, c.cfg.net.RequestTimeout)
}
