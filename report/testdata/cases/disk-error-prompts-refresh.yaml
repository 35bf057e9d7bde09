# An error for another partition makes the producer refresh its metadata. Only the sends that were under way wait for their timeout.
name: disk-error-prompts-refresh
duration: 110s
systems:
  kafka: {version: "2.1.0", disks: 2, producer: {acks: all}, topic: {replication.factor: 3, min.insync.replicas: 2}}
streams:
  - {name: orders, partitions: 3, producers: [{rate: 60}], consumers: [{count: 1}]}
faults:
  - {at: 15s, duration: 40s, action: pause, selector: "broker-2"}
  - {at: 25s, duration: 40s, action: disk-error, selector: "broker-1", disk: 0}
x-must:
  - {side: write, kind: down, to: ..26, rule: kafka.request-to-former-leader}
x-must-not:
  - {side: write, kind: down, setting: producer.request.timeout.ms, unexpired: false}
