# An ISR shrink starts no new leader epoch, and the broker of the offline replica is not fenced.
name: offline-replica-holds-the-high-watermark
duration: 12s
systems:
  kafka: {version: "3.9", coordination: kraft, disks: 2, topic: {min.insync.replicas: 2}}
streams:
  - {name: t, partitions: 2, producers: [{rate: 4, route: each}]}
faults:
  - {at: 5s, duration: 5s, action: disk-error, selector: broker-1, disk: 1}
x-view: result
x-must:
  - {side: write, rule: kafka.follower-outside-isr, host: broker-1}
