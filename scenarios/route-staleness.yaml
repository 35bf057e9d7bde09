# yaml-language-server: $schema=./scenario.schema.json
name: route-staleness
title:
  en: "How soon do RocketMQ clients detect a crashed or unreachable broker?"
  zh: "RocketMQ 客户端多久能发现 broker 宕机或失联？"
lesson:
  en: >-
    When a broker process crashes, its connections close and the NameServer removes it from the route at once; clients
    refresh the route every 30 s. An unreachable broker stays in the route for 120 s after its last heartbeat, and
    every send to it waits for the full 3 s timeout. With sendLatencyFaultEnable a producer avoids a broker after its
    own sends to it have failed. That does not help consumers: before 5.3, one that cannot reach a broker also reads the
    others late.
  zh: >-
    broker 进程崩溃时连接会关闭，NameServer 立即将它从路由中剔除，客户端每 30 秒刷新一次路由。而网络不通的 broker 在最后一次心跳后还会在路由中保留 120 秒，发给它的每条消息都要等满 3 秒超时。开启 sendLatencyFaultEnable 后，生产者会主动规避发送失败过的 broker。但这对消费者无效：5.3 之前，消费者连不上一个 broker 时，读取其他 broker 也会延迟。
teaches: [R07, R08, R51]
seed: 1
duration: 50s
streams:
  - name: t0
    messageSize: 1KiB
    partitions: 2
    producers: [{count: 4, rate: 40, send: sync}]
    consumers: [{count: 1}]
hardware: cloud-ssd
systems:
  rocketmq-crash:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 2
    slaves: 0
  rocketmq-silence: {like: rocketmq-crash}
  rocketmq-silence-latency: {like: rocketmq-silence, producer: {sendLatencyFaultEnable: true}}
faults:
  - {name: crash, at: 10s..12s, duration: 35s, action: kill, selector: primary(a), systems: [rocketmq-crash]}
  - {name: silence, at: 10s..12s, duration: 35s, action: partition, between: [broker-a-0, producer-0+producer-1+producer-2+producer-3+namesrv-1+namesrv-2], systems: [rocketmq-silence, rocketmq-silence-latency]}
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  rocketmq-crash:
    - check: write_availability >= 95%
      because:
        en: "when a connection is refused, the send is retried on the other group at once"
        zh: "连接被拒绝后，消息立即改发到另一个 broker 组"
    - check: unknown <= 4
      because:
        en: "at most one send per producer was in flight when the connection closed"
        zh: "连接关闭时，每个生产者最多只有一条在途消息"
  rocketmq-silence:
    - check: max >= 2900ms
      because:
        en: "a send to an unreachable broker waits for sendMsgTimeout"
        zh: "发往失联 broker 的消息要等 sendMsgTimeout 超时"
    - check: write_availability <= 70%
      because:
        en: "the broker stays in the route for 120 s, and each attempt wastes 3 s before the other group is tried"
        zh: "该 broker 在路由中保留 120 秒，每次都要先等 3 秒才会改发到另一组"
  rocketmq-silence-latency:
    - check: write_availability >= 85%
      because:
        en: "after one or two failed sends, each producer avoids the group"
        zh: "每个生产者失败一两次后就会规避该 broker 组"
