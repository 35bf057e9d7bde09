package cli

import (
	"fmt"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/study"
)

// suggestion is a line of the overview: a subject and the scenarios to start with.
type suggestion struct {
	subject   i18n.Msg
	scenarios string
}

var byTopic = []suggestion{
	{"message loss", "nothing-lost acks-ladder consumer-crash"},
	{"failover", "primary-crash production-crash"},
	{"split brain", "primary-isolated partition-strategies"},
	{"power, disks", "rack-power-loss disk-full"},
	{"ordering", "order-across-failover order-with-retries"},
	{"consumers", "backlog group-protocols push-or-pull"},
}

var byBroker = []suggestion{
	{"Kafka", "isr-shrink controller-dies two-of-three"},
	{"RocketMQ", "master-down flush-by-role two-masters"},
	{"RabbitMQ", "plain-vs-mirrored quorum-vs-mirrored"},
}

// overview prints the first screen on a terminal: where to start by topic, by broker and by question.
func (a *app) overview() {
	line := func(format i18n.Msg, args ...any) { _, _ = fmt.Fprintln(a.out, a.say(format, args...)) }
	suggest := func(title i18n.Msg, list []suggestion) {
		line(title)
		for _, s := range list {
			_, _ = fmt.Fprintf(a.out, "  %s  %s\n", layout.Pad(a.say(s.subject), 12, false), s.scenarios)
		}
	}
	a.prose("", a.say("mqsim simulates failures of Kafka, RocketMQ and RabbitMQ and explains them."))
	suggest("\nScenarios by topic (mqsim run NAME)", byTopic)
	suggest("Scenarios by broker", byBroker)
	line("Questions")
	line("  mqsim explain \"can acks=all lose data?\"  ask in your own words")
	line("  mqsim learn                              study all %d questions", len(study.Questions()))
	line("\nAll scenarios: mqsim list          Check your cluster: mqsim audit FILE")
	line("All commands:  mqsim --help        Watch in a browser: mqsim play")
}
