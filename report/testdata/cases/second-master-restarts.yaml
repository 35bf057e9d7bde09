# The group waits for its last master, not for its first.
name: second-master-restarts
duration: 110s
systems: {rocketmq: {version: '5.3', mode: controller}}
streams: [{name: t0, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 8, sendMessageInTransaction: true}], consumers: [{count: 2}]}]
faults: [{at: 15s, action: partition, between: [broker-a-0, broker-a-1], port: replication, duration: 20s}, {at: 30s, action: wipe, selector: broker-a-0, permanent: true}]
operations: [{at: 40s, do: promote-slave, selector: broker-a-1, role: ASYNC_MASTER, took: 10s}]
x-must:
  - {side: read, rule: [rocketmq.no-broker-left, common.starting], host: broker-a-1}
