package cli

import (
	"encoding/binary"
	"hash/crc32"
	"io"
	"log"
	"net"
	"os"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// fragileProducer is an application for the scripts. It writes ten records to a single Kafka broker, and exits with 1
// if its connection breaks.
func fragileProducer() {
	check := func(_ any, err error) {
		if err != nil {
			log.Fatalf("run %s <gave up>: %v", os.Getenv("MQSIM_RUN"), err)
		}
	}
	conn, err := net.Dial("tcp", os.Getenv("KAFKA_BOOTSTRAP_SERVERS"))
	check(conn, err)
	for i := range byte(10) {
		r, now := kmsg.Record{Value: []byte{i}}, time.Now().UnixMilli()
		r.Length = int32(len(r.AppendTo(nil)) - 1)
		batch := (&kmsg.RecordBatch{Magic: 2, FirstTimestamp: now, MaxTimestamp: now, ProducerID: -1, ProducerEpoch: -1,
			FirstSequence: -1, NumRecords: 1, Records: r.AppendTo(nil)}).AppendTo(nil)
		binary.BigEndian.PutUint32(batch[8:], uint32(len(batch)-12))
		binary.BigEndian.PutUint32(batch[17:], crc32.Checksum(batch[21:], crc32.MakeTable(crc32.Castagnoli)))
		q := &kmsg.ProduceRequest{Version: 7, Acks: -1, TimeoutMillis: 2000,
			Topics: []kmsg.ProduceRequestTopic{{Topic: "orders", Partitions: []kmsg.ProduceRequestTopicPartition{{Records: batch}}}}}
		check(conn.Write(kmsg.NewRequestFormatter().AppendRequest(nil, q, 1)))
		var size uint32
		check(nil, binary.Read(conn, binary.BigEndian, &size))
		check(io.CopyN(io.Discard, conn, int64(size)))
		time.Sleep(100 * time.Millisecond)
	}
}

// silentWorker is an application for the scripts. It fills a RabbitMQ queue and works it off. After an error it lingers
// without its connection, and still exits with 0.
func silentWorker() {
	const messages = 30
	check := func(err error) {
		if err != nil {
			time.Sleep(1500 * time.Millisecond)
			os.Exit(0)
		}
	}
	conn, err := amqp.Dial(os.Getenv("AMQP_URL"))
	check(err)
	ch, err := conn.Channel()
	check(err)
	check(ch.Confirm(false))
	_, err = ch.QueueDeclare("orders", true, false, false, false, nil)
	check(err)
	for range messages {
		confirm, err := ch.PublishWithDeferredConfirm("", "orders", false, false, amqp.Publishing{DeliveryMode: amqp.Persistent})
		check(err)
		confirm.Wait()
	}
	check(ch.Qos(1, 0, false))
	deliveries, err := ch.Consume("orders", "", false, false, false, false, nil)
	check(err)
	for range messages {
		d := <-deliveries // once the channel has closed it is zero, and cannot be acknowledged
		time.Sleep(100 * time.Millisecond)
		check(d.Ack(false))
	}
	check(conn.Close())
}
