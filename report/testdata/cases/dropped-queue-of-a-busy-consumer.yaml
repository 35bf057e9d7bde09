# The consumer's speed is the cause of the lag until it drops its queues, and with them what it has pulled.
name: dropped-queue-of-a-busy-consumer
duration: 120s
disk: {capacity: 2GB}
systems:
  rocketmq: {version: "4.9", broker: {mappedFileSizeCommitLog: 1048576}}
streams:
  - name: sync
    partitions: 2
    producers: [{rate: 100}]
    consumers: [{group: fast}, {group: slow, process: 25ms}]
faults: [{at: 50s, duration: 40s, action: disk-full, fill: 87%, selector: primary}]
x-must:
  - {side: read, rule: backlog.capacity, names: [40, 25]}
  - {harm: skipped, by: diskSpaceCleanForciblyRatio=85}
x-must-not:
  - {side: read, kind: lagging, from: ..10, rule: rocketmq.queue-dropped}
x-verbose:
  - {side: read, rule: rocketmq.queue-dropped, host: consumer-1}
