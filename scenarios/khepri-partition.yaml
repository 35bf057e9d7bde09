# yaml-language-server: $schema=./scenario.schema.json
name: khepri-partition
title:
  en: "A network partition with Khepri (4.2) and with Mnesia"
  zh: "网络分区：元数据存储使用 Khepri（4.2）与 Mnesia 的区别"
lesson:
  en: >-
    With Mnesia, the default up to 4.1, each side of a partition keeps its own copy of the queues and bindings, so an
    isolated node either forms a second cluster or has to be paused. With Khepri, the default in 4.2, this metadata is
    replicated by Raft. The isolated node keeps serving its own classic queues, cannot change metadata, and needs no
    restart after the partition heals.
  zh: >-
    使用 Mnesia（4.1 及以前的默认值）时，分区两侧各自维护一份队列和绑定的元数据，因此被隔离的节点要么自成一个集群，要么必须暂停。使用 Khepri（4.2 的默认值）时，元数据通过 Raft 复制：被隔离的节点可以继续为本节点的经典队列提供服务，但不能修改元数据，分区恢复后也不需要重启。
teaches: [B07, M06]
seed: 1
duration: 50s
streams:
  - name: behind                     # the queue and its clients are on the isolated node
    home: n1
    producers: [{count: 1, rate: 100, at: n1, stay: true}]
    consumers: [{at: n1, stay: true, group: behind}]
  - name: across                     # the queue is on the isolated node, its clients are not
    home: n1
    producers: [{count: 1, rate: 100, at: n2, stay: true}]
    consumers: [{at: n3, stay: true, group: across}]
hardware: cloud-ssd
systems:
  rabbitmq-khepri:
    model: rabbitmq
    version: "4.2"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    broker: {net_ticktime: 8}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-mnesia-pause-minority:
    like: rabbitmq-khepri
    broker: {khepri_db: false, cluster_partition_handling: pause_minority}
faults:
  - {name: cut, at: 10s, duration: 20s, action: partition, selector: n1}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0, lost == 0]
  rabbitmq-khepri:
    - check: acked of producer-0 == 5000
      because:
        en: "the queue is on the publisher's node and needs no majority"
        zh: "队列就在发布者连接的节点上，不需要多数派"
    - check: nacked >= 900
      because: {en: "the other side knows the queue but cannot reach it", zh: "另一侧知道该队列存在，但无法访问"}
  rabbitmq-mnesia-pause-minority:
    - check: writes_stopped of producer-0 in 10s..17s
      because:
        en: "the node pauses when it detects that it is in a minority, and restarts after the partition heals"
        zh: "节点发现自己处于少数派后暂停，分区恢复后重新启动"
allowProblems: {rabbitmq-mnesia-pause-minority: [stuck]}
