package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/advice/spelling"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// deadLetterQueue returns the mitigation that adds a dead-letter queue for the RabbitMQ queues whose consumers always fail
// on some messages or crash, if they have none.
func deadLetterQueue(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	m := models.Mitigation(models.AgainstLoss, "dead letters have to be replayed or purged").Whole().
		Noting("The metric skipped counts these messages, because their own consumers never process them.")
	m.Action = i18n.T("adding a dead letter exchange with a queue, in the queues' policy")
	path := func(stream int) string {
		_, partitions := sc.SizePaths(sys, stream, 0)
		return "/" + strings.TrimSuffix(partitions, ".partitions")
	}
	if sys.Model != "rabbitmq" || !strings.HasSuffix(path(0), "]") {
		return models.Cure{}
	}

	crashes := slices.ContainsFunc(sc.FaultsOf(sys.Name), func(f faults.Spec) bool { return f.AimsAtClients() })
	for i := range sys.Streams {
		s := &sys.Streams[i]
		set := sys.Set.ForStream(s)
		countsCrashes := crashes && set.Str(models.Queue, "x-queue-type") == "quorum" // each is a delivery of all that the consumer holds
		if slices.ContainsFunc(s.Consumers, func(g models.ConsumerGroup) bool { return g.Poisoned() || g.FailPPM == 1_000_000 || countsCrashes }) &&
			!set.IsSet(models.Queue, "x-dead-letter-exchange") && !set.IsSet(models.Policy, "dead-letter-exchange") {
			m.Set = append(m.Set, path(i)+`.queue.x-dead-letter-exchange=""`, path(i)+".queue.x-dead-letter-routing-key=dead-letters-0")
		}
	}
	return m.And(fmt.Sprintf("%s={name: dead-letters, partitions: 1, consumers: [{group: dead-letters}]}", path(len(sys.Streams))))
}

// withDeadLetters returns a model's mitigations, of which those that end a requeue loop also keep its messages.
func withDeadLetters(model []models.Cure, queue models.Cure) []models.Cure {
	if len(queue.Set) == 0 {
		return model
	}
	model = slices.Clone(model)
	for i, m := range model {
		if slices.Contains(m.Needs, "consumer.requeue") {
			change := spelling.Describe("", []spelling.Change{spelling.Parse(m.Set[0])})
			model[i] = m.Plus(queue)
			model[i].Action = i18n.Textf("%s, with a dead letter exchange and a queue for it", change)
		}
	}
	return model
}
