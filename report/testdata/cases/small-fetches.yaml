# A follower gets one batch in each round trip, and the producers write more.
name: small-fetches
duration: 8s
network: {latency: 20ms}
systems:
  kafka: {version: "4.1", broker: {replica.fetch.max.bytes: 1024}, producer: {acks: 1}}
workload: {producerRate: 60}
x-view: result
x-must:
  - {side: read, rule: kafka.follower-catching-up}
