# yaml-language-server: $schema=../scenario.schema.json
name: two-masters-after-promotion
x-source: 'RocketMQ docs/en/operation.md; HAService.java has no epochs'
x-class: allowed
title:
  en: "The old master restarts after its slave was promoted: two brokers with brokerId 0"
  zh: "slave 被提升后旧 master 重启：两个 broker 的 brokerId 都是 0"
lesson:
  en: >-
    Classic mode has no epochs and no fencing. If an operator promotes the slave and the old master then restarts with
    its old configuration, brokerId 0 belongs to whichever broker registered last. Producers switch between the two at
    each route refresh, and the messages on one of them are never consumed. The old master must be restarted as a
    slave.
  zh: >-
    经典主从模式没有 epoch，也没有隔离旧 master 的机制。运维人员提升 slave 后，如果旧 master 仍按原配置启动，brokerId 0 就归最后注册的那个 broker。生产者每次刷新路由都可能在两者之间切换，最终其中一个 broker 上的消息无人消费。旧 master 必须以 slave 身份重新启动。
teaches: [R01, R10, R13]
seed: 1
duration: 110s
workload: {topics: 1, partitionsPerTopic: 2, messageSize: 1KiB, producersPerTopic: 4, producerRate: 20, consumersPerTopic: 1}
hardware: cloud-ssd
systems:
  rocketmq-two-masters:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    hosts: {broker-a-0: {registerNameServerPeriod: 20000}}   # registers at different times than the promoted slave
  rocketmq-old-one-stays-away: {like: rocketmq-two-masters}
faults:
  - {name: dead, at: 8s..9s, duration: 20s, action: kill, selector: broker-a-0, systems: [rocketmq-two-masters]}
  - {name: gone, at: 8s..9s, action: kill, selector: broker-a-0, permanent: true, systems: [rocketmq-old-one-stays-away]}
operations:
  - {at: 12s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s}
expect:
  all: [corrupted == 0, phantom == 0]
  rocketmq-two-masters:
    - check: split_brain >= 3s
      because: {en: "both brokers accept writes as brokerId 0", zh: "两个 broker 都以 brokerId 0 接受写入"}
    # They count as lost or as skipped, depending on which broker the final route names.
    - check: delivered < acked
      because:
        en: "messages on the broker that is outside the consumer's route are not consumed"
        zh: "不在消费者路由中的那个 broker，其消息不会被消费"
    - check: lost.stranded == lost
      because:
        en: "the messages are still on disk, but no route leads to them"
        zh: "消息仍在磁盘上，只是路由不再指向它"
  rocketmq-old-one-stays-away:
    - check: split_brain == 0s
      because: {en: "there is only one master", zh: "只有一个 master"}
    - check: lost <= 4
      because:
        en: "at 20 messages/s, at most the last 100 ms are unreplicated"
        zh: "每秒 20 条，未复制的最多是最后 100 毫秒的消息"
allowProblems: {rocketmq-two-masters: [skipped], rocketmq-old-one-stays-away: [skipped, discarded]}
