package kafka

import (
	"cmp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models/kafka/broker"

	"github.com/mqsim/mqsim/models/kafka/wire"
)

func (k *call) describeTransactions(q *kmsg.DescribeTransactionsRequest) {
	k.c.inspect(func(b *broker.Broker) {
		r := kmsg.NewPtrDescribeTransactionsResponse()
		for _, id := range q.TransactionalIDs {
			item := kmsg.DescribeTransactionsResponseTransactionState{TransactionalID: id}
			switch d, known, owned := b.Transactions().Describe(id); {
			case !owned:
				item.ErrorCode = int16(wire.NotCoordinator)
			case !known:
				item.ErrorCode = int16(transactionalIDNotFound)
			default:
				item.State, item.TimeoutMillis, item.StartTimestamp = d.State, d.TimeoutMs, cmp.Or(d.Started, -1)
				item.ProducerID, item.ProducerEpoch = d.ProducerID, d.Epoch
				for _, tp := range slices.SortedFunc(slices.Values(d.Parts), wire.TopicPartition.Compare) {
					if n, name := len(item.Topics), k.g.names.out(tp.Topic); n == 0 || item.Topics[n-1].Topic != name {
						item.Topics = append(item.Topics, kmsg.DescribeTransactionsResponseTransactionStateTopic{Topic: name})
					}
					topic := &item.Topics[len(item.Topics)-1]
					topic.Partitions = append(topic.Partitions, tp.Partition)
				}
			}
			r.TransactionStates = append(r.TransactionStates, item)
		}
		k.answer(r)
	})
}
