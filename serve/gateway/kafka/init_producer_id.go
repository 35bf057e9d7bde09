package kafka

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

func (k *call) initProducerID(q *kmsg.InitProducerIDRequest) {
	m := &wire.InitProducerIdRequest{Transactional: word(q.TransactionalID), TimeoutMs: q.TransactionTimeoutMillis, ProducerID: -1, Epoch: -1}
	if k.version >= 3 {
		m.ProducerID, m.Epoch = q.ProducerID, q.ProducerEpoch
	}
	if e := k.checkProducer(q); e != wire.None {
		r := kmsg.NewPtrInitProducerIDResponse()
		r.ErrorCode, r.ProducerID, r.ProducerEpoch = int16(e), -1, -1
		k.answerAfterLook(r)
		return
	}
	k.c.ask(m, func(a wire.Response) {
		x, r := a.(*wire.InitProducerIdResponse), kmsg.NewPtrInitProducerIDResponse()
		r.ErrorCode, r.ProducerID, r.ProducerEpoch = k.fenced(x.Err, 4), x.ProducerID, x.Epoch
		if x.Err == wire.None && m.Transactional != "" {
			k.g.account.transaction(x.ProducerID, x.Epoch)
		}
		k.answer(r)
	})
}

// fenced is the code of an error for clients that know PRODUCER_FENCED since a version of the request.
func (k *call) fenced(e wire.Error, since int16) int16 {
	if e == wire.ProducerFenced && k.version < since {
		e = wire.InvalidProducerEpoch
	}
	return int16(e)
}

// checkProducer is the validation of TransactionCoordinator.handleInitProducerId.
func (k *call) checkProducer(q *kmsg.InitProducerIDRequest) wire.Error {
	longest := k.g.c.BrokerConfig(k.c.broker).Time(models.Broker, "transaction.max.timeout.ms")
	switch {
	case k.g.legacy:
	case k.version >= 3 && (q.ProducerID == -1) != (q.ProducerEpoch == -1), q.TransactionalID != nil && *q.TransactionalID == "":
		return wire.InvalidRequest
	case q.TransactionalID != nil && (q.TransactionTimeoutMillis <= 0 || sim.Time(q.TransactionTimeoutMillis)*sim.Millisecond > longest):
		return invalidTransactionTimeout
	}
	return wire.None
}
