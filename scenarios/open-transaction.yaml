# yaml-language-server: $schema=./scenario.schema.json
name: open-transaction
title: {en: "A Kafka producer dies in a transaction: what consumers see", zh: "Kafka 生产者在事务中途宕机，消费者会看到什么"}
lesson:
  en: >-
    A read_committed consumer reads only up to the last stable offset, the start of the oldest open transaction. When a producer
    dies in a transaction, the consumer stalls until the coordinator aborts it, although another producer keeps committing.
    A read_uncommitted consumer does not wait, and receives the aborted records too.
  zh: >-
    read_committed 消费者只能读到 LSO，即最早的未完成事务的起点。生产者在事务中途宕机后，即使其他生产者还在提交，消费者也要等协调者中止该事务才能继续。read_uncommitted 消费者不用等，但会读到被中止的消息。
teaches: [K31, K32]
seed: 1
duration: 30s
drain: {quiet: 10s}
workload: {producersPerTopic: 2, producerRate: 40, messageSize: 256B}
systems:
  read-committed:
    model: kafka
    version: "4.1"
    brokers: 3
    broker: {transaction.state.log.num.partitions: 1, offsets.topic.num.partitions: 1}
    producer: {transactional.id: app, transaction.timeout.ms: 10000, transaction-duration-ms: 1000}
    consumer: {isolation.level: read_committed}
  read-uncommitted: {like: read-committed, consumer: {isolation.level: read_uncommitted}}
faults:
  - {name: crash, at: 5500ms, action: kill, permanent: true, selector: producer-0}
expect:
  all: [lost == 0, duplicates == 0]
  read-committed:
    - check: e2e_max in 8s..22s
      because: {en: "the transaction times out after 10 s, and the coordinator checks every 10 s", zh: "事务 10 秒后超时，协调者每 10 秒检查一次"}
  read-uncommitted:
    - check: e2e_max < 1s
      because: {en: "the consumer does not wait for transactions to end", zh: "消费者不等待事务结束"}
allowProblems: {read-committed: [writes-unrecovered], read-uncommitted: [writes-unrecovered]}
