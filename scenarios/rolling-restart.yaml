# yaml-language-server: $schema=./scenario.schema.json
name: rolling-restart
title: {en: "A rolling restart of all brokers", zh: "滚动重启所有 broker"}
lesson:
  en: >-
    A planned restart causes almost no outage if another replica takes over first. Kafka moves leadership away before
    a broker stops (controlled shutdown); at worst, one partition stalls for a second or two because a follower
    contacted the new leader too early. RabbitMQ promotes a synchronised mirror. Classic RocketMQ has no failover, so
    a broker group is not writable while its master restarts, and you need two groups. Always wait until a broker is
    back in sync before restarting the next one.
  zh: >-
    只要先有其他副本接管，计划内的重启几乎不会造成中断。Kafka 在 broker 停止之前会先迁移 leader（受控关闭），最坏情况下，某个分区会因 follower 过早请求新 leader 而阻塞一两秒。RabbitMQ 会提升已同步的镜像。RocketMQ 经典主从模式没有自动切换，master 重启期间该 broker 组不可写，因此需要两个 broker 组。务必等上一台重新同步之后，再重启下一台。
teaches: [K05, R08, B02, M32]
seed: 4
duration: 120s
workload:
  topics: 1
  partitionsPerTopic: 3
  messageSize: 1KiB
  producersPerTopic: 8
  producerRate: 20
  consumersPerTopic: 1
hardware: cloud-ssd
systems:
  kafka:
    version: "3.9"
    brokers: 3
    coordination: zookeeper
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: all}
  kafka-no-controlled-shutdown: {like: kafka, broker: {controlled.shutdown.enable: false}}
  rocketmq:
    version: "4.9"
    mode: classic
    brokerGroups: 1
    slaves: 1
    broker: {brokerRole: SYNC_MASTER, flushDiskType: ASYNC_FLUSH}
  rocketmq-2-groups: {like: rocketmq, brokerGroups: 2}
  rabbitmq-mirrored:
    model: rabbitmq
    version: "3.12"
    nodes: 3
    queue: {x-queue-type: classic, durable: true}
    policy: {ha-mode: all, ha-sync-mode: automatic}
    broker: {cluster_partition_handling: pause_minority}
    producer: {confirms: true, delivery_mode: 2}
faults:
  - name: roll
    at: 10s..12s
    duration: 10s
    stagger: 30s
    action: stop
    selector: brokers
    mode: all
expect:
  all: [corrupted == 0, phantom == 0, lost == 0]
  kafka:
    - check: write_outage <= 2s
      because: {en: "leadership moves before the broker stops", zh: "broker 停止之前 leader 已经迁移"}
  kafka-no-controlled-shutdown:
    - check: max in 300ms..5s  # the slowest send; a wait within the SLO is no outage
      because: {en: "the leader stops before a new one is elected", zh: "旧 leader 停止之后才开始选举新 leader"}
  rocketmq:
    - check: writes_stopped >= 10s
      because: {en: "no slave takes over while the master restarts", zh: "master 重启期间没有 slave 接管"}
  rocketmq-2-groups:
    - check: writes_stopped <= 4s
      because: {en: "the other broker group accepts the messages", zh: "另一个 broker 组接收了消息"}
  rabbitmq-mirrored:
    - check: write_outage <= 5s
      because: {en: "a synchronised mirror is promoted each time", zh: "每次都会提升一个已同步的镜像"}
