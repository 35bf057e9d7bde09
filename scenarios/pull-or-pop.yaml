# yaml-language-server: $schema=./scenario.schema.json
name: pull-or-pop
title:
  en: "Pull and pop consumers: one consumer hangs, then the master crashes"
  zh: "Pull 与 Pop 消费：一个消费者卡住，随后 master 宕机"
lesson:
  en: >-
    A pull consumer owns whole queues, so while it hangs they are not consumed, for up to two minutes. A pop consumer
    holds only the messages it has received: the others keep consuming from all queues and receive those messages when
    popInvisibleTime expires. The trade-off appears when the master crashes. A pull consumer reports its own offset to
    the new master. With pop the offsets are kept on the master, and the new master's copy is up to 12 s old, so
    messages popped since then are delivered again, even if they were acknowledged.
  zh: >-
    Pull 消费者独占队列，它卡住时这些队列最长两分钟无人消费。Pop 消费者只占用已经取到的消息：其他消费者可以继续消费所有队列，并在 popInvisibleTime 到期后收到这些消息。代价体现在 master 宕机时：Pull 消费者会把自己的位点上报给新 master；而 Pop 的消费进度保存在 master 上，新 master 同步到的进度最多落后 12 秒，此后取走的消息即使已经 ack 也会被再次投递。
teaches: [R12, M03, R29, R32]
seed: 1
duration: 130s
workload: {topics: 1, partitionsPerTopic: 4, messageSize: 1KiB, producersPerTopic: 1, producerRate: 20, consumersPerTopic: 2}
hardware: cloud-ssd
systems:
  rocketmq-pull:
    model: rocketmq
    version: "5.3"
    mode: controller
    slaves: 2
    broker: {allAckInSyncStateSet: true}
  rocketmq-pop:
    like: rocketmq-pull
    broker: {allAckInSyncStateSet: true, defaultMessageRequestMode: POP}
    consumer: {clientRebalance: false}
faults:
  - {name: hang, at: 10s..12s, duration: 65s, action: pause, selector: consumer-0}
  - {name: crash, at: 80s..90s, duration: 35s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, skipped == 0]
  rocketmq-pull:
    - check: read_outage >= 60s
      during: hang
      because: {en: "no other consumer reads the hung consumer's queues", zh: "卡住的消费者所持有的队列无人消费"}
    - check: duplicates == 0
      because: {en: "consumers report their offsets to the new master", zh: "消费者会把位点上报给新 master"}
  rocketmq-pop:
    - check: read_outage <= 1s
      during: hang
      because: {en: "the other consumer reads from all queues", zh: "另一个消费者可以消费所有队列"}
    - check: redelivered >= 1
      during: hang
      because:
        en: "the messages held by the hung consumer are redelivered after 60 s"
        zh: "卡住的消费者已取走的消息在 60 秒后重新投递"
    - check: duplicates >= 10
      seed: 1  # a crash just after the slave has copied the offsets repeats almost nothing
      because: {en: "the new master has older consumer offsets", zh: "新 master 上的消费位点较旧"}
