# yaml-language-server: $schema=./scenario.schema.json
name: unclean-election
title:
  en: "No in-sync replica is left: wait, or allow an unclean leader election?"
  zh: "ISR 中没有存活的副本：等待，还是进行 unclean 选举？"
lesson:
  en: >-
    The leader was the only in-sync replica when it crashed. The other two replicas return, but lack the messages it
    acknowledged in their absence. By default Kafka waits for that leader and loses nothing. An unclean election
    restores availability sooner, but loses those messages. With min.insync.replicas=2 the leader could not
    acknowledge alone, so even an unclean election loses nothing.
  zh: >-
    leader 宕机时是 ISR 中唯一的副本。另外两个副本随后恢复，但缺少它们离线期间 leader 确认的消息。默认情况下，Kafka 会等待原 leader 恢复，不丢消息。unclean 选举牺牲一致性换取可用性：恢复得更早，但这些消息会丢失。min.insync.replicas=2 时，leader 无法单独确认消息，所以即使进行 unclean 选举也不会丢消息。
teaches: [K07, K03, K04, K102]
seed: 1
duration: 125s
streams:
  - name: t0
    messageSize: 256B
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
hardware: cloud-ssd
systems:
  kafka-default:
    model: kafka
    version: "3.9"
    brokers: 4
    coordination: zookeeper
    controller: broker-4
    assignment: [[1, 2, 3]]
    topic: {replication.factor: 3, min.insync.replicas: 1}
    producer: {acks: all}
  kafka-unclean: {like: kafka-default, topic: {unclean.leader.election.enable: true}}
  kafka-unclean-min-2: {like: kafka-unclean, topic: {min.insync.replicas: 2}}
faults:
  - {name: followers, at: 10s, duration: 50s, action: kill, selector: broker-2+broker-3}
  - {name: leader, at: 50s..52s, duration: 50s, action: kill, selector: broker-1}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  kafka-default:
    - check: lost == 0
      because: {en: "the only up-to-date replica restarts with its data", zh: "唯一数据完整的副本重启后数据仍在"}
    - check: write_outage of fault(leader) in 52s..61s
      because:
        en: "the leader is down for 50 s and starts in 2 to 6 s, although the other replicas are back 40 s earlier"
        zh: "leader 宕机 50 秒，启动需要 2 到 6 秒，尽管其他副本早在 40 秒前就已恢复"
  kafka-unclean:
    - check: lost in 2900..4200
      because: {en: "the messages that the leader acknowledged alone are lost", zh: "leader 单独确认的消息丢失了"}
    - check: write_outage of fault(leader) in 12s..24s  # the 18 s session counts from the last ping, up to 6 s before the crash
      because:
        en: "a replica outside the ISR is elected when the leader's session expires"
        zh: "leader 的会话过期后，ISR 之外的副本当选"
  kafka-unclean-min-2:
    - check: lost == 0
      because: {en: "no message was acknowledged with a single replica", zh: "只剩一个副本期间没有确认任何消息"}
