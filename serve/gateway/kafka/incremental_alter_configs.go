package kafka

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// alterConfigs changes the settings of topics and brokers, one resource after the other.
func (k *call) alterConfigs(q *kmsg.IncrementalAlterConfigsRequest) {
	r := kmsg.NewPtrIncrementalAlterConfigsResponse()
	k.inTurn(len(q.Resources), func(i int, next func()) {
		about := &q.Resources[i]
		done := func(e wire.Error, text string) {
			r.Resources = append(r.Resources, kmsg.IncrementalAlterConfigsResponseResource{ResourceType: about.ResourceType,
				ResourceName: about.ResourceName, ErrorCode: int16(e), ErrorMessage: orNull(text)})
			next()
		}
		old, e, text := k.ownConfig(about.ResourceType, about.ResourceName)
		own := maps.Clone(old)
		twice := repeated(about.Configs, func(c *kmsg.IncrementalAlterConfigsRequestResourceConfig) string { return c.Name })
		for _, c := range about.Configs {
			switch {
			case e != wire.None:
			case twice[c.Name]:
				e, text = wire.InvalidRequest, "Error due to duplicate config keys"
			default:
				e, text = k.g.amend(own, c)
			}
		}
		if e != wire.None {
			done(e, text)
			return
		}
		k.configure(about.ResourceType, about.ResourceName, old, own, q.ValidateOnly, done)
	}, func() { k.answer(r) })
}

// amend applies one operation to settings.
func (g *Gateway) amend(own map[string]string, c kmsg.IncrementalAlterConfigsRequestResourceConfig) (wire.Error, string) {
	split := func(list string) []string {
		return strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' })
	}
	switch {
	case c.Op == kmsg.IncrementalAlterConfigOpDelete:
		delete(own, c.Name)
	case c.Value == nil || c.Op < 0 || c.Op > kmsg.IncrementalAlterConfigOpSubtract:
		return wire.InvalidRequest, "Null value or unknown operation for: " + c.Name
	case c.Op == kmsg.IncrementalAlterConfigOpSet:
		own[c.Name] = *c.Value
	case !slices.Contains(lists, strings.TrimPrefix(c.Name, "log.")):
		return wire.InvalidConfig, "Can't APPEND to or SUBTRACT from key " + c.Name + " because its type is not LIST."
	default:
		items := split(cmp.Or(own[c.Name], g.topicDefaults()[strings.TrimPrefix(c.Name, "log.")]))
		for _, item := range split(*c.Value) {
			if c.Op == kmsg.IncrementalAlterConfigOpSubtract {
				items = slices.DeleteFunc(items, func(s string) bool { return s == item })
			} else if !slices.Contains(items, item) {
				items = append(items, item)
			}
		}
		own[c.Name] = strings.Join(items, ",")
	}
	return wire.None, ""
}
