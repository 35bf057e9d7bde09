package rabbitmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Rules are the broker's own rules behind what surprises in a result: those that were at work in this run.
func (c *Cluster) Rules() []models.Rule {
	w := why{terms: c.terms(), events: c.w.Trace.Events}
	if w.mirrored {
		w.mirrors()
	}
	if w.quorum {
		w.rule("amplification",
			"Each message crosses the network once to the leader, and once from the leader to each follower.",
			"quorum-queues.md, ra")
		w.rule("p99",
			"A confirm waits until a majority of the members has flushed the message to its write-ahead log and the leader has applied it.",
			"ra_log_wal.erl, rabbit_fifo.erl")
	}
	return w.rules
}

// why collects the reasons for a result.
type why struct {
	terms
	events []sim.DomainEvent
	rules  []models.Rule
}

func (w *why) rule(metric string, msg i18n.Msg, source string) {
	w.rules = append(w.rules, models.Rule{Metric: metric, Source: source}.Says(msg))
}

func (w *why) happened(kind string) bool {
	return slices.ContainsFunc(w.events, func(e sim.DomainEvent) bool { return e.Kind == kind })
}

func (w *why) mirrors() {
	w.rule("amplification",
		"Each mirror receives each message twice: once from the publisher's channel, and once through the replication ring that starts and ends at the master.",
		"rabbit_mirror_queue_coordinator.erl, gm.erl")
	w.rule("p99",
		"A confirm waits until the master and every mirror have flushed the message, so the slowest replica determines the speed.",
		"rabbit_mirror_queue_slave.erl, confirms.md")
	if w.happened("promoted") {
		w.rule("redelivered",
			"After a mirror is promoted, all messages in the backlog have the redelivered flag, because a mirror marks the messages it stores as delivered. They are not duplicates.",
			"rabbit_mirror_queue_slave.erl, process_instruction")
	}
}
