# yaml-language-server: $schema=./scenario.schema.json
name: two-data-centres
title: {en: "Two data centres, and the one with the majority fails", zh: "双机房部署：多数派所在的机房发生故障"}
lesson:
  en: >-
    A quorum cannot be split evenly over two data centres: one of them always holds the majority. If that one fails, the
    KRaft controllers, a DLedger group and a quorum queue all stop, although the other data centre has a complete
    replica. No acknowledged message is lost, but nothing fails over. The scenario two-and-a-half-data-centres shows the
    usual fix.
  zh: >-
    仲裁成员无法在两个机房之间平分，总有一个机房占多数。这个机房一旦故障，即使另一个机房有完整的副本，KRaft controller、DLedger 组和仲裁队列也都会停止工作。已确认的消息不会丢失，但无法故障转移。常用的解决办法见场景 two-and-a-half-data-centres。
teaches: [M29, B09]
duration: 60s
workload: {producerRate: 20, messageSize: 256B}
zones: [dc1, dc2]                      # of three members, dc1 gets the first and the third
network: {betweenZones: {latency: 2ms}}
systems:
  kafka:
    version: "4.1"
    brokers: 4
    broker: {offsets.topic.num.partitions: 3, offsets.topic.replication.factor: 4}
    topic: {replication.factor: 4, min.insync.replicas: 2}
  rocketmq: {version: "4.9", mode: dledger}
  rabbitmq: {version: "4.2", queue: {x-queue-type: quorum}}
faults:
  - {name: outage, at: 10s, duration: 35s, action: kill, selector: zone(dc1)}
expect:
  all: [lost == 0, write_outage > 35s]
