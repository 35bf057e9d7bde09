# An election for other partitions makes the producer refresh its metadata.
name: preferred-election-ends-wait
duration: 140s
systems:
  kafka: {version: "2.8", coordination: zookeeper, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {acks: all}}
streams: [{name: t0, partitions: 6, producers: [{rate: 60, keys: 50}], consumers: [{count: 3, process: 10ms}]}]
faults: [{at: 15s, action: pause, selector: group-coordinator(g), duration: 25s, every: 50s, times: 2}]
x-race:
  - {event: takes-over, host: broker-1, at: 60..61}
x-must:
  - {side: write, rule: kafka.request-to-former-leader, host: producer-0, setting: producer.request.timeout.ms}
  - {event: takes-over, host: broker-1, at: 60..61, names: [t0-0, t0-3]}
x-must-not:
  - {side: write, setting: producer.request.timeout.ms, unexpired: false}
