# A send that does not reach the master does not wait for its slave.
name: dead-connection-before-missing-slave
duration: 140s
systems:
  rocketmq: {version: "4.3", broker: {brokerRole: SYNC_MASTER}}
streams: [{name: t0, partitions: 4, producers: [{rate: 50, send: sync}], consumers: [{count: 1}]}]
faults: [{at: 40s, action: wipe, selector: broker-a-0, duration: 5s}, {at: 110s, action: kill, selector: broker-a-0, duration: 15s}, ]
x-must:
  - {side: write, rule: rocketmq.dead-connection}
x-must-not:
  - {side: write, kind: down, rule: rocketmq.sync-slave, for: 10..}
