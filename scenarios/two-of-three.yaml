# yaml-language-server: $schema=./scenario.schema.json
name: two-of-three
title: {en: "Three replicas: one crashes, and then a second", zh: "三副本：先宕机一台，再宕机一台"}
lesson:
  en: >-
    With min.insync.replicas=2, the first crash stalls writes only until it is detected. After the second crash, every
    write with acks=all is rejected with NOT_ENOUGH_REPLICAS until a follower is back in sync, while consumers can
    still read committed messages. With min.insync.replicas=1, the leader keeps accepting writes with a single
    replica.
  zh: >-
    min.insync.replicas=2 时，第一台宕机只会让写入阻塞到故障被发现为止。第二台宕机后，acks=all 的写入都会被拒绝（NOT_ENOUGH_REPLICAS），直到有 follower 重新同步；已提交的消息仍然可以消费。min.insync.replicas=1 时，leader 会以单副本继续接受写入。
teaches: [K04, K06]
seed: 1
duration: 100s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{}, {group: late, start: 65s}]
hardware: cloud-ssd
systems:
  kafka-min-2:
    model: kafka
    version: "3.9"
    brokers: 4
    coordination: zookeeper
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-min-1: {like: kafka-min-2, topic: {min.insync.replicas: 1}}
faults:
  - {name: first, at: 10s, duration: 85s, action: kill, selector: broker-2}
  - {name: second, at: 40s, duration: 40s, action: kill, selector: broker-3}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, elections == 0]
  kafka-min-2:
    - check: write_outage of fault(second) in 42s..51s
      because:
        en: "writes are rejected while the follower is down (40 s), starts (2 to 6 s) and catches up"
        zh: "follower 宕机（40 秒）、启动（2 到 6 秒）和追赶期间，写入都会被拒绝"
    - check: write_downtime in 53s..73s
      because:
        en: "the first crash adds 11 to 22 s, until the follower's session expires and it is removed from the ISR"
        zh: "第一次宕机另外造成 11 到 22 秒的中断，直到该 follower 的会话过期、被移出 ISR"
    - check: delivered_rate of group(late) > 15
      during: second
      because: {en: "committed messages can be consumed throughout", zh: "已提交的消息始终可以消费"}
  kafka-min-1:
    - check: write_outage in 11s..22s
      because:
        en: "writes stall only until the crash is detected; then the leader continues alone"
        zh: "写入只阻塞到故障被发现为止，之后 leader 以单副本继续运行"
    - check: isr_min == 1
      because: {en: "only the leader is left in the ISR", zh: "ISR 中只剩下 leader"}
