# A failover costs nothing while the producer reaches no broker.
name: isolated-producer-ignores-failover
duration: 100s
seed: 109
systems:
  kafka: {version: "2.4", producer: {acks: 1, buffer.memory: 1048576, max.block.ms: 500, linger.ms: 50}}
streams:
  - {name: logs, partitions: 1, producers: [{rate: 100}], consumers: [{ack: before, process: 2ms}]}
faults:
  - {at: 15s, duration: 30s, action: partition, between: [producers, brokers]}
  - {at: 35s, duration: 30s, action: kill, selector: primary}
x-must:
  - {side: write, rule: client.cut-off, host: producer-0}
x-must-not:
  - {rule: kafka.leader-not-fenced}
  - {rule: kafka.leader-session}
