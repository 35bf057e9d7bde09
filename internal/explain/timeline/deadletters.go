package timeline

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// deathReasons describe the reasons of RabbitMQ's x-death header, with the streams as the argument.
var deathReasons = []struct {
	name string
	text i18n.Msg
}{
	{"rejected", "the consumers of %s reject messages without requeueing them"},
	{"delivery_limit", "messages in %s exceed the delivery limit; besides failures, a consumer's crash or lost connection counts for every message that it has prefetched"},
	{"expired", "messages in %s are not consumed within their TTL"},
	{"maxlen", "%s reaches its length limit"},
}

// whyDeadLettered tells for which reasons the RabbitMQ queues of a subscriber have dead-lettered messages.
func (b *builder) whyDeadLettered(subscriber string) (text i18n.Text) {
	byReason := map[string][]string{}
	for _, e := range b.run.Events {
		if e.Kind == "dead-lettering" {
			byReason[e.Text] = sliceutil.AppendNew(byReason[e.Text], b.streamsOf([]string{e.Partition})...)
		}
	}
	var unread []string
	for _, s := range b.run.Streams {
		if s.Name != subscriber && !slices.ContainsFunc(s.Consumers, func(g models.ConsumerGroup) bool { return g.Group == subscriber }) {
			unread = append(unread, s.Name)
		}
	}
	for _, reason := range deathReasons {
		if streams := sliceutil.Without(byReason[reason.name], unread); len(streams) > 0 {
			text = i18n.Chain(also, text, i18n.Textf(reason.text, names(streams)))
		}
	}
	return text
}
