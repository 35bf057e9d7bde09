package wait

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file finds in the history the messages whose ways decide about an incident.

// Endings returns the successes from which the critical path of an incident leads back: in downtime those that end the
// gaps of the lane with the longest one, and in slow service that of the message that waited longest. Lag has none.
func Endings(ev *sample.Evidence, in *result.Incident, lanes []sample.Lane) (best []checker.Ending) {
	if len(lanes) == 0 || in.Kind == result.Lagging {
		return nil
	}
	if in.Kind == result.Degraded {
		return longestWait(ev.History, in, lanes)
	}
	var most sim.Time
	for _, l := range gaps(ev, in, lanes) {
		for _, e := range l.gaps {
			if e.To-e.From > most {
				best, most = l.gaps, e.To-e.From
			}
		}
	}
	return best
}

// longestWait returns the wait of an incident's example, if that message got through on one of some lanes.
func longestWait(h *workload.History, in *result.Incident, lanes []lane) []checker.Ending {
	id, known := sample.Message(h, in.Example)
	if !known || h.Send(id).Outcome() != models.Acked {
		return nil
	}
	send, k := h.Send(id), lanes[0]
	if slices.Contains(lanes, lane{Client: int(id.Producer()), Part: send.FirstPart()}) {
		return []checker.Ending{{From: send.Due, To: send.Done, Ack: id}}
	}
	if !k.Read || h.Received(k.Client, id) == 0 {
		return nil
	}
	i := h.Received(k.Client, id) - 1
	k.Part = h.Deliveries[i].Part
	if !slices.Contains(lanes, k) {
		return nil
	}
	return []checker.Ending{{From: h.Deliverable(id), To: h.Deliveries[i].At, Read: true, Delivery: i}}
}

// service is how one lane was served during downtime.
type service struct {
	gaps    []checker.Ending // the long ones between its successes
	resumed sim.Time         // the end of the last gap through which a message waited
	last    sim.Time         // its last success
}

func gaps(ev *sample.Evidence, in *result.Incident, lanes []lane) []service {
	h, byClient := ev.History, map[int][]int{}
	for i, k := range lanes {
		byClient[k.Client] = append(byClient[k.Client], i)
	}
	from, to := period(in)
	all := slices.Repeat([]service{{last: from}}, len(lanes))
	note := func(client int, part uint32, since sim.Time, e checker.Ending) {
		for _, i := range byClient[client] {
			if lanes[i].Part != part && part != workload.NoPart {
				continue
			}
			l := &all[i]
			e.From, l.last = l.last, e.To
			if e.To-e.From > sample.Gap {
				l.gaps = append(l.gaps, e)
				if e.To-since > sample.Gap {
					l.resumed = e.To
				}
			}
		}
	}
	if in.Side == result.WriteSide {
		first, end := sample.Between(h.Acked, func(id sim.MsgID) sim.Time { return h.Send(id).Done }, from, to+sample.Resolution)
		for _, id := range h.Acked[first:end] {
			send := h.Send(id)
			note(int(id.Producer()), send.FirstPart(), send.Due, checker.Ending{To: send.Done, Ack: id})
		}
		return all
	}
	for group := range byClient { //mqsim:unordered each sets its own lanes
		for i := range ev.Index().Deliveries(group, from, to+sample.Resolution) {
			if d := &h.Deliveries[i]; d.Flags&workload.First != 0 && h.Send(d.ID) != nil {
				note(group, d.Part, h.Deliverable(d.ID), checker.Ending{To: d.At, Read: true, Delivery: i})
			}
		}
	}
	return all
}

// resumed returns when an incident ended for some of its lanes.
func resumed(ev *sample.Evidence, in *result.Incident, lanes []lane) sim.Time {
	_, to := period(in)
	if in.Kind != result.Down || in.Open {
		return to
	}
	at, served := sim.Time(0), to
	for _, l := range gaps(ev, in, lanes) {
		at, served = max(at, l.resumed), min(served, l.last)
	}
	if at == 0 || at > to-sample.Gap || !sample.Most(served-at, to-at) {
		return to
	}
	return at
}

// Detours are a model's causes for a message that waits outside its partition. Those that do not apply are zero.
type Detours struct {
	Retried, Expired blocker.Cause
}

// Detour returns where the message that waited longest in a read incident was, if not in its partition. Samples find only
// what holds up the head of a partition.
func Detour(ev *sample.Evidence, in *result.Incident, model Detours) sample.Span {
	h := ev.History
	id, known := sample.Message(h, in.Example)
	groups := ev.Index().Groups(in.Subscriber)
	if !known || len(groups) == 0 {
		return span{}
	}
	group := groups[0]
	var x span
	x.From, x.To = period(in)
	overtaken := in.Kind == result.Degraded
	if i := slices.IndexFunc(h.Failures, func(d workload.Delivery) bool { return d.ID == id && h.Consumers[d.Consumer].Group == group }); i >= 0 {
		if overtaken && !h.Consumers[h.Failures[i].Consumer].Orderly && sample.Minor(in.Messages-failedMessages(h, group), in.Messages) {
			x.Cause = model.Retried
		}
		return x
	}
	if overtaken {
		x.Cause = model.Expired
		return cmp.Or(inPausedConsumer(ev, h.Received(group, id)-1), x)
	}
	return x
}

// failedMessages counts the messages that a group failed to process at least once.
func failedMessages(h *workload.History, group int) int64 {
	failed := map[sim.MsgID]bool{}
	for _, d := range h.Failures {
		if h.Consumers[d.Consumer].Group == group {
			failed[d.ID] = true
		}
	}
	return int64(len(failed))
}

// inPausedConsumer returns the pause of the consumer that got a delivery as it resumed, or had it already.
func inPausedConsumer(ev *sample.Evidence, delivery int) span {
	if delivery < 0 {
		return span{}
	}
	d := &ev.History.Deliveries[delivery]
	name := ev.History.Consumers[d.Consumer].Name
	for _, pause := range ev.Pauses[name] {
		if pause.To <= d.At && ev.History.Taken(delivery) < pause.To+sample.Recent {
			pause.Cause = pausedHolder.On(name, blocker.Named(name))
			return pause
		}
	}
	return span{}
}
