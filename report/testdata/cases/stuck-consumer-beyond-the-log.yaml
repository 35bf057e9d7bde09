# A consumer that gets no response cannot notice its position.
name: stuck-consumer-beyond-the-log
duration: 200s
systems:
  kafka: {version: "0.10", brokers: 2, topic: {replication.factor: 1}}
streams:
  - {name: t, partitions: 4, producers: [{rate: 30, keys: 40}], consumers: [{count: 2}]}
faults: [{at: 20s, action: power-loss, selector: broker-2, duration: 90s}]
x-must:
  - {side: read, rule: kafka.request-pending}
x-must-not:
  - {rule: kafka.position-beyond-end}
