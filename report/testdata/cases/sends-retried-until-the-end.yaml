# The broker rejects each attempt, so there are responses.
name: sends-retried-until-the-end
duration: 60s
systems:
  kafka: {version: "2.0", broker: {min.insync.replicas: 2}, topic: {replication.factor: 1}}
streams:
  - {name: t0, partitions: 1, producers: [{rate: 10, acks: all, retries: 2147483647}], consumers: [{count: 1}]}
x-must:
  - {harm: unknown, status: unanswered, rule: kafka.too-few-replicas}
  - {event: harm, text: "neither acknowledged nor given up"}
x-must-not:
  - {text: "no response"}
