# yaml-language-server: $schema=./scenario.schema.json
name: machine-gone-for-ever
title: {en: "The primary's machine is permanently lost", zh: "主节点所在机器永久损坏"}
lesson:
  en: >-
    When a disk is permanently lost, only replicas on other machines help. Kafka with acks=all and a mirrored queue
    fail over automatically and lose nothing. SYNC_MASTER (in 5.x, with inSyncReplicas=2) loses nothing either, but an
    operator has to promote the slave. A queue without replicas loses everything, however often it was flushed.
  zh: >-
    磁盘永久损坏时，只有其他机器上的副本能保住数据。Kafka（acks=all）和镜像队列会自动切换，不丢消息。SYNC_MASTER（5.x 还需 inSyncReplicas=2）也不丢消息，但需要运维人员手动提升 slave。没有副本的队列无论怎样刷盘，数据都会全部丢失。
teaches: [M01, M02, R02, B01, K34, M59]
seed: 1
duration: 40s
streams:
  - name: t0
    partitions: 1
    messageSize: 1KiB
    producers: [{count: 2, rate: 100}]
    consumers: [{start: drain}]
drain: {quiet: 30s}
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: kraft
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  rocketmq-sync:
    model: rocketmq
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER}
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {net_ticktime: 8}
    producer: {confirms: true, delivery_mode: 2}
  rabbitmq-plain: {like: rabbitmq-mirrored, policy: null}
faults:
  - {name: fire, at: 8s..10s, action: wipe, selector: primary, permanent: true}
operations:
  - {name: operator, at: 15s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 1s, systems: [rocketmq-sync]}
expect:
  all: [corrupted == 0, phantom == 0, violations == 0]
  kafka:
    - check: lost == 0
      because: {en: "the other two replicas have every message", zh: "另外两个副本拥有全部消息"}
  rocketmq-sync:
    - check: lost == 0
      because: {en: "SEND_OK means that the slave has the message", zh: "SEND_OK 表示 slave 已收到消息"}
    - check: writes_stopped >= 5s
      because: {en: "writes stall until the operator promotes the slave", zh: "运维人员提升 slave 之前无法写入"}
  rabbitmq-mirrored:
    - check: lost == 0
      because: {en: "every mirror has all confirmed messages", zh: "每个镜像都有全部已确认的消息"}
    - check: writes_stopped in 7500ms..13s
      because: {en: "detection takes 1 to 1.25 times net_ticktime", zh: "故障检测需要 net_ticktime 的 1 到 1.25 倍时间"}
  rabbitmq-plain:
    - check: lost >= 700
      because: {en: "the messages were stored only on that node", zh: "消息只保存在该节点上"}
allowProblems: {rabbitmq-mirrored: [writes-unrecovered], rabbitmq-plain: [writes-unrecovered]}
