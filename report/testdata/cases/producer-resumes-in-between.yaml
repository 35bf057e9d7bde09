# One producer writes to the other group for 10 s, so the end of the downtime is not when its writes resume.
name: producer-resumes-in-between
duration: 130s
systems:
  rocketmq: {version: "5.3", brokerGroups: 2, producer: {sendLatencyFaultEnable: true}}
streams:
  - {name: orders, partitions: 2, producers: [{count: 2, rate: 50, send: sync, missed: drop}], consumers: [{count: 2}]}
faults:
  - {at: 50s, duration: 20s, action: power-loss, selector: master(b)}
operations:
  - {at: 10s, do: wipe-write-perm, group: a}
  - {at: 65s, do: add-write-perm, group: a}
x-must:
  - {side: write, kind: down, entry: stands, client: producer-0, from: 49..51}
x-must-not:
  - {blocker: unknown}
  - {side: write, kind: down, entry: resumed, client: producer-0, length: 40..}
