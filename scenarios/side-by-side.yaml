# yaml-language-server: $schema=./scenario.schema.json
name: side-by-side
title: {en: "Three brokers at full load lose a server for good", zh: "三种消息队列在满负载下各永久损失一台服务器"}
lesson:
  en: >-
    Kafka with acks=all and a quorum queue replicate before they acknowledge. RocketMQ's asynchronous master does not: it is faster
    on these slow links, and loses messages.
  zh: >-
    acks=all 的 Kafka 和仲裁队列先复制再确认。RocketMQ 的异步 master 先确认再复制，所以在这样的慢速链路上更快，但会丢消息。
teaches: [M10]
seed: 1
duration: 40s
drain: {quiet: 35s}
network: {bandwidth: 2MB}
streams:
  - name: orders
    messageSize: 4KiB
    producers: [{rate: [{from: 0s, rate: max}, {from: 8s, rate: 20}], maxInFlight: 20}]
    consumers: [{}]
systems:
  kafka: {version: "4.1", controllers: 1, producer: {acks: all}, topic: {replication.factor: 3, min.insync.replicas: 2}}
  rocketmq: {version: "5.3", mode: classic, slaves: 2, nameservers: 1, broker: {slaveReadEnable: true}}
  rabbitmq: {version: "4.0", queue: {x-queue-type: quorum}}
faults:
  - {name: crash, at: 8s, action: kill, selector: primary, permanent: true}
expect:
  kafka:
    - check: lost == 0
      because: {en: "the new leader was in the ISR", zh: "新 leader 来自 ISR"}
  rocketmq:
    - check: lost > 0
      because: {en: "the master acknowledged messages that no slave had", zh: "master 确认的部分消息还没有复制到 slave"}
  rabbitmq:
    - check: lost == 0
      because: {en: "a majority has every confirmed message", zh: "已确认的消息都保存在多数成员上"}
allowProblems: {rocketmq: [discarded, writes-unrecovered, reads-unrecovered]}
