package reasons

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// byQueue says how one RabbitMQ queue lost messages that another queue has delivered. Only what lets this queue drop
// a message counts; if that is several things, all of them are named.
func (s *Sampler) byQueue(h *result.Harm, rule blocker.Blocker) blocker.Blocker {
	if len(h.Partitions) != 1 || !strings.HasPrefix(rule.Text.En, "the message was routed to several queues,") {
		return rule
	}
	queue, first := h.Partitions[0], timeOf(h.First)
	if s.happens(first-sim.Second, first+sim.Second, func(e *sim.DomainEvent) bool { return e.Kind == "queue-deleted" && e.Part == queue }) {
		return blocker.New(blocker.Unroutable, nil, "%s had been deleted with its bindings, so the exchange routed the messages only to its other queues", queue)
	}
	i := slices.IndexFunc(s.h.Consumers, func(c workload.ConsumerInfo) bool {
		return s.h.Groups[c.Group].Name == h.Subscriber && strings.HasPrefix(queue, s.h.Streams[c.Stream].Name+"-")
	})
	if i < 0 {
		return rule
	}
	set := s.Driver.SettingsOf(s.h.Consumers[i].Name)
	var ways []i18n.Text
	add := func(applies bool, format i18n.Msg, name string) {
		switch {
		case !applies:
		case set.IsSet(models.Queue, "x-"+name):
			ways = append(ways, i18n.Textf(format, "x-"+name+"="+set.Str(models.Queue, "x-"+name)))
		case set.IsSet(models.Policy, name):
			ways = append(ways, i18n.Textf(format, name+"="+set.Str(models.Policy, name)))
		}
	}
	const overflow i18n.Msg = "it was at its length limit and dropped its oldest messages (%s)"
	drops := !strings.HasPrefix(set.Str(models.Queue, "x-overflow"), "reject") && !strings.HasPrefix(set.Str(models.Policy, "overflow"), "reject")
	add(drops, overflow, "max-length")
	add(drops, overflow, "max-length-bytes")
	add(true, "they waited in it for longer than their TTL and expired (%s)", "message-ttl")
	if len(ways) == 0 || s.reconfigured(workload.Never) {
		if rule.Setting == "" {
			rule = rule.Within("%s (%s)", h.By)
		}
		return rule
	}
	text := ways[0]
	for _, way := range ways[1:] {
		text = i18n.Textf("%s, or %s", text, way)
	}
	return blocker.New(blocker.NotGuaranteed, nil, "other queues delivered these messages, but %s lost its copies: %s", queue, text)
}
