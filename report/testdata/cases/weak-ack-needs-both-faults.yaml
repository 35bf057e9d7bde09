# A weak status comes from the broker that gave it; the other one only fails the retry.
name: weak-ack-needs-both-faults
duration: 100s
seed: 119
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, broker: {brokerRole: SYNC_MASTER}, producer: {retryAnotherBrokerWhenNotStoreOK: true}}
streams:
  - {name: bills, partitions: 2, producers: [{rate: 40, send: sync, maxInFlight: 4}], consumers: [{count: 2}]}
faults:
  - {at: 15s, duration: 45s, action: kill, selector: slave(a)}
  - {at: 30s, duration: 40s, action: disk-full, selector: master(b), fill: 95%}
x-must:
  - {harm: weak, rule: [rocketmq.sync-slave, common.server-down], host: broker-a-1, setting: broker.brokerRole}
x-must-not:
  - {harm: weak, blocker: disk-full}
  - {harm: weak, blocker: disk-slow}
