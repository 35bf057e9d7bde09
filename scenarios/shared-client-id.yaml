# yaml-language-server: $schema=./scenario.schema.json
name: shared-client-id
title: {en: "Two containers have the same client ID", zh: "两个容器的客户端 ID 相同"}
lesson:
  en: >-
    Each RocketMQ consumer computes its own share of the queues from its position in the sorted list of client IDs.
    Before 4.9.0 the ID consists of the IP address and the process ID, and containers with host networking can have the
    same of both. Two such consumers take the same half of the queues and process it twice, while the other half is
    never read. Since 4.9.0 the default ID has a unique suffix, but a fixed instanceName brings the problem back.
  zh: >-
    每个 RocketMQ 消费者根据自己在排序后的客户端 ID 列表中的位置，计算分给自己的队列。4.9.0 之前，ID 由 IP 地址和进程号组成，而使用 host 网络的容器这两者可能都相同。这样的两个消费者会分到同一半队列并重复消费，另一半则无人消费。从 4.9.0 起默认 ID 带有唯一后缀，但写死 instanceName 会让问题重现。
teaches: [R21]
duration: 30s
drain: {quiet: 20s}
workload: {partitionsPerTopic: 4, producerRate: 20, consumersPerTopic: 2, messageSize: 256B}
systems:
  rocketmq-4.3: {model: rocketmq, version: "4.3", slaves: 0, consumer: {clientIP: 172.17.0.1}}
  rocketmq-4.9: {like: rocketmq-4.3, version: "4.9"}
  rocketmq-4.9-named: {like: rocketmq-4.9, consumer: {instanceName: worker}}
expect:
  rocketmq-4.3:
    - check: skipped == 300
      because: {en: "no consumer reads two of the four queues", zh: "四个队列中有两个无人消费"}
    - check: duplicates == 300
      because: {en: "both consumers read the other two", zh: "另外两个队列被两个消费者同时消费"}
  rocketmq-4.9:
    - check: skipped == 0
      because: {en: "the default client ID is unique", zh: "默认的客户端 ID 是唯一的"}
  rocketmq-4.9-named:
    - check: skipped == 300
      because: {en: "a fixed instanceName gets no suffix", zh: "写死的 instanceName 不会加后缀"}
allowProblems: {rocketmq-4.3: [reads-unrecovered], rocketmq-4.9-named: [reads-unrecovered]}
