package harm

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// ending is the event after which a consumer could no longer commit or acknowledge what it had received in a reading.
type ending struct {
	blocker.Cause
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
		end = ending{Cause: f.closedBy(r), at: r.To}
	}
	for _, e := range f.events(r.Consumer.Name, r.From, end.at) {
		if c := f.removal(r, e); c.Found() {
			end = ending{c, e.At, wasShutDown(e)}
			break
		}
	}
	if r.Start == sim.Subscribed { // a subscription ends with the server that has the connection
		until := min(end.at, workload.Never-inFlight) + inFlight
		if e := f.died(r.Server, r.From, until); e != nil && (e.At <= end.at || r.End == sim.ClosedByServer) {
			end = ending{Cause: ruleConnectionLost.Because(death(e), r.Consumer), at: min(e.At, end.at)}
		}
	}
	f.endings[r] = end
	return end
}

// removal describes an event of a consumer if it took the messages of a reading away.
func (f *facts) removal(r *sim.Reading, e *sim.DomainEvent) blocker.Cause {
	h := r.Consumer
	switch e.Kind {
	case "host-down", "process-died":
		return death(e)
	case "poll-timeout":
		return so(f.paused(h, e.At-inFlight, e.At), f.under(f.Rules.For(blocker.PollTimeout).At(h, h), h))
	case "group-member-expired":
		earlierProcess := f.goesOn(r, e) && f.died(h, 0, r.From) != nil
		if e.Text == h.Name && !earlierProcess { // any further word names another reason than its session
			return so(f.unheard(r, e), ruleSessionExpired.At(h, h))
		}
	case "consumer-timeout":
		if e.Host == r.Server && (r.End == sim.NotEnded || r.To <= e.At+inFlight || f.silence(r, e).Found()) {
			return f.limited(f.Rules.For(blocker.AckTimeout).At(h, h).Under(f.Settings), e.Kind, f.ClientSettings[h.Name], e.At)
		}
	case "heartbeat-timeout":
		return f.missedHeartbeats(r, e)
	}
	return blocker.Cause{}
}

// missedHeartbeats says why a server closed the connection of a reading, if it was that one.
func (f *facts) missedHeartbeats(r *sim.Reading, e *sim.DomainEvent) blocker.Cause {
	h := r.Consumer
	closed := ruleMissedHeartbeats.At(e.Host, e.Host, h)
	switch busy := f.under(f.Rules.For(blocker.BusyConnection).Because(closed, h), h); {
	case e.Host != r.Server:
	case busy.Found() && !f.silence(r, e).Found():
		return busy
	case !f.goesOn(r, e):
		return so(f.unheard(r, e), closed)
	}
	return blocker.Cause{}
}

// goesOn reports whether a reading was unaffected by a timeout of its consumer.
func (f *facts) goesOn(r *sim.Reading, e *sim.DomainEvent) bool {
	return (r.End == sim.NotEnded || r.To > e.At+rejoin) && !f.silence(r, e).Found()
}

// silence returns why a server had not heard from a consumer just before an event.
func (f *facts) silence(r *sim.Reading, e *sim.DomainEvent) blocker.Cause {
	from := max(r.From, e.At-reaction)
	return cmp.Or(f.paused(r.Consumer, from, e.At), f.separated(r.Consumer, e.Host, from, e.At), f.paused(e.Host, from, e.At))
}

// unheard is silence, or else a link that was bad enough to let a timeout expire.
func (f *facts) unheard(r *sim.Reading, e *sim.DomainEvent) blocker.Cause {
	return cmp.Or(f.silence(r, e), f.impaired(r.Consumer, e.Host, e.At-reaction, e.At, reaction))
}

// closedBy describes how the library of a consumer saw a reading end.
func (f *facts) closedBy(r *sim.Reading) blocker.Cause {
	switch h := r.Consumer; r.End {
	case sim.Revoked:
		return ruleRevoked.At(h, h)
	case sim.Cancelled:
		return ruleCancelled.At(h, h)
	case sim.ServerSilent:
		return so(f.hindered(h, r.Server, r.To-inFlight), ruleServerSilent.At(h, h))
	case sim.ConnectionBroken:
		return ruleConnectionBroke.At(h, h, r.Server)
	case sim.ClosedByServer:
		if f.first(r.Server.Name, r.To-reaction, r.To+inFlight, "node-paused") != nil {
			return ruleClosedByPause.At(r.Server, r.Server, h)
		}
		if slices.ContainsFunc(f.Trace.Events, func(e sim.DomainEvent) bool {
			return e.Kind == "operation-start" && e.Text == "close-connections" && e.At <= r.To && e.At > r.To-reaction
		}) {
			return ruleClosedByOperator.At(r.Server, h)
		}
		return ruleClosedByServer.At(r.Server, r.Server, h, r.Error)
	}
	return blocker.Cause{}
}

// abandonedBy returns the event that kept a consumer of the harm's group, if it has one, from finishing a message.
func (q *inquiry) abandonedBy(id sim.MsgID) blocker.Cause {
	for _, d := range slices.Backward(q.dropped[id]) {
		if r := q.receiptOf(d, d.At).reading; r != nil && (q.group < 0 || q.groupOf(d) == q.group) {
			return q.endOf(r).Cause
		}
	}
	return blocker.Cause{}
}

// readingsOf returns the readings of a partition by all groups.
func (f *facts) readingsOf(part uint32) (all []*sim.Reading) {
	for group := range f.History.Groups {
		all = append(all, f.readings[holding{nil, group, f.partition(part)}]...)
	}
	return all
}
