package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// replaceConfigs is how clients changed settings before KIP-339: what they do not name gets its default.
func (k *call) replaceConfigs(q *kmsg.AlterConfigsRequest) {
	r := kmsg.NewPtrAlterConfigsResponse()
	k.inTurn(len(q.Resources), func(i int, next func()) {
		about := &q.Resources[i]
		done := func(e wire.Error, text string) {
			r.Resources = append(r.Resources, kmsg.AlterConfigsResponseResource{ResourceType: about.ResourceType,
				ResourceName: about.ResourceName, ErrorCode: int16(e), ErrorMessage: orNull(text)})
			next()
		}
		old, e, text := k.ownConfig(about.ResourceType, about.ResourceName)
		own := map[string]string{}
		for _, c := range about.Configs {
			if _, twice := own[c.Name]; twice || c.Value == nil {
				e, text = wire.InvalidRequest, "Null value or duplicate config key: "+c.Name
			}
			own[c.Name] = word(c.Value)
		}
		if e != wire.None {
			done(e, text)
			return
		}
		k.configure(about.ResourceType, about.ResourceName, old, own, q.ValidateOnly, done)
	}, func() { k.answer(r) })
}
