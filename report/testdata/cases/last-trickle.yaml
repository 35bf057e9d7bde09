# Four sends get through, and the other 307 fail later.
name: last-trickle
duration: 60s
systems:
  kafka: {version: "2.0", brokers: 1, topic: {replication.factor: 1}, broker: {offsets.topic.replication.factor: 1}}
streams:
  - {name: t, producers: [{rate: [{from: 0s, rate: 100}, {from: 20s, rate: 0}], retries: 2, request.timeout.ms: 5000, batch.size: 1000000}], consumers: [{count: 1}]}
faults: [{at: 0s, action: bandwidth, between: [producers, brokers], rate: 400Kbit}]
x-must:
  - {side: write, kind: down, quiet: true, rule: common.bandwidth-limit}
x-must-not:
  - {side: write, kind: down, entry: resumed}
