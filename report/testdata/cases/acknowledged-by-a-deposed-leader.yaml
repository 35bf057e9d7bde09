# The producer does not turn to other partitions.
name: acknowledged-by-a-deposed-leader
seed: 2
duration: 120s
systems:
  kafka: {version: "0.10", topic: {replication.factor: 2}, producer: {acks: 1}}
streams:
  - {name: t0, partitions: 3, producers: [{rate: 100}], consumers: [{group: prod}, {group: beta}]}
faults:
  - {at: 5s, action: bandwidth, selector: brokers, mode: all, direction: from, rate: 400Kbit}
  - {at: 30s, action: power-loss, selector: broker-1, duration: 40s}
x-must:
  - {side: write, kind: down, entry: stands, rule: kafka.request-to-former-leader}
  - {event: stands, text: "even then there is no working leader"}
