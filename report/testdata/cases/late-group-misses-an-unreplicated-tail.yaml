# The slave is cut off for the last 5 s before the master loses its disk. The late group finds neither part of the log.
name: late-group-misses-an-unreplicated-tail
duration: 90s
systems: {rocketmq: {version: "4.9", slaves: 1}}
streams:
  - name: o
    partitions: 1
    producers: [{rate: 5}]
    consumers: [{group: early}, {group: late, start: 60s, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET}]
faults:
  - {at: 5s, duration: 10s, action: partition, between: [broker-a-0, broker-a-1]}
  - {at: 10s, duration: 1s, action: wipe, selector: broker-a-0}
x-view: report
x-must:
  - {harm: skipped, client: late, rule: harm.not-replicated, names: broker-a-1, for: 4..6}
