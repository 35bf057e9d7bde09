# yaml-language-server: $schema=./scenario.schema.json
name: no-headroom
title: {en: "A cluster that is fine until a broker fails", zh: "没有余量：平时一切正常，少一台 broker 就扛不住"}
lesson:
  en: >-
    When a broker stops, the others take over its producers and consumers. Three brokers carry this load, but two do not, so the
    consumers fall behind although the failover worked. Six brokers have the headroom. Size a cluster for the time when a part of it is down.
  zh: >-
    一台 broker 停止后，它的生产和消费流量会转到其余 broker 上。这份负载 3 台扛得住，2 台扛不住，所以即使故障转移成功，消费者仍会越落越远；6 台则有足够的余量。容量要按部分节点宕机时的情况来规划。
teaches: [K80, M44]
seed: 1
duration: 25s
drain: {quiet: 5s}
network: {bandwidth: 1MB, clientBandwidth: 10MB}
streams:
  - {name: t, partitions: 12, messageSize: 8KiB, producers: [{count: 2, rate: 60}], consumers: [{group: a}, {group: b}, {group: c}, {group: d}]}
systems:
  three-brokers: {model: kafka, version: "4.1", brokers: 3, topic: {replication.factor: 2}}
  six-brokers: {like: three-brokers, brokers: 6}
faults:
  - {at: 8s, action: stop, selector: broker-1}
expect:
  all:
    - lost == 0
    - check: e2e_p50 < 1s  # the SLO; with the bandwidth of two brokers, the backlog exceeds it before the fault
      during: steady
      because: {en: "the healthy cluster carries the load", zh: "集群健康时扛得住这份负载"}
  three-brokers:
    - check: late_deliveries > 600  # the messages of 10 s, for one group
      because: {en: "the new leader's outbound link is full", zh: "新 leader 的出口带宽被打满"}
  six-brokers:
    - check: late_deliveries == 0
      because: {en: "the remaining brokers have bandwidth to spare", zh: "剩余的 broker 仍有富余带宽"}
