package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/serve/gateway"
)

func (k *call) endTxn(q *kmsg.EndTxnRequest) {
	m := &wire.EndTxnRequest{Transactional: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch, Commit: q.Commit, KeepsEpoch: true}
	if q.Commit {
		k.g.account.committing(q.ProducerID, q.ProducerEpoch)
	}
	k.c.ask(m, func(a wire.Response) {
		x, r := a.(*wire.EndTxnResponse), kmsg.NewPtrEndTxnResponse()
		if x.Err == wire.None && k.c.ResponseLost(gateway.EndTransaction) {
			return
		}
		r.ErrorCode = k.fenced(x.Err, 2)
		if x.Err == wire.None {
			k.g.account.decide(q.ProducerID, q.ProducerEpoch, q.Commit)
		}
		k.answer(r)
	})
}
