package reasons

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// ending is the event after which a consumer could no longer commit or acknowledge what it had received in a reading.
type ending struct {
	blocker.Blocker
	at       sim.Time // workload.Never if there was none
	graceful bool     // the consumer was shut down
}

// endOf returns the first event that ended a reading. The consumer may have noticed it only later.
func (f *facts) endOf(r *sim.Reading) ending {
	end, known := f.endings[r]
	if known {
		return end
	}
	end = ending{at: workload.Never}
	if r.End != sim.NotEnded {
		end = ending{Blocker: f.closedBy(r), at: r.To}
	}
	for _, e := range f.events(r.Consumer.Name, r.From, end.at) {
		if b := f.removal(r, e); b.Found() {
			end = ending{b, e.At, wasShutDown(e)}
			break
		}
	}
	if r.Start == sim.Subscribed { // a subscription ends with the node that has the connection
		until := min(end.at, workload.Never-inFlight) + inFlight
		if e := f.died(r.Server, r.From, until); e != nil && (e.At <= end.at || r.End == sim.ClosedByServer) {
			end = ending{Blocker: describeDeath(e).Within("%[2]s lost its connection when %[1]s", r.Consumer.Name), at: min(e.At, end.at)}
		}
	}
	f.endings[r] = end
	return end
}

// removal describes an event of a consumer if it took the consumer's messages away.
func (f *facts) removal(r *sim.Reading, e *sim.DomainEvent) (b blocker.Blocker) {
	h, name := r.Consumer, r.Consumer.Name
	switch {
	case e.Kind == "host-down", e.Kind == "process-died":
		return describeDeath(e)
	case e.Kind == "poll-timeout":
		b = blocker.New(blocker.Eviction, h, "%s exceeded max.poll.interval.ms and was evicted", name).Cite("KIP-62")
		return f.consumerSetting(because(f.paused(h, e.At-inFlight, e.At), b), h, "max.poll.interval.ms")
	case e.Kind == "group-member-expired" && f.ofFormerInstance(r, e):
	case e.Kind == "group-member-expired" && e.Text != name:
		return because(f.unheard(r, e), blocker.New(blocker.Eviction, h, "%s did not take part in a rebalance in time and was evicted", name))
	case e.Kind == "group-member-expired":
		return because(f.unheard(r, e), blocker.New(blocker.DeadMember, h, "the session of %s expired", name))
	case e.Kind == "consumer-timeout" && e.Host == r.Server && (r.End == sim.NotEnded || r.To <= e.At+inFlight || f.silence(r, e).Found()):
		b = blocker.New(blocker.Eviction, h, "%s did not acknowledge within consumer_timeout and its channel was closed", name).
			Set(f.Settings, models.Broker, "consumer_timeout").Cite("consumers.md")
		return f.queueSetting(b, name, "consumer-timeout", e.At)
	case e.Kind == "heartbeat-timeout" && e.Host == r.Server && !f.ofFormerInstance(r, e):
		b = blocker.New(blocker.DeadMember, e.Host, "%s closed the connection of %s after missed heartbeats", e.Host.Name, name).Cite("heartbeats.md")
		if f.silence(r, e).Found() || !blocks(f.Driver.SettingsOf(name)) {
			return because(f.unheard(r, e), b)
		}
		return f.consumerSetting(b.As(blocker.Redelivery).Within("%[2]s sends no heartbeats while it processes a message, so %[1]s", name), h, "blocking")
	}
	return blocker.Blocker{}
}

// ofFormerInstance reports whether a timeout concerns the session or connection that a consumer had before a reading.
// The reading then goes on.
func (f *facts) ofFormerInstance(r *sim.Reading, e *sim.DomainEvent) bool {
	const longestTimeout = 3 * 60 * sim.Second
	goesOn := r.End == sim.NotEnded || r.To > e.At+10*sim.Second
	if f.silence(r, e).Found() || !goesOn {
		return false
	}
	return f.died(r.Consumer, e.At-longestTimeout, r.From) != nil || r.Start == sim.Subscribed && !blocks(f.Driver.SettingsOf(r.Consumer.Name))
}

// silence returns why a server had not heard from a consumer just before an event.
func (f *facts) silence(r *sim.Reading, e *sim.DomainEvent) blocker.Blocker {
	from := max(r.From, e.At-2*sim.Second)
	return cmp.Or(f.paused(r.Consumer, from, e.At), f.separated(r.Consumer, e.Host, from, e.At), f.paused(e.Host, from, e.At))
}

// unheard is silence, or else a link that was bad enough to let a timeout expire.
func (f *facts) unheard(r *sim.Reading, e *sim.DomainEvent) blocker.Blocker {
	return cmp.Or(f.silence(r, e), f.impaired(r.Consumer, e.Host, e.At-2*sim.Second, e.At, 2*sim.Second))
}

// closedBy describes how the library of a consumer saw a reading end.
func (f *facts) closedBy(r *sim.Reading) blocker.Blocker {
	h, name := r.Consumer, r.Consumer.Name
	switch r.End {
	case sim.Revoked:
		return blocker.New(blocker.Rebalance, h, "%s gave up its assignment in a rebalance", name)
	case sim.Repositioned:
		return blocker.New(blocker.OffsetAhead, h, "the offset of %s was reset", name)
	case sim.Cancelled:
		b := blocker.New(blocker.QueueDown, h, "the broker cancelled the subscription of %s", name)
		return because(f.failureOfQueue(r.Part, r.From, r.To), b)
	case sim.ServerSilent:
		return because(cmp.Or(f.unreachable(h, r.Server, r.To-inFlight, r.To), f.impaired(h, r.Server, r.To-inFlight, r.To, 2*sim.Second)),
			blocker.New(blocker.DeadConnection, h, "%s gave up its connection after missed heartbeats", name).Cite("heartbeats.md"))
	case sim.ConnectionBroken:
		return blocker.New(blocker.Reconnecting, h, "the connection of %s to %s broke", name, r.Server.Name)
	case sim.ClosedByServer:
		return f.closure(r)
	}
	return blocker.Blocker{}
}

// closure says why a RabbitMQ node closed the connection of a reading.
func (f *facts) closure(r *sim.Reading) blocker.Blocker {
	node, name := r.Server, r.Consumer.Name
	byOperator := func(e sim.DomainEvent) bool {
		return e.Kind == "operation-start" && e.Text == "close-connections" && e.At <= r.To && e.At > r.To-sim.Second
	}
	switch pause := f.first(node.Name, r.To-2*sim.Second, r.To+inFlight, "node-paused"); {
	case strings.Contains(r.Error, "maintenance"):
		return blocker.New(blocker.ServerStopping, node, "%s entered maintenance mode and closed the connection of %s", node.Name, name)
	case pause != nil:
		return blocker.New(blocker.MinorityPaused, node, "%s paused itself and closed the connection of %s", node.Name, name)
	case slices.ContainsFunc(f.World.Trace.Events, byOperator):
		return blocker.New(blocker.Reconnecting, node, "an operator closed the connection of %s", name)
	case strings.Contains(r.Error, "shutdown"):
		return blocker.New(blocker.ServerStopping, node, "%s stopped and closed the connection of %s", node.Name, name)
	}
	return blocker.New(blocker.Reconnecting, node, "%s closed the connection of %s (%s)", node.Name, name, r.Error)
}

// failureOfQueue returns the last failure within a period of the node that led a queue. For a queue without elections it
// returns that of any node in the last moments of the period.
func (f *facts) failureOfQueue(queue string, from, to sim.Time) blocker.Blocker {
	if e := f.latest(queue, from, "leader-elected"); e != nil {
		leaders := append([]*sim.DomainEvent{e}, f.events(queue, from, to)...)
		for _, l := range slices.Backward(leaders) {
			if e = f.died(l.Host, max(from, l.At), to+sim.Second); e != nil {
				return describeDeath(e)
			}
		}
	} else if e = f.death(to-f.Origin-sim.Second, to-f.Origin+sim.Second, isBroker); e != nil {
		return describeDeath(e)
	}
	return blocker.Blocker{}
}

// because puts a cause, if one was found, before its effect.
func because(cause, effect blocker.Blocker) blocker.Blocker {
	if cause.Found() {
		effect.Text = i18n.Textf("%s, so %s", cause.Text, effect.Text)
	}
	return effect
}

// blocks reports whether a RabbitMQ consumer works on its connection's only thread. The settings may be nil.
func blocks(set *models.Resolved) bool {
	return set != nil && set.Bool(models.ConsumerSection, "blocking")
}
