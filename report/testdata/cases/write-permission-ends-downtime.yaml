# One of many timeouts does not end downtime.
name: write-permission-ends-downtime
duration: 120s
systems:
  rocketmq: {version: "4.9", brokerGroups: 2, slaves: 0}
streams:
  - {name: ev, partitions: 4, producers: [{rate: 50, send: sync, maxInFlight: 4}], consumers: [{count: 2, orderly: true}]}
faults:
  - {at: 15s, duration: 70s, action: partition, between: [producers+consumers, broker-b-0]}
operations:
  - {at: 35s, do: wipe-write-perm, group: b}
x-must:
  - {side: write, rule: rocketmq.permission-removed, setting: producer.pollNameServerInterval}
x-must-not:
  - {text: "until a connection attempt"}
