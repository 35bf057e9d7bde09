# Reads resume soon after the paused master does, and its queues are then idle because writes fail. Deliveries separate the two waits.
name: rocketmq-delivery-between-two-outages
seed: 118
duration: 142s
cpu: {cores: 1}
drain: {quiet: 180s, limit: 20s}
systems:
  rocketmq:
    version: "5.3"
    mode: controller
    brokerGroups: 2
    nameservers: 2
    controllers: 1
    slaves: 2
    broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 1, flushDiskType: ASYNC_FLUSH}
streams:
  - name: t0
    partitions: 1
    messageSize: 300B
    producers:
      - {rate: 2, arrivals: poisson, send: sync}
    consumers:
      - {group: t0-b, count: 2, start: drain, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}
  - name: t1
    partitions: 2
    messageSize: 5KiB
    producers:
      - {rate: 3, count: 2, send: sync, maxInFlight: 100, missed: drop, keys: 5}
    consumers:
      - {group: new, count: 2, start: 18300ms}
faults:
  - {name: f1, at: 8s, duration: 117564ms, action: pause, selector: replica, optional: true}
  - {name: f2, at: 30200ms, duration: 23190ms, action: pause, selector: primary, optional: true}
operations:
  - {at: 17300ms, do: wipe-write-perm, group: a}
  - {at: 18773ms, do: add-write-perm, group: a}
expect:
  all:
    - {check: read_outage in 23s..25.2s, because: "the master is paused for 23.2 s, and a consumer leaves it at its next route poll, 2 s later"}
