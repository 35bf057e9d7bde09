# The other consumers work throughout, so reads are never down.
name: held-by-retransmission
duration: 110s
systems:
  rabbitmq: {version: "3.12", broker: {heartbeat: 0}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 50}], consumers: [{count: 3, heartbeat: 0s, process: 20ms}]}
faults: [{at: 15s, duration: 60s, action: partition, between: [consumer-0, n1+n2+n3]}]
x-must:
  - {harm: reordered, rule: [harm.held-up, harm.separated], host: [consumer-0, n1]}
x-must-not:
  - {kind: down}
  - {rule: backlog.after-downtime}
