package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) addOffsets(q *kmsg.AddOffsetsToTxnRequest) {
	k.c.ask(&wire.AddOffsetsToTxnRequest{Transactional: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch, Group: q.Group}, func(a wire.Response) {
		r := kmsg.NewPtrAddOffsetsToTxnResponse()
		r.ErrorCode = k.fenced(a.(*wire.AddOffsetsToTxnResponse).Err, 2)
		k.answer(r)
	})
}
