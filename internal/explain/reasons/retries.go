package reasons

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// This file explains the duplicates that come through RocketMQ's retry topic.

// throughRetryTopic returns the cause of a duplicate of which one delivery came from RocketMQ's retry topic.
func (f *facts) throughRetryTopic(a, b receipt, group int, h *result.Harm) blocker.Blocker {
	if m := f.marked(a.ID, b.done, sim.ExpiredInFlight); m != nil {
		return f.consumerSetting(blocker.New(blocker.Redelivery, nil,
			"the messages were not acknowledged within popInvisibleTime, which also runs while they wait in the consumer, so the broker delivered them again"),
			m.Host, "popInvisibleTime").Cite("PopReviveService.java")
	}
	var origins []receipt // the deliveries from the message's own queue, whether or not they failed
	for _, d := range f.ofGroup(f.failed[a.ID], group, b.At) {
		origins = append(origins, f.receiptOf(d, d.At))
	}
	origins = slices.DeleteFunc(append(origins, a, b), func(r receipt) bool { return r.Part == workload.NoPart })
	if len(origins) > 1 {
		if x, y := origins[0], origins[1]; x.Part != y.Part || x.Offset != y.Offset {
			return f.sentAgain(a.ID)
		}
		if cause := f.repeated(origins[0], origins[1], h); cause.Found() {
			return cause
		}
	}
	if h.By == "popInvisibleTime" {
		return f.revived(a, b)
	}
	if e := f.died(a.host, a.done, a.done+inFlight); e != nil {
		return describeDeath(e).Within("%s before it had committed what it had processed")
	}
	if a.Part != b.Part || f.model != "rocketmq" {
		return blocker.Blocker{}
	}
	a.reading, b.reading = f.retryReading(a, group), f.retryReading(b, group)
	switch {
	case a.reading == nil || b.reading == nil:
		return f.escaped(a, b)
	case a.reading == b.reading:
		since := f.h.Send(a.ID).Done // the message enters the delay queue with its first failure
		if failures := f.ofGroup(f.failed[a.ID], group, a.At); len(failures) > 0 {
			since = failures[0].At
		}
		if h := f.newMaster(f.h.Send(a.ID).Part, f.Origin+since, b.taken); h != nil {
			return blocker.New(blocker.Redelivery, h,
				"these messages had failed; %s took up the role of master with an older offset of the delay queue, and moved them to the retry topic a second time", h.Name).
				Cite("ScheduleMessageService.java")
		}
		return cmp.Or(f.sentAgain(a.ID), blocker.New(blocker.Redelivery, nil, "a message that had failed was stored twice in the retry topic"))
	case b.reading.From < a.reading.From:
		a, b = b, a
	}
	first := *a.Delivery // its offset in the retry queue is not recorded, but the later reading began at or before it
	first.Offset, a.Delivery = b.reading.Offset, &first
	return f.uncommitted(a, b)
}

// revived says why a popped message came back although its consumer had finished it within popInvisibleTime.
func (f *facts) revived(a, b receipt) blocker.Blocker {
	part := f.h.Send(a.ID).Part
	if e := f.died(a.host, a.done, a.done+inFlight); e != nil {
		return describeDeath(e).Within("%s before it had acknowledged what it had processed")
	}
	missed := blocker.New(blocker.Redelivery, nil,
		"the consumer had finished them in time, but the broker had not processed its acknowledgements when popInvisibleTime ended").Cite("PopReviveService.java")
	master := f.lastMaster(f.brokersOf(part), a.taken)
	if why := f.unreachable(a.host, master, a.done, a.done+together); why.Kind == blocker.Partitioned {
		return followedBy(why, missed)
	}
	if e := f.masterDeath(part, a.taken-sim.Second, b.taken); e != nil {
		if e.At > a.done+2*sim.Second {
			return followedBy(describeDeath(e), missed)
		}
		return describeDeath(e).Within("%s before it had stored the last acknowledgements of popped messages")
	}
	if disk := f.at(key{client: int(a.ID.Producer()), part: part}, b.taken-f.Origin-2*sim.Second); disk.Kind == blocker.DiskSlow {
		return followedBy(blocker.New(disk.Kind, nil, "%s was waiting for its disk", disk.Host), missed)
	}
	why := f.hindered(a.host, master, a.done)
	if master != nil {
		why = cmp.Or(f.paused(master, a.done, b.taken), why)
	}
	return followedBy(why, missed)
}

// escaped explains two retries of which one did not come from the message's own broker group, if a slave of that group
// was acting for its master.
func (f *facts) escaped(a, b receipt) blocker.Blocker {
	send := f.h.Send(a.ID)
	cause := blocker.New(blocker.Redelivery, nil,
		"the acting master forwarded the retries of these failed messages to another broker group, and their own broker group delivered them too").
		Set(f.Settings, models.Broker, "enableRemoteEscape")
	if cause.Value != "true" {
		return blocker.Blocker{}
	}
	master := f.lastMaster(f.brokersOf(send.Part), a.taken)
	if !slices.ContainsFunc(f.World.Hosts, func(h *sim.Host) bool {
		return strings.HasPrefix(h.Name, "namesrv") && f.unreachable(h, master, f.Origin+send.Due, b.taken).Found()
	}) {
		return blocker.Blocker{}
	}
	return withoutSetting(cause) // without it, the returning master repeats them all the same
}

// retryReading returns the reading of the retry queue from which a consumer received a message, or nil.
func (f *facts) retryReading(r receipt, group int) *sim.Reading {
	part := f.h.Send(r.ID).Part
	if part == workload.NoPart {
		return nil
	}
	brokers, _, _ := strings.Cut(f.h.Parts()[part].Name, "/")
	return f.readingAt(holding{r.host, group, brokers + "/%RETRY%" + f.h.Groups[group].Name + "-0"}, r.taken)
}

// withMissedChecks lets a RocketMQ transaction check that found no producer count until the next one, even if the producer returns before.
func (s *Sampler) withMissedChecks(spans []span) []span {
	for i := 1; i < len(spans); i++ {
		missed, next := &spans[i-1], &spans[i]
		if missed.Kind != blocker.ClientDown || !missed.Selective || settingName(next.Setting) != "transactionCheckInterval" {
			continue
		}
		if interval := s.timerOf(next.Blocker); interval > 0 {
			missed.to = max(missed.to, min(missed.from+(missed.length()/interval+1)*interval, next.to-Interval))
			missed.Blocker, next.from = missed.Within("%s, so they wait for a later check"), missed.to
		}
	}
	return spans
}

// withFurtherChecks adds to the only reason of an incident that one transaction check does not explain its longest wait.
func (s *Sampler) withFurtherChecks(in *result.Incident, all []result.Incident, spans []span) []span {
	id, known := s.message(in.Example)
	if !known || len(spans) != 1 || settingName(spans[0].Setting) != "transactionCheckInterval" || s.timerOf(spans[0].Blocker) == 0 {
		return spans
	}
	sent, wait := s.h.Send(id).Done, timeOf(in.LongestWait)
	if wait < s.timerOf(spans[0].Blocker)+s.Settings.Time(models.Broker, "transactionTimeOut")+s.SLO {
		return spans
	}
	for _, o := range all {
		down := period{timeOf(o.From), timeOf(o.To)}
		toCheck := (sent + wait - down.from + sim.Second) % s.timerOf(spans[0].Blocker) // checks are whole intervals before the last one
		if o.Side == result.WriteSide && o.Kind == result.Down && sent < down.to && down.to < sent+wait && toCheck < down.to-down.from+sim.Second {
			spans[0].Text = i18n.Textf("%s; some wait for more than one, and a check was due in the write downtime %s", spans[0].Text, down.text())
			break
		}
	}
	return spans
}
