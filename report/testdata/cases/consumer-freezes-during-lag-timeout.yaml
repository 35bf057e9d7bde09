# The frozen consumer does not end the wait for the follower.
name: consumer-freezes-during-lag-timeout
duration: 100s
systems:
  kafka: {version: "4.1"}
streams: [{name: a, partitions: 3, producers: [{rate: 30, acks: 1}, {rate: 10, send: sync}], consumers: [{count: 2, process: 20ms}]}]
faults: [{at: 15s, duration: 40s, action: partition, selector: broker-1, port: replication}, {at: 25s, duration: 10s, action: pause, selector: consumer-0}]
x-must:
  - {side: read, rule: [kafka.high-watermark, kafka.failed-follower], host: broker-1, setting: broker.replica.lag.time.max.ms}
x-verbose:
  - {side: read, rule: kafka.member-session}
