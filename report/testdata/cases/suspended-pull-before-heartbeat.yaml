# A pull that is suspended on the slave does not wait for the master.
name: suspended-pull-before-heartbeat
duration: 100s
systems:
  rocketmq: {version: "4.9"}
streams:
  - {name: t0, partitions: 4, producers: [{rate: 40, send: sync}], consumers: [{start: 30s, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]}
faults:
  - {at: 20s, action: stop, selector: primary, duration: 50s}
x-must:
  - {side: read, rule: rocketmq.pull-held-by-slave}
