package serve

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/scenarios"
	kafkagate "github.com/mqsim/mqsim/serve/gateway/kafka"
	rocketgate "github.com/mqsim/mqsim/serve/gateway/rocketmq"
)

// scenarioName is what the scenario language accepts as the name of a stream. The brokers accept more.
var scenarioName = lazyregexp.New(`^[a-zA-Z0-9][a-zA-Z0-9._-]{0,59}$`)

// load returns the part of a healthy cluster's scenario that creates its topics.
func (o *Options) load() (string, error) {
	if len(o.Topics) == 0 {
		return "workload: {topics: 1, partitionsPerTopic: 3, messageSize: 1KiB, producerRate: 1}", nil
	}
	var streams []string
	var problems []error
	for i, topic := range slices.Sorted(maps.Keys(o.Topics)) {
		problems = append(problems, o.checkTopic(topic))
		streams = append(streams, fmt.Sprintf("{name: %q, partitions: %d, producers: [{rate: 1}]}", streamName(i, topic), o.Topics[topic]))
	}
	return "streams: [" + strings.Join(streams, ", ") + "]", errors.Join(problems...)
}

func (o *Options) checkTopic(name string) error {
	switch n := o.Topics[name]; {
	case n < 1 || n > 1000:
		return i18n.Errorf("topic %q with %d partitions is invalid: use 1 to 1000 partitions", name, n)
	case scenarioName.MatchString(name):
	case o.Model == "kafka" && !kafkagate.IsUserTopic(name):
		return i18n.Errorf("topic %q is invalid: use at most 249 letters, digits, '.', '_' and '-', and no name of an internal topic", name)
	case o.Model == "rocketmq" && !rocketgate.IsUserTopic(name):
		return i18n.Errorf("topic %q is invalid: use at most 127 letters, digits, '%%', '|', '_' and '-', and no name of an internal topic", name)
	}
	return nil
}

// streamName is what the scenario calls the i-th topic: a placeholder if the language does not accept its name.
func streamName(i int, topic string) string {
	if scenarioName.MatchString(topic) {
		return topic
	}
	return fmt.Sprint("mqsim.placeholder.", i)
}

// renamedTopics returns the topics by their placeholders.
func (o *Options) renamedTopics() map[string]string {
	names := map[string]string{}
	for i, topic := range slices.Sorted(maps.Keys(o.Topics)) {
		if stream := streamName(i, topic); stream != topic {
			names[stream] = topic
		}
	}
	return names
}

// nameTopics replaces the placeholders in a scenario that has been read.
func (h *head) nameTopics(sc *scenarios.Scenario) {
	for _, sys := range sc.Systems {
		for i := range sys.Streams {
			if topic, ok := h.Topics[sys.Streams[i].Name]; ok {
				sys.Streams[i].Name = topic
			}
		}
	}
}
