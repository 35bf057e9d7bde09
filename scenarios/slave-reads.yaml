# yaml-language-server: $schema=./scenario.schema.json
name: slave-reads
title: {en: "When does a RocketMQ consumer read from the slave?", zh: "RocketMQ 消费者什么时候从 slave 读？"}
lesson:
  en: >-
    A consumer turns to the slave when its route no longer lists the master. With slaveReadEnable the master also sends it there as soon as
    it reads further from the end of the CommitLog than 40% of the master's memory. The slave never accepts writes.
  zh: >-
    路由中没有 master 时，消费者会改从 slave 拉取。开启 slaveReadEnable 后，只要读取位置距 CommitLog 末尾超过 master 内存的 40%，master 也会让它改读 slave。slave 始终不接受写入。
teaches: [R14]
seed: 1
duration: 45s
drain: {quiet: 10s}
cpu: {memory: 2MiB}   # makes a small backlog exceed the memory ratio
streams:
  - name: orders
    messageSize: 1KiB
    backlog: {messages: 3000}
    producers: [{rate: 10}]
    consumers: [{start: 3s, process: 25ms, pullThresholdForQueue: 32, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]
systems:
  default: {model: rocketmq, version: "4.9", mode: classic, slaves: 1, nameservers: 1}
  slave-read-enable: {like: default, broker: {slaveReadEnable: true}}
faults:
  - {name: crash, at: 10s, action: kill, selector: primary, permanent: true}
expect:
  all:
    - elections == 0
    - check: write_outage >= 34s
      because: {en: "the slave is not promoted", zh: "slave 不会被提升为 master"}
  default:
    - check: read_outage <= 34s
      because: {en: "the consumer refreshes its route every 30 s", zh: "消费者每 30 秒刷新一次路由"}
  slave-read-enable:
    - check: read_outage == 0s
      because: {en: "the master had already redirected the consumer to the slave", zh: "master 此前已让消费者改读 slave"}
allowProblems: {default: [lost, writes-unrecovered], slave-read-enable: [lost, writes-unrecovered]}
