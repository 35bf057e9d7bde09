# A long cause on other queues is not hidden by the main one.
name: second-fault-in-degraded-writes
duration: 80s
systems:
  rocketmq:
    version: "4.9"
    brokerGroups: 2
    broker: {brokerRole: SYNC_MASTER, flushDiskType: SYNC_FLUSH, slaveTimeout: 1000, syncFlushTimeout: 2000}
    producer: {retryAnotherBrokerWhenNotStoreOK: true}
streams:
  - name: trades
    partitions: 2
    producers: [{count: 2, rate: 40, send: sync, maxInFlight: 20}]
    consumers: [{count: 1}]
faults:
  - {at: 15s, action: partition, between: [broker-a-0, broker-a-1], duration: 35s}
  - {at: 30s, action: disk-stall, selector: broker-b-0, duration: 10s}
x-must:
  - {side: write, rule: common.disk-stalled, host: broker-b-0}
