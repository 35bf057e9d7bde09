package rabbitmq

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// limiting are the settings by which a queue drops or gives away messages, or goes with them, as arguments (x-) and in
// policies.
var limiting = []string{"max-length", "max-length-bytes", "message-ttl", "expires", "dead-letter-exchange"}

// join adds a name to a list.
func join(list *string, name string) {
	if *list == "" {
		*list = name
	} else if !slices.Contains(strings.Split(*list, ", "), name) {
		*list += ", " + name
	}
}

// either returns the names of such a list as alternatives.
func either(list string) i18n.Text {
	if first, rest, ok := strings.Cut(list, ", "); ok {
		return i18n.Textf("%s or %s", first, either(rest))
	}
	return i18n.Raw(list)
}

// limits notes which of them some queue of a stream has, or ever had by a policy.
func (t *terms) limits(c *Cluster, s *models.Stream, queue string, r *models.Resolved) {
	kept := r.Str(models.Queue, "x-queue-type") == "quorum" && r.Str(models.Queue, "x-dead-letter-strategy") == "at-least-once" &&
		r.Str(models.Queue, "x-overflow") == "reject-publish"
	note := func(key, name string) {
		if key == "dead-letter-exchange" {
			t.dead, t.unsure = name, t.unsure || !kept
			return
		}
		join(&t.limited, name)
	}
	for _, key := range []string{"auto-delete", "exclusive"} {
		if r.Bool(models.Queue, key) {
			join(&t.limited, key)
		}
	}
	for _, key := range limiting {
		if r.IsSet(models.Queue, "x-"+key) {
			note(key, "x-"+key)
		}
		for i := range c.policies {
			p := &c.policies[i]
			if _, ok := p.definition.Get(key); ok && c.matches(p, queue) {
				note(key, key)
			}
		}
	}
	for i := range s.Producers {
		if r.With(models.ProducerSection, s.Producers[i].Settings).IsSet(models.ProducerSection, "expiration") {
			join(&t.limited, "expiration")
		}
	}
	for i := range s.Consumers {
		k := r.With(models.ConsumerSection, s.Consumers[i].Settings)
		if s.Consumers[i].Fails() && !k.Bool(models.ConsumerSection, "requeue") {
			join(&t.limited, "requeue: false")
		}
	}
}

// limitsReturns says whether a stream's quorum queues drop what comes back too often, or ever did by a policy.
func (c *Cluster) limitsReturns(queue string, r *models.Resolved) bool {
	const arg = "x-delivery-limit"
	return r.Has(models.Queue, arg) && r.Int(models.Queue, arg) >= 0 || slices.ContainsFunc(c.policies, func(p policy) bool {
		_, ok := p.definition.Get("delivery-limit")
		return ok && c.matches(&p, queue)
	})
}

// deletions notes the reasons for which queues have deleted themselves, or could if nothing has run yet.
func (t *terms) deletions(c *Cluster) {
	for _, reason := range []string{stats.AutoDeleted, stats.OwnerGone, stats.Unused} {
		happened := func(e sim.DomainEvent) bool { return e.Kind == "queue-deleted" && e.Text == reason }
		if by := t.limitedBy(strings.TrimPrefix(reason, "x-")); by != "" && (c.w.Now() == 0 || slices.ContainsFunc(c.w.Trace.Notices, happened)) {
			t.leaves = append(t.leaves, deletion{by, whyDeleted[reason]})
		}
	}
	if c.deleted {
		t.leaves = append(t.leaves, byOperator)
	}
	if c.removed {
		t.leaves = append(t.leaves, deletion{"forget-node", "The queue was deleted when its node was removed from the cluster"})
	}
}

// deletion is a setting or an operation that deletes a queue, and a clause that says how.
type deletion struct {
	by  string
	how i18n.Msg
}

var byOperator = deletion{"delete-queue", "The queue was deleted by an operator"}

var whyDeleted = map[string]i18n.Msg{
	stats.AutoDeleted: "The auto-delete queue was deleted when its last consumer left",
	stats.OwnerGone:   "The exclusive queue was deleted when its consumer's connection closed",
	stats.Unused:      "The queue was deleted after it had had no consumer for x-expires",
}

// allow returns a line that blames the deletion. Its clause is the argument of the format.
func (d deletion) allow(source string, format i18n.Msg, needs ...string) models.Promise {
	return allowf(d.by, source, i18n.Textf(format, d.how), needs...)
}

// allowf is models.Allow for a formatted reason.
func allowf(by, source string, why i18n.Text, needs ...string) models.Promise {
	return models.Promise{Class: models.Allowed, By: by, Why: why, Source: source, Needs: needs}
}

// limitedBy returns those of the limiting settings whose names contain one of some words.
func (t *terms) limitedBy(words ...string) (list string) {
	for name := range strings.SplitSeq(t.limited, ", ") {
		if slices.ContainsFunc(words, func(word string) bool { return strings.Contains(name, word) }) {
			join(&list, name)
		}
	}
	return list
}

// dropped: what a queue has removed on purpose. Each line needs the queue to have said so about the message.
func (t *terms) dropped(out *models.Promised) {
	if by := t.limitedBy("message-ttl", "expiration"); by != "" {
		why := i18n.Textf("The messages were not consumed within %s and expired.", by)
		if strings.Contains(by, "expiration") {
			why = i18n.Textf("The messages were not consumed within their TTL (%s) and expired.", by)
		}
		out.Add(allowf(by, "ttl.md", why, wire.DeadExpired), "retention")
	}
	if by := t.limitedBy("max-length"); by != "" {
		out.Add(allowf(by, "maxlength.md",
			i18n.Textf("The queue drops its oldest messages when it exceeds %s (drop-head), even if they were confirmed.", either(by)), wire.DeadMaxLen), "retention")
	}
	if by := t.limitedBy("requeue"); by != "" {
		out.Add(models.Allow(by, "confirms.md",
			"The consumer rejected these messages without requeueing them, and no dead letter exchange took them.", wire.DeadRejected), "retention")
	}
	if t.limit {
		out.Add(models.Allow("x-delivery-limit", "quorum-queues.md, Poison Message Handling",
			"A quorum queue drops a message that exceeds its delivery limit (20 by default since 4.0), unless it has a dead letter exchange.",
			wire.DeadDeliveries), "retention")
	}
	for _, d := range t.leaves {
		out.Add(d.allow("queues.md", "%s, together with the messages in it.", erlang.Deleted), "retention")
	}
	if by := t.limitedBy("max-age", "max-length-bytes"); by != "" && t.stream {
		line := allowf(by, "streams.md", i18n.Textf("A stream deletes its oldest segments when they exceed %s, whether or not they have been consumed.", either(by)))
		out.Add(line, "retention")
		out.Add(line.Given(models.Removed), "skipped") // a faster group may have read it
	}
}

// limitation: what a queue drops by a rule, and what it gives away.
func (t *terms) limitation(out *models.Promised) {
	t.dropped(out)
	// A message's trace lacks the reason if the queue's node failed at that moment, or if a stream was deleted.
	if t.limited != "" {
		out.Add(allowf(t.limited, "maxlength.md, ttl.md, queues.md",
			i18n.Textf("The queue removed the messages on purpose, which it may do because of %s.", t.limited)), "retention")
	}
	for _, d := range t.leaves {
		out.Add(d.allow("queues.md", "%s, together with the messages in it."), "retention")
	}
	if t.dead == "" {
		return
	}
	out.Add(models.Allow(t.dead, "dlx.md",
		"Dead-lettered messages go to the consumers of another queue.",
		models.Removed), "skipped")
	out.Add(models.Allow("dead-letter-strategy=at-least-once", "quorum-queues.md, rabbit_fifo_dlx_worker.erl",
		"The queue keeps dead letters until their target confirms them, and publishes them again only every 3 minutes.",
		keptDeadLetters), "skipped")
	if !t.unsure {
		return
	}
	out.Add(models.Allow(t.dead, "dlx.md, safety",
		"Dead letters are republished without confirms, so they are lost if the target queue does not "+
			"receive them."), everywhere...)
}
