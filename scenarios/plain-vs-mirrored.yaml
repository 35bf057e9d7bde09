# yaml-language-server: $schema=./scenario.schema.json
name: plain-vs-mirrored
title:
  en: "The queue's node crashes: a plain cluster and a mirrored queue compared"
  zh: "队列所在节点宕机：普通集群与镜像队列对比"
lesson:
  en: >-
    A RabbitMQ cluster replicates metadata, not messages. A classic queue lives on one node and the other nodes only
    forward to it, so it is unavailable while that node is down. Its persistent messages are not lost; they return
    with the node. A mirrored queue has replicas on other nodes and recovers within a second.
  zh: >-
    RabbitMQ 集群只复制元数据，不复制消息。经典队列只位于一个节点上，其他节点只负责转发，因此该节点宕机期间队列无法读写；不过持久化的消息不会丢失，节点恢复后仍可消费。镜像队列在其他节点上有副本，一秒内即可恢复服务。
teaches: [B01, B02, M02, B27, B60]
seed: 1
duration: 45s
streams:
  - name: q
    home: n1
    backlog: {messages: 500}
    producers: [{count: 2, rate: 100, at: n2}]
    consumers: [{at: n3, prefetch: 10, process: 20ms}]
hardware: cloud-ssd
systems:
  rabbitmq-plain:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-mirrored: {like: rabbitmq-plain, policy: {ha-mode: all, ha-sync-mode: automatic}}
faults:
  - {name: crash, at: 10s..12s, duration: 10s, action: kill, selector: home(q)}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  rabbitmq-plain:
    - check: lost == 0
      because:
        en: "confirmed messages are on the node's disk when it restarts"
        zh: "已确认的消息保存在该节点的磁盘上，重启后仍在"
    - check: write_outage in 13s..20s
      because:
        en: "the node is down for 10 s and takes 4 to 9 s to start, and no other node has the queue"
        zh: "节点宕机 10 秒，启动需要 4 到 9 秒，而其他节点上没有该队列"
    - check: reads_stopped >= 13s
      because: {en: "the queue cannot be consumed while its node is down", zh: "队列所在节点宕机期间无法消费"}
  rabbitmq-mirrored:
    - check: lost == 0
      because: {en: "every mirror has all confirmed messages", zh: "每个镜像都有全部已确认的消息"}
    - check: write_outage < 2s
      because: {en: "the oldest mirror is promoted at once", zh: "最老的镜像立即被提升为 master"}
    - check: read_outage < 2s
      because: {en: "the promoted mirror serves the consumers", zh: "被提升的镜像继续为消费者提供服务"}
