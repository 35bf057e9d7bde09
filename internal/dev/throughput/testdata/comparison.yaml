# The setups of the comparison, with its two cases that measure rates.
name: rates
hardware: cloud-ssd

systems:
  kafka-acks-1:
    model: kafka
    version: "4.4"
    topic: {replication.factor: 3, min.insync.replicas: 2}
    producer: {acks: 1, route: each} # in turn, as the other brokers' producers do
  kafka-acks-all: {like: kafka-acks-1, producer: {acks: all}}
  kafka-fsync: {like: kafka-acks-all, topic: {flush.messages: 1}}

  rocketmq-async:
    model: rocketmq
    version: "5.5"
    mode: classic
    slaves: 1
    broker: {slaveReadEnable: true}
    producer: {requireSendOK: true}
  rocketmq-sync-2m2s:
    like: rocketmq-async
    brokerGroups: 2
    broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2, flushDiskType: SYNC_FLUSH}
    producer: {sendLatencyFaultEnable: true}
  rocketmq-dledger: {model: rocketmq, version: "5.5", mode: dledger, slaves: 2, producer: {requireSendOK: true}}
  rocketmq-failover:
    like: rocketmq-dledger
    mode: controller
    broker: {allAckInSyncStateSet: true, minInSyncReplicas: 2, flushDiskType: SYNC_FLUSH}

  rabbitmq-classic: {model: rabbitmq, version: "4.2", nodes: 3}
  rabbitmq-mirrored:
    like: rabbitmq-classic
    version: "3.13"
    broker: {cluster_partition_handling: pause_minority}
    policy: {ha-mode: all, ha-sync-mode: automatic}
  rabbitmq-quorum: {like: rabbitmq-classic, queue: {x-queue-type: quorum}}

duration: 70s
streams:
  - {name: orders, partitions: 3, producers: [{count: 3, rate: 10}], consumers: [{count: 3}]}

cases:
  # All rows of a broker have the same clients. Each window saturates the row that needs the largest; more only fills queues.
  unbatched:
    title: "the most messages of 1 KiB, one for each call, with default batching"
    show: rate
    maxOtherSeeds: 0
    duration: 2500ms
    warmup: 2200ms
    drain: {quiet: 2s}
    # kafka-fsync takes 2 s to settle. The first rate saturates it, and costs the other rows little.
    streams:
      - {name: orders, partitions: 12, producers: [{count: 6, rate: [{from: 0s, rate: 12000}, {from: 2s, rate: max}]}], consumers: [{count: 6}]}
    systems:
      kafka-acks-1: {producer: {route: client, maxInFlight: 1500}}
      rocketmq-async: &single {producer: {maxInFlight: 400}}
      rocketmq-dledger: *single
      rabbitmq-classic: &confirms {producer: {maxInFlight: 200}, consumer: {prefetch: 300}}
  rate:
    title: "the same in large batches, where the client has them"
    show: rate
    maxOtherSeeds: 0
    duration: 500ms
    warmup: 200ms
    drain: {quiet: 2s}
    streams: [{name: orders, partitions: 12, producers: [{count: 6, rate: max}], consumers: [{count: 6}]}]
    systems:
      kafka-acks-1: {producer: {route: client, batch.size: 1048576, linger.ms: 10, maxInFlight: 4000}}
      rocketmq-async: &batches {producer: {batchSize: 32, maxInFlight: 2000}}
      # It gains nothing from batches: each message is an entry (DLedgerServer.handleAppend), which is pushed alone (enableBatchPush=false).
      rocketmq-dledger: *batches
      rabbitmq-classic: *confirms
