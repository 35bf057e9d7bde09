package checker

import (
	"sort"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file measures the stops of a run: the periods in which messages were due or waiting, and no client at all had a success.

// stopFinder finds the longest stop of writes or of deliveries. Call success() in order of time, then finish(), and then wait().
type stopFinder struct {
	in        *Input
	threshold sim.Time  // the shortest stop
	last      sim.Time  // the latest success
	silences  []silence // in order of time
}

// silence is a period between two successes that is long enough for a stop. Messages waited in it from first to last.
type silence struct {
	from, to    sim.Time // to is never if no success followed
	first, last sim.Time
}

// newStopFinder returns a finder for a workload that itself asks for waits of up to delay, such as linger.ms.
func newStopFinder(in *Input, delay sim.Time) *stopFinder {
	return &stopFinder{in: in, threshold: max(in.OutageThreshold, 1) + delay, last: in.Warmup}
}

func (f *stopFinder) success(at sim.Time) {
	if at-f.last >= f.threshold && f.last < f.in.Duration {
		f.silences = append(f.silences, silence{from: f.last, to: at, first: never, last: before})
	}
	f.last = max(f.last, at)
}

func (f *stopFinder) finish() { f.success(never) }

// wait notes that a message waited during a period, at the end of which it was served or given up.
func (f *stopFinder) wait(from, to sim.Time, served bool) {
	if to < from || (served && to-from < f.threshold) {
		return
	}
	i := sort.Search(len(f.silences), func(i int) bool { return f.silences[i].to > from })
	for ; i < len(f.silences) && f.silences[i].from < to; i++ {
		s := &f.silences[i]
		s.first = min(s.first, max(from, s.from))
		s.last = max(s.last, min(to, s.to, f.in.Ended))
	}
}

// measure sets the length of the longest stop, and whether a success followed it.
func (f *stopFinder) measure(m result.Metrics, stopped, resumed string) {
	var longest sim.Time
	m[resumed] = result.Int(1)
	for _, s := range f.silences {
		if s.first >= f.in.Duration {
			continue
		}
		end := s.last
		if s.to-f.in.SLO <= end { // sends that fail at once leave gaps between them
			end = s.to
		}
		if f.in.Duration-s.first <= f.in.SLO { // healthy partitions have no successes after the load either
			end = min(end, f.in.Duration)
		}
		if length := end - s.first; length >= f.threshold && length > longest {
			longest = length
			m[resumed] = result.Int(flag(s.to != never))
		}
	}
	m[stopped] = seconds(longest)
}

// eachSend visits the messages that were sent or due, with the period in which their producer waited. id and s are zero for one that was never sent.
func (f *facts) eachSend(visit func(producer int, id sim.MsgID, s *workload.Send, from, to sim.Time)) {
	for p := range f.h.Producers {
		info, sends := &f.h.Producers[p], f.h.Sends(p)
		for seq := range sends {
			s := &sends[seq]
			if f.h.External != nil && s.Backlog() { // it failed for the application's own reasons, such as an abort
				continue
			}
			until := s.Done
			if until >= f.Ended && info.Session(uint32(seq)) < len(info.Sessions) { // the producer has restarted, and forgotten it
				until = s.Due
			}
			visit(p, sim.NewMsgID(uint32(p), uint32(seq)), s, s.Due, until)
		}
		if info.AbsentSince > 0 {
			visit(p, 0, nil, info.AbsentSince, f.Duration)
		}
	}
	for _, m := range f.h.Missed {
		visit(int(m.Producer), 0, nil, m.Due, m.Until)
	}
	for _, s := range f.h.Stalls {
		if !s.Read && s.Part == workload.NoPart { // else the producer has kept its pace on other partitions
			visit(s.Client, 0, nil, s.From, s.To)
		}
	}
}

// sendDelay is the longest time for which a producer's settings let it hold a message back.
func (f *facts) sendDelay() (delay sim.Time) {
	for i := range f.h.Producers {
		delay = max(delay, f.h.Producers[i].Delay)
	}
	return delay
}

// measureWriteStop adds the longest time without any acknowledgement.
func (f *facts) measureWriteStop(m result.Metrics) {
	stops := newStopFinder(f.Input, f.sendDelay())
	for _, id := range f.h.Acked {
		stops.success(f.h.Send(id).Done)
	}
	stops.finish()
	f.eachSend(func(_ int, _ sim.MsgID, s *workload.Send, from, to sim.Time) {
		stops.wait(from, to, s != nil && s.Outcome() == models.Acked)
	})
	stops.measure(m, "writes_stopped", "writes_resumed")
}

// measureDeliveryStop adds the longest time without any delivery. A message counts from its due time, so consumers
// that are idle because writes fail have stopped too. Groups that start after the load do not count.
func (f *facts) measureDeliveryStop(m result.Metrics, incidents []result.Incident) {
	delay := f.Ended // of the fastest consumer, so that a slow one does not hide a stop of the others
	for i := range f.h.Consumers {
		delay = min(delay, f.h.Consumers[i].Delay+f.h.Consumers[i].Process)
	}
	if delay == f.Ended { // all of them hang
		delay = 0
	}
	stops := newStopFinder(f.Input, f.sendDelay()+delay)
	for i := range f.h.Deliveries {
		if d := &f.h.Deliveries[i]; f.groupStart[f.h.Consumers[d.Consumer].Group] < f.Duration {
			stops.success(d.At)
		}
	}
	stops.finish()
	f.eachSend(func(producer int, id sim.MsgID, s *workload.Send, from, to sim.Time) {
		ofProducer := sim.NewMsgID(uint32(producer), 0)
		for _, group := range f.h.Audience(ofProducer) {
			switch {
			case f.groupStart[group] >= f.Duration || !f.reaches(ofProducer, f.subscribed[group]):
			case s == nil || s.Outcome() != models.Acked:
				f.awaitDelivery(stops, group, from, to, false)
			case f.h.Owes(group, id):
				deferral := f.h.WaitsSince(group, id) - s.Done
				if k := f.h.Received(group, id); k > 0 {
					f.awaitDelivery(stops, group, from+deferral, f.h.Deliveries[k-1].At, true)
				} else {
					f.awaitDelivery(stops, group, from+deferral, to+deferral, false)
				}
			}
		}
	})
	for i := range incidents { // only the ledger knows whether a message that was never delivered waited, or was gone at once
		if in := &incidents[i]; in.Side == result.ReadSide && in.Kind == result.Down {
			down := periodOf(in.From, in.To)
			stops.wait(down.from, down.to, false)
		}
	}
	stops.measure(m, "deliveries_stopped", "deliveries_resumed")
}

// awaitDelivery notes the part of a wait in which a group was there to receive the message.
func (f *facts) awaitDelivery(stops *stopFinder, group int, from, to sim.Time, served bool) {
	if left := f.h.Groups[group].Until; left > 0 {
		to = min(to, left)
	}
	stops.wait(max(from, f.groupStart[group]), to, served)
}
