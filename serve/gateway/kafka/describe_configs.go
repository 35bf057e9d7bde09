package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) describeConfigs(q *kmsg.DescribeConfigsRequest) {
	k.c.look(func() {
		r := kmsg.NewPtrDescribeConfigsResponse()
		for _, about := range q.Resources {
			item := kmsg.DescribeConfigsResponseResource{ResourceType: about.ResourceType, ResourceName: about.ResourceName}
			own, e, text := k.ownConfig(about.ResourceType, about.ResourceName)
			switch id, _ := k.g.brokerID(about.ResourceName); {
			case about.ResourceType == kmsg.ConfigResourceTypeTopic && !validTopic(about.ResourceName):
				item.ErrorCode = int16(wire.InvalidTopic)
			case e != wire.None:
				item.ErrorCode, item.ErrorMessage = int16(e), orNull(text)
			case about.ResourceType == kmsg.ConfigResourceTypeTopic:
				item.Configs = k.g.describeTopicConfig(own)
			default:
				item.Configs = k.g.describeBrokerConfig(about.ResourceName, id)
			}
			item.Configs = slices.DeleteFunc(item.Configs, func(c kmsg.DescribeConfigsResponseResourceConfig) bool {
				return len(about.ConfigNames) > 0 && !slices.Contains(about.ConfigNames, c.Name)
			})
			for i := range item.Configs {
				if c := &item.Configs[i]; q.IncludeSynonyms {
					c.ConfigSynonyms = []kmsg.DescribeConfigsResponseResourceConfigConfigSynonym{{Name: c.Name, Value: c.Value, Source: c.Source}}
				}
			}
			r.Resources = append(r.Resources, item)
		}
		k.answerWithSettings(r)
	})
}
