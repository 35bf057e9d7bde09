# yaml-language-server: $schema=./scenario.schema.json
name: zone-outage
title: {en: "One of three availability zones fails", zh: "三个可用区中的一个发生故障"}
lesson:
  en: >-
    Running in three zones protects a partition only if its replicas are in different zones. Kafka spreads them when
    every broker has a broker.rack, so the failure of a zone costs one failover. Without broker.rack, two of the three
    replicas can land in the same zone, and writes with min.insync.replicas=2 stop until that zone returns. The
    trade-off is that replication traffic crosses zones.
  zh: >-
    只有副本分布在不同可用区时，三可用区部署才能保护一个分区。所有 broker 都设置了 broker.rack 时，Kafka 会把副本分散开，一个可用区故障只引起一次故障转移。没有设置 broker.rack 时，三个副本中可能有两个落在同一可用区，min.insync.replicas=2 的写入要等该可用区恢复才能继续。代价是复制流量要跨可用区。
teaches: [M29, K45, K109]
duration: 60s
workload: {producerRate: 20, messageSize: 1KiB}
network: {betweenZones: {latency: 1ms}}
systems:
  kafka-rack-aware:
    model: kafka
    version: "4.1"
    brokers: 6
    zones:
      a: [broker-1, broker-2, controller-1]
      b: [broker-3, broker-4, controller-2]
      c: [broker-5, broker-6, controller-3]
    broker: {offsets.topic.num.partitions: 3}
    topic: {replication.factor: 3, min.insync.replicas: 2}
  kafka-no-racks: {like: kafka-rack-aware, broker: {broker.rack: ""}}
faults:
  - {name: outage, at: 10s, duration: 35s, action: kill, selector: zone(a)}
expect:
  all: [lost == 0]
  kafka-rack-aware:
    - check: write_outage < 20s
      because: {en: "two replicas are outside the failed zone", zh: "有两个副本在故障可用区之外"}
    - check: cross_zone_bytes > 1MB
      because: {en: "both followers are in other zones than the leader", zh: "两个 follower 都与 leader 不在同一可用区"}
  kafka-no-racks:
    - check: write_outage > 35s
      because: {en: "two of the three replicas are in the failed zone", zh: "三个副本中有两个在故障可用区"}
