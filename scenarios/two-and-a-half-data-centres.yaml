# yaml-language-server: $schema=./scenario.schema.json
name: two-and-a-half-data-centres
title: {en: "Two data centres and a tiebreaker", zh: "两个机房加一个仲裁节点"}
lesson:
  en: >-
    A small third site that runs only one controller and stores no messages lets a cluster survive the loss of either
    data centre, because the remaining two sites still form a majority. Messages are replicated only between the two
    data centres, so the long distance to the third site does not slow writes down. With replication factor 4 and
    min.insync.replicas=2, either data centre can accept writes alone.
  zh: >-
    第三个站点只运行一个 controller，不存消息，就能让集群承受任意一个机房的故障，因为剩下的两个站点仍构成多数派。消息只在两个机房之间复制，所以第三个站点距离远也不会拖慢写入。在 4 副本、min.insync.replicas=2 时，任何一个机房都能单独接受写入。
teaches: [M29]
duration: 60s
workload: {producerRate: 20, messageSize: 256B}
network:
  betweenZones: {latency: 30ms}
  links: [{between: [dc1, dc2], latency: 2ms}]
systems:
  kafka-tiebreaker:
    model: kafka
    version: "4.1"
    brokers: 4
    zones:
      dc1: [broker-1, broker-2, controller-1]
      dc2: [broker-3, broker-4, controller-2]
      witness: [controller-3]
    broker: {offsets.topic.num.partitions: 3, offsets.topic.replication.factor: 4}
    topic: {replication.factor: 4, min.insync.replicas: 2}
  kafka-two-sites:
    like: kafka-tiebreaker
    zones: {dc1: [broker-1, broker-2, controller-1, controller-3], witness: null}
faults:
  - {name: outage, at: 10s, duration: 35s, action: kill, selector: zone(dc1)}
expect:
  all: [lost == 0]
  kafka-tiebreaker:
    - check: write_outage < 20s
      because: {en: "the controllers in dc2 and at the third site are a majority", zh: "dc2 和第三个站点的 controller 构成多数派"}
    - check: p50 < 30ms
      during: steady
      because: {en: "no write waits for the third site", zh: "写入不需要等待第三个站点"}
  kafka-two-sites:
    - check: write_outage > 35s
      because: {en: "two of the three controllers are in dc1", zh: "三个 controller 中有两个在 dc1"}
