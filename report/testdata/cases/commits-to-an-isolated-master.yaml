# The consumer had committed, but to the former master.
name: commits-to-an-isolated-master
duration: 110s
systems:
  rocketmq: {version: "4.9", mode: dledger}
streams: [{name: ev, partitions: 4, producers: [{rate: 60, send: sync, maxInFlight: 4, resend: unknown}], consumers: [{count: 2}]}]
faults: [{at: 20s, action: partition, selector: "primary", duration: 40s},]
operations: [{at: 35s, do: restart-client, selector: consumers, took: 3s}]
x-must:
  - {harm: duplicate, rule: rocketmq.offsets-elsewhere, host: broker-a-2}
x-must-not:
  - {rule: harm.uncommitted}
