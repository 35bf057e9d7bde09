# Between two crashes of the slave, sends get SEND_OK.
name: weak-acks-with-gaps
duration: 100s
seed: 2
systems:
  rocketmq: {version: "4.5", broker: {brokerRole: SYNC_MASTER}}
streams: [{name: t, partitions: 4, producers: [{rate: 100, send: sync, maxInFlight: 8}], consumers: [{}]}]
faults: [{at: 10s, action: kill, selector: broker-a-1, duration: 5s, every: 25s, times: 3}]
x-must:
  - {side: write, kind: down, entry: stands, rule: rocketmq.slave-not-reported, length: ..10}
x-must-not:
  - {side: write, length: 25..}
