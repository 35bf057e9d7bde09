package conformance

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"slices"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The cases of this file concern what Kafka does with the records inside a batch.

// zipped makes a batch one with gzip and a record for each key. Their timestamps are 10 ms apart.
func (k *kafka) zipped(keys ...[]byte) func(*kmsg.RecordBatch) {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	for i, key := range keys {
		record := kmsg.Record{OffsetDelta: int32(i), TimestampDelta64: int64(10 * i), Key: key, Value: []byte("v")}
		record.Length = int32(len(record.AppendTo(nil)) - 1)
		_, err := w.Write(record.AppendTo(nil))
		require.NoError(k, err)
	}
	require.NoError(k, w.Close())
	return func(b *kmsg.RecordBatch) {
		last := int32(len(keys) - 1)
		b.Attributes, b.Records, b.NumRecords, b.LastOffsetDelta = b.Attributes|1, out.Bytes(), last+1, last
		b.MaxTimestamp += 10 * int64(last)
	}
}

// first returns the first batch of the case's topic that has records.
func (k *kafka) first() (b kmsg.RecordBatch) {
	for offset := int64(0); b.NumRecords == 0 || b.Attributes&0x20 != 0; offset = b.FirstOffset + int64(b.LastOffsetDelta) + 1 {
		require.NoError(k, b.ReadFrom(k.fetch(offset, -1, 0).RecordBatches))
	}
	return b
}

func (k *kafka) codecs() {
	k.topic("retention.ms", "-1")
	k.note("gzip", k.send(1, 0, nil, batch(epoch, nil, k.zipped(make([][]byte, 6)...))))
	for _, after := range []int64{0, 15, 50} {
		k.note(fmt.Sprint("offset at ", after), k.offset(epoch+after, 0).Offset)
	}
	k.note("max timestamp", k.offset(-3, 0).Offset)
	k.note("not gzip", k.send(1, 0, nil, batch(epoch, nil, func(b *kmsg.RecordBatch) { b.Attributes = 1 })))
	k.note("two batches", k.send(1, 0, nil, slices.Repeat(batch(epoch, nil, nil), 2)))
	k.note("partition -1", k.send(1, -1, nil, batch(epoch, nil, nil)))
	k.name += "-topic"
	k.topic("retention.ms", "-1", "compression.type", "gzip", "cleanup.policy", "compact")
	k.note("no key inside gzip", k.send(1, 0, nil, batch(epoch, nil, k.zipped([]byte("k"), nil))))
	k.send(1, 0, nil, batch(epoch, nil, func(b *kmsg.RecordBatch) {
		record := kmsg.Record{Length: 7, Key: []byte("k")}
		b.Records = record.AppendTo(nil)
	}))
	k.note("stored codec", k.first().Attributes&7)
}

// compaction removes overwritten keys from compressed batches, and the records of an aborted transaction.
func (k *kafka) compaction() {
	k.topic("cleanup.policy", "compact", "segment.ms", "100", "min.cleanable.dirty.ratio", "0.01")
	k.coordinator(1)
	p, key := k.producer(&k.name), []byte("k")
	ask[*kmsg.AddPartitionsToTxnResponse](k, &kmsg.AddPartitionsToTxnRequest{Version: 3, TransactionalID: k.name, ProducerID: p.ProducerID,
		ProducerEpoch: p.ProducerEpoch, Topics: []kmsg.AddPartitionsToTxnRequestTopic{{Topic: k.name, Partitions: []int32{0}}}})
	k.note("in a transaction", k.send(-1, 0, &k.name, batch(time.Now().UnixMilli(), nil, func(b *kmsg.RecordBatch) {
		b.Attributes, b.ProducerID, b.ProducerEpoch, b.FirstSequence = 0x10, p.ProducerID, p.ProducerEpoch, 0
		k.zipped([]byte("aborted"))(b)
	})))
	ask[*kmsg.EndTxnResponse](k, &kmsg.EndTxnRequest{Version: 3, TransactionalID: k.name, ProducerID: p.ProducerID, ProducerEpoch: p.ProducerEpoch})
	k.until(func() bool { return k.offset(-1, 1).Offset == 2 })
	k.send(-1, 0, nil, batch(time.Now().UnixMilli(), nil, k.zipped(key, key, key)))
	time.Sleep(quiet)
	k.send(-1, 0, nil, batch(time.Now().UnixMilli(), nil, k.zipped([]byte("next segment"))))
	k.until(func() bool { return k.first().FirstOffset == 2 && k.first().NumRecords < 3 })
	b := k.first()
	k.note("cleaned", b.FirstOffset, b.LastOffsetDelta, b.NumRecords, b.Attributes&7)
}

func (k *kafka) timestamps() {
	k.topic("message.timestamp.before.max.ms", "60000")
	k.note("too old", k.send(1, 0, nil, batch(1, nil, nil)))
	k.name += "-appended"
	k.topic("message.timestamp.type", "LogAppendTime")
	r := ask[*kmsg.ProduceResponse](k, &kmsg.ProduceRequest{Version: 9, Acks: 1, TimeoutMillis: 30000, Topics: []kmsg.ProduceRequestTopic{
		{Topic: k.name, Partitions: []kmsg.ProduceRequestTopicPartition{{Records: batch(1, nil, nil)}}}}}).Topics[0].Partitions[0]
	k.note("in the response", r.ErrorCode, r.LogAppendTime > 1, r.LogAppendTime == k.first().MaxTimestamp)
}
