# yaml-language-server: $schema=./scenario.schema.json
name: master-down
title:
  en: "The RocketMQ master is down: the slave serves reads, but not writes"
  zh: "RocketMQ master 宕机：slave 可读不可写"
lesson:
  en: >-
    Classic RocketMQ has no automatic failover. Only the master (brokerId 0) accepts writes, so its broker group is
    not writable until it returns. Consumers with a backlog switch to the slave once the route no longer lists the
    master; they refresh it every 30 s. Since 5.0 a slave rejects pulls unless slaveReadEnable is set.
  zh: >-
    RocketMQ 经典主从模式没有自动切换。只有 master（brokerId 为 0）接受写入，所以它恢复之前该 broker 组不可写。消费者每 30 秒刷新一次路由，发现路由中没有 master 后，会改从 slave 消费积压的消息。从 5.0 起，必须开启 slaveReadEnable，slave 才会处理拉取请求。
teaches: [R01, M02, M50]
seed: 1
duration: 65s
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    backlog: {messages: 6000}
    producers: [{count: 2, rate: 20}]
    consumers: [{count: 1, process: 15ms, pullThresholdForQueue: 10}]
hardware: cloud-ssd
systems:
  rocketmq-4.9:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
  rocketmq-5.3: {like: rocketmq-4.9, version: "5.3"}
  rocketmq-5.3-slave-reads: {like: rocketmq-5.3, broker: {slaveReadEnable: true}}
faults:
  - {name: kill, at: 5s..6s, duration: 40s, action: kill, selector: primary}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, elections == 0]
  rocketmq-4.9:
    - check: write_outage in 41s..47s
      because: {en: "the master is down for 40 s and takes 1 to 6 s to start", zh: "master 宕机 40 秒，启动又需要 1 到 6 秒"}
    - check: read_outage <= 33s
      because:
        en: "consumers switch to the slave at their next route refresh, within 30 s"
        zh: "消费者在下一次刷新路由时（30 秒内）切换到 slave"
  rocketmq-5.3:
    - check: reads_stopped >= 40s  # the consumer's buffer lasts at most 1.3 s, which is the master's shortest start
      because:
        en: "a 5.x slave rejects pulls without slaveReadEnable"
        zh: "未开启 slaveReadEnable 时，5.x 的 slave 会拒绝拉取"
  rocketmq-5.3-slave-reads:
    - check: read_outage <= 33s
      because:
        en: "with slaveReadEnable, consumers switch to the slave as in 4.9"
        zh: "开启 slaveReadEnable 后，消费者和 4.9 一样会切换到 slave"
