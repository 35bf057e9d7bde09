package timeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// rabbitMQNodeEvent describes alarms, and how nodes react to each other's failures.
func (b *builder) rabbitMQNodeEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	switch e.Kind {
	case "alarm-set":
		out.text = i18n.Textf("%s raises a memory alarm, which blocks all publishers", e.Host)
		if e.Text == "disk" {
			out.text = i18n.Textf("%s raises a disk alarm, which blocks all publishers", e.Host)
		}
	case "alarm-cleared":
		out.kind, out.weight = result.MomentUndone, notable
		out.text = i18n.Textf("the memory alarm of %s clears", e.Host)
		if e.Text == "disk" {
			out.text = i18n.Textf("the disk alarm of %s clears at its next check of free space", e.Host)
		}
	case "node-down":
		out.kind, out.weight = result.MomentNoticed, relevant
		g := b.gatherWitnesses(i)
		out.text = i18n.Pluralf(len(g.hosts), "%s marks %s down", "%s mark %s down", names(g.hosts), names(g.about))
		if strings.Contains(e.Text, "tick") {
			out.text = annotate(out.text, b.timer(models.Broker, "net_ticktime"))
		}
	case "partition-detected":
		if !strings.HasPrefix(e.Text, "autoheal") {
			hosts := b.gather(i, func(o runview.Event) bool { return !strings.HasPrefix(o.Text, "autoheal") }).hosts
			out.kind, out.weight = result.MomentNoticed, notable
			out.text = i18n.Pluralf(len(hosts), "%s reconnects and detects that the cluster was partitioned",
				"%s reconnect and detect that the cluster was partitioned", names(hosts))
		}
	case "node-paused":
		out.text = b.pauseOfNodes(b.gather(i, sameText(e)).hosts, e.Text)
	case "node-resumed":
		out.kind, out.weight = result.MomentBack, notable
		hosts := b.gather(i, nil).hosts
		out.text = i18n.Pluralf(len(hosts), "%s starts again", "%s start again", names(hosts))
	case "tables-awaited":
		out.text = b.waitForTables(i)
	}
	return out
}

// rabbitMQQueueEvent describes what happens to queues and their clients.
func (b *builder) rabbitMQQueueEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	switch e.Kind {
	case "queue-deleted":
		queues := b.gather(i, sameText(e)).partitions
		out.text = i18n.Pluralf(len(queues), "%s is deleted, because %s", "%s are deleted, because %s", names(queues), queueDeletions[e.Text])
	case "sync-started":
		out.kind, out.weight = result.MomentInSync, relevant
		out.text = b.mirrorSync(i)
	case "heartbeat-timeout":
		out.repeats = seriesOf(e.Kind, e.About...)
		out.text = i18n.Textf("%s closes the connection of %s after missed heartbeats", e.Host, names(e.About))
	case "consumer-timeout":
		out.repeats = seriesOf(e.Kind, e.About...) // the consumer may connect to another node each time
		out.text = i18n.Textf("%s closes the channel of %s, which did not acknowledge a delivery within consumer_timeout",
			e.Host, names(e.About))
		check := i18n.T("checked once a minute")
		if models.CompareVersions(b.run.Settings.Version(), "4.3") >= 0 {
			check = i18n.T("simulated as before 4.3, with a check once a minute; the real broker cancels the consumer as soon as the timeout expires")
		}
		out.text = annotate(out.text, check)
	case "consumer-cancelled":
		g := b.gather(i, nil)
		out.kind, out.weight = result.MomentNoticed, incidental
		out.text = i18n.Textf("the broker cancels the subscription of %s to %s (basic.cancel)", names(g.hosts), b.partitions(g.partitions))
	case "client-reconnected":
		if b.run.Model == "rabbitmq" && b.run.Is(e.Host, runview.Client) {
			hosts := b.gather(i, sameText(e)).hosts
			out.kind, out.weight, out.repeats = result.MomentBack, incidental, seriesOf(e.Kind, hosts...) // it may be to another node each time
			out.text = i18n.Pluralf(len(hosts), "%s reconnects to %s", "%s reconnect to %s", names(hosts), strings.TrimPrefix(e.Text, "to "))
		}
	}
	return out
}

// queueDeletions say why RabbitMQ deletes a queue on its own, by the setting that asks for it.
var queueDeletions = map[string]i18n.Msg{
	"auto-delete": "the last consumer has left (auto-delete)",
	"exclusive":   "the connection of the consumer has closed (exclusive)",
	"x-expires":   "there has been no consumer for too long (x-expires)",
}

func (b *builder) pauseOfNodes(hosts []string, why string) i18n.Text {
	n, who := len(hosts), names(hosts)
	classic := slices.ContainsFunc(b.run.Streams, func(s models.Stream) bool {
		return cmp.Or(b.run.Settings.ForStream(&s).Str(models.Queue, "x-queue-type"), "classic") == "classic"
	})
	switch winner, autoheal := strings.CutPrefix(why, "autoheal: "); {
	case autoheal && !classic && len(b.run.Streams) > 0: // quorum queues and streams keep their logs
		return i18n.Textf("autoheal picks the side of %s and restarts %s, which replaces the metadata there, but no messages",
			strings.TrimSuffix(winner, " won"), who)
	case autoheal:
		return i18n.Pluralf(n, "autoheal picks the side of %s and restarts %s, which discards its state",
			"autoheal picks the side of %s and restarts %s, which discard their state",
			strings.TrimSuffix(winner, " won"), who)
	case why == "pause_minority":
		return i18n.Pluralf(n, "%s sees no majority of the nodes and pauses (pause_minority)",
			"%s see no majority of the nodes and pause (pause_minority)", who)
	case why == "pause_if_all_down":
		return i18n.Pluralf(n, "%s sees none of the listed nodes and pauses (pause_if_all_down)",
			"%s see none of the listed nodes and pause (pause_if_all_down)", who)
	}
	return i18n.Pluralf(n, "%s detects a partial partition and pauses", "%s detect a partial partition and pause", who)
}

// mirrorSync describes the synchronisations that begin together with event i, and how long they take.
func (b *builder) mirrorSync(i int) i18n.Text {
	queues := b.gather(i, nil).partitions
	pending := queues
	for k, e := range b.run.Events[i:] {
		goesOn := func(o runview.Event) bool { // with a mirror that has started a moment later
			return o.Kind == b.run.Events[i].Kind && o.Partition == e.Partition && o.At-b.run.Events[i].At <= simultaneous
		}
		if first := b.run.Events[i]; len(queues) == 1 && e.Host == first.Host && (e.Kind == "host-down" || (e.Kind == "process-died" && e.Partition == "")) {
			return i18n.Textf("mirror synchronisation of %s begins, and is cut short when %s goes down at %s", names(queues), e.Host, clock(result.Seconds(e.At)))
		}
		if e.Kind != "sync-finished" || slices.ContainsFunc(b.run.Events[i+k:], goesOn) {
			continue
		}
		pending = sliceutil.Without(pending, []string{e.Partition})
		if len(pending) == 0 {
			return i18n.Pluralf(len(queues), "the mirrors of %s are synchronised, which takes %s", "the mirrors of %s are synchronised, which takes up to %s",
				names(queues), Length(result.Seconds(e.At-b.run.Events[i].At)))
		}
	}
	return i18n.Textf("mirror synchronisation of %s begins", names(queues))
}

func (b *builder) waitForTables(i int) i18n.Text {
	first := b.run.Events[i]
	until := b.run.Ended
	for _, e := range b.run.Events[i+1:] {
		if e.Host == first.Host && (e.Kind == "tables-loaded" || e.Kind == "process-died" || e.Kind == "host-down") {
			until = e.At
			break
		}
	}
	// With all peers up, the time goes to the node's own slow disk.
	absent := slices.ContainsFunc(b.run.HostsOf(runview.Broker), func(h string) bool { return h != first.Host && b.isKilled(h, first.At) })
	slowed := b.faultHolds(first.Host, first.At, func(f *faults.Window) bool { return strings.HasPrefix(f.Action, "disk-") })
	if until-first.At < transition || (slowed && !absent) {
		return i18n.Text{}
	}
	return i18n.Textf("%s cannot finish booting: it is waiting for the schema tables of its peers", first.Host)
}
