package reasons

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// together is the time within which two consumers receive what a queue hands to both at once.
const together = 50 * sim.Millisecond

// reorderings returns the function that finds the cause of one reordered message of a harm: it looks at the first later
// message that the group finished. rule is the harm's line of the guarantee table.
func (f *facts) reorderings(h *result.Harm, victims []ledger.Victim, rule blocker.Blocker) func(ledger.Victim) blocker.Blocker {
	group := f.h.Consumers[f.h.Deliveries[victims[0].Delivery].Consumer].Group
	leads := map[[2]uint32][]int{}  // by partition and producer: the deliveries that had the highest sequence number so far
	onsets := map[int]int{}         // by reordered delivery: the first one of its series
	previous := map[[2]uint32]int{} // by partition and producer: the last reordered delivery
	lane := func(d *workload.Delivery) [2]uint32 {
		if d.Part == workload.NoPart {
			return [2]uint32{f.h.Send(d.ID).Part, d.ID.Producer()}
		}
		return [2]uint32{d.Part, d.ID.Producer()}
	}
	for k := range f.h.Deliveries {
		if d := &f.h.Deliveries[k]; d.Flags&workload.First != 0 && f.h.Consumers[d.Consumer].Group == group && f.h.Send(d.ID) != nil {
			if list := leads[lane(d)]; len(list) == 0 || f.h.Deliveries[list[len(list)-1]].ID < d.ID {
				leads[lane(d)] = append(list, k)
				continue
			}
			onsets[k] = k
			if p, ok := previous[lane(d)]; ok && d.At-f.h.Deliveries[p].At <= f.seriesGap(d) {
				onsets[k] = onsets[p]
			}
			previous[lane(d)] = k
		}
	}
	return func(v ledger.Victim) blocker.Blocker {
		late := f.receiptAt(int(v.Delivery))
		list := leads[lane(late.Delivery)]
		i := sort.Search(len(list), func(i int) bool { return f.h.Deliveries[list[i]].ID > v.ID })
		if h.By == "a new producer session" && f.model == "rocketmq" && f.h.Send(v.ID).Outcome() == models.Acked &&
			f.Driver.SettingsOf(f.h.Producers[v.ID.Producer()].Name).Bool(models.ProducerSection, "sendMessageInTransaction") {
			return blocker.New(blocker.NotGuaranteed, nil, "their transactions were still undecided when the producer stopped, and were committed after later ones")
		}
		if i == len(list) || list[i] > int(v.Delivery) || h.By == "a new producer session" { // overtaken through another partition
			return rule
		}
		return cmp.Or(f.overtaken(late, f.receiptAt(list[i]), f.receiptAt(onsets[int(v.Delivery)]), h), rule)
	}
}

// seriesGap returns the longest time between a reordered delivery and the event or the reordering that it follows from.
func (f *facts) seriesGap(d *workload.Delivery) sim.Time {
	return sim.Second + 3*f.h.Consumers[d.Consumer].Process
}

// overtaken returns why a group finished the message of one receipt after a later one, or nothing if the guarantee table says it.
// onset is the first reordered receipt of the series to which it belongs.
func (f *facts) overtaken(late, by, onset receipt, h *result.Harm) blocker.Blocker {
	if failures := f.rivals(f.failed[late.ID], late, late.At); len(failures) > 0 {
		return f.afterFailure(late, f.receiptOf(failures[0], failures[0].At), h)
	}
	handedLate := late.Consumer == by.Consumer || late.taken > by.taken+together
	switch {
	case late.Part == workload.NoPart:
		return f.poppedAgain(late)
	case late.Offset > by.Offset && by.Offset >= 0:
		if f.marked(late.ID, late.done, sim.RetriedInDoubt) != nil && !slices.Contains([]string{"resend", "sendMessageInTransaction", "retryTimesWhenSendFailed"}, h.By) {
			return blocker.New(blocker.NotGuaranteed, nil, "the first attempt to send them got no response, and the broker stored them only after later messages")
		}
		if f.model == "kafka" && h.By == "KIP-966" { // that line of the guarantee table explains a loss, not the order
			return blocker.New(blocker.NotGuaranteed, nil, "the producer had to retry them, and the retries were appended after later requests")
		}
		return blocker.Blocker{} // the log has them in this order
	case late.Offset >= 0 && late.reading != nil && by.reading != nil && late.reading != by.reading && h.By != "defaultMessageRequestMode=POP":
		return f.acrossReadings(late, by)
	case !handedLate:
		return f.inParallel(late, by, onset)
	case late.Offset >= 0 && late.Consumer == by.Consumer:
		return blocker.Blocker{}
	case late.Flags&workload.Redelivered != 0:
		return f.requeued(late)
	case h.By == "resend":
		return blocker.Blocker{}
	case late.Consumer == by.Consumer || late.Offset < 0 && f.h.Send(late.ID).Done > f.h.Send(by.ID).Done+together:
		return blocker.New(blocker.NotGuaranteed, nil, "these messages reached the queue after later ones of the same producer")
	}
	sent := f.Origin + f.h.Send(late.ID).Due
	held := f.paused(late.host, max(sent, late.taken-sim.Second), late.taken)
	if late.reading != nil {
		held = cmp.Or(held, f.unreachable(late.host, late.reading.Server, max(sent, late.reading.From), late.taken))
		if by.reading != nil && late.taken > by.taken+sim.Second {
			held = cmp.Or(held, f.separated(late.reading.Server, by.reading.Server, by.taken, by.taken))
		}
	}
	if b := f.at(key{true, f.h.Consumers[late.Consumer].Group, late.Part}, late.taken-f.Origin-resolution); !held.Found() && b.Kind == blocker.TCPBackoff &&
		slices.Contains(clientName.FindAllString(b.Text.En, -1), late.host.Name) {
		held = blocker.New(b.Kind, late.host, "the connection of %s was waiting for a TCP retransmission", late.host.Name)
	}
	if held.Found() {
		return held.Within("%s, so the messages that were on their way to %s arrived after another consumer had finished later ones", late.host.Name)
	}
	return f.inParallel(late, by, onset)
}

// slowerLink returns the fault of a link that held up one receipt and not another.
func (f *facts) slowerLink(late, by receipt) blocker.Blocker {
	if late.reading == nil || by.reading == nil {
		return blocker.Blocker{}
	}
	link := func(r receipt) blocker.Blocker {
		return f.impaired(r.host, r.reading.Server, r.taken-sim.Second, r.taken, 0)
	}
	if own := link(late); !link(by).Found() || strings.Contains(own.Text.En, "losing packets") { // loss strikes each link by chance
		return own
	}
	return blocker.Blocker{}
}

// inParallel says that two consumers had the messages of one queue at the same time, and what put them out of step.
func (f *facts) inParallel(late, by, onset receipt) blocker.Blocker {
	if held := cmp.Or(f.paused(late.host, late.taken, late.done), f.slowerLink(late, by)); held.Found() {
		return held.Within("%s, so another consumer of the queue finished later messages before %s finished these", late.host.Name)
	}
	if own, other := f.h.Consumers[late.Consumer].Process, f.h.Consumers[by.Consumer].Process; own > other {
		return blocker.New(blocker.NotGuaranteed, late.host,
			"%s needs %s for each message, so a faster consumer of the same queue finishes later messages first", late.host.Name, blocker.Duration(own))
	}
	if late.Offset >= 0 {
		return blocker.New(blocker.NotGuaranteed, nil, "several consumers pop from the same queue and process their messages in parallel, so later ones can finish first")
	}
	return followedBy(f.burst(onset), blocker.New(blocker.NotGuaranteed, nil,
		"the queue deals its messages to several consumers, which process them in parallel, so later ones can finish first").Cite("queues.md"))
}

// burst says that a series of reorderings began with messages that had piled up, and names the event that released them.
func (f *facts) burst(onset receipt) blocker.Blocker {
	if onset.Part == workload.NoPart || onset.taken-f.Origin-f.h.Send(onset.ID).Due <= together {
		return blocker.Blocker{}
	}
	queue, since := f.h.Parts()[onset.Part].Name, max(f.Origin+inFlight, onset.taken-f.seriesGap(onset.Delivery))
	if f.first(queue, since, max(since, onset.taken), "promoted", "leader-elected") != nil {
		return blocker.New(blocker.NotGuaranteed, nil, "waiting messages were delivered in a burst after a failover")
	}
	if r := f.readingAt(holding{nil, f.h.Consumers[onset.Consumer].Group, queue}, onset.done); r != nil && r.From >= since {
		if f.readingAt(holding{r.Consumer, f.h.Consumers[onset.Consumer].Group, queue}, r.From-1) != nil {
			return blocker.New(blocker.NotGuaranteed, nil, "messages had piled up when a consumer subscribed again")
		}
	}
	return blocker.New(blocker.NotGuaranteed, nil, "messages had piled up")
}

// acrossReadings returns why a log's messages were finished out of order when it changed hands.
func (f *facts) acrossReadings(late, by receipt) blocker.Blocker {
	if late.reading.From > by.reading.From || late.Consumer == by.Consumer {
		return blocker.Blocker{}
	}
	return followedBy(f.paused(late.host, late.taken-inFlight, late.done), blocker.New(blocker.Rebalance, late.host,
		"%s finished what it had received only after another consumer had taken over and gone past it", late.host.Name))
}

// afterFailure returns the way by which a message came back after the application had failed to process it.
func (f *facts) afterFailure(late, failure receipt, h *result.Harm) blocker.Blocker {
	switch {
	case late.Part == workload.NoPart:
		return blocker.New(blocker.Redelivery, nil, "a message that a consumer fails to process returns through the retry topic, after later messages").
			Cite("ConsumeMessageConcurrentlyService.java")
	case late.Offset >= 0 && failure.reading != nil && late.reading != nil && failure.Consumer != late.Consumer &&
		f.endOf(failure.reading).at > late.reading.From+inFlight:
		return blocker.New(blocker.Redelivery, nil, "two consumers read the same offsets: one failed to process these messages and went on, and the other processed them later")
	case late.Offset >= 0 && failure.reading != nil && failure.reading != late.reading:
		return f.endOf(failure.reading).Within(
			"%s; reading resumed at an earlier offset, so a message that the application had failed on and passed over was processed after later ones")
	case late.Offset >= 0:
		return blocker.New(blocker.Redelivery, nil, "the application failed to process these messages, and tried them again after later ones")
	case h.By == "redelivery" && f.requeuesToBack(late):
		return blocker.New(blocker.Redelivery, nil,
			"the consumers failed to process these messages and requeued them, and a quorum queue without a delivery limit puts such messages at its back")
	case h.By == "redelivery":
		return blocker.New(blocker.Redelivery, nil, "the consumers failed to process these messages and requeued them, and later ones were finished in the meantime")
	}
	return blocker.Blocker{}
}

// poppedAgain returns why a popped message that had not failed came back through the retry topic.
func (f *facts) poppedAgain(late receipt) blocker.Blocker {
	b := f.consumerSetting(blocker.New(blocker.Redelivery, nil,
		"they had been popped but not processed, and came back after popInvisibleTime").Cite("PopReviveService.java"), late.host, "popInvisibleTime")
	send := f.h.Send(late.ID)
	sent := f.Origin + send.Due
	master := f.lastMaster(f.brokersOf(send.Part), sent)
	away := func(h *sim.Host, until sim.Time) blocker.Blocker {
		return cmp.Or(f.paused(h, sent, until), f.separated(h, master, sent, sent+together))
	}
	if m := f.marked(late.ID, late.done, sim.ExpiredWaiting); m != nil {
		if why := away(m.Host, m.At); why.Found() {
			return followedBy(why, b)
		}
		b.Text = i18n.T("they were still waiting in a busy consumer when popInvisibleTime ended, so it dropped them, and they came back after later ones")
		return b
	}
	member := func(h *sim.Host) bool {
		c := f.consumerNamed(h.Name)
		return c != nil && c.Group == f.h.Consumers[late.Consumer].Group
	}
	for _, h := range f.World.Hosts {
		if why := away(h, sent+together); why.Found() && member(h) {
			return followedBy(why, b)
		}
	}
	if e := f.death(send.Due, late.At, member); e != nil {
		return followedBy(describeDeath(e), b)
	}
	return b
}

// requeued returns the event that last took a queue's message away from a consumer that had not finished it. If no
// application had received it, that is the last end of a subscription.
func (f *facts) requeued(again receipt) blocker.Blocker {
	const overtaken i18n.Msg = "%s; its unacknowledged messages were requeued, and were delivered again after later ones"
	if had := f.rivals(f.dropped[again.ID], again, again.taken-f.Origin-1); len(had) > 0 {
		last := had[len(had)-1]
		if r := f.receiptOf(last, last.At).reading; r != nil && f.endOf(r).at <= again.taken+inFlight {
			return f.endOf(r).Within(overtaken)
		}
	}
	queue, send := f.h.Parts()[again.Part].Name, f.h.Send(again.ID)
	var last ending
	for group := range f.h.Groups {
		for _, r := range f.readings[holding{nil, group, queue}] {
			if end := f.endOf(r); end.at <= again.taken && end.at > last.at {
				last = end
			}
		}
	}
	sent := f.Origin + send.Due
	if e := f.latest(queue, again.taken, "promoted"); e != nil && e.At >= sent && (last.at < sent-inFlight || e.At > last.at+sim.Second) {
		if r := again.reading; r != nil && f.separated(r.Server, e.Host, again.taken, again.taken).Found() { // the new master cannot have delivered it
			return blocker.New(blocker.Partitioned, r.Server, "the master on one side of the network partition requeued messages that it had dealt to consumers on the other side")
		}
		return blocker.New(blocker.Redelivery, e.Host, "the mirror on %s was promoted", e.Host.Name).Within(overtaken)
	}
	unnoticed := last.Kind == blocker.ServerDown && f.first(last.Host, last.at, max(last.at, sent), "node-down", "process-ready") == nil ||
		last.Kind == blocker.DeadConnection && f.first(last.Host, sent, again.taken, "heartbeat-timeout") != nil
	if last.at < sent-inFlight && !unnoticed && f.first(queue, sent, again.taken, "leader-elected") == nil {
		return blocker.Blocker{} // nothing connects that earlier end with this message
	}
	if last.at <= sent {
		return last.Within("%s; the queue assigned these messages to that subscription before it learnt of its end, then requeued them and delivered them after later ones")
	}
	return last.Within(overtaken)
}

// requeuesToBack reports whether the queue of a receipt puts requeued messages behind all others.
func (f *facts) requeuesToBack(r receipt) bool {
	c, ok := f.finder.(blocker.Competition)
	return ok && c.RequeuesToBack(f.partitionName(r.Part))
}
