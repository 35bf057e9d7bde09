package rocketmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file finds why single messages come late: retries of failed ones, and undecided transactions.

// stuckRetries says why a slave has nothing more for a consumer that fails messages, while its master is down.
func (p *pull) stuckRetries(cl blocker.Client) blocker.Cause {
	const escape = "enableRemoteEscape"
	acting := p.mode() == "acting-master"
	if !p.retrying(cl).Found() || client.Broadcasts(cl.Set) {
		return blocker.Cause{}
	}
	if p.escapes() {
		return cmp.Or(p.cannotEscape(), p.retrying(cl))
	}
	b := ruleRetriesNeedMaster.Because(p.masterDown())
	if acting {
		return b.Set(p.survivor().set, models.Broker, escape)
	}
	return b
}

// escapes reports whether an acting master forwards retries to the master of another broker group.
func (p *pull) escapes() bool {
	return p.mode() == "acting-master" && p.survivor().set.Bool(models.Broker, "enableRemoteEscape")
}

// cannotEscape returns why the acting master reaches no such master.
func (p *pull) cannotEscape() (b blocker.Cause) {
	acting := p.survivor()
	for g := range p.names {
		m, why := p.available(g)
		if m != nil {
			why = blocker.Cut(acting.host, m.host, sim.PortClient)
			if !why.Found() {
				return why
			}
		}
		if g != p.brokers || !b.Found() {
			b = why
		}
	}
	return ruleCannotEscape.Because(b, acting.host)
}

// transactions reports whether a producer of the topic sends in transactions, and whether it leaves some undecided.
func (p *pull) transactions() (used, undecided bool) {
	const section, name = models.ProducerSection, "sendMessageInTransaction"
	for i := range p.cfg.Streams {
		s := &p.cfg.Streams[i]
		if s.Name != p.queue.Topic {
			continue
		}
		for _, g := range s.Producers {
			if set := p.cfg.Set.With(section, g.Settings); set.Has(section, name) && set.Bool(section, name) {
				used, undecided = true, undecided || set.Int(section, "sendUnknownRate") > 0
			}
		}
	}
	return used, undecided
}

// halfMessages says that a producer of the topic leaves transactions undecided until the broker checks back.
func (p *pull) halfMessages() blocker.Cause {
	if _, undecided := p.transactions(); !undecided {
		return blocker.Cause{}
	}
	return p.awaitsCheck(ruleUndecidedTransaction.At(nil))
}

// lostCommits says why acknowledged messages of a transactional producer are not in their queue.
func (p *pull) lostCommits() blocker.Cause {
	if used, _ := p.transactions(); !used || !p.survivor().program().HasUnchecked() {
		return blocker.Cause{}
	}
	return p.awaitsCheck(ruleCommitLost.At(nil))
}

// awaitsCheck returns the blocker of half messages, with what delays their check most.
func (p *pull) awaitsCheck(b blocker.Cause) blocker.Cause {
	s := p.survivor()
	switch t := s.cfg.Transactions; {
	case s.program().CheckUnanswered():
		return ruleCheckWithoutProducer.At(nil)
	case t.TimeOut > t.Interval:
		return ruleCheckSkipsRecent.Because(b).Set(s.set, models.Broker, "transactionTimeOut")
	}
	return b.Set(s.set, models.Broker, "transactionCheckInterval")
}

// retriesUnassigned reports whether retries are due in a queue that no running member of the group reads.
func (p *pull) retriesUnassigned() bool {
	return p.survivor().program().HasUnread(p.group, wire.Queue{Topic: client.RetryTopic(p.group)}) &&
		!slices.ContainsFunc(p.consumers, func(cl blocker.Client) bool {
			lib := blocker.Library[client.Consumer](cl)
			return lib != nil && lib.ReadsRetries(p.names[p.brokers])
		})
}

// retryDelay returns how long a message waits after its nth failure. The first retry has the third delay level.
func (p *pull) retryDelay(n int) sim.Time {
	levels := p.survivor().cfg.DelayLevels
	return levels[min(n+1, len(levels)-1)]
}

// retrying says that messages that the application fails come back only after a delay.
func (p *pull) retrying(cl blocker.Client) (b blocker.Cause) {
	switch lib := blocker.Library[client.Consumer](cl); {
	case !cl.Poisoned && cl.FailPPM == 0:
		return b
	case lib != nil && lib.Subscription().Orderly:
		return b // it retries in place, and Reading says when it does
	case client.Broadcasts(cl.Set):
		b = ruleBroadcastFailure.At(cl.Host, cl.Host).Set(cl.Set, models.ConsumerSection, "messageModel")
	case p.leader != nil && p.leader.program().Intake().DiskFull:
		b = ruleRetriesDiskFull.At(p.leader.host, p.leader.host)
	case lib != nil && lib.Subscription().Pops:
		b = rulePopRetry.At(cl.Host)
	case cl.FailPPM == 0:
		b = rulePoisonMessage.At(cl.Host, cl.Host).Set(cl.Set, models.ConsumerSection, "maxReconsumeTimes")
	default:
		b = ruleRetryDelay.At(cl.Host, cl.Host, p.retryDelay(1), p.retryDelay(2), p.retryDelay(3))
		if cl.Set != nil && cl.Set.Int(models.ConsumerSection, "maxReconsumeTimes") == 1 {
			b = ruleSingleRetryDelay.At(cl.Host, cl.Host, p.retryDelay(1))
		}
		if h := p.survivor().host; h.Wall() < h.W.Now()-sim.Second {
			b = ruleClockWentBack.At(h, h)
		} else if p.retriesUnassigned() {
			b = ruleRetryTopicUnassigned.At(nil)
		}
	}
	return b
}
