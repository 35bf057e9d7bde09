package timeline

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/kafka/client"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
)

// harms adds one entry for each kind of harm and each of its causes, at the time when it is complete.
func (b *builder) harms(r *result.Result) {
	for _, h := range joinHarms(r.Harms) {
		kind := result.MomentHarm
		at := h.Last
		if h.Kind == result.HarmLost {
			kind, at = result.MomentLost, max(at, lastCopyGone(r.Losses, h.Cause))
		}
		text := b.harm(&h, r)
		if streams := b.streamsOf(h.Partitions); len(streams) > 0 && len(streams) < len(b.run.Streams) &&
			(b.run.Model != "rabbitmq" || !slices.Equal(streams, []string{h.Subscriber})) { // or the subscriber names the stream
			text = i18n.Textf("in %s, %s", names(streams), text)
		}
		if h.Kind == result.HarmSkipped && strings.HasPrefix(h.Subscriber, "new-") && timeOf(h.First) > simultaneous {
			text = i18n.Textf("%s; for a new group, messages from before its start are not counted", text)
		}
		if b.wasResent(&h.Harm) {
			text = i18n.Textf("%s; these are only the last attempts, because the application had kept resending until the load ended", text)
		}
		b.add(entry{at: max(0, timeOf(at)), kind: kind, weight: essential, text: text, because: harmCause(&h.Harm), needs: h.Needs, reasons: h.Reasons})
	}
}

// releases adds the messages that a subscriber did not get because the scenario says so.
func (b *builder) releases(r *result.Result) {
	if r.Ledger == nil || b.run.External { // package serve adds the totals of a session
		return
	}
	for _, reads := range r.Ledger.Reads {
		for _, reason := range slices.Sorted(maps.Keys(reads.Released)) {
			if slices.ContainsFunc(r.Harms, func(h result.Harm) bool { return h.Kind == result.HarmLost && h.Cause == reason }) {
				continue // they have been told as a harm
			}
			n, why := reads.Released[reason], i18n.Raw(reason)
			if msg, ok := releases[reason]; ok {
				why = i18n.T(msg)
			}
			var because i18n.Text
			if reason == "dead-lettered" {
				because = b.whyDeadLettered(reads.Subscriber)
			}
			b.add(entry{at: b.run.Ended, kind: result.MomentHarm, weight: essential, because: because, text: i18n.Pluralf(n,
				"%s message is not delivered to %s, as configured: %s",
				"%s messages are not delivered to %s, as configured: %s",
				i18n.Number(n), b.consumers(reads.Subscriber, r.Ledger), why)})
		}
	}
}

// streamsOf returns the streams to which some partitions belong; nothing if one of them belongs to none.
func (b *builder) streamsOf(partitions []string) (streams []string) {
	listed := map[string]bool{}
	for _, name := range partitions {
		if b.run.Model == "rocketmq" {
			name = name[strings.IndexByte(name, '/')+1:]
		}
		name = name[:max(0, strings.LastIndexByte(name, '-'))]
		if !b.run.HasStream(name) {
			return nil
		}
		if !listed[name] {
			streams, listed[name] = append(streams, name), true
		}
	}
	return streams
}

// awaitsNoResponse reports whether no producer of some partitions, or of any if they are unknown, waits for a response.
func (b *builder) awaitsNoResponse(partitions []string) bool {
	streams, found := b.streamsOf(partitions), false
	for i := range b.run.Streams {
		s := &b.run.Streams[i]
		if len(streams) > 0 && !slices.Contains(streams, s.Name) {
			continue
		}
		for _, g := range s.Producers {
			set := b.run.Settings.ForStream(s).With(models.ProducerSection, g.Settings)
			found = workload.Unconfirmed(g.Send == models.OneWay, set)
			if !found {
				return false
			}
		}
	}
	return found && !b.run.External
}

// wasResent reports whether a harm is only the last of many attempts, because all producers resend such messages.
func (b *builder) wasResent(h *result.Harm) bool {
	needed := models.ResendUnknown
	if h.Kind == result.HarmFailed {
		needed = models.ResendRejected
	}
	gaveUp := func(s models.Stream) bool {
		return slices.ContainsFunc(s.Producers, func(g models.ProducerGroup) bool { return g.Resend < needed })
	}
	return (h.Kind == result.HarmFailed || h.Kind == result.HarmUnknown) && h.Status != result.Unsent && !b.run.External &&
		len(b.run.Streams) > 0 && timeOf(h.First) >= b.run.Duration-simultaneous && !slices.ContainsFunc(b.run.Streams, gaveUp)
}

// releases are the reasons for which a subscriber is no longer owed a message.
var releases = map[string]i18n.Msg{
	"filtered":      "filtered out by the subscription",
	"retention":     "expired, purged or dropped at a length limit",
	"compacted":     "log compaction keeps only the latest record of each key",
	"dead-lettered": "dead-lettered",
}

// harmGroup is the harms of one kind that have the same main reason.
type harmGroup struct {
	result.Harm
	statuses []string
	counts   []int64 // by status
}

// joinHarms puts harms into one entry if they differ only in their statuses and lesser reasons.
func joinHarms(harms []result.Harm) (all []harmGroup) {
	for _, h := range harms {
		i := slices.IndexFunc(all, func(g harmGroup) bool {
			alike := g.Kind == h.Kind && g.Subscriber == h.Subscriber && (g.Status == result.Unsent) == (h.Status == result.Unsent)
			return alike && len(g.Reasons) > 0 && len(h.Reasons) > 0 && g.Reasons[0].Text == h.Reasons[0].Text
		})
		if i < 0 {
			all = append(all, harmGroup{Harm: h, statuses: []string{h.Status}, counts: []int64{h.Count}})
			continue
		}
		g := &all[i]
		g.Count, g.First, g.Last = g.Count+h.Count, min(g.First, h.First), max(g.Last, h.Last)
		g.Partitions = sliceutil.AppendNew(slices.Clone(g.Partitions), h.Partitions...)
		if len(h.Partitions) == 0 {
			g.Partitions = nil // not known for all of them
		}
		g.Needs = slices.DeleteFunc(slices.Clone(g.Needs), func(c result.Condition) bool { return !slices.Contains(h.Needs, c) })
		g.Reasons = slices.Concat(g.Reasons, h.Reasons)
		if k := slices.Index(g.statuses, h.Status); k >= 0 {
			g.counts[k] += h.Count
		} else {
			g.statuses, g.counts = append(g.statuses, h.Status), append(g.counts, h.Count)
		}
	}
	return all
}

// lastCopyGone returns when the last replica of a lost message with that cause disappeared, or 0.
func lastCopyGone(losses []result.Loss, cause string) (at result.Number) {
	for _, l := range losses {
		for _, c := range l.Copies {
			if l.Cause == cause && !c.Gone.IsNever() {
				at = max(at, c.Gone)
			}
		}
	}
	return at
}

func (b *builder) harm(h *harmGroup, r *result.Result) i18n.Text {
	n, count, when := h.Count, i18n.Number(h.Count), period(h.First, h.Last)
	who, told := b.consumers(h.Subscriber, r.Ledger), i18n.Chain(semicolon, statuses(h), b.limits(h, r.GivenUp))
	which := i18n.Textf("acknowledged %s", when)
	if h.Unconfirmed() || b.awaitsNoResponse(h.Partitions) {
		which = i18n.Textf("sent %s", when)
	}
	switch h.Kind {
	case result.HarmDiscarded:
		return i18n.Pluralf(n, "%s message, %s, was consumed but cannot be read again when the run ends; it does not count as lost",
			"%s messages, %s, were consumed but cannot be read again when the run ends; they do not count as lost", count, which)
	case result.HarmLost:
		switch ttl := strings.Contains(h.By, "message-ttl") || strings.Contains(h.By, "expiration"); {
		case !h.Expired():
		case ttl && !strings.Contains(h.By, "max-"):
			return i18n.Pluralf(n, "%s message, %s, expires before it is consumed", "%s messages, %s, expire before they are consumed", count, which)
		default:
			return i18n.Pluralf(n, "%s message, %s, is deleted before it is consumed", "%s messages, %s, are deleted before they are consumed", count, which)
		}
		return i18n.Pluralf(n, "%s message, %s, is lost", "%s messages, %s, are lost", count, which)
	case result.HarmSkipped:
		return i18n.Pluralf(n, "%s message, %s, is skipped and never processed by %s",
			"%s messages, %s, are skipped and never processed by %s", count, which, who)
	case result.HarmWaiting:
		if h.Status == result.Retrying {
			return i18n.Pluralf(n, "%s message, %s, has failed in %s, and its next retry has not come when the run ends",
				"%s messages, %s, have failed in %s, and their next retry has not come when the run ends", count, which, who)
		}
		return i18n.Pluralf(n, "%s message is still unread by %s when the run ends",
			"%s messages are still unread by %s when the run ends", count, who)
	case result.HarmFailed, result.HarmUnknown:
		return b.wordFailedSends(h, when, told)
	case result.HarmWeak:
		return annotate(i18n.Pluralf(n, "%s send gets a weak acknowledgement %s",
			"%s sends get a weak acknowledgement %s", count, when), told)
	case result.HarmDuplicate: // the count is of extra deliveries, and one message may have many
		if n == 1 && len(h.Clients) == 1 && len(b.run.Groups) > 1 {
			when = i18n.Textf("%s (the second time to %s)", when, h.Clients[0])
		}
		return i18n.Pluralf(n, "%s message is delivered to %s more than once, %s",
			"%s duplicate deliveries are made to %s, %s", count, who, when)
	case result.HarmReordered:
		return i18n.Pluralf(n, "%s message is delivered to %s out of order, %s",
			"%s messages are delivered to %s out of order, %s", count, who, when)
	case result.HarmCorrupted:
		return i18n.Pluralf(n, "%s message is delivered with a corrupt body %s",
			"%s messages are delivered with a corrupt body %s", count, when)
	}
	return i18n.Pluralf(n, "%s message is delivered %s although its send had failed",
		"%s messages are delivered %s although their sends had failed", count, when)
}

// wordFailedSends tells of sends without an acknowledgement. Of a real client, only the attempts are known.
func (b *builder) wordFailedSends(h *harmGroup, when, told i18n.Text) i18n.Text {
	n, count := h.Count, i18n.Number(h.Count)
	switch failed := h.Kind == result.HarmFailed; {
	case failed && h.Status == result.Unsent:
		return i18n.Pluralf(n, "%s message that is due %s is never sent", "%s messages that are due %s are never sent", count, when)
	case failed && b.run.External:
		return annotate(i18n.Pluralf(n, "%s send attempt fails %s", "%s send attempts fail %s", count, when), told)
	case failed:
		return annotate(i18n.Pluralf(n, "%s send fails %s", "%s sends fail %s", count, when), told)
	case slices.Equal(h.statuses, []string{"basic.nack"}):
		return i18n.Pluralf(n, "%s send gets a basic.nack %s, which does not tell the publisher whether it was stored",
			"%s sends get a basic.nack %s, which does not tell the publisher whether they were stored", count, when)
	case b.run.External:
		return annotate(i18n.Pluralf(n, "the outcome of %s send attempt is unknown, %s", "the outcome of %s send attempts is unknown, %s", count, when), told)
	}
	return annotate(i18n.Pluralf(n, "the outcome of %s send is unknown, %s", "the outcome of %s sends is unknown, %s", count, when), told)
}

// consumers names a subscriber. RabbitMQ has no consumer groups, so its only subscriber needs no name.
func (b *builder) consumers(subscriber string, ledger *result.Ledger) i18n.Text {
	if subscriber == "" || (b.run.Model == "rabbitmq" && (ledger == nil || len(ledger.Reads) < 2)) {
		return i18n.T("the consumers")
	}
	return b.subscriber(subscriber)
}

// period says when something happened: "at 11.9 s", "from 12.1 s to 49.4 s".
func period(first, last result.Number) i18n.Text {
	switch {
	case last < 0:
		return i18n.T("before the load")
	case first < 0:
		return i18n.Textf("up to %s", clock(last))
	case clock(first) == clock(last):
		return i18n.Textf("at %s", clock(last))
	}
	return i18n.Textf("from %s to %s s", clock(first), last.Fixed(1))
}

// limits names the timeouts and limits that decide when a send gets one of the statuses of a harm.
func (b *builder) limits(h *harmGroup, givenUp []result.GivenUp) i18n.Text {
	var all []i18n.Text
	for _, status := range h.statuses {
		limit := b.limit(status)
		if status == "FLUSH_DISK_TIMEOUT" && len(h.Reasons) > 0 && h.Reasons[0].Blocker == string(blocker.DiskFailed) {
			limit = i18n.T("also the status of a flush that fails")
		}
		unretried := func(g result.GivenUp) bool {
			return g.Status == status && strings.HasPrefix(g.Source, "Sender.canRetry")
		}
		if limit.IsZero() && slices.ContainsFunc(givenUp, unretried) && b.value(models.ProducerSection, "retries") == "0" {
			limit = b.timer(models.ProducerSection, "retries")
		}
		if !slices.Contains(all, limit) {
			all = append(all, limit)
		}
	}
	return i18n.Chain(comma, all...)
}

// limit returns the setting behind a status. Of two, the second is that of older versions.
func (b *builder) limit(status string) i18n.Text {
	switch {
	case status == "FLUSH_SLAVE_TIMEOUT":
		return cmp.Or(b.timer(models.Broker, "slaveTimeout"), b.timer(models.Broker, "syncFlushTimeout"))
	case status == "FLUSH_DISK_TIMEOUT":
		return b.timer(models.Broker, "syncFlushTimeout")
	case status == "MESSAGE_TOO_LARGE" && b.run.External: // otherwise the cause names the limit, which may also be the producer's
		return b.timer(models.Topic, "max.message.bytes")
	case status == "RemotingTimeoutException" || status == "RemotingTooMuchRequestException":
		return b.timer(models.ProducerSection, "sendMsgTimeout")
	case status == client.Blocked:
		return b.timer(models.ProducerSection, "max.block.ms")
	case strings.HasPrefix(status, client.TimedOut):
		return cmp.Or(b.timer(models.ProducerSection, "delivery.timeout.ms"), b.timer(models.ProducerSection, "request.timeout.ms"))
	}
	return i18n.Text{}
}

// statuses lists what the producers were told, with counts if that differs.
func statuses(h *harmGroup) (all i18n.Text) {
	for i, status := range h.statuses {
		text := i18n.Raw(status)
		switch status {
		case "":
			continue
		case "unanswered":
			text = i18n.T("neither acknowledged nor given up")
		}
		if len(h.statuses) > 1 {
			text = i18n.Textf("%s: %s", text, i18n.Number(h.counts[i]))
		}
		all = i18n.Chain(semicolon, all, text)
	}
	return all
}
