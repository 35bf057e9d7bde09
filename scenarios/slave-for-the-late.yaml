# yaml-language-server: $schema=./scenario.schema.json
name: slave-for-the-late
title: {en: "RocketMQ redirects a lagging consumer to the slave", zh: "RocketMQ 会让积压过多的消费者改从 slave 拉取"}
lesson:
  en: >-
    The messages that a lagging consumer needs are no longer in the master's memory, and reading them from disk would
    slow down all clients. With slaveReadEnable, once the lag exceeds 40% of its memory
    (accessMessageInMemoryMaxRatio), the master's pull response suggests the slave for the next pull. The setting is
    off by default, and a consumer that keeps up is never redirected.
  zh: >-
    积压过多的消费者要读的消息已不在 master 的内存中，从磁盘读取会拖慢所有客户端。开启 slaveReadEnable 后，当积压量超过内存的 40%（accessMessageInMemoryMaxRatio）时，master 会在拉取响应中建议消费者下次改从 slave 拉取。该参数默认关闭；没有积压的消费者不会被切换到 slave。
teaches: [R01, M02, R14, R58]
seed: 1
duration: 40s
cpu: {memory: 8MiB}   # makes a 20 MB backlog exceed the memory ratio
streams:
  - name: t0
    messageSize: 1KiB
    backlog: {messages: 20000}
    producers: [{rate: 20}]
    consumers: [{process: 2ms}]
hardware: cloud-ssd
systems:
  rocketmq-default:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
  rocketmq-slave-reads: {like: rocketmq-default, broker: {slaveReadEnable: true}}
  rocketmq-keeps-up: {like: rocketmq-slave-reads, streams: [{name: t0, messageSize: 1KiB, producers: [{rate: 20}], consumers: [{process: 2ms}]}]}
faults:
  - {name: cut, at: 10s..12s, duration: 15s, action: partition, between: [consumer-0, broker-a-0]}   # shows which broker the consumer reads from
expect:
  all: [corrupted == 0, phantom == 0, lost == 0, write_outage == 0s]
  rocketmq-default:
    - check: reads_stopped >= 12s
      because:
        en: "by default even a lagging consumer reads from the master, which is unreachable"
        zh: "默认情况下，即使积压很多也只从 master 拉取，而 master 已无法访问"
  rocketmq-slave-reads:
    - check: read_outage < 3s   # its only pull thread can wait that long for a connection to the master
      during: cut
      because:
        en: "the master had already redirected the consumer to the slave"
        zh: "master 之前已让消费者改从 slave 拉取"
  rocketmq-keeps-up:
    - check: reads_stopped >= 12s
      because: {en: "a consumer that keeps up stays on the master", zh: "没有积压的消费者始终从 master 拉取"}
