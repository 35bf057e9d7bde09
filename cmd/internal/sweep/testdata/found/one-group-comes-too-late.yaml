# The only replica goes down for good after one group has read what another has not.
name: one-group-comes-too-late
duration: 10s
systems:
  kafka: {version: "4.1", topic: {replication.factor: 1}, home: broker-2}
  rocketmq: {version: "4.9", slaves: 0}
  rabbitmq: {version: "4.2", nodes: 1, queue: {x-queue-type: stream}, consumer: {prefetch: 5}}
streams:
  - {name: t, producers: [{rate: 5}], consumers: [{group: a}, {group: b, start: 7s}]}
faults:
  - {at: 4s, action: kill, selector: primary, permanent: true}
drain: {limit: 20s}
expect: {all: [skipped > 0]}
