# The producers reach their limit of unanswered sends, none of which is to the partition on the healthy disk.
name: open-sends-stop-a-healthy-partition
duration: 90s
systems:
  kafka: {version: "3.9", coordination: kraft, disks: 2, assignment: [[1, 2, 3], [2, 3, 1], [3, 1, 2], [1, 2, 3], [2, 3, 1], [3, 1, 2]], topic: {min.insync.replicas: 2}}
streams: [{name: events, partitions: 6, producers: [{count: 2, rate: 120, maxInFlight: 1000}], consumers: [{count: 2}]}]
faults: [{at: 20s, duration: 40s, action: disk-error, error: EIO, selector: broker-1, disk: 1}]
x-must:
  - {side: write, kind: down, entry: resumed, partitions: 1, rule: wait.held-up}
  - {event: resumed, names: maxInFlight}
x-must-not:
  - {rule: common.disk-errors, host: broker-1}
