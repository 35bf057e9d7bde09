package kafka

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models/kafka/broker"

	"github.com/mqsim/mqsim/models/kafka/txn"
)

func (k *call) listTransactions(q *kmsg.ListTransactionsRequest) {
	k.c.inspect(func(b *broker.Broker) {
		r := kmsg.NewPtrListTransactionsResponse()
		r.UnknownStateFilters = sliceutil.Without(q.StateFilters, txn.States)
		for _, d := range b.Transactions().List() {
			switch {
			case len(q.StateFilters) > 0 && !slices.Contains(q.StateFilters, d.State):
			case len(q.ProducerIDFilters) > 0 && !slices.Contains(q.ProducerIDFilters, d.ProducerID):
			case k.version >= 1 && q.DurationFilterMillis >= 0 && k.g.wall()-d.Started <= q.DurationFilterMillis:
			default:
				r.TransactionStates = append(r.TransactionStates,
					kmsg.ListTransactionsResponseTransactionState{TransactionalID: d.ID, ProducerID: d.ProducerID, TransactionState: d.State})
			}
		}
		k.answer(r)
	})
}
