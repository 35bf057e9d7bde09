title: {en: Mirrored queues and their cost, zh: 镜像队列及其代价}
cards: [B02, B12, B61, B71]
scenario: mirror-cost
systems:
  - {name: plain, label: {en: No mirrors, zh: 无镜像}}
  - {name: mirrored-3, label: {en: Mirrored on 3 nodes, zh: 3 节点镜像}}
  - {name: mirrored-5, label: {en: Mirrored on 5 nodes, zh: 5 节点镜像}}
views:
  - {name: alone, system: plain, from: {load: steady}, messages: 1}
  - {name: three, system: mirrored-3, messages: 1, then: {from: {event: fault-start}, shift: -60ms, messages: 3}}
  - {name: five, system: mirrored-5, messages: 1}

intro:
  en: >-
    With the policy ha-mode=all, a queue has a master on one node and a mirror on every other. Both clients are connected to n1. A producer publishes messages of
    8 KiB as fast as it can, over links of only 2 MB/s. Then the master's node crashes, and the producer changes to a light
    load.
  zh: 使用 ha-mode=all 策略时，队列在一个节点上有 master，在其余每个节点上各有一个镜像。两个客户端都连接 n1。生产者全速发送 8 KiB 的消息，链路带宽只有 2 MB/s。随后 master 所在节点宕机，生产者也改为低速发送。

question:
  en: You grow the cluster from three nodes to five. What happens to the mirrored queue's throughput?
  zh: 把集群从三个节点扩到五个，镜像队列的吞吐量会怎样？
choices:
  - {en: It rises, zh: 上升, if: mirrored-5.steady.throughput > 1.1 * mirrored-3.steady.throughput}
  - en: It stays the same
    zh: 不变
    if: 0.9 * mirrored-3.steady.throughput < mirrored-5.steady.throughput < 1.1 * mirrored-3.steady.throughput
  - {en: It falls, zh: 下降, if: mirrored-5.steady.throughput < 0.9 * mirrored-3.steady.throughput}

stops:
  - at: {view: alone, step: deliver}
    highlight: [{request: produce, uncounted: true}, {request: deliver}]
    en: >-
      Without mirrors, a message enters n1 once and leaves it once, for the consumer. The link is full at
      {plain.steady.throughput}.
    zh: 没有镜像时，每条消息进入 n1 一次，再发给消费者一次。带宽用满时，吞吐量是{plain.steady.throughput}。
  - at: {view: three, step: replicate, host: n1}
    highlight: [{request: replicate, from: n1}, {request: deliver}, {request: replicate, last: 2, uncounted: true}, {cell: 1, host: n2}, {cell: 1, host: n3}]
    decides: true
    en: >-
      With two mirrors A leaves n1 four times: for the consumer, for each mirror, and around the ring that keeps them in order. The
      same link now carries {mirrored-3.steady.throughput}, a quarter. The mirrors hold A until they hear that it was consumed.
    zh: 有两个镜像时，每条消息要从 n1 发出四次：消费者一次，每个镜像各一次，再沿保证顺序的镜像环传一次。同样的带宽只能支撑{mirrored-3.steady.throughput}，即四分之一。镜像得知 A 已被消费后才会删除它。
  - at: {view: three, step: role, host: n2}
    highlight: [{host: n2}]
    cards: [B02]
    en: >-
      This is what the bandwidth buys. n1 has crashed, and {since-fault} later the oldest mirror, on n2, is promoted to master. It was
      synchronised, so it has every confirmed message that is still to be consumed.
    zh: 这些带宽换来的是高可用。n1 宕机仅 {since-fault}后，最老的镜像（在 n2 上）就被提升为 master，它已完成同步，已确认而未消费的消息都有。
  - at: {view: three, step: deliver, from: n2, message: 4}
    highlight: [{request: deliver, last: 1}, {row: processed}]
    en: >-
      The clients have reconnected; without mirrors they wait {plain.write_outage} for n1. The new master redelivers all messages
      for which it has seen no consumer acknowledgement, so {mirrored-3.duplicates} arrive twice.
    zh: 客户端已经重连；没有镜像的话，要等 n1 重启，中断 {plain.write_outage}。凡是没见到消费者 ack 的消息，新 master 都会重新投递，所以有 {mirrored-3.duplicates} 条重复。
  - at: {view: five, step: replicate, host: n1}
    highlight: [{request: replicate, from: n1}, {request: deliver}]
    en: >-
      On five nodes, a message leaves n1 six times, which gives {mirrored-5.steady.throughput}. The outbound link of n1 is
      {mirrored-5.saturated.n1.network-out} busy, and the mirrors take no work off it.
    zh: 五个节点时，每条消息要从 n1 发出六次，吞吐量只剩{mirrored-5.steady.throughput}。n1 的出口带宽利用率是 {mirrored-5.saturated.n1.network-out}，而镜像不会替它分担任何工作。

figures:
  - {metric: steady.throughput, en: Throughput before the crash, zh: 宕机前的吞吐量}
  - {metric: write_outage, en: Writes down for more than 1 s, zh: 超过 1 秒的写入中断}
verdict:
  en: >-
    It falls from {mirrored-3.steady.throughput} to {mirrored-5.steady.throughput}. Each new node is one more copy to send over
    the same link.
  zh: 吞吐量从{mirrored-3.steady.throughput}降到{mirrored-5.steady.throughput}。每多一个节点，同一条链路就要多发一份。
holds:
  - 3.7 * mirrored-3.steady.throughput < plain.steady.throughput < 4.3 * mirrored-3.steady.throughput
  - 5.6 * mirrored-5.steady.throughput < plain.steady.throughput < 6.4 * mirrored-5.steady.throughput
  - mirrored-3.lost == 0 and mirrored-3.duplicates > 1
  - mirrored-3.write_outage == 0 and plain.write_outage > 10

try:
  text:
    en: >-
      Keep the five nodes, but ask for exactly two replicas: the master and one mirror (ha-mode=exactly, ha-params=2).
      How fast is the queue?
    zh: 保留五个节点，但只要两个副本：一个 master 加一个镜像（ha-mode=exactly，ha-params=2）。队列能有多快？
  system: mirrored-5
  set: [{key: policy.ha-mode, value: exactly}, {key: policy.ha-params, value: 2}]
  label: {en: "5 nodes, one mirror", zh: 5 个节点，1 个镜像}
  choices:
    - {en: As slow as with four mirrors, zh: 和四个镜像时一样慢, if: mirrored-5.steady.throughput < mirrored-3.steady.throughput}
    - en: Faster than with two mirrors
      zh: 比两个镜像时更快
      if: mirrored-3.steady.throughput < mirrored-5.steady.throughput < 0.9 * plain.steady.throughput
    - {en: As fast as without mirrors, zh: 和没有镜像时一样快, if: mirrored-5.steady.throughput > 0.9 * plain.steady.throughput}
  stops:
    - at: {system: mirrored-5, load: steady}
      en: >-
        Only one of the four other nodes has a mirror. A message leaves n1 three times instead of six, which gives
        {mirrored-5.steady.throughput}.
      zh: 其余四个节点中只有一个有镜像。每条消息从 n1 发出三次，而不是六次，吞吐量达到{mirrored-5.steady.throughput}。
    - at: {system: mirrored-5, event: promoted}
      en: n1 crashes, and the one mirror is promoted. The policy then adds a new mirror on another node.
      zh: n1 宕机，唯一的镜像被提升为 master。随后策略会在另一个节点上补一个新镜像。
  figures:
    - {metric: steady.throughput, en: Throughput before the crash, zh: 宕机前的吞吐量}
  verdict:
    en: >-
      It reaches {mirrored-5.steady.throughput}, and still survives the crash. The cost depends on the number of mirrors, not of
      nodes.
    zh: 吞吐量达到{mirrored-5.steady.throughput}，而且照样扛住了宕机。代价取决于镜像数，而不是节点数。
  holds: [mirrored-5.steady.throughput > 70, mirrored-5.lost == 0, mirrored-5.write_outage == 0]

interview:
  en: >-
    A mirrored queue has one master that does all the work, and mirrors that copy it. If the master fails, the oldest
    mirror is promoted. A new or restarted mirror starts empty, and by default it is not synchronised, so promoting it loses the
    older messages. Every message goes to every mirror, so more mirrors cost bandwidth and add no capacity; to scale,
    you split the load over more queues. Mirroring was removed in 4.0 in favour of quorum queues.
  zh: 镜像队列由一个 master 处理全部读写，镜像只负责复制。master 宕机时，最老的镜像被提升。新加入或重启后的镜像是空的，默认不会自动同步，这时被提升就会丢失更早的消息。每条消息都要发给所有镜像，所以增加镜像只会消耗带宽，不会提高吞吐量；要扩展，只能把负载拆到多个队列上。4.0 已移除镜像队列，由仲裁队列取代。

sources:
  - "RabbitMQ 3.13: rabbit_mirror_queue_master:publish, rabbit_mirror_queue_slave:promote_me, rabbit_mirror_queue_misc:maybe_auto_sync, gm"
