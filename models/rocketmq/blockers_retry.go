package rocketmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file finds why single messages come late: retries of failed ones, and undecided transactions.

// stuckRetries says why a slave has nothing more for a consumer that fails messages, while its master is down.
func (p *pull) stuckRetries(cl blocker.Client) blocker.Blocker {
	const escape = "enableRemoteEscape"
	acting := p.mode() == "acting-master"
	if !p.retrying(cl).Found() || client.Broadcasts(cl.Set) {
		return blocker.Blocker{}
	}
	if p.escapes() {
		return cmp.Or(p.cannotEscape(), p.retrying(cl))
	}
	b := p.masterDown().Within("%s; retries of failed messages wait for that master, as does any message that it had not replicated")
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
func (p *pull) cannotEscape() (b blocker.Blocker) {
	acting := p.survivor()
	for g := range p.names {
		m, why := p.available(g)
		if m != nil {
			if why = blocker.Cut(acting.host, m.host, sim.PortClient); !why.Found() {
				return why
			}
		}
		if g != p.brokers || !b.Found() {
			b = why
		}
	}
	return b.Within("the acting master %[2]s cannot forward retries to another broker group: %[1]s", acting.host.Name)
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
func (p *pull) halfMessages() blocker.Blocker {
	if _, undecided := p.transactions(); !undecided {
		return blocker.Blocker{}
	}
	return p.awaitsCheck("half messages whose local transaction state is unknown wait for the broker's transaction check")
}

// lostCommits says why acknowledged messages of a transactional producer are not in their queue.
func (p *pull) lostCommits() blocker.Blocker {
	if used, _ := p.transactions(); !used || !p.survivor().program().HasUnchecked() {
		return blocker.Blocker{}
	}
	return p.awaitsCheck("half messages whose commit the broker has not stored wait for its transaction check")
}

// awaitsCheck returns the blocker of half messages, with what delays their check most.
func (p *pull) awaitsCheck(text i18n.Msg) blocker.Blocker {
	s, b := p.survivor(), blocker.New(blocker.OpenTransaction, nil, text)
	b.Selective = true
	switch t := s.cfg.Transactions; {
	case s.program().CheckUnanswered():
		b.Kind, b.Text = blocker.ClientDown, i18n.T("the check of undecided half messages finds no producer of their group to ask")
		return b
	case t.TimeOut > t.Interval:
		return b.Within("%s, which skips recent ones").Set(s.set, models.Broker, "transactionTimeOut")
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
func (p *pull) retryDelay(n int) string {
	levels := p.survivor().cfg.DelayLevels
	return blocker.Duration(levels[min(n+1, len(levels)-1)])
}

// retrying says that messages that the application fails come back only after a delay.
func (p *pull) retrying(cl blocker.Client) (b blocker.Blocker) {
	switch lib := blocker.Library[client.Consumer](cl); {
	case !cl.Poisoned && cl.FailPPM == 0:
		return b
	case lib != nil && lib.Subscription().Orderly:
		return b // it retries in place, and Reading says when it does
	case client.Broadcasts(cl.Set):
		b = blocker.New(blocker.Redelivery, cl.Host,
			"the broadcasting consumer %s does not retry a failed message, and gets it again only if it restarts from an earlier offset", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "messageModel")
	case p.leader != nil && p.leader.program().Intake().DiskFull:
		b = blocker.New(blocker.DiskFull, p.leader.host, "the disk of %s is too full to store the retries of failed messages", p.leader.host.Name)
	case lib != nil && lib.Subscription().Pops:
		b = blocker.New(blocker.Redelivery, cl.Host,
			"messages that a consumer fails to process stay invisible before they are popped again: for 10 s, 30 s, 1 min and longer with each failure")
	case cl.FailPPM == 0:
		b = blocker.New(blocker.Redelivery, cl.Host,
			"%s fails on a poison message, which is retried with growing delays until it moves to the dead-letter queue", cl.Host.Name).
			Set(cl.Set, models.ConsumerSection, "maxReconsumeTimes")
	default:
		b = blocker.New(blocker.Redelivery, cl.Host,
			"messages that %s fails to process wait in the retry topic, for %s, %s, %s and so on after each failure (messageDelayLevel)",
			cl.Host.Name, p.retryDelay(1), p.retryDelay(2), p.retryDelay(3))
		if cl.Set != nil && cl.Set.Int(models.ConsumerSection, "maxReconsumeTimes") == 1 {
			b.Text = i18n.Textf("messages that %s fails to process wait in the retry topic for %s before their only retry (messageDelayLevel)", cl.Host.Name, p.retryDelay(1))
		}
		if h := p.survivor().host; h.Wall() < h.W.Now()-sim.Second {
			b = blocker.New(blocker.Waiting, h, "the clock of %s has gone back, which holds up the retries of failed messages that were scheduled before, and those behind them", h.Name)
		} else if p.retriesUnassigned() {
			b = blocker.New(blocker.Waiting, nil, "failed messages wait in the retry topic until a route poll and a rebalance have given that topic a consumer")
		}
	}
	b.Selective = true
	return b
}
