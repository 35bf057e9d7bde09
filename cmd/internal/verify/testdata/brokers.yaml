# One short case for each broker, whose outcome does not depend on the machine's speed.
name: brokers
duration: 20s
drain: {quiet: 10s}
streams:
  - {name: t, messageSize: 100B, producers: [{rate: 5}], consumers: [{start: drain}]}
systems:
  kafka: {version: "4.1", brokers: 2, controllers: 1, topic: {replication.factor: 2}, producer: {acks: all}}
  rocketmq: {version: "4.9", mode: classic, slaves: 0}
  rabbitmq: {version: "4.2", nodes: 1, queue: {x-queue-type: classic}, producer: {delivery_mode: 1}}
faults:
  - {name: crash, at: 5s, duration: 3s, action: kill, selector: primary, systems: [kafka, rabbitmq]}
  - {name: cut, at: 5s, duration: 10s, action: partition, between: [producer-0, broker-a-0], systems: [rocketmq]}
