# yaml-language-server: $schema=./scenario.schema.json
name: order-by-key
title: {en: "Messages of one key after a retry and after a failover", zh: "重试和故障转移之后，同一个 key 的消息还有序吗"}
lesson:
  en: >-
    Messages with the same key stay in order as long as they reach one partition in the order in which they were sent. Retries without
    idempotence can change that order. Kafka keeps a key on its partition during a failover, and its messages wait. RocketMQ drops a
    failed broker's queues from the route, so a MessageQueueSelector moves keys to other queues.
  zh: >-
    同一个 key 的消息只要按发送顺序进入同一个分区，就是有序的。没有幂等的重试可能打乱这个顺序。故障转移期间，Kafka 的 key 不换分区，消息只是等待；RocketMQ 则会把故障 broker 的队列移出路由，key 随之落到别的队列。
teaches: [M04]
seed: 1
duration: 30s
drain: {quiet: 15s}  # a restarted RocketMQ broker can register 10 s late
network: {latency: 10ms, jitter: 0ms}
# The producers send a few messages in short bursts, so that a fault meets the same ones with every seed.
x-orders: &orders {name: orders, partitions: 3, messageSize: 256B, consumers: [{}]}
systems:
  kafka-retry:
    model: kafka
    version: "4.1"
    brokers: 1
    controllers: 1
    topic: {replication.factor: 1}
    broker: {offsets.topic.replication.factor: 1, offsets.topic.num.partitions: 1}
    producer: {enable.idempotence: false, linger.ms: 0}
    streams:
      - <<: *orders
        producers:
          - keys: 2
            rate: [{from: 1s, rate: 10}, {from: 1400ms, rate: 0}, {from: 3s, rate: 10}, {from: 3400ms, rate: 0}]
  kafka-failover:
    like: kafka-retry
    brokers: 2
    topic: {replication.factor: 2}
    broker: {offsets.topic.replication.factor: 2, broker.session.timeout.ms: 3000, broker.heartbeat.interval.ms: 500}
    producer: {enable.idempotence: true}
    streams:
      - <<: *orders
        producers:
          - keys: 2
            rate: [{from: 6s, rate: 10}, {from: 6400ms, rate: 0}, {from: 9s, rate: 10}, {from: 9400ms, rate: 0}]
  rocketmq-failover:
    model: rocketmq
    version: "5.3"
    brokerGroups: 2
    slaves: 0
    nameservers: 1
    producer: {pollNameServerInterval: 1000}
    consumer: {pollNameServerInterval: 1000, rebalanceWaitInterval: 1000}
    streams:
      - <<: *orders
        partitions: 1
        consumers: [{start: 17s, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]
        producers: [{keys: 2, send: sync, rate: [{from: 15s, rate: 10}, {from: 15400ms, rate: 0}, {from: 19s, rate: 10}, {from: 19400ms, rate: 0}]}]
faults:
  - {name: link, at: 2s, duration: 2050ms, action: partition, between: [producer-0, broker-1], systems: [kafka-retry]}
  - {name: reset, at: 4s, duration: 100ms, action: reset, between: [producer-0, broker-1], systems: [kafka-retry]}
  - {name: leader, at: 8s, action: kill, selector: broker-1, systems: [kafka-failover]}
  - {name: master, at: 16s, duration: 5s, action: kill, selector: broker-a-0, systems: [rocketmq-failover]}
expect:
  all: [lost == 0, delivered == 8]
  kafka-retry:
    - check: reordered >= 1
      because: {en: "requests that failed together are retried in another order", zh: "同时失败的请求重试时顺序变了"}
  kafka-failover:
    - check: reordered == 0
      because: {en: "the key keeps its partition, and the new leader checks the sequence numbers", zh: "key 不换分区，新 leader 也会检查序列号"}
  rocketmq-failover:
    - check: e2e_max > 5s
      because: {en: "early messages wait on the failed broker while later ones with their key are consumed", zh: "先发的消息滞留在故障 broker 上，同一个 key 后发的消息却已被消费"}
