package timeline

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/runview"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// kafkaClusterEvent describes how ZooKeeper and the controllers react to failures.
func (b *builder) kafkaClusterEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentNoticed, weight: relevant}
	switch e.Kind {
	case "session-expired":
		if hosts := b.gather(i, nil).hosts; hosts[0] != "" {
			out.text = i18n.Pluralf(len(hosts), "the ZooKeeper session of %s expires",
				"the ZooKeeper sessions of %s expire", names(hosts))
			if slices.ContainsFunc(hosts, func(h string) bool { return b.holdsControllerNode(h, e.At) }) {
				out.weight, out.text = notable, i18n.Textf("%s, which deletes the ephemeral node /controller", out.text)
			}
			if !b.isKilled(e.Host, e.At) { // no crash leads the reader to expect it
				out.weight = essential
			}
		}
	case "broker-fenced":
		out.text = i18n.Textf("the controller fences %s", names(b.gather(i, nil).hosts))
	case "zk-leader-elected":
		out.kind, out.weight = result.MomentTakesOver, relevant
		out.text = i18n.Textf("%s is elected ZooKeeper leader", e.Host)
	case "reassignment-finished":
		out.kind, out.weight = result.MomentInSync, notable
		out.text = i18n.Textf("the reassignment of %s completes", names(b.gather(i, nil).partitions))
	case "controller-elected":
		out.kind, out.weight = result.MomentTakesOver, notable
		out.text = i18n.Textf("%s becomes the active controller", e.Host)
		if b.value(models.Topology, "coordination") == "zookeeper" {
			out.text = i18n.Textf("%s becomes the active controller by creating /controller in ZooKeeper", e.Host)
		}
		terms := b.controllers
		if k := slices.IndexFunc(terms, func(t term) bool { return t.from == e.At }); k > 0 && e.At-terms[k-1].to >= prolonged {
			out.text = i18n.Textf("%s; there was no controller for %s", out.text, Length(result.Seconds(e.At-terms[k-1].to)))
		}
	}
	return out
}

// holdsControllerNode reports whether a broker created /controller in the ZooKeeper session that expires at a time.
func (b *builder) holdsControllerNode(broker string, at sim.Time) bool {
	holds := broker == b.run.Start.Controller
	for _, e := range b.run.Events {
		switch {
		case e.At < 0 || e.At >= at:
		case e.Kind == "controller-elected":
			holds = e.Host == broker
		case e.Kind == "session-expired" && e.Host == broker:
			holds = false
		}
	}
	return holds
}

// kafkaClientEvent describes what goes wrong with a group or a transaction.
func (b *builder) kafkaClientEvent(i int, e runview.Event) entry {
	out := entry{kind: result.MomentFailure, weight: essential}
	switch e.Kind {
	case "group-member-expired":
		if !b.isDeposed(e.Host, e.At) && !b.isFormerCoordinator(e.Host, e.Partition, e.At) {
			out.text = b.eviction(i, e)
		}
	case "metadata-discarded":
		out.kind, out.weight = result.MomentReads, incidental
		out.text = i18n.Textf("%s gets no metadata from any broker and discards what it has (metadata.recovery.strategy=rebootstrap)", e.Host)
	case "poll-timeout":
		out.text = i18n.Textf("%s does not call poll() within max.poll.interval.ms=%s and is evicted from group %s",
			e.Host, e.Text, e.Partition)
		if len(e.About) > 0 && e.About[0] != "" {
			out.text = i18n.Textf("%s does not call poll() within max.poll.interval.ms=%s and stops reading; as a static member, it sends no LeaveGroup request",
				e.Host, e.Text)
		}
	case "partitions-discovered":
		out.kind, out.weight = result.MomentReads, incidental
		out.text = i18n.Textf("%s, the leader of group %s, finds new partitions of %s and starts a rebalance", e.Host, e.Partition, e.Text)
	case "consumer-stuck":
		out.text = i18n.Textf("%s cannot continue: %s", e.Host, e.Message)
	case "transaction-aborted":
		id, _, _ := strings.Cut(e.Text, " ")
		out.text = annotate(
			i18n.Textf("the coordinator finds at a periodic check that the transaction of %s has exceeded transaction.timeout.ms, and aborts it", id),
			b.timer(models.Broker, "transaction.abort.timed.out.transaction.cleanup.interval.ms"))
		if b.abortFails(i, id) {
			out.text = i18n.Textf(
				"the coordinator tries to abort the transaction of %s, which has exceeded transaction.timeout.ms, but its write to the transaction log fails", id)
		}
	case "offsets-expired":
		g := b.gather(i, sameText(e))
		out.text = i18n.Textf("the committed offsets of group %s for %s expire (offsets.retention.minutes)",
			e.Text, names(g.partitions))
	case "offset-reset":
		g := b.gather(i, sameHost(e))
		out.kind = result.MomentReads
		out.text = i18n.Textf("%s has no valid offset for %s and applies auto.offset.reset=%s",
			e.Host, names(g.partitions), e.Text)
		if len(e.About) > 2 {
			out.text = i18n.Textf("%s finds that its next records in %s have been deleted (OFFSET_OUT_OF_RANGE), and applies auto.offset.reset=%s",
				e.Host, names(g.partitions), e.Text)
		}
	}
	return out
}

// eviction describes why a coordinator removes a member in event i. A restarted consumer is a new member, and the event
// does not say which of the two it is.
func (b *builder) eviction(i int, e runview.Event) i18n.Text {
	member, why, _ := strings.Cut(e.Text, " ")
	ended := func(o runview.Event) bool {
		return o.Host == member && (o.Kind == "process-died" || o.Kind == "host-down")
	}
	switch {
	case why != "":
		return i18n.Textf("%s does not complete the rebalance in time and is evicted from group %s", member, e.Partition)
	case slices.ContainsFunc(b.run.Events[:i], ended) && !b.faultHolds(member, e.At, stopsHost):
		return i18n.Textf("a session of %s in group %s expires", member, e.Partition)
	}
	return i18n.Textf("the session of %s expires, and it is evicted from group %s", member, e.Partition)
}

// isFormerCoordinator reports whether another Kafka broker had taken over a group by a time.
func (b *builder) isFormerCoordinator(host, group string, at sim.Time) bool {
	for _, e := range slices.Backward(b.run.Events) {
		if e.At <= at && e.Kind == "leader-elected" && e.Partition == b.run.Offsets[group] {
			return e.Host != host
		}
	}
	return false
}

// isDeposed reports whether the cluster has given up a Kafka broker at a time. What it decides then has no effect.
func (b *builder) isDeposed(host string, at sim.Time) (deposed bool) {
	for _, e := range b.run.Events {
		if e.At >= 0 && e.At <= at && e.Host == host {
			switch e.Kind {
			case "session-expired", "broker-fenced":
				deposed = true
			case "broker-registered", "leader-elected", "process-ready":
				deposed = false
			}
		}
	}
	return deposed
}

// abortFails reports whether the abort of a transaction that event i begins is not completed.
func (b *builder) abortFails(i int, id string) bool {
	for _, e := range b.run.Events[i+1:] {
		if strings.HasPrefix(e.Kind, "transaction-abort") && strings.HasPrefix(e.Text, id+" ") {
			return e.Kind == "transaction-abort-failed"
		}
	}
	return false
}
