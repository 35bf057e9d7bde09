package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

// createPartitions adds partitions to topics, one after the other.
func (k *call) createPartitions(q *kmsg.CreatePartitionsRequest) {
	r := kmsg.NewPtrCreatePartitionsResponse()
	twice := repeated(q.Topics, func(t *kmsg.CreatePartitionsRequestTopic) string { return t.Topic })
	var grown []string
	k.inTurn(len(q.Topics), func(i int, next func()) {
		t := &q.Topics[i]
		done := func(e wire.Error, text string) {
			item := kmsg.NewCreatePartitionsResponseTopic()
			item.Topic, item.ErrorCode, item.ErrorMessage = t.Topic, int16(e), orNull(text)
			r.Topics = append(r.Topics, item)
			next()
		}
		if twice[t.Topic] {
			done(wire.InvalidRequest, "Duplicate topic name.")
			return
		}
		var given [][]int32
		for _, a := range t.Assignment {
			given = append(given, a.Replicas)
		}
		m, e, text := k.g.c.Grow(k.g.names.in(t.Topic), int(t.Count), given)
		switch {
		case e != wire.None:
			done(e, text)
		case q.ValidateOnly:
			k.g.c.Cut(m)
			done(wire.None, "")
		default:
			k.c.ask(m, func(a wire.Response) {
				e := a.(*wire.CreatePartitionsResponse).Err
				if e != wire.None {
					k.g.c.Cut(m)
				} else {
					grown = append(grown, m.Topic)
				}
				done(e, "")
			})
		}
	}, func() { k.awaitTopics(grown, func() { k.answer(r) }) })
}
