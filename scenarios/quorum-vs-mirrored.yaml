# yaml-language-server: $schema=./scenario.schema.json
name: quorum-vs-mirrored
title:
  en: "Why quorum queues replaced mirrored queues: a crash and a partition"
  zh: "仲裁队列为什么取代镜像队列：对比宕机与网络分区"
lesson:
  en: >-
    When a mirror's node returns, it has to copy the whole backlog, and the queue is blocked meanwhile. Mirroring also
    has no majority rule, so a partition produces two masters, and the messages of one are discarded. A quorum queue
    member fetches only what it is missing, in the background, and a minority cannot confirm anything. The only outage
    left is the 5 to 12 s needed to detect an unresponsive leader, which does not depend on net_ticktime.
  zh: >-
    镜像所在节点恢复后要重新复制全部积压消息，期间队列被阻塞；镜像机制也没有多数派规则，网络分区会产生两个 master，其中一个的消息最终被丢弃。仲裁队列的成员只在后台补齐缺少的部分，少数派也无法确认任何消息。剩下的中断只有发现 leader 无响应所需的 5 到 12 秒，与 net_ticktime 无关。
teaches: [B10, B07, B28]
seed: 3
duration: 95s
drain: {quiet: 20s}
network: {bandwidth: 1MB}
streams:
  - name: q
    home: n1
    messageSize: 1KiB
    backlog: {messages: 1000}
    producers: [{at: n1, stay: true, rate: 10}, {at: n2, stay: true, rate: 10}, {at: n3, stay: true, rate: 10}]
    consumers: [{at: n2, start: drain}]
hardware: cloud-ssd
systems:
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: autoheal, net_ticktime: 15}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-quorum: {like: rabbitmq-mirrored, queue: {x-queue-type: quorum}, policy: null}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: n1}
  - {name: cut, at: 45s..47s, duration: 40s, action: partition, selector: primary}
operations:
  - {name: rejoin, at: 20s, do: wait, for: 16s}   # the node restarts in 4 to 9 s and rejoins the queue
expect:
  all: [corrupted == 0, violations == 0]
  rabbitmq-mirrored:
    - check: writes_stopped >= 700ms
      during: rejoin
      because:
        en: "the queue is blocked while it copies 1 MB of backlog at 1 MB/s to the restarted node"
        zh: "队列以 1 MB/s 向重启的节点复制 1 MB 积压，期间处于阻塞状态"
    - check: lost.discarded-after-partition >= 100
      because:
        en: "both sides confirm messages after detecting the partition, and the smaller side's are discarded"
        zh: "发现分区后两侧都在确认消息，较小一侧的消息最终被丢弃"
    - check: split_brain >= 10s
      because: {en: "the queue has two masters", zh: "同一个队列出现了两个 master"}
  rabbitmq-quorum:
    - check: writes_stopped == 0s
      during: rejoin
      because: {en: "the member catches up in the background", zh: "成员在后台追赶，不影响服务"}
    - check: lost == 0
      because: {en: "confirmed messages are on the disks of a majority", zh: "已确认的消息已在多数成员上落盘"}
    - check: split_brain == 0s
      because: {en: "a minority cannot confirm messages", zh: "少数派无法确认消息"}
    - check: writes_stopped in 5s..12s
      because:
        en: "the failure detector (aten) polls every 5 s, and a follower then waits 5 to 6 s"
        zh: "故障检测器（aten）每 5 秒检查一次，之后 follower 还要再等 5 到 6 秒"
